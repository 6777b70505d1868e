#!/usr/bin/env bash
# Builds dist/, a folder of static files that works at any path of any host.
# With --packages, also packs it into target/package/ and prints its size.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
. tools/setup/setup.sh

build_site() {
    local sources command
    sources=$(node tools/build/inputs.mjs sources)

    stage "Downloading the crates, and installing missing tools"
    need_toolchain
    need_app_tools
    need_mdbook

    stage "Compiling the app and its small engines. Linking them at the end takes most of the time"
    # It uses the cores that a link leaves idle.
    beside "command" need_command optimized
    command=$job
    compile_page page --examples

    stage "Compiling the PNG and GIF renderer"
    compile_raster

    stage "Compiling the rest of the command, which writes the lessons, the cases and the manual"
    wait "$command"
    need_command optimized

    stage "Building the site"
    quiet_trunk build --release
    # This file of Trunk would be published with the site.
    rm -f dist/.trunk-lock
    node tools/build/inputs.mjs record "$sources"
}

need_basics
export BIVALENT_HOST=${BIVALENT_HOST-$(node tools/release/addresses.mjs --site)}

packing_stages=0
[ "${1:-}" != --packages ] || packing_stages=1

if node tools/build/inputs.mjs check; then
    say "The sources have not changed since dist/ was built."
    plan_stages "$packing_stages"
else
    plan_stages $((5 + packing_stages))
    build_site
fi
[ "$packing_stages" = 1 ] || exit 0

stage "Packing the site"
node tools/release/package.mjs
node tools/build/sizes.mjs dist
printf '\nBuilt dist/ in %s s. To open it here, run: node tools/serve.mjs\n' "$SECONDS"
