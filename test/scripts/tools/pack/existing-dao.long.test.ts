// docs/existing-dao.md as a reader follows it: from the installed package, with the page's own commands and four real nodes.
import { expect } from "chai";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { network } from "hardhat";
import type { NetworkConnection } from "hardhat/types/network";
import type { HealthCheck } from "../../../../committee/lib/http-server.ts";
import { freePorts } from "../../../../scripts/local-chain/members.ts";
import { serveRpc } from "../../../../scripts/local-chain/rpc.ts";
import { writeCommands } from "../../../../scripts/tools/pack/commands.ts";
import { INSTALL } from "../../../../scripts/tools/pack/example.ts";
import { makeTarball } from "../../../../scripts/tools/pack/sources.ts";
import { Project } from "../../../../scripts/tools/pack/project.ts";
import { closeAll } from "../../../committee/alerts/aWebhook.ts";
import { aFundedDao, aListener, THIEF } from "../../../committee/jobs/governance/aWatchedDao.ts";
import type { FundedDao } from "../../../committee/jobs/governance/aWatchedDao.ts";
import type { DaoProposal } from "../../../fixtures/anExistingDao.ts";
import { eventually } from "../../../fixtures/committee/aCommittee.ts";
import { STATE } from "../../../fixtures/deployGovernance.ts";
import { openTerminal } from "./aTerminal.ts";
import type { Terminal } from "./aTerminal.ts";

const PAGE = "node_modules/breakwater/docs/existing-dao.md";
const MEMBERS = [1, 2, 3, 4];
const DAO_PROPOSAL = "deployments/gate/dao-proposal";

