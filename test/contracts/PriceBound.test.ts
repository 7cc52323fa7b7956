import { expect } from "chai";
import { ZeroAddress, parseEther, parseUnits } from "ethers";
import { network } from "hardhat";
import { BURNS_GAS, REVERTS, aFeed, toTerms } from "../fixtures/aBound.ts";
import type { SomeTerms } from "../fixtures/aBound.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;

const IDLE = { no: 0n, base: 1n, rate: 2n, witness: 3n };
const YEAR = 365 * 86_400;
/** The token is worth 1.25 coins of USD 2,000. */
const RIGHT = 2_500;

async function deploySources() {
  const feed = await aFeed(connection, RIGHT);
  const base = await aFeed(connection, 2_000);
  const rate = await aFeed(connection, 1.25, 6);
  const witness = await aFeed(connection, RIGHT, 18);
  const sequencer = await aFeed(connection, 0, 0);
  await networkHelpers.time.increase(600);

  const line = { start: parseEther("1.25"), since: await networkHelpers.time.latest(), growthBps: 0 };
  const selector = ethers.id("latestAnswer()").slice(0, 10);
  const ofRate = { source: rate.address, selector, argument: 0, decimals: 6 };
  const ofWitness = { feed: witness.address, isInCoins: false, maxAge: 3_900, sequencer: sequencer.address };
  const shared = { feed: feed.address, base: base.address, line, rate: ofRate };

  const deploy = (terms: Partial<SomeTerms>) =>
    ethers.deployContract("PriceBound", [toTerms({ ...shared, ...terms })]);
  const byRate = await deploy({ isPricedByRate: true });
  const byMarket = await deploy({ witness: ofWitness });
  const alone = await deploy({});

  return { feed, base, rate, witness, sequencer, line, ofRate, ofWitness, deploy, byRate, byMarket, alone };
}

type World = Awaited<ReturnType<typeof deploySources>>;

const load = (): Promise<World> => networkHelpers.loadFixture(deploySources);

/** As a share of the right price. */
const readShare = async (bound: World["byRate"]): Promise<number> =>
  Number((Number(await bound.latestAnswer()) / 1e8 / RIGHT).toPrecision(4));

