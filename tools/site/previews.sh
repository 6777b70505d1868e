#!/usr/bin/env bash
# Called by tools/build/staged.sh: writes a link preview for every algorithm, scenario and lesson, and the post's image.
# BIVALENT_HOST is the URL of the published page. Most chat programs need it to find the pictures.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
. tools/setup/setup.sh
need_command
# Drawing all cards would take too long for a draft.
"$BIVALENT" previews www/lessons --out "$TRUNK_STAGING_DIR/previews" --host "${BIVALENT_HOST:-}" --post "$TRUNK_STAGING_DIR/post" \
    ${BIVALENT_DRAFT:+--only commit,paxos,paxos-duel,lesson-clocks} >/dev/null
