import { expect } from "chai";
import { readFileSync } from "node:fs";
import { MEMBERS_FOLDER, readForecasters } from "../../../scripts/evaluation/forecast/manifest.ts";

describe("members", () => {
  it("stand in the table of docs/models.md with their hash and the crises that they did not train on", () => {
    const page = readFileSync(new URL("../../../docs/models.md", import.meta.url), "utf8");
    for (const { id, manifest } of readForecasters(MEMBERS_FOLDER, null)) {
      const row = page.split("\n").find((line) => line.startsWith(`| \`${id}\``));
      const withheld = manifest.trained.withheld.map(({ name }) => name).join(", ");
      expect(row, id)
        .to.contain(withheld)
        .and.to.contain(`\`${manifest.sha256.slice(0, 18)}\``);
    }
  });
});
