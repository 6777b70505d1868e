#!/usr/bin/env bash
# Runs one file of browser tests against the page that tools/build/quick.sh has built. It builds nothing.
#
#   tools/test/browser.sh FILE [PATTERN]    tests/browser/FILE.test.mjs, or only its tests whose names match PATTERN
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
. tools/setup/setup.sh

file=${1:-}
[ -f "$file" ] || file=tests/browser/$file.test.mjs
[ -f "$file" ] || die "name a file of tests/browser/, for example \`make browser-test FILE=stage\`"
export BIVALENT_DIST=${BIVALENT_DIST:-$PWD/target/quick/dist}
export BIVALENT=${BIVALENT:-$(cargo_output dev)/bivalent}
[ -f "$BIVALENT_DIST/index.html" ] || die "$BIVALENT_DIST has no page: run tools/build/quick.sh first"
# Unoptimized WebAssembly is many times slower.
export BIVALENT_PATIENCE_MS=${BIVALENT_PATIENCE_MS:-120000}

# Most files use only Chromium. A pattern may select such tests in any file.
if [ -z "${2:-}" ] && grep -qwE 'firefox|WebKitWebDriver' "$file"; then
    need_browsers all
else
    need_browsers more
fi
node --test --test-reporter=spec ${2:+"--test-name-pattern=$2"} "$file"
