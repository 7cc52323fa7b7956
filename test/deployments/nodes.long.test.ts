// What nodes and keepers do about contracts that are too old, or that get a successor.
import { expect } from "chai";
import { RUNG } from "../../contracts/testing/worlds.ts";
import { readRefusal } from "../fixtures/aGate.ts";
import { FILE } from "../fixtures/aTrial.ts";
import { DAO } from "../fixtures/anExample.ts";
import { eventually } from "../fixtures/committee/aCommittee.ts";
import { startBreakwater } from "../fixtures/runBreakwater.ts";
import { anAavePoolWithKeys } from "./aave.ts";
import type { AavePool } from "./aave.ts";
import { OLD_RECORD, deployOldestCode, deployPreviousCode } from "./earlier.ts";
import { RECORD } from "./place.ts";
import type { Recorded } from "./place.ts";
import { goLive, usePlace } from "./stages.ts";

const MEMBERS = [0, 1, 2, 3];
const CALM_LTV = 80_00n;
const ANY_PORT = "127.0.0.1:0";

type Node = ReturnType<typeof startBreakwater>;

async function writeConfig(
  { run, read, write, members }: AavePool,
  member: number,
  record = RECORD,
): Promise<string> {
  const file = `node${member}.json`;
  await run("config", "--deployment", record, "--keys", `keys${member}`, "--out", file, ...members);
  write(file, { ...(read(file) as object), http: { listen: ANY_PORT } });

  return file;
}

/** By the hooks that the record names. */
async function readMarket({ ethers, readRecord, readAddress }: AavePool, symbol: string) {
  const { marketId } = readRecord().markets[symbol]!;
  const steward = await ethers.getContractAt("CollateralSteward", readAddress("CollateralSteward"));
  const guardian = await ethers.getContractAt("PauseGuardian", readAddress("PauseGuardian"));

  return {
    ltv: (await steward.preview(marketId)).outlooks[0].current,
    calmLtv: (await steward.baselinesOf(marketId))[0].calm,
    rung: (await guardian.preview(marketId)).current,
    ordersLeft: await guardian.ordersLeft(marketId, RUNG.freeze),
  };
}

const passHours = ({ run }: AavePool, ...words: string[]): Promise<string> =>
  run("hours", "--parameters", FILE, "--key", "file://deployer.key", ...words);

/** Makes blocks as a chain does, until every node has logged a match. */
async function mineUntil(
  { connection: { provider }, networkHelpers }: AavePool,
  nodes: readonly Node[],
  pattern: RegExp,
): Promise<void> {
  // `time.increase` names the next block's time, which a node's transaction may take first.
  const mine = () =>
    provider.request({ method: "evm_increaseTime", params: [12] }).then(() => networkHelpers.mine());
  const miner = setInterval(() => void mine(), 1_000);

  await Promise.all(nodes.map((node) => node.waitFor(pattern))).finally(() => {
    clearInterval(miner);
  });
}

async function freezeByTripwire(pool: AavePool, nodes: readonly Node[], symbol: string): Promise<void> {
  const { feed: address, token } = pool.reviewed.reserves[symbol]!;
  const feed = await pool.ethers.getContractAt("ReplayFeed", address);
  const [, price] = await feed.latestRoundData();
  await feed.push([3n * price], [await pool.networkHelpers.time.latest()]);

  await mineUntil(pool, nodes, new RegExp(`tripwire.frozen.*${token}`, "i"));
  expect((await readMarket(pool, symbol)).rung).to.equal(RUNG.freeze);
}

