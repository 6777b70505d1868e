#!/usr/bin/env bash
# Builds the PNG and GIF renderer, src/raster/, as a separate program. It is larger than the page, so it is
# downloaded only for an export.
#
# For tools/build/staged.sh it leaves the program to tools/build/bundle.mjs. With --play it bundles it into target/raster/.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
. tools/setup/setup.sh

# write_glue FOLDER
write_glue() {
    wasm-bindgen --target=web --no-typescript --out-name=raster \
        --out-dir="$1" "$(cargo_output page wasm32-unknown-unknown)/raster.wasm"
}

compile_raster
if [ "${1:-}" != --play ]; then
    write_glue "$TRUNK_STAGING_DIR"
    exit
fi

# The server must never find half of the files.
staging=target/raster-staging
write_glue "$staging"
esbuild www/raster.js --bundle --format=esm --log-level=warning --allow-overwrite \
    --alias:program="./$staging/raster.js" --define:PROGRAM='"raster_bg.wasm"' --outfile="$staging/raster.js"
rm -rf target/raster
mv "$staging" target/raster
