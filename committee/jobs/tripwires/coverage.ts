// What the rules can see of a pool's assets at the newest block, and what they cannot.
import type { Hex } from "../../lib/hex.ts";
import { trueOf } from "../../lib/words.ts";
import { PROTOCOLS } from "../../pool/protocols.ts";
import type { NewsByAsset } from "./bounds.ts";
import { LEAST_MOVED_USD, LEAST_REFERENCES } from "./caution.ts";
import { findEarlyGap } from "./gap-limits.ts";
import type { Kept } from "./history.ts";
import { countReferences } from "./modes.ts";
import type { WatchPlan } from "./plans.ts";
import { GAP_RULES, RULE_NAMES } from "./rules.ts";
import type { RuleName } from "./rules.ts";
import type { Judgement } from "./sources.ts";
import type { Survey, Watched } from "./survey.ts";
import type { Trust } from "./trust.ts";
import type { WatchedState } from "./types.ts";
import { flawInWords } from "./words.ts";

/** What a watcher knows after its newest look. */
export interface Sight {
  readonly plan: WatchPlan;
  readonly survey: Survey;
  readonly trust: Trust;
  readonly last: Kept | undefined;
  readonly judgements: ReadonlyMap<Hex, Judgement>;
  readonly bounds: NewsByAsset;
  /** Unix seconds. */
  readonly openedAt: number;
}

/** A look may trail the chain by so long. An early doubt waits for it, because that look may be the one that trips. */
const LOOK_SECONDS = 120;

export const rulesOn =
  (asset: Hex, plan: WatchPlan) =>
  (rule: RuleName): boolean =>
    plan.modeOf(asset, rule) !== "off";

export const isFreezeOfPool = ({ protocol }: Survey): boolean =>
  protocol !== undefined && PROTOCOLS[protocol].isFreezeOfPool === true;

const isJudging = (asset: Hex, { plan, last }: Sight): boolean =>
  last?.isSettling === false && GAP_RULES.some(rulesOn(asset, plan));

export const isBlind = (asset: Hex, sight: Sight): boolean =>
  !isJudging(asset, sight) || sight.judgements.get(asset)?.isBlind !== false;

export function hasLostSources(asset: Hex, sight: Sight): boolean {
  const judgement = sight.judgements.get(asset);
  const areWorking = judgement !== undefined && judgement.flaws.size > 0 && !judgement.isLost;

  return countReferences(sight.plan.sourcesOf(asset)) > 0 && !(isJudging(asset, sight) && areWorking);
}

/** The rules that can order a freeze while so many reference prices work. */
function listActing(asset: Hex, working: number, plan: WatchPlan): readonly RuleName[] {
  const needed = plan.isCautious ? Math.min(countReferences(plan.sourcesOf(asset)), LEAST_REFERENCES) : 0;

  return RULE_NAMES.filter(
    (rule) => plan.modeOf(asset, rule) === "act" && !(GAP_RULES.includes(rule) && working < needed),
  );
}

function listFaults(watched: Watched, { plan, trust, last, judgements, bounds }: Sight): readonly string[] {
  const { asset, backing, escrow, supply } = watched;
  const seen = last?.readings.get(asset);
  const isUnread = (gauge: unknown, figure: number | undefined): boolean =>
    gauge !== undefined && figure === undefined;

  const ofSources = [...(judgements.get(asset)?.flaws ?? [])].map(([source, flaw]) => {
    if (flaw !== "thin") return flaw !== null && flawInWords(flaw, source);

    const depths = [trust.depthOf(asset, source, seen?.at ?? 0), plan.minDepthOf(asset)] as const;

    return trust.failureOf(asset, source) ?? flawInWords(flaw, source, depths);
  });

  return trueOf([
    last?.isSettling === true && "The sequencer is down or has just come back, so prices are not judged.",
    seen?.price === undefined && "The pool has no price for it.",
    (seen?.markets?.length ?? 0) < (watched.shares?.length ?? 0) &&
      "The value of its market's shares cannot be read.",
    isUnread(watched.cash, seen?.cash) && "The pool's cash in it cannot be read, so its outflow is not seen.",
    isUnread(supply, seen?.supply) && "Its supply cannot be read.",
    (isUnread(backing, seen?.backing) || isUnread(escrow, seen?.escrow)) &&
      "Its backing is stale or cannot be read.",
    !trust.isTraced(asset) &&
      "The endpoint did not run the pool's oracle, so only known adapters were searched for the named sources.",
    ...(bounds.get(asset) ?? []).map(({ sentence }) => sentence),
    ...watched.faults,
    ...ofSources,
  ]);
}

/** @param now the chain's time, if that is later than the newest look */
export function describeCoverage(watched: Watched, sight: Sight, now: number): WatchedState {
  const { asset, name } = watched;
  const { plan, survey, last, judgements, openedAt } = sight;
  const seen = last?.readings.get(asset);

  const watchedSeconds = Math.max(now - LOOK_SECONDS, seen?.at ?? 0) - openedAt;
  const earlyGap =
    seen &&
    !last?.isSettling &&
    findEarlyGap(seen, watchedSeconds, plan.limitsOf(asset), rulesOn(asset, plan));

  const flaws = [...(judgements.get(asset)?.flaws.values() ?? [])];
  const secondPrices = flaws.filter((flaw) => flaw === null || flaw === "shallow").length;

  return {
    pool: plan.pool,
    asset,
    name,
    secondPrices,
    hasBacking: (seen?.backing ?? seen?.escrow) !== undefined,
    isSupplyWatched: seen?.supply !== undefined,
    ...(watched.hasSeveralMarkets && { hasSeveralMarkets: true as const }),
    ...(seen?.backing === undefined && seen?.escrow !== undefined && { hasOnlyEscrow: true as const }),
    ...(plan.isCautious && isFreezeOfPool(survey) && { leastMovedUsd: LEAST_MOVED_USD }),
    acting: listActing(asset, secondPrices, plan),
    isBlind: isBlind(asset, sight),
    ...(earlyGap && { earlyGap }),
    ...(hasLostSources(asset, sight) && { hasLostSources: true as const }),
    faults: listFaults(watched, sight),
  };
}
