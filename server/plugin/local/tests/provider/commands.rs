//! Stacks that run a command of the user.

use std::fs;
use std::os::unix::fs::{PermissionsExt, symlink};
use std::time::{Duration, SystemTime};

use counterpart_plugin_sdk::problem::Upstream;
use counterpart_plugin_sdk::testing::Sample;
use counterpart_plugin_sdk::types::progress::Action;
use counterpart_test_support::components::component;
use counterpart_test_support::ports::reserve_address;

use super::*;

/// Settings for a shell script that uses no port.
fn script(text: &str) -> Value {
    json!({"command": ["sh", "-c", text], "health": "process", "password": PASSWORD})
}

/// Settings for Python's web server, which starts after a script.
fn server(before: &str) -> Option<Value> {
    let text = format!("{before}; exec \"$0\" -um http.server --bind 127.0.0.1 $PORT");
    Some(json!({"command": ["sh", "-c", text, component("COUNTERPART_PYTHON")?], "health": "/"}))
}

fn upstream(error: CallError<ApplyError>) -> Option<Upstream> {
    if let CallError::Problem(ApplyError::Upstream(error)) = error { Some(error) } else { None }
}

impl Machine {
    /// Waits for a line that the command writes to a file.
    async fn written(&self, name: &str) -> String {
        let line =
            async || fs::read_to_string(self.file(name)).ok().filter(|text| text.ends_with('\n'));
        eventually(name, line).await
    }

    async fn preview(&self, settings: Value) -> Vec<(Action, Vec<String>)> {
        let stack = self.plan(settings).await.unwrap();
        let changes = self.plugin.preview(stack).await.unwrap().done().await.unwrap().changes;
        changes.into_iter().map(|change| (change.action(), change.changed_paths)).collect()
    }
}

#[tokio::test]
async fn life_cycle_of_a_command() {
    let (machine, Some(settings)) = (Machine::with_subprocess().await, server("true")) else {
        return;
    };
    let stack = machine.deploy(settings).await.unwrap();
    assert_eq!(machine.health(&stack).await, Health::Healthy);
    let again = machine.plugin.apply(stack.clone()).await.unwrap().done().await.unwrap();
    assert_eq!(again.counts, Some(types::ChangeCounts { same: 2, ..Default::default() }));
    assert!(
        machine
            .plugin
            .refresh_credentials(request!(RefreshCredentialsRequest, stack))
            .await
            .is_err()
    );
    machine.plugin.destroy(stack).await.unwrap().done().await.unwrap();
    // Nothing is left that would hinder another owner.
    machine
        .plugin
        .check_life_cycle(Sample { settings: "{}", command: &["true"], audience: "application" })
        .await;
}

#[tokio::test]
async fn a_command_gets_its_folder_port_and_variables_and_no_others() {
    let machine = Machine::with_subprocess().await;
    let text = r#"echo "$KEY"; echo "$1|$A|$B|$KEY|$DATA_DIR|$PORT|$COUNTERPART_LOCAL_ROOT" >seen; exec sleep 600"#;
    let mut settings = script("");
    settings["command"] = json!(["sh", "-c", text, "sh", "{port} {other} $A"]);
    settings["env"] = json!({"A": 7, "B": "{password}@{data}"});
    settings["secret_env"] = json!({"KEY": "key-of-{port}"});
    machine.deploy(settings).await.unwrap();
    let data = machine.file("site/data").display().to_string();
    let port = &machine.process()["port"];
    let expected =
        format!("{port} {{other}} $A|7|{PASSWORD}@{data}|key-of-{{port}}|{data}|{port}|\n");
    assert_eq!(machine.written("site/data/seen").await, expected);
    assert!(machine.written("site/application.log").await.ends_with(" [redacted]\n"));
}

#[tokio::test]
async fn a_command_that_ends_at_once_gives_its_last_lines() {
    let machine = Machine::in_process().await;
    let settings = json!({"command": ["sh", "-c", "seq 9; printf 'no config' >&2; exit 3"], "port": reserve_address().port()});
    let error = upstream(machine.deploy(settings).await.unwrap_err()).unwrap();
    assert_eq!(
        error.recent_log,
        ["7", "8", "9", "no config", "the command has ended with exit code 3"]
    );
}

#[tokio::test]
async fn a_command_that_never_listens_is_stopped() {
    let machine = Machine::in_process().await;
    let settings = json!({"command": ["sleep", 600], "start_timeout_seconds": 1, "port": reserve_address().port()});
    let error = upstream(machine.deploy(settings.clone()).await.unwrap_err()).unwrap();
    assert!(error.message.starts_with("the command was not ready after 1 s"), "{}", error.message);
    assert_eq!(machine.health(&machine.plan(settings).await.unwrap()).await, Health::Unavailable);
}

