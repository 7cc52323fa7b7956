import type { Member } from "../../chain/roster.ts";

type Needs = Readonly<Record<"members" | "models" | "operators", number>>;

/** What these members lack for a signature that the contracts take; null if nothing. */
export function explainNoQuorum(able: readonly Member[], needs: Needs): string | null {
  const counts: Needs = {
    members: able.length,
    models: new Set(able.map(({ modelHash }) => modelHash)).size,
    operators: new Set(able.map(({ operator }) => operator)).size,
  };
  const short = (["members", "models", "operators"] as const).find((kind) => counts[kind] < needs[kind]);

  return short === undefined
    ? null
    : `it takes ${needs[short]} ${short}, and suspensions and retired models leave ${counts[short]}`;
}