describe("A DAO that follows the tutorial for existing governors", function () {
  this.timeout(900_000);
  const folder = mkdtempSync(join(tmpdir(), "breakwater-existing-dao-"));
  let project: Project;
  let terminal: Terminal;
  let connection: NetworkConnection;
  let dao: FundedDao;
  let listener: Awaited<ReturnType<typeof aListener>>;
  let server: Awaited<ReturnType<typeof serveRpc>>;
  let blocks: string[];
  let pagePort: number;
  let gateBlocks: readonly string[];
  let gateFrom: number;

  /** Types the tutorial's next blocks of commands, and resolves with what they print. */
  const typeNext = (count: number): Promise<string> => terminal.type(blocks.splice(0, count).join(""));

  const reaches = (proposal: DaoProposal, state: bigint): Promise<void> =>
    eventually(`the proposal's state is ${state}`, async () => (await dao.stateOf(proposal)) === state);

  async function listFailing(member: number): Promise<readonly string[]> {
    const answer = await fetch(`http://127.0.0.1:743${member}/readyz`).catch(() => null);
    if (answer === null) return ["no answer"];

    const { checks } = (await answer.json()) as { readonly checks: readonly HealthCheck[] };
    return checks.flatMap(({ name, ok }) => (ok ? [] : name));
  }

  before(async () => {
    project = new Project(folder, "dao", {});
    project.run(
      "Install",
      "npm",
      ...INSTALL,
      makeTarball(await writeCommands(".breakwater/pack/existing-dao"), folder),
    );

    connection = await network.create({ override: { allowBlocksWithSameTimestamp: true } });
    dao = await aFundedDao(connection, { version: "4.9", clock: "seconds" });
    await connection.networkHelpers.mine(7_201);
    server = await serveRpc(connection.provider, 0);
    listener = await aListener();

    const ports = await freePorts(3);
    pagePort = ports[2]!;
    blocks = [...project.read(PAGE).matchAll(/```bash\n([^]*?)```/g)].map(([, block = ""]) =>
      block
        .replace("--watch", `--watch --port ${ports[0]}`)
        .replaceAll(/:732([12])/g, (_, i: string) => `:${ports[Number(i)]}`),
    );

    gateBlocks = blocks.slice(4, 7);

    terminal = openTerminal(project);
    const governor = await dao.governor.getAddress();
    await terminal.type(`RPC=http://127.0.0.1:${server.port} GOVERNOR=${governor} WEBHOOK=${listener.url}`);
  });

  after(async () => {
    await terminal.close();
    await closeAll();
    await server.close();
    rmSync(folder, { recursive: true });
  });

  it("watches its governor, and serves the voting page", async () => {
    expect(await typeNext(3)).to.contain("No proposal is under way");

    const grant = await dao.propose(dao.pay(7), "Transfer 7 VOTE");
    await listener.hear("proposal.appeared", grant.id);
    await eventually("the page lists the proposal", async () => {
      const answer = await fetch(`http://127.0.0.1:${pagePort}/api/state`).catch(() => null);
      return answer !== null && (await answer.text()).includes("Transfer 7 VOTE");
    });
  });

  it("rehearses the gate on a fork", async () => {
    expect(await typeNext(1)).to.contain("2 drills passed, and none failed.");
  });

  it("deploys the gate without a pool, and starts four nodes that wait for the vote", async () => {
    gateFrom = await connection.ethers.provider.getBlockNumber();
    await typeNext(2);

    for (const member of MEMBERS)
      await eventually("only the seat is missing", async () => (await listFailing(member)).join() === "seat");
    expect(await terminal.type("npx breakwater doctor --config node1.json")).to.contain(
      "the node waits for that",
    );
  });

  it("switches the gate on with the one proposal that deploy writes", async () => {
    const { calls, description } = JSON.parse(project.read(`${DAO_PROPOSAL}/calls.json`)) as {
      readonly calls: readonly { readonly to: string; readonly data: string }[];
      readonly description: string;
    };
    await dao.enact(
      calls.map(({ to, data }) => ({ target: to, data })),
      description,
    );

    expect(await typeNext(1)).to.contain("Everything is live as it was reviewed.");
    for (const member of MEMBERS)
      await eventually("the node has its seat", async () => (await listFailing(member)).length === 0);
  });

  it("has needed few commands, parameters, contracts and transactions", async () => {
    const variables = project.read(PAGE).match(/^ {4}[A-Z]+=/gm) ?? [];
    const commands = gateBlocks.join("").trim().split("\n");
    expect(commands.filter((line) => line.includes("&&"))).to.deep.equal([]);
    expect(variables.length + commands.length, "command lines").to.be.at.most(10);

    const parameters = project.read("gate.json").replace(/(?<="members": \[)[^]*?(?=\])/, "");
    expect(parameters.trim().split("\n").length, "lines of parameters").to.be.at.most(30);

    const { contracts } = JSON.parse(project.read("deployments/gate/deployment.json")) as {
      readonly contracts: object;
    };
    expect(Object.keys(contracts).length, "contracts").to.be.at.most(6);

    // The DAO's own four are among them, and the two that create the CREATE2 factory.
    let transactions = 0;
    const { provider } = connection.ethers;
    for (let block = await provider.getBlockNumber(); block > gateFrom; block--)
      transactions += (await provider.getBlock(block))?.transactions.length ?? 0;
    expect(transactions, "transactions").to.be.within(1, 15);
  });

  it("has a drain cancelled that passed the normal quorum and that nobody queued, and executes a grant and a drain with enough votes", async () => {
    const grant = await dao.proposeGrant();
    const drain = await dao.proposeDrain();
    const backed = await dao.proposeDrain("# A larger correction");

    // A proposal that the watch first sees with its class fixed gets one alert for both.
    await listener.hear("proposal.appeared", drain.id);
    await dao.untilVote(backed);
    await connection.networkHelpers.time.increase(3_600);
    expect(blocks, "every block of the tutorial has run").to.deep.equal([]);
    expect((await listener.hear("proposal.quorum", drain.id)).text).to.contain(
      "It needs 80,000 votes instead of 40,000, because the gate fixed its class as Strict.",
    );

    for (const proposal of [grant, drain, backed]) await dao.vote(proposal, dao.proposer);
    await dao.vote(backed, dao.minnow);
    await dao.untilDecided(backed);
    for (const proposal of [grant, backed]) await dao.queue(proposal);

    await reaches(drain, STATE.canceled);
    expect((await listener.hear("proposal.ended", drain.id)).text).to.contain("was cancelled");
    const events = listener.listEvents(drain.id);
    expect(events, "no alert comes twice").to.deep.equal([...new Set(events)]);

    const before = await dao.token.balanceOf(THIEF);
    await dao.untilReady(backed);
    for (const proposal of [grant, backed]) await dao.execute(proposal);
    expect((await dao.token.balanceOf(THIEF)) - before).to.equal(90_100n * 10n ** 18n);
  });

  it("ends the gate at its normal quorum while the committee is switched off", async () => {
    await terminal.type("for node in $(jobs -p | tail -n 4); do kill -- -$node; wait $node || true; done");
    const [, target = "", data = ""] =
      /to (0x\w+)\s+value 0\s+data (0x\w+)/.exec(project.read(`${DAO_PROPOSAL}/proposal.md`)) ?? [];

    const ending = await dao.propose([{ target, data }], "End the gate");
    expect((await listener.hear("proposal.appeared", ending.id)).text).to.contain("the risk gate");
    await dao.voteAndQueue(ending, dao.minnow);
    await dao.untilReady(ending);
    await dao.execute(ending);

    expect(await terminal.type("npx breakwater check --rpc $RPC --parameters gate.json || true")).to.contain(
      "the DAO has retired the gate",
    );
  });
});
