import { expect } from "chai";
import { readReleasedModules } from "../../../../scripts/tools/pack/modules.ts";
import { findFiles } from "../../../../scripts/tools/pack/sources.ts";
import { linkStandardText, readLicences } from "../../../../scripts/tools/pack/third-party.ts";

describe("The packer", () => {
  it("refuses a released module whose source has moved without a word in the table", () => {
    expect(() => readReleasedModules("head\nscripts/gone.js\t\tone")).to.throw("scripts/gone.js needs");
    expect(readReleasedModules("head\nscripts/gone.js\tscripts/start.ts\tone")).to.deep.equal([
      {
        path: "scripts/gone.js",
        sources: ["scripts/start.ts"],
        hasMoved: true,
        names: ["one"],
        typeNames: [],
      },
    ]);
  });

  it("refuses a pattern that matches no file", () => {
    expect(() => findFiles("deployments/*.gone")).to.throw("No file matches deployments/*.gone");
  });

  it("refuses code whose licence it cannot find", () => {
    expect(() => readLicences("onnxruntime-node")).to.throw("has no licence file");
    expect(() => linkStandardText("UNLICENSED", () => undefined)).to.throw("unknown licence UNLICENSED");
    expect(readLicences("onnxruntime-web").get("LICENSE"))
      .to.contain("Microsoft")
      .and.not.contain("Breakwater");
  });
});
