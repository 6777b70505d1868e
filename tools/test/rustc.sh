#!/usr/bin/env bash
# The RUSTC_WORKSPACE_WRAPPER of `make test` and `make test-more`: compiles a crate's unit tests without optimization.
# They run for seconds, but optimizing their copy of the crate takes minutes. A profile cannot tell that copy from the library.
[[ " $* " != *" --test "* ]] || exec "$@" -C opt-level=0
exec "$@"
