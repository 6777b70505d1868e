#!/usr/bin/env bash
# Trunk's pre_build hook: installs what the build needs, so that `trunk serve` works on a fresh clone.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
trunk_path=$PATH
. tools/setup/setup.sh
need_toolchain
need_npm

# Trunk finds tools on its own PATH, which a hook cannot change.
trunk_finds() { (PATH=$trunk_path && command -v "$1" >/dev/null); }
hint='start Trunk with PATH="$PWD/.tools/bin:$PATH"'

trunk_finds wasm-bindgen || install_official_wasm_bindgen
version=$(wasm_bindgen_version)
if ! (PATH=$trunk_path && has_version wasm-bindgen "$version"); then
    need_wasm_bindgen
    die "wasm-bindgen $version is not the first on the PATH: use \`make play\`, or $hint"
fi
