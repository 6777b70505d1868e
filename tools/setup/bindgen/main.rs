//! A minimal `wasm-bindgen` command, for machines that cannot download the official binary.
//!
//! It calls the same library as the official command and has far fewer dependencies. It
//! accepts only the options that Trunk and the scripts in `tools/` pass.

use std::env;
use std::error::Error;
use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::PathBuf;
use wasm_bindgen_cli_support::Bindgen;

fn main() -> Result<(), Box<dyn Error>> {
    let mut bindgen = Bindgen::new();
    // The official command's defaults.
    bindgen.typescript(true).omit_default_module_path(false);
    let (mut input, mut out_dir, mut out_name) = (None, None, None);
    for argument in env::args().skip(1) {
        match argument.split_once('=').unwrap_or((&argument, "")) {
            ("--version", "") => {
                println!("wasm-bindgen {}", env!("CARGO_PKG_VERSION"));
                return Ok(());
            }
            ("--target", "web") => _ = bindgen.web(true)?,
            ("--no-typescript", "") => _ = bindgen.typescript(false),
            ("--out-dir", path) => out_dir = Some(PathBuf::from(path)),
            ("--out-name", name) => out_name = Some(name.to_owned()),
            _ if argument.starts_with('-') => {
                return Err(format!("tools/setup/bindgen does not support {argument}").into());
            }
            _ => input = Some(PathBuf::from(&argument)),
        }
    }
    let (Some(input), Some(out_dir), Some(out_name)) = (input, out_dir, out_name) else {
        return Err("usage: wasm-bindgen --target=web --out-dir=DIR --out-name=NAME FILE".into());
    };

    // Trunk calls this for every program after every edit, and Cargo links the engine again after
    // an edit of the page. A note beside the input lets an unchanged program be skipped.
    let output = out_dir.join(format!("{out_name}_bg.wasm"));
    let mut hasher = DefaultHasher::new();
    (fs::read(&input)?, &output).hash(&mut hasher);
    let (note, hash) = (input.with_extension("bound"), hasher.finish().to_string());

    let is_current = output.exists() && fs::read_to_string(&note).is_ok_and(|it| it == hash);
    if !is_current {
        // An interrupted run must not leave a note for an output that it has half replaced.
        fs::write(&note, "")?;
        bindgen.input_path(&input).out_name(&out_name).generate(&out_dir)?;
        fs::write(&note, hash)?;
    }
    Ok(())
}
