import { expect } from "chai";
import type { AlertState, TripwiresState, WatchedState } from "../../../committee/jobs/tripwires/types.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { findAlarm, listSuspicions } from "../../../committee/page/borrower/alarm.ts";

const POOL: Hex = "0x0a";
const NOW = 1_000_000;
const PRICES_USD = { USDC: 1, WETH: 200, LINK: 4 };

type Name = keyof typeof PRICES_USD;
type Amounts = Partial<Record<Name, number>>;

const NAMES = Object.keys(PRICES_USD) as Name[];
const addressOf = (name: Name): Hex => `0x${NAMES.indexOf(name)}`;
const PRICED = NAMES.map((symbol) => ({
  asset: addressOf(symbol),
  symbol,
  price: BigInt(PRICES_USD[symbol] * 1e8),
  unit: 1n,
}));

function anAlert(name: Name, referenceUsd: number | null, more: Partial<AlertState> = {}): AlertState {
  const prices =
    referenceUsd === null ? {} : { prices: { poolUsd: PRICES_USD[name], referenceUsd, at: NOW } };

  return {
    pool: POOL,
    asset: addressOf(name),
    rule: "price-gap",
    isActive: true,
    ...prices,
    ...more,
  } as AlertState;
}

/** Of a loan whose collaterals have a liquidation threshold of 80 %. */
const alarmOf = (held: Amounts, owed: Amounts, ...alerts: AlertState[]) => alarmAmong(held, owed, { alerts });

function alarmAmong(
  held: Amounts,
  owed: Amounts,
  tripwires: Partial<TripwiresState>,
  frozen: readonly Hex[] = [],
) {
  const list = (amounts: Amounts) =>
    Object.entries(amounts).map(([name, usd]) => ({ asset: NAMES.indexOf(name as Name), usd }));
  const collateral = list(held).map((amount) => ({ ...amount, threshold: 0.8, bonus: 1.05, gain: 1.05 }));
  const suspicions = listSuspicions({ block: 1, problems: [], assets: [], alerts: [], ...tripwires });
  const around = { pool: POOL, countsInUsd: true, time: NOW, suspicions, frozen };

  return findAlarm({ borrower: "0x", collateral, debt: list(owed) }, PRICED, around);
}

describe("What an active tripwire means for a loan", () => {
  const ofEtherLoan = (...alerts: AlertState[]) => alarmOf({ WETH: 2_000 }, { USDC: 1_000 }, ...alerts);

  it("is its health at the reference price, of a collateral or of a debt", () => {
    expect(ofEtherLoan(anAlert("WETH", 100))).to.deep.equal({
      assets: [{ asset: addressOf("WETH"), name: "WETH", rule: "price-gap", referenceUsd: 100 }],
      atReference: { health: 0.8, debtUsd: 1_000 },
    });
    expect(alarmOf({ USDC: 2_000 }, { LINK: 1_000 }, anAlert("LINK", 8))?.atReference).to.deep.equal({
      health: 0.8,
      debtUsd: 2_000,
    });
  });

  it("is nothing for an ended alert, another pool's or another asset's", () => {
    expect(ofEtherLoan(anAlert("WETH", 100, { isActive: false }))).to.equal(null);
    expect(ofEtherLoan(anAlert("WETH", 100, { pool: "0x0b" }))).to.equal(null);
    expect(ofEtherLoan(anAlert("LINK", 1))).to.equal(null);
  });

  it("is an unknown health without a current reference price, also for a blind asset on the same feed", () => {
    const old = { prices: { poolUsd: 200, referenceUsd: 100, at: NOW - 121 } };
    const cases = [
      anAlert("WETH", null, { rule: "supply-jump" }),
      anAlert("WETH", 100, old),
      anAlert("WETH", null, { isActive: false, isUnresolved: true }),
      anAlert("LINK", 2, { blindAssets: [addressOf("WETH")] }),
    ];

    for (const alert of cases) expect(ofEtherLoan(alert)).to.include({ atReference: null });
  });

  it("is an unknown health for a frozen asset whose sources have failed, also without an alert", () => {
    const watched = { pool: POOL, asset: addressOf("WETH") } as WatchedState;
    const find = (asset: WatchedState, frozen: readonly Hex[]) =>
      alarmAmong({ WETH: 2_000 }, { USDC: 1_000 }, { assets: [asset] }, frozen);

    expect(find({ ...watched, hasLostSources: true }, [watched.asset])).to.include({ atReference: null });
    expect(find({ ...watched, hasLostSources: true }, [])).to.equal(null);
    expect(find(watched, [watched.asset])).to.equal(null);
  });

  it("is its health at the reference price for a gap that a starting node has not judged yet", () => {
    const earlyGap = { poolUsd: 200, referenceUsd: 100, at: NOW };
    const assets = [{ pool: POOL, asset: addressOf("WETH"), earlyGap } as WatchedState];

    expect(alarmAmong({ WETH: 2_000 }, { USDC: 1_000 }, { assets })?.atReference?.health).to.equal(0.8);
  });

  it("goes by the rule that is worst for the loan", () => {
    const alerts = [anAlert("WETH", 150), anAlert("WETH", 100, { rule: "price-jump" })];

    expect(ofEtherLoan(...alerts)?.assets[0]).to.include({ referenceUsd: 100 });
    expect(alarmOf({ USDC: 2_000 }, { WETH: 500 }, ...alerts)?.assets[0]).to.include({ referenceUsd: 150 });
  });

  it("is nothing for a gift of dust, unless the loan depends on that dust", () => {
    const alert = anAlert("LINK", 1);

    expect(alarmOf({ WETH: 2_000, LINK: 5 }, { USDC: 1_000 }, alert)).to.equal(null);
    expect(alarmOf({ WETH: 2_000, LINK: 11 }, { USDC: 1_000 }, alert)).to.not.equal(null);
    expect(alarmOf({ WETH: 1_250, LINK: 5 }, { USDC: 1_000 }, alert)).to.not.equal(null);
  });
});
