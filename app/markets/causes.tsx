import type { MarketState } from "../../committee/page/types.ts";
import { exactly } from "../format.ts";
import { formatChance } from "./words.ts";

/** The groups of the models' inputs. */
const CAUSES: Readonly<Record<string, string>> = {
  "price moves": "the latest price moves",
  "volatility today": "the size of today's swings",
  "volatility level": "the size of this month's swings",
  "jumps and falls": "the share of sudden moves",
  drawdown: "the distance from recent highs",
  market: "the moves of bitcoin and ether",
  "time of week": "the time of the week",
};

const nameCause = (group: string): string => CAUSES[group] ?? group;
const formatPoints = (bps: number): string => (Math.abs(bps) / 100).toFixed(1);

/** Less than this moves no headline. */
const LEAST_MOVE_BPS = 100;

function explainScore(movedBy: NonNullable<MarketState["movedBy"]>): string {
  const raising = movedBy.find(({ bps }) => bps >= LEAST_MOVE_BPS);
  const lowering = movedBy.find(({ bps }) => bps <= -LEAST_MOVE_BPS);
  const effects = [
    raising && `raised most by ${nameCause(raising.group)}`,
    lowering && `lowered most by ${nameCause(lowering.group)}`,
  ].filter(Boolean);

  return effects.length === 0
    ? "It sees about as much risk as on a calm day."
    : `There, the risk is ${effects.join(", and ")}.`;
}

/** What leads from a calm day to the score of the node that answers. Each bar begins where the one above has ended. */
export function Causes(market: MarketState) {
  const { movedBy = [], baselineBps, score } = market;
  if (movedBy.length === 0 || baselineBps === undefined) return null;

  const addUp = (count: number): number =>
    movedBy.slice(0, count).reduce((sum, { bps }) => sum + bps, baselineBps);
  const steps = movedBy.map((move, i) => ({ ...move, fromBps: addUp(i), toBps: addUp(i + 1) }));
  const ownBps = addUp(movedBy.length);

  const levels = [baselineBps, ...steps.map(({ toBps }) => toBps)];
  const lowBps = Math.min(0, ...levels);
  const scaleBps = Math.max(5 * LEAST_MOVE_BPS, ...levels) - lowBps;
  const drawBar = (fromBps: number, toBps: number) => (
    <span
      class="length"
      style={{
        width: `${(100 * Math.abs(toBps - fromBps)) / scaleBps}%`,
        marginLeft: `${(100 * (Math.min(fromBps, toBps) - lowBps)) / scaleBps}%`,
      }}
    />
  );
  const drawLevel = (name: string, bps: number) => (
    <li class="sum">
      <span>{name}</span>
      {drawBar(0, bps)}
      <span>{exactly(bps)}</span>
    </li>
  );

  return (
    <>
      <h3>Why this node's model says {exactly(ownBps)}</h3>
      <p>
        {score !== null &&
          `The committee's ${formatChance(market, score.scoreBps)} is the median of its nodes. `}
        The bars explain only this node's model. {explainScore(movedBy)}
      </p>
      <ul class="bar-chart" aria-label="Percentage points that each input adds">
        {drawLevel("On a calm day", baselineBps)}
        {steps
          .filter(({ bps }) => Math.abs(bps) >= 5)
          .map(({ group, bps, fromBps, toBps }) => (
            <li key={group} class={bps > 0 ? "caution" : "first"}>
              <span>{nameCause(group).replace(/^the /, "")}</span>
              {drawBar(fromBps, toBps)}
              <span>
                {bps < 0 ? "−" : "+"}
                {formatPoints(bps)}
              </span>
            </li>
          ))}
        {drawLevel("This node's model", ownBps)}
      </ul>
    </>
  );
}
