import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { getAddress } from "ethers";
import { ChainError } from "../chain/errors.ts";
import type { Rpc } from "../chain/rpc.ts";
import { NO_FILE } from "../config/seatless.ts";
import type { SeatlessConfig } from "../config/seatless.ts";
import { parseConfig } from "../config.ts";
import { deleveragerAbi } from "../lib/abi.ts";
import type { View } from "../lib/calls.ts";
import { lowerHex } from "../lib/hex.ts";
import type { Hex } from "../lib/hex.ts";
import { HttpError } from "../lib/http-server.ts";
import { addressOfKey } from "../lib/keys/keys.ts";
import type { Key } from "../lib/keys/keys.ts";
import { KeyError, loadSigningKey } from "../lib/keys/keystore.ts";
import { readTextFile } from "../lib/text-file.ts";
import { answerIn } from "../chain/views.ts";
import type { InputOf } from "./arguments.ts";
import { PASSWORD_FILE, refuse } from "./keys.ts";
import { findChainId, withRpc } from "./open-rpc.ts";

const TIMEOUT_MS = 10_000;

/** A key's file as node.json names it. */
export interface KeyFile {
  readonly scheme: "keystore" | "file";
  readonly file: string;
  readonly passwordFile: string | undefined;
}

/** Tells a keystore from a plain key by what the file holds, and finds a keystore's password beside it. */
export function inspectKeyFile(file: string, passwordFile: string | undefined): KeyFile {
  if (!existsSync(file))
    refuse(
      `There is no file ${file}: correct its name, or make a key with npx breakwater keys --keeper --out keys.`,
    );
  if (!readTextFile(file).trimStart().startsWith("{"))
    return { scheme: "file", file, passwordFile: undefined };

  const beside = join(dirname(file), PASSWORD_FILE);
  if (passwordFile === undefined && !existsSync(beside))
    refuse(`${file} is an encrypted keystore: name the file that holds its password with --password-file.`);
  return { scheme: "keystore", file, passwordFile: passwordFile ?? beside };
}

/** The pool that a deleverager serves. Rejects with a sentence where the address is no deleverager. */
export async function readServedPool(
  deleverager: Hex,
  chainId: number,
  rpc: Rpc,
  signal: AbortSignal,
): Promise<Hex> {
  const notThere = (): never =>
    refuse(`${getAddress(deleverager)} is no Deleverager on chain ${chainId}: check its address and --rpc.`);
  const read = async <Answer>(view: View<Answer>): Promise<Answer> => {
    try {
      return answerIn(
        view,
        await rpc.send("eth_call", [{ to: view.target, data: view.data }, "latest"], signal),
      );
    } catch (error) {
      if (error instanceof ChainError && error.code !== "CALL_REVERTED") throw error;
      return notThere();
    }
  };

  const contract = deleveragerAbi.at(deleverager);
  await read(contract.borrowerCount());
  return lowerHex(await read(contract.pool()));
}

/** Checks the command line of `keeper` against the chain, and makes the configuration of a node without a seat from it. */
export async function prepareKeeper(
  input: InputOf<"keeper">,
): Promise<{ readonly config: SeatlessConfig; readonly key: Key }> {
  const { rpc: rpcUrls, sendUrls, webhook, deleverager, router, dryRun } = input;
  const { scheme, file, passwordFile } = inspectKeyFile(input.key, input.passwordFile);
  const keeper = `${scheme}://${file}`;
  const key = await loadSigningKey("keeper's key", keeper, passwordFile).catch(explainWrongPassword);
  const account = getAddress(addressOfKey(key));
  const chainId = await findChainId(rpcUrls);

  const examine = async (rpc: Rpc, signal: AbortSignal): Promise<Hex> => {
    const pool = await readServedPool(lowerHex(deleverager), chainId, rpc, signal);
    if (router !== undefined && (await rpc.send("eth_getCode", [router, "latest"], signal)) === "0x")
      refuse(`There is no contract at ${router} on chain ${chainId}: correct --router, or leave it out.`);

    const balance = BigInt((await rpc.send("eth_getBalance", [account, "latest"], signal)) as string);
    if (balance === 0n && !dryRun)
      refuse(
        `The keeper's account ${account} has no gas money on chain ${chainId}: send it some of the chain's currency.`,
      );
    return pool;
  };
  const pool = await withRpc(examine, { chainId, rpcUrls }, TIMEOUT_MS);

  const json = {
    name: `keeper-${account.slice(2, 10).toLowerCase()}`,
    chain: { chainId, rpcUrls, sendUrls },
    ...(webhook !== undefined && { alerts: { webhook } }),
    http: { listen: input.status ?? "127.0.0.1:0" },
    ...(input.page !== undefined && { page: { listen: input.page }, pools: [{ pool }] }),
    store: input.store ?? NO_FILE,
    timing: { pollMs: input.pollMs, stallMs: input.stallMs },
    deleverager: { address: deleverager, keeper, ...(router !== undefined && { router }) },
    dryRun,
  };
  return { config: parseConfig(json, "keeper"), key };
}

function explainWrongPassword(error: unknown): never {
  if (!(error instanceof KeyError)) throw error;
  return refuse(error.message.replace('"keys.passwordFile"', "--password-file"));
}

/** Names the option where a node names the key of its node.json. */
export function explainPortInUse(error: unknown): never {
  if (!(error instanceof HttpError)) throw error;
  return refuse(error.message.replace('"http.listen"', "--status").replace('"page.listen"', "--page"));
}
