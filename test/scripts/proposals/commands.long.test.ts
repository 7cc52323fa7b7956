import { expect } from "chai";
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { dataLength, parseEther, solidityPacked, toBeHex } from "ethers";
import { serveRpc } from "../../../scripts/local-chain/rpc.ts";
import type { Review } from "../../../scripts/proposals/reviewer.ts";
import { call } from "../../committee/proposals/aProposal.ts";
import { aGovernedMarket } from "./aGovernedMarket.ts";

/** Safe's MultiSendCallOnly 1.3.0. */
const MULTI_SEND = "0x40A2aCCbd92BCA938b02010E17A5b8929b49130D";
const THIEF = `0x${"5e".repeat(20)}`;
const TERMS = "configureReserveAsCollateral(address,uint256,uint256,uint256)";

describe("The commands about proposals", function () {
  this.timeout(300_000);
  let world: Awaited<ReturnType<typeof aGovernedMarket>>;
  let snapshot: { restore(): Promise<void> };
  before(async () => {
    world = await aGovernedMarket();
    snapshot = await world.connection.networkHelpers.takeSnapshot();
  });
  afterEach(() => snapshot.restore());
  after(() => world.close());

  const review = (...words: string[]) => world.breakwater("review", "--rpc", world.rpc, ...words);
  const reviewed = async (...words: string[]): Promise<readonly Review[]> => {
    const { stdout, stderr, code } = await review("--json", ...words);
    expect(code, stderr).to.equal(0);
    return (JSON.parse(stdout) as { proposals: Review[] }).proposals;
  };
  const propose = (text: string, ...words: string[]) =>
    world.breakwater(
      "propose",
      world.write("wish.txt", text),
      "--rpc",
      world.rpc,
      "--pool",
      world.pool,
      ...words,
    );

  describe("review", () => {
    it("tells what a missing digit costs, by names, and keeps the proposer's words as text", async () => {
      const data = call(TERMS, world.weth, 8_15, 8_40, 105_00);
      await world.dao.propose(
        [{ target: world.aave.configurator.target as string, data }],
        "# [Raise](https://x.example) \u001b[2J<b>",
      );
      const { stdout } = await review("--governor", world.governor, "--markdown");
      expect(stdout).to.contain("## Review: \\[Raise\\](https\\://x.example) \uFFFD\\[2J\\<b\\>\n");
      expect(stdout).to.contain("**Strict.").and.contain("Lets 1 of the 1 loans of the pool");
      expect(stdout).to.contain("the liquidation threshold of WETH from 83.0 % to 8.4 %");
    });

    const FAULTS: Readonly<Record<string, (method: string, params: unknown[]) => unknown>> = {
      "it has not found the pool's loans": (method, params) =>
        method === "eth_getLogs" && !JSON.stringify(params).includes(world.governor.toLowerCase())
          ? []
          : undefined,

      "the endpoint refuses to simulate": (method, [sent, , overrides]) => {
        const isMulticall = /^0xca11/i.test((sent as { to?: string } | undefined)?.to ?? "");
        if (method === "eth_call" && overrides !== undefined && !isMulticall)
          throw Object.assign(new Error("too many arguments, want at most 2"), { code: -32_602 });
      },
    };

    for (const [place, [why, tamper]] of Object.entries(FAULTS).entries())
      it(`does not pass a lower threshold with --fail-from while ${why}`, async () => {
        const request = async (asked: { method: string; params: unknown[] }): Promise<unknown> =>
          tamper(asked.method, asked.params) ?? (await world.connection.provider.request(asked));
        const faulty = await serveRpc({ request, on: () => undefined }, 0);
        const cut = {
          to: world.aave.configurator.target,
          data: call(TERMS, world.weth, 80_00, 82_90, 105_00),
        };
        const words = [
          world.write("cut.json", [cut]),
          "--governor",
          world.governor,
          ...(why.endsWith("loans") ? ["--loans"] : []),
          "--fail-from",
          "Strict",
        ];

        const rpc = `http://127.0.0.1:${faulty.port}`;
        const { code, stderr } = await world.breakwater(
          "review",
          "--rpc",
          rpc,
          "--cache",
          `cache-${place}`,
          ...words,
        );
        await faulty.close();

        expect([code, stderr.includes("may give a proposal a worse class")], stderr).to.deep.equal([1, true]);
        expect((await review(...words)).code).to.equal(0);
      });

    it("does not pass a Safe's delegatecall with --loans, because it is not simulated", async () => {
      const cut = call(TERMS, world.weth, 80_00, 82_90, 105_00);
      const packed = solidityPacked(
        ["uint8", "address", "uint256", "uint256", "bytes"],
        [0, world.aave.configurator.target, 0, dataLength(cut), cut],
      );
      const batch = { to: MULTI_SEND, value: "0", data: call("multiSend(bytes)", packed), operation: 1 };
      const words = [
        world.write("batch.json", batch),
        "--executor",
        await world.dao.timelock.getAddress(),
        "--fail-from",
        "Strict",
      ];

      const { code, stderr } = await review(...words, "--loans");
      expect([code, stderr.includes("list the calls one by one")], stderr).to.deep.equal([1, true]);
      expect((await review(...words)).code).to.equal(1);
    });

    it("reads a Governor Bravo: its calls, votes, quorum and earlier proposals", async () => {
      const { token, timelock } = world.dao;
      const bravo = await world.connection.ethers.deployContract("BravoGovernor", [token, timelock]);
      const args = `0x${call("transfer(address,uint256)", THIEF, parseEther("90000")).slice(10)}`;
      await bravo.propose([token], [0], ["transfer(address,uint256)"], [args], "Earlier");
      await bravo.execute(1);
      await bravo.propose([token], [0], ["transfer(address,uint256)"], [args], "A small correction");
      await bravo.castVote(2, 1);
      const [vote, ...others] = await reviewed("--governor", await bravo.getAddress());
      expect([vote?.id, vote?.review.class, others]).to.deep.equal(["2", "Strict", []]);
      expect(vote?.tally).to.include({
        for: String(parseEther("300000")),
        needed: String(parseEther("40000")),
      });
      expect(vote?.does.join()).to.contain("(90.0 % of what the treasury holds of it)");
      expect(vote?.steps?.execute).to.equal(call("execute(uint256)", 2));
    });

    it("reads a file of Safe's Transaction Builder whose calls are not encoded", async () => {
      const inputs = [
        ["assets", "address[]"],
        ["sources", "address[]"],
      ].map(([name, type]) => ({ name, type }));
      const transaction = {
        to: world.aave.oracle.target,
        value: "0",
        data: null,
        contractMethod: { name: "setAssetSources", inputs, payable: false },
        contractInputsValues: { assets: `[${world.weth}]`, sources: `["${world.aave.feeds["LINK"]!}"]` },
      };
      const meta = {
        name: "Transactions Batch",
        description: "",
        createdFromSafeAddress: world.dao.timelock.target,
      };
      const [vote] = await reviewed(
        world.write("safe.json", { chainId: "31337", meta, transactions: [transaction] }),
      );
      expect(vote?.review.class).to.equal("Strict");
      expect(vote?.does.join()).to.contain(`the price of ${world.weth} from 200 to 4`);
    });

    it("takes names from a Sourcify server once, and scores the same with them", async () => {
      const asked: (string | undefined)[] = [];
      const abi = [
        { type: "function", name: "tidy", inputs: [], outputs: [], stateMutability: "nonpayable" },
      ];
      const server = createServer((request, response) => {
        asked.push(request.url);
        response.end(JSON.stringify({ abi }));
      });
      await once(server.listen(0, "127.0.0.1"), "listening");
      const to = (
        await (await world.connection.ethers.deployContract("OpaquePayload")).getAddress()
      ).toLowerCase();
      const words = [world.write("calls.json", [{ to, data: call("tidy()") }]), "--governor", world.governor];
      const named = [...words, "--sourcify", `http://127.0.0.1:${(server.address() as AddressInfo).port}`];
      const [[without], [first], [second]] = [
        await reviewed(...words),
        await reviewed(...named),
        await reviewed(...named),
      ];
      server.close();
      expect(first?.does)
        .to.deep.equal([`Calls tidy() on ${to}, by its published name.`])
        .and.deep.equal(second?.does);
      expect(first?.review).to.deep.equal(without?.review).and.include({ scoreBps: 26_87 });
      expect(asked).to.deep.equal([`/v2/contract/31337/${to}?fields=abi`]);
    });

    it("says that a call to an address without code does nothing, and that a payment does not arrive", async () => {
      const idle = await world.connection.ethers.deployContract("ScriptedGovernor");
      const pay = call("transfer(address,uint256)", THIEF, 5);
      const answers = [
        [pay, 1],
        [call("decimals()"), 0],
        [call("balanceOf(address)", world.dao.timelock.target), 1_000],
      ] as const;
      for (const [question, word] of answers) await idle.answer(question, toBeHex(word, 32));
      const calls = [
        { to: THIEF, data: call("unpause()") },
        { to: idle.target, data: pay },
      ];
      const [vote] = await reviewed("--governor", world.governor, world.write("calls.json", calls));
      expect(vote?.does[0]).to.equal(`Call 1 does nothing: there is no contract at ${THIEF} on this chain.`);
      expect(vote?.does[1]).to.contain("but in the simulation the treasury's balance does not fall");
      expect(vote?.review.scoreBps).to.equal(32_38);
    });

    it("says that nothing was simulated without an endpoint", async () => {
      const file = world.write("calls.json", [
        { to: THIEF, data: call("setReserveFactor(address,uint256)", THIEF, 10_00) },
      ]);
      const { stdout } = await world.breakwater("review", file);
      expect(stdout).to.contain("Elevated").and.contain("The calls were not simulated");
    });

    it("does not pass a draft with --loans without an endpoint", async () => {
      const file = world.write("calls.json", [
        { to: THIEF, data: call(TERMS, world.weth, 80_00, 82_90, 105_00) },
      ]);
      const told = await world.breakwater("review", file, "--loans");
      const failed = await world.breakwater("review", file, "--loans", "--fail-from", "Strict");

      expect([told.code, failed.code]).to.deep.equal([0, 1]);
      for (const { stderr } of [told, failed]) expect(stderr).to.contain("name one with --rpc");
    });

    it("refuses in a sentence what is no governor, no proposal or no draft", async () => {
      const cases: readonly (readonly [string[], RegExp])[] = [
        [["--governor", world.pool], /is no OpenZeppelin Governor and no Governor Bravo/],
        [["--governor", world.governor, "7"], /has no proposal 7\./],
        [
          [world.write("bad.json", { calls: [{ to: "0x1" }] })],
          /^bad\.json is no proposal file: "calls\.0\.to" must be/,
        ],
        [[world.write("far.json", { chainId: 1, calls: [{ to: THIEF, data: "0x" }] })], /is for chain 1,/],
      ];
      for (const [words, sentence] of cases) {
        const { code, stdout, stderr } = await review(...words);
        expect(stderr).to.match(sentence).and.not.contain("    at ");
        expect([code, stdout]).to.deep.equal([1, ""]);
      }
    });
  });

  describe("propose", () => {
    it("sends a score-gated proposal, and shows that its condition fails without a score", async () => {
      const { governor, condition, key } = world;
      const words = ["--governor", governor, "--condition", condition, "--key", key, "--send"];
      const { stdout, stderr } = await propose(
        "# Raise it\nWETH’s LTV to 81 % if its score is below 30 %\n",
        ...words,
      );
      expect(stdout, stderr).to.contain("Changes the LTV of WETH from 80.0 % to 81.0 %.");
      expect(stdout).to.contain(
        "The fall risk of WETH, with its spread, must be below 30.0 % at the execution. There is no fresh score now",
      );
      const [vote] = await reviewed(
        "--governor",
        governor,
        "--pool",
        world.pool,
        /Proposed as (\d+)\./.exec(stdout)![1]!,
      );
      expect([vote?.title, vote?.calls.length, vote?.review.class]).to.deep.equal(["Raise it", 3, "Low"]);
    });

    it("warns in every output when a condition would block a tightening on another line", async () => {
      const text = "WETH's LTV to 81 % if its score is below 30 %\nfreeze LINK";
      const words = ["--governor", world.governor, "--condition", world.condition];
      const warning =
        "Line 2 of wish.txt freezes LINK, which reduces risk. The condition on another line blocks";

      const printed = await propose(text, ...words, "--out", "warned");
      const json = await propose(text, ...words, "--json");

      expect(printed.stdout, printed.stderr).to.contain(`Warnings:\n  - ${warning}`);
      expect(readFileSync(join(world.folder, "warned", "proposal.md"), "utf8")).to.contain(warning);
      expect((JSON.parse(json.stdout) as { review: Review }).review.warnings?.[0]).to.contain(warning);
      expect((await review("warned/calls.json")).code).to.equal(0);
    });

    it("warns of exactly the lines that tighten, and only beside a condition", async () => {
      const { aave, weth } = world;
      const IF = " if WETH's score is below 30 %";
      const findWarned = async (text: string): Promise<string[]> => {
        const words = ["--governor", world.governor, "--condition", world.condition, "--json"];
        const { stdout, stderr, code } = await propose(text, ...words);
        expect(code, stderr).to.equal(0);

        const { warnings = [] } = (JSON.parse(stdout) as { review: Review }).review;
        return warnings.map((warning) => /wish\.txt (.*?),/.exec(warning)![1]!);
      };

      await aave.configurator.setSupplyCap(weth, 0);
      await aave.configurator.setBorrowCap(weth, 1_000);
      const lower =
        "WETH's threshold to 82 %\nWETH's supply cap to 9,000,000\nWETH's borrow cap to 999\nWETH's LTV to 78 %";

      expect(await findWarned(lower + IF)).to.deep.equal(
        ["liquidation threshold", "supply cap", "borrow cap", "LTV"].map(
          (name) => `lowers the ${name} of WETH`,
        ),
      );
      expect(await findWarned(lower)).to.deep.equal([]);
      expect(await findWarned(`switch off borrowing of WETH${IF}`)).to.deep.equal([
        "switches off borrowing of WETH",
      ]);
      expect(
        await findWarned(`WETH's threshold to 84 %\nWETH's borrow cap to no limit\nWETH's LTV to 81 %${IF}`),
      ).to.deep.equal([]);

      await aave.configurator.setReserveFreeze(weth, true);

      expect(await findWarned(`WETH's LTV to 78 %${IF}`)).to.deep.equal(["lowers the LTV of WETH"]);
      expect(
        await findWarned(`unfreeze WETH\nWETH's LTV to 78 %${IF}\nWETH's borrow cap to 1,001`),
      ).to.deep.equal([]);
    });

    it("writes files for a Safe, whose call makes a proposal that changes the market", async () => {
      const { dao, aave, weth, governor, folder } = world;
      await propose(
        "weth reserve factor to 20%\nfreeze LINK",
        "--governor",
        governor,
        "--safe",
        dao.proposer.address,
      );
      const batch = readFileSync(join(folder, "proposal/safe-transaction-builder.json"), "utf8");
      const { to, data } = (JSON.parse(batch) as { transactions: { to: string; data: string }[] })
        .transactions[0]!;
      await dao.proposer.sendTransaction({ to, data });
      const [{ id, steps }] = (await reviewed("--governor", governor)) as [Review];
      const proposal = { id: BigInt(id) } as Parameters<typeof dao.vote>[0];
      await dao.untilVote(proposal);
      await dao.vote(proposal, dao.whale);
      await dao.untilDecided(proposal);
      await dao.whale.sendTransaction({ to, data: steps!.queue });
      await dao.untilReady(proposal);
      await dao.whale.sendTransaction({ to, data: steps!.execute });
      expect((await aave.dataProvider.getReserveConfigurationData(weth)).reserveFactor).to.equal(20_00n);
    });

    it("adds the calls of a file after those of the lines, and refuses a file of another chain", async () => {
      const { aave, weth, governor, folder } = world;
      const pasted = {
        to: aave.configurator.target,
        data: call("setSupplyCap(address,uint256)", weth, 900_000),
      };
      const proposeWith = (file: object) =>
        propose(
          "weth reserve factor to 20%",
          "--governor",
          governor,
          "--out",
          "both",
          "--calls",
          world.write("more.json", file),
        );

      const { code, stdout, stderr } = await proposeWith([pasted]);
      expect(code, stderr).to.equal(0);
      expect(stdout).to.match(/share of the interest of WETH[^]*supply cap of WETH/);

      const { calls } = JSON.parse(readFileSync(join(folder, "both/calls.json"), "utf8")) as {
        calls: { data: string }[];
      };
      expect(calls.map(({ data }) => data === pasted.data)).to.deep.equal([false, true]);

      const refused = await proposeWith({ chainId: "1", transactions: [{ ...pasted, value: "0" }] });
      expect(refused.code).to.equal(1);
      expect(refused.stderr).to.contain("is for chain 1");
    });

    it("sends nothing that the review warns of, that reverts, or that it does not understand", async () => {
      const words = ["--governor", world.governor, "--key", world.key, "--send"];
      const cases = [
        ["WETH's LTV to 8 %\nWETH's liquidation threshold to 8.4 %", /class Strict, so nothing was sent/],
        ["WETH's liquidation bonus to 40 %", /A call reverts/],
        [
          "WETH's LTV to 90 %",
          /^Line 1 of wish.txt leaves the LTV at 90 %, above the liquidation threshold of 83 %/,
        ],
        ["WETH's supply cap to 0", /which Aave takes for no limit/],
        ["# Title\nWETH's LTV to 0.78", /^Line 2 of wish.txt has "0.78"/],
        ["USD₮0's LTV to 5 %", /names USD₮0, which the pool does not list/],
        ["unfreeze WETH", /WETH is not frozen/],
        ["restore WETH's LTV", /finds no parked LTV/],
        ["switch on borrowing of WETH", /borrowing of WETH is on already/],
      ] as const;
      for (const [text, sentence] of cases) {
        const { code, stderr } = await propose(text, ...words);
        expect([code, sentence.test(stderr)], stderr).to.deep.equal([1, true]);
      }
      expect(
        await world.dao.governor.queryFilter(world.dao.governor.filters.ProposalCreated()),
      ).to.deep.equal([]);
    });

    it("does to a frozen reserve what the file says, and keeps a parked LTV that it does not name", async () => {
      const { aave, weth, connection, folder } = world;
      const [admin] = await connection.ethers.getSigners();
      const BONUS = "WETH's liquidation bonus to 6 %";
      // What is done first, the file, and then the LTV, the parked LTV and whether eMode 1 is closed.
      const cases = [
        ["frozen", "unfreeze WETH\nWETH's LTV to 78 %", [78_00n, 0n, true]],
        ["frozen", "unfreeze WETH", [0n, 80_00n, true]],
        ["frozen", "restore WETH's LTV\nunfreeze WETH", [80_00n, 0n, false]],
        ["frozen", BONUS, [0n, 80_00n, true]],
        ["frozen", `unfreeze WETH\n${BONUS}`, [0n, 80_00n, true]],
        ["parked", BONUS, [0n, 80_00n, false]],
        ["open", "freeze WETH\nWETH's LTV to 70 %", [0n, 70_00n, true]],
      ] as const;
      for (const [first, text, outcome] of cases) {
        await snapshot.restore();
        await aave.configurator.setAssetCollateralInEMode(weth, 1, true);
        if (first === "frozen") await aave.configurator.setReserveFreeze(weth, true);
        if (first === "parked") await aave.configurator.setReserveLtvzero(weth, true);
        const { code, stdout, stderr } = await propose(
          text,
          "--safe",
          admin!.address,
          "--condition",
          world.condition,
        );
        expect([code, stdout.includes("contradicts")], stderr).to.deep.equal([0, false]);
        const { calls } = JSON.parse(readFileSync(join(folder, "proposal/calls.json"), "utf8")) as {
          calls: object[];
        };
        for (const one of calls) await admin!.sendTransaction(one);
        const { ltv } = await aave.dataProvider.getReserveConfigurationData(weth);
        const isClosed = (await aave.pool.getEModeCategoryLtvzeroBitmap(1)) > 0n;
        expect([ltv, await aave.configurator.getPendingLtv(weth), isClosed], text).to.deep.equal(outcome);
        expect(stdout.includes("Leaves the LTV of WETH at 0 %"), text).to.equal(
          text.includes("unfreeze") && ltv === 0n,
        );
      }
    });

    it("writes nothing if the simulated pool is not what the file asks for", async () => {
      // A configurator that takes every call and does nothing.
      await world.connection.networkHelpers.setCode(world.aave.configurator.target as string, "0x00");
      const { code, stderr } = await propose(
        "WETH's LTV to 78 %",
        "--governor",
        world.governor,
        "--out",
        "idle",
      );
      expect(stderr).to.contain(
        "Line 1 of wish.txt does not come true: in the simulation the LTV is 80.0 % afterwards, not 78.0 %.",
      );
      expect([code, existsSync(join(world.folder, "idle"))]).to.deep.equal([1, false]);
    });

    it("takes an earlier run's files away when it refuses, but never its own input", async () => {
      const place = [
        "--rpc",
        world.rpc,
        "--pool",
        world.pool,
        "--governor",
        world.governor,
        "--out",
        "again",
      ];
      await world.breakwater("propose", world.write("sound.md", "# Freeze\nfreeze WETH"), ...place);
      expect(existsSync(join(world.folder, "again/calls.json"))).to.equal(true);

      const earlier = readFileSync(join(world.folder, "again/calls.json"), "utf8");
      const looped = await propose("freeze LINK", ...place.slice(4), "--calls", "again/calls.json");
      expect(looped.stderr).to.contain("again/calls.json is an input of this proposal");
      expect(readFileSync(join(world.folder, "again/calls.json"), "utf8")).to.equal(earlier);

      const { code } = await propose("WETH's LTV to 90 %", ...place.slice(4));
      expect([code, existsSync(join(world.folder, "again/calls.json"))]).to.deep.equal([1, false]);

      const text = `# Freeze\n${earlier.replaceAll(/^/gm, "> ")}\nfreeze WETH`;
      const { stderr } = await world.breakwater("propose", world.write("again/proposal.md", text), ...place);
      expect(stderr).to.contain("holds text that this command did not write");
    });

    it("leaves a file alone that it did not write", async () => {
      world.write("calls.json", "mine");
      const { stderr } = await propose("WETH's LTV to 78 %", "--governor", world.governor, "--out", ".");
      expect(stderr).to.contain("holds text that this command did not write");
      expect(existsSync(join(world.folder, "proposal.md"))).to.equal(false);
    });
  });
});
