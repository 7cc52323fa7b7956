// Lays one part of node.json over another, and tells what that has changed.
import { hostOf } from "../../lib/secrets.ts";

type Fields = Readonly<Record<string, unknown>>;

/** What tells the items of a list apart. */
const ID_KEYS = ["pool", "governor", "publicKey", "name", "chainId"];
/** Lists to which an operator may add items, and keys to the items. */
const SHARED_LISTS = ["pools", "governors", "chains"];
/** Objects that are decided as a whole. */
const WHOLE_OBJECTS = ["markets", "rules", "escrow"];

const isFields = (value: unknown): value is Fields =>
  typeof value === "object" && value !== null && !Array.isArray(value);

const idOf = (item: unknown): string | undefined => {
  const id = isFields(item) ? ID_KEYS.map((key) => item[key]).find((one) => one !== undefined) : undefined;

  return typeof id === "string" || typeof id === "number" ? String(id).toLowerCase() : undefined;
};

function mergeValue(name: string, below: unknown, above: unknown): unknown {
  if (isFields(above))
    return mergeConfig(isFields(below) && !WHOLE_OBJECTS.includes(name) ? below : {}, above);
  if (!Array.isArray(above) || !Array.isArray(below) || !SHARED_LISTS.includes(name)) return above;
  if (![...(above as unknown[]), ...(below as unknown[])].every(isFields)) return above;

  const findIn = (list: readonly unknown[], item: unknown): unknown =>
    list.find((one) => idOf(one) === idOf(item));

  return [
    ...above.map((item) => mergeValue("", findIn(below, item), item)),
    ...(below as unknown[]).filter((item) => findIn(above, item) === undefined),
  ];
}

/** What `above` does not name stays, and what it sets to undefined goes. Addresses are the same key in either letter case. */
export function mergeConfig(below: object, above: object): Fields {
  const merged = new Map<string, unknown>(Object.entries(below));

  for (const [name, value] of Object.entries(above)) {
    const key = [...merged.keys()].find((one) => one.toLowerCase() === name.toLowerCase()) ?? name;

    if (value === undefined) merged.delete(key);
    else merged.set(key, mergeValue(name, merged.get(key), value));
  }

  return Object.fromEntries(merged);
}

function listLeaves(value: unknown, path: string): (readonly [path: string, text: string])[] {
  if (isFields(value))
    return Object.entries(value).flatMap(([key, one]) => listLeaves(one, path ? `${path}.${key}` : key));
  if (Array.isArray(value) && value.length > 0 && value.every(isFields))
    return value.flatMap((item, place) => listLeaves(item, `${path}[${nameItem(item) ?? place}]`));

  return value === undefined ? [] : [[path, JSON.stringify(value)]];
}

/** A peer's transport key is long, and stays when its report key changes. */
const nameItem = (item: Fields): string | undefined =>
  "publicKey" in item ? idOf(item)?.slice(0, 10) : idOf(item);

/** The URLs of endpoints and webhooks hold keys. */
const hideSecrets = (text: string): string =>
  text.replaceAll(
    /(https?|wss?):\/\/(?:[^"\\]|\\.)*/g,
    (url, scheme: string) => `${scheme}://${hostOf(url)}/…`,
  );

/** A line for each value that differs. */
export function listDifferences(before: unknown, after: unknown): string[] {
  const old = new Map(listLeaves(before, ""));
  const next = new Map(listLeaves(after, ""));
  const isSame = (a = "", b = ""): boolean =>
    /^\W*0x/.test(a) ? a.toLowerCase() === b.toLowerCase() : a === b;

  return [...new Set([...old.keys(), ...next.keys()])]
    .filter((path) => !isSame(old.get(path), next.get(path)))
    .flatMap((path) => [
      ...(old.has(path) ? [`- ${path}: ${old.get(path) ?? ""}`] : []),
      ...(next.has(path) ? [`+ ${path}: ${next.get(path) ?? ""}`] : []),
    ])
    .map(hideSecrets);
}
