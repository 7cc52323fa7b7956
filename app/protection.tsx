import type {
  LoanState,
  Obstacle,
  Offer,
  PoolOfBorrower,
  ProtectionState,
} from "../committee/page/borrower/types.ts";
import { blocks } from "../committee/page/borrower/verdict.ts";
import type { Bounds } from "../committee/jobs/deleverager/terms.ts";
import { Clearings } from "./clearings.tsx";
import { feeInWords, triggerInWords } from "./format.ts";
import type { Triggers } from "./gauge.tsx";
import { Keepers } from "./keepers.tsx";
import { Obstacles } from "./obstacles.tsx";
import { Figures } from "./outlook.tsx";
import type { Changing } from "./owner-actions.tsx";
import { ProtectButtons } from "./protect-buttons.tsx";

/** New terms mend these, unless the offer has them too. */
const MENDED: readonly Obstacle["reason"][] = [
  "Expired",
  "NotCovered",
  "NoAllowance",
  "LowAllowance",
  "LtvZero",
];
/** Beside these a keeper may still get at a part of the loan. */
const PARTIAL: readonly Obstacle["reason"][] = ["NotCovered", "LowAllowance", "Dust"];

const DAY = new Intl.DateTimeFormat("en-GB", { dateStyle: "medium", timeZone: "UTC" });
/** From so long before their end, terms can be renewed. */
const RENEWAL_S = 30 * 86_400;
const CENTURY_S = 36_525 * 86_400;

/** Only the node's verdict makes a loan protected here. An older recording has none. */
function describeProtection(
  { terms, obstacles, isProtected, keeper }: ProtectionState,
  hasLoan: boolean,
): string {
  if (terms === null) return "This loan is not protected.";
  if (!hasLoan) return "Terms are set, and would hold for a new loan too.";
  if (isProtected === true) return "This loan is protected.";

  const blocking = obstacles.filter(blocks);
  if (blocking.some(({ reason }) => !PARTIAL.includes(reason)))
    return "Terms are set, but they do not protect this loan now.";
  if (blocking.length > 0) return "Terms are set, but at best they protect a part of this loan.";

  return keeper == null
    ? "Terms are set. Whether a keeper will come is not known."
    : "Terms are set, but this node's keeper would not act on them now.";
}

/** What the gauge marks: the standing terms' triggers, or else the offered ones. */
export function findTriggers(protection: PoolOfBorrower["protection"], time: number): Triggers | null {
  if (protection == null) return null;

  const { terms, outlook, offer } = protection;
  if (terms !== null && time <= terms.expiry) return outlook && { ...outlook.triggerBps, isOffered: false };

  return offer && { ...offer.outlook.triggerBps, isOffered: true };
}

function needsTerms({ terms, obstacles, offer }: ProtectionState, time: number): boolean {
  const left = (offer?.obstacles ?? []).filter(blocks).map(({ reason }) => reason);
  const isMended = ({ reason }: Obstacle): boolean => MENDED.includes(reason) && !left.includes(reason);

  return terms === null || terms.expiry < time + RENEWAL_S || obstacles.filter(blocks).some(isMended);
}

interface ProtectionProps extends Pick<PoolOfBorrower, "pool" | "protection" | "loans"> {
  readonly owner: string;
  readonly time: number;
  readonly isBehind: boolean;
  /** Null in a run, which has no chain. */
  readonly changing: Changing | null;
}

/** What the deleverager does for a loan, or would. */
export function Protection({ protection, loans, time, changing, isBehind, owner, pool }: ProtectionProps) {
  const loan = loans?.[0];
  if (protection === undefined || (loan === undefined && protection?.terms === null)) return null;
  if (protection === null)
    return <p class="problem">The protection could not be read. Do not count on any.</p>;

  const { terms, deleverager, clearings = [] } = protection;
  const isOffered = needsTerms(protection, time);
  const offer = isOffered ? protection.offer : null;
  const place = changing && { ...changing, owner, pool, deleverager, time, isBehind };

  return (
    <section class="panel protection">
      <h3>Protection</h3>
      {isBehind ? (
        <p class="doubt">Waiting for this node to read the change...</p>
      ) : (
        <Verdict protection={{ ...protection, offer }} hasLoan={loan !== undefined} />
      )}
      {place !== null && <Clearings {...place} clearings={clearings} />}
      {!isBehind && (
        <Standing
          protection={{ ...protection, offer }}
          loan={loan}
          isOffered={isOffered}
          isRun={place === null}
          time={time}
        />
      )}
      {place !== null && <ProtectButtons {...place} offer={offer} hasTerms={terms !== null} />}
    </section>
  );
}

