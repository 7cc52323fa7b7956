import { isDeepStrictEqual } from "node:util";
import { measureScoring } from "./models.ts";
import { openStage } from "./stage.ts";
import type { Size, Stage } from "./stage.ts";
import { median, percentile } from "./statistics.ts";

const USUAL: Size = { members: 7, markets: 12 };
/** The most members that a committee may have, and the most markets of an oracle. */
const LARGER: readonly Size[] = [
  { members: 16, markets: 12 },
  { members: 31, markets: 12 },
  { members: 7, markets: 64 },
];
/** The first rounds open connections and warm caches: they are run and not counted. */
const UNCOUNTED = 5;
/** How often in a run the nodes' memory is read. */
const READINGS = 8;

type Round = Awaited<ReturnType<Stage["playRound"]>>;

/** Times the rounds of one committee. */
async function startTiming(stage: Stage) {
  for (let round = 0; round < UNCOUNTED; round++) await stage.playRound();
  const cpuBefore = stage.cpuMs();
  const durations: number[] = [];
  const rssMbAfterRounds: Record<number, number> = {};
  const rssMb = async () => (await stage.statuses()).map(({ rssBytes }) => Math.round(rssBytes / 2 ** 20));
  return {
    async play(readsMemory: boolean): Promise<Round> {
      const round = await stage.playRound();
      durations.push(round.ms);
      if (readsMemory) rssMbAfterRounds[durations.length] = Math.max(...(await rssMb()));
      return round;
    },
    async figures() {
      const nodeCpuMsPerRound = Math.round((stage.cpuMs() - cpuBefore) / durations.length);
      const timings = (await stage.statuses()).flatMap((status) => status.timings.slice(-durations.length));
      const steps = Object.keys(timings[0] ?? {}).filter((name) => name.endsWith("Ms") && name !== "totalMs");
      const medianOf = (step: string) => Number(median(timings.map((timing) => timing[step]!)).toFixed(1));
      return {
        roundMs: {
          p50: Math.round(percentile(durations, 0.5)),
          p99: Math.round(percentile(durations, 0.99)),
        },
        nodeCpuMsPerRound,
        /** Of the median node at the end, and of the largest on the way. */
        nodeRssMb: median(await rssMb()),
        rssMbAfterRounds,
        stagesMs: Object.fromEntries(steps.map((step) => [step, medianOf(step)])),
      };
    },
  };
}

/**
 * The time from a new block to the accepted report, where it goes, and the nodes' memory. The nodes of the clone `beside`
 * play the same rounds in turn with ours, so that a busy machine slows both alike.
 */
export async function measureRounds(rounds = 40, beside?: string, size = USUAL) {
  const stages: Stage[] = [];
  try {
    stages.push(await openStage(size));
    if (beside !== undefined) stages.push(await openStage(size, beside));
    const ours = await startTiming(stages[0]!);
    const theirs = stages[1] && (await startTiming(stages[1]));
    let equalReports = 0;
    for (let round = 1; round <= rounds; round++) {
      const readsMemory = round % Math.ceil(rounds / READINGS) === 0;
      const [own, other] = [await ours.play(readsMemory), await theirs?.play(readsMemory)];
      if (isDeepStrictEqual(own.report, other?.report)) equalReports += 1;
    }
    return {
      ...(await ours.figures()),
      ...(theirs && { beside: { ...(await theirs.figures()), equalReports } }),
    };
  } finally {
    for (const stage of stages) await stage.close();
  }
}

/** All nodes share this machine, so a node's CPU time says more than the time of the round. */
export async function measureGrowth(rounds = 10): Promise<object> {
  const figures: Record<string, object> = {};
  for (const size of [USUAL, ...LARGER]) {
    const name = `${size.members} members, ${size.markets} markets`;
    process.stderr.write(`${name}.\n`);
    const { roundMs, nodeCpuMsPerRound, nodeRssMb } = await measureRounds(rounds, undefined, size);
    figures[name] = { roundMs: roundMs.p50, nodeCpuMsPerRound, nodeRssMb };
  }
  // No oracle takes ten times the usual markets, so only the node's own work is timed there.
  for (const markets of [USUAL.markets, 10 * USUAL.markets])
    figures[`one node without a chain, ${markets} markets`] = {
      scoringMs: Math.round(await measureScoring(markets)),
    };
  return figures;
}
