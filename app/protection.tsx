import type {
  Obstacle,
  Outlook,
  PoolOfBorrower,
  ProtectionState,
  Step,
} from "../committee/page/borrower/types.ts";
import type { Bounds } from "../committee/protection/terms.ts";
import { exactly, percent, price, usd, withNames } from "./format.ts";
import { ProtectButtons } from "./protect-buttons.tsx";
import type { Changing } from "./protect-buttons.tsx";

const OBSTACLES: Readonly<Record<Obstacle["reason"], (names: string) => string>> = {
  Expired: () => "The terms have expired.",
  NotCovered: (names) => `The terms leave out ${names}, which the loan uses.`,
  NotInLoan: (names) => `The contract does not find ${names} in the loan.`,
  NoAllowance: (names) => `There is no allowance on ${names}, so no keeper can take it.`,
  LowAllowance: (names) => `The allowance covers only a part of the ${names}.`,
  AssetStopped: (names) =>
    `${names || "An asset"} is frozen, paused or switched off. No keeper may act until that ends.`,
  LtvZero: (names) => `Aave lets no ${names} leave before another collateral, which is closed to new loans.`,
  GracePeriod: () =>
    "The pool gives a grace period after a pause or an outage. No keeper may act until it ends.",
  Liquidatable: () => "Its health is below 1: that is too late for a keeper.",
  Dust: (names) => `There is too little ${names} to repay anything with.`,
  Unread: () => "A price or the contract could not be read, so a keeper may not be able to act.",
};

/** New terms mend these. */
const MENDED: readonly Obstacle["reason"][] = ["Expired", "NotCovered", "NoAllowance", "LowAllowance"];
/** Beside these a keeper may still get at a part of the loan. */
const PARTIAL: readonly Obstacle["reason"][] = [
  "NotCovered",
  "NoAllowance",
  "LowAllowance",
  "LtvZero",
  "Dust",
];

const DAY = new Intl.DateTimeFormat("en-GB", { dateStyle: "medium", timeZone: "UTC" });
/** From so long before their end, terms can be renewed. */
const RENEWAL_S = 30 * 86_400;
const CENTURY_S = 36_525 * 86_400;

const health = (bps: number): string => (bps / 1e4).toFixed(bps < 110_00 ? 3 : 2);
const share = (bps: number): string => `${bps / 100}\u00a0%`;

function headlineOf({ terms, obstacles }: ProtectionState, hasLoan: boolean): string {
  if (terms === null) return "This loan is not protected.";
  if (!hasLoan) return "Terms are set, and would hold for a new loan too.";
  if (obstacles.length === 0) return "This loan is protected.";
  return obstacles.every(({ reason }) => PARTIAL.includes(reason))
    ? "Terms are set, but at best they protect a part of this loan."
    : "Terms are set, but they do not protect this loan now.";
}

interface ProtectionProps extends Pick<PoolOfBorrower, "pool" | "protection" | "loans"> {
  readonly owner: string;
  readonly time: number;
  readonly isBehind: boolean;
  /** Null in a run, which has no chain. */
  readonly changing: Changing | null;
}

/** What the deleverager does for a loan, or would. */
export function Protection({ protection, loans, time, changing, isBehind, ...place }: ProtectionProps) {
  const now = loans?.[0]?.health;
  if (protection === undefined || (now === undefined && protection?.terms === null)) return null;
  if (protection === null)
    return <p class="problem">The protection could not be read. Do not count on any.</p>;
  const { terms, obstacles, deleverager } = protection;
  const isOffered =
    terms === null ||
    terms.expiry < time + RENEWAL_S ||
    obstacles.some(({ reason }) => MENDED.includes(reason));
  const offer = isOffered ? protection.offer : null;
  return (
    <section class="panel protection">
      <h3>Protection</h3>
      {isBehind ? (
        <p class="doubt">Waiting for this node to read the change...</p>
      ) : (
        <Standing protection={{ ...protection, offer }} now={now} isOffered={isOffered} time={time} />
      )}
      {changing !== null && (
        <ProtectButtons
          {...place}
          {...changing}
          deleverager={deleverager}
          offer={offer}
          hasTerms={terms !== null}
          isBehind={isBehind}
        />
      )}
    </section>
  );
}

interface StandingProps {
  readonly protection: ProtectionState;
  /** The loan's health; undefined without a loan. */
  readonly now: number | null | undefined;
  readonly isOffered: boolean;
  readonly time: number;
}

function Standing({ protection, now, isOffered, time }: StandingProps) {
  const { terms, obstacles, outlook, offer } = protection;
  return (
    <>
      <p>
        <b>{headlineOf(protection, now !== undefined)}</b>
      </p>
      {obstacles.map(({ reason, names }) => (
        <p key={reason} class="problem">
          {withNames(OBSTACLES[reason](names.join(" and ")), {})}
        </p>
      ))}
      <p>
        Protection sells collateral. Before the loan can be liquidated, a keeper may repay a part of it and
        take collateral for that, plus a fee. What is sold is gone if the price comes back. This needs a
        keeper to come, and none has to: in a sudden fall, or where the fee is too small for the gas, the loan
        can still be liquidated.
      </p>
      {terms !== null && (
        <p>
          {boundsInWords(terms, "The terms are")} {expiryInWords(terms.expiry, time)}
        </p>
      )}
      {outlook !== null && now != null && obstacles.length === 0 && offer === null && (
        <Figures {...outlook} now={now} />
      )}
      {offer !== null && now != null && (
        <>
          <p>
            {boundsInWords(offer, terms === null ? "The terms would be" : "New terms would be")} They hold for
            a year, with an unlimited allowance on the collateral, and you can end them at any time.
          </p>
          <Figures {...offer.outlook} now={now} />
        </>
      )}
      {offer === null && isOffered && now != null && now >= 1 && (
        <p class="doubt">
          {now < 1.01
            ? "No terms are offered: so close to a liquidation they would sell collateral at once. Repay or add collateral first."
            : "No terms are offered: the loan has more than eight collaterals or debts, or one without a liquidation bonus."}
        </p>
      )}
    </>
  );
}

function expiryInWords(expiry: number, time: number): string {
  if (expiry > time + CENTURY_S) return "They hold until they are revoked.";
  return `They ${time > expiry ? "ended" : "end"} on ${DAY.format(expiry * 1000)}.`;
}

function boundsInWords(
  { lowTriggerBps: low, highTriggerBps: high, maxFeeBps }: Bounds,
  lead: string,
): string {
  const range = high > low ? ` to ${health(high)}` : "";
  return `${lead}: a trigger at a health of ${health(low)}${range}, and a fee of at most ${share(maxFeeBps)}.`;
}

function Figures({ now, ...outlook }: Outlook & { readonly now: number }) {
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
          Its health is below today's trigger of {health(triggerBps.now)}: a keeper may repay now.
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
        Today it begins at a health of <b>{health(triggerBps.now)}</b>: when all collateral together has lost{" "}
        {exactly(1e4 - triggerBps.now / now)} against the debt.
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
    return `${health(triggerBps[end])}${start === null ? "" : ` (${name} at ${price(start)})`}`;
  };
  const today = scoreBps === null ? "unknown or stale, which counts as low" : percent(scoreBps);
  return `The committee's score for ${name} moves the trigger: from ${at("low")} at a score of ${percent(calmBps)} or less, to ${at("high")} at ${percent(alarmBps)} or more. The score is ${today}.`;
}
