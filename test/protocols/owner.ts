// The pool's owner, who makes exactly the calls that a node prints, and fills in their words in capitals.
import { AbiCoder, FunctionFragment, Interface } from "ethers";
import type { PinnedRpc } from "../../committee/chain/rpc.ts";
import { callsFor } from "../../committee/proposing/calls.ts";
import { openPool } from "../../committee/proposing/pool-calls.ts";
import { parseWishes } from "../../committee/proposing/wishes.ts";
import { readListings } from "../../committee/jobs/tripwires/listings.ts";
import { lowerHex } from "../../committee/lib/hex.ts";
import type { Hex } from "../../committee/lib/hex.ts";
import { NEVER } from "../committee/jobs/tripwires/aWatchedPool.ts";
import { VAULT_TIMELOCK } from "../fixtures/adapters/deployMetaMorpho.ts";
import { hardhatRpc } from "../fixtures/committee/hardhatEndpoint.ts";
import type { GuardedPool } from "./suite.ts";

export interface OwnersCall {
  readonly to: string;
  readonly data: string;
}

export const CALL = /(\w+)\((.*)\)/;
const BLANK = /\b[A-Z][A-Z_]+\b/g;
const VAULT = new Interface(["function submit(bytes data)"]);

export async function pinHead({ connection, multicall }: GuardedPool): Promise<PinnedRpc> {
  const reader = hardhatRpc(connection.provider);

  return { reader, multicall, blockHash: (await reader.head(NEVER)).hash, signal: NEVER };
}

/** The lines with which an alert says how to lift the freeze of the first or the second collateral. */
export async function readAlertsLifting(guarded: GuardedPool, place: number): Promise<readonly string[]> {
  const { liftOf } = await readListings(lowerHex(guarded.pool.address), await pinHead(guarded));

  return liftOf(guarded.markets[place]!.subject);
}

const toJson = (value: unknown): string =>
  JSON.stringify(value, (_, one: unknown) => (typeof one === "bigint" ? String(one) : one));

function parseArguments(text: string): unknown[] {
  const encode = (_: string, inner: string): string =>
    toJson(AbiCoder.defaultAbiCoder().encode(["string", "address"], JSON.parse(`[${inner}]`) as string[]));

  return JSON.parse(`[${text.replaceAll(/abi\.encode\((.*?)\)/g, encode)}]`) as unknown[];
}

/** None for a line without a call. Throws if the pool has no such function, or not at the address that the line names. */
async function encodeLine({ pool }: GuardedPool, place: number, line: string): Promise<OwnersCall[]> {
  const [, name, given] = CALL.exec(line) ?? [];
  if (given === undefined) return [];

  let texts = [given.replaceAll(/\b\d\w*/g, '"$&"')];
  for (const blank of given.match(BLANK) ?? []) {
    const known = pool.collaterals[place]!.blanks[blank];
    if (known === undefined) throw new Error(`The row does not say what ${blank} is in: ${line}`);

    const values = await Promise.all(
      known.map((one) => (typeof one === "function" ? (one as () => unknown)() : one)),
    );
    texts = texts.flatMap((text) =>
      values.map((value) => text.replace(new RegExp(`\\b${blank}\\b`), toJson(value))),
    );
  }

  const address = / on (?:the [\w ]+ )?(0x\w{40})/.exec(line.replace(/ for .*/, ""))?.[1];
  return texts.map(parseArguments).map((args) => {
    for (const { target, interface: abi } of pool.governed) {
      const to = lowerHex(target as string);
      const fragment = abi.fragments
        .filter((one) => FunctionFragment.isFragment(one))
        .find((one) => one.name === name && one.inputs.length === args.length);

      if (fragment !== undefined && to === (address ?? to))
        return { to, data: abi.encodeFunctionData(fragment, args) };
    }
    throw new Error(`The pool has no such call: ${line}`);
  });
}

export const encodeLines = async (
  guarded: GuardedPool,
  place: number,
  lines: readonly string[],
): Promise<OwnersCall[]> => (await Promise.all(lines.map((line) => encodeLine(guarded, place, line)))).flat();

/** Submits what must wait in a vault's own timelock. Resolves with what makes all other calls. */
export async function prepareLines(
  guarded: GuardedPool,
  place: number,
  lines: readonly string[],
): Promise<() => Promise<void>> {
  const { owner } = guarded.pool;
  const submissions = lines.filter((line) => line.startsWith("submit"));

  for (const line of submissions)
    for (const { to, data } of await encodeLine(guarded, place, line))
      await owner.sendTransaction({
        to,
        data: line.startsWith("submit ") ? VAULT.encodeFunctionData("submit", [data]) : data,
      });

  return async () => {
    if (submissions.length > 0) await guarded.connection.networkHelpers.time.increase(VAULT_TIMELOCK);

    for (const line of lines.filter((one) => !one.startsWith("submitCap")))
      for (const call of await encodeLine(guarded, place, line)) await owner.sendTransaction(call);
  };
}

export const sendLines = async (
  guarded: GuardedPool,
  place: number,
  lines: readonly string[],
): Promise<void> => (await prepareLines(guarded, place, lines))();

export const openReader = async (guarded: GuardedPool) =>
  openPool(
    lowerHex(guarded.pool.address),
    guarded.markets.map(({ subject }) => subject),
    await pinHead(guarded),
  );

interface Helpers {
  readonly condition?: Hex;
  readonly adapter?: Hex;
}

/** The calls that `propose` and the form make of these lines. */
export async function plan(
  guarded: GuardedPool,
  lines: readonly string[],
  { condition, adapter }: Helpers = {},
) {
  const { pool, markets } = guarded;
  const { wishes } = parseWishes(lines.join("\n"), (number) => `Line ${number}`, "The text");
  const { configurator } = pool.world as { readonly configurator?: { readonly target: string } };
  return callsFor(wishes, lowerHex(pool.address), condition, await pinHead(guarded), {
    executor: lowerHex(pool.owner.address),
    listAdapters: () => Promise.resolve(adapter === undefined ? [] : [adapter]),
    assets: markets.map(({ subject }) => subject),
    configurators: configurator === undefined ? [] : [lowerHex(configurator.target)],
  });
}

export async function enact(guarded: GuardedPool, lines: readonly string[]) {
  const planned = await plan(guarded, lines);

  for (const { target, calldata } of planned.actions)
    await guarded.pool.owner.sendTransaction({ to: target, data: calldata });
  return planned;
}
