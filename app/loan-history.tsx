import type { Amount, History, PastEvent } from "../committee/page/borrower/types.ts";
import { count, feeInWords, healthInWords, moment, usd, withNames } from "./format.ts";

const amountInWords = ({ amount, name }: Amount): string => {
  const digits = amount < 1_000 ? { maximumSignificantDigits: 4 } : { maximumFractionDigits: 0 };
  const figure = amount < 1e-6 ? "under 0.000001" : amount.toLocaleString("en-US", digits);

  return `${figure}\u00a0${withNames(name, {})}`;
};

/** What keepers and liquidators did to a loan. Undefined where nobody has looked, null where it could not be read. */
export function LoanHistory({ history }: { readonly history: History | null | undefined }) {
  if (history === undefined) return null;

  return (
    <section class="panel history">
      <h3>Repayments by keepers, and liquidations</h3>
      {history === null ? (
        <p class="doubt">They could not be read. There may have been some.</p>
      ) : (
        <Past {...history} />
      )}
    </section>
  );
}

function Past({ since, events, repayments, liquidations, feesUsd }: History) {
  const fees = feesUsd === null ? "fees of unknown worth" : `${usd(feesUsd)} in fees`;
  const repaid = repayments === 0 ? "no repayment" : `${count(repayments, "repayment")} for ${fees}`;
  const liquidated = liquidations === 0 ? "no liquidation" : count(liquidations, "liquidation");

  return (
    <>
      <p>
        Since {moment(since)}: <b>{repaid}</b>, and <b>{liquidated}</b>.
      </p>
      {events.length > 0 && (
        <ol>
          {events.map((event, i) => (
            <Event key={i} {...event} />
          ))}
        </ol>
      )}
      <p class="soft small">
        {events.length < repayments + liquidations && `The newest ${events.length} are listed. `}
        {repayments > 0 && "Fees in USD are at today's price of the debt. "}
        Nothing earlier was read.
      </p>
    </>
  );
}

function Event({ kind, time, repaid, taken, feeBps, feeUsd, healthBefore, healthAfter }: PastEvent) {
  return (
    <li>
      <span class="soft small">{moment(time)}</span>
      <span>
        {kind === "repayment" ? "A keeper" : <b class="liquidator">A liquidator</b>} repaid{" "}
        {amountInWords(repaid)} and took {amountInWords(taken)}.
      </span>
      {feeBps !== null && healthBefore !== null && healthAfter !== null && (
        <span class="small">
          Fee <b>{feeInWords(feeBps)}</b>
          {feeUsd !== null && `, ${usd(feeUsd)}`}. Health from {healthInWords(healthBefore)} to{" "}
          {healthInWords(healthAfter)}.
        </span>
      )}
    </li>
  );
}
