/**
 * Findings that stay and why: by slither's detector, then by what they name first, `Contract.function` or a variable.
 * Names with the same reason stand together.
 */
export const ACCEPTED: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  timestamp: {
    everywhere:
      "Ages, delays and rounds are minutes to days long; a proposer moves a block's time by seconds. Signed times have a tolerance of their own (R4).",
  },
  "shadowing-local": {
    everywhere: "Names of parameters and returned values in an interface: nothing is computed there.",
  },
  "uninitialized-state": {
    "SkillLedger._walks": "`FeedWalk.advance` writes it through a storage pointer.",
  },
  "immutable-states": {
    "CometV3CollateralAdapter._version, CometV3CollateralAdapter._implementation":
      "`check` runs the constructor again and compares the code, so that must not hold what the DAO may change.",
    "HookSuccessor._firstChange, CancellerClasses._createdAt, CancellerClasses._clockAtCreation":
      "`check` runs the constructor again and compares the code, so that must not depend on the moment of the creation.",
  },
  assembly: {
    "MorphoRoutes._ask": "Copies no more of a route's answer than was asked for.",
    "Compiled._create": "Solidity cannot deploy code that was read from a file. It runs only in tests.",
    "CometBuilds._skipEqualWords": "Compares 24 KB of code word by word, and only reads.",
    "GovernorRehearsal._stopIfStatic": "Reverts with bytes that it has just put together.",
    "CompoundV2Market.tryRead":
      "Copies one word of a getter's answer, so that a broken market cannot use up its caller's gas.",
    "Ballot._collect, ScoreVector._wordAt, ScoreVector.entry, ScoreVector.hash, ScoreVector.position, WeightedMedian.medianAndDeviation":
      "The innermost loops of a report; fuzzed, and partly proven (`test/symbolic/report`).",
    "Ballot.add":
      "Writes one word of the voters without a second bounds check: both callers count up to the length of the seats, which is the voters' too.",
    "ObservationHash._structHash":
      "Hashes the ten words of a struct in place, which is what `abi.encode` would copy first.",
    "RosterTable.encode, RosterTable.seats":
      "Shortens an array that it owns, and fills one with an element for each set bit; the tests read back every seat.",
    "CodeStore.read, CodeStore.readSome, CodeStore.readWords, CodeStore.write":
      "Solidity has no words for keeping data as code; `CodeStore.t.sol` fuzzes what comes back.",
    "BoundedCall.tryCall, PayloadSimulator._answers, PayloadSimulator._ask":
      "Copies no more of an answer than it has room for, so that what a callee returns cannot use up its caller's gas.",
    "FeedReader._query, ScoreReader._ask, ScoreReader.hasEvent, ScoreReader.read, ScoreReader.readDoubted":
      "Reads an answer of bounded length and checks it before it is used, so that no feed or oracle can make a reader fail; fuzzed over scripted answers.",
  },

  "arbitrary-send-erc20": {
    "Deleverager._exchange":
      "Taking a borrower's aTokens is its job: `quote` has checked that borrower's terms (D1).",
    "Deleverager.executeOperation":
      "The keeper is the caller of `flashDeleverage`: only this contract's own flash loan gets this far (D1).",
  },
  "cyclomatic-complexity": {
    "AaveLoan._walk":
      "One pass through a loan's assets finds all that Aave would refuse; each branch has a test.",
  },
  "unused-state": {
    "KeeperExecutor.HOP_BYTES": "`_valueAtSpot` slices a path by it, which slither does not see.",
  },
  "too-many-digits": {
    "Ballot.slitherConstructorConstantVariables": "A mask in hexadecimal: its zeros are bit positions.",
  },
  "costly-loop": {
    "ScoreHistory._record":
      "Each recording takes the next id; the counter is warm after the first, beside at least three slots that every recording writes anyway.",
  },
  "divide-before-multiply": {
    "CompoundV2Interest.totalsOf":
      "Rounds the interest before it takes the reserves' part, as the market does.",
    "AdaptiveRoom._average":
      "The old weight is rounded to a second of at least 17 hours, and the divisor has the same weight.",
    "CapTrail._draw":
      "A rise is rounded down to whole units on purpose, and the refill is charged for just that.",
    "AaveCaps.quantise":
      "Whole tokens are what a cap is rounded to: the division drops what is no whole token.",
    "CometV3CollateralAdapter._wholeTokens":
      "Whole tokens are what the market keeps: the division drops what is none.",
    "PremiumCurve.price":
      "Rounded up in the pool's favour by the first division; the second only changes the unit of a bound.",
    "PremiumStream.add":
      "A rate is what is streamed; what its division drops, less than a unit a second, is the pool's.",
  },
  "incorrect-equality": {
    "PriceHolds._begin, PriceHolds.isInForce": "Zero stands for no hold, and is no time of a block.",
    "PriceBound._bound": "Zero stands for no ceiling, and is no amount.",
    "PriceBound._findBounds": "It compares an enum, and a rate with the zero that stands for none.",
    "PriceBound._requireFit": "It compares an enum.",
    "PriceBound._requireNearLine": "Zero stands for a source that has failed.",
    "FundsRehearsal.move": "Asks whether a deposit has given any shares.",
    "TestCommittee.submit": "It tests one bit of a mask.",
    "CancellerRules._requireShort": "Compares a risk class, an enumeration.",
    "CompoundV2Interest.totalsOf": "Asks whether the market has accrued in this very block.",
    "CompoundV2Market.assetOf":
      "A native market reports its own balance as its cash, so a gift changes both sides alike.",
    "AdaptiveRoom.adapt": "A time of 0 marks an estimate that has no sample yet.",
    "StewardMoves._put, StewardMoves._waiting, StewardMoves.loosening, StewardMoves.lowering":
      "Compares the reason why something stays, an enumeration: no balance enters.",
    "CancellerClasses._readScore":
      "Asks whether the governor's clock counts seconds, in which case it equals the block's time.",
    "IncentiveGate._hear": "Compares an enumeration that a library returns.",
    "ModelRegistry.isActive, ModelRegistry.isShadow":
      "Compares the stage that the registry itself sets; no balance or time enters.",
    "LossFeed.getRoundData": "A round that nobody recorded has time zero, which no block has.",
    "MockRiskOracle.score, MockRiskOracle.scoreNoOlderThan":
      "A market without a score has round zero, which no score has.",
    "MorphoVaultV2Adapter.revokeRaise": "A cap that was never lowered has time zero, which no block has.",
    "MorphoVaultV2LossFeed._lenderOf":
      "Avoids dividing by the supply of an empty vault; a gift of shares counts as what it is.",
    "LossFeed._lasting, MetaMorphoLossFeed._lossOf": "Asks whether the pool was used in this very block.",
    "CoverPool.cancelExit, CoverPool.requestExit":
      "Nothing requested, nothing locked: a number that only its owner's own calls move.",
    "GovernorRiskGate.fixRisk": "Tells a clock of seconds from one of blocks; no funds enter.",
    "TreasuryRebalancer.moveOne":
      "Nothing left of a cap, or nothing to move: both are named, and neither moves anything.",
  },
  "missing-zero-check": {
    source: "An address without code gives no answer, which reverts.",
    "newFormerGuardian, newFormerBorrowCapGuardian, newFormerSupplyCapGuardian":
      "Zero means that nobody held the role.",
    "newSteward, newGuardian, newCaps":
      "An adapter that answers to nobody fails closed: it writes nothing, and another one is deployed.",
    newMultisig:
      "Without a multisig nobody else has the pause guardian's calls passed on; the guardian raises all the same.",
    "newAsset, newReward":
      "A gate of a pair that Aave does not reward is refused by Aave at its first write.",
    oracle:
      "The mirror's committee refuses a home oracle of zero when it is deployed, and this is what it answers.",
  },
  "solc-version": {
    "^0.8.19":
      "Interfaces and types, which other projects import from 0.8.19 on; whatever is deployed is built with 0.8.37.",
  },
  "naming-convention": {
    "Skips.log": "Foundry and Hardhat print the event of this name.",
    "IVenusComptroller._setActionsPaused, IVenusComptroller._setMarketBorrowCaps, IVenusComptroller._setMarketSupplyCaps":
      "Venus's own names.",
    "IComptroller._setBorrowPaused, IComptroller._setMintPaused, IComptroller._setTransferPaused, IComptroller._setSeizePaused, IComptroller._setMarketBorrowCaps, IComptroller._setMarketSupplyCaps, CompoundV2CapAdapter._setMarketBorrowCaps, CompoundV2CapAdapter._setMarketSupplyCaps":
      "Compound's own names.",
    "IAavePool.ADDRESSES_PROVIDER, IMetaMorpho.MORPHO": "The protocol's own name.",
    "GovernorRiskTerms.MAX_EXTRA_DELAY, GovernorRiskTerms.MAX_QUORUM_BPS, GovernorRiskTerms.MAX_QUORUM_SHARE, QuorumReports.MAX_AGE, QuorumReports.ROUND_LENGTH, CancellerClasses.FIRST_VOTING_DELAY, CancellerClasses.MAX_QUORUM_BPS, CancellerClasses.MAX_QUORUM_SHARE, GovernorReader.GOVERNOR, GovernorReader.HAS_CLOCK, GovernorReader.HAS_PAST_SUPPLY, GovernorReader.HAS_PROPOSAL_VOTES, GovernorReader.IS_VENUS, GovernorReader.TIMELOCK, GuardianSeat.GOVERNOR, GuardianSeat.IS_VENUS, RiskCanceller.ROLE, SeatCanceller.SEAT":
      "An immutable, written as the constant that it is to readers.",
  },

  "uninitialized-local": {
    loan: "A struct in memory that begins as zeros and is filled in step by step.",
    permissions: "False is what is meant of every permission that is not named.",
    "old, whole":
      "Zero is what is meant: a market without a policy has no rules, and every element is set before it is read.",
    "bands, box, caps, none, fresh, window":
      "Starts as zeros on purpose and is filled field by field, or means none.",
  },
  "weak-prng": {
    "SkillLedger.closeEpoch": "No chance is drawn: the remainder says how far the present round has come.",
  },
  "unimplemented-functions": {
    BasicAdapter: "It is abstract: the lender's developer writes these three functions.",
    TreasuryRebalancer: "A public mapping is the getter that the interface asks for.",
    "PoolLossFeed, CometLossFeed, MorphoVaultV2LossFeed":
      "Each has its `_takeStock`, which the detector overlooks.",
  },
  "missing-inheritance": {
    RiskOracle: "`IMarketList` lets a test call the oracle without compiling it.",
    MockRiskOracle: "It answers `committee` for the hooks, and implements only part of a committee.",
    RiskGatedGovernor:
      "`ITimelockGovernor` lists what the canceller reads of any OpenZeppelin governor, so ours has it too.",
  },
  "dead-code": {
    "MorphoVaultV2LossFeed._ownShares, MorphoVaultV2LossFeed._takeAbandoned, MorphoVaultV2LossFeed._readStake":
      "`MetaMorphoLossFeed._lossOf` reaches them through overrides.",
    "RiskGatedGovernor._quorumVotes, RiskGatedGovernor._quorumReached":
      "OpenZeppelin's governor calls them where it decides a vote.",
  },
  "calls-loop": {
    "AaveV3HoldingAdapter._configurator, AaveV3HoldingAdapter._isOpen, AaveV3HoldingAdapter._isRestInForce, AaveV3HoldingAdapter._listNeeded, AaveV3HoldingAdapter._moveGrace, AaveV3HoldingAdapter._noteOthersGrace, AaveV3HoldingAdapter._read, AaveV3HoldingAdapter._write, AaveV3HoldingAdapter.debtOf, AaveV3HoldingAdapter.subjects, CometV3HoldingAdapter._read, CometV3HoldingAdapter._write, VenusHoldingAdapter._listNeeded, VenusHoldingAdapter._minter, VenusHoldingAdapter._read, VenusHoldingAdapter._write":
      "A hold must set all of its switches or none. Only the pool's admin lists reserves and markets.",
    "PriceHolds._endExpired, PriceHolds._hasAuthority":
      "It asks the guardian once for each running hold, which only a quorum orders.",
    "PauseGuardian._ask, PauseGuardian._rungToward":
      "Each market of a batch has a call of its own, with bounded gas (G3).",
    "Replaceable.handOver":
      "A takeover must follow every change of a role or none (U3). Only the DAO and the holders of roles lengthen the list.",
    "BreakwaterSuite.list": "It reads the markets of its own oracle, and runs only in tests.",
    "SkillLedger.seedFeed":
      "It asks the oracle, which lists 64 markets at most, and usually stops at the first.",
    "SuccessorCaps._copyAdaptiveRoom, SuccessorCaps._takeOverMarket, SuccessorDeleverager.constructor, SuccessorDeleverager._takeOverAsset, SuccessorGuardian._readFormerPolicy, SuccessorGuardian._readFormerState, SuccessorGuardian._takeOverMarket, SuccessorSteward._takeOverMarket, SuccessorVaultV2Adapter._copyLowering, SuccessorVaultV2Adapter.copyLowerings":
      "A takeover must copy every market or none (U2). If it fails, the predecessor goes on.",
    "CompoundV2PauseAdapter._isWoundDown, VenusCollateralAdapter.eModesOf, CompoundV2PauseAdapter.isFreezeUndone, VenusMarkets.constructor":
      "Once for each market or e-mode, which only the pool's admin lists. Tested with 50 markets.",
    "CancellerRules._isExemptCall, GovernorReader._readClock, GovernorReader._readPeriods":
      "Views of the DAO's own governor or timelock: once for each retirement, exempt target or type of proposal.",
    "GovernorRehearsal.rehearse": "It is never deployed, and runs only in eth_call.",
    "CompoundV2PauseAdapter._isLending, CompoundV2PauseAdapter._isTakingDeposits, CompoundV2PauseAdapter._send, CompoundV2CapAdapter.constructor":
      "Compound v2 has a switch and a cap for each market, and only the pool's admin lists markets. Tested with 50.",
    "KeeperExecutor._dispose, KeeperExecutor._runSteps, KeeperExecutor._sweep, KeeperExecutor._try, KeeperExecutor._valueAtSpot":
      "The owner's own orders. Each runs in calls of its own with bounded gas, so its failure stops no other.",
    "Deleverager.isDust, Deleverager._isStopped, Deleverager._switchOff":
      "The caller's own list, or the assets of one loan: a failure stops no other loan.",
    "AaveV3PauseAdapter.constructor, AaveV3PauseAdapter._stopLending, AaveV3PauseAdapter._stillLent":
      "The lent reserves of one pool, fixed at deployment; the guardian bounds the gas (G3).",
    "Deleverager._aTokenOf, Deleverager._permit": "The caller's own lists: a failure stops nobody else.",
    "TrailingCaps._write": "Two caps of one asset, in a call of their own that is bounded in gas (T8).",
    "Committee._checkActive":
      "A call to the registry, a fixed and trusted contract, for each of at most 31 members.",
    "Committee._isBonded":
      "A call to the bonds, a fixed and trusted contract, for each of at most 31 members, when governance configures.",
    "ScoreHistory._record":
      "The caller names the markets that it pays for; the oracle is immutable, and its `score` never reverts (R10), so no market keeps another from being recorded.",
    "PauseGuardian._raise":
      "When a policy is set, each of its rungs is tried on the protocol and undone: four at most.",
    "SafePauseAdapter._isPaused": "Each approved call is tried once, when the adapter is deployed.",
    "PoolLossFeed._writtenOff, PoolLossFeed._owed, PoolLossFeed._value, CometLossFeed._takeStock, CometLossFeed._rebook, MetaMorphoLossFeed._lossOf, MetaMorphoLossFeed._noteRemovable, MetaMorphoLossFeed._ownShares":
      "A loss may lie in any reserve, collateral or market, so that each is asked; the protocol bounds how many there are.",
    "MorphoVaultV2LossFeed._takeStock, MorphoVaultV2LossFeed._lentTo, MorphoVaultV2LossFeed._lenderOf, MorphoVaultV2Adapter.rungOf, MorphoVaultV2Adapter._close, MorphoVaultV2Adapter._placesOf, MorphoVaultV2Adapter.isLendingStopped":
      "Each route of the vault is asked. The curator, who is trusted with them, adds routes through a timelock.",
    "MetaMorphoVaultAdapter._withdrawFrom":
      "A vault has at most 30 markets, and a failure here stops no freeze (M3).",
    "MetaMorphoVaultAdapter._listMarkets": "A vault has at most 30 markets.",
    "VenusPauseAdapter._zeroFactors": "Only Venus's DAO adds e-modes, and the guardian bounds the gas (G3).",
    "MetaMorphoVaultAdapter.constructor":
      "Each market of the vault is looked up once, when the adapter is deployed.",
  },
  "reentrancy-benign": {
    "AaveV3HoldingAdapter.raise": "Only the guardian calls it, and it calls only Aave's configurator.",
    "SuccessorCaps.takeOver, SuccessorDeleverager.takeOver, SuccessorGuardian.takeOver":
      "Is guarded against reentry, and writes only to `Successions` and to its predecessor, which calls back only to grant and revoke roles.",
    "MorphoVaultV2Adapter._close": "Lowering a cap, the vault calls nobody; only the guardian gets here.",
    "PauseGuardian.setPolicy":
      "What the policy's trial did is undone before the policy is stored, and only governance sets one.",
  },
  "reentrancy-events": {
    "AaveV3HoldingAdapter.raise": "Only the guardian calls it, and it calls only Aave's configurator.",
    "Skips.check": "The call goes to the test runner's cheat codes.",
    "RiskCanceller.cancel": "The DAO's governor queues the proposal first, and all checks follow that call.",
    "Deleverager._switchOff": "The event follows the pool's change; both ways here are `nonReentrant`.",
    "KeeperExecutor.executeOrder, KeeperExecutor._try":
      "The events carry an order's gain or its failure, which only the calls know. Only the owner can begin a batch.",
    "Deleverager._exchange":
      "The event carries the health after the calls; both ways here are `nonReentrant`.",
    "TrailingCaps.updateOne":
      "The borrow cap's events follow the write of the supply cap; `update` is non-reentrant.",
    "PauseGuardian.setPolicy":
      "What the policy's trial did is undone before the policy is stored, and only governance sets one.",
    "EquivocationCourt.prove":
      "The event says whether there was a member to suspend and what the bond was, which only the calls know; neither the committee nor the bonds call anyone in them, and a second proof meets the slashed bond.",
    "PauseGuardian.raiseOne":
      "The event says what the protocol reports after the write, so it follows the call; every entry point is non-reentrant.",
    "TreasuryRebalancer.moveOne":
      "The event says what the vaults did, so it follows the calls; every entry point is non-reentrant.",
  },
  "unused-return": {
    "AaveV3HoldingAdapter._bitOf, CometV3HoldingAdapter._read, PriceHolds._hasAuthority, VenusHoldingAdapter.debtOf":
      "It takes the one value that it needs.",
    "PriceBound.status": "The feed's age is for the pool to judge.",
    "PriceBound.requireSamePrice": "It compares prices, whatever their age.",
    "PriceBound._requireFit": "Only the time shows that an uptime feed answers.",
    "PriceBound._readWitness": "A price has no use for the start of its round.",
    "FundsRehearsal.redeem, FundsRehearsal.setRate": "It measures the effect, and trusts no result.",
    "MetaMorphoLossFeed._noteRemovable": "Of a market's configuration, only the time of its removal counts.",
    "CompoundV2Interest._hasTimestamp, CompoundV2PauseAdapter._isWoundDown, CompoundV2PauseAdapter.isFreezeUndone, VenusCollateralAdapter._readRatios, VenusCollateralAdapter.eModesOf, VenusPauseAdapter.isFreezeUndone, VenusSwitches.backsLoans":
      "Takes some members of a tuple. A reserve factor that is not answered reads as 0, and such a market cannot be deprecated.",
    "CompoundV2CapAdapter._forward": "Compound's setters of caps return nothing.",
    "CompoundV2Interest._follows": "A getter without an answer reads as 0, which is no clock.",
    "KeeperExecutor._dispose, KeeperExecutor._runSteps":
      "The order's gain is measured from the balance after all steps, and must reach `minGain`.",
    "AaveLoan._eModeOf, AaveV3PauseAdapter.constructor, Deleverager._quote, Deleverager.isDust, Deleverager.setPolicy, Deleverager.triggerOf":
      "Takes some members of a tuple, or calls for the revert alone. A score that was not read has the status Unknown.",
    "Deleverager._exchange, Deleverager.protect":
      "No more is repaid than is owed, so the pool takes it all. A borrower who is listed already stays listed.",
    "CapPolicy.validate, AaveV3CapAdapter.adjustable":
      "Called for its reverts: a market or an asset that is not listed.",
    "CometLossFeed._takeStock, MetaMorphoLossFeed._lossOf":
      "Of a market's totals those are read from which a loss follows.",
    "MetaMorphoLossFeed._ownShares, MorphoVaultV2LossFeed._readStake, MorphoVaultV2Adapter._heldIn":
      "A vault only lends: debts, collateral and caps are not asked for.",
    "MetaMorphoVaultAdapter._heldIn, MetaMorphoVaultAdapter._withdrawFrom, WithdrawingFreeze._accrue":
      "Of a position, a market and its configuration those members are read from which a withdrawal follows.",
    "PauseGuardian.preview": "Whether the latest round would count is not asked: only what would come of it.",
    "CollateralSteward.disable, StewardActions.act, StewardSetup.setPolicy":
      "Drops what is queued, whether or not anything is.",
    "AaveV3CollateralAdapter.adjustable, AaveV3CollateralAdapter.namedEModes, AaveV3PauseAdapter.supportedRungs":
      "Called for its reverts: another pool, an asset that is not listed.",
    "GovernorRiskTerms._setSettings, CancellerClasses._setSettings":
      "What stood before a setting is in the checkpoints, and the event tells of the new one.",
    "CancellerClasses._raiseQuorum":
      "The canceller adds no delay: its limits keep every class's delay at zero.",
    "CancellerRules._setExemptTarget":
      "What stood before is in the checkpoints, and the event tells of the new value.",
    "GovernorReader._readPeriods, SeatCanceller._hasOnlyExemptCalls":
      "Reads only the part of the answer that it needs.",
    "RiskCanceller.cancel":
      "The proposal's state afterwards shows whether the governor has queued that very one.",
    "GovernorReader._readTally": "Votes against count towards no quorum that the canceller supports.",
    "GovernorRiskTerms._settingsAt": "Whether there is a checkpoint: the constructor wrote the first.",
    "AaveV3PauseAdapter._openEModes, StewardMoves.tightening":
      "Of the open and the closed categories one side is asked for.",
    "GuardianPolicy.validate":
      "Called to see that the adapter answers for this market before a policy rests on it.",
    "PauseGuardian.raiseOne":
      "The status was judged when the round was counted; the record is read for the event.",
    "QuorumReports._verify":
      "Called for its reverts: the digest of one observation matters to the skill ledger alone.",
    "CommitteeRules.quorumOf": "Of the whole roster only f is asked for.",
    "SpendingLog.add": "`push` returns the sum before, which was read to add to, and the sum written.",
    "RiskParameterFeed.bind": "A type that is known already stays as it is.",
    "ObservationHash._checkSigner, ShadowLedger._findSigner, EmergencyOrders.checkSigners":
      "A malformed signature recovers zero, which is no member's key: the error code adds nothing.",
    "EquivocationProof._recover":
      "A malformed signature recovers zero, which is refused by name in the next line.",
    "SkillLedger.closeEpoch":
      "Weights depend neither on how many models a report needs nor on suspensions: the suspended are judged by what they signed before.",
    "ObservationBatch.verify": "A wrong signature reverts, and the observation's digest is not needed.",
    "SkillTally._begin": "Who voted is counted in `_judge`; of the tally only the median is kept.",
    "EquivocationCourt._suspend":
      "The court asks whether the member is suspended; how it is configured has no bearing on its guilt.",
    "ShadowLedger._outcomeOf":
      "When the window ended matters to the skill ledger alone, which counted the round in time or has no median of it.",
    "AaveReserve.eModes": "Aave returns the whole reserve; only its index is wanted.",
    "VenusPauseAdapter._zeroFactors": "Of a market's terms, only its two ratios are written back.",
    "CometV3PauseAdapter._supported": "Whether a market has the getter is asked, not what it says.",
    "MetaMorphoVaultAdapter.constructor, MetaMorphoVaultAdapter._isClosed, MetaMorphoVaultAdapter._lower":
      "The vault tells a market's cap together with what else it keeps of it; the rest has no bearing on the rung.",
    "ScoreGatedVault.withdraw":
      "The shares are burnt before the assets leave, as many as the vault previewed: it may take fewer and never more.",
    "IncentiveGate._hear":
      "An oracle that does not answer has the status of one without a score, and whether a breach stands noted is the gate's own to remember.",
    "AaveIncentiveGate._found":
      "Aave tells an emission together with its index and its times; the rest has no bearing on a gate.",
    "CoverPool.lapse": "Called for its revert: a cover that is not open.",
    "MetaMorphoVaultAdapter.collateralState":
      "Of a vault's configuration for a market the cap alone is read: enabled and a removal's time follow from it.",
    "VaultMove._exchange": "What a vault says that it gave is not believed: balances are.",
  },
  "low-level-calls": {
    "PriceSource._ask": "A source that fails must only take bounds away.",
    "TermsCondition.requireUnchanged": "It asks any view of any contract, and reverts without an answer.",
    "CompoundV2PauseAdapter._isWoundDown, PauseGuardian._ask": "Asks whether a contract has the function.",
    "GovernorRehearsal.rehearse": "A step that fails is part of the result.",
    "CompoundV2PauseAdapter._send": "A refusal may revert or return a code, so the switch is read back.",
    "CompoundV2Interest._follows": "Asks whether a market has the getter.",
    "SafePauseAdapter._isPaused":
      "Asks whatever the Safe's owners named, by their own calldata; an answer that is not one word is refused.",
    "CometBuilds.readVersion": "An older factory lacks the getter, and only a change of the answer counts.",
    "CometMarket.tryFlags":
      "Markets of older versions lack the getter, and revert; an answer that is not one word counts as none.",
  },

  "reentrancy-balance": {
    "FundsRehearsal.move, FundsRehearsal.redeem":
      "It runs only in eth_call, and measures what a vault has done.",
    "VaultMove._exchange, VaultMove.run":
      "The balances before are what the move is measured against, and must be old; every entry point is non-reentrant, and what the vaults do meanwhile is what is judged.",
  },
  "reentrancy-no-eth": {
    "AaveV3HoldingAdapter._moveGrace": "It calls only Aave's configurator, which calls nobody back.",
    "PauseGuardian.emergencyRaise, PauseGuardian.raiseOne":
      "Only the pool shows afterwards which rungs have had their effect. Both run under the guard against reentry, with an adapter that the DAO has named.",
    "GovernorRehearsal.fallback": "It calls its own `touch`, which only emits an event.",
    "TrailingCaps.updateOne":
      "The borrow cap is noted after the supply cap was written; `update` is non-reentrant, and only this contract calls here.",
    "MetaMorphoLossFeed._takeStock, MetaMorphoLossFeed._lossOf":
      "Adding up interest, Morpho Blue calls its own rate models and nobody else.",
    "TreasuryRebalancer.moveOne":
      "What the vaults did is what is written; every entry point is non-reentrant, and only the DAO's roles move edges.",
  },
};
