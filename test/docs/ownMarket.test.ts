import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";

const ROOT = join(import.meta.dirname, "..", "..");
const read = (path: string): string => readFileSync(join(ROOT, path), "utf8");
const onOneLine = (code: string): string => code.replaceAll(/\s+/g, " ");

/** A file's name, then a block of it. */
const EXCERPT = /^`(docs\/\S+)`:\n\n```\w+\n([\s\S]*?)```$/gm;

describe("docs/your-own-market.md", () => {
  it("shows code as it stands in the files that the tests run", () => {
    const excerpts = [...read("docs/your-own-market.md").matchAll(EXCERPT)];
    expect(excerpts).to.have.lengthOf(7);
    for (const [, path = "", code = ""] of excerpts) {
      expect(onOneLine(read(path)), path).to.include(onOneLine(code));
    }
  });

  it("needs at most 40 lines for a test with real scores", () => {
    expect(read("docs/example/test/scores.test.ts").trim().split("\n")).to.have.length.of.at.most(40);
  });
});
