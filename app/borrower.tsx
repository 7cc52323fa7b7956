import type { ComponentChildren } from "preact";
import type { BorrowerState, FallChance, LoanState } from "../committee/page/borrower/types.ts";
import type { PageState } from "../committee/page/types.ts";
import { AAVE_WORDS } from "../committee/pool/aave/words.ts";
import type { ProtocolWords } from "../committee/pool/protocol.ts";
import { exactly, healthInWords, listNames, price, usd, utc, withNames } from "./format.ts";
import { Freeze } from "./freeze.tsx";
import { Gauge } from "./gauge.tsx";
import type { Triggers } from "./gauge.tsx";
import { LoanHistory } from "./loan-history.tsx";
import { LoanVotes, isHarmless } from "./loan-votes.tsx";
import type { Changing } from "./owner-actions.tsx";
import { Protection, findTriggers } from "./protection.tsx";

interface BorrowerProps extends BorrowerState {
  readonly state: PageState;
  readonly isBehind: boolean;
  /** Null in a run. */
  readonly changing: Changing | null;
}

export function Borrower({ address, pools, time, state, ...more }: BorrowerProps) {
  const isRun = more.changing === null;
  if (pools.length === 0) return <p>This node knows no lending pool, so it can say nothing about a loan.</p>;
  return (
    <>
      {pools.map(({ words = AAVE_WORDS, ...inPool }) => {
        const { pool, loans, history } = inPool;
        const name = withNames(`${words.title} ${pool}`, {});
        if (loans === null)
          return (
            <p key={pool} class="problem">
              The {name} could not be read. A loan there may be in danger.
            </p>
          );
        const protection = (
          <>
            <Protection {...inPool} {...more} owner={address} time={time} />
            {(loans.length > 0 || history?.events.length !== 0) && <LoanHistory history={history} />}
          </>
        );
        const triggers = findTriggers(inPool.protection, time);
        if (loans.length === 0)
          return (
            <section key={pool} class="narrow">
              <p>This address owes nothing in the {name}.</p>
              {protection}
            </section>
          );
        return loans.map((loan, i) => (
          <Loan
            key={`${pool} ${i}`}
            loan={loan}
            name={name}
            words={words}
            state={state}
            isRun={isRun}
            triggers={triggers}
          >
            {protection}
          </Loan>
        ));
      })}
      <p class="soft">
        As of {utc(time)}. {!isRun && "This node sees no loans in other pools."}
      </p>
    </>
  );
}

/** Chances within three days from which the page warns. */
const [ELEVATED_BPS, HIGH_BPS] = [1_00, 10_00];

function verdictOf(
  { health, chance, votes, doubts, assets }: LoanState,
  state: PageState,
): readonly [tone: string, words: string] {
  if (health === null) return ["none", "Its health is unknown."];
  if (health < 1) return ["Strict", "It can be liquidated now."];
  if (votes.some(({ after }) => after?.isDue)) return ["Strict", "A proposal would let it be liquidated."];
  if (state.seatless !== undefined)
    return ["none", "It cannot be liquidated now. This node makes no forecasts."];
  if (chance === null) return ["none", "It cannot be liquidated now. Its chance of liquidation is unknown."];
  const worst = chance.threeDaysBps ?? chance.dayBps;
  if (worst >= HIGH_BPS || chance.bound === "at least") return ["Strict", "It is in danger."];
  if (worst >= ELEVATED_BPS) return ["Elevated", "It is at some risk."];
  const isKnown =
    doubts.length === 0 &&
    chance.threeDaysBps !== null &&
    chance.models === chance.members &&
    votes.every((effect) => isHarmless(effect, health, state.votes)) &&
    assets.every(({ stopped }) => stopped !== null && stopped !== "paused");
  return isKnown
    ? ["Low", "A liquidation is unlikely in the next three days."]
    : ["none", "It cannot be liquidated now. Mind the points that are marked below."];
}

interface LoanProps {
  readonly words: ProtocolWords;
  readonly loan: LoanState;
  readonly name: string;
  readonly state: PageState;
  /** A run has tried no proposal on its loans. */
  readonly isRun: boolean;
  readonly triggers: Triggers | null;
  /** Its protection and its history. */
  readonly children: ComponentChildren;
}

