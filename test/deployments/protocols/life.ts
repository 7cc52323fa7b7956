// What every deployment on a pool goes through. The files beside this one add what only their protocol has.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { loadConfig } from "../../../committee/config.ts";
import { readRefusal } from "../../fixtures/aGate.ts";
import { FILE, SIGNERS } from "../../fixtures/aTrial.ts";
import { DAO } from "../../fixtures/anExample.ts";
import {
  CAP_RULE,
  OLD_FILE,
  OLD_RECORD,
  addCaps,
  connectToGuardian,
  deployOldestCode,
  deployPreviousCode,
  readBorrowCap,
  replaceAcrossFreeze,
} from "../earlier.ts";
import { RECORD, STANDS } from "../place.ts";
import type { Place } from "../place.ts";
import { usePlace } from "../stages.ts";
import type { OpenedPool, Row } from "./table.ts";

const WETH = 10n ** 18n;
const CEILING = BigInt(CAP_RULE.ceilingTokens) * WETH;
const REFUSED = ["PauseGuardian", "SkillLedger"];

/** The pools that `config` writes for a member, and for a node without a seat. */
async function listConfiguredPools({ folder, write, run }: Place): Promise<readonly unknown[]> {
  const [signer] = SIGNERS;
  write("keys/member.json", {
    signer,
    gas: signer,
    publicKey: `0x${"1".repeat(64)}`,
    address: "127.0.0.1:7311",
  });
  await run("config", "--deployment", RECORD, "--keys", "keys", "--out", "node.json");
  await run("config", "--parameters", FILE, "--out", "seatless.json");

  return ["node.json", "seatless.json"].map((file) =>
    loadConfig(join(folder, file)).pools.map(({ pool, protocol }) => [pool, protocol]),
  );
}

/** From the second proposal of an upgrade on, which lets the trailing caps rise again. */
async function expectCeilingBack(place: Place, trailed: bigint): Promise<void> {
  expect((await readBorrowCap(place, place.readRecord())).cap).to.equal(trailed);
  expect(await readRefusal(place.check()))
    .to.contain("DIFF  limits of the caps")
    .and.contain("below its ceiling of 125,000");

  await place.executeProposal();
  const { limit, cap, used, room } = await readBorrowCap(place, place.readRecord());
  expect(limit).to.equal(CEILING);
  expect(cap).to.be.at.most(used + room + WETH);
  expect(await place.deploy("deployer")).to.contain(STANDS);
}

/** Lets the old contract take the borrow cap of WETH far below its ceiling. */
async function trailOldCap(place: Place): Promise<bigint> {
  await place.networkHelpers.time.increase(60);
  await (await readBorrowCap(place, place.read(OLD_RECORD))).update();

  const { cap, limit } = await readBorrowCap(place, place.read(OLD_RECORD));
  expect([cap < CEILING / 10n, limit]).to.deep.equal([true, CEILING]);
  return cap;
}

/** Defines the shared tests within a `describe`, and returns the stages at which a protocol's own tests may begin. */
export function testLife<Opened extends OpenedPool>(row: Row<Opened>) {
  const load = usePlace(row.open);

  async function goLiveByProposal(place: Place) {
    const said = await place.deploy("deployer");
    const refusal = await readRefusal(place.check());
    const titles = await place.executeProposal();
    await place.deploy("deployer");

    return { said, refusal, titles };
  }

  async function replacePreviousCode(place: Place) {
    await deployPreviousCode(place);
    const advice = `add ${REFUSED.map((id) => `"${place.readAddress(id)}"`).join(", ")} to the list "replaces"`;
    const refusal = await readRefusal(place.check());

    place.nameAsReplaced(...REFUSED);
    const whileOpen = await readRefusal(place.check());

    return {
      advice,
      refusal,
      whileOpen,
      ...(await replaceAcrossFreeze(place, [...REFUSED, ...row.alsoNamed])),
    };
  }

  it("only shows its plan without --send", async () => {
    const { run, ethers, folder } = await load();
    const block = await ethers.provider.getBlockNumber();

    expect(await run("deploy", "--parameters", FILE, "--from", DAO)).to.contain("Nothing was sent.");
    expect([await ethers.provider.getBlockNumber(), existsSync(join(folder, RECORD))]).to.deep.equal([
      block,
      false,
    ]);
  });

  it("refuses contracts of 0.8.0, and takes their roles over with one proposal", async () => {
    const place = await load();
    if (row.hasCaps) addCaps(place);
    await deployOldestCode(place);
    expect(await readRefusal(place.run("check", "--parameters", OLD_FILE)))
      .to.contain("is older than release 0.9.0")
      .and.contain('"upgrades"');

    place.set({ upgrades: "old" });
    await place.deploy("deployer");
    const trailed = row.hasCaps ? await trailOldCap(place) : null;
    const old = await connectToGuardian(place, place.read(OLD_RECORD));
    expect(await old.canFreeze(), "before the proposal").to.equal(true);

    await place.executeProposal();
    expect(await old.canFreeze(), "after the proposal").to.equal(false);

    await place.deploy("deployer");
    if (trailed !== null) await expectCeilingBack(place, trailed);
    expect(await place.expectLive()).not.to.contain("below its ceiling");
    expect(await (await connectToGuardian(place, place.readRecord())).canFreeze()).to.equal(true);
  });

  it("refuses the guardian and the ledger of 0.9.0, and replaces them without losing a freeze", async () => {
    const { advice, refusal, whileOpen, replaced, titles, expectLive } = await load(replacePreviousCode);

    expect(refusal).to.contain(advice);
    expect(whileOpen.match(/^DIFF [^:]+/gm), whileOpen).to.deep.equal(["DIFF  replacements"]);
    expect(whileOpen).to.contain("as release 0.9.0 has it").and.not.contain(advice);
    expect(replaced).to.have.members([...REFUSED, "ShadowLedger", ...row.alsoReplaced]);
    for (const title of row.takeover) expect(titles).to.contain(title);
    await expectLive();
  });

  it("advises the reviewers, and is live once the pool's owner has passed the proposal", async () => {
    const { said, refusal, expectLive } = await load(goLiveByProposal);

    for (const words of ["every call goes through", ...row.advice]) expect(said).to.contain(words);
    for (const words of ["differ from what was reviewed", ...row.lacking]) expect(refusal).to.contain(words);
    await expectLive();
  });

  it("sends nothing in a further run", async () => {
    const { deploy, ethers } = await load(goLiveByProposal);
    const block = await ethers.provider.getBlockNumber();

    expect(await deploy("dao")).to.contain(STANDS);
    expect(await ethers.provider.getBlockNumber()).to.equal(block);
  });

  it("tells nodes with a seat and without how to read the pool", async () => {
    const place = await load(goLiveByProposal);
    const { pools } = place.read(RECORD) as { pools: [{ pool: string }] };
    const expected = [[pools[0].pool.toLowerCase(), row.reader]];

    expect(await listConfiguredPools(place)).to.deep.equal([expected, expected]);
  });

  return { loadNew: () => load(), loadLive: () => load(goLiveByProposal) };
}
