// Generated whenever a changed contract is compiled: do not edit it.
import { Abi } from "./calls.ts";

export const oracleAbi = new Abi([
  "event MarketAbstained(bytes32 indexed marketId, uint64 indexed round, uint8 contributors)",
  "event MarketsConfigured(bytes32 indexed marketsDigest, (uint8 kind, address target, bytes32 subject, uint16 threshold, uint32 horizon, address referenceFeed)[] markets)",
  "event ReportAccepted(uint64 indexed round, uint64 observedAt, uint64 blockNumber, bytes32 blockHash, bytes32 configDigest, uint256 memberBitmap, address submitter)",
  "event ScoreUpdated(bytes32 indexed marketId, uint256 packed)",
  "function committee() view returns (address)",
  "function configDigest() view returns (bytes32)",
  "function domainSeparator() view returns (bytes32)",
  "function eventAt(bytes32 pastDigest, bytes32 marketId) view returns ((uint8 kind, address target, bytes32 subject, uint16 threshold, uint32 horizon, address referenceFeed))",
  "function marketIds() view returns (bytes32[])",
  "function marketOf(bytes32 marketId) view returns ((uint8 kind, address target, bytes32 subject, uint16 threshold, uint32 horizon, address referenceFeed))",
  "function marketsAt(bytes32 pastDigest) view returns (bytes32[])",
  "function marketsDigest() view returns (bytes32)",
  "function maxAge() view returns (uint32)",
  "function roundLength() view returns (uint32)",
  "function score(bytes32 marketId) view returns ((uint16 score, uint16 spread, uint8 contributors, uint8 models, bool outOfDistribution, bool degraded, uint64 round, uint64 observedAt, uint64 blockNumber) record, uint8 status)",
  "function submit((uint64 round, uint64 observedAt, uint64 blockNumber, bytes32 blockHash, uint64 marketMask, (uint8 member, bytes32 snapshotRoot, bytes32 explanationRoot, bytes scores, bytes32 r, bytes32 vs)[] observations) report)",
]);

export const committeeAbi = new Abi([
  "function bonds() view returns (address)",
  "function configuration() view returns ((address signer, address operator, bytes32 modelHash, uint16 weightBps)[] members, uint8, uint8, uint8, uint256 suspended)",
  "function configuredVersion() view returns (uint32)",
  "function digest() view returns (bytes32)",
  "function faults() view returns (uint8)",
  "function hasRole(bytes32 role, address account) view returns (bool)",
  "function memberAt(uint8 member) view returns ((address signer, address operator, bytes32 modelHash, uint16 weightBps) config, bool suspended)",
  "function memberCount() view returns (uint8)",
  "function minModels() view returns (uint8)",
  "function minOperators() view returns (uint8)",
  "function onlyWeightsMovedSince(bytes32 pastDigest) view returns (bool)",
  "function quorum() view returns (uint8)",
  "function registry() view returns (address)",
  "function roster(uint256 memberBitmap) view returns (bytes32, uint8, uint8, uint8, uint256[] seats, bytes32[] models)",
  "function rosterAt(bytes32 pastDigest, uint256 memberBitmap) view returns (uint8, uint256[], bytes32[])",
  "function suspendUnbonded(uint8 member)",
]);

export const ledgerAbi = new Abi([
  "event ForecastsCommitted(uint64 indexed round, bytes32 configDigest, uint64 observedAt, uint32 members, bytes scores)",
  "function account((uint64 round, uint64 observedAt, uint64 blockNumber, bytes32 blockHash, uint64 marketMask, (uint8 member, bytes32 snapshotRoot, bytes32 explanationRoot, bytes scores, bytes32 r, bytes32 vs)[] observations) report, bytes32 committeeDigest, bytes32 marketsDigest)",
  "function attendanceOf(uint32 configuredVersion, bytes32 marketId, uint64 round) view returns ((uint160 pin, uint32 members, uint32 lossSum, uint8 voters, uint16 medianBps))",
  "function closeEpoch()",
  "function commit((uint64 round, uint64 observedAt, uint64 blockNumber, bytes32 blockHash, uint64 marketMask, (uint8 member, bytes32 snapshotRoot, bytes32 explanationRoot, bytes scores, bytes32 r, bytes32 vs)[] observations) report, bytes32 committeeDigest, bytes32 marketsDigest)",
  "function committedMembers(bytes32 configDigest, uint64 observedAt) view returns (uint32)",
  "function draw(uint64 round, uint80 feedRoundId) returns (uint64 drawn)",
  "function drawnRound(uint64 round) view returns (uint64)",
  "function epoch() view returns ((uint16 index, uint32 configuredVersion, uint40 startedAt, uint40 termStartedAt, uint24 rounds))",
  "function epochLength() view returns (uint32)",
  "function gapLimit() view returns (uint32)",
  "function outcomeOf(bytes32 marketsDigest, bytes32 marketId, uint64 observedAt) view returns (uint8 outcome, uint40 end)",
  "function sampleRounds() view returns (uint64)",
  "function seedFeed() view returns (address)",
  "function settle(bytes32 marketsDigest, bytes32 marketId, uint64 observedAt, uint80 startRoundId, uint256 maxRounds) returns (uint8 outcome)",
  "function standingOf(address signer) view returns ((uint16 epoch, uint24 epochEvents, uint24 epochAttended, int56 epochRegret, uint24 events, uint24 attended, uint24 missed, uint64 loss))",
]);