function Loan({ loan, name, words, state, isRun, triggers, children }: LoanProps) {
  const { health, chance, fallBps, doubts } = loan;
  const assets = loan.assets.map((one) => ({ ...one, name: withNames(one.name, {}) }));
  const [tone, verdict] = verdictOf(loan, state);
  const amounts = (side: "debtUsd" | "collateralUsd") =>
    assets.flatMap((one) => (one[side] > 0 ? `${usd(one[side])} in ${one.name}` : [])).join(" and ") ||
    "nothing";
  return (
    <article class="vote">
      <section class={`verdict ${tone}`}>
        <h2>{verdict}</h2>
        {health !== null && (
          <>
            <p>
              <span class="big">Health {healthInWords(health)}</span>{" "}
              <span class="soft">Below 1 anybody may liquidate it.</span>
            </p>
            <Gauge health={health} triggers={triggers} />
            <p>
              It owes {amounts("debtUsd")} against {amounts("collateralUsd")}.
            </p>
          </>
        )}
        <p class="soft">In the {name}.</p>
      </section>
      <div class="columns">
        <div>
          <section class="panel">
            <h3>Liquidation</h3>
            {health !== null && health >= 1 && <Prices assets={assets} fallBps={fallBps} />}
            {health !== null && health < 1 && <p>Repay some of the debt or add collateral to end this.</p>}
            {chance !== null && fallBps !== null && <Chance {...chance} fallBps={fallBps} />}
            {doubts.map((doubt) => (
              <p key={doubt} class="doubt">
                {withNames(doubt, {})}
              </p>
            ))}
          </section>
          {children}
          {!isRun && state.seatless === undefined && <LoanVotes loan={loan} known={state.votes} />}
        </div>
        <div>
          <Freeze assets={assets} words={words} />
        </div>
      </div>
    </article>
  );
}

function Prices({ assets, fallBps }: Pick<LoanState, "assets" | "fallBps">) {
  const moves = assets.flatMap(({ name, priceUsd: now, liquidationPriceUsd: due }) =>
    now === null || due === null ? [] : { name, now, due, share: Math.abs(due / now - 1) },
  );
  const falling = assets.filter(({ collateralUsd, isDollar }) => collateralUsd > 0 && isDollar !== true);
  // Beside dust, one collateral alone says the same.
  const isJoint =
    fallBps !== null &&
    falling.length > 1 &&
    moves.every(({ now, due, share }) => due > now || share * 10_000 > fallBps + 10);
  return (
    <>
      <p>It can be liquidated if, with all other prices as they are:</p>
      <ul>
        {isJoint && (
          <li>
            {listNames(falling.map(({ name }) => name))} fall together by <b>{exactly(fallBps)}</b>
          </li>
        )}
        {moves
          .sort((a, b) => a.share - b.share)
          .map(({ name, now, due, share }) => (
            <li key={name}>
              {name} {due < now ? "falls" : "rises"} by {exactly(share * 10_000)}, from {price(now)} to{" "}
              <b>{price(due)}</b>
            </li>
          ))}
      </ul>
    </>
  );
}

function Chance({
  dayBps,
  threeDaysBps,
  bound,
  models,
  members,
  hour,
  fallBps,
}: FallChance & { readonly fallBps: number }) {
  const say = (bps: number | null) =>
    bps === null ? "unknown" : bps < 10 ? "below 0.1\u00a0%" : `${bound ?? ""} ${exactly(bps)}`.trim();
  return (
    <>
      <p>
        The chance that its collateral falls by {exactly(fallBps)} is <b>{say(dayBps)}</b> within one day, and{" "}
        <b>{say(threeDaysBps)}</b> within three days.
      </p>
      <p class={models < members ? "doubt" : "soft"}>
        This is the median of the models of {models === members ? "all" : `only ${models} of`} {members}{" "}
        members, which this node ran on the prices up to {utc(hour)}. It is not signed.
      </p>
    </>
  );
}
