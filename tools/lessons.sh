#!/usr/bin/env bash
# Checks the lessons and compiles them to target/lessons/, with the exercises, the catalog and the search index.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. tools/setup.sh

inputs() {
    echo "${BIVALENT_NO_CHECK:-}"
    find "${BIVALENT:-/dev/null}" www/lessons docs/glossary.md ! -type d -exec cksum {} + | sort | cksum
}

# After an edit of the page alone, neither the command nor its inputs have changed.
if [ -n "${BIVALENT:-}" ] && [ "$(cat target/lessons-inputs 2>/dev/null)" = "$(inputs)" ] && [ -d target/lessons ]; then exit; fi
[ -n "${BIVALENT:-}" ] || [ -d target/lessons ] || say "Building the lessons. The first time, this compiles the native command."
# The old lessons stay until the new ones are complete: `make play` may serve them at any time.
rm -rf target/lessons.new
run_bivalent lessons www/lessons --glossary docs/glossary.md --out target/lessons.new ${BIVALENT_NO_CHECK:+--no-check} >/dev/null
rm -rf target/lessons
mv target/lessons.new target/lessons
inputs >target/lessons-inputs