#[tokio::test]
async fn a_mistake_in_the_settings_does_not_stop_the_application() {
    let machine = Machine::in_process().await;
    machine.deploy(script("exec sleep 600")).await.unwrap();
    let before = machine.process();
    let other = TcpListener::bind("127.0.0.1:0").unwrap();
    for settings in [
        json!({"command": ["no-such-program"]}),
        json!({"command": ["./no-such-program"]}),
        json!({"command": ["sh"], "directory": "no-such-folder"}),
        json!({"command": ["sh"], "port": other.local_addr().unwrap().port()}),
    ] {
        assert_eq!(machine.deploy(settings).await.unwrap_err().outcome(), Outcome::NothingChanged);
    }
    assert!(machine.process() == before && is_running(&before["id"].to_string()));
}

#[tokio::test]
async fn destroy_leaves_no_process() {
    let machine = Machine::in_process().await;
    // Only Linux finds a process that has left the group.
    let daemon = if cfg!(target_os = "linux") { "setsid" } else { "" };
    let text = format!(
        "trap '' TERM; sleep 600 & a=$!; {daemon} sleep 600 >&- 2>&- & echo $$ $a $! >ids; wait"
    );
    let mut settings = script(&text);
    settings["stop_timeout_seconds"] = json!(1);
    let stack = machine.deploy(settings).await.unwrap();
    let ids = machine.written("site/data/ids").await;
    assert_eq!(ids.split(' ').filter(|id| is_running(id)).count(), 3);
    machine.plugin.destroy(stack).await.unwrap().done().await.unwrap();
    assert!(!ids.split(' ').any(is_running) && !machine.file("site").exists());
}

#[tokio::test]
async fn a_killed_supervisor_takes_its_command_with_it() {
    let machine = Machine::in_process().await;
    let stack = machine.deploy(script("sleep 600 & echo $$ $! >ids; wait")).await.unwrap();
    let ids = machine.written("site/data/ids").await;
    machine.kill_application();
    eventually("the processes end", async || !ids.split(' ').any(is_running)).await;
    eventually("the stack is unavailable", async || {
        machine.health(&stack).await == Health::Unavailable
    })
    .await;

    // Another process that has got the recorded id is not taken for the application.
    let mut other = Command::new("sleep").arg("600").spawn().unwrap();
    fs::write(machine.file("site/process.json"), json!({"id": other.id(), "port": 1}).to_string())
        .unwrap();
    machine.plugin.destroy(stack).await.unwrap().done().await.unwrap();
    assert_eq!(other.try_wait().unwrap(), None);
    other.kill().and_then(|()| other.wait()).unwrap();
}

#[tokio::test]
async fn a_backup_has_the_whole_folder_as_the_stopped_command_left_it() {
    let machine = Machine::in_process().await;
    // The outer shell ends at once, and the inner one needs time to save.
    let inner = "trap 'sleep 0.2; echo saved >>saved; exit' TERM; echo >ready; sleep 600 & wait";
    let stack = machine.deploy(script(&format!("sh -c \"{inner}\"; true"))).await.unwrap();
    let data = |name: &str| machine.file("site/data").join(name);
    machine.written("site/data/ready").await;
    let long = "ä".repeat(100);
    fs::create_dir_all(data("empty")).and_then(|()| fs::create_dir(data("a"))).unwrap();
    fs::write(data("a").join(&long), "text").unwrap();
    fs::set_permissions(data("a"), fs::Permissions::from_mode(0o500)).unwrap();
    symlink("/nowhere", data("link")).unwrap();
    drop(std::os::unix::net::UnixListener::bind(data("s")).unwrap());
    let backups = machine.back_up(&stack).await;
    assert_eq!(machine.health(&stack).await, Health::Healthy);
    fs::write(data("later"), "").unwrap();
    machine.restore(&stack, backups.into_iter().map(|backup| backup.id).collect()).await.unwrap();
    assert_eq!(fs::read_to_string(data("saved")).unwrap(), "saved\n");
    assert_eq!(fs::read_to_string(data("a").join(long)).unwrap(), "text");
    assert_eq!(data("a").metadata().unwrap().permissions().mode() & 0o777, 0o500);
    assert_eq!(fs::read_link(data("link")).unwrap().as_os_str(), "/nowhere");
    assert!(
        data("empty").is_dir()
            && !data("later").exists()
            && !machine.file("site/data.old").exists()
    );
    machine.plugin.destroy(stack).await.unwrap().done().await.unwrap();
}

