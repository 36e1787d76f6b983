//! The handwritten server, with sonic-rs as the parser of its requests.
//!
//! `cargo xtask bench` builds this file as a project of its own, so that the workspace does not depend on sonic-rs. That
//! project imports the crate under the name `serde_json`.
#![allow(dead_code, unused_imports, reason = "the modules also serve the other programs")]

#[path = "../src/by_hand/mod.rs"]
mod by_hand;
#[path = "../src/callgrind.rs"]
mod callgrind;
#[path = "../src/listening.rs"]
mod listening;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

type Outcome<T = ()> = Result<T, Box<dyn std::error::Error>>;

fn main() -> Outcome {
    listening::Server::start(by_hand::router())?.report_checkpoints()
}
