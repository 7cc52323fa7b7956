import { expect } from "chai";
import { execFile, spawnSync } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { computeAddress } from "ethers";
import { network } from "hardhat";
import { loadConfig, requireSeat } from "../../../committee/config.ts";
import { modelFolder } from "../../../committee/scoring/shipped-models.ts";
import { readMemberFile } from "../../../committee/scoring/inference/model.ts";
import { loadSigningKey, loadTransportKey, publicKeyOf } from "../../../committee/lib/keys/keystore.ts";
import { makeKeys } from "../../../committee/commands/keys.ts";
import { configure } from "../../../committee/commands/config/member.ts";
import { serveRpc } from "../../../scripts/local-chain/rpc.ts";
import type { RpcServer } from "../../../scripts/local-chain/rpc.ts";
import { deployCourt } from "../../fixtures/deployBonds.ts";
import type { CourtSuite } from "../../fixtures/deployBonds.ts";
import { activateModel, SCHEMA_HASH } from "../../fixtures/deployOracle.ts";

const MULTICALL = "0xcA11bde05977b3631167028862bE2a173976CA11";
const [ETH, OTHER] = [2, 3].map((digit) => `0x${String(digit).repeat(40)}`);
const BASE = 8453;
const BTC_ON_BASE = "0x64c911996d3c6ac71f9b455b1e8e7266bcbd848f";

interface MemberFile {
  signer: string;
  gas: string;
  publicKey: string;
  address: string;
}

