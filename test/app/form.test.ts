import { expect } from "chai";
import { changeLines } from "../../app/propose/auto-title.ts";
import { KINDS, listNames } from "../../app/propose/kinds.ts";
import type { Offer } from "../../app/propose/kinds.ts";
import type { Choices } from "../../committee/page/propose/types.ts";
import { parseWishes } from "../../committee/proposing/wishes.ts";
import { aMarket } from "./aState.ts";

const POOL = `0x${"0a".repeat(20)}` as const;
const VAULT = `0x${"0b".repeat(20)}` as const;

describe("The form for a proposal", () => {
  const markets = [
    aMarket({ id: "0x01", kind: "pool", name: POOL }),
    aMarket({ id: "0x02", kind: "pool", name: "WETH", asset: "0x0c" }),
    aMarket({ id: "0x03", kind: "pool", name: "LINK", asset: "0x0d" }),
  ];
  const choices = {
    hasConditions: true,
    gates: [],
    vaults: [{ word: VAULT, name: "safeUSDC" }],
  } as unknown as Choices;
  const offer: Offer = { choices, markets, pool: undefined, restrictions: [] };

  it("gives each score of a pool a name of its own", () => {
    let names: string[] = [];
    KINDS["Only while a score is low"]!(offer, {
      pick: (_, options) => (names = options.map(([, name]) => name)).join(),
      type: () => "30",
    });

    expect(new Set(names).size).to.equal(markets.length);
  });

  it("knows the names of what its lines can only write as an address", () => {
    expect(listNames(offer)).to.include({ [VAULT]: "safeUSDC", "0x02": "The pool's loss risk from WETH" });
  });

  it("names an amount with a space as what is wrong with its line", () => {
    expect(() => parseWishes(`pay 1 000 USDC to ${VAULT}`, String, null)).to.throw(
      'has "1 000": write a number',
    );
  });

  it("drops an automatic title with its change, but not for another amount, and never one that was typed", () => {
    const automatic = { title: "Change WETH's LTV", titledBy: "WETH's LTV to 81 %" };
    const titleAfter = (form: Pick<typeof automatic, "title">, ...lines: string[]): string =>
      ({ ...form, ...changeLines(form, lines) }).title;

    expect(titleAfter(automatic, "WETH's LTV to 79.5 %")).to.equal(automatic.title);
    expect(titleAfter(automatic, "LINK's LTV to 67 %")).to.equal("");
    expect(titleAfter({ title: "Mine" })).to.equal("Mine");
  });
});
