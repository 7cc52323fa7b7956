import { execFile } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect } from "chai";
import { network } from "hardhat";
import { deploymentSchema } from "../../../../../committee/commands/config/deployment.ts";
import { lowerHex } from "../../../../../committee/lib/hex.ts";
import { RUNG } from "../../../../../contracts/testing/worlds.ts";
import { serveRpc } from "../../../../../scripts/local-chain/rpc.ts";
import { deployOnMarket } from "../../../../../scripts/deploy/breakwater.ts";
import { openSubject } from "../../../../../scripts/deploy/commands/check-subject.ts";
import type { MarketInput } from "../../../../../scripts/planning/core.ts";
import { callOf } from "../../../../../scripts/planning/plan.ts";
import { DEVELOPER } from "../../../../../scripts/dev/accounts.ts";
import { findDifferences } from "../../../../fixtures/findDifferences.ts";
import { deployFundedLender, describeLender } from "../../../../fixtures/ownLender.ts";
import type { Changes, FundedLender } from "../../../../fixtures/ownLender.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;
const [deployer, dao] = await ethers.getSigners();

const aLender = () => deployFundedLender(connection);
const inputFor = (lender: FundedLender, changes?: Changes) => describeLender(connection, lender, changes);

const failureOf = (input: MarketInput): Promise<string> =>
  deployOnMarket(connection, input).then(
    () => "deployed",
    (error: unknown) => (error as Error).message,
  );

