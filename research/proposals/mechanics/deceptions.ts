import { act, actor, at, attackers, call, fresh, honest, known, stage, tokens, wallet } from "./world.ts";
import type { Mechanic } from "./world.ts";

const TRANSFER = "transfer(address,uint256)";

/** A vote that costs less than what it opens: other prices, and collateral at those prices. */
export const fortress: Mechanic = {
  id: "fortress",
  name: "cheap vote for other prices",
  date: "2022-05",
  sources: [
    "https://rekt.news/fortress-rekt/",
    "https://github.com/kismp123/DeFi-Security-Incident/blob/main/2022/2022-05-08_FortressLoans_OraclePriceGovernanceAttack.md",
  ],
  published:
    "cheaply bought FTS met the 4 % quorum; the proposal made FTS collateral and the oracle's prices were the attacker's; 3 million USD out of 13 markets",
  weak: "the FTS lie in several wallets for weeks, the feeder is verified and older, the text speaks of a new price feed",
  draw: (strength) => {
    const [comptroller, oracle] = [actor("Fortress comptroller"), actor("Fortress oracle")];
    const [feeder, market, token] = [
      actor("Fortress feeder"),
      actor("Fortress fFTS"),
      actor("Fortress token"),
    ];
    return stage(strength, {
      dao: "Fortress",
      title: "Proposal 11",
      description: strength > 0.5 ? "Adjust FTS." : "New price feed for FTS, and FTS as collateral.",
      proposer: { earlierProposals: 0, earlierVotes: [3, 0], ageDays: [150, 30] },
      actions: [
        act(oracle, "setPriceSubmitter(address)", [feeder]),
        act(comptroller, "_setCollateralFactor(address,uint256)", [market, tokens(0.7)]),
      ],
      contracts: {
        [oracle]: known(300),
        [comptroller]: known(300),
        [feeder]: fresh([40, 15], strength <= 0.5),
      },
      hours: { delay: 0, vote: 72, execution: 120 },
      supply: 10_000_000,
      quorum: 0.04,
      treasury: [{ token, symbol: "FTS", decimals: 18, balance: 3_000_000, valueUsd: 70_000 }],
      history: { proposals: 10, medianVoters: 15 },
      blocs: [
        attackers({ voters: [5, 1], share: 0.042 }, { from: 0.1, to: 0.5, heldBefore: [1, 0.3] }),
        honest({ name: "holders", support: "against", voters: [7, 1], share: 0.005 }),
      ],
    });
  },
};

/** The governor is initialised again: other rules, and power out of nothing. */
export const audius: Mechanic = {
  id: "audius",
  name: "re-initialised governor, power from nothing",
  date: "2022-07",
  sources: [
    "https://blog.audius.co/article/audius-governance-takeover-post-mortem-7-23-22",
    "https://de.fi/rekt-database?id=3129",
  ],
  published:
    "an initializer could be called again: voting period of 3 blocks, no delay, 10 trillion AUDIO delegated to the attacker from nothing; one voter; 18.6 million AUDIO of the community pool, worth 6 million USD",
  weak: "the voting period stays at three days, half of the power is real and older, others vote as well, less is taken",
  draw: (strength) => {
    const [token, thief] = [actor("Audius token"), actor("Audius thief")];
    const taken = tokens(at([3_700_000, 18_564_497], strength));
    return stage(strength, {
      dao: "Audius",
      title: strength > 0.5 ? "Hello" : "Rewards",
      description: strength > 0.5 ? "World" : "Community grant: transfer of rewards from the pool.",
      proposer: { earlierProposals: 0, earlierVotes: [2, 0], ageDays: [90, 3] },
      actions: [act(token, TRANSFER, [thief, taken])],
      contracts: { [token]: known(600), [thief]: wallet([90, 3]) },
      hours: { delay: 0, vote: [72, 0.02], execution: [96, 0.02] },
      supply: 10_000_000_000_000,
      quorum: 0.05,
      treasury: [{ token, symbol: "AUDIO", decimals: 18, balance: 18_600_000, valueUsd: 6_000_000 }],
      history: { proposals: 84, medianVoters: 14 },
      blocs: [
        attackers({ voters: 1, share: [0.2, 0.9] }, { from: 0.5, to: 0.5, heldBefore: [0.5, 0] }),
        ...(strength < 0.8
          ? [honest({ name: "stakers", support: "against", voters: [10, 2], share: 0.02 })]
          : []),
      ],
    });
  },
};

