import { expect } from "chai";
import { network } from "hardhat";
import type { NetworkConnection } from "hardhat/types/network";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { loadModel } from "../../../committee/scoring/inference/model.ts";
import { lowerHex } from "../../../committee/lib/hex.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { readCommandLine } from "../../../committee/commands/arguments.ts";
import type { InputOf } from "../../../committee/commands/arguments.ts";
import { explain } from "../../../committee/commands/explain.ts";
import { verify } from "../../../committee/commands/verify.ts";
import { serveRpc } from "../../../scripts/local-chain/rpc.ts";
import type { RpcServer } from "../../../scripts/local-chain/rpc.ts";
import { aReport, mineNextRound } from "../../fixtures/aReport.ts";
import type { ReportOptions } from "../../fixtures/aReport.ts";
import {
  beginNextHour,
  deployCommitteeChain,
  eventually,
  startMember,
} from "../../fixtures/committee/aCommittee.ts";
import type { CommitteeChain } from "../../fixtures/committee/aCommittee.ts";
import { createMemoryHub } from "../../fixtures/committee/memoryHub.ts";
import { activateModel, deployOracle } from "../../fixtures/deployOracle.ts";
import type { OracleSuite } from "../../fixtures/deployOracle.ts";
import type { RunningNode } from "../../../committee/node/node.ts";

type Tamper = (method: string, params: readonly unknown[], answer: unknown) => unknown;

/** What a command line prints, and whether nothing differs. */
async function told(...argv: readonly string[]) {
  const lines: string[] = [];
  const say = (line: string): void => void lines.push(line);
  const args = readCommandLine(argv);
  const isFine = await (args.command === "explain"
    ? explain(args, say)
    : verify(args as InputOf<"verify">, say));
  return { lines, isFine };
}

const refusalOf = (...argv: readonly string[]): Promise<string> =>
  told(...argv).then(
    ({ lines }) => `no refusal: ${lines.join("\n")}`,
    (error: unknown) => (error as Error).message,
  );

