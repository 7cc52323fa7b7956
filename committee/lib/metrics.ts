import { Counter, Gauge, Histogram, Registry } from "prom-client";

interface Metric<Kind extends string> {
  readonly kind: Kind;
  readonly help: string;
  readonly labels: readonly string[];
}

const metricOf =
  <const Kind extends string>(kind: Kind) =>
  (help: string, ...labels: readonly string[]): Metric<Kind> => ({ kind, help, labels });
const [counter, gauge, histogram] = [metricOf("counter"), metricOf("gauge"), metricOf("histogram")];

/** Every metric by name, with its labels, as /metrics serves it. */
export const METRICS = {
  breakwater_rounds_total: counter("Rounds by how they ended.", "outcome"),
  breakwater_refusals_total: counter(
    "Messages and sessions of peers that were refused, by reason code.",
    "reason",
  ),
  breakwater_endpoint_requests_total: counter(
    "Requests that were sent to an RPC endpoint, by host and method. Subscriptions and their blocks are not counted.",
    "host",
    "method",
  ),
  breakwater_endpoint_failures_total: counter(
    "Requests that an RPC endpoint failed, by host and reason code.",
    "host",
    "reason",
  ),
  breakwater_reports_sent_total: counter("Transactions sent with a report."),
  breakwater_reports_missing_total: counter(
    "Times that the chain lacked scores of a round that was over, mostly after a reorganisation.",
  ),
  breakwater_keeping_transactions_total: counter(
    "Transactions sent to keep the skill ledger, commitments included.",
  ),
  breakwater_keeping_calls_total: counter(
    "Calls to keep the ledger, by job and by what became of them: sent, early, refused.",
    "job",
    "outcome",
  ),
  breakwater_keeping_failures_total: counter(
    "Turns of the keeping that ended in an error, by reason code.",
    "reason",
  ),
  breakwater_ledger_unsettled: gauge(
    "Windows over for longer than the gap limit that nobody has settled; where the node keeps the ledger.",
  ),
  breakwater_ledger_unwitnessed: gauge(
    "Rounds that cannot be counted, because the endpoint leaves out their forecasts' events; where the node keeps the ledger.",
  ),
  breakwater_ledger_unrecorded: gauge(
    "Pools whose losses nobody recorded for half of the gap limit; where the node keeps the ledger.",
  ),
  breakwater_ledger_kept: gauge(
    "0 while the chain shows that nobody keeps the ledger, 1 while it shows that somebody does.",
  ),
  breakwater_gas_balance: gauge("What a gas account holds, in the chain's currency.", "account", "chain"),
  breakwater_gas_rounds_left: gauge(
    "Rounds that a gas account pays for at the present price. A round costs what the node has spent on average in the last week, and at least the estimate for its jobs.",
    "account",
    "chain",
  ),
  breakwater_check_ok: gauge("1 while a check of /readyz passes.", "check"),
  breakwater_peer_unexpected_key: gauge(
    "1 while a member is not connected, and somebody in its name shows another key than the listed one.",
    "member",
  ),
  breakwater_market_scored: gauge(
    "1 if the last report had a score of the market, 0 if too few members gave one.",
    "market",
  ),
  breakwater_quorum: gauge("Observations that a report needs."),
  breakwater_round_length_seconds: gauge("Length of a round."),
  breakwater_rounds_missed: gauge("Rounds in a row that failed or had no quorum."),
  breakwater_resident_bytes: gauge("Memory that the process holds."),
  breakwater_hook_calls_total: counter(
    "Calls of steward and guardian, by function and by what became of them: mined, refused, stopped.",
    "act",
    "outcome",
  ),
  breakwater_hook_failures_total: counter(
    "Turns about steward and guardian that ended in an error, by reason code.",
    "reason",
  ),
  breakwater_vault_calls_total: counter(
    "Withdrawals and revocations on Morpho's vaults, by function and by what became of them: mined, failed, pending.",
    "act",
    "outcome",
  ),
  breakwater_hooks_undone: gauge(
    "Acts of steward and guardian that were due after the last round and that nobody made.",
  ),
  breakwater_tripwire_looks_total: counter(
    "Looks at a lending pool, by how they ended: done, failed.",
    "outcome",
  ),
  breakwater_orders_waiting: gauge(
    "Emergency orders that wait for approvals, and that this member has not signed.",
  ),
  breakwater_restricted: gauge(
    "1 while a restriction stands that has begun since the node first read the pool.",
    "pool",
    "asset",
    "restriction",
  ),
  breakwater_ltv_bps: gauge("The LTV of an asset whose LTV the steward moves.", "pool", "asset"),
  breakwater_tripwire_block: gauge("The newest block at which a lending pool was looked at.", "pool"),
  breakwater_tripwire_tripped: gauge(
    "1 from a rule's trip until it has been quiet for ten minutes. With the rule undone: while a shared switch has undone a freeze.",
    "pool",
    "asset",
    "rule",
  ),
  breakwater_tripwire_blind: gauge("1 while no rule can judge the asset's price.", "pool", "asset"),
  breakwater_tripwire_unread: gauge(
    "1 while the source of one of the DAO's own rules cannot be read.",
    "rule",
  ),
  breakwater_tripwire_alerts_total: counter("Trips of rules, by rule and mode.", "rule", "mode"),
  breakwater_tripwire_orders_total: counter(
    "Orders to freeze, by step: proposed, confirmed (a peer's was signed), frozen, refused.",
    "step",
  ),
  breakwater_tripwire_webhook_failures_total: counter("Requests that the webhook did not take."),
  breakwater_tripwire_webhook_waiting: gauge("Alerts that wait for the webhook to take them."),
  breakwater_tripwire_webhook_dropped_total: counter(
    "Alerts that were given up: the webhook refused them, or too many waited.",
  ),
  breakwater_deleverager_total: counter(
    "What came of the keeper's work: repaid, refused (a repayment failed in the simulation), reverted (a transaction), liquidated (a loan under terms, of USD 1,000 or more), look-failed.",
    "outcome",
  ),
  breakwater_deleverager_due: gauge(
    "Loans that a keeper may repay and this one has not: for the fee, its capital, a tripwire or a failure.",
  ),
  breakwater_deleverager_loans: gauge(
    "Loans of USD 1,000 or more: overdue (due for over a minute), blocked (by a stopped asset, a missing route or a limit), unreadable (a price is missing).",
    "state",
  ),
  breakwater_proposal_rounds_total: counter("Rounds of single proposals, by how they ended.", "outcome"),
  breakwater_proposal_failures_total: counter(
    "Turns about proposals that ended in an error, by reason code.",
    "reason",
  ),
  breakwater_proposal_score_bps: gauge(
    "The own score of a proposal, by its market id, while it is scored.",
    "market",
  ),
  breakwater_proposals_fixed_total: counter("Transactions sent to fix a proposal's risk class."),
  breakwater_mirror_relays_total: counter(
    "Reports for mirrors, by the mirror's chain and by what became of them.",
    "chain",
    "outcome",
  ),
  breakwater_mirror_lag_rounds: gauge("Rounds by which a mirror is behind its home.", "chain"),
  breakwater_bond_covered: gauge(
    "1 while the own bond covers the member, not given where the committee asks for none.",
  ),
  breakwater_observations: gauge("Observations that the last round brought, the own one included."),
  breakwater_peers_connected: gauge("Peers with an authenticated session."),
  breakwater_round: gauge("The newest round begun."),
  breakwater_score_bps: gauge("The own score, not given when abstaining.", "market"),
  breakwater_drifting: gauge(
    "1 while the model's quantiles are missed too often: the score may only widen risk.",
    "market",
  ),
  breakwater_quantile_miss_rate: gauge(
    "Share of late falls beyond the model's own quantile, half-life 336 judged hours.",
    "market",
    "horizon",
    "level",
  ),
  breakwater_conformal_offset: gauge(
    "Log-odds by which adaptive conformal inference moves the quantile's level.",
    "market",
    "horizon",
    "level",
  ),
  breakwater_step_seconds: histogram("Time that a step of the round took.", "step"),
} as const;

