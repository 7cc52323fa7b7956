import { expect } from "chai";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { z } from "zod";
import { ConfigError, configSchema, loadConfig, parseConfig } from "../../committee/config.ts";
import { readManifest } from "../../committee/scoring/inference/manifest.ts";
import { parseMemberConfig, rawConfig } from "../fixtures/committee/aConfig.ts";

const MANUAL = readFileSync(new URL("../../docs/node-json.md", import.meta.url), "utf8");

const messageOf = (raw: unknown): string => {
  try {
    parseConfig(raw, "node.json");
  } catch (error) {
    expect(error).to.be.instanceOf(ConfigError);
    return (error as Error).message;
  }
  throw new Error("The configuration was accepted.");
};

/** Every key of the schema with its path, entries of records and lists without theirs. */
function keysOf(schema: z.core.JSONSchema.BaseSchema, path = ""): string[] {
  return Object.entries(schema.properties ?? {}).flatMap(([key, value]) => {
    const at = path === "" ? key : `${path}.${key}`;
    const child = value as z.core.JSONSchema.BaseSchema;
    const items = child.items as z.core.JSONSchema.BaseSchema | undefined;
    const inner = [...keysOf(child, at), ...(items === undefined ? [] : keysOf(items, at))];
    return inner.length > 0 ? inner : [at];
  });
}

