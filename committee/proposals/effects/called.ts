import { MaxUint256, ZeroAddress } from "ethers";
import type { Hex } from "../../lib/hex.ts";
import { addressesIn, decodeArguments, fieldsOf, listOf } from "../decode/arguments.ts";
import type { AbiValue, Fields } from "../decode/arguments.ts";
import { flatten, hasNoCode } from "../decode/calls.ts";
import type { DecodedCall } from "../decode/calls.ts";
import { MULTI_SEND, guessOf, isCarrier } from "../decode/functions.ts";
import type { Guess } from "../decode/functions.ts";
import type { FunctionKind } from "../decode/interfaces.ts";
import { letsNobodyMint } from "../decode/layer-zero.ts";
import { readCappedMarket } from "../decode/show.ts";
import { PARAMETERS } from "./parameters.ts";

/** `outflow` to `mint` move value, `control` to `destroy` move power. An `unread` call may do anything. */
export type EffectKind =
  | Exclude<FunctionKind, "carrier" | "scheduler" | "bridge">
  | "inflow"
  | "move"
  | "setting"
  | "loans"
  | "condition"
  | "unread";

/** One thing that a proposal changes. */
export interface Effect {
  readonly kind: EffectKind;
  /** The call that says so; null where only a simulation does. */
  readonly call: DecodedCall | null;
  /** The contract that changes. */
  readonly target: Hex;
  /** Who gains by it; null where the arguments do not say or were not recorded. */
  readonly to: Hex | null;
  /** What changes: a parameter, or a power such as "owner". */
  readonly what?: string;
  /** The asset, the eMode or the role that it is of. */
  readonly subject?: string | null;
  /** Absent where nobody knows. */
  readonly before?: bigint;
  readonly after?: bigint;
  readonly money?: Money;
  readonly move?: Move;
  /** Of a move, which may take three calls: what this call does by itself. */
  readonly byItself?: Effect;
  /** Set if `to` loses the right that the function otherwise gives. */
  readonly isRevoked?: true;
  /** Set if a later call of the proposal gives the same setting another value. */
  readonly isUndone?: true;
  /** Set if an earlier call reverts unless the setting has this value already. */
  readonly isGuarded?: true;
  /** Set if `target` runs the code of `to` for one call, and does not keep it. */
  readonly isDelegation?: true;
  /** Of the lifting of a freeze: whether the asset's borrowing is switched on afterwards. Absent where nobody knows. */
  readonly isBorrowingOn?: boolean;
  /** Of a deposit in a vault: the allowance of that very amount which an earlier call gives to the vault. */
  readonly approved?: Money;
  /** Of an unread call: what only its function's name suggests. */
  readonly guess?: Guess;
  /** Set if the simulation contradicts the call: the value that it read afterwards, or null if it could read none. */
  readonly simulated?: bigint | null;
}

export interface Money {
  /** The zero address is the chain's own currency. */
  readonly token: Hex;
  /** Who pays; null for whoever executes the proposal. */
  readonly from: Hex | null;
  /** Smallest units; null for all that there is, or where it was not recorded. */
  readonly amount: bigint | null;
  /** The number of the one NFT that is meant. */
  readonly nft?: bigint;
  /** What a comptroller pays without naming it. */
  readonly reward?: "COMP" | "XVS";
  /** Set if the call does not name the token, so that `token` is only the contract that pays. */
  readonly isUnnamed?: true;
  /** What the shares are to be worth, if `token` is a vault's share and the call names only the vault's assets. */
  readonly assets?: bigint;
}

/** Between the DAO's own holdings. A place is a vault, or null for the treasury's own balance. */
export interface Move {
  readonly token: Hex;
  readonly amount: bigint;
  readonly from: Hex | null;
  readonly to: Hex | null;
}

/** An effect with its words, and how bad it is: from 0 to 1. */
export interface Weighed extends Effect {
  readonly severity: number;
  readonly sentence: string;
  /** Of money: whether its severity is that of all that leaves the valued treasury. */
  readonly isValued?: boolean;
  /** Of money: set if it is NFTs, whose value is not known. */
  readonly isNft?: true;
  /** Set if it makes a proposal Strict wherever a DAO has put that boundary. */
  readonly isDecisive?: true;
}

export const ETHER = ZeroAddress as Hex;

export const isUnfreeze = ({ what, after }: Effect): boolean => what === "frozen" && after === 0n;

