import type { Outlook, Step } from "../committee/page/borrower/types.ts";
import { exactly, percent, price, triggerInWords, usd, withNames } from "./format.ts";

/** When repaying begins, and what its first step costs. */
export function Figures({ now, ...outlook }: Outlook & { readonly now: number }) {
  const { triggerBps, early, late, liquidation } = outlook;
  const row = (name: string, { repaidUsd, costUsd }: Step) => (
    <tr>
      <th scope="row">{name}</th>
      <td>{usd(repaidUsd)}</td>
      <td>{usd(costUsd)}</td>
    </tr>
  );
  const isDue = now * 1e4 < triggerBps.now;
  return (
    <>
      {isDue ? (
        <p class="problem">
          Its health is below today's trigger of {triggerInWords(triggerBps.now)}: a keeper may repay now.
        </p>
      ) : (
        <Starts {...outlook} now={now} />
      )}
      <p>{withNames(scoreInWords(outlook), {})}</p>
      <table>
        <caption>The first step. If prices go on falling, more follow.</caption>
        <thead>
          <tr>
            <th scope="col">Who</th>
            <th scope="col">Repays</th>
            <th scope="col">Costs you</th>
          </tr>
        </thead>
        <tbody>
          {row(isDue ? "A keeper, now" : "A keeper, at once", early)}
          {row("A keeper, at the last moment", late)}
          {row("A liquidator", liquidation)}
        </tbody>
      </table>
    </>
  );
}

function Starts({ triggerBps, starts, now }: Outlook & { readonly now: number }) {
  const moves = starts.flatMap(({ name, priceUsd, startUsd: { now: start } }) =>
    start === null ? [] : { name: withNames(name, {}), priceUsd, start },
  );
  const isLoop = moves.some(({ priceUsd, start }) => start > priceUsd);
  return (
    <>
      <p>
        Today it begins at a health of <b>{triggerInWords(triggerBps.now)}</b>: when all collateral together
        has lost {exactly(1e4 - triggerBps.now / now)} against the debt.
        {moves.length > 0 && " With all other prices as they are, that is if:"}
      </p>
      <ul>
        {moves.map(({ name, priceUsd, start }) => (
          <li key={name}>
            {name} {start < priceUsd ? "falls" : "rises"} from {price(priceUsd)} to <b>{price(start)}</b>
          </li>
        ))}
      </ul>
      {isLoop && <p>If collateral and debt move together, nothing begins. Interest can close the gap too.</p>}
    </>
  );
}

function scoreInWords({ score, triggerBps, starts }: Outlook): string {
  if (score === null) return "No score moves this trigger.";
  const { name, scoreBps, calmBps, alarmBps } = score;
  const at = (end: "low" | "high"): string => {
    const start = starts.find((one) => one.name === name)?.startUsd[end] ?? null;
    return `${triggerInWords(triggerBps[end])}${start === null ? "" : ` (${name} at ${price(start)})`}`;
  };
  const today = scoreBps === null ? "unknown or stale, so the lower trigger applies" : percent(scoreBps);
  return `The committee's score for ${name} moves the trigger: from ${at("low")} at a score of ${percent(calmBps)} or less, to ${at("high")} at ${percent(alarmBps)} or more. The score is ${today}.`;
}
