import { expect } from "chai";
import { zeroPadValue } from "ethers";
import { network } from "hardhat";
import { modelFolder } from "../../../../committee/scoring/shipped-models.ts";
import { loadModel } from "../../../../committee/scoring/inference/model.ts";
import type { Hex } from "../../../../committee/lib/hex.ts";
import { ALL_COLLATERAL, MARKET_KIND, WRITE_OFFS } from "../../../../committee/chain/roster.ts";
import type { RunningNode } from "../../../../committee/node/node.ts";
import { readPage, readState } from "../../../../committee/commands/evidence.ts";
import { MACHINE } from "../../../../committee/commands/verify.ts";
import type { CheckState } from "../../../../committee/page/check-types.ts";
import { judge } from "../../../../committee/page/findings.ts";
import { deployComet } from "../../../fixtures/adapters/deployComet.ts";
import {
  HOUR,
  beginNextHour,
  deployCommitteeChain,
  eventually,
  startMember,
  statusOf,
} from "../../../fixtures/committee/aCommittee.ts";
import type { CommitteeChain } from "../../../fixtures/committee/aCommittee.ts";
import { createMemoryHub } from "../../../fixtures/committee/memoryHub.ts";
import { DAY, GAP_LIMIT, POLICY } from "../../../fixtures/deployLedger.ts";
import { activateModel, aMarket } from "../../../fixtures/deployOracle.ts";

/** The markets, by their places in the oracle's list. */
const [ONE_DAY, THREE_DAYS, WEEK, PEG, WRITTEN_OFF, ALL, ETHER] = [0, 1, 2, 3, 4, 5, 6];

