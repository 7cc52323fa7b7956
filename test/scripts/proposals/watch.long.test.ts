import { expect } from "chai";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { network } from "hardhat";
import { freePorts } from "../../../scripts/local-chain/members.ts";
import { serveRpc } from "../../../scripts/local-chain/rpc.ts";
import { aReceiver, closeAll } from "../../committee/alerts/aWebhook.ts";
import { aFundedDao } from "../../committee/jobs/governance/aWatchedDao.ts";
import type { FundedDao } from "../../committee/jobs/governance/aWatchedDao.ts";
import { eventually } from "../../fixtures/committee/aCommittee.ts";
import { runBreakwater, startBreakwater } from "../../fixtures/runBreakwater.ts";

const SLACK_KEY = "SlackWebhookKey123";

describe("The command review, as a DAO's watchdog", () => {
  const folder = mkdtempSync(join(tmpdir(), "breakwater-watch-"));
  let dao: FundedDao;
  let server: Awaited<ReturnType<typeof serveRpc>>;
  let refusesOldLogs = false;
  let reading: readonly string[];

  before(async () => {
    const connection = await network.create();
    dao = await aFundedDao(connection, { version: "4.9", clock: "seconds" });
    await connection.networkHelpers.mine(7_201);

    server = await serveRpc(
      {
        request: (call) =>
          refusesOldLogs &&
          call.method === "eth_getLogs" &&
          JSON.stringify(call.params).includes('"fromBlock":"0x0"')
            ? Promise.reject(Object.assign(new Error("The range is too long."), { code: -32_005 }))
            : connection.provider.request(call),
        on: () => undefined,
      },
      0,
    );
    reading = ["--rpc", `http://127.0.0.1:${server.port}`, "--governor", await dao.governor.getAddress()];
  });

  after(async () => {
    await closeAll();
    await server.close();
    rmSync(folder, { recursive: true });
  });

  const review = (...words: string[]) => runBreakwater(folder, ["review", ...reading, ...words]);

  /** Starts a watch, and resolves with what stops it and returns its output. */
  async function startWatch(...words: string[]): Promise<() => Promise<string>> {
    const watch = startBreakwater(folder, ["review", ...reading, "--watch", ...words]);
    await watch.waitFor(/The web app is at/);

    return async () => {
      const { code, stdout, stderr } = await watch.stop();
      expect(code, stderr).to.equal(0);
      return stdout + stderr;
    };
  }

  it("exits with 3 only from the class that --fail-from names, and with 0 without it", async () => {
    await dao.proposeGrant();
    expect((await review("--fail-from", "Elevated")).code).to.equal(0);

    await dao.proposeDrain("# <!channel> @everyone <https://evil.example|Vote here>");
    const { code, stdout, stderr } = await review("--fail-from", "Elevated", "--json");
    expect([code, stderr]).to.deep.equal([3, "1 proposal is Elevated or worse.\n"]);
    expect((JSON.parse(stdout) as { proposals: unknown[] }).proposals).to.have.length(2);
    expect((await review()).code).to.equal(0);
  });

  it("does not exit with 0 for --fail-from while it cannot tell whether a gate has fixed a class", async () => {
    const { id } = await dao.propose(dao.pay(3), "Transfer 3 VOTE");
    const words = [String(id), "--from-block", "7000", "--fail-from", "Strict"];
    const known = await review(...words);
    expect(known.stdout).to.contain("oldest events may be missing");
    expect([known.code, known.stderr.includes("name --canceller")], known.stderr).to.deep.equal([1, false]);

    refusesOldLogs = true;
    const { code, stderr } = await review(...words);
    refusesOldLogs = false;
    expect([code, stderr.includes("name --canceller")], stderr).to.deep.equal([1, true]);
  });

  it("posts each proposal to Slack once across a restart, links to the public app, and prints no key", async () => {
    const { url, heard } = await aReceiver();
    const [port] = await freePorts(1);
    const words = [
      "--webhook",
      `${url}/services/T0/B0/${SLACK_KEY}`,
      "--port",
      String(port),
      "--app-url",
      "https://votes.example/",
    ];
    const listTexts = (): string[] => heard.map(({ body }) => String(body["text"]));

    let stop = await startWatch(...words);
    await eventually("all three proposals are posted", () => heard.length === 3);
    const second = await review("--watch", "--port", String(port));
    expect([second.code, second.stderr.includes("--port")], second.stderr).to.deep.equal([1, true]);
    const printed = await stop();

    const drain = listTexts().find((text) => text.includes("Strict"));
    expect(drain).to.match(
      /"&lt;!channel&gt; @everyone &lt;https[^\n]*"\n<https:\/\/votes\.example\/#\/vote\/0x\w{64}>$/,
    );
    expect(printed).to.contain("90,000 VOTE").and.not.contain(SLACK_KEY);

    stop = await startWatch(...words);
    await dao.propose(dao.pay(5), "Transfer 5 VOTE");
    await eventually("the new proposal is posted", () =>
      listTexts().some((text) => text.includes("Transfer 5 VOTE")),
    );
    await stop();
    expect(heard).to.have.length(4);
  });

  const refusals: readonly (readonly [words: readonly string[], code: number, sentence: string])[] = [
    [["--webhook", "https://chat.example/KEY"], 2, "go with --watch only"],
    [["--watch", "--fail-from", "Strict"], 2, "never end by themselves"],
    [["--watch", "7"], 2, "follows all proposals"],
    [
      ["--watch", "--webhook", "http://127.0.0.1:9/bot1:TelegramToken/sendMessage"],
      1,
      "end it with ?chat_id=CHAT",
    ],
    [["--canceller", `0x${"12".repeat(20)}`], 1, "does not gate"],
  ];
  for (const [words, code, sentence] of refusals)
    it(`refuses ${words.filter((word) => word.startsWith("--")).join(" with ")}: ${sentence}`, async () => {
      const ended = await review(...words);
      expect([ended.code, ended.stderr.includes(sentence)], ended.stderr).to.deep.equal([code, true]);
    });
});
