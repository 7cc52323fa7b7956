// Whether calls reopen an asset whose price is in doubt. The proposer is told, and so are the voters.
import type { PinnedRpc } from "../../chain/rpc.ts";
import type { PoolConfig } from "../../config.ts";
import { WHOLE_POOL } from "../../proposing/lines.ts";
import { openPool } from "../../proposing/pool-calls.ts";
import type { ListedAsset } from "../../proposing/pool-calls.ts";
import { listDoubts } from "../../jobs/tripwires/types.ts";
import type { TripwiresState } from "../../jobs/tripwires/types.ts";
import type { Call } from "../../lib/calls.ts";
import { lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import { printable, trueOf } from "../../lib/words.ts";
import { matchCalls } from "../../pool/controls.ts";
import type { SetSwitch } from "../../pool/controls.ts";
import type { VoteState } from "../types.ts";
import { listNamedAssets } from "./choices.ts";
import type { ProposingDeps, VisitedDaos } from "./daos.ts";

/** The pool's own address stands for all of its assets. */
export interface PoolAsset extends ListedAsset {
  readonly pool: Hex;
}

interface Stop extends PoolAsset {
  readonly isEndedBy: (call: Call) => boolean;
}

/** A call ends a stop if it lifts its switch. Where the stop is a value of zero, any call that names the asset may. */
function toEnding({ asset, isEndedBy, lifts = [], zeroed, namedAs = [asset] }: SetSwitch): Stop["isEndedBy"] {
  const isLifting = isEndedBy ?? matchCalls(...lifts);

  return (call) =>
    isLifting(call) || (zeroed !== undefined && namedAs.some((name) => call.data.includes(name.slice(2))));
}

async function readPoolStops(config: PoolConfig, at: PinnedRpc): Promise<Stop[]> {
  const { address: pool, protocol, assets } = await openPool(config.pool, listNamedAssets(config), at);
  const addresses = assets.map(({ asset }) => asset);
  const switches = (await protocol.controls?.readSwitches(pool, at, addresses)) ?? [];

  return switches
    .flatMap((one) => [one, ...(one.included ?? [])])
    .map((one) => {
      // The freeze of any other asset may rest on a shared switch.
      const asset = one.isShared ? pool : one.asset;
      const name = assets.find((listed) => listed.asset === asset)?.name ?? WHOLE_POOL;

      return { pool, asset, name, isEndedBy: toEnding(one) };
    });
}

/** What is stopped in the node's pools now. Any call may reopen a pool that cannot be read. */
export async function readStops({ config }: Pick<ProposingDeps, "config">, at: PinnedRpc): Promise<Stop[]> {
  const stops = (config.pools ?? []).map((one) =>
    readPoolStops(one, at).catch(() => [
      { pool: one.pool, asset: one.pool, name: WHOLE_POOL, isEndedBy: () => true },
    ]),
  );

  return (await Promise.all(stops)).flat();
}

export const listReopened = (
  stops: readonly Stop[],
  { calls }: { readonly calls: readonly Pick<VoteState["calls"][number], "target" | "data">[] },
): PoolAsset[] =>
  stops.filter(({ isEndedBy }) =>
    calls.some(
      ({ target, data }) => data !== null && isEndedBy({ target: lowerHex(target), data: lowerHex(data) }),
    ),
  );

const formatPrice = (usd: number): string =>
  `USD ${usd.toLocaleString("en-US", { maximumSignificantDigits: 4 })}`;

const HARM = "Once it is reopened, anybody can borrow at that price.";

function warnOfPrice(
  { pool, asset, name: symbol }: PoolAsset,
  tripwires: TripwiresState | undefined,
): string[] {
  const name = printable(symbol);
  const doubt = (tripwires === undefined ? [] : listDoubts(tripwires)).find(
    (one) => one.pool === pool && (one.asset === asset || one.blindAssets?.includes(asset)),
  );
  const prices = doubt?.asset === asset ? doubt.prices : undefined;

  if (prices !== undefined)
    return [
      `The price of ${name} is still wrong: the pool takes ${formatPrice(prices.poolUsd)}, against ${formatPrice(prices.referenceUsd)} elsewhere. ${HARM}`,
    ];
  if (doubt !== undefined)
    return [`An alert on ${name} is still open, so its price may still be wrong. ${HARM}`];

  const isFeedWrong = tripwires?.alerts.some(
    (one) => one.pool === pool && one.asset === asset && one.isOfRawPrice && one.isActive,
  );
  if (isFeedWrong === true)
    return [`An alert on the feed of ${name} is still open. Only a bound keeps its price from the pool.`];

  const own = tripwires?.assets.find((one) => one.pool === pool && one.asset === asset);
  const isJudged = own !== undefined && !own.isBlind && own.hasLostSources !== true;
  return isJudged
    ? []
    : [
        `This node cannot tell whether the ${asset === pool ? "prices of the pool are" : `pool's price of ${name} is`} right: check that before the vote.`,
      ];
}

/** Each of the DAO's own rules that concerns the asset, and trips or has no reading. */
function warnOfOwnRules({ pool, asset, name }: PoolAsset, tripwires: TripwiresState | undefined): string[] {
  const { ownRules = [], alerts = [] } = tripwires ?? {};
  const rules = ownRules.filter(
    ({ assets }) => asset === pool || assets.length === 0 || assets.includes(asset),
  );

  return rules.flatMap(({ name: rule, trip, fault }) => {
    const alert = alerts.find(
      (one) => one.pool === pool && one.asset === asset && one.rule === `own:${rule}` && one.isActive,
    );
    const again =
      alert?.mode === "act"
        ? ` Nodes freeze ${printable(name)} again unless the DAO accepts that with ${alert.lift[0] ?? ""}.`
        : "";

    return trueOf([
      trip !== null && `${trip}${again}`,
      fault !== null &&
        `This node cannot tell whether the rule "${rule}" trips now: check that before the vote.`,
    ]);
  });
}

export function warnOfReopening(
  reopened: readonly PoolAsset[],
  tripwires: TripwiresState | undefined,
): string[] {
  const assets = reopened.flatMap((one) => {
    const ofPool = tripwires?.assets.filter(({ pool }) => pool === one.pool && pool === one.asset) ?? [];
    return ofPool.length > 0 ? ofPool : [one];
  });

  const warnings = assets.flatMap((one) => [
    ...warnOfPrice(one, tripwires),
    ...warnOfOwnRules(one, tripwires),
  ]);
  return [...new Set(warnings)];
}

const UNDER_WAY: readonly string[] = ["pending", "active", "succeeded", "queued"];
const KEPT_MS = 10_000;

/** Never waits for the chain, so a warning comes with the next answer after the stops have been read. */
export function createVoteWarner(daos: VisitedDaos): (vote: VoteState) => VoteState {
  const read = daos.share(KEPT_MS, (_, at) => readStops(daos.deps, at));
  let stops: readonly Stop[] = [];

  return (vote) => {
    if (!UNDER_WAY.includes(vote.state)) return vote;

    read().then(
      (found) => (stops = found),
      () => undefined,
    );
    const found = warnOfReopening(listReopened(stops, vote), daos.deps.tripwires?.());
    return found.length === 0 ? vote : { ...vote, warnings: [...found, ...(vote.warnings ?? [])] };
  };
}
