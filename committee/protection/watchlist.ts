import { deleveragerAbi } from "../lib/abi.ts";
import type { Hex } from "../lib/hex.ts";
import type { PinnedReader } from "../market/chain-reader.ts";
import { readView } from "../market/views.ts";
import { poolAbi } from "../pool/aave/abi.ts";
import { readApart, termsIn } from "./contract.ts";
import type { Terms } from "./terms.ts";

/** A loan whose health is below its highest trigger. */
export interface NearLoan {
  readonly borrower: Hex;
  readonly terms: Terms;
  /** Aave's two bits for each reserve id: the lower one if it is owed, the higher one if it is collateral. */
  readonly flags: bigint;
}

export interface Contracts {
  readonly deleverager: Hex;
  readonly pool: Hex;
}

/** Of one request, which an endpoint gives some 30M gas. */
const [BORROWERS_AT_ONCE, ACCOUNTS_AT_ONCE, TERMS_AT_ONCE] = [2_000n, 100, 200];
/** Idle borrowers that one look reads again, those that have waited longest. */
const IDLE_IN_A_LOOK = 200;
/** USD with eight decimals. The fee on less pays for no transaction. */
const LEAST_DEBT = 10n * 10n ** 8n;
const WAD = 10n ** 18n;
const ONE_BPS = 10_000n;
const WAD_PER_BPS = WAD / ONE_BPS;
/** The contract's `MAX_TRIGGER`. */
const MAX_TRIGGER = 2n * WAD;

/**
 * Who has opted in. Anybody can, for the price of a transaction, so those with no debt worth repaying, with expired terms
 * or whom the pool cannot value are idle: they are read in turn, and all others at every look.
 */
export class Watchlist {
  /** Of the last look. */
  count = 0;
  /** USD with eight decimals: a loan whose whole debt cannot pay this fee is not worth repaying. */
  leastFee = 0n;
  /** In the order in which they are read again. */
  #idle = new Set<Hex>();

  async readNear(
    { deleverager, pool }: Contracts,
    now: number,
    at: PinnedReader,
  ): Promise<readonly NearLoan[]> {
    const all = await readBorrowers(deleverager, at);
    this.count = all.size;
    const resting = [...this.#idle].filter((one) => all.has(one)).slice(IDLE_IN_A_LOOK);
    const idle = new Set(resting);
    const asked = [...all].filter((one) => !idle.has(one));
    const { getUserAccountData, getUserConfiguration } = poolAbi.at(pool);
    const accounts = await readApart(
      asked.map((one) => getUserAccountData(one)),
      ACCOUNTS_AT_ONCE,
      at,
    );
    const weak = asked.flatMap((borrower, i) => {
      const { debt = 0n, health = 0n } = accounts[i] ?? {};
      if (debt < LEAST_DEBT) idle.add(borrower);
      return debt >= LEAST_DEBT && health >= WAD && health < MAX_TRIGGER ? { borrower, health, debt } : [];
    });
    const allTerms = await readApart(
      weak.map(({ borrower }) => deleveragerAbi.at(deleverager).termsOf(borrower)),
      TERMS_AT_ONCE,
      at,
    );
    const near = weak.flatMap(({ borrower, health, debt }, i) => {
      const terms = termsIn(allTerms[i] ?? null);
      if (terms !== null && terms.expiry >= now && debt * BigInt(terms.maxFeeBps) >= this.leastFee * ONE_BPS)
        return health < BigInt(terms.highTriggerBps) * WAD_PER_BPS ? { borrower, terms } : [];
      idle.add(borrower);
      return [];
    });
    const flags = await readApart(
      near.map(({ borrower }) => getUserConfiguration(borrower)),
      TERMS_AT_ONCE,
      at,
    );
    this.#idle = idle;
    return near.map((loan, i) => ({ ...loan, flags: flags[i] ?? 0n }));
  }
}

async function readBorrowers(deleverager: Hex, at: PinnedReader): Promise<ReadonlySet<Hex>> {
  const count = await readView(deleveragerAbi.at(deleverager).borrowerCount(), at);

  const all = new Set<Hex>();
  for (let start = 0n; start < count; start += BORROWERS_AT_ONCE) {
    const some = deleveragerAbi.at(deleverager).borrowers(start, start + BORROWERS_AT_ONCE);
    for (const borrower of await readView(some, at)) all.add(borrower);
  }
  return all;
}
