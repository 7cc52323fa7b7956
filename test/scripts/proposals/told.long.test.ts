import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { ZeroAddress, parseEther } from "ethers";
import type { EthereumProvider } from "hardhat/types/providers";
import { acceptedGapsAbi } from "../../../committee/lib/abi.ts";
import { lowerHex } from "../../../committee/lib/hex.ts";
import { CREATE2_FACTORY, CREATE2_FACTORY_CODE } from "../../../scripts/planning/create2-factory.ts";
import { deployOracle } from "../../fixtures/deployOracle.ts";
import { anEndpoint } from "../assess/anEndpoint.ts";
import { PAYEE, aFundedDao } from "./aFundedDao.ts";
import type { Dao } from "./aFundedDao.ts";

describe("What review and propose tell", function () {
  this.timeout(240_000);
  let dao: Dao;
  let start: { restore(): Promise<void> };
  before(async () => {
    dao = await aFundedDao();
    start = await dao.connection.networkHelpers.takeSnapshot();
  });
  afterEach(() => start.restore());
  after(() => dao.close());

  const review = (...words: string[]) =>
    dao.breakwater("review", ...words, "--rpc", dao.rpc, "--governor", dao.governor);

  it("compares a feed's price with --pool, and says without it that it has not", async () => {
    const { pool, file } = await dao.aNewFeed("1.12");
    const reviewed = await review(file, "--pool", pool);
    const proposed = await dao.propose("> Sets a price feed.", "--pool", pool, "--calls", file);

    for (const { stdout } of [reviewed, proposed])
      expect(stdout)
        .to.contain("from 2,200 to 1.12")
        .and.to.match(/^Strict/m);
    expect((await review(file)).stdout).to.match(/Not checked:[^]*No lending pool is watched/);
  });

  it("does not pass --fail-from with calls that were not simulated", async () => {
    const file = dao.write("poll.json", [{ to: PAYEE, data: "0x" }]);

    expect((await dao.breakwater("review", file, "--fail-from", "Strict")).code).to.equal(1);
    expect((await review(file, "--fail-from", "Elevated")).code).to.equal(0);
  });

  it("creates the condition that a sent proposal needs, and names another that sets the same value", async () => {
    const first = await dao.propose("WETH's liquidation bonus to 6 %", "--key", dao.key, "--send");
    const second = await dao.propose("WETH's LTV to 78 %");

    expect(first.stderr).to.contain("Created the contract");
    for (const { stdout } of [first, second])
      expect(stdout).to.contain("Takes effect only while").and.to.match(/^Low/m);
    expect(second.stdout).to.contain(
      `The open proposal ${/Proposed as (\d+)/.exec(first.stdout)![1]!} sets a value`,
    );
  });

  it("W6 names a gap in the guardian's name, and creates the contract for that", async () => {
    const { ethers } = dao.connection;
    const { oracle } = await deployOracle(ethers);
    const guardian = await ethers.deployContract("PauseGuardian", [oracle, dao.timelock, ZeroAddress]);
    const line = "accept WETH's market price at 85 % of the pool's, with a backing of 95 %";
    const propose = (...more: string[]) =>
      dao.propose(line, "--guardian", guardian.target as string, ...more);

    expect((await dao.propose(line)).stderr).to.contain("--guardian");
    expect((await propose("--out", "gap")).stderr).to.contain("no AcceptedGaps yet");

    const sent = await propose("--key", dao.key, "--send", "--accept", "Strict", "--out", "gap");
    expect(sent.code, sent.stderr).to.equal(0);
    expect(sent.stdout).to.match(/eeps tripwires from freezing .* 8,?500 bps/);

    const review = (share: number) =>
      dao.propose(
        `accept WETH's market price at ${share} % of the pool's`,
        "--guardian",
        guardian.target as string,
      );
    expect((await review(10)).stdout).to.contain("Strict");
    expect((await review(95)).stdout).not.to.contain("Strict");

    const written = readFileSync(join(dao.folder, "gap/calls.json"), "utf8");
    const [call] = (JSON.parse(written) as { calls: { data: string }[] }).calls;
    const [, , asset, price, backing] = acceptedGapsAbi.decodeFunctionData("acceptGap", call!.data);
    expect([lowerHex(asset as string), price, backing]).to.deep.equal([lowerHex(dao.weth), 85_00n, 95_00n]);
  });

  it("writes no proposal that could undo a later change, but the transaction that mends that", async () => {
    const { aave, weth, folder, connection } = dao;
    const [admin] = await connection.ethers.getSigners();
    const write = (...more: string[]) =>
      dao.propose("WETH's liquidation bonus to 6 %", "--out", "bonus", ...more);
    const readJson = (name: string): unknown => JSON.parse(readFileSync(join(folder, "bonus", name), "utf8"));

    await dao.propose(`pay 100 USDC to ${PAYEE}`, "--out", "bonus");
    await connection.networkHelpers.setCode(CREATE2_FACTORY, "0x");
    const withoutFactory = await write("--condition", dao.timelock);
    await connection.networkHelpers.setCode(CREATE2_FACTORY, CREATE2_FACTORY_CODE);
    const withFactory = await write();

    expect([withoutFactory.code, withFactory.code]).to.deep.equal([1, 1]);
    expect(withoutFactory.stderr)
      .to.contain("is no ScoreCondition of this release")
      .and.not.contain("create-condition.json");
    expect(withFactory.stderr).to.contain("create-condition.json");
    expect(existsSync(join(folder, "bonus/calls.json"))).to.equal(false);

    const { transactions } = readJson("create-condition.json") as { transactions: object[] };
    await admin!.sendTransaction(transactions[0]!);
    expect((await write()).code).to.equal(0);

    const [check] = (readJson("calls.json") as { calls: object[] }).calls;
    await admin!.sendTransaction(check!);
    await aave.configurator.configureReserveAsCollateral(weth, 70_00, 83_00, 105_00);
    await expect(admin!.sendTransaction(check!)).to.revert(connection.ethers);
  });

  it("refuses a payment to a token's own address in a file of calls too", async () => {
    const data = dao.usdc.interface.encodeFunctionData("transfer", [dao.usdc.target, 1]);
    const file = dao.write("lost.json", [{ to: dao.usdc.target, data }]);

    const { stderr } = await dao.propose("> Pays a grant.", "--calls", file);

    expect(stderr).to.contain("Call 1 of the file pays a token's own contract");
  });

  it("takes the DAO's vaults for a part of its treasury", async () => {
    const { ethers, networkHelpers } = dao.connection;
    const [lend, safe] = [await dao.aVault("lendUSDC"), await dao.aVault("safeUSDC")];
    const timelock = await ethers.getImpersonatedSigner(dao.timelock);
    await networkHelpers.setBalance(dao.timelock, parseEther("1"));
    await dao.usdc.connect(timelock).approve(lend, 1_000_000e6);
    await (
      await ethers.getContractAt("DemoVault", lend)
    )
      .connect(timelock)
      .deposit(1_000_000e6, dao.timelock);
    const propose = (lines: string) => dao.propose(lines, "--vault", lend, "--vault", safe);

    const moved = await propose(`move 100,000 from ${lend} to ${safe}`);
    expect(moved.stdout).to.contain("Moves 100,000 USDC from lendUSDC to safeUSDC").and.to.match(/^Low/m);
    expect(moved.stdout).not.to.contain("leave");

    const payment = `pay 1,000 USDC to ${PAYEE}`;
    const [, offered = ""] = /"(move 1000 from .*)"/.exec((await propose(payment)).stderr) ?? [];
    const paid = await propose(`${offered}\n${payment}`);
    expect(paid.stdout).to.contain("(0.1 % of what the treasury holds of it)").and.to.match(/^Low/m);

    const elsewhere = await dao.propose(`move 900,000 from ${lend} to ${safe}`, "--vault", lend);
    expect(elsewhere.stdout)
      .to.match(/^Strict/m)
      .and.to.contain("not listed as the DAO's");
  });

  it("tells rewards in USDC by USDC's decimals", async () => {
    const { ofUsdc } = await dao.someGates();
    const { stdout } = await dao.propose(`resume the rewards of ${ofUsdc} at 864 a day`);

    expect(stdout)
      .to.match(/to 864 \S+.* a day/)
      .and.not.to.contain("0.000000000864");
  });

  const isQuestioned = ({ code, stdout }: { code: number; stdout: string }): boolean =>
    code !== 0 || stdout.includes("Warnings:");

  it("is refused or warned of, if it is 25.000, which is 25,000 in much of the world", async () => {
    expect(isQuestioned(await dao.propose(`pay 25.000 USDC to ${PAYEE}`))).to.equal(true);
  });

  it("is refused or warned of, if it pays USDC to the contract of WETH", async () => {
    expect(isQuestioned(await dao.propose(`pay 25,000 USDC to ${dao.weth}`))).to.equal(true);
  });

  it("is told that names are not resolved, and not to copy the name again", async () => {
    const { code, stderr } = await dao.propose("pay 100 USDC to grants.example.eth");

    expect(code).to.equal(1);
    expect(stderr).not.to.contain("copy it again");
  });

  it("names the end of Aave's programme, and refuses to resume it afterwards", async () => {
    const line = `resume the rewards of ${(await dao.someGates()).ofAave} at 864 a day`;
    expect((await dao.propose(line)).stdout).to.match(/until the programme ends on \d{4}-\d\d-\d\d/);

    await dao.connection.networkHelpers.time.increase(400 * 86_400);
    const { code, stderr } = await dao.propose(line);

    expect(code).to.equal(1);
    expect(stderr).to.contain("would pay nothing, because the programme ended on");
  });

  it("`review --fail-from` does not pass a drain that lies before the logs which a pruned node has", async () => {
    const { provider, networkHelpers } = dao.connection;
    const { token, whale, proposer, propose } = dao.dao;
    await token.connect(whale).delegate(proposer);
    const drain = token.interface.encodeFunctionData("transfer", [PAYEE, parseEther("100000")]);
    await propose([{ target: await token.getAddress(), data: drain }], "A grant");
    await networkHelpers.mine(12_000, { interval: 12 });
    await propose([{ target: PAYEE, data: "0x" }], "A poll");
    await networkHelpers.mine();

    // It answers for pruned blocks too, with no logs and no error.
    const oldest = (await networkHelpers.time.latestBlock()) - 10_064;
    const request: EthereumProvider["request"] = async (call) => {
      const answer: unknown = await provider.request(call);
      return call.method === "eth_getLogs"
        ? (answer as { blockNumber: string }[]).filter(({ blockNumber }) => Number(blockNumber) >= oldest)
        : answer;
    };
    const { url, close } = await anEndpoint(
      Object.assign(Object.create(provider) as EthereumProvider, { request }),
    );
    const words = ["review", "--rpc", url, "--governor", dao.governor, "--fail-from", "Strict"];

    expect((await dao.breakwater(...words).finally(close)).code).not.to.equal(0);
  });
});
