import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { utc } from "./format.ts";
import type { Plot, Tone } from "./plot.ts";

interface TableProps {
  readonly caption?: ComponentChildren;
  readonly head: readonly string[];
  readonly rows: readonly (readonly ComponentChildren[])[];
}

/** The first cell of a row is its name. */
export const Table = ({ caption, head, rows }: TableProps) => (
  <table>
    {caption !== undefined && <caption>{caption}</caption>}
    <thead>
      <tr>
        {head.map((name) => (
          <th key={name} scope="col">
            {name}
          </th>
        ))}
      </tr>
    </thead>
    <tbody>
      {rows.map(([name, ...cells], row) => (
        <tr key={row}>
          <th scope="row">{name}</th>
          {cells.map((cell, column) => (
            <td key={column}>{cell}</td>
          ))}
        </tr>
      ))}
    </tbody>
  </table>
);

interface FoldProps {
  readonly title: string;
  /** Called only while it is open. */
  readonly children: () => ComponentChildren;
}

export function Fold({ title, children }: FoldProps) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details
      open={isOpen}
      onToggle={(event) => {
        setOpen(event.currentTarget.open);
      }}
    >
      <summary>{title}</summary>
      {isOpen && children()}
    </details>
  );
}

/** Something that was done. */
export interface Mark {
  readonly time: number;
  readonly text: string;
}

interface ChartProps {
  readonly title: string;
  readonly times: readonly number[];
  /** The time that is shown; later ones are still to come. */
  readonly at: number;
  readonly lines: readonly {
    /** Lines without one are drawn alone. */
    readonly name: string;
    /** One for each time; null leaves a gap. */
    readonly values: readonly (number | null)[];
    readonly tone: Tone;
  }[];
  readonly format: (value: number) => string;
  /** Shorter, for the axis. */
  readonly tick?: (value: number) => string;
  /** Ends of the scale; by default those of the values. */
  readonly range?: readonly [number, number];
  readonly marks?: readonly Mark[];
}

/** The library that draws is loaded with the first chart. Without it the figures still stand in the table. */
function Canvas(plot: Plot) {
  const element = useRef<HTMLDivElement>(null);
  useEffect(() => {
    let erase: (() => void) | null | undefined;
    import("./plot.ts").then(
      ({ draw }) => {
        if (erase !== null && element.current !== null) erase = draw(element.current, plot);
      },
      () => undefined,
    );
    return () => {
      erase?.();
      erase = null;
    };
  }, [JSON.stringify(plot)]);
  return <div class="plot" ref={element} aria-hidden="true" />;
}

function rangeOf(values: readonly number[]): readonly [number, number] {
  const [low, high] = [values.reduce((a, b) => Math.min(a, b)), values.reduce((a, b) => Math.max(a, b))];
  const margin = (high - low || high || 1) / 20;
  return [Math.max(0, low - margin), high + margin];
}

type Lines = ChartProps["lines"];

const sayValue = (value: number | null | undefined, format: ChartProps["format"]): string =>
  value == null ? "unknown" : format(value);

const listLegend = (lines: Lines, format: ChartProps["format"], shown: number) =>
  lines.map(({ name, values, tone }) => (
    <li key={name} class={tone}>
      <svg viewBox="0 0 24 4" aria-hidden="true">
        <path d="M0 2H24" />
      </svg>
      {name} <b>{sayValue(values[shown], format)}</b>
    </li>
  ));

interface FootProps extends Pick<ChartProps, "title" | "times"> {
  readonly panes: readonly Pick<Pane, "lines" | "format">[];
  readonly marks: readonly Mark[];
  readonly shown: number;
}

const MOST_TOLD = 3;

/** What was done at the time that is shown, and all figures as a table. */
function Foot({ title, times, panes, marks, shown }: FootProps) {
  const columns = panes.flatMap(({ lines, format }) => lines.map((line) => ({ ...line, format })));
  const done = marks.filter(
    ({ time }) => time >= (times[shown] ?? 0) && time < (times[shown + 1] ?? Infinity),
  );
  const told = done.slice(0, MOST_TOLD).map(({ text }) => text);

  return (
    <>
      {marks.length > 0 && (
        <p class="soft marks">
          ▼ {told.join(" ") || "Each mark is an action. Point at it to read what was done."}
          {done.length > MOST_TOLD && ` And ${done.length - MOST_TOLD} more.`}
        </p>
      )}
      <Fold title="As a table">
        {() => (
          <div class="scrolls" tabIndex={0} role="region" aria-label={title}>
            <Table
              head={["Time", ...columns.map(({ name }) => name)]}
              rows={times.map((time, i) => [
                utc(time),
                ...columns.map(({ values, format }) => sayValue(values[i], format)),
              ])}
            />
          </div>
        )}
      </Fold>
    </>
  );
}

const listValues = (lines: Lines): number[] =>
  lines.flatMap(({ values }) => values.filter((value) => value !== null));

/** Lines over time, with the values of now or of the time under the pointer, and the same figures as a table. */
export function Chart({ title, times, at, lines, format, tick = format, range, marks = [] }: ChartProps) {
  const [pointed, setPointed] = useState<number | null>(null);
  const all = listValues(lines);
  if (all.length === 0) return null;
  const shown = Math.min(pointed ?? at, at);
  const named = lines.filter(({ name }) => name !== "");
  const drawn = marks.filter(({ time }) => time >= (times[0] ?? 0));
  return (
    <figure class="chart">
      <figcaption>{title}</figcaption>
      <ul class="legend">
        <li class="soft">{utc(times[shown] ?? 0)}</li>
        {listLegend(named, format, shown)}
      </ul>
      <Canvas
        times={times}
        lines={lines.map(({ values, tone }) => ({
          tone,
          values: values.map((value, i) => (i > at ? null : value)),
        }))}
        range={range ?? rangeOf(all)}
        format={tick}
        marks={drawn.map(({ time }) => Math.min(time, times.at(-1) ?? time))}
        onPoint={setPointed}
      />
      <Foot
        title={title}
        times={times.slice(0, at + 1)}
        panes={[{ lines: named, format }]}
        marks={drawn}
        shown={shown}
      />
    </figure>
  );
}

export interface Pane
  extends Required<Pick<ChartProps, "lines" | "format" | "tick">>, Pick<Plot, "isStepped"> {
  /** Values that the scale must reach, so that a small move looks small. */
  readonly includes: readonly number[];
}

/** Several charts on one time axis. */
export function StackedCharts({
  times,
  panes,
  marks,
}: Pick<FootProps, "times" | "marks"> & { readonly panes: readonly Pane[] }) {
  const [pointed, setPointed] = useState<number | null>(null);
  const shown = Math.min(pointed ?? Infinity, times.length - 1);
  const drawn = marks.filter(({ time }) => time >= (times[0] ?? 0));

  return (
    <figure class="chart stacked">
      <figcaption class="soft small">{utc(times[shown] ?? 0)}</figcaption>
      {panes.map(({ lines, format, tick, includes, isStepped }, i) => (
        <div key={i}>
          <ul class="legend small">{listLegend(lines, format, shown)}</ul>
          <Canvas
            times={times}
            lines={lines}
            range={rangeOf([...listValues(lines), ...includes])}
            format={tick}
            marks={i === 0 ? drawn.map(({ time }) => Math.min(time, times.at(-1) ?? time)) : []}
            isStepped={isStepped}
            stacked={i === panes.length - 1 ? "last" : "upper"}
            onPoint={setPointed}
          />
        </div>
      ))}
      <Foot title="History" times={times} panes={panes} marks={drawn} shown={shown} />
    </figure>
  );
}