/** The effects of all calls, carried ones included, as far as their functions and arguments tell. */
export function effectsOf(calls: readonly DecodedCall[]): Effect[] {
  const all = flatten(calls);
  const named = all.flatMap((call) => [...payment(call), ...byFunction(call)]);

  // An upgrade has already said that its proxy runs the new code.
  const upgrades = named.filter(({ kind, call }) => kind === "code" && call?.inner.length);
  const initializers = new Set(upgrades.flatMap(({ call }) => call?.inner ?? []));
  const delegated = new Set(
    all.filter((call) => call.delegatecall && !MULTI_SEND.has(call.target) && !initializers.has(call)),
  );

  // A payload's `execute()` names no code, and so says nothing that its delegation does not.
  const isPayload = ({ kind, to, call }: Effect): boolean =>
    kind === "code" && to === null && call !== null && delegated.has(call);

  return [
    ...[...delegated].map(toDelegation),
    ...named.filter((effect) => !isPayload(effect)).map(addApproval),
  ];
}

/** An ERC-4626 deposit does not name its token. */
function addApproval(effect: Effect, place: number, all: readonly Effect[]): Effect {
  const { call, target } = effect;
  const { kind, to, money } = all[place - 1] ?? {};
  const isApproved = kind === "approval" && to === target && money?.amount === call?.args?.[0];

  return call?.signature === "deposit(uint256,address)" && isApproved && money
    ? { ...effect, approved: money }
    : effect;
}

/** The contract that a call changes. The code stands in for an executor whose address the calls do not tell. */
const changedBy = ({ storage, target }: DecodedCall): Hex => storage ?? target;

const toDelegation = (call: DecodedCall): Effect => ({
  kind: "code",
  call,
  target: changedBy(call),
  to: call.target,
  isDelegation: true,
});

function payment(call: DecodedCall): Effect[] {
  const { target, value, caller } = call;
  const money = { token: ETHER, from: caller, amount: value };
  return value === 0n ? [] : [{ kind: "outflow", call, target, to: target, money }];
}

const MONEY: ReadonlySet<string> = new Set(["outflow", "deposit", "approval", "mint"]);

function byFunction(call: DecodedCall): Effect[] {
  const { known, args } = call;
  const target = changedBy(call);
  if (known === null) return hasNoCode(call) ? [] : byName(call);
  const { kind, fragment } = known;
  if (isCarrier(kind)) return [];
  return unpack(fieldsOf(fragment.inputs, args ?? [])).flatMap((fields): Effect[] => {
    const on = addressOr(fields["on"], null);
    // `_become` is called on the new code itself.
    const to = addressOr(fields["to"], kind === "code" && on !== null ? call.target : null);
    const whole = { call, target: on ?? target, to, subject: subjectOf(fields) };
    if (fields["grants"] === false || (fields["amount"] === 0n && fragment.name.startsWith("approve")))
      return [{ ...whole, kind: kind === "control" ? "caution" : "routine", isRevoked: true }];
    if (letsNobodyMint(fields)) return [{ ...whole, kind: "caution" }];
    const market =
      /^increase\w+Cap$/.test(fragment.name) && readCappedMarket(addressOr(fields["capId"], "0x"));
    if (market) return [{ ...whole, kind: "oracle", to: market.oracle, subject: market.collateral }];
    if (MONEY.has(kind)) return [{ ...whole, kind, money: moneyOf(call, kind, fields) }];
    const bound = fields["scoreBound"];
    if (typeof bound === "bigint") return [{ ...whole, kind: "condition", after: bound }];
    const settings = settingsIn(fields).map((setting) => ({ ...whole, ...setting }));
    if (settings.length === 0) return [{ ...whole, kind }];
    if (kind === "voting") return settings.map((setting) => ({ ...setting, kind }));
    // An eMode of Aave v3.0 may have a price source of its own.
    const feed = addressOr(fields["feed"], ETHER);
    const priced: Effect[] = feed === ETHER ? [] : [{ ...whole, kind: "oracle", to: feed }];
    const own: Effect[] = kind === "routine" ? priced : [{ ...whole, kind }];
    return [...own, ...settings.map((setting): Effect => ({ ...setting, kind: "setting", to: null }))];
  });
}

