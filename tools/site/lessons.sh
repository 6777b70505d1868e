#!/usr/bin/env bash
# Compiles the lessons to target/lessons/, with the exercises, the catalog and the search index.
# With --check, also checks their claims against their runs.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
. tools/setup/setup.sh
need_command

no_check=--no-check
[ "${1:-}" != --check ] || no_check=

inputs() {
    echo "$no_check"
    find "$BIVALENT" www/lessons docs/glossary.md ! -type d -exec cksum {} + | sort | cksum
}

# After an edit of the page alone, neither the command nor its inputs have changed.
if [ "$(cat target/lessons-inputs 2>/dev/null)" = "$(inputs)" ] && [ -d target/lessons ]; then exit; fi

# The old lessons stay until the new ones are complete: `make play` may serve them at any time.
rm -rf target/lessons.new
"$BIVALENT" lessons www/lessons --glossary docs/glossary.md --out target/lessons.new $no_check >/dev/null
rm -rf target/lessons
mv target/lessons.new target/lessons
inputs >target/lessons-inputs
