import { expect } from "chai";
import { SigningKey, ZeroAddress, computeAddress, id, parseEther, zeroPadValue } from "ethers";
import { ChainError } from "../../committee/chain/errors.ts";
import { createGasWallet } from "../../committee/chain/gas-wallet.ts";
import { sendAndWait } from "../../committee/chain/send.ts";
import { callHooks } from "../../committee/jobs/hooks/call-hooks.ts";
import type { HookDeps } from "../../committee/jobs/hooks/due.ts";
import { createPulse, systemClock } from "../../committee/lib/clock.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import type { Block } from "../../committee/chain/chain-reader.ts";
import { ProtectionKeeper } from "../../committee/jobs/deleverager/keeper.ts";
import { openSqliteStore } from "../../committee/store/sqlite.ts";
import { KEEPER, aKeeper, deploySelling } from "../committee/jobs/deleverager/aKeeper.ts";
import type { Selling } from "../committee/jobs/deleverager/aKeeper.ts";
import { STATUS, aScore } from "../fixtures/aScore.ts";
import { freezeOnly, policyOn } from "../fixtures/adapters/hooks.ts";
import { GETH_CHAIN_ID, connectToGeth } from "../fixtures/connectToGeth.ts";
import { deploySteward } from "../fixtures/deploySteward.ts";

type Geth = Awaited<ReturnType<typeof connectToGeth>>;

const HOOKS_KEY = new SigningKey(id("calls the hooks on geth"));
const TIMING = { pollMs: 20, stageMs: 20_000 };
const CRASH_GWEI = 200;
const OVER_THE_CAP = /tx fee \([\d.]+ ether\) exceeds the configured cap \(1\.00 ether\)/;
const COLLATERALS = ["WETH", "WBTC", "wstETH", "LINK"] as const;
const { signal } = new AbortController();

function startKeeper(kept: Selling, { rpc }: Geth): ProtectionKeeper {
  const deps = aKeeper(kept);
  const config = { ...deps.config, chain: { ...deps.config.chain, chainId: GETH_CHAIN_ID }, timing: TIMING };

  return new ProtectionKeeper({ ...deps, config, rpc, clock: systemClock }, deps.config.deleverager!);
}

/** Sends as a node's account for the hooks does. */
function openAccount({ rpc }: Geth): Pick<HookDeps, "address" | "send"> {
  const wallet = createGasWallet(HOOKS_KEY, GETH_CHAIN_ID, rpc, openSqliteStore(":memory:"));
  const deps = { ...TIMING, rpc, wallet, clock: systemClock, heads: createPulse<Block>() };

  return {
    address: wallet.address,
    send: (call, until) => sendAndWait({ ...call, needsAllGas: true, priority: "report" }, deps, until),
  };
}

/** A steward on WETH, and a guardian that freezes each collateral after two rounds at a high score. */
async function deployHooks({ connection, aave, oracle, tokens, dao, pool: target, multicall }: Selling) {
  const { ethers } = connection;
  const steward = await deploySteward(connection, oracle, dao, ZeroAddress);
  const guardian = await ethers.deployContract("PauseGuardian", [oracle, dao, ZeroAddress]);
  const collateral = await ethers.deployContract("AaveV3CollateralAdapter", [aave.providerAddress, steward]);
  const pause = await ethers.deployContract("AaveV3PauseAdapter", [aave.providerAddress, guardian, []]);
  for (const adapter of [collateral, pause]) {
    await aave.acl.addRiskAdmin(adapter);
    await aave.acl.addEmergencyAdmin(adapter);
  }

  const marketIds: Hex[] = [];
  for (const symbol of COLLATERALS) {
    const subject = { target, asset: tokens[symbol], admin: dao.address };
    const terms = { kind: 0, threshold: 5_00, horizon: 86_400, referenceFeed: aave.feeds[symbol]! };
    const market = { ...terms, target, subject: zeroPadValue(subject.asset, 32) };
    const marketId = lowerHex(await oracle.list.staticCall(market));
    await oracle.list(market);
    marketIds.push(marketId);

    await guardian.setPolicy(marketId, freezeOnly(subject, await pause.getAddress()));
    const ltv = [75_00n, 68_00n, 60_00n];
    if (symbol === "WETH")
      await steward.setPolicy(marketId, policyOn(subject, await collateral.getAddress(), { ltv }));
  }

  const contracts = {
    steward: lowerHex(await steward.getAddress()),
    guardian: lowerHex(await guardian.getAddress()),
    oracle: lowerHex(await oracle.getAddress()),
    multicall: lowerHex(multicall),
  };
  return { marketIds, contracts };
}

