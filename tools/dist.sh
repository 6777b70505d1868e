#!/usr/bin/env bash
# Builds dist/, a folder of static files that works at any path of any host.
# With --sizes, also prints a summary of the file sizes.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. tools/setup.sh
need_basics
export BIVALENT_HOST=${BIVALENT_HOST-$(node tools/addresses.mjs --site)}

if node tools/inputs.mjs check; then
    say "dist/ is up to date."
else
    need_wasm_target
    need_crates
    need_npm
    need_trunk
    need_mdbook
    need_wasm_bindgen
    start=$SECONDS
    sources=$(node tools/inputs.mjs sources)
    say "Building the page."
    compile_page page --examples
    quiet_trunk build --release
    node tools/inputs.mjs record "$sources"
    say "Built dist/ in $((SECONDS - start)) s."
fi

[ "${1:-}" != --sizes ] || node tools/sizes.mjs dist
