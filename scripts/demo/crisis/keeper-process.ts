import { join } from "node:path";
import { Wallet, id, toQuantity } from "ethers";
import { DemoError } from "../../local-chain/errors.ts";
import { writeFile } from "../../local-chain/run-folder.ts";
import type { Stage } from "../run.ts";
import { SHARING_CORES } from "../../local-chain/committee.ts";
import { GAS_MONEY, applyFeeCap } from "../../local-chain/gas.ts";
import { STALL_MS, freePorts, startNode } from "../../local-chain/members.ts";
import type { NodeEvent } from "../../local-chain/members.ts";
import { serveRpc } from "../../local-chain/rpc.ts";
import type { KeeperEndpoint } from "./keeper-endpoint.ts";
import { blamesFeeCap, findUnsentOfKeeper } from "./unsent.ts";
import type { Unsent } from "./unsent.ts";

export type KeeperSite = Pick<Stage, "chain" | "assets" | "multicall" | "folder" | "atEnd">;

export interface KeeperProcess {
  /** Resolves once the keeper has looked at the newest block and sent nothing. Rejects with DemoError if it cannot. */
  readonly awaitRest: () => Promise<void>;
  /** Whether its last look had no room for all the loans that it wants to read again. */
  readonly isBehind: () => boolean;
  /** What its last look could not send because of the cap on fees. */
  readonly listUnsent: () => readonly Unsent[];
}

/** A keeper orders its loans by its own address, so every run gives it the same. The key is only for the local chain. */
const WALLET = new Wallet(id("The keeper of Breakwater's demo"));
export const KEEPER_ACCOUNT = WALLET.address;

/** Its endpoint tells it of every block, so faster polls would only take time from the nodes. */
const TIMING = { pollMs: 200, rpcTimeoutMs: 120_000, stallMs: STALL_MS };
/** Only a stuck keeper takes so long, on whatever machine. */
const STUCK_MS = 600_000;

/** Starts the shipped keeper as a node without a seat, with gas money and nothing else. */
export async function startKeeperProcess(
  site: KeeperSite,
  endpoint: KeeperEndpoint,
  deleverager: { readonly address: string; readonly router: string },
): Promise<KeeperProcess> {
  const { chain, multicall, atEnd } = site;
  const params = [KEEPER_ACCOUNT, toQuantity(GAS_MONEY)];
  await chain.connection.provider.request({ method: "hardhat_setBalance", params });

  const server = await serveRpc(applyFeeCap(endpoint), 0);
  atEnd(server.close);

  const name = "keeper";
  const folder = join(site.folder, name);
  const [httpPort = 0] = await freePorts(1);
  writeFile(join(folder, "keys", "keeper.key"), WALLET.privateKey, 0o600);
  const node = startNode(
    { name, folder },
    {
      name,
      store: ":memory:",
      // The end of each look is logged at this level.
      logLevel: "debug",
      timing: TIMING,
      chain: { chainId: chain.chainId, rpcUrls: [`ws://127.0.0.1:${server.port}`], multicall },
      http: { listen: `127.0.0.1:${httpPort}` },
      deleverager: { ...deleverager, keeper: "file://keys/keeper.key" },
    },
    undefined,
    SHARING_CORES,
  );
  atEnd(node.stop);

  return watchKeeper(node, endpoint);
}

function watchKeeper(node: ReturnType<typeof startNode>, endpoint: KeeperEndpoint): KeeperProcess {
  /** The end of the look at the newest block; undefined while that look goes on. */
  const findLook = (): NodeEvent | undefined =>
    [node.saidLast("deleverager.looked"), node.saidLast("deleverager.missed")].find(
      (look) => look?.block === endpoint.head,
    );

  const fail = (what: string): DemoError =>
    new DemoError("failed", `The keeper ${what}; read ${node.logFile}.`);

  const isAtRest = (): boolean => {
    if (!node.isAlive()) throw fail(`has ended (${node.lastWords() || "without a word"})`);

    // A look that failed may have left loans out, and the result would pass for the keeper's best.
    const { reason } = node.saidLast("deleverager.missed") ?? {};
    if (reason !== undefined && !blamesFeeCap(reason)) throw fail(`failed (${reason})`);

    return findLook() !== undefined;
  };

  const awaitRest = async (): Promise<void> => {
    const signal = AbortSignal.timeout(STUCK_MS);

    while (!isAtRest())
      await node.awaitNews(signal).catch(() => {
        throw fail(`is stuck: nothing came of ${STUCK_MS / 60_000} minutes of waiting`);
      });
  };

  return {
    awaitRest,
    isBehind: () => (findLook()?.behind ?? 0) > 0,
    listUnsent: () => findUnsentOfKeeper(findLook() ?? {}, node.said(["deleverager.created"]) !== undefined),
  };
}
