import type { Keys, Section } from "./page.ts";

const PROTOCOL: Keys = {
  chainId: "The id of the chain.",
  addressesProvider: "For Aave, the address of the `PoolAddressesProvider`.",
  "comet.market": "For Compound v3, the address of the pool.",
  "comet.configurator": "The address of Compound's configurator.",
  "comet.proxyAdmin": "The address of Compound's proxy admin.",
  "comet.pauseGuardian": "The present pause guardian, which keeps its power through the adapter.",
  "compoundV2.comptroller":
    "For Compound v2 or a fork, the address of the comptroller's proxy (the Unitroller).",
  "compoundV2.pauseGuardian":
    "The present pause guardian, which keeps its power through the adapter. Write the zero address if there is none.",
  "compoundV2.borrowCapGuardian":
    "The present borrow cap guardian, which keeps its power through the adapter. It is needed if the pool has one and borrow caps trail.",
  "compoundV2.supplyCapGuardian": "The same for supply caps.",
  "compoundV2.markets":
    "By symbol, the market whose caps trail. It is needed only for a token that has several markets.",
  "venus.comptroller":
    "For Venus's core pool or one of its isolated pools, the address of the comptroller's proxy.",
  "venus.markets":
    "By symbol, the market that the steward and the caps act on. It is needed only for a token that has several markets.",
  "metaMorpho.vault": "For MetaMorpho, the address of the vault.",
  "metaMorpho.markets": "The id of each collateral's Blue market, by symbol.",
  "morphoVaultV2.vault": "For a Morpho Vault V2, the address of the vault.",
  ownProtocol: "For any other protocol. [`deployOnMarket`](../your-own-market.md#5-deploy) writes this key.",
  replaces:
    "The addresses of the live contracts that `deploy` [replaces](../../deployments/README.md#replace-a-contract).",
  upgrades:
    "The name of another deployment on this pool. The proposal that grants the new adapters their roles [takes them from its adapters](../../deployments/README.md#deploy-anew).",
  version: {
    meaning:
      "The form of the file. Without it, a policy that asks for more members than a quorum counts as asking for a quorum.",
    bounds: "2",
  },
  "modelFeeds.BTC":
    "The feed of bitcoin in USD, which every model reads. It is needed where no reserve WBTC has one, on a chain whose feeds Breakwater does not know.",
  "modelFeeds.ETH": "The same for ether, and a reserve WETH.",
  allScoreFeeds: {
    meaning:
      "Whether the scores of `pool`, `pegs` and `liquidity` get a Chainlink-style `ScoreFeed` too. With `readers`, a collateral's score always has one.",
    fallback: "`false`",
  },
  notes: "Free text for reviewers, which no command reads.",
};

const RESERVES: Keys = {
  "reserves.SYMBOL.token":
    "The address of the token. On Compound v2, the chain's own currency is `0xEeeeeEeeeEeEeeEeEeEeeEEEeeeeEeeeeeeeEEeE`.",
  "reserves.SYMBOL.decimals": "The token's decimals.",
  "reserves.SYMBOL.feed":
    "An AggregatorV3 feed in USD, which a scored reserve needs. It may be the base feed that Aave's price adapter reads.",
  "reserves.SYMBOL.ltvBps": {
    meaning: "The reserve's LTV, which must equal the pool's.",
    bounds: "0 to `liquidationThresholdBps`",
  },
  "reserves.SYMBOL.liquidationThresholdBps":
    "The reserve's liquidation threshold, which must equal the pool's.",
  "reserves.SYMBOL.depthUsd":
    "How much of the token [can be sold](../../deployments/README.md#supply-caps) within an hour at 2 % slippage.",
  "reserves.SYMBOL.depthSource": "Where the figure in `depthUsd` comes from.",
  "reserves.SYMBOL.pricedBy": {
    meaning:
      "Whether the pool's oracle prices [a linked asset](../pool-score.md#assets) by its market price or by an exchange rate.",
    bounds: "`market` or `rate`",
  },
  "reserves.SYMBOL.secondPrices.feeds":
    "Feeds that the [tripwires](../tripwires.md) use as reference prices.",
  "reserves.SYMBOL.secondPrices.exchanges": "DEX pools that the tripwires use as reference prices.",
  "reserves.SYMBOL.secondPrices.follows": {
    meaning:
      "The feed in USD of [the coin that the asset follows](../tripwires.md#which-second-prices-count).",
    bounds: "an address, or `dollar`",
  },
  "reserves.SYMBOL.secondPrices.reserveFeed": "A proof-of-reserve feed that reports the token's backing.",
  "reserves.SYMBOL.secondPrices.escrow.holder":
    "A bridge that holds the token for its copies on other chains.",
  "reserves.SYMBOL.secondPrices.escrow.token": {
    meaning: "The token that this bridge holds as backing.",
    fallback: "the asset itself",
  },
  "reserves.SYMBOL.rules": {
    meaning: "`off`, `alert` or `act` for each of the asset's [tripwires](../tripwires.md#when-act-is-safe).",
    fallback: "`act` where that is safe",
  },
  "reserves.SYMBOL.blind": "Lets `deploy` guard the asset although it has no reference price.",
  "pegs.SYMBOL.fallBps": {
    meaning: "Lists [a Peg market](../liquidity.md#peg-and-liquidity-markets) for a fall of this size.",
    bounds: "50 to 1,000; up to 200 at a horizon of 72 hours",
  },
  "pegs.SYMBOL.feed": {
    meaning: "A feed that prices the token in the asset to which it is pegged.",
    fallback: "the reserve's `feed`",
  },
  "liquidity.SYMBOL.freeBps": {
    meaning: "Lists a Liquidity market for the unborrowed share falling below this.",
    bounds: "100 to 1,000",
  },
};