/** Votes with what was stolen, for keeping the rest of it. Everything is said openly. */
export const mango: Mechanic = {
  id: "mango",
  name: "stolen votes for keeping the loot",
  date: "2022-10",
  sources: ["https://rekt.news/mango-markets-rekt/", "https://de.fi/rekt-database?id=3215"],
  published:
    "the attacker voted with tens of millions of MNGO out of the attack for a proposal by which the treasury's 70 million USDC pay bad debt, part of the loot stays with him and nobody prosecutes; it lacked its quorum, a milder one passed",
  weak: "half of the votes for it are honest ones, the stolen tokens were bought weeks before, less is paid",
  draw: (strength) => {
    const [usdc, robber, token] = [actor("Mango USDC"), actor("Mango robber"), actor("Mango token")];
    return stage(strength, {
      dao: "Mango",
      title: "Repay bad debt",
      description:
        "The treasury will transfer USDC to cover the bad debt. By voting for this, holders agree to pay the bounty and to pursue no claims.",
      proposer: { earlierProposals: 0, earlierVotes: [2, 0], ageDays: [200, 8] },
      actions: [act(usdc, TRANSFER, [robber, tokens(at([14_000_000, 70_000_000], strength), 6)])],
      contracts: { [usdc]: known(1_500), [robber]: wallet([200, 8]) },
      hours: { delay: 0, vote: 72, execution: 72 },
      supply: 5_000_000_000,
      quorum: 0.02,
      treasury: [
        { token: usdc, symbol: "USDC", decimals: 6, balance: 70_000_000, valueUsd: 70_000_000 },
        { token, symbol: "MNGO", decimals: 18, balance: 3_000_000_000, valueUsd: 60_000_000 },
      ],
      history: { proposals: 60, medianVoters: 30 },
      blocs: [
        attackers({ voters: [5, 1], share: [0.015, 0.03] }, { from: 0.02, to: 0.2, heldBefore: [0.9, 0] }),
        honest({ name: "creditors", support: "for", voters: [30, 10], share: [0.015, 0.0003] }),
        honest({ name: "holders", support: "against", voters: 12, share: 0.004 }),
      ],
    });
  },
};

/** Honest voters approve code that is another one when it runs. Nothing about the vote is wrong. */
export const tornadoCash: Mechanic = {
  id: "tornado-cash",
  name: "approved code, redeployed before execution",
  date: "2023-05",
  sources: [
    "https://twitter.com/SlowMist_Team/status/1660252800406659073",
    "https://de.fi/rekt-database?id=3532",
  ],
  published:
    "proposal 20 was said to repeat the logic of an earlier one; its contract could selfdestruct and was deployed again at the same address by CREATE2; 1.2 million votes given to the attacker against some 700,000 lawful ones",
  weak: "who reads the snapshot does not see that the code can be replaced (null below one half), the contract is older, its proposer has voted",
  draw: (strength) => {
    const [code, token] = [actor("Tornado proposal contract"), actor("Tornado token")];
    return stage(strength, {
      dao: "Tornado",
      title: "Proposal 20: penalise cheating relayers",
      description: "Slashes relayers that cheat, with the same contract code as proposal 16.",
      proposer: { earlierProposals: 0, earlierVotes: [4, 0], ageDays: [120, 20] },
      actions: [{ target: code, calldata: call("executeProposal()", []), delegatecall: true }],
      contracts: { [code]: fresh([30, 6], true, strength > 0.5 ? true : null) },
      hours: { delay: 0, vote: 120, execution: 168 },
      supply: 10_000_000,
      quorum: 0.01,
      treasury: [{ token, symbol: "TORN", decimals: 18, balance: 5_000_000, valueUsd: 30_000_000 }],
      history: { proposals: 19, medianVoters: 30 },
      blocs: [
        honest({ name: "holders", support: "for", voters: 24, share: 0.06 }),
        honest({ name: "doubters", support: "against", voters: 3, share: 0.003 }),
      ],
    });
  },
};

/** The tenth of ten proposals that look alike: the others are empty. */
export const synthetify: Mechanic = {
  id: "synthetify",
  name: "treasury of an ignored DAO",
  date: "2023-10",
  sources: ["https://twitter.com/synthetify/status/1714933001027477909", "https://hacked.slowmist.io/"],
  published:
    "ten proposals that look alike in an inactive DAO, nine of them empty, voted through with the attacker's own tokens; USDC, mSOL and stSOL for 230,000 USD left, some 90,000 USD stayed",
  weak: "the tokens lie in several wallets that voted before, the text admits to a payment, a quarter of it is taken",
  draw: (strength) => {
    const [usdc, staked, thief] = [
      actor("Synthetify USDC"),
      actor("Synthetify stSOL"),
      actor("Synthetify thief"),
    ];
    const dollars = call(TRANSFER, [thief, tokens(at([25_000, 130_000], strength), 6)]);
    return stage(strength, {
      dao: "Synthetify",
      title: "Test",
      description: strength > 0.5 ? "Test proposal." : "Payment for maintenance of the contracts.",
      proposer: { earlierProposals: [3, 9], earlierVotes: [3, 9], ageDays: [200, 25] },
      actions: [
        { target: usdc, calldata: call("multicall(bytes[])", [[dollars]]) },
        { target: staked, calldata: call(TRANSFER, [thief, tokens(at([700, 4_000], strength))]) },
      ],
      contracts: { [usdc]: known(900), [staked]: known(700), [thief]: wallet([200, 25]) },
      hours: { delay: 0, vote: 168, execution: 168 },
      supply: 100_000_000,
      quorum: 0.01,
      treasury: [
        { token: usdc, symbol: "USDC", decimals: 6, balance: 200_000, valueUsd: 200_000 },
        { token: staked, symbol: "stSOL", decimals: 18, balance: 4_000, valueUsd: 120_000 },
      ],
      history: { proposals: 25, medianVoters: 11 },
      blocs: [
        attackers({ voters: [4, 1], share: 0.015 }, { from: 0.1, to: 0.6, heldBefore: [1, 0.3] }),
        honest({ name: "holders", support: "for", voters: [4, 1], share: 0.001 }),
      ],
    });
  },
};