describe("deployOnMarket", () => {
  const home = process.cwd();
  const load = () => networkHelpers.loadFixture(aLender);

  beforeEach(async () => {
    await load();
    process.chdir(mkdtempSync(join(tmpdir(), "breakwater-own-")));
  });

  afterEach(() => {
    const folder = process.cwd();
    process.chdir(home);
    rmSync(folder, { recursive: true });
  });

  it("refuses a step that is finer than the lender's unit before the first transaction", async () => {
    const own = await load();
    const input = await inputFor(own);
    const lender = await ethers.deployContract("RatioLender");
    await lender.set(own.asset, { ltv: 80, threshold: 85, isListed: true, isStopped: false, hasRole: true });

    const market: MarketInput["market"] = {
      ...input.market,
      target: await lender.getAddress(),
      createAdapters: (plan, { steward, guardian }) => {
        const adapter = plan.create("RatioLenderAdapter", [lender, steward, guardian, 100, RUNG.freeze]);
        return { collateralAdapter: adapter, pauseAdapter: adapter, grants: [] };
      },
    };
    const nonce = await deployer!.getNonce();

    expect(await failureOf({ ...input, market })).to.contain(
      "steward.PEARL.ltv.tightenStepBps (99) is finer",
    );
    expect(await deployer!.getNonce()).to.equal(nonce);
  });

  const refusals: readonly (readonly [
    what: string,
    changes: Changes,
    liveLtvBps: number,
    sentence: string,
  ])[] = [
    [
      "bands above the LTV",
      { ltvBps: 75_00 },
      75_00,
      "steward.PEARL.bands.0.ltvBps (7982) must be from 7302 to 7500",
    ],
    [
      "ratios that the protocol does not have",
      {},
      79_00,
      "PEARL has an LTV of 7900 and a threshold of 8500 bps on this market",
    ],
    [
      "a rung that the adapter lacks",
      { rung: "pause" },
      80_00,
      "the pause adapter lacks the rung pause, which guardian.PEARL uses",
    ],
    [
      "a role that nobody grants",
      { grantor: null },
      80_00,
      "the collateral adapter cannot move what steward.PEARL.ltv asks for",
    ],
  ];
  for (const [what, changes, liveLtvBps, sentence] of refusals) {
    it(`refuses ${what} before the first transaction`, async () => {
      const own = await load();
      await own.lender.setLimits(own.asset, liveLtvBps, 1n);
      const nonce = await deployer!.getNonce();

      expect(await failureOf(await inputFor(own, changes))).to.contain(sentence);
      expect([await deployer!.getNonce(), existsSync("deployments")]).to.deep.equal([nonce, false]);
    });
  }

  it("writes a record for config and a file for check, which sees a role that is taken away", async () => {
    const own = await load();
    const input = await inputFor(own);
    const { folder, parametersFile, collateralAdapter, oracle } = await deployOnMarket(connection, input);

    const record = deploymentSchema.parse(JSON.parse(readFileSync(join(folder, "deployment.json"), "utf8")));
    expect(record.contracts["RiskOracle"]?.address).to.equal((await oracle.getAddress()).toLowerCase());
    expect([record.pools, Object.keys(record.feeds!)]).to.deep.equal([[], ["PEARL", "WBTC"]]);
    expect(await findDifferences(connection, parametersFile)).to.deep.equal([]);

    const nonce = await deployer!.getNonce();
    expect((await deployOnMarket(connection, input)).folder).to.equal(folder);
    expect(await deployer!.getNonce()).to.equal(nonce);

    await own.lender.setRiskAdmin(collateralAdapter, false);
    expect(await findDifferences(connection, parametersFile)).to.deep.equal([
      "the collateral adapter cannot move what steward.PEARL.ltv asks for",
      "the pause adapter refuses the guardian's raise of PEARL",
    ]);

    await own.lender.setRiskAdmin(deployer!, true);
    await own.lender.setFrozen(own.asset, true);
    await own.lender.setLimits(own.asset, 0, 1);
    expect(await findDifferences(connection, parametersFile)).to.include(
      "the guardian's raise of PEARL cannot be tested while the market is stopped: check again after it reopens",
    );
  });

  it("checks and records the DAO's own rules, and check sees a rule that the record lacks", async () => {
    const own = await load();
    const input = await inputFor(own);
    const rule = {
      name: "supply",
      contract: lowerHex(dao!.address),
      view: "totalSupply()",
      above: "1",
      mode: "alert",
    } as const;
    const withRule = (symbol: string): MarketInput => ({
      ...input,
      parameters: { ...input.parameters, ownRules: [{ ...rule, assets: [symbol] }] },
    });

    expect(await failureOf(withRule("PERL"))).to.contain('names PERL, which "reserves" lacks');
    const { parametersFile: file } = await deployOnMarket(connection, withRule("PEARL"));

    const server = await serveRpc(connection.provider, 0);
    const check = async () => {
      const subject = await openSubject({ file, url: `http://127.0.0.1:${server.port}` }, () => undefined);
      for await (const { what, differences } of subject.findDifferences())
        if (what === "own rules") return differences;

      return undefined;
    };

    try {
      expect(await check()).to.deep.equal([]);
      writeFileSync(file, readFileSync(file, "utf8").replace('"above": "1"', '"above": "2"'));
      expect((await check())?.join()).to.contain('the rule "supply" differs');
    } finally {
      await server.close();
    }
  });

  it("names a revert, and goes on with mended parameters without leaving the old ones scheduled", async () => {
    const own = await load();
    const failing = await inputFor(own);
    const { createAdapters } = failing.market;
    const failure = await failureOf({
      ...failing,
      market: {
        ...failing.market,
        // A grant that calls the wrong function.
        createAdapters: (plan, masters) => {
          const adapters = createAdapters(plan, masters);
          const call = callOf(
            plan.at("SimpleLenderAdapter", adapters.pauseAdapter.target as string),
            "raise",
            [own.target, own.asset, 3],
          );
          return { ...adapters, grants: [{ ...adapters.grants[0]!, ...call }] };
        },
      },
    });
    expect(failure).to.match(
      /^"Grant" failed: OnlyGuardian\(0x\w{40}, 0x\w{40}\)\. Mend that and run this again/,
    );

    const mended = await inputFor(own);
    const steward = { PEARL: { ...mended.parameters.steward["PEARL"]!, dwell: 3 } };
    const nonce = await deployer!.getNonce();
    const { parametersFile, timelock } = await deployOnMarket(connection, {
      ...mended,
      parameters: { ...mended.parameters, steward },
    });

    expect((await deployer!.getNonce()) - nonce).to.be.below(10);
    expect(await timelock.getMinDelay()).to.equal(172_800n);
    expect(await findDifferences(connection, parametersFile)).to.deep.equal([]);
  });

  it("names what another admin has to send, goes on after that, and then leaves changes to deploy", async () => {
    const own = await load();
    const input = await inputFor(own, { grantor: dao!.address });

    const [, to, data] = /takes a right of 0x\w+\.\n {2}to (\w+)\n {2}data (\w+)/.exec(
      await failureOf(input),
    )!;
    await deployer!.sendTransaction({ to: to!, data: data! });
    expect(
      await findDifferences(connection, (await deployOnMarket(connection, input)).parametersFile),
    ).to.deep.equal([]);

    const steward = { PEARL: { ...input.parameters.steward["PEARL"]!, dwell: 3 } };
    expect(await failureOf({ ...input, parameters: { ...input.parameters, steward } }))
      .to.contain("its timelock is closed")
      .and.to.contain("deploymentId");
  });

  it("writes a file through which deploy changes a policy later", async () => {
    const { parametersFile, steward, markets } = await deployOnMarket(
      connection,
      await inputFor(await load()),
    );
    writeFileSync(parametersFile, readFileSync(parametersFile, "utf8").replace('"dwell": 2', '"dwell": 3'));
    writeFileSync("deployer.key", DEVELOPER.privateKey);
    expect(await findDifferences(connection, parametersFile)).to.deep.equal([
      "steward.dwell is 2, reviewed 3",
    ]);

    const server = await serveRpc(connection.provider, 0);
    const options = [
      "--parameters",
      parametersFile,
      "--rpc",
      `http://127.0.0.1:${server.port}`,
      "--key",
      "file://deployer.key",
    ];
    const deploy = () =>
      promisify(execFile)(process.execPath, [
        join(home, "scripts/breakwater.ts"),
        "deploy",
        ...options,
        "--send",
      ]);
    try {
      expect((await deploy()).stdout).to.contain("waits in the timelock");
      await networkHelpers.time.increase(172_800);
      expect((await deploy()).stdout).to.contain("Everything stands as planned.");
    } finally {
      await server.close();
    }

    expect((await steward.policyOf(markets[0]!.marketId)).dwell).to.equal(3n);
  });

  it("keeps the record of another market on the same chain", async () => {
    const first = await deployOnMarket(connection, await inputFor(await load()));
    const second = await deployOnMarket(connection, await inputFor(await aLender()));

    expect(second.folder).not.to.equal(first.folder);
    expect(await findDifferences(connection, first.parametersFile)).to.deep.equal([]);
  });
});
