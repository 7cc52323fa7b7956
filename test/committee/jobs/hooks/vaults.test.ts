import { expect } from "chai";
import { Wallet } from "ethers";
import { network } from "hardhat";
import { createGasWallet } from "../../../../committee/chain/gas-wallet.ts";
import { turnOf } from "../../../../committee/consensus/transmit.ts";
import { VaultJob } from "../../../../committee/jobs/hooks/vaults/job.ts";
import { createPulse, systemClock } from "../../../../committee/lib/clock.ts";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { silentLogger } from "../../../../committee/lib/logger.ts";
import { createMetrics } from "../../../../committee/lib/metrics.ts";
import type { Block } from "../../../../committee/chain/chain-reader.ts";
import type { Roster } from "../../../../committee/chain/roster.ts";
import { openSqliteStore } from "../../../../committee/store/sqlite.ts";
import { VAULT_TIMELOCK } from "../../../fixtures/adapters/deployMetaMorpho.ts";
import { collateralIdData, deployVaultV2 } from "../../../fixtures/adapters/deployVaultV2.ts";
import { deployHooksOn, freezeOnly } from "../../../fixtures/adapters/hooks.ts";
import { addUnreadRoute } from "../../../fixtures/adapters/unreadRoutes.ts";
import { eventually } from "../../../fixtures/committee/aCommittee.ts";
import { hardhatRpc } from "../../../fixtures/committee/hardhatEndpoint.ts";
import { NEVER } from "../../pool/aLendingPool.ts";
import { aFeeCap } from "../deleverager/aFeeCap.ts";

const connection = await network.create();
const { ethers, provider, networkHelpers } = connection;
const USDC = 10n ** 6n;
const TURN_MS = 12_000;
const MEMBERS = [0, 1, 2];

/** A vault has 100,000 in the market of wstETH, of which 17,000 are borrowed. */
async function aGuardedVault(version: "new" | "MetaMorpho") {
  const world = await deployVaultV2(connection);
  const { steth, v1, dao, usdc } = world;
  const target = version === "MetaMorpho" ? v1.address : world.address;
  const subject = { target, asset: steth.params.collateralToken, admin: dao.address };
  const { steward, guardian, id, rounds } = await deployHooksOn(connection, subject);
  const adapter = await (version === "MetaMorpho"
    ? ethers.deployContract("MetaMorphoVaultAdapter", [target, [steth.id], steward, guardian])
    : ethers.deployContract("MorphoVaultV2Adapter", [target, steward, guardian]));
  await (version === "MetaMorpho" ? v1.vault.setCurator(adapter) : world.vault.setIsSentinel(adapter, true));
  await guardian.connect(dao).setPolicy(id, freezeOnly(subject, await adapter.getAddress()));
  await (version === "MetaMorpho" ? v1.deposit(100_000n * USDC) : world.lend(steth, 100_000n * USDC));
  const borrower = await ethers.provider.getSigner(6);
  await world.borrow(borrower, { market: steth, held: 100n, owed: 17_000n });
  const multicall = lowerHex(await (await ethers.deployContract("Multicall3")).getAddress());
  const roster = {
    configDigest: `0x${"ab".repeat(32)}`,
    roundLength: 10n ** 12n,
    members: MEMBERS.map((index) => ({ index, suspended: false })),
    markets: [{ id: lowerHex(id) }],
  } as unknown as Roster;
  const contracts = { guardian: lowerHex(await guardian.getAddress()), multicall };
  return {
    ...world,
    adapter,
    close: () => rounds(70_00, 2),
    /** With the first withdrawal. */
    freeze: async (): Promise<void> => {
      await rounds(70_00, 2);
      await adapter.withdrawIdle(target, subject.asset);
    },
    repay: (amount: bigint) => world.repay(borrower, steth, amount),
    inVault: () => usdc.balanceOf(target),
    aCommittee: (dryRun = false) => aCommittee(roster, contracts, dryRun),
  };
}

