import { id, zeroPadValue } from "ethers";
import type { LogQuery, RawLog } from "../chain/logs.ts";
import type { Hex } from "../lib/hex.ts";
import { tokenAbi } from "../lib/token.ts";
import { gaugeOf } from "./gauge.ts";
import type { Gauge } from "./gauge.ts";

/** What a pool holds of one asset and has not lent, in whole tokens. */
export interface Cash extends Gauge {
  readonly moves: readonly Move[];
}

/** Events with which cash leaves or enters. */
export interface Move {
  readonly query: LogQuery;
  /** The whole tokens that left with an event; negative for what came in. */
  readonly outflowOf: (log: RawLog) => number;
}

const TRANSFER = id("Transfer(address,address,uint256)");

/** One of an event's numbers that are not indexed; a negative place counts from the last. */
export const numberIn = ({ data }: RawLog, place: number): number =>
  Number(BigInt(`0x${data.slice(2).match(/.{64}/g)?.at(place) ?? "0"}`));

/** The token's own count. An exploit that gets round the pool's books shows in it too. */
export function cashAt(token: Hex, holder: Hex, unit: number): Cash {
  const topic = zeroPadValue(holder, 32);

  return {
    ...gaugeOf(tokenAbi.at(token).balanceOf(holder), unit),
    moves: [
      { query: { address: token, topics: [TRANSFER, topic] }, outflowOf: (log) => numberIn(log, 0) / unit },
      {
        query: { address: token, topics: [TRANSFER, null, topic] },
        outflowOf: (log) => -numberIn(log, 0) / unit,
      },
    ],
  };
}

export const sumCash = (parts: readonly Cash[]): Cash => ({
  calls: parts.flatMap(({ calls }) => calls),
  read: (answers) => parts.reduce((sum, part) => sum + part.read(answers), 0),
  moves: parts.flatMap(({ moves }) => moves),
});
