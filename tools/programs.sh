#!/usr/bin/env bash
# Called by tools/staged.sh: builds the programs that keep the first download small, such as the small
# engines. They are the examples in src/web/Cargo.toml.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. tools/setup.sh

compile_page page --examples
for name in $(awk -F '"' '$0 == "[[example]]" { getline; print $2 }' src/web/Cargo.toml); do
    wasm-bindgen --target=web --no-typescript --out-name="$name" \
        --out-dir="$TRUNK_STAGING_DIR" "target/wasm32-unknown-unknown/page/examples/$name.wasm"
    module=$TRUNK_STAGING_DIR/${name}_bg.wasm
    # Similar functions have similar names, and compress 1% better next to each other.
    passes=(--reorder-functions-by-name)
    # The slow passes save another 1%, which only the Paxos embed needs.
    case $name in frame_light | engine_paxos) passes=(-Oz --skip-pass=inlining-optimizing "${passes[@]}") ;; esac
    wasm-opt "${passes[@]}" "$module" -o "$module"
done
