// The files of 0.3.0 come from its trial on a local chain. The older parameters are the examples of their releases.
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { deploymentSchema } from "../../committee/commands/config/deployment.ts";
import { readRecord, writeJson } from "../../scripts/deploy/engine/record.ts";
import { readNetworkParameters } from "../../scripts/deploy/network-parameters.ts";
import { parseParameters } from "../../scripts/deploy/parameters.ts";
import { modelNames } from "../../committee/scoring/shipped-models.ts";
import { SIGNERS } from "../fixtures/aTrial.ts";

type Json = Readonly<Record<string, object>>;

const read = (file: string): Json =>
  JSON.parse(readFileSync(join(import.meta.dirname, file), "utf8")) as Json;

describe("The stored files of a deployment", () => {
  let folder: string;

  beforeEach(() => (folder = mkdtempSync(join(tmpdir(), "breakwater-stored-"))));
  afterEach(() => {
    rmSync(folder, { recursive: true });
  });

  function save(name: string, json: object): string {
    writeJson(join(folder, name), json);
    return join(folder, name);
  }

  it("open as the local parameters of 0.1.0, with every part", () => {
    const stored = read("0.1.0/parameters.json");
    const { ledger, bonds, readers } = parseParameters("localhost.json", stored);

    expect([ledger, bonds, readers]).to.deep.equal([stored["ledger"], stored["bonds"], undefined]);
  });

  it("open as the parameters of 0.2.0, whose counts are lowered to a quorum unless the file has a version", () => {
    const stored = read("0.2.0/parameters.json");
    const members = SIGNERS.map((signer, seat) => ({ signer, model: modelNames()[seat] }));
    const filled = {
      ...stored,
      committee: { ...stored["committee"], faults: 1, members },
      timelock: { ...stored["timelock"], proposers: [SIGNERS[0]] },
    };
    const readCount = (json: object) =>
      readNetworkParameters(save("mine.json", json)).parameters.steward["WETH"]?.minContributorsToLoosen;

    expect(readCount(filled)).to.equal(3);
    expect(readCount({ ...filled, version: 2 })).to.be.above(3);
    expect(() => readCount({ ...filled, version: 3 })).to.throw("this release reads version 2");
  });

  it("open as the record of 0.3.0 for deploy and for config, and as its parameters", () => {
    const stored = read("0.3.0/deployment.json");
    const record = readRecord(join(import.meta.dirname, "0.3.0"), 31_337)!;
    const { members, tokens } = readNetworkParameters(join(import.meta.dirname, "0.3.0/parameters.json"));

    expect(record.contracts).to.have.keys(Object.keys(stored["contracts"]!));
    expect(deploymentSchema.parse(stored).historyMarkets).to.deep.equal([]);
    expect([members.length, tokens["WETH"]]).to.deep.equal([4, record.markets?.["WETH"]?.asset]);
  });

  it("open as a record whose contracts have other names today, also in its replacements", () => {
    const adapter = { address: `0x${"a".repeat(40)}`, constructorArguments: "" };
    const contracts = { CometV3SharedPauseAdapter: adapter };
    const replaced = { CometV3SharedPauseAdapter: `0x${"b".repeat(40)}` };
    save("deployment.json", {
      ...read("0.9.0/deployment.json"),
      contracts,
      replacements: [{ installer: adapter.address, replaced, contracts }],
    });

    const record = readRecord(folder, 31_337)!;
    const [replacement] = record.replacements!;
    for (const named of [record.contracts, replacement!.contracts, replacement!.replaced])
      expect(named).to.have.keys("CometV3PauseAdapter");
  });

  it("are refused as a record of a later release", () => {
    save("deployment.json", { ...read("0.9.0/deployment.json"), version: 3 });

    expect(() => readRecord(folder, 31_337)).to.throw("take the release that wrote it");
  });
});