export const forecastsAbi = new Abi([
  "function forecastsOf(uint64 round) view returns (uint32 members, bytes28 hash)",
]);

export const bondsAbi = new Abi([
  "function bondOf(address signer) view returns (uint256)",
  "function isBonded(address signer) view returns (bool)",
  "function liableOf(address signer) view returns (uint256)",
  "function minimumBond() view returns (uint128)",
  "function nextMinimumBond() view returns (uint128 minimum, uint64 effectiveAt)",
  "function token() view returns (address)",
]);

export const historyAbi = new Abi([
  "function latestRound(bytes32 marketId) view returns (uint64)",
  "function record(bytes32[] marketIds) returns (uint256 recorded)",
]);

export const shadowAbi = new Abi([
  "event ShadowAccounted(bytes32 indexed modelHash, address indexed signer, bytes32 indexed marketId, uint64 round, uint16 scoreBps, uint16 medianBps, uint8 outcome)",
  "event ShadowCommitted(uint64 indexed round, (bytes32 marketsDigest, uint64 round, uint64 observedAt, bytes32 snapshotRoot, bytes32 modelHash, bytes scores) observation, bytes32 r, bytes32 vs)",
  "function account((bytes32 marketsDigest, uint64 round, uint64 observedAt, bytes32 snapshotRoot, bytes32 modelHash, bytes scores) observation, uint256 market, bytes32 r, bytes32 vs)",
  "function commit((bytes32 marketsDigest, uint64 round, uint64 observedAt, bytes32 snapshotRoot, bytes32 modelHash, bytes scores) observation, bytes32 r, bytes32 vs)",
  "function commitmentOf(bytes32 modelHash, address signer, uint64 round) view returns (bytes32)",
  "function newestRound() view returns (uint64)",
  "function recordOf(bytes32 modelHash, address signer) view returns ((uint32 events, uint64 loss, uint64 committeeLoss))",
  "function registry() view returns (address)",
]);

export const registryAbi = new Abi([
  "event ModelShadowed(bytes32 indexed modelHash, bytes32 schemaHash, string cardUri)",
  "function isShadow(bytes32 modelHash) view returns (bool)",
  "function modelAt(bytes32 modelHash) view returns ((uint8 stage, uint64 shadowSince, bytes32 schemaHash, string cardUri))",
]);

export const stewardAbi = new Abi([
  "event EModesClosed(bytes32 indexed marketId, uint64 indexed round, uint256 categories)",
  "event EModesOpened(bytes32 indexed marketId, uint64 indexed round, uint256 categories)",
  "event EModesOpeningQueued(bytes32 indexed marketId, uint64 indexed round, uint256 categories, uint64 executableAt, uint64 expiresAt)",
  "event Loosened(bytes32 indexed marketId, uint64 indexed round, uint8 indexed parameter, uint128 from, uint128 to, uint16 score, uint16 spread)",
  "event LooseningQueued(bytes32 indexed marketId, uint64 indexed round, uint8 indexed parameter, uint128 to, uint64 executableAt, uint64 expiresAt)",
  "event OutsideValueAdopted(bytes32 indexed marketId, uint8 indexed parameter, uint128 seen, uint128 value)",
  "event RampAnnounced(bytes32 indexed marketId, uint64 indexed round, uint16 from, uint16 to, uint64 startsAt, uint64 expiresAt)",
  "event Tightened(bytes32 indexed marketId, uint64 indexed round, uint8 indexed parameter, uint128 from, uint128 to, uint16 score, uint16 spread)",
  "function baselinesOf(bytes32 marketId) view returns ((uint128 calm, uint128 seen)[4])",
  "function executeLoosening(bytes32[] marketIds)",
  "function lowerThreshold(bytes32[] marketIds)",
  "function oracle() view returns (address)",
  "function policyOf(bytes32 marketId) view returns ((address adapter, address target, address asset, uint16 minGap, uint16 maxSpreadToLoosen, uint8 minContributorsToLoosen, uint8 dwell, uint32 loosenExpiry, (uint32 notice, uint32 expiry, uint32 liquidationGrace) ramp, (uint8 fromBand, uint256 followed, uint256 left) eModes, (uint128 anchor, uint16 drift, uint16 tightenStep, uint16 tightenBudget, uint16 loosenStep, uint32 tightenDelay, uint32 budgetPeriod, uint32 loosenDelay)[4] rules, (uint16 enter, uint16 exit, uint128[4] targets)[] bands))",
  "function preview(bytes32 marketId) view returns ((uint8 move, uint8 reason, uint128 current, uint128 next)[4] outlooks, uint256 closing, uint256 opening)",
  "function queueLoosening(bytes32[] marketIds)",
  "function stateOf(bytes32 marketId) view returns ((bool enabled, uint8 band, uint8 slowBand, uint8 row, uint16 rampTo, uint64 rampStartsAt, uint64 rampExpiresAt, uint256 closedEModes, uint64 eModesOpenAt, (uint64 lastTightenAt, uint64 lastChangeAt, uint16 budgetLeft, uint128 queued, uint64 executableAt, uint64 expiresAt)[4] parameters))",
  "function tighten(bytes32[] marketIds)",
]);

