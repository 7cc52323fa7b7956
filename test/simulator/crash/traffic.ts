import { MaxUint256 } from "ethers";
import { openBait, openDecoy } from "../../committee/jobs/deleverager/strangers.ts";
import type { Bait } from "../../committee/jobs/deleverager/strangers.ts";
import { createDice } from "../dice.ts";
import type { CrashChain, Traffic } from "./chain.ts";
import { TRIGGER, findOpeningUsd } from "./market.ts";
import type { Loan, Market } from "./market.ts";
import { findPriceShare } from "./plan.ts";
import type { Plan } from "./plan.ts";
import { prepareSurprise, springSurprise } from "./surprises.ts";

const DECOYS = 4;
/** LINK's market falls to this share of its feed's price, and WBTC's price to that share. */
const DEPEG_SHARE = 0.4;
const GAP_SHARE = 0.7;
/** In so many of the blocks with a due loan, the rival repays one just ahead of the keeper. */
const RIVAL_SHARE = 0.25;

/** Everybody but the nodes: feeds, arbitrage, a liquidator, and the plan's strangers. */
export class Others {
  readonly #market: Market;
  readonly #plan: Plan;
  readonly #dice: ReturnType<typeof createDice>;
  #bait: Bait | null = null;

  constructor(market: Market, plan: Plan) {
    this.#market = market;
    this.#plan = plan;
    this.#dice = createDice(plan.seed + 1);
  }

  /** Before the story, while the chain mines each transaction at once. */
  async prepare(): Promise<void> {
    const { hasDecoys, hasBait } = this.#plan;
    const { exchange, tokens, keeper, aave } = this.#market;

    for (let index = 0; hasDecoys && index < DECOYS; index++) await openDecoy(this.#market, index);
    if (hasBait)
      this.#bait = await openBait(exchange, {
        asset: tokens.WETH,
        paid: tokens.USDC,
        price: findOpeningUsd("WETH"),
      });
    await (await this.#market.token("USDC")).connect(keeper).approve(aave.pool, MaxUint256);
    await prepareSurprise(this.#market, this.#plan.surprise.kind);
  }

  /** What they do in the next block. `healths` are those of the block before. */
  plan(chain: CrashChain, healths: ReadonlyMap<Loan, number>): Traffic {
    const block = chain.height + 1;
    const etherUsd = findOpeningUsd("WETH") * findPriceShare(block);

    return {
      before: async () => {
        await this.#bait?.pull();
        await this.#compete(healths);
        if (block === this.#plan.surprise.block) await springSurprise(this.#market, this.#plan.surprise.kind);
        await this.#pushPrices(block, chain.findTime(block));
        await this.#market.ether.moveTo(etherUsd);
      },
      after: async () => {
        await this.#market.ether.moveTo(etherUsd);
        await this.#bait?.lay(etherUsd);
      },
    };
  }

  async #pushPrices(block: number, time: number): Promise<void> {
    const { connection, aave, link } = this.#market;
    const { gapBlock, depegBlock } = this.#plan;
    const push = async (symbol: string, share: number): Promise<void> => {
      const feed = await connection.ethers.getContractAt("ReplayFeed", aave.feeds[symbol]!);
      await feed.push([BigInt(Math.round(findOpeningUsd(symbol) * share * 1e8))], [time]);
    };

    if (findPriceShare(block) !== findPriceShare(block - 1)) {
      await push("WETH", findPriceShare(block));
      await push("wstETH", findPriceShare(block));
    }
    if (block === gapBlock) await push("WBTC", GAP_SHARE);
    if (block === depegBlock) await link.moveTo(DEPEG_SHARE * findOpeningUsd("LINK"));
  }

  async #compete(healths: ReadonlyMap<Loan, number>): Promise<void> {
    const { aave, deleverager, tokens, keeper: rival, request } = this.#market;
    const loans = [...healths];

    for (const [{ collateral, address }] of loans.filter(([, health]) => health < 1))
      await aave.pool
        .connect(rival)
        .liquidationCall(tokens[collateral], tokens.USDC, address, MaxUint256, true);

    const due = loans.filter(
      ([{ collateral }, health]) => collateral === "WETH" && health >= 1 && health < TRIGGER,
    );
    if (this.#plan.hasRival && due.length > 0 && this.#dice.chance(RIVAL_SHARE))
      await deleverager.connect(rival).deleverage({ ...request, borrower: this.#dice.pick(due)[0].address });
  }
}
