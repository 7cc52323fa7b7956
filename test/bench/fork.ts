// What a first result costs on chains with the heights of public ones, behind a free endpoint's limits.
import { join } from "node:path";
import { aLargeCompound } from "../fixtures/aLargeCompound.ts";
import { PUBLIC_CHAINS } from "../fixtures/fork/aPublicChain.ts";
import { aWorkplace } from "../fixtures/fork/aWorkplace.ts";
import { aPublicPool } from "../fixtures/fork/publicPools.ts";

const FREE_PLAN = { logBlocks: 10, requestsPerSecond: 5 };
const PAST_BORROWERS = [50_000, 500_000];

type Pool = Awaited<ReturnType<typeof aPublicPool>>;

/** Each command begins with an empty cache. Requests that came too fast are not counted. */
async function measureCommand(pool: Pool, name: "assess" | "rehearse") {
  const endpoint = await pool.serve(FREE_PLAN);
  const place = aWorkplace();
  const begun = performance.now();

  try {
    const first = await place.run(
      name,
      name === "assess" ? "--rpc" : "--fork",
      endpoint.url,
      ...pool.options,
    );
    if (first.code !== 0) throw new Error(`${name} has failed:\n${first.stderr}${first.stdout}`);

    const cost = {
      requests: endpoint.asked.length,
      seconds: Math.round((performance.now() - begun) / 1_000),
    };
    if (name === "assess") return cost;

    endpoint.close();
    const replay = await place.run(name, "--replay", join(".breakwater", "rehearsal", "answers.json.gz"));
    const readVerdict = ({ stdout }: typeof first): string => stdout.slice(stdout.indexOf("# Verdict"));

    return { ...cost, replayHasSameVerdict: readVerdict(replay) === readVerdict(first) };
  } finally {
    endpoint.close();
    place.remove();
  }
}

async function measureChain(name: keyof typeof PUBLIC_CHAINS): Promise<readonly [string, object]> {
  process.stderr.write(`Measuring a chain like ${name}.\n`);
  const pool = await aPublicPool(name);
  const costs = {
    assess: await measureCommand(pool, "assess"),
    rehearse: await measureCommand(pool, "rehearse"),
  };
  process.stderr.write(`${JSON.stringify(costs)}\n`);

  return [name, costs];
}

export async function measureFork(): Promise<object> {
  const compoundCalls: Record<number, number> = {};
  for (const borrowers of PAST_BORROWERS) {
    const pool = aLargeCompound(borrowers);
    await pool.read();
    compoundCalls[borrowers] = pool.counted.calls;
  }

  const chains = [];
  for (const name of Object.keys(PUBLIC_CHAINS) as (keyof typeof PUBLIC_CHAINS)[])
    chains.push(await measureChain(name));

  return { ...Object.fromEntries(chains), compoundCalls };
}
