import { expect } from "chai";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ZeroAddress, ZeroHash } from "ethers";
import { GOVERNORS } from "../../../committee/proposals/chain/governors/table.ts";
import { readProposalFile } from "../../../committee/proposing/file/proposal-file.ts";
import { reviewCalls } from "../../../scripts/proposals/reviewer.ts";
import { call } from "../../committee/proposals/aProposal.ts";

const TARGET = `0x${"a1".repeat(20)}`;
const SAFE = `0x${"a2".repeat(20)}`;
const TOKEN = `0x${"a3".repeat(20)}`;
const THIEF = `0x${"5e".repeat(20)}`;

const HANDOVER = call("transferOwnership(address)", THIEF);
const HARMLESS = call("unpause()");

/** A transaction as Safe's service lists it. */
const aSafeTransaction = (overrides: object = {}) => ({
  safe: SAFE,
  to: TARGET,
  value: "0",
  data: HARMLESS,
  operation: 0,
  gasToken: ZeroAddress,
  safeTxGas: 0,
  baseGas: 0,
  gasPrice: "0",
  refundReceiver: null,
  nonce: 7,
  safeTxHash: ZeroHash,
  executor: null,
  isExecuted: false,
  dataDecoded: { method: "unpause", parameters: [] },
  confirmations: [],
  ...overrides,
});

const aPage = (...results: object[]) => ({ count: results.length, next: null, previous: null, results });

