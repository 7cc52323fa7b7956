import { readFileSync } from "node:fs";
import { expect } from "chai";

/** The words in the pattern's group, outside comments. */
function readWords(file: string, pattern: RegExp): readonly string[] {
  const code = readFileSync(`contracts/${file}.sol`, "utf8").replaceAll(/\/\/.*/g, "");

  return pattern.exec(code)![1]!.match(/\w+/g)!;
}

describe("BreakwaterSuite's names of skips", () => {
  for (const [hook, source] of Object.entries({
    STEWARD: "ICollateralSteward",
    GUARDIAN: "IPauseGuardian",
  })) {
    it(`are those of ${source}.Reason, in their order`, () => {
      const names = readWords("testing/libraries/Skips", new RegExp(`${hook}_REASONS =([^;]*)`));

      expect(names).to.deep.equal(readWords(`interfaces/${source}`, /enum Reason \{([^}]*)/));
    });
  }
});
