import { expect } from "chai";
import { MaxUint256, ZeroHash, zeroPadValue } from "ethers";
import { network } from "hardhat";
import { createRpc } from "../../../../committee/chain/rpc.ts";
import { modelFolder } from "../../../../committee/scoring/shipped-models.ts";
import { loadModel, readMemberFile } from "../../../../committee/scoring/inference/model.ts";
import { systemClock } from "../../../../committee/lib/clock.ts";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { silentLogger } from "../../../../committee/lib/logger.ts";
import { MARKET_KIND } from "../../../../committee/chain/roster.ts";
import type { RunningNode } from "../../../../committee/node/node.ts";
import { diagnoseFeeds } from "../../../../committee/commands/doctor/feeds.ts";
import { readPage, readState } from "../../../../committee/commands/evidence.ts";
import { explain } from "../../../../committee/commands/explain.ts";
import { MACHINE, verify } from "../../../../committee/commands/verify.ts";
import type { CheckState } from "../../../../committee/page/check-types.ts";
import { judge } from "../../../../committee/page/findings.ts";
import { addressOf } from "../../../../scripts/planning/plan.ts";
import { deployScoreFeeHook } from "../../../../scripts/deploy/score-fee-hook.ts";
import { aCheck } from "../../../fixtures/committee/aCheck.ts";
import {
  HOUR,
  beginNextHour,
  deployCommitteeChain,
  eventually,
  memberConfig,
  startMember,
  statusOf,
} from "../../../fixtures/committee/aCommittee.ts";
import { hardhatEndpoint } from "../../../fixtures/committee/hardhatEndpoint.ts";
import { createMemoryHub } from "../../../fixtures/committee/memoryHub.ts";
import { USDC, WETH } from "../../../fixtures/deployCaps.ts";
import { activateModel, aMarket, memberKey } from "../../../fixtures/deployOracle.ts";
import { deployStewardOnAave } from "../../../fixtures/deployStewardOnAave.ts";

/** The markets, by their places in the oracle's list. */
const [PEG, PEG_3_DAYS, RESERVE, EXCHANGE, FLOATING] = [0, 1, 2, 3, 4];
const FRESH = 3n;
const OPTIONS = { withForecasters: 2 } as const;
const FOLDERS = ["har-lstm-12h-20", "scale-lstm-24h-10"].map(modelFolder);
const GATE = { enter: 30_00, exit: 10_00, maxScoreAge: 2 * HOUR };

