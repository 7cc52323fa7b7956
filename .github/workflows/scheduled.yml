# What does not fit into .ci/run: the long tests, more seeds, and the longer proofs.
name: Scheduled

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  scheduled:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        command:
          - npm run test:long
          - npm run simulate:crash -- --seed $((150 * GITHUB_RUN_NUMBER)) --seeds 150
          - BREAKWATER_SEEDS=$((5 * GITHUB_RUN_NUMBER))-$((5 * GITHUB_RUN_NUMBER + 4)) WALK_STEPS=40 npm test -- test/app/walk.long.test.ts
          - npm run prove:invariants
          - npm run prove:coverage
          - npm run prove:symbolic -- --nightly
          - npm run prove:mutate -- --sample 300 --jobs 2
          - npm run pack:try
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # Some tests run earlier releases.
          fetch-depth: 0
      - uses: actions/setup-node@v5
        with:
          node-version: 24
      - uses: actions/setup-python@v6
        with:
          python-version: "3.11"
      # A long test builds geth.
      - uses: actions/setup-go@v6
        with:
          go-version: stable
          cache: false
      - run: sudo apt-get update -qq && sudo apt-get install -qq -y --no-install-recommends prometheus prometheus-alertmanager
      - run: ${{ matrix.command }}
