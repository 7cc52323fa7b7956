/** What the contracts ask of those who sign. */
export type SignersNeeded = Readonly<Record<"members" | "models" | "operators", number>>;

type Signer = Readonly<Record<"modelHash" | "operator", string>>;

/** What these members lack for a signature that the contracts take, such as "3 models, and they have 2"; null if nothing. */
export function describeShortage(signers: readonly Signer[], needed: SignersNeeded): string | null {
  const countDistinct = (key: keyof Signer): number =>
    new Set(signers.map((one) => one[key].toLowerCase())).size;
  const counts: SignersNeeded = {
    members: signers.length,
    models: countDistinct("modelHash"),
    operators: countDistinct("operator"),
  };
  const short = (["members", "models", "operators"] as const).find((kind) => counts[kind] < needed[kind]);

  return short === undefined ? null : `${needed[short]} ${short}, and they have ${counts[short]}`;
}
