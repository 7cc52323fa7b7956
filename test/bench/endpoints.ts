import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { aLongChain, aProvider, PROVIDERS } from "../fixtures/providers.ts";
import type { Limits } from "../fixtures/providers.ts";

const ROOT = join(import.meta.dirname, "..", "..");
/** About as many loans as Core has for a list, and few for a search, whose cost lies in the blocks. */
const [LISTED_LOANS, SEARCHED_LOANS] = [20_000, 20];
/** A run that takes longer is stopped. */
const MOST_MINUTES = 22;

type Chain = Awaited<ReturnType<typeof aLongChain>>;

/** `assess` of a clone as a user runs it. No loans: it refused, failed or was stopped. */
async function assess(clone: string, chain: Chain, limits: Limits, isListed = false) {
  const [folder, endpoint] = [
    mkdtempSync(join(tmpdir(), "breakwater-")),
    await aProvider(chain.request, limits),
  ];
  const list = join(folder, "borrowers.txt");
  writeFileSync(list, chain.loans.map(({ borrower }) => borrower).join("\n"));
  const args = ["--rpc", endpoint.url, "--pool", chain.pool, "--cache", folder, "--json"];
  const begun = performance.now();
  const child = spawn(
    process.execPath,
    ["scripts/breakwater.ts", "assess", ...args, ...(isListed ? ["--borrowers", list] : [])],
    {
      cwd: clone,
      stdio: ["ignore", "pipe", "pipe"],
      timeout: MOST_MINUTES * 60_000,
    },
  );
  const [report, said] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "close")]);
  endpoint.close();
  rmSync(folder, { recursive: true });
  const loans = child.exitCode === 0 ? (JSON.parse(report) as { readonly loans: number }).loans : 0;
  const figures = {
    loans,
    ...endpoint.served,
    minutes: Math.round((performance.now() - begun) / 6_000) / 10,
  };
  const lines = said.split("\n").filter((line) => !line.endsWith(" left."));
  process.stderr.write(`${clone} ${JSON.stringify([limits, figures])}\n${lines.join("\n")}\n`);
  return figures;
}

/** What `assess` takes for Core behind each kind of endpoint, at the providers' real pace: about 45 minutes. */
export async function measureEndpoints(beside: string | undefined) {
  const many = await aLongChain(LISTED_LOANS);
  const list: Record<string, object> = {};
  for (const name of ["alchemy", "infura", "publicNode"] as const)
    list[name] = await assess(ROOT, many, PROVIDERS[name], true);
  const few = await aLongChain(SEARCHED_LOANS);
  const searchWith = async (clone: string) => {
    const runs = Object.entries(PROVIDERS).map(
      async ([name, limits]) => [name, await assess(clone, few, limits)] as const,
    );
    return Object.fromEntries(await Promise.all(runs));
  };
  const [search, searchBeside] = await Promise.all([
    searchWith(ROOT),
    beside === undefined ? {} : searchWith(beside),
  ]);
  return { search, searchBeside, list };
}
