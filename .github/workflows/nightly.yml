# Runs all tests, and the seeded ones also with new seeds. The fixed seeds find what a change has broken, and new
# ones what was always wrong. A failure ends with links that replay it.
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
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/machine
      - run: make test-all
  sweeps:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/machine
        with:
          page: false
      - name: Choose the seeds
        run: echo "BIVALENT_SEED_START=$((GITHUB_RUN_NUMBER * 1000000))" | tee -a "$GITHUB_ENV"
      - name: Paxos in storms
        run: cargo test --locked --test all paxos
        env:
          BIVALENT_SWEEP: 300000
      - name: PBFT in storms, with traitors
        if: ${{ !cancelled() }}
        run: cargo test --locked --test all pbft
        env:
          BIVALENT_SWEEP: 300000
      - name: Random users
        if: ${{ !cancelled() }}
        run: cargo test --locked --test all random_user
        env:
          BIVALENT_SWEEP: 10000
      - name: What is said of runs
        if: ${{ !cancelled() }}
        run: cargo run --locked --release -- refute --minutes 20 --from "$BIVALENT_SEED_START"
  loading:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/machine
      - run: make dist
      - name: Every file missing, damaged, old or late, with every kind of link
        run: bash -c '. tools/setup.sh && need_browsers all && node --test tests/browser/loading.test.mjs'
        env:
          BIVALENT_MATRIX: all
