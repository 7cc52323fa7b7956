/**
 * The numbered promises of contracts/, of a pool's score and of the tripwires: each in one plain sentence, and the functions, checks or events that enforce it. The one
 * source of docs/guarantees.txt and of the table in docs/audit.md.
 */
export const GUARANTEES: Readonly<Record<string, readonly [promise: string, enforcedBy: string]>> = {
  R1: [
    "A report needs signed observations (EIP-712) from at least 2f + 1 active members. A committee has n >= 3f + 1 members, 31 at most, and f >= 1.",
    "`RiskOracle.submit`: `TooFewObservations`; `Committee.configure`: `TooFewMembers`, `TooManyMembers`",
  ],
  R2: [
    "A signature binds the chain, the contract, the configuration (members, f, models, markets), the round, observedAt, the snapshot's block and root, the model, the explanation and every score.",
    "`ObservationHash`, `Committee.digest`: `InvalidSignature`",
  ],
  R3: [
    "Round and observedAt of a market strictly increase. No report counts twice, nor on another market, chain, contract, configuration or fork.",
    "`RiskOracle.submit`: `StaleReport`, `WrongBlockHash`, and R2",
  ],
  R4: [
    "A report is refused if observedAt is more than 60 s ahead of the block's time, or older than `maxAge`.",
    "`RiskOracle.submit`: `ObservedInFuture`, `ReportTooOld`",
  ],
  R5: [
    "Malformed reports are refused: a signature that recovers to nobody or has a high s, wrong lengths, duplicate or unordered members, trailing calldata.",
    "`RiskOracle.submit`: `InvalidSignature`, `WrongScoresLength`, `MembersNotAscending`, `WrongCalldataLength`",
  ],
  R6: [
    "The score is a weighted median: with at most f faulty members it lies within the honest members' range. A tie gives the upper value; abstentions are left out, not counted as 0.",
    "`Ballot`, `WeightedMedian`; `Committee.configure`: `WeightsUnbalanced`",
  ],
  R7: [
    "A score is stored with its spread, its flags, and how many members and distinct models it comes from.",
    "`PackedScore`",
  ],
  R8: [
    "In steady state a report writes one storage slot per market, and one for the round's forecasts.",
    "`PackedScore`: the whole record has 256 bits",
  ],
  R9: [
    "A reader never takes a stale score for a fresh one: the getter returns a status or, on request, reverts, and every facade's `updatedAt` is the signed observedAt.",
    "`RiskOracle.score`, `RiskOracle.scoreNoOlderThan`, `ScoreFeed`, `ScoreValues`",
  ],
  R10: [
    "A liquidation, a repayment or a withdrawal never reverts because of the oracle.",
    "`RiskOracle.score` never reverts; `ScoreReader` limits gas and checks the answer",
  ],
  R11: [
    "In a deployment with bonds, anyone can prove on chain that a member signed two different observations for one round. This suspends the member and slashes its bond.",
    "`EquivocationCourt.prove`, `MemberBonds.slash`",
  ],
  R12: [
    "An event is settled from all rounds of its feed. Members' weights follow their Brier scores, with a maximum change, a minimum and a maximum; no weight exceeds one third.",
    "`SkillLedger.settle`, `SkillLedger.closeEpoch`; `Committee.adoptWeights`: `WeightTooLarge`",
  ],
  R13: [
    "A sampled ledger rates one round of each period. A price that is published after the period's last deadline for a report decides which, so no member knows it when signing, and no sender can choose it.",
    "`SkillLedger.draw`; `SkillLedger.account`: `RoundNotDrawn`",
  ],
  R14: [
    "A member has one forecast for each round, and one for each model in shadow. It is public before the outcome, and anybody can have it counted, so no member gains by signing twice or by withholding. Only its own signature commits a member.",
    "`RiskOracle.submit`, `SkillLedger.commit`, `ShadowLedger.commit`; `SkillLedger.account`: `NotAllCommitted`, `OtherForecasts`; `ShadowLedger.account`: `NotCommitted`",
  ],
  H1: [
    "A change is at most one step and waits its delay, both measured on what the protocol reports at execution. It never tightens to more than the drift below the DAO's anchor. It never loosens past the anchor or, where somebody else wrote a value, past that value, which may lie any distance above the anchor. A calm score does not take their raise back.",
    "`StewardBounds`: reasons `TooSoon`, `BudgetSpent`, `DriftReached`; `StewardBaselines`: `OutsideValueAdopted`",
  ],
  H2: [
    "Anyone may tighten at once, within a budget that recharges. A loosening waits, can be cancelled, expires and executes once. Whatever can be loosened can be tightened again at once.",
    "`CollateralSteward.tighten`, `CollateralSteward.executeLoosening`; `StewardPolicy`: `BudgetRechargesTooSlowly`",
  ],
  H3: [
    "A score that is stale, flagged, widely spread or from too few members never loosens, whichever observations a sender leaves out. Both directions read score + spread.",
    "`StewardAssessment`: reasons `ScoreStale`, `ScoreDegraded`, `SpreadTooWide`; `Ballot`: a flag stands unless 2f + 1 voted without it",
  ],
  H4: [
    "LTV, liquidation threshold, bonus and caps are checked together before a write, and compared with what the protocol reports after it. A difference undoes that market's change.",
    "`ParameterBundle`: `PostConditionViolated`",
  ],
  H5: [
    "Tightening a cap never writes the value that the protocol reads as unlimited.",
    "each collateral adapter; on Aave `AaveCaps` and `ZeroRefused`",
  ],
  H6: [
    "The steward changes nothing in a market that is frozen, paused, at LTV 0 or has a pending LTV.",
    "`held` in the adapter's `collateralState`: reason `MarketHeld`",
  ],
  H7: [
    "A liquidation threshold falls only in announced steps after a notice, and nobody can be liquidated in the transaction of a step.",
    "`CollateralSteward.lowerThreshold`, `StewardBounds`, `AaveGrace`",
  ],
  H8: [
    "Listing a market twice in a batch does not get round a bound, and a failing market does not block the others, even if it burns its gas. Failed and skipped changes emit an event. A call with too little gas reverts, and never has another result.",
    "`BoundedCall`; events `MarketSkipped`, `ParameterSkipped`",
  ],
  G1: [
    "The guardian only raises its ladder (borrowing off, LTV 0, freeze, pause). It cannot unpause, unfreeze or loosen. It moves no funds, except a Morpho vault's, out of a frozen Blue market and back into that vault (M2).",
    "`PauseGuardian` and its adapters have no function that does",
  ],
  G2: [
    "Each rung has its own threshold, number of rounds in a row and minimum of contributors, at most the present quorum. Once used, a rung can be used again only after the score has fallen below a lower threshold.",
    "`BreachLadder`; `GuardianPolicy`: `RungWithoutHysteresis`",
  ],
  G3: [
    "Repeating a call never reverts and never extends a pause. If one protocol burns its gas, the round still counts for the other markets. A call with too little gas reverts, and never has another result.",
    "`PauseGuardian.trigger`, `BoundedCall`: `NotEnoughGas`",
  ],
  G4: [
    "Anyone can trigger on a fresh breach. A round counts once, a stale score never, and once the DAO has undone a rung, the same breach does not raise that rung or a lower one again. A freeze that only a shared switch has undone is raised again, and one that leaves the pool lending hides no lower rung. A signed order dies with the guardian's next raise, but works again if others move the ladder away and back.",
    "`BreachLadder`: reasons `RoundAlreadyUsed`, `ScoreStale`",
  ],
  G5: [
    "Each market has a budget of raises per period. An order for a lower rung spends nothing of a higher one's. The DAO can always resume without the committee.",
    "`SpendingLog`: reason `BudgetSpent`, `EmergencyBudgetSpent`",
  ],
  G6: [
    "Fewer than q = 2f + 1 keys alone have no effect. Whoever controls the score can tighten, freeze and pause within budgets, and never loosen before the delay.",
    "`TooFewObservations`, `TooFewSigners`, and H1, H2, G1, G5",
  ],
  M1: [
    "A freeze of a Morpho vault's collateral only closes its caps. While they are 0, and at no other time, anyone can withdraw what the vault has in its Blue markets and nobody has borrowed; on MetaMorpho as far as an idle market has room. Nodes do so.",
    "`WithdrawingFreeze.withdrawIdle`: `NotFrozen`; event `IdleWithdrawn`",
  ],
  M2: [
    "Withdrawn money goes only back into the vault, or into a Blue market of it that has no collateral. No caller names a place, an amount or a receiver.",
    "`_withdrawFrom` of both adapters; `WithdrawingFreeze.withdrawFrom`: `OnlySelf`",
  ],
  M3: [
    "A Blue market that fails, is empty or burns its gas stops neither the freeze nor the withdrawal from the next one. A failure is an event.",
    "`WithdrawingFreeze`, `BoundedCall.tryCall`: event `WithdrawalFailed`",
  ],
  M4: [
    "No sender makes a withdrawal fail by giving little gas. A withdrawal that failed can be repeated.",
    "`WithdrawingFreeze`: `NotEnoughGas`",
  ],
  M5: [
    "A raise of a vault's cap that was submitted before Breakwater lowered it, and still waits, is revoked: on MetaMorpho at once, on a Vault V2 by the nodes. A later raise stays.",
    "`MetaMorphoVaultAdapter._lower`; `MorphoVaultV2Adapter.revokeRaise`: `NotRevocable`; `committee/jobs/hooks/vaults/`",
  ],
  M6: [
    "Nodes withdraw from a frozen Blue market as loans are repaid. They take turns, pay only for what is still undone, and say what they cannot do. A call that is over the cap on fees holds up no other.",
    "`committee/jobs/hooks/vaults/`: the check `vaults`",
  ],
  M7: [
    "A freeze closes a MetaMorpho vault to deposits until an allocator opens it again, so nobody can buy shares to take what the freeze withdrew. Withdrawals stay open. A cap of 0 with open deposits is no freeze.",
    "`MetaMorphoVaultAdapter._close`",
  ],
  B1: [
    "While its base counts, a bound's price is at most 5 % above its line, whatever the feed, the rate and the witness say.",
    "`PriceBound.latestAnswer`, `PriceBound.latestRoundData`",
  ],
  B2: [
    "A price by rate stays within 0.5 % of the range between the token's rate and the line, so it falls with that rate.",
    "`PriceBound.status`",
  ],
  B3: [
    "A price by the market has a floor only while the witness is fresh: 2 % below the lowest of the witness, the rate and the line.",
    "`PriceBound.status`, `PriceSource.isSequencerSteady`",
  ],
  B4: [
    "A price within the bounds passes unchanged, and so does the feed's failure. Another source's failure only takes bounds away, and less gas never gives another price.",
    "`PriceSource`: `NotEnoughGas`",
  ],
  B5: [
    "A bound is created only while it does not act and its sources fit its line. The proposal that installs it reverts if the price would move by over 0.5 %, or if the pool reads another source than was reviewed.",
    "`PriceBound`: `SourceOffLine`, `PriceWouldMove`; `PriceBound.requireSamePrice`: `SourceReplaced`",
  ],
  L1: [
    "A hold takes the signatures that a freeze of its market takes, and an order works once.",
    "`PriceHolds.submitHold`: `NoAuthority`, `WrongNonce`",
  ],
  L2: [
    "A hold lasts an hour at most. Anybody can end it afterwards, and at once when the guardian is disabled on its market.",
    "`PriceHolds.endHolds`",
  ],
  L3: [
    "The holds of any seven days stop the pool for no longer than their budget, grace periods included. Only a Keep order makes a switch last, and that takes what a pause takes.",
    "`PriceHolds.nextHoldUntil`: `HoldBudgetSpent`",
  ],
  L4: [
    "The end of a hold opens only switches that holds have set, and that no other hold needs. Members keep those that another admin has set again meanwhile.",
    "`PriceHolds._writeSwitches`; `committee/jobs/tripwires/holds/other-admins.ts`",
  ],
  L5: [
    "A hold is no rung: neither its beginning nor its end changes what `rungOf` says, and a raise outlasts it.",
    "`rungOf` and `raise` of each holding adapter",
  ],
  L6: [
    "A member signs a hold only while its own rules prove the price wrong, and an end only once they prove it right.",
    "`committee/jobs/tripwires/holds/prices.ts`",
  ],
  T1: [
    "A trailing cap is never set above usage plus headroom, and falls below that only to a limit of T3.",
    "`CapTrail.step`",
  ],
  T2: [
    "A trailing cap rises by at most one refill at once and one more per period, however often anybody calls. It does not rise in a frozen or paused market.",
    "`CapTrail`: reasons `RefillSpent`, `MarketHeld`",
  ],
  T3: [
    "A trailing cap is never set above the DAO's ceiling or the last value that somebody else wrote, also before its first policy and under a new one.",
    "`CapTrail.step`: `OutsideCapSeen`",
  ],
  T4: [
    "No trailing cap moves in a block in which the asset's usage has already changed, so flash loans move none.",
    "`settled` in the adapter's `usageOf`: reason `Unsettled`",
  ],
  T5: [
    "A higher risk never gives more headroom. A stale or unknown score gives a fixed share of it, a flagged one at most that, and no score takes all.",
    "`CapTrail.shareOf`, `CapPolicy`",
  ],
  T6: [
    "Trailing caps never write 0 or the value that means unlimited, and the protocol must report what was written.",
    "`CapPolicy`; `AaveV3CapAdapter`: `CapRefused`; `TrailingCaps`: `PostConditionViolated`",
  ],
  T7: [
    "A cap has one owner: it does not trail usage while the steward's policy names it.",
    "`TrailingCaps`: `CapOwnedBySteward`, reason `OwnedBySteward`",
  ],
  T8: [
    "An asset whose caps cannot be written blocks no other; its failure is an event.",
    "`BoundedCall`; event `MarketSkipped`",
  ],
  T9: [
    "Adaptive headroom stays between `leastRoomBps` and `roomBps`, so T1 to T8 hold with it. Its estimate takes at most one sample an hour however often anybody calls, and none in a block in which the asset's usage has already changed.",
    "`AdaptiveRoom`; event `UsageSampled`",
  ],
  D1: [
    "A keeper takes collateral only under its owner's terms: of the assets that they name, within the allowance, until they expire or are revoked.",
    "`Deleverager.quote`: reasons `NoTerms`, `Expired`, `NotCovered`, `NoAllowance`; `ForeignFlashLoan`",
  ],
  D2: [
    "A keeper acts only between a health factor of 1 and the trigger. The trigger stays within the borrower's bounds, and is the lower one while the score is stale or unknown.",
    "`Deleverager.triggerOf`; reasons `Healthy`, `Liquidatable`",
  ],
  D3: [
    "A keeper gets collateral worth what it repays plus the fee. The fee rises as health falls, and stays within the borrower's limit and below the liquidation bonus.",
    "`Repayment.feeOf`, `Repayment.amountsOf`",
  ],
  D4: [
    "Each repayment leaves the loan healthier, and no number of them takes it past the target.",
    "`Repayment.amountsOf`; `Deleverager`: `NotHealthier`",
  ],
  D5: [
    "The deleverager needs no role in the pool, never swaps and keeps no funds.",
    "`Deleverager._exchange`",
  ],
  D6: [
    "Nothing is repaid while more than dust of the loan is in frozen, paused or disabled assets, or while the pool's sentinel, or a grace period with over an hour left, keeps liquidators from the two assets that are exchanged. Aave v3.7 has no sentinel. Such dust is never sold below its highest price on record, and that record does not change while the asset is stopped.",
    "`AaveLoan.read`, `Dust.covers`: reasons `AssetStopped`, `GracePeriod`",
  ],
  D7: [
    "As a borrower's position manager, which it need not be, the deleverager only switches off dust with an LTV of 0, and only within a repayment.",
    "`AaveLoan.read`, `Deleverager._switchOff`: event `DustSwitchedOff`",
  ],
  E1: [
    "Only a keeper's own account gives orders to its executor, and only such an order moves that account's tokens.",
    "`KeeperExecutor`: `NotAllowed`",
  ],
  E2: [
    "An order leaves the keeper at least the gain that it names, or changes nothing. So a sandwich or a rival costs gas at most.",
    "`KeeperExecutor._runSteps`: `TooLittleGain`",
  ],
  E3: [
    "An order that fails or burns its gas blocks no other. One that a rival has served, or that the market has left behind, is skipped for little gas.",
    "`KeeperExecutor.repayLoans`, `KeeperExecutor.isWorthTrying`: event `OrderFailed`",
  ],
  E4: ["The executor keeps no token and no aToken that an order brings.", "`KeeperExecutor._sweep`"],
  K1: [
    "The keeper sends only what it has simulated, and only if the gain covers the gas. While a price or the cost of gas is unknown, it repays nothing.",
    "`committee/jobs/deleverager/trials.ts`, `packing.ts`, `cost.ts`",
  ],
  K2: [
    "At most one of its transactions waits at a time, across restarts too. One that a block leaves out is replaced at a higher tip, as far as the gain pays for that.",
    "`committee/jobs/deleverager/sender.ts`, `committee/chain/send.ts`",
  ],
  K3: [
    "It shares no account with reports, orders and hooks, and nothing of the node waits for it.",
    "`committee/jobs/deleverager/assemble.ts`",
  ],
  K4: [
    "A loan that it cannot read or repay holds up no other. Once it knows the loans, the requests of a look are bounded.",
    "`committee/jobs/deleverager/watchlist.ts`, `turns.ts`, `trials.ts`",
  ],
  K5: [
    "It repays no loan with more than dust of an asset on which one of its node's tripwires has tripped.",
    "`committee/jobs/deleverager/offers.ts`",
  ],
  K6: [
    "It keeps collateral only where no route is deep and no thin one sells it, and only of the assets and within the limits that its operator accepts. What it holds counts at cost, across restarts too, and an unknown cost leaves no room.",
    "`committee/jobs/deleverager/capital.ts`, `purchases.ts`, `sender.ts`",
  ],
  K7: [
    "A loan that stays due, is blocked or was liquidated under terms fails its check. A stranger's dust loan does not.",
    "`committee/jobs/deleverager/backlog.ts`, `liquidations.ts`",
  ],
  K8: [
    "A due loan with n due loans ahead of it is quoted within n / 30 + 1 looks, whatever they promise. One that pays but twice finds no room gets a reserved place in a batch, the longest waiting first.",
    "`committee/jobs/deleverager/turns.ts`, `pairs.ts`, `batch-plan.ts`",
  ],
  K9: [
    "It remembers the pools that failed, and never leaves out the deepest route. Liquidity that was added in the last ten blocks counts as no depth.",
    "`committee/jobs/deleverager/exchange.ts`, `depth.ts`, `failures.ts`",
  ],
  K10: [
    "It sends no transaction whose failure could take the gas that it has lost in the last hour past `deleverager.failureGasPerHour`. A pool that fails a whole batch counts against no loan, and spaced probes try the loans that have used up their share. After a restart it counts the orders that failed, but not those that were skipped.",
    "`committee/jobs/deleverager/failures.ts`, `packing.ts`, `past-losses.ts`",
  ],
  K11: [
    "It fits each batch to the endpoint's cap on fees, with gas limits from the chain. If not even one repayment fits, its check says so.",
    "`committee/jobs/deleverager/packing.ts`, `gas-needs.ts`, `state.ts`",
  ],
  K12: [
    "The web app calls no loan protected that the keeper reports as overdue or blocked, and none at all while the keeper is stopped or behind the chain.",
    "`committee/jobs/deleverager/assess.ts`, `looks.ts`, `committee/page/borrower/answers.ts`",
  ],
  K13: [
    "It reads a loan again once an event names it, prices or interest may have made it due, the pool's ratios change or the chain reorganises. Without logs it reads all loans in turn. A loan whose event an endpoint hides is read within an hour, among up to 18,000.",
    "`committee/jobs/deleverager/changes.ts`, `watchlist.ts`",
  ],
  V1: [
    "A proposal's risk class is fixed once, before the second half of its vote. No later score, call or setting changes it.",
    "`GovernorRiskGate.fixRisk`: `RiskFixedAlready`, `OutsideScoreWindow`",
  ],
  V2: [
    "Without a fresh score a proposal is Strict. It is never blocked: voting, queueing and execution do not ask the oracle.",
    "`GovernorRiskGate`: `fixRisk` alone reads the oracle",
  ],
  V3: [
    "The committee cannot veto its own removal: a proposal that only suspends, retires or disables is exempt from the gate. No call that can create a score or lower a class is exempt, and one such call gates the whole proposal.",
    "`ExemptCalls`; `GovernorRiskTerms`: `isExemptCall`, `CallNeverExempt`, `TargetCarriesCalls`",
  ],
  V4: [
    "The gate only raises quorum and delay, up to limits that are fixed at deployment.",
    "`RiskClasses`, `GovernorRiskTerms.riskLimits`",
  ],
  X1: [
    "The canceller never cancels a proposal that is Low, or that reached the quorum of its class. That quorum stays within limits that are fixed at deployment.",
    "`RiskCanceller.cancel`: `QuorumReached`; `RiskClasses`",
  ],
  X2: [
    "The canceller never cancels a proposal that was exempt at its snapshot, once anybody has recorded that. A proposal that only calls `retire` is always exempt, and ends the gate after two voting periods, a voting delay and the timelock's delay.",
    "`CancellerRules`, `RiskCanceller.recordExemption`: `ProposalIsExempt`, `TargetCarriesCalls`",
  ],
  X3: [
    "The canceller never cancels a proposal from before its activation, unless that was made under a longer voting delay than the governor had both at the canceller's deployment and at the activation.",
    "`RiskCanceller.activate`, `RiskCanceller.cancel`: `ProposalNotGated`",
  ],
  X4: [
    "The canceller cancels only the operation that the governor counts as the proposal's, and each proposal once at most. It calls nothing else in the timelock, even if its role is `PROPOSER_ROLE`.",
    "`RiskCanceller.cancel`: `NotTheProposalsOperation`, `ProposalNotQueued`",
  ],
  X5: [
    "The canceller fixes a class once, under the settings that stood when the vote began. Without a score in time, the proposal is Strict.",
    "`RiskCanceller.fixRisk`: `RiskFixedAlready`, `OutsideScoreWindow`, `ScoreNotFresh`, `ScoreBeforeVote`",
  ],
  X6: [
    "Anybody can cancel a gated proposal that has passed and that X1 to X4 do not protect, queued or not, until it is executed. Cancelling never asks the oracle. On Compound and Venus, a proposal above 160 KB may cost too much gas to cancel.",
    "`RiskCanceller.cancel`: `ClassNotFinal`; `fixRisk` alone reads the oracle",
  ],
  X7: [
    "The terms at a proposal's snapshot decide for good: no retirement, activation, setting or exempt call frees it. A normal quorum can take the canceller's role away only with a proposal whose vote begins after every gated one has begun, or with one that needs only that quorum under the terms of its own snapshot, such as one from before the activation (X1, X3).",
    "`GatedPeriods`, `CancellerRules.isExemptFor`",
  ],
  X8: [
    "In a guardian's seat, the former guardian can cancel any proposal for as long as it could before, and no longer. The DAO can always take the seat back.",
    "`GuardianSeat`: `NotAllowed`",
  ],
  C1: [
    "What adds trust (a member, a model, a looser bound) waits in the timelock. What removes it (suspend, retire, disable) takes effect at once.",
    "`CONFIGURATOR_ROLE` against `REVOKER_ROLE`, `DISABLER_ROLE`, `CANCELLER_ROLE`",
  ],
  C2: [
    "A model counts only after a trial period and the DAO's activation. A report needs a minimum of distinct models.",
    "`ModelRegistry.activate`: `ShadowTooShort`; `RiskOracle.submit`: `TooFewModels`",
  ],
  P1: [
    "A pool's score is high if loans have just gone under water or are likely to, whether or not anybody liquidates them.",
    "`Simulation` in committee/scoring/scores/pool/: each loan's bad debt at its worst hour",
  ],
  P2: [
    "Bad debt that is more than a day old adds nothing to a pool's score. What it grows by does.",
    "`Loan.oldBadDebtUsd`, `oldBadDebtOf`",
  ],
  P3: [
    "A small gift to a borrower, or an LP who leaves for a block, neither hides a loss nor freezes a healthy pool.",
    "`MOST_PER_COLLATERAL`, `valuedLoansOf`, `readDepths`",
  ],
  P4: [
    "Dust of an asset that is unknown, stale or without a price never silences a pool. Such an asset is flagged if a loan uses it, and ignored if none does. The report says which share of the pool's own total was judged.",
    "`coverageOf`, `judgePool`",
  ],
  P5: ["A vault is judged by its own share of each Blue market.", "`Loan.share`"],
  P6: ["A pool that is slow to read costs no other market its round.", "`withPools`"],
  P7: [
    "The ledger judges a member only on the event that the member forecast: of a pool's markets it settles write-offs alone, and of a vault its own share of them.",
    "`poolScore`; `SkillLedger.settle`: `KindNotSettled`",
  ],
  P8: [
    "A score of a part of a pool's debt is only a lower bound. A node abstains if the guardian would not act on it, but would if the debt that was not judged were lost, and a round without a score never counts as calm.",
    "`blindShareOf`, `scorePools`",
  ],
  W1: [
    "A price that depends on a feed never confirms that feed, whether it depends on it through an adapter, a rate or the asset that a DEX pool quotes in. The one exception is a DEX pool between two assets whose adapters hide a common feed that nobody names.",
    "`traceFeeds` and `judgeSources` in committee/jobs/tripwires/",
  ],
  W2: [
    "A DEX pool's price counts only with liquidity at that price. A pool that is sold out is an upper bound.",
    "`look`, `judgeSources`",
  ],
  W3: [
    "One bad source among three neither causes a freeze nor hides one. A further honest source silences no rule.",
    "`marketOf`, `judgeSources`",
  ],
  W4: [
    "A feed counts for as long as its own heartbeat says. A depeg behind an oracle that follows a rate is seen while ether moves.",
    "`Trust.staleAfter`, `stuckPrice`",
  ],
  W5: ["A node that restarts judges as one that ran.", "`History`, `Trust.recallDepths`"],
  W6: [
    "A lifting accepts no gap: only the DAO's call that names one does. Nodes freeze again when the gap is wider by a rule's threshold, or has closed and returns. A blind reading changes nothing of that. Rules spend the last order that people have only to restore a freeze.",
    "`AcceptedGaps`: `NotConfigurator`; `isBeyond`, `Freezes`, `findMarket`",
  ],
  W7: [
    "No faulty member's evidence delays an honest order. A signer that does not send costs one turn.",
    "`Freezer`, `rationed`, `sendInTurn`",
  ],
  W8: [
    "An asset whose price no rule can judge now is shown as blind: in `/status`, in a metric with its alert, on the page and in `doctor`.",
    "`judgeSources`, `Watcher.isBlind`",
  ],
  W9: [
    "When one feed breaks, every asset that it prices trips or was shown as blind before. A DEX pool that depends on that feed counts at the proven market price of its quote asset. No other asset is frozen if the quote assets of its DEX pools have sources too: where two assets cannot be told apart, the rule only alerts and says so.",
    "`judgeSources`, `findRivals`, `carryGaps`",
  ],
  W10: ["A source that reverts or uses up its gas stops the check of no other asset.", "`askAround`"],
  N1: [
    "A node signs no tip above 16 times the highest of the suggested tip, the base fee and 0.1 gwei, whatever waits at the nonce and whatever an endpoint asks for.",
    "`Submission` in committee/chain/, the only code of a node that signs a transaction",
  ],
  N2: [
    "A transaction that exceeds the client's cap on fees is offered again with the lowest price ceiling that the next block takes. If that does not fit either, its sender is told so, and how much gas fits.",
    "`Submission`, `findMostGas`",
  ],
  N3: [
    "An endpoint that stalls or trails loses its place to one with a newer head. An endpoint cannot take the lead by announcing blocks while the preferred one keeps up with the chain.",
    "`Standings`, `Progress`",
  ],
  N4: [
    "With `chain.sendUrls`, transactions go to these endpoints and to no others, and no nonce is read from them.",
    "`FailoverRpc`",
  ],
  N5: [
    "Only the record against double signing can block an action. Any other write that fails warns, and fails the check `store`.",
    "`tolerateFailedWrites`, `openStoreOrMemory`",
  ],
  N6: [
    "A check that fails because the node cannot act is posted to the webhook with its cause, also while no blocks arrive.",
    "`CheckAlerts`, `SendingHealth`",
  ],
  N7: [
    "A reader of logs reads the newest 64 blocks again each time, so it misses nothing to a reorganisation or to logs that trail the head by no more than that.",
    "`LogCursor`",
  ],
  U1: [
    "A successor takes over only if its predecessor's admin has appointed it, and when its installer says so. That happens once, and disables the predecessor.",
    "`Successor`: `OnlyInstaller`; `Successions.announce`: `NotAppointed`, `AlreadyReplaced`",
  ],
  U2: [
    "A takeover changes no policy but for its adapter, and nothing in the protocol. Calm values, limits and spent budgets carry over as they are at that moment, and what was disabled stays disabled.",
    "`takeOver` of each successor",
  ],
  U3: [
    "A role that the DAO grants or revokes on a predecessor after its successor's creation is granted or revoked on the successor too.",
    "`Replaceable.handOver`",
  ],
  U4: [
    "One successor is appointed at a time. After its takeover, every call of the predecessor that needs or changes a role reverts, and so does a borrower's opt-in.",
    "`Replaceable`: `ReplacedBy`",
  ],
};
