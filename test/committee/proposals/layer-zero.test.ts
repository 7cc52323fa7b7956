import { expect } from "chai";
import { AbiCoder, ZeroHash, concat, toBeHex, zeroPadValue } from "ethers";
import type { ProposalJson } from "../../../committee/proposals/snapshot.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { aCall, judge } from "./aJudgedCall.ts";
import { call } from "./aProposal.ts";

const TARGET: Hex = `0x${"c1".repeat(20)}`;
const TOKEN: Hex = `0x${"c2".repeat(20)}`;
const LIBRARY: Hex = `0x${"c3".repeat(20)}`;
const OTHER: Hex = `0x${"c4".repeat(20)}`;
const BASE = 30_184;

const coder = AbiCoder.defaultAbiCoder();
const encodeVerifiers = (...fields: unknown[]): string =>
  coder.encode(["(uint64,uint8,uint8,uint8,address[],address[])"], [fields]);
const EXECUTOR = [BASE, 1, coder.encode(["(uint32,address)"], [[10_000, OTHER]])];

const setPeer = (peer: string, eid = BASE): Hex =>
  call("setPeer(uint32,bytes32)", eid, zeroPadValue(peer, 32));
const setConfig = (...configs: unknown[]): Hex =>
  call("setConfig(address,address,(uint32,uint32,bytes)[])", TOKEN, LIBRARY, configs);
const setOptions = (options: string): Hex =>
  call("setEnforcedOptions((uint32,uint16,bytes)[])", [[BASE, 1, options]]);

/** Judges a call that the DAO has made twice before. */
function judgeRepeated(calldata: Hex, known: Partial<ProposalJson> = {}) {
  const action = aCall(TARGET, calldata);

  return judge(action, [action, action], known);
}

const CASES: readonly (readonly [calldata: Hex, riskClass: string, words: string])[] = [
  [
    setPeer(OTHER),
    "Strict",
    `${TARGET} accept messages from Base by the account ${OTHER} there, which can then mint`,
  ],
  [
    setPeer(`0x${"ab".repeat(32)}`, 30_999),
    "Strict",
    `chain 30999 by the account 0x${"ab".repeat(32)} there`,
  ],
  [setPeer(ZeroHash), "Elevated", "from Base by nobody"],
  [
    call("setTrustedRemote(uint16,bytes)", 101, concat([OTHER, TARGET])),
    "Strict",
    `Ethereum by the account ${OTHER} there`,
  ],
  [call("setTrustedRemote(uint16,bytes)", 101, "0x"), "Elevated", "from Ethereum by nobody"],
  [
    call("setTrustedRemoteAddress(uint16,bytes)", 110, OTHER),
    "Strict",
    `Arbitrum by the account ${OTHER} there`,
  ],
  [call("setDelegate(address)", OTHER), "Strict", `gives ${OTHER} power over ${TARGET}, as its delegate`],
  [
    setConfig([BASE, 2, encodeVerifiers(15, 1, 0, 0, [OTHER], [])]),
    "Strict",
    `needs all of the verifiers [${OTHER}] and LayerZero's default optional verifiers after 15 confirmations`,
  ],
  [
    setConfig(EXECUTOR, [BASE, 2, encodeVerifiers(2n ** 64n - 1n, 255, 2, 1, [], [LIBRARY, OTHER])]),
    "Strict",
    `needs no required verifier and 1 of the verifiers [${LIBRARY}, ${OTHER}] after 0 confirmations`,
  ],
  [
    setConfig(EXECUTOR),
    "Elevated",
    `${TOKEN} in the library ${LIBRARY}: for Base, ${OTHER} delivers messages of up to 10,000`,
  ],
  [setConfig([BASE, 1, encodeVerifiers(1, 1, 0, 0, [OTHER], [])]), "Strict", "type 1 that could not be read"],
  [setConfig([BASE, 2, EXECUTOR[2]]), "Strict", "type 2 that could not be read"],
  [
    call("setConfig(uint16,uint16,uint256,bytes)", 2, 101, 6, zeroPadValue(OTHER, 32)),
    "Strict",
    OTHER.slice(2),
  ],
  [
    call("setReceiveLibrary(address,uint32,address,uint256)", TOKEN, BASE, LIBRARY, 0),
    "Strict",
    `lets the library ${LIBRARY} verify the messages that ${TOKEN} gets from Base`,
  ],
  [
    call("setReceiveLibraryTimeout(address,uint32,address,uint256)", TOKEN, BASE, LIBRARY, 9),
    "Strict",
    "until block 9",
  ],
  [
    call("setSendLibrary(address,uint32,address)", TOKEN, BASE, LIBRARY),
    "Elevated",
    `through the library ${LIBRARY}`,
  ],
  [setOptions(concat(["0x000301001101", toBeHex(170_000, 16)])), "Elevated", "for Base, 170,000 gas"],
  [setOptions(concat(["0x000301001101", toBeHex(1, 16), "0x01"])), "Elevated", "the unread options 0x0003"],
  [
    call("setInboundRateLimits((uint32,uint256,uint256)[])", [[BASE, 2_000, 14_400]]),
    "Elevated",
    "for Base, 2,000 units in 14,400 seconds",
  ],
  [
    call("setRateLimits((uint32,uint192,uint64)[])", [[BASE, 1_000, 3_600]]),
    "Elevated",
    "for Base, 1,000 units in 3,600 seconds",
  ],
];

describe("A configuration call of LayerZero", () => {
  for (const [calldata, riskClass, words] of CASES)
    it(`is ${riskClass}: ${words.replaceAll(/(0x)?[0-9a-f]{40,}/g, "…")}`, () => {
      expect(judgeRepeated(calldata).words).to.contain(words);
      expect(judgeRepeated(calldata).riskClass).to.equal(riskClass);
    });

  it("does not take a peer on another chain for the DAO's own account of the same address", () => {
    const accounts = { governor: OTHER, executor: OTHER, treasury: [] };

    expect(judgeRepeated(setPeer(OTHER), { accounts }).riskClass).to.equal("Strict");
  });
});
