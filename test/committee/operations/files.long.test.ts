// Needs promtool and systemd-analyze: Debian's packages prometheus and systemd.
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { METRICS } from "../../../committee/lib/metrics.ts";

const FOLDER = join(import.meta.dirname, "../../../committee/operations");
const RULES = readFileSync(join(FOLDER, "alerts.yml"), "utf8");

/** Values of series, one a minute, in promtool's notation. */
type Series = Readonly<Record<string, string>>;

const always = (value: number): string => `${value}x180`;

/** Three hours of a node that is well. */
const WELL: Series = {
  'up{job="breakwater"}': always(1),
  'breakwater_check_ok{check="peers"}': always(1),
  'breakwater_check_ok{check="gas"}': always(1),
  'breakwater_check_ok{check="signer"}': always(1),
  'breakwater_check_ok{check="sending"}': "1x179 0",
  breakwater_round: "0x59 1x59 2x59 3",
  breakwater_round_length_seconds: always(3_600),
  breakwater_rounds_missed: "0x59 1x59 0x60",
  breakwater_peers_connected: always(4),
  breakwater_quorum: always(5),
  'breakwater_gas_rounds_left{account="0x1"}': always(168),
  'breakwater_endpoint_failures_total{host="a",reason="RPC_TIMEOUT"}': "0+0.1x180",
  breakwater_bond_covered: always(1),
  'breakwater_market_scored{market="0x1"}': "1x119 0x60",
  breakwater_hooks_undone: "0x119 1x60",
  'breakwater_deleverager_loans{state="overdue"}': "0x179 1",
  'breakwater_deleverager_total{outcome="liquidated"}': "0x59 1x120",
  'breakwater_deleverager_total{outcome="repaid"}': "0+1x180",
  'breakwater_tripwire_tripped{rule="a"}': always(0),
  breakwater_orders_waiting: always(0),
  'breakwater_restricted{restriction="ltv"}': always(1),
  'breakwater_tripwire_block{pool="0x1"}': "0+5x180",
  'breakwater_tripwire_blind{pool="0x1",asset="0x2"}': "0x166 1x13",
  'breakwater_tripwire_unread{rule="own:a"}': "0x176 1x3",
  breakwater_tripwire_webhook_waiting: "0x176 8x3",
  breakwater_tripwire_webhook_dropped_total: "0x59 1x120",
  breakwater_ledger_kept: always(1),
  breakwater_ledger_unsettled: always(0),
  breakwater_ledger_unrecorded: always(0),
  breakwater_ledger_unwitnessed: always(2),
  'breakwater_mirror_lag_rounds{chain="10"}': always(1),
};

const FAULTS: readonly (readonly [alert: string, Series])[] = [
  ["NodeDown", { 'up{job="breakwater"}': "1x170 0x10" }],
  ["NodeDown", { 'up{job="breakwater"}': "1x100" }],
  ["NotReady", { 'breakwater_check_ok{check="peers"}': always(0) }],
  ["CannotAct", { 'breakwater_check_ok{check="head"}': "1x178 0x1" }],
  ["CannotAct", { 'breakwater_check_ok{check="sending"}': always(0) }],
  ["CannotAct", { 'breakwater_check_ok{check="store"}': always(0) }],
  ["ProposalsUnguarded", { 'breakwater_check_ok{check="watch"}': always(0) }],
  ["ProposalsUnguarded", { 'breakwater_check_ok{check="canceller"}': always(0) }],
  ["RoundsStalled", { breakwater_round: always(0) }],
  ["ReportsMissed", { breakwater_rounds_missed: "0x59 1x59 2x60" }],
  ["TooFewPeers", { breakwater_peers_connected: always(3) }],
  ["PeerKeyUnexpected", { 'breakwater_peer_unexpected_key{member="2"}': always(1) }],
  ["GasLow", { 'breakwater_gas_rounds_left{account="0x1"}': always(167) }],
  ["GasOut", { 'breakwater_check_ok{check="gas"}': always(0) }],
  ["SignerFailing", { 'breakwater_check_ok{check="signer"}': always(0) }],
  ["EndpointFailing", { 'breakwater_endpoint_failures_total{host="a",reason="RPC_TIMEOUT"}': "0+1x180" }],
  ["BondUncovered", { breakwater_bond_covered: "1x179 0" }],
  ["MarketUnscored", { 'breakwater_market_scored{market="0x1"}': "1x59 0x120" }],
  ["HooksUndone", { breakwater_hooks_undone: "0x59 1x120" }],
  ["LoansUnrepaid", { 'breakwater_deleverager_loans{state="overdue"}': "0x178 1x1" }],
  ["LoansUnrepaid", { 'breakwater_deleverager_loans{state="unreadable"}': always(1) }],
  ["LoanLiquidated", { 'breakwater_deleverager_total{outcome="liquidated"}': "0x179 1" }],
  ["TripwireTripped", { 'breakwater_tripwire_tripped{rule="a"}': "0x179 1" }],
  ["OrderWaiting", { breakwater_orders_waiting: "0x179 1" }],
  ["Restricted", { 'breakwater_restricted{restriction="ltv-zero"}': "0x179 1" }],
  ["TripwiresBlind", { 'breakwater_tripwire_block{pool="0x1"}': "0+5x160 800x20" }],
  ["RuleUnread", { 'breakwater_tripwire_unread{rule="own:a"}': "0x174 1x5" }],
  ["AssetBlind", { 'breakwater_tripwire_blind{pool="0x1",asset="0x2"}': "0x164 1x15" }],
  ["AlertsWaiting", { breakwater_tripwire_webhook_waiting: "0x174 1x5" }],
  ["AlertsDropped", { breakwater_tripwire_webhook_dropped_total: "0x179 1" }],
  ["LedgerUnkept", { breakwater_ledger_kept: always(0) }],
  ["LedgerBehind", { breakwater_ledger_unsettled: always(1) }],
  ["LedgerBehind", { breakwater_ledger_unrecorded: always(1) }],
  ["LedgerBehind", { breakwater_ledger_unwitnessed: always(3) }],
  ["MirrorBehind", { 'breakwater_mirror_lag_rounds{chain="10"}': always(2) }],
];