const COMMITTEE: Keys = {
  "committee.faults": {
    meaning: "How many faulty members the committee tolerates. It needs at least 3f + 1 members.",
    unit: "members",
  },
  "committee.minModels": {
    meaning: "How many different models a report needs.",
    unit: "models",
    bounds: "1 to the number of models",
  },
  "committee.minOperators": {
    meaning: "How many different operators a report needs.",
    unit: "operators",
    bounds: "1 to the number of operators",
  },
  "committee.forecasters": {
    meaning:
      "The [version of the forecasters](../models.md#pegs-and-reserves) for `pegs` and `liquidity`. Use 2 in a new deployment.",
    bounds: "1 or 2",
    fallback: "`1`",
  },
  "committee.members.signer": "The address of the member's report key.",
  "committee.members.operator": {
    meaning: "The address that owns the member's bond.",
    fallback: "the signer",
  },
  "committee.members.model":
    "The name of a folder in `committee/models/` or `committee/candidates/`, the path of another model, or an object with `modelHash`, `schemaHash` and `cardUri`. Such an object may name the model's `folder`, from which a proposal takes its name and its card.",
  "committee.members.node.address":
    "The host and port at which the other members reach its node. `npx breakwater members` writes all of `node`.",
  "committee.members.node.publicKey": "The public part of its transport key.",
  "committee.members.node.gas": "The account from which it pays gas.",
  "committee.members.weightBps": {
    meaning: "The member's initial weight in the median.",
    bounds: "1 to 3,333; all add up to 10,000, and the f heaviest weigh less than the f + 1 lightest",
    fallback: "equal weights",
  },
  "models.shadowTime": {
    meaning: "The trial period of a model that is added later. The first models count at once.",
    bounds: "0 to 180 days",
  },
  "oracle.roundLength": "The length of a round.",
  "oracle.maxAge": {
    meaning: "How long a score counts as fresh.",
    unit: "seconds",
    bounds: "`roundLength` to 7 days",
  },
  "oracle.horizon": {
    meaning: "How far ahead the scores look. A live deployment may keep another value, but gets no scores.",
    unit: "seconds",
    bounds: "24 hours, or without `pool` also 72 hours; at least 4 times `maxAge`",
  },
  "timelock.minDelay": "The delay of Breakwater's timelock.",
  "timelock.proposers": "The addresses that may schedule calls in the timelock, usually the DAO's executor.",
  brake:
    "The emergency multisig, which may suspend members, retire models, disable hooks and cancel changes at once.",
};

