import type { Interface } from "ethers";
import { guardianPolicyAbi, stewardPolicyAbi } from "../../lib/abi.ts";
import { LAYER_ZERO } from "./layer-zero.ts";

/** A fork may add a field to a policy, so its signature comes from the contract's event. Only the adapter is read. */
function deriveSetPolicy(abi: Interface): string {
  const fields = abi.getEvent("PolicySet")?.inputs[1]?.components ?? [];
  const types = fields.map((field) => (field.name === "adapter" ? "address adapter" : field.format()));

  return `setPolicy(bytes32 market, (${types.join()}))`;
}

/**
 * The functions that proposals call, by what they can do to a DAO. A row is a signature, and behind `|` its sentence where
 * its kind has none. A sentence that begins with a comma is added to that of its kind. `{name}` is an argument, and
 * `{name?yes:no}` chooses by a switch. An argument that is read has one of these names, or that of a parameter in
 * effects/parameters.ts:
 *
 * - `to` gains `amount` of `token`. Without a name they are the caller, all and the target. `native` is an amount of the
 *   chain's currency. `units` is an amount of a token that the call does not name. `nft` is the number of one NFT.
 *   `assets` is an amount of what a vault holds, which the payer gives the vault's shares for.
 * - The names also say who pays. It is `from`, if there is one. Otherwise the target pays `token`, `native` and `units`.
 *   The caller pays `callersToken`, the target's own token, and every deposit.
 * - `on` is the contract that changes, `asset` or `eMode` what changes in it, `role` what is granted. New code runs `then`.
 * - A parameter whose name ends in `OrKept` stays as it is if the argument is the largest number.
 * - `grants` is a switch: off, the right is taken away.
 * - Carried calls are `target`, `value`, `signature`, `data` and `delegates`: one, lists side by side, or a list of `calls`.
 *   `delegated` is the data of a delegatecall.
 */
