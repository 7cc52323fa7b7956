import type { Keys, Section } from "./page.ts";

// The bounds that are written out here are those of scripts/deploy/bounds.ts and caps-policy.ts.

const STEWARD: Keys = {
  "steward.SYMBOL.minGapBps": {
    meaning: "The smallest distance that the steward leaves between the LTV and the liquidation threshold.",
    bounds: "1 to 5,000, and at most the reserve's own distance",
  },
  "steward.SYMBOL.maxSpreadToLoosenBps":
    "The steward does not loosen if the spread between the members is wider than this.",
  "steward.SYMBOL.minContributorsToLoosen": {
    meaning: "The steward does not loosen on a score from fewer members.",
    unit: "members",
    bounds: "1 to 2f + 1",
  },
  "steward.SYMBOL.dwell": {
    meaning:
      "How long the risk must stay in a higher band before the caps and the threshold follow. The LTV follows at once.",
    unit: "rounds",
  },
  "steward.SYMBOL.loosenExpiry": {
    meaning: "How long a queued loosening can be executed after its delay has passed.",
    bounds: "1 hour to 30 days",
  },
  "steward.SYMBOL.RULE.driftBps": {
    meaning:
      "How far below the anchor the steward may ever take the value, whatever the score is. With an LTV of 80 % and a drift of 200, the LTV never goes below 78 %. For a cap, a drift of 200 is 2 % of the anchor.",
    bounds: "at least 1; less than the anchor for a ratio, and less than 10,000 for a cap",
  },
  "steward.SYMBOL.RULE.tightenStepBps": {
    meaning: "The largest cut in one step.",
    bounds: "1 to `driftBps`",
  },
  "steward.SYMBOL.RULE.tightenDelay": {
    meaning: "The shortest time between two cuts.",
    bounds: "1 second to 7 days",
  },
  "steward.SYMBOL.RULE.tightenBudgetBps": {
    meaning: "The budget from which all cuts are paid. It refills linearly.",
    bounds: "`tightenStepBps` to 10,000",
  },
  "steward.SYMBOL.RULE.budgetPeriod": {
    meaning: "How long the empty budget takes to refill.",
    bounds: "1 hour to 30 days",
  },
  "steward.SYMBOL.RULE.loosenStepBps": {
    meaning: "The largest increase in one step.",
    bounds: "1 to `tightenStepBps`, and at most what the budget regains in `loosenDelay`",
  },
  "steward.SYMBOL.RULE.loosenDelay": {
    meaning: "How long a loosening waits after it was queued, and after the previous change.",
    bounds: "1 hour to 30 days, and at least `tightenDelay`",
  },
  "steward.SYMBOL.liquidationThreshold.notice": {
    meaning: "The time between the announcement of a lower threshold and its first step.",
    unit: "seconds",
    bounds: "1 hour to 30 days",
  },
  "steward.SYMBOL.liquidationThreshold.expiry": {
    meaning: "How long the announced steps can be executed after the notice has ended.",
    unit: "seconds",
    bounds: "1 hour to 30 days",
  },
  "steward.SYMBOL.liquidationThreshold.liquidationGrace": {
    meaning: "How long liquidations are suspended after each step.",
    unit: "seconds",
    bounds: "1 second to 1 hour, and at most a tenth of `tightenDelay`",
  },
  "steward.SYMBOL.CAP.anchorTokens": "The cap in a calm market.",
  "steward.SYMBOL.eModes.fromBand": {
    meaning:
      "The band from which the followed eModes are closed to new loans against the asset. The first band is 1.",
    bounds: "1 to the number of bands",
  },
  "steward.SYMBOL.eModes.followed": {
    meaning: "The ids of the eMode categories that the steward may close.",
    bounds: "at most 32 ids",
  },
  "steward.SYMBOL.eModes.left":
    "The ids of the asset's other eMode categories, which the steward leaves open.",
  "steward.SYMBOL.bands.enterBps": {
    meaning: "The risk, which is score plus spread, at which the band begins.",
    bounds: "above that of the previous band, up to 10,000",
  },
  "steward.SYMBOL.bands.exitBps": {
    meaning: "The market leaves the band when the risk falls below this.",
    bounds: "above that of the previous band, and below `enterBps`",
  },
  "steward.SYMBOL.bands.ltvBps": {
    meaning: "The band's target LTV.",
    bounds: "within `driftBps` of the anchor, and not above the previous band's",
  },
  "steward.SYMBOL.bands.liquidationThresholdBps": {
    meaning: "The band's target liquidation threshold, if the policy has that rule.",
    bounds: "as for `ltvBps`",
  },
  "steward.SYMBOL.bands.supplyCapTokens": {
    meaning: "The band's target supply cap, if the policy has that rule.",
    bounds: "as for `ltvBps`",
  },
  "steward.SYMBOL.bands.borrowCapTokens": {
    meaning: "The band's target borrow cap, if the policy has that rule.",
    bounds: "as for `ltvBps`",
  },
};

