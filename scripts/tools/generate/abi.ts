import { Interface } from "ethers";
import { readArtifact } from "../../planning/artifacts.ts";

/** As the formatter leaves lines. */
const WIDTH = 110;

/** What the node calls, reads and decodes, each from a compiled contract. */
const SOURCES: readonly (readonly [name: string, contract: string, names: string])[] = [
  [
    "oracleAbi",
    "RiskOracle",
    "MarketAbstained MarketsConfigured ReportAccepted ScoreUpdated committee configDigest domainSeparator eventAt marketIds marketOf marketsAt marketsDigest maxAge roundLength score submit",
  ],
  [
    "committeeAbi",
    "Committee",
    "bonds configuration configuredVersion digest faults hasRole memberAt memberCount minModels minOperators onlyWeightsMovedSince quorum registry roster rosterAt suspendUnbonded",
  ],
  [
    "ledgerAbi",
    "SkillLedger",
    "ForecastsCommitted account attendanceOf closeEpoch commit committedMembers draw drawnRound epoch epochLength gapLimit outcomeOf sampleRounds seedFeed settle standingOf",
  ],
  ["forecastsAbi", "IForecastRecord", "forecastsOf"],
  ["bondsAbi", "MemberBonds", "bondOf isBonded liableOf minimumBond nextMinimumBond token"],
  ["historyAbi", "IScoreHistory", "latestRound record"],
  [
    "shadowAbi",
    "ShadowLedger",
    "ShadowAccounted ShadowCommitted account commit commitmentOf newestRound recordOf registry",
  ],
  ["registryAbi", "IModelRegistry", "ModelShadowed isShadow modelAt"],
  [
    "stewardAbi",
    "CollateralSteward",
    "oracle preview stateOf baselinesOf policyOf tighten lowerThreshold queueLoosening executeLoosening Tightened OutsideValueAdopted RampAnnounced Loosened LooseningQueued EModesClosed EModesOpeningQueued EModesOpened",
  ],
  [
    "guardianAbi",
    "PauseGuardian",
    "EmergencyRaised RungRaised authorityUntil committee emergencyRaise emergencyStateOf orderDigest ordersLeft policyOf preview rungToward stateOf trigger",
  ],
  ["acceptedGapsAbi", "AcceptedGaps", "acceptGap gapOf"],
  ["boundAbi", "IPriceBound", "boundedFeed status terms"],
  [
    "holdsAbi",
    "IPriceHolds",
    "HoldEnded HoldOrdered SwitchesHeld debtOf endHolds heldMarkets heldSwitches holdBudget holdOf isInForce nextHoldUntil requireNoHold subjects submitHold wouldStop",
  ],
  ["pauseAdapterAbi", "IPauseAdapter", "rungOf supportedRungs"],
  ["lendingPauseAbi", "AaveV3PauseAdapter", "lentIds"],
  [
    "capsAbi",
    "TrailingCaps",
    "CapMoved OutsideCapSeen estimatesOf marketIds oracle policyOf preview stateOf update",
  ],
  [
    "gateAbi",
    "AaveIncentiveGate",
    "EmissionResumed EmissionSet EmissionSuspended asset calmRounds dao dwell emission emissionManager eventHash follow marketId oracle policy reward setEmission suspended word",
  ],
  ["gateRoundsAbi", "AaveIncentiveGate", "RoundCounted"],
  ["stakingGateAbi", "StakingRewardsGate", "NoEmission PeriodRunning NotEnoughRewards distributor release"],
  [
    "rebalancerAbi",
    "TreasuryRebalancer",
    "EdgeCapLowered EdgeHalted EdgeSet Rebalanced TotalCapSet approveVault asset edgeOf hasEvent isApproved oracle preview rebalance rebalanceUpTo setEdge setTotalCap stateOf totalCap treasury",
  ],
  [
    "deleveragerAbi",
    "Deleverager",
    "Deleveraged borrowerCount borrowers deleverage isDisabled isDust oracle policyOf pool protect provider quote revoke termsOf triggerOf",
  ],
  [
    "executorAbi",
    "KeeperExecutor",
    "LoanRepaid OrderFailed TooLittleGain deleverager owner pool repayLoans router",
  ],
  [
    "proposalOracleAbi",
    "IProposalOracle",
    "configDigest proposalMarketOf registrationOf roundLength score submit",
  ],
  [
    "governorAbi",
    "RiskGatedGovernor",
    "ProposalCreated ProposalExecuted VoteCast VoteCastWithParams CLOCK_MODE token timelock state quorum proposalVotes proposalDeadline proposalRisk riskLimits riskSettings riskOracle fixRisk proposalEta propose queue execute name votingDelay votingPeriod",
  ],
  [
    "cancellerAbi",
    "RiskCanceller",
    "activate cancel cancelById gatedAfter gatedUntil governor isActive isExemptFor isExemptionRecorded isGated quorumVotes recordExemption retire riskOracle role roleSource",
  ],
  ["cancellationAbi", "RiskCanceller", "ProposalCancelled"],
  ["stewardPolicyAbi", "ICollateralSteward", "PolicyDisabled PolicySet"],
  ["guardianPolicyAbi", "PauseGuardian", "PolicyDisabled PolicySet"],
  ["capsPolicyAbi", "TrailingCaps", "PolicyDisabled PolicySet"],
  ["deleveragerPolicyAbi", "Deleverager", "AssetDisabled PolicySet"],
  ["collateralAdapterAbi", "ICollateralAdapter", "collateralState quantise"],
  [
    "cometAdapterAbi",
    "CometV3CollateralAdapter",
    "NotInForce OtherCode comet configurator executeLoosening factory isVersionChanged tighten",
  ],
  ["cometConfiguratorAbi", "ICometConfigurator", "factory"],
  ["successorAbi", "SuccessorGuardian", "predecessor"],
  ["seatAbi", "IGuardianSeat", "isHeld"],
  ["successionsAbi", "Successions", "successorOf"],
  ["timelockAbi", "TimelockController", "getMinDelay getTimestamp hasRole revokeRole"],
  ["conditionAbi", "ScoreCondition", "oracle requireScoreBelow requireUnchanged"],
  ["aaveEditorAbi", "AaveV3CollateralAdapter", "editTerms mayEdit"],
  ["venusEditorAbi", "VenusCollateralAdapter", "editRatios mayEdit"],
  [
    "votesAbi",
    "DemoVotes",
    "getVotes getPastVotes getPastTotalSupply DelegateVotesChanged balanceOf decimals symbol",
  ],
  ["feedAbi", "AggregatorV3Interface", "decimals getRoundData latestRoundData"],
  ["lossFeedAbi", "PoolLossFeed", "parts pool record"],
  [
    "vaultAdapterAbi",
    "MorphoVaultV2Adapter",
    "isLendingStopped loweredAt revokeRaise rungOf vault withdrawIdle",
  ],
  ["simulatorAbi", "IPayloadSimulator", "ask"],
  ["multicallAbi", "Multicall3", "aggregate3"],
];