/** What a program prints; fails the test unless it ends well. */
function run(program: string, ...args: readonly string[]): string {
  const { status, stdout, stderr, error } = spawnSync(program, args, { encoding: "utf8" });
  expect(status, error?.message ?? stdout + stderr).to.equal(0);
  return stdout + stderr;
}

/** Has promtool check that these alerts, and no other, fire at the end of the three hours. */
function assertFiring(alerts: readonly string[], changes: Series): void {
  const folder = mkdtempSync(join(tmpdir(), "breakwater-alerts-"));
  const test = {
    interval: "1m",
    input_series: Object.entries({ ...WELL, ...changes }).map(([series, values]) => ({ series, values })),
    promql_expr_test: [
      {
        expr: 'count by (alertname) (ALERTS{alertstate="firing"})',
        eval_time: "3h",
        exp_samples: alerts.map((alert) => ({ labels: `{alertname="Breakwater${alert}"}`, value: 1 })),
      },
    ],
  };
  try {
    const file = join(folder, "test.yml");
    writeFileSync(file, JSON.stringify({ rule_files: [join(FOLDER, "alerts.yml")], tests: [test] }));
    run("promtool", "test", "rules", file);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

describe("The alerts", function () {
  this.timeout(60_000);

  it("are loaded by the configuration of Prometheus", () => {
    expect(run("promtool", "check", "config", join(FOLDER, "prometheus.yml"))).to.match(/\d+ rules found/);
  });

  it("are silent for a node that is well, or that had one bad round", () => {
    assertFiring([], {});
  });

  for (const [alert, changes] of FAULTS) {
    it(`fire ${alert} alone for ${JSON.stringify(changes).replaceAll("\\", "")}`, () => {
      assertFiring([alert], changes);
    });
  }

  it("each have a test, and name only metrics that the node has", () => {
    const names = [...RULES.matchAll(/alert: Breakwater(\w+)/g)].map(([, name]) => name);
    expect(names).to.have.members([...new Set(FAULTS.map(([alert]) => alert))]);
    expect(Object.keys(METRICS)).to.include.members(RULES.match(/breakwater_\w+/g)!);
  });
});

describe("The Compose file", () => {
  it("gives the network and its ports to a container that only sleeps", () => {
    const file = readFileSync(join(FOLDER, "compose.yaml"), "utf8");
    const [owner, ...others] = /^services:\n(.*?)^\w/ms
      .exec(file)![1]!
      .split(/^ {2}(?=\w)/m)
      .slice(1);
    expect(owner)
      .to.match(/^network:\n.*\n +entrypoint: \[tail, /)
      .and.contain("ports:");
    expect(others).to.have.length(3);
    for (const one of others)
      expect(one).to.contain("network_mode: service:network").and.not.contain("ports:");
  });
});

describe("The systemd unit", function () {
  this.timeout(60_000);
  const unit = join(FOLDER, "breakwater.service");

  it("has nothing that systemd warns of", () => {
    expect(run("systemd-analyze", "verify", unit)).not.to.contain("breakwater.service");
  });

  it("exposes little of the machine", () => {
    run("systemd-analyze", "security", "--offline=true", "--threshold=20", unit);
  });
});