const GUARDIAN: Keys = {
  "guardian.SYMBOL.market": {
    meaning: "Which score the guardian follows, for a reserve without a steward's policy.",
    bounds: "`pegs` or `liquidity`, which must list the reserve; with `liquidity`, all rungs must be `null`",
    fallback: "the steward's score, or else that of a fall by 5 %",
  },
  "guardian.SYMBOL.budget": {
    meaning: "How many times scores may raise a rung within `budgetPeriod`.",
    unit: "raises",
    bounds: "1 to 16",
  },
  "guardian.SYMBOL.budgetPeriod": {
    meaning: "How long a raise counts against the budgets.",
    bounds: "1 to 90 days",
  },
  "guardian.SYMBOL.silence": {
    meaning: "The guardian loses its authority over the market if it counts no score for this long.",
    unit: "seconds",
    bounds: "1 to 90 days",
  },
  "guardian.SYMBOL.rungs.RUNG.enterBps": {
    meaning: "The score from which a round counts towards this rung.",
    bounds: "at least that of the lower rungs, up to 10,000",
  },
  "guardian.SYMBOL.rungs.RUNG.exitBps": {
    meaning: "After the rung was raised, it can be raised again only once the score has fallen below this.",
    bounds: "below `enterBps`",
  },
  "guardian.SYMBOL.rungs.RUNG.dwell": {
    meaning: "How many consecutive rounds must reach `enterBps`.",
    unit: "rounds",
    bounds: "1 to 48",
  },
  "guardian.SYMBOL.rungs.RUNG.minContributors": {
    meaning: "A score from fewer members does not count.",
    unit: "members",
    bounds: "1 to 2f + 1",
  },
  "guardian.SYMBOL.emergency.ceiling": {
    meaning: "The highest rung that members may order without a score.",
    bounds: "one of the four rungs",
  },
  "guardian.SYMBOL.emergency.signers": {
    meaning: "How many members must sign an emergency order.",
    unit: "members",
    bounds: "2f + 1 to all members",
  },
  "guardian.SYMBOL.emergency.operators": {
    meaning: "How many different operators these members must belong to.",
    unit: "operators",
    bounds: "1 to `signers`",
  },
  "guardian.SYMBOL.emergency.budget": {
    meaning: "How many orders each rung accepts within `budgetPeriod`.",
    unit: "orders",
    bounds: "1 to the policy's `budget`",
  },
  "guardian.SYMBOL.emergency.validity": {
    meaning: "The longest time for which a signed order may be valid.",
    unit: "seconds",
    bounds: "5 minutes to 1 day",
  },
  lent: "On Aave, the reserves whose borrowing the rungs `borrowOff` and `ltvZero` also stop. The examples for public networks list only USDC, so add your other stablecoins.",
  "holds.hoursPerWeek":
    "On Aave, Compound v3 and Venus, how long [holds](../holds.md) may stop the pool in any seven days. Without `holds`, a wrong price only gets a freeze.",
};

