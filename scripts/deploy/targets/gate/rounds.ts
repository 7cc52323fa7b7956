import type { Chain } from "../../engine/chain.ts";
import type { ExistingDao } from "./dao/check-governor.ts";
import type { Rounds } from "../../schemas/gate.ts";
import { ParametersError } from "../../parameters.ts";
import { checkScoreWindow, findDefaultWindow } from "./score-window.ts";

/** In seconds. Longer rounds cost less gas, and shorter ones score a proposal sooner. */
const ROUND_LENGTHS = [3_600, 1_800, 900, 300, 120];
const SHORTEST_ROUND = 60;

const toRounds = (roundLength: number): Rounds => ({ roundLength, maxAge: 2 * roundLength });

/** The longest rounds of which the score window holds four, so that a missed round makes no harmless proposal Strict. */
export async function findDefaultRounds(
  chain: Chain,
  dao: ExistingDao,
  scoreWindow?: number,
): Promise<Rounds> {
  const window = scoreWindow ?? findDefaultWindow(dao, undefined);

  for (const roundLength of ROUND_LENGTHS) {
    try {
      // It asks for two rounds of the length that it is given.
      await checkScoreWindow(chain, dao, window, 2 * roundLength);
      return toRounds(roundLength);
    } catch (error) {
      if (!(error instanceof ParametersError)) throw error;
    }
  }

  return toRounds(SHORTEST_ROUND);
}
