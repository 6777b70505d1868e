#!/usr/bin/env bash
# Called by tools/staged.sh: builds the PNG renderer, src/raster/, as a separate program. It is larger
# than the page, so it is downloaded only for an export. wasm-opt makes it neither faster nor smaller
# when compressed.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. tools/setup.sh

compile_raster
wasm-bindgen --target=web --no-typescript --remove-name-section --out-name=raster \
    --out-dir="$TRUNK_STAGING_DIR" target/wasm32-unknown-unknown/page/raster.wasm
