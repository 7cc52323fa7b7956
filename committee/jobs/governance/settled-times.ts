import { settledBefore } from "../../chain/log-cursor.ts";
import type { Timepoints } from "../../proposals/chain/clock.ts";
import type { Dao } from "../../proposals/chain/dao.ts";

const MOST_KEPT = 100_000;

/** Keeps the times of settled blocks. Without that, each examination of a proposal reads the block of every vote again. */
export class SettledTimes {
  readonly #kept = new Map<string, bigint>();

  wrap({ times, block }: Pick<Dao, "times" | "block">): Timepoints {
    const remember =
      (name: "timeOf" | "timepointOf" | "blockAt") =>
      async (asked: bigint): Promise<bigint> => {
        const key = `${name} ${asked}`;
        const answer = this.#kept.get(key) ?? (await times[name](asked));
        const number = name === "blockAt" ? answer : asked;

        if (this.#kept.size >= MOST_KEPT) this.#kept.clear();
        if (number < settledBefore(block.number)) this.#kept.set(key, answer);
        return answer;
      };

    return {
      ...times,
      timeOf: remember("timeOf"),
      timepointOf: remember("timepointOf"),
      blockAt: remember("blockAt"),
    };
  }
}
