#!/usr/bin/env bash
# A RUSTC_WRAPPER for tools/test.sh. Unit tests compile their crate a second time, and optimising that copy
# takes longer than running them. A Cargo profile cannot tell the two copies apart.
# Crates at opt-level 3 have slow tests, and keep it.
if [[ " $* " == *" --test "* && " $* " == *" opt-level=2 "* ]]; then
    exec "$@" -C opt-level=0
fi
exec "$@"
