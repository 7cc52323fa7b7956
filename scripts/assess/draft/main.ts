import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { getAddress } from "ethers";
import { modelFolder, modelNames } from "../../../committee/scoring/shipped-models.ts";
import { loadModel } from "../../../committee/scoring/inference/model.ts";
import { lowerHex } from "../../../committee/lib/hex.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { percent, trueOf } from "../../../committee/lib/words.ts";
import { assignModels, readMemberFiles } from "../../deploy/members.ts";
import { PANEL_FEEDS } from "../../../committee/commands/config/decided.ts";
import { hasCode, openChain } from "../../command-line/chain.ts";
import type { Chain } from "../../command-line/chain.ts";
import { HOUR_S } from "../../market-data/hours.ts";
import { MARKET_ASSETS } from "../../market-data/panel.ts";
import { candidatesOf } from "../../live-pool/history.ts";
import { sourcesOf } from "../../live-pool/tripwires.ts";
import type { AssessOptions } from "../command.ts";
import { AssessError } from "../../live-pool/errors.ts";
import { listed, several } from "../../report/words.ts";
import { canTrail, describeCaps, draftCaps } from "../../protocols/default-caps.ts";
import { chooseBounds } from "./bounds/choose.ts";
import { describeBounds } from "./bounds/describe.ts";
import { backsLoans, choose } from "./choices.ts";
import type { Choice } from "./choices.ts";
import { findSecondPrices } from "./reference-prices.ts";
import { fileOf } from "./file.ts";
import type { Decided } from "./file.ts";
import { lendingOf } from "./lending.ts";
import { describeProxies, findProxies } from "./proxies.ts";
import { readAnyMarket } from "./read-market.ts";
import { describeTripwires } from "./tripwires.ts";
import { readPrices } from "./prices.ts";
import type { Reserve } from "../../protocols/draft.ts";

const [LEAST_MEMBERS, MOST_MEMBERS] = [4, 31];

/** Writes the parameters of a deployment on a live market. Resolves with what it chose, and with that in words. */
export async function draft(file: string, options: AssessOptions) {
  // A draft becomes the reviewed file, so not even an earlier draft is replaced.
  if (existsSync(file))
    throw new AssessError(
      `${file} exists and is not overwritten: name another file for --parameters, or delete it.`,
    );
  const members = membersOf(options.members);
  const chain = await openChain(options.rpc ?? "", options.multicall);
  try {
    const { choices, decided, notices } = await decide(chain, members, options);
    const json = await fileOf(choices, decided);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, `${JSON.stringify(json, null, 2)}\n`, { flag: "wx" });
    return { choices, text: [...notices, inWords(file, choices, decided, options)].join("\n") };
  } finally {
    chain.rpc.close();
  }
}

function membersOf(files: readonly string[]): Decided["members"] {
  const members = readMemberFiles(files);
  if (files.length > 0 && (files.length < LEAST_MEMBERS || files.length > MOST_MEMBERS)) {
    throw new AssessError(
      `A committee has ${LEAST_MEMBERS} to ${MOST_MEMBERS} members, not ${files.length}: name the member.json of each, or none.`,
    );
  }

  return assignModels(members);
}

async function decide(chain: Chain, members: Decided["members"], options: AssessOptions) {
  const [address, { chainId }, { block, at }] = [lowerHex(options.pool ?? ""), chain, await chain.pin()];
  if (!(await hasCode(chain.rpc, address, "latest", chain.signal)))
    throw new AssessError(`There is no contract at ${address} on chain ${chainId}: check --pool and --rpc.`);
  const market = await readAnyMarket(address, at, chain, options.feed);
  const { pool, admin, reserves } = market;
  if (options.caps && (market.caps?.sides.length ?? 0) === 0)
    throw new AssessError("--caps demands trailing caps, and this pool can have none: leave it away.");
  const depths = options.depth.map(({ asset, value }) => ({
    reserve: asset === undefined ? undefined : reserveCalled(reserves, "depth", asset),
    value,
  }));
  for (const { asset = "" } of options.feed)
    if (!MARKET_ASSETS.includes(asset)) reserveCalled(reserves, "feed", asset);
  const depthOf: Decided["depthOf"] = (reserve) =>
    (depths.findLast((one) => one.reserve === reserve) ?? depths.findLast((one) => !one.reserve))?.value;
  const seconds = await findSecondPrices(pool, reserves, await sourcesOf(reserves, chain, options), chain);
  const cappable = reserves.filter(canTrail).map((reserve) => ({
    ...reserve,
    isCollateral: backsLoans(reserve),
    depthUsd: depthOf(reserve) ?? seconds.depthsUsd.get(reserve.token),
  }));
  const decided: Decided = {
    chainId,
    market,
    members,
    dao: options.dao ?? admin,
    brake: options.brake,
    bond: bondOf(reserves, options.bond),
    depthOf,
    seconds,
    modelFeeds: findModelFeeds(reserves, chainId, options),
    caps: options["no-caps"] || market.caps === undefined ? null : draftCaps(cappable, market.caps),
    bounds: await chooseBounds(market, seconds, chain, { block, at }),
    proxies: await findProxies(reserves.filter(backsLoans), chain, at),
    withPool: depths.length > 0,
  };
  const shipped = members.flatMap(({ model }) => (typeof model === "string" ? model : []));
  const names = shipped.length === 0 ? modelNames() : [...new Set(shipped)];
  const models = await Promise.all(names.map((name) => loadModel(modelFolder(name))));
  try {
    const hour = Number(block.timestamp) - (Number(block.timestamp) % HOUR_S);
    const notices: string[] = [];
    const tell = (notice: string): void => void notices.push(notice);
    const prices = await readPrices(reserves, models, { chainId, hour, at, options, tell });
    const choices = choose(prices, models, decided.withPool);
    if (choices.every(({ role }) => role === "left out"))
      throw new AssessError(
        `No reserve of ${address} can be guarded. ${choices[0]?.why ?? "It lists none."}`,
      );
    requireLentFeed(choices, decided);
    return { choices, decided, notices };
  } finally {
    await Promise.all(models.map((model) => model.close()));
  }
}

