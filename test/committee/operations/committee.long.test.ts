// Needs Debian's package prometheus.
import { spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { toQuantity } from "ethers";
import { openEndpoint } from "../../../committee/chain/endpoint.ts";
import { ChainError } from "../../../committee/chain/errors.ts";
import { systemClock } from "../../../committee/lib/clock.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { RemoteKey } from "../../../committee/lib/keys/keys.ts";
import type { RunningNode } from "../../../committee/node/node.ts";
import { freePorts } from "../../../scripts/local-chain/members.ts";
import { startAnvil } from "../../fixtures/anvil.ts";
import { eventually, gasKey, startMember, statusOf } from "../../fixtures/committee/aCommittee.ts";
import {
  deployKeptChain,
  lateInTheRound,
  letHoursPass,
  nextHour,
} from "../../fixtures/committee/aKeptCommittee.ts";
import type { KeptChain } from "../../fixtures/committee/aKeptCommittee.ts";
import { hardhatEndpoint } from "../../fixtures/committee/hardhatEndpoint.ts";
import { createMemoryHub } from "../../fixtures/committee/memoryHub.ts";
import { DAY, GAP_LIMIT } from "../../fixtures/deployLedger.ts";
import { memberKey, someMembers } from "../../fixtures/deployOracle.ts";

const FOLDER = join(import.meta.dirname, "../../../committee/operations");
/** Two accounts that anvil holds. */
const [REPORT, GAS]: readonly [Hex, Hex] = [
  "0x23618e81e3f5cdf7f54c3d65f7fbc0abf5b21e8f",
  "0xa0ee7a142d267c1f36714e4a8f75612f20a79720",
];
const TIMING = { pollMs: 100, revealDelayMs: 3_000, graceMs: 500, roundTimeoutMs: 100_000, stageMs: 500 };

interface Sample {
  readonly metric: Readonly<Record<string, string>>;
  readonly value: readonly [number, string];
}

describe("A quorum of nodes under Prometheus, one of them with its keys in anvil", function () {
  this.timeout(600_000);
  let chain: KeptChain;
  let anvil: Awaited<ReturnType<typeof startAnvil>>;
  let prometheus: ChildProcess;
  let [folder, address] = ["", ""];
  const nodes: RunningNode[] = [];

  const query = async (expression: string): Promise<readonly Sample[]> => {
    const url = `http://${address}/api/v1/query?query=${encodeURIComponent(expression)}`;
    const response = await fetch(url).catch(() => null);
    if (response === null || response.status === 503) return [];
    const answer = (await response.json()) as { error?: string; data: { result: Sample[] } };
    expect(answer.error, expression).to.equal(undefined);
    return answer.data.result;
  };
  const shows = (expression: string) =>
    eventually(expression, async () => (await query(expression)).length > 0);
  const adviceOf = (member: number, check: string) =>
    nodes[member]!.checks().find(({ name }) => name === check)?.advice;
  const pay = (account: string, wei: bigint) =>
    chain.connection.ethers.provider.send("hardhat_setBalance", [account, toQuantity(wei)]);
  const playRound = async (outcome = "accepted") => {
    const round = await nextHour(chain);
    await eventually(`the round ends ${outcome}`, () =>
      nodes
        .map((node) => statusOf(node).lastRound)
        .every((last) => last?.round === round && last.outcome === outcome),
    );
    return round;
  };

  const awaitWitness = (): Promise<void> =>
    eventually("the last round is witnessed", () =>
      nodes.map(statusOf).every(({ keeping, lastRound }) => keeping.round === lastRound?.round),
    );

  /** Nodes look only at witnessed rounds, and after the jump of the clock it is too late to witness the last one. */
  async function passSettlingTime(): Promise<void> {
    await awaitWitness();
    await letHoursPass(chain, (DAY + GAP_LIMIT) / 3_600 + 1);
  }

  async function startNodes(): Promise<void> {
    const hub = createMemoryHub({ clock: systemClock });
    const config = { timing: TIMING, ledger: { address: await chain.ledger.getAddress(), stageMs: 500 } };
    const signer = openEndpoint(anvil.url, 2_000);
    const { provider } = chain.connection;
    const broken = hardhatEndpoint(provider, "http://broken", (method) => {
      if (method === "eth_getBalance") throw new ChainError("NO_ENDPOINT", "It is down.");
    });
    const parts = [
      { reportKey: new RemoteKey(REPORT, signer), gasKey: new RemoteKey(GAS, signer) },
      { endpoints: [broken, hardhatEndpoint(provider)] },
    ];
    for (const member of [0, 1, 2, 3, 4])
      nodes.push(await startMember(chain, member, { hub, config, parts: parts[member] ?? {} }));
  }

  async function startPrometheus(): Promise<void> {
    folder = mkdtempSync(join(tmpdir(), "breakwater-prometheus-"));
    cpSync(FOLDER, folder, { recursive: true });
    const file = join(folder, "prometheus.yml");
    const targets = JSON.stringify(nodes.map(({ httpAddress }) => httpAddress));
    writeFileSync(
      file,
      readFileSync(file, "utf8").replaceAll("15s", "2s").replace('["127.0.0.1:7201"]', targets),
    );
    address = `127.0.0.1:${(await freePorts(1))[0]!}`;
    const options = [
      `--config.file=${file}`,
      `--storage.tsdb.path=${folder}/data`,
      `--web.listen-address=${address}`,
    ];
    prometheus = spawn("prometheus", options, { stdio: "ignore" });
    await once(prometheus, "spawn");
  }

  before(async () => {
    chain = await deployKeptChain(DAY);
    anvil = await startAnvil(chain.connection.networkConfig.chainId ?? 31_337);
    const { bonds, owner, terms } = chain.bonding;
    await bonds.connect(owner).deposit(REPORT, owner, terms.minimumBond);
    const members = someMembers(7, 3).map((one) =>
      one.signer === memberKey(0).address ? { ...one, signer: REPORT } : one,
    );
    await chain.suite.committee.configure(members, 2, 3, 1);
    await pay(GAS, 10n ** 20n);
    await chain.ledger.closeEpoch();
    await startNodes();
    await startPrometheus();
  });

  after(async () => {
    prometheus.kill("SIGKILL");
    await Promise.all([once(prometheus, "close"), anvil.close(), ...nodes.map((node) => node.close())]);
    rmSync(folder, { recursive: true });
  });

  it("says whose gas is out, while the member with the remote keys signs and pays", async () => {
    const others = [1, 2, 3, 4].map((member) => gasKey(member).address);
    for (const account of others) await pay(account, 0n);
    await playRound();
    const { txHash } = statusOf(nodes[0]!).lastRound!;
    expect((await chain.connection.ethers.provider.getTransaction(txHash!))?.from.toLowerCase()).to.equal(
      GAS,
    );
    await shows("count(breakwater_gas_rounds_left == 0) == 4");
    await shows('count(ALERTS{alertname="BreakwaterGasOut"}) == 4');
    expect(adviceOf(2, "gas"))
      .to.contain(`${others[1]!.toLowerCase()} on chain`)
      .and.contain("pays for 0 rounds");
    expect(adviceOf(0, "gas")).to.equal(undefined);
    for (const account of others) await pay(account, 10n ** 20n);
    await playRound();
    await shows('sum(breakwater_check_ok{check="gas"}) == 5');
  });

  it("loses a round to a signer that hangs, and takes part in the next", async () => {
    await awaitWitness();
    anvil.signal("SIGSTOP");
    await playRound("no-quorum").finally(() => anvil.signal("SIGCONT"));
    expect(adviceOf(0, "signer")).to.contain("did not answer");
    await shows('ALERTS{alertname="BreakwaterSignerFailing"}');
    await playRound();
    expect(adviceOf(0, "signer")).to.equal(undefined);
  });

  it("gives every query of the dashboard an answer", async () => {
    const { panels } = JSON.parse(readFileSync(join(FOLDER, "dashboard.json"), "utf8")) as {
      panels: { targets: { expr: string }[] }[];
    };
    expect(panels).to.have.length.above(10);

    // These members guard no pool. The test of going live reads the metrics of one.
    const ofPools = /breakwater_(tripwire_|ltv_|restricted)/;
    for (const { expr } of panels.flatMap(({ targets }) => targets))
      await (ofPools.test(expr) ? query : shows)(expr.replaceAll("$node", "member-[01]"));
  });

  it("gives no figure of a ledger that it does not keep, and says that nobody does", async () => {
    expect(await query('{__name__=~"breakwater_ledger_.*"}')).to.deep.equal([]);
    await passSettlingTime();
    await playRound();
    await shows('ALERTS{alertname="BreakwaterLedgerUnkept"}');
    expect(nodes.map((_, member) => adviceOf(member, "keeper")).join()).to.match(
      /Nobody keeps the ledger: no outcome of round \d+ is settled/,
    );
  });

  /** Plays a round, and a second one when nobody has settled the first for too long. Resolves with how to settle it. */
  async function leaveRoundUnsettled(): Promise<() => Promise<unknown>> {
    const { oracle, ledger, marketIds, feeds } = chain;
    const round = await playRound();
    const [{ observedAt }] = await oracle.score(marketIds[0]!);
    const [startRoundId] = await feeds[0]!.latestRoundData();

    await passSettlingTime();
    await playRound();
    await eventually(
      "the round is missed",
      () => adviceOf(2, "keeper")?.includes(`round ${round} `) === true,
    );

    return async () =>
      ledger.settle(await oracle.marketsDigest(), marketIds[0]!, observedAt, startRoundId, 100);
  }

  it("stops saying so once that round is settled, although no later one is old enough to look at", async () => {
    const settle = await leaveRoundUnsettled();

    await settle();
    await lateInTheRound(chain);
    await chain.ledger.closeEpoch();
    await playRound();

    await eventually("the ledger counts as kept", () => adviceOf(2, "keeper") === undefined);
  });

  it("goes on saying so in a new term, in which it has no round to look at yet", async () => {
    await leaveRoundUnsettled();

    const { committee } = chain.suite;
    const [members] = await committee.configuration();
    await committee.configure(
      members.map(({ signer, operator, modelHash, weightBps }) => ({
        signer,
        operator,
        modelHash,
        weightBps,
      })),
      2,
      3,
      1,
    );
    await chain.ledger.closeEpoch();
    // The node looks after each round, so it has looked once when the second ends.
    await playRound();
    await playRound();

    expect(adviceOf(2, "keeper")).to.match(/no outcome of round \d+ is settled/);
  });
});
