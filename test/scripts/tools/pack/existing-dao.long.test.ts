// docs/existing-dao.md as a reader follows it: from the installed package, with the page's own commands and four real nodes.
import { expect } from "chai";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { network } from "hardhat";
import { freePorts } from "../../../../scripts/demo/stage/members.ts";
import { serveRpc } from "../../../../scripts/demo/stage/rpc.ts";
import { writeCommands } from "../../../../scripts/tools/pack/commands.ts";
import { INSTALL } from "../../../../scripts/tools/pack/example.ts";
import { makeTarball } from "../../../../scripts/tools/pack/main.ts";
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
const DAO_PROPOSAL = "deployments/trial/dao-proposal";

describe("A DAO that follows the tutorial for existing governors", function () {
  this.timeout(900_000);
  const folder = mkdtempSync(join(tmpdir(), "breakwater-existing-dao-"));
  let project: Project;
  let terminal: Terminal;
  let dao: FundedDao;
  let listener: Awaited<ReturnType<typeof aListener>>;
  let server: Awaited<ReturnType<typeof serveRpc>>;
  let blocks: string[];
  let pagePort: number;

  /** Types the tutorial's next blocks of commands, and resolves with what they print. */
  const typeNext = (count: number): Promise<string> => terminal.type(blocks.splice(0, count).join(""));

  const reaches = (proposal: DaoProposal, state: bigint): Promise<void> =>
    eventually(`the proposal's state is ${state}`, async () => (await dao.stateOf(proposal)) === state);

  before(async () => {
    project = new Project(folder, "dao", {});
    project.run(
      "Install",
      "npm",
      ...INSTALL,
      makeTarball(await writeCommands(".breakwater/pack/existing-dao"), folder),
    );

    const connection = await network.create({ override: { allowBlocksWithSameTimestamp: true } });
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

    terminal = openTerminal(project);
    const addresses = `GOVERNOR=${await dao.governor.getAddress()} TIMELOCK=${await dao.timelock.getAddress()}`;
    await terminal.type(`RPC=http://127.0.0.1:${server.port} ${addresses} WEBHOOK=${listener.url}`);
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
    await eventually("the page lists the proposal", async () =>
      (await (await fetch(`http://127.0.0.1:${pagePort}/api/state`)).text()).includes("Transfer 7 VOTE"),
    );
  });

  it("writes a proposal with a condition, without granting a role", async () => {
    expect(await typeNext(4))
      .to.contain("Changes the LTV of WETH from 80.0 % to 81.0 %")
      .and.match(/must be below 30.0 %.* so the condition holds/);
  });

  it("installs the canceller with the one proposal that deploy writes", async () => {
    await typeNext(2);
    await terminal.type(
      "for i in 1 2 3 4; do until grep -qs node.ready gate$i.log; do kill -0 -- $NODES; sleep 1; done; done",
    );
    const { calls, description } = JSON.parse(project.read(`${DAO_PROPOSAL}/calls.json`)) as {
      readonly calls: readonly { readonly to: string; readonly data: string }[];
      readonly description: string;
    };
    await dao.enact(
      calls.map(({ to, data }) => ({ target: to, data })),
      description,
    );

    expect(await typeNext(1)).to.contain("Everything is live as it was reviewed.");
  });

  it("has a drain cancelled that passed the normal quorum, and executes a grant and a drain with enough votes", async () => {
    const grant = await dao.proposeGrant();
    const drain = await dao.proposeDrain();
    const backed = await dao.proposeDrain("# A larger correction");

    await dao.untilVote(backed);
    await typeNext(1);
    expect(blocks, "every block of the tutorial has run").to.deep.equal([]);
    expect((await listener.hear("proposal.quorum", drain.id)).text).to.contain(
      "It needs 80,000 votes instead of 40,000, because the gate fixed its class as Strict.",
    );

    for (const proposal of [grant, drain, backed]) await dao.vote(proposal, dao.proposer);
    await dao.vote(backed, dao.minnow);
    await dao.untilDecided(backed);
    for (const proposal of [grant, backed, drain]) await dao.queue(proposal);

    await reaches(drain, STATE.canceled);
    expect((await listener.hear("proposal.ended", drain.id)).text).to.contain("was cancelled");
    const events = listener.listEvents(drain.id);
    expect(events, "no alert comes twice").to.deep.equal([...new Set(events)]);

    const before = await dao.token.balanceOf(THIEF);
    await dao.untilReady(backed);
    for (const proposal of [grant, backed]) await dao.execute(proposal);
    expect((await dao.token.balanceOf(THIEF)) - before).to.equal(90_100n * 10n ** 18n);
  });

  it("removes the gate at its normal quorum while the committee is switched off", async () => {
    await terminal.type("kill -- $NODES; wait ${NODES//-/} || true");
    const [, target = "", data = ""] =
      /to (0x\w+)\s+value 0\s+data (0x\w+)/.exec(project.read(`${DAO_PROPOSAL}/proposal.md`)) ?? [];

    const removal = await dao.propose([{ target, data }], "Remove the gate");
    expect((await listener.hear("proposal.appeared", removal.id)).text).to.contain(
      "It removes the risk gate.",
    );
    await dao.voteAndQueue(removal, dao.minnow);
    await dao.untilReady(removal);
    await dao.execute(removal);

    expect(await terminal.type("npx breakwater check --rpc $RPC --parameters $FILE || true")).to.contain(
      "the gate is off",
    );
  });
});
