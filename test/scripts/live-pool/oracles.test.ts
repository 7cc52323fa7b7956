import { expect } from "chai";
import { AbiCoder, id, toBeHex } from "ethers";
import { lowerHex } from "../../../committee/lib/hex.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import type { PinnedReader } from "../../../committee/chain/chain-reader.ts";
import { linkBehind, oracleInWords, readOracle } from "../../../scripts/live-pool/oracles.ts";
import { NEVER } from "../../committee/pool/aLendingPool.ts";
import { aggregate3 } from "../../simulator/multicall.ts";

describe("An oracle", () => {
  const coder = AbiCoder.defaultAbiCoder();
  const round = coder.encode(["uint256[5]"], [[1, 2e11, 1, 1, 1]]);
  const adapter = (words: string) => ({
    "description()": coder.encode(["string"], [words]),
    "latestRoundData()": round,
  });
  const feed = (words: string) => ({ ...adapter(words), "getRoundData(uint80)": round });
  /** The contract at address 1 is the first. */
  const CONTRACTS: readonly (readonly [
    kind: string,
    answers: Readonly<Record<string, string>>,
    words: string,
  ])[] = [
    ["a plain feed", feed("ETH / USD"), "ETH/USD"],
    ["an adapter without rounds", adapter("weETH / USD"), "weETH/USD, not understood"],
    ["an adapter that passes rounds on", feed("weETH / USD CAPO"), "weETH/USD, not understood"],
    [
      "a capped rate over a plain feed",
      {
        ...adapter("weETH / USD CAPO"),
        "assetToBaseAggregator()": toBeHex(1, 32),
        "ratioProvider()": toBeHex(9, 32),
      },
      "ETH/USD, a set rate",
    ],
    [
      "a known adapter over an unknown one",
      { ...adapter("Capped"), "assetToBaseAggregator()": toBeHex(2, 32) },
      "weETH/USD, not understood",
    ],
  ];
  const answerTo = (target: Hex, data: string) =>
    Object.entries(CONTRACTS[Number(target) - 1]?.[1] ?? {})
      .find(([signature]) => data.startsWith(id(signature).slice(2, 10)))?.[1]
      .slice(2) ?? null;
  const call = (_: Hex, data: Hex) => Promise.resolve(`0x${aggregate3(data.slice(2), answerTo)}`);
  const at = { reader: { call }, multicall: "0x", blockHash: "0x", signal: NEVER } as unknown as PinnedReader;

  for (const [i, [kind, , words]] of CONTRACTS.entries())
    it(`that is ${kind} reads as "${words}"`, async () => {
      expect(oracleInWords(await readOracle(lowerHex(toBeHex(i + 1, 20)), at))).to.equal(words);
    });
});

describe("The link behind an oracle", () => {
  const CASES: readonly (readonly [
    symbol: string,
    pairs: string,
    hasRate: boolean,
    follows: string | null,
    pricedBy?: string,
  ])[] = [
    ["MKR", "ETH/USD MKR/ETH", false, "MKR"],
    ["wstETH", "stETH/USD", true, "ETH", "market"],
    ["wstETH", "", true, "ETH", "rate"],
    ["sAVAX", "AVAX/USD", true, "AVAX", "rate"],
    ["EURC", "EURC/USD EUR/USD", false, "EURC"],
    ["USDC", "LINK/USD", false, "LINK"],
    ["VAULT7", "ETH/USD", true, "ETH", "rate"],
  ];
  for (const [symbol, pairs, hasRate, follows, pricedBy] of CASES) {
    it(`lets ${symbol} on ${pairs || "no feed"} follow ${follows ?? "nothing"}`, () => {
      const legs = [...pairs.matchAll(/(\w+)\/(\w+)/g)].map(([, base = "", quote = ""]) => ({
        feed: lowerHex("0x"),
        base,
        quote,
      }));
      expect(linkBehind({ legs, hasRate }, symbol, 1)).to.include({ follows, pricedBy });
    });
  }
});
