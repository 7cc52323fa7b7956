import { sentence } from "../committee/lib/words.ts";
import type { PageState } from "../committee/page/types.ts";
import { Chart } from "./chart.tsx";
import type { Player, Shown } from "./feeds.ts";
import { percent, usd, utc } from "./format.ts";
import { NO_RUN, pastOf } from "./run.ts";
import type { Run, RunLine, Side } from "./run.ts";

export function PlayerBar({ run, at, isPlaying, isLive, goTo, play }: Player) {
  const { hours } = run;
  const hour = hours[at]?.hour;
  if (hour === undefined) return null;
  return (
    <section class="player" aria-label="Replay">
      <button type="button" onClick={play} aria-label={isPlaying ? "Pause" : "Play"}>
        <span aria-hidden="true">{isPlaying ? "❚❚" : "▶"}</span>
      </button>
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

const RECENT_ACTS = 5;

/** A crisis on two equal markets: what became of both, and what was done and why. */
export function Story({ state, player }: Shown) {
  const { run, at } = player ?? { run: NO_RUN, at: 0 };
  const { head, hours, isOver, result } = run;
  const now = hours[at];
  if (head === null || now?.guarded === undefined || now.control === undefined) return null;
  const { focus, levels } = head;
  const calm = levels[focus]?.anchorLtvBps ?? 0;
  const acts = state.acts.toReversed().map((act, i, { length }) => <Act key={length - i} {...act} />);
  return (
    <>
      <h1>{head.title}</h1>
      <p class="soft">{head.story}</p>
      <div class="sides">
        <SideCard
          name="Guarded by Breakwater"
          tone="first"
          {...now.guarded}
          loans={`New ${focus} loans up to ${percent(now.markets[focus]?.ltvBps ?? calm)}`}
        />
        <SideCard
          name="Left alone"
          tone="second"
          {...now.control}
          loans={`New ${focus} loans up to ${percent(calm)}`}
        />
      </div>
      {isOver && at === hours.length - 1 && (
        <section>
          <h2>What it saved and cost</h2>
          <p>{result.worth?.summary ?? savedInWords(now.guarded.badDebtUsd, now.control.badDebtUsd)}</p>
          {result.worth?.byTurnover.map((text) => (
            <p key={text}>{text}</p>
          ))}
        </section>
      )}
      <section>
        <h2>What Breakwater did</h2>
        {acts.length === 0 && <p>Nothing yet: the risk has not asked for it.</p>}
        <ol class="acts">{acts.slice(0, RECENT_ACTS)}</ol>
        {acts.length > RECENT_ACTS && (
          <details>
            <summary>{acts.length - RECENT_ACTS} earlier acts</summary>
            <ol class="acts">{acts.slice(RECENT_ACTS)}</ol>
          </details>
        )}
      </section>
      <Charts run={run} head={head} at={at} />
    </>
  );
}

/** For a recording that does not say what it was worth. */
const savedInWords = (guarded: number, alone: number): string =>
  guarded < alone
    ? `The guarded market ends with ${percent((1 - guarded / alone) * 10_000)} less bad debt.`
    : "The guarded market ends with no less bad debt.";

interface SideCardProps extends Side {
  readonly name: string;
  readonly tone: "first" | "second";
  readonly loans: string;
}

const SideCard = ({ name, tone, badDebtUsd, liquidatedUsd, loans }: SideCardProps) => (
  <section class={`side ${tone}`}>
    <h2>{name}</h2>
    <p class="big">{usd(badDebtUsd)}</p>
    <p>of loans that nobody can repay</p>
    <p>{usd(liquidatedUsd)} of collateral sold</p>
    <p>{loans}</p>
  </section>
);

const Act = ({ marketId, by, what, why, round }: PageState["acts"][number]) => (
  <li>
    <b>{utc(round * 3600)}</b> {sentence(`the ${by} on ${marketId}: ${what.replace("->", "→")}`)}{" "}
    <span class="soft">{sentence(why)}</span>
  </li>
);

interface ChartsProps {
  readonly run: Run;
  readonly head: RunLine;
  readonly at: number;
}

function Charts({ run, head: { focus, levels, members }, at }: ChartsProps) {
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
    <section>
      <Chart
        title="Bad debt"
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
          title="The pool's score: chance of losing more than 0.1 % of its loans within a day"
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
        title={`Price of ${focus}`}
        times={times}
        at={at}
        format={usd}
        lines={[{ name: focus, tone: "first", values: pricesUsd }]}
      />
      <Chart
        title={`Chance that ${focus} falls by ${percent(thresholdBps)} or more within a day`}
        times={times}
        at={at}
        format={percent}
        range={[0, 10_000]}
        lines={[
          ...votes,
          { name: "Committee", tone: "first", values: scoresBps },
          { name: "Breakwater acts from", tone: "level", values: times.map(() => riskBps) },
        ]}
      />
    </section>
  );
}
