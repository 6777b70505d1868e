#!/usr/bin/env bash
# Called by tools/build/staged.sh: builds the programs that keep the first download small, such as the small
# engines. They are the examples in src/web/Cargo.toml.
#
#   tools/build/programs.sh PROFILE [NAME...]    default: all of them
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
. tools/setup/setup.sh

profile=$1
shift
names=${*:-$(awk -F '"' '$0 == "[[example]]" { getline; print $2 }' src/web/Cargo.toml)}
compile_page "$profile" $(printf -- '--example %s ' $names)
built=$(cargo_output "$profile" wasm32-unknown-unknown)/examples
for name in $names; do
    wasm-bindgen --target=web --no-typescript --out-name="$name" \
        --out-dir="$TRUNK_STAGING_DIR" "$built/$name.wasm"
done
