#!/usr/bin/env bash
# Trunk's post_build hook. It is one script because Trunk runs hooks in parallel, and these steps depend
# on each other.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
. tools/setup/setup.sh

# The page of a development build also serves as the embed's program; see src/page/lib.rs.
if [ "$TRUNK_PROFILE" != release ]; then
    cp "$TRUNK_STAGING_DIR"/page-*.js "$TRUNK_STAGING_DIR/frame.js"
    cp "$TRUNK_STAGING_DIR"/page-*_bg.wasm "$TRUNK_STAGING_DIR/frame_bg.wasm"
fi

# `make play` does not wait for the command: tools/play/play.mjs builds the parts that need it.
if [ -n "${BIVALENT_PLAY:-}" ]; then
    node tools/site/catalog.mjs "$TRUNK_STAGING_DIR"
    exec node tools/build/bundle.mjs
fi

# write_lessons [--check]
write_lessons() {
    say "Writing the lessons${1:+, and checking their claims}."
    bash tools/site/lessons.sh "$@"
    cp -r target/lessons "$TRUNK_STAGING_DIR/lessons"
}

write_post() {
    say "Writing the sample post."
    node tools/site/post.mjs
    cp -r target/post "$TRUNK_STAGING_DIR/"
    rm -f "$TRUNK_STAGING_DIR/post/figures"/.bivalent.*
}

# write_cases OPTIONS...
write_cases() {
    say "Writing the cases, and judging their fixes."
    node tools/site/cases.mjs "$@"
    cp -r target/cases "$TRUNK_STAGING_DIR/"
}

write_release_parts() {
    say "Writing the link previews, the manual and the list of licences."
    bash tools/site/previews.sh
    bash tools/site/manual.sh
    node tools/release/licenses.mjs "$TRUNK_STAGING_DIR/licenses.txt"
}

# Only a development build keeps the figures of the post and the cases if the code that draws them has changed.
[ "$TRUNK_PROFILE" != release ] || rm -rf target/post target/cases target/case-articles

# Checking the lessons and judging all cases would take minutes without optimization, so only the last branch does.
if [ "$TRUNK_PROFILE" != release ]; then
    need_command
    write_lessons
    write_post
    write_cases --home
    [ -z "${BIVALENT_ENGINES:-}" ] || bash tools/build/programs.sh dev $(printf 'engine_%s ' $BIVALENT_ENGINES)
elif [ -n "${BIVALENT_DRAFT:-}" ]; then
    need_command
    write_lessons
    write_post
    write_cases --home --previews
    write_release_parts
    bash tools/build/programs.sh page frame json engine_paxos
else
    need_command optimized
    write_lessons --check
    write_post
    write_cases --previews
    write_release_parts
    bash tools/build/programs.sh page
    bash tools/build/raster.sh
fi

# A development build has the manual only if `make play` or `make manual` has built it.
[ ! -d target/manual ] || cp -r target/manual "$TRUNK_STAGING_DIR/manual"
say "Bundling the scripts and styles."
node tools/build/bundle.mjs

# It comes last, so that the offline copy does not contain it.
if [ "$TRUNK_PROFILE" = release ]; then
    say "Packing the app into bivalent.html."
    node tools/build/single-file.mjs "$TRUNK_STAGING_DIR"
fi
