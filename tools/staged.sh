#!/usr/bin/env bash
# Trunk's post_build hook. It is one script because Trunk runs hooks in parallel, and these steps depend
# on each other.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

# `make play` does not wait for the command: tools/play.mjs builds the parts that need it.
if [ -n "${BIVALENT_PLAY:-}" ]; then
    node tools/catalog.mjs "$TRUNK_STAGING_DIR"
    exec node tools/bundle.mjs
fi

bash tools/lessons.sh
cp -r target/lessons "$TRUNK_STAGING_DIR/lessons"
# A development build keeps the figures of the post and the cases even if the code that draws them has changed.
[ "$TRUNK_PROFILE" != release ] || rm -rf target/post target/cases target/case-articles
node tools/post.mjs
cp -r target/post "$TRUNK_STAGING_DIR/"
rm -f "$TRUNK_STAGING_DIR/post/figures"/.bivalent.*
if [ "$TRUNK_PROFILE" = release ]; then
    # A draft has one small engine and the cases of the home page. It has no PNG renderer, and is not compressed.
    if [ -n "${BIVALENT_DRAFT:-}" ]; then
        bash tools/programs.sh page json engine_paxos &
    else
        (bash tools/programs.sh page && bash tools/raster.sh) &
    fi
    programs=$!
    node tools/cases.mjs --previews ${BIVALENT_DRAFT:+--home}
    bash tools/previews.sh
    bash tools/manual.sh
    node tools/licenses.mjs "$TRUNK_STAGING_DIR/licenses.txt"
    wait "$programs"
elif [ -n "${BIVALENT_ENGINES:-}" ]; then
    bash tools/programs.sh quick $(printf 'engine_%s ' $BIVALENT_ENGINES)
fi
# Without optimization, judging the fixes of all cases would take minutes.
[ "$TRUNK_PROFILE" = release ] || node tools/cases.mjs ${BIVALENT_NO_CHECK:+--home}
cp -r target/cases "$TRUNK_STAGING_DIR/"
# A development build has the manual only if `make play` or `make manual` has built it.
[ ! -d target/manual ] || cp -r target/manual "$TRUNK_STAGING_DIR/manual"
node tools/bundle.mjs
[ "$TRUNK_PROFILE" != release ] || [ -n "${BIVALENT_DRAFT:-}" ] || node tools/compressed.mjs "$TRUNK_STAGING_DIR"
