// What `dev --fork` and `rehearse` cost on Aave with six reserves and 2,000 loans, from a real geth behind a limited endpoint.
import { aSource, deployAaveWithLoans, deployAssets } from "../fixtures/fork/aSource.ts";
import type { Source } from "../fixtures/fork/aSource.ts";
import { aWorkplace } from "../fixtures/fork/aWorkplace.ts";
import type { Workplace } from "../fixtures/fork/aWorkplace.ts";
import { measurePublicChains } from "./public-chains.ts";

const LOANS = 2_000;
/** More than one request for logs may span. */
const LATER_BLOCKS = 2_100;

interface Cost {
  readonly seconds: number;
  readonly requests: number;
}

/** Resolves with the options that fork it. */
async function deployPool(source: Source): Promise<readonly string[]> {
  const assets = await deployAssets(source.connection);
  const { providerAddress } = await deployAaveWithLoans(source.connection, assets, LOANS);
  await source.addBlocks(LATER_BLOCKS);

  return ["--fork", source.proxy.url, "--pool", providerAddress, "--second", `WETH=${assets.secondFeed}`];
}

/** Returns what tells the cost since now. */
function startCounting({ proxy }: Source, title: string): () => Cost {
  process.stderr.write(`Timing ${title}.\n`);
  const begun = performance.now();
  const before = proxy.asked.length;

  return () => ({
    seconds: Math.round((performance.now() - begun) / 100) / 10,
    requests: proxy.asked.length - before,
  });
}

async function measureDev(source: Source, place: Workplace, options: readonly string[]): Promise<Cost> {
  const readCost = startCounting(source, `dev ${options[0] ?? "without a fork"}`);
  const dev = await place.startDev(...options);
  const cost = readCost();

  await dev.stop();
  return cost;
}

async function measureCommand(
  source: Source,
  place: Workplace,
  name: string,
  options: readonly string[] = [],
): Promise<Cost> {
  const readCost = startCounting(source, name);
  const { code, stdout, stderr } = await place.run(name, ...options);
  if (code !== 0) throw new Error(`${name} has failed:\n${stderr}${stdout}`);

  return readCost();
}

const divide = (one: Cost, other: Cost): number => Number((one.seconds / other.seconds).toFixed(2));

/** Everything is compiled before. The rehearsal has a folder of its own, so it begins without a cache and without a draft. */
async function measureGeth(): Promise<object> {
  const source = await aSource();
  const ofDev = aWorkplace();
  const ofRehearsal = aWorkplace();

  try {
    const options = await deployPool(source);
    const plain = await measureDev(source, ofDev, []);
    const first = await measureDev(source, ofDev, options);
    const second = await measureDev(source, ofDev, options);

    const start = await measureCommand(source, ofDev, "start");
    const rehearsal = await measureCommand(source, ofRehearsal, "rehearse", options);
    if (source.proxy.writes.length > 0) throw new Error(`The source was sent ${source.proxy.writes.join()}.`);

    return {
      devFork: { first, second, plainDevSeconds: plain.seconds, ratio: divide(first, plain) },
      rehearse: { ...rehearsal, startSeconds: start.seconds, ratio: divide(rehearsal, start) },
    };
  } finally {
    await source.close();
    ofDev.remove();
    ofRehearsal.remove();
  }
}

export const measureFork = async (): Promise<object> => ({
  ...(await measurePublicChains()),
  ...(await measureGeth()),
});
