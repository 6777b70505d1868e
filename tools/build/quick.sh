#!/usr/bin/env bash
# Builds what `trunk build` does into target/quick/dist/, for tools/test/browser.sh.
# If BIVALENT names a command, that one is used and none is built. BIVALENT_ENGINES adds small engines,
# as in BIVALENT_ENGINES="paxos raft".
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
. tools/setup/setup.sh

plan_stages 4
stage "Checking Rust and Node, and downloading the crates"
need_toolchain

stage "Compiling the app, without optimization"
compile_app

stage "Compiling the command"
need_command

stage "Building the site"
quiet_trunk build --dist target/quick/dist
say "Built target/quick/dist/ in $SECONDS s."
