import { keccak256, toUtf8Bytes } from "ethers";

/** The checksum without which Safe's Transaction Builder warns of a changed file: keys sorted, the name left out. */
export const checksumOf = (value: unknown): string => {
  const serialize = (part: unknown): string => {
    if (Array.isArray(part)) return `[${part.map(serialize).join(",")}]`;
    if (typeof part !== "object" || part === null) return JSON.stringify(part ?? null);
    const keys = Object.keys(part).sort();
    const values = keys.map((key) => `${serialize((part as Record<string, unknown>)[key])},`);
    return `{${JSON.stringify(keys)}${values.join("")}}`;
  };
  return keccak256(toUtf8Bytes(serialize(value)));
};

interface Batch {
  readonly name: string;
  readonly description: string;
  readonly safe: string;
  readonly chainId: number;
  /** Unix milliseconds. */
  readonly now: number;
}

/** Calls as the file that Safe's Transaction Builder imports. */
export const forSafe = (
  steps: readonly { readonly to: string; readonly data: string; readonly value?: string }[],
  { name, description, safe, chainId, now }: Batch,
): object => {
  const meta = {
    description,
    txBuilderVersion: "1.17.1",
    createdFromSafeAddress: safe,
    createdFromOwnerAddress: "",
  };
  const transactions = steps.map(({ to, data, value = "0" }) => ({
    to,
    value: String(BigInt(value)),
    data,
    contractMethod: null,
    contractInputsValues: null,
  }));
  const batch = { version: "1.0", chainId: String(chainId), createdAt: now, transactions };
  const checksum = checksumOf({ ...batch, meta: { ...meta, name: null } });
  return { ...batch, meta: { name, ...meta, checksum } };
};
