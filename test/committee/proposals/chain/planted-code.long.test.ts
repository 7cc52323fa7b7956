// However a pool comes to run or read a stranger's code, the proposal is Strict.
import { expect } from "chai";
import {
  Contract,
  ContractFactory,
  FunctionFragment,
  ZeroHash,
  concat,
  parseEther,
  toBeHex,
  zeroPadBytes,
  zeroPadValue,
} from "ethers";
import { network } from "hardhat";
import { decodeActions } from "../../../../committee/proposals/decode/calls.ts";
import { isUnknown } from "../../../../committee/proposals/effects/unread.ts";
import { scoreProposal } from "../../../../committee/proposals/score.ts";
import { SLOTS } from "../../../../committee/proposals/simulation/watch.ts";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { deployVaultV2 } from "../../../fixtures/adapters/deployVaultV2.ts";
import { readVenusArtifact } from "../../../fixtures/adapters/venusArtifacts.ts";
import { aDaoOver, aDaoOverAave, aDaoOverVenus, act } from "./aDaoWithPool.ts";

const BEACON_SLOT = "0xa3f0ad74e5423aebfd80d3ef4346578335a9a72aeaee59ff6cb3582b35133d50";
const PROXY = "hardhat-deploy/solc_0.8/openzeppelin/proxy/transparent/TransparentUpgradeableProxy";

type World = Pick<Awaited<ReturnType<typeof aDaoOverAave>>, "connection" | "opponent">;

async function deployOfVenus({ opponent }: World, name: string, ...args: unknown[]): Promise<Contract> {
  const { abi, bytecode } = readVenusArtifact("isolated-pools", name);

  return (await new ContractFactory(abi, bytecode, opponent).deploy(...args)) as Contract;
}

/** Young code is Strict anyway. */
async function aStrangersOldCode({ connection, opponent }: World): Promise<string> {
  const code = await connection.ethers.deployContract("ReplayFeed", ["ETH", 8, opponent]);
  await connection.networkHelpers.time.increase(30 * 86_400);
  await connection.networkHelpers.mine(8_000);

  return code.getAddress();
}

