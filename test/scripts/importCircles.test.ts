import { expect } from "chai";
import { globSync, readFileSync } from "node:fs";
import { dirname, join, normalize } from "node:path";

const ROOT = join(import.meta.dirname, "..", "..");
const IMPORT = /^(?:import|export)\b[^;]*?from "(\.[^"]+)"/gm;

/** The first files that import each other, types included; none where there is no circle. */
function circleAmong(importsOf: ReadonlyMap<string, readonly string[]>): readonly string[] {
  const cleared = new Set<string>();
  const search = (file: string, path: readonly string[]): readonly string[] => {
    if (path.includes(file)) return [...path.slice(path.indexOf(file)), file];
    if (cleared.has(file)) return [];
    for (const next of importsOf.get(file) ?? []) {
      const circle = search(next, [...path, file]);
      if (circle.length > 0) return circle;
    }
    cleared.add(file);
    return [];
  };
  for (const file of importsOf.keys()) {
    const circle = search(file, []);
    if (circle.length > 0) return circle;
  }
  return [];
}

describe("The sources", () => {
  it("import each other in no circle", () => {
    const files = globSync("{app,committee,research,scripts}/**/*.{ts,tsx}", {
      cwd: ROOT,
      exclude: ["**/node_modules", "**/.*"],
    });
    const importsOf = files.map((file) => {
      const found = [...readFileSync(join(ROOT, file), "utf8").matchAll(IMPORT)];
      return [file, found.map(([, path = ""]) => normalize(join(dirname(file), path)))] as const;
    });
    expect(files.length).to.be.greaterThan(100);
    expect(circleAmong(new Map(importsOf))).to.deep.equal([]);
  });

  it("would be caught at it", () => {
    const two = new Map([
      ["a", ["b"]],
      ["b", ["c"]],
      ["c", ["b"]],
    ]);
    expect(circleAmong(two)).to.deep.equal(["b", "c", "b"]);
  });
});
