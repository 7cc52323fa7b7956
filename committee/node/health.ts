import { describeNoEndpoint, listMachineProblems, showResults, toChecks } from "./chain-health.ts";
import type { ChainHealth, Problems } from "./chain-health.ts";
import { bondAdvice, isBondSafe } from "../jobs/ledger/bonds.ts";
import { shortId } from "../jobs/ledger/types.ts";
import { isFault } from "../jobs/hooks/due.ts";
import type { HooksState } from "../jobs/hooks/turns.ts";
import type { KeepingState } from "../jobs/ledger/job.ts";
import type { GasAccount, VitalsState } from "./vitals.ts";
import type { Hex } from "../lib/hex.ts";
import type { HealthCheck } from "../lib/http-server.ts";
import type { Metrics } from "../lib/metrics.ts";
import { trueOf } from "../lib/words.ts";
import type { ProposalsState } from "../jobs/governance/job.ts";
import type { RoundRecord } from "../jobs/rounds/round.ts";

export interface HealthInput extends ChainHealth {
  readonly connectedPeers: number;
  /** Peers in whose name another key was shown than the listed one. */
  readonly strangers?: readonly number[];
  readonly vitals?: VitalsState;
  readonly quorum: number;
  readonly lastRound: RoundRecord | null;
  readonly membership: string | null;
  readonly keeping: KeepingState;
  /** Null, or left away, where the node calls no steward and no guardian. */
  readonly hooks?: HooksState | null;
  /** Null where the node scores no proposals. */
  readonly proposals: ProposalsState | null;
}

/** A reason may be a whole sentence already. */
const ended = (reason: string): string => reason.replace(/\.?$/, ".");

type MemberHealth = ChainHealth &
  Pick<HealthInput, "connectedPeers" | "strangers" | "vitals" | "quorum" | "membership">;

/** What can be wrong with any member, whether or not it scores markets. */
export function listMemberProblems(input: MemberHealth): Problems {
  const { quorum, connectedPeers, endpoints, healthyEndpoints, strangers = [], vitals } = input;
  const { signerFailures = [] } = vitals ?? {};

  return {
    membership: input.membership ?? false,
    endpoints:
      describeNoEndpoint(input) ||
      (endpoints > 1 &&
        healthyEndpoints === 1 &&
        joined([
          ...(input.endpointFaults ?? []),
          `1 of ${endpoints} RPC endpoints answer. Rounds go on, but no second endpoint confirms the blocks that they are read at: check "chain.rpcUrls".`,
        ])),
    ...listMachineProblems(input),
    peers:
      connectedPeers < quorum - 1 &&
      `${connectedPeers} peers are connected, a quorum needs ${quorum - 1}: ask the other operators, check "transport.peers" and the firewall.`,
    "peer-keys":
      strangers.length > 0 &&
      `Another transport key than "transport.peers" lists was shown for member ${strangers.join(", ")}: run config --update with the DAO's newest record, or ask its operator whether it runs on this chain and oracle.`,
    ...(signerFailures.length > 0 && { signer: joined(signerFailures.map((failure) => failure ?? false)) }),
    gas: joined((vitals?.accounts ?? []).map(problemOfAccount)),
  };
}

/** The named checks behind /readyz, each with what to do when it fails. */
export function healthChecks(input: HealthInput): readonly HealthCheck[] {
  const { lastRound, vitals } = input;
  const { outcome, reason } = lastRound ?? {};
  const problems: Problems = {
    started: !input.started && "The node is still reading the chain and the price history: wait.",
    ...listMemberProblems(input),
    quorum:
      outcome === "no-quorum" && `${reason ?? "No quorum"}: other members are down or disagree on the block.`,
    round:
      (outcome === "failed" || outcome === "dropped") &&
      `The last round failed: ${ended(reason ?? "see the log")}`,
    prices: lastRound !== null && problemOfScores(lastRound),
    ...problemsAfterRounds(input.keeping, vitals?.unkept),
    ...(vitals?.unreadLedger !== undefined && {
      keeper: `Whether anybody keeps the ledger cannot be read: ${ended(vitals.unreadLedger)}`,
    }),
    ...(input.hooks ? { hooks: problemOfHooks(input.hooks) } : {}),
    ...(input.proposals === null ? {} : { proposals: problemOfProposals(input.proposals) }),
  };
  return toChecks(problems);
}

/** What the checks find, as metrics: an alert can then name every cause that /readyz knows. */
export function showChecks(
  checks: readonly HealthCheck[],
  { strangers = [], lastRound }: Pick<HealthInput, "strangers" | "lastRound">,
  metrics: Metrics,
): void {
  showResults(checks, metrics);
  metrics.reset("breakwater_peer_unexpected_key");
  for (const member of strangers)
    metrics.set("breakwater_peer_unexpected_key", 1, { member: String(member) });
  if (lastRound === null || lastRound.aggregate.length === 0) return;
  metrics.reset("breakwater_market_scored");
  for (const { marketId: market, scoreBps } of lastRound.aggregate)
    metrics.set("breakwater_market_scored", Number(scoreBps !== null), { market });
}