const BONDS: Keys = {
  "bonds.token": "The symbol of the reserve whose token the bonds are held in.",
  "bonds.minimumBond": {
    meaning: "The bond that each member needs.",
    unit: "whole tokens",
    bounds: "1 to `maximumMinimumBond`",
  },
  "bonds.maximumMinimumBond": {
    meaning: "The DAO can never raise the minimum bond above this.",
    unit: "whole tokens",
  },
  "bonds.reporterShareBps": "The share of a slashed bond that goes to whoever proved the double signing.",
  "bonds.challengeTime": "The time that is reserved for proofs of double signing before a bond can leave.",
  "bonds.exitDelay": {
    meaning: "The time between a request to withdraw a bond and the withdrawal.",
    bounds: "more than `oracle.horizon` + `challengeTime`, up to 365 days",
  },
  "bonds.raiseNotice": {
    meaning: "The notice that members get before a higher minimum bond applies.",
    bounds: "7 to 365 days",
  },
  "ledger.gapLimit": {
    meaning:
      "An outcome is void if its feed was silent for longer. Choose more than the slowest feed's heartbeat.",
    unit: "seconds",
  },
  "ledger.epochLength": "The time between two updates of the members' weights.",
  "ledger.sampleRounds": {
    meaning:
      "The ledger rates one round out of so many, which it draws afterwards. Without this key it rates every round, at many times the gas.",
    unit: "rounds",
    bounds: "1 to the rounds of an epoch",
  },
  readers: {
    meaning:
      "Whether to deploy `ScoreHistory`, `ScoreValues`, `RiskParameterFeed` and the score feeds, through which other protocols read scores. Drafts set it to false. It can be set to true later.",
    fallback: "`true`",
  },
  history:
    "The scored reserves whose scores the nodes copy into `ScoreHistory`. Name those whose consumers read `RiskParameterFeed`, or earlier rounds of a `ScoreFeed`. It needs `ledger`. For any other reserve, consumers must call `ScoreHistory.record` themselves.",
  "ledger.minEvents": {
    meaning: "A member with fewer rated forecasts in an epoch keeps its weight.",
    unit: "forecasts",
  },
  "ledger.learningRate":
    "How strongly a member's weight reacts to a Brier loss that differs from the others'.",
  "ledger.stepBps":
    "How far a weight may change in one epoch, relative to its own size. With 1,000, a weight is multiplied by 0.9 to 1.1 before all weights are rescaled.",
  "ledger.floorBps": {
    meaning:
      "The ledger never lowers a member's weight below this, although the DAO may configure a lower one.",
    bounds: "1 to the lower of the two caps",
  },
  "ledger.operatorCapBps":
    "The ledger never raises the combined weight of one operator's members above this.",
  "ledger.modelCapBps":
    "The ledger never raises the combined weight of the members with the same model above this.",
};

const PRICE_BOUNDS: Keys = {
  "bounds.SYMBOL.feed": "The feed or adapter that the pool reads now.",
  "bounds.SYMBOL.base": {
    meaning:
      "The price of the coin that the token follows, in the unit of `feed`. For a price by rate, name the one that `feed` reads.",
    fallback: "the unit of `feed`, such as the dollar",
  },
  "bounds.SYMBOL.follows":
    "The symbol of the bound whose `feed` is this one's `base`. This bound then reads that bound instead.",
  "bounds.SYMBOL.pricedBy": "Whether `feed` is a rate times `base`, or a market price.",
  "bounds.SYMBOL.line.start": {
    meaning: "What one token is worth at `since`. It is 1 for a stablecoin.",
    unit: "coins",
  },
  "bounds.SYMBOL.line.since": { meaning: "When the line begins.", unit: "unix seconds" },
  "bounds.SYMBOL.line.growthBps": "What the line gains in a year, as a share of `start`.",
  "bounds.SYMBOL.rate.source": "The contract that tells the token's rate in coins, within 200,000 gas.",
  "bounds.SYMBOL.rate.call": "Its view, such as `stEthPerToken()` or `convertToAssets(uint256)`.",
  "bounds.SYMBOL.rate.argument": "The view's argument, as a number in quotes.",
  "bounds.SYMBOL.rate.decimals": "The decimals of its answer.",
  "bounds.SYMBOL.witness.feed": "Another maker's feed of the token's market price.",
  "bounds.SYMBOL.witness.isInCoins": {
    meaning: "Whether it counts in coins, and not in the unit of `feed`.",
    fallback: "`false`",
  },
  "bounds.SYMBOL.witness.heartbeat": { meaning: "Its heartbeat, if that is under an hour.", unit: "seconds" },
  "bounds.SYMBOL.witness.sequencer": "On a rollup, Chainlink's sequencer uptime feed.",
};

