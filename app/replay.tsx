import { Acts, markOf } from "./acts.tsx";
import { nameStoppedLoans } from "./at-risk.ts";
import { Chart } from "./chart.tsx";
import type { Mark } from "./chart.tsx";
import type { Player, Shown } from "./feeds.ts";
import { compact, exactly, percent, price, usd, utc } from "./format.ts";
import { NO_RUN, pastOf } from "./run.ts";
import type { Run, RunLine, Side } from "./run.ts";

export function PlayerBar({ run, at, isPlaying, isLive, goTo, play }: Player) {
  const { hours } = run;
  const hour = hours[at]?.hour;
  if (hour === undefined) return null;

  // A button at the end stays enabled, so that it keeps the keyboard's focus.
  const drawStep = (name: string, sign: string, to: number) => (
    <button
      type="button"
      class="quiet"
      aria-label={name}
      aria-disabled={hours[to] === undefined}
      onClick={() => {
        if (hours[to] !== undefined) goTo(to);
      }}
    >
      <span aria-hidden="true">{sign}</span>
    </button>
  );

  return (
    <section class="player" aria-label="Replay">
      {drawStep("One step back", "‹", at - 1)}
      <button type="button" onClick={play} aria-label={isPlaying ? "Pause" : "Play"}>
        <span aria-hidden="true">{isPlaying ? "❚❚" : "▶"}</span>
      </button>
      {drawStep("One step on", "›", at + 1)}
      <input
        type="range"
        min={0}
        max={hours.length - 1}
        value={at}
        aria-label="Hour of the replay"
        aria-valuetext={utc(hour)}
        onInput={(event) => {
          goTo(Number(event.currentTarget.value));
        }}
      />
      <span class="time">
        {utc(hour)} {isLive && <b>live</b>}
      </span>
    </section>
  );
}

/** A crisis on two equal markets: what became of both, and what was done and why. */
export function Story({ state, player }: Shown) {
  const { run, at } = player ?? { run: NO_RUN, at: 0 };
  const { head, hours, isOver, result } = run;
  const now = hours[at];
  if (head === null || now?.guarded === undefined || now.control === undefined) return null;
  const { focus, levels } = head;
  const calm = levels[focus]?.anchorLtvBps ?? 0;
  const marks = state.acts.filter(({ marketId }) => marketId === focus).map(markOf);
  const repayments = hours
    .slice(0, at + 1)
    .flatMap(({ hour, sales = [] }) => sales.map(({ words }) => ({ time: hour, text: words })));
  const stopped = nameStoppedLoans(state.markets);
  const isAtEnd = isOver && at === hours.length - 1;
  return (
    <>
      <h1>{head.title}</h1>
      <p class="soft">{head.story}</p>
      <div class="sides">
        <SideCard
          name="Guarded by Breakwater"
          tone="first"
          {...now.guarded}
          optIn={now.guarded.deleveragedUsd === null ? null : describeOptIn(isAtEnd ? result : {})}
          loans={
            stopped === null
              ? limitInWords(focus, now.markets[focus]?.ltvBps ?? calm)
              : `New loans of ${stopped} are stopped`
          }
        />
        <SideCard
          name="Left alone"
          tone="second"
          {...now.control}
          optIn={null}
          loans={limitInWords(focus, calm)}
        />
      </div>
      {isAtEnd && (
        <Worth {...result} otherwise={savedInWords(now.guarded.badDebtUsd, now.control.badDebtUsd)} />
      )}
      <Charts run={run} head={head} at={at} marks={marks} />
      <Acts {...state} {...(now.sales && { repayments })} />
      {head.notes.map((note) => (
        <p key={note} class="small soft">
          {note}
        </p>
      ))}
    </>
  );
}

const limitInWords = (asset: string, ltvBps: number): string =>
  ltvBps === 0
    ? `No new loans against ${asset}`
    : `New loans: up to ${percent(ltvBps)} of their ${asset}'s value`;

/** The card's figures hold only if everybody opts in. What half would save is known at the end, from the model. */
function describeOptIn({ worth }: Run["result"]): string {
  const everybody = "Every borrower opted in.";
  if (worth?.modelled == null) return everybody;

  const { savedUsd, savedByHalfUsd } = worth.modelled;
  const describe = (saved: number): string => (saved < 0 ? `pay ${usd(-saved)} more` : `save ${usd(saved)}`);
  return `${everybody} Modelled: borrowers ${describe(savedByHalfUsd)} if half do, and ${describe(savedUsd)} if all do.`;
}

