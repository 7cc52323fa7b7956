import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { Resvg } from "@resvg/resvg-js";
import { FAINT, line, svg, text } from "../report/svg.ts";
import { HOUR_S, speakTime } from "../market-data/hours.ts";
import { writeFile } from "../local-chain/run-folder.ts";

/** Panels above each other on one axis of time. */
export interface Picture {
  readonly title: string;
  readonly notes: readonly string[];
  readonly legend?: readonly Name[];
  readonly from: number;
  readonly to: number;
  /** Moments that a thin upright line marks. */
  readonly marks?: readonly number[];
  readonly panels: readonly (LinePanel | LanePanel)[];
}

interface Name {
  readonly name: string;
  readonly color: string;
}

/** Lines that share one axis of values. */
interface LinePanel {
  readonly title: string;
  readonly lines: readonly Curve[];
  /** Least and greatest value shown; round ones around the data where left away. */
  readonly range?: readonly [number, number];
  readonly format: (value: number) => string;
  /** Shaded spans of time, in which a line has left the scale. */
  readonly shades?: readonly (Name & { readonly from: number; readonly to: number })[];
}

/** An axis for chances and shares. */
export const IN_PERCENT: Pick<LinePanel, "range" | "format"> = {
  range: [0, 100],
  format: (value) => `${value.toFixed(0)} %`,
};

/** A line without a name is not listed. */
export interface Curve extends Name {
  /** Moment and value; null where there is none. */
  readonly points: readonly (readonly [number, number | null])[];
  readonly width?: number;
  readonly dash?: string;
  /** Each value holds until the next moment. */
  readonly isStepped?: boolean;
}

interface LanePanel {
  readonly title: string;
  readonly lanes: readonly Lane[];
}

/** What happened when, with a caption under it. */
export interface Lane {
  readonly bars: readonly { readonly from: number; readonly to: number; readonly color: string }[];
  readonly signs: readonly { readonly at: number; readonly sign: string; readonly color: string }[];
  readonly caption: string;
}

/** Narrow, with large letters: a phone shows it at less than half its size. */
const WIDTH = 960;
const [LEFT, RIGHT] = [64, WIDTH - 36];
const LETTERS = { title: 30, note: 18, panel: 21, caption: 18, axis: 15, sign: 30 };
/** Of DejaVu Sans, as a share of the size. */
const LETTER_WIDTH = 0.62;
const HALF_LETTER = (LETTERS.axis * LETTER_WIDTH) / 2;
const ROW = 28;
const PANEL = 170;
const PANEL_HEAD = 52;
const BAR = 18;
const LANE = BAR + 34;
const MOST_TICKS = 7;
const MOST_VALUE_STEPS = 5;
/** Hours between two labels of the axis. */
const TICK_HOURS = [1 / 12, 1 / 4, 1, 3, 6, 12, 24, 48, 96, 168];

type Scale = (at: number) => number;

/** Draws a picture as SVG and PNG beside each other; returns both paths. */
export function drawPicture(picture: Picture, base: string): string[] {
  const drawn = toSvg(picture);
  writeFile(`${base}.svg`, drawn);
  writeFile(`${base}.png`, renderPng(drawn));
  return [`${base}.svg`, `${base}.png`];
}

/** Rasterises with a font that comes along: no machine needs one of its own. */
export function renderPng(drawn: string): Uint8Array {
  const fonts = join(dirname(createRequire(import.meta.url).resolve("dejavu-fonts-ttf/package.json")), "ttf");
  const fontFiles = [join(fonts, "DejaVuSans.ttf"), join(fonts, "DejaVuSans-Bold.ttf")];
  const font = { loadSystemFonts: false, fontFiles, defaultFontFamily: "DejaVu Sans" };
  return new Resvg(drawn, { font }).render().asPng();
}

export function toSvg({ title, notes, legend = [], from, to, marks = [], panels }: Picture): string {
  const x: Scale = (at) => LEFT + ((RIGHT - LEFT) * (at - from)) / Math.max(1, to - from);
  const body = [text(LEFT, 46, title, LETTERS.title, "700")];
  let y = 50;
  for (const note of notes) body.push(text(LEFT, (y += ROW), note, LETTERS.note));
  if (legend.length > 0) body.push(...drawNames(legend, LEFT, (y += ROW)));
  y += 16;

  const ticks = ticksBetween(from, to);
  const drawUprights = (top: number, height: number): string[] => [
    ...ticks.map(({ at }) => line(x(at), top, x(at), top + height, FAINT)),
    ...marks.map((at) => line(x(at), top, x(at), top + height, "#c2362b", 'stroke-dasharray="2 3"')),
  ];

  for (const panel of panels) {
    body.push(text(LEFT, y + PANEL_HEAD - 14, panel.title, LETTERS.panel, "700"));
    y += PANEL_HEAD;

    if ("lanes" in panel) {
      body.push(...panel.lanes.flatMap((_, i) => drawUprights(y + i * LANE, BAR)), ...drawLanes(panel, y, x));
      y += panel.lanes.length * LANE;
    } else {
      body.push(...drawShades(panel, y, x), ...drawUprights(y, PANEL), ...drawLines(panel, y, x));
      y += PANEL;
    }
  }

  const labels = ticks.map(({ at, label }) =>
    text(Math.min(x(at), WIDTH - label.length * HALF_LETTER), y + ROW, label, LETTERS.axis, "400", "middle"),
  );

  return svg(WIDTH, y + 2 * ROW, [...body, ...labels]);
}