describe("A new node", () => {
  let folder: string;
  const at = (...names: readonly string[]): string => join(folder, ...names);
  const read = (name: string): MemberFile => JSON.parse(readFileSync(at(name), "utf8")) as MemberFile;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "breakwater-setup-"));
  });
  afterEach(() => {
    rmSync(folder, { recursive: true });
  });

  it("gets keys that open with their password and that only its user can read", async () => {
    await makeKeys({ out: at("keys"), address: "node.example.org:7101" });
    const member = read("keys/member.json");
    const addressIn = async (name: string): Promise<string> =>
      computeAddress(await loadSigningKey("key", `keystore://${at("keys", name)}`, at("keys/password.txt")));
    expect(await addressIn("report.json")).to.equal(member.signer);
    expect(await addressIn("gas.json")).to.equal(member.gas);
    expect(publicKeyOf(loadTransportKey(`file://${at("keys/transport.pem")}`))).to.equal(member.publicKey);
    expect(member.address).to.equal("node.example.org:7101");
    expect(statSync(at("keys")).mode & 0o077).to.equal(0);
  });

  it("keeps no password beside keys that are made or rotated with one from elsewhere", async () => {
    const [passwordFile, address] = [at("secret"), "127.0.0.1:7101"];
    writeFileSync(passwordFile, " a password with spaces \n");
    await makeKeys({ out: at("old"), address, passwordFile });
    await makeKeys({ out: at("new"), address, rotate: at("old"), passwordFile });
    for (const keys of ["old", "new"]) {
      expect(existsSync(at(keys, "password.txt"))).to.equal(false);
      const key = await loadSigningKey("key", `keystore://${at(keys, "report.json")}`, passwordFile);
      expect(computeAddress(key)).to.equal(read(`${keys}/member.json`).signer);
    }
    writeFileSync(passwordFile, "another");
    const refusal = await makeKeys({ out: at("third"), address, rotate: at("old"), passwordFile }).catch(
      String,
    );
    expect(refusal).to.contain("does not open with the password");
  });

  it("keeps the keys that a folder has", async () => {
    await makeKeys({ out: at("keys"), address: "127.0.0.1:7101" });
    const before = readFileSync(at("keys/report.json"), "utf8");
    const again = await makeKeys({ out: at("keys"), address: "127.0.0.1:7101" }).catch(String);
    expect(again).to.match(/is not empty: give --out a new folder/);
    expect(readFileSync(at("keys/report.json"), "utf8")).to.equal(before);
  });

  it("stays the same peer, with the same gas account, when it rotates its report key", async () => {
    await makeKeys({ out: at("old"), address: "127.0.0.1:7101" });
    await makeKeys({ out: at("new"), address: undefined, rotate: at("old") });
    const [old, next] = [read("old/member.json"), read("new/member.json")];
    const key = await loadSigningKey("key", `keystore://${at("new/report.json")}`, at("new/password.txt"));
    expect(next.signer).to.equal(computeAddress(key)).and.not.equal(old.signer);
    expect([next.gas.toLowerCase(), next.address]).to.deep.equal([old.gas.toLowerCase(), old.address]);
    expect(publicKeyOf(loadTransportKey(`file://${at("new/transport.pem")}`))).to.equal(old.publicKey);
  });

  it("is told how to install the packages where they are missing", () => {
    cpSync(new URL("../../../committee", import.meta.url), at("committee"), { recursive: true });
    const args = [at("committee/main.ts"), "keys", "--out", at("keys"), "--address", "127.0.0.1:7101"];
    const { status, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
    expect(status).to.equal(2);
    expect(stderr).to.match(/^Cannot find package .*\nInstall the packages: npm ci /);
  });

  describe("of a committee that is deployed", () => {
    let server: RpcServer;
    let deployment: object;
    let signers: readonly string[];
    let suite: CourtSuite;
    before(async () => {
      const { ethers, provider } = await network.create({ override: { chainId: BASE } });
      suite = await deployCourt(ethers);
      const { oracle, committee, keys } = suite;
      const code = await ethers.provider.getCode(await ethers.deployContract("Multicall3"));
      await provider.request({ method: "hardhat_setCode", params: [MULTICALL, code] });
      signers = keys.map(({ address }) => address);
      const contracts = {
        RiskOracle: { address: await oracle.getAddress() },
        Committee: { address: await committee.getAddress() },
        CollateralSteward: { address: OTHER },
        PauseGuardian: { address: OTHER },
        SkillLedger: { address: OTHER },
        ScoreHistory: { address: OTHER },
      };
      const pools = [{ pool: OTHER, assets: { [OTHER!]: { feed: ETH, depthUsd: 5 } }, markets: {} }];
      deployment = { chainId: BASE, markets: { WETH: { feed: ETH } }, contracts, pools };
      server = await serveRpc(provider, 0);
    });
    after(() => server.close());

    /** Members 0 and 3, by their files; the node is member 3. */
    const configureAs = async (signer: string, model?: string): Promise<string> => {
      for (const [name, port] of [
        ["other", 7101],
        ["keys", 7104],
      ] as const) {
        await makeKeys({ out: at(name), address: `127.0.0.1:${port}` });
      }
      const seat = (name: string, address: string | undefined): void => {
        writeFileSync(
          at(name, "member.json"),
          JSON.stringify({ ...read(`${name}/member.json`), signer: address }),
        );
      };
      seat("other", signers[0]);
      seat("keys", signer);
      writeFileSync(at("deployment.json"), JSON.stringify(deployment));
      return configure({
        deployment: at("deployment.json"),
        keys: at("keys"),
        model,
        out: at("node.json"),
        rpc: [`http://127.0.0.1:${server.port}`],
        members: [at("other/member.json"), at("keys/member.json")],
      });
    };

    it("lets every tripwire act that no single source can trip, unless the parameters say otherwise", async () => {
      const [single, double, stated] = [4, 5, 6].map((digit) => `0x${String(digit).repeat(40)}` as const);
      const plain = deployment;
      deployment = {
        ...plain,
        secondPrices: { [single!]: { feeds: [ETH] }, [double!]: { feeds: [ETH], exchanges: [OTHER] } },
        rules: { [stated!]: { "price-jump": "off", "stuck-price": "act" } },
      };
      await configureAs(signers[3]!, "har-lstm-12h-20").finally(() => (deployment = plain));

      const { rules, assets } = loadConfig(at("node.json")).tripwires!;
      const listOthers = (modes: object) =>
        Object.entries(modes).flatMap(([rule, mode]) => (mode === "act" ? [] : rule));
      expect(
        [rules, ...[single, double, stated].map((token) => assets[token!]!.rules)].map(listOthers),
      ).to.deep.equal([
        ["stuck-price", "price-gap"],
        ["stuck-price", "price-gap"],
        [],
        ["price-jump", "price-gap"],
      ]);
    });

    it("gets a node.json with its seat, its peers and both feeds that models read, though only ETH is scored", async () => {
      await configureAs(signers[3]!, "har-lstm-12h-20");
      const { member, chain, feeds, keys, transport, pools, ledger } = requireSeat(
        loadConfig(at("node.json")),
        "The test",
      );
      expect([pools[0]?.pool, Object.values(pools[0]!.assets)[0]?.depthUsd, ledger?.keep]).to.deep.equal([
        OTHER,
        5,
        false,
      ]);
      expect([member, chain.chainId, feeds.panel]).to.deep.equal([3, BASE, { BTC: BTC_ON_BASE, ETH }]);
      expect(keys.report).to.equal(`keystore://${at("keys/report.json")}`);
      const { address, publicKey, signer, gas } = read("other/member.json");
      expect(transport.peers).to.deep.equal([
        { member: 0, signer: signer.toLowerCase(), gas: gas.toLowerCase(), address, publicKey },
      ]);
    });

    it("gets none with a model that is not there, or over an older one", async () => {
      expect(await configureAs(signers[3]!).catch(String)).to.match(
        /does not come with the node: add --model/,
      );
      rmSync(at("keys"), { recursive: true });
      rmSync(at("other"), { recursive: true });
      expect(await configureAs(signers[3]!, "./none").catch(String)).to.match(/no readable model manifest/);
      rmSync(at("keys"), { recursive: true });
      rmSync(at("other"), { recursive: true });
      writeFileSync(at("node.json"), "mine");
      const refusal = await configureAs(signers[3]!, "har-lstm-12h-20").catch(String);
      expect(refusal).to.match(/node\.json exists: give --out a new file/);
      expect(readFileSync(at("node.json"), "utf8")).to.equal("mine");
    });

    it("gets the forecasters where the committee lists its model with them, the trailing caps, and the deleverager without a keeper", async () => {
      const folder = modelFolder("har-lstm-12h-20");
      const { sha256: modelHash } = readMemberFile(folder, { withForecasters: 1 });
      await activateModel(suite.registry, modelHash, SCHEMA_HASH, "file://README.md");
      await suite.committee.configure(
        suite.memberInputs.map((seat, i) => (i === 4 ? { ...seat, modelHash } : seat)),
        2,
        2,
        2,
      );
      const { contracts } = deployment as { contracts: object };
      const more = { TrailingCaps: { address: OTHER }, Deleverager: { address: ETH } };
      deployment = { ...deployment, contracts: { ...contracts, ...more } };
      await configureAs(signers[4]!);
      const { model, withForecasters, hooks, deleverager } = requireSeat(
        loadConfig(at("node.json")),
        "The test",
      );
      expect([model, withForecasters, hooks?.caps]).to.deep.equal([folder, 1, OTHER]);
      expect(deleverager).to.deep.equal({ address: ETH, sellingCostBps: 30 });
    });

    it("gets version 2 of the forecasters where the committee lists that hash", async () => {
      const { sha256: modelHash } = readMemberFile(modelFolder("har-lstm-12h-20"), { withForecasters: 2 });
      await activateModel(suite.registry, modelHash, SCHEMA_HASH, "file://README.md");
      await suite.committee.configure(
        suite.memberInputs.map((seat, i) => (i === 4 ? { ...seat, modelHash } : seat)),
        2,
        2,
        2,
      );

      await configureAs(signers[4]!);

      expect(loadConfig(at("node.json"))).to.include({ withForecasters: 2 });
    });

    it("gets no history from an older record, and otherwise that of the markets which the record names", async () => {
      await configureAs(signers[4]!);
      expect(requireSeat(loadConfig(at("node.json")), "The test").ledger).not.to.have.property("history");

      for (const name of ["node.json", "keys", "other"]) rmSync(at(name), { recursive: true });
      const historyMarkets = [suite.marketIds[0]];
      deployment = { ...deployment, historyMarkets };

      await configureAs(signers[4]!);
      expect(requireSeat(loadConfig(at("node.json")), "The test").ledger).to.deep.include({
        history: OTHER,
        historyMarkets,
      });
    });

    it("can move to systemd's folders, where doctor still finds its model, and its keys with --password-file", async () => {
      await configureAs(signers[4]!);
      mkdirSync(at("var/lib"), { recursive: true });
      renameSync(at("keys/password.txt"), at("password"));
      for (const name of ["node.json", "keys"]) renameSync(at(name), at("var/lib", name));

      const askDoctor = (...options: readonly string[]): Promise<string> =>
        new Promise((resolve) => {
          const words = ["committee/main.ts", "doctor", "--config", at("var/lib/node.json"), ...options];
          execFile(process.execPath, words, (_error, stdout) => {
            resolve(stdout);
          });
        });

      expect(await askDoctor()).to.match(/FAIL +report key/);
      expect(await askDoctor("--password-file", at("password"))).to.match(
        /ok +report key.*ok +gas key.*ok +model/s,
      );
    });

    it("gets none before the DAO has added it, but the commands that deposit its bond", async () => {
      const { bonds, token, terms } = suite;
      const refusal = await configureAs(OTHER!).catch(String);
      expect(refusal).to.match(/signs for no member .*: the DAO must add it first/);
      const deposit = bonds.interface.getFunction("deposit").format();
      const [payer, holder] = [await token.getAddress(), (await bonds.getAddress()).toLowerCase()];
      expect(refusal).to.include(
        `cast send ${payer} "approve(address,uint256)" ${holder} ${terms.minimumBond} `,
      );
      expect(refusal).to.include(`cast send ${holder} "${deposit}" ${OTHER} OWNER ${terms.minimumBond} `);
      expect(existsSync(at("node.json"))).to.equal(false);
    });
  });
});