/** Members by rank, on a clock that the test moves. */
async function aCommittee(
  roster: Roster,
  contracts: Record<"guardian" | "multicall", `0x${string}`>,
  dryRun: boolean,
) {
  let now = 0;
  const [rpc, clock] = [
    hardhatRpc(provider, undefined, aFeeCap().tamper),
    { ...systemClock, now: () => now },
  ];
  const byRank = MEMBERS.toSorted((a, b) => turnOf(roster, 0n, a).rank - turnOf(roster, 0n, b).rank);
  const nodes = byRank.map((member) => {
    const wallet = createGasWallet(
      Wallet.createRandom().signingKey,
      31_337,
      rpc,
      openSqliteStore(":memory:"),
    );
    const waits = { clock, heads: createPulse<Block>(), pollMs: 10, stageMs: 10, turnMs: TURN_MS };
    const told = { log: silentLogger, metrics: createMetrics("node") };
    const keeper = new VaultJob({
      ...contracts,
      ...waits,
      ...told,
      rpc,
      wallet,
      member,
      dryRun,
      roster: () => roster,
    });
    return { keeper, wallet };
  });
  for (const { wallet } of nodes) await networkHelpers.setBalance(wallet.address, 10n ** 20n);
  return {
    first: nodes[0]!.keeper,
    head: () => rpc.head(NEVER),
    /** After so long these ranks look, the last first. Resolves with how many transactions each has paid for. */
    look: async (afterMs = 0, ranks = MEMBERS) => {
      now += afterMs;
      for (const rank of ranks.toReversed()) await nodes[rank]!.keeper.look(await rpc.head(NEVER));
      return Promise.all(nodes.map(({ wallet }) => ethers.provider.getTransactionCount(wallet.address)));
    },
  };
}

const aVault = () => aGuardedVault("new");

