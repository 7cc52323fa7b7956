import { id } from "ethers";
import { LogCursor, UNSETTLED_BLOCKS } from "../../chain/log-cursor.ts";
import { indexedIn } from "../../chain/logs.ts";
import type { LogQuery, RawLog } from "../../chain/logs.ts";
import type { Rpc } from "../../chain/rpc.ts";
import { messageOf } from "../../lib/errors.ts";
import type { Hex } from "../../lib/hex.ts";
import type { Logger } from "../../lib/logger.ts";
import type { Block } from "../../chain/chain-reader.ts";
import { readView } from "../../chain/views.ts";
import { providerAbi } from "../../pool/aave/abi.ts";
import { LOANS_AT_ONCE } from "./readings.ts";
import type { Moment } from "./readings.ts";

/** What may have changed since the last search, beside prices and interest. */
export interface Changes {
  /** Those whom a new event names. Not all of them have a loan. */
  readonly accounts: Set<Hex>;
  /** Any loan may have changed: by a reorganisation, by the pool's settings, or in blocks that were not searched. */
  isGeneral: boolean;
  /** A log says that the pool's settings have changed. */
  hasNewSettings: boolean;
  /** Somebody has set or revoked terms. */
  hasNewTerms: boolean;
  /** False where logs could not be read, so that more may have changed. */
  isComplete: boolean;
}

const toTopics = (signatures: readonly string[]): ReadonlySet<string> =>
  new Set(signatures.map((signature) => id(signature)));

/** The events of Aave's pool and aTokens that change one loan. Each has the loan's owner among its indexed arguments. */
const OF_ONE_LOAN = toTopics([
  "Supply(address,address,address,uint256,uint16)",
  "Withdraw(address,address,address,uint256)",
  "Borrow(address,address,address,uint256,uint8,uint256,uint16)",
  "Repay(address,address,address,uint256,bool)",
  "LiquidationCall(address,address,address,uint256,uint256,address,bool)",
  "ReserveUsedAsCollateralEnabled(address,address)",
  "ReserveUsedAsCollateralDisabled(address,address)",
  "UserEModeSet(address,uint8)",
  "BalanceTransfer(address,address,uint256,uint256)",
]);

/** The events of Aave's configurator and addresses provider that may change every loan. */
const OF_ALL_LOANS = toTopics([
  "CollateralConfigurationChanged(address,uint256,uint256,uint256)",
  "EModeCategoryAdded(uint8,uint256,uint256,uint256,address,string)",
  "AssetCollateralInEModeChanged(address,uint8,bool)",
  "ATokenUpgraded(address,address,address)",
  "VariableDebtTokenUpgraded(address,address,address)",
  "PoolUpdated(address,address)",
  "PoolConfiguratorUpdated(address,address)",
  "PriceOracleUpdated(address,address)",
]);

/** The deleverager's. */
const OF_TERMS = toTopics([
  "Protected(address,(address[],address[],uint16,uint16,uint16,uint40))",
  "Revoked(address)",
]);

/** A refusal of logs can take a dozen requests, so the next attempt waits for this long. */
const RETRY_SECONDS = 60;
/** After a longer gap, reading all loans takes fewer requests than reading the logs. */
const MOST_UNREAD_BLOCKS = 16n * UNSETTLED_BLOCKS;

interface ChangeDeps {
  readonly rpc: Rpc;
  readonly log: Logger;
}

/** Finds in the chain's events which loans have to be read again (K13). */
export class ChangeWatch {
  readonly #deps: ChangeDeps;
  #cursor: LogCursor | null = null;
  /** Null after a look without a complete search: a reorganisation of that look's block would go unnoticed. */
  #last: Block | null = null;
  #configurator: Hex | null = null;
  /** The block of each log that was taken, and that the cursor will give again. */
  readonly #taken = new Map<string, bigint>();
  /** Unix seconds; null unless the last search failed. */
  #failedAt: number | null = null;

  constructor(deps: ChangeDeps) {
    this.#deps = deps;
  }

  /** An endpoint that refuses logs must not stop the repayments, so this only says that its answer is incomplete. */
  async search(head: Block, moment: Moment): Promise<Changes> {
    const changes: Changes = {
      accounts: new Set(),
      isGeneral: false,
      hasNewSettings: false,
      hasNewTerms: false,
      isComplete: false,
    };
    const { signal } = moment.at;
    const last = this.#last;
    this.#last = null;

    const isPaused = this.#failedAt !== null && Math.abs(moment.now - this.#failedAt) < RETRY_SECONDS;
    if (isPaused || moment.borrowers <= LOANS_AT_ONCE) return changes;

    try {
      const cursor = this.#cursor;
      const isFollowed =
        cursor !== null &&
        last !== null &&
        head.number - cursor.next < MOST_UNREAD_BLOCKS &&
        (await this.#descends(head, last, signal));

      this.#cursor = isFollowed ? cursor : LogCursor.after(head.number);

      await this.#read(this.#cursor, head, moment, changes);
      this.#last = head;
      changes.isGeneral ||= !isFollowed;
      changes.isComplete = true;
    } catch (error) {
      if (this.#failedAt === null && !signal.aborted)
        this.#deps.log.warn(
          { event: "deleverager.unread", reason: messageOf(error) },
          "The pool's events are unknown, so the keeper reads all loans in turn.",
        );
    }

    if (changes.isGeneral) this.#configurator = null;
    this.#failedAt = changes.isComplete ? null : moment.now;
    return changes;
  }

  /** The logs alone would not show a reorganisation that undoes an event which they had not shown yet. */
  async #descends(head: Block, last: Block, signal: AbortSignal): Promise<boolean> {
    if (head.hash === last.hash || head.parentHash === last.hash) return true;
    if (head.number <= last.number + 1n) return false;

    return (await this.#deps.rpc.block(last.number, signal))?.hash === last.hash;
  }

  async #read(cursor: LogCursor, head: Block, moment: Moment, changes: Changes): Promise<void> {
    const stretches = cursor.read(
      this.#deps.rpc,
      await this.#writeQuery(moment),
      head.number,
      moment.at.signal,
    );
    for await (const { settled, unsettled } of stretches)
      for (const log of [...settled, ...unsettled]) this.#take(log, changes);

    for (const [key, block] of this.#taken) if (block < cursor.next) this.#taken.delete(key);
  }

  async #writeQuery({ served, reserves, at }: Moment): Promise<LogQuery> {
    const { pool, provider, deleverager } = served;
    this.#configurator ??= await readView(providerAbi.at(provider).getPoolConfigurator(), at);

    return {
      address: [pool, provider, this.#configurator, deleverager, ...reserves.map(({ aToken }) => aToken)],
      topics: [[...OF_ONE_LOAN, ...OF_ALL_LOANS, ...OF_TERMS]],
    };
  }

  #take(log: RawLog, changes: Changes): void {
    const key = `${log.blockHash} ${log.logIndex}`;
    if (this.#taken.has(key)) return;
    this.#taken.set(key, BigInt(log.blockNumber));

    const [topic = ""] = log.topics;
    changes.hasNewSettings ||= OF_ALL_LOANS.has(topic);
    changes.isGeneral ||= changes.hasNewSettings;
    changes.hasNewTerms ||= OF_TERMS.has(topic);
    for (const account of indexedIn(log)) changes.accounts.add(account);
  }
}
