import type { Keys } from "./page.ts";

export const NODE_KEYS: Keys = {
  name: "The node's name in logs and metrics.",
  version: { meaning: "The form of the file.", bounds: "1", fallback: "1" },
  member: "The member's index in the Committee contract. The report key must be that member's signer.",
  model: "The folder with `model.onnx` and `manifest.json`, or the name of a model that comes with the node.",
  withForecasters:
    "The version of [the forecasters](models.md#pegs-and-reserves) that the model includes: `2`, or `1`, which is the same as `true`. `config` sets it.",
  store: "The node's SQLite file, which no other node may use.",
  logLevel: "One of `debug`, `info`, `warn`, `error` and `silent`.",
  dryRun: "If true, the node sends no transactions.",
  "http.listen":
    "The host and port of [the status routes](reference/routes.md#status-routes). Keep it on the loopback interface.",
  "page.listen": { meaning: "The host and port of [the public web app](page.md).", fallback: "no web app" },
  "keys.report":
    "The key that signs scores and emergency orders: `keystore://FILE`, `file://FILE` or `signer://ADDRESS`.",
  "keys.gas": "The key that pays for transactions, in one of the same forms.",
  "keys.transport":
    "The key that identifies the node to its peers: `file://FILE`, with an ed25519 private key in PEM.",
  "keys.passwordFile": "The file with the password of all keystores.",
  "keys.signer":
    "The URL of [a remote signer](operators.md#remote-signer), for keys that are written as `signer://ADDRESS`.",
  "transport.listen": "The host and port for peers. Members with a lower index connect to it.",
  findsSeat: "Whether the node takes its own index and its peers' from the committee.",
  awaitsSeat:
    "With `findsSeat`, whether the node waits while its key has no seat. Otherwise it refuses to start. `config` sets it for a newcomer.",
  "transport.peers.member": "A peer's member index. List every other member once.",
  "transport.peers.signer":
    "The address of the peer's report key. With `findsSeat`, the peer then has the index that the committee gives it.",
  "transport.peers.gas": "The peer's gas account, whose balance the web app shows.",
  "transport.peers.address": "The peer's host and port.",
  "transport.peers.publicKey": "The peer's public transport key: `0x` and 32 bytes.",
  "chain.chainId": "The chain that every endpoint must serve.",
  "chain.rpcUrls":
    "The [RPC endpoints](operators.md#endpoints), as `http(s)://` or `ws(s)://`, with the preferred one first.",
  "chain.sendUrls": {
    meaning:
      "[The only endpoints that get transactions](operators.md#endpoints-for-sending), such as a private mempool, with the preferred one first. Nothing is read from them.",
    fallback: "`chain.rpcUrls`",
  },
  "chain.oracle": "The address of RiskOracle.",
  "chain.committee": "The address of Committee.",
  "chain.multicall": "The address of Multicall3.",
  "chain.guardian":
    "The address of PauseGuardian, which [emergency orders](runbook.md#sign-an-emergency-order) need.",
  "chain.confirmations": {
    meaning: "How many blocks must follow a round's block before the node signs.",
    unit: "blocks",
  },
  "feeds.panel.BTC": "The [feed](reference/node.md#feeds) of bitcoin, which every model reads.",
  "feeds.panel.ETH": "The feed of ether, which every model reads.",
  "feeds.markets": "A feed for each market id whose `referenceFeed` does not price the market's asset.",
  "feeds.historyHours": "How much price history the node keeps. The models need about 1,000 hours.",
  "feeds.staleAfterSeconds": "No price counts as stale before it has this age.",
  "feeds.staleAfterSecondsOf":
    "The age in seconds at which a price is stale, by feed. It replaces the age that the node estimates.",
  "feeds.sequencer.feed": "On a rollup, Chainlink's sequencer uptime feed.",
  "feeds.sequencer.graceSeconds": "How long scores stay flagged after the sequencer has returned.",
  "timing.pollMs":
    "How often the node asks for the newest block. Below 250, it [reads every block](reference/node.md#fast-chains). From 1000 on, a node that only watches votes [pauses](governance.md#what-a-watch-costs).",
  "timing.revealDelayMs":
    "How long the node waits for a quorum's commitments before it reveals its observation. Rounds add ten times the node's own scoring time, or a millisecond for each loan if that is more, up to a sixth of the round or its timeout.",
  "timing.graceMs":
    "How long the node waits for slower members after a quorum has committed, with the same addition, and again after it has revealed.",
  "timing.roundTimeoutMs": "The node gives up a round after this time.",
  "timing.stageMs":
    "The length of a turn. The k-th member in a round's order waits k turns before it sends the report.",
  "timing.rpcTimeoutMs": "The longest wait for an endpoint's answer.",
  "timing.stallMs": {
    meaning:
      "The check `head` fails when no new block has come for this long, or when the newest block is twice this old. A watch that pauses adds four minutes.",
    fallback: "60000",
  },
  "due.deviationBps":
    "The node reports a market if its score has moved by this much. If this and `maxAgeSeconds` are 0, it reports every round.",
  "due.maxAgeSeconds": "The node also reports a market if its score on chain has this age.",
  "due.markets": "Other values of `deviationBps` and `maxAgeSeconds`, by market id.",
  "ledger.address":
    "The address of SkillLedger, which rates the members. The node commits its forecast there if a report leaves it out.",
  "ledger.keep":
    "If true, the node also records the pools' losses, settles outcomes, closes epochs, and suspends members without a bond.",
  "ledger.history": "The address of ScoreHistory, in which a node with `keep` records the scores.",
  "ledger.historyMarkets":
    "The ids of the markets whose scores are recorded. Without this key, those of all markets are.",
  "ledger.stageMs": "The length of a turn among the nodes with `keep`. Use 0 if there is only one.",
  "ledger.maxGas": "The gas limit of one ledger transaction.",
  "ledger.shadow.address":
    "The address of ShadowLedger, which rates [candidate models](own-model.md#run-it-in-shadow). The web app reads their records there.",
  "ledger.shadow.model": {
    meaning: "The candidate model's folder, or a name such as `gramian-cnn`.",
    fallback: "the node runs no candidate",
  },
  "ledger.maxFeedRounds": "The largest number of feed rounds that one call reads.",
  "hooks.steward": "The address of the CollateralSteward to call.",
  "hooks.guardian": { meaning: "The address of the PauseGuardian to call.", fallback: "`chain.guardian`" },
  "hooks.caps": "The address of the TrailingCaps to call.",
  "hooks.incentives": "The addresses of the [incentive gates](liquidity.md) to call. `config` sets it.",
  "hooks.treasury.rebalancer": "The address of a TreasuryRebalancer to call. `config` sets it.",
  "hooks.treasury.edges": "The ids of its edges.",
  "hooks.gas": { meaning: "The key of the account that pays for these calls.", fallback: "`keys.gas`" },
  "hooks.stageMs": "The length of a turn among the nodes that call hooks. Use 0 if there is only one.",
  "hooks.maxGas": "The highest gas limit of one call. A call asks for the chain's estimate and a margin.",
  "tripwires.rules": {
    meaning: "`off`, `alert` or `act` for each [rule](tripwires.md). `act` needs a guardian.",
    fallback: "`alert`",
  },
  "tripwires.cautious":
    "Lets a rule on `act` only alert about [what one party can cause cheaply](tripwires.md#when-act-is-safe). `config` sets it.",
  "tripwires.thresholds": "Other values for the rules' thresholds, by name.",
  "tripwires.assets":
    "Each asset's [reference prices and backing](tripwires.md#set-them-up), and its own `rules` and `thresholds`, by address.",
  "alerts.webhook": "The URL to which the node posts [its alerts](operators.md#alerts).",
  "alerts.webhookForm": {
    meaning: "One of `json`, `slack`, `discord`, `telegram`, `pagerduty` and `alertmanager`.",
    fallback: "by the URL",
  },
  "tripwires.own":
    "The DAO's [own rules](tripwires.md#rules-of-your-own), as `ownRules` of the parameters has them, with tokens for symbols.",
  "tripwires.chains.chainId": "Another chain that one of those rules reads.",
  "tripwires.chains.rpcUrls": "Your endpoints of that chain, the preferred one first.",
  "tripwires.outflow.mode":
    "`off` or `alert` for the rule on [drains](tripwires.md#drains), which never acts.",
  "tripwires.outflow.windowSeconds": "The longest time over which withdrawals add up.",
  "tripwires.outflow.multiple": "The rule trips at this many times the pool's usual hourly flow.",
  "tripwires.outflow.leastBps": "A smaller share of the pool's cash never trips the rule for the whole pool.",
  "tripwires.outflow.mostBps": "A larger share of the pool's cash always trips the rule.",
  "tripwires.outflow.minAmountUsd": "A smaller outflow never trips the rule.",
  "tripwires.outflow.reserveMultiple": "A reserve by itself trips at this many times its usual hourly flow.",
  "tripwires.outflow.reserveLeastBps": "A smaller share of its own cash never trips a reserve.",
  "tripwires.outflow.reserveMostBps":
    "A larger share of its own cash trips a reserve whatever its usual flow.",
  "tripwires.outflow.reserveFloorBps":
    "A smaller share of the pool's lowest cash of the last day never trips a reserve. With 10,000, in effect only the whole pool is judged.",
  "tripwires.webhook": "The same as `alerts.webhook`. Set only one of the two.",
  "tripwires.webhookForm": {
    meaning: "The form of `tripwires.webhook`, as in `alerts.webhookForm`.",
    fallback: "by the URL",
  },
  "tripwires.stageMs": "The length of a turn among the members that send a freeze order.",
  "deleverager.address":
    "The address of the Deleverager, whose [protection](deleverager.md) the web app offers. `config` sets it.",
  "deleverager.keeper": {
    meaning: "The key with which the node [repays loans](keepers.md). Nothing else may use its account.",
    fallback: "no keeper",
  },
  "deleverager.router": {
    meaning: "The address of Uniswap's SwapRouter02, through which the keeper sells.",
    fallback: "Uniswap's, on the six known chains",
  },
  "deleverager.gasFeed": {
    meaning: "The USD feed of the chain's native currency.",
    fallback: "`feeds.panel.ETH` where gas is paid in ether, else the pool's price of the wrapped currency",
  },
  "deleverager.sellingCostBps":
    "What it costs you to sell collateral that the keeper has bought and kept, including slippage.",
  "deleverager.failureGasPerHour": {
    meaning:
      "The most gas that [failed and skipped repayments](reference/keeper.md#failed-repayments) may cost the keeper in an hour.",
    fallback: "40000000",
  },
  "deleverager.capital.collaterals": {
    meaning:
      "The largest USD amount of each token that the keeper [may buy and hold](keepers.md#own-capital) if it has no route to sell it, counted at cost.",
    fallback: "WETH, up to half of the account",
  },
  "deleverager.capital.maxLoanUsd": {
    meaning: "The most that the keeper spends on one such purchase.",
    fallback: "no limit",
  },
  "deleverager.capital.maxHealthBps": {
    meaning: "The keeper buys only from loans below this health factor.",
    fallback: "`13000`",
  },
  "mirrors.chainId":
    "Another chain to which the node copies accepted reports. Each chain may have one mirror.",
  "mirrors.rpcUrls": "That chain's RPC endpoints.",
  "mirrors.sendUrls": {
    meaning: "The only endpoints that get that chain's transactions.",
    fallback: "`mirrors.rpcUrls`",
  },
  "mirrors.oracle": "The address of its MirrorOracle.",
  "mirrors.multicall": "The address of its Multicall3.",
  "mirrors.gas": "The key of an account on that chain, which nothing else may use.",
  "mirrors.stageMs": "The length of a turn among the nodes that copy reports.",
  "pools.pool":
    "The address of a lending pool that the node reads, for example for [its score](pool-score.md).",
  "pools.protocol":
    "`aave`, `comet` (Compound v3), `compoundV2`, `venus`, `morpho`, or [your own](your-own-market.md#6-let-nodes-read-its-loans).",
  "pools.fromBlock": "The search for borrowers goes back no further than this block.",
  "pools.assets":
    "Each asset's [`feed` and `pricedBy`](pool-score.md#assets), and its [`depthUsd` and `soldIn`](pool-score.md#what-sells), by address.",
  "pools.uniswapV4.positionManager":
    "The address of Uniswap v4's PositionManager, if `soldIn` names pools of that version.",
  "pools.uniswapV4.stateView": "The address of Uniswap v4's StateView.",
  "pools.gasUsd": "The assumed gas cost of one liquidation.",
  "proposals.oracle": "The address of ProposalOracle, if the node scores governance proposals.",
  "proposals.condition":
    "The address of the ScoreCondition, without which the web app's form offers no conditions. `config` sets it.",
  "proposals.freshBlocks":
    "Voting power counts as recently acquired, or as borrowed, if it was held for fewer blocks before the snapshot or after the vote.",
  "proposals.sourcify":
    "The URL of a Sourcify server, from which the node gets the names of unknown functions.",
  "proposals.appUrl": {
    meaning: "The public address of the web app, to which alerts about proposals link.",
    fallback: "`page.listen`",
  },
  "proposals.governors.governor":
    "The address of a governor. For a member, it must be registered with the oracle.",
  "proposals.governors.formerCancellers":
    "[Replaced cancellers](reference/canceller.md#replace-a-canceller), which still gate older proposals. `config` sets it.",
  "proposals.governors.canceller":
    "The `RiskCanceller` that [gates this governor](existing-dao.md#2-gate-the-votes). A member then alerts about its proposals, and cancels those that miss their raised quorum. `config` sets it.",
  "proposals.governors.name": "The DAO's name.",
  "proposals.governors.fromBlock":
    "The block in which the governor was deployed. The node reads its events from there at every start.",
  "proposals.governors.ignoreOlderEvents":
    "Takes the events since `fromBlock` for the DAO's whole past, without proof, as a rehearsal does. The node then misses the contracts that only older proposals name.",
  "proposals.governors.treasury":
    "The addresses whose holdings an outflow is compared with. If the list is empty, the node uses the timelock.",
  "proposals.governors.tokens.address":
    "A token of the treasury. The zero address stands for the chain's native currency.",
  "proposals.governors.tokens.feed": "That token's USD feed.",
  "proposals.governors.vaults":
    "The ERC-4626 vaults that belong to the treasury. A move into one is no payment. `config` sets it.",
  "proposals.governors.pools":
    "Lending pools whose terms and prices are compared, besides those under `pools`. Their loans are not counted. `config` sets it.",
  "proposals.governors.verified": "The contracts whose code the operator has read and vouches for.",
  "proposals.governors.established":
    "Contracts that every simulation watches, in addition to those that executed proposals have called.",
  "proposals.governors.functions":
    "The signatures of harmless functions of the verified contracts, such as `setFee(uint256)`.",
};
