// Whether what a pool newly lists or runs is like something that it already has.
import { id } from "ethers";
import { Abi } from "../../lib/calls.ts";
import type { Hex } from "../../lib/hex.ts";
import { answersOf } from "../../pool/probes.ts";
import type { PoolTerms, Probe } from "../../pool/probes.ts";
import { readAddressAt, readCodeAt } from "../chain/code.ts";
import { mapInChunks } from "../chain/votes.ts";
import type { AbiValue } from "../decode/arguments.ts";
import type { Effect } from "../effects/called.ts";
import { effectOfChange, isListing } from "../effects/observed.ts";
import type { Change, Simulation } from "../snapshot.ts";
import { isOfPriceSource, readPriceSources } from "./markets.ts";
import type { Run, SimulatingReader } from "./run.ts";
import { SLOTS } from "./watch.ts";

const RULERS = "admin pendingAdmin owner pendingOwner implementation comptroller accessControlManager".split(
  " ",
);
const BEACON_SLOT = "0xa3f0ad74e5423aebfd80d3ef4346578335a9a72aeaee59ff6cb3582b35133d50";
const marketAbi = new Abi(["function interestRateModel() view returns (address)"]);

/** Its code, and who can replace or command that code once the calls are made. */
async function identify(address: Hex, run: Run, at: SimulatingReader): Promise<string> {
  const questions = RULERS.map((name) => ({ target: address, data: id(`${name}()`).slice(0, 10) as Hex }));
  const slots = [...Object.values(SLOTS), BEACON_SLOT].map((slot) => readAddressAt(address, slot, at));

  return (await Promise.all([readCodeAt(address, at), run.after(questions), ...slots])).join();
}

/** A market runs its rate model, so that belongs to it. */
async function identifyWithModel(address: Hex, run: Run, at: SimulatingReader): Promise<string> {
  const [model] = await answersOf([marketAbi.at(address).interestRateModel()], run.after);
  const parts = model == null ? [address] : [address, model];

  return (await Promise.all(parts.map((part) => identify(part, run, at)))).join();
}

/** Of Compound's kind of pool: new markets and rate models. */
async function findLike(fresh: readonly Hex[], { markets = [] }: PoolTerms, run: Run, at: SimulatingReader) {
  const views = markets.map((market) => marketAbi.at(market).interestRateModel());
  const models = (await answersOf(views, run.before)).filter((model) => model !== null);
  const peers = [...new Set([...markets, ...models])];
  const codes = await mapInChunks(peers, (peer) => readCodeAt(peer, at));

  const found = await mapInChunks(fresh, async (address) => {
    const [code, identity] = await Promise.all([
      readCodeAt(address, at),
      identifyWithModel(address, run, at),
    ]);
    for (const peer of peers.filter((_, place) => codes[place] === code))
      if ((await identifyWithModel(peer, run, at)) === identity) return [address];

    return [];
  });
  return found.flat();
}

const listAddresses = (value: AbiValue): Hex[] =>
  typeof value === "object"
    ? value.flatMap(listAddresses)
    : /^0x[0-9a-f]{40}$/.test(String(value)) && BigInt(value) !== 0n
      ? [value as Hex]
      : [];

/** Aave creates a reserve's tokens itself, from implementations that the listing call names beside the assets. */
async function findLikeReserves(
  assets: readonly Hex[],
  { markets = [], parts }: PoolTerms,
  called: readonly Effect[],
  at: SimulatingReader,
): Promise<Hex[]> {
  const running = await mapInChunks(markets, (token) => readAddressAt(token, SLOTS.implementation, at));
  const listings = called.flatMap(({ call, target }) =>
    call?.signature?.startsWith("initReserves(") && parts.includes(target) ? call : [],
  );
  if (listings.some(({ args }) => args === null)) return [];

  const named = listings.flatMap(({ args }) => listAddresses(args ?? []));
  // An asset that is named twice is also an implementation.
  const isOnlyAsset = (one: Hex): boolean =>
    assets.includes(one) && named.indexOf(one) === named.lastIndexOf(one);
  const isKnown = named.every((one) => running.includes(one) || isOnlyAsset(one));

  return isKnown ? assets.filter((asset) => named.includes(asset)) : [];
}

/**
 * The price sources that the pool reads already. Equal code and admins prove nothing here, because a feed forwards to others.
 * A vault's oracle prices one collateral, so it vouches for no other.
 */
async function findKnownFeeds(
  fresh: readonly Pick<Effect, "to" | "subject">[],
  terms: PoolTerms,
  run: Run,
): Promise<Hex[]> {
  if (fresh.length === 0) return [];

  const { probes } = terms;
  const feeds = await readPriceSources(terms, run.before);

  const unknown = fresh.flatMap(({ to, subject }) => {
    const isOracle = ({ target, fields }: Probe): boolean =>
      fields.some((field) => field.subject === subject && field.target === target && target === to);

    return to === null || feeds.includes(to) || (!probes.some(isOfPriceSource) && probes.some(isOracle))
      ? []
      : to;
  });

  return fresh.flatMap(({ to }) => (to === null || unknown.includes(to) ? [] : to));
}

type Twin = NonNullable<Simulation["twins"]>[number];

export async function readTwins(
  pools: readonly PoolTerms[],
  { called, changes }: { readonly called: readonly Effect[]; readonly changes: readonly Change[] },
  run: Run,
  at: SimulatingReader,
): Promise<Twin[]> {
  const priced = [...called, ...changes.flatMap(effectOfChange)].filter(({ kind }) => kind === "oracle");

  const found = pools.map(async (terms) => {
    const { pool, parts, assetOf } = terms;
    const isOwn = ({ target }: Pick<Change, "target">): boolean => target === pool || parts.includes(target);
    const toTwins = (role: Twin["role"], known: readonly Hex[]): Twin[] =>
      known.map((address) => ({ pool, role, address }));

    const listed = changes.filter((one) => isListing(one) && isOwn(one)).map(({ subject }) => subject as Hex);
    const code = called.flatMap((one) => (one.kind === "code" && isOwn(one) ? (one.to ?? []) : []));
    const findListed = (): Promise<Hex[]> =>
      assetOf === undefined ? findLikeReserves(listed, terms, called, at) : findLike(listed, terms, run, at);

    return [
      ...toTwins("listing", listed.length === 0 ? [] : await findListed()),
      ...toTwins(
        "code",
        code.length === 0 || assetOf === undefined ? [] : await findLike(code, terms, run, at),
      ),
      ...toTwins("oracle", await findKnownFeeds(priced.filter(isOwn), terms, run)),
    ];
  });

  return (await Promise.all(found)).flat();
}