function Verdict({
  protection,
  hasLoan,
}: {
  readonly protection: ProtectionState;
  readonly hasLoan: boolean;
}) {
  const { obstacles, offer } = protection;
  const isMended = obstacles.some(blocks) && offer?.obstacles?.some(blocks) === false;

  return (
    <>
      <p>
        <b>{describeProtection(protection, hasLoan)}</b>
      </p>
      <Obstacles obstacles={obstacles} />
      {isMended && <p>The new terms below would mend that.</p>}
    </>
  );
}

interface StandingProps {
  readonly protection: ProtectionState;
  readonly loan: LoanState | undefined;
  readonly isOffered: boolean;
  readonly isRun: boolean;
  readonly time: number;
}

function Standing({ protection, loan, isOffered, isRun, time }: StandingProps) {
  const { terms, obstacles, outlook, offer } = protection;
  const now = loan?.health ?? null;
  const debtUsd = (loan?.assets ?? []).reduce((sum, asset) => sum + asset.debtUsd, 0);
  const isBlocked = obstacles.some(blocks);

  return (
    <>
      <p>
        Protection sells collateral. Before the loan can be liquidated, a keeper may repay a part of it and
        take collateral for that, plus a fee. What is sold is gone if the price comes back. No keeper has to
        come: in a sudden fall, or where the fee is too small for the gas, the loan can still be liquidated.
      </p>
      <Keepers {...protection} debtUsd={debtUsd} isBlocked={isBlocked} isRun={isRun} />
      {(terms !== null || offer !== null) && <h4>Terms</h4>}
      {terms !== null && (
        <p>
          {boundsInWords(terms, "The terms are")} {expiryInWords(terms.expiry, time)}
        </p>
      )}
      {outlook !== null && now !== null && !isBlocked && offer === null && <Figures {...outlook} now={now} />}
      {offer !== null && now !== null && <Offered offer={offer} now={now} isFirst={terms === null} />}
      {offer === null && isOffered && now !== null && now >= 1 && (
        <p class="doubt">
          {now < 1.01
            ? "No terms are offered: so close to a liquidation they would sell collateral at once. Repay or add collateral first."
            : "No terms are offered: a collateral of the loan has no liquidation bonus."}
        </p>
      )}
    </>
  );
}

interface OfferedProps {
  readonly offer: Offer;
  readonly now: number;
  /** No terms stand. */
  readonly isFirst: boolean;
}

function Offered({ offer, now, isFirst }: OfferedProps) {
  return (
    <>
      <p>
        {boundsInWords(offer, isFirst ? "The terms would be" : "New terms would be")} They hold for a year,
        with an unlimited allowance on the collateral, and you can end them at any time.
      </p>
      {offer.obstacles?.some(blocks) === true ? (
        <p class="problem">As the loan is now, these terms would not protect it: see what is marked above.</p>
      ) : (
        <Figures {...offer.outlook} now={now} />
      )}
      <h4>Is it for you?</h4>
      <p>
        Protection is for borrowers who are away when prices fall: in a study of past prices they mostly
        gained by it. Borrowers who watch their loan and have cash to repay it lost by it, because it sells
        collateral that may rebound.
      </p>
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
  const range = high > low ? ` to ${triggerInWords(high)}` : "";
  return `${lead}: a trigger at a health of ${triggerInWords(low)}${range}, and a fee of at most ${feeInWords(maxFeeBps)}.`;
}