export const INTERFACES = {
  outflow: `
    transfer(address to, uint256 amount)
    transferFrom(address from, address to, uint256 amount)
    safeTransferFrom(address from, address to, uint256 nft)
    transfer(address token, address to, uint256 amount)
    transfer(address from, address token, address to, uint256 amount)
    safeTransfer(address token, address to, uint256 amount)
    sendERC20(address token, address to, uint256 amount)
    withdraw(uint256 amount); withdraw(address token, uint256 amount); withdrawTo(address to, uint256 amount)
    withdraw(uint256 assets, address to, address from); redeem(uint256 amount, address to, address from)
    withdraw(address token, uint256 amount, address to); withdrawTo(address to, address token, uint256 amount)
    withdrawAll(address to); emergencyWithdraw(address to); sweep(address token, address to); sweepToken(address token)
    rescueTokens(address token, address to, uint256 amount); withdrawToken(address token, address to, uint256 amount)
    _sweep(address token); rescueToken(address token, address to, uint256 amount); emergencyTokenTransfer(address token, address to, uint256 amount)
    withdrawCollectedFees(address[] token, uint256[] amount, address to); transferERC20(address token, address to, uint256 amount)
    withdrawReserves(address to, uint256 units); recall(address token, uint256 amount)
    withdrawTreasuryBEP20(address token, uint256 amount, address to); withdrawTreasuryBNB(uint256 native, address to)
    withdrawTreasuryToken(address token, uint256 amount, address to); withdrawTreasuryNative(uint256 native, address to)
    _grantXVS(address to, uint256 xvs)
    _grantComp(address to, uint256 comp); _setContributorCompSpeed(address to, uint256 compPerBlock)
    collectProtocol(address to, uint128, uint128); collectProtocolFees(address to, address token, uint256 amount)`,
  /** The target takes the amount from the caller, by an allowance. */
  deposit: `
    createStream(address to, uint256 amount, address token, uint256, uint256)
    createWithDurations((address, address to, uint128 amount, address token, bool cancelable, bool transferable, (uint40, uint40), (address, uint256))) | , as a stream that {cancelable?can:cannot} be cancelled and {transferable?can:cannot} be sold
    createWithDurations((address, address to, uint128 amount, address token, bool cancelable, (uint40, uint40), (address, uint256))) | , as a stream that {cancelable?can:cannot} be cancelled
    createWithRange((address, address to, uint128 amount, address token, bool cancelable, bool transferable, (uint40, uint40, uint40), (address, uint256))) | , as a stream that {cancelable?can:cannot} be cancelled and {transferable?can:cannot} be sold
    createWithTimestamps((address, address to, uint128 amount, address token, bool cancelable, bool transferable, (uint40, uint40, uint40), (address, uint256))) | , as a stream that {cancelable?can:cannot} be cancelled and {transferable?can:cannot} be sold
    supply(address token, uint256 amount, address to, uint16); deposit(address token, uint256 amount, address to, uint16)
    repay(address token, uint256 amount, uint256, address to); supply(address token, uint256 amount)
    supplyTo(address to, address token, uint256 amount); depositERC20(address token, address, uint256 amount, uint32, bytes)
    bridgeToken(address token, uint256 amount, address to); depositERC20(address token, address to, uint256 amount, uint256)
    depositERC20To(address token, address, address to, uint256 amount, uint32, bytes)
    bridgeERC20To(address token, address, address to, uint256 amount, uint32, bytes)
    outboundTransfer(address token, address to, uint256 amount, uint256, uint256, bytes)
    outboundTransferCustomRefund(address token, address, address to, uint256 amount, uint256, uint256, bytes)
    depositForBurn(uint256 amount, uint32, bytes32, address token); depositFor(address to, address token, bytes)`,
  approval: `
    approve(address to, uint256 amount); increaseAllowance(address to, uint256 amount); setApprovalForAll(address to, bool grants)
    approve(address token, address to, uint256 amount); approve(address from, address token, address to, uint256 amount)
    approve(address callersToken, address to, uint160 amount, uint48); approveDelegation(address to, uint256 amount)
    allow(address to, bool grants); setAuthorization(address to, bool grants); approveThis(address to, address token, uint256 amount)`,
  mint: `
    mint(address to, uint256 amount); mintTo(address to, uint256 amount); issue(address to, uint256 amount)
    plot(address to, uint256 amount)`,
  control: `
    transferOwnership(address to); setOwner(address to); changeOwner(address to); setGovernance(address to); setGov(address to)
    setAdmin(address to); changeAdmin(address to); _setAdmin(address to); setPendingAdmin(address to); rely(address to)
    _setPendingAdmin(address to); _setPendingGov(address to); _initiate(address to); beginDefaultAdminTransfer(address to)
    setAuthority(address to); addMinter(address to); setMinter(address to); setMinter(address to, bool grants); setTimelock(address to)
    updateTimelock(address to); setController(address to); setController(address to, bool grants); addController(address to)
    initialize(address to); initialize(address to, address); initialize(address, uint256, uint256, uint256, uint16, address to)
    changeProxyAdmin(address on, address to); grantRole(bytes32 role, address to); grantRole(uint64, address to, uint32)
    setRoleAdmin(bytes32 role, bytes32); setGuardianAddress(address to); setAdmission(address to, bool grants)
    enableModule(address to); addOwnerWithThreshold(address to, uint256 signers); swapOwner(address, address, address to)
    setGuard(address to); setFallbackHandler(address to); assignRoles(address to, bytes32[] role, bool[] grants)
    setEmergencyAdmin(address to); setPoolAdmin(address to); setACLAdmin(address to); setACLManager(address to)
    addPoolAdmin(address to); addEmergencyAdmin(address to); addRiskAdmin(address to); addAssetListingAdmin(address to)
    addBridge(address to); authorizeExecutors(address[] to); setEmissionAdmin(address asset, address to)
    _setPauseGuardian(address to); _setBorrowCapGuardian(address to); _setComptroller(address to); transferGovernor(address to)
    setGovernor(address on, address to); setPauseGuardian(address on, address to); setFeeToSetter(address to)
    setCurator(address to); submitGuardian(address to); grantRoles(bytes32[] role, address to); setAuthorizer(address to)
    setIsAllocator(address to, bool grants) | , as an allocator, who moves the vault's money between markets
    setIsSentinel(address to, bool grants) | , as a sentinel, who can lower caps and cancel waiting calls
    addAdapter(address to) | , as an adapter, into which the vault's money can be moved
    setAdapterRegistry(address to) | , as the registry that says which adapters it may add
    setReceiveSharesGate(address to) | , as the gate that says who may get shares
    setSendSharesGate(address to) | , as the gate that says who may give up shares, and so withdraw
    setReceiveAssetsGate(address to) | , as the gate that says who may be paid a withdrawal
    setSendAssetsGate(address to) | , as the gate that says who may deposit
    setMarketAdminPermissionChecker(address to); setMarketAdmin(address to); setRewardsController(address to)
    setRewardsDistribution(address to) | , as the account that begins its periods of rewards
    setGuardian(address to); setPendingOwner(address to); setPendingGovernor(address to); setManager(address to)
    giveCallPermission(address on, string name, address to) | , to call {name}
    setProposalGuardian((address to, uint96)); _setGuardian(address to); setGuardian(address to, uint96)
    setProtocolFeeController(address to); setRiskOracle(address to)${LAYER_ZERO.control}`,
  code: `
    upgradeTo(address to); setImplementation(address to); _setImplementation(address to); commit(address to)
    _setPendingImplementation(address to); upgradeToAndCall(address to, bytes then); upgrade(address on, address to)
    upgradeAndCall(address on, address to, bytes then); deployUpgradeToAndCall(address to, address on, bytes then)
    _setImplementation(address to, bool resigns, bytes) | , {resigns?after:without} letting the old code clean up
    _become(address on); _become(address on, uint256, address[], address[]); diamondCut((address,uint8,bytes4[])[], address to, bytes then)
    deployAndUpgradeTo(address to, address on) | rebuilds {on} with the settings that {to} holds
    setFactory(address on, address to); setExtensionDelegate(address on, address to); _setInterestRateModel(address to)
    setInterestRateModel(address to)
    setReserveInterestRateStrategyAddress(address asset, address to); setReserveInterestRateStrategyAddress(address asset, address to, bytes)
    setPoolImpl(address to); setPoolConfiguratorImpl(address to); setLendingPoolImpl(address to); setAddress(bytes32, address to)
    setLendingPoolConfiguratorImpl(address to); setAddressAsProxy(bytes32, address to); enableIrm(address to)
    updateAToken((address asset, string, string, address to, bytes)); updateVariableDebtToken((address asset, string, string, address to, bytes))
    updateAToken((address asset, address, address, string, string, address to, bytes))
    setTransferStrategy(address asset, address to); setRewardOracle(address asset, address to)
    execute(); executeProposal(); executePayload(uint40); perform()`,
  oracle: `
    _setPriceOracle(address to); setPriceOracle(address to); setOracle(address to); setPriceSubmitter(address to)
    addValidator(address to); addValidator(address to, uint256); setOracle(address asset, address to); setFeed(address asset, address to)
    setAssetSources(address[] asset, address[] to); setFallbackOracle(address to); setPriceOracleSentinel(address to)
    updateAssetPriceFeed(address on, address asset, address to); setBaseTokenPriceFeed(address on, address to)
    addAsset(address on, (address asset, address to, uint8, uint64 ltvWad, uint64 thresholdWad, uint64 keptWad, uint128 supplyLimit))
    updateAsset(address on, (address asset, address to, uint8, uint64 ltvWad, uint64 thresholdWad, uint64 keptWad, uint128 supplyLimit))
    setConfiguration(address on, (address governor, address guardian, address base, address to, address extension, uint64 supplyKinkWad, uint64 supplySlopeWad, uint64 steepSupplySlopeWad, uint64 supplyRateWad, uint64 optimalUseWad, uint64 slopeWad, uint64 steepSlopeWad, uint64 baseRateWad, uint64 discountWad, uint64, uint64 trackingSpeed, uint64 borrowTrackingSpeed, uint104 leastRewarded, uint104 leastLoan, uint104 targetReserves, (address, address, uint8, uint64, uint64, uint64, uint128)[] assets)) | replaces all settings of {on}: it lends {base} priced by {to}, {governor} governs it, {guardian} may pause it, it runs the code of {extension}, and its collaterals are {assets}
    submitCap((address, address asset, address to, address, uint256), uint256 cap) | lets the vault {target} lend up to {cap} units against {asset}, priced by {to}`,
  voting: `
    setDelay(uint256 delay); updateDelay(uint256 delay); setVotingDelay(uint48 votingDelay); setVotingDelay(uint256 votingDelay)
    _setVotingDelay(uint256 votingDelay); setVotingPeriod(uint32 votingPeriod); setVotingPeriod(uint256 votingPeriod)
    _setVotingPeriod(uint256 votingPeriod); setProposalThreshold(uint256 proposalThreshold); setQuorum(uint256 quorum)
    _setProposalThreshold(uint256 proposalThreshold); updateQuorumNumerator(uint256 quorum); changeThreshold(uint256 signers)
    _setWhitelistGuardian(address to); _setProposalGuardian((address to, uint96)); _setWhitelistAccountExpiration(address to, uint256)
    setLateQuorumVoteExtension(uint48); setLateQuorumVoteExtension(uint64); submitTimelock(uint256 delay)
    decreaseTimelock(bytes4 call, uint256 delay)
    setRiskSettings((uint16 elevated, uint16 strict, uint16 elevatedQuorum, uint16 strictQuorum, uint32 elevatedWait, uint32 strictWait, uint32 scoreWindow)) | makes proposals of {target} Elevated from {elevated} bps and Strict from {strict} bps, with {elevatedQuorum} and {strictQuorum} bps of the normal quorum, extra delays of {elevatedWait} and {strictWait} seconds, and a score window of {scoreWindow} in the governor's clock
    setExemptCall(address to, bytes4 call, bool exempt) | makes the call {call} to {to} {exempt?pass without:need} a score
    setExemptTarget(address to, bool exempt) | makes protective calls to {to} {exempt?pass without:need} a score
    configure((address,address,bytes32,uint16)[] members, uint8 faults, uint8, uint8) | replaces the members of the committee {target}, of whom {faults} may be faulty`,
  destroy: `kill(); destroy(); selfDestruct(); emergencyStop(); shutdown(); renounceOwnership()`,
  /** What a voter should look at, whatever its arguments are. */
  caution: `
    revokeRole(bytes32 role, address who) | takes the role {role} in {target} from {who}
    revokeRoles(bytes32[] roles, address who) | takes the roles {roles} in {target} from {who}
    revokeCallPermission(address where, string name, address who) | ends the right of {who} to call {name} on {where}
    abdicate(bytes4 call) | gives up {call} of {target} for good
    increaseAbsoluteCap(bytes capId, uint256 n) | lets the vault {target} put up to {n} units into {capId}
    increaseRelativeCap(bytes capId, uint256 shareWad) | lets the vault {target} put up to {shareWad} of its money into {capId}
    removeAdapter(address who) | removes the adapter {who} from the vault {target}, which no longer counts what it holds
    setPerformanceFeeRecipient(address who) | sends the performance fee of {target} to {who}
    setManagementFeeRecipient(address who) | sends the management fee of {target} to {who}
    setSkimRecipient(address who) | lets {who} take the tokens that are sent to {target}, such as rewards
    burnShares(bytes32 market) | writes off all that {target} has lent in the market {market}
    submitMarketRemoval((address, address asset, address, address, uint256)) | starts to remove the market of {asset} from {target}, with what is lent there
    acceptTimelock() | makes the waiting timelock of {target} its timelock
    acceptGuardian() | makes the waiting guardian of {target} its guardian
    _acceptImplementation() | accepts the waiting implementation of {target}
    setClaimer(address user, address who) | lets {who} claim the rewards of {user} in {target}
    setRewardsClaimed(address market, address[] who, uint256[] amounts) | sets the rewards that {who} have claimed in {market} to {amounts}
    addPermissionAdmins(address[] who) | lets {who} decide who may use the pool of {target}
    setSubnodeOwner(bytes32, bytes32, address who) | gives an ENS subdomain to {who}
    setSubnodeRecord(bytes32, bytes32, address who, address resolver, uint64) | gives an ENS subdomain to {who}, with the resolver {resolver}
    renounceRole(bytes32 role, address who) | gives up the role {role} in {target}
    removePoolAdmin(address who) | ends the rights of {who} as an admin of the pool
    removeEmergencyAdmin(address who) | ends the rights of {who} to pause the pool
    removeOwner(address, address who, uint256 n) | removes {who} from the Safe {target}, which then needs {n} signatures
    disableModule(address, address who) | ends the rights of {who} over the Safe {target}
    delegate(address who) | gives the DAO's votes of {target} to {who}
    _delegateCompLikeTo(address who) | gives the votes of the tokens that {target} holds to {who}
    initReserves((address,address,address,string,string,string,string,bytes,bytes)[] list) | lists new assets with new token code: {list}
    _supportMarket(address asset) | makes {target} trust the code of the market {asset}
    supportMarket(address asset) | makes {target} trust the code of the market {asset}
    dropReserve(address asset) | removes {asset} from the pool
    setFeeTo(address who) | sends the protocol's fees of {target} to {who}
    setFeeRecipient(address who) | sends the fees of {target} to {who}
    setFlowrate(address token, address who, int96 rate) | streams {rate} units of {token} a second to {who}, without an end
    createStream(address who, uint216 rate) | streams {rate} units a second from {target} to {who}, without an end
    fixBadAccruals(address[] who, uint256[]) | takes wrongly accrued COMP from {who}
    allowTarget(bytes32, address who, uint8) | lets a manager of {target} call every function of {who}
    allowFunction(bytes32, address who, bytes4 call, uint8) | lets a manager of {target} call {call} on {who}
    scopeAllowFunction(uint16, address who, bytes4 call, uint8) | lets a manager of {target} call {call} on {who}
    scopeFunction(bytes32, address who, bytes4 call, (uint8,uint8,uint8,bytes)[], uint8) | lets a manager of {target} call {call} on {who}, under conditions
    scopeFunction(uint16, address who, bytes4 call, bool[], uint8[], uint8[], bytes[], uint8) | lets a manager of {target} call {call} on {who}, under conditions
    scopeParameterAsOneOf(uint16, address who, bytes4 call, uint256, uint8, bytes[]) | sets the arguments with which a manager of {target} may call {call} on {who}
    ${deriveSetPolicy(guardianPolicyAbi)} | sets when the guardian stops {market}, through {adapter}
    ${deriveSetPolicy(stewardPolicyAbi)} | sets how the steward changes the terms of {market}, through {adapter}
    configureMarkets((uint8,address,bytes32,uint16,uint32,address)[]) | replaces the markets that {target} keeps scores of
    activate() | activates {target}
    retire() | retires {target}
    adoptGuardian() | lets the governor's present guardian keep its power to cancel proposals, through {target}
    activate(bytes32 model) | lets members score with the model {model}
    reinstate(uint8 member) | lets member {member} of the committee sign again
    approveVault(address who) | lets {target} move the treasury into the vault {who}
    setEdge((address source, address who, bytes32,uint16,uint16,uint8,uint8,uint8,uint16,uint32,uint32,uint128,uint128)) | lets scores move the treasury from {source} to {who}
    acceptGap(address, address, address collateral, uint64 marketBps, uint16 backedBps, uint64) | keeps tripwires from freezing or holding {collateral} at a market price of {marketBps} bps of the pool's, with a backing of {backedBps} bps
    keepSwitches(uint256[]) | leaves what a hold of {target} has stopped as it is, until an admin opens it
    setTotalCap(uint128 cap) | lets {target} move up to {cap} units a day
    setEmissionPerSecond(address who, address[] rewards, uint88[] rates) | sets the rewards {rewards} for holders of {who} to {rates} units a second
    list(bytes32 market, (uint16,uint16,uint16,uint16,uint16,uint16,uint16,uint32,uint32,uint32,uint128)) | sells cover for {market}${LAYER_ZERO.caution}`,
  routine: `
    requireScoreBelow(bytes32 asset, uint16 scoreBound, uint32)
    requireNoHold() | takes effect only while {target} has no hold
    requireUnchanged(address source, bytes, uint8, uint256, uint256) | takes effect only while the settings of {source} that it repeats are as they were when it was written
    editTerms(address on, address asset, uint256 ltvOrKept, uint256 thresholdOrKept, uint256 bonusOrKept)
    editRatios(address on, address asset, uint256 ltvWadOrKept, uint256 thresholdWadOrKept)
    setReserveInterestRateData(address asset, bytes rates); setReserveFactor(uint256 reserveFactorWad); setCloseFactor(uint256 closeFactorWad)
    configureReserveAsCollateral(address asset, uint256 ltv, uint256 threshold, uint256 bonus)
    setEModeCategory(uint8 eMode, uint16 ltv, uint16 threshold, uint16 bonus, string)
    setEModeCategory(uint8 eMode, uint16 ltv, uint16 threshold, uint16 bonus, address feed, string)
    setEModeCategory(uint8 eMode, uint16 ltv, uint16 threshold, uint16 bonus, string, bool isolatedEMode)
    setEModeCategoryIsolated(uint8 eMode, bool isolatedEMode)
    setAssetCollateralInEMode(address asset, uint8 eMode, bool eModeCollateral)
    setAssetBorrowableInEMode(address asset, uint8 eMode, bool eModeBorrowable)
    setAssetLtvzeroInEMode(address asset, uint8 eMode, bool eModeLtvZero); setReserveLtvzero(address asset, bool ltvZero)
    setReserveFactor(address asset, uint256 reserveFactor); setLiquidationProtocolFee(address asset, uint256 liquidationFee)
    setSupplyCap(address asset, uint256 supplyCap); setBorrowCap(address asset, uint256 borrowCap)
    setDebtCeiling(address asset, uint256 debtCeiling); setReserveFreeze(address asset, bool frozen); setPoolPause(bool paused)
    setReservePause(address asset, bool paused); setReservePause(address asset, bool paused, uint40 grace); setPoolPause(bool paused, uint40 grace)
    setReserveBorrowing(address asset, bool borrowing); setReserveActive(address asset, bool active)
    setBorrowableInIsolation(address asset, bool isolatedBorrowing); setSiloedBorrowing(address asset, bool siloed)
    setReserveFlashLoaning(address asset, bool flashLoans); updateFlashloanPremium(uint128 flashLoanFee)
    freezeReserve(address asset) | stops new deposits and loans of {asset}
    unfreezeReserve(address asset) | allows deposits of {asset} again, and loans if its borrowing is switched on
    enableBorrowingOnReserve(address asset, bool stable) | lets {asset} be borrowed{stable?, also at a stable rate:}
    setReserveStableRateBorrowing(address asset, bool stable) | {stable?allows:stops new} loans of {asset} at a stable rate
    disableLiquidationGracePeriod(address asset) | lets loans with {asset} be liquidated again at once
    activateReserve(address asset) | switches {asset} on
    removeFlashBorrower(address who) | makes {who} pay the fee on flash loans again
    removeBridge(address who) | ends the rights of {who} as a bridge of the pool
    removeAssetListingAdmin(address who) | ends the rights of {who} to list assets
    removePermissionAdmins(address[] who) | ends the rights of {who} to decide who may use the pool of {target}
    setDistributionEnd(uint256 n) | ends the rewards of {target} at unix time {n}
    setDistributionEnd(address asset, address reward, uint32 n) | ends the rewards in {reward} for {asset} at unix time {n}
    cooldown() | starts the wait before the DAO's stake in {target} can be withdrawn
    disableBorrowingOnReserve(address asset) | stops new loans of {asset}
    enableReserveStableRate(address asset) | allows loans of {asset} at a stable rate
    disableReserveStableRate(address asset) | stops new loans of {asset} at a stable rate
    addFlashBorrower(address who) | frees {who} of the fee on flash loans
    removeRiskAdmin(address who) | ends the rights of {who} to change risk parameters
    stake(address who, uint256 units) | stakes {units} units in {target} for {who}
    _setCollateralFactor(address asset, uint256 collateralFactorWad); _setReserveFactor(uint256 reserveFactorWad)
    _setLiquidationIncentive(uint256 bonusWad); _setCloseFactor(uint256 closeFactorWad)
    _setMarketBorrowCaps(address[] asset, uint256[] borrowLimit); _setCompRate(uint256 rewards)
    _setCompSpeed(address asset, uint256 rewards); _setCompSpeeds(address[] asset, uint256[] rewards, uint256[] borrowRewards)
    _setMintPaused(address asset, bool depositsStopped); _setBorrowPaused(address asset, bool loansStopped)
    _setTransferPaused(bool transfersStopped); _setSeizePaused(bool liquidationsStopped)
    updateJumpRateModel(uint256 baseRateWad, uint256 slopeWad, uint256 steepSlopeWad, uint256 optimalUseWad)
    _setProtocolSeizeShare(uint256 liquidationFeeWad); _setMarketSupplyCaps(address[] asset, uint256[] marketSupplyCap)
    setMarketSupplyCaps(address[] asset, uint256[] marketSupplyCap); setMarketBorrowCaps(address[] asset, uint256[] borrowLimit)
    setCollateralFactor(address asset, uint256 ltvWad, uint256 thresholdWad)
    setCollateralFactor(uint96 eMode, address asset, uint256 ltvWad, uint256 thresholdWad)
    setLiquidationIncentive(uint96 eMode, address asset, uint256 bonusWad)
    setPoolActive(uint96 eMode, bool eModeActive); setAllowCorePoolFallback(uint96 eMode, bool eModeFallback)
    setIsBorrowAllowed(uint96 eMode, address asset, bool eModeBorrowable)
    setLiquidationIncentive(uint256 bonusWad); setLiquidationIncentive(address asset, uint256 bonusWad)
    setForcedLiquidation(address asset, bool forcedLiquidation); _setForcedLiquidation(address asset, bool forcedLiquidation)
    _setForcedLiquidationForUser(address, address asset, bool forcedLiquidationOfOne); _setProtocolPaused(bool protocolPaused)
    setActionsPaused(address[] markets, uint8[] actions, bool actionsStopped)
    _setActionsPaused(address[] markets, uint8[] actions, bool actionsStopped)
    mint(uint256 units) | deposits or creates {units} units in {target} for the caller
    redeem(uint256 n) | redeems {n} units of {target} for the caller
    redeemUnderlying(uint256 n) | withdraws {n} units from {target} for the caller
    repayBorrowBehalf(address who, uint256 units) | repays {units} units of the loan of {who} in {target}
    claimVenus(address who) | pays {who} the XVS that it has earned
    claimComp(address who) | pays {who} the COMP that it has earned
    accrueInterest() | adds the interest of {target} up to now
    acceptAdmin() | takes over {target} as its admin
    _addCompMarkets(address[] assets) | pays rewards in the markets {assets}
    _dropCompMarket(address asset) | ends the rewards in the market {asset}
    _reduceReserves(uint256 units) | moves {units} units of the reserves of {target} to its admin
    _addReserves(uint256 units) | adds {units} units to the reserves of {target}
    _acceptAdmin() | takes over {target} as its admin
    updateAssetBorrowCollateralFactor(address on, address asset, uint64 ltvWad)
    updateAssetLiquidateCollateralFactor(address on, address asset, uint64 thresholdWad)
    updateAssetLiquidationFactor(address on, address asset, uint64 keptWad)
    updateAssetSupplyCap(address on, address asset, uint128 supplyLimit)
    setBaseTrackingSupplySpeed(address on, uint64 trackingSpeed); setBaseTrackingBorrowSpeed(address on, uint64 borrowTrackingSpeed)
    setSupplyKink(address on, uint64 supplyKinkWad); setBorrowKink(address on, uint64 optimalUseWad)
    setBorrowPerYearInterestRateBase(address on, uint64 baseRateWad); setSupplyPerYearInterestRateBase(address on, uint64 supplyRateWad)
    setBorrowPerYearInterestRateSlopeLow(address on, uint64 slopeWad); setBorrowPerYearInterestRateSlopeHigh(address on, uint64 steepSlopeWad)
    setSupplyPerYearInterestRateSlopeLow(address on, uint64 supplySlopeWad); setSupplyPerYearInterestRateSlopeHigh(address on, uint64 steepSupplySlopeWad)
    setStoreFrontPriceFactor(address on, uint64 discountWad); setBaseBorrowMin(address on, uint104 leastLoan)
    setBaseMinForRewards(address on, uint104 leastRewarded); setTargetReserves(address on, uint104 targetReserves)
    setRewardConfig(address market, address reward) | makes {target} pay the rewards of {market} in {reward}
    pause(bool depositsStopped, bool transfersStopped, bool withdrawalsStopped, bool liquidationsStopped, bool salesStopped)
    revoke(bytes waiting) | cancels the waiting call {waiting} of {target}
    increaseTimelock(bytes4 call, uint256 n) | lengthens the wait before {call} of {target} to {n} seconds
    decreaseAbsoluteCap(bytes capId, uint256 n) | lowers what the vault {target} may put into {capId} to {n} units
    decreaseRelativeCap(bytes capId, uint256 shareWad) | lowers what the vault {target} may put into {capId} to {shareWad} of its money
    setPerformanceFee(uint256 performanceFeeWad)
    setManagementFee(uint256 n) | sets the management fee of {target} to {n} of 1e18 a second
    setMaxRate(uint256 n) | lets the shares of {target} gain at most {n} of 1e18 a second
    setForceDeallocatePenalty(address who, uint256 shareWad) | sets the penalty for forcing money out of the adapter {who} to {shareWad}
    allocate(address who, bytes, uint256 n) | moves {n} units of the vault {target} into the adapter {who}
    deallocate(address who, bytes, uint256 n) | moves {n} units from the adapter {who} back into the vault {target}
    setLiquidityAdapterAndData(address who, bytes) | sends the deposits of {target} to the adapter {who}
    reallocate(((address, address, address, address, uint256), uint256)[]) | moves the money of {target} between its markets, within their caps
    revokePendingTimelock() | cancels the waiting timelock of {target}
    revokePendingGuardian() | cancels the waiting guardian of {target}
    revokePendingCap(bytes32 market) | cancels the waiting cap of {target} on {market}
    revokePendingMarketRemoval(bytes32 market) | cancels the waiting removal of {market} from {target}
    setName(string text) | sets the name of {target} to {text}
    setSymbol(string text) | sets the symbol of {target} to {text}
    decreaseAllowance(address who, uint256 n) | lowers what {who} may take of {target} by {n} units
    enableLltv(uint256 n) | lets markets of {target} lend up to {n} of 1e18 of their collateral
    setFee((address, address asset, address, address, uint256), uint256 reserveFactorWad)
    acceptCap((address, address asset, address, address, uint256)) | accepts the waiting cap of {target} on loans against {asset}
    setSupplyQueue(bytes32[]) | sets the order in which {target} lends
    updateWithdrawQueue(uint256[]) | sets the order in which {target} withdraws
    enableFeeAmount(uint24 fee, int24) | allows pools of {target} with a fee of {fee} millionths
    setFeeProtocol(uint8 a, uint8 b) | sets the protocol's share of the fees of {target} to 1/{a} and 1/{b}
    setText(bytes32, string key, string text) | sets the ENS record {key} to {text}
    depositETHTo(address who, uint32, bytes) | bridges what it sends to {who}
    deposit() | deposits what it sends in {target}
    deposit(uint256 units) | deposits {units} units in {target}
    deposit(uint256 units, address who) | deposits {units} units in {target} for {who}
    cancelStream(uint256 n) | ends the stream {n} of {target}
    acceptOwnership() | takes over {target} as its owner
    pause() | pauses {target}
    unpause() | ends the pause of {target}
    scopeTarget(bytes32, address who) | limits what a manager of {target} may call on {who}
    scopeTarget(uint16, address who) | limits what a manager of {target} may call on {who}
    revokeTarget(bytes32, address who) | forbids a manager of {target} to call {who}
    revokeTarget(uint16, address who) | forbids a manager of {target} to call {who}
    revokeFunction(bytes32, address who, bytes4 call) | forbids a manager of {target} to call {call} on {who}
    scopeRevokeFunction(uint16, address who, bytes4 call) | forbids a manager of {target} to call {call} on {who}
    suspend(uint8 member) | suspends member {member} of the committee
    retire(bytes32 model) | retires the model {model}
    retire(address who) | ends the scoring of the proposals of {who}
    register(address who, uint16, uint32, address) | has the proposals of {who} scored
    disable(bytes32 market) | stops {target} from acting on {market}
    propose(bytes32 model, bytes32, string) | names the model {model} for a trial
    startShadow(bytes32 model, bytes32, string) | starts the trial of the model {model}
    setShadowTime(uint32 n) | lets trials of models last {n} seconds
    setMinimumBond(uint128 n) | asks a bond of {n} units of each member
    adopt(bytes32 market, uint8, uint256) | lets the steward take the present terms of {market} for the DAO's
    cancelLoosening(bytes32 market) | cancels the steward's waiting loosening of {market}
    voidOrders(bytes32 market) | voids the signed emergency orders for {market}
    bind(bytes32 market, string, address) | publishes the score of {market} in {target}
    unbind(bytes32 market) | stops publishing the score of {market} in {target}
    setEmission(uint256 emission)
    lowerEdgeCap(bytes32 edge, uint128 cap) | lets {target} move at most {cap} units a day along {edge}
    lowerTotalCap(uint128 cap) | lets {target} move at most {cap} units a day
    forget(bytes32 edge) | leaves the treasury's funds in the refuge of {edge} for good
    haltEdge(bytes32 edge) | stops the treasury's moves along {edge}
    dropVault(address who) | stops moving the treasury into the vault {who}
    stopSales(bytes32 market) | stops selling cover for {market}`,
  carrier: `
    multicall(bytes[] data); multicall(uint256, bytes[] data); multiSend(bytes packed); forward(bytes script)
    aggregate((address target, bytes data)[] calls); tryAggregate(bool, (address target, bytes data)[] calls)
    aggregate3((address target, bool, bytes data)[] calls); aggregate3Value((address target, bool, uint256 value, bytes data)[] calls)
    execute(address target, uint256 value, bytes data); execute(address target, bytes delegated); forward(address target, bytes data)
    relay(address target, uint256 value, bytes data); executeCall(address target, bytes data); performAction(address target, bytes data)
    execTransaction(address target, uint256 value, bytes data, uint8 delegates, uint256 safeTxGas, uint256 baseGas, uint256 gasPrice, address gasToken, address refundReceiver, bytes)
    execTransactionFromModule(address target, uint256 value, bytes data, uint8 delegates)
    execute(address target, uint256 value, bytes data, bytes32, bytes32)
    executeBatch(address[] target, uint256[] value, bytes[] data, bytes32, bytes32)
    executeTransaction(address target, uint256 value, string signature, bytes data, uint256)
    executeTransaction(address target, uint256 value, string signature, bytes data, uint256, bool delegates)`,
  /** Carriers whose calls are made later: after a timelock, or after a vote. functions.ts adds each governor's `propose`. */
  scheduler: `
    submit(bytes data); schedule(address target, uint256 value, bytes data, bytes32, bytes32, uint256)
    scheduleBatch(address[] target, uint256[] value, bytes[] data, bytes32, bytes32, uint256)
    queueTransaction(address target, uint256 value, string signature, bytes data, uint256)
    queueTransaction(address target, uint256 value, string signature, bytes data, uint256, bool delegates)
    queue(address[] target, uint256[] value, string[] signature, bytes[] data, bool[] delegates)
    createPayload((address target, bool delegates, uint8, uint256 value, string signature, bytes data)[] calls)`,
  /** Carriers whose calls are made on another chain. */
  bridge: `
    execute(uint16, bytes data, bytes, address)
    sendTxToL1(address target, bytes data); sendMessageToChild(address target, bytes data)
    sendMessage(address target, bytes data, uint32)
    sendMessage(address target, uint256, bytes data); sendMessage(address target, uint256 value, bytes data, uint256)
    sendMessage(uint256, address target, bytes data, uint32); requireToPassMessage(address target, bytes data, uint256)
    sendMessage(address[] target, uint256[] value, bytes[] data, address, uint16)
    createRetryableTicket(address target, uint256 value, uint256, address, address, uint256, uint256, bytes data)
    depositTransaction(address target, uint256 value, uint64, bool, bytes data)`,
} as const;

export type FunctionKind = keyof typeof INTERFACES;
