import uPlot from "uplot";

/** Each tone has its own colour and its own dashes. */
export type Tone = "first" | "second" | "level" | "faint";

export interface Plot {
  /** Unix seconds, at any distance from each other. */
  readonly times: readonly number[];
  readonly lines: readonly { readonly values: readonly (number | null)[]; readonly tone: Tone }[];
  readonly range: readonly [number, number];
  readonly format: (value: number) => string;
  /** Times at which something was done. */
  readonly marks: readonly number[];
  /** Set where a value holds until the next one. */
  readonly isStepped?: boolean | undefined;
  /** Set for one of several plots above each other. They share the pointer, and only the last one names the times. */
  readonly stacked?: "upper" | "last";
  /** Told the index of the time under the pointer, and null when the pointer leaves. */
  readonly onPoint: (index: number | null) => void;
}

const FONT = "12px system-ui, sans-serif";
const DASHES: Readonly<Record<Tone, readonly number[]>> = {
  first: [],
  second: [7, 4],
  level: [2, 4],
  faint: [],
};
const [HOUR, DAY] = [3_600, 86_400];
const TICKS = [
  HOUR,
  2 * HOUR,
  3 * HOUR,
  6 * HOUR,
  12 * HOUR,
  DAY,
  2 * DAY,
  3 * DAY,
  7 * DAY,
  14 * DAY,
  28 * DAY,
  91 * DAY,
];
const DATE = new Intl.DateTimeFormat("en-GB", { day: "numeric", month: "short", timeZone: "UTC" });

/** Ticks on full hours and days of UTC, whatever the reader's own zone. */
function ticksOf(from: number, to: number, step: number): number[] {
  const first = Math.ceil(from / step);
  return Array.from({ length: Math.floor(to / step) - first + 1 }, (_, i) => (first + i) * step);
}

const tickInWords = (time: number): string =>
  time % DAY === 0 ? DATE.format(time * 1000) : `${String((time % DAY) / HOUR).padStart(2, "0")}:00`;

/** A canvas knows no variables of CSS. */
function colourIn(element: HTMLElement, name: string): string {
  element.style.color = `var(--${name})`;
  return getComputedStyle(element).color;
}

function drawMarks(chart: uPlot, marks: readonly number[], colour: string): void {
  const { ctx, bbox } = chart;
  const size = 5 * uPlot.pxRatio;
  const marked = new Path2D();
  for (const time of marks) {
    const x = chart.valToPos(time, "x", true);
    marked.moveTo(x - size, bbox.top - 2 * size);
    marked.lineTo(x + size, bbox.top - 2 * size);
    marked.lineTo(x, bbox.top);
    marked.rect(x - uPlot.pxRatio / 4, bbox.top, uPlot.pxRatio / 2, bbox.height);
  }
  ctx.save();
  ctx.fillStyle = colour;
  ctx.fill(marked);
  ctx.restore();
}

function optionsOf(
  element: HTMLElement,
  { times, lines, range, format, marks, isStepped, stacked, onPoint }: Plot,
): uPlot.Options {
  const [rule, soft] = [colourIn(element, "rule"), colourIn(element, "soft")];
  const axis = {
    stroke: soft,
    font: FONT,
    grid: { stroke: rule, width: 0.5 },
    ticks: { stroke: rule, size: 4 },
  };
  const [from = 0, to = 0] = [times[0], times.at(-1)];
  const isAlone = (values: readonly (number | null)[], i: number) =>
    values[i] != null && values[i - 1] == null && values[i + 1] == null;
  return {
    width: element.clientWidth,
    height: element.clientHeight,
    padding: [12, 22, 0, 0],
    legend: { show: false },
    cursor: {
      y: false,
      drag: { x: false, y: false },
      points: { show: false },
      ...(stacked && { sync: { key: "stack" } }),
    },
    scales: {
      x: { time: false, range: from < to ? [from, to] : [from - HOUR, to + HOUR] },
      y: { range: [...range] },
    },
    axes: [
      {
        ...axis,
        size: stacked === "upper" ? 8 : 26,
        space: 54,
        incrs: TICKS,
        splits: (_, __, min, max, step) => ticksOf(min, max, step),
        values: (_, ticks) => (stacked === "upper" ? [] : ticks.map(tickInWords)),
      },
      { ...axis, size: stacked ? 60 : 52, space: stacked ? 20 : 28, values: (_, ticks) => ticks.map(format) },
    ],
    series: [
      {},
      ...lines.map(({ tone, values }) => ({
        stroke: tone === "faint" ? rule : colourIn(element, tone),
        width: tone === "faint" ? 1 : 2,
        dash: DASHES[tone].map((length) => length * uPlot.pxRatio),
        ...(isStepped && uPlot.paths.stepped && { paths: uPlot.paths.stepped({ align: 1 }) }),
        // A value between two gaps has no line.
        points: { show: false, filter: values.flatMap((_, i) => (isAlone(values, i) ? i : [])) },
      })),
    ],
    hooks: {
      drawAxes: [
        (chart) => {
          drawMarks(chart, marks, soft);
        },
      ],
      setCursor: [
        ({ cursor }) => {
          onPoint(cursor.idx ?? null);
        },
      ],
    },
  };
}

/** Draws into an element, anew whenever its width or the theme changes. Gives the function that takes the drawing away. */
export function draw(element: HTMLElement, plot: Plot): () => void {
  const data: uPlot.AlignedData = [[...plot.times], ...plot.lines.map(({ values }) => [...values])];
  const create = () => new uPlot(optionsOf(element, plot), data, element);
  let chart = create();
  const renew = () => {
    chart.destroy();
    chart = create();
  };
  const theme = matchMedia("(prefers-color-scheme: dark)");
  theme.addEventListener("change", renew);
  const observer = new ResizeObserver(() => {
    if (element.clientWidth !== chart.width)
      chart.setSize({ width: element.clientWidth, height: element.clientHeight });
  });
  observer.observe(element);
  return () => {
    theme.removeEventListener("change", renew);
    observer.disconnect();
    chart.destroy();
  };
}
