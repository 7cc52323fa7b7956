import { gasLimit } from "../../consensus/transmit.ts";
import { hasActingRule } from "../../config/sections.ts";
import { CANCEL_GAS } from "../../jobs/governance/cancel.ts";
import { COMMIT_GAS } from "../../jobs/ledger/commitments.ts";
import type { Config, ProposalsConfig } from "../../config.ts";
import { REVOKE_GAS, readGuarded } from "../../jobs/hooks/vaults/due.ts";
import { Abi } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Roster } from "../../chain/roster.ts";
import { readOptionalView } from "../../chain/views.ts";
import { PROTOCOLS } from "../../pool/protocols.ts";
import type { Doctor } from "./check.ts";

/** A kind of transaction that the node sends, and the gas limit of its smallest one. */
export interface SentAction {
  readonly name: string;
  readonly gas: bigint;
  /** It goes to another chain, so this chain's base fee says nothing of it. */
  readonly isElsewhere?: boolean;
}

type Seat = Omit<Doctor, "check"> & { readonly roster: Roster };

/** The gas limits that the guardian's Morpho vaults ask for; 0 for a call that none of them needs. */
interface VaultGas {
  readonly withdrawal: bigint;
  readonly revocation: bigint;
}

/** Limits that cover what `npm run bench` measures, on Aave for the hooks. An estimate cannot show them while nothing is due. */
export const TIGHTEN_GAS = 300_000n;
export const RAISE_GAS = 2_000_000n;
export const UPDATE_CAP_GAS = 400_000n;
export const FIX_GAS = 250_000n;
/** The ledger's dearest call: a settlement that walks through 100 rounds of a feed. */
export const SETTLE_GAS = 1_450_000n;

const floorsAbi = new Abi(["function WITHDRAW_GAS() view returns (uint256)"]);

const findLargest = (all: readonly bigint[]): bigint => all.reduce((a, b) => (a > b ? a : b), 0n);

const listGasLimits = (pools: Config["pools"], action: "change" | "raise"): readonly bigint[] =>
  pools.flatMap(({ protocol }) => PROTOCOLS[protocol].gasLimits?.[action] ?? []);

/** The gas limit that leaves an adapter its floor, behind the guardian's two calls that each keep a 64th. */
const coverFloor = (floor: bigint | null): bigint => (floor === null ? 0n : (33n * floor) / 32n + 200_000n);

/** What stands in where the guardian cannot be asked: the floors of the adapters that we ship. */
const USUAL_VAULT_GAS: VaultGas = {
  withdrawal: coverFloor(2_000_000n),
  revocation: REVOKE_GAS,
};

/** What a member sends, beside the transactions of its keeper of loans. */
export async function listActionsOfSeat(seat: Seat, signal: AbortSignal): Promise<readonly SentAction[]> {
  const { ledger, proposals, mirrors } = seat.config;
  const reportGas = gasLimit(seat.roster.members.length, 1);
  const actions: SentAction[] = [{ name: "a report of one market", gas: reportGas }];

  actions.push(...listStewardActions(seat), ...(await listGuardianActions(seat, signal)));
  if (ledger !== undefined)
    actions.push({ name: "a call of the ledger", gas: ledger.keep ? SETTLE_GAS : COMMIT_GAS });
  if (proposals !== undefined) actions.push(...listProposalActions(proposals, seat.roster.members.length));
  if (mirrors.length > 0)
    actions.push({ name: "a report to a mirror, on its chain", gas: reportGas, isElsewhere: true });
  return actions;
}

export function listProposalActions({ governors }: ProposalsConfig, members: number): readonly SentAction[] {
  const cancels = governors.some(({ canceller }) => canceller !== undefined);

  return [
    { name: "a proposal's score", gas: gasLimit(members, 1) },
    { name: "fixing a proposal's class", gas: FIX_GAS },
    ...(cancels ? [{ name: "cancelling a proposal", gas: CANCEL_GAS }] : []),
  ];
}

function listStewardActions(seat: Seat): SentAction[] {
  const { hooks, pools } = seat.config;
  const changeGas = findLargest([TIGHTEN_GAS, ...listGasLimits(pools, "change")]);
  const actions: SentAction[] = [];

  if (hooks?.steward !== undefined) actions.push({ name: "a lower LTV", gas: changeGas });
  if (hooks?.caps !== undefined) actions.push({ name: "a trailing cap", gas: UPDATE_CAP_GAS });
  return actions;
}

async function listGuardianActions(seat: Seat, signal: AbortSignal): Promise<SentAction[]> {
  const { hooks, tripwires, pools } = seat.config;
  const raiseGas = findLargest([RAISE_GAS, ...listGasLimits(pools, "raise")]);
  const guardian = findGuardian(seat.config);
  const orders = hasActingRule(tripwires) ? [{ name: "an order to freeze", gas: raiseGas }] : [];
  if (guardian === undefined || (hooks === undefined && orders.length === 0)) return orders;

  const raise = { name: "the guardian's LTV of 0 or freeze", gas: raiseGas };

  const read = await readVaultGas(guardian, seat, signal).catch(() => null);
  const { withdrawal, revocation } = read ?? USUAL_VAULT_GAS;
  const doubt = read === null ? ", if the unreadable guardian has one," : "";
  const ofVaults = [
    { name: `a vault's withdrawal${doubt}`, gas: withdrawal },
    { name: "a vault's revocation", gas: revocation },
  ];
  return [...(hooks === undefined ? [] : [raise]), ...orders, ...ofVaults.filter(({ gas }) => gas > 0n)];
}

const findGuardian = ({ hooks, chain }: Config): Hex | undefined => hooks?.guardian ?? chain.guardian;

/** A vault's withdrawal reverts below a floor of gas, however little the call then uses. */
async function readVaultGas(
  guardian: Hex,
  { config, rpc, roster }: Seat,
  signal: AbortSignal,
): Promise<VaultGas> {
  const head = await rpc.head(signal);
  const at = { reader: rpc, multicall: config.chain.multicall, blockHash: head.hash, signal };
  const guarded = await readGuarded(
    guardian,
    roster.markets.map(({ id }) => id),
    at,
  );

  const floors = await Promise.all(
    guarded.map(({ adapter }) => readOptionalView(floorsAbi.at(adapter).WITHDRAW_GAS(), at)),
  );
  return {
    withdrawal: findLargest(floors.map(coverFloor)),
    revocation: guarded.some(({ hasRaises }) => hasRaises) ? REVOKE_GAS : 0n,
  };
}
