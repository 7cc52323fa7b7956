import { MaxUint256 } from "ethers";
import { deleveragerAbi, oracleAbi } from "../../lib/abi.ts";
import type { Hex } from "../../lib/hex.ts";
import { tokenAbi } from "../../lib/token.ts";
import type { PinnedReader } from "../../market/chain-reader.ts";
import { readOptionalView, readView, readViews } from "../../market/views.ts";
import { poolAbi } from "../../pool/aave/abi.ts";
import type { Held, Loan } from "../../pool/loan.ts";
import type { Priced } from "../../pool/reader.ts";
import { readQuotes, termsIn } from "../../protection/contract.ts";
import { suggestBounds } from "../../protection/terms.ts";
import type { Terms } from "../../protection/terms.ts";
import { looksLikeDollar } from "../../scores/pool/configured.ts";
import { outlookOf } from "./outlook.ts";
import type { Takeable } from "./outlook.ts";
import type { LoanState, Obstacle, Offer, ProtectionState } from "./types.ts";

interface Question {
  readonly deleverager: Hex;
  readonly pool: Hex;
  readonly user: Hex;
  readonly time: number;
  readonly at: PinnedReader;
}

/** A loan as the pool's reader gives it, and as the page is told it. */
interface Found {
  readonly loan: Loan;
  readonly priced: readonly Priced[];
  readonly state: LoanState;
}

interface Collateral extends Takeable {
  readonly token: Priced;
  readonly aToken: Hex;
  readonly allowedUsd: number;
}

/** The contract's `MAX_ASSETS`. */
const MOST_ASSETS = 8;
/** `IRiskOracle.Status.Degraded`: a score of a lower status does not count. */
const DEGRADED = 2n;

const nameOf = ({ symbol, asset }: Priced): string => symbol ?? asset;

/** Undefined where the deleverager serves another pool. Rejects where it cannot be read. */
export async function readProtection(
  question: Question,
  found: Found | undefined,
): Promise<ProtectionState | undefined> {
  const { deleverager, pool, user, at } = question;
  const ask = deleveragerAbi.at(deleverager);
  const [served, said] = await readViews([ask.pool(), ask.termsOf(user)], at);
  if (served !== pool) return undefined;
  const terms = termsIn(said);

  const none = { deleverager, terms, outlook: null, offer: null };
  if (found === undefined) return { ...none, obstacles: [] };
  const { loan, priced, state } = found;
  const collaterals = await Promise.all(
    loan.collateral.map((held) => readCollateral(held, priced[held.asset] as Priced, question)),
  );
  const debts = loan.debt.map(({ asset }) => priced[asset] as Priced);
  const all = await Promise.all([
    readStops(state, question),
    terms === null ? [] : readGaps(terms, collaterals, debts, question),
  ]);
  const obstacles = [...Map.groupBy(all.flat(), ({ reason }) => reason)].map(([reason, same]) => ({
    reason,
    names: [...new Set(same.flatMap(({ names }) => names))],
  }));
  if (state.health === null || state.health < 1) return { ...none, obstacles };
  const covered = collaterals.filter(({ token }) => terms?.collaterals.includes(token.asset));
  const outlook = terms && outlookOf(loan, priced, covered, terms);
  return { ...none, obstacles, outlook, offer: offerOf(found, state.health, collaterals, debts) };
}

async function readCollateral(held: Held, token: Priced, question: Question): Promise<Collateral> {
  const { deleverager, pool, user, at } = question;
  const [aToken, score] = await Promise.all([
    readView(poolAbi.at(pool).getReserveAToken(token.asset), at),
    readScore(token, question),
  ]);
  const allowance = await readView(tokenAbi.at(aToken).allowance(user, deleverager), at);
  return { held, token, aToken, score, allowedUsd: Number((allowance * token.price) / token.unit) / 1e8 };
}

