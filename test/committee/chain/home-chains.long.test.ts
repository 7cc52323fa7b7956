import { expect } from "chai";
import { Transaction } from "ethers";
import { network } from "hardhat";
import type { Endpoint } from "../../../committee/chain/endpoint.ts";
import { ChainError } from "../../../committee/chain/errors.ts";
import { createGasWallet } from "../../../committee/chain/gas-wallet.ts";
import type { SentRecord } from "../../../committee/chain/gas-wallet.ts";
import { transmissionOrder } from "../../../committee/consensus/transmit.ts";
import { createRpc } from "../../../committee/chain/rpc.ts";
import { transmit } from "../../../committee/consensus/transmit.ts";
import { systemClock, createPulse } from "../../../committee/lib/clock.ts";
import { lowerHex } from "../../../committee/lib/hex.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { silentLogger } from "../../../committee/lib/logger.ts";
import type { Block } from "../../../committee/chain/chain-reader.ts";
import { readRoster } from "../../../committee/chain/roster.ts";
import type { QuorumReport } from "../../../committee/consensus/quorum/select.ts";
import { aReport, mineNextRound } from "../../fixtures/aReport.ts";
import type { Report } from "../../fixtures/aReport.ts";
import { becomeArbitrum } from "../../fixtures/becomeArbitrum.ts";
import { gasKey } from "../../fixtures/committee/aCommittee.ts";
import { HOME_CHAINS, homeEndpoint } from "../../fixtures/committee/homeChains.ts";
import type { HomeChain } from "../../fixtures/committee/homeChains.ts";
import { deployOracle } from "../../fixtures/deployOracle.ts";

const NEVER = new AbortController().signal;

/** Ends the transmission at the first refusal, of which it would otherwise wait for its next turn. */
function untilRefused() {
  const over = new AbortController();
  const warn = (fields: object) => {
    over.abort(new Error(JSON.stringify(fields)));
  };
  return { signal: over.signal, log: { ...silentLogger, warn } };
}

/** A report as the node holds it. */
function toQuorumReport(
  report: Report,
  configDigest: Hex,
  marketIds: readonly Hex[],
  modelHash: Hex,
): QuorumReport {
  const { round, observedAt, blockNumber } = report;
  const header = { configDigest, round, observedAt, blockNumber, blockHash: report.blockHash as Hex };
  const hex = (value: string) => value as Hex;
  return {
    header,
    observations: report.observations.map(({ member, snapshotRoot, explanationRoot, scores, r, vs }) => ({
      member,
      observation: {
        ...header,
        modelHash,
        snapshotRoot: hex(snapshotRoot),
        explanationRoot: hex(explanationRoot),
        scores: hex(scores),
      },
      r: hex(r),
      vs: hex(vs),
    })),
    preview: marketIds.map((marketId) => ({
      marketId,
      contributors: report.observations.length,
      scoreBps: 100,
      spreadBps: 0,
    })),
  };
}

/** An endpoint whose cap on fees allows so much gas, however low the price ceiling is. */
const withFeeCap = (endpoint: Endpoint, mostGas: number): Endpoint => ({
  ...endpoint,
  send: (method, params, signal) =>
    method === "eth_sendRawTransaction" && Transaction.from(params[0] as string).gasLimit > mostGas
      ? Promise.reject(new ChainError("RPC_REFUSED", "Transaction fee cap exceeded"))
      : endpoint.send(method, params, signal),
});

/** The first member in turn sends a report of the newest block that the chain's endpoint shows. */
async function reportOn(home: HomeChain, markets = 1, mostGas = Infinity) {
  const connection = await network.create({ override: { chainId: home.chainId } });
  const { ethers, provider, networkHelpers } = connection;
  const suite = await deployOracle(ethers, { markets });
  const multicall = lowerHex(await (await ethers.deployContract("Multicall3")).getAddress());
  if (home.ahead > 0n) await becomeArbitrum(connection);
  await networkHelpers.setBalance(gasKey(0).address, 10n ** 18n);
  await mineNextRound(ethers, suite);
  await networkHelpers.mine(home.pendingBehind);

  const { chainId } = home;
  const endpoints = [withFeeCap(homeEndpoint(provider, home), mostGas)];
  const { signal, log } = untilRefused();
  const clock = systemClock;
  const rpc = createRpc({ endpoints, chainId, clock, log, onFailure: () => undefined });
  const head = await rpc.head(NEVER);
  const [oracle, committee] = [
    lowerHex(await suite.oracle.getAddress()),
    lowerHex(await suite.committee.getAddress()),
  ];
  const roster = await readRoster(oracle, committee, {
    reader: rpc,
    multicall,
    blockHash: head.hash,
    signal: NEVER,
  });
  const report = await aReport(ethers, suite, { observation: { blockNumber: head.number } });
  const sent: SentRecord[] = [];
  const wallet = createGasWallet(gasKey(0).key, chainId, rpc, {
    recordSent: (record) => sent.push(record),
    lastSent: () => sent.at(-1) ?? null,
  });
  const members = roster.members.map(({ index }) => index);
  const marketIds = roster.markets.map(({ id }) => id);
  const result = await transmit(
    toQuorumReport(report, roster.configDigest, marketIds, roster.members[0]!.modelHash),
    roster,
    {
      rpc,
      wallet,
      oracle,
      multicall,
      clock,
      log,
      dryRun: false,
      pollMs: 10,
      stageMs: 1_000,
      member: transmissionOrder(roster.configDigest, report.round, members)[0]!,
      heads: createPulse<Block>(),
      policyOf: () => ({ deviationBps: 0, maxAgeSeconds: 0 }),
    },
    signal,
  );
  const [record] = await suite.oracle.score(marketIds[0]!);
  const rounds = await Promise.all(marketIds.map(async (id) => (await suite.oracle.score(id)).record.round));
  return {
    result,
    sent,
    record,
    head,
    rounds,
    reports: await ethers.provider.getTransactionCount(wallet.address),
  };
}

describe("A report of the newest block", () => {
  for (const home of HOME_CHAINS) {
    it(`is taken at the first try on ${home.name}`, async () => {
      const { result, sent, record, head } = await reportOn(home);
      expect(result).to.deep.equal({ outcome: "accepted", by: "self", txHash: sent[0]!.hash });
      expect(sent).to.have.length(1);
      expect(record.blockNumber).to.equal(head.number);
    });
  }
});

describe("A report of 24 markets under a cap on fees", () => {
  for (const [mostGas, title, isWhole] of [
    [1_100_000, "is sent whole where it fits without its margin of gas", true],
    [400_000, "is split where it does not", false],
  ] as const) {
    it(`N2: ${title}`, async () => {
      const { result, rounds, reports, record } = await reportOn(HOME_CHAINS[0]!, 24, mostGas);

      expect(result).to.include({ outcome: "accepted", by: "self" });
      expect(record.round).to.be.above(0n);
      expect(new Set(rounds)).to.deep.equal(new Set([record.round]));
      expect(reports === 1).to.equal(isWhole);
    });
  }
});