describe("A proposal that plants unknown code", function () {
  this.timeout(600_000);

  describe("in Venus's core pool", () => {
    let world: Awaited<ReturnType<typeof aDaoOverVenus>>;
    let strange: string;

    before(async () => {
      world = await aDaoOverVenus("core");
      const { connection, pool, timelock } = world;
      const abi = ["function _setPendingAdmin(address)", "function _acceptAdmin()"];
      const asTimelock = await connection.ethers.getImpersonatedSigner(timelock);

      await connection.networkHelpers.setBalance(timelock, parseEther("1"));
      await new Contract(pool.address, abi, pool.admin).getFunction("_setPendingAdmin")(timelock);
      await new Contract(pool.address, abi, asTimelock).getFunction("_acceptAdmin")();
      strange = await aStrangersOldCode(world);
    });

    it("is Strict with every setter of one address that the decoder does not know", async () => {
      const setters = world.pool.comptroller.interface.fragments
        .filter((one) => FunctionFragment.isFragment(one))
        .filter(
          ({ name, inputs }) => /^_?set/.test(name) && inputs.map(({ type }) => type).join() === "address",
        )
        .map((one) => act(world.pool.address, one.format(), strange));
      const unknown = setters.filter(({ target, data }) => {
        const action = { target: lowerHex(target), calldata: lowerHex(data), value: 0n, signature: null };
        return decodeActions([{ ...action, encoding: "selector", delegatecall: false }]).every(isUnknown);
      });

      expect(unknown.length).to.be.above(2);
      for (const action of unknown)
        expect((await world.review([action])).class, action.data).to.equal("Strict");
    });

    it("is Strict with a facet of the diamond", async () => {
      const { pool, review } = world;
      const { selector } = pool.comptroller.interface.getFunction("seizeAllowed")!;

      const told = await review([
        act(pool.address, "diamondCut((address,uint8,bytes4[])[])", [[strange, 1, [selector]]]),
      ]);

      expect(told.class).to.equal("Strict");
      expect(told.does.join()).to.contain("gives no pool unknown code");
    });

    it("is Strict wherever in its arguments an address could hide", async () => {
      const hiding = [
        ["setLens(address)", toBeHex(2n ** 80n, 20)],
        ["setLens(bytes32)", zeroPadBytes(strange, 32)],
        ["setLens(bytes)", concat([toBeHex(0, 22), strange])],
      ] as const;

      for (const [signature, argument] of hiding)
        expect(
          (await world.review([act(world.pool.address, signature, argument)])).class,
          signature,
        ).to.equal("Strict");
    });

    it("is Strict on any contract, also one that operators vouch for, whether the call reverts or not", async () => {
      const registry = await aStrangersOldCode(world);
      const review = (name: string, settings = {}) =>
        world.review([act(registry, `${name}(address)`, strange)], settings);
      const reverting = await review("addMarket");

      await world.connection.networkHelpers.setCode(registry, "0x00");
      const [idle, vouchedFor] = [
        await review("addMarkets"),
        await review("addVault", { verified: [lowerHex(registry)] }),
      ];
      const ofNumbers = await world.review([
        act(registry, "setTier(address,uint256)", world.pool.address, 1),
      ]);

      expect([reverting.class, idle.class, vouchedFor.class]).to.deep.equal(["Strict", "Strict", "Strict"]);
      expect(ofNumbers.class).to.equal("Elevated");
    });

    it("takes a grant of XVS for a payment, and weighs it against the stock", async () => {
      const { connection, pool, timelock, opponent, review } = world;
      const xvs = await connection.ethers.deployContract("DemoToken", ["XVS", "XVS", 18]);
      const asTimelock = await connection.ethers.getImpersonatedSigner(timelock);
      const comptroller = new Contract(pool.address, ["function _setXVSToken(address)"], asTimelock);
      await comptroller.getFunction("_setXVSToken")(xvs);
      await xvs.mint(pool.address, parseEther("1000000"));

      const grant = (amount: string) =>
        review([act(pool.address, "_grantXVS(address,uint256)", opponent.address, parseEther(amount))]);
      const [small, whole] = [await grant("100"), await grant("1000000")];

      const decoy = act(pool.address, "_grantComp(address,uint256)", opponent.address, 0).data;
      const idle = await aStrangersOldCode(world);
      await connection.networkHelpers.setCode(idle, "0x00");
      const hidden = await review([
        act(
          idle,
          "schedule(address,uint256,bytes,bytes32,bytes32,uint256)",
          pool.address,
          0,
          decoy,
          ZeroHash,
          ZeroHash,
          0,
        ),
        act(pool.address, "_grantXVS(address,uint256)", opponent.address, parseEther("1000000")),
      ]);

      expect(hidden.class).to.equal("Strict");
      expect(hidden.does.join()).to.contain("1,000,000 XVS");
      expect(small.does.join()).to.contain("100 XVS");
      expect(scoreProposal(whole.snapshot).scoreBps).to.be.above(scoreProposal(small.snapshot).scoreBps);
    });

    it("is only Elevated with an unknown function that names the pool's own market", async () => {
      const { pool, weth, review } = world;

      expect((await review([act(pool.address, "setTier(address,uint256)", weth.address, 1)])).class).to.equal(
        "Elevated",
      );
    });
  });

  it("is Strict through the beacon of a market", async () => {
    const world = await aDaoOverVenus("isolated");
    const { ethers, networkHelpers } = world.connection;
    const market = world.pool.markets[0]!.address;
    const running = `0x${(await ethers.provider.getStorage(market, SLOTS.implementation)).slice(26)}`;

    const beacon = await deployOfVenus(
      world,
      "@openzeppelin/contracts/proxy/beacon/UpgradeableBeacon",
      running,
    );
    const proxy = await deployOfVenus(
      world,
      "@openzeppelin/contracts/proxy/beacon/BeaconProxy",
      beacon.target,
      "0x",
    );
    await beacon.getFunction("transferOwnership")(world.timelock);
    await networkHelpers.setCode(market, await ethers.provider.getCode(proxy));
    await networkHelpers.setStorageAt(market, BEACON_SLOT, zeroPadValue(await beacon.getAddress(), 32));
    await networkHelpers.setStorageAt(market, SLOTS.implementation, ZeroHash);

    // It behaves as before, and one immutable differs.
    const strange = await deployOfVenus(world, "contracts/VToken", true, 0, 10n ** 17n);
    await aStrangersOldCode(world);
    const told = await world.review([act(beacon.target, "upgradeTo(address)", strange.target)]);

    expect([told.class, told.snapshot.simulation?.reverts]).to.deep.equal(["Strict", null]);
    expect(told.does.join()).to.contain("nothing shows that the pool does not run or read that contract");
  });

  it("is Strict with an unknown function of Aave's tokens and price sources, even if the call goes through", async () => {
    const world = await aDaoOverAave();
    const { pool, oracle, tokens } = world.aave;
    const strange = await aStrangersOldCode(world);

    for (const target of [
      await pool.getReserveAToken(tokens["LINK"]!),
      await oracle.getSourceOfAsset(tokens["LINK"]!),
    ]) {
      await world.connection.networkHelpers.setCode(target, "0x00");
      const told = await world.review([act(target, "setController(address)", strange)]);

      expect([told.class, told.snapshot.simulation?.reverts]).to.deep.equal(["Strict", null]);
    }
  });

  it("is Strict with a Vault V2's cap for a market whose oracle it does not read yet, or an unknown function of one that it reads", async () => {
    const connection = await network.create();
    const { vault, address, route, steth, capIdData, lend } = await deployVaultV2(connection);
    await lend(steth, 1_000_000n);
    const world = await aDaoOver(connection, address);
    await vault.setCurator(world.timelock);
    const oracle = await aStrangersOldCode(world);

    const raise = (market: typeof steth) => {
      const data = vault.interface.encodeFunctionData("increaseAbsoluteCap", [capIdData(market), 10n ** 12n]);
      return world.review([act(address, "submit(bytes)", data)]);
    };
    const [known, strange] = [
      await raise(steth),
      await raise({ ...steth, params: { ...steth.params, oracle } }),
    ];

    expect([known.class, strange.class]).to.deep.equal(["Elevated", "Strict"]);
    expect(strange.does.join()).to.contain("a market against");

    const idData = capIdData({ ...steth, params: { ...steth.params, oracle } });
    const relative = vault.interface.encodeFunctionData("increaseRelativeCap", [idData, parseEther("1")]);

    for (const action of [
      act(address, "submit(bytes)", relative),
      act(steth.params.oracle, "setMode(uint256)", 2),
      act(route, "setLens(address)", oracle),
    ])
      expect((await world.review([action])).class, action.data).to.equal("Strict");
  });

  it("is Strict behind a price source of Aave that is a proxy", async () => {
    const world = await aDaoOverAave();
    const { ethers, networkHelpers } = world.connection;
    const source = await world.aave.oracle.getSourceOfAsset(world.aave.tokens["WETH"]!);

    // The source keeps its storage, and runs behind a proxy whose admin is the DAO.
    const code = await aStrangersOldCode(world);
    const proxy = await deployOfVenus(world, PROXY, code, world.timelock, "0x");
    await networkHelpers.setCode(code, await ethers.provider.getCode(source));
    await networkHelpers.setCode(source, await ethers.provider.getCode(proxy));
    for (const slot of Object.values(SLOTS))
      await networkHelpers.setStorageAt(source, slot, await ethers.provider.getStorage(proxy, slot));

    const told = await world.review([act(source, "upgradeTo(address)", await aStrangersOldCode(world))]);

    expect([told.class, told.snapshot.simulation?.reverts]).to.deep.equal(["Strict", null]);
  });
});
