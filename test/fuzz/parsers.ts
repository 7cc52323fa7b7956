// Each parser of strangers' input, with what must hold for any input. A case returns whether its input was accepted.
import assert from "node:assert/strict";
import { AbiCoder, EventFragment, FunctionFragment, ParamType, ZeroHash } from "ethers";
import { readResult } from "../../committee/chain/answers.ts";
import { decodeResults } from "../../committee/chain/views.ts";
import { readSubmissions } from "../../committee/consensus/accepted.ts";
import { decodeMessage } from "../../committee/consensus/network/messages.ts";
import { evidenceIn, reasonIn } from "../../committee/jobs/tripwires/evidence.ts";
import { createDecoder } from "../../committee/lib/abi-decoder.ts";
import { DEEPEST_TYPE, MOST_VALUES, isWithinAbiLimits } from "../../committee/lib/abi-limits.ts";
import { abiEncode } from "../../committee/lib/abi-words.ts";
import { oracleAbi } from "../../committee/lib/abi.ts";
import { BreakwaterError } from "../../committee/lib/errors.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { parseForm } from "../../committee/page/propose/form.ts";
import { decodeVote } from "../../committee/page/vote.ts";
import { viewSymbol } from "../../committee/pool/symbols.ts";
import { readEvent } from "../../committee/proposals/chain/governor-events.ts";
import { GOVERNORS } from "../../committee/proposals/chain/governors/table.ts";
import { titleOf } from "../../committee/lib/description.ts";
import { decodeArguments } from "../../committee/proposals/decode/arguments.ts";
import { fragmentOf } from "../../committee/proposals/decode/calls.ts";
import { isCarrier, knownFunctions } from "../../committee/proposals/decode/functions.ts";
import { classOf, reasonOf, scoreProposal } from "../../committee/proposals/score.ts";
import { constantsIn } from "../../committee/proposals/simulation/code.ts";
import { VAULT, aProposal } from "../committee/proposals/aProposal.ts";
import type { Draws } from "./draws.ts";

type Case = (draws: Draws) => boolean | Promise<boolean>;

/** The most calldata that a node reads of one proposal. */
const PAYLOAD_WORDS = 16_000;
const WORD = ZeroHash as Hex;
const coder = AbiCoder.defaultAbiCoder();

/** False where the parser refuses with one of our own errors. Any other error is a fault. */
function isAccepted(parse: () => unknown): boolean {
  try {
    parse();
    return true;
  } catch (error) {
    if (error instanceof BreakwaterError) return false;
    throw error;
  }
}

const listParts = (type: ParamType): readonly ParamType[] =>
  type.components ?? [type.arrayChildren ?? []].flat();
const measureDepth = (types: readonly ParamType[]): number =>
  Math.max(0, ...types.map((type) => 1 + measureDepth(listParts(type))));
const countValues = (types: readonly ParamType[]): number =>
  types.reduce(
    (sum, type) => sum + Math.max(1, type.arrayLength ?? 1) * Math.max(1, countValues(listParts(type))),
    0,
  );

const signatures: Case = (draws) => {
  const inputs = fragmentOf(draws.signature(true))?.inputs;
  if (inputs === undefined) return false;

  assert.ok(measureDepth(inputs) <= DEEPEST_TYPE && countValues(inputs) <= MOST_VALUES);
  decodeArguments(inputs, draws.aliased(PAYLOAD_WORDS), true);
  return true;
};

/** Data counts as the arguments exactly if ethers reads it, and writes it again, without a difference. */
const argumentsAsInEthers: Case = (draws) => {
  const { inputs } = FunctionFragment.from(draws.signature(false));
  const encoded = draws.encode(inputs);
  const data = draws.oneIn(2) ? encoded : draws.spoil(encoded);

  let isExact = false;
  try {
    isExact = coder.encode(inputs, coder.decode(inputs, data)) === data;
  } catch {
    // It holds no such arguments.
  }

  assert.equal(decodeArguments(inputs, data) !== null, isExact);
  if (isExact)
    assert.equal(
      abiEncode(
        inputs.map((input) => input.format()),
        createDecoder(inputs)(data),
      ),
      data,
    );
  return isExact;
};

function drawCalldata(draws: Draws, levels: number): Hex {
  const known = [...knownFunctions().values()];
  const { fragment } = draws.pick(levels > 0 ? known.filter(({ kind }) => isCarrier(kind)) : known);
  let carried = 0;

  const args = draws.encode(fragment.inputs, {
    bytes: () =>
      levels > 0 && carried++ < 2 ? drawCalldata(draws, levels - 1) : draws.bytes(draws.size(200)),
    string: () => (draws.oneIn(2) ? "" : draws.signature(true).slice(0, 5_000)),
  });
  const odd = draws.oneIn(4) ? draws.aliased(PAYLOAD_WORDS / 16) : draws.spoil(args);
  return `${fragment.selector}${(draws.oneIn(5) ? odd : args).slice(2)}` as Hex;
}

const proposals: Case = (draws) => {
  const signature = draws.oneIn(3) ? draws.signature(true) : null;
  const actions = [
    ...draws.list(draws.size(3), () => ({ target: VAULT, calldata: drawCalldata(draws, draws.below(4)) })),
    ...(signature === null
      ? []
      : [
          {
            target: VAULT,
            signature,
            encoding: "arguments" as const,
            calldata: draws.aliased(PAYLOAD_WORDS),
          },
        ]),
  ];
  const description = draws.text(250_000);

  const snapshot = aProposal({ actions, description, title: titleOf(description) });
  const { vote } = decodeVote(snapshot, VAULT, WORD);

  if (signature !== null && !isWithinAbiLimits(signature))
    assert.notEqual(classOf(scoreProposal(snapshot).scoreBps), "Low");
  return vote.calls.every(({ problems }) => problems.length === 0);
};

