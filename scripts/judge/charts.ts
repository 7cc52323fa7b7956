import { FAINT, line, svg, text } from "../report/svg.ts";
import type { Measures } from "./measure.ts";

/** As wide as a phone, so that its letters keep their size there. */
const CHART = { width: 320, height: 220, left: 44, right: 292, top: 30, bottom: 198, letter: 12 };
/** These stay apart for colour-blind readers. */
const COLOURS = { model: "#c2410c", committee: "#1d6fb8", happened: "#8896a4", perfect: "#8896a4" };
const ROUND_TOPS = [0.02, 0.04, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.8];
const TICKS = [0, 0.5, 1];

/** `x` runs from 0 to 1, and `y` is a chance. */
type Point = readonly [x: number, y: number];
type Series = readonly [name: keyof typeof COLOURS, points: readonly Point[]];

const roundUp = (chances: readonly number[]): number =>
  ROUND_TOPS.find((top) => top >= Math.max(...chances)) ?? 1;
const toPercent = (chance: number): string => `${Math.round(100 * chance)} %`;

function draw(
  all: readonly Series[],
  most: number,
  labels: readonly (readonly [x: number, label: string])[],
): string {
  const { width, height, left, right, top, bottom, letter } = CHART;
  const toX = (x: number): number => left + (right - left) * x;
  const toY = (y: number): number => bottom - ((bottom - top) * y) / most;

  const axes = [
    ...TICKS.flatMap((tick) => [
      line(left, toY(tick * most), right, toY(tick * most), FAINT),
      text(left - 5, toY(tick * most) + 4, toPercent(tick * most), letter, "400", "end"),
    ]),
    ...labels.map(([x, label]) => text(toX(x), height - 5, label, letter, "400", "middle")),
  ];

  const drawn = all.flatMap(([name, points], place) => {
    const spots = points.map(([x, y]) => [toX(x).toFixed(1), toY(y).toFixed(1)] as const);

    return [
      `<polyline points="${spots.join(" ")}" fill="none" stroke="${COLOURS[name]}" stroke-width="1.5"/>`,
      ...spots.map(([x, y]) => `<circle cx="${x}" cy="${y}" r="2" fill="${COLOURS[name]}"/>`),
      text(left + 88 * place, 14, name, letter, "700", "start", COLOURS[name]),
    ];
  });

  return svg(width, height, [...axes, ...drawn]);
}

export function drawCalibration({ calibration }: Measures): string {
  const most = roundUp(
    Object.values(calibration).flatMap(({ bins }) => bins.flatMap((bin) => [bin.forecast, bin.observed])),
  );
  const curves = (["committee", "model"] as const).map((name): Series => [
    name,
    calibration[name].bins.map(({ forecast, observed }) => [forecast / most, observed]),
  ]);
  const perfect: Series = ["perfect", [0, 1].map((x) => [x, x * most])];

  return draw(
    [perfect, ...curves],
    most,
    TICKS.map((x) => [x, toPercent(x * most)]),
  );
}

export function drawMonths({ months }: Measures): string {
  const first = months[0]?.name ?? "";
  const last = months.at(-1)?.name ?? "";
  const toX = (month: string): number =>
    (Date.parse(month) - Date.parse(first)) / Math.max(1, Date.parse(last) - Date.parse(first));

  const all = (["observed", "committee", "model"] as const).map((key): Series => [
    key === "observed" ? "happened" : key,
    months.map((month) => [toX(month.name), month[key]]),
  ]);
  const most = roundUp(all.flatMap(([, points]) => points.map(([, y]) => y)));

  return draw(
    all,
    most,
    [first, last].map((month) => [toX(month), month]),
  );
}
