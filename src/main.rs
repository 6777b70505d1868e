//! The native command.

fn main() -> std::process::ExitCode {
    bivalent_cli::main()
}
