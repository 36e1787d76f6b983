//! The provider's entry point. Run `init` to register its API, then `serve` to start it.

fn main() -> std::process::ExitCode {
    counterpart_provider::run(quickstart::manifest(), quickstart::start)
}