#[tokio::test]
async fn a_failed_or_interrupted_restore_keeps_the_old_data() {
    let (machine, Some(settings)) =
        (Machine::in_process().await, server("test -e ../strict -a ! -e new && exit 1"))
    else {
        return;
    };
    let stack = machine.deploy(settings.clone()).await.unwrap();
    fs::write(machine.file("site/data/old"), "").unwrap();
    let backup = machine.back_up(&stack).await.pop().unwrap();
    fs::write(machine.file("site/data/new"), "kept")
        .and_then(|()| fs::write(machine.file("site/strict"), ""))
        .unwrap();
    let error = machine.restore(&stack, vec![backup.id]).await.unwrap_err();
    assert_eq!(
        (error.outcome(), machine.page("/new")),
        (Outcome::NothingChanged, "kept".to_owned())
    );

    // The files of a restore that was killed between its two renames.
    machine.kill_application();
    eventually("the stack is unavailable", async || {
        machine.health(&stack).await == Health::Unavailable
    })
    .await;
    fs::rename(machine.file("site/data"), machine.file("site/data.old")).unwrap();
    fs::create_dir(machine.file("site/data.new")).unwrap();
    assert_eq!(machine.preview(settings.clone()).await, [(Action::Create, vec![])]);
    machine.deploy(settings).await.unwrap();
    assert_eq!(machine.page("/new"), "kept");
}

#[tokio::test]
async fn the_preview_tells_a_restart_from_a_replacement() {
    let machine = Machine::in_process().await;
    let notes = machine.apply("Notes").await;
    machine.add_note(PASSWORD, "kept");
    let backup = machine.back_up(&notes).await.pop().unwrap();
    let mut settings = script("exec sleep 600");
    let replaced = [(Action::Create, vec![]), (Action::Replace, vec!["command".to_owned()])];
    assert_eq!(machine.preview(settings.clone()).await, replaced);
    let stack = machine.deploy(settings.clone()).await.unwrap();
    assert_eq!(
        machine.restore(&stack, vec![backup.id]).await.unwrap_err().to_string(),
        "`Restore` failed with INVALID"
    );
    settings["env"] = json!({"A": "b"});
    assert_eq!(machine.preview(settings).await, [(Action::Update, vec!["env".to_owned()])]);
    machine.apply("Notes").await;
    assert_eq!(machine.page("/"), "Notes\n\nkept\n");
}

#[tokio::test]
async fn expired_backups_are_deleted_only_on_request() {
    let machine = Machine::in_process().await;
    let back_up = async |stack: &StackRequest, end: SystemTime| {
        let request = request!(BackupRequest, stack, expires_at: Some(end.into()));
        PathBuf::from(
            machine
                .plugin
                .backup(request)
                .await
                .unwrap()
                .done()
                .await
                .unwrap()
                .items
                .remove(1)
                .location,
        )
    };
    let past = SystemTime::UNIX_EPOCH;
    let future = SystemTime::now() + Duration::from_hours(24);
    let stack = machine.deploy(json!({})).await.unwrap();
    let expired = back_up(&stack, past).await;
    let valid = back_up(&stack, future).await;
    assert!(expired.exists());
    let stack = machine.deploy(json!({"delete_expired_backups": true})).await.unwrap();
    let newest = back_up(&stack, past).await;
    assert_eq!([expired, valid, newest].map(|file| file.exists()), [false, true, true]);
}

#[tokio::test]
async fn wrong_and_ignored_settings_are_reported() {
    let machine = Machine::in_process().await;
    for (settings, path, rule) in [
        (json!({"command": []}), "/command", "command"),
        (json!({"command": ["a", 1.10]}), "/command/1", "syntax"),
        (json!({"command": ["a"], "health": "/a\r\nHost: b"}), "/health", "health"),
        (json!({"command": ["a"], "env": {"PORT": 80}}), "/env/PORT", "variable"),
        (
            json!({"command": ["a"], "secret_env": {"A=B": "some-value"}}),
            "/secret_env/A=B",
            "variable",
        ),
        (json!({"command": ["a"], "title": "A"}), "/title", "ignored"),
        (json!({"env": {"A": "b"}}), "/env", "ignored"),
    ] {
        let target = types::TargetBlock {
            media_type: "application/json".into(),
            content: settings.to_string().into(),
        };
        let request = types::ValidateConfigRequest { target: Some(target), ..Default::default() };
        let problems = machine.plugin.validate_config(request).await.unwrap().problems;
        assert_eq!(
            problems.iter().map(|found| (&*found.path, &*found.rule)).collect::<Vec<_>>(),
            [(path, rule)]
        );
    }
}