export const guardianAbi = new Abi([
  "event EmergencyRaised(bytes32 indexed marketId, uint64 indexed nonce, uint8 from, uint8 to, uint256 memberBitmap, bytes32 reasonHash, address submitter)",
  "event RungRaised(bytes32 indexed marketId, uint64 indexed round, uint8 from, uint8 to, uint16 score, uint8 contributors)",
  "function authorityUntil(bytes32 marketId) view returns (uint256)",
  "function committee() view returns (address)",
  "function emergencyRaise((bytes32 marketId, uint8 rung, uint8 from, uint64 nonce, uint64 validUntil, bytes32 committeeDigest, bytes32 reasonHash) order, (uint8 member, bytes32 r, bytes32 vs)[] signatures)",
  "function emergencyStateOf(bytes32 marketId) view returns (uint64 nonce, uint8 raisesLeft)",
  "function orderDigest((bytes32 marketId, uint8 rung, uint8 from, uint64 nonce, uint64 validUntil, bytes32 committeeDigest, bytes32 reasonHash) order) view returns (bytes32)",
  "function ordersLeft(bytes32 marketId, uint8 rung) view returns (uint256)",
  "function policyOf(bytes32 marketId) view returns ((address adapter, address target, address asset, uint8 budget, uint32 budgetPeriod, uint32 silence, (uint8 ceiling, uint8 signers, uint8 operators, uint8 budget, uint32 validity) emergency, (uint16 enter, uint16 exit, uint8 dwell, uint8 minContributors)[4] rungs))",
  "function preview(bytes32 marketId) view returns (uint8 current, uint8 next, uint8 reason)",
  "function rungToward(bytes32 marketId, uint8 rung) view returns (uint8)",
  "function stateOf(bytes32 marketId) view returns (bool enabled, uint64 lastRound, uint8[4] counts, bool[4] spent, uint8 raisesLeft)",
  "function trigger(bytes32[] marketIds)",
]);

export const acceptedGapsAbi = new Abi([
  "function acceptGap(address guardian, address pool, address asset, uint64 priceBps, uint16 backingBps, uint64 seenAt)",
  "function gapOf(address guardian, address pool, address asset) view returns (uint64 priceBps, uint16 backingBps, uint64 seenAt)",
]);

export const boundAbi = new Abi([
  "function boundedFeed() view returns (address)",
  "function status() view returns ((int256 raw, int256 answer, uint256 floor, uint256 ceiling, uint256 rate, uint256 line, uint8 idle))",
  "function terms() view returns ((address feed, address base, bool isPricedByRate, (uint96 start, uint40 since, uint16 growthBps) line, (address source, bytes4 selector, uint256 argument, uint8 decimals) rate, (address feed, bool isInCoins, uint32 maxAge, address sequencer) witness))",
]);

export const holdsAbi = new Abi([
  "event HoldEnded(bytes32 indexed marketId, address asset)",
  "event HoldOrdered(bytes32 indexed marketId, address asset, bool isTooLow, uint40 until, uint256 memberBitmap)",
  "event SwitchesHeld(uint256[] held)",
  "function debtOf(address asset) view returns (uint256)",
  "function endHolds()",
  "function heldMarkets() view returns (bytes32[])",
  "function heldSwitches() view returns (uint256[])",
  "function holdBudget() view returns (uint256)",
  "function holdOf(bytes32 marketId) view returns ((address asset, bool isTooLow, bool isOwed, uint40 until, uint64 nonce))",
  "function isInForce(bytes32 marketId) view returns (bool)",
  "function nextHoldUntil() view returns (uint256)",
  "function requireNoHold()",
  "function subjects() view returns (address[])",
  "function submitHold((bytes32 marketId, uint8 action, bool isOwed, uint64 nonce, uint64 validUntil, bytes32 committeeDigest, uint256[] kept) order, (uint8 member, bytes32 r, bytes32 vs)[] signatures)",
  "function wouldStop(bool isTooLow, bool isOwed) view returns (bool)",
]);

export const pauseAdapterAbi = new Abi([
  "function rungOf(address target, address asset) view returns (uint8)",
  "function supportedRungs(address target, address asset) view returns (uint8 rungs)",
]);

export const lendingPauseAbi = new Abi(["function lentIds() view returns (uint256)"]);

