import { expect } from "chai";
import { readFileSync } from "node:fs";
import { gasOfRound } from "../../../../committee/node/vitals.ts";
import { costOfReports, moneyOf } from "../../../../committee/commands/doctor/check.ts";
import type { Roster } from "../../../../committee/chain/roster.ts";
import { gasKey } from "../../../fixtures/committee/aCommittee.ts";

const GWEI = 10n ** 9n;
const { signal } = new AbortController();

interface Measured {
  readonly report: Record<"oneMarket5of7" | "perMarketAt10" | "perMarketAt50" | "oneMarket21of31", number>;
}

describe("The gas money that a node needs", () => {
  it("follows what reports were measured to cost", () => {
    const file = new URL("../../../snapshots/gas.json", import.meta.url);
    const { report } = JSON.parse(readFileSync(file, "utf8")) as Measured;
    const cases: readonly (readonly [quorum: number, markets: number, reportGas: number])[] = [
      [5, 1, report.oneMarket5of7],
      [5, 10, 10 * report.perMarketAt10],
      [5, 50, 50 * report.perMarketAt50],
      [21, 1, report.oneMarket21of31],
    ];
    for (const [quorum, markets, measured] of cases) {
      expect(Number(gasOfRound(quorum, markets))).to.be.closeTo(measured, Math.round(measured * 0.03));
    }
  });

  it("is told for a member's share of a month, at the price that the chain takes, to an account that is empty", async () => {
    const answers: Record<string, unknown> = {
      eth_getBlockByNumber: { baseFeePerGas: `0x${(3n * GWEI).toString(16)}` },
      eth_maxPriorityFeePerGas: `0x${GWEI.toString(16)}`,
      eth_getBalance: "0x0",
    };
    const rpc = { send: (method: string) => Promise.resolve(answers[method]) };
    const roster = {
      members: Array.from({ length: 7 }),
      quorum: 5,
      markets: [{}],
      roundLength: 3_600n,
    } as unknown as Roster;
    const need = await costOfReports(roster, 1, rpc, signal);
    // 135,900 gas, 4 gwei, 720 rounds, a seventh.
    expect(await moneyOf(gasKey(0).key, rpc, signal, need).catch(String)).to.match(
      /is empty: send it some of the chain's currency; 30 days of reports cost about 0\.056 at the present 4 gwei$/,
    );
  });
});