/** As many labels as stand beside each other without touching. */
function ticksBetween(from: number, to: number): { readonly at: number; readonly label: string }[] {
  const hours = TICK_HOURS.find((every) => (to - from) / HOUR_S / every <= MOST_TICKS) ?? 720;
  const step = hours * HOUR_S;
  const first = Math.ceil(from / step) * step;
  const count = Math.floor((to - first) / step) + 1;
  return Array.from({ length: count }, (_, i) => first + i * step).map((at) => ({
    at,
    label: hours < 24 ? speakTime(at) : speakTime(at).slice(0, 6),
  }));
}

const widthOf = (name: string): number => (name.length + 2) * LETTERS.caption * LETTER_WIDTH;

/** Names in their colours, side by side from `x` on. */
function drawNames(names: readonly Name[], x: number, y: number): string[] {
  let at = x;
  return names.map(({ name, color }) => {
    const drawn = text(at, y, name, LETTERS.caption, "400", "start", color);
    at += widthOf(name);
    return drawn;
  });
}

function drawLanes({ lanes }: LanePanel, top: number, x: Scale): string[] {
  return lanes.flatMap(({ bars, signs, caption }, i) => {
    const y = top + i * LANE;
    return [
      ...bars.map(
        ({ from, to, color }) =>
          `<rect x="${x(from).toFixed(1)}" y="${y}" width="${Math.max(2, x(to) - x(from)).toFixed(1)}" height="${BAR}" fill="${color}"/>`,
      ),
      ...signs.map(({ at, sign, color }) =>
        text(x(at), y + BAR + 1, sign, LETTERS.sign, "700", "middle", color),
      ),
      text(LEFT, y + BAR + 20, caption, LETTERS.caption),
    ];
  });
}

/** Of several shades, only the widest is named. */
function drawShades({ shades = [] }: LinePanel, top: number, x: Scale): string[] {
  return shades
    .toSorted((a, b) => b.to - b.from - (a.to - a.from))
    .flatMap(({ from, to, name, color }, i) => {
      const width = Math.max(2, x(to) - x(from));
      const half = name.length * HALF_LETTER;
      const middle = Math.max(LEFT + half, Math.min(RIGHT - half, x(from) + width / 2));

      return [
        `<rect x="${x(from).toFixed(1)}" y="${top}" width="${width.toFixed(1)}" height="${PANEL}" fill="#e3f1ea"/>`,
        ...(i === 0 ? [text(middle, top + PANEL - 12, name, LETTERS.axis, "400", "middle", color)] : []),
      ];
    });
}

function drawLines({ lines, range, format }: LinePanel, top: number, x: Scale): string[] {
  const values =
    range === undefined
      ? listRoundValues(rangeOf(lines))
      : [0, 0.25, 0.5, 0.75, 1].map((part) => range[0] + part * (range[1] - range[0]));
  const low = Math.min(...values);
  const high = Math.max(...values);
  const y = (value: number): number => top + PANEL * (1 - (value - low) / (high - low));

  const names = lines.filter(({ name }) => name !== "");
  const width = names.reduce((sum, { name }) => sum + widthOf(name), 0);
  return [
    ...values.flatMap((value, i) => [
      line(LEFT, y(value), RIGHT, y(value), FAINT),
      // On a short axis two lines may round to the same words: said once.
      ...(i > 0 && format(value) === format(values[i - 1] ?? 0)
        ? []
        : [text(LEFT - 6, y(value) + 5, format(value), LETTERS.axis, "400", "end")]),
    ]),
    ...drawNames(names, RIGHT - width + LETTERS.caption, top - 14),
    ...lines.flatMap((one) => polylines(one, x, y)),
  ];
}

/** Multiples of 1, 2 or 5 times a power of ten that enclose a range. */
function listRoundValues([low, high]: readonly [number, number]): number[] {
  const least = (high - low) / MOST_VALUE_STEPS;
  const power = 10 ** Math.floor(Math.log10(least));
  const step = power * ([1, 2, 5].find((factor) => factor * power >= least) ?? 10);
  const first = Math.floor(low / step);

  return Array.from({ length: Math.ceil(high / step) - first + 1 }, (_, i) => (first + i) * step);
}

function rangeOf(lines: readonly Curve[]): readonly [number, number] {
  const values = lines.flatMap(({ points }) => points.flatMap(([, value]) => value ?? []));
  const [low, high] = [Math.min(...values, Infinity), Math.max(...values, -Infinity)];
  if (values.length === 0) return [0, 1];
  return high > low ? [low, high] : [low, low + Math.max(1, Math.abs(low) * 0.1)];
}

/** One for each stretch without a gap. */
function polylines(
  { points, color, width = 2, dash, isStepped = false }: Curve,
  x: Scale,
  y: Scale,
): string[] {
  const runs: string[][] = [[]];
  for (const [i, [at, value]] of points.entries()) {
    const held = isStepped ? points[i - 1]?.[1] : null;
    if (held != null) runs.at(-1)?.push(`${x(at).toFixed(1)},${y(held).toFixed(1)}`);

    if (value === null) runs.push([]);
    else runs.at(-1)?.push(`${x(at).toFixed(1)},${y(value).toFixed(1)}`);
  }
  const dashes = dash === undefined ? "" : ` stroke-dasharray="${dash}"`;
  return runs
    .filter(({ length }) => length > 0)
    .map(
      (run) =>
        `<polyline fill="none" stroke="${color}" stroke-width="${width}"${dashes} points="${run.join(" ")}"/>`,
    );
}