describe("breakwater verify", function () {
  this.timeout(120_000);
  let connection: NetworkConnection;
  let suite: OracleSuite;
  let server: RpcServer;
  let oracle: string;
  /** Changes what the endpoint answers. */
  let tamper: Tamper = (_, __, answer) => answer;

  before(async () => {
    connection = await network.create();
    suite = await deployOracle(connection.ethers, { markets: 3 });
    oracle = lowerHex(await suite.oracle.getAddress());
    const { provider } = connection;
    const source = {
      on: provider.on.bind(provider),
      request: async (call: { method: string; params: unknown[] }) =>
        tamper(call.method, call.params, await provider.request(call)),
    };
    server = await serveRpc(source, 0);
  });
  afterEach(() => {
    tamper = (_, __, answer) => answer;
  });
  after(() => server.close());

  const at = () => ["--rpc", `http://127.0.0.1:${server.port}`, "--oracle", oracle];
  const submitted = async (options: ReportOptions = {}) => {
    await mineNextRound(connection.ethers, suite);
    const report = await aReport(connection.ethers, suite, options);
    const { hash } = await suite.oracle.submit(report);
    return { report, hash };
  };
  /** Members lie 10 bps apart; the last market has too few of them, the second is flagged by more than f. */
  const varied: ReportOptions = {
    members: [0, 1, 2, 3, 4, 6],
    entry: (member, market) => ({
      scoreBps: market === 2 && member < 2 ? "abstain" : 100 * (market + 1) + 10 * member,
      degraded: market === 1 && member < 3,
    }),
  };

  it("R1 R6 R7 computes signatures, quorum, medians and flags of a transaction as the contract did", async () => {
    const { hash, report } = await submitted(varied);
    const { lines, isFine } = await told("verify", hash, ...at());
    const names = suite.marketIds.map((id) => id.slice(0, 10));
    expect(lines).to.deep.equal([
      `ok    The transaction ${hash} brought the report of round ${report.round}.`,
      "ok    6 nodes signed it; 5 must.",
      `ok    ${names[0]!}: Their median is 1.2 %, as the contract has it.`,
      `ok    ${names[1]!}: Their median is 2.2 %, as the contract has it.`,
      `ok    ${names[2]!}: Only 4 of them gave a score, too few for a median, as the contract has it.`,
      "skip  No model was run: with --page, the web app of a member's node, its model runs on what it read.",
    ]);
    expect(isFine).to.equal(true);
    const json = await told(
      "verify",
      String(report.round),
      ...at(),
      "--market",
      suite.marketIds[1]!,
      "--json",
    );
    const { steps } = JSON.parse(json.lines.join("")) as { steps: { market: string | null; step: string }[] };
    expect(steps.map(({ step }) => step)).to.deep.equal(["report", "signatures", "median", "score"]);
    expect(steps[2]!.market).to.equal(suite.marketIds[1]);
  });

  it("finds a report that another contract has sent on, and says where there is none", async () => {
    const { ethers } = connection;
    const batch = await ethers.deployContract("Multicall3");
    await mineNextRound(ethers, suite);
    const report = await aReport(ethers, suite, varied);
    const callData = suite.oracle.interface.encodeFunctionData("submit", [report]);
    const { hash } = await batch.aggregate3([
      { target: await suite.committee.getAddress(), allowFailure: true, callData: "0x12345678" },
      { target: oracle, allowFailure: false, callData },
    ]);
    const { lines, isFine } = await told("verify", hash, ...at());
    expect(lines[0]).to.match(new RegExp(`, through ${lowerHex(await batch.getAddress())}\\.$`));
    expect(lines[1]).to.equal("ok    6 nodes signed it; 5 must.");
    expect(isFine).to.equal(true);
    tamper = (method, _, answer) =>
      method === "eth_getTransactionByHash" ? { ...(answer as object), input: "0x12345678" } : answer;
    expect(await refusalOf("verify", hash, ...at())).to.match(
      /does not hold its report, which 0x\w+ put together/,
    );
  });

  it("R5 finds a signature that is not the member's", async () => {
    const { hash, report } = await submitted();
    const [first, second] = report.observations.map(({ r }) => r.slice(2));
    tamper = (method, _, answer) => {
      if (method !== "eth_getTransactionByHash") return answer;
      const { input } = answer as { readonly input: string };
      return { ...(answer as object), input: input.replace(first!, second!) };
    };
    const { lines, isFine } = await told("verify", hash, ...at());
    expect(lines[1]).to.equal("FAIL  4 of its 5 signatures are right; 5 must be.");
    expect(isFine).to.equal(false);
  });

  it("R6 R7 finds a score, a spread and flags that do not follow from what members signed", async () => {
    const { hash } = await submitted(varied);
    const topic = suite.oracle.interface.getEvent("ScoreUpdated").topicHash;
    tamper = (method, _, answer) => {
      if (method !== "eth_getTransactionReceipt") return answer;
      const { logs, ...receipt } = answer as { logs: { topics: string[]; data: string }[] };
      const changed = logs.map((log) => {
        if (log.topics[0] !== topic) return log;
        const packed = BigInt(log.data) ^ (1n << 192n) ^ (1n << 206n) ^ (1n << 230n);
        return { ...log, data: `0x${packed.toString(16).padStart(64, "0")}` };
      });
      return { ...receipt, logs: changed };
    };
    const { lines, isFine } = await told("verify", hash, ...at());
    expect(lines[2]).to.match(
      /^FAIL .* the contract has the score 1\.21 % instead of 1\.20 %, the spread 0\.11 % instead of 0\.10 %, the flag of unusual inputs set instead of not set\.$/,
    );
    expect(isFine).to.equal(false);
  });

  it("judges a report of a committee that has changed, where the endpoint keeps old states", async () => {
    const { hash } = await submitted();
    const { ethers } = connection;
    await suite.committee.suspend(6);
    expect((await told("verify", hash, ...at())).isFine).to.equal(true);
    const newest = (await ethers.provider.getBlock("latest"))!.hash;
    tamper = (method, [, block], answer) => {
      if (method !== "eth_call" || (block as { blockHash?: string }).blockHash === newest) return answer;
      throw new Error("missing trie node");
    };
    expect(await refusalOf("verify", hash, ...at())).to.match(
      /^The committee has changed since this report, .*missing trie node.*: name an endpoint that keeps old states\.$/,
    );
    await suite.committee.reinstate(6);
  });

  it("says what is wrong with a transaction, a round or an oracle that it cannot judge", async () => {
    const { hash, report } = await submitted();
    const unknown = `0x${"12".repeat(32)}`;
    expect(await refusalOf("verify", unknown, ...at())).to.match(
      /^Chain 31337 has no transaction 0x12.*another chain/,
    );
    const failed = await suite.oracle
      .submit(report, { gasLimit: 1_000_000 })
      .catch((error: unknown) => error);
    const { transactionHash } = failed as { readonly transactionHash: Hex };
    expect(await refusalOf("verify", transactionHash, ...at())).to.match(/failed: it brought no report\.$/);
    const other = (await suite.committee.suspend(6)).hash;
    await suite.committee.reinstate(6);
    expect(await refusalOf("verify", other, ...at())).to.match(/brought no report to 0x/);
    const elsewhere = ["--rpc", at()[1]!, "--oracle", lowerHex(await suite.committee.getAddress())];
    expect(await refusalOf("verify", hash, ...elsewhere)).to.include(
      `brought its report to ${oracle}, not to`,
    );
    expect(await refusalOf("verify", "5", ...elsewhere)).to.match(
      /does not answer as an oracle on chain 31337/,
    );
    expect(await refusalOf("verify", String(report.round + 99n), ...at())).to.match(
      /has not begun: the newest is \d+/,
    );
    expect(await refusalOf("verify", String(report.round - 99n), ...at())).to.match(
      /took no report of round/,
    );
  });
});

