import {
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { main } from "../../../scripts/init/main.ts";
import { listProjectFiles } from "../../../scripts/init/project.ts";

describe("npx breakwater init", () => {
  let folder: string;
  const init = (): void => {
    main({ folder, foundry: false });
  };

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "breakwater-init-"));
  });

  afterEach(() => {
    rmSync(folder, { recursive: true });
  });

  for (const name of ["package.json", "contracts"]) {
    it(`writes nothing where the user has a file ${name}`, () => {
      writeFileSync(join(folder, name), "mine");

      expect(init).to.throw(`${join(folder, name)} exists already`);
      expect(readdirSync(folder)).to.deep.equal([name]);
      expect(readFileSync(join(folder, name), "utf8")).to.equal("mine");
    });
  }

  it("does not write through a link that leads nowhere", () => {
    mkdirSync(join(folder, "test"));
    symlinkSync(join(folder, "elsewhere"), join(folder, "test/worlds.ts"));

    expect(init).to.throw("worlds.ts exists already");
    expect(readdirSync(folder)).to.deep.equal(["test"]);
  });

  it("needs at most 45 lines of code for the adapter and its first test", () => {
    const files = listProjectFiles(true);
    const text = files.get("contracts/SimpleLenderAdapter.sol")! + files.get("test/SimpleLender.t.sol")!;

    expect(text.match(/^ *[^\s/]/gm)).to.have.length.of.at.most(45);
  });
});
