import { expect } from "chai";
import { toSvg } from "../../../scripts/demo/picture.ts";
import type { Picture } from "../../../scripts/demo/picture.ts";

const DAY = 86_400;
const FROM = Date.parse("2020-03-05T00:00:00Z") / 1000;

const PICTURE: Picture = {
  title: "Two proposals",
  notes: ["One line.", "Another line."],
  legend: [
    { name: "■ vote", color: "#7b9df0" },
    { name: "✕ defeated", color: "#1f2933" },
  ],
  from: FROM,
  to: FROM + 10 * DAY,
  panels: [
    ...["First", "Second"].map((title) => ({
      title,
      lanes: [
        {
          bars: [{ from: FROM + DAY, to: FROM + 6 * DAY, color: "#7b9df0" }],
          signs: [{ at: FROM + 6 * DAY, sign: "✕", color: "#1f2933" }],
          caption: "Strict (78.0 %), needs 80,000 votes: defeated, 15,000 votes short",
        },
        { bars: [], signs: [], caption: "without the gate: executed after 169 h; a < b & c" },
      ],
    })),
    {
      title: "Score of WETH",
      range: [0, 100],
      format: (value) => `${value.toFixed(0)} %`,
      lines: [
        { name: "score", color: "#3056d3", points: [0, 1, 2, 3].map((day) => [FROM + day * DAY, 25 * day]) },
        { name: "", color: "#a9b4c0", points: [10, null, 30].map((value, i) => [FROM + i * DAY, value]) },
        { name: "alarm level", color: "#c2362b", points: [[FROM, 43]] },
      ],
    },
  ],
};

interface Label {
  readonly words: string;
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

/** A letter of DejaVu Sans is 0.62 of its size wide on average, in bold 0.69: enough to see labels touch. */
function labelsOf(svg: string): Label[] {
  const pattern =
    /<text x="([\d.]+)" y="([\d.]+)" font-size="(\d+)" font-weight="(\d+)" text-anchor="(\w+)"[^>]*>([^<]*)</g;
  return [...svg.matchAll(pattern)].map(([, x, y, size, weight, anchor, words = ""]) => {
    const width = words.length * Number(size) * (weight === "700" ? 0.69 : 0.62);
    const left = Number(x) - { start: 0, middle: width / 2, end: width }[anchor as "start"];
    return { words, left, right: left + width, top: Number(y) - Number(size), bottom: Number(y) };
  });
}

const overlap = (a: Label, b: Label): boolean =>
  a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;

describe("toSvg", () => {
  const svg = toSvg(PICTURE);

  it("lets no label touch another, nor leave the picture", () => {
    const labels = labelsOf(svg).filter(({ words }) => words !== "✕");
    expect(labels.map(({ words }) => words)).to.include.members(["07 Mar", "score", "alarm level", "75 %"]);
    const touching = labels.flatMap((a, i) =>
      labels.slice(i + 1).flatMap((b) => (overlap(a, b) ? [`${a.words} / ${b.words}`] : [])),
    );
    expect(touching).to.deep.equal([]);
    const [, width = "0"] = /viewBox="0 0 (\d+)/.exec(svg) ?? [];
    expect(labels.filter(({ left, right }) => left < 0 || right > Number(width))).to.deep.equal([]);
  });

  it("draws no upright line through a title, a legend or a caption", () => {
    const marked = toSvg({ ...PICTURE, marks: [FROM + 9 * DAY] });
    const labels = labelsOf(marked).filter(({ words }) => words !== "✕");
    const uprights = [...marked.matchAll(/<line x1="([\d.]+)" y1="([\d.]+)" x2="\1" y2="([\d.]+)"/g)].map(
      ([words, x, top, bottom]) => ({
        words,
        left: Number(x),
        right: Number(x),
        top: Number(top),
        bottom: Number(bottom),
      }),
    );

    expect(uprights).not.to.have.length(0);
    expect(labels.filter((label) => uprights.some((upright) => overlap(label, upright)))).to.deep.equal([]);
  });

  it("puts round ticks around the data", () => {
    const lines = [{ name: "", color: "#000", points: [35, 109].map((value) => [FROM, value] as const) }];
    const labels = labelsOf(toSvg({ ...PICTURE, panels: [{ title: "Price", format: String, lines }] }));

    expect(labels.map(({ words }) => Number(words)).filter(Boolean)).to.deep.equal([
      20, 40, 60, 80, 100, 120,
    ]);
  });

  it("escapes what a proposal may say", () => {
    expect(svg).to.include("a &lt; b &amp; c").and.not.include("a < b");
  });

  it("draws every bar on the axis of time, and a line anew after each gap", () => {
    const bars = [...svg.matchAll(/<rect x="([\d.]+)" y="[\d.]+" width="([\d.]+)" height="18"/g)];
    expect(bars.map(([, x, width]) => [x, width])).to.deep.equal([1, 2].map(() => ["150.0", "430.0"]));
    expect(svg.match(/<polyline/g)).to.have.lengthOf(4);
  });

  it("names hours where the picture spans few of them", () => {
    const hours = toSvg({ ...PICTURE, to: FROM + 7_200 });
    expect(labelsOf(hours).map(({ words }) => words)).to.include.members(["05 Mar 00:00", "05 Mar 01:00"]);
  });
});