export const capsAbi = new Abi([
  "event CapMoved(bytes32 indexed marketId, uint8 indexed parameter, uint128 from, uint128 to, uint256 used, uint256 shareBps)",
  "event OutsideCapSeen(bytes32 indexed marketId, uint8 indexed parameter, uint128 value)",
  "function estimatesOf(bytes32 marketId) view returns ((uint128 used, uint64 sampledAt, uint64 meanSquare)[2])",
  "function marketIds() view returns (bytes32[])",
  "function oracle() view returns (address)",
  "function policyOf(bytes32 marketId) view returns ((address adapter, address target, address asset, (uint128 ceiling, uint128 minRoom, uint16 roomBps, uint16 refillBps, uint32 refillPeriod) supply, (uint128 ceiling, uint128 minRoom, uint16 roomBps, uint16 refillBps, uint32 refillPeriod) borrow, (bytes32 marketId, uint16 calm, uint16 alarm, uint16 leastShare, uint16 silentShare) score))",
  "function preview(bytes32 marketId) view returns ((uint128 cap, uint128 next, uint256 used, uint256 room, uint128 limit, uint8 reason)[2] outlooks)",
  "function stateOf(bytes32 marketId) view returns ((bool enabled, (uint128 seen, uint128 outside, uint64 emptyAt)[2] tracks))",
  "function update(bytes32[] ids)",
]);

export const gateAbi = new Abi([
  "event EmissionResumed(uint64 indexed round, uint16 score, uint256 emission)",
  "event EmissionSet(uint256 emission)",
  "event EmissionSuspended(uint64 indexed round, uint16 score, uint256 emission)",
  "function asset() view returns (address)",
  "function calmRounds() view returns (uint8)",
  "function dao() view returns (address)",
  "function dwell() view returns (uint8)",
  "function emission() view returns (uint256)",
  "function emissionManager() view returns (address)",
  "function eventHash() view returns (bytes32)",
  "function follow()",
  "function marketId() view returns (bytes32)",
  "function oracle() view returns (address)",
  "function policy() view returns ((uint16 enter, uint16 exit, uint32 maxScoreAge))",
  "function reward() view returns (address)",
  "function setEmission(uint256 newEmission)",
  "function suspended() view returns (bool)",
  "function word() view returns (uint8 said)",
]);

export const gateRoundsAbi = new Abi(["event RoundCounted(uint64 indexed round, uint8 calmRounds)"]);

export const stakingGateAbi = new Abi([
  "error NoEmission()",
  "error NotEnoughRewards(uint256 held, uint256 needed)",
  "error PeriodRunning(uint256 periodFinish)",
  "function distributor() view returns (address)",
  "function release() returns (uint256 amount)",
]);

export const rebalancerAbi = new Abi([
  "event EdgeCapLowered(bytes32 indexed edgeId, uint128 dailyCap)",
  "event EdgeHalted(bytes32 indexed edgeId, address indexed by)",
  "event EdgeSet(bytes32 indexed edgeId, (address from, address refuge, bytes32 marketId, uint16 enter, uint16 exit, uint8 dwell, uint8 calmDwell, uint8 minContributors, uint16 maxLoss, uint32 maxScoreAge, uint32 referenceAge, uint128 dailyCap, uint128 minMove) edge)",
  "event Rebalanced(bytes32 indexed edgeId, uint8 indexed direction, uint64 indexed round, uint256 sharesOut, uint256 assets, uint256 sharesIn)",
  "event TotalCapSet(uint128 dailyCap)",
  "function approveVault(address vault)",
  "function asset() view returns (address)",
  "function edgeOf(bytes32 edgeId) view returns ((address from, address refuge, bytes32 marketId, uint16 enter, uint16 exit, uint8 dwell, uint8 calmDwell, uint8 minContributors, uint16 maxLoss, uint32 maxScoreAge, uint32 referenceAge, uint128 dailyCap, uint128 minMove))",
  "function hasEvent(bytes32 edgeId) view returns (bool)",
  "function isApproved(address vault) view returns (bool)",
  "function oracle() view returns (address)",
  "function preview(bytes32 edgeId) view returns (uint8 direction, uint8 reason)",
  "function rebalance(bytes32[] edgeIds)",
  "function rebalanceUpTo(bytes32 edgeId, uint256 maxShares)",
  "function setEdge((address from, address refuge, bytes32 marketId, uint16 enter, uint16 exit, uint8 dwell, uint8 calmDwell, uint8 minContributors, uint16 maxLoss, uint32 maxScoreAge, uint32 referenceAge, uint128 dailyCap, uint128 minMove) edge) returns (bytes32 edgeId)",
  "function setTotalCap(uint128 newDailyCap)",
  "function stateOf(bytes32 edgeId) view returns ((bool enabled, uint64 lastRound, uint8 highRow, uint8 calmRow, uint256 outstanding, uint256 leftToday))",
  "function totalCap() view returns (uint128 dailyCap, uint256 leftToday)",
  "function treasury() view returns (address)",
]);

