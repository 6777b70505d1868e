#!/usr/bin/env bash
# Called by tools/staged.sh: builds the small engines, src/web/engines/. A first visit downloads one of
# them instead of the full engine.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. tools/setup.sh

compile_page page --examples
for source in src/web/engines/*.rs; do
    name=engine_$(basename "$source" .rs)
    wasm-bindgen --target=web --no-typescript --remove-name-section --out-name="$name" \
        --out-dir="$TRUNK_STAGING_DIR" "target/wasm32-unknown-unknown/page/examples/$name.wasm"
done
