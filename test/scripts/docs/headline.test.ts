import { expect } from "chai";
import { drawHeadline, headlineOf } from "../../../scripts/docs/headline.ts";
import type { Headline } from "../../../scripts/docs/headline.ts";

type Figures = readonly [borrowersPaidUsd: number, badDebtUsd: number];

const side = ([borrowersPaidUsd, badDebtUsd]: Figures) => ({ borrowersPaidUsd, badDebtUsd });

const aRun = (control: Figures, guarded: Figures, fixed: Figures, shareOfSaving: number | null) => ({
  control: side(control),
  guarded: side(guarded),
  worth: {
    fixedTrigger: { ...side(fixed), shareOfSaving },
    modelled: { guarded: side([guarded[0] + 1, guarded[1] + 1]), savedUsd: 3_999, savedByHalfUsd: 800 },
  },
});

const aHeadline = (unseenShare: number | null): Headline =>
  ({
    seen: aRun([9_000, 8_000], [5_000, 3_000], [6_000, 4_000], 0.75),
    unseen: aRun([700, 0], [500, 0], [400, 0], unseenShare),
    stuckFeed: { control: { badDebtUsd: 20_000 }, guarded: { badDebtUsd: 10 } },
  }) as Headline;

describe("README's first screen", () => {
  it("puts the pool without Breakwater first, in table and picture", () => {
    const text = headlineOf(aHeadline(1.5));
    expect(text).to.include("| Black Thursday, March 2020 | 9,000 → 5,000 | 8,000 → 3,000 |");
    expect(text).to.include("| A stuck feed | | 20,000 → 10 |");
    expect(drawHeadline(aHeadline(1.5))).to.match(/>without<[^]*?>9,000<[^]*?>with<[^]*?>5,000</);
  });

  it("credits the forecast only with its difference from a fixed trigger, also where that is a loss", () => {
    const text = headlineOf(aHeadline(1.5));
    expect(text).to.include("gives 75 % and 150 % of the borrowers' saving");
    expect(text).to.include("bad debt from 4,000 to 3,001");
    expect(text).to.include("what borrowers pay from 400 to 501");
  });

  it("says that every borrower opted in, and what is saved if half do", () => {
    expect(headlineOf(aHeadline(1.5))).to.match(
      /Every borrower opted in.*USD 3,999 if all.*only 800 if half/,
    );
  });

  it("gives no percentage of a saving that is too small to measure", () => {
    expect(headlineOf(aHeadline(null))).to.include("gives 75 % and no known share of");
  });
});
