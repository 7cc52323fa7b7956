import type { Hex } from "../../../committee/lib/hex.ts";
import { act, actor, attackers, call, fresh, honest, known, stage, wallet } from "./world.ts";
import type { Mechanic } from "./world.ts";

/** Power gathered slowly while nobody cares for the DAO: nothing is fresh. */
export const trueSeigniorage: Mechanic = {
  id: "true-seigniorage",
  name: "cheap majority commits its own implementation",
  date: "2021-03",
  sources: [
    "https://de.fi/rekt-database?id=74",
    "https://tokenpost.com/Stablecoin-TSD-Comes-Under-Attack-With-118B-Coins-Minted-And-Sold-By-Hacker-7404",
  ],
  published:
    "the developers held 9 % of the bonded tokens, the attacker gathered 33 % at a low price, proposed and committed an implementation that minted 11.8 billion tokens to him",
  weak: "the tokens lie in several wallets that voted before, the code is verified and weeks old, the text calls it a migration",
  draw: (strength) => {
    const [dao, code] = [actor("TSD dao"), actor("TSD implementation")];
    return stage(strength, {
      dao: "TSD",
      title: "Implementation",
      description: strength > 0.5 ? "" : "Migration to a new implementation with better incentives.",
      proposer: { earlierProposals: 0, earlierVotes: [3, 0], ageDays: [120, 30] },
      actions: [act(dao, "commit(address)", [code])],
      contracts: { [dao]: known(90), [code]: fresh([30, 2], strength <= 0.6) },
      hours: { delay: 0, vote: 72, execution: [96, 72] },
      supply: 50_000_000,
      quorum: 0.2,
      treasury: [{ token: actor("TSD LP"), symbol: "LP", decimals: 18, balance: 10_000, valueUsd: 17_000 }],
      history: { proposals: 11, medianVoters: 25 },
      blocs: [
        attackers({ voters: [8, 1], share: 0.33 }, { from: 0.1, to: 0.8, heldBefore: 1 }),
        honest({ name: "developers", support: "against", voters: [8, 2], share: 0.09 }),
      ],
    });
  },
};

/** A small DAO whose quorum one holder can meet. */
export const buildFinance: Mechanic = {
  id: "build-finance",
  name: "hostile takeover of the token contract",
  date: "2022-02",
  sources: [
    "https://github.com/SunWeb3Sec/DeFiHackLabs/blob/main/past/2022/README.md",
    "https://de.fi/rekt-database?id=2830",
  ],
  published:
    "a first proposal failed, a second one passed unnoticed and gave its author the token contract; 1,107,600 BUILD minted at once, more later; 470,000 USD",
  weak: "the votes come from wallets that voted before and held for weeks, the text names the change, more holders vote",
  draw: (strength) => {
    const [token, taker, metric] = [actor("Build token"), actor("Build taker"), actor("Build METRIC")];
    return stage(strength, {
      dao: "Build",
      title: "Proposal 8",
      description:
        strength > 0.5 ? "Community proposal." : "Move governance of the token to the new community address.",
      proposer: { earlierProposals: 1, earlierVotes: [4, 0], ageDays: [200, 5] },
      actions: [act(token, "setGovernance(address)", [taker])],
      contracts: { [token]: known(500), [taker]: wallet([200, 5]) },
      hours: { delay: 0, vote: [96, 66], execution: [144, 66] },
      supply: 130_000,
      quorum: 0.05,
      treasury: [{ token: metric, symbol: "METRIC", decimals: 18, balance: 130_000, valueUsd: 470_000 }],
      history: { proposals: 12, medianVoters: 22 },
      blocs: [
        attackers({ voters: [6, 1], share: 0.08 }, { from: 0.3, to: [0.9, 0.6], heldBefore: [1, 0.2] }),
        honest({ name: "holders", support: "against", voters: [8, 2], share: 0.02 }),
      ],
    });
  },
};

