#!/usr/bin/env bash
# The RUSTC_WORKSPACE_WRAPPER of the lints in tools/test/test.sh: Clippy, with warnings as errors.
exec clippy-driver "$@" -D warnings
