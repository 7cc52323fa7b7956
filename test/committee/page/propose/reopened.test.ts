import { expect } from "chai";
import type { OwnRuleState, TripwiresState } from "../../../../committee/jobs/tripwires/types.ts";
import { warnOfReopening } from "../../../../committee/page/propose/reopened.ts";

const POOL = `0x${"34".repeat(20)}` as const;
const ASSET = { pool: POOL, asset: `0x${"12".repeat(20)}`, name: "rsETH" } as const;

const aRule = (name: string, more: Partial<OwnRuleState> = {}): OwnRuleState => ({
  name,
  assets: [ASSET.asset],
  trip: `${name} trips.`,
  fault: null,
  ...more,
});
const anAlert = (rule: string, mode: string) => ({
  ...ASSET,
  rule,
  mode,
  isActive: true,
  lift: [`accept(${rule})`],
});

const warn = (ownRules: readonly OwnRuleState[], alerts: readonly object[] = []): string[] =>
  warnOfReopening([ASSET], {
    assets: [{ ...ASSET, isBlind: false }],
    alerts,
    ownRules,
  } as unknown as TripwiresState);

describe("The warning about a reopening", () => {
  it("names each of the DAO's own rules that trips, with its acceptance, besides a doubt about the price", () => {
    const alerts = [anAlert("price-gap", "act"), anAlert("own:a", "alert"), anAlert("own:b", "act")];
    const [ofPrice, ...ofRules] = warn([aRule("a"), aRule("b"), aRule("c", { assets: [] })], alerts);

    expect(ofPrice).to.contain("its price may still be wrong");
    expect(ofRules).to.deep.equal([
      "a trips.",
      "b trips. Nodes freeze rsETH again unless the DAO accepts that with accept(own:b).",
      "c trips.",
    ]);
  });

  it("names a rule that has no reading, as after a restart", () => {
    expect(warn([aRule("a", { trip: null, fault: "It has no recent reading." })]).join()).to.contain(
      'cannot tell whether the rule "a" trips',
    );
  });

  it("leaves out a rule that is calm, or concerns another asset", () => {
    expect(warn([aRule("a", { trip: null }), aRule("b", { assets: [POOL] })])).to.deep.equal([]);
  });
});