export const deleveragerAbi = new Abi([
  "event Deleveraged(address indexed borrower, address indexed collateral, address indexed debt, address keeper, uint256 repaid, uint256 taken, uint16 fee, uint256 healthBefore, uint256 healthAfter)",
  "function borrowerCount() view returns (uint256)",
  "function borrowers(uint256 start, uint256 end) view returns (address[])",
  "function deleverage((address borrower, address collateral, address debt, uint256 maxRepay, uint256 minTaken) request) returns (uint256, uint256)",
  "function isDisabled(address asset) view returns (bool)",
  "function isDust(address borrower, address[] assets, uint16 lowTrigger) view returns (bool)",
  "function oracle() view returns (address)",
  "function policyOf(address asset) view returns ((bytes32 marketId, uint16 calm, uint16 alarm))",
  "function pool() view returns (address)",
  "function protect((address[] collaterals, address[] debts, uint16 lowTrigger, uint16 highTrigger, uint16 maxFee, uint40 expiry) terms, (address asset, uint256 value, uint256 deadline, uint8 v, bytes32 r, bytes32 s)[] permits)",
  "function provider() view returns (address)",
  "function quote(address borrower, address collateral, address debt, uint256 maxRepay) view returns ((uint8 reason, uint256 health, uint16 trigger, uint16 target, uint16 fee, uint256 repaid, uint256 taken) offer)",
  "function revoke()",
  "function termsOf(address borrower) view returns ((address[] collaterals, address[] debts, uint16 lowTrigger, uint16 highTrigger, uint16 maxFee, uint40 expiry))",
  "function triggerOf(address collateral, uint16 low, uint16 high) view returns (uint16)",
]);

export const executorAbi = new Abi([
  "error TooLittleGain(int256 gain, int256 minGain)",
  "event LoanRepaid(address indexed borrower, address indexed debt, int256 gain)",
  "event OrderFailed(address indexed borrower, bytes4 selector)",
  "function deleverager() view returns (address)",
  "function owner() view returns (address)",
  "function pool() view returns (address)",
  "function repayLoans((address borrower, address debt, uint256 minDebt, uint256 minSpotBps, bool usesCapital, int256 minGain, uint256 gasLimit, (address collateral, uint256 maxRepay, uint256 minTaken, uint8 disposal, bytes path)[] steps)[] orders) returns ((uint8 outcome, int256 gain, uint256 gasUsed, bytes reason)[] results)",
  "function router() view returns (address)",
]);

export const proposalOracleAbi = new Abi([
  "function configDigest(address governor, uint256 proposalId) view returns (bytes32)",
  "function proposalMarketOf(address governor, uint256 proposalId) view returns (bytes32 marketId, (uint8 kind, address target, bytes32 subject, uint16 threshold, uint32 horizon, address referenceFeed) market)",
  "function registrationOf(address governor) view returns (uint32 version, bool registered)",
  "function roundLength() view returns (uint32)",
  "function score(bytes32 marketId) view returns ((uint16 score, uint16 spread, uint8 contributors, uint8 models, bool outOfDistribution, bool degraded, uint64 round, uint64 observedAt, uint64 blockNumber) record, uint8 status)",
  "function submit(address governor, uint256 proposalId, (uint64 round, uint64 observedAt, uint64 blockNumber, bytes32 blockHash, uint64 marketMask, (uint8 member, bytes32 snapshotRoot, bytes32 explanationRoot, bytes scores, bytes32 r, bytes32 vs)[] observations) report)",
]);

export const governorAbi = new Abi([
  "event ProposalCreated(uint256 proposalId, address proposer, address[] targets, uint256[] values, string[] signatures, bytes[] calldatas, uint256 voteStart, uint256 voteEnd, string description)",
  "event ProposalExecuted(uint256 proposalId)",
  "event VoteCast(address indexed voter, uint256 proposalId, uint8 support, uint256 weight, string reason)",
  "event VoteCastWithParams(address indexed voter, uint256 proposalId, uint8 support, uint256 weight, string reason, bytes params)",
  "function CLOCK_MODE() view returns (string)",
  "function execute(address[] targets, uint256[] values, bytes[] calldatas, bytes32 descriptionHash) payable returns (uint256)",
  "function fixRisk(uint256 proposalId)",
  "function name() view returns (string)",
  "function proposalDeadline(uint256 proposalId) view returns (uint256)",
  "function proposalEta(uint256 proposalId) view returns (uint256)",
  "function proposalRisk(uint256 proposalId) view returns ((uint8 class, uint8 reason, bool isFinal, uint16 score, uint16 spread, uint48 fixedAt, uint48 opensAt, uint48 closesAt, uint256 quorumRequired, uint32 extraDelay) explained)",
  "function proposalVotes(uint256 proposalId) view returns (uint256 againstVotes, uint256 forVotes, uint256 abstainVotes)",
  "function propose(address[] targets, uint256[] values, bytes[] calldatas, string description) returns (uint256)",
  "function queue(address[] targets, uint256[] values, bytes[] calldatas, bytes32 descriptionHash) returns (uint256)",
  "function quorum(uint256 timepoint) view returns (uint256)",
  "function riskLimits() view returns ((uint16 quorumBps, uint16 quorumShare, uint32 extraDelay))",
  "function riskOracle() view returns (address)",
  "function riskSettings() view returns ((uint16 elevatedFrom, uint16 strictFrom, uint16 elevatedQuorumBps, uint16 strictQuorumBps, uint32 elevatedDelay, uint32 strictDelay, uint32 scoreWindow))",
  "function state(uint256 proposalId) view returns (uint8)",
  "function timelock() view returns (address)",
  "function token() view returns (address)",
  "function votingDelay() view returns (uint256)",
  "function votingPeriod() view returns (uint256)",
]);

