//! `counterpart conform` and Schemathesis, with their default checks, on the server in
//! `tests/toolkit/planted`.
//!
//! The server has no fault switched on, so both tools run to their end.

use std::process::Command;
use std::time::Duration;

use super::server::Server;
use super::{Bench, Run, available, print_heading};
use crate::components::require;
use crate::workspace::{Outcome, root};

const CREDENTIALS: [&str; 4] =
    ["--header", "Authorization: Bearer planted-token", "--header", "X-API-Key: planted-key"];

pub(super) fn run(bench: &Bench) -> Outcome {
    let needed = require("COUNTERPART_SCHEMATHESIS")
        .and_then(|program| Ok((program, require("COUNTERPART_FASTAPI")?)));
    let Some((schemathesis, python)) = available("conform", needed) else { return Ok(()) };
    let folder = root().join("tests/toolkit/planted");
    let document = folder.join("openapi.yaml");
    // Each run gets a new server, whose data is empty. `command` ends with the place for its URL.
    let time = |name: &str, command: &mut Command| -> Outcome<Duration> {
        let server = Server::start(Command::new(&python).arg("-B").arg(folder.join("server.py")))?;
        let run = Run::of(
            command.arg(&server.url).arg(&document).args(CREDENTIALS).current_dir(&bench.folder),
        )?;
        if run.has_findings {
            println!("{name} reports a fault of the correct server");
        }
        Ok(run.time)
    };
    print_heading("conform, seconds", "Schemathesis");
    let ours = || time("counterpart", bench.counterpart().args(["conform", "--all"]));
    let peer = || {
        time(
            "Schemathesis",
            Command::new(&schemathesis).args([
                "run",
                "--seed",
                "1",
                "--generation-database",
                "none",
                "--url",
            ]),
        )
    };
    bench.compare("an issue tracker in FastAPI", ours, peer)
}
