//! Strips the names of functions from a development build for the browser. They are three quarters
//! of its size, and wasm-bindgen would process them after every edit.
//!
//! A release build keeps them, because tools/build/wasm.mjs orders the functions by name.

use std::env;

fn main() {
    println!("cargo::rerun-if-env-changed=BIVALENT_BACKTRACES");

    let is_for_browser = env::var("CARGO_CFG_TARGET_ARCH").is_ok_and(|arch| arch == "wasm32");
    let is_development = env::var_os("CARGO_CFG_DEBUG_ASSERTIONS").is_some();
    let wants_backtraces = env::var_os("BIVALENT_BACKTRACES").is_some();
    if is_for_browser && is_development && !wants_backtraces {
        println!("cargo::rustc-link-arg=--strip-all");
        // This section tells wasm-bindgen which features the program may use.
        println!("cargo::rustc-link-arg=--keep-section=target_features");
    }
}