export const cancellerAbi = new Abi([
  "function activate()",
  "function cancel(uint256 proposalId, address[] targets, uint256[] values, bytes[] calldatas, bytes32 descriptionHash)",
  "function cancelById(uint256 proposalId, bytes32 operationId)",
  "function gatedAfter() view returns (uint48)",
  "function gatedUntil() view returns (uint48)",
  "function governor() view returns (address)",
  "function isActive() view returns (bool)",
  "function isExemptFor(uint256 proposalId, address[] targets, uint256[] values, bytes[] calldatas) view returns (bool)",
  "function isExemptionRecorded(uint256 proposalId, bytes32 operationId) view returns (bool)",
  "function isGated(uint256 proposalId) view returns (bool)",
  "function quorumVotes(uint256 proposalId) view returns (uint256)",
  "function recordExemption(uint256 proposalId, address[] targets, uint256[] values, bytes[] calldatas, bytes32 descriptionHash)",
  "function retire()",
  "function riskOracle() view returns (address)",
  "function role() view returns (bytes32)",
  "function roleSource() view returns (address)",
]);

export const cancellationAbi = new Abi([
  "event ProposalCancelled(uint256 indexed proposalId, bytes32 operationId, uint256 votes, uint256 quorumRequired)",
]);

export const stewardPolicyAbi = new Abi([
  "event PolicyDisabled(bytes32 indexed marketId)",
  "event PolicySet(bytes32 indexed marketId, (address adapter, address target, address asset, uint16 minGap, uint16 maxSpreadToLoosen, uint8 minContributorsToLoosen, uint8 dwell, uint32 loosenExpiry, (uint32 notice, uint32 expiry, uint32 liquidationGrace) ramp, (uint8 fromBand, uint256 followed, uint256 left) eModes, (uint128 anchor, uint16 drift, uint16 tightenStep, uint16 tightenBudget, uint16 loosenStep, uint32 tightenDelay, uint32 budgetPeriod, uint32 loosenDelay)[4] rules, (uint16 enter, uint16 exit, uint128[4] targets)[] bands) policy)",
]);

export const guardianPolicyAbi = new Abi([
  "event PolicyDisabled(bytes32 indexed marketId)",
  "event PolicySet(bytes32 indexed marketId, (address adapter, address target, address asset, uint8 budget, uint32 budgetPeriod, uint32 silence, (uint8 ceiling, uint8 signers, uint8 operators, uint8 budget, uint32 validity) emergency, (uint16 enter, uint16 exit, uint8 dwell, uint8 minContributors)[4] rungs) policy)",
]);

export const capsPolicyAbi = new Abi([
  "event PolicyDisabled(bytes32 indexed marketId)",
  "event PolicySet(bytes32 indexed marketId, (address adapter, address target, address asset, (uint128 ceiling, uint128 minRoom, uint16 roomBps, uint16 refillBps, uint32 refillPeriod) supply, (uint128 ceiling, uint128 minRoom, uint16 roomBps, uint16 refillBps, uint32 refillPeriod) borrow, (bytes32 marketId, uint16 calm, uint16 alarm, uint16 leastShare, uint16 silentShare) score) policy)",
]);

export const deleveragerPolicyAbi = new Abi([
  "event AssetDisabled(address indexed asset)",
  "event PolicySet(address indexed asset, (bytes32 marketId, uint16 calm, uint16 alarm) policy)",
]);

export const collateralAdapterAbi = new Abi([
  "function collateralState(address target, address asset) view returns (((uint16 ltvBps, uint16 liquidationThresholdBps, uint128 supplyCap, uint128 borrowCap) parameters, uint16 liquidationBonusBps, bool held))",
  "function quantise(address target, address asset, (uint16 ltvBps, uint16 liquidationThresholdBps, uint128 supplyCap, uint128 borrowCap) wanted, bool up) view returns ((uint16 ltvBps, uint16 liquidationThresholdBps, uint128 supplyCap, uint128 borrowCap))",
]);

export const cometAdapterAbi = new Abi([
  "error NotInForce(address comet)",
  "error OtherCode(address built, address running)",
  "function comet() view returns (address)",
  "function configurator() view returns (address)",
  "function executeLoosening(bytes32[] marketIds)",
  "function factory() view returns (address)",
  "function isVersionChanged() view returns (bool)",
  "function tighten(bytes32[] marketIds)",
]);

export const cometConfiguratorAbi = new Abi(["function factory(address comet) view returns (address)"]);

export const successorAbi = new Abi(["function predecessor() view returns (address)"]);