describe("Nodes with every kind of market, and a pool under water whose collateral nobody buys", function () {
  this.timeout(300_000);
  const nodes: RunningNode[] = [];
  let chain: CommitteeChain;
  let ids: readonly string[];
  let page: string;

  before(async () => {
    const connection = await network.create();
    const { address: pool, borrow, lend, wbtc, weth } = await deployComet(connection);
    await lend(200_000n * 10n ** 6n);
    await borrow((await connection.ethers.getSigners())[9]!, { weth: 100n, owed: 15_500n });
    await weth.feed.push([100n * 10n ** 8n], [await connection.networkHelpers.time.latest()]);
    const losses = await (await connection.ethers.deployContract("CometLossFeed", [pool])).getAddress();
    chain = await deployCommitteeChain(connection);
    const referenceFeed = chain.feedAddresses[1]!;
    const ofPool = (subject: string) =>
      aMarket(0, {
        kind: MARKET_KIND.Pool,
        target: pool,
        subject: zeroPadValue(subject, 32),
        threshold: 10,
        referenceFeed: losses,
      });
    await chain.oracle.configureMarkets([
      ...[24, 72, 168].map((hours, i) => aMarket(i, { referenceFeed, horizon: hours * HOUR })),
      aMarket(3, { referenceFeed, kind: MARKET_KIND.Peg }),
      ...[WRITE_OFFS, ALL_COLLATERAL, weth.address].map(ofPool),
    ]);
    ids = await chain.oracle.marketIds();

    const { registry, committee, memberInputs } = chain.suite;
    const folder = modelFolder("har-lstm-12h-20");
    const model = await loadModel(folder);
    await activateModel(registry, model.sha256, model.manifest.featureSchema, "file://README.md");
    await committee.configure(
      [{ ...memberInputs[0]!, modelHash: model.sha256 }, ...memberInputs.slice(1)],
      2,
      2,
      2,
    );
    // No loan holds WBTC, and what is named as its feed is none.
    const assets = {
      [weth.address]: { feed: referenceFeed, depthUsd: 0 },
      [wbtc.address]: { feed: pool, depthUsd: 1e6 },
    };
    const pools = [{ pool, protocol: "comet", assets }];
    const hub = createMemoryHub();
    const home = { ...chain.addresses, chainId: 31_337, rpcUrls: ["http://hardhat"], guardian: undefined };
    const config = { pools, model: folder, chain: home, page: { listen: "127.0.0.1:0" } };
    nodes.push(await startMember(chain, 0, { hub, config, parts: { model } }));
    for (const member of [1, 2, 3, 4])
      nodes.push(await startMember(chain, member, { hub, config: { pools } }));
    page = `http://${nodes[0]!.pageAddress!}`;
    const round = await beginNextHour(chain);
    await eventually("the round is stored", async () => (await stored(ALL)).round === round);
  });
  after(() => Promise.all(nodes.map((node) => node.close())));

  const stored = async (market: number) => (await chain.oracle.score(ids[market]!)).record;
  const said = (market: number) => statusOf(nodes[0]!).lastRound!.scores[market]!;

  const checked = async (market: number, change: (check: CheckState) => CheckState = (check) => check) => {
    const check = change(await readPage<CheckState>(page, `/api/check?market=${ids[market]!}`));
    const findings = [];
    for await (const finding of judge({
      report: check,
      grounds: check,
      shown: check.stored,
      by: "the node",
      ...MACHINE,
    }))
      findings.push(finding);
    return findings;
  };

  it("abstain from an event that no module scores, and say why on the page", async () => {
    expect([said(WEEK), said(PEG)].map(({ scoreBps }) => scoreBps)).to.deep.equal([null, null]);
    expect(said(WEEK).explanation).to.equal(
      "abstained: nodes score markets of the kind Collateral over 24 or 72 hours, not 168",
    );
    expect([(await stored(WEEK)).round, (await stored(PEG)).round]).to.deep.equal([0n, 0n]);
    const { markets } = await readState(page);
    expect(markets[WEEK]!.unsupported).to.equal(
      "Nodes score markets of the kind Collateral over 24 or 72 hours, not 168.",
    );
    expect(said(PEG).explanation).to.contain("abstained: the member's model has no forecasters");
    expect(markets[ALL]!.event).to.equal("new bad debt exceeds 0.1 % of the loans");
  });

  it("score three days by the model's own output, which anybody can run again", async () => {
    expect(said(THREE_DAYS).scoreBps).to.be.above(said(ONE_DAY).scoreBps! + 1);
    for (const market of [ONE_DAY, THREE_DAYS])
      expect((await checked(market)).map(({ isFine }) => isFine)).to.deep.equal([true, true, true, true]);
  });

  it("P1 P4: are certain of new bad debt, without a flag for the asset that no loan uses", async () => {
    expect([(await stored(ALL)).score, (await stored(ETHER)).score]).to.deep.equal([100_00n, 100_00n]);
    expect(said(ALL).pool).to.deep.include({ judgedShare: 1, unjudged: [] });
  });

  it("P7: forecast write-offs in the one market that the ledger settles, and flag that it looks calm", async () => {
    expect(said(WRITTEN_OFF)).to.include({ scoreBps: 0, degraded: true });
    const { ethers } = chain.connection;
    const ledger = await ethers.deployContract("SkillLedger", [
      chain.suite.committee,
      chain.oracle,
      GAP_LIMIT,
      DAY,
      POLICY,
      1,
    ]);
    const digest = await chain.oracle.marketsDigest();
    const settle = (market: number) => ledger.settle.staticCall(digest, ids[market] as Hex, 1n, 1n, 100);
    for (const market of [ALL, ETHER])
      await expect(settle(market)).to.be.revertedWithCustomError(ledger, "KindNotSettled");
    const refusal = await settle(WRITTEN_OFF).then(() => "", String);
    expect(refusal).not.to.include("KindNotSettled");
  });

  it("let anybody compute a pool's score again from the loans that were signed, and from no others", async () => {
    for (const market of [WRITTEN_OFF, ALL, ETHER]) {
      const findings = await checked(market);
      expect(findings.map(({ isFine }) => isFine)).to.deep.equal([true, true, true, true]);
      expect(findings[2]!.text).to.include("on the prices and loans that it signed");
    }
    const forged = await checked(ALL, (check) => ({
      ...check,
      loans: { ...check.loans!, inputs: check.loans!.inputs!.replace('"depthUsd":0', '"depthUsd":1') },
    }));
    expect(forged[2]).to.deep.include({
      isFine: false,
      text: "Node 0 signed for other loans than it shows.",
    });
    const forgotten = await checked(ALL, (check) => ({ ...check, loans: { prices: check.loans!.prices } }));
    expect(forgotten[2]!.isFine).to.equal(null);
  });
});
