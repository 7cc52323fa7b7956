import { topicOf } from "../../../committee/chain/logs.ts";
import { executorAbi } from "../../../committee/lib/abi.ts";
import { messageOf } from "../../../committee/lib/errors.ts";
import { USUAL_BUDGET_GAS } from "../../../committee/jobs/deleverager/failures.ts";
import { GWEI } from "./chain.ts";
import type { CrashChain } from "./chain.ts";
import type { Duty, Judge } from "./judge.ts";
import { CAPITAL_USD, TRIGGER } from "./market.ts";
import type { Loan, Market } from "./market.ts";
import type { CrashNode } from "./node.ts";
import { CRASH_BLOCK, ROUND_BLOCKS, findBaseFee, findObstacle } from "./plan.ts";
import type { Plan } from "./plan.ts";

/** The fee is nothing at the trigger of 1.15, and rises as the health falls. Below this it pays for gas, so a repayment is owed. */
const findOwedHealth = ({ gwei }: Plan): number => (gwei > 200 ? 1.1 : 1.13);
/** Above this base fee, the default cap on fees has room for only one repayment in a transaction. */
const ONE_FITS_FROM = 500n * GWEI;
/** So many blocks after a repayment became owed, or every endpoint stalled, the web app must not say "protected" any more. */
const UNSERVED_BLOCKS = 8;
const ORDER_FAILED = topicOf(executorAbi, "OrderFailed");
const LOAN_REPAID = topicOf(executorAbi, "LoanRepaid");
const FREEZE = 3n;
const AT = { blockTag: "latest" };

interface DutiesDeps {
  readonly plan: Plan;
  readonly market: Market;
  readonly chain: CrashChain;
  readonly judge: Judge;
  readonly nodes: readonly CrashNode[];
  readonly keeper: string;
}

/** Reads from the chain itself what is due. */
export class Duties {
  /** Of each loan at the newest block. */
  readonly healths = new Map<Loan, number>();
  readonly #deps: DutiesDeps;
  readonly #members: readonly CrashNode[];
  readonly #keepers: readonly CrashNode[];
  /** Since which block each loan has been owed a repayment. */
  readonly #owedSince = new Map<Loan, number>();
  #firstLtv: bigint | null = null;
  #hasSurprised = false;

  constructor(deps: DutiesDeps) {
    this.#deps = deps;
    this.#members = deps.nodes.filter(({ hasSeat }) => hasSeat);
    this.#keepers = deps.nodes.filter(({ runsKeeper }) => runsKeeper);
  }

  async list(): Promise<Duty[]> {
    return [...(await this.#listOfScores()), ...(await this.#listOfDepeg()), ...(await this.#listOfLoans())];
  }

  /** The web app must call a healthy loan protected while the keeper works, and none that the keeper leaves alone. */
  async checkPage(): Promise<void> {
    const { plan, market, chain, judge } = this.#deps;
    const { height } = chain;
    const isProtected = ({ address }: Loan): Promise<boolean | null> =>
      this.#keepers[0]!.isCalledProtected(address).catch((error: unknown) => {
        if (!this.#isDisturbed())
          judge.note("protected", "answer", `The web app gives no answer: ${messageOf(error)}`);
        return null;
      });
    const healthiest = market.loans.findLast(({ collateral }) => collateral === "WETH")!;

    const isWell = height % 7 === 0 && this.healths.get(healthiest)! > TRIGGER && !this.#isDisturbed();
    if (isWell && (await isProtected(healthiest)) === false)
      judge.note(
        "protected",
        "well",
        `The web app does not call a healthy loan protected, although the keeper works: ${this.#keepers[0]!.lastService}`,
      );

    const isBlind =
      findObstacle(plan, height) === "every endpoint stalls" &&
      height - plan.obstacle!.from === UNSERVED_BLOCKS;
    // A keeper that sees the chain again after a stall is serving its loans.
    const stall =
      plan.obstacle?.kind === "every endpoint stalls" && height >= plan.obstacle.to ? plan.obstacle.to : 0;
    const unserved = [...this.#owedSince].filter(([, since]) => {
      const blocks = height - Math.max(since, stall);
      return blocks > 0 && blocks % UNSERVED_BLOCKS === 0;
    });

    for (const loan of [...unserved.map(([one]) => one), ...(isBlind ? [healthiest] : [])]) {
      const health = this.healths.get(loan)!.toFixed(3);
      if (await isProtected(loan))
        judge.note(
          "protected",
          loan.address,
          `The web app calls the loan against ${loan.collateral} of ${loan.address} protected at a health of ${health}, while the keeper is not serving it.`,
        );
    }
  }

  /** Whether an obstacle stands or has just ended, or the keeper's node has just started or lost its endpoint. */
  #isDisturbed(): boolean {
    const { plan, chain } = this.#deps;
    const restarts = [...plan.restarts]
      .filter(([, index]) => index === this.#keepers[0]!.index)
      .map(([block]) => block);
    const isRecent = (block: number): boolean =>
      chain.height >= block && chain.height - block < UNSERVED_BLOCKS;

    const changes = [0, ...restarts, plan.endpointFault?.from ?? 0, plan.obstacle?.to ?? 0];
    return findObstacle(plan, chain.height) !== null || changes.some(isRecent);
  }