describe("Nodes and keepers", function () {
  this.timeout(600_000);
  const load = usePlace(anAavePoolWithKeys);
  const nodes: Node[] = [];

  afterEach(() => Promise.all(nodes.splice(0).map((node) => node.stop())));

  it("refuse contracts of 0.8.0, as doctor does", async () => {
    const pool = await load(deployOldestCode);
    const file = await writeConfig(pool, 0, OLD_RECORD);
    const { address } = (pool.read(OLD_RECORD) as Recorded).contracts["Deleverager"]!;
    const keeper = [
      "keeper",
      "--rpc",
      pool.url,
      "--deleverager",
      address,
      "--key",
      "dao.key",
      "--status",
      ANY_PORT,
    ];

    for (const words of [["--config", file], ["doctor", "--config", file], keeper])
      expect(await readRefusal(pool.command(...words))).to.contain("is older than release 0.9.0");
  });

  it("leave the move to a new deleverager to the keeper's operator", async () => {
    const pool = await load(goLive);
    const former = pool.readAddress("Deleverager");
    const words = [
      "keeper",
      "--rpc",
      pool.url,
      "--deleverager",
      former,
      "--key",
      "dao.key",
      "--status",
      ANY_PORT,
    ];
    nodes.push(startBreakwater(pool.folder, words));
    const [, status] = await nodes[0]!.waitFor(/"node.ready","http":"([^"]+)"/);
    const readHealth = async (): Promise<string> => (await fetch(`http://${status!}/readyz`)).text();
    expect(await readHealth()).to.match(/"successor",\s*"ok":\s*true/);

    pool.nameAsReplaced("Deleverager");
    await pool.passTimelock();
    await pool.networkHelpers.time.increase(60);

    const advice = `replaced by ${pool.readAddress("Deleverager").toLowerCase()}`;
    await eventually("the keeper's advice", async () => (await readHealth()).includes(advice));
  });

  it("refuse a guardian and a ledger of 0.9.0, and then follow each successor although no operator does anything", async () => {
    const pool = await load();
    const { reviewed, readAddress, command } = pool;
    pool.set({
      timelock: { minDelay: 3_600, proposers: [DAO] },
      caps: undefined,
      lent: undefined,
      deleverager: undefined,
    });
    pool.edit(({ steward, guardian }) => {
      steward["WBTC"] = reviewed.steward["WBTC"];
      for (const symbol of ["WBTC", "LINK"]) guardian[symbol] = reviewed.guardian[symbol];
    });
    await deployPreviousCode(pool);

    const files = await Promise.all(MEMBERS.map((member) => writeConfig(pool, member)));
    const [guardian, ledger] = ["PauseGuardian", "SkillLedger"].map(readAddress);
    const refusals = [
      command("--config", files[0]!),
      command("doctor", "--config", files[1]!),
      pool.deploy("dao"),
    ];
    for (const refusal of await Promise.all(refusals.map(readRefusal)))
      expect(refusal).to.match(new RegExp(`add .?"${guardian}.?", .?"${ledger}.?" to the list`, "i"));

    const replace = async (...ids: string[]): Promise<void> => {
      pool.nameAsReplaced(...ids);
      await pool.deploy("dao");
      await pool.networkHelpers.time.increase(3_600);
      await pool.deploy("deployer");
    };
    await replace("PauseGuardian", "SkillLedger");
    await pool.completeReplacement();

    nodes.push(...files.map((file) => startBreakwater(pool.folder, ["--config", file])));
    await mineUntil(pool, nodes, /successors.found.*tripwire.ready/s);
    await passHours(pool, "--hours", "3", "WETH=-12");
    await freezeByTripwire(pool, nodes, "LINK");

    await replace("PauseGuardian", "CollateralSteward");
    const readMarkets = () => Promise.all(["WETH", "LINK"].map((symbol) => readMarket(pool, symbol)));
    const before = await readMarkets();
    await pool.completeReplacement();
    expect(await readMarkets()).to.deep.equal(before);
    expect(before[0]!.calmLtv).to.equal(CALM_LTV).and.be.above(before[0]!.ltv);

    await mineUntil(pool, nodes, new RegExp(`${readAddress("CollateralSteward")}.*tripwire.ready`, "is"));
    await passHours(pool, "--hours", "3", "WBTC=-15");
    const steward = await pool.ethers.getContractAt("CollateralSteward", readAddress("CollateralSteward"));
    expect(await steward.queryFilter(steward.filters.Tightened())).not.to.deep.equal([]);

    const order = ["--market", "WBTC", "--rung", "freeze", "--reason", "A drill.", "--yes"];
    const signed = await command("sign-pause", "--config", files[0]!, ...order);
    expect(signed.toLowerCase()).to.contain(readAddress("PauseGuardian").toLowerCase());
    await freezeByTripwire(pool, nodes, "WBTC");
  });
});