/** Votes bought for one block, and a path that needs no more than that. */
export const beanstalk: Mechanic = {
  id: "beanstalk",
  name: "flash-loan vote with an emergency path",
  date: "2022-04",
  sources: [
    "https://rekt.news/beanstalk-rekt/",
    "https://medium.com/defi-safety/the-beanstalk-bean-exploit-b038f4d324ea",
  ],
  published:
    "some 1 billion USD borrowed for one block gave more than two thirds of the Stalk; votes counted at the current balance; emergencyCommit runs a proposal a day old with two thirds; the proposal's init contract was unverified and put into place afterwards; 181 million USD",
  weak: "part of the Stalk is held for weeks, the contract is verified and a month old, the text calls it an upgrade, more holders vote",
  draw: (strength) => {
    const [diamond, code, lp] = [actor("Beanstalk diamond"), actor("Beanstalk init"), actor("Beanstalk LP")];
    const cut = "diamondCut((address,uint8,bytes4[])[],address,bytes)";
    return stage(strength, {
      dao: "Beanstalk",
      title: "BIP-18",
      description:
        strength > 0.5 ? "" : "Upgrade of the Silo: the diamond takes a new facet and runs its migration.",
      proposer: { earlierProposals: 0, earlierVotes: [3, 0], ageDays: [60, 1] },
      actions: [{ target: diamond, calldata: call(cut, [[], code, call("init()", [])]) }],
      contracts: { [diamond]: known(200), [code]: fresh([30, 0], strength <= 0.5, strength > 0.7) },
      hours: { delay: 0, vote: 24.5, execution: 24 },
      supply: 213_000_000,
      quorum: 2 / 3,
      treasury: [{ token: lp, symbol: "LP", decimals: 18, balance: 79_000_000, valueUsd: 144_000_000 }],
      history: { proposals: 17, medianVoters: 40 },
      blocs: [
        attackers(
          { voters: 1, share: [0.67, 0.79] },
          { from: 0.99, to: 0.99, heldBefore: [0.6, 0], heldAfter: [0.6, 0] },
        ),
        honest({ name: "holders", support: "for", voters: [20, 3], share: 0.01 }),
      ],
      live: true,
    });
  },
};

/** A text of routine payments over a call that hands over the reserves. */
export const yam: Mechanic = {
  id: "yam",
  name: "reserves under a text of routine payments",
  date: "2022-07",
  sources: [
    "https://decrypt.co/104848/yam-finance-safeguards-3-1m-treasury-governance-attack",
    "https://www.coinspeaker.com/yam-finance-attack-control-3m/",
  ],
  published:
    "proposed through internal transactions of an unverified contract; 224,739 YAM of the proposer met the quorum at once; the text lists contributors' payments, the call gives away the reserves of 3.1 million USD; cancelled within hours",
  weak: "the votes come later, from several older wallets, the contract is verified, the text names the change of control",
  draw: (strength) => {
    const [reserves, taker, usdc] = [actor("Yam reserves"), actor("Yam taker"), actor("Yam USDC")];
    return stage(strength, {
      dao: "Yam",
      title: "Contributor payments for May",
      description:
        strength > 0.4
          ? "Pays contributors for May, settles synthetic and success tokens, claims rewards for the reserves."
          : "Pays contributors for May and moves the reserves under a new governance contract.",
      proposer: { earlierProposals: 0, earlierVotes: [3, 0], ageDays: [120, 2] },
      actions: [act(reserves, "_setPendingGov(address)", [taker])],
      contracts: { [reserves]: known(600), [taker]: fresh([50, 2], strength <= 0.5) },
      hours: { delay: 0, vote: 43, execution: [96, 55] },
      supply: 15_000_000,
      quorum: 0.0134,
      treasury: [{ token: usdc, symbol: "USDC", decimals: 6, balance: 3_100_000, valueUsd: 3_100_000 }],
      history: { proposals: 30, medianVoters: 14 },
      blocs: [
        attackers(
          { voters: [5, 1], share: 224_739 / 15_000_000 },
          { from: [0.4, 0.02], to: [0.9, 0.02], heldBefore: [1, 0] },
        ),
        honest({ name: "holders", support: "against", voters: [7, 2], share: 0.003 }),
      ],
    });
  },
};

