import { ChainError } from "../../chain/errors.ts";
import { votesAbi } from "../../lib/abi.ts";
import { Abi } from "../../lib/calls.ts";
import { isHex, lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import { readOptionalViews } from "../../chain/views.ts";
import type { Dao } from "./dao.ts";
import { addNamedCancellers, readGate } from "./gate.ts";
import { isBefore } from "./governor-log.ts";
import type { CreatedProposal } from "./governor-log.ts";
import { decodeActions, flatten, fragmentOf } from "../decode/calls.ts";
import type { DecodedCall, Signatures } from "../decode/calls.ts";
import { ETHER, effectsOf, namedAddresses } from "../effects/called.ts";
import type { Effect } from "../effects/called.ts";
import { mayNameNft } from "../effects/nfts.ts";
import { precedentOf } from "../effects/precedent.ts";
import { QUOTED_ASSETS } from "../effects/purses.ts";
import { findDelegator, isDelegationOf } from "../effects/voting-power.ts";
import type { ProposalAction, ProposalJson } from "../snapshot.ts";
import { readBacking } from "./backing.ts";
import { nameModels } from "./model-names.ts";
import { readOwnContracts } from "./own-contracts.ts";
import type { PublishedFunctions } from "./published.ts";
import type { Simulator } from "./simulate.ts";
import { mapInChunks } from "./votes.ts";

/** What a node decodes of one proposal: decoding is work of the thread that the rounds run on, and grows with the payload. */
const MOST_CALLS = 512;
const LARGEST_PAYLOAD = 512 * 1024;

/** Null where they are too many or too long to be read, which is as good as hidden. */
export function withinLimits(actions: readonly ProposalAction[]): readonly ProposalAction[] | null {
  const bytes = actions.reduce((sum, { calldata }) => sum + (calldata?.length ?? 2) / 2 - 1, 0);
  return actions.length > MOST_CALLS || bytes > LARGEST_PAYLOAD ? null : actions;
}

const read = new WeakMap<CreatedProposal, readonly ProposalAction[] | null>();

/** A proposal's calls as the rules read them; null as above, and where a voting module decides them. */
export function actionsOf(proposal: CreatedProposal): readonly ProposalAction[] | null {
  const { targets, values, signatures, calldatas, module } = proposal;
  if (module !== undefined) return null;
  const toAction = (target: Hex, i: number): ProposalAction => {
    const signature = signatures[i] || null;
    // A governor that keeps the signature apart (Bravo) keeps the arguments alone beside it.
    const encoding = signature === null ? "selector" : "arguments";
    return {
      target,
      calldata: calldatas[i] ?? "0x",
      value: values[i] ?? 0n,
      delegatecall: false,
      signature,
      encoding,
    };
  };
  if (!read.has(proposal)) read.set(proposal, withinLimits(targets.map(toAction)));
  return read.get(proposal) ?? null;
}

/** What runs a proposal's calls, and what names their functions where nothing else does. */
export interface Tools {
  readonly simulate: Simulator;
  readonly published?: PublishedFunctions | undefined;
  /** Whether this round's score can fix the proposal's class. */
  readonly decides?: boolean;
}

export type PayloadJson = Pick<
  ProposalJson,
  | "actions"
  | "contracts"
  | "accounts"
  | "assets"
  | "areAssetsCutShort"
  | "functions"
  | "published"
  | "precedent"
  | "simulation"
  | "gate"
  | "breakwater"
  | "models"
>;

/** Leaves out whoever was only paid ether, because a grantee's answers say nothing about what the DAO owns. */
function listCalled({ targets, signatures, calldatas }: CreatedProposal): Hex[] {
  return targets.filter((_, index) => calldatas[index] !== "0x" || Boolean(signatures[index]));
}

/** Everything about some calls that the chain and the DAO's earlier proposals tell. */
export async function readPayload(
  actions: readonly ProposalAction[] | null,
  { id, proposer, at: place }: Pick<CreatedProposal, "id" | "proposer" | "at">,
  dao: Dao,
  { simulate, published, decides = false }: Tools,
): Promise<PayloadJson> {
  const { config, history, token, timelock, cancellers, block, at } = dao;
  const { governor, treasury } = config;
  const accounts = { governor, executor: timelock ?? governor, treasury };
  if (actions === null) return { actions, accounts };
  const executed = history.proposals.filter((one) => history.executed.has(one.id) && isBefore(one.at, place));
  const tokens = config.tokens.map(({ address }) => address);
  const earlier = executed.flatMap(({ targets }) => targets);
  const own = [
    governor,
    accounts.executor,
    ...treasury,
    ...(token === null ? [] : [token]),
    ...config.established,
  ];
  const functions = listedIn(config);
  const calls = flatten(decodeActions(actions, functions));
  const effects = effectsOf(calls.filter(({ path }) => !path.includes(".")));
  // A change in the contracts of a gate counts, whichever call causes it.
  const gate = await readGate(dao);
  const estate = [
    ...own,
    ...(gate?.sources ?? []),
    ...(gate?.parts ?? []),
    ...config.verified,
    ...tokens,
    ...executed.toReversed().flatMap(listCalled),
  ];
  const [simulation, codes, names] = await Promise.all([
    // The simulator makes plain calls only.
    actions.some(({ delegatecall }) => delegatecall)
      ? null
      : simulate(
          {
            actions,
            governor,
            timelock,
            treasury,
            tokens,
            estate,
            proposer,
            votesAt: dao.votesAt,
            cancellers,
            block,
            proposalId: id,
            decides,
          },
          at,
        ),
    readCodes(namedAddresses(calls, effects), dao),
    published === undefined ? {} : lookUp(calls, (contract) => published(contract, at)),
  ]);
  const used = new Set(calls.map(({ target, selector }) => `${target} ${selector ?? ""}`));
  return {
    actions: actions.map(({ value, ...action }) => ({ ...action, value: value.toString() })),
    accounts,
    contracts: describeContracts(codes, new Set([...own, ...earlier]), dao),
    ...(gate && { gate: addNamedCancellers(gate, codes) }),
    ...(await readOwnNames(codes, calls, dao)),
    simulation,
    ...(await readAssets(effects, simulation, [accounts.executor, governor, ...treasury], dao)),
    functions: Object.fromEntries(Object.entries(functions).filter(([key]) => used.has(key))),
    published: names,
    precedent: precedentOf(
      actions,
      executed.map((one) => actionsOf(one) ?? []),
    ),
  };
}

/** OpenZeppelin's governor names no functions: the operator may name those of verified contracts. */
const listedIn = ({ verified, functions }: Dao["config"]): Signatures =>
  Object.fromEntries(
    functions.flatMap((listed) => {
      const fragment = fragmentOf(listed);
      return fragment === null
        ? []
        : verified.map((target) => [`${target} ${fragment.selector}`, fragment.format()]);
    }),
  );

/** Contracts of one proposal whose names are looked up. */
const MOST_LOOKUPS = 16;

async function lookUp(
  calls: readonly DecodedCall[],
  ask: (contract: Hex) => Promise<readonly string[]>,
): Promise<Signatures> {
  const unknown = calls.filter(
    ({ signature, selector, isRemote }) => signature === null && selector !== null && !isRemote,
  );
  const byTarget = [...Map.groupBy(unknown, ({ target }) => target)].slice(0, MOST_LOOKUPS);
  const found = await mapInChunks(byTarget, async ([target, own]) => {
    const bySelector = new Map(
      (await ask(target)).map((signature) => [fragmentOf(signature)?.selector, signature]),
    );
    return own.flatMap(({ selector }) => {
      const signature = bySelector.get(selector ?? "");
      return signature === undefined ? [] : [[`${target} ${selector ?? ""}`, signature] as const];
    });
  });
  return Object.fromEntries(found.flat());
}

async function readCodes(addresses: readonly Hex[], { at }: Dao): Promise<ReadonlyMap<Hex, Hex>> {
  const { reader, blockHash, signal } = at;
  const readCode = async (address: Hex) =>
    [address, (await reader.send("eth_getCode", [address, { blockHash }], signal)) as Hex] as const;

  return new Map(await mapInChunks(addresses, readCode));
}

/** Nothing for a proposal that names none of Breakwater's contracts. */
async function readOwnNames(
  codes: ReadonlyMap<Hex, Hex>,
  calls: readonly DecodedCall[],
  dao: Dao,
): Promise<Pick<PayloadJson, "breakwater" | "models">> {
  const breakwater = await readOwnContracts(codes, dao);
  const contracts = Object.values(breakwater);
  const seated = contracts.flatMap(({ seating }) => seating?.members.map(({ modelHash }) => modelHash) ?? []);

  return contracts.length === 0 ? {} : { breakwater, models: nameModels(calls, seated) };
}

/** What is known of every address that the calls name. Age, and whether code can be replaced, no plain endpoint says. */
function describeContracts(
  codes: ReadonlyMap<Hex, Hex>,
  established: ReadonlySet<Hex>,
  { config }: Dao,
): NonNullable<ProposalJson["contracts"]> {
  const facts = [...codes].map(([address, code]) => {
    // An account that delegates its calls (EIP-7702) is no contract.
    const delegates = code.startsWith("0xef0100");
    const known = {
      hasCode: code !== "0x" && !delegates,
      ...(delegates && { delegates }),
      // That nobody here knows its source does not say that it has none.
      verified: config.verified.includes(address) ? true : null,
      established: established.has(address),
    };
    return [address, known] as const;
  });
  return Object.fromEntries(facts);
}

const comptrollerAbi = new Abi(["function getCompAddress() view returns (address)"]);
const erc165Abi = new Abi(["function supportsInterface(bytes4 id) view returns (bool)"]);
const vaultAbi = new Abi(["function convertToShares(uint256 assets) view returns (uint256)"]);
const ERC_721 = "0x80ac58cd";
const MOST_ASSETS = 200;
type Assets = NonNullable<ProposalJson["assets"]>;

/** Symbols, decimals and the payers' balances of the tokens that the effects name. */
async function readAssets(
  effects: readonly Effect[],
  simulation: ProposalJson["simulation"],
  own: readonly Hex[],
  { at: shared, token: votingToken }: Dao,
): Promise<Pick<PayloadJson, "assets" | "areAssetsCutShort">> {
  // A batch of their own: a token that burns its gas must not fail what other proposals ask.
  const at = { ...shared };
  const ofVaults = { ...shared };
  const here = effects.filter(({ call }) => call?.isRemote !== true);
  const seen = [...(simulation?.changes ?? []), ...(simulation?.events ?? [])];
  const payments = here.flatMap(({ money }) => money ?? []);
  const delegations = here.filter((effect) => isDelegationOf(votingToken, effect));
  const paid = [
    ...(votingToken && (delegations.length > 0 || simulation?.gainedVotes) ? [votingToken] : []),
    ...payments.map(({ token }) => token),
    ...here.filter(mayNameNft).map(({ target }) => target),
    ...(simulation?.balances ?? []).map(({ token }) => token),
  ];
  const moved = new Set([
    ...paid,
    ...seen.flatMap(({ what, target }) => (/allowance|sent/.test(what) ? target : [])),
  ]);
  const subjects = [...here, ...seen]
    .map(({ subject }) => subject?.slice(0, 42))
    .filter((one) => isHex(one, 20));
  const readOne = async (named: Hex): Promise<Assets> => {
    const isPayer = payments.some(({ token, isComp }) => isComp && token === named);
    const [pays] = isPayer ? await readOptionalViews([comptrollerAbi.at(named).getCompAddress()], at) : [];
    const token = typeof pays === "string" ? lowerHex(pays) : named;
    const payers = [
      ...delegations.flatMap((effect) => findDelegator(effect) ?? []),
      ...payments.flatMap((one) =>
        one.token === named || one.token === token || one.isComp ? (one.from ?? []) : [],
      ),
    ];
    const holders = moved.has(named) ? [...new Set([...own, ...payers])] : [];
    const isVault = payments.some((one) => one.token === token && one.assets !== undefined);
    const { [token]: asset } = await readAsset(token, holders, isVault, at);
    const mayHoldVotes = asset && votingToken && moved.has(named) && ![votingToken, ETHER].includes(token);
    const backing = mayHoldVotes ? await readBacking(token, votingToken, at, ofVaults) : null;
    return {
      ...(token === named ? {} : { [named]: { pays: token } }),
      ...(asset && { [token]: { ...asset, ...(backing && { backing }) } }),
    };
  };
  try {
    const tokens = [...new Set([...moved, ...subjects])].slice(0, MOST_ASSETS) as Hex[];
    const assets = Object.assign({}, ...(await Promise.all(tokens.map(readOne)))) as Assets;
    if (votingToken && !(votingToken in assets) && Object.values(assets).some(({ backing }) => backing))
      Object.assign(assets, await readOne(votingToken));

    return moved.size > MOST_ASSETS ? { assets, areAssetsCutShort: true } : { assets };
  } catch (error) {
    if (error instanceof ChainError && (error.code === "CALL_REVERTED" || /gas/i.test(error.message)))
      return { assets: {}, areAssetsCutShort: true };
    throw error;
  }
}

async function readAsset(
  token: Hex,
  holders: readonly Hex[],
  isVault: boolean,
  at: Dao["at"],
): Promise<Assets> {
  const { reader, blockHash, signal } = at;
  const ether = async (holder: Hex) =>
    BigInt((await reader.send("eth_getBalance", [holder, { blockHash }], signal)) as string);
  const { symbol: symbolOf, decimals: decimalsOf, balanceOf } = votesAbi.at(token);
  const [symbol, ownDecimals, isErc721, ...balances] =
    token === ETHER
      ? ([null, 18n, false, ...(await Promise.all(holders.map(ether)))] as const)
      : await readOptionalViews(
          [
            symbolOf(),
            decimalsOf(),
            erc165Abi.at(token).supportsInterface(ERC_721),
            ...holders.map((holder) => balanceOf(holder)),
          ],
          at,
        );
  // A token that can be divided takes amounts, whatever else it claims to be.
  const isNft = isErc721 === true && (ownDecimals ?? 0n) === 0n;
  const decimals = isNft ? 0n : ownDecimals;
  if (typeof decimals !== "bigint" || decimals > 77n) return {};
  const held = holders.flatMap((holder, i) =>
    typeof balances[i] === "bigint" ? [[holder, String(balances[i])] as const] : [],
  );
  const [shares] = isVault
    ? await readOptionalViews([vaultAbi.at(token).convertToShares(QUOTED_ASSETS)], at)
    : [];
  // Whoever deployed the token chose its symbol.
  const isPlain = typeof symbol === "string" && /^[\w.+₮-]{1,24}$/.test(symbol);
  return {
    [token]: {
      symbol: isPlain ? symbol : null,
      decimals: Number(decimals),
      ...(isNft && { isNft }),
      ...(typeof shares === "bigint" && { quotedShares: String(shares) }),
      balances: Object.fromEntries(held),
    },
  };
}
