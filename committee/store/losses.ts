import type { SQLInputValue, SQLOutputValue } from "node:sqlite";

type Query = (sql: string, ...values: readonly SQLInputValue[]) => Record<string, SQLOutputValue>[];

/** `unchecked` marks an event that is usually harmless, and of which the node could not read whether it was a write-off. */
export type LossKind = "liquidation" | "repayment" | "write-off" | "unchecked";

export interface UnvaluedBlock extends Pick<StoredLoss, "block" | "time"> {
  readonly mayBeWriteOff: boolean;
}

/** One liquidation, early repayment or write-off. */
export interface StoredLoss {
  /** Sorts as the chain does, and as the ids of entries do. */
  readonly id: string;
  readonly pool: string;
  readonly kind: LossKind;
  readonly block: number;
  readonly time: number;
  readonly txHash: string;
  readonly assets: readonly { readonly asset: string; readonly name: string }[];
  /** The name of the token in which the figures count; null for dollars. */
  readonly unit: string | null;
  /** The debt that was repaid or written off, and what the borrower gave beyond it. Both are null if either is unknown. */
  readonly amount: number | null;
  readonly cost: number | null;
}

/** The losses of one kind, pool and hour. The sums are of those with known figures. */
export interface LossHour extends Pick<
  StoredLoss,
  "id" | "pool" | "kind" | "block" | "time" | "assets" | "unit"
> {
  readonly hour: number;
  readonly count: number;
  readonly unvalued: number;
  readonly amount: number;
  readonly cost: number;
}

interface LossFilter {
  readonly pool?: string | undefined;
  readonly asset?: string | undefined;
  readonly from?: number | undefined;
  /** Of a loss, or of an hour's newest one. */
  readonly before?: string | undefined;
  readonly hour?: number | undefined;
  readonly kinds?: readonly LossKind[];
}

const KINDS: readonly LossKind[] = ["liquidation", "repayment", "write-off", "unchecked"];
const HOUR_S = 3_600;

/** The part of the store that has liquidations, early repayments and write-offs. */
export class LossTable {
  readonly #query: Query;

  constructor(query: Query) {
    this.#query = query;
  }

  /** A figure that is known stays, because the endpoint may since have forgotten that block's prices. */
  add(losses: readonly StoredLoss[]): void {
    for (const { id, pool, kind, block, time, txHash, assets, unit, amount, cost } of losses) {
      const sql = `INSERT OR ${amount === null ? "IGNORE" : "REPLACE"} INTO timeline_losses VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)`;
      const hour = time - (time % HOUR_S);

      this.#query(sql, id, pool, kind, block, time, hour, txHash, JSON.stringify(assets), unit, amount, cost);
    }
  }

  removeBlocks(first: number, last: number): void {
    this.#query("DELETE FROM timeline_losses WHERE block BETWEEN ? AND ?", first, last);
  }

