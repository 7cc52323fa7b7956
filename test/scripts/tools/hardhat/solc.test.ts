import { expect } from "chai";
import { chmodSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { findSolc, solcOf, solcPath } from "../../../../scripts/tools/hardhat/solc.ts";

const NPM = "/node_modules/solc/soljson.js";

describe("The compiler of a version", () => {
  it("is the one on the PATH where that is the very release", () => {
    const onPath = { file: "/opt/bin/solc", version: "0.8.37+commit.1234abcd.Linux.g++" };
    expect(solcPath("0.8.37", NPM, onPath)).to.equal(onPath.file);
    expect(solcPath("0.8.3", NPM, onPath)).to.equal(NPM);
  });

  it("is npm's where the PATH has another version, a build between releases, or none", () => {
    for (const version of ["0.8.36+commit.1234abcd", "0.8.37-develop.2026.1.1+commit.1234abcd", ""]) {
      expect(solcPath("0.8.37", NPM, { file: "/opt/bin/solc", version })).to.equal(NPM);
    }
    expect(solcPath("0.8.37", NPM, null)).to.equal(NPM);
  });

  it("is left to Hardhat's download on request alone", () => {
    expect(solcOf("0.1.0", NPM, "download")).to.deep.equal({});
    expect(solcOf("0.1.0", NPM, "")).to.deep.equal({ path: NPM });
    expect(() => solcOf("0.1.0", NPM, "native")).to.throw('set it to "download"');
  });

  describe("on the PATH", () => {
    let folder: string;
    beforeEach(() => {
      folder = mkdtempSync(join(tmpdir(), "breakwater-solc-"));
    });
    afterEach(() => {
      rmSync(folder, { recursive: true });
    });

    it("is not a script that chooses among versions", () => {
      writeFileSync(join(folder, "solc"), "#!/bin/sh\necho 'Version: 0.8.37+commit.1234abcd'\n");
      chmodSync(join(folder, "solc"), 0o755);
      expect(findSolc(`${delimiter}${folder}`)).to.equal(null);
    });

    it("has no version where another program bears the name", () => {
      symlinkSync(process.execPath, join(folder, "solc"));
      expect(findSolc(folder)).to.deep.equal({ file: join(folder, "solc"), version: "" });
    });

    it("need not be there", () => {
      expect(findSolc(folder)).to.equal(null);
    });
  });
});
