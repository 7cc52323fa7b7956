import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { ZeroAddress, zeroPadValue } from "ethers";
import { z } from "zod";
import { startChain } from "../../scripts/local-chain/chain.ts";
import type { LocalChain } from "../../scripts/local-chain/chain.ts";
import { startCommittee } from "../../scripts/local-chain/committee.ts";
import { makeMembers, readModels } from "../../scripts/local-chain/members.ts";
import type { Member } from "../../scripts/local-chain/members.ts";
import { activateModel } from "../fixtures/deployOracle.ts";
import { createBenchFeeds } from "./feeds.ts";

const HISTORY_HOURS = 1_150;
const HOUR_S = 3_600;
/** What the deployment may take on the chain's clock. */
const SETUP_S = 4 * HOUR_S;
const FIRST_HOUR = Date.UTC(2024, 0, 1) / 1_000;

export interface Size {
  readonly members: number;
  readonly markets: number;
}

const statusSchema = z.object({
  rssBytes: z.number(),
  timings: z.array(z.record(z.string(), z.coerce.number())),
});

export type Stage = Awaited<ReturnType<typeof openStage>>;

/** A chain and a committee of node processes on it. They run the sources in the folder `clone`, or else these. */
export async function openStage(size: Size, clone?: string) {
  const folder = mkdtempSync(join(tmpdir(), "breakwater-bench-"));
  const chain = await startChain(FIRST_HOUR - SETUP_S, 0);
  const feeds = await createBenchFeeds(chain, size.markets);
  await feeds.push(FIRST_HOUR - HISTORY_HOURS * HOUR_S, FIRST_HOUR - HOUR_S);
  const members = await makeMembers(folder, readModels(), size.members);
  const breakwater = await deployOracle(chain, members, feeds.markets);
  const multicall = await (await chain.connection.ethers.deployContract("Multicall3")).getAddress();
  const main = clone === undefined ? undefined : resolve(clone, "committee/main.ts");
  const stopSharing = shareReads(chain);
  const committee = await startCommittee({
    chain,
    panel: feeds.panel,
    multicall,
    breakwater,
    members,
    main,
  });
  const close = async (): Promise<void> => {
    await committee.stop();
    await chain.close();
    rmSync(folder, { recursive: true, force: true });
  };
  await committee.ready().catch(async (error: unknown) => {
    await close();
    throw error;
  });
  stopSharing();
  let hour = FIRST_HOUR - HOUR_S;
  return {
    /** One hour: prices in a new block, then the report. `ms` is the time from that block to the report's acceptance. */
    async playRound() {
      hour += HOUR_S;
      await chain.setNextTime(hour);
      await feeds.push(hour, hour);
      const start = performance.now();
      const report = await committee.report(hour / HOUR_S);
      const ms = performance.now() - start;
      if (report === undefined)
        throw new Error(`The nodes brought no report of round ${hour / HOUR_S}: the machine is too busy.`);
      await committee.allSay("round.finished", hour / HOUR_S);
      return { ms, report };
    },
    statuses: () =>
      Promise.all(
        members.map(async ({ httpPort }) => {
          const response = await fetch(`http://127.0.0.1:${httpPort}/status`);
          return statusSchema.parse(await response.json());
        }),
      ),
    cpuMs: () => committee.pids.reduce((sum, pid) => sum + cpuMsOf(pid), 0) / size.members,
    close,
  };
}

/** All nodes read the same history when they start. Until the returned function is called, the chain computes it once. */
function shareReads({ connection: { provider } }: LocalChain): () => void {
  const [request, answers] = [provider.request.bind(provider), new Map<string, Promise<unknown>>()];
  provider.request = (call) => {
    if (call.method !== "eth_call") return request(call);
    const key = JSON.stringify(call.params);
    if (!answers.has(key)) answers.set(key, request(call));
    return answers.get(key)!;
  };
  return () => (provider.request = request);
}

/** User and system time of a process, from Linux's /proc in its ticks of 10 ms; NaN on other systems. */
function cpuMsOf(pid: number): number {
  if (process.platform !== "linux") return NaN;
  const [user, system] = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ")[1]!.split(" ").slice(11);
  return 10 * (Number(user) + Number(system));
}

async function deployOracle(
  { connection: { ethers } }: LocalChain,
  members: readonly Member[],
  markets: readonly { readonly feed: string; readonly thresholdBps: number }[],
) {
  const [admin] = await ethers.getSigners();
  if (admin === undefined) throw new Error("The chain has no account to deploy from.");
  const registry = await ethers.deployContract("ModelRegistry", [admin, admin]);
  for (const model of new Set(members.map((member) => member.model))) {
    const { sha256, featureSchema, id } = model.manifest;
    await activateModel(registry, sha256, featureSchema, `committee/models/${id}/README.md`);
  }
  const committee = await ethers.deployContract("Committee", [registry, ZeroAddress, admin, admin]);
  const configs = members.map(({ signer, weightBps, model }) => ({
    signer,
    operator: signer,
    modelHash: model.manifest.sha256,
    weightBps,
  }));
  const faults = Math.floor((members.length - 1) / 3);
  await committee.configure(configs, faults, Math.min(3, faults + 1), 1);
  const oracle = await ethers.deployContract("RiskOracle", [committee, HOUR_S, 2 * HOUR_S, admin]);
  await oracle.configureMarkets(
    markets.map(({ feed, thresholdBps }) => ({
      kind: 0,
      target: feed,
      subject: zeroPadValue(feed, 32),
      threshold: thresholdBps,
      horizon: 24 * HOUR_S,
      referenceFeed: feed,
    })),
  );
  return { committee, oracle };
}