function findModelFeeds(
  reserves: readonly Reserve[],
  chainId: number,
  { feed }: AssessOptions,
): Record<string, Hex> {
  const legs = reserves.flatMap(({ oracle }) => oracle.legs);
  const candidates = candidatesOf(legs, chainId, feed).filter(({ quote }) => quote === "USD");

  const found = MARKET_ASSETS.flatMap((coin, place) => {
    const own = candidates.find(({ series }) => series === coin)?.feed;
    return own === undefined || own === PANEL_FEEDS[chainId]?.[place]?.toLowerCase()
      ? []
      : [[coin, own] as const];
  });
  return Object.fromEntries(found);
}

function requireLentFeed(choices: readonly Choice[], { market }: Decided): void {
  const lent = choices.find(({ reserve }) => reserve.token === market.lent);
  if (lent?.price.kind === "none")
    throw new AssessError(`The pool lends ${lent.reserve.name}, which needs a feed: ${lent.price.why}.`);
}

function reserveCalled(reserves: readonly Reserve[], option: string, words: string): Reserve {
  const found = reserves.find(({ name, token }) => [name.toLowerCase(), token].includes(words.toLowerCase()));
  if (found !== undefined) return found;
  const names = reserves.map(({ name }) => name);
  throw new AssessError(`--${option} names ${words}, which is no reserve: name one of ${listed(names, 70)}.`);
}

function bondOf(reserves: readonly Reserve[], named: string | undefined): Reserve | undefined {
  if (named === undefined) return undefined;

  const bond = reserveCalled(reserves, "bond", named);
  if (bond.priceUsd > 0) return bond;
  throw new AssessError(
    `The members' bonds need a reserve that has a price, and ${bond.name} has none: name another with --bond.`,
  );
}

/** By the value that the pool holds. A reserve without a price has an unknown share. */
function describeCoverage(choices: readonly Choice[]): string {
  const collaterals = choices.filter(({ reserve }) => backsLoans(reserve));
  const leftOut = collaterals.filter(({ role }) => role === "left out");
  if (leftOut.length === 0) return "It leaves out no collateral.";

  const sumUsd = (some: readonly Choice[]): number =>
    some.reduce((sum, { reserve }) => sum + reserve.supplied * reserve.priceUsd, 0);
  const part = sumUsd(leftOut) / sumUsd(collaterals);
  const isKnown = part >= 0 && leftOut.every(({ reserve }) => reserve.priceUsd > 0 || reserve.supplied === 0);
  const names = listed(leftOut.map(({ reserve }) => reserve.name));

  return `It leaves out ${isKnown ? percent(Math.ceil(10_000 * part)) : "an unknown share"} of the collateral's value: ${names}.`;
}

function inWords(file: string, choices: readonly Choice[], decided: Decided, options: AssessOptions): string {
  const width = Math.max(...choices.map(({ reserve }) => reserve.name.length));
  const roles = ["steered", "guarded", "left out"] as const;
  const [steered = [], guarded = [], leftOut = []] = roles.map((role) =>
    choices.filter((one) => one.role === role),
  );
  const { market, members, dao, brake, bond, withPool } = decided;
  const { lent, main } = lendingOf(choices, market);
  const stopped = lent.length === 0 ? "all new loans" : `new loans of ${listed(lent, 70)}`;
  const whyUnstopped = market.canStopBorrowing
    ? "the market lends no dollars, or has no scored collateral"
    : "the guardian could only freeze this pool";
  const lines = [
    ...[...steered, ...guarded, ...leftOut].map(
      ({ reserve, role, why }) => `${reserve.name.padEnd(width)}  ${role.padEnd(8)}  ${why}`,
    ),
    "",
    `${file} guards ${steered.length + guarded.length} of ${several(choices.length, "reserve")}, and steers ${steered.length} of them.`,
    describeCoverage(choices),
    main === undefined
      ? `No fall's score stops new loans: ${whyUnstopped}.`
      : `In a fall of ${main.reserve.name}, the largest scored collateral, the guardian stops ${stopped}.`,
    ...describeTripwires([...steered, ...guarded], decided),
    ...describeProxies(decided.proxies),
    ...describeBounds(decided.bounds),
    ...describeCaps(market.reserves, decided.caps, market.caps),
    ...trueOf([
      members.length === 0 &&
        "It has no members yet: name four to six member.json files to npx breakwater members.",
      options.dao === undefined &&
        `The DAO is taken to be the pool's admin ${getAddress(dao)}; --dao names another.`,
      brake === undefined &&
        "It has no brake, so stopping anything takes the timelock's delay; --brake names one.",
      bond === undefined &&
        "Members post no bonds, and that cannot change later; --bond names a reserve to hold them in.",
      'It deploys no ledger and no readers. The section "ledger" and "readers": true add them, also later.',
      !withPool && "The pool's own losses are not scored; --depth adds that.",
    ]),
    `Review it, then show the plan: npx breakwater deploy --parameters ${file} --rpc URL --from ADDRESS`,
  ];
  return `${lines.join("\n")}\n`;
}
