import { decodeRlp, ZeroHash } from "ethers";
import type { Endpoint } from "../../committee/chain/endpoint.ts";
import { ChainError } from "../../committee/chain/errors.ts";
import { quantity } from "../../committee/chain/rpc.ts";
import { guardianAbi } from "../../committee/lib/abi.ts";
import { keccakOf } from "../../committee/lib/abi-words.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import type { Chain } from "./chain.ts";
import { execute, isTransaction, revertData } from "./contracts.ts";
import type { Call } from "./contracts.ts";
import { AT, CHAIN_ID, DEPLOYER, WATCHED } from "./state.ts";
import type { Block } from "./state.ts";
import { read } from "./views.ts";
import type { World } from "./world.ts";

type Tag = string | { readonly blockHash: Hex };
const GWEI = quantity(10 ** 9);

const refusal = (why: string) => new ChainError("RPC_REFUSED", `The endpoint refuses: ${why}`);
const revert = (data: Hex) => new ChainError("CALL_REVERTED", "The call reverts.", { data });

function blockAt(chain: Chain, tag: Tag): Block | undefined {
  if (typeof tag !== "string") return chain.byHash.get(tag.blockHash);
  return tag.startsWith("0x") ? chain.blocks[Number(tag)] : chain.head;
}

interface LogFilter {
  readonly address?: Hex;
  readonly topics?: readonly unknown[];
  readonly fromBlock: Hex;
  readonly toBlock: Hex;
}

/** The guardian's raises are the only events that nodes need. */
function listRaises(chain: Chain, { address, topics = [], fromBlock, toBlock }: LogFilter): object[] {
  if (address !== AT.guardian) return [];

  const logs = chain.blocks.slice(Number(fromBlock), Number(toBlock) + 1).flatMap((block) => {
    const { number, hash, state, parent } = block;
    const before = (parent ?? block).state.ladder;
    if (state.ladder.nonce === before.nonce) return [];

    const args = [WATCHED, before.nonce, before.rung, state.ladder.rung, 0, ZeroHash, DEPLOYER];
    const place = { blockNumber: quantity(number), blockHash: hash, transactionHash: hash, logIndex: "0x0" };
    return { address, ...place, ...guardianAbi.encodeEventLog("EmergencyRaised", args) };
  });

  return logs.filter((log) => [topics[0]].flat().includes(log.topics[0]));
}

function call(chain: Chain, asked: Call, tag: Tag): Hex {
  if (isTransaction(asked.data)) {
    const result = execute(asked, chain.pending);
    if (typeof result === "string") throw revert(revertData(result));
    return "0x";
  }
  const block = blockAt(chain, tag);
  if (block === undefined) throw refusal("header not found");

  const answer = read(block, asked.to, asked.data);
  if (answer === null) throw revert("0x");
  return answer;
}

function sendRaw(chain: Chain, member: number, raw: Hex): Hex {
  const [, nonce, tip, , , to, , data] = decodeRlp(`0x${raw.slice(4)}`) as Hex[];
  const hash = keccakOf(raw);
  const amounts = { nonce: nonce === "0x" ? 0 : Number(nonce), tip: BigInt(tip!) };
  const why = chain.offer({ hash, member, to: to!, data: data!, ...amounts });
  if (why !== null) throw refusal(why);
  return hash;
}

const toJson = ({ number, hash, parent, time }: Block) => ({
  number: quantity(number),
  hash,
  parentHash: parent?.hash ?? hash,
  timestamp: quantity(time),
  baseFeePerGas: GWEI,
  gasLimit: quantity(60_000_000),
  transactions: [],
});

/** Undefined for a method that is not simulated. */
function answer(chain: Chain, member: number, method: string, [first, second]: readonly unknown[]): unknown {
  switch (method) {
    case "eth_chainId":
      return quantity(CHAIN_ID);
    case "eth_getBlockByNumber": {
      const block = blockAt(chain, first as Tag);
      return block === undefined ? null : toJson(block);
    }
    case "eth_call":
      return call(chain, first as Call, second as Tag);
    // A node asks at its start whether the contracts are too old. Code that it does not know passes.
    case "eth_getCode":
      return "0x00";
    case "eth_estimateGas":
      call(chain, first as Call, "pending");
      return quantity(200_000);
    case "eth_maxPriorityFeePerGas":
      return GWEI;
    case "eth_getLogs":
      return listRaises(chain, first as LogFilter);
    case "eth_feeHistory":
      return { reward: [[GWEI]] };
    case "eth_getBalance":
      return quantity(10n ** 20n);
    case "eth_getTransactionCount":
      return quantity(chain.nonceOf(member));
    case "eth_sendRawTransaction":
      return sendRaw(chain, member, first as Hex);
    case "eth_getTransactionByHash":
      return chain.receipts.has(first as Hex) || chain.waiting.some(({ hash }) => hash === first) ? {} : null;
    case "eth_getTransactionReceipt": {
      const went = chain.receipts.get(first as Hex);
      return went === undefined ? null : { status: quantity(Number(went)) };
    }
    default:
      return undefined;
  }
}

/** One process's line to the chain. Requests and answers take time, and while it is down either may be lost. */
export function endpointOf(
  { chain, clock, dice, judge }: World,
  member: number,
  isUp: () => boolean,
): Endpoint {
  const listeners: (() => void)[] = [];
  const push = () =>
    clock.after(dice.between(5, 400), () => {
      if (isUp()) for (const listener of listeners) listener();
    });
  const travel = async (signal: AbortSignal) => {
    await new Promise<void>((resolve) => clock.after(dice.between(1, 20), resolve));
    signal.throwIfAborted();
    if (!isUp()) throw new ChainError("NO_ENDPOINT", "The endpoint is down.");
  };
  chain.onBlock.add(push);
  return {
    url: "ws://simulated",
    get pushes() {
      return isUp();
    },
    onHead: (listener) => listeners.push(listener),
    close: () => chain.onBlock.delete(push),
    send: async (method, params, signal) => {
      await travel(signal);
      const result = answer(chain, member, method, params);
      if (result === undefined) judge.note("simulator", `The simulated endpoint has no ${method}.`);
      await travel(signal);
      return result;
    },
  };
}