const OWN_RULES: Keys = {
  "ownRules.name": "What alerts call the rule. No two rules have the same name.",
  "ownRules.chainId": { meaning: "The chain of the contract.", fallback: "the pool's" },
  "ownRules.contract": "The contract that is watched.",
  "ownRules.view": "A function to call, such as `balanceOf(address)`.",
  "ownRules.slot": "A storage slot to read.",
  "ownRules.event": "An event to look for, such as `Transfer(address indexed, address indexed, uint256)`.",
  "ownRules.args":
    "The view's arguments. For an event, the values that its indexed arguments must have, with `null` for any.",
  "ownRules.word": {
    meaning: "Which 32 bytes of the view's answer, or of the event's data, are the value.",
    fallback: "`0`",
  },
  "ownRules.changesFrom": "The rule trips on any other value than this.",
  "ownRules.above": "The rule trips on a greater value.",
  "ownRules.below": "The rule trips on a smaller value.",
  "ownRules.mode": "`alert`, or `act` to freeze the assets too.",
  "ownRules.assets": "The symbols of the assets that the rule concerns. With `alert`, the list may be empty.",
  "ownRules.confirmations": {
    meaning: "How many blocks of the contract's chain must follow the one that trips.",
    unit: "blocks",
    fallback: "`2`",
  },
  "ownRules.everySeconds": {
    meaning: "The least time between two readings.",
    fallback: "`12` with `act`, `600` with `alert`",
  },
};

export const DEPLOYMENT_SECTIONS: readonly Section[] = [
  {
    heading: "Protocol",
    introduction:
      "A file names its lending pool with exactly one of `addressesProvider`, `comet`, `compoundV2`, `venus`, `metaMorpho`, `morphoVaultV2` and `ownProtocol`.",
    keys: PROTOCOL,
  },
  {
    heading: "Reserves",
    introduction:
      "`reserves` must list every token that another section names. The sections `pegs` and `liquidity` are optional.",
    keys: RESERVES,
  },
  {
    heading: "Bounds on prices",
    introduction:
      "`bounds` is optional, and has [a bound](../price-bounds.md) for each symbol. `rate` and `witness` are optional too.",
    keys: PRICE_BOUNDS,
  },
  {
    heading: "Rules of your own",
    introduction:
      "`ownRules` is an optional list of [tripwires on any contract](../tripwires.md#rules-of-your-own). Each has exactly one of `view`, `slot` and `event`, and one of `changesFrom`, `above` and `below`, which an event may lack. A value is an address, `true`, `false`, or an unsigned whole number in the contract's own units. Write a large number in quotes.",
    keys: OWN_RULES,
  },
  {
    heading: "Committee",
    introduction: "`committee.members` is a list of up to 31 members.",
    keys: COMMITTEE,
  },
  {
    heading: "Bonds and ledger",
    introduction:
      "Both sections are optional, and a draft has neither. `bonds` cannot be added or removed later, but `ledger` can. Removing it keeps the weights as they are then, and operators must remove `ledger` from their node.json. To change the section `ledger` of a live ledger, [replace the ledger](../../deployments/README.md#replace-a-contract).",
    keys: BONDS,
  },
];

export const GATE_SECTION: Section = {
  heading: "The gate alone",
  introduction:
    "A file that names no lending pool deploys [only the risk gate](../../deployments/README.md#deploy-the-gate-alone). It may have these keys and no others.",
  keys: {
    chainId: "The id of the chain.",
    canceller: "The section for [an existing governor](#an-existing-governor).",
    "committee.members.signer":
      "The address of a member's report key. List 4 to 31 members, who all have the same weight.",
    "committee.members.operator": {
      meaning: "An address that stands for the member's operator.",
      fallback: "the signer",
    },
    "committee.members.node.address":
      "The host and port at which the other members reach its node. `npx breakwater members` writes all of `node`.",
    "committee.members.node.publicKey": "The public part of its transport key.",
    "committee.members.node.gas": "The account from which it pays gas.",
    "committee.faults": {
      meaning: "How many faulty members the committee tolerates. It needs at least 3f + 1 members.",
      unit: "members",
      fallback: "as many as the members allow",
    },
    "committee.minOperators": {
      meaning: "How many different operators a report needs.",
      unit: "operators",
      bounds: "1 to the number of operators",
      fallback: "2f + 1, less one for each further member of the same operator",
    },
    "oracle.roundLength": {
      meaning: "How often the members score each open proposal. It cannot be changed after the deployment.",
      fallback: "an hour, or less, so that the score window holds four rounds",
    },
    "oracle.maxAge": {
      meaning: "How long a score counts as fresh. It cannot be changed after the deployment.",
      unit: "seconds",
      bounds: "`roundLength` to 7 days",
      fallback: "two rounds, without the section `oracle`",
    },
    brake: "The emergency multisig, which may suspend members and stop the scores at once.",
    replaces:
      "A list with the address of the canceller that [a new one replaces](canceller.md#replace-a-canceller).",
    notes: "Free text for reviewers, which no command reads.",
  },
};