const FILES = [
  (draws: Draws) => [{ to: VAULT, data: drawCalldata(draws, 1), value: "1" }],
  (draws: Draws) => [{ to: VAULT, signature: draws.signature(true), data: "0x" }],
  (draws: Draws) => ({
    targets: [VAULT],
    values: [0],
    signatures: [draws.signature(true)],
    params: [[1, [2]]],
  }),
  (draws: Draws) => {
    const components = [{ name: "b", type: draws.type(true) }];
    const type = draws.pick([draws.type(true), draws.type(true).replace(/^\w+/, "tuple")]);
    const contractMethod = { name: "f", inputs: [{ name: "a", type, components }] };
    const contractInputsValues = { a: draws.pick(["1", "[[1],[2]]", draws.text(30_000)]) };

    return { transactions: [{ to: VAULT, value: "0", data: null, contractMethod, contractInputsValues }] };
  },
];

const drafts: Case = (draws) => {
  const file = draws.pick(FILES)(draws);
  const calls = draws.pick([
    JSON.stringify(file),
    JSON.stringify(draws.spoilJson(file)),
    draws.text(60_000),
    "",
  ]);
  const line = draws.pick([
    "WETH's LTV to 81 % if its score is below 30 %",
    `pay 1 USDC to ${draws.text(500)}`,
  ]);
  const form = { governor: VAULT, title: "A draft", text: draws.text(2_000), lines: [line], calls };

  return isAccepted(() => parseForm(draws.oneIn(4) ? draws.spoilJson(form) : form));
};

const EVENTS = GOVERNORS.flatMap(({ events }) => events).map(([signature]) => EventFragment.from(signature));

const governorLogs: Case = (draws) => {
  const { topicHash, inputs } = draws.pick(EVENTS);
  const encoded = draws.encode(inputs, { string: () => draws.text(30_000).toWellFormed() });
  const data = draws.pick([encoded, draws.spoil(encoded), draws.aliased(PAYLOAD_WORDS)]);
  const topics = [topicHash, ...draws.list(draws.oneIn(3) ? draws.below(4) : 0, () => draws.bytes(32))];

  const log = { topics, data, blockNumber: "0x1", logIndex: "0x0", blockHash: WORD, transactionHash: WORD };
  return readEvent(log).unknown === undefined;
};

const RESULTS = [ParamType.from("(bool,bytes)[]")];
const TEXT = [ParamType.from("string")];

const contractAnswers: Case = (draws) => {
  const text = draws.encode(TEXT, { string: () => draws.text(2_000).toWellFormed() });
  const answer = draws.pick([
    text,
    draws.spoil(text),
    draws.bytes(draws.size(2_000_000)),
    draws.aliased(100_000),
  ]);

  assert.ok((viewSymbol(VAULT).decode(answer) ?? "").length <= 32);
  assert.ok(reasonOf(`0x08c379a0${answer.slice(2, 20_000)}`).length < 120);
  constantsIn(answer.slice(0, 100_000) as Hex);

  const batch = draws.spoil(draws.encode(RESULTS));
  return isAccepted(() => decodeResults(batch, draws.below(3), { multicall: VAULT, blockHash: WORD }));
};

const endpointReplies: Case = (draws) => {
  const message = draws.text(100_000);
  const reply = draws.pick([{ result: "0x" }, { error: { code: 3, message, data: { data: "0x00" } } }]);
  const text = draws.pick([JSON.stringify(reply), JSON.stringify(draws.spoilJson(reply)), message]);

  const asked = { host: "node", method: draws.pick(["eth_call", "eth_getLogs"]) };
  return isAccepted(() =>
    readResult(asked, { status: draws.pick([200, 429, 503]), retryAfterMs: null, text }),
  );
};

/** Anybody may send a report or an order, within any other bytes. */
const transactions: Case = async (draws) => {
  const { selector, inputs } = oracleAbi.getFunction("submit")!;
  const report = draws.encode(inputs);
  const parts = [report, draws.spoil(report), draws.aliased(400), "0x"].map(
    (args) => selector.slice(2) + args.slice(2),
  );
  const reason = Buffer.from(`{"tripwire"${draws.text(10_000)}`).toString("hex");
  const input = `0x${"".padEnd(2 * draws.size(128_000), draws.pick(parts))}${reason}`;

  assert.equal(evidenceIn(reasonIn(input)), null);
  const rpc = { send: (): Promise<unknown> => Promise.resolve({ input }) };
  return (await readSubmissions(rpc, WORD, new AbortController().signal)).length > 0;
};

const peersFrames: Case = (draws) => {
  const message = { type: "commit", round: "7", commitment: WORD };
  const payload = draws.pick([
    JSON.stringify(message),
    JSON.stringify(draws.spoilJson(message)),
    draws.text(65_000),
  ]);
  const frame = Buffer.from(payload).subarray(draws.oneIn(4) ? draws.size(70_000) : 0);

  return decodeMessage(frame.toString()) !== null;
};

export const PARSERS: Readonly<Record<string, Case>> = {
  signatures,
  arguments: argumentsAsInEthers,
  proposals,
  drafts,
  "governor-logs": governorLogs,
  "contract-answers": contractAnswers,
  "endpoint-replies": endpointReplies,
  transactions,
  "peers-frames": peersFrames,
};
