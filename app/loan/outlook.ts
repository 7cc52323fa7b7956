import type { Outlook, Step } from "../../committee/page/borrower/types.ts";
import { exactly, percent, price, triggerInWords, usd, withNames } from "../format.ts";
import type { Cost, Statement } from "./types.ts";

/** A debt of a few dollars would have to rise beyond this multiple of its price. */
const FURTHEST_RISE = 10;

/** The prices at which repaying begins today, the nearest first. */
function listStarts({ starts }: Outlook) {
  return starts
    .flatMap(({ name, priceUsd, startUsd: { now } }) =>
      now === null ? [] : { name: withNames(name, {}), priceUsd, startUsd: now },
    )
    .filter(({ priceUsd, startUsd }) => startUsd < FURTHEST_RISE * priceUsd)
    .toSorted((a, b) => Math.abs(a.startUsd / a.priceUsd - 1) - Math.abs(b.startUsd / b.priceUsd - 1));
}

/** When repaying begins, in one line. */
export function describeStart(outlook: Outlook, health: number): string {
  const { triggerBps, starts } = outlook;
  const trigger = triggerInWords(triggerBps.now);
  if (health * 1e4 < triggerBps.now)
    return `Its health is below today's trigger of ${trigger}: a keeper may repay now.`;

  // One price says it only if no other can move with it.
  const [only] = starts.length === 1 ? listStarts(outlook) : [];
  const place =
    only === undefined
      ? `${exactly(1e4 - triggerBps.now / health)} lower`
      : `${only.name} at ${price(only.startUsd)}`;

  return `A keeper sells collateral to repay a part, below a health of ${trigger} (${place}).`;
}

/** When repaying begins, and what its first step costs. */
export function describeOutlook(
  outlook: Outlook,
  health: number,
): { statements: Statement[]; costs: Cost[] } {
  const { triggerBps, early, late, liquidation } = outlook;
  const isDue = health * 1e4 < triggerBps.now;
  const toCost = (who: string, { repaidUsd, costUsd }: Step): Cost => ({
    who,
    repaid: usd(repaidUsd),
    cost: usd(costUsd),
  });

  return {
    statements: [
      ...(isDue ? [] : describeStarts(outlook, health)),
      { text: withNames(describeScore(outlook), {}) },
    ],
    costs: [
      toCost(isDue ? "A keeper, now" : "A keeper, at once", early),
      toCost("A keeper, at the last moment", late),
      toCost("A liquidator", liquidation),
    ],
  };
}

function describeStarts(outlook: Outlook, health: number): Statement[] {
  const { now } = outlook.triggerBps;
  const starts = listStarts(outlook);
  const loss = `Today repaying begins at a health of ${triggerInWords(now)}: when all collateral together has lost ${exactly(1e4 - now / health)} against the debt.`;
  const isLoop = starts.some(({ priceUsd, startUsd }) => startUsd > priceUsd);

  return [
    { text: starts.length > 0 ? `${loss} With all other prices as they are, that is if:` : loss },
    ...starts.map(({ name, priceUsd, startUsd }) => ({
      text: `${name} ${startUsd < priceUsd ? "falls" : "rises"} from ${price(priceUsd)} to ${price(startUsd)}`,
      kind: "note" as const,
    })),
    ...(isLoop
      ? [{ text: "If collateral and debt move together, nothing begins. Interest can close the gap too." }]
      : []),
  ];
}

function describeScore({ score, triggerBps, starts }: Outlook): string {
  if (score === null) return "No score moves this trigger.";

  const { name, scoreBps, calmBps, alarmBps } = score;
  const at = (end: "low" | "high"): string => {
    const start = starts.find((one) => one.name === name)?.startUsd[end] ?? null;
    return `${triggerInWords(triggerBps[end])}${start === null ? "" : ` (${name} at ${price(start)})`}`;
  };
  const today = scoreBps === null ? "unknown or stale, so the lower trigger applies" : percent(scoreBps);

  return `The committee's score for ${name} moves the trigger: from ${at("low")} at a score of ${percent(calmBps)} or less, to ${at("high")} at ${percent(alarmBps)} or more. The score is ${today}.`;
}
