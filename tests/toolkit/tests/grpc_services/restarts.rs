//! A client with the default retry policy calls a grpc-go server that keeps restarting.

use std::collections::BTreeMap;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Duration;

use counterpart_test_support::components::soak_component;
use counterpart_test_support::ports::reserve_address;
use counterpart_test_support::programs::Program;
use counterpart_test_support::root;
use counterpart_test_support::wait::eventually_blocking;
use tokio::sync::watch;

use crate::generated::catalog::grpc::{self, upstream::Retries};
use crate::generated::catalog::journal::Client;
use crate::generated::catalog::types::catalog::Entry;

const RESTARTS: usize = 10;
/// Together, they retry more often during one outage than the default budget's size.
const CALLERS_PER_METHOD: usize = 50;
/// A third of the default policy's total backoff.
const OUTAGE: Duration = Duration::from_secs(1);

fn start(directory: &Path, address: &str) -> Program {
    let mut command = Command::new(directory.join("server"));
    command.arg(address).arg(directory.join("journal"));
    let mut server = Program::start(command.stdin(Stdio::piped()).stdout(Stdio::piped()));
    assert_eq!(server.read_address().unwrap(), address);
    server
}

/// Calls `Put` or `Append` until told to stop. Returns each call's ID and whether it succeeded.
async fn keep_calling(
    client: Client,
    caller: String,
    stop: watch::Receiver<bool>,
) -> Vec<(String, bool)> {
    let mut outcomes = Vec::new();
    while !*stop.borrow() {
        let id = format!("{caller}{}", outcomes.len());
        let entry = Entry { text: id.clone() };
        let result = if id.starts_with("put") {
            client.put(entry).await
        } else {
            client.append(entry).await
        };
        outcomes.push((id, result.is_ok()));
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    outcomes
}

/// Waits until every caller has completed a call, so that no call spans two outages.
fn await_recovery(journal: &Path, callers: &[String]) {
    let start = std::fs::read(journal).unwrap().len();
    eventually_blocking("every caller gets through", || {
        let text = std::fs::read_to_string(journal).unwrap();
        callers.iter().all(|caller| text[start..].matches(caller.as_str()).count() > 2)
    });
}

#[test]
fn no_idempotent_call_is_lost_and_no_other_call_runs_twice() {
    let Some(go) = soak_component("COUNTERPART_GO") else { return };
    let directory = Path::new(env!("CARGO_TARGET_TMPDIR")).join("grpc-restarts");
    let journal = directory.join("journal");
    std::fs::create_dir_all(&directory).unwrap();
    std::fs::write(&journal, "").unwrap();
    let mut build = Command::new(go);
    build.current_dir(root().join("tests/toolkit/grpc/restarts"));
    build.args(["build", "-buildvcs=false", "-o"]).arg(directory.join("server"));
    assert!(build.status().unwrap().success());

    let address = reserve_address().to_string();
    let mut server = start(&directory, &address);
    let runtime = tokio::runtime::Runtime::new().unwrap();
    let channel = runtime.block_on(grpc::connect(format!("http://{address}"))).unwrap();
    let client = Client::new(channel).with_retries(Retries::default());
    let stop = watch::Sender::new(false);
    let callers: Vec<_> = (0..CALLERS_PER_METHOD)
        .flat_map(|number| [format!("put-{number}-"), format!("append-{number}-")])
        .collect();
    let tasks: Vec<_> = callers
        .iter()
        .map(|caller| runtime.spawn(keep_calling(client.clone(), caller.clone(), stop.subscribe())))
        .collect();

    for restart in 0..RESTARTS {
        await_recovery(&journal, &callers);
        if restart % 2 == 0 {
            server.end();
        } else {
            // Waiting closes stdin, which starts a graceful shutdown.
            assert!(server.wait().unwrap().success());
        }
        std::thread::sleep(OUTAGE);
        server = start(&directory, &address);
    }
    stop.send_replace(true);
    let outcomes: Vec<_> =
        tasks.into_iter().flat_map(|task| runtime.block_on(task).unwrap()).collect();

    let text = std::fs::read_to_string(journal).unwrap();
    let mut runs = BTreeMap::<&str, usize>::new();
    for id in text.lines() {
        *runs.entry(id).or_default() += 1;
    }
    for (id, has_succeeded) in &outcomes {
        if id.starts_with("put") {
            assert!(has_succeeded, "{id} was lost");
        } else {
            assert!(matches!(runs.get(id.as_str()), None | Some(1)), "{id} ran twice");
        }
    }
    assert!(runs.values().any(|count| *count > 1), "no kill interrupted a running call");
}
