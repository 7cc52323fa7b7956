// What only a process shows. A whole committee of processes runs in test/integration/goLive.long.test.ts.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { beginNextHour, gasKey } from "../../fixtures/committee/aCommittee.ts";
import { startCommand } from "../../fixtures/committee/aProcess.ts";
import type { RunningCommand } from "../../fixtures/committee/aProcess.ts";
import { deployDeleverager } from "../../fixtures/deployDeleverager.ts";
import { memberKey } from "../../fixtures/deployOracle.ts";
import { runBreakwater } from "../../fixtures/runBreakwater.ts";
import { ENDPOINT_KEY, PASSWORD, RUN, openMemberFolders } from "./memberFolders.ts";
import type { MemberFolders } from "./memberFolders.ts";

/** Makes a process write the URL of every module that it loads into loaded.txt. */
const LIST_MODULES = `data:text/javascript,${encodeURIComponent(`
  import { appendFileSync } from "node:fs";
  import { registerHooks } from "node:module";
  registerHooks({ load: (url, context, next) => (appendFileSync("loaded.txt", url + "\\n"), next(url, context)) });
`)}`;

/** What only a committee member needs. */
const MEMBERS_CODE = /.*(onnxruntime|committee\/(scoring\/inference|consensus\/network|jobs\/rounds)\/).*/g;

const ANY_PORT = { listen: "127.0.0.1:0" };

/** Each test goes on where the one before ended. */
describe("Nodes as processes", function () {
  this.timeout(360_000);
  const nodes: RunningCommand[] = [];
  let members: MemberFolders;
  let home: string;

  const start = (member: number) => (nodes[member] = startCommand(members.folders[member]!, RUN));
  const readConfig = () =>
    JSON.parse(readFileSync(join(home, "node.json"), "utf8")) as {
      chain: { rpcUrls: string[] };
      keys: object;
    };

  function writeOther(config: object): readonly string[] {
    writeFileSync(join(home, "other.json"), JSON.stringify(config));

    return ["--config", "other.json", "--exit-when-stdin-closes"];
  }

  before(async () => {
    members = await openMemberFolders(2);
    home = members.folders[0]!;
  });

  after(async () => {
    await Promise.all(nodes.map((node) => node.stop("SIGKILL")));
    await members.close();
  });

  it("pass their own doctor, although their peers are not running yet", async () => {
    const { code, stdout, stderr } = await runBreakwater(home, ["doctor", "--config", "node.json"]);

    expect(code, stdout).to.equal(0);
    expect(stderr.replaceAll(/^Still checking .*\n/gm, "")).to.equal("");
  });

  it("meet over TLS, and take one back in that was killed, which signs again", async () => {
    await Promise.all([0, 1].map((member) => start(member).waitFor("peer.connected")));
    await beginNextHour(members.chain);
    await nodes[1]!.waitFor("round.signed");

    await nodes[1]!.stop("SIGKILL");
    const round = await beginNextHour(members.chain);

    expect(await start(1).waitFor("round.signed")).to.include({ round: String(round) });
    await nodes[0]!.waitFor("peer.connected", 2);
  });

  it("refuse a store or a port that is taken, in one sentence", async () => {
    const { code, output } = await startCommand(home, RUN).ended;

    expect(code).to.equal(2);
    expect(output).to.match(/^The (store|status server|transport) .*(in use).*\n$/m);
  });

  it("end at SIGTERM and at their parent's end, and have printed no secret", async () => {
    const ended = await Promise.all([nodes[0]!.stop("SIGTERM"), nodes[1]!.stop()]);

    for (const [member, { code, output }] of ended.entries()) {
      const keys = [memberKey(member), gasKey(member).key].map(({ privateKey }) => privateKey.slice(2));

      expect(code).to.equal(0);
      expect(output).to.contain("node.stopped");
      for (const secret of [PASSWORD, ENDPOINT_KEY, ...keys]) expect(output).not.to.contain(secret);
    }
  });

  it("refuse to start with a key that has no seat, in one sentence", async () => {
    const config = readConfig();
    const words = writeOther({
      ...config,
      keys: { ...config.keys, report: "file://gas.key", gas: "keystore://report.json" },
    });
    const { code, output } = await startCommand(home, words).ended;

    expect(code).to.equal(2);
    expect(output).to.match(/^This node cannot sign for member 0: the committee knows member 0 as 0x.*\n$/m);
  });

  it("load neither a model nor the peer network without a seat, for tripwires or for a loan's page", async () => {
    const { aave, deleverager, borrower } = await deployDeleverager(members.chain.connection);
    const words = writeOther({
      name: "seatless",
      chain: { chainId: 31_337, rpcUrls: readConfig().chain.rpcUrls },
      http: ANY_PORT,
      page: ANY_PORT,
      store: "seatless.sqlite",
      pools: [{ pool: aave.pool.target }],
      tripwires: {},
      deleverager: { address: deleverager.target },
    });

    const node = (nodes[0] = startCommand(home, words, ["--import", LIST_MODULES]));
    const { page } = await node.waitFor("node.ready");
    await node.waitFor("tripwire.ready");
    expect((await fetch(`http://${String(page)}/api/loan?address=${borrower.address}`)).status).to.equal(200);
    expect((await node.stop()).code).to.equal(0);

    const loaded = readFileSync(join(home, "loaded.txt"), "utf8");
    expect(loaded).to.contain("committee/jobs/tripwires/watcher.ts");
    expect(loaded.match(MEMBERS_CODE)).to.equal(null);
  });
});