/** A function that only its name describes: what the name suggests for the addresses that it is given. */
function byName(call: DecodedCall): Effect[] {
  const { signature, body } = call;
  const [name = "", types = ""] = signature?.split(/\((.*)/s) ?? [];
  const guess = types.includes("address") ? guessOf(name) : null;
  if (guess === null) return [];
  const gainers = body === null ? [null] : addressesIn(body);
  return gainers.map((to) => ({ kind: "unread", guess, call, target: changedBy(call), to }));
}

const addressOr = <T>(value: AbiValue | undefined, otherwise: T): Hex | T =>
  typeof value === "string" ? (value as Hex) : otherwise;

/** Venus's actions, by their numbers. */
const ACTIONS =
  "depositsStopped redemptionsStopped loansStopped repaymentsStopped liquidationsStopped debtLiquidationsStopped transfersStopped".split(
    " ",
  );
const RATES = ["optimalUse", "baseRate", "slope", "steepSlope"];
/** More pairs of a market and an action are told as one change. */
const MOST_SWITCHES = 1_000;

/** One set of fields for each thing that a call changes. */
function unpack(fields: Fields): Fields[] {
  const { markets, actions, actionsStopped, rates, asset } = fields;

  if (actions !== undefined && listOf(markets).length * listOf(actions).length <= MOST_SWITCHES)
    return listOf(markets).flatMap((market) =>
      listOf(actions).map((action) => ({
        asset: market,
        [ACTIONS[Number(action)] ?? "actionsStopped"]: actionsStopped,
      })),
    );

  const words =
    typeof rates === "string"
      ? decodeArguments(
          RATES.map(() => "uint256"),
          rates as Hex,
        )
      : null;
  return words === null
    ? sideBySide(fields)
    : [{ asset, ...Object.fromEntries(RATES.map((name, i) => [name, words[i]])) }];
}

/** Lists of assets or roles and of their values, as one set of fields for each. */
function sideBySide(fields: Fields): Fields[] {
  if (!["asset", "to", "role", "token"].some((name) => Array.isArray(fields[name]))) return [fields];
  const length = Math.max(1, ...Object.values(fields).map((value) => listOf(value).length));
  return Array.from({ length }, (_, i) =>
    Object.fromEntries(
      Object.entries(fields).map(([name, value]) => [name, Array.isArray(value) ? listOf(value)[i] : value]),
    ),
  );
}

function subjectOf({ asset, eMode, role, call }: Fields): string | null {
  const mode = typeof eMode === "bigint" ? [`eMode ${eMode}`] : [];
  return (
    [addressOr(asset ?? role ?? call, [])]
      .flat()
      .concat(mode as Hex[])
      .join(" in ") || null
  );
}

const WAD_PER_BPS = 10n ** 14n;

function settingsIn(fields: Fields): Required<Pick<Effect, "what" | "after">>[] {
  return Object.entries(fields).flatMap(([name, value]) => {
    const what = name.replace(/(Wad)?(OrKept)?$/, "");
    if (name.endsWith("OrKept") && value === MaxUint256) return [];
    if (!Object.hasOwn(PARAMETERS, what) || value === undefined || typeof value === "object") return [];
    return { what, after: BigInt(value) / (name.includes("Wad") ? WAD_PER_BPS : 1n) };
  });
}

/** From here on an amount stands for "without limit": no token has so many units. */
const UNLIMITED = 2n ** 128n - 1n;
const BLOCKS_A_YEAR = 2_628_000n;

function moneyOf(call: DecodedCall, kind: FunctionKind, fields: Fields): Money {
  const target = changedBy(call);
  const {
    native,
    units,
    amount = native ?? units,
    comp,
    xvs,
    compPerBlock,
    callersToken,
    from,
    nft,
  } = fields;
  if (typeof nft === "bigint") return { token: target, from: addressOr(from, call.caller), amount: 1n, nft };

  const token = native === undefined ? fields["token"] : ETHER;
  const paid = typeof compPerBlock === "bigint" ? compPerBlock * BLOCKS_A_YEAR : (comp ?? xvs ?? amount);
  const isComp = "comp" in fields || "compPerBlock" in fields;
  const reward = isComp ? "COMP" : "xvs" in fields && "XVS";
  const isUnnamed = "units" in fields;
  // A contract that is told which token to pay out pays it itself.
  const isOwnPayer = reward !== false || isUnnamed || (token !== undefined && kind !== "deposit");

  return {
    token: addressOr(token ?? callersToken, target),
    from: addressOr(from, isOwnPayer ? call.storage : call.caller),
    amount: typeof paid === "bigint" && paid < UNLIMITED ? paid : null,
    ...(reward && { reward }),
    ...(isUnnamed ? { isUnnamed } : {}),
    ...(typeof fields.assets === "bigint" && fields.assets < UNLIMITED ? { assets: fields.assets } : {}),
  };
}

/** Whether a configurator of Compound v3 builds the new code from its settings. */
export const isRebuild = ({ kind, call }: Effect): boolean =>
  kind === "code" && call?.signature === "deployAndUpgradeTo(address,address)";

/** Every address that the calls name on this chain: targets and gainers. */
export function namedAddresses(calls: readonly DecodedCall[], effects: readonly Effect[]): Hex[] {
  const gainers = effects.flatMap(({ call, to }) => (to === null || call?.isRemote === true ? [] : to));
  return [...new Set([...calls.flatMap(({ target, isRemote }) => (isRemote ? [] : target)), ...gainers])];
}
