#!/usr/bin/env bash
# Runs a set of checks, and stops at the first failure. docs/testing.md says which set catches what.
#
#   tools/test/test.sh main     the crates' tests, and the app's main paths in the build of `make play`
#   tools/test/test.sh lints    formatting, lints, API docs and packaging
#   tools/test/test.sh more     the lints, the longer tables of regressions, a draft of the release build, and most browser tests
#   tools/test/test.sh all      everything, with all seeds, screens, engines and browsers
#   tools/test/test.sh site     the site that `make dist` has built, before it is published
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
. tools/setup/setup.sh

# Prints the seconds for which all cores of a Linux machine have been busy since it started.
busy_seconds() {
    [ ! -r /proc/stat ] || awk '$1 == "cpu" { printf "%d", ($2 + $3 + $4) / 100 }' /proc/stat
}

began=$SECONDS
busy_before=$(busy_seconds)
current=
# A line for each part that has ended. Background jobs add to it too, so it is a file.
mkdir -p target
report=target/times.txt
: >"$report"
# The log of the latest background job.
job_log=

finish() {
    [ $? -eq 0 ] || printf '\nFAILED: %s, after %s s\n' "$current" "$((SECONDS - began))" >&2
    stop_jobs
}
trap finish EXIT

# A time limit ends the run with this signal. The log then shows whether the background job was slow or stuck.
stopped() {
    [ -z "$job_log" ] || tail -n 15 "$job_log"
    say "Stopped at $(date +%T)."
    exit 143
}
trap stopped TERM

# measure NAME COMMAND...: runs a command, and reports its wall time and its processor time. The subshell keeps
# other jobs out of the count.
measure() (
    trap stop_jobs EXIT
    name=$1
    shift
    start=$SECONDS
    "$@"

    # The second line of `times` has the user and system time of the child processes, as in "1m2.5s 0m0.3s".
    usage=$(mktemp)
    times >"$usage"
    processor=$(awk -F '[ms ]+' 'NR == 2 { printf "%d", ($1 + $3) * 60 + $2 + $4 }' "$usage")
    rm "$usage"

    printf '%6d s %8d s  %s\n' "$((SECONDS - start))" "$processor" "$name" >>"$report"
    say "-- $name took $((SECONDS - start)) s, and $processor s of processor time, until $(date +%T)."
)

# step NAME COMMAND...: announces a stage and runs it in this shell, where it can start a job or wait for one.
step() {
    current=$1
    shift
    stage "$current"
    "$@"
}

# check NAME COMMAND...: announces a stage, runs it and reports its times.
check() { step "$1" measure "$@"; }

# in_background FUNCTION ARGUMENTS...: starts a function in its own process group, with its output in a log.
in_background() {
    job_log=target/$1.log
    set -m
    "$@" >"$job_log" 2>&1 </dev/null &
    set +m
}

# await PID FUNCTION: waits for a function that runs in the background, and prints its log.
await() {
    local status=0
    ! kill -0 "$1" 2>/dev/null || say "Still running; see target/$2.log."
    wait "$1" || status=$?
    cat "target/$2.log"
    return "$status"
}

# prepare SET: installs what every build needs, and starts to install the browsers of a set of checks.
prepare() {
    need_basics
    # `main` runs its native tests even without a browser.
    [ "$1" = main ] || check_browsers "$1"
    need_toolchain
    need_npm
    in_background need_browsers "$@"
    installing=$!
    # Interrupting apt-get damages the system's packages.
    spared_job=$installing
}

await_browsers() {
    step "Installing browsers" await "$installing" need_browsers
}

# Builds

# Bundles what `make play` serves when it prints its address.
bundle_app() { BIVALENT_PLAY=1 quiet_trunk build --dist target/play-test/dist; }

# Only the slow unit tests, which `all` runs, gain from optimization.
cargo_command=(env RUSTC_WORKSPACE_WRAPPER="$PWD/tools/test/rustc.sh" cargo)
[ "${1:-}" != all ] || cargo_command=(cargo)

# cargo_test ARGUMENTS...: runs `cargo test` with optimized libraries. They take longer to compile, but the tests and the
# command then run six times as fast.
cargo_test() { nice "${cargo_command[@]}" test --locked --profile optimized --features cluster "$@"; }

# Compiles the tests and the command. Selecting fewer targets, as in `cargo build` or `--test all`, would make Cargo
# compile every crate again.
compile_tests() { cargo_test --no-run; }

# Compiles what `main`, `more` and `all` start from.
compile_app_and_tests() {
    check "Compiling the app" compile_app
    check "Compiling the tests" compile_tests
    # `need_command` would build it again, without the cluster search.
    BIVALENT=$(cargo_output optimized)/bivalent
    export BIVALENT
}

# Builds the release page without the parts that only `all` tests; see tools/build/staged.sh.
draft_build() {
    need_mdbook
    measure "Compiling the draft" compile_page page --example frame --example json --example engine_paxos
    BIVALENT_DRAFT=1 measure "Writing the draft's content" quiet_trunk build --release --dist target/draft/dist
}

# Native tests

native_tests() { cargo_test --no-fail-fast --quiet; }

# Runs the tests marked `#[ignore = "more"]`, and checks all recorded sentences.
longer_native_tests() {
    # The harness cannot select by that reason, so the names come from the source.
    local names
    names=$(grep -rh -A 2 --include='*.rs' '^ *#\[ignore = "more"\]' src tests | sed -n 's/^ *fn \([a-z0-9_]*\)(.*/\1/p')
    # Each name is one argument.
    cargo_test --no-fail-fast --tests -- --ignored $names
    BIVALENT_SAMPLE=all cargo_test --tests protocols::sentences
}

