import { expect } from "chai";
import { AbiCoder, ZeroAddress } from "ethers";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { healthOf, usdIn } from "../../../committee/pool/loan.ts";
import { expectNearly } from "../../fixtures/nearly.ts";
import { DAY, HOUR, PROTOCOLS, aMarketOf, assetIn, pushPrice } from "./aMarketOf.ts";
import type { Market } from "./aMarketOf.ts";

/** The opcode with which Solidity before 0.8 ends a failed assertion. */
const INVALID = "0xfe";

for (const protocol of PROTOCOLS) {
  describe(`Prices that fail on ${protocol}`, () => {
    let market: Market;
    before(async () => (market = await aMarketOf(protocol)));
    beforeEach(async () => {
      await market.reset();
      await market.open(0, 100n, 12_000n);
    });

    it("P4: an asset that no loan uses changes nothing", async () => {
      const { startNode, switchOff, unused } = market;
      const watching = startNode();
      await watching.read();
      await switchOff(unused.feed);
      const books = [await watching.read(), await startNode().read()];
      for (const { loans, doubts, disagreeing } of books) {
        expect([doubts, disagreeing]).to.deep.equal([[], []]);
        expect(loans.map(({ collateral }) => usdIn(collateral))).to.deep.equal([20_000]);
      }
      expect(books.map((book) => assetIn(book, unused.token).price > 0n)).to.deep.equal([true, false]);
    });

    for (const how of ["reverts", "uses up all gas", "is 0"]) {
      it(`P4: a collateral whose price ${how} is worth nothing, and is doubted by its name`, async () => {
        const { startNode, switchOff, setPrice, held } = market;
        await (how === "is 0" ? setPrice(0) : switchOff(held.feed, how === "reverts" ? undefined : INVALID));
        const book = await startNode().read();
        const { price, symbol, asset } = assetIn(book, held.token);
        expect([price, symbol]).to.deep.equal([0n, protocol === "morpho" ? "wstETH" : "WETH"]);
        expect(book.doubts).to.deep.equal([
          `${symbol!} (${asset}) has no price, so the loans that use it cannot be valued.`,
        ]);
        expect(book.disagreeing).to.deep.equal([]);
        expect(book.assets.filter((one) => one.price === 0n)).to.have.length(1);
        expect(usdIn(book.loans[0]!.collateral)).to.equal(0);
        expectNearly(book.totalDebtUsd, 12_000, 1);
        expect(book.loans[0]).not.to.have.property("oldBadDebtUsd");
      });
    }

    it("P4: the last price stands in for a day, across a restart, and is signed", async () => {
      const { startNode, switchOff, setPrice, held, pass } = market;
      const { read, store } = startNode();
      await read();
      await setPrice(190);
      await read();
      await switchOff(held.feed);
      await pass(23 * HOUR);
      const restarted = startNode({ store });
      const book = await restarted.read();
      expect(usdIn(book.loans[0]!.collateral)).to.equal(19_000);
      expect(book.doubts).to.have.length(1);
      expect(book.doubts![0]).to.match(/ has no price now, so its price of 1380 min ago is used\.$/);
      expect((await restarted.take()).root).not.to.equal((await startNode().take()).root);
      await pass(DAY - 23 * HOUR + 60);
      expect(assetIn(await restarted.read(), held.token).price).to.equal(0n);
    });

    it("P4: where the lent asset's feed fails, the collateral's price goes on moving", async () => {
      const { startNode, switchOff, setPrice, lent } = market;
      const watching = startNode();
      const before = healthOf((await watching.read()).loans[0]!);
      await switchOff(lent.feed);
      await setPrice(100);
      const [known, unknown] = [await watching.read(), await startNode().read()];
      expectNearly(healthOf(known.loans[0]!), before / 2, 1e-4);
      expect(known.doubts!.join()).to.match(/^USDC \(0x\w{40}\) has no price now[^,]*,[^,]*$/);
      expect([assetIn(unknown, lent.token).price, unknown.totalDebtUsd]).to.deep.equal([0n, 0]);
      expect(unknown.doubts![0]).to.match(/^USDC \(0x\w{40}\) has no price,/);
      expect([known.disagreeing, unknown.disagreeing]).to.deep.equal([[], []]);
    });

    it("P4: an exchange pool that cannot be read buys nothing, and is doubted only if a loan holds its asset", async () => {
      const { startNode, held, unused, lent } = market;
      const terms = { depthUsd: 1e6, soldIn: [lent.token] };
      const ofUnused = await startNode({
        assets: { [unused.token]: terms, [held.token]: { depthUsd: 5 } },
      }).take();
      expect(ofUnused.pools![0]!.book!.doubts).to.deep.equal([]);
      expect(ofUnused.pools![0]!.depthsUsd.filter((usd) => usd > 0)).to.deep.equal([5]);
      const { book, depthsUsd } = (await startNode({ assets: { [held.token]: terms } }).take()).pools![0]!;
      expect(Math.max(...depthsUsd)).to.equal(0);
      expect(book!.loans).to.have.length(1);
      expect(book!.doubts).to.have.length(1);
      expect(book!.doubts![0]).to.include(
        `(${lowerHex(held.token)}) counts as empty. ${lowerHex(lent.token)} does not answer token0()`,
      );
    });

    it("P4: a token without a symbol keeps none, and no symbol steers a terminal", async () => {
      const { connection, startNode, switchOff, held, unused } = market;
      await switchOff(unused.token);
      // Answers every call with this word.
      const word = Buffer.from("A\u001b[2J\u202eB").toString("hex").padEnd(64, "0");
      if (protocol !== "morpho")
        await connection.networkHelpers.setCode(held.token, `0x7f${word}60005260206000f3`);
      const book = await startNode().read();
      expect(assetIn(book, unused.token)).not.to.have.property("symbol");
      expect(assetIn(book, held.token).symbol).to.equal(protocol === "morpho" ? "wstETH" : "A[2JB");
    });

    if (protocol === "comet") {
      it("P4: the feed that turns the market's prices into dollars may fail too", async () => {
        const { connection, startNode, switchOff, lent } = market;
        const [owner] = await connection.ethers.getSigners();
        const feed = await (
          await connection.ethers.deployContract("ReplayFeed", ["ETH", 8, owner!])
        ).getAddress();
        await pushPrice(connection, feed, 2_000);
        const assets = { [lent.token]: { feed, depthUsd: 0 } };
        const watching = startNode({ assets });
        await watching.read();
        await switchOff(feed);
        const [known, unknown] = [await watching.read(), await startNode({ assets }).read()];
        expect([known, unknown].map(({ loans }) => usdIn(loans[0]!.collateral))).to.deep.equal([40e6, 0]);
        expect([known.doubts!.length, unknown.doubts!.length]).to.deep.equal([1, 2]);
      });
    }

    if (protocol === "aave") {
      it("P4: a reserve may be listed before its price source, and another be dropped", async () => {
        const { connection, startNode, pool, unused, stranger } = market;
        const { ethers } = connection;
        const provider = await (await ethers.getContractAt("PoolInstance", pool)).ADDRESSES_PROVIDER();
        const address = await (
          await ethers.getContractAt("PoolAddressesProvider", provider)
        ).getPoolConfigurator();
        const configurator = await ethers.getContractAt("PoolConfiguratorInstance", address);
        const watching = startNode();
        await watching.read();
        const listing = {
          aTokenImpl: await ethers.deployContract("ATokenInstance", [pool, ZeroAddress, stranger]),
          variableDebtTokenImpl: await ethers.deployContract("VariableDebtTokenInstance", [
            pool,
            ZeroAddress,
          ]),
          underlyingAsset: await ethers.deployContract("DemoToken", ["New", "NEW", 18]),
          aTokenName: "a",
          aTokenSymbol: "a",
          variableDebtTokenName: "v",
          variableDebtTokenSymbol: "v",
          params: "0x",
          interestRateData: AbiCoder.defaultAbiCoder().encode(
            ["uint16", "uint32", "uint32", "uint32"],
            [90_00, 0, 5_00, 60_00],
          ),
        };
        await configurator.initReserves([listing]);
        await configurator.dropReserve(unused.token);
        const { assets, loans, doubts, disagreeing } = await watching.read();
        expect(assets.at(-1)).to.include({ symbol: "NEW", price: 0n });
        expect([loans.length, doubts, disagreeing]).to.deep.equal([1, [], []]);
      });
    }
  });
}