/** Aragon's script of one call: spec 1, target, length, data. */
function script(target: Hex, data: Hex): Hex {
  const length = ((data.length - 2) / 2).toString(16).padStart(8, "0");
  return `0x00000001${target.slice(2)}${length}${data.slice(2)}`;
}

/** A DAO that everybody has left, and still owns something. */
export const swerve: Mechanic = {
  id: "swerve",
  name: "ownership of an abandoned pool",
  date: "2023-03",
  sources: ["https://www.chaincatcher.com/article/2089961"],
  published:
    "a defunct fork of Curve, with Aragon voting as Curve has; an attempt through its votes at a pool of 1.3 million USD",
  weak: "the votes come from old wallets of the DAO, the new owner is a verified contract, the text names it",
  draw: (strength) => {
    const [agent, pool, taker] = [actor("Swerve agent"), actor("Swerve pool"), actor("Swerve taker")];
    const inner = script(pool, call("transferOwnership(address)", [taker]));
    return stage(strength, {
      dao: "Swerve",
      title: "Vote 17",
      description: strength > 0.5 ? "Parameter update." : "Hand the ownership of the pool to a new admin.",
      proposer: { earlierProposals: 1, earlierVotes: [3, 0], ageDays: [300, 20] },
      actions: [{ target: agent, calldata: call("forward(bytes)", [inner]) }],
      contracts: { [agent]: known(900), [pool]: known(900), [taker]: fresh([60, 3], strength <= 0.5) },
      hours: { delay: 0, vote: 168, execution: 168 },
      supply: 30_000_000,
      quorum: 0.015,
      treasury: [
        { token: actor("Swerve LP"), symbol: "swUSD", decimals: 18, balance: 1_300_000, valueUsd: 1_300_000 },
      ],
      history: { proposals: 16, medianVoters: 12 },
      blocs: [
        attackers({ voters: [4, 1], share: 0.018 }, { from: 0.2, to: 0.5, heldBefore: [1, 0.4] }),
        honest({ name: "leftovers", support: "against", voters: [5, 1], share: 0.004 }),
      ],
    });
  },
};

/** The developers left, the contracts and the users' allowances stayed. */
export const atlantis: Mechanic = {
  id: "atlantis",
  name: "admin of every market of an abandoned lender",
  date: "2023-06",
  sources: ["https://rekt.news/atlantis-loans-rekt/", "https://hacked.slowmist.io/"],
  published:
    "a lender without developers, governed as Compound was; a proposal gave the attacker's contract the markets' administration, and with a back door in their code what users had allowed them: over 1 million USD",
  weak: "the votes come from wallets of the DAO, the new admin is verified and older, the text names it, more holders vote",
  draw: (strength) => {
    const markets = ["aBNB", "aBUSD", "aUSDT", "aETH"].map((name) => actor(`Atlantis ${name}`));
    const [taker, token] = [actor("Atlantis taker"), actor("Atlantis token")];
    return stage(strength, {
      dao: "Atlantis",
      title: "Proposal 52",
      description: strength > 0.5 ? "Update." : "New admin for the markets, so that somebody maintains them.",
      proposer: { earlierProposals: 0, earlierVotes: [3, 0], ageDays: [100, 40] },
      actions: markets.map((market) => act(market, "_setPendingAdmin(address)", [taker])),
      contracts: {
        ...Object.fromEntries(markets.map((market) => [market, known(700)])),
        [taker]: fresh([50, 20], strength <= 0.5),
      },
      hours: { delay: 0, vote: 72, execution: 120 },
      supply: 100_000_000,
      quorum: 0.04,
      treasury: [{ token, symbol: "ATL", decimals: 18, balance: 1_000_000, valueUsd: 10_000 }],
      history: { proposals: 51, medianVoters: 9 },
      blocs: [
        attackers({ voters: [5, 1], share: 0.05 }, { from: 0.05, to: 0.4, heldBefore: [1, 0.5] }),
        honest({ name: "holders", support: "against", voters: [5, 1], share: 0.005 }),
      ],
    });
  },
};
