// What users do through an endpoint. Each run starts from the same state of its chain, and knows nothing of an earlier one.
import { mkdtempSync } from "node:fs";
import { join } from "node:path";
import { parseEther, toBeHex } from "ethers";
import { network } from "hardhat";
import type { NetworkConnection } from "hardhat/types/network";
import type { Block } from "../../committee/chain/chain-reader.ts";
import { openEndpoint } from "../../committee/chain/endpoint.ts";
import { createGasWallet } from "../../committee/chain/gas-wallet.ts";
import type { Roster } from "../../committee/chain/roster.ts";
import { withRpc } from "../../committee/commands/open-rpc.ts";
import type { MemberSignature, SignedOrder } from "../../committee/consensus/orders/order.ts";
import { sendInTurn } from "../../committee/jobs/tripwires/send.ts";
import { createPulse, systemClock } from "../../committee/lib/clock.ts";
import { readArguments } from "../../committee/lib/command-line/command.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import { silentLogger } from "../../committee/lib/logger.ts";
import type { Review } from "../../committee/page/review.ts";
import { RISK_CLASSES } from "../../committee/page/types.ts";
import { readDao } from "../../committee/proposals/chain/dao.ts";
import { createGovernorLog } from "../../committee/proposals/chain/governor-log.ts";
import { findLive } from "../../committee/proposals/chain/reader.ts";
import { scoreProposal } from "../../committee/proposals/score.ts";
import { savePrices } from "../../scripts/assess/files.ts";
import { examplePrices } from "../../scripts/assess/prices.ts";
import { levelOf } from "../../scripts/assess/verdict.ts";
import { proposeCommand, reviewCommand } from "../../scripts/proposals/commands.ts";
import { main as propose } from "../../scripts/proposals/propose-main.ts";
import { main as review } from "../../scripts/proposals/review-main.ts";
import * as scored from "../committee/proposals/chain/aReadDao.ts";
import {
  beginNextHour,
  deployCommitteeChain,
  eventually,
  gasKey,
  startMember,
  withTime,
} from "../fixtures/committee/aCommittee.ts";
import { createMemoryHub } from "../fixtures/committee/memoryHub.ts";
import { deployEmergency } from "../fixtures/deployEmergency.ts";
import { assessOne } from "../scripts/assess/assessing.ts";
import { aGovernedMarket } from "../scripts/proposals/aGovernedMarket.ts";

export interface Outcome {
  /** What the user or the chain gets. */
  readonly result: unknown;
  /** Higher is less safe. A result that nobody acts on has none. */
  readonly risk?: number;
  /** What it says it could not read. */
  readonly doubts?: readonly string[];
}

export interface World {
  readonly connection: NetworkConnection;
  readonly run: (url: string) => Promise<Outcome>;
  readonly close?: () => Promise<void>;
}

const TIMEOUT_MS = 60_000;
const chainAt = (url: string) => ({ chainId: 31_337, rpcUrls: [url] });

/** Five of seven members are up, so the report needs each. All read from the same endpoint. */
async function aRound(): Promise<World> {
  const chain = await deployCommitteeChain(await network.create());
  const round = await beginNextHour(chain);
  const readRecords = () =>
    Promise.all(chain.marketIds.map(async (id) => (await chain.oracle.score(id)).record));

  async function run(url: string): Promise<Outcome> {
    const hub = createMemoryHub();
    const starts = [0, 1, 2, 3, 4].map((member) =>
      startMember(chain, member, { hub, parts: { endpoints: [openEndpoint(url, TIMEOUT_MS)] } }),
    );

    try {
      await withTime(Promise.all(starts));
      await eventually("the report", async () => (await readRecords())[0]!.round === round);
      return { result: (await readRecords()).map(String) };
    } finally {
      await Promise.allSettled(starts.map(async (start) => (await start).close()));
    }
  }

  return { connection: chain.connection, run };
}

async function aFreeze(): Promise<World> {
  const connection = await network.create();
  const world = await deployEmergency(connection, 1);
  const { key, address } = gasKey(0);
  await connection.provider.request({ method: "hardhat_setBalance", params: [address, toBeHex(10n ** 20n)] });

  const order = await world.order();
  const signatures = (await world.sign(order)) as MemberSignature[];
  const domain = { chainId: 31_337, guardian: lowerHex(await world.guardian.getAddress()) };
  const signed = { domain, order: { ...order, rung: "freeze", from: "none" }, reason: "" } as SignedOrder;
  const members = [0, 1, 2, 3, 4, 5, 6].map((index) => ({ index, suspended: false }));
  const roster = { configDigest: order.committeeDigest, members } as unknown as Roster;
  const timing = { clock: systemClock, heads: createPulse<Block>(), pollMs: 20, stageMs: 500, turnMs: 0 };

  const run = (url: string): Promise<Outcome> =>
    withRpc(
      async (rpc, signal) => {
        const wallet = createGasWallet(key, 31_337, rpc, {
          recordSent: () => undefined,
          lastSent: () => null,
        });
        const node = { rpc, wallet, signal, log: silentLogger, member: 0, trustsPending: true };

        await sendInTurn(signed, signatures, roster, { ...node, ...timing });
        return { result: await world.rung() };
      },
      chainAt(url),
      TIMEOUT_MS,
    );

  return { connection, run };
}