  /** What the keeper has spent on collateral that it keeps, and on gas for nothing. */
  async checkLimits(): Promise<void> {
    const { market, chain, judge, keeper } = this.#deps;
    const { deleverager, tokens, connection } = market;

    const bought = await deleverager.queryFilter(
      deleverager.filters.Deleveraged(undefined, tokens.wstETH),
      chain.first,
    );
    const spentUsd = bought.reduce((sum, { args }) => sum + Number(args.repaid) / 1e6, 0);
    if (spentUsd > CAPITAL_USD)
      judge.note(
        "capital",
        "",
        `The keeper spent USD ${Math.round(spentUsd)} on wstETH, and its limit is ${CAPITAL_USD}.`,
      );

    let wastedGas = 0n;
    for (const { hash } of chain.listMined(keeper).filter(({ to }) => to !== null && to !== tokens.USDC)) {
      const { logs, gasUsed } = (await connection.ethers.provider.getTransactionReceipt(hash!))!;
      // Of a batch that failed in part, each order counts with an equal share of the gas.
      const failed = logs.filter(({ topics }) => topics[0] === ORDER_FAILED).length;
      const repaid = logs.filter(({ topics }) => topics[0] === LOAN_REPAID).length;
      wastedGas += repaid === 0 ? gasUsed : (gasUsed * BigInt(failed)) / BigInt(failed + repaid);
    }
    if (wastedGas > USUAL_BUDGET_GAS)
      judge.note("budget", "", `The keeper burnt ${wastedGas} gas in orders that failed.`);
  }

  /** A report in each round, and once a high score is on chain, the steward's and the guardian's answer. */
  async #listOfScores(): Promise<Duty[]> {
    const { market, chain } = this.#deps;
    const { suite, aave, tokens } = market;
    const round = Math.floor(chain.height / ROUND_BLOCKS);

    const { record } = await suite.oracle.score(suite.idOf("WETH"), AT);
    const { ltv, borrowingEnabled } = await aave.dataProvider.getReserveConfigurationData(tokens.WETH, AT);
    this.#firstLtv ??= ltv;

    const isHigh = record.observedAt >= chain.findTime(CRASH_BLOCK) && record.score >= 62_00n;
    const isReported = record.observedAt >= chain.findTime(round * ROUND_BLOCKS);
    const duties = [
      !isReported && ({ action: "report", name: `The report of round ${round}` } as const),
      isHigh && ltv === this.#firstLtv && ({ action: "hook", name: "A lower LTV of WETH" } as const),
      isHigh && borrowingEnabled && ({ action: "hook", name: "The stop of borrowing WETH" } as const),
    ];
    return duties.flatMap((duty) => (duty === false ? [] : { ...duty, nodes: this.#members }));
  }

  async #listOfDepeg(): Promise<Duty[]> {
    const { plan, market, chain, nodes } = this.#deps;
    if (chain.height < plan.depegBlock) return [];

    const rung = await market.suite.pauseAdapter.rungOf(market.pool, market.tokens.LINK, AT);
    const freeze: Duty[] =
      rung < FREEZE ? [{ action: "freeze", name: "The freeze of LINK", nodes: this.#members }] : [];
    return [
      ...freeze,
      ...nodes.flatMap((node) => this.#listAlert(node, "LINK's price", /LINK/, "tripwire.")),
    ];
  }

  async #listOfLoans(): Promise<Duty[]> {
    const { plan, market, chain } = this.#deps;

    let isQueued = false;
    for (const loan of market.loans) {
      const health =
        Number((await market.aave.pool.getUserAccountData(loan.address, AT)).healthFactor) / 1e18;
      isQueued ||=
        health > (this.healths.get(loan) ?? Infinity) && findBaseFee(plan, chain.height) > ONE_FITS_FROM;
      this.healths.set(loan, health);
      if (health >= findOwedHealth(plan)) this.#owedSince.delete(loan);
      else if (!this.#owedSince.has(loan)) this.#owedSince.set(loan, chain.height);
    }

    this.#hasSurprised ||= this.#owedSince.has(market.quiet);
    if (!this.#hasSurprised && chain.height > plan.surprise.block + 2)
      throw new Error(`The simulation is broken: no loan became due although ${plan.surprise.kind}.`);

    const repayments = [...this.#owedSince.keys()]
      .filter(({ collateral }) => collateral === "WETH" || collateral === "USDC")
      .map(({ address }): Duty => ({
        action: "repayment",
        name: `The repayment of ${address}`,
        nodes: this.#keepers,
        isQueued,
      }));

    // A keeper knows only of the liquidations since its start.
    const [keeper] = this.#keepers as [CrashNode];
    const isRestarted = [...plan.restarts].some(
      ([block, index]) => index === keeper.index && block >= plan.gapBlock - 1,
    );
    const isLiquidated = chain.height > plan.gapBlock && !isRestarted;
    return [
      ...repayments,
      ...(isLiquidated ? this.#listAlert(keeper, "the liquidation", /liquidated/, "check.") : []),
    ];
  }

  #listAlert(node: CrashNode, about: string, words: RegExp, events: string): Duty[] {
    const isTold = this.#deps.judge.alerts.some(
      ({ node: name, event, text }) =>
        name === node.name && event.startsWith(events) && !event.endsWith("blind") && words.test(text),
    );
    return isTold
      ? []
      : [{ action: "alert", name: `The alert of ${node.name} about ${about}`, nodes: [node] }];
  }
}
