# Runs all tests, and the randomized ones also with new seeds. Fixed seeds find regressions, and new seeds find
# older bugs. A failure prints links that replay it.
name: nightly
on:
  schedule:
    - cron: "23 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  all:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/machine
      - run: make test-all
  sweeps:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/machine
        with:
          page: false
      - name: Choose the seeds
        run: echo "BIVALENT_SEED_START=$((GITHUB_RUN_NUMBER * 1000000))" | tee -a "$GITHUB_ENV"
      - name: Test Paxos with random faults
        run: cargo test --locked --profile optimized --test all paxos
        env:
          BIVALENT_SWEEP: 300000
      - name: Test PBFT with random faults and Byzantine replicas
        if: ${{ !cancelled() }}
        run: cargo test --locked --profile optimized --test all pbft
        env:
          BIVALENT_SWEEP: 300000
      - name: Test random user actions
        if: ${{ !cancelled() }}
        run: cargo test --locked --profile optimized --test all random_user
        env:
          BIVALENT_SWEEP: 10000
      - name: Fuzz the verdicts
        if: ${{ !cancelled() }}
        run: cargo run --locked --release -- refute --minutes 20 --from "$BIVALENT_SEED_START"
  loading:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/machine
      - run: make dist
      - name: Test loading with missing, damaged, stale and slow files
        run: bash -c '. tools/setup/setup.sh && need_browsers all && node --test tests/browser/loading.test.mjs'
        env:
          BIVALENT_MATRIX: all
