import { uniformFrom } from "../../committee/lib/random.ts";

export type Dice = ReturnType<typeof createDice>;

/** Every choice of a simulation or a fuzzer: the same for the same seed. */
export function createDice(seed: number) {
  const uniform = uniformFrom(Math.imul(seed, 0x9e3779b1));
  /** A whole number, both ends included. */
  const between = (least: number, most: number): number => least + Math.floor(uniform() * (most - least + 1));
  const chance = (share: number): boolean => uniform() < share;
  return {
    between,
    chance,
    pick: <T>(items: readonly T[]): T => items[between(0, items.length - 1)] as T,
    some: <T>(items: readonly T[]): T[] => items.filter(() => chance(0.5)),
    shuffled: <T>(items: readonly T[]): T[] =>
      items
        .map((item) => ({ item, place: uniform() }))
        .sort((a, b) => a.place - b.place)
        .map(({ item }) => item),
    hex: (bytes: number): `0x${string}` =>
      `0x${Buffer.from(Array.from({ length: bytes }, () => between(0, 255))).toString("hex")}`,
  };
}
