/**
 * The functions that proposals call, by what they can do to a DAO. A row is a signature, and behind `|` its sentence where
 * its kind has none. An argument that is read has one of these names, or that of a parameter in effects/parameters.ts:
 *
 * - `to` gains `amount` of `token`, which `from` pays. Without a name they are the caller, all, the target and the target.
 * - `on` is the contract that changes, `asset` or `eMode` what changes in it, `role` what is granted. New code runs `then`.
 * - Carried calls are `target`, `value`, `signature`, `data` and `delegates`: one, lists side by side, or a list of `calls`.
 */
export const INTERFACES = {
  outflow: `
    transfer(address to, uint256 amount)
    transferFrom(address from, address to, uint256 amount)
    transfer(address token, address to, uint256 amount)
    transfer(address from, address token, address to, uint256 amount)
    safeTransfer(address token, address to, uint256 amount)
    sendERC20(address token, address to, uint256 amount)
    withdraw(uint256 amount); withdraw(address token, uint256 amount); withdrawTo(address to, uint256 amount)
    withdraw(uint256 amount, address to, address from); redeem(uint256 amount, address to, address from)
    withdraw(address token, uint256 amount, address to); withdrawTo(address to, address token, uint256 amount)
    withdrawAll(address to); emergencyWithdraw(address to); sweep(address token, address to); sweepToken(address token)
    rescueTokens(address token, address to, uint256 amount); withdrawToken(address token, address to, uint256 amount)
    withdrawReserves(address to, uint256 amount); recall(address token, uint256 amount)
    _grantComp(address to, uint256 comp); _setContributorCompSpeed(address to, uint256 compPerBlock)
    collectProtocol(address to, uint128, uint128); collectProtocolFees(address to, address token, uint256 amount)`,
  /** The target takes the amount from the caller, by an allowance. */
  deposit: `
    createStream(address to, uint256 amount, address token, uint256, uint256)
    createWithDurations((address, address to, uint128 amount, address token, bool, bool, (uint40, uint40), (address, uint256)))
    createWithDurations((address, address to, uint128 amount, address token, bool, (uint40, uint40), (address, uint256)))
    createWithRange((address, address to, uint128 amount, address token, bool, bool, (uint40, uint40, uint40), (address, uint256)))
    createWithTimestamps((address, address to, uint128 amount, address token, bool, bool, (uint40, uint40, uint40), (address, uint256)))
    supply(address token, uint256 amount, address to, uint16); deposit(address token, uint256 amount, address to, uint16)
    repay(address token, uint256 amount, uint256, address to); supply(address token, uint256 amount)
    supplyTo(address to, address token, uint256 amount)
    depositERC20To(address token, address, address to, uint256 amount, uint32, bytes)
    bridgeERC20To(address token, address, address to, uint256 amount, uint32, bytes)
    outboundTransfer(address token, address to, uint256 amount, uint256, uint256, bytes)
    outboundTransferCustomRefund(address token, address, address to, uint256 amount, uint256, uint256, bytes)
    depositForBurn(uint256 amount, uint32, bytes32, address token); depositFor(address to, address token, bytes)`,
  approval: `
    approve(address to, uint256 amount); increaseAllowance(address to, uint256 amount); setApprovalForAll(address to, bool)
    approve(address token, address to, uint256 amount); approve(address from, address token, address to, uint256 amount)
    approve(address token, address to, uint160 amount, uint48); approveDelegation(address to, uint256 amount)
    allow(address to, bool); setAuthorization(address to, bool); approveThis(address to, address token, uint256 amount)`,
  mint: `
    mint(address to, uint256 amount); mintTo(address to, uint256 amount); issue(address to, uint256 amount)
    plot(address to, uint256 amount)`,
  control: `
    transferOwnership(address to); setOwner(address to); changeOwner(address to); setGovernance(address to); setGov(address to)
    setAdmin(address to); changeAdmin(address to); _setAdmin(address to); setPendingAdmin(address to); rely(address to)
    _setPendingAdmin(address to); _setPendingGov(address to); _initiate(address to); beginDefaultAdminTransfer(address to)
    setAuthority(address to); addMinter(address to); setMinter(address to); setMinter(address to, bool); setTimelock(address to)
    updateTimelock(address to); setController(address to); setController(address to, bool); addController(address to)
    initialize(address to); initialize(address to, address); initialize(address, uint256, uint256, uint256, uint16, address to)
    changeProxyAdmin(address on, address to); grantRole(bytes32 role, address to); grantRole(uint64, address to, uint32)
    setRoleAdmin(bytes32 role, bytes32); setGuardianAddress(address to); setAdmission(address to, bool)
    enableModule(address to); addOwnerWithThreshold(address to, uint256); swapOwner(address, address, address to)
    setGuard(address to); setFallbackHandler(address to); assignRoles(address to, bytes32[], bool[])
    setEmergencyAdmin(address to); setPoolAdmin(address to); setACLAdmin(address to); setACLManager(address to)
    addPoolAdmin(address to); addEmergencyAdmin(address to); addRiskAdmin(address to); addAssetListingAdmin(address to)
    addBridge(address to); authorizeExecutors(address[] to); setEmissionAdmin(address asset, address to)
    _setPauseGuardian(address to); _setBorrowCapGuardian(address to); _setComptroller(address to); transferGovernor(address to)
    setGovernor(address on, address to); setPauseGuardian(address on, address to); setFeeToSetter(address to)
    setCurator(address to); submitGuardian(address to); setIsAllocator(address to, bool); setIsSentinel(address to, bool)
    setProtocolFeeController(address to); setRiskOracle(address to)`,
  code: `
    upgradeTo(address to); setImplementation(address to); _setImplementation(address to); commit(address to)
    _setPendingImplementation(address to); upgradeToAndCall(address to, bytes then); upgrade(address on, address to)
    upgradeAndCall(address on, address to, bytes then); _setImplementation(address to, bool, bytes)
    _become(address on); _become(address on, uint256, address[], address[]); diamondCut((address,uint8,bytes4[])[], address to, bytes then)
    deployAndUpgradeTo(address to, address on) | rebuilds {on} with the settings that {to} holds
    setFactory(address on, address to); setExtensionDelegate(address on, address to); _setInterestRateModel(address to)
    setReserveInterestRateStrategyAddress(address asset, address to); setReserveInterestRateStrategyAddress(address asset, address to, bytes)
    setPoolImpl(address to); setPoolConfiguratorImpl(address to); setLendingPoolImpl(address to); setAddress(bytes32, address to)
    setLendingPoolConfiguratorImpl(address to); setAddressAsProxy(bytes32, address to); enableIrm(address to)
    updateAToken((address asset, string, string, address to, bytes)); updateVariableDebtToken((address asset, string, string, address to, bytes))
    updateAToken((address asset, address, address, string, string, address to, bytes))
    execute(); executeProposal(); executePayload(uint40)`,
  oracle: `
    _setPriceOracle(address to); setPriceOracle(address to); setOracle(address to); setPriceSubmitter(address to)
    addValidator(address to); addValidator(address to, uint256); setOracle(address asset, address to); setFeed(address asset, address to)
    setAssetSources(address[] asset, address[] to); setFallbackOracle(address to); setPriceOracleSentinel(address to)
    updateAssetPriceFeed(address on, address asset, address to); setBaseTokenPriceFeed(address on, address to)
    addAsset(address on, (address asset, address to, uint8, uint64 ltvWad, uint64 thresholdWad, uint64, uint128 supplyLimit))
    updateAsset(address on, (address asset, address to, uint8, uint64 ltvWad, uint64 thresholdWad, uint64, uint128 supplyLimit))
    submitCap((address, address asset, address to, address, uint256), uint256 cap) | lets the vault {target} lend up to {cap} units against {asset}, priced by {to}`,
  voting: `
    setDelay(uint256 delay); updateDelay(uint256 delay); setVotingDelay(uint48 votingDelay); setVotingDelay(uint256 votingDelay)
    _setVotingDelay(uint256 votingDelay); setVotingPeriod(uint32 votingPeriod); setVotingPeriod(uint256 votingPeriod)
    _setVotingPeriod(uint256 votingPeriod); setProposalThreshold(uint256 proposalThreshold); setQuorum(uint256 quorum)
    _setProposalThreshold(uint256 proposalThreshold); updateQuorumNumerator(uint256 quorum); changeThreshold(uint256 signers)
    _setWhitelistGuardian(address to); _setProposalGuardian((address to, uint96)); _setWhitelistAccountExpiration(address to, uint256)
    setLateQuorumVoteExtension(uint48); setLateQuorumVoteExtension(uint64); submitTimelock(uint256 delay)
    setRiskSettings((uint16 elevated, uint16 strict, uint16, uint16, uint32, uint32, uint32)) | makes proposals of {target} Elevated from {elevated} bps and Strict from {strict} bps, and sets their quorums and delays
    setExemptCall(address to, bytes4 call, bool exempt) | sets whether the call {call} to {to} passes without a score: {exempt}
    setExemptTarget(address to, bool exempt) | sets whether protective calls to {to} pass without a score: {exempt}
    configure((address,address,bytes32,uint16)[] members, uint8 faults, uint8, uint8) | replaces the members of the committee {target}, of whom {faults} may be faulty`,
  destroy: `kill(); destroy(); selfDestruct(); emergencyStop(); shutdown(); renounceOwnership()`,
  /** What a voter should look at, whatever its arguments are. */
  caution: `
    revokeRole(bytes32 role, address who) | takes the role {role} in {target} from {who}
    renounceRole(bytes32 role, address who) | gives up the role {role} in {target}
    removePoolAdmin(address who) | ends the rights of {who} as an admin of the pool
    removeEmergencyAdmin(address who) | ends the rights of {who} to pause the pool
    removeOwner(address, address who, uint256 n) | removes {who} from the Safe {target}, which then needs {n} signatures
    disableModule(address, address who) | ends the rights of {who} over the Safe {target}
    delegate(address who) | gives the DAO's votes of {target} to {who}
    _delegateCompLikeTo(address who) | gives the votes of the tokens that {target} holds to {who}
    initReserves((address,address,address,string,string,string,string,bytes,bytes)[] list) | lists new assets with new token code: {list}
    dropReserve(address asset) | removes {asset} from the pool
    setReserveInterestRateData(address asset, bytes data) | changes the interest rates of {asset}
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
    setPolicy(bytes32 market, (address adapter,address,address,uint8,uint32,uint32,(uint8,uint8,uint8,uint8,uint32),(uint16,uint16,uint8,uint8)[4])) | sets when the guardian stops {market}, through {adapter}
    setPolicy(bytes32 market, (address adapter,address,address,uint16,uint16,uint8,uint8,uint32,(uint32,uint32,uint32),(uint8,uint256,uint256),(uint128,uint16,uint16,uint16,uint16,uint32,uint32,uint32)[4],(uint16,uint16,uint128[4])[])) | sets how the steward changes the terms of {market}, through {adapter}
    configureMarkets((uint8,address,bytes32,uint16,uint32,address)[]) | replaces the markets that {target} keeps scores of
    activate(bytes32 model) | lets members score with the model {model}
    reinstate(uint8 member) | lets member {member} of the committee sign again
    approveVault(address who) | lets {target} move the treasury into the vault {who}
    setEdge((address source, address who, bytes32,uint16,uint16,uint8,uint8,uint8,uint16,uint32,uint32,uint128,uint128)) | lets scores move the treasury from {source} to {who}
    setTotalCap(uint128 cap) | lets {target} move up to {cap} units a day
    setEmission(uint256 rate) | sets the rewards of {target} to {rate} units a second
    list(bytes32 market, (uint16,uint16,uint16,uint16,uint16,uint16,uint16,uint32,uint32,uint32,uint128)) | sells cover for {market}`,
  routine: `
    requireScoreBelow(bytes32 asset, uint16 scoreBound, uint32)
    configureReserveAsCollateral(address asset, uint256 ltv, uint256 threshold, uint256 bonus)
    setEModeCategory(uint8 eMode, uint16 ltv, uint16 threshold, uint16 bonus, string)
    setEModeCategory(uint8 eMode, uint16 ltv, uint16 threshold, uint16 bonus, address, string)
    setAssetCollateralInEMode(address asset, uint8 eMode, bool eModeCollateral)
    setAssetBorrowableInEMode(address asset, uint8 eMode, bool eModeBorrowable)
    setAssetLtvzeroInEMode(address asset, uint8 eMode, bool eModeLtvZero); setReserveLtvzero(address asset, bool ltvZero)
    setReserveFactor(address asset, uint256 reserveFactor); setLiquidationProtocolFee(address asset, uint256 liquidationFee)
    setSupplyCap(address asset, uint256 supplyCap); setBorrowCap(address asset, uint256 borrowCap)
    setDebtCeiling(address asset, uint256 debtCeiling); setReserveFreeze(address asset, bool frozen); setPoolPause(bool paused)
    setReservePause(address asset, bool paused); setReservePause(address asset, bool paused, uint40); setPoolPause(bool paused, uint40)
    setReserveBorrowing(address asset, bool borrowing); setReserveActive(address asset, bool active)
    setBorrowableInIsolation(address asset, bool isolatedBorrowing); setSiloedBorrowing(address asset, bool siloed)
    setReserveFlashLoaning(address asset, bool flashLoans); updateFlashloanPremium(uint128 flashLoanFee)
    freezeReserve(address asset) | stops new deposits and loans of {asset}
    unfreezeReserve(address asset) | allows deposits and loans of {asset} again
    enableBorrowingOnReserve(address asset, bool) | lets {asset} be borrowed
    disableBorrowingOnReserve(address asset) | stops new loans of {asset}
    enableReserveStableRate(address asset) | allows loans of {asset} at a stable rate
    disableReserveStableRate(address asset) | stops new loans of {asset} at a stable rate
    addFlashBorrower(address who) | frees {who} of the fee on flash loans
    removeRiskAdmin(address who) | ends the rights of {who} to change risk parameters
    stake(address who, uint256 n) | stakes {n} units in {target} for {who}
    _setCollateralFactor(address asset, uint256 collateralFactorWad); _setReserveFactor(uint256 reserveFactorWad)
    _setLiquidationIncentive(uint256 bonusWad); _setCloseFactor(uint256 closeFactorWad)
    _setMarketBorrowCaps(address[] asset, uint256[] borrowLimit); _setCompRate(uint256 rewards)
    _setCompSpeed(address asset, uint256 rewards); _setCompSpeeds(address[] asset, uint256[] rewards, uint256[] borrowRewards)
    _setMintPaused(address asset, bool depositsStopped); _setBorrowPaused(address asset, bool loansStopped)
    _setTransferPaused(bool paused); _setSeizePaused(bool paused)
    _supportMarket(address asset) | lists the market {asset}, not yet as collateral
    _addCompMarkets(address[] assets) | pays rewards in the markets {assets}
    _dropCompMarket(address asset) | ends the rewards in the market {asset}
    _reduceReserves(uint256 n) | moves {n} units of the reserves of {target} to its admin
    _addReserves(uint256 n) | adds {n} units to the reserves of {target}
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
    pause(bool depositsStopped, bool, bool paused, bool, bool)
    enableLltv(uint256 n) | lets markets of {target} lend up to {n} of 1e18 of their collateral
    setFee((address, address asset, address, address, uint256), uint256 reserveFactorWad)
    acceptCap((address, address asset, address, address, uint256)) | accepts the waiting cap of {target} on loans against {asset}
    setSupplyQueue(bytes32[]) | sets the order in which {target} lends
    updateWithdrawQueue(uint256[]) | sets the order in which {target} withdraws
    enableFeeAmount(uint24 fee, int24) | allows pools of {target} with a fee of {fee} millionths
    setFeeProtocol(uint8 a, uint8 b) | sets the protocol's share of the fees of {target} to 1/{a} and 1/{b}
    setText(bytes32, string key, string text) | sets the ENS record {key} to {text}
    depositETHTo(address who, uint32, bytes) | bridges the ether to {who}
    deposit() | deposits the ether in {target}
    deposit(uint256 n) | deposits {n} units in {target}
    deposit(uint256 n, address who) | deposits {n} units in {target} for {who}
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
    startShadow(bytes32 model, bytes32, string) | starts the trial of the model {model}
    setShadowTime(uint32 n) | lets trials of models last {n} seconds
    setMinimumBond(uint128 n) | asks a bond of {n} units of each member
    adopt(bytes32 market, uint8, uint256) | lets the steward take the present terms of {market} for the DAO's
    cancelLoosening(bytes32 market) | cancels the steward's waiting loosening of {market}
    voidOrders(bytes32 market) | voids the signed emergency orders for {market}
    bind(bytes32 market, string, address) | publishes the score of {market} in {target}
    unbind(bytes32 market) | stops publishing the score of {market} in {target}
    haltEdge(bytes32 edge) | stops the treasury's moves along {edge}
    dropVault(address who) | stops moving the treasury into the vault {who}
    stopSales(bytes32 market) | stops selling cover for {market}`,
  carrier: `
    multicall(bytes[] data); multicall(uint256, bytes[] data); multiSend(bytes packed); forward(bytes script)
    aggregate((address target, bytes data)[] calls); tryAggregate(bool, (address target, bytes data)[] calls)
    aggregate3((address target, bool, bytes data)[] calls); aggregate3Value((address target, bool, uint256 value, bytes data)[] calls)
    execute(address target, uint256 value, bytes data); execute(address target, bytes data); forward(address target, bytes data)
    relay(address target, uint256 value, bytes data)
    execTransaction(address target, uint256 value, bytes data, uint8 delegates, uint256, uint256, uint256, address, address, bytes)
    execTransactionFromModule(address target, uint256 value, bytes data, uint8 delegates)
    schedule(address target, uint256 value, bytes data, bytes32, bytes32, uint256); execute(address target, uint256 value, bytes data, bytes32, bytes32)
    scheduleBatch(address[] target, uint256[] value, bytes[] data, bytes32, bytes32, uint256)
    executeBatch(address[] target, uint256[] value, bytes[] data, bytes32, bytes32)
    queueTransaction(address target, uint256 value, string signature, bytes data, uint256)
    executeTransaction(address target, uint256 value, string signature, bytes data, uint256)
    queueTransaction(address target, uint256 value, string signature, bytes data, uint256, bool delegates)
    executeTransaction(address target, uint256 value, string signature, bytes data, uint256, bool delegates)
    queue(address[] target, uint256[] value, string[] signature, bytes[] data, bool[] delegates)
    propose(address[] target, uint256[] value, bytes[] data, string)
    propose(address[] target, uint256[] value, string[] signature, bytes[] data, string)`,
  /** Carriers whose calls are made on another chain. */
  bridge: `
    sendMessageToChild(address target, bytes data); sendMessage(address target, bytes data, uint32)
    sendMessage(address target, uint256, bytes data); sendMessage(address target, uint256 value, bytes data, uint256)
    sendMessage(uint256, address target, bytes data, uint32); requireToPassMessage(address target, bytes data, uint256)
    sendMessage(address[] target, uint256[] value, bytes[] data, address, uint16)
    createRetryableTicket(address target, uint256 value, uint256, address, address, uint256, uint256, bytes data)
    depositTransaction(address target, uint256 value, uint64, bool, bytes data)`,
} as const;

export type FunctionKind = keyof typeof INTERFACES;
