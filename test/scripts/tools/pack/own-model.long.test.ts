// Follows docs/own-model.md from the training to the cards. It installs PyTorch, which takes 4 GB.
import { globSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { INSTALL } from "../../../../scripts/tools/pack/example.ts";
import { main as pack } from "../../../../scripts/tools/pack/main.ts";
import { Project } from "../../../../scripts/tools/pack/project.ts";
import { ROOT, read } from "../../../../scripts/tools/pack/sources.ts";
import { readFullCard, writePrices } from "../../judge/fixtures.ts";

/** It is kept between runs. */
const VENV = join(ROOT, ".breakwater/own-model-venv");

describe("The guide to an own model, on the packed package and on bitcoin and ether alone", function () {
  this.timeout(1_800_000);
  const folder = mkdtempSync(join(tmpdir(), "breakwater-own-model-"));

  after(() => {
    rmSync(folder, { recursive: true });
  });

  it("takes an LSTM of PyTorch and a regression of scikit-learn to their cards", async () => {
    await pack({ out: folder });
    const project = new Project(folder, "project", {});
    project.run("Install breakwater", "npm", ...INSTALL, globSync(join(folder, "breakwater-[0-9]*.tgz"))[0]!);
    project.run("Prepare Python", "python3.11", "-m", "venv", VENV);
    writePrices(join(folder, "project/data"), "2021-07-01", 4 * 365);

    const blocks = read("docs/own-model.md").matchAll(/^```sh\n([^`]+)/gm);
    for (const line of [...blocks].flatMap(([, block = ""]) => block.trim().split("\n"))) {
      const command = line
        .replace("npm run dataset --", `node "${join(ROOT, "research/dataset.ts")}"`)
        .replace("docs/own-model/", "node_modules/breakwater/docs/own-model/")
        // Whether these prices allow a verdict is not this test's subject.
        .replace(/ judge .*/, "$& || true");

      project.run(line, "bash", "-ec", `. "${VENV}/bin/activate"; ${command}`);
    }

    for (const name of ["my-lstm", "my-logistic"]) {
      const { measures, warnings } = readFullCard(join(folder, "project/.breakwater/models", name));

      expect([measures.from, measures.days > 700], name).to.deep.equal(["2023-07-05", true]);
      expect(warnings.join()).not.to.contain("flatter");
      expect(measures.correlations[0]!.chances, `${name} moves with the members`).to.be.above(0.25);
    }
  });
});
