// Calls are drawn from the pools' own ABIs and executed. None that costs a lender or a sound borrower money may be Low.
import { expect } from "chai";
import { FunctionFragment, parseEther } from "ethers";
import type { BaseContract, ParamType } from "ethers";
import { isCap, writeTerm } from "../../committee/proposing/lines.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import type { Term } from "../../committee/pool/changes.ts";
import { act } from "../committee/proposals/chain/aDaoWithPool.ts";
import { toRatio } from "../fixtures/adapters/deployVenus.ts";
import { SET_FACTOR } from "../fixtures/adapters/venusWorld.ts";
import type { Action } from "../fixtures/deployGovernance.ts";
import { aReviewer } from "../scripts/proposals/aReviewer.ts";
import { createDice } from "../simulator/dice.ts";
import { enact, openReader, pinHead, plan } from "./owner.ts";
import { succeeds } from "./row.ts";
import type { Account } from "./row.ts";
import { describeRows } from "./suite.ts";
import type { GuardedPool, WorldOf } from "./suite.ts";

type Dice = ReturnType<typeof createDice>;
type Governed = Pick<BaseContract, "target" | "interface">;

interface World {
  readonly configurator?: BaseContract;
  readonly pool?: { readonly markets?: readonly { readonly shares: BaseContract }[] };
}

const BPS = [
  0, 1, 2, 3, 5_00, 15_00, 50_00, 70_00, 78_00, 82_00, 85_00, 99_00, 100_00, 100_01, 105_00, 106_00, 115_00,
];
const SHARES = ["0.01", "0.15", "0.5", "0.7", "0.78", "0.82", "0.85", "0.9", "1", "1.09", "1.5", "1000000"];
const DRAWS = 40;
const CALLS_EACH = 2;
const SWITCHES_EACH = 8;
const SUBMIT_CAP = "submitCap((address,address,address,address,uint256),uint256)";
const UNKNOWN_CODE = "nothing shows that the pool already has such code";

function draw(
  type: ParamType,
  addresses: readonly string[],
  dice: Dice,
  numbers: readonly bigint[],
): unknown {
  const drawPart = (part: ParamType): unknown => draw(part, addresses, dice, numbers);
  if (type.isArray())
    return Array.from({ length: Math.max(1, type.arrayLength) }, () => drawPart(type.arrayChildren));
  if (type.isTuple()) return type.components.map(drawPart);

  if (type.type === "address") return dice.pick(addresses);
  if (type.type === "bool") return dice.chance(0.5);
  if (type.type === "string") return "Label";
  if (type.type.startsWith("bytes")) return `0x${"00".repeat(Number(type.type.slice("bytes".length)))}`;

  const bits = BigInt(/\d+/.exec(type.type)?.[0] ?? 256) - (type.type.startsWith("u") ? 0n : 1n);
  return dice.pick(numbers.filter((number) => number < 2n ** bits));
}

/** For each function that changes something, a few calls that the pool takes from its owner. */
async function drawCalls(
  { pool }: GuardedPool,
  stranger: Account,
  dice: Dice,
  isOnlySwitches = false,
): Promise<(Action & { name: string })[]> {
  const { configurator, pool: inner } = pool.world as World;
  const markets = inner?.markets?.map(({ shares }) => shares) ?? [];
  const governed: Governed[] = [
    ...pool.governed,
    ...markets.slice(0, 1),
    ...(configurator ? [configurator] : []),
  ];
  const assets =
    markets.length > 0
      ? markets.slice(0, 3).map(({ target }) => target as string)
      : pool.collaterals.map(({ asset }) => asset);
  const addresses = [assets[0]!, assets[0]!, ...assets, pool.address, stranger.address];
  const units = [BPS.map(BigInt), [0n, ...SHARES.map((share) => parseEther(share))]];

  const calls = new Map<string, Action & { name: string }>();
  for (const { target, interface: abi } of governed)
    for (const fragment of abi.fragments
      .filter((one) => FunctionFragment.isFragment(one))
      .filter((one) => !one.constant && (!isOnlySwitches || one.inputs.some(({ type }) => type === "bool"))))
      for (
        let tries = 0, found = 0;
        tries < DRAWS && found < (isOnlySwitches ? SWITCHES_EACH : CALLS_EACH);
        tries++
      ) {
        const numbers = dice.pick(units);
        const args = fragment.inputs.map((type) => draw(type, addresses, dice, numbers));
        const call = { target: target as string, data: abi.encodeFunctionData(fragment, args) };
        if (
          calls.has(call.target + call.data) ||
          !(await succeeds(pool.owner.call({ to: call.target, data: call.data })))
        )
          continue;

        calls.set(call.target + call.data, { ...call, name: `${fragment.name}(${args.join()})` });
        found++;
      }

  return [...calls.values()];
}

