// What a deployment may leave out at first, and take later.
import { expect } from "chai";
import { Wallet, id as hashOfText } from "ethers";
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { readRefusal } from "../fixtures/aGate.ts";
import { FILE, KEYS } from "../fixtures/aTrial.ts";
import { DAO } from "../fixtures/anExample.ts";
import { BARE, anAavePoolWithKeys } from "./aave.ts";
import type { AavePool } from "./aave.ts";
import { RECORD, STANDS } from "./place.ts";
import { usePlace } from "./stages.ts";

const OPTIONAL = /Ledger|Bonds|Court|ScoreHistory|ScoreValues|ScoreFeed|RiskParameterFeed|Caps|Deleverager/;
const SUPPLY = {
  ceilingTokens: 9_000,
  minRoomTokens: 100,
  roomBps: 10_00,
  refillBps: 50_00,
  refillPeriod: 3_600,
};
const ADAPTIVE = { multiple: 6, halfLife: 43_200, leastRoomBps: 2_00 };

async function deployBare({ set, deployUnchecked }: AavePool): Promise<object> {
  set(BARE);
  await deployUnchecked();

  return {};
}

async function writeConfig({ run, read, members }: AavePool): Promise<unknown> {
  await run("config", "--deployment", RECORD, "--keys", "keys0", "--out", "node.json", ...members);

  return read("node.json");
}

describe("A deployment without its optional parts", function () {
  this.timeout(600_000);
  const load = usePlace(anAavePoolWithKeys);

  it("has none of their contracts, passes check, and gives nodes no ledger to keep", async () => {
    const pool = await load(deployBare);

    expect(Object.keys(pool.readRecord().contracts).filter((id) => OPTIONAL.test(id))).to.deep.equal([]);
    await pool.expectLive();
    expect(await writeConfig(pool)).not.to.have.property("ledger");
  });

  it("refuses bonds later, and a ledger whose cap lets no weight move", async () => {
    const { reviewed, findRefusal } = await load(deployBare);
    const { bonds } = reviewed as { bonds?: object };

    expect(await findRefusal((file) => Object.assign(file, { bonds }))).to.contain(
      "has its bonds, or none, for good",
    );
    expect(
      await findRefusal((file) => (file.ledger = { ...reviewed.ledger, operatorCapBps: 25_00 })),
    ).to.contain("operatorCapBps (2500) does not fit these 4 members");
  });

  it("takes the ledger and the readers later, and keeps its oracle", async () => {
    const pool = await load(deployBare);
    const { ethers, readAddress } = pool;
    const oracle = readAddress("RiskOracle");
    pool.set({ ledger: pool.reviewed.ledger, readers: true });
    await pool.passTimelock();

    const committee = await ethers.getContractAt("Committee", readAddress("Committee"));
    const feed = await ethers.getContractAt("RiskParameterFeed", readAddress("RiskParameterFeed"));
    await pool.expectLive();
    expect(readAddress("RiskOracle")).to.equal(oracle);
    expect(await committee.hasRole(hashOfText("WEIGHER_ROLE"), readAddress("SkillLedger"))).to.equal(true);
    expect(await feed.getAllUpdateTypes()).to.have.length(1);
    expect(await writeConfig(pool)).to.have.property("ledger");
  });

  it("takes a market, lent assets and a deleverager later", async () => {
    const { reviewed, edit, passTimelock, expectLive } = await load(deployBare);
    edit((file) => {
      file.steward["LINK"] = reviewed.steward["LINK"];
      file.guardian["LINK"] = reviewed.guardian["LINK"];
      file.deleverager = { LINK: reviewed.deleverager!["LINK"] };
      file.lent = reviewed.lent;
    });
    await passTimelock();

    expect(await expectLive())
      .to.contain("ok    market and policies of LINK")
      .and.contain("ok    policies of the deleverager");
  });

  it("takes trailing caps later, and turns their adaptive headroom off and on", async () => {
    const { set, passTimelock, expectLive } = await load(deployBare);

    for (const [adaptive, title] of [
      [ADAPTIVE, "trail its usage"],
      [undefined, "keep a fixed headroom"],
      [ADAPTIVE, "trail its usage"],
    ] as const) {
      set({ caps: { USDC: { supply: { ...SUPPLY, adaptive }, borrow: null, score: null } } });
      expect(await passTimelock()).to.contain(`Let the caps of USDC ${title}`);
    }
    expect(await expectLive()).to.contain("ok    trailing caps of USDC");
  });

  it("records the feed that modelFeeds names in place of a reserve of bitcoin, and keeps it without that key", async () => {
    const { reviewed, edit, set, deploy, read } = await load();
    const { feed } = reviewed.reserves["WBTC"]!;
    edit(({ reserves }) => delete reserves["WBTC"]);

    set({ ...BARE, modelFeeds: { BTC: feed } });
    await deploy("deployer");
    expect(read(RECORD)).to.have.nested.property("feeds.WBTC", feed);

    set({ modelFeeds: undefined });
    await deploy("dao");
    expect(read(RECORD)).to.have.nested.property("feeds.WBTC", feed);
  });

  it("may keep a horizon of 48 hours, which no deployment may take up", async () => {
    const pool = await load();
    const problem = "oracle.horizon (172800) gets no score";
    pool.edit((file) => (file.oracle.horizon = 48 * 3_600));
    expect(await readRefusal(pool.deploy("deployer"))).to.contain(problem);

    await deployBare(pool);
    expect(await pool.check())
      .to.contain("Everything is live as it was reviewed.")
      .and.contain(`NOTE  ${problem}`);
    expect(await pool.deploy("deployer"))
      .to.contain(problem)
      .and.contain(STANDS);
    expect(await pool.findRefusal((file) => (file.oracle.horizon = 36 * 3_600))).to.contain(
      "(129600) gets no score",
    );
  });

  it("is sent with a keystore only if that opens", async () => {
    const { folder, set, run } = await load();
    const deploy = (...words: string[]) =>
      run("deploy", "--parameters", FILE, "--send", "--key", "keystore://deployer.json", ...words);
    writeFileSync(join(folder, "password"), "a few words\n");
    writeFileSync(join(folder, "deployer.json"), await new Wallet(KEYS.deployer).encrypt("a few words"));
    set(BARE);

    expect(await readRefusal(deploy())).to.contain("add --password-file");
    expect(await readRefusal(deploy("--password-file", "deployer.key"))).to.contain("does not open with");
    expect(await readRefusal(deploy("--password-file", "none"))).to.contain("cannot be read");
    expect(await deploy("--password-file", "password")).to.contain("every call goes through");
  });

  it("finds its test market there if that command runs again", async () => {
    const { ethers, reviewed, members, folder, run, read } = await load();
    rmSync(join(folder, FILE));
    const block = await ethers.provider.getBlockNumber();
    await run("market", "--key", "file://deployer.key", "--owner", DAO, ...members);

    expect([read(FILE), await ethers.provider.getBlockNumber()]).to.deep.equal([reviewed, block]);
  });
});
