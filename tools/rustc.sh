#!/usr/bin/env bash
# The RUSTC_WORKSPACE_WRAPPER of tools/test.sh. It runs Clippy, with warnings as errors, wherever Cargo checks a crate
# or compiles a test. Tests then need no separate analysis, and `cargo doc` reuses the metadata of `cargo check`.
case " $* " in
*" --test "*)
    # Unit tests compile their crate a second time, and optimising that copy takes longer than running them.
    # A Cargo profile cannot tell the two copies apart. Crates at opt-level 3 have slow tests, and keep it.
    [[ " $* " != *" opt-level=2 "* ]] || set -- "$@" -C opt-level=0
    ;;
*" --emit=dep-info,link "* | *" --emit=dep-info,metadata,link "*)
    # `cargo check` lints these libraries and programs. Clippy would turn off their MIR optimisations.
    exec "$@"
    ;;
esac
exec clippy-driver "$@" -D warnings
