//! The start of `counterpart mock` and of Prism, until the first response.

use std::process::Command;
use std::time::{Duration, Instant};

use super::server::Server;
use super::{Bench, available, print_heading};
use crate::components::require;
use crate::workspace::Outcome;

const DOCUMENTS: [&str; 4] =
    ["swagger-petstore.yaml", "svix-server.json", "box.json", "github-full.json"];

pub(super) fn run(bench: &Bench) -> Outcome {
    let needed = require("COUNTERPART_PRISM").and_then(|program| Ok((program, bench.corpus()?)));
    let Some((prism, corpus)) = available("mock", needed) else { return Ok(()) };
    print_heading("mock, seconds until the first response", "Prism");
    for name in DOCUMENTS {
        let document = corpus.join(name);
        let ours =
            || start(bench.counterpart().args(["mock", "--listen", "127.0.0.1:0"]).arg(&document));
        let peer = || {
            start(
                Command::new(&prism)
                    .args(["mock", "--host", "127.0.0.1", "--port", "0"])
                    .arg(&document),
            )
        };
        bench.compare(name, ours, peer)?;
    }
    Ok(())
}

fn start(command: &mut Command) -> Outcome<Duration> {
    let begin = Instant::now();
    let server = Server::start(command)?;
    // Any status counts as a response.
    server.send("GET /", "")?;
    Ok(begin.elapsed())
}