describe("Node configuration", () => {
  it("accepts the example and resolves its paths against its folder", () => {
    const config = parseMemberConfig(rawConfig(), "/etc/breakwater/node.json");
    expect(config.model).to.equal("/etc/breakwater/models/MODEL-ID");
    expect(config.keys.report).to.equal("keystore:///etc/breakwater/keys/report.json");
    expect(config.keys.passwordFile).to.equal("/etc/breakwater/keys/password.txt");
    expect(config.store).to.equal("/etc/breakwater/breakwater-0.sqlite");
  });

  it("takes the name of a shipped model, unless a folder beside node.json has that name", () => {
    const folder = mkdtempSync(join(tmpdir(), "breakwater-config-"));
    const ledger = {
      address: `0x${"1".repeat(40)}`,
      shadow: { address: `0x${"2".repeat(40)}`, model: "gramian-cnn" },
    };
    const raw = { ...rawConfig(), model: "cross-asset-transformer", ledger };
    mkdirSync(join(folder, "cross-asset-transformer"));

    const config = parseMemberConfig(raw, join(folder, "node.json"));
    rmSync(folder, { recursive: true });

    expect(readManifest(config.ledger!.shadow!.model!).id).to.equal("gramian-cnn");
    expect(config.model).to.equal(join(folder, "cross-asset-transformer"));
  });

  it("describes every key in docs/node-json.md", () => {
    const keys = keysOf(z.toJSONSchema(configSchema, { io: "input", unrepresentable: "any" }));
    const documented = new Set(Array.from(MANUAL.matchAll(/^\| `([^`]+)` +\|/gm), (row) => row[1]));
    expect(keys).to.include.members(["chain.rpcUrls", "transport.peers.publicKey", "timing.stageMs"]);
    // The keys of a rule stand once, with the parameters.
    const own = keys.map((key) => key.replace(/^(tripwires\.own)\..*/, "$1"));
    expect(own.filter((key) => !documented.has(key))).to.deep.equal([]);
  });

  const faults: readonly [string, Record<string, unknown>, string][] = [
    ["an unknown key", { colour: "red" }, 'unknown key "colour"'],
    ["a later version", { version: 2 }, "needs the later release that wrote it"],
    ["an unknown inner key", { chain: { gas: 1 } }, 'unknown key "gas" in "chain"'],
    [
      "a wrong address",
      { chain: { oracle: "0x12" } },
      '"chain.oracle" must be an address, 0x and 40 hexadecimal digits',
    ],
    ["a tripwire's mode", { tripwires: { rules: { "price-gap": "pause" } } }, "must be off, alert or act"],
    [
      "a tripwire on one block",
      { tripwires: { thresholds: { readings: 1 } } },
      "must be a whole number from 2 to 8",
    ],
    [
      "a misspelt tripwire",
      { tripwires: { rules: { pricegap: "act" } } },
      'unknown key "pricegap" in "tripwires.rules"',
    ],
    ["no RPC URL", { chain: { rpcUrls: [] } }, '"chain.rpcUrls" must name one RPC URL or more'],
    [
      "an RPC URL of another kind",
      { chain: { rpcUrls: ["ftp://a"] } },
      '"chain.rpcUrls.0" must be an http://',
    ],
    [
      "a member out of range",
      { member: 31 },
      '"member" must be a whole number of member indices from 0 to 30',
    ],
    ["a key that is no URI", { keys: { report: "secret" } }, '"keys.report" must be keystore://FILE'],
    [
      "an address without a port",
      { transport: { listen: "localhost" } },
      '"transport.listen" must be a host and a port',
    ],
    [
      "a port that no machine has",
      { http: { listen: "127.0.0.1:72010" } },
      '"http.listen" must be a host and a port',
    ],
    [
      "a time below its bound",
      { timing: { pollMs: 1 } },
      '"timing.pollMs" must be a whole number of milliseconds',
    ],
    ["an unknown level", { logLevel: "loud" }, '"logLevel" must be one of debug, info, warn, error, silent'],
    ["a word for a switch", { dryRun: "yes" }, '"dryRun" must be true or false'],
    ["a market id that is none", { feeds: { markets: { abc: "0x" } } }, '"feeds.markets'],
    [
      "a ledger without an address",
      { ledger: { address: undefined } },
      '"ledger.address" must be an address',
    ],
    [
      "too little gas to settle with",
      { ledger: { maxGas: 1 } },
      '"ledger.maxGas" must be a whole number of gas from 500000 to 16000000',
    ],
    ["no store", { store: undefined }, '"store" must be the file of the node'],
    ["no keys at all", { keys: undefined }, '"keys" is missing'],
  ];
  for (const [what, overrides, sentence] of faults) {
    it(`refuses ${what} in a sentence that names the key`, () => {
      const message = messageOf(rawConfig(overrides));
      expect(message).to.include(sentence);
      expect(message).to.include("node.json").and.to.include("docs/node-json.md");
    });
  }

  it("refuses Uniswap pools that are none, are named twice, or are of a version whose contracts are missing", () => {
    const asset = `0x${"ab".repeat(20)}`;
    const sold = (...soldIn: string[]) =>
      rawConfig({ pools: [{ pool: asset, assets: { [asset]: { depthUsd: 1, soldIn } } }] });
    expect(messageOf(sold("USDC"))).to.include(
      `"pools.0.assets.${asset}.soldIn.0" must be the address of a pool of Uniswap v3 or Curve, or the id of a Uniswap v4 pool`,
    );
    expect(messageOf(sold(asset, asset))).to.include(
      `soldIn" names ${asset} twice: list every DEX pool once`,
    );
    expect(messageOf(sold(`0x${"ab".repeat(32)}`))).to.include(
      `soldIn" names a Uniswap v4 pool: name that version's contracts in "pools.0.uniswapV4"`,
    );
  });

  it("refuses a peer that is this node or is listed twice", () => {
    const peer = (member: number) => ({ member, address: "a:1", publicKey: `0x${"00".repeat(32)}` });
    const own = rawConfig({ transport: { peers: [peer(0)] } });
    expect(messageOf(own)).to.include("names member 0, this node itself");
    const twice = rawConfig({ transport: { peers: [peer(1), peer(1)] } });
    expect(messageOf(twice)).to.include("names member 1, a member that is listed twice");
  });

  it("refuses two mirrors of one chain, and one of the home's own", () => {
    const { mirrors } = rawConfig() as { mirrors: Record<string, unknown>[] };
    const [mirror] = mirrors;
    expect(messageOf(rawConfig({ mirrors: [mirror, mirror] }))).to.include(
      '"mirrors" names chain 8453, a chain that is listed twice',
    );
    expect(messageOf(rawConfig({ mirrors: [{ ...mirror, chainId: 31_337 }] }))).to.include(
      '"mirrors" names chain 31337, the home\'s own chain',
    );
  });

  it("refuses one feed for BTC and ETH, in any letter case", () => {
    const panel = { BTC: `0x${"ab".repeat(20)}`, ETH: `0x${"AB".repeat(20)}` };
    expect(messageOf(rawConfig({ feeds: { panel } }))).to.include('"feeds.panel.ETH" is the feed of BTC too');
  });

  it("takes an address in small letters, in capitals and with its checksum, and refuses a wrong one", () => {
    const oracle = "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed";
    const small = oracle.toLowerCase();
    for (const spelled of [oracle, small, small.toUpperCase(), `0x${small.slice(2).toUpperCase()}`]) {
      expect(parseMemberConfig(rawConfig({ chain: { oracle: spelled } }), "node.json").chain.oracle).to.equal(
        small,
      );
    }
    expect(messageOf(rawConfig({ chain: { oracle: oracle.replace("0x5a", "0x5b") } }))).to.include(
      '"chain.oracle" has a wrong digit: its letter case does not fit (EIP-55)',
    );
  });

  it("refuses a governor that is listed twice, none at all, and a function that is none", () => {
    const { proposals } = rawConfig() as { proposals: { governors: Record<string, unknown>[] } };
    const [governor] = proposals.governors;
    const withGovernors = (...governors: unknown[]) => messageOf(rawConfig({ proposals: { governors } }));
    expect(withGovernors(governor, governor)).to.include(
      '"proposals.governors" names 0x0000000000000000000000000000000000000009 twice',
    );
    expect(withGovernors()).to.include('"proposals.governors" must name one governor or more');
    expect(withGovernors({ ...governor, functions: ["setFee(colour)"] })).to.include(
      '"proposals.governors.0.functions.0" must be a function signature such as setFee(uint256)',
    );
  });

  it("resolves the mirrors' keys against its folder, and keeps no ledger unless told", () => {
    const config = parseMemberConfig(rawConfig({ ledger: undefined }), "/etc/breakwater/node.json");
    expect(config.mirrors[0]!.gas).to.equal("keystore:///etc/breakwater/keys/mirror-gas.json");
    expect(config.ledger).to.equal(undefined);
    const address = `0x${"05".repeat(20)}`;
    expect(parseMemberConfig(rawConfig({ ledger: { address } }), "node.json").ledger!.keep).to.equal(false);
  });

  describe("from a file", () => {
    let folder: string;
    beforeEach(() => {
      folder = mkdtempSync(join(tmpdir(), "breakwater-config-"));
    });
    afterEach(() => {
      rmSync(folder, { recursive: true });
    });

    it("says that a missing file cannot be read", () => {
      expect(() => loadConfig(join(folder, "no.json"))).to.throw(ConfigError, /cannot be read: ENOENT/);
    });

    it("says where a file is not JSON", () => {
      const file = join(folder, "bad.json");
      writeFileSync(file, '{ "name": }');
      expect(() => loadConfig(file)).to.throw(
        ConfigError,
        /^The configuration \S+bad\.json is not valid JSON at line 1, column 11: /,
      );
    });

    it("says in which line a key is wrong, and refuses a market that stands twice in two letter cases", () => {
      const file = join(folder, "node.json");
      const write = (overrides: Record<string, unknown>) => {
        writeFileSync(file, JSON.stringify(rawConfig(overrides), null, 2));
      };
      write({ member: 31 });
      expect(() => loadConfig(file)).to.throw(
        ConfigError,
        /"member" must be .* from 0 to 30 \(line 3, column 13\)/,
      );
      const address = `0x${"09".repeat(20)}`;
      const markets = { [`0x${"ab".repeat(32)}`]: address, [`0x${"AB".repeat(32)}`]: address };
      write({ feeds: { markets } });
      expect(() => loadConfig(file)).to.throw(
        ConfigError,
        /names "0x(AB)+" twice, at line \d+, column 7 and at line/,
      );
      write({ due: { markets: Object.fromEntries(Object.keys(markets).map((id) => [id, {}])) } });
      expect(() => loadConfig(file)).to.throw(ConfigError, /names "0x(AB)+" twice/);
    });
  });
});
