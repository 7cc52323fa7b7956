import { RULE_NAMES, RULES, THRESHOLDS } from "../../../committee/jobs/tripwires/rules.ts";
import type { Reading, RuleName } from "../../../committee/jobs/tripwires/rules.ts";
import type { TripwiresState } from "../../../committee/jobs/tripwires/types.ts";
import type { Common, Hour } from "../recording.ts";
import { pricesOf } from "./stories.ts";
import type { Story } from "./stories.ts";
import type { VaultPosition } from "./vaults.ts";
import type { Position } from "./world.ts";

export const BLOCK_S = 12;

interface VaultSides {
  readonly guarded: VaultPosition;
  readonly control: VaultPosition;
}

/** One block of an incident. `hour` is its time. */
export interface IncidentBlock extends Hour {
  readonly incident: {
    readonly block: number;
    /** From the story's start. */
    readonly second: number;
    readonly feedUsd: number;
    readonly marketUsd: number;
    readonly isFrozen: boolean;
    readonly guarded: Position;
    readonly control: Position;
    /** Where the story has Morpho vaults. */
    readonly vault?: VaultSides & { readonly isFrozen: boolean };
  };
  /** What the first node shows; undefined where it is dead. */
  readonly tripwires: TripwiresState | undefined;
}

/** What an incident comes to. */
export interface IncidentSum extends Pick<Common, "committee"> {
  readonly guarded: Position;
  readonly control: Position;
  /** All null where nothing was frozen. */
  readonly tripwire: {
    readonly rule: RuleName | null;
    /** From the first block that shows the sign to the one that freezes. */
    readonly blocksToFreeze: number | null;
    /** From the story's start, on the chain's clock. */
    readonly secondsToFreeze: number | null;
    readonly evidence: string | null;
    /** Of the order, for `verify --order` while the chain runs. */
    readonly txHash: string | null;
  };
  /** The same attack in one transaction: on the guarded pool with trailing caps, and on its twin. */
  readonly oneTransaction: { readonly guarded: Position; readonly control: Position };
  /** Where the story has Morpho vaults. `suppliedUsd` is what each had in its market, `savedUsd` the gap in bad debt. */
  readonly vault?: VaultSides & {
    readonly suppliedUsd: number;
    readonly savedUsd: number;
    readonly tripwire: Omit<IncidentSum["tripwire"], "blocksToFreeze">;
  };
  /** All of that in words. */
  readonly summary: readonly string[];
}

/** The second of the first block that would trip a rule if one block were enough. It follows from the story, not from the nodes. */
export function firstSignOf(story: Story): number {
  const readingAt = (at: number): Reading => {
    const { feedUsd, marketUsd } = pricesOf(story, at);
    const supply = story.supply + (at >= 0 ? story.minted : 0);
    const backing = story.minted > 0 && { backing: story.supply };
    return {
      ...backing,
      at,
      price: feedUsd,
      floor: story.floor,
      supply,
      others: [{ price: marketUsd, depthUsd: null }],
    };
  };
  const series = [-2, -1].map((block) => readingAt(block * BLOCK_S));
  for (let second = 0; second <= story.market.seconds; second += BLOCK_S) {
    const reading = readingAt(second);
    series.push(reading);
    if (RULE_NAMES.some((rule) => RULES[rule]([...series, reading], THRESHOLDS) !== null)) return second;
  }
  return story.market.seconds;
}
