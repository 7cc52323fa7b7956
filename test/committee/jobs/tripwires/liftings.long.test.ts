// Who lifts a freeze, and what a node can prove about it. test/protocols holds every protocol to the same rule.
import MultiSend from "@safe-global/safe-smart-account/build/artifacts/contracts/libraries/MultiSend.sol/MultiSend.json" with { type: "json" };
import { expect } from "chai";
import {
  AbiCoder,
  ContractFactory,
  ZeroAddress,
  ZeroHash,
  concat,
  dataLength,
  id,
  solidityPacked,
  zeroPadValue,
} from "ethers";
import { ChainError } from "../../../../committee/chain/errors.ts";
import { deployExistingDao } from "../../../fixtures/anExistingDao.ts";
import type { DaoKind } from "../../../fixtures/anExistingDao.ts";
import type { Tamper } from "../../../fixtures/committee/hardhatEndpoint.ts";
import { RUNG } from "../../../fixtures/deployHooks.ts";
import { deploySafe } from "../../../fixtures/deploySafe.ts";
import { addTimelock, startNode } from "../../../protocols/incidents.ts";
import type { Execute } from "../../../protocols/incidents.ts";
import { encodeLines, readAlertsLifting, sendLines } from "../../../protocols/owner.ts";
import { openRow } from "../../../protocols/suite.ts";
import type { WorldOf } from "../../../protocols/suite.ts";

const GOVERNORS: readonly DaoKind[] = [
  { version: "5", clock: "seconds" },
  { version: "compound", clock: "blocks" },
  { version: "venus", clock: "blocks" },
];

/** A market of Compound v3 that is frozen, because its first collateral trades at 30 % of the pool's price. */
async function aFreeze(tamper?: Tamper) {
  const guarded = await openRow("comet");
  const node = await startNode(guarded, tamper);
  const [call] = await encodeLines(guarded, 0, await readAlertsLifting(guarded, 0));
  await node.setMarket(0, 0.3);
  expect(await guarded.readRung()).to.equal(RUNG.freeze);

  async function isFrozenAfter(lift: Execute): Promise<boolean> {
    await lift();
    expect(await guarded.readRung()).to.equal(RUNG.none);

    await node.react();
    return (await guarded.readRung()) === RUNG.freeze || node.refused.size > 0;
  }

  return { ...guarded, guarded, node, call: call!, isFrozenAfter };
}

