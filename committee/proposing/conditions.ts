// The calls that let a proposal execute only while scores are low.
import type { PinnedReader } from "../chain/chain-reader.ts";
import { ALL_COLLATERAL, MARKET_KIND } from "../chain/roster.ts";
import { readOptionalView, readView } from "../chain/views.ts";
import { conditionAbi, oracleAbi } from "../lib/abi.ts";
import type { Call } from "../lib/calls.ts";
import { ReviewError } from "../lib/errors.ts";
import type { Hex } from "../lib/hex.ts";
import { printable } from "../lib/words.ts";
import { readSymbol } from "../pool/symbols.ts";
import { WHOLE_POOL } from "./lines.ts";
import type { Condition } from "./wishes.ts";

export interface ConditionPlace {
  /** The `ScoreCondition`. */
  readonly contract: Hex | undefined;
  /** Without it, a line may name a score of any pool. */
  readonly pool: Hex | undefined;
}

/** The markets of a condition's oracle, each with the words by which a line may name it. */
async function listScores(address: Hex, pool: Hex | undefined, at: PinnedReader) {
  const oracle = oracleAbi.at(address);

  const scores = (await readView(oracle.marketIds(), at)).map(async (id) => {
    const { kind, target, subject } = await readView(oracle.marketOf(id), at);
    const asset: Hex = `0x${subject.slice(-40)}`;
    const isWholePool = Number(kind) === MARKET_KIND.Pool && asset === ALL_COLLATERAL;
    const name = isWholePool ? WHOLE_POOL : ((await readSymbol(asset, at)) ?? asset);

    const hasShortName =
      target === (pool ?? target) && (isWholePool || Number(kind) === MARKET_KIND.Collateral);
    return { id, name, words: hasShortName ? [id, asset, name.toLowerCase()] : [id] };
  });
  return Promise.all(scores);
}

export async function planConditions(
  conditions: readonly Condition[],
  { contract, pool }: ConditionPlace,
  at: PinnedReader,
): Promise<{ readonly steps: readonly Call[]; readonly names: Readonly<Record<string, string>> }> {
  if (conditions[0] === undefined) return { steps: [], names: {} };
  if (contract === undefined)
    throw new ReviewError(
      `${conditions[0].place} has a condition: name the ScoreCondition with --condition, or as "proposals.condition" in node.json.`,
    );

  const oracle = await readOptionalView(conditionAbi.at(contract).oracle(), at);
  if (oracle === null) throw new ReviewError(`There is no ScoreCondition at ${contract}: check --condition.`);

  const [scores, roundLength] = await Promise.all([
    listScores(oracle, pool, at),
    readView(oracleAbi.at(oracle).roundLength(), at),
  ]);
  const bounds = conditions.map(({ asset, belowBps, place }) => {
    const [score, other] = scores.filter(({ words }) => words.includes(asset.toLowerCase()));
    if (score === undefined)
      throw new ReviewError(
        `${place} asks for the score of ${printable(asset)}, which the committee does not score in this pool.`,
      );
    if (other !== undefined)
      throw new ReviewError(
        `${place} names ${printable(asset)}, which two scores have: write the market's id.`,
      );
    if (belowBps === 0n)
      throw new ReviewError(`${place} asks for a score below 0 %, which never comes: raise the bound.`);

    // One round may be missing.
    return {
      ...score,
      call: conditionAbi.at(contract).requireScoreBelow(score.id, belowBps, 2n * roundLength),
    };
  });

  return {
    steps: [...new Map(bounds.map(({ call }) => [call.data, call])).values()],
    names: Object.fromEntries(bounds.map(({ id, name }) => [id, name])),
  };
}