/** One story on one chain: each test goes on where the one before ended. Amsterdam's rules cost the most gas. */
describe("The keeper and the hooks on geth with its default cap on fees", function () {
  this.timeout(1_800_000);
  let geth: Geth;
  let kept: Selling;
  let hooks: Awaited<ReturnType<typeof deployHooks>>;
  let keeper: ProtectionKeeper;

  async function look(): Promise<void> {
    keeper.onHead();
    await keeper.idle;
  }

  before(async () => {
    geth = await connectToGeth("amsterdam", [KEEPER, computeAddress(HOOKS_KEY)]);
    kept = await deploySelling(geth.connection);
    hooks = await deployHooks(kept);
    keeper = startKeeper(kept, geth);
  });
  beforeEach(() => {
    geth.refusals.length = 0;
  });
  after(async () => {
    await keeper.close();
    await geth.close();
  });

  it("K11: creates the executor, whose first sale goes through two pools", async () => {
    const { tokens, stranger: owner } = kept;
    await kept.supply(owner, "wstETH", 100);
    await kept.borrow(owner, "USDC", 10_000);
    await kept.protect({ collaterals: [tokens.wstETH] }, owner);
    await kept.exchange.open(tokens.wstETH, tokens.WETH, 1.05, 5_000, 100);
    await look();
    expect(keeper.state.executor, keeper.check.advice).to.not.equal(null);

    await kept.moveEther(122);
    await kept.setPrice("wstETH", 1.05 * 122);
    const before = await kept.healthOf(owner);
    await look();

    expect(keeper.state, keeper.check.advice).to.include({ repayments: 1, failureGas: 0 });
    expect(await kept.healthOf(owner)).to.be.above(before + 0.05);
    expect(geth.refusals).to.deep.equal([]);
  });

  it(`K11: repays twelve loans at ${CRASH_GWEI} gwei, although geth refuses their batch`, async () => {
    const owners = (await geth.connection.ethers.getSigners()).slice(-12);
    await kept.moveEther(200);
    await kept.setPrice("wstETH", 210);
    await kept.ether.add(50, 400, 1e8);
    for (const owner of owners) {
      await kept.supply(owner, "WETH", 500);
      await kept.borrow(owner, "USDC", 50_000);
      await kept.protect({}, owner);
    }
    await kept.moveEther(130);
    await geth.raiseBaseFee(CRASH_GWEI);

    await look();
    expect(geth.refusals[0]).to.match(OVER_THE_CAP);
    for (let looks = 1; looks < owners.length && keeper.state.due > 0; looks++) await look();

    for (const owner of owners) expect(await kept.healthOf(owner), keeper.check.advice).to.be.above(1.15);
    expect(keeper.state).to.deep.include({ failureGas: 0, failure: null, problems: [] });
  });

  it(`H8: lowers an LTV and freezes four markets at ${CRASH_GWEI} gwei, although geth refuses the freeze`, async () => {
    const { marketIds, contracts } = hooks;
    const limits = { maxGas: 15_000_000n, dryRun: false, clock: systemClock, signal };
    const deps = { ...openAccount(geth), ...limits, rpc: geth.rpc, contracts };
    const readReserve = (symbol: (typeof COLLATERALS)[number]) =>
      kept.aave.dataProvider.getReserveConfigurationData(kept.tokens[symbol]);

    const playRound = async (round: number) => {
      for (const marketId of marketIds)
        await kept.oracle.set(marketId, aScore({ score: 90_00, round }), STATUS.fresh);
      await geth.raiseBaseFee(CRASH_GWEI);
      return callHooks(marketIds, BigInt(round), deps);
    };

    expect((await playRound(1)).undone).to.deep.equal([]);
    expect((await readReserve("WETH")).ltv).to.equal(75_00n);

    geth.refusals.length = 0;
    expect((await playRound(2)).undone).to.deep.equal([]);
    expect(geth.refusals[0]).to.match(OVER_THE_CAP);
    for (const symbol of COLLATERALS) expect((await readReserve(symbol)).isFrozen, symbol).to.equal(true);
  });

  it("N2: names geth's cap and its option where a transaction cannot fit", async () => {
    await geth.raiseBaseFee(CRASH_GWEI);
    const call = { to: lowerHex(KEEPER), data: "0x", gas: 8_000_000n } as const;

    const error: unknown = await openAccount(geth)
      .send(call, signal)
      .catch((thrown: unknown) => thrown);

    expect(error).to.be.instanceOf(ChainError).and.include({ code: "OVER_FEE_CAP" });
    expect((error as ChainError).data["capWei"]).to.equal(parseEther("1"));
    expect((error as ChainError).message).to.include("--rpc.txfeecap");
  });
});
