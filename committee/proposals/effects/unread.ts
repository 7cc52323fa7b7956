import { MaxUint256 } from "ethers";
import type { Hex } from "../../lib/hex.ts";
import { hasNoCode } from "../decode/calls.ts";
import type { DecodedCall, Problem } from "../decode/calls.ts";
import { callByName } from "../decode/show.ts";
import type { ProposalSnapshot } from "../snapshot.ts";
import type { Weighed } from "./called.ts";
import { NOTABLE, SERIOUS } from "./parameters.ts";
import { isOwn } from "./purses.ts";

/**
 * How sure a problem is to be deliberate. Code may be put at an empty address before the execution. An unknown function is
 * ordinary, so it makes a proposal Elevated, and does not add to other moderate findings.
 */
const HIDING: Readonly<Record<Problem["code"], number>> = {
  mismatch: 1,
  collision: 1,
  malformed: 0.8,
  "too-deep": 0.8,
  "no-code": 0.5,
  "unknown-function": SERIOUS,
  trailing: NOTABLE,
};

/** What is wrong with a call, or that nothing but its name or its selector is known. */
export function unreadIn(
  call: DecodedCall,
  guessed: ReadonlySet<unknown>,
  snapshot: ProposalSnapshot,
): Weighed[] {
  const base = { kind: "unread", call, target: call.storage ?? call.target, to: null } as const;
  const faults = call.problems
    .filter(({ code }) => code !== "unknown-function")
    .map(({ code, sentence }) => ({
      ...base,
      severity: HIDING[code],
      sentence: `c${sentence.slice(1, -1)}`,
    }));
  if (handsBytesToNewCode(call)) {
    const sentence = `call ${call.path} hands the new code bytes that were not read`;
    return [...faults, { ...base, sentence, severity: SERIOUS }];
  }
  if (!isUnknown(call) || guessed.has(call)) return faults;

  const risk = mayPlantCode(call, snapshot)
    ? ", and nothing shows that this gives no pool unknown code or an unknown price source"
    : "";
  const sentence = `${callByName(call, snapshot.published)}${call.isRemote ? ", on another chain" : risk}`;
  return [...faults, { ...base, sentence, severity: weighUnknown(call, snapshot) }];
}

/** Whether an upgrade has bytes that are no decoded call, such as those for Compound's `_becomeImplementation`. */
function handsBytesToNewCode({ known, args, inner }: DecodedCall): boolean {
  if (known?.kind !== "code" || args === null || inner.length > 0) return false;

  return known.fragment.inputs.some(({ type }, i) => type === "bytes" && args[i] !== "0x");
}

/** Whether a call runs a function whose meaning is not known. */
export const isUnknown = (call: DecodedCall): boolean =>
  call.known === null && call.selector !== null && !hasNoCode(call);

/** A smaller number is no address, because nobody can search for one that begins with ten zero bytes. */
const LEAST_ADDRESS = 2n ** 80n;

/** Whether each word of the arguments is a small number, the largest one, or one of these addresses. */
const namesOnly = (body: Hex | null, isKnown: (address: Hex) => boolean): boolean =>
  (body?.slice(2).match(/.{1,64}/g) ?? []).every((word) => {
    if (word.length < 64) return false;

    const value = BigInt(`0x${word}`);
    return (
      value < LEAST_ADDRESS || value === MaxUint256 || (value < 2n ** 160n && isKnown(`0x${word.slice(-40)}`))
    );
  });

/**
 * Forks have many setters of code and of sources, and what they set shows in no reading until its owner chooses. No list has all
 * that a pool runs or reads. So beside a watched pool, an unknown function counts as such a setter on any contract, unless it
 * provably names no stranger. On a pool's oracle or price source it always does.
 */
function mayPlantCode({ target, body, isRemote }: DecodedCall, snapshot: ProposalSnapshot): boolean {
  const { pools = [] } = isRemote ? {} : (snapshot.simulation ?? {});
  const watched = pools.filter(({ isWatched }) => isWatched);

  // Anybody's contract can pass for a pool, so one that is not watched vouches only for calls to itself.
  return pools.some((pool) => {
    const { isWatched, parts, markets = [], oracles = [] } = pool;
    const known = [pool, ...watched].flatMap((one) => [...one.parts, ...one.tokens, ...(one.oracles ?? [])]);
    const isKnown = (one: Hex): boolean => known.includes(one) || isOwn(one, snapshot);
    const mayReach = isWatched || parts.includes(target) || markets.includes(target);

    return oracles.includes(target) || (mayReach && !namesOnly(body, isKnown));
  });
}

/** A name from the proposer makes a call no better, unless operators vouch for the contract and the call carries no bytes. */
export function weighUnknown(call: DecodedCall, snapshot: ProposalSnapshot): number {
  const { signature, body, isRemote, target } = call;
  if (mayPlantCode(call, snapshot)) return 1;
  if (signature !== null && body === null) return 0;

  const isVouchedFor = signature !== null && !isRemote && snapshot.contracts[target]?.verified === true;
  return isVouchedFor && !/[(,]bytes[,)[]/.test(signature) ? 0 : HIDING["unknown-function"];
}
