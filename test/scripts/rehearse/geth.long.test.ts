import { createHash } from "node:crypto";
import { globSync, statSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { expect } from "chai";
import { Wallet, parseEther } from "ethers";
import type { PageState } from "../../../committee/page/types.ts";
import { modelNames } from "../../../committee/scoring/shipped-models.ts";
import { DRILL_NAMES } from "../../../scripts/rehearse/types.ts";
import { deployVenus } from "../../fixtures/adapters/deployVenus.ts";
import { deployExistingDao } from "../../fixtures/anExistingDao.ts";
import { SIGNERS } from "../../fixtures/aTrial.ts";
import { eventually } from "../../fixtures/committee/aCommittee.ts";
import { SECRET_KEY } from "../../fixtures/fork/aLimitedProxy.ts";
import { aSource, deployAaveWithLoans, deployAssets, listMarketTerms } from "../../fixtures/fork/aSource.ts";
import type { Assets, Source } from "../../fixtures/fork/aSource.ts";
import { aWorkplace } from "../../fixtures/fork/aWorkplace.ts";

interface Draft {
  guardian: Record<string, { rungs: Record<string, object | null> }>;
}

/** Only these assets' scores stop borrowing, and from these levels on. */
const stopBorrowingAt = (levels: Readonly<Record<string, number>>) => (draft: Draft) => {
  for (const [symbol, { rungs }] of Object.entries(draft.guardian)) {
    const enterBps = levels[symbol];
    rungs["borrowOff"] =
      enterBps === undefined ? null : { enterBps, exitBps: enterBps - 5_00, dwell: 2, minContributors: 3 };
  }
};

describe("A fork of a real geth behind a limited endpoint", function () {
  this.timeout(1_800_000);
  const place = aWorkplace();
  let source: Source;
  let assets: Assets;
  let addresses: Readonly<Record<"aave" | "venus" | "governor", string>>;
  let fork: readonly string[];

  const findDraft = (pool: string): string =>
    globSync(`pool-${pool.slice(2, 8).toLowerCase()}*.json`, { cwd: place.folder })[0]!;
  const onAave = (): string[] => [
    ...fork,
    "--pool",
    addresses.aave,
    "--governor",
    addresses.governor,
    "--second",
    `WETH=${assets.secondFeed}`,
  ];

  async function deployVenusWithLoans(): Promise<string> {
    const { connection } = source;
    const { address, markets } = await deployVenus(
      connection,
      "core",
      await listMarketTerms(connection, assets),
    );
    const [lender, ...borrowers] = await connection.ethers.getSigners();
    const [weth, wbtc, usdc] = markets;

    await usdc!.supply(lender!, 1_000_000);
    await weth!.supply(borrowers[0]!, 10);
    await wbtc!.supply(borrowers[1]!, 1);
    for (const borrower of borrowers.slice(0, 2)) await usdc!.borrow(borrower, 10_000);

    return address;
  }

  before(async () => {
    source = await aSource();
    const { connection, proxy } = source;
    assets = await deployAssets(connection);

    const aave = await deployAaveWithLoans(connection, assets, 100);
    const dao = await deployExistingDao(connection, { version: "5", clock: "seconds" });
    await source.addBlocks(2_100);
    addresses = {
      aave: aave.providerAddress,
      venus: await deployVenusWithLoans(),
      governor: await dao.governor.getAddress(),
    };

    fork = ["--fork", proxy.url, "--block", String(await connection.ethers.provider.getBlockNumber())];
  });

  afterEach("sent nothing, and kept the URL's key out of every file", () => {
    const files = globSync("{*,.breakwater/**/*}", { cwd: place.folder }).filter((file) =>
      statSync(join(place.folder, file)).isFile(),
    );

    expect(source.proxy.writes).to.deep.equal([]);
    expect(files.filter((file) => place.read(file).includes(SECRET_KEY))).to.deep.equal([]);
  });

  after(async () => {
    await source.close();
    place.remove();
  });

  it("runs Aave's real loans under dev, whose panel moves a price and sticks a feed", async () => {
    const { page, said, act, stop } = await place.startDev(...onAave());

    try {
      expect(said).to.contain("Found 100 loans").and.not.contain(SECRET_KEY);
      expect(await act({ action: "move", symbol: "WBTC", percent: -15 })).to.contain("WBTC trades 1");
      expect(await act({ action: "stick", symbol: "LINK", percent: -30 })).to.contain("LINK is blind");
      expect(await act({ action: "stick", symbol: "WETH", percent: -30 })).to.contain(
        "WETH is frozen. wstETH moved with it.",
      );

      const answer = await fetch(`${page}/api/state`);
      const { tripwires, block } = (await answer.json()) as PageState;
      expect(
        Date.parse(answer.headers.get("date")!) / 1_000,
        "the page's present is the fork's",
      ).to.be.closeTo(block.time, 599);
      expect(tripwires?.alerts.map(({ name }) => name)).to.include("WETH");
      expect(
        globSync(".breakwater/fork-*/hardhat-cache/*", { cwd: place.folder }),
        "Hardhat's cache is the run's own",
      ).to.have.length(1);
    } finally {
      await stop();

      // The nodes close their stores after that.
      await eventually(
        "the nodes' end",
        () => globSync(".breakwater/fork-*/node-*/*-wal", { cwd: place.folder }).length === 0,
      );
    }
  });

  it("passes every drill on Aave with a governor and an unedited draft, and names the block and the parameters", async () => {
    const file = findDraft(addresses.aave);

    const { code, report, drills, passed, failures } = await place.rehearse(onAave());

    expect(failures).to.deep.equal([]);
    expect([code, passed]).to.deep.equal([0, DRILL_NAMES.filter((name) => name !== "own-rules")]);
    expect(report.parameters.sha256).to.equal(createHash("sha256").update(place.read(file)).digest("hex"));
    expect(place.read(".breakwater/rehearsal/report.html")).to.contain(report.block.hash).and.contain("<svg");

    expect(report.verdict, "a draft's levels fit a crash").not.to.contain("will hardly ever act");

    const { gas, laterDayGas } = drills["calm-day"].figures as Record<"gas" | "laterDayGas", number>;
    expect(laterDayGas, "a draft has no ledger").to.equal(gas).and.be.above(0);

    const [ofWeth, ofWbtc] = ["WETH", "WBTC"].map((name) =>
      drills["stuck-feed"].table?.rows.find(([symbol]) => symbol === name)?.join(": "),
    );
    expect(ofWeth).to.match(/after \d+ blocks?: \$0, against/);
    expect(ofWbtc).to.match(/blind: \$7\d,\d00, against collateral worth \$60,000/);
  });

  it("fails on a policy that can never act, and says when another's rung came", async () => {
    place.edit(findDraft(addresses.aave), stopBorrowingAt({ WBTC: 95_00, WETH: 40_00 }));

    const { code, drills, failures } = await place.rehearse(onAave(), "crash");

    expect([code, failures.length]).to.deep.equal([1, 1]);
    expect(drills.crash.table?.rows[0]?.join()).to.match(/^WETH,.*borrowing off in hour \d+/);
    expect(failures.join()).to.match(
      /The guardian did not restrict WBTC, even in three such falls in a row\. Its score reached [\d.]+ %, and "borrowing off" begins at 95\.0 %/,
    );
  });

  it("passes on Venus, where the nodes restore a freeze that a shared switch has undone", async () => {
    const options = [...fork, "--pool", addresses.venus, "--second", `WETH=${assets.secondFeed}`];

    // A calm day takes the paths of the crash, and publicChains.long.test.ts sticks Venus's feeds.
    const chosen = ["crash", "tripled-price", "holds", "rungs", "roles", "values"] as const;

    const { code, drills, passed, failures } = await place.rehearse(options, ...chosen);

    expect(failures).to.deep.equal([]);
    expect([code, passed]).to.deep.equal([0, chosen]);
    expect(drills["tripled-price"].figures).to.have.nested.property("trials[0].isRestored", true);
  });

  it("ends with 1 if no drill has run", async () => {
    const { code, report } = await place.rehearse([...fork, "--governor", addresses.governor], "crash");

    expect([code, report.outcome]).to.deep.equal([1, "not run"]);
  });

  // It changes the source, so it comes last.
  it("leaves files that deploy takes for the real network, once the members are filled in", async () => {
    const { ethers } = source.connection;
    const deployer = Wallet.createRandom();
    await (
      await ethers.provider.getSigner()
    ).sendTransaction({ to: deployer.address, value: parseEther("100") });
    await (
      await ethers.getContractAt("DemoToken", assets.tokens["USDC"]!)
    ).mint(deployer.address, assets.toUnits("USDC", 1e7));
    writeFileSync(join(place.folder, "deployer.key"), deployer.privateKey);

    const files = globSync("*.json", { cwd: place.folder });
    expect(files).to.have.length(3);

    for (const file of files) {
      place.edit(file, ({ committee }: { committee: { members: object[] } }) => {
        committee.members = SIGNERS.map((signer, seat) => ({
          signer,
          ...(file.startsWith("pool") && { model: modelNames()[seat] }),
        }));
      });

      const { code, stderr } = await place.run(
        "deploy",
        "--parameters",
        file,
        "--rpc",
        source.url,
        "--key",
        "file://deployer.key",
        "--send",
      );
      expect(code, stderr).to.equal(0);
      expect(
        globSync(`deployments/${basename(file, ".json")}/*proposal/calls.json`, { cwd: place.folder }),
      ).to.not.deep.equal([]);
    }
  });
});
