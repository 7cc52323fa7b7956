// What the timeline says of a hook or a deleverager that was replaced.
import { readOptionalView } from "../../chain/views.ts";
import { successorAbi } from "../../lib/abi.ts";
import { lowerHex } from "../../lib/hex.ts";
import type { Hex } from "../../lib/hex.ts";
import { viewSuccessor } from "../../lib/successions.ts";
import { somebody } from "../../pool/protocol.ts";
import type { Draft, DraftDeps } from "./draft.ts";
import type { DecodedEvent } from "./events.ts";
import { CONTRACT_NAMES } from "./words.ts";

export interface DraftedEvent {
  readonly event: DecodedEvent;
  readonly draft: Draft;
}

const isDisabling = ({ event }: DraftedEvent): boolean =>
  ["PolicyDisabled", "AssetDisabled"].includes(event.name);

const isSetting = (one: DraftedEvent): boolean => one.event.name === "PolicySet" || isDisabling(one);

const nameContract = ({ event }: DraftedEvent): string => CONTRACT_NAMES[event.source.role] ?? "a contract";

/** In a takeover, the successor sets each policy, and then disables it on its predecessor. Null if this is none. */
async function draftTakeover(first: DraftedEvent, settings: readonly DraftedEvent[], deps: DraftDeps) {
  const successor = first.event.address;
  const predecessor = await deps.lookups.read(successorAbi.at(successor).predecessor(), deps.at);

  const end = settings.findLastIndex((one) => one.event.address === predecessor && isDisabling(one));
  const parts = settings
    .slice(settings.indexOf(first), end + 1)
    .filter(({ event }) => [successor, predecessor].includes(event.address));
  if (parts.length === 0) return null;

  const listAssets = (of: readonly DraftedEvent[]): Hex[] => [
    ...new Set(of.flatMap(({ draft }) => draft.assets)),
  ];
  const disabled = listAssets(parts.filter((one) => one.event.address === successor && isDisabling(one)));
  const named = await Promise.all(
    disabled.map((asset) => deps.lookups.name(first.draft.pool, asset, deps.at)),
  );
  const stays = named.length === 0 ? "" : ` It stays off for ${named.map(({ name }) => name).join(", ")}.`;

  const action = `Replaced ${nameContract(first)} by the contract ${successor}, which has taken over its policies.${stays}`;
  return { parts, draft: { ...first.draft, assets: listAssets(parts), action } };
}

/** A predecessor of release 0.8.0 or earlier still takes commands, but they change nothing in the pool. */
async function markIfReplaced(one: DraftedEvent, { at }: DraftDeps): Promise<Draft> {
  const view = viewSuccessor(one.event.address);
  const successor = somebody(await readOptionalView(view, at));
  if (successor === null) return one.draft;

  // Where the endpoint has forgotten that block's state, the entry only says what holds today.
  const then = { ...at, blockHash: lowerHex(one.event.log.blockHash) };
  if (somebody(await readOptionalView(view, then).catch(() => successor)) === null) return one.draft;

  return {
    ...one.draft,
    action: `On a contract that has been replaced: ${one.draft.action}`,
    reason: `${one.draft.reason} Since its takeover, only ${successor} counts.`,
  };
}

/** The drafts of one transaction, with one entry for all policies that a takeover moves. */
export async function joinTakeovers(all: readonly DraftedEvent[], deps: DraftDeps): Promise<Draft[]> {
  const settings = all.filter(isSetting);
  const byContract = Map.groupBy(
    settings.filter(({ event }) => event.name === "PolicySet"),
    ({ event }) => event.address,
  );

  const found = await Promise.all(
    [...byContract.values()].flatMap(([first]) => (first ? draftTakeover(first, settings, deps) : [])),
  );
  const takeovers = found.filter((takeover) => takeover !== null);

  const others = all
    .filter((one) => takeovers.every(({ parts }) => !parts.includes(one)))
    .map(async (one) => (isSetting(one) ? markIfReplaced(one, deps) : one.draft));
  return [...takeovers.map(({ draft }) => draft), ...(await Promise.all(others))];
}
