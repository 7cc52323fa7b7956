import type { ContractTransactionResponse, TransactionReceipt, TransactionResponse } from "ethers";
import { artifacts, network } from "hardhat";
import { applyFeeCap, holdGasPrice } from "./gas.ts";
import { holdingHead, serveRpc, sharingAnswers } from "./rpc.ts";
import type { RpcSource } from "./rpc.ts";

/** Seconds between the last block before a phase and the phase. */
const PHASE_GAP_S = 15;

export type Connection = Awaited<ReturnType<typeof connect>>;
export type Send = () => Promise<ContractTransactionResponse>;

/** The demo's chain: in this process for the demo itself, on loopback for everybody else. */
export type LocalChain = Awaited<ReturnType<typeof startChain>>;

/** What makes a local chain the fork of another. */
interface ForkInput {
  readonly chainId: number;
  readonly url: string;
  readonly blockNumber: number;
  readonly accounts: { readonly mnemonic: string; readonly count: number };
  /** Stands between the chain and its endpoint. */
  readonly serve: (chain: RpcSource) => RpcSource;
}

/**
 * Starts a chain whose clock stands at `time`, unix seconds. Its endpoint has geth's default cap on fees.
 * Hardhat's own server would serve a chain of its own, not this one.
 */
export async function startChain(time: number, port: number, fork?: ForkInput) {
  const connection = await connect(time, fork);
  const { provider, ethers } = connection;
  // By default a contract is read in a pending block, whose time would follow the wall clock.
  const call = ethers.provider.call.bind(ethers.provider);
  ethers.provider.call = (tx) => call({ ...tx, blockTag: tx.blockTag ?? "latest" });
  let isTimeHeld = false;
  const setGasPrice = holdGasPrice(provider, () => (isTimeHeld ? stamp() : Promise.resolve()));
  const shared = sharingAnswers(fork?.serve(provider) ?? provider);
  const served = holdingHead(shared);
  const server = await serveRpc(applyFeeCap(served), port);
  let phase = 0;
  /** Time of the newest block. */
  const now = async (): Promise<number> => (await ethers.provider.getBlock("latest"))?.timestamp ?? 0;
  /** The next block carries this time, unix seconds. */
  const setNextTime = async (next: number): Promise<void> => {
    await provider.request({ method: "evm_setNextBlockTimestamp", params: [next] });
  };
  /** Mines a block without transactions. */
  const mineAt = async (next: number): Promise<void> => {
    await setNextTime(next);
    await provider.request({ method: "evm_mine", params: [] });
  };
  /** Gives the next block the phase's time, unless a later block stands already. */
  const stamp = async (): Promise<void> => {
    try {
      await setNextTime(phase);
    } catch (error) {
      // A node's late transaction was mined in between: then time goes on by itself.
      if ((await now()) <= phase) throw error;
    }
  };
  return {
    connection,
    chainId: fork?.chainId ?? 31337,
    now,
    setNextTime,
    mineAt,
    stamp,
    setGasPrice,
    holdHead: served.hold,
    httpUrl: `http://127.0.0.1:${server.port}`,
    wsUrl: `ws://127.0.0.1:${server.port}`,
    /** Opens a phase with a block: whatever is stamped until the next phase carries its time. */
    startPhase: async (next?: number): Promise<void> => {
      phase = next ?? (await now()) + PHASE_GAP_S;
      await mineAt(phase);
    },
    /**
     * Runs the action as a phase that begins shortly after `start`. Every block carries its time, even a node's, so the
     * interest in a run does not depend on the machine's speed. A price of gas must have been set.
     */
    holdTime: async <T>(start: number, action: () => Promise<T>): Promise<T> => {
      phase = Math.max(start + PHASE_GAP_S, await now());
      isTimeHeld = true;

      try {
        await provider.request({ method: "evm_mine", params: [] });
        return await action();
      } finally {
        isTimeHeld = false;
      }
    },
    /** Sends a transaction at the phase's time and waits until it is mined. */
    send: async (transaction: () => Promise<TransactionResponse>): Promise<TransactionReceipt | null> => {
      await stamp();
      return (await transaction()).wait();
    },
    /** Takes back whatever the action has done on the chain. */
    undone: async <T>(action: () => Promise<T>): Promise<T> => {
      const snapshot = (await provider.request({ method: "evm_snapshot", params: [] })) as string;
      const result = await action();
      await provider.request({ method: "evm_revert", params: [snapshot] });
      shared.forget();
      return result;
    },
    close: async (): Promise<void> => {
      await server.close();
      await provider.close();
    },
  };
}

/**
 * Hardhat gives a new chain the syntax trees of all builds, so that it can explain each revert by a stack trace. That takes
 * seconds and much memory. After this call, the chains of this process give only the data of a revert.
 */
export function skipStackTraces(): void {
  artifacts.getAllBuildInfoIds = () => Promise.resolve(new Set());
}

/** Prague has no cap on a transaction's gas: a batch of borrowers may take more than one block of mainnet. */
const connect = (genesis: number, fork?: ForkInput) =>
  network.create({
    network: "default",
    override: {
      chainId: 31337,
      hardfork: "prague",
      initialDate: new Date(genesis * 1000),
      allowBlocksWithSameTimestamp: true,
      blockGasLimit: 1_000_000_000n,
      transactionGasCap: false,
      initialBaseFeePerGas: 0n,
      // Given to every transaction: an estimate would run each of them several times first.
      gas: 400_000_000n,
      accounts: { count: 40 },
      // Real contracts may use the newest instructions.
      ...(fork && {
        chainId: fork.chainId,
        hardfork: "osaka",
        accounts: fork.accounts,
        forking: { url: fork.url, blockNumber: fork.blockNumber },
      }),
    },
  });
