import { z } from "zod";
import { lowerHex } from "./hex.ts";
import type { JsonFile } from "./json-file.ts";
import { MISTYPED, isMistyped } from "./typed-address.ts";

const digits = (bytes: number, what: string) => {
  const error = `must be ${what}, 0x and ${bytes * 2} hexadecimal digits`;
  return z.string({ error }).regex(new RegExp(`^0[xX][0-9a-fA-F]{${bytes * 2}}$`), error);
};

/** Hexadecimal digits of a fixed length, in lower case afterwards. */
export const hex = (bytes: number, what: string) => digits(bytes, what).transform(lowerHex);

export const address = digits(20, "an address")
  .refine((text) => !isMistyped(text), { error: MISTYPED })
  .transform(lowerHex);

export const integer = (min: number, max: number, unit: string) => {
  const error = `must be a whole number of ${unit} from ${min} to ${max}`;
  return z.number({ error }).int(error).min(min, error).max(max, error);
};

export const text = (what: string) => z.string({ error: `must be ${what}` }).min(1, `must be ${what}`);

const SOCKET = "a host and a port such as 127.0.0.1:7101";
const isSocket = (address: string): boolean =>
  /^(\[[0-9a-fA-F:]+\]|[^\s:/]+):\d{1,5}$/.test(address) && splitSocket(address).port < 2 ** 16;
export const socket = text(SOCKET).refine(isSocket, `must be ${SOCKET}`);

export const SIGNER_SCHEME = "signer://";
const KEY_URI =
  "keystore://FILE (an encrypted JSON keystore) or file://FILE (a private key in a file) or signer://ADDRESS (a key of the remote signer)";
export const keyUri = text(KEY_URI).regex(
  /^((keystore|file):\/\/.+|signer:\/\/0x[0-9a-fA-F]{40})$/,
  `must be ${KEY_URI}`,
);

const RPC_URL = "an http://, https://, ws:// or wss:// URL";
export const rpcUrl = text(RPC_URL).regex(/^(https?|wss?):\/\/[^\s]+$/, `must be ${RPC_URL}`);

/** The first block of Ethereum, and a second of the year 5138: as milliseconds, the same numbers end in 1973. */
export const [FIRST_SECOND, LAST_SECOND] = [1_438_269_973, 99_999_999_999];
const MOMENT = "must be a moment in unix seconds";

/** Refuses what is another moment when it is read as seconds: milliseconds, and numbers of blocks. */
export const moment = z
  .number({ error: MOMENT })
  .int(MOMENT)
  .min(FIRST_SECOND, `${MOMENT}: no block is older than 2015-07-30`)
  .max(LAST_SECOND, "is in milliseconds or less: write unix seconds");

type Issue = z.core.$ZodIssue;

/** Errors that are named. More suggest the wrong file. */
const MOST = 5;

/**
 * What a schema found wrong, a clause each: `"chain.oracle" must be an address`, with the line where `source` is given.
 */
export function faultsOf(issues: readonly Issue[], source?: Pick<JsonFile, "placesOf">): string[] {
  const named = issues.slice(0, MOST);
  const places = source?.placesOf(named.map(pathOf));
  const faults = named.map((issue, index) => {
    const place = places?.[index];
    return place === undefined ? clauseOf(issue) : `${clauseOf(issue)} (${place})`;
  });
  const more = issues.length - named.length;
  return more === 0 ? faults : [...faults, `${more} more faults`];
}

const pathOf = (issue: Issue): readonly PropertyKey[] =>
  issue.code === "unrecognized_keys" ? [...issue.path, ...issue.keys.slice(0, 1)] : issue.path;

function clauseOf(issue: Issue): string {
  const path = issue.path.map(String).join(".");
  if (issue.code === "unrecognized_keys") {
    const where = path === "" ? "" : ` in "${path}"`;
    return `unknown key${issue.keys.length > 1 ? "s" : ""} ${issue.keys.map((key) => `"${key}"`).join(", ")}${where}`;
  }
  const name = path === "" ? "it" : `"${path}"`;
  // zod's own sentences; those of the schemas go on after the name.
  if (issue.code === "invalid_type" && issue.message.startsWith("Invalid")) {
    const isMissing = issue.message.endsWith("received undefined");
    return `${name} ${isMissing ? "is missing" : `must be of the type ${issue.expected}`}`;
  }
  const message = issue.code === "invalid_key" ? (issue.issues[0]?.message ?? issue.message) : issue.message;
  return `${name} ${message}`;
}

/** "127.0.0.1:7101" or "[::1]:7101" in its two parts. */
export function splitSocket(address: string): { host: string; port: number } {
  const at = address.lastIndexOf(":");
  const host = address.slice(0, at).replace(/^\[|\]$/g, "");
  return { host, port: Number(address.slice(at + 1)) };
}
