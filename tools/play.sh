#!/usr/bin/env bash
# Serves a development build of the page, and rebuilds and reloads it after each change.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. tools/setup.sh
compile_app

folder=target/play/dist
mkdir -p "$folder"
# An earlier build must not be served: the page would reload under its visitor when this one arrives.
rm -f "$folder/index.html"
trap 'kill 0' EXIT
BIVALENT_PLAY=1 quiet_trunk watch --dist "$folder" &
until [ -f "$folder/index.html" ]; do sleep 0.5; done
node tools/play.mjs "$folder" "${PORT:-8080}"
