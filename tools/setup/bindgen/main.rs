//! A minimal `wasm-bindgen` command, for machines that cannot download the official binary.
//!
//! It calls the same library as the official command and has far fewer dependencies. It
//! accepts only the options that Trunk and the scripts in `tools/` pass.

use std::env;
use std::error::Error;
use std::fs::{self, File};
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

    // Trunk calls this for every program after every edit. The output carries the modification
    // time of its input, so that unchanged programs can be skipped.
    let output = out_dir.join(format!("{out_name}_bg.wasm"));
    let modified = fs::metadata(&input)?.modified()?;
    if fs::metadata(&output).and_then(|file| file.modified()).ok() != Some(modified) {
        bindgen.input_path(&input).out_name(&out_name).generate(&out_dir)?;
        File::options().write(true).open(&output)?.set_modified(modified)?;
    }
    Ok(())
}
