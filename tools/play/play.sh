#!/usr/bin/env bash
# Serves a development build of the page, and rebuilds and reloads it after each change.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
. tools/setup/setup.sh

plan_stages 3
stage "Checking Rust and Node, and downloading the crates"
need_toolchain

stage "Compiling the app, without optimization"
compile_app

stage "Bundling the app. Its address follows"
exec node tools/play/play.mjs target/play/dist "${PORT:-8080}"