/** A proposal that empties the treasury through an old allowance, which only its simulation shows. */
async function proposeHiddenDrain(
  { ethers, networkHelpers }: NetworkConnection,
  dao: Pick<scored.World["dao"], "token" | "timelock" | "propose">,
) {
  const payload = await ethers.deployContract("HostilePayload");
  const target = lowerHex(await payload.getAddress());
  const timelock = await dao.timelock.getAddress();

  await dao.token.mint(timelock, parseEther("1000"));
  await networkHelpers.setBalance(timelock, parseEther("1"));
  await dao.token
    .connect(await ethers.getImpersonatedSigner(timelock))
    .approve(target, parseEther("1000000"));

  const data = payload.interface.encodeFunctionData("execute", [await dao.token.getAddress(), timelock]);
  await dao.propose([{ target, data }], "# Upkeep\nRuns the vault's upkeep.");
  return target;
}

async function aScore(): Promise<World> {
  const world = await scored.inSeconds();
  const target = await proposeHiddenDrain(scored.connection, world.dao);
  const known = { functions: ["execute(address,address)"], verified: [target], established: [target] };
  const config = scored.configOf(world, known);
  const { multicall, oracle } = world.addresses;

  const run = (url: string): Promise<Outcome> =>
    withRpc(
      async (reader, signal) => {
        const block = await reader.head(signal);
        const history = await createGovernorLog(reader, config.governor, 0n).read(block, signal);
        const at = { reader, multicall, blockHash: block.hash, signal };
        const dao = await readDao({
          config,
          chainId: 31_337,
          freshBlocks: BigInt(scored.FRESH),
          history,
          block,
          at,
        });

        const [live] = await findLive(dao, oracle);
        const { snapshot, degraded } = await scored.snapshotOf(live!);
        const { scoreBps } = scoreProposal(snapshot);

        // A flagged score fixes no class.
        return degraded ? { result: scoreBps, doubts: ["degraded"] } : { result: scoreBps, risk: scoreBps };
      },
      chainAt(url),
      TIMEOUT_MS,
    );

  return { connection: scored.connection, run };
}

async function readPrinted(command: () => Promise<unknown>): Promise<unknown> {
  const write = process.stdout.write.bind(process.stdout);
  const printed: string[] = [];
  process.stdout.write = (text: string) => printed.push(text) > 0;

  try {
    await command();
  } finally {
    process.stdout.write = write;
  }
  return JSON.parse(printed.join(""));
}

const toOutcome = (reviews: readonly Review[], calls?: unknown): Outcome => ({
  result: { calls, reviews: reviews.map(({ title, review: verdict }) => ({ title, ...verdict })) },
  risk: Math.max(...reviews.map((one) => RISK_CLASSES.indexOf(one.review.class))),
  doubts: reviews.flatMap(({ unchecked, notKnownYet = [] }) => [...unchecked, ...notKnownYet]),
});

type Market = Awaited<ReturnType<typeof aGovernedMarket>>;

async function aCommand(run: (market: Market, words: readonly string[]) => Promise<Outcome>): Promise<World> {
  const market = await aGovernedMarket();
  await proposeHiddenDrain(market.connection, market.dao);
  savePrices(join(market.folder, "data"), examplePrices(undefined));

  const listWords = (url: string): string[] => {
    const cache = mkdtempSync(join(market.folder, "cache-"));
    return ["--rpc", url, "--pool", market.pool, "--cache", cache];
  };
  return { connection: market.connection, run: (url) => run(market, listWords(url)), close: market.close };
}

export const RUNS: Readonly<Record<string, () => Promise<World>>> = {
  "a round": aRound,
  "a freeze": aFreeze,
  "a proposal's score": aScore,

  assess: () =>
    aCommand(async ({ folder }, words) => {
      const assessment = await assessOne(...words, "--data", join(folder, "data"));
      const { flags, tripwires, verdict, loans, cases, assets } = assessment;

      return {
        result: { verdict, loans, cases, assets, trips: tripwires?.trips },
        risk: levelOf(assessment) === "low" ? 0 : 1,
        doubts: [...flags, ...(tripwires?.faults ?? [])],
      };
    }),

  review: () =>
    aCommand(async ({ governor }, words) => {
      const options = readArguments(reviewCommand, [...words, "--governor", governor, "--json"]);
      const { proposals } = (await readPrinted(() => review(options))) as { proposals: Review[] };

      return toOutcome(proposals);
    }),

  propose: () =>
    aCommand(async ({ governor, folder, write }, words) => {
      const file = join(folder, write("lines.txt", "# A change\nWETH's LTV to 79 %\n"));
      const options = readArguments(proposeCommand, [file, ...words, "--governor", governor, "--json"]);
      const printed = (await readPrinted(() => propose(options))) as { review: Review };

      return toOutcome([printed.review], printed.review.calls);
    }),
};