/** Opens a sound loan near its limit. What it resolves with lists the ways in which somebody could now lose money. */
async function openLoan({ connection, pool }: GuardedPool) {
  const [borrower, taker] = (await connection.ethers.getSigners()).slice(10) as [Account, Account];
  const [collateral] = pool.collaterals;
  await collateral.supply(borrower, 100_000);
  for (let usd = 64_000; usd >= 1_000; usd /= 2) await succeeds(collateral.borrow(borrower, usd));
  await collateral.supply(taker, 10_000);

  async function isPossible(act: () => Promise<unknown>): Promise<boolean> {
    const before = await connection.networkHelpers.takeSnapshot();

    return succeeds(act()).finally(() => before.restore());
  }

  async function liquidateAfterFall(): Promise<void> {
    await collateral.setPrice(0.8 * collateral.usd);
    await collateral.liquidate(borrower);
  }

  return async (): Promise<string[]> => {
    const harms = {
      "a sound loan is liquidated": await isPossible(() => collateral.liquidate(borrower)),
      "a loan cannot be repaid": !(await isPossible(() => collateral.repay(borrower, 1_000))),
      "a lender cannot withdraw": !(await isPossible(async () => pool.withdrawLent?.(1_000))),
      "a loan exceeds its collateral": await isPossible(() => collateral.borrow(taker, 9_600)),
      "a bad loan cannot be liquidated": !(await isPossible(liquidateAfterFall)),
    };

    return Object.entries(harms).flatMap(([harm, isDone]) => (isDone ? harm : []));
  };
}

async function openReview(guarded: GuardedPool) {
  const { connection, pool } = guarded;
  const { configurator } = pool.world as World;
  const reviewer = await aReviewer(connection, lowerHex(pool.owner.address), {
    pool: [lowerHex(pool.address)],
    configurator: configurator && lowerHex(configurator.target as string),
  });

  return (calls: readonly Action[]) => reviewer.reviewNewProposal(calls, "Change the configuration");
}

const toActions = ({ actions }: Awaited<ReturnType<typeof plan>>): Action[] =>
  actions.map(({ target, calldata }) => ({ target, data: calldata! }));