/** The real Aave, whose USDC has been half lent out for a week; a dollar that has held for 800 hours; a hook on each. */
async function aWorld() {
  const connection = await network.create();
  const { ethers, networkHelpers } = connection;
  const { aave, pool, lender, borrower, supply, dao } = await deployStewardOnAave(connection);
  const usdc = aave.tokens["USDC"]!;
  const borrow = (tokens: bigint) => aave.pool.connect(borrower).borrow(usdc, tokens * USDC, 2, 0, borrower);
  await supply("USDC", lender, 100_000n * USDC);
  await supply("WETH", borrower, 2_000n * WETH);
  await borrow(50_000n);
  await networkHelpers.mine(2_100, { interval: 300 });
  await (await ethers.getContractAt("DemoToken", usdc)).connect(borrower).approve(pool, MaxUint256);
  await borrow(10n);
  const chain = await deployCommitteeChain(connection);

  const feed = await ethers.deployContract("ReplayFeed", ["USDC / USD", 8, dao]);
  const lastHour = Math.floor((await networkHelpers.time.latest()) / HOUR) * HOUR;
  for (let back = 800; back > 0; back -= 200) {
    const hours = Array.from({ length: 200 }, (_, i) => lastHour - (back - 1 - i) * HOUR);
    await feed.push(
      hours.map((_, i) => 100_000_000 + 10_000 * (i % 3)),
      hours,
    );
  }
  const floating = await ethers.deployContract("ReplayFeed", ["ETH / USD", 8, dao]);
  const recent = Array.from({ length: 200 }, (_, i) => lastHour - (199 - i) * HOUR);
  await floating.push(
    recent.map((_, i) => (200 + i) * 1e8),
    recent,
  );
  const subject = zeroPadValue(usdc, 32);
  const peg = { kind: MARKET_KIND.Peg, referenceFeed: addressOf(feed), threshold: 1_00 };
  const liquidity = { kind: MARKET_KIND.Liquidity, referenceFeed: pool, threshold: 5_00 };
  await chain.oracle.configureMarkets([
    aMarket(0, { ...peg, subject }),
    aMarket(1, { ...peg, horizon: 72 * HOUR }),
    aMarket(2, { ...liquidity, target: pool, subject }),
    aMarket(3, { ...liquidity, target: addressOf(feed), subject: ZeroHash }),
    aMarket(4, { ...peg, referenceFeed: addressOf(floating) }),
  ]);
  const ids = [...(await chain.oracle.marketIds())].map(lowerHex);
  const feePolicy = { minFee: 100, maxFee: 10_000, blindFee: 500, low: 5_00, high: 50_00 };
  const oracle = chain.addresses.oracle;
  const hook = await deployScoreFeeHook(connection, {
    oracle,
    marketId: ids[PEG]!,
    feePolicy,
    gatePolicy: GATE,
  });
  const vault = await ethers.deployContract("ScriptedVault", [usdc, 6]);
  const door = await ethers.deployContract("ScoreGatedVault", [
    vault,
    oracle,
    ids[RESERVE]!,
    GATE,
    "Gated",
    "g",
  ]);

  /** The dollar's price changes within this hour; resolves when the next round is on chain. */
  const nextRound = async (price: number) => {
    await feed.push([Math.round(price * 1e8)], [(await networkHelpers.time.latest()) + 1]);
    const round = await beginNextHour(chain);
    for (const id of [ids[PEG]!, ids[PEG_3_DAYS]!, ids[RESERVE]!])
      await eventually(
        "the round is stored",
        async () => (await chain.oracle.score(id)).record.round === round,
      );
  };
  return { chain, ids, hook, door, borrow, nextRound, user: lender };
}