const joined = (problems: readonly (string | false)[]): string | false => trueOf(problems).join(" ") || false;

/** A day of hourly rounds in which no other member sends. */
const LEAST_ROUNDS_LEFT = 24;

function problemOfAccount(account: GasAccount): string | false {
  const name = `The gas account ${account.address} on chain ${account.chainId}`;
  if ("unread" in account)
    return account.balance === undefined
      ? `${name} cannot be read: ${ended(account.unread)}`
      : `${name} holds ${account.balance}, but the price of gas cannot be read: ${ended(account.unread)}`;

  return (
    account.roundsLeft < LEAST_ROUNDS_LEFT &&
    `${name} holds ${account.balance}, which pays for ${account.roundsLeft} rounds: send it some of the chain's currency.`
  );
}

/** Markets that this node left out, by reason; and those that it scored, and too few others did. */
function problemOfScores({ scores, aggregate }: RoundRecord): string | false {
  const idsOf = (markets: readonly { readonly marketId: Hex }[]) =>
    markets.map(({ marketId }) => shortId(marketId)).join(", ");
  const unscored = scores.filter(({ scoreBps }) => scoreBps === null);
  const own = [...Map.groupBy(unscored, ({ explanation }) => explanation.replace(/^abstained: /, ""))].map(
    ([why, markets]) => `This node gave no score for ${idsOf(markets)}: ${ended(why)}`,
  );
  const others = aggregate.filter(
    ({ marketId, scoreBps }) => scoreBps === null && unscored.every((one) => one.marketId !== marketId),
  );
  return joined([
    ...own,
    others.length > 0 && `Too few other members gave a score for ${idsOf(others)}: ask their operators.`,
  ]);
}

/** Acts that were due, that nobody made, and why: by reason, since one often concerns many markets. */
function problemOfHooks({ failure, undone, fundProblems = [] }: HooksState): string | false {
  const reasons = [...Map.groupBy(undone.filter(isFault), ({ refusal }) => refusal)].map(([reason, acts]) => {
    const names = acts.map(({ act, marketId }) => `${act} of ${shortId(marketId)}`);
    return `${names.join(", ")}: ${ended(reason)}`;
  });
  const said = [...trueOf([failure !== null && `The last turn ended early: ${ended(failure)}`]), ...reasons];
  return joined([
    said.length > 0 && `Steward and guardian have not done all that the scores ask for. ${said.join(" ")}`,
    ...fundProblems,
  ]);
}

function problemOfProposals({ failure, proposals }: ProposalsState): string | false {
  const short = proposals.filter(({ outcome }) => outcome === "no-quorum");
  const ids = short.map(({ proposalId }) => proposalId).join(", ");
  const said = trueOf([failure ?? false, ids !== "" && `No quorum scored ${ids}.`]);
  return (
    said.length > 0 &&
    `${said.join(" ")} Rounds of the markets go on; proposals are scored again in the next one.`
  );
}

/** A round or two without their events is a bad hour; more of them in a day are a habit. */
const UNWITNESSED_A_DAY = 3;

/** What follows a round: the seat's bond, the ledger where this node keeps it, its mirrors. */
function problemsAfterRounds(
  { bond, lag, mirrors, failure }: KeepingState,
  unkept: VitalsState["unkept"],
): Problems {
  const { unsettled = 0, unwitnessed = 0, unrecorded = 0 } = lag ?? {};
  const names = mirrors
    .filter(({ outcome }) => ["failed", "refused", "does-not-follow"].includes(outcome))
    .map(({ chainId, reason }) => `${chainId} (${reason ?? "no reason given"})`);
  return {
    bond: bond !== null && !isBondSafe(bond) && (bondAdvice(bond) ?? ""),
    keeping:
      failure !== null &&
      `What follows a round was not finished: ${ended(failure)} It is tried again after the next one.`,
    ledger:
      (unsettled > 0 || unrecorded > 0 || unwitnessed >= UNWITNESSED_A_DAY) &&
      `${unsettled} windows wait to be settled, ${unwitnessed} rounds of a day lack their events, and the losses of ${unrecorded} pools are not recorded: look for keeping.refused and keeping.failed in the log, and at the gas account.`,
    ...(unkept !== undefined && {
      keeper:
        unkept !== null &&
        `Nobody keeps the ledger: ${unkept}. Set "ledger.keep" on one or two nodes, or look at the gas accounts of those that have it.`,
    }),
    mirrors:
      names.length > 0 &&
      `Mirrors that took no report: ${names.join(", ")}. Where one does not follow, its timelock must take over the home's configuration (scripts/deploy/mirror.ts).`,
  };
}