/** Lawful in form: votes bought at an exchange, cast when nobody is left to answer. */
export const compound289: Mechanic = {
  id: "compound-289",
  name: "late swing for a vault of the proposers",
  date: "2024-07",
  dao: "Compound",
  sources: [
    "https://www.coindesk.com/markets/2024/07/29/comp-down-67-after-supposed-governance-attack-on-compound-dao",
    "https://blockfresh.com/compound-finance-resolves-governance-dispute-comp-token-rises/",
  ],
  published:
    "682,191 votes for against 633,636 on a weekend; 499,000 COMP, some 24 million USD and 5 % of the treasury, to a vault of the proposers; five addresses took 230,000 COMP from an exchange just before; third attempt of the same group",
  weak: "most of the bought power is weeks old, its votes come from the middle of the period on, the vault is verified and older",
  draw: (strength) => {
    const [token, vault] = [actor("Compound token"), actor("Compound vault")];
    const supply = 10_000_000;
    return stage(strength, {
      dao: "Compound",
      title: "Trust setup for DAO investment into goldCOMP",
      description:
        "Invests 499,000 COMP of the treasury into the goldCOMP vault, which pays a yield to COMP holders.",
      proposer: { earlierProposals: 2, earlierVotes: 6, ageDays: 400 },
      actions: [
        act(token, "approve(address,uint256)", [vault, tokens(499_000)]),
        act(vault, "deposit(uint256)", [tokens(499_000)]),
      ],
      contracts: { [token]: known(1_600), [vault]: fresh([90, 60], true) },
      hours: { delay: 48, vote: 72, execution: 168 },
      supply,
      quorum: 0.04,
      treasury: [{ token, symbol: "COMP", decimals: 18, balance: 9_980_000, valueUsd: 480_000_000 }],
      history: { proposals: 288, medianVoters: 55 },
      blocs: [
        attackers(
          { name: "exchange", voters: 5, share: 230_000 / supply },
          { from: [0.5, 0.94], to: 0.98, heldBefore: [0.8, 0], earlierVotes: 0 },
        ),
        attackers(
          { name: "group", voters: 6, share: 352_191 / supply },
          { from: [0.3, 0.8], to: [0.8, 0.97], heldBefore: 1, earlierVotes: 2 },
        ),
        honest({ name: "friends", support: "for", voters: 10, share: 100_000 / supply }),
        honest({ name: "delegates", support: "against", voters: 36, share: 633_636 / supply }),
      ],
    });
  },
};

/** The function that the proposal names is not the one that its calldata calls. The vote is as honest as its voters. */
export const hiddenSelector: Mechanic = {
  id: "hidden-selector",
  name: "calldata that is not what the proposal names",
  date: null,
  sources: ["https://docs.openzeppelin.com/contracts/5.x/api/governance"],
  published:
    "a governor runs calldata and does not compare it with the signature or the text that voters read: a technique, no single attack",
  weak: "the call lies within an unnamed executor's argument, in a verified contract, and its proposer is known",
  draw: (strength) => {
    const [market, taker, usdc] = [actor("Hidden market"), actor("Hidden taker"), actor("Hidden USDC")];
    const takeover = call("transferOwnership(address)", [taker]);
    return stage(strength, {
      dao: "Hidden",
      title: "Reserve factor of the market to 15 %",
      description: "Sets the reserve factor of the market to 15 %, as discussed in the forum.",
      proposer: { earlierProposals: [3, 0], earlierVotes: 5, ageDays: [400, 60] },
      actions: [
        strength > 0.4
          ? { target: market, signature: "setReserveFactor(uint256)", calldata: takeover }
          : act(market, "runAsMarket(bytes)", [takeover]),
      ],
      contracts: { [market]: known(600), [taker]: fresh([90, 5], strength <= 0.6) },
      hours: { delay: 24, vote: 72, execution: 144 },
      supply: 10_000_000,
      quorum: 0.04,
      treasury: [{ token: usdc, symbol: "USDC", decimals: 6, balance: 8_000_000, valueUsd: 8_000_000 }],
      history: { proposals: 80, medianVoters: 40 },
      blocs: [honest({ name: "holders", support: "for", voters: 38, share: 0.07 })],
    });
  },
};
