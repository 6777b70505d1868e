#!/usr/bin/env bash
# Called by tools/staged.sh: builds the programs that keep the first download small, such as the small
# engines. They are the examples in src/web/Cargo.toml.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. tools/setup.sh

compile_page page --examples
for name in $(awk -F '"' '$0 == "[[example]]" { getline; print $2 }' src/web/Cargo.toml); do
    wasm-bindgen --target=web --no-typescript --remove-name-section --out-name="$name" \
        --out-dir="$TRUNK_STAGING_DIR" "target/wasm32-unknown-unknown/page/examples/$name.wasm"
done
