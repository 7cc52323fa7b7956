import { ParamType, ZeroAddress } from "ethers";
import type { Hex } from "../../lib/hex.ts";
import type { ProposalAction } from "../snapshot.ts";
import { decodeArguments, fieldsOf, listOf } from "./arguments.ts";
import type { AbiValue, Fields } from "./arguments.ts";
import { isCarrier, knownFunctions } from "./functions.ts";
import type { KnownFunction } from "./functions.ts";
import { refundsOf } from "./refund.ts";
import type { RefundTerms } from "./refund.ts";

export interface CarriedCall extends ProposalAction {
  /** The contract that makes a delegatecall, where that is not the carrier itself. */
  readonly storage?: Hex;
}

/** Calls to known functions among the arguments of an unknown one: to the address beside them, or to the target itself. */
export function suspected(args: readonly AbiValue[], target: Hex): readonly ProposalAction[] {
  const beside = args.find((arg): arg is Hex => typeof arg === "string" && /^0x[0-9a-f]{40}$/.test(arg));
  const to = beside ?? target;
  return args.flatMap((arg): readonly ProposalAction[] => {
    if (Array.isArray(arg)) return suspected(arg as readonly AbiValue[], to);
    if (typeof arg !== "string" || !/^0x[0-9a-f]{8,}$/.test(arg)) return [];
    const known = knownFunctions().get(arg.slice(0, 10));
    if (known === undefined || decodeArguments(known.fragment.inputs, `0x${arg.slice(10)}`) === null)
      return [];
    return [rawCall(to, arg as Hex)];
  });
}

const rawCall = (target: Hex, calldata: Hex, given: Partial<ProposalAction> = {}): ProposalAction => ({
  target,
  calldata,
  value: 0n,
  signature: null,
  encoding: "selector",
  delegatecall: false,
  ...given,
});

/** One call, or those of lists side by side, as long as the longest: a list that is cut short hides no call. */
function callsIn(fields: Fields, self: Hex): readonly ProposalAction[] {
  const datas = listOf(fields["data"] ?? fields["delegated"]) as readonly Hex[];
  const targets =
    fields["target"] === undefined ? datas.map(() => self) : (listOf(fields["target"]) as Hex[]);
  const values = listOf(fields["value"]) as readonly bigint[];
  const signatures = listOf(fields["signature"]) as readonly string[];
  const delegates = listOf(fields["delegates"]);
  return Array.from({ length: Math.max(targets.length, datas.length) }, (_, i) => {
    const signature = signatures[i] ?? "";
    return rawCall(targets[i] ?? targets.at(-1) ?? (ZeroAddress as Hex), datas[i] ?? "0x", {
      value: values[i] ?? 0n,
      delegatecall: "delegated" in fields || Boolean(delegates[i]),
      ...(signature === "" ? {} : { signature, encoding: "arguments" }),
    });
  });
}

/** Gnosis MultiSend: operation (1 byte), target (20), value (32), length (32), data, one after the other; null where it breaks off. */
export function multiSend(packed: Hex): readonly ProposalAction[] | null {
  const calls: ProposalAction[] = [];
  for (let at = 2; at < packed.length;) {
    const head = packed.slice(at, at + 170);
    const length = head.length === 170 ? Number(BigInt(`0x${head.slice(106)}`)) * 2 : NaN;
    if (!(at + 170 + length <= packed.length)) return null;
    calls.push(
      rawCall(`0x${head.slice(2, 42)}`, `0x${packed.slice(at + 170, at + 170 + length)}`, {
        value: BigInt(`0x${head.slice(42, 106)}`),
        delegatecall: head.slice(0, 2) !== "00",
      }),
    );
    at += 170 + length;
  }
  return calls;
}

/** Aragon's EVMScript of calls: spec id 1 (4 bytes), then target (20), length (4), data; null where it breaks off. */
function evmScript(script: Hex): readonly ProposalAction[] | null {
  if (!script.startsWith("0x00000001")) return null;
  const calls: ProposalAction[] = [];
  for (let at = 10; at < script.length;) {
    const length = Number.parseInt(script.slice(at + 40, at + 48), 16) * 2;
    if (!(at + 48 + length <= script.length)) return null;
    calls.push(rawCall(`0x${script.slice(at, at + 40)}`, `0x${script.slice(at + 48, at + 48 + length)}`));
    at += 48 + length;
  }
  return calls;
}

/** Messages without a selector, as the receivers of Compound, Venus, Aave and Uniswap on other chains take them. */
const BATCHES = [
  ["address[] target", "uint256[] value", "string[] signature", "bytes[] data"],
  ["address[] target", "uint256[] value", "string[] signature", "bytes[] data", "uint8 proposalType"],
  ["address[] target", "uint256[] value", "string[] signature", "bytes[] data", "bool[] delegates"],
  ["address[] target", "bytes[] data", "uint256[] value"],
].map((types) => types.map((type) => ParamType.from(type)));

/** The calls of a message that is such a batch; any other message is a call itself. */
function unpacked(message: ProposalAction): readonly CarriedCall[] {
  for (const types of BATCHES) {
    const args = decodeArguments(types, message.calldata ?? "0x");
    if (args !== null)
      return callsIn(fieldsOf(types, args), message.target).map((call) =>
        call.delegatecall ? { ...call, storage: message.target } : call,
      );
  }
  return [message];
}

/** Arbitrum's timelock on Ethereum takes a call to this address for a message to one of the DAO's chains. */
const RETRYABLE_TICKET: Hex = "0xa723c008e76e379c55599d2e4d93879beafda79c";
const TICKET = ["address", "address", "uint256", "uint256", "uint256", "bytes"];

/** The call in such a ticket; any other call as it is. */
function withoutTicket(call: ProposalAction): ProposalAction {
  const ticket = call.target === RETRYABLE_TICKET ? decodeArguments(TICKET, call.calldata ?? "0x") : null;
  return ticket === null ? call : rawCall(ticket[1] as Hex, ticket[5] as Hex, { value: ticket[2] as bigint });
}

/** What a proxy delegates to its new code right after an upgrade. A proxy's admin names the proxy as `on`. */
function initializerIn({ to, then, on }: Fields): CarriedCall {
  const call = rawCall(to as Hex, then as Hex, { delegatecall: true });

  return on === undefined ? call : { ...call, storage: on as Hex };
}

/** The calls that a known function carries; null where they cannot be taken apart. */
export function carriedBy(
  { fragment: { inputs }, kind }: KnownFunction,
  args: readonly AbiValue[],
  self: Hex,
  isRemote: boolean,
): readonly CarriedCall[] | null {
  const fields = fieldsOf(inputs, args);
  const { packed, script, then, calls } = fields;
  if (packed !== undefined) return multiSend(packed as Hex);
  if (script !== undefined) return evmScript(script as Hex);
  if (then !== undefined) return then === "0x" ? [] : [initializerIn(fields)];
  if ("refundReceiver" in fields)
    return [...callsIn(fields, self), ...refundsOf(fields as Fields & RefundTerms)];
  if (kind === "bridge") return callsIn(fields, self).flatMap(unpacked);
  if (calls === undefined)
    return isCarrier(kind)
      ? callsIn(fields, self).map((call) => (isRemote ? withoutTicket(call) : call))
      : [];
  const parts = inputs.find(({ name }) => name === "calls")?.arrayChildren?.components ?? [];
  return listOf(calls).flatMap((call) => callsIn(fieldsOf(parts, listOf(call)), self));
}
