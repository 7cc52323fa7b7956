import { expect } from "chai";
import { ZeroHash } from "ethers";
import { network } from "hardhat";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import type { Hex } from "../../../../committee/lib/hex.ts";
import { Freezes } from "../../../../committee/jobs/tripwires/freezes.ts";
import { pin } from "../../../../committee/jobs/tripwires/watcher.ts";
import { deployVaultV2 } from "../../../fixtures/adapters/deployVaultV2.ts";
import { VAULT_TIMELOCK } from "../../../fixtures/adapters/deployMetaMorpho.ts";
import { deployHooksOn, freezeOnly } from "../../../fixtures/adapters/hooks.ts";
import { pushPrice } from "../../pool/aMarketOf.ts";
import { aStore } from "./aScriptedPool.ts";
import { aWatchedPool, aWatcher, NEVER } from "./aWatchedPool.ts";
import type { WatchedPool } from "./aWatchedPool.ts";

const DELAY = 3_600;

type Watching = Awaited<ReturnType<typeof aWatcher>>;

/** A node's memory of a market that is frozen now for the rule that trips. */
async function followFreeze({ watcher, deps, trips }: Watching, guardian: Hex, marketId: string) {
  const freezes = new Freezes(watcher.plan.pool, deps.rpc, aStore());
  freezes.begin(watcher.findings()[0]!, { marketId: lowerHex(marketId), block: await deps.rpc.head(NEVER) });

  return {
    look: async (): Promise<void> => {
      await trips();
      const head = await deps.rpc.head(NEVER);
      await freezes.follow(watcher, guardian, head, pin(head, deps));
    },
    needsOrder: (): boolean => watcher.findings().some((finding) => freezes.answerTo(finding) === null),
  };
}

describe("W6 A freeze on the real Aave that a real timelock lifts", () => {
  let world: WatchedPool;
  before(async () => {
    world = await aWatchedPool();
  });
  afterEach(() => world.reset());

  /** LINK is frozen at 30 % of the pool's price, and falls to 10 % at the named moment. Resolves with whether it is frozen again. */
  async function play(fall: "before the decision" | "in the timelock", isTheDaos: boolean): Promise<boolean> {
    const { connection, aave, dao, guardian, link, deep } = world;
    const timelock = await connection.ethers.deployContract("TimelockController", [DELAY, [dao], [dao], dao]);
    await aave.acl.connect(dao).addRiskAdmin(timelock);
    if (isTheDaos) await guardian.connect(dao).grantRole(ZeroHash, timelock);

    const watching = await aWatcher(world, {
      tripwires: { assets: { [link]: { exchanges: [deep.address] } } },
    });
    await deep.quote(1.2);
    await watching.tripsWithin(1);
    await aave.configurator.connect(dao).setReserveFreeze(link, true);
    const { look, needsOrder } = await followFreeze(
      watching,
      lowerHex(await guardian.getAddress()),
      world.idOf("LINK"),
    );

    const pass = async (...steps: number[]) => {
      for (const seconds of steps) {
        await connection.networkHelpers.time.increase(seconds);
        await look();
      }
    };
    const data = aave.configurator.interface.encodeFunctionData("setReserveFreeze", [link, false]);
    const call = [aave.configurator, 0, data, ZeroHash, ZeroHash] as const;

    if (fall === "before the decision") await deep.quote(0.4);
    await pass(12, 12, 600);
    await timelock.connect(dao).schedule(...call, DELAY);
    await pass(12);
    await deep.quote(0.4);
    await pass(12, 12, DELAY);
    await timelock.connect(dao).execute(...call);
    await pass(12, 12);

    return needsOrder();
  }

  it("stays lifted for a gap that widened before the DAO decided", async () => {
    expect(await play("before the decision", true)).to.equal(false);
  });

  it("is ordered again for a gap that widened while the lifting waited", async () => {
    expect(await play("in the timelock", true)).to.equal(true);
  });

  it("takes no time of decision from a timelock that is not the guardian's admin", async () => {
    expect(await play("before the decision", false)).to.equal(true);
  });
});

describe("W6 A freeze on a Morpho Vault V2 that a stranger ends by executing a raise", () => {
  async function play(submitted: "before the freeze" | "after it"): Promise<boolean> {
    const connection = await network.create();
    const { ethers, networkHelpers } = connection;
    const { vault, address, dao, steth, lend, raiseOf } = await deployVaultV2(connection);
    const subject = { target: address, asset: steth.params.collateralToken, admin: dao.address };
    const { steward, guardian, id, rounds } = await deployHooksOn(connection, subject);
    const adapter = await ethers.deployContract("MorphoVaultV2Adapter", [vault, steward, guardian]);
    await vault.setIsSentinel(adapter, true);
    await guardian.connect(dao).setPolicy(id, freezeOnly(subject, await adapter.getAddress()));
    await lend(steth, 10n ** 11n);

    const raise = raiseOf(steth, 2n * 10n ** 12n);
    if (submitted === "before the freeze") await vault.submit(raise);
    await rounds(70_00, 2);

    const feed = await (await ethers.deployContract("ScriptedAggregator")).getAddress();
    const multicall = await (await ethers.deployContract("Multicall3")).getAddress();
    await pushPrice(connection, feed, 21);
    const tripwires = { assets: { [subject.asset]: { feeds: [feed] } } };
    const watching = await aWatcher({ connection, pool: address, multicall }, { tripwires });
    await watching.tripsWithin(2);
    const { look, needsOrder } = await followFreeze(watching, lowerHex(await guardian.getAddress()), id);

    if (submitted === "after it") await vault.submit(raise);
    await networkHelpers.time.increase(VAULT_TIMELOCK);
    await pushPrice(connection, feed, 21);
    await (await ethers.getSigners())[5]!.sendTransaction({ to: address, data: raise });
    await look();

    expect(watching.watcher.findings()).to.have.length.above(0);
    return needsOrder();
  }

  it("is ordered again if the raise is older than the freeze", async () => {
    expect(await play("before the freeze")).to.equal(true);
  });

  it("stays lifted if the curator submitted the raise during the freeze", async () => {
    expect(await play("after it")).to.equal(false);
  });
});
