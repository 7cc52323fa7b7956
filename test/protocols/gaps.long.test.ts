import { expect } from "chai";
import { VAULT_TIMELOCK } from "../fixtures/adapters/deployMetaMorpho.ts";
import { RUNG } from "../fixtures/deployHooks.ts";
import { KEPT_BLOCKS, addTimelock, forgetOldState, startNode } from "./incidents.ts";
import { encodeLines, prepareLines, readAlertsLifting, sendLines } from "./owner.ts";
import { succeeds } from "./row.ts";
import { describeRows } from "./suite.ts";
import type { WorldOf } from "./suite.ts";

describeRows("Only a decision about that asset, made after its gap appeared, accepts a gap", (open, name) => {
  it("W6 lends nothing against an asset that fell while another's lifting waited, until its own is decided", async () => {
    const guarded = await open();
    const [, second] = guarded.pool.collaterals;
    const holder = await guarded.connection.ethers.provider.getSigner(10);
    await second.supply(holder, 80_000);
    const vote = await addTimelock(guarded, "Compound");
    const node = await startNode(guarded);

    await node.setMarket(0, 0.3);
    await node.setMarket(0, 1);
    const liftFirst = await vote(0);
    await node.setMarket(1, 0.3);
    await liftFirst();
    await node.react();

    expect(await succeeds(second.borrow(holder, 55_000)), "collateral worth 24,000 borrows 55,000").to.equal(
      false,
    );
    expect(await guarded.readRung(1)).to.equal(RUNG.freeze);

    await (
      await vote(1)
    )();
    await node.react();

    expect([await guarded.readRung(1), ...node.refused]).to.deep.equal([RUNG.none]);
  });

  it("W6 accepts no gap by a later vote about another asset", async () => {
    const guarded = await open();

    // No node sees this earlier freeze of the second asset.
    await guarded.order(RUNG.freeze, 1);
    await sendLines(guarded, 1, await readAlertsLifting(guarded, 1));
    await guarded.connection.networkHelpers.time.increase(8 * 86_400);

    const vote = await addTimelock(guarded, "OpenZeppelin");
    const node = await startNode(guarded);

    await node.setMarket(0, 0.3);
    await node.setMarket(1, 0.3);
    const liftFirst = await vote(0);
    await liftFirst();
    await node.react();

    expect(await guarded.readRung(1)).to.equal(RUNG.freeze);
  });

  it("W6 accepts a gap that appeared during a freeze by hand only by the owner's second lifting", async () => {
    const guarded = await open();
    const node = await startNode(guarded);
    await guarded.order(RUNG.freeze);
    await node.look(8 * 86_400);
    await node.setMarket(0, 0.3);

    // Nodes cannot know when the owners of a Safe agreed on these calls.
    for (const rung of [RUNG.freeze, RUNG.none]) {
      const lift = await prepareLines(guarded, 0, await readAlertsLifting(guarded, 0));
      await node.react();
      await succeeds(lift());
      await node.react();

      expect([await guarded.readRung(), ...node.refused]).to.deep.equal([rung]);
    }
  });

  if (name !== "metaMorpho" && name !== "vaultV2")
    it("W6 dates a tripwire's freeze by its own order, and not by one that was lifted before", async () => {
      const guarded = await open();
      const lift = async () => sendLines(guarded, 0, await readAlertsLifting(guarded, 0));
      await guarded.order(RUNG.freeze);
      await lift();
      await guarded.connection.networkHelpers.time.increase(8 * 86_400);

      const node = await startNode(guarded);
      await node.setMarket(0, 0.3);
      await lift();
      await node.react();

      expect([await guarded.readRung(), ...node.refused]).to.deep.equal([RUNG.none]);
    });

  if (name === "vaultV2")
    it("W6 stays lifted whichever of the curator's raises a stranger executes first", async () => {
      const guarded = await open();
      const { vault } = guarded.pool.world as WorldOf<"vaultV2">;
      const stranger = await guarded.connection.ethers.provider.getSigner(10);
      const node = await startNode(guarded);
      await node.setMarket(0, 0.3);

      const calls = await encodeLines(guarded, 0, await readAlertsLifting(guarded, 0));
      for (const { data } of calls) await vault.submit(data);
      await node.look(VAULT_TIMELOCK);

      for (const call of calls.toReversed()) {
        await stranger.sendTransaction(call);
        await node.react();

        expect([await guarded.readRung(), ...node.refused]).to.deep.equal([RUNG.none]);
      }
    });

  if (name === "vaultV2")
    it("W6 freezes again once the curator revokes the collateral's raise, although its route has opened", async () => {
      const guarded = await open();
      const { vault } = guarded.pool.world as WorldOf<"vaultV2">;
      const node = await startNode(guarded);
      await node.setMarket(0, 0.3);

      const [ofCollateral, ofRoute] = await encodeLines(guarded, 0, await readAlertsLifting(guarded, 0));
      for (const { data } of [ofCollateral!, ofRoute!]) await vault.submit(data);
      await node.look(VAULT_TIMELOCK);
      await guarded.pool.owner.sendTransaction(ofRoute!);
      await node.react();

      await vault.revoke(ofCollateral!.data);
      await node.react();
      expect(await guarded.readRung()).to.equal(RUNG.freeze);
    });

  if (name === "vaultV2")
    it("W6 accepts a raise that ends the freeze, although its cap is lowered in the same block", async () => {
      const guarded = await open();
      const { vault } = guarded.pool.world as WorldOf<"vaultV2">;
      const { provider } = guarded.connection;
      const node = await startNode(guarded);
      await node.setMarket(0, 0.3);

      const [ofCollateral] = await encodeLines(guarded, 0, await readAlertsLifting(guarded, 0));
      const [idData, cap] = vault.interface.decodeFunctionData("increaseAbsoluteCap", ofCollateral!.data);
      await vault.submit(ofCollateral!.data);
      await node.look(VAULT_TIMELOCK);

      await provider.request({ method: "evm_setAutomine", params: [false] });
      await guarded.pool.owner.sendTransaction({ ...ofCollateral!, gasLimit: 200_000 });
      await vault.decreaseAbsoluteCap(idData as string, (cap as bigint) - 1n, { gasLimit: 200_000 });
      await provider.request({ method: "evm_mine" });
      await provider.request({ method: "evm_setAutomine", params: [true] });
      await node.react();

      expect([await guarded.readRung(), ...node.refused]).to.deep.equal([RUNG.none]);
    });

  for (const outcome of name === "vaultV2" ? ["executed", "revoked"] : [])
    it(`W6 knows that a raise was ${outcome}, although the same raise was executed before the freeze`, async () => {
      const guarded = await open();
      const { vault } = guarded.pool.world as WorldOf<"vaultV2">;
      await guarded.order(RUNG.freeze);
      await sendLines(guarded, 0, await readAlertsLifting(guarded, 0));
      await guarded.connection.networkHelpers.time.increase(8 * 86_400);

      const node = await startNode(guarded);
      await node.setMarket(0, 0.3);
      const [ofCollateral, ofRoute] = await encodeLines(guarded, 0, await readAlertsLifting(guarded, 0));
      for (const { data } of [ofCollateral!, ofRoute!]) await vault.submit(data);
      await node.look(VAULT_TIMELOCK);
      await guarded.pool.owner.sendTransaction(ofRoute!);
      await node.react();

      // The node does not look before the cap is lowered again.
      if (outcome === "executed") {
        const [idData, cap] = vault.interface.decodeFunctionData("increaseAbsoluteCap", ofCollateral!.data);
        await guarded.pool.owner.sendTransaction(ofCollateral!);
        await vault.decreaseAbsoluteCap(idData as string, (cap as bigint) - 1n);
      } else await vault.revoke(ofCollateral!.data);

      await node.restart();
      await node.react();
      expect([await guarded.readRung(), ...node.refused]).to.deep.equal([
        outcome === "executed" ? RUNG.none : RUNG.freeze,
      ]);
    });

  if (name !== "metaMorpho" && name !== "vaultV2")
    it("W6 accepts a lifting on an endpoint without old state, although a user came just after the freeze", async () => {
      const guarded = await open();
      const { ethers, networkHelpers } = guarded.connection;
      const [, second] = guarded.pool.collaterals;
      const holder = await ethers.provider.getSigner(10);
      await second.supply(holder, 80_000);
      await second.borrow(holder, 1_000);

      const node = await startNode(guarded, forgetOldState(guarded));
      await guarded.order(RUNG.freeze);
      await networkHelpers.mine(2);
      await second.repay(holder, 500);
      await node.setMarket(0, 0.3);

      await networkHelpers.mine(2 * KEPT_BLOCKS);
      await node.react();
      await sendLines(guarded, 0, await readAlertsLifting(guarded, 0));
      await node.react();

      // The tutorial's reader does not name the events of its switches, so any event of the pool may be one.
      const rung = name === "basic" ? RUNG.freeze : RUNG.none;
      expect([await guarded.readRung(), ...node.refused]).to.deep.equal([rung]);
    });

  for (const danger of name === "metaMorpho" ? ["gap", "jump of the supply"] : [])
    it(`W6 freezes again for a ${danger} once the cap is revoked, although deposits have opened`, async () => {
      const guarded = await open();
      const { vault, link, steth } = guarded.pool.world as WorldOf<"metaMorpho">;
      await steth.token.mint(guarded.pool.owner, 10n ** 24n);
      const node = await startNode(guarded);
      await node.look(4_000);
      await node.look(4_000);

      await (danger === "gap" ? node.setMarket(0, 0.3) : steth.token.mint(guarded.pool.owner, 10n ** 27n));
      await node.react();
      expect(await guarded.readRung()).to.equal(RUNG.freeze);

      await vault.submitCap(steth.params, 10n ** 12n);
      await vault.setSupplyQueue([link.id]);
      await node.react();
      await node.look(7_200);
      expect(await guarded.readRung()).to.equal(RUNG.none);

      await vault.revokePendingCap(steth.id);
      await node.react();
      expect(await guarded.readRung()).to.equal(RUNG.freeze);
    });

  if (name === "metaMorpho")
    it("W6 freezes again once the lifting is revoked, although an older raise has taken effect meanwhile", async () => {
      const guarded = await open();
      const { vault, morpho, link, steth } = guarded.pool.world as WorldOf<"metaMorpho">;
      const unlisted = { ...steth.params, oracle: link.params.oracle };
      await morpho.createMarket(unlisted);
      await vault.submitCap(unlisted, 10n ** 12n);
      const node = await startNode(guarded);
      await node.look(VAULT_TIMELOCK);
      await node.setMarket(0, 0.3);

      await vault.submitCap(steth.params, 10n ** 12n);
      await vault.setSupplyQueue([link.id]);
      await node.react();
      await vault.acceptCap(unlisted);
      await node.react();
      expect(await guarded.readRung()).to.equal(RUNG.none);

      await vault.revokePendingCap(steth.id);
      await node.react();
      expect(await guarded.readRung()).to.equal(RUNG.freeze);
    });

  if (name === "vaultV2")
    it("W6 does not take a waiting raise for a revoked one while the endpoint gives no logs", async () => {
      const guarded = await open();
      const { vault } = guarded.pool.world as WorldOf<"vaultV2">;
      let isDown = false;
      const node = await startNode(guarded, (method) =>
        isDown && method === "eth_getLogs" ? Promise.reject(new Error("Try again.")) : undefined,
      );
      await node.setMarket(0, 0.3);
      const [ofCollateral, ofRoute] = await encodeLines(guarded, 0, await readAlertsLifting(guarded, 0));
      for (const { data } of [ofCollateral!, ofRoute!]) await vault.submit(data);
      await node.look(VAULT_TIMELOCK);
      await guarded.pool.owner.sendTransaction(ofRoute!);
      await node.react();

      isDown = true;
      await node.restart();
      await node.look(12);
      isDown = false;
      await node.react();

      expect([await guarded.readRung(), ...node.refused]).to.deep.equal([RUNG.none]);
    });

  if (name === "comet")
    it("W6 accepts no gap under another admin's pause, although the guardian had frozen that asset before", async () => {
      const guarded = await open();
      const { ethers, networkHelpers } = guarded.connection;
      const [, second] = guarded.pool.collaterals;
      const holder = await ethers.provider.getSigner(10);
      await second.supply(holder, 80_000);
      await guarded.order(RUNG.freeze, 1);
      await sendLines(guarded, 1, await readAlertsLifting(guarded, 1));
      await networkHelpers.time.increase(600);
      const market = await ethers.getContractAt("CometNextDouble", guarded.pool.address, guarded.pool.owner);
      await market.pause(true, true, true, false, false);

      const queueLifting = await addTimelock(guarded, "OpenZeppelin");
      const node = await startNode(guarded);
      await node.setMarket(1, 0.3);
      const execute = await queueLifting(0);
      await execute();
      await node.react();

      expect(await succeeds(second.borrow(holder, 55_000))).to.equal(false);
    });

  if (["compoundV2", "venusCore", "venusIsolated"].includes(name))
    it("W6 restores a freeze by hand that a routine call has undone", async () => {
      const guarded = await open();
      const node = await startNode(guarded);
      await guarded.order(RUNG.freeze);
      await node.look(70);

      // By then the order is too old to be found again.
      await guarded.connection.networkHelpers.mine(400);
      await node.look(70);
      await sendLines(guarded, 0, (await readAlertsLifting(guarded, 0)).slice(1));
      await node.look(70);

      expect(await guarded.readRung()).to.equal(RUNG.freeze);
    });

  it("W6 freezes again where the lifting is older than the gap, even with the budget's last order", async () => {
    const guarded = await open();
    const vote = await addTimelock(guarded, "OpenZeppelin");
    const node = await startNode(guarded);

    await guarded.order(RUNG.freeze);

    // There the submission ends the freeze, so the gap is a new incident, for which the last order is kept.
    if (name === "metaMorpho") await node.look(8 * 86_400);

    const lift = await vote(0);
    await node.setMarket(0, 0.3);
    await succeeds(lift());
    await node.react();

    expect(await guarded.readRung()).to.equal(RUNG.freeze);
  });
});
