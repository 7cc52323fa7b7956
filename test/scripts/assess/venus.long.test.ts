import { expect } from "chai";
import { MULTICALL } from "../../../committee/chain/multicall.ts";
import { asHtml } from "../../../scripts/assess/html.ts";
import { asText } from "../../../scripts/assess/text.ts";
import { sendChecked, USUAL_MARKETS } from "../../fixtures/adapters/deployCompoundV2.ts";
import type { MarketTerms } from "../../fixtures/adapters/deployCompoundV2.ts";
import { toRatio, VENUS_KINDS, VENUS_NETWORK } from "../../fixtures/adapters/deployVenus.ts";
import type { VenusKind } from "../../fixtures/adapters/deployVenus.ts";
import { aVenusWithALoan, SET_FACTOR } from "../../fixtures/adapters/venusWorld.ts";
import { withHistory } from "../../fixtures/fiveOfSeven.ts";
import { aHighChain } from "../../fixtures/fork/aNarrowEndpoint.ts";
import { anEndpoint } from "./anEndpoint.ts";
import type { Endpoint } from "./anEndpoint.ts";
import { aFolder, assessOne, listenToErrors } from "./assessing.ts";

describe("npx breakwater assess on Venus", () => {
  const folder = aFolder();
  listenToErrors();
  let endpoint: Endpoint;

  afterEach(() => endpoint.close());

  /** A loan with a health of 1.6, whose collateral has a factor of 0. */
  async function setUp(kind: VenusKind) {
    // Saved prices are read back only up to the present.
    const connection = await aHighChain({ override: VENUS_NETWORK.override, now: Date.parse("2024-06-03") });
    const { ethers, networkHelpers } = connection;
    await networkHelpers.setCode(
      MULTICALL,
      await ethers.provider.getCode(await ethers.deployContract("Multicall3")),
    );

    const markets: MarketTerms[] = [];
    for (const terms of USUAL_MARKETS) markets.push(await withHistory(connection, terms));
    const world = await aVenusWithALoan(connection, kind, markets);
    await world.govern(SET_FACTOR, world.weth.address, 0, toRatio(0.8));

    endpoint = await anEndpoint(connection.provider);
    const options = [
      "--rpc",
      endpoint.url,
      "--pool",
      world.pool.address,
      "--cache",
      folder.path(`cache ${world.pool.address}`),
    ];
    return { ...world, connection, options };
  }

  for (const kind of VENUS_KINDS)
    it(`judges a loan of the ${kind} pool by its liquidation threshold, from the pool's address alone`, async () => {
      const { judgedShare, falls, sources } = await assessOne(...(await setUp(kind)).options);

      expect([judgedShare, sources[0]?.includes("Venus pool")]).to.deep.equal([1, true]);
      expect(
        falls.filter(({ liquidatedUsd }) => liquidatedUsd > 0).map(({ fallBps }) => fallBps),
      ).to.deep.equal([4_000]);
    });

  it("counts what an isolated pool has written off as standing bad debt, also in the saved book", async () => {
    const { pool, weth, usdc, lender, borrower, govern, options } = await setUp("isolated");
    await govern("setMinLiquidatableCollateral", toRatio(100));
    await usdc.borrow(lender, 1_000);
    await weth.setPrice(5);
    await usdc.token!.mint(lender, usdc.units(100));
    await sendChecked(pool.comptroller, lender, "healAccount", borrower);

    const book = folder.path("healed.csv");
    const data = folder.path("healed");
    const live = await assessOne(...options, "--save-book", book, "--save-data", data);

    for (const { verdict, judgedShare } of [live, await assessOne("--book", book, "--data", data)]) {
      expect(verdict).to.contain("$9,950 is uncovered already");
      expect(judgedShare).to.equal(1);
    }
  });

  it("gives no verdict where the pool counts otherwise than it says, and neither on the saved book", async () => {
    const { connection, govern, options } = await setUp("core");
    // This lens answers every question with "no error, no liquidity, no shortfall".
    const lens = `0x${"1e".repeat(20)}`;
    await connection.networkHelpers.setCode(lens, "0x60606000f3");
    await govern("_setComptrollerLens", lens);

    const [book, data] = [folder.path("book.csv"), folder.path("data")];
    const live = await assessOne(...options, "--save-book", book, "--save-data", data);
    const saved = await assessOne("--book", book, "--data", data);

    for (const assessment of [live, saved]) {
      const { verdict, scoreBps, judgedShare, writeOffBps, members, falls } = assessment;

      expect(verdict).to.match(/^No verdict: .* gives other figures/);
      expect([scoreBps, judgedShare, writeOffBps, members, falls]).to.deep.equal([null, 0, null, [], []]);
      for (const report of [asText([assessment]), asHtml([assessment])])
        expect(report).not.to.match(/NaN|under 0|If prices fall|\$0\b/);
    }
  });
});
