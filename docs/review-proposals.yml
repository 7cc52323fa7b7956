# A GitHub workflow for a DAO's own repository. Copy it to .github/workflows/, and set these in the repository's settings:
# - the secret RPC_URL, an endpoint of the governor's chain;
# - the variable GOVERNOR, the governor's address;
# - the variable BREAKWATER, the URL of the package's tarball, which `npm run pack:all` makes.
# The run fails while a Strict proposal is under way (exit code 3), and also if the proposals cannot be read (exit code 1).
# GitHub switches a public repository's schedules off after 60 days without activity in it, and no run fails then. Use a
# private repository or an active one, or enable the workflow again under Actions.
name: Review proposals

on:
  schedule:
    - cron: "17 * * * *"
  workflow_dispatch:

permissions: {}

jobs:
  review:
    runs-on: ubuntu-24.04
    timeout-minutes: 50
    env:
      RPC_URL: ${{ secrets.RPC_URL }}
      GOVERNOR: ${{ vars.GOVERNOR }}
      BREAKWATER: ${{ vars.BREAKWATER }}
    steps:
      - uses: actions/setup-node@v5
        with:
          node-version: 24
      - run: npm install --ignore-scripts "${BREAKWATER:?Set the variable BREAKWATER}"

      # The first search for the governor's events can be slow. It is kept even when the review fails.
      - uses: actions/cache/restore@v4
        with:
          path: .breakwater
          key: events-${{ github.run_id }}
          restore-keys: events-
      - name: Review
        run: npx breakwater review --rpc "$RPC_URL" --governor "$GOVERNOR" --markdown --fail-from Strict >> "$GITHUB_STEP_SUMMARY"
      - uses: actions/cache/save@v4
        if: always()
        with:
          path: .breakwater
          key: events-${{ github.run_id }}