async function readScore(token: Priced, { deleverager, at }: Question): Promise<Takeable["score"]> {
  const ask = deleveragerAbi.at(deleverager);
  const [oracle, [marketId, calm, alarm]] = await Promise.all([
    readView(ask.oracle(), at),
    readView(ask.policyOf(token.asset), at),
  ]);
  if (BigInt(marketId) === 0n) return null;
  const said = await readOptionalView(oracleAbi.at(oracle).score(marketId), at);
  const scoreBps = said === null || said[1] < DEGRADED ? null : Number(said[0].score);
  return { name: nameOf(token), calmBps: Number(calm), alarmBps: Number(alarm), scoreBps };
}

const obstacleOf = (reason: Obstacle["reason"], names: readonly string[]): Obstacle[] =>
  names.length === 0 ? [] : [{ reason, names }];

/** What stands in the way whatever the terms are. A quote gives only its first reason. */
async function readStops({ assets, health }: LoanState, { deleverager, at }: Question): Promise<Obstacle[]> {
  const ask = deleveragerAbi.at(deleverager);
  const disabled = await Promise.all(assets.map(({ asset }) => readView(ask.isDisabled(asset), at)));
  const stopped = assets.filter(
    (one, i) => disabled[i] || one.stopped === "frozen" || one.stopped === "paused",
  );
  const isUnread = health === null || assets.some((one) => one.stopped === null);
  return [
    ...obstacleOf(
      "AssetStopped",
      stopped.map(({ name }) => name),
    ),
    ...(isUnread ? [{ reason: "Unread", names: [] } as const] : []),
    ...(health !== null && health < 1 ? [{ reason: "Liquidatable", names: [] } as const] : []),
  ];
}

/** Where terms fall short of the loan, and what the contract says of each pair of its assets that they name. */
async function readGaps(
  terms: Terms,
  collaterals: readonly Collateral[],
  debts: readonly Priced[],
  { deleverager, user: borrower, time, at }: Question,
): Promise<Obstacle[]> {
  const taken = collaterals.filter(({ token }) => terms.collaterals.includes(token.asset));
  const repaid = debts.filter(({ asset }) => terms.debts.includes(asset));
  const pairs = taken.flatMap(({ token }) =>
    repaid.map(({ asset: debt }) => ({
      token,
      borrower,
      collateral: token.asset,
      debt,
      maxRepay: MaxUint256,
    })),
  );
  const quoted = (await readQuotes(deleverager, pairs, at)).flatMap((quote, i): Obstacle[] => {
    const reason = quote?.reason ?? "Unread";
    if (reason === "None" || reason === "Healthy" || reason === "NoTerms") return [];
    const isOfCollateral = ["NoAllowance", "LtvZero", "NotInLoan", "Dust"].includes(reason);
    return [{ reason, names: isOfCollateral ? [nameOf((pairs[i] as (typeof pairs)[0]).token)] : [] }];
  });
  const missed = [
    ...collaterals.filter((one) => !taken.includes(one)).map(({ token }) => token),
    ...debts.filter((one) => !repaid.includes(one)),
  ];
  const short = taken.filter(({ allowedUsd, held }) => allowedUsd < held.usd);
  return [
    ...(time > terms.expiry ? [{ reason: "Expired", names: [] } as const] : []),
    ...obstacleOf("NotCovered", missed.map(nameOf)),
    ...short.flatMap(({ token, allowedUsd }) =>
      obstacleOf(allowedUsd === 0 ? "NoAllowance" : "LowAllowance", [nameOf(token)]),
    ),
    ...quoted,
  ];
}

function offerOf(
  { loan, priced }: Found,
  health: number,
  collaterals: readonly Collateral[],
  debts: readonly Priced[],
): Offer | null {
  const bounds = suggestBounds({
    health,
    bonus: Math.min(...collaterals.map(({ held }) => held.bonus)),
    // Scores forecast falls against the dollar.
    followsScore: debts.every(looksLikeDollar) && !collaterals.every(({ token }) => looksLikeDollar(token)),
  });
  const outlook = bounds && outlookOf(loan, priced, collaterals, bounds);
  if (bounds === null || outlook === null || Math.max(collaterals.length, debts.length) > MOST_ASSETS)
    return null;
  return {
    ...bounds,
    collaterals: collaterals.map(({ token, aToken }) => ({ asset: token.asset, aToken })),
    debts: debts.map(({ asset }) => asset),
    outlook,
  };
}
