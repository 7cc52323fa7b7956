import { network } from "hardhat";
import { aReport, mineNextRound } from "../fixtures/aReport.ts";
import { aCountedRound, commitIn, deployLedger, passWindow, writeHours } from "../fixtures/deployLedger.ts";
import { gasOf } from "./gas-of.ts";

/** Whole-transaction gas of one round of seven members: a feed that speaks every hour, windows of 24 hours. */
interface LedgerGasFigures {
  /** Of a member whom the report has left out. */
  readonly commit: number;
  /** Of one market. */
  readonly settle: number;
  /** A share of `settle`: 26 rounds are read for one market. */
  readonly settlePerFeedRound: number;
  /** Of all markets at once. */
  readonly account: number;
  /** Settle and account, divided by members and markets. */
  readonly perMemberEvent: number;
  readonly closeEpoch: number;
}

const FEED_ROUNDS = 26;

/** In steady state: the third round of an epoch, every member's standing written before. */
async function gasWith(markets: number): Promise<LedgerGasFigures> {
  const { ethers } = await network.create();
  const suite = await deployLedger(ethers, { markets });
  const { ledger, keys, marketIds } = suite;
  const entry = (member: number, market: number) => ({ scoreBps: 100 + ((member * 37 + market * 61) % 97) });
  await aCountedRound(ethers, suite, { entry });
  await aCountedRound(ethers, suite, { entry });
  await mineNextRound(ethers, suite);
  const report = await aReport(ethers, suite, { members: [...keys.keys()], entry });
  const { observations } = report;
  await suite.oracle.submit({ ...report, observations: observations.slice(1) });
  const commit = await gasOf(commitIn(suite, { ...report, observations: observations.slice(0, 1) }));
  const committeeDigest = await suite.committee.digest();
  const marketsDigest = await suite.oracle.marketsDigest();
  const startRoundId = await writeHours(suite, report.observedAt);
  const round = { report, committeeDigest, marketsDigest, startRoundId };
  await passWindow(ethers, round);
  let settled = 0;
  for (const marketId of marketIds) {
    settled += await gasOf(ledger.settle(marketsDigest, marketId, report.observedAt, startRoundId, 100));
  }
  const account = await gasOf(ledger.account(report, committeeDigest, marketsDigest));
  // The second half of a round, past the epoch's end.
  const closableAt = (Number(report.round) + 24 * 8) * 3_600 + 1_800;
  await ethers.provider.send("evm_setNextBlockTimestamp", [closableAt]);
  return {
    commit,
    settle: Math.round(settled / markets),
    settlePerFeedRound: Math.round(settled / markets / FEED_ROUNDS),
    account,
    perMemberEvent: Math.round((settled + account) / keys.length / markets),
    closeEpoch: await gasOf(ledger.closeEpoch()),
  };
}

export async function measureLedgerGas(): Promise<Readonly<Record<string, LedgerGasFigures>>> {
  return { oneMarket: await gasWith(1), tenMarkets: await gasWith(10) };
}