/** Where the errors stand that the node's calls may end in; of a whole contract those that its callers meet. */
const ERRORS: readonly (readonly [contract: string, names?: string])[] = [
  ["IRiskOracle"],
  ["ICommittee"],
  ["ISkillLedger"],
  ["IShadowLedger", "CountedAlready"],
  ["IScoreHistory"],
  ["IProposalOracle"],
  ["PoolLossFeed", "NothingToRecord"],
  [
    "PauseGuardian",
    "AuthorityEnded BatchTooLong EmergencyBudgetSpent LadderMoved MarketDisabled MarketUnknown NotEnoughGas OrderExpired OrderValidTooLong RungAboveCeiling RungNotReached TooFewOperators TooFewSigners WrongCommittee WrongNonce",
  ],
  ["CompoundV2PauseAdapter", "PauseRefused RungUnsupported"],
  ["Deleverager", "NotHealthier NothingToRepay TooLittleTaken"],
  [
    "RiskGatedGovernor",
    "OutsideScoreWindow RiskFixedAlready ScoreBeforeVote ScoreNotFresh ScoreOfAnotherClock",
  ],
  [
    "RiskCanceller",
    "ClassNotFinal ExemptionRecordedAlready NotTheProposalsOperation ProposalIsExempt ProposalNotGated ProposalNotQueued QuorumReached",
  ],
];

/** Errors of setting contracts up, which no call of a node ends in. */
const OF_SETUP =
  "CapacityNotAPowerOfTwo DuplicateMarket DuplicateSigner EventFixed FaultsZero GovernorRegisteredAlready HorizonZero MaxAgeOutOfRange MemberNotSuspended MinModelsOutOfRange MinOperatorsOutOfRange ModelNotActive ReferenceFeedZero RoundLengthZero TargetZero ThresholdOutOfRange TooFewMembers TooManyMarkets TooManyMembers ZeroCommittee ZeroOracle ZeroRegistry ZeroSigner ZeroSource";

function textOf(name: string, signatures: readonly string[]): string {
  const lines = signatures.map((line) => JSON.stringify(line));
  const text = `export const ${name} = new Abi([${lines.join(", ")}]);`;
  return text.length <= WIDTH
    ? `${text}\n`
    : `export const ${name} = new Abi([\n  ${lines.join(",\n  ")},\n]);\n`;
}

const isOneOf = (names: string, error: string): boolean =>
  names.split(" ").some((name) => error.startsWith(`error ${name}(`));

/** The text of committee/lib/abi.ts, as the compiled contracts have it now. */
export function generateAbi(): string {
  const parts = SOURCES.map(([name, contract, names]) => {
    const named = readArtifact(contract).interface.fragments.filter(
      (fragment) => "name" in fragment && names.split(" ").includes(String(fragment.name)),
    );
    return textOf(name, new Interface(named).format());
  });
  const errors = ERRORS.flatMap(([contract, names]) =>
    readArtifact(contract)
      .interface.fragments.filter((fragment) => fragment.type === "error")
      .map((fragment) => fragment.format("full"))
      .filter((line) => (names === undefined ? !isOneOf(OF_SETUP, line) : isOneOf(names, line))),
  );
  parts.push(
    `/** What calls of the node may end in. */\n${textOf("revertsAbi", [...new Set(errors)].sort())}`,
  );
  return `// Generated whenever a changed contract is compiled: do not edit it.\nimport { Abi } from "./calls.ts";\n\n${parts.join("\n")}`;
}