export const seatAbi = new Abi(["function isHeld() view returns (bool)"]);

export const successionsAbi = new Abi([
  "function successorOf(address authority, address predecessor) view returns (address)",
]);

export const timelockAbi = new Abi([
  "function getMinDelay() view returns (uint256)",
  "function getTimestamp(bytes32 id) view returns (uint256)",
  "function hasRole(bytes32 role, address account) view returns (bool)",
  "function revokeRole(bytes32 role, address account)",
]);

export const conditionAbi = new Abi([
  "function oracle() view returns (address)",
  "function requireScoreBelow(bytes32 marketId, uint16 bound, uint32 maxAge) view",
  "function requireUnchanged(address source, bytes question, uint8 index, uint256 mask, uint256 expected) view",
]);

export const aaveEditorAbi = new Abi([
  "function editTerms(address configurator, address asset, uint256 ltv, uint256 threshold, uint256 bonus)",
  "function mayEdit(address configurator, address account) view returns (bool)",
]);

export const venusEditorAbi = new Abi([
  "function editRatios(address pool, address market, uint256 factor, uint256 threshold)",
  "function mayEdit(address pool, address account) view returns (bool)",
]);

export const votesAbi = new Abi([
  "event DelegateVotesChanged(address indexed delegate, uint256 previousVotes, uint256 newVotes)",
  "function balanceOf(address account) view returns (uint256)",
  "function decimals() view returns (uint8)",
  "function getPastTotalSupply(uint256 timepoint) view returns (uint256)",
  "function getPastVotes(address account, uint256 timepoint) view returns (uint256)",
  "function getVotes(address account) view returns (uint256)",
  "function symbol() view returns (string)",
]);

export const feedAbi = new Abi([
  "function decimals() view returns (uint8)",
  "function getRoundData(uint80 roundId) view returns (uint80 id, int256 answer, uint256 startedAt, uint256 updatedAt, uint80 answeredInRound)",
  "function latestRoundData() view returns (uint80 id, int256 answer, uint256 startedAt, uint256 updatedAt, uint80 answeredInRound)",
]);

export const lossFeedAbi = new Abi([
  "function parts() view returns (uint256)",
  "function pool() view returns (address)",
  "function record()",
]);

export const vaultAdapterAbi = new Abi([
  "function isLendingStopped(address target, address asset) view returns (bool)",
  "function loweredAt(bytes32 id) view returns (uint256)",
  "function revokeRaise(bytes data)",
  "function rungOf(address target, address asset) view returns (uint8)",
  "function vault() view returns (address)",
  "function withdrawIdle(address target, address asset) returns ((uint256 withdrawn, uint256 left, uint256 borrowable, uint256 failures) sum)",
]);

export const simulatorAbi = new Abi([
  "function ask((address target, uint256 value, bytes data)[] calls, bytes questions) returns (uint256 returned, bytes reason, bytes answers)",
]);

export const multicallAbi = new Abi([
  "function aggregate3((address target, bool allowFailure, bytes callData)[] calls) payable returns ((bool success, bytes returnData)[] returnData)",
]);

