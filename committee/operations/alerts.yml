# `page` cannot wait until the morning; `ticket` can. The waits suit hourly rounds.
groups:
  - name: breakwater
    rules:
      - alert: BreakwaterNodeDown
        expr: up{job="breakwater"} == 0 or absent(up{job="breakwater"})
        for: 2m
        labels: { severity: page }
        annotations:
          summary: A node does not answer. Read the end of its log.
      - alert: BreakwaterNotReady
        expr: breakwater_check_ok{check!~"gas|peer-keys|keeper|signer|head|sending|store|watch|canceller|seat"} == 0
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: The check {{ $labels.check }} fails. /readyz says why, and what to do.
      - alert: BreakwaterCannotAct
        expr: breakwater_check_ok{check=~"head|sending|store"} == 0
        for: 1m
        labels: { severity: page }
        annotations:
          summary: The node sees no new blocks, or cannot send or record. /readyz says why the check {{ $labels.check }} fails.
      - alert: BreakwaterProposalsUnguarded
        expr: breakwater_check_ok{check=~"watch|canceller"} == 0
        for: 2m
        labels: { severity: page }
        annotations:
          summary: The node cannot read a governor's proposals, or cannot cancel one. /readyz says why the check {{ $labels.check }} fails.
      - alert: BreakwaterRoundsStalled
        expr: time() / breakwater_round_length_seconds - breakwater_round > 2
        for: 5m
        labels: { severity: page }
        annotations:
          summary: The node has begun no round for two rounds. Check its endpoints.
      - alert: BreakwaterReportsMissed
        expr: breakwater_rounds_missed >= 2
        labels: { severity: page }
        annotations:
          summary: Two rounds in a row brought no report. /readyz says why.
      - alert: BreakwaterTooFewPeers
        expr: breakwater_peers_connected < breakwater_quorum - 1
        for: 5m
        labels: { severity: page }
        annotations:
          summary: Too few peers are connected for a quorum. Check the firewall, and ask the other operators.
      - alert: BreakwaterPeerKeyUnexpected
        expr: breakwater_peer_unexpected_key == 1
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: Member {{ $labels.member }} shows another transport key than node.json lists. Ask its operator.
      - alert: BreakwaterGasLow
        expr: breakwater_gas_rounds_left < 168
        for: 30m
        labels: { severity: ticket }
        annotations:
          summary: The account {{ $labels.account }} pays for fewer than 168 rounds. Send it money.
      - alert: BreakwaterGasOut
        expr: breakwater_check_ok{check="gas"} == 0
        for: 5m
        labels: { severity: page }
        annotations:
          summary: A gas account is nearly empty or cannot be read. /readyz names it.
      - alert: BreakwaterSignerFailing
        expr: breakwater_check_ok{check="signer"} == 0
        for: 5m
        labels: { severity: page }
        annotations:
          summary: The remote signer does not sign. /readyz says why.
      - alert: BreakwaterEndpointFailing
        expr: sum by (job, instance, node, host) (increase(breakwater_endpoint_failures_total[15m])) > 5
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: The endpoint {{ $labels.host }} keeps failing. Ask its provider.
      - alert: BreakwaterBondUncovered
        expr: breakwater_bond_covered == 0
        labels: { severity: page }
        annotations:
          summary: The bond no longer covers the seat, so anybody can suspend it. Deposit at once.
      - alert: BreakwaterMarketUnscored
        expr: breakwater_market_scored == 0
        for: 90m
        labels: { severity: ticket }
        annotations:
          summary: Too few members score the market {{ $labels.market }}. /readyz says why.
      - alert: BreakwaterHooksUndone
        expr: breakwater_hooks_undone > 0
        for: 90m
        labels: { severity: page }
        annotations:
          summary: Steward or guardian have not done what the scores ask for. /readyz says why.
      - alert: BreakwaterLoansUnrepaid
        expr: breakwater_deleverager_loans > 0
        for: 1m
        labels: { severity: page }
        annotations:
          summary: Loans under terms are {{ $labels.state }}, and the keeper has not repaid them. /readyz says why.
      - alert: BreakwaterLoanLiquidated
        expr: increase(breakwater_deleverager_total{outcome="liquidated"}[1h]) > 0
        labels: { severity: ticket }
        annotations:
          summary: A loan under terms was liquidated. Look for deleverager.liquidated in the log.
      - alert: BreakwaterTripwireTripped
        expr: breakwater_tripwire_tripped == 1
        labels: { severity: page }
        annotations:
          summary: The rule {{ $labels.rule }} trips for {{ $labels.asset }}. Look at the market now.
      - alert: BreakwaterOrderWaiting
        expr: breakwater_orders_waiting > 0
        labels: { severity: page }
        annotations:
          summary: Another operator proposes an emergency order. Read it with npx breakwater approve-pause --config node.json.
      - alert: BreakwaterRestricted
        expr: breakwater_restricted{restriction!~"ltv|liquidation threshold|.* cap|emode-off"} == 1
        labels: { severity: page }
        annotations:
          summary: The restriction {{ $labels.restriction }} has begun for {{ $labels.asset }}. Only the DAO or an admin can end it.
      - alert: BreakwaterTripwiresBlind
        expr: changes(breakwater_tripwire_block[5m]) == 0
        for: 5m
        labels: { severity: page }
        annotations:
          summary: The tripwires no longer look at the pool {{ $labels.pool }}. /readyz says why.
      - alert: BreakwaterRuleUnread
        expr: breakwater_tripwire_unread == 1
        for: 5m
        labels: { severity: page }
        annotations:
          summary: The source of the rule {{ $labels.rule }} cannot be read, so the rule cannot trip. /status says why.
      - alert: BreakwaterAssetBlind
        expr: breakwater_tripwire_blind == 1
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: No rule can judge the price of {{ $labels.asset }} in the pool {{ $labels.pool }}. /status says why.
      - alert: BreakwaterAlertsWaiting
        expr: breakwater_tripwire_webhook_waiting > 0
        for: 5m
        labels: { severity: page }
        annotations:
          summary: Alerts wait for the webhook. Look for tripwire.unsent in the log.
      - alert: BreakwaterAlertsDropped
        expr: increase(breakwater_tripwire_webhook_dropped_total[1h]) > 0
        labels: { severity: page }
        annotations:
          summary: An alert will never reach the webhook. Read it under tripwire.dropped in the log.
      - alert: BreakwaterLedgerUnkept
        expr: breakwater_ledger_kept == 0
        for: 1h
        labels: { severity: ticket }
        annotations:
          summary: Nobody keeps the ledger, or this node cannot read it. Set ledger.keep on one or two nodes.
      - alert: BreakwaterLedgerBehind
        expr: breakwater_ledger_unsettled > 0 or breakwater_ledger_unrecorded > 0 or breakwater_ledger_unwitnessed >= 3
        for: 2h
        labels: { severity: ticket }
        annotations:
          summary: The ledger is behind. Look for keeping.refused in the log.
      - alert: BreakwaterMirrorBehind
        expr: breakwater_mirror_lag_rounds > 1
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: The mirror on chain {{ $labels.chain }} is behind. Look for mirror.refused in the log.
