//! The `bivalent` command-line tool.

fn main() -> std::process::ExitCode {
    bivalent_cli::main()
}