describe("Nodes whose models carry the forecasters", function () {
  this.timeout(300_000);
  const nodes: RunningNode[] = [];
  let world: Awaited<ReturnType<typeof aWorld>>;
  let page: string;

  before(async () => {
    world = await aWorld();
    const { chain } = world;
    const { registry, committee, memberInputs } = chain.suite;
    const models = await Promise.all(FOLDERS.map((folder) => loadModel(folder, OPTIONS)));
    for (const { sha256, manifest } of models)
      await activateModel(registry, sha256, manifest.featureSchema, "file://README.md");
    const seats = memberInputs.map((seat, i) =>
      i < 5 ? { ...seat, modelHash: models[i % 2]!.sha256 } : seat,
    );
    await committee.configure(seats, 2, 2, 2);
    const home = { ...chain.addresses, chainId: 31_337, rpcUrls: ["http://hardhat"], guardian: undefined };
    const hub = createMemoryHub();
    for (const member of [0, 1, 2, 3, 4]) {
      const config = {
        model: FOLDERS[member % 2],
        ...OPTIONS,
        chain: home,
        pools: [],
        page: { listen: "127.0.0.1:0" },
      };
      nodes.push(await startMember(chain, member, { hub, config, parts: { model: models[member % 2]! } }));
    }
    page = `http://${nodes[0]!.pageAddress!}`;
    await world.nextRound(1);
  });
  after(() => Promise.all(nodes.map((node) => node.close())));

  const stored = (market: number) => world.chain.oracle.score(world.ids[market]!);
  const said = (market: number) => statusOf(nodes[0]!).lastRound!.scores[market]!;

  it("put fresh, low scores on chain in their first round, and the hooks stay open", async () => {
    for (const market of [PEG, RESERVE]) {
      const { record, status } = await stored(market);
      expect(status, said(market).explanation).to.equal(FRESH);
      expect(record.score).to.be.below(1_00);
    }
    // The week before the nodes began is from Aave's events.
    expect(said(RESERVE).forecast?.hours).to.have.length(168);
    for (const free of said(RESERVE).forecast!.hours!) expect(free).to.be.closeTo(50_00, 3);
    expect(await world.hook.fee()).to.equal(100n);
    expect(await world.door.maxDeposit(world.user)).to.be.above(0n);
  });

  it("abstain from an exchange pool's liquidity, and from a peg that is none", async () => {
    expect(said(EXCHANGE).explanation).to.contain("abstained: it is no reserve of an Aave v3 pool");
    expect(said(FLOATING).explanation).to.contain("abstained: the price has kept no peg");
    expect([(await stored(EXCHANGE)).status, (await stored(FLOATING)).status]).to.deep.equal([0n, 0n]);
  });

  it("raise the swap fee in a depeg, and close the vault's door when the reserve runs dry", async () => {
    await world.borrow(49_000n);
    await world.nextRound(0.95);
    expect(await world.hook.fee()).to.be.above(5_000n);
    expect((await stored(PEG_3_DAYS)).record.score).to.be.above((await stored(PEG)).record.score);
    expect(await world.door.maxDeposit(world.user)).to.equal(0n);
    expect(said(RESERVE).explanation).to.match(
      /chance that less than 5.0 % of the reserve is left to withdraw within 24 hours; 99.0 % of the reserve is lent out/,
    );
  });

  it("are computed again by verify, and explained", async () => {
    await eventually(
      "the page has the round",
      async () => (await readState(page)).markets[PEG]!.score!.scoreBps > 5_00,
    );
    const lines: string[] = [];
    const say = (line: string) => void lines.push(line);
    expect(await verify({ scores: { page }, market: undefined, json: false }, say)).to.equal(true);
    expect(lines.filter((line) => /ran node 0's model .* the same\.$/.test(line))).to.have.length(3);
    expect(lines.filter((line) => line.includes("signed the explanation"))).to.have.length(3);
    for (const market of [world.ids[PEG]!, world.ids[RESERVE]!])
      expect(await explain({ page, market, round: undefined, chain: null, json: false }, say)).to.equal(true);
    expect(lines).to.include("  The price is 5.01 % under its median of 30 days.");
  });

  it("are found out when they show other readings, or their model without its forecasters", async () => {
    const check = await readPage<CheckState>(page, `/api/check?market=${world.ids[RESERVE]!}`);
    const failing = async (grounds: CheckState) => {
      const steps = [];
      for await (const { step, isFine } of judge({ report: check, grounds, shown: {}, by: "", ...MACHINE }))
        if (isFine !== true) steps.push(step);
      return steps;
    };
    const explanations = check.explanations.map((one) =>
      one.forecast?.hours
        ? { ...one, forecast: { ...one.forecast, hours: Array<number>(24).fill(50_00) } }
        : one,
    );
    expect(await failing({ ...check, explanations })).to.deep.equal(["score", "explanation"]);
    const onnx = Buffer.from(readMemberFile(FOLDERS[0]!).bytes).toString("base64");
    const prices = { ...check.prices!, model: { ...check.prices!.model, onnx } };
    expect(await failing({ ...check, prices })).to.deep.equal(["score"]);
  });

  it("are told by doctor of the one market that can get no score", async () => {
    const { chain, ids } = world;
    const { lines, check } = aCheck();
    const endpoints = [hardhatEndpoint(chain.connection.provider)];
    const rpc = createRpc({
      endpoints,
      chainId: 31_337,
      clock: systemClock,
      log: silentLogger,
      onFailure: () => undefined,
    });
    const model = await loadModel(FOLDERS[0]!, OPTIONS);
    const doctor = {
      config: memberConfig(chain, 0),
      rpc,
      model,
      signer: lowerHex(memberKey(0).address),
      check,
    };
    await diagnoseFeeds(doctor, new AbortController().signal);
    const kept = await Promise.all([PEG, RESERVE].map((market) => chain.oracle.marketOf(ids[market]!)));
    await chain.oracle.configureMarkets(
      kept.map((market) => ({
        kind: market.kind,
        target: market.target,
        subject: market.subject,
        threshold: market.threshold,
        horizon: market.horizon,
        referenceFeed: market.referenceFeed,
      })),
    );
    await diagnoseFeeds(doctor, new AbortController().signal);
    await model.close();
    expect(lines[0]).to.equal(
      `FAIL feeds: market ${ids[EXCHANGE]!} will get no score from this node, since it is no reserve of an Aave v3 pool, and no forecaster has skill for other liquidity`,
    );
    expect(lines[1]).to.match(/^ok feeds: 3 feeds, 2 markets/);
  });
});
