// Finds the collaterals whose code can be replaced, and drafts rules on that code and on who may replace it.
import { dataSlice, getAddress, id, toBeHex } from "ethers";
import type { PinnedReader } from "../../../committee/chain/chain-reader.ts";
import { Abi } from "../../../committee/lib/calls.ts";
import type { Hex } from "../../../committee/lib/hex.ts";
import { trueOf } from "../../../committee/lib/words.ts";
import { addressAt } from "../../../committee/pool/gauge.ts";
import { SLOTS } from "../../../committee/proposals/simulation/watch.ts";
import type { Chain } from "../../command-line/chain.ts";
import type { Reserve } from "../../protocols/draft.ts";
import { listed } from "../../report/words.ts";

/** ERC-1967's, and those of ZeppelinOS, which USDC has. */
const CODE_SLOTS = [SLOTS.implementation, id("org.zeppelinos.proxy.implementation")];
const ADMIN_SLOTS = [SLOTS.admin, id("org.zeppelinos.proxy.admin")];
const BEACON_SLOTS = [toBeHex(BigInt(id("eip1967.proxy.beacon")) - 1n, 32)];

const GETTERS = new Abi([
  "function implementation() view returns (address)",
  "function owner() view returns (address)",
]);

/** Where an address stands, and which one does now. */
type Pointer = { readonly contract: string; readonly changesFrom: string } & (
  { readonly slot: string } | { readonly view: string }
);

export interface UpgradeableToken {
  readonly reserve: Pick<Reserve, "name" | "token">;
  readonly pointers: Readonly<Record<"code" | "beacon" | "admin" | "admin's owner", Pointer | null>>;
}

type Reader = Pick<Chain, "rpc" | "signal">;

async function findSlot(
  contract: Hex,
  slots: readonly string[],
  { rpc, signal }: Reader,
  { blockHash }: PinnedReader,
): Promise<Pointer | null> {
  for (const slot of slots) {
    const value = BigInt(
      (await rpc.send("eth_getStorageAt", [contract, slot, { blockHash }], signal)) as string,
    );
    if (value !== 0n && value < 2n ** 160n)
      return {
        contract: getAddress(contract),
        slot,
        changesFrom: getAddress(dataSlice(toBeHex(value, 32), 12)),
      };
  }

  return null;
}

async function findView(
  contract: string,
  getter: "implementation" | "owner",
  at: PinnedReader,
): Promise<Pointer | null> {
  const value = await addressAt(GETTERS.at(contract)[getter](), at);

  return value && { contract: getAddress(contract), view: `${getter}()`, changesFrom: getAddress(value) };
}

export async function findProxies(
  collaterals: readonly UpgradeableToken["reserve"][],
  chain: Reader,
  at: PinnedReader,
): Promise<readonly UpgradeableToken[]> {
  const found: UpgradeableToken[] = [];

  for (const reserve of collaterals) {
    const { token } = reserve;
    const inSlot = await findSlot(token, CODE_SLOTS, chain, at);
    const beacon = inSlot === null ? await findSlot(token, BEACON_SLOTS, chain, at) : null;

    // A beacon knows the code, and so does a proxy of Aragon or Compound.
    const upgraded = beacon?.changesFrom ?? token;
    const code = inSlot ?? (await findView(upgraded, "implementation", at));
    if (code === null) continue;

    // A ProxyAdmin usually stays for good, and its owner changes.
    const admin = (await findSlot(token, ADMIN_SLOTS, chain, at)) ?? (await findView(upgraded, "owner", at));
    const owner = admin && (await findView(admin.changesFrom, "owner", at));
    found.push({ reserve, pointers: { code, beacon, admin, "admin's owner": owner } });
  }

  return found;
}

/** The key `ownRules`. A rule can name only the assets that the file lists. */
export const draftOwnRules = (
  proxies: readonly UpgradeableToken[],
  inFile: readonly UpgradeableToken["reserve"][],
): readonly object[] =>
  proxies.flatMap(({ reserve, pointers }) => {
    const assets = inFile.some(({ token }) => token === reserve.token) ? [reserve.name] : [];

    return Object.entries(pointers).flatMap(([what, pointer]) =>
      pointer === null ? [] : { name: `${reserve.name} ${what}`, ...pointer, mode: "alert", assets },
    );
  });

export function describeProxies(proxies: readonly UpgradeableToken[]): readonly string[] {
  const name = (some: readonly UpgradeableToken[]): string =>
    listed(
      some.map(({ reserve }) => reserve.name),
      70,
    );
  const withoutAdmin = proxies.filter(({ pointers }) => pointers.admin === null);

  return trueOf([
    proxies.length > 0 &&
      `The code of ${name(proxies)} can be replaced. Nodes alert when that happens, or when its admin changes: see "ownRules".`,
    withoutAdmin.length > 0 &&
      `No admin of ${name(withoutAdmin)} was found, so only the code is watched there.`,
  ]);
}