describe("A node whose scores are verified and explained", function () {
  this.timeout(300_000);
  const model = new URL("../../../committee/models/har-lstm-12h-20", import.meta.url).pathname;
  const nodes: RunningNode[] = [];
  let chain: CommitteeChain;
  let server: RpcServer;
  let round: bigint;
  let page: string;
  let at: string[];

  before(async () => {
    const connection = await network.create();
    chain = await deployCommitteeChain(connection);
    const { registry, committee, memberInputs } = chain.suite;
    const loaded = await loadModel(model);
    await activateModel(registry, loaded.sha256, loaded.manifest.featureSchema, "file://README.md");
    const [first, ...others] = memberInputs;
    await committee.configure([{ ...first!, modelHash: loaded.sha256 }, ...others], 2, 2, 2);
    const hub = createMemoryHub();
    const config = {
      model,
      page: { listen: "127.0.0.1:0" },
      chain: { ...chain.addresses, chainId: 31_337, rpcUrls: ["http://hardhat"], guardian: undefined },
    };
    nodes.push(await startMember(chain, 0, { hub, config, parts: { model: loaded } }));
    for (const member of [1, 2, 3, 4]) nodes.push(await startMember(chain, member, { hub }));
    server = await serveRpc(connection.provider, 0);
    page = `http://${nodes[0]!.pageAddress!}`;
    at = ["--rpc", `http://127.0.0.1:${server.port}`, "--oracle", chain.addresses.oracle];
    const isStored = async (wanted: bigint) =>
      (await chain.oracle.score(chain.marketIds[1]!)).record.round === wanted;
    round = await beginNextHour(chain);
    await eventually("the round is stored", () => isStored(round));
    const next = await beginNextHour(chain, [1, 0.9]);
    await eventually("the next round is stored", () => isStored(next));
  });
  after(async () => {
    await Promise.all(nodes.map((node) => node.close()));
    await server.close();
  });

  it("runs the member's model on what it read in a past round, with the same result", async () => {
    const { lines, isFine } = await told("verify", String(round), ...at, "--page", page);
    expect(isFine, lines.join("\n")).to.equal(true);
    expect(lines[3]).to.match(
      /^ok .*: This machine ran node 0's model on the prices that it signed: .* the same\.$/,
    );
    expect(lines[4]).to.match(/^ok .*: Node 0 signed the explanation that it gives\.$/);
    expect(lines).to.have.length(2 + 3 * chain.marketIds.length);
  });

  it("computes the newest scores by the page alone", async () => {
    const { lines, isFine } = await told("verify", "--page", page);
    expect(isFine, lines.join("\n")).to.equal(true);
    expect(lines).to.have.length(4 * chain.marketIds.length);
  });

  it("says why a score is what it is, by the chain and by the node alone", async () => {
    const market = chain.marketIds[1]!;
    const now = await told("explain", market, "--page", page);
    expect(now.isFine, now.lines.join("\n")).to.equal(true);
    if (process.env["SHOW"]) console.log(now.lines.join("\n"));
    expect(now.lines.join("\n")).to.match(
      / fell \d+\.\d % in \d+ h.*\n +\d+\.\d % {2}on a calm day\n +[+-]\d+\.\d % {2}/,
    );
    const past = await told("explain", market, "--page", page, "--round", String(round), ...at);
    expect(past.lines[0]).to.include(`in round ${round}`);
    expect(past.lines.at(-1)).to.equal("ok    Node 0 signed the explanation that it gives.");
  });

  /** The same node behind somebody who changes what it says. */
  const behindLiar = async (change: (text: string) => string, test: (liar: string) => Promise<void>) => {
    const liar = createServer((request, response) => {
      void fetch(`${page}${request.url ?? ""}`)
        .then((answer) => answer.text())
        .then((text) => response.end(change(text)));
    }).listen(0, "127.0.0.1");
    await once(liar, "listening");
    try {
      await test(`http://127.0.0.1:${(liar.address() as AddressInfo).port}`);
    } finally {
      liar.closeAllConnections();
      liar.close();
    }
  };

  it("finds another model, other prices and another explanation than were signed", async () => {
    const lies: readonly (readonly [RegExp, string, RegExp])[] = [
      [/"onnx":"..../, '"onnx":"AAAA', /^FAIL .*: Node 0 signed for another model\.$/],
      [
        /"decimals":8,"latest":\{"id":"\d+/,
        '"decimals":8,"latest":{"id":"1',
        /signed for other prices than it shows/,
      ],
      [
        /"baselineBps":\d+/,
        '"baselineBps":1234',
        /^FAIL .*: Node 0 signed another explanation than it gives\.$/,
      ],
    ];
    for (const [truth, lie, finding] of lies) {
      await behindLiar(
        (text) => text.replace(truth, lie),
        async (liar) => {
          const { lines, isFine } = await told("verify", String(round), ...at, "--page", liar);
          expect(isFine).to.equal(false);
          expect(
            lines.some((line) => finding.test(line)),
            lines.join("\n"),
          ).to.equal(true);
        },
      );
    }
  });

  it("finds a score on a page that nobody signed", () =>
    behindLiar(
      (text) => text.replace(/"score":\{"scoreBps":\d+/, '"score":{"scoreBps":1234'),
      async (liar) => {
        const { lines, isFine } = await told("verify", "--page", liar);
        expect(lines[1]).to.match(/^FAIL .*; the page has the score 12\.34 % instead of \d\.\d\d %\.$/);
        expect(isFine).to.equal(false);
      },
    ));

  it("says so where the node has forgotten a round, knows no such market or is no node", async () => {
    const [market = ""] = chain.marketIds;
    const forget = (text: string) =>
      text
        .replace(/"explanations":\[.*\]/s, '"explanations":[]')
        .replace('"missing":null', '"missing":"It is gone."');
    await behindLiar(forget, async (liar) => {
      const { lines, isFine } = await told("verify", String(round), ...at, "--page", liar);
      expect(lines[3]).to.match(/^skip {2}.*: It is gone\.$/);
      expect(isFine).to.equal(true);
      expect(await refusalOf("explain", market, "--page", liar)).to.equal("It is gone.");
    });
    expect(await refusalOf("explain", `0x${"12".repeat(32)}`, "--page", page)).to.include(
      "knows no such market",
    );
    expect(await refusalOf("explain", market, "--page", `http://127.0.0.1:${server.port}`)).to.include(
      "is no node's page",
    );
  });
});
