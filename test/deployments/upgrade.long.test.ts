// A new deployment beside one of 0.8.0. protocols/life.ts has the plain way, on every protocol.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { messageOf } from "../../committee/lib/errors.ts";
import { readRefusal } from "../fixtures/aGate.ts";
import { FILE } from "../fixtures/aTrial.ts";
import { anAavePool } from "./aave.ts";
import type { AavePool } from "./aave.ts";
import { OLD_RECORD, addCaps, beginUpgrade, listUnguarded, readBorrowCap } from "./earlier.ts";
import { usePlace } from "./stages.ts";

const TREASURY_EDGE = {
  market: "WETH",
  enterBps: 30_00,
  exitBps: 20_00,
  dwell: 2,
  calmDwell: 6,
  minContributors: 3,
  maxLossBps: 10,
  maxScoreAge: 7_200,
  referenceAge: 600,
  dailyCapTokens: 500_000,
  minMoveTokens: 1_000,
};

/** With more policies than one proposal has room for. */
function beginWholeUpgrade(pool: AavePool): Promise<object> {
  pool.write(FILE, pool.reviewed);
  pool.set({ caps: undefined, deleverager: undefined });

  return beginUpgrade(pool);
}

function beginUpgradeOfCaps(pool: AavePool): Promise<object> {
  addCaps(pool);

  return beginUpgrade(pool);
}

/** As the old steward would. */
function cutLink({ aave, reviewed }: AavePool): Promise<unknown> {
  const { token, ltvBps } = reviewed.reserves["LINK"]!;

  return aave.configurator.configureReserveAsCollateral(token, ltvBps - 2_00, ltvBps + 5_00, 105_00);
}

const freezeLink = ({ aave, reviewed }: AavePool): Promise<unknown> =>
  aave.configurator.setReserveFreeze(reviewed.reserves["LINK"]!.token, true);

async function joinEMode({ aave: { configurator }, reviewed }: AavePool, symbol: string): Promise<void> {
  await configurator.setEModeCategory(9, 90_00, 93_00, 102_00, "New");
  await configurator.setAssetCollateralInEMode(reviewed.reserves[symbol]!.token, 9, true);
}

/** What may befall an asset whose policies did not fit into the proposal. */
const MISHAPS: Readonly<Record<string, (pool: AavePool, symbol: string) => Promise<unknown>>> = {
  "a new eMode": joinEMode,

  "a new eMode that the file names": async (pool, symbol) => {
    await joinEMode(pool, symbol);
    pool.edit(({ steward }) =>
      Object.assign(steward[symbol]!, { eModes: { fromBand: 1, followed: [], left: [9] } }),
    );
  },

  "a price source that reverts": async ({ aave, reviewed, networkHelpers }, symbol) =>
    networkHelpers.setCode(await aave.oracle.getSourceOfAsset(reviewed.reserves[symbol]!.token), "0x5f5ffd"),
};

/** Keys with which the rest of a run is refused, or has to wait. */
const EDITS: Readonly<Record<string, (pool: AavePool) => object | Promise<object>>> = {
  "another delay": ({ reviewed: { timelock } }) => ({
    timelock: { ...timelock, minDelay: timelock.minDelay + 3_600 },
  }),
  "a new role": () => ({ lent: ["USDC"] }),
  "a record that is missing": () => ({ upgrades: "lost" }),

  "a vault with a cooldown": async ({ ethers, reviewed }) => {
    const usdc = reviewed.reserves["USDC"]!.token;
    const from = await ethers.deployContract("HaltingVault", [usdc]);
    const refuge = await ethers.deployContract("HaltingVault", [usdc]);
    await refuge.halt(false, true);

    const edges = [{ ...TREASURY_EDGE, from: from.target, refuge: refuge.target }];
    return { treasury: { USDC: { dailyCapTokens: 500_000, edges } } };
  },
};

describe('npx breakwater deploy with "upgrades"', function () {
  this.timeout(600_000);
  const load = usePlace(anAavePool);

  it("warns of cuts in its proposal, and asks for no edit of the file while one stands", async () => {
    const pool = await load(beginWholeUpgrade);
    const text = readFileSync(join(pool.folder, "deployments/trial/proposal/proposal.md"), "utf8");
    await cutLink(pool);

    expect(text).to.contain("while no cut or freeze stands");
    expect(await readRefusal(pool.deploy("deployer")))
      .to.contain("leave the file as it is")
      .and.not.contain("correct reserves")
      .and.not.contain("stays unguarded");
  });

  for (const [restricted, restrict] of Object.entries({ cut: cutLink, frozen: freezeLink }))
    it(`leaves no asset unguarded if the old hooks have ${restricted} one during the vote`, async () => {
      const pool = await load(beginWholeUpgrade);
      await restrict(pool);
      await pool.executeProposal();

      expect(await pool.deploy("deployer")).to.contain("have the DAO restore it");
      expect(await listUnguarded(pool)).to.deep.equal([]);
    });

  for (const [mishap, befall] of Object.entries(MISHAPS))
    it(`leaves no other asset unguarded if one gets ${mishap} after the vote`, async () => {
      const pool = await load(beginWholeUpgrade);
      await pool.executeProposal();
      const [symbol = "", ...others] = await listUnguarded(pool);
      expect(others).to.not.deep.equal([]);

      await befall(pool, symbol);
      const said = await pool.deploy("deployer").catch(messageOf);

      expect([symbol]).to.include.members(await listUnguarded(pool));
      if (befall === joinEMode)
        expect(said).to.contain(`${symbol}" would fail, so what it guards stays unguarded`);
    });

  for (const [edit, listKeys] of Object.entries(EDITS))
    it(`sets the first policies although the file has got ${edit}`, async () => {
      const pool = await load(beginWholeUpgrade);
      await pool.executeProposal();
      expect(await listUnguarded(pool)).to.not.deep.equal([]);

      pool.set(await listKeys(pool));
      await pool.deploy("deployer").catch(messageOf);
      expect(await listUnguarded(pool)).to.deep.equal([]);
    });

  for (const [when, tokens, order] of [
    ["before the old caps trailed", 9_000, ["cut", "trail", "vote"]],
    ["during the vote", 100, ["trail", "cut", "vote"]],
    ["after the vote", 100, ["trail", "vote", "cut"]],
  ] as const)
    it(`keeps an admin's cut of a trailing cap from ${when}`, async () => {
      const pool = await load(beginUpgradeOfCaps);
      const acts = {
        cut: () => pool.aave.configurator.setBorrowCap(pool.reviewed.reserves["WETH"]!.token, tokens),
        trail: async () => (await readBorrowCap(pool, pool.read(OLD_RECORD))).update(),
        vote: pool.executeProposal,
      };
      for (const act of order) await acts[act]();
      await pool.deploy("dao");

      expect((await readBorrowCap(pool, pool.readRecord())).limit).to.equal(BigInt(tokens) * 10n ** 18n);
      expect(await pool.expectLive()).to.contain("until an admin of the pool writes");
    });
});
