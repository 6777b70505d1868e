#!/usr/bin/env bash
# Builds the page and the command without optimization, for tools/browser.sh. The page goes to target/quick/dist/.
# If BIVALENT names a command, that one is used and none is built. BIVALENT_ENGINES adds small engines,
# as in BIVALENT_ENGINES="paxos raft".
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. tools/setup.sh
compile_app
need_command
# Without optimization, checking the lessons and exercises would take minutes.
BIVALENT_NO_CHECK=1 quiet_trunk build --dist target/quick/dist
say "Built target/quick/dist/ in $SECONDS s."