describe("The keeping of a Morpho vault", () => {
  it("M6 sends nothing before a freeze, and one member withdraws each repayment after it", async () => {
    const { aCommittee: start, freeze, repay, inVault } = await networkHelpers.loadFixture(aVault);
    const { look, first } = await start();
    await repay(1_000n * USDC);
    expect(await look(3 * TURN_MS)).to.deep.equal([0, 0, 0]);
    await freeze();
    expect(await look()).to.deep.equal([0, 0, 0]);
    await repay(5_000n * USDC);
    expect(await look()).to.deep.equal([1, 0, 0]);
    expect(await look(3 * TURN_MS)).to.deep.equal([1, 0, 0]);
    expect(await inVault()).to.equal(89_000n * USDC);
    expect(first.check).to.deep.equal([{ name: "vaults", ok: true }]);
  });

  for (const version of ["new", "MetaMorpho"] as const)
    it(`M1 follows a freeze that has only closed the caps with its withdrawal, on the ${version} vault`, async () => {
      const { aCommittee: start, close, morpho, steth, v1 } = await aGuardedVault(version);
      const readSupplied = async (): Promise<bigint> =>
        (await morpho.market(steth.id)).totalSupplyAssets / USDC;
      await v1.addIdleMarket(10n ** 30n);
      const { look } = await start();

      await close();
      expect(await readSupplied()).to.be.closeTo(100_000n, 10n);

      expect(await look()).to.deep.equal([1, 0, 0]);
      expect(await readSupplied()).to.be.closeTo(17_000n, 10n);
    });

  it("M1 withdraws without a freeze where the curator has set the cap to 0", async () => {
    const { aCommittee: start, vault, steth, inVault } = await networkHelpers.loadFixture(aVault);
    const { look } = await start();

    await vault.decreaseAbsoluteCap(collateralIdData(steth), 0);

    expect(await look()).to.deep.equal([1, 0, 0]);
    expect(await inVault()).to.equal(83_000n * USDC);
  });

  it("M6 the next member steps in after its wait, and none in a dry run", async () => {
    const { aCommittee: start, freeze, repay } = await networkHelpers.loadFixture(aVault);
    await freeze();
    await repay(5_000n * USDC);
    expect(await (await start(true)).look()).to.deep.equal([0, 0, 0]);
    const { look } = await start();
    expect(await look(0, [1, 2])).to.deep.equal([0, 0, 0]);
    expect(await look(TURN_MS, [1, 2])).to.deep.equal([0, 1, 0]);
  });

  it("M6 crumbs wait for an hour, and hold up no real repayment", async () => {
    const { aCommittee: start, freeze, repay } = await networkHelpers.loadFixture(aVault);
    const { look } = await start();
    await freeze();
    await repay(USDC);
    await look();
    expect(await look(3_599_000)).to.deep.equal([0, 0, 0]);
    expect(await look(1_000)).to.deep.equal([1, 0, 0]);
    await repay(USDC);
    await look();
    await repay(100n * USDC);
    expect(await look()).to.deep.equal([2, 0, 0]);
  });

  it("M5 revokes the raises that were submitted before the freeze, and no other", async () => {
    const {
      aCommittee: start,
      vault,
      steth,
      link,
      raiseOf,
      freeze,
    } = await networkHelpers.loadFixture(aVault);
    const raises = [
      raiseOf(steth, 2n * 10n ** 12n),
      raiseOf(steth, 3n * 10n ** 12n),
      raiseOf(link, 10n ** 12n),
    ];
    for (const raise of raises) await vault.submit(raise);
    const { look } = await start();
    expect(await look()).to.deep.equal([0, 0, 0]);
    await freeze();
    raises.push(raiseOf(steth, 10n ** 12n));
    await vault.submit(raises[3]!);
    for (const paid of [1, 2, 2]) expect(await look()).to.deep.equal([paid, 0, 0]);
    const waits = await Promise.all(raises.map(async (raise) => (await vault.executableAt(raise)) > 0n));
    expect(waits).to.deep.equal([false, false, true, true]);
  });

  it("M6 revokes while the withdrawal is over the cap on fees, says so, and withdraws once it fits", async () => {
    const world = await networkHelpers.loadFixture(aVault);
    const raise = world.raiseOf(world.steth, 2n * 10n ** 12n);
    await world.vault.submit(raise);
    await world.freeze();
    await world.repay(5_000n * USDC);
    const { look, first } = await world.aCommittee();

    const lookAt = async (gwei: bigint): Promise<void> => {
      await networkHelpers.setNextBlockBaseFeePerGas(gwei * 10n ** 9n);
      await networkHelpers.mine();
      await look(TURN_MS, [0]);
    };

    await lookAt(700n);
    expect([await world.vault.executableAt(raise), await world.inVault()]).to.deep.equal([
      0n,
      83_000n * USDC,
    ]);
    expect(first.check[0]?.advice).to.contain("withdrawIdle").and.contain("--rpc.txfeecap");

    await lookAt(20n);
    expect([await world.inVault(), first.check[0]?.ok]).to.deep.equal([88_000n * USDC, true]);
  });

  it("M6 reports a raise that has been executable for a day, before any freeze", async () => {
    const { aCommittee: start, vault, address, steth, raiseOf } = await networkHelpers.loadFixture(aVault);
    const { look, first } = await start();
    const raise = raiseOf(steth, 2n * 10n ** 12n);
    await vault.submit(raise);

    const checkAfter = async (seconds: number) => {
      await networkHelpers.time.increase(seconds);
      await look();
      return first.check[0]!;
    };

    expect((await checkAfter(VAULT_TIMELOCK + 3_600)).ok).to.equal(true);
    expect((await checkAfter(86_400)).advice)
      .to.contain("Anybody could undo a freeze")
      .and.contain(raise);

    await (await ethers.provider.getSigner(5)).sendTransaction({ to: address, data: raise });
    expect((await checkAfter(600)).ok).to.equal(true);
  });

  it("M6 looks by itself at new blocks", async () => {
    const { aCommittee: start, freeze, repay, inVault } = await networkHelpers.loadFixture(aVault);
    const { first, head } = await start();
    await freeze();
    first.onHead(await head());
    await eventually("the vault is known", () => first.check.length > 0);
    await repay(5_000n * USDC);
    first.onHead(await head());
    await eventually("it is withdrawn", async () => (await inVault()) === 88_000n * USDC).finally(() =>
      first.close(),
    );
  });

  it("M6 pays nothing and says so once the adapter has lost its role", async () => {
    const { aCommittee: start, vault, adapter, freeze, repay } = await networkHelpers.loadFixture(aVault);
    const { look, first } = await start();
    await freeze();
    await repay(5_000n * USDC);
    await vault.setIsSentinel(adapter, false);
    expect(await look()).to.deep.equal([0, 0, 0]);
    expect(first.check[0]?.advice).to.contain("check the adapter's role");
  });

  it("M6 says that a MetaMorpho vault's money can still be borrowed, and moves it once there is an idle market", async () => {
    const { aCommittee: start, v1, freeze } = await aGuardedVault("MetaMorpho");
    const { look, first } = await start();
    await freeze();
    expect(await look()).to.deep.equal([0, 0, 0]);
    expect(first.check[0]?.advice).to.contain("can still be borrowed");
    await v1.addIdleMarket(10n ** 30n);
    expect(await look()).to.deep.equal([1, 0, 0]);
    expect(first.check[0]?.ok).to.equal(true);
  });

  it("M6 names the routes that a freeze leaves unprotected", async () => {
    const world = await aGuardedVault("new");
    const ofFirstKind = await world.lendThroughFirst(world.steth, 50_000n * USDC);
    const unread = await addUnreadRoute(connection, world, "is of an unknown kind");
    const { look, first } = await world.aCommittee();

    await world.freeze();
    await look();

    const isNamed = (route: string) => first.check[0]?.advice?.includes(`${lowerHex(route)} is unprotected`);
    expect([unread.address, ofFirstKind].map(isNamed)).to.deep.equal([true, false]);
  });
});
