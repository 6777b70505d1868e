#!/usr/bin/env bash
# Called by tools/build/staged.sh: writes a link preview for every algorithm, scenario and lesson, and the post's image.
# BIVALENT_HOST is the URL of the published page. Most chat programs need it to find the pictures.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
. tools/setup/setup.sh
need_command
# A draft is built by an unoptimized command, which is slow to draw all cards.
"$BIVALENT" previews www/lessons --out "$TRUNK_STAGING_DIR/previews" --host "${BIVALENT_HOST:-}" --post "$TRUNK_STAGING_DIR/post" \
    ${BIVALENT_DRAFT:+--only commit,paxos,paxos-duel,lesson-clocks} >/dev/null