# Runs the slow tests too. Those that read an external data set run only if it is present.
run_all_tests() {
    local data=../shared/data skipped=()
    if [ ! -d "$data/histories" ] || [ ! -d "$data/shiviz" ] || [ ! -d "$data/traces" ]; then
        say "Skipping the tests that need $data."
        skipped=(--skip external_)
    fi
    BIVALENT_SAMPLE=all cargo_test --no-fail-fast -- --include-ignored ${skipped[@]+"${skipped[@]}"}
}

# Lints

formatting() {
    cargo fmt --all --check
    cargo fmt --check --manifest-path tools/setup/bindgen/Cargo.toml
}

# Types are checked in the files that begin with @ts-check.
scripts() {
    need_npm
    oxlint --deny-warnings embed src tests tools www
    tsc --project .
}

# linting_cargo COMMAND ARGUMENTS...: runs Cargo with Clippy as its compiler. Unlike `cargo clippy`, this lets
# `cargo doc` reuse the checked crates.
linting_cargo() {
    CARGO_INCREMENTAL=0 RUSTC_WORKSPACE_WRAPPER=$PWD/tools/test/clippy.sh RUSTDOCFLAGS="-D warnings" \
        nice cargo "$@" --locked --workspace --features cluster --target-dir target/lints
}

lints() {
    check "Clippy" linting_cargo check --all-targets
    check "Documentation" linting_cargo doc --no-deps
    check "Packages" cargo package --workspace --no-verify --allow-dirty --offline --quiet
}

quick_lints() {
    check "Formatting" formatting
    check "Scripts" scripts
}

# Browser tests

node_test() {
    find_browsers main
    node --test --test-reporter=spec --test-reporter-destination=stdout \
        --test-reporter=./tests/browser/support/slowest.mjs --test-reporter-destination=stdout "$@"
}

shards() {
    local claims=$PWD/target/shard-claims
    rm -rf "$claims"
    mkdir "$claims"

    # There is one shard more than a small machine has cores, because tests also wait for playback.
    # A failed test can leave its server or browser open, which would keep Node running without a report.
    BIVALENT_CLAIMS=$claims node_test --test-force-exit --test-concurrency=3 tests/browser/shards/*.test.mjs
}

# play_tests FILE...: tests the build of `make play`, which has debug assertions.
play_tests() {
    # Unoptimized WebAssembly is many times slower.
    BIVALENT_PATIENCE_MS=${BIVALENT_PATIENCE_MS:-120000} BIVALENT_DIST=$PWD/target/play-test/dist node_test "$@"
}

main_paths() { play_tests tests/browser/play/{main_paths,start}.test.mjs; }
all_openings() { play_tests tests/browser/play/openings.test.mjs; }

smoke_test() {
    measure "Bundling the app" bundle_app
    measure "Testing the app's main paths" main_paths
}

most_browser_tests() {
    draft_build
    BIVALENT_DRAFT=1 BIVALENT_DIST=$PWD/target/draft/dist measure "Testing the draft in a browser" shards
}

all_browser_tests() {
    measure "Building the release page" bash tools/build/dist.sh
    measure "Testing the release page in browsers" shards
}

# Each set runs one job in the background, so that no core is idle while a program links or a test waits.
case ${1:-} in
main)
    plan_stages 6
    step "Checking Rust and Node, and downloading the packages" prepare main
    compile_app_and_tests
    if ! (check_browsers main) 2>/dev/null; then
        check "Testing every crate" native_tests
        check "Looking for a browser" check_browsers main
    fi
    await_browsers
    in_background smoke_test
    testing=$!
    check "Testing every crate" native_tests
    step "Testing the app's main paths in a browser" await "$testing" smoke_test
    has_chinese_font || say "Found no Chinese font. None of these tests needs one, but \`make test-more\` needs Noto Sans CJK SC."
    ;;
lints)
    plan_stages 6
    check "Checking Rust and Node, and downloading the crates" need_toolchain
    quick_lints
    lints
    ;;
more)
    plan_stages 13
    step "Checking Rust and Node, and downloading the packages" prepare more
    quick_lints
    compile_app_and_tests
    await_browsers
    in_background most_browser_tests
    testing=$!
    check "Bundling the app" bundle_app
    lints
    check "Testing the longer tables of regressions" longer_native_tests
    check "Opening every challenge and lesson" all_openings
    step "Building the release page, and testing it in a browser" await "$testing" most_browser_tests
    ;;
all)
    plan_stages 15
    step "Checking Rust and Node, and downloading the packages" prepare all
    quick_lints
    compile_app_and_tests
    await_browsers
    in_background all_browser_tests
    testing=$!
    check "Bundling the app" bundle_app
    check "Testing every crate" run_all_tests
    lints
    step "Building the release page, and testing it in browsers" await "$testing" all_browser_tests
    check "Testing the app's main paths in a browser" main_paths
    check "Opening every challenge and lesson" all_openings
    # These tests measure time, so they must not share the cores.
    check "Testing frame rates" node_test --test-concurrency=1 tests/browser/alone/*.test.mjs
    ;;
site)
    [ -f "${BIVALENT_DIST:-dist}/index.html" ] || die "there is no site to test: run \`make dist\` first"
    plan_stages 3
    check "Downloading the packages" need_npm
    check "Installing browsers" need_browsers main
    check "Opening every tile of the site and of bivalent.html" node_test tests/browser/site.test.mjs
    ;;
*) die "name a set of checks: main, lints, more, all or site" ;;
esac

printf '\nAll checks passed in %s s.\n%8s %10s\n' "$((SECONDS - began))" wall processor
sort -k 3,3rn "$report"
# No stage counts the processes that outlive their parent, as most of Chromium's do.
[ -z "$busy_before" ] || say "The whole machine used $(($(busy_seconds) - busy_before)) s of processor time."
