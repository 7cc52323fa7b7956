import { expect } from "chai";
import { AbiCoder } from "ethers";
import { network } from "hardhat";
import type { NetworkConnection } from "hardhat/types/network";
import { lowerHex } from "../../../../committee/lib/hex.ts";
import { surveyAave } from "../../../../committee/pool/aave/loans.ts";
import { createBookReader } from "../../../../committee/pool/bookkeeper.ts";
import { hardhatRpc } from "../../../fixtures/committee/hardhatEndpoint.ts";
import { MULTICALL, deployCore } from "../../../fixtures/deployCore.ts";
import { NEVER, aBorrowerStore } from "../../pool/aLendingPool.ts";
import { simulated } from "./aSimulatedMarket.ts";
import { call } from "../aProposal.ts";

describe("What a proposal changes in Aave's Core market", function () {
  this.timeout(900_000);
  let connection: NetworkConnection;
  let core: Awaited<ReturnType<typeof deployCore>>;
  before(async () => {
    connection = await network.create();
    core = await deployCore(connection, { loans: 40 });
  });

  async function book() {
    const [rpc, pool] = [hardhatRpc(connection.provider), lowerHex(await core.aave.pool.getAddress())];
    const source = { rpc, pool, store: aBorrowerStore(), fromBlock: 0n, onProgress: () => undefined };
    const block = await rpc.head(NEVER);
    const at = { reader: rpc, multicall: MULTICALL, blockHash: block.hash, signal: NEVER };
    return createBookReader({ ...source, survey: (pinned) => surveyAave(pool, pinned) }).read(block, at);
  }

  /** The loans that the simulation calls liquidatable, and those that Aave does once the calls are made. */
  async function compare(): Promise<readonly [said: number | undefined, real: number]> {
    const { aave } = core;
    const [[admin], to] = [await connection.ethers.getSigners(), await aave.configurator.getAddress()];
    const calls = [
      call(
        "configureReserveAsCollateral(address,uint256,uint256,uint256)",
        aave.tokens["WETH"],
        40_00,
        50_00,
        105_00,
      ),
      call("setEModeCategory(uint8,uint16,uint16,uint16,string)", 1, 80_00, 85_00, 101_00, "Ether"),
    ];
    const borrowers = [...(await book()).accounts.keys()];
    const due = async () => {
      const accounts = await Promise.all(borrowers.map((who) => aave.pool.getUserAccountData(who)));
      return accounts.filter(({ healthFactor }) => healthFactor < 10n ** 18n).length;
    };
    const { simulation } = await simulated(
      connection,
      calls.map((data) => [to, data]),
      { book },
    );
    const [before, snapshot] = [await due(), await connection.networkHelpers.takeSnapshot()];
    for (const data of calls) await admin!.sendTransaction({ to, data });
    const real = (await due()) - before;
    await snapshot.restore();
    return [simulation.loans?.[0]?.dueLoans, real];
  }

  it("has the loans that Aave finds liquidatable afterwards, at 128 reserves", async () => {
    const [{ aave }, { ethers }] = [core, connection];
    const weth = aave.tokens["WETH"]!;
    const slot = BigInt(ethers.id("eip1967.proxy.implementation")) - 1n;
    const behind = async (proxy: string) => `0x${(await ethers.provider.getStorage(proxy, slot)).slice(-40)}`;
    const like = {
      aTokenImpl: await behind(await aave.pool.getReserveAToken(weth)),
      variableDebtTokenImpl: await behind(await aave.pool.getReserveVariableDebtToken(weth)),
      aTokenName: "a",
      aTokenSymbol: "a",
      variableDebtTokenName: "v",
      variableDebtTokenSymbol: "v",
      params: "0x",
      interestRateData: AbiCoder.defaultAbiCoder().encode(
        Array<string>(4).fill("uint32"),
        [9000, 0, 270, 8000],
      ),
    };
    while ((await aave.pool.getReservesCount()) < 128n) {
      const underlyingAsset = await (await ethers.deployContract("DemoToken", ["T", "T", 18])).getAddress();
      await aave.oracle.setAssetSources([underlyingAsset], [aave.feeds["WETH"]!]);
      await aave.configurator.initReserves([{ ...like, underlyingAsset }]);
    }
    const [said, real] = await compare();
    expect(said).to.equal(real).and.be.above(1);
  });
});
