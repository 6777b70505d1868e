//! Runs Spin on the Promela models of this folder.

use std::path::Path;
use std::process::Command;
use std::time::Instant;

/// True if Spin can be run. Otherwise, says that its comparison is skipped.
pub fn is_installed() -> bool {
    let is_installed = Command::new("spin").arg("-V").output().is_ok();
    if !is_installed {
        println!("Skipping Spin, which is not installed.");
    }
    is_installed
}

/// Returns the seconds that Spin takes from a correct model to the verdict.
pub fn verify(file: &str, definitions: &[&str]) -> f64 {
    let scratch = Path::new(env!("CARGO_TARGET_TMPDIR"));
    let run = |command: &mut Command| {
        let output = command.current_dir(scratch).output().expect("the command starts");
        assert!(output.status.success(), "{command:?}: {output:?}");
        String::from_utf8_lossy(&output.stdout).into_owned()
    };
    let model = Path::new(env!("CARGO_MANIFEST_DIR")).join("benches/programs").join(file);

    let start = Instant::now();
    run(Command::new("spin").args(definitions).arg("-a").arg(model));
    run(Command::new("cc").args("-O2 -w -DSAFETY -o pan pan.c".split(' ')));
    let report = run(&mut Command::new(scratch.join("pan")));
    assert!(report.contains("errors: 0"), "{report}");
    start.elapsed().as_secs_f64()
}
