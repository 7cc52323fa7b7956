// What is true on the chain. Nothing here asks a node, or uses the code of the web app or of `dev`.
import { formatEther, id as hashText, isError } from "ethers";
import { VISITOR } from "../../../scripts/dev/accounts.ts";
import { findReserve } from "./contracts.ts";
import type { Contracts, Reserve } from "./contracts.ts";

/** OpenZeppelin's `ProposalState`. */
const STATES = [
  "pending",
  "active",
  "canceled",
  "defeated",
  "succeeded",
  "queued",
  "expired",
  "executed",
] as const;
/** The gate's `RiskReason.NoScoreInTime`. */
const NO_SCORE_IN_TIME = 3n;

/** The rule `price-gap` trips at 10 % after five minutes. Between these two gaps, a tripwire may or may not be active. */
const TRIPPING_GAP = 0.11;
const CLOSED_GAP = 0.01;
const TRIPPING_S = 320;

export interface VoteFacts {
  readonly id: bigint;
  readonly marketId: string;
  readonly title: string;
  readonly state: (typeof STATES)[number];
  /** In whole votes. The quorums are 0 while it is pending. */
  readonly for: number;
  readonly against: number;
  readonly abstain: number;
  readonly quorum: number;
  readonly normalQuorum: number;
  readonly hasVisitorVoted: boolean;
  readonly isClassFinal: boolean;
  readonly hasMissedScore: boolean;
  readonly extraDelaySeconds: number;
  readonly closesAt: number;
  /** 0 until it is queued. */
  readonly executableAt: number;
  /** Null if it has no condition. */
  readonly doesConditionHold: boolean | null;
  readonly isExecutable: boolean;
}

export interface MarketFacts {
  readonly symbol: string;
  readonly ltvBps: number;
  readonly isFrozen: boolean;
}

export interface LoanFacts {
  readonly health: number;
  readonly healthAtReference: number;
  /** Of the tripwire on the collateral's price. */
  readonly tripwire: "active" | "quiet" | "either";
  readonly hasTerms: boolean;
  /** Why its terms do not protect it. */
  readonly obstacles: readonly string[];
}

export interface Facts {
  readonly now: number;
  readonly timelockSeconds: number;
  readonly votes: readonly VoteFacts[];
  readonly markets: readonly MarketFacts[];
  readonly loan: LoanFacts;
}

export async function readFacts(contracts: Contracts): Promise<Facts> {
  const { provider, timelock, reserves } = contracts;
  const now = (await provider.getBlock("latest"))!.timestamp;
  const markets = await Promise.all(reserves.map((reserve) => readMarket(contracts, reserve)));

  return {
    now,
    timelockSeconds: Number(await timelock.getMinDelay()),
    votes: await readVotes(contracts),
    markets,
    loan: await readLoan(contracts, markets, now),
  };
}

/** The first block from this time on, or the newest one. */
export async function findBlockFrom({ provider }: Contracts, time: number): Promise<number> {
  let low = 0;
  let high = await provider.getBlockNumber();

  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if ((await provider.getBlock(middle))!.timestamp < time) low = middle + 1;
    else high = middle;
  }

  return low;
}

export async function readMarket(
  { pool }: Contracts,
  { symbol, asset }: Reserve,
  blockTag: number | "latest" = "latest",
): Promise<MarketFacts> {
  const { data } = await pool.getConfiguration(asset, { blockTag });

  // The bits are those of Aave's ReserveConfiguration.sol.
  return { symbol, ltvBps: Number(data & 0xffffn), isFrozen: ((data >> 57n) & 1n) === 1n };
}

async function succeeds(call: Promise<unknown>): Promise<boolean> {
  try {
    await call;
    return true;
  } catch (error) {
    if (isError(error, "CALL_EXCEPTION")) return false;
    throw error;
  }
}

const toWhole = (amount: bigint): number => Number(formatEther(amount));

async function readVotes({ governor, provider, conditionAddress }: Contracts): Promise<VoteFacts[]> {
  const events = await governor.queryFilter(governor.filters.ProposalCreated());

  const reads = events.map(async ({ args }): Promise<VoteFacts> => {
    const [id, , targets, values, , calldatas, snapshot, , text] = args;
    const state = STATES[Number(await governor.state(id))]!;
    const risk = await governor.proposalRisk(id);
    const tally = await governor.proposalVotes(id);
    const condition = calldatas[[...targets].indexOf(conditionAddress)];
    const execute = (): Promise<bigint> =>
      governor.execute.staticCall([...targets], [...values], [...calldatas], hashText(text));

    return {
      id,
      marketId: await governor.proposalMarketId(id),
      title: text.split("\n")[0]!.replace("# ", ""),
      state,
      for: toWhole(tally.forVotes),
      against: toWhole(tally.againstVotes),
      abstain: toWhole(tally.abstainVotes),
      quorum: state === "pending" ? 0 : toWhole(await governor.quorumRequired(id)),
      normalQuorum: state === "pending" ? 0 : toWhole(await governor.quorum(snapshot)),
      hasVisitorVoted: await governor.hasVoted(id, VISITOR.address),
      isClassFinal: risk.isFinal,
      hasMissedScore: risk.reason === NO_SCORE_IN_TIME,
      extraDelaySeconds: Number(risk.extraDelay),
      closesAt: Number(await governor.proposalDeadline(id)),
      executableAt: Number(await governor.proposalEta(id)),
      doesConditionHold:
        condition === undefined
          ? null
          : await succeeds(provider.call({ to: conditionAddress, data: condition })),
      isExecutable: state === "queued" && (await succeeds(execute())),
    };
  });

  return Promise.all(reads);
}

/** The market's price as a share of the pool's. */
async function readPriceRatio(
  { poolFeed, referenceFeed }: Reserve,
  blockTag: number | "latest",
): Promise<number> {
  const [, inPool] = await poolFeed.latestRoundData({ blockTag });
  const [, reference] = await referenceFeed.latestRoundData({ blockTag });

  return Number(reference) / Number(inPool);
}

async function readLoan(
  contracts: Contracts,
  markets: readonly MarketFacts[],
  now: number,
): Promise<LoanFacts> {
  const { pool, deleverager, collateralToken } = contracts;
  const health = toWhole((await pool.getUserAccountData(VISITOR.address)).healthFactor);

  const weth = findReserve(contracts, "WETH");
  const ratio = await readPriceRatio(weth, "latest");
  const earlierRatio = await readPriceRatio(weth, (await findBlockFrom(contracts, now - TRIPPING_S)) - 1);
  const hasTripped = [ratio, earlierRatio].every((one) => Math.abs(one - 1) >= TRIPPING_GAP);

  const terms = await deleverager.termsOf(VISITOR.address);
  const allowance = await collateralToken.allowance(VISITOR.address, deleverager);
  const obstacles = {
    "the terms have expired": terms.expiry < now,
    "the allowance is missing": allowance < (await collateralToken.balanceOf(VISITOR.address)),
    "WETH is frozen": markets.some(({ symbol, isFrozen }) => symbol === "WETH" && isFrozen),
    "the feed of WETH has tripped": hasTripped,
    "it can be liquidated": health < 1,
  };

  return {
    health,
    healthAtReference: health * ratio,
    tripwire: hasTripped ? "active" : Math.abs(ratio - 1) < CLOSED_GAP ? "quiet" : "either",
    hasTerms: terms.collaterals.length > 0,
    obstacles: Object.entries(obstacles).flatMap(([why, stands]) => (stands ? why : [])),
  };
}
