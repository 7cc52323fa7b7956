// The property behind the page's word "protected". Other seeds: BREAKWATER_SEEDS=1000-1200 npm run test:long -- FILE
import { expect } from "chai";
import { network } from "hardhat";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { createRandom } from "../../../../scripts/simulation/random.ts";
import type { Random } from "../../../../scripts/simulation/random.ts";
import { readPoolView } from "../../page/aLoanView.ts";
import { KEEPER_KEY, aKeeper } from "./aKeeper.ts";
import { GWEI, aMempool } from "./aMempool.ts";
import type { MempoolRules } from "./aMempool.ts";
import { PRICES, deployWorld, disturb, openRandomLoan, pickAmong } from "./aRandomLoan.ts";
import type { RandomLoan, World } from "./aRandomLoan.ts";
import { aSteppedKeeper } from "./aSteppedKeeper.ts";

const [FIRST_SEED = 1, LAST_SEED = 30] = process.env["BREAKWATER_SEEDS"]?.split("-").map(Number) ?? [];

/** A gradual fall takes this many blocks from the lower trigger to a health of 1. */
const BLOCKS_OF_FALL = 30;

const connection = await network.create();
const { networkHelpers } = connection;

function drawMempool(random: Random): MempoolRules {
  const suggested = pickAmong([0n, GWEI / 100n, GWEI, 30n * GWEI], random);
  const taken = pickAmong([suggested, suggested + suggested / 10n + 1n, (3n * suggested) / 2n], random);
  const isPrivate = random.uniform() < 0.3;

  return { suggested, taken, isPrivate, isRefusing: random.uniform() < 0.3, delayBlocks: isPrivate ? 2 : 0 };
}

/** Signs the terms that the page suggests. */
async function signOffer(world: World): Promise<void> {
  const { offer } = (await readPoolView(world, {}, world.owner.address)).protection!;
  if (offer === null) return;

  const collaterals = offer.collaterals.map(({ asset }) => asset);
  const bounds = {
    lowTrigger: offer.lowTriggerBps,
    highTrigger: offer.highTriggerBps,
    maxFee: offer.maxFeeBps,
  };
  await world.protect({ collaterals, debts: [...offer.debts], ...bounds }, world.owner);
}

/** The loan's collaterals fall by a factor, on the feeds and on the exchange. */
async function movePrices(world: World, { falling }: RandomLoan, factor: number): Promise<void> {
  const prices = { ...PRICES };
  for (const symbol of falling) {
    prices[symbol] *= factor;
    await world.setPrice(symbol, prices[symbol]);
  }
  // A pool without liquidity has no price to move.
  for (const { asset, paid, moveTo } of world.pools)
    await moveTo(prices[asset] / prices[paid]).catch(() => undefined);
}

async function play(seed: number) {
  const world = await networkHelpers.loadFixture(deployWorld);
  const { owner, deleverager } = world;
  const random = createRandom(seed);
  const story = [`seed ${seed}`];
  const alerted = new Set<string>();
  const loan = await openRandomLoan(world, random, story);

  const disturbSome = async (most: number): Promise<void> => {
    for (let left = Math.floor(random.between(0, most + 1)); left > 0; left--)
      story.push(await disturb(world, loan, random, alerted));
  };
  await disturbSome(2);
  await signOffer(world);
  story.push("signed");
  await disturbSome(1);

  await aKeeper(world).look();
  const rules = drawMempool(random);
  const mempool = aMempool(connection, rules);
  const { keeper, liveBlock } = await aSteppedKeeper(connection, {
    key: KEEPER_KEY,
    multicall: world.multicall,
    settings: { address: world.address, router: world.router, gasFeed: world.aave.feeds.WETH },
    tamper: mempool.tamper,
    alerts: () =>
      [...alerted].map((asset) => ({
        pool: lowerHex(world.pool),
        asset: lowerHex(asset),
        rule: "price-gap",
        isActive: true,
      })),
  });
  story.push(
    JSON.stringify(rules, (_, value: unknown) => (typeof value === "bigint" ? Number(value) / 1e9 : value)),
  );
  await liveBlock();
  const { isProtected, terms } = (await readPoolView(world, { keeper }, owner.address)).protection!;

  const trigger = (terms?.lowTriggerBps ?? 115_00) / 10_000;
  const opening = await world.healthOf(owner);
  let isRepaid = false;
  for (let block = 0; block < BLOCKS_OF_FALL && !isRepaid; block++) {
    await movePrices(
      world,
      loan,
      Math.min(1, (trigger - ((trigger - 1) * block) / BLOCKS_OF_FALL) / opening),
    );
    const before = await world.healthOf(owner);
    await liveBlock();
    await mempool.mine();

    // Taking a remnant is no repayment that protects.
    isRepaid = (await world.healthOf(owner)) - before > (trigger - 1) / BLOCKS_OF_FALL;
  }

  await keeper.close();
  const events = await deleverager.queryFilter(deleverager.filters.Deleveraged(owner));
  story.push(`${events.length} repayments`, keeper.check.advice ?? "ready");
  return { isProtected, isRepaid, story: story.join("; ") };
}

describe("A loan that the page calls protected", function () {
  this.timeout(3_600_000);

  it("is repaid by the shipped keeper in a gradual fall, whatever the loan, the reserves and the mempool", async () => {
    const played = [];
    for (let seed = FIRST_SEED; seed <= LAST_SEED; seed++) played.push(await play(seed));

    const broken = played.filter(({ isProtected, isRepaid }) => isProtected && !isRepaid);
    expect(broken.map(({ story }) => story)).to.deep.equal([]);

    // Neither a page that never says it, nor falls in which every loan is repaid, would test anything.
    expect(played.filter(({ isProtected }) => isProtected).length).to.be.at.least(played.length / 3);
    expect(played.filter(({ isRepaid }) => !isRepaid).length).to.be.at.least(played.length / 10);
  });
});