  /** The blocks in which a loss lacks its amount: those that may have a write-off first, and then the newest. */
  listUnvalued(from: number, limit: number): UnvaluedBlock[] {
    const sql = `SELECT block, time, max(kind IN ('write-off', 'unchecked')) AS grave
      FROM timeline_losses INDEXED BY timeline_losses_hours
      WHERE hour > ?1 - ${HOUR_S} AND amount IS NULL GROUP BY block ORDER BY grave DESC, block DESC LIMIT ?2`;

    return this.#query(sql, from, limit).map(({ block, time, grave }) => ({
      block: Number(block),
      time: Number(time),
      mayBeWriteOff: Number(grave) === 1,
    }));
  }

  /** The newest first. */
  list(filter: LossFilter, limit: number): StoredLoss[] {
    const sql = `SELECT id, pool, kind, block, time, tx AS txHash, assets, unit, amount, cost FROM timeline_losses
      WHERE id IN (SELECT value FROM json_each(?)) AND time >= ? ORDER BY id DESC`;

    return this.#query(sql, JSON.stringify(this.#find("id", filter, limit)), filter.from ?? 0).map((row) => ({
      ...(row as unknown as StoredLoss),
      block: Number(row["block"]),
      time: Number(row["time"]),
      assets: JSON.parse(row["assets"] as string) as StoredLoss["assets"],
    }));
  }

  /** The newest hours first, each with the id, block and time of its newest loss. */
  listHours(filter: LossFilter, limit: number): LossHour[] {
    const { pool, asset = "", from = 0, before = "~", kinds = KINDS } = filter;
    // The hour of `before` itself may be too new.
    const hours = this.#find("hour", filter, limit + 1).map(Number);

    const sql = `SELECT max(id) AS id, pool, kind, block, time, hour, unit, json_group_array(DISTINCT assets) AS assets,
        count(*) AS count, count(*) - count(amount) AS unvalued, total(amount) AS amount, total(cost) AS cost
      FROM timeline_losses INDEXED BY timeline_losses_hours
      WHERE hour IN (SELECT value FROM json_each(?6)) AND time >= ?1 AND (?2 IS NULL OR pool = ?2)
        AND kind IN (SELECT value FROM json_each(?7)) AND instr(assets, ?3)
      GROUP BY hour, pool, kind HAVING max(id) < ?4 ORDER BY hour DESC, id DESC LIMIT ?5`;

    const values = [from, pool ?? null, asset, before, limit, JSON.stringify(hours), JSON.stringify(kinds)];

    return this.#query(sql, ...values).map((row) => {
      const lists = (JSON.parse(row["assets"] as string) as string[]).flatMap(
        (one) => JSON.parse(one) as StoredLoss["assets"],
      );
      const numbers = ["block", "time", "hour", "count", "unvalued"].map(
        (key) => [key, Number(row[key])] as const,
      );

      return {
        ...(row as unknown as LossHour),
        ...Object.fromEntries(numbers),
        assets: [...new Map(lists.map((one) => [one.asset, one])).values()],
      };
    });
  }

  findLargest({ hour, pool, kind }: LossHour, asset = ""): Pick<StoredLoss, "txHash" | "amount"> | undefined {
    const sql = `SELECT tx AS txHash, amount FROM timeline_losses
      WHERE hour = ? AND pool = ? AND kind = ? AND instr(assets, ?) ORDER BY amount DESC LIMIT 1`;

    return this.#query(sql, hour, pool, kind, asset)[0] as ReturnType<LossTable["findLargest"]>;
  }

  findRepayment(id: string): Pick<StoredLoss, "cost" | "unit"> | undefined {
    const sql = "SELECT cost, unit FROM timeline_losses WHERE id = ? AND kind = 'repayment'";

    return this.#query(sql, id)[0] as ReturnType<LossTable["findRepayment"]>;
  }

  /** The ids or the hours of the newest losses that the filter matches. It looks at no older hours. */
  #find(column: "id" | "hour", filter: LossFilter, limit: number): string[] {
    const { pool, asset, hour, from = 0, before = "~", kinds = KINDS } = filter;
    const [newest] = this.#query(
      "SELECT hour FROM timeline_losses WHERE id < ? ORDER BY id DESC LIMIT 1",
      before,
    );
    if (newest === undefined) return [];

    const table = asset === undefined ? "timeline_losses" : "timeline_loss_assets";
    const sql = `SELECT DISTINCT ${column} FROM ${table} INDEXED BY ${table}_${pool === undefined ? "hours" : "pools"}
      WHERE hour > ?3 AND hour <= ?4 AND kind IN (SELECT value FROM json_each(?5))
        ${pool === undefined ? "" : "AND pool = ?1"} ${asset === undefined ? "" : "AND asset = ?2"}
        ${column === "id" ? "AND id < ?6 ORDER BY hour DESC, id DESC" : "ORDER BY hour DESC"} LIMIT ?7`;
    const values = [
      pool ?? null,
      asset ?? null,
      (hour ?? from) - HOUR_S,
      hour ?? Number(newest["hour"]),
      JSON.stringify(kinds),
      before,
    ];

    return this.#query(sql, ...values, limit).map((row) => String(row[column]));
  }
}