/** The plain lines first, and the rest on request; a recording without them shows the rest. */
function Worth({ worth, warnings, otherwise }: Run["result"] & { readonly otherwise: string }) {
  const paragraphs = (texts: readonly string[]) => texts.map((text) => <p key={text}>{text}</p>);
  const alarms =
    warnings &&
    `${warnings.falseAlarms} of ${warnings.alarms.length} alarms were false: no such fall came within a day.`;
  const rest = paragraphs([
    worth?.summary ?? otherwise,
    ...(worth?.byTurnover ?? []),
    ...(alarms ? [alarms] : []),
  ]);
  return (
    <section class="panel">
      <h2>What it saved and cost</h2>
      {worth?.lines == null ? (
        rest
      ) : (
        <>
          {paragraphs(worth.lines)}
          <details>
            <summary>Details</summary>
            <section>{rest}</section>
          </details>
        </>
      )}
    </section>
  );
}

/** For a recording that does not say what it was worth. */
const savedInWords = (guarded: number, alone: number): string =>
  guarded < alone
    ? `The guarded pool ends with ${percent((1 - guarded / alone) * 10_000)} less bad debt.`
    : "The guarded pool ends with no less bad debt.";

interface SideCardProps extends Side {
  readonly name: string;
  readonly tone: "first" | "second";
  readonly loans: string;
  /** Null where nobody can opt in. */
  readonly optIn: string | null;
}

const SideCard = ({
  name,
  tone,
  badDebtUsd,
  liquidatedUsd,
  usersLiquidated,
  deleveragedUsd,
  borrowersPaidUsd,
  loans,
  optIn,
}: SideCardProps) => (
  <section class={`side ${tone}`}>
    <h2>{name}</h2>
    <p class="big">{usd(badDebtUsd)}</p>
    <p>of loans that nobody can repay</p>
    <p>
      {usd(liquidatedUsd)} of collateral liquidated, of {usersLiquidated} borrowers
    </p>
    {deleveragedUsd !== null && deleveragedUsd > 0 && (
      <p>{usd(deleveragedUsd)} of collateral sold early by keepers</p>
    )}
    {borrowersPaidUsd !== null && <p>{usd(borrowersPaidUsd)} paid in fees and penalties</p>}
    <p>{loans}</p>
    {optIn !== null && <p class="small soft">{optIn}</p>}
  </section>
);

interface ChartsProps {
  readonly run: Run;
  readonly head: RunLine;
  readonly at: number;
  readonly marks: readonly Mark[];
}

function Charts({ run, head: { focus, levels, members }, at, marks }: ChartsProps) {
  const { hours } = run;
  const { thresholdBps = 0, riskBps = 0 } = levels[focus] ?? {};
  const { times, scoresBps, pricesUsd } = pastOf(focus, run, hours.length - 1);
  const debts = (side: "guarded" | "control") => hours.map((hour) => hour[side]?.badDebtUsd ?? null);
  const chances = (side: "guarded" | "control") => hours.map(({ lossBps }) => lossBps?.[side] ?? null);
  const votes = members.map(({ member }) => ({
    name: "",
    tone: "faint" as const,
    values: hours.map(
      ({ markets }) => markets[focus]?.votes.find((vote) => vote.member === member)?.scoreBps ?? null,
    ),
  }));
  return (
    <section class="charts">
      <Chart
        title="Bad debt, USD"
        tick={compact}
        times={times}
        at={at}
        format={usd}
        lines={[
          { name: "Left alone", tone: "second", values: debts("control") },
          { name: "Guarded", tone: "first", values: debts("guarded") },
        ]}
      />
      {chances("guarded").some((chance) => chance !== null) && (
        <Chart
          title="The pool's loss risk: the chance that its bad debt grows by more than 0.1 % of its loans between a day ago and a day ahead"
          times={times}
          at={at}
          format={percent}
          range={[0, 10_000]}
          lines={[
            { name: "Left alone", tone: "second", values: chances("control") },
            { name: "Guarded", tone: "first", values: chances("guarded") },
          ]}
        />
      )}
      <Chart
        title={`Price of ${focus}, USD`}
        times={times}
        at={at}
        marks={marks}
        tick={compact}
        format={price}
        lines={[{ name: focus, tone: "first", values: pricesUsd }]}
      />
      <Chart
        title={`Fall risk of ${focus}: the chance of a fall by ${exactly(thresholdBps)} or more within a day`}
        marks={marks}
        times={times}
        at={at}
        format={percent}
        range={[0, 10_000]}
        lines={[
          ...votes,
          { name: "Committee", tone: "first", values: scoresBps },
          { name: "Alarm level", tone: "level", values: times.map(() => riskBps) },
        ]}
      />
    </section>
  );
}
