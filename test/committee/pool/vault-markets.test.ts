import { expect } from "chai";
import { network } from "hardhat";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { readListings } from "../../../committee/jobs/tripwires/listings.ts";
import { requirePool } from "../../../scripts/live-pool/protocol.ts";
import { flagWriteOffs } from "../../../scripts/assess/chain/write-offs.ts";
import { deployVaultV2 } from "../../fixtures/adapters/deployVaultV2.ts";
import { UNREAD_ROUTES, addUnreadRoute } from "../../fixtures/adapters/unreadRoutes.ts";
import type { UnreadRoute } from "../../fixtures/adapters/unreadRoutes.ts";
import { hardhatRpc } from "../../fixtures/committee/hardhatEndpoint.ts";
import { NEVER } from "./aLendingPool.ts";
import { aReadPool } from "./aReadPool.ts";

const USDC = 10n ** 6n;
const connection = await network.create();
const { ethers, provider, networkHelpers } = connection;
const rpc = hardhatRpc(provider);

/** The vault has lent 100,000 against wstETH and 50,000 against LINK. A MetaMorpho vault has 300,000 in the first market. */
async function aVault() {
  const world = await deployVaultV2(connection);
  const { steth, link, address, borrow, lend, v1 } = world;
  await lend(steth, 100_000n * USDC);
  await lend(link, 50_000n * USDC);
  await v1.deposit(300_000n * USDC);
  const [, , , , first, second] = await ethers.getSigners();
  await borrow(first!, { market: steth, held: 100n, owed: 17_000n });
  await borrow(second!, { market: link, held: 5_000n, owed: 14_000n });
  const { startNode, pin } = await aReadPool(connection, address, "morpho");
  const read = async () => {
    // Shares are the median of recent blocks.
    await networkHelpers.mine(600);
    const { loans, doubts } = await startNode()();
    return { doubts, loans: loans.map(({ debt, share }) => [Math.round(debt[0]!.usd), share?.toFixed(3)]) };
  };
  return { ...world, read, pin };
}

describe("A Morpho Vault V2", () => {
  it("has of each loan its share of the market", async () => {
    const { read } = await networkHelpers.loadFixture(aVault);
    const loans = [
      [17_000, "0.250"],
      [14_000, "1.000"],
    ];
    expect(await read()).to.deep.equal({ doubts: [], loans });
  });

  it("has its part of what a MetaMorpho vault lends for it, too", async () => {
    const { read, addRoute, toV1, lend } = await networkHelpers.loadFixture(aVault);
    await addRoute(toV1);
    await lend("v1", 100_000n * USDC);
    expect((await read()).loans[0]).to.deep.equal([17_000, "0.400"]);
  });

  for (const kind of Object.keys(UNREAD_ROUTES) as UnreadRoute[])
    it(`is in doubt while a route that ${kind} holds money, and keeps its other loans`, async () => {
      const world = await networkHelpers.loadFixture(aVault);
      const { address, empty } = await addUnreadRoute(connection, world, kind);
      await world.lendThroughFirst(world.steth, 100_000n * USDC);

      const { doubts, loans } = await world.read();
      expect(doubts).to.deep.equal([
        `The vault also lends through ${lowerHex(address)}, whose loans cannot be read.`,
      ]);
      expect(loans.map(([, share]) => share)).to.deep.equal(["0.400", "1.000"]);

      await empty();
      expect((await world.read()).doubts).to.deep.equal([]);
    });

  it("has unknown write-offs while a route cannot be read", async () => {
    const world = await networkHelpers.loadFixture(aVault);
    await addUnreadRoute(connection, world, "reverts");

    const pool = lowerHex(world.address);
    const at = await world.pin();
    const read = { pool, found: await requirePool(pool, at), known: [], chain: { rpc } };
    expect((await flagWriteOffs(read, await rpc.head(NEVER), at)).join()).to.contain("could not be read");
  });

  it("is known to assess and to the tripwires, with its collaterals", async () => {
    const { address, steth, link, pin } = await networkHelpers.loadFixture(aVault);
    const { loanToken, collateralToken } = steth.params;
    const tokens = [loanToken, collateralToken, link.params.collateralToken].map(lowerHex);
    const { title, assets: listings } = await requirePool(lowerHex(address), await pin());
    expect([title, listings.map(({ asset }) => asset)]).to.deep.equal(["Morpho Vault V2", tokens]);
    const { assets, liftOf } = await readListings(lowerHex(address), await pin());
    expect(assets.map(({ asset }) => asset)).to.deep.equal(tokens);
    expect(liftOf(tokens[1]!)[0]).to.contain("increaseAbsoluteCap");
  });
});
