import { expect } from "chai";
import { parseEther } from "ethers";
import { network } from "hardhat";
import type { NetworkConnection } from "hardhat/types/network";
import {
  checkReadings,
  evidenceIn,
  reasonOf,
  tripOf,
} from "../../../../committee/jobs/tripwires/evidence.ts";
import { planOf } from "../../../../committee/jobs/tripwires/plans.ts";
import { tripwiresSchema } from "../../../../committee/jobs/tripwires/settings.ts";
import { Watcher } from "../../../../committee/jobs/tripwires/watcher.ts";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { NATIVE } from "../../../../committee/lib/token.ts";
import { deployCompoundV2, USUAL_MARKETS } from "../../../fixtures/adapters/deployCompoundV2.ts";
import type { MarketTerms } from "../../../fixtures/adapters/deployCompoundV2.ts";
import { hardhatRpc } from "../../../fixtures/committee/hardhatEndpoint.ts";
import { NEVER } from "./aWatchedPool.ts";

const [WETH, WBTC, USDC, BNB] = USUAL_MARKETS as [MarketTerms, MarketTerms, MarketTerms, MarketTerms];

/** A node's watcher, after the pool has stood still for a day. */
async function watch(
  { ethers, networkHelpers, provider }: NetworkConnection,
  pool: string,
  assets: object = {},
) {
  const multicall = lowerHex(await (await ethers.deployContract("Multicall3")).getAddress());
  for (let block = 0; block < 120; block++) await networkHelpers.time.increase(900);

  const deps = { rpc: hardhatRpc(provider), multicall, signal: NEVER };
  const tripwires = tripwiresSchema.parse({ assets, rules: { "supply-jump": "off" } });
  const feeds = { markets: {}, staleAfterSeconds: 200_000, staleAfterSecondsOf: {}, sequencer: undefined };
  const plan = planOf(lowerHex(pool), { tripwires, pools: [], feeds }, () => []);
  const watcher = await Watcher.open(plan, await deps.rpc.head(NEVER), deps);

  const passBlocks = async () => {
    for (let block = 0; block < 3; block++) {
      await networkHelpers.time.increase(12);
      await watcher.advance(await deps.rpc.head(NEVER));
    }

    return watcher.findings();
  };
  expect(await passBlocks()).to.deep.equal([]);

  return { watcher, deps, passBlocks };
}

describe("The tripwires on Compound v2", () => {
  it("see a gift to the smaller of a token's two markets, and cite figures that a peer can check", async () => {
    const connection = await network.create();
    const { address, admin, markets, listMarket } = await deployCompoundV2(connection);
    const large = markets[1]!;
    const small = await listMarket({ ...WBTC, token: large.token!, feed: large.feed });
    await large.supply(admin, 250);
    await small.supply(admin, 25);
    const { deps, passBlocks } = await watch(connection, address);

    await large.token!.mint(small.address, large.units(50));
    const findings = await passBlocks();

    expect(findings.map(({ rule, trip }) => [rule, trip.market])).to.deep.equal([
      ["price-jump", lowerHex(small.address)],
    ]);
    const reason = reasonOf(findings[0]!);
    expect(tripOf(evidenceIn(reason)!)?.market).to.equal(lowerHex(small.address));
    expect(await checkReadings(evidenceIn(reason)!, deps)).to.deep.equal([]);

    const forged = evidenceIn(reason.replaceAll('"rate":0.06', '"rate":0.07'))!;
    expect((await checkReadings(forged, deps)).join()).to.contain("is 0.06, not 0.07");
  });

  for (const [coin, hasWrappedMarket] of [
    ["own currency", false],
    ["wrapped currency", false],
    ["own currency", true],
  ] as const) {
    it(`price the native market by an exchange of the chain's ${coin}, ${hasWrappedMarket ? "with" : "without"} a wrapped market`, async () => {
      const connection = await network.create();
      const wrapped = await connection.ethers.deployContract("WETH9");
      const { address, markets } = await deployCompoundV2(connection, {
        markets: [
          ...(hasWrappedMarket ? [{ ...WETH, token: wrapped as never }] : []),
          { ...BNB, usd: WETH.usd },
          USDC,
        ],
      });
      const usdc = markets.at(-1)!;
      const coins = [usdc.asset, coin === "own currency" ? NATIVE : wrapped.target];
      const exchange = await connection.ethers.deployContract("CurvePool", [1, coins]);
      await exchange.fill([usdc.units(1e8), parseEther("50000")]);

      const { watcher } = await watch(connection, address, { [NATIVE]: { exchanges: [exchange.target] } });

      const { quotes } = watcher.survey.assets.find(({ asset }) => asset === NATIVE)!;
      expect([watcher.isBlind(NATIVE), quotes[0]?.paidIn]).to.deep.equal([false, lowerHex(usdc.asset)]);
    });
  }
});
