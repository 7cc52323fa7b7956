import { Interface } from "ethers";
import type { EventFragment } from "ethers";
import { lowerHex } from "./hex.ts";

const decoder = new Interface([]);

/**
 * The first of some events that a log fits, with its named arguments. Addresses are in lower case. Forks index different
 * arguments of one event, so the number of topics must fit too.
 */
export function findEvent<Known extends { readonly fragment: EventFragment; readonly topic: string }>(
  log: { readonly topics: readonly string[]; readonly data: string },
  events: readonly Known[],
): (Known & { readonly args: Readonly<Record<string, unknown>> }) | null {
  const known = events.find(
    ({ topic, fragment }) =>
      topic === log.topics[0] &&
      fragment.inputs.filter(({ indexed }) => indexed).length === log.topics.length - 1,
  );
  if (known === undefined) return null;

  const values: readonly unknown[] = decoder.decodeEventLog(known.fragment, log.data, log.topics);
  const named = known.fragment.inputs.flatMap(({ name, type }, place) =>
    name === ""
      ? []
      : [[name, type === "address" ? lowerHex(values[place] as string) : values[place]] as const],
  );

  return { ...known, args: Object.fromEntries(named) };
}
