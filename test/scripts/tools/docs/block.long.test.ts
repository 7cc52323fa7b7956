import { expect } from "chai";
import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { openPage } from "../../../../scripts/tools/docs/block.ts";
import { AFolder } from "../../market-data/a-folder.ts";

const ROOT = join(import.meta.dirname, "..", "..", "..", "..");
const [BEGIN, END] = ["<!-- generated: a test -->", "<!-- end -->"];
const REFUSAL = "holds text that this command did not write";

let folder: AFolder;
const inAFolder = (): void => {
  beforeEach(() => {
    folder = new AFolder();
  });
  afterEach(() => {
    folder.remove();
  });
};

describe("openPage", () => {
  inAFolder();

  it("gives a new page its markers, and replaces the block the next time", () => {
    const page = join(folder.path, "new", "page.md");
    openPage(page, BEGIN)("one");
    openPage(page, BEGIN)("two × $&");
    expect(readFileSync(page, "utf8")).to.equal(`${BEGIN}\n\ntwo × $&\n\n${END}\n`);
  });

  it("keeps every byte outside the markers, also of what was written while the command ran", () => {
    const page = folder.write("page.md", `${BEGIN}\n${END}`);
    const write = openPage(page, BEGIN);
    const [head, tail] = [`Café: put \`${BEGIN}\` here.\r\n`, `\r\nMine.\r\n${END}`];
    folder.write("page.md", Buffer.from(`${head}${BEGIN}old${END}${tail}`, "latin1"));
    write("new");
    expect(readFileSync(page, "latin1")).to.equal(`${head}${BEGIN}\n\nnew\n\n${END}${tail}`);
  });

  for (const [what, text] of Object.entries({
    "no markers": "Mine.",
    "no end": `${BEGIN}\nMine.`,
    "only the end of a later block": `${BEGIN}\nMine.\n<!-- generated: another -->\n${END}`,
  })) {
    it(`refuses a page with ${what} at once`, () => {
      const page = folder.write("page.md", text);
      expect(() => openPage(page, BEGIN)).to.throw(REFUSAL);
      expect(readFileSync(page, "utf8")).to.equal(text);
    });
  }
});

describe("A command that would overwrite a user's text", function () {
  this.timeout(60_000);
  inAFolder();
  const [address, signers] = [
    `0x${"9".repeat(40)}`,
    [1, 2, 3, 4].map((n) => `0x${String(n).repeat(40)}`).join(),
  ];
  // None of them has its data or its key: the refusal must come before they are looked for.
  const commands = [
    ["mine.md", "research/evaluate.ts --data none --markdown mine.md"],
    ["pictures/new-reliability.svg", "research/evaluate.ts --data none --markdown new.md"],
    ["mine.md", "research/proposals.ts --data none --markdown mine.md"],
    ["out/dataset.json", "research/dataset.ts --data none --out out"],
    [
      "deployments/parameters/mine.json",
      `scripts/breakwater.ts market --name mine --rpc http://127.0.0.1:1 --key file://none --owner ${address} --signers ${signers}`,
    ],
  ] as const;
  for (const [file, line] of commands) {
    const [script = "", ...words] = line.split(" ");
    it(`refuses before its work: ${script} and ${file}`, () => {
      mkdirSync(dirname(join(folder.path, file)), { recursive: true });
      const path = folder.write(file, "My own sentence.");
      const options = { cwd: folder.path, encoding: "utf8" } as const;
      const { status, stderr } = spawnSync(process.execPath, [join(ROOT, script), ...words], options);
      expect(stderr).to.contain(REFUSAL);
      expect([status, readFileSync(path, "utf8")]).to.deep.equal([1, "My own sentence."]);
    });
  }
});