const CAPS: Keys = {
  "caps.SYMBOL.SIDE.ceilingTokens": "The cap is never set above this.",
  "caps.SYMBOL.SIDE.roomBps":
    "The headroom in a calm market, as a share of current usage. With `adaptive`, it is the largest share.",
  "caps.SYMBOL.SIDE.minRoomTokens": {
    meaning: "The smallest headroom in a calm market.",
    bounds: "1 to `ceilingTokens`",
  },
  "caps.SYMBOL.SIDE.refillBps": {
    meaning: "The share of the headroom by which the cap may rise in one `refillPeriod`.",
    bounds: "1 to 10,000; this share of `minRoomTokens` must be at least one token",
  },
  "caps.SYMBOL.SIDE.refillPeriod": "The period for `refillBps`.",
  "caps.SYMBOL.SIDE.adaptive.multiple":
    "The headroom's share is this many times the moving root mean square of the hourly changes in usage.",
  "caps.SYMBOL.SIDE.adaptive.halfLife": {
    meaning: "The time after which a change in usage counts about half.",
    unit: "seconds",
    bounds: "12 hours to 30 days",
  },
  "caps.SYMBOL.SIDE.adaptive.leastRoomBps": {
    meaning: "The smallest share of usage that the headroom has in a calm market.",
    bounds: "below `roomBps`",
  },
  "caps.SYMBOL.score.market": {
    meaning: "The score that shrinks the headroom and the refill.",
    bounds: "a scored reserve, `pegs.SYMBOL`, or `pool` if `pool.allCollateral` is set",
  },
  "caps.SYMBOL.score.calmBps": {
    meaning: "Up to this risk, the full headroom applies.",
    bounds: "below `alarmBps`",
  },
  "caps.SYMBOL.score.alarmBps": "From this risk on, only `leastShareBps` of the headroom remains.",
  "caps.SYMBOL.score.leastShareBps": "The share of the headroom that always remains.",
  "caps.SYMBOL.score.silentShareBps": {
    meaning: "The share that remains while the score is stale or unknown.",
    bounds: "`leastShareBps` to 10,000",
  },
};

const DELEVERAGER: Keys = {
  "deleverager.SYMBOL.calmBps": {
    meaning: "Up to this score of the collateral, a borrower's lower trigger applies.",
    bounds: "below `alarmBps`",
  },
  "deleverager.SYMBOL.alarmBps": "From this score on, a borrower's upper trigger applies.",
};

const POOL: Keys = {
  "pool.lossBps": "The pool's score is the chance of losing more than this share of its debt.",
  "pool.allCollateral": {
    meaning: "Whether to also list a market for the new bad debt of all collaterals together.",
    fallback: "`false`",
  },
  "pool.guardian":
    "A [guardian's policy](#guardian), without `market`, that follows the losses on each scored collateral.",
};

const SCORE_NAME = "The score that it follows, named as in [a cap's `score.market`](#caps).";
const DAO_ACCOUNT =
  "the timelock of the governor in `governance` or `canceller`, or else the first of `timelock.proposers`";

const INCENTIVES: Keys = {
  "incentives.SYMBOL.emissionManager": "For Aave's rewards, the address of the `EmissionManager`.",
  "incentives.SYMBOL.asset": "The aToken or debt token whose holders get these rewards.",
  "incentives.SYMBOL.reward": "The token in which they are paid.",
  "incentives.SYMBOL.distributor":
    "Instead of those three, the address of a Synthetix-style staking contract.",
  "incentives.SYMBOL.dao": { meaning: "The account that sets the rewards' rate.", fallback: DAO_ACCOUNT },
  "incentives.SYMBOL.market": SCORE_NAME,
  "incentives.SYMBOL.enterBps": "The rewards stop at this score.",
  "incentives.SYMBOL.exitBps": {
    meaning: "A round is calm below this score.",
    bounds: "1 to `enterBps` - 1",
  },
  "incentives.SYMBOL.dwell": {
    meaning: "The rewards resume after so many calm rounds in a row.",
    unit: "rounds",
  },
  "incentives.SYMBOL.maxScoreAge": {
    meaning: "An older score changes nothing.",
    unit: "seconds",
    bounds: "`oracle.roundLength` to 30 days",
  },
};

