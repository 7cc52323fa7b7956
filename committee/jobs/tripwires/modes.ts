import { LOCAL_CHAINS } from "../../chain/progress.ts";
import { LEAST_REFERENCES } from "./caution.ts";
import { RULE_NAMES, isGapRule } from "./rules.ts";
import type { RuleName } from "./rules.ts";
import type { Mode } from "./settings.ts";

export type Modes = Readonly<Record<RuleName, Mode>>;

type Named = Readonly<Partial<Record<"feeds" | "exchanges", readonly string[] | undefined>>>;

export const countReferences = ({ feeds = [], exchanges = [] }: Named = {}): number =>
  new Set([...feeds, ...exchanges]).size;

/**
 * The modes of an asset's rules where nobody has chosen them. Each acts, unless one source alone could make it trip. On a local
 * chain nobody manipulates a source.
 */
export function chooseModes(references: number, chainId: number): Modes {
  const isSafe = references >= LEAST_REFERENCES || LOCAL_CHAINS.has(chainId);
  const modes = RULE_NAMES.map((rule) => [rule, isGapRule(rule) && !isSafe ? "alert" : "act"]);

  return Object.fromEntries(modes) as Modes;
}

/** What a deployment's record says of the tripwires, by token. */
interface Recorded {
  readonly chainId: number;
  readonly secondPrices?: Readonly<Record<string, Named>> | undefined;
  readonly rules?: Readonly<Record<string, Partial<Modes>>> | undefined;
  readonly ownRules?: readonly unknown[] | undefined;
}

/** The section `tripwires` of a member's node.json: the modes that the parameters state, and else those that are safe. */
export function listTripwires({ chainId, secondPrices = {}, rules = {}, ownRules = [] }: Recorded): object {
  const assets = Object.keys({ ...secondPrices, ...rules }).map((token) => {
    const sources = secondPrices[token];

    return [
      token,
      { ...sources, rules: { ...chooseModes(countReferences(sources), chainId), ...rules[token] } },
    ];
  });

  return {
    rules: chooseModes(0, chainId),
    cautious: true,
    assets: Object.fromEntries(assets) as object,
    ...(ownRules.length > 0 && { own: ownRules }),
  };
}
