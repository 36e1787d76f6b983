//! The program, with the commands `init` and `serve`.

fn main() -> std::process::ExitCode {
    counterpart_provider::run(quickstart::manifest(), quickstart::start)
}