/** A gauge without labels starts at 0. These have no value until they are measured: 0 would be an answer. */
const UNKNOWN_AT_FIRST = /^breakwater_(ledger_|bond_|deleverager_due|quorum|round_length)/;

const STEP_BUCKETS = [0.001, 0.003, 0.01, 0.03, 0.1, 0.3, 1, 3, 10, 30];

type NamesOf<Kind extends string> = {
  [Name in keyof typeof METRICS]: (typeof METRICS)[Name]["kind"] extends Kind ? Name : never;
}[keyof typeof METRICS];

type Labels = Readonly<Record<string, string>>;

/** The node's metrics; labels are checked by prom-client. */
export type Metrics = ReturnType<typeof createMetrics>;

export function createMetrics(node: string) {
  const registry = new Registry();
  registry.setDefaultLabels({ node });
  const options = { registers: [registry], buckets: STEP_BUCKETS };
  const kinds = { counter: Counter, gauge: Gauge, histogram: Histogram };
  for (const [name, { kind, help, labels }] of Object.entries(METRICS))
    new kinds[kind]({ ...options, name, help, labelNames: [...labels] });
  const find = (name: string): unknown => registry.getSingleMetric(name);
  for (const name of Object.keys(METRICS)) if (UNKNOWN_AT_FIRST.test(name)) (find(name) as Gauge).remove({});
  return {
    count(name: NamesOf<"counter">, labels: Labels = {}, times = 1): void {
      (find(name) as Counter).inc(labels, times);
    },
    set(name: NamesOf<"gauge">, value: number, labels: Labels = {}): void {
      (find(name) as Gauge).set(labels, value);
    },
    observe(name: NamesOf<"histogram">, value: number, labels: Labels = {}): void {
      (find(name) as Histogram).observe(labels, value);
    },
    /** Forgets a gauge's value for these labels. */
    clear(name: NamesOf<"gauge">, labels: Labels): void {
      (find(name) as Gauge).remove(labels);
    },
    /** Forgets all values of a gauge with labels. */
    reset(name: NamesOf<"gauge">): void {
      (find(name) as Gauge).reset();
    },
    /** Prometheus text. */
    text: (): Promise<string> => registry.metrics(),
  };
}
