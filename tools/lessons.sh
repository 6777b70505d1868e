#!/usr/bin/env bash
# Checks the lessons and compiles them to target/lessons/, with the exercises, the catalog and the search index.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. tools/setup.sh
[ -d target/lessons ] || say "Building the lessons. The first time, this compiles the native command."
# The old lessons stay until the new ones are complete: `make play` may copy them at any time.
rm -rf target/lessons.new
run_bivalent lessons www/lessons --glossary docs/glossary.md --out target/lessons.new >/dev/null
rm -rf target/lessons
mv target/lessons.new target/lessons
