import { execFile } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect } from "chai";
import { network } from "hardhat";
import { modelNames } from "../../../committee/scoring/inference/manifest.ts";
import { deploymentSchema } from "../../../committee/commands/deployment.ts";
import { deploySimpleLender } from "../../../docs/example/test/worlds.ts";
import { serveRpc } from "../../../scripts/demo/stage/rpc.ts";
import { fitToCommittee } from "../../../scripts/deploy/bounds.ts";
import { deployOnMarket } from "../../../scripts/deploy/breakwater.ts";
import { checkDeployment } from "../../../scripts/deploy/check.ts";
import type { MarketInput } from "../../../scripts/deploy/core.ts";
import { committeeOf } from "../../../scripts/deploy/network-parameters.ts";
import { openDeployment } from "../../../scripts/deploy/open.ts";
import { readParameters } from "../../../scripts/deploy/parameters.ts";
import { callOf } from "../../../scripts/deploy/plan.ts";
import { DEVELOPER } from "../../../scripts/dev/accounts.ts";

const connection = await network.create();
const { ethers, networkHelpers } = connection;
const [deployer, dao, ...others] = await ethers.getSigners();

interface Changes {
  readonly ltvBps?: number;
  readonly rung?: "freeze" | "pause";
  /** Who grants the role; nobody if null. */
  readonly grantor?: string | null;
}

async function aLender() {
  const own = await deploySimpleLender(connection);
  await own.base.mint(deployer!, ethers.parseEther("100000"));
  return own;
}

async function inputFor(
  { lender, target, asset, base, feed }: Awaited<ReturnType<typeof aLender>>,
  changes: Changes = {},
): Promise<MarketInput> {
  const { ltvBps = 80_00, rung = "freeze", grantor = deployer!.address } = changes;
  const example = fitToCommittee(await readParameters("localhost"), 4);
  const { rungs, emergency, ...ladder } = example.guardian["WETH"]!;
  const guardian = {
    ...ladder,
    rungs: { ...rungs, borrowOff: null },
    emergency: { ...emergency!, ceiling: rung },
  };

  return {
    ...committeeOf(
      others.slice(0, 4).map(({ address }, i) => ({ signer: address, model: modelNames()[i]! })),
    ),
    parameters: {
      ...example,
      deleverager: undefined,
      reserves: {
        PEARL: { decimals: 18, ltvBps, liquidationThresholdBps: 85_00 },
        DAI: { decimals: 18, ltvBps: 0, liquidationThresholdBps: 0 },
      },
      steward: { PEARL: example.steward["WETH"]! },
      guardian: { PEARL: guardian },
    },
    market: {
      target,
      tokens: { PEARL: asset, DAI: await base.getAddress() },
      feeds: { PEARL: await feed.getAddress(), WBTC: dao!.address },
      createAdapters: (plan, { steward, guardian: master }) => {
        const adapter = plan.create("SimpleLenderAdapter", [target, steward, master]);
        const call = callOf(lender, "setRiskAdmin", [adapter, true]);
        const grant = {
          title: "Grant",
          by: grantor,
          ...call,
          gas: 80_000,
          isDone: () => lender.isRiskAdmin(adapter),
        };
        return { collateralAdapter: adapter, pauseAdapter: adapter, grants: grantor === null ? [] : [grant] };
      },
    },
  };
}

const failureOf = (input: MarketInput): Promise<string> =>
  deployOnMarket(connection, input).then(
    () => "deployed",
    (error: unknown) => (error as Error).message,
  );

async function findDifferences(parametersFile: string): Promise<readonly string[]> {
  const server = await serveRpc(connection.provider, 0);
  const {
    input,
    chain,
    fromBlock = 0,
    ...deployment
  } = await openDeployment(parametersFile, `http://127.0.0.1:${server.port}`, undefined);

  const found: string[] = [];
  for await (const { differences } of checkDeployment({ ...input, ...deployment, rpc: chain.rpc, fromBlock }))
    found.push(...differences);

  chain.rpc.close();
  await server.close();
  return found;
}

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
    expect(await findDifferences(parametersFile)).to.deep.equal([]);

    const nonce = await deployer!.getNonce();
    expect((await deployOnMarket(connection, input)).folder).to.equal(folder);
    expect(await deployer!.getNonce()).to.equal(nonce);

    await own.lender.setRiskAdmin(collateralAdapter, false);
    expect(await findDifferences(parametersFile)).to.deep.equal([
      "the collateral adapter cannot move what steward.PEARL.ltv asks for",
      "the pause adapter refuses the guardian's raise of PEARL",
    ]);

    await own.lender.setRiskAdmin(deployer!, true);
    await own.lender.setFrozen(own.asset, true);
    await own.lender.setLimits(own.asset, 0, 1);
    expect(await findDifferences(parametersFile)).to.include(
      "the guardian's raise of PEARL cannot be tested while the market is stopped: check again after it reopens",
    );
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
    expect(await findDifferences(parametersFile)).to.deep.equal([]);
  });

  it("names what another admin has to send, goes on after that, and then leaves changes to deploy", async () => {
    const own = await load();
    const input = await inputFor(own, { grantor: dao!.address });

    const [, to, data] = /takes a right of 0x\w+\.\n {2}to (\w+)\n {2}data (\w+)/.exec(
      await failureOf(input),
    )!;
    await deployer!.sendTransaction({ to: to!, data: data! });
    expect(await findDifferences((await deployOnMarket(connection, input)).parametersFile)).to.deep.equal([]);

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
    expect(await findDifferences(parametersFile)).to.deep.equal(["steward.dwell is 2, reviewed 3"]);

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
    expect(await findDifferences(first.parametersFile)).to.deep.equal([]);
  });
});
