//! The provider and the application that it runs. Each test of this file runs twice: in this
//! process, and with a subprocess.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::cell::RefCell;
use std::io::{Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::PathBuf;
use std::process::Command;

use counterpart_plugin_local::Local;
use counterpart_plugin_sdk::operations::{ApplyError, PlanError, RestoreError};
use counterpart_plugin_sdk::testing::{Sample, TestPlugin};
use counterpart_plugin_sdk::types::exec_input::Input;
use counterpart_plugin_sdk::types::{self, Health, StackRequest, exec_event, logs_event};
use counterpart_plugin_sdk::{CallError, Outcome};
use counterpart_test_support::wait::eventually;
use rustix::process::{Pid, Signal, kill_process};
use serde_json::{Value, json};
use tempfile::TempDir;

const PROGRAM: &str = env!("CARGO_BIN_EXE_counterpart-plugin-local");
const PASSWORD: &str = "correct-horse-battery";

macro_rules! in_both_modes {
    ($($test:ident)*) => { $(mod $test {
        #[tokio::test]
        async fn in_process() {
            Box::pin(super::$test(&super::Machine::in_process().await)).await;
        }

        #[tokio::test]
        async fn as_subprocess() {
            Box::pin(super::$test(&super::Machine::with_subprocess().await)).await;
        }
    })* };
}

in_both_modes! {
    life_cycle
    notes_survive_destroy_in_a_backup
    a_damaged_backup_changes_nothing
    only_issued_tokens_are_accepted
    a_killed_application_is_noticed_and_started_again
    a_port_in_use_is_a_failure
    followed_logs_show_new_requests_without_secrets
    a_cancelled_command_is_killed
    names_do_not_leave_the_root
}

/// A request with the envelope and the plan of a stack.
macro_rules! request {
    ($name:ident, $stack:expr $(, $field:ident: $value:expr)*) => {
        types::$name {
            envelope: $stack.envelope.clone(),
            plan: $stack.plan.clone(),
            $($field: $value,)*
            ..Default::default()
        }
    };
}

// After the macro, which they use.
mod commands;
mod owners;

async fn life_cycle(machine: &Machine) {
    machine
        .plugin
        .check_life_cycle(Sample { settings: "{}", command: &["true"], audience: "application" })
        .await;
    assert!(!machine.file("").exists());
}

async fn notes_survive_destroy_in_a_backup(machine: &Machine) {
    let stack = machine.apply("First").await;
    assert_eq!(machine.add_note(PASSWORD, "kept"), "201");
    let backups = machine.back_up(&stack).await;
    assert_eq!(machine.add_note(PASSWORD, "lost"), "201");
    machine.plugin.destroy(stack).await.unwrap().done().await.unwrap();
    let stack = machine.apply("Second").await;
    assert_eq!(machine.page("/"), "Second\n\n");
    machine.restore(&stack, backups.into_iter().map(|backup| backup.id).collect()).await.unwrap();
    assert_eq!(machine.page("/"), "First\n\nkept\n");
    machine.apply("Third").await;
    assert_eq!(machine.page("/"), "Third\n\nkept\n");
}

async fn a_damaged_backup_changes_nothing(machine: &Machine) {
    let stack = machine.apply("Notes").await;
    let backup = machine.back_up(&stack).await.pop().unwrap();
    machine.add_note(PASSWORD, "kept");
    std::fs::write(backup.location, "forged\n").unwrap();
    for (id, code) in [(backup.id.as_str(), "INTEGRITY"), ("../site/settings", "NOT_FOUND")] {
        let error = machine.restore(&stack, vec![id.to_owned()]).await.unwrap_err();
        assert_eq!(error.to_string(), format!("`Restore` failed with {code}"));
    }
    assert_eq!(machine.page("/"), "Notes\n\nkept\n");
}

async fn only_issued_tokens_are_accepted(machine: &Machine) {
    let stack = machine.apply("Notes").await;
    let issue = || machine.plugin.refresh_credentials(request!(RefreshCredentialsRequest, stack));
    for response in <[_; 3]>::from(tokio::join!(issue(), issue(), issue())) {
        let token = response.unwrap().credentials.remove(0).secret.unwrap().value;
        assert_eq!(machine.add_note(str::from_utf8(&token).unwrap(), "note"), "201");
    }
    assert_eq!(machine.add_note("guessed", "note"), "401");
}

async fn a_killed_application_is_noticed_and_started_again(machine: &Machine) {
    let stack = machine.apply("Notes").await;
    let health = async || machine.health(&stack).await;
    machine.kill_application();
    eventually("the stack is unavailable", async || health().await == Health::Unavailable).await;
    machine.apply("Notes").await;
    assert_eq!(health().await, Health::Healthy);
    std::fs::remove_file(machine.file("site/notes.txt")).unwrap();
    assert_eq!(health().await, Health::Unhealthy);
}

async fn a_port_in_use_is_a_failure(machine: &Machine) {
    let other = TcpListener::bind("127.0.0.1:0").unwrap();
    let stack = machine
        .plugin
        .plan_stack(&format!(r#"{{"port":{}}}"#, other.local_addr().unwrap().port()))
        .await;
    let error = machine.plugin.apply(stack.clone()).await.unwrap().done().await.unwrap_err();
    assert!(matches!(error, CallError::Problem(ApplyError::Upstream(_))), "{error:?}");
    assert_eq!(error.outcome(), Outcome::PartlyChanged);
    let outputs = machine.plugin.outputs(request!(OutputsRequest, stack)).await.unwrap().outputs;
    assert!(
        outputs.contains_key("database") && !outputs.contains_key("url"),
        "there is no port: {outputs:?}"
    );
}

async fn followed_logs_show_new_requests_without_secrets(machine: &Machine) {
    let stack = machine.apply("Notes").await;
    machine.page("/skipped");
    machine.page("/");
    let mut events =
        machine.plugin.logs(request!(LogsRequest, stack, follow: true, limit: 1)).await.unwrap();
    let mut next = async || loop {
        if let logs_event::Event::Entry(entry) = events.event().await.unwrap().unwrap().event {
            break entry.message;
        }
    };
    assert_eq!(next().await, "GET / 200");
    machine.page(&format!("/{PASSWORD}"));
    assert_eq!(next().await, "GET /[redacted] 404");
}

async fn a_cancelled_command_is_killed(machine: &Machine) {
    let stack = machine.apply("Notes").await;
    let command = ["sh", "-c", "echo $$; exec sleep 600 >&- 2>&-"].map(str::to_owned);
    let input = Some(Input::Start(request!(ExecStart, stack, command: command.into())));
    let mut events =
        machine.plugin.exec(tokio_stream::once(types::ExecInput { input })).await.unwrap();
    let process = loop {
        if let exec_event::Event::Stdout(bytes) = events.event().await.unwrap().unwrap().event {
            break String::from_utf8(bytes).unwrap();
        }
    };
    let runs = || is_running(&process);
    assert!(runs());
    drop(events);
    eventually("the process ends", async || !runs()).await;
}

async fn names_do_not_leave_the_root(machine: &Machine) {
    for marker in ["", ".", "..", "a/../.."] {
        let request = types::TeardownRequest { marker: marker.to_owned(), ..Default::default() };
        let error = machine.plugin.teardown(request).await.unwrap().done().await.unwrap_err();
        assert_eq!(error.to_string(), "`Teardown` failed with INVALID");
    }
}

/// A process that has ended but was not waited for does not run.
fn is_running(id: &str) -> bool {
    let state = Command::new("ps").args(["-o", "stat=", "-p", id.trim()]).output().unwrap().stdout;
    state.trim_ascii().first().is_some_and(|state| *state != b'Z')
}

struct Machine {
    plugin: TestPlugin,
    folder: TempDir,
    state: RefCell<Option<types::ProviderState>>,
}

impl Machine {
    async fn in_process() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let provider = Local { root: folder.path().join("root"), program: PROGRAM.into() };
        Self { plugin: TestPlugin::in_process(provider).await, folder, state: RefCell::default() }
    }

    async fn with_subprocess() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let mut command = Command::new(PROGRAM);
        command
            .env("COUNTERPART_LOCAL_ROOT", folder.path().join("root"))
            .env("TMPDIR", folder.path());
        Self { plugin: TestPlugin::start_command(command).await, folder, state: RefCell::default() }
    }

    async fn apply(&self, title: &str) -> StackRequest {
        self.deploy(json!({"title": title, "password": PASSWORD})).await.unwrap()
    }

    /// Plans with the state of the last plan, as a host does.
    async fn plan(&self, settings: Value) -> Result<StackRequest, CallError<PlanError>> {
        let envelope =
            Some(types::Envelope { stack: "example.test".to_owned(), ..Default::default() });
        let target = types::TargetBlock {
            media_type: "application/json".into(),
            content: settings.to_string().into(),
        };
        let request = types::PlanRequest {
            envelope: envelope.clone(),
            target: Some(target),
            runtime: "process".to_owned(),
            prior_state: self.state.borrow().clone(),
            ..Default::default()
        };
        let plan = self.plugin.plan(request).await?.plan;
        self.state.replace(plan.clone().unwrap().state);
        Ok(StackRequest { envelope, plan, ..Default::default() })
    }

    async fn deploy(&self, settings: Value) -> Result<StackRequest, CallError<ApplyError>> {
        let stack = self.plan(settings).await.unwrap();
        self.plugin.apply(stack.clone()).await?.done().await.map(|_| stack)
    }

    async fn health(&self, stack: &StackRequest) -> Health {
        let request =
            types::StatusRequest { envelope: stack.envelope.clone(), plan: stack.plan.clone() };
        self.plugin.status(request).await.unwrap().overall()
    }

    async fn back_up(&self, stack: &StackRequest) -> Vec<types::BackupItem> {
        self.plugin
            .backup(request!(BackupRequest, stack))
            .await
            .unwrap()
            .done()
            .await
            .unwrap()
            .items
    }

    async fn restore(
        &self,
        stack: &StackRequest,
        ids: Vec<String>,
    ) -> Result<(), CallError<RestoreError>> {
        self.plugin
            .restore(request!(RestoreRequest, stack, backup_ids: ids))
            .await?
            .done()
            .await
            .map(drop)
    }

    fn file(&self, name: &str) -> PathBuf {
        self.folder.path().join("root/example.test").join(name)
    }

    fn process(&self) -> Value {
        serde_json::from_slice(&std::fs::read(self.file("site/process.json")).unwrap_or_default())
            .unwrap_or_default()
    }

    fn kill_application(&self) {
        // After its end, the id can belong to another process.
        let is_locked = std::fs::File::open(self.file("site/application.lock"))
            .is_ok_and(|lock| lock.try_lock_shared().is_err());
        if is_locked
            && let Some(id) =
                self.process()["id"].as_i64().and_then(|id| Pid::from_raw(id.try_into().ok()?))
        {
            let _ = kill_process(id, Signal::KILL);
        }
    }

    fn http(&self, request: &str) -> String {
        let mut connection =
            TcpStream::connect(format!("127.0.0.1:{}", self.process()["port"])).unwrap();
        connection.write_all(request.as_bytes()).unwrap();
        let mut response = String::new();
        connection.read_to_string(&mut response).unwrap();
        response
    }

    fn page(&self, path: &str) -> String {
        self.http(&format!("GET {path} HTTP/1.0\r\n\r\n"))
            .split_once("\r\n\r\n")
            .unwrap()
            .1
            .to_owned()
    }

    /// Returns the status code.
    fn add_note(&self, token: &str, note: &str) -> String {
        let headers = format!("Authorization: Bearer {token}\r\nContent-Length: {}", note.len());
        self.http(&format!("POST /notes HTTP/1.0\r\n{headers}\r\n\r\n{note}"))
            .split(' ')
            .nth(1)
            .unwrap()
            .to_owned()
    }
}

/// The application outlives its provider.
impl Drop for Machine {
    fn drop(&mut self) {
        self.kill_application();
    }
}