describe("readDraftFile", () => {
  const folder = mkdtempSync(join(tmpdir(), "breakwater-draft-file-"));
  after(() => {
    rmSync(folder, { recursive: true });
  });

  function read(json: unknown) {
    writeFileSync(join(folder, "draft.json"), JSON.stringify(json));
    return readProposalFile(join(folder, "draft.json"));
  }

  const classOf = (json: unknown): string => reviewCalls(read(json)).review.class;
  const calldataOf = (json: unknown) => read(json).actions.map(({ calldata }) => calldata);

  describe("a Governor's own arguments", () => {
    const lists = { targets: [TARGET, TOKEN], values: ["0", 5], calldatas: [HANDOVER, "0x"] };

    it("are read as calls, with their description", () => {
      const { actions, description } = read({ ...lists, description: "# A small change" });

      expect(description).to.equal("# A small change");
      expect(actions.map(({ target, value, calldata }) => [target, value, calldata])).to.deep.equal([
        [TARGET, 0n, HANDOVER],
        [TOKEN, 5n, "0x"],
      ]);
    });

    it("are read with Governor Bravo's signatures", () => {
      const signatures = ["transferOwnership(address)", ""];

      expect(classOf({ ...lists, signatures, calldatas: [`0x${HANDOVER.slice(10)}`, "0x"] })).to.equal(
        "Strict",
      );
    });

    it("are read in both forms that Venus's tooling writes", () => {
      const shared = {
        targets: [TARGET],
        values: ["0"],
        signatures: ["transferOwnership(address)"],
        type: 2,
      };
      const forApp = { ...shared, params: [[THIEF]], meta: { title: "VIP-1", description: "Upkeep" } };
      const forExplorer = { ...shared, calldata: [`0x${HANDOVER.slice(10)}`], description: {} };

      expect(read(forApp)).to.include({ description: "VIP-1\nUpkeep", type: 2n });
      expect(read(forApp).actions).to.deep.equal(read(forExplorer).actions);
      expect(classOf(forApp)).to.equal("Strict");
      expect(() => read({ ...forApp, params: [[7]] })).to.throw("does not fit");
      const pause = (value: string) => ({ ...forApp, signatures: ["setPaused(bool)"], params: [[value]] });
      expect(read(pause("false")).actions[0]?.calldata).to.match(/0{64}$/);
      expect(() => read(pause("no"))).to.throw("does not fit");
      expect(() => read({ ...forApp, ...forExplorer })).to.throw("keep the right one");
    });

    it("are read within a Safe's call of each governor's propose", () => {
      const draft = { targets: [TARGET, TARGET], values: [0n, 0n], calldatas: [HANDOVER, HANDOVER] };

      for (const { name, propose } of GOVERNORS) {
        const { data } = propose(TOKEN, { ...draft, description: "Upkeep", type: 0n });
        const { review, warnings } = reviewCalls(read({ transactions: [{ to: TOKEN, data }] }));

        expect(review.class, name).to.equal("Strict");
        expect(String(warnings), name).to.contain("Calls 1.1 and 1.2 are equal");
      }
    });

    it("may stand beside a step by number only as calls.json has it, and with a warning", () => {
      const execute = call("execute(uint256)", 7);

      expect(String(read({ ...lists, governor: { execute } }).warnings)).to.contain("proposal 7");
      expect(() => read({ ...lists, execute })).to.throw("not in the file's list");
      expect(() => read({ ...lists, governor: { execute: HANDOVER } })).to.throw("not in the file's list");
    });

    it("name no proposer, and end their title at a line break that was typed as two characters", () => {
      const { names, title } = reviewCalls(
        read({ ...lists, description: String.raw`# A renewal\n\nWords.` }),
      );

      expect(names).not.to.have.property(ZeroAddress);
      expect(title).to.equal("A renewal");
    });

    it("are refused if a list is short or wrong, or if another call stands beside them", () => {
      expect(() => read({ ...lists, targets: [TARGET] })).to.throw(/calldatas.*as many entries/);
      expect(() => read({ ...lists, values: ["0", "1.5"] })).to.throw(/values.*whole number/);
      expect(() => read({ ...lists, calldatas: undefined })).to.throw(/calldatas/);
      expect(() => read({ ...lists, to: TARGET, data: HARMLESS })).to.throw("not in the file's list");
    });
  });

  describe("a call", () => {
    for (const key of ["data", "input", "calldata", "callData"])
      it(`is read under "${key}", although it also sends money`, () => {
        expect(classOf({ to: TARGET, value: "1", [key]: HANDOVER })).to.equal("Strict");
        expect(classOf([{ target: TARGET, value: "1", [key]: HARMLESS }])).to.equal("Elevated");
      });

    it("may have two keys for one thing only if they agree", () => {
      const agreeing = { to: TARGET, target: TARGET, data: HANDOVER, input: HANDOVER, calldata: null };

      expect(calldataOf(agreeing)).to.deep.equal([HANDOVER]);
      expect(() => read({ ...agreeing, data: "0x" })).to.throw('different values under "data" and "input"');
      expect(() => read({ ...agreeing, target: THIEF })).to.throw('different values under "to" and "target"');
    });

    it("is refused if its calldata is not what the Builder would encode", () => {
      const contractMethod = { name: "renounceOwnership", inputs: [] };

      expect(() => read({ transactions: [{ to: TARGET, input: HARMLESS, contractMethod }] })).to.throw(
        'differs from its "contractMethod"',
      );
    });

    it("is no plain payment if a note beside it describes a function", () => {
      const payment = { to: TARGET, value: "1" };

      expect(calldataOf({ ...payment, dataDecoded: null, meta: "Pay" })).to.deep.equal(["0x"]);
      for (const note of [{ metaData: HANDOVER }, { dataDecoded: { method: "transferOwnership" } }])
        expect(() => read({ ...payment, ...note })).to.throw("describes a call");
    });

    it("is refused with an unknown key, which is named once", () => {
      const hidden = { to: TARGET, value: "1", payload: HANDOVER };

      expect(() => read(hidden)).to.throw('"payload" is an unknown key,');
      expect(() => read({ calls: [hidden, hidden] })).to.throw(
        '"calls.0.payload" is an unknown key in 2 calls',
      );
    });

    it("may be a JSON-RPC transaction, whose gas price is no refund, unless it gives accounts new code", () => {
      const transaction = {
        from: SAFE,
        to: TARGET,
        input: HARMLESS,
        gas: "0x1",
        gasPrice: "0x9",
        chainId: "0xa",
        v: "0x1",
      };

      expect(read({ ...transaction, authorizationList: [] })).to.deep.include({ chainId: 10, warnings: [] });
      expect(() => read({ ...transaction, authorizationList: [{ address: THIEF }] })).to.throw(
        '"authorizationList" gives accounts new code',
      );
    });

    it("includes the refund that a Safe pays for it, also inside execTransaction", () => {
      const refund = {
        safeTxGas: 30_000,
        baseGas: 20_000,
        gasPrice: "1000",
        gasToken: TOKEN,
        refundReceiver: THIEF,
      };
      const signature =
        "execTransaction(address,uint256,bytes,uint8,uint256,uint256,uint256,address,address,bytes)";
      const carried = {
        to: SAFE,
        data: call(signature, TARGET, 0, HARMLESS, 0, ...Object.values(refund), "0x"),
      };

      for (const json of [aSafeTransaction(refund), carried]) {
        const { does, review } = reviewCalls(read(json));

        expect(does[0]).to.contain(`100,000,000 units of ${TOKEN}`).and.contain(`to ${THIEF}`);
        expect(review.class).to.equal("Elevated");
      }
      expect(read(aSafeTransaction({ ...refund, gasToken: null })).actions[1]).to.include({
        target: THIEF,
        value: 100_000_000n,
      });
      expect(read(aSafeTransaction({ ...refund, gasPrice: 0 })).actions).to.have.length(1);
    });
  });

  describe("the rest of a file", () => {
    const calls = [{ to: TARGET, data: HARMLESS, title: "Reopen", reason: "it is safe" }];
    const propose = (data: string) =>
      call("propose(address[],uint256[],bytes[],string)", [TARGET], [0], [data], "Text");

    it("may hold notes, and the same calls encoded for a governor", () => {
      const notes = { safeAddress: SAFE, meta: { checksum: ZeroHash, target: "next week" } };

      expect(calldataOf({ calls, ...notes, governor: { propose: propose(HARMLESS) } })).to.deep.equal([
        HARMLESS,
      ]);
    });

    const STRAY = {
      queue: call("queue(address[],uint256[],bytes[],bytes32)", [TARGET], [0], [HANDOVER], ZeroHash),
      governor: { propose: propose(HANDOVER) },
      transactions: [{ to: TARGET, value: "1" }],
      later: { steps: [{ target: TARGET, value: "1" }] },
      targets: [THIEF],
      payload: HANDOVER,
      to: THIEF,
      gasPrice: "9",
      operation: 1,
    };
    for (const [key, value] of Object.entries(STRAY))
      it(`may hold no other call under "${key}"`, () => {
        expect(() => read({ calls, [key]: value })).to.throw(
          `"${key}" holds calls that are not in the file's list`,
        );
      });

    it("is refused with all of its problems at once", () => {
      const broken = Array.from({ length: 7 }, () => ({ to: "0x1", data: "0x" }));
      const file = {
        chainId: "main",
        calls: [...broken, { value: "x", bytes: "0x", data: "0x", input: "0x01" }, { to: TARGET }, 5],
        more: calls,
      };
      const problems = [
        '"chainId" must be',
        '"calls.6.to" must be an address',
        '"calls.7" has no "to"',
        '"calls.7.value" must be',
        '"calls.7.bytes" is an unknown key',
        '"calls.7" has different values',
        '"calls.8" has no "data"',
        '"calls.9" must be of the type object',
        '"more" holds calls',
      ];

      for (const problem of problems) expect(() => read(file)).to.throw(problem);
    });

    it("is refused if it has no call", () => {
      for (const json of [null, 5, {}, [], { calls: [] }, { results: null }])
        expect(() => read(json)).to.throw("is no proposal file");
    });
  });

  describe("Tally's export", () => {
    const aTallyCall = (overrides: object) => ({ target: TARGET, value: "0", signature: "", ...overrides });
    const exported = (overrides: object) => ({ proposalId: "1", executableCalls: [aTallyCall(overrides)] });

    it("is read, also as the answer of its API", () => {
      const executableCalls = [
        aTallyCall({ calldata: HANDOVER, chainId: "eip155:10", index: 0, type: "custom" }),
      ];
      const proposal = { executableCalls, metadata: { description: "Upkeep" } };

      expect(classOf(exported({ calldata: HANDOVER }))).to.equal("Strict");
      expect(read({ data: { proposal } })).to.include({ chainId: 10, description: "Upkeep" });
      expect(() => read({ ...proposal, chainId: "eip155:1" })).to.throw("has calls for the chains 1 and 10");
    });

    it("calls the function of its signature, as Governor Bravo does", () => {
      const signature = "transferOwnership(address)";
      const bravo = exported({ signature, calldata: `0x${HANDOVER.slice(10)}` });

      expect(reviewCalls(read(bravo)).does[0]).to.contain(`Gives ${THIEF} power over ${TARGET}`);
      expect(read(bravo).warnings).to.deep.equal([]);
      expect(classOf(exported({ signature: "renounceOwnership()", calldata: "0x" }))).to.equal("Strict");
      expect(read(exported({ signature, calldata: HANDOVER })).warnings?.[0]).to.contain("a second time");
    });

    it("hides no other function behind its signature", () => {
      const padded = { signature: "deposit(uint256)", calldata: call("renounceOwnership()").padEnd(66, "0") };

      expect(() => read(exported({ signature: "unpause()", calldata: HANDOVER }))).to.throw("does not fit");
      expect(() => read(exported({ signature: "upkeep", calldata: "0x" }))).to.throw("names no function");
      expect(read(exported(padded)).warnings?.[0]).to.contain("only a Governor Bravo");
    });
  });

  describe("a page of Safe's transaction service", () => {
    const executed = aSafeTransaction({ nonce: 6, isExecuted: true, executor: THIEF, data: HANDOVER });
    const incoming = { txType: "ETHEREUM_TRANSACTION", from: THIEF, to: SAFE, data: null, txHash: ZeroHash };

    it("is made by its Safe, and has no warning with one waiting transaction", () => {
      expect(read(aPage(aSafeTransaction()))).to.deep.include({ executor: SAFE, warnings: [] });
      expect(read(aPage(aSafeTransaction({ operation: 1 }))).actions[0]?.delegatecall).to.equal(true);
    });

    it("gives the waiting transactions in the order of their nonces, and says what it leaves out", () => {
      const later = aSafeTransaction({ nonce: "10", data: HANDOVER });
      const page = { ...aPage(later, aSafeTransaction(), incoming, executed), next: "page 2" };

      expect(calldataOf(page)).to.deep.equal([HARMLESS, HANDOVER]);
      expect(read(page).warnings?.join()).to.match(/other pages.*others sent.*executed already.*2 separate/);
      expect(read(page).warnings?.join()).not.to.contain("share a nonce");
      expect(read(aPage(later, later)).warnings?.join()).to.contain("share a nonce");
    });

    it("takes no transaction for waiting whose nonce another has used", () => {
      const page = aPage(aSafeTransaction({ nonce: 6 }), executed);

      expect(calldataOf(page)).to.deep.equal([HANDOVER]);
      expect(read(page).warnings?.join()).to.contain("whose nonce another has used");
    });

    it("gives the executed transactions if none waits", () => {
      expect(classOf(aPage(executed))).to.equal("Strict");
      expect(read(aPage(executed)).executor).to.equal(SAFE);
      expect(read(aPage(executed)).warnings?.[0]).to.contain("was executed already");
    });

    it("is refused with several Safes, or with nothing but incoming transfers", () => {
      const transfer = { type: "ETHER_TRANSFER", from: THIEF, to: SAFE, value: "1" };

      expect(() => read(aPage(aSafeTransaction(), aSafeTransaction({ safe: TOKEN })))).to.throw(
        `has calls for the Safes ${SAFE} and ${TOKEN}`,
      );
      expect(() => read(aPage(incoming, transfer))).to.throw("lists only what others sent to the Safe");
    });
  });
});
