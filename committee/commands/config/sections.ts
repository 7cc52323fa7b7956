// What writing a new node.json and updating one have in common.
import { spawnSync } from "node:child_process";
import { appendFileSync, copyFileSync, existsSync, writeFileSync } from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";
import { parseConfig } from "../../config.ts";
import { CONFIG_VERSION } from "../../config/migrate.ts";
import { PASSWORD_FILE, refuse } from "../keys.ts";
import { findChainId } from "../open-rpc.ts";

/** The first members keep the ledger: one is enough, and a second stands in for it. */
export const keepsLedger = (member: number): boolean => member < 2;

export function refuseExisting(out: string): void {
  if (existsSync(out))
    refuse(`${out} exists: give --out a new file, or add --update to keep your part of it.`);
}

/** A path as a node.json at `out` names it. */
export const relativeTo = (out: string, path: string): string =>
  relative(dirname(resolve(out)), resolve(path)) || ".";

interface KeyOptions {
  readonly out: string;
  readonly keys: string | undefined;
  readonly passwordFile?: string | undefined;
  readonly update?: true;
}

/** An update keeps the place of a password that is not beside the keys. */
export function describeKeys({ keys, out, passwordFile, update }: KeyOptions): object {
  const elsewhere = passwordFile !== undefined && { passwordFile: resolve(passwordFile) };
  if (keys === undefined) return { ...elsewhere };

  const keyFile = (name: string): string => relativeTo(out, join(keys, name));
  const isBeside = update !== true || existsSync(join(keys, PASSWORD_FILE));

  return {
    report: `keystore://${keyFile("report.json")}`,
    gas: `keystore://${keyFile("gas.json")}`,
    transport: `file://${keyFile("transport.pem")}`,
    ...(isBeside && { passwordFile: keyFile(PASSWORD_FILE) }),
    ...elsewhere,
  };
}

/** Asks each endpoint of `--other-rpc` which chain it serves. */
export async function describeOtherChains({
  otherRpc,
}: {
  readonly otherRpc?: readonly string[];
}): Promise<object> {
  if (otherRpc === undefined) return {};

  const ids = await Promise.all(otherRpc.map((url) => findChainId([url])));
  const chains = [...new Set(ids)].map((chainId) => ({
    chainId,
    rpcUrls: otherRpc.filter((_, place) => ids[place] === chainId),
  }));

  return { tripwires: { chains } };
}

/** Only what a node would accept. */
function formatConfig(out: string, sections: object): string {
  const text = `${JSON.stringify({ version: CONFIG_VERSION, ...sections }, null, 2)}\n`;
  parseConfig(JSON.parse(text), out);

  return text;
}

export function writeConfig(out: string, sections: object): void {
  writeFileSync(out, formatConfig(out, sections), { flag: "wx", mode: 0o600 });
  keepOutOfGit(out);
}

/** Writes into the same file, so that it keeps its owner. Returns the name of the copy that it makes first. */
export function replaceConfig(out: string, sections: object): string {
  const text = formatConfig(out, sections);
  const copy = `${out.replace(/\.json$/, "")}.before.json`;

  copyFileSync(out, copy);
  keepOutOfGit(copy);
  writeFileSync(out, text);

  return copy;
}

/** The URLs of an endpoint and of a webhook are secrets. */
function keepOutOfGit(file: string): void {
  const [folder, name] = [dirname(file), basename(file)];
  const { status } = spawnSync("git", ["check-ignore", "--quiet", "--", name], { cwd: folder });
  // Any other code says that it is ignored already, or that this is no repository.
  if (status !== 1) return;

  appendFileSync(join(folder, ".gitignore"), `\n/${name.replaceAll(/[^\w.-]/g, "\\$&")}\n`);
}