/** What calls of the node may end in. */
export const revertsAbi = new Abi([
  "error AccountedTooLate(bytes32 marketId, uint256 latest, uint256 current)",
  "error AlreadyDrawn(uint64 round, uint64 drawnRound)",
  "error AlreadySettled(bytes32 marketId, uint64 observedAt, uint8 outcome)",
  "error AuthorityEnded(bytes32 marketId, uint256 authorityUntil)",
  "error BatchTooLong(uint256 length, uint256 max)",
  "error BlockNotPast(uint64 blockNumber, uint256 current)",
  "error ClassNotFinal(uint256 proposalId, uint48 closesAt)",
  "error CommittedTooEarly(uint256 current, uint256 earliest)",
  "error CommittedTooLate(uint256 current, uint256 latest)",
  "error CountedAlready(bytes32 marketId, uint64 round)",
  "error EmergencyBudgetSpent(bytes32 marketId, uint8 budget)",
  "error EmptyBatch()",
  "error EpochNotOver(uint256 current, uint256 end)",
  "error ExemptionRecordedAlready(uint256 proposalId)",
  "error FeedBehindWindow(uint80 roundId, uint256 updatedAt, uint256 end)",
  "error FeedRoundMissing(uint80 roundId)",
  "error GovernorNotRegistered(address governor)",
  "error InvalidSignature(uint8 member, address recovered, address signer)",
  "error KindNotSettled(bytes32 marketId, uint8 kind)",
  "error LadderMoved(uint8 from, uint8 current)",
  "error MarketDisabled(bytes32 marketId)",
  "error MarketMaskEmpty()",
  "error MarketMaskOutOfRange(uint64 marketMask, uint256 markets)",
  "error MarketNotListed(bytes32 marketId)",
  "error MarketUnknown(bytes32 marketId)",
  "error MaxRoundsZero()",
  "error MemberBonded(uint8 member, address signer)",
  "error MemberSuspendedAlready(uint8 member)",
  "error MembersNotAscending(uint8 previous, uint8 member)",
  "error MembersSuspended(uint256 suspendedNamed)",
  "error NoSeedFeed()",
  "error NotAllCommitted(uint256 brought, uint256 committed)",
  "error NotBonded(uint256 member, address signer)",
  "error NotEnoughGas(uint256 left, uint256 needed)",
  "error NotHealthier(uint256 healthAfter, uint256 healthBefore)",
  "error NotSettled(bytes32 marketId, uint64 observedAt, uint8 outcome)",
  "error NotTheProposalsOperation(uint256 proposalId, bytes32 operationId)",
  "error NothingToAccount(uint64 round)",
  "error NothingToRecord(uint256 timestamp, uint256 earliest)",
  "error NothingToRepay(uint8 reason)",
  "error NothingToStore(uint64 round)",
  "error ObservedBeforeTerm(uint64 observedAt, uint256 termStartedAt)",
  "error ObservedInFuture(uint64 observedAt, uint256 latest)",
  "error OrderExpired(uint64 validUntil, uint256 timestamp)",
  "error OrderValidTooLong(uint64 validUntil, uint256 latest)",
  "error OtherForecasts(uint256 members)",
  "error OtherObservation(bytes32 marketId, uint64 round)",
  "error OutsideScoreWindow(uint256 proposalId, uint48 timepoint, uint48 opensAt, uint48 closesAt)",
  "error PauseRefused(bytes4 setter, address market, bytes answer)",
  "error ProposalIsExempt(uint256 proposalId)",
  "error ProposalNotGated(uint256 proposalId)",
  "error ProposalNotQueued(uint256 proposalId)",
  "error QuorumReached(uint256 proposalId, uint256 votes, uint256 quorumRequired)",
  "error ReportTooOld(uint64 observedAt, uint256 earliest)",
  "error RiskFixedAlready(uint256 proposalId, uint48 fixedAt)",
  "error RoundAfterObservation(uint80 roundId, uint256 updatedAt, uint256 observedAt)",
  "error RoundNotDrawn(uint64 round, uint64 drawnRound)",
  "error RoundNotInForce(uint80 roundId, uint80 successor, uint256 successorUpdatedAt, uint256 observedAt)",
  "error RoundNotRecorded(bytes32 marketId, uint256 round)",
  "error RoundUnderWay(uint256 secondsIntoRound, uint256 earliest)",
  "error RungAboveCeiling(uint8 rung, uint8 ceiling)",
  "error RungNotReached(uint8 reported, uint8 wanted)",
  "error RungUnsupported(uint8 rung, uint8 supported)",
  "error ScoreBeforeVote(uint256 proposalId, uint256 observed, uint256 snapshot)",
  "error ScoreNotFresh(uint256 proposalId, uint8 status)",
  "error ScoreOfAnotherClock(uint256 proposalId, uint256 observed, uint48 timepoint)",
  "error ScoreOutOfRange(uint8 member, uint256 market, uint256 value)",
  "error ScoreTooOld(bytes32 marketId, uint64 observedAt, uint256 earliest)",
  "error ScoreUnknown(bytes32 marketId)",
  "error SeatChanged(uint8 member)",
  "error StaleReport(bytes32 marketId, uint64 round, uint64 latestRound)",
  "error TermOutdated(uint32 configuredVersion, uint32 present)",
  "error TooFewModels(uint256 models, uint256 minModels)",
  "error TooFewObservations(bytes32 marketId, uint256 observations, uint256 quorum)",
  "error TooFewObservations(uint256 observations, uint256 quorum)",
  "error TooFewOperators(uint256 operators, uint256 minOperators)",
  "error TooFewOperators(uint256 operators, uint256 needed)",
  "error TooFewSigners(uint256 signers, uint256 needed)",
  "error TooLittleTaken(uint256 taken, uint256 minTaken)",
  "error UnknownDigest(bytes32 digest)",
  "error UnknownMarketsDigest(bytes32 marketsDigest)",
  "error UnknownMember(uint256 member, uint256 members)",
  "error UpdateForgotten(uint256 id, bytes32 marketId, uint64 round)",
  "error UpdateUnknown(uint256 id, uint256 updateCounter)",
  "error WeightTooLarge(uint256 member, uint256 weightBps, uint256 maximum)",
  "error WeightsDoNotSum(uint256 sum, uint256 expected)",
  "error WeightsUnbalanced(uint256 heaviest, uint256 lightest)",
  "error WindowNotOver(uint256 end, uint256 current)",
  "error WrongBlockHash(uint64 blockNumber, bytes32 blockHash, bytes32 expected)",
  "error WrongCalldataLength(uint256 length, uint256 expected)",
  "error WrongCommittee(bytes32 committeeDigest, bytes32 expected)",
  "error WrongNonce(uint64 nonce, uint64 expected)",
  "error WrongRound(uint64 round, uint64 expected)",
  "error WrongScoresLength(uint8 member, uint256 length, uint256 expected)",
  "error WrongWeightCount(uint256 weights, uint256 members)",
]);