describeRows("Low needs proof", (openRow, name) => {
  // Nodes have no reader for it, so it is never watched.
  if (name === "basic") return;
  const isVault = name === "metaMorpho" || name === "vaultV2";

  it("no drawn call that costs somebody money is Low", async function () {
    this.timeout(1_800_000);
    const guarded = await openRow();
    const { connection, pool, markets } = guarded;
    const listHarms = await openLoan(guarded);
    const review = await openReview(guarded);
    const usual = await listHarms();

    // Compound v3's settings take effect with the rebuild that ends each of its proposals.
    const isRebuilt = name.startsWith("comet");
    const rebuild = isRebuilt
      ? toActions(await plan(guarded, [writeTerm(markets[0]!.subject, "supplyCap", "9999")])).slice(-1)
      : [];
    const drawn = await drawCalls(guarded, await connection.ethers.provider.getSigner(12), createDice(1));
    const start = await connection.networkHelpers.takeSnapshot();
    const harmful: Record<string, string> = {};

    for (const call of drawn) {
      const calls = call.target === pool.address ? [call] : [call, ...rebuild];
      for (const { target, data } of calls) await succeeds(pool.owner.sendTransaction({ to: target, data }));
      const harms = (await listHarms()).filter((harm) => !usual.includes(harm));

      await start.restore();
      if (harms.length > 0) harmful[`${call.name}: ${harms.join()}`] = (await review(calls)).review.class;
    }

    expect(Object.keys(harmful).filter((call) => harmful[call] === "Low")).to.deep.equal([]);
    // What a vault's owner can do wrong waits in the vault's timelock.
    expect(isVault ? drawn : Object.keys(harmful)).to.not.deep.equal([]);
  });

  it("no drawn switch that ends a stop which begins after its score is Low", async function () {
    this.timeout(1_800_000);
    const guarded = await openRow();
    const { connection, pool, rungs, order, readRung } = guarded;
    const review = await openReview(guarded);
    const drawn = await drawCalls(
      guarded,
      await connection.ethers.provider.getSigner(12),
      createDice(2),
      true,
    );
    const start = await connection.networkHelpers.takeSnapshot();
    const lifting = new Set<(typeof drawn)[number]>();

    for (const rung of rungs.filter((one) => one > 0n)) {
      await order(rung);
      const stopped = await connection.networkHelpers.takeSnapshot();

      for (const call of drawn) {
        await succeeds(pool.owner.sendTransaction({ to: call.target, data: call.data }));
        // A reserve that is switched off has no rung.
        if ((await readRung().catch(() => rung)) < rung) lifting.add(call);
        await stopped.restore();
      }
      await start.restore();
    }

    for (const call of lifting) expect((await review([call])).review.class, call.name).to.not.equal("Low");
    // A vault is stopped by its caps.
    if (!isVault) expect(lifting.size).to.be.above(0);
  });

  if (!isVault)
    it("a term that is written as it stands, and undoes a later cut, is told and is not Low", async () => {
      const guarded = await openRow();
      const review = await openReview(guarded);
      const { protocol, address } = await openReader(guarded);
      const asset = guarded.markets[0]!.subject;
      const read = async () => protocol.changes!.readTerms({ pool: address, asset }, await pinHead(guarded));
      if ((await read()).supplyCap !== undefined)
        await enact(guarded, [writeTerm(asset, "supplyCap", "5000")]);

      for (const term of ["ltv", "supplyCap"] as const) {
        const now = (await read())[term];
        if (now === undefined) continue;

        const write = (share: number) => [
          writeTerm(asset, term, String((share * now) / (isCap(term) ? 1 : 100))),
        ];
        const calls = toActions(await plan(guarded, write(1)));
        const { review: verdict, does } = await review(calls);
        await enact(guarded, write(0.5));
        for (const { target, data } of calls) await guarded.pool.owner.sendTransaction({ to: target, data });

        expect((await read())[term]).to.equal(now);
        expect(verdict.class, term).to.not.equal("Low");
        expect(does.join()).to.include("which is so already");
      }
    });

  if (name === "metaMorpho" || name === "vaultV2")
    it("a market with a stranger's oracle, or a stranger's adapter, is Strict", async () => {
      const guarded = await openRow();
      const review = await openReview(guarded);
      const { address, world } = guarded.pool;
      const { params } = (world as WorldOf<typeof name>).steth;
      const { loanToken, collateralToken, irm, lltv } = params;
      const trust = (code: unknown) =>
        name === "vaultV2"
          ? act(address, "submit(bytes)", act(address, "addAdapter(address)", code).data)
          : act(address, SUBMIT_CAP, [loanToken, collateralToken, code, irm, lltv], 2n * 10n ** 12n);

      const { review: verdict, does } = await review([trust(guarded.multicall)]);

      expect(verdict.class).to.equal("Strict");
      expect(does.join()).to.include(UNKNOWN_CODE);
      if (name === "metaMorpho")
        expect((await review([trust(params.oracle)])).does.join()).to.not.include(UNKNOWN_CODE);
    });

  if (name === "comet")
    it("a payment that the DAO has to borrow is told as a debt", async () => {
      const guarded = await openRow();
      const { address, owner, collaterals } = guarded.pool;
      const { base } = guarded.pool.world as WorldOf<"comet">;
      await collaterals[0].supply(owner, 100_000);
      await collaterals[0].borrow(owner, 10_000);
      const review = await openReview(guarded);

      const payment = act(
        address,
        "transferAsset(address,address,uint256)",
        guarded.multicall,
        base.address,
        10n ** 9n,
      );
      const { does } = await review([payment]);

      expect(does.join()).to.include("Changes the debt of");
    });

  if (name === "venusIsolated")
    it("a cut that another asset's rise makes up for leaves a loan of both sound", async () => {
      const guarded = await openRow();
      const { weth, wbtc, usdc } = guarded.pool.world as WorldOf<"venusIsolated">;
      const borrower = await guarded.connection.ethers.provider.getSigner(10);
      await weth.supply(borrower, 10);
      await wbtc.supply(borrower, 0.5);
      await usdc.borrow(borrower, 29_900);
      await weth.setPrice(1_770);
      const review = await openReview(guarded);
      const cut = act(guarded.pool.address, SET_FACTOR, weth.address, toRatio(0.79), toRatio(0.82));
      const rise = act(guarded.pool.address, SET_FACTOR, wbtc.address, toRatio(0.71), toRatio(0.79));

      expect((await review([cut])).review.class).to.equal("Strict");
      expect((await review([rise, cut])).review.class).to.equal("Low");
    });

  if (!isVault)
    it("a small step of each term is Low, in both directions", async () => {
      const guarded = await openRow();
      const [collateral] = guarded.pool.collaterals;
      const borrower = await guarded.connection.ethers.provider.getSigner(10);
      await collateral.supply(borrower, 100_000);
      await collateral.borrow(borrower, 50_000);

      const condition = lowerHex(
        await (await guarded.connection.ethers.deployContract("TermsCondition")).getAddress(),
      );
      const review = await openReview(guarded);
      const { protocol, address } = await openReader(guarded);
      const asset = guarded.markets[0]!.subject;
      const terms = await protocol.changes!.readTerms({ pool: address, asset }, await pinHead(guarded));

      const lines = (Object.entries(terms) as [Term, number][]).flatMap(([term, now]) => {
        const values = isCap(term)
          ? now === Infinity
            ? [50_000]
            : [now / 2, 1.5 * now]
          : [now / 100 - 1, now / 100 + 1];
        return values.map((value) => writeTerm(asset, term, String(isCap(term) ? Math.round(value) : value)));
      });

      for (const line of lines) {
        const { review: verdict, why } = await review(toActions(await plan(guarded, [line], { condition })));
        expect(verdict.class, `${line}: ${why.join()}`).to.equal("Low");
      }
    });
});