describe("A lifted freeze", () => {
  for (const kind of ["OpenZeppelin", "Compound"] as const)
    for (const isWiderAfter of [false, true])
      it(`W6 ${isWiderAfter ? "comes back if the gap widened after" : "stays lifted if the gap widened before"} ${kind}'s timelock queued the call`, async () => {
        const { guarded, node, isFrozenAfter } = await aFreeze();
        const vote = await addTimelock(guarded, kind);

        if (!isWiderAfter) await node.setMarket(0, 0.1);
        const lift = await vote(0);
        await node.setMarket(0, 0.1);

        expect(await isFrozenAfter(lift)).to.equal(isWiderAfter);
      });

  for (const kind of GOVERNORS)
    for (const isGapNew of [false, true])
      it(`W6 ${isGapNew ? "comes back if the gap appeared between vote and queueing" : "stays lifted if the voters saw the gap"}, on the governor ${kind.version}`, async () => {
        const { connection, pool, node, call, isFrozenAfter } = await aFreeze();
        const dao = await deployExistingDao(connection, kind);
        await pool.handOver!(await dao.timelock.getAddress());
        await node.setMarket(0, isGapNew ? 1 : 0.3);

        const proposal = await dao.propose([{ target: call.to, data: call.data }]);
        await dao.untilVote(proposal);
        await dao.vote(proposal, dao.whale);
        await dao.untilDecided(proposal);
        await node.setMarket(0, 0.3);
        await dao.queue(proposal);
        await dao.untilReady(proposal);

        expect(await isFrozenAfter(() => dao.execute(proposal))).to.equal(isGapNew);
      });

  it("W6 stays lifted if the owner sent the call itself, although the node sees that 30 blocks late", async () => {
    const { connection, pool, call, isFrozenAfter } = await aFreeze();
    const lift = async (): Promise<void> => {
      await pool.owner.sendTransaction(call);
      for (let block = 0; block < 30; block++) await connection.networkHelpers.mine();
    };

    expect(await isFrozenAfter(lift)).to.equal(false);
  });

  it("W6 comes back once if a contract of an unknown kind lifts it, whatever a stranger's timelock says", async () => {
    const { connection, pool, call, isFrozenAfter } = await aFreeze();
    const { ethers } = connection;
    const stranger = await ethers.provider.getSigner();
    const executor = await ethers.deployContract("Multicall3");
    const timelock = await ethers.deployContract("TimelockController", [0, [stranger], [stranger], stranger]);
    await pool.handOver!(await executor.getAddress());

    const release = await executor.aggregate3.populateTransaction([
      { target: call.to, allowFailure: false, callData: call.data },
    ]);
    const harmless = pool.governed[0]!.interface.encodeFunctionData("governor");
    const batch: Parameters<typeof timelock.executeBatch> = [
      [release.to, call.to],
      [0, 0],
      [release.data, harmless],
      ZeroHash,
      ZeroHash,
    ];
    await timelock.getFunction("scheduleBatch" as string)(...batch, 0);

    expect(await isFrozenAfter(() => timelock.executeBatch(...batch))).to.equal(true);
    expect(await isFrozenAfter(() => stranger.sendTransaction(release))).to.equal(false);
  });

  for (const isRelayed of [false, true])
    it(`W6 ${isRelayed ? "comes back if a stranger" : "stays lifted if an owner"} sends a Safe's signed batch`, async () => {
      const { connection, pool, call, isFrozenAfter } = await aFreeze();
      const stranger = await connection.ethers.provider.getSigner(10);
      const { safe } = await deploySafe(connection, pool.owner);
      const batcher = await new ContractFactory(MultiSend.abi, MultiSend.bytecode, stranger).deploy();
      await pool.handOver!(await safe.getAddress());

      const packed = solidityPacked(
        ["uint8", "address", "uint256", "uint256", "bytes"],
        [0, call.to, 0, dataLength(call.data), call.data],
      );
      const terms = [
        batcher,
        0,
        batcher.interface.encodeFunctionData("multiSend", [packed]),
        1,
        0,
        0,
        0,
        ZeroAddress,
        ZeroAddress,
      ] as const;
      await safe.connect(pool.owner).approveHash(await safe.getTransactionHash(...terms, 0));

      const approval = concat([zeroPadValue(pool.owner.address, 32), ZeroHash, "0x01"]);
      const lift = () => safe.connect(isRelayed ? stranger : pool.owner).execTransaction(...terms, approval);
      expect(await isFrozenAfter(lift)).to.equal(isRelayed);
    });

  for (const name of ["cometNext", "metaMorpho"] as const)
    it(`W6 stays lifted on ${name} beside a stranger's broken and backdated logs, and after one failed request`, async () => {
      const guarded = await openRow(name);
      const { target, subject } = guarded.markets[0]!;
      const topics = [
        id("ExecuteTransaction(bytes32,address,uint256,string,bytes,uint256)"),
        ZeroHash,
        zeroPadValue(target, 32),
      ];
      const backdated = AbiCoder.defaultAbiCoder().encode(
        ["uint256", "string", "bytes", "uint256"],
        [0, "", subject, 1],
      );
      let searches = 0;

      const node = await startNode(guarded, (method, [query]) => {
        if (method !== "eth_getLogs" || "address" in (query as object)) return undefined;
        if (++searches === 1) throw new ChainError("RPC_REFUSED", "Try again.");

        return ["0x", backdated].map((data) => ({
          address: guarded.multicall,
          topics,
          data,
          blockNumber: "0x1",
          logIndex: "0x0",
          transactionHash: ZeroHash,
          blockHash: ZeroHash,
        }));
      });
      await node.setMarket(0, 0.3);
      await sendLines(guarded, 0, await readAlertsLifting(guarded, 0));
      await node.react();

      expect([await guarded.readRung(), node.refused.size, searches]).to.deep.equal([RUNG.none, 0, 2]);
    });

  it("W6 comes back on MetaMorpho if somebody accepts a new market that was submitted before the gap", async () => {
    const guarded = await openRow("metaMorpho");
    const { morpho, vault, link, steth } = guarded.pool.world as WorldOf<"metaMorpho">;
    const market = { ...link.params, lltv: steth.params.lltv };
    await morpho.createMarket(market);
    await vault.submitCap(market, 10n ** 12n);

    const node = await startNode(guarded);
    await node.look(2 * 86_400);
    await node.setMarket(1, 0.3);
    await vault.acceptCap(market);
    await node.react();

    expect(await guarded.readRung(1)).to.equal(RUNG.freeze);
  });

  it("W6 comes back on MetaMorpho if deposits reopen after the submitted cap was revoked", async () => {
    const guarded = await openRow("metaMorpho");
    const { vault, link, steth } = guarded.pool.world as WorldOf<"metaMorpho">;
    const node = await startNode(guarded);
    await node.setMarket(1, 0.3);

    for (const act of [
      () => vault.submitCap(link.params, 1),
      () => vault.revokePendingCap(link.id),
      () => vault.setSupplyQueue([steth.id]),
    ]) {
      await act();
      await node.react();
    }

    expect(await guarded.readRung(1)).to.equal(RUNG.freeze);
  });

  it("W6 comes back on a Vault V2 if a contract of an unknown kind has submitted the raise", async () => {
    const guarded = await openRow("vaultV2");
    const { vault, dao, link, raiseOf } = guarded.pool.world as WorldOf<"vaultV2">;
    const curator = await guarded.connection.ethers.deployContract("Multicall3");
    const data = raiseOf(link, 10n ** 12n);
    await vault.setCurator(curator);

    const node = await startNode(guarded);
    await node.setMarket(1, 0.3);
    await curator.aggregate3([
      { target: vault, allowFailure: false, callData: vault.interface.encodeFunctionData("submit", [data]) },
    ]);
    await node.look(2 * 86_400);
    await dao.sendTransaction({ to: vault, data });
    await node.react();

    expect(await guarded.readRung(1)).to.equal(RUNG.freeze);
  });

  it("W6 takes the pool's upgrade during a second freeze for no lifting", async () => {
    const { connection, guarded, pool, node, isFrozenAfter } = await aFreeze();
    const { configurator, upgrade } = pool.world as WorldOf<"comet">;
    const lift = await (await addTimelock(guarded, "OpenZeppelin"))(0);
    await node.look(8 * 86_400);
    await node.setMarket(0, 0.1);
    expect(await isFrozenAfter(lift)).to.equal(true);

    await configurator.setFactory(
      pool.address,
      await connection.ethers.deployContract("CometNextFactoryDouble"),
    );
    await upgrade();
    expect(await guarded.readRung()).to.equal(RUNG.borrowOff);
    await node.react();

    expect(await guarded.readRung()).to.equal(RUNG.freeze);
  });

  it("W6 comes back once if the endpoint refuses the logs", async () => {
    const { pool, call, isFrozenAfter } = await aFreeze((method) => {
      if (method === "eth_getLogs") throw new ChainError("RPC_REFUSED", "This plan has no logs.");
    });
    const lift = () => pool.owner.sendTransaction(call);

    expect([await isFrozenAfter(lift), await isFrozenAfter(lift)]).to.deep.equal([true, false]);
  });

  for (const awaySeconds of [60, 3_600])
    it(`W6 ${awaySeconds > 60 ? "comes back" : "stays lifted"} if the node was down for ${awaySeconds} seconds around the decision`, async () => {
      const { connection, guarded, node, isFrozenAfter } = await aFreeze();
      const lift = await (await addTimelock(guarded, "OpenZeppelin"))(0);

      await connection.networkHelpers.time.increase(awaySeconds);
      await node.restart();
      await node.react();

      expect(await isFrozenAfter(lift)).to.equal(awaySeconds > 60);
    });

  it("W6 comes back for an unbacked mint after the decision, although that rule has long stopped tripping", async () => {
    const { connection, guarded, pool, node, isFrozenAfter } = await aFreeze();
    const vote = await addTimelock(guarded, "Compound");
    const token = await connection.ethers.getContractAt("DemoToken", pool.collaterals[0].asset);
    await token.mint(pool.owner, 10n ** 8n);

    await node.setMarket(0, 1);
    const lift = await vote(0);
    const liftAgain = await vote(0);
    await token.mint(pool.owner, 10n ** 14n);
    await node.react();
    await node.look(8 * 86_400);

    expect(await isFrozenAfter(lift)).to.equal(true);
    expect(await isFrozenAfter(liftAgain)).to.equal(true);
    expect(await isFrozenAfter(await vote(0))).to.equal(false);
  });
});
