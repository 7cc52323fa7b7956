import { AbiCoder, Interface, ZeroAddress, dataLength, solidityPacked } from "ethers";
import type { FunctionFragment, ParamType } from "ethers";
import { isCarrier, knownFunctions } from "../../committee/proposals/decode/functions.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { actor, call } from "./mechanics/world.ts";

/** Returns calldata that carries a call. An upgrade takes the target for its new code. */
export type Wrapper = (target: Hex, data: Hex) => Hex;

/** The proxy that a proxy's admin upgrades. */
export const PROXY = actor("proxy");

/** Puts the call into the arguments that the decoder's table names for it, and leaves all other arguments empty. */
function wrapIn(fragment: FunctionFragment, delegates: boolean): Wrapper {
  return (target, data) => {
    const length = dataLength(data);
    const named: Readonly<Record<string, unknown>> = {
      target,
      to: target,
      on: PROXY,
      data,
      delegated: data,
      then: data,
      packed: solidityPacked(
        ["uint8", "address", "uint256", "uint256", "bytes"],
        [Number(delegates), target, 0, length, data],
      ),
      script: solidityPacked(["uint32", "address", "uint32", "bytes"], [1, target, length, data]),
    };

    const fill = (type: ParamType, name = type.name): unknown => {
      if (type.isArray()) return [fill(type.arrayChildren, name)];
      if (type.isTuple()) return type.components.map((part) => fill(part));
      if (name === "delegates") return type.type === "bool" ? delegates : Number(delegates);

      return named[name] ?? emptyValueOf(type);
    };

    const args = fragment.inputs.map((type) => fill(type));
    return new Interface([fragment]).encodeFunctionData(fragment, args) as Hex;
  };
}

function emptyValueOf({ type }: ParamType): unknown {
  if (type.startsWith("bytes")) return `0x${"00".repeat(Number(type.slice("bytes".length)))}`;

  return { address: ZeroAddress, string: "", bool: false }[type] ?? 0;
}

/** Every function of the decoder's table that carries a call, and once more where it can make that call a delegatecall. */
function listFunctions(): [string, Wrapper][] {
  return [...knownFunctions().values()].flatMap(({ fragment, kind }): [string, Wrapper][] => {
    const full = fragment.format("full");
    if (!isCarrier(kind) && !/\bthen\b/.test(full)) return [];

    const plain: [string, Wrapper] = [fragment.format(), wrapIn(fragment, false)];
    const delegating: [string, Wrapper] = [`${fragment.format()}, delegating`, wrapIn(fragment, true)];

    return /\b(delegates|packed)\b/.test(full) ? [plain, delegating] : [plain];
  });
}

const coder = AbiCoder.defaultAbiCoder();
const LISTS = ["address[]", "uint256[]", "string[]", "bytes[]"];

/** The receiver of a message on the other chain. */
export const RECEIVER = actor("receiver");

const sendMessage = (message: string): Hex =>
  call("sendMessage(address,bytes,uint32)", [RECEIVER, message, 1]);

/** Messages to another chain that have a format of their own, in place of a selector. */
const MESSAGES: Readonly<Record<string, Wrapper>> = {
  "Compound's message": (target, data) => sendMessage(coder.encode(LISTS, [[target], [0], [""], [data]])),
  "Venus's message": (target, data) =>
    sendMessage(coder.encode([...LISTS, "uint8"], [[target], [0], [""], [data], 0])),
  "Aave's message, delegating": (target, data) =>
    sendMessage(coder.encode([...LISTS, "bool[]"], [[target], [0], [""], [data], [true]])),
  "Uniswap's message": (target, data) =>
    sendMessage(coder.encode(["address[]", "bytes[]", "uint256[]"], [[target], [data], [0]])),
  "Arbitrum's ticket": (target, data) => {
    const types = ["address", "address", "uint256", "uint256", "uint256", "bytes"];
    const ticket = coder.encode(types, [ZeroAddress, target, 0, 0, 0, data]);
    const ticketAddress = "0xa723c008e76e379c55599d2e4d93879beafda79c";

    return sendMessage(call("execute(address,uint256,bytes)", [ticketAddress, 0, ticket]));
  },
};

/** Every way to carry a call that the decoder knows, by name. A new row of the decoder's table appears here by itself. */
export const WRAPPERS: ReadonlyMap<string, Wrapper> = new Map([
  ...listFunctions(),
  ...Object.entries(MESSAGES),
]);