const TREASURY: Keys = {
  "treasury.SYMBOL.holder": { meaning: "The account that holds the vaults' shares.", fallback: DAO_ACCOUNT },
  "treasury.SYMBOL.dailyCapTokens": "The most that all edges together move in a day.",
  "treasury.SYMBOL.edges.from": "The ERC-4626 vault in which the funds lie in calm.",
  "treasury.SYMBOL.edges.refuge": "The safer vault of the same token.",
  "treasury.SYMBOL.edges.market": SCORE_NAME,
  "treasury.SYMBOL.edges.enterBps": "A round counts towards a move to the refuge from this score on.",
  "treasury.SYMBOL.edges.exitBps": {
    meaning: "A round is calm below this risk.",
    bounds: "1 to `enterBps` - 1",
  },
  "treasury.SYMBOL.edges.dwell": {
    meaning: "The funds leave after so many high rounds in a row.",
    unit: "rounds",
  },
  "treasury.SYMBOL.edges.calmDwell": {
    meaning: "They return after so many calm rounds in a row.",
    unit: "rounds",
    bounds: "`dwell` to 255",
  },
  "treasury.SYMBOL.edges.minContributors": {
    meaning: "A round counts only if so many members contributed to its score.",
    unit: "members",
    bounds: "1 to the quorum",
  },
  "treasury.SYMBOL.edges.maxLossBps": "The largest share of the moved funds that a move may lose.",
  "treasury.SYMBOL.edges.maxScoreAge": {
    meaning: "An older score moves nothing.",
    unit: "seconds",
    bounds: "`oracle.roundLength` to 7 days",
  },
  "treasury.SYMBOL.edges.referenceAge": {
    meaning:
      "The share prices against which a move's loss is checked must have been noted at least so long before.",
    unit: "seconds",
    bounds: "60 to half of `oracle.roundLength`",
  },
  "treasury.SYMBOL.edges.dailyCapTokens": "The most that this edge moves in a day.",
  "treasury.SYMBOL.edges.minMoveTokens": {
    meaning: "A smaller amount is not moved.",
    bounds: "1 to both daily caps",
  },
};

export const POLICY_SECTIONS: readonly Section[] = [
  {
    heading: "Steward",
    introduction: `A [steward's policy](../hooks.md#the-steward) has one rule for each value that it may change. \`RULE\` stands for \`ltv\`,
\`liquidationThreshold\`, \`supplyCap\` or \`borrowCap\`, and \`CAP\` for one of the last two. Set a rule other than \`ltv\`, or
\`eModes\`, to \`null\` to leave that value alone. \`bands\` is a list of one to eight ranges of risk.

The anchor is the DAO's own value: the reserve's \`ltvBps\` or \`liquidationThresholdBps\`, or a cap's \`anchorTokens\`. For the two
ratios, 100 bps of drift, step or budget are one percentage point. For a cap, they are 1 % of the anchor.

The market's score is the chance of a price fall by \`1 - LTV / threshold\`. On a Morpho vault, the policy has only
\`maxSpreadToLoosenBps\`, \`minContributorsToLoosen\`, \`dwell\`, \`loosenExpiry\`, \`supplyCap\`, and \`bands\` with supply caps.`,
    keys: STEWARD,
  },
  {
    heading: "Guardian",
    introduction: `In a [guardian's policy](../hooks.md#the-guardian), \`RUNG\` stands for one of the four restriction levels \`borrowOff\`, \`ltvZero\`,
\`freeze\` and \`pause\`. Set a rung to \`null\` if no score should raise it. Set \`emergency\` to \`null\` to allow no emergency orders.`,
    keys: GUARDIAN,
  },
  {
    heading: "Caps",
    introduction: `This optional section deploys [trailing caps](../hooks.md#caps-that-trail-usage), which stay a set headroom above current usage.
\`SIDE\` stands for \`supply\` or \`borrow\`. Set
a side to \`null\` to leave that cap alone. The headroom shrinks as a risk score rises; set \`score\` to \`null\` to keep it at its full size.
The optional key \`adaptive\` lets the headroom [follow the reserve's own flows](../hooks.md#adaptive-headroom).`,
    keys: CAPS,
  },
  {
    heading: "Deleverager",
    introduction: `On Aave, this optional section deploys [the deleverager](../deleverager.md#what-the-score-does). A deleverager
[without a committee](../../deployments/README.md#deploy-a-deleverager-alone) has a shorter file of its own.`,
    keys: DELEVERAGER,
  },
  {
    heading: "Pool",
    introduction: "This optional section lists markets for [the pool's own losses](../pool-score.md).",
    keys: POOL,
  },
  {
    heading: "Incentives",
    introduction:
      "This optional section deploys [gates that suspend rewards](../liquidity.md#rewards-aaveincentivegate-and-stakingrewardsgate). Here `SYMBOL` is a name of your choice, in letters and digits.",
    keys: INCENTIVES,
  },
  {
    heading: "Treasury",
    introduction:
      "This optional section deploys [a rebalancer](../liquidity.md#treasury-treasuryrebalancer) for each reserve's token that it names. `edges` is a list.",
    keys: TREASURY,
  },
];
