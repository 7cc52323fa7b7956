/** Constants of a governor that its events do not carry, read in its published source or settings. Amounts in whole tokens. */
export interface GovernorFacts {
  /** Who governs: one DAO can have had several governors. */
  readonly dao: "Compound" | "Uniswap" | "Aave" | "Lido";
  readonly totalSupply: number;
  /** Votes for a proposal that it needs. */
  readonly quorum: number;
  /** Seconds between the end of a vote and the first moment of execution. */
  readonly delaySeconds: number;
  /** Seconds of a vote where blocks do not tell. */
  readonly voteSeconds: number | null;
}

/** On Ethereum: each DAO's voting token, of 18 decimals, its timelock, and the contract that pays the token out without naming it. */
export const TOKENS: Readonly<
  Record<string, Readonly<Record<"token" | "executor", string> & { payer?: string }>>
> = {
  Compound: {
    token: "0xc00e94cb662c3520282e6f5717214004a7f26888",
    executor: "0x6d903f6003cca6255d85cca4d3b5e5146dc33925",
    payer: "0x3d9819210a31b4961b30ef54be2aed79b9c9cd3b",
  },
  Uniswap: {
    token: "0x1f9840a85d5af5bf1d1762f925bdaddc4201f984",
    executor: "0x1a9c8182c09f50c8318d769245bea52c32be35bc",
  },
  Aave: {
    token: "0x7fc66500c84a76ad7e9c93437bfc5ac33e2ddae9",
    executor: "0xee56e2b3d491590b5b31738cc34d5232f378a8d5",
  },
};

const DAY = 86_400;

const COMPOUND: GovernorFacts = {
  dao: "Compound",
  totalSupply: 10_000_000,
  quorum: 400_000,
  delaySeconds: 2 * DAY,
  voteSeconds: null,
};
const UNISWAP: GovernorFacts = {
  dao: "Uniswap",
  totalSupply: 1_000_000_000,
  quorum: 40_000_000,
  delaySeconds: 2 * DAY,
  voteSeconds: null,
};

/**
 * Compound: GovernorAlpha and GovernorBravo, quorumVotes 400,000 COMP, Timelock delay 2 days. Uniswap: GovernorAlpha,
 * 40,000,000 UNI, Timelock 2 days. Aave governance v2: short executor, 2 % of 16,000,000 AAVE, 1 day (the long executor
 * waits longer and needs more). Lido: Aragon Voting, 5 % of 1,000,000,000 LDO, 72 hours of vote and no timelock in these
 * years.
 */
export const GOVERNORS: Readonly<Record<string, GovernorFacts>> = {
  compound_alpha: COMPOUND,
  compound_bravo: COMPOUND,
  uniswap_alpha: UNISWAP,
  uniswap_alphav2: UNISWAP,
  aave_v2: { dao: "Aave", totalSupply: 16_000_000, quorum: 320_000, delaySeconds: DAY, voteSeconds: null },
  lido: {
    dao: "Lido",
    totalSupply: 1_000_000_000,
    quorum: 50_000_000,
    delaySeconds: 0,
    voteSeconds: 3 * DAY,
  },
};