describe("PriceBound", () => {
  // What the feed, the rate and the witness say; then the price by rate, by the market, and by the market without a witness.
  const EVENTS = [
    ["B1 a feed at USD 5.8 billion", [5.8e9 / RIGHT, 1, 1], [1.005, 1.05, 1.05]],
    ["B1 a gift that doubles the rate", [2, 2, 2], [1.05, 1.05, 1.05]],
    ["B2 B3 a feed at USD 1.12", [1.12 / RIGHT, 1, 1], [0.995, 0.98, 0.000448]],
    ["B2 B3 a feed that is 2.85 % low", [0.9715, 1, 1], [0.995, 0.98, 0.9715]],
    ["B2 B3 a real slashing of 30 %", [0.7, 0.7, 0.7], [0.7, 0.7, 0.7]],
    ["B3 a discount of 6.2 % on the market", [0.938, 1, 0.938], [0.995, 0.938, 0.938]],
    ["B3 a real collapse that the rate misses", [0.01, 1, 0.01], [0.995, 0.01, 0.01]],
    ["B4 a rate and a witness that are 90 % low", [1, 0.1, 0.1], [1, 1, 1]],
    ["B4 a rate and a witness that are 90 % high", [1, 1.9, 1.9], [1, 1, 1]],
    ["B2 a rate a little above the line", [1.1, 1.02, 1], [1.025, 1.05, 1.05]],
  ] as const;

  for (const [name, [ofFeed, ofRate, ofWitness], expected] of EVENTS)
    it(`${name} gives ${expected.join(", ")} of the right price`, async () => {
      const { feed, rate, witness, byRate, byMarket, alone } = await load();
      await feed.set(ofFeed * RIGHT);
      await rate.set(ofRate * 1.25);
      await witness.set(ofWitness * RIGHT);

      expect(await Promise.all([byRate, byMarket, alone].map(readShare))).to.deep.equal(expected);
    });

  it("B4 passes a crash of the coin on, with the feed's round and decimals", async () => {
    const { feed, base, byRate, byMarket } = await load();
    await base.set(1_300);
    await feed.set(0.65 * RIGHT);

    // The witness has not moved yet.
    for (const bound of [byRate, byMarket]) {
      expect([...(await bound.latestRoundData())]).to.deep.equal([
        ...(await feed.contract.latestRoundData()),
      ]);
      expect([await bound.decimals(), await bound.boundedFeed()]).to.deep.equal([8n, feed.address]);
    }
  });

  it("B1 lets its line grow by the same amount each year", async () => {
    const { feed, base, line, deploy } = await load();
    const bound = await deploy({ line: { ...line, growthBps: 10_00 } });
    await networkHelpers.time.increaseTo(line.since + 2 * YEAR);
    await base.set(2_000);
    await feed.set(10 * RIGHT);

    expect(await readShare(bound)).to.equal(1.26);
  });

  it("B1 B3 takes the peg as a stablecoin's line, and a witness that counts in coins", async () => {
    const { line, ofWitness, feed, deploy } = await load();
    const [stable, inCoins] = [await aFeed(connection, 1, 18), await aFeed(connection, 1.25, 18)];
    const ofPeg = await ethers.deployContract("PriceBound", [
      toTerms({ feed: stable.address, line: { ...line, start: parseEther("1") } }),
    ]);
    const ofCoins = await deploy({
      witness: { ...ofWitness, feed: inCoins.address, isInCoins: true, sequencer: ZeroAddress },
    });

    await stable.set(1.3);
    await feed.set(1);
    await inCoins.set(1);

    expect([await ofPeg.latestAnswer(), await readShare(ofCoins)]).to.deep.equal([parseEther("1.05"), 0.784]);
  });

  it("B2 reads a base and a feed that have only latestAnswer, as Aave's adapters do", async () => {
    const { base, line, ofRate, deploy } = await load();
    const inner = await ethers.deployContract("CoreRateAdapter", [
      "",
      base.address,
      ZeroAddress,
      parseEther("1"),
    ]);
    const adapter = await ethers.deployContract("CoreRateAdapter", ["", inner, ZeroAddress, line.start]);
    const bound = await deploy({
      feed: await adapter.getAddress(),
      base: await inner.getAddress(),
      isPricedByRate: true,
      rate: ofRate,
    });

    await adapter.setRatio(1);
    expect(await bound.latestAnswer()).to.equal(0n);

    await adapter.setRatio(parseEther("1"));
    expect(await readShare(bound)).to.equal(0.995);
    await expect(bound.latestRoundData()).to.revert(ethers);
  });

  describe("takes its floor away", () => {
    const CAUSES: readonly (readonly [string, bigint, (world: World) => Promise<unknown>])[] = [
      ["B3 once the witness is too old", IDLE.witness, () => networkHelpers.time.increase(3_300)],
      [
        "B3 for a witness from the future",
        IDLE.witness,
        async ({ witness }) => witness.contract.push([parseEther("2500")], [2 ** 40]),
      ],
      [
        "B3 while the sequencer is down",
        IDLE.witness,
        async ({ sequencer }) => {
          await sequencer.set(1);
          await networkHelpers.time.increase(600);
        },
      ],
      [
        "B3 within five minutes of its restart",
        IDLE.witness,
        async ({ sequencer }) => {
          await sequencer.set(0);
          await networkHelpers.time.increase(290);
        },
      ],
      ["B4 for a witness that answers nonsense", IDLE.witness, ({ witness }) => witness.set(-1)],
      [
        "B4 for a witness that burns all gas",
        IDLE.witness,
        ({ witness }) => networkHelpers.setCode(witness.address, BURNS_GAS),
      ],
      [
        "B4 for an uptime feed that reverts",
        IDLE.witness,
        ({ sequencer }) => networkHelpers.setCode(sequencer.address, REVERTS),
      ],
      ["B4 for a rate that reverts", IDLE.rate, ({ rate }) => networkHelpers.setCode(rate.address, REVERTS)],
      ["B4 for a base that has stopped", IDLE.base, () => networkHelpers.time.increase(95_000)],
      [
        "B4 for a base that burns all gas",
        IDLE.base,
        ({ base }) => networkHelpers.setCode(base.address, BURNS_GAS),
      ],
    ];

    for (const [name, idle, bringAbout] of CAUSES)
      it(name, async () => {
        const world = await load();
        await world.feed.set(RIGHT / 2);
        expect([await readShare(world.byMarket), (await world.byMarket.status()).idle]).to.deep.equal([
          0.98,
          IDLE.no,
        ]);

        await bringAbout(world);

        expect([await readShare(world.byMarket), (await world.byMarket.status()).idle]).to.deep.equal([
          0.5,
          idle,
        ]);
      });
  });

  it("B1 keeps only the ceiling of a price by rate whose rate fails", async () => {
    const { feed, rate, byRate } = await load();
    await networkHelpers.setCode(rate.address, REVERTS);
    await feed.set(2 * RIGHT);

    const { raw, answer, floor, ceiling, line, idle } = await byRate.status();
    expect([raw, answer, floor, ceiling, line, idle]).to.deep.equal([
      5_000e8,
      2_625e8,
      0,
      2_625e8,
      parseEther("1.25"),
      IDLE.rate,
    ]);
  });

  it("B4 passes the feed's own failure on", async () => {
    const { feed, byRate } = await load();
    await feed.set(-1);
    expect(await byRate.latestAnswer()).to.equal(-1e8);

    await networkHelpers.setCode(feed.address, REVERTS);
    await expect(byRate.latestAnswer()).to.revert(ethers);
    await expect(byRate.latestRoundData()).to.revert(ethers);
    expect((await byRate.status()).raw).to.equal(0n);
  });

  it("B4 gives the same price or none with any gas", async () => {
    const { feed, rate, byRate } = await load();
    // It burns about 150,000 gas, and then answers 1.25.
    await networkHelpers.setCode(rate.address, "0x6116895b6001900380600357621312d060005260206000f3");
    await feed.set(RIGHT / 2);

    const answers = new Set<bigint | null>();
    for (let gasLimit = 30_000; gasLimit < 400_000; gasLimit += 2_500)
      answers.add(await byRate.latestAnswer({ gasLimit }).catch(() => null));

    expect([...answers]).to.deep.equal([null, parseUnits("2487.5", 8)]);
  });

  it("gives its terms back", async () => {
    const { feed, base, line, ofRate, ofWitness, byMarket } = await load();

    expect(await byMarket.terms()).to.deep.equal([
      feed.address,
      base.address,
      false,
      ...[line, ofRate, ofWitness].map((part) => Object.values<unknown>(part)),
    ]);
  });

  describe("B5 is not created", () => {
    const FAULTS: readonly (readonly [
      string,
      string,
      (world: World) => Partial<SomeTerms> | Promise<Partial<SomeTerms>>,
    ])[] = [
      ["with a line of zero", "TermsInvalid", ({ line }) => ({ line: { ...line, start: 0n } })],
      [
        "with a line from the future",
        "TermsInvalid",
        ({ line }) => ({ line: { ...line, since: line.since + YEAR } }),
      ],
      [
        "with a line that grows by over half",
        "TermsInvalid",
        ({ line }) => ({ line: { ...line, growthBps: 50_01 } }),
      ],
      ["with a rate of 37 decimals", "TermsInvalid", ({ ofRate }) => ({ rate: { ...ofRate, decimals: 37 } })],
      [
        "with a base of 37 decimals",
        "TermsInvalid",
        async () => ({ base: (await aFeed(connection, 1, 37)).address }),
      ],
      [
        "with a witness for a price by rate",
        "TermsInvalid",
        ({ ofWitness }) => ({ isPricedByRate: true, witness: ofWitness }),
      ],
      [
        "with a witness that never counts",
        "TermsInvalid",
        ({ ofWitness }) => ({ witness: { ...ofWitness, maxAge: 0 } }),
      ],
      [
        "with a witness that counts for over 65 minutes",
        "TermsInvalid",
        ({ ofWitness }) => ({ witness: { ...ofWitness, maxAge: 3_901 } }),
      ],
      [
        "on an account without code",
        "SourceUnreadable",
        () => ({ feed: ethers.Wallet.createRandom().address }),
      ],
      ["on a feed without a price", "SourceUnreadable", ({ sequencer }) => ({ feed: sequencer.address })],
      ["on a base without a price", "SourceUnreadable", ({ sequencer }) => ({ base: sequencer.address })],
      [
        "on a rate that is none",
        "SourceUnreadable",
        ({ ofRate }) => ({ rate: { ...ofRate, selector: "0x12345678" } }),
      ],
      [
        "on an uptime feed that is none",
        "SourceUnreadable",
        async ({ ofWitness }) => ({
          witness: {
            ...ofWitness,
            sequencer: await (await ethers.deployContract("TermsCondition")).getAddress(),
          },
        }),
      ],
      [
        "while it would act",
        "PriceWouldMove",
        ({ line }) => ({ line: { ...line, start: parseEther("1.19") } }),
      ],
      [
        "with a line far above the feed",
        "SourceOffLine",
        ({ line, ofRate }) => ({
          line: { ...line, start: parseEther("1.39") },
          rate: { ...ofRate, source: ZeroAddress },
        }),
      ],
      [
        "with a rate in another unit",
        "SourceOffLine",
        ({ ofRate }) => ({ rate: { ...ofRate, decimals: 5 } }),
      ],
      [
        "with a witness in another unit",
        "SourceOffLine",
        ({ ofWitness }) => ({ witness: { ...ofWitness, isInCoins: true } }),
      ],
    ];

    for (const [name, error, change] of FAULTS)
      it(name, async () => {
        const world = await load();

        await expect(world.deploy(await change(world))).to.be.revertedWithCustomError(world.byRate, error);
      });
  });

  describe("requireSamePrice", () => {
    /** Another bound stands for the pool's oracle: the second word of its terms names its base. */
    async function aCheck() {
      const world = await load();
      const question = world.alone.interface.encodeFunctionData("terms");
      const check = (present: string, index = 0) =>
        world.byRate.requireSamePrice(world.alone, question, index, present);

      return { ...world, check };
    }

    it("B5 lets the price move by 0.5 %, and no more", async () => {
      const { feed, byRate, check } = await aCheck();

      for (const share of [1.01, 0.9901]) {
        await feed.set(share * RIGHT);
        await check(feed.address);
      }
      for (const [share, bounded] of [
        [1.0101, 2_512.5],
        [0.99, 2_487.5],
        [0, 0],
      ] as const) {
        await feed.set(share * RIGHT);
        await expect(check(feed.address))
          .to.be.revertedWithCustomError(byRate, "PriceWouldMove")
          .withArgs(await feed.contract.latestAnswer(), bounded * 1e8);
      }
    });

    it("B5 reverts with SourceReplaced where the pool reads another source by now", async () => {
      const { feed, base, byRate, check } = await aCheck();

      await expect(check(feed.address, 1))
        .to.be.revertedWithCustomError(byRate, "SourceReplaced")
        .withArgs(base.address, feed.address);
    });
  });
});
