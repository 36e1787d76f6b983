//! `cargo xtask up provider-bundles` in a fresh clone: the service starts, and every printed
//! command works.

use std::fs;
use std::io::{BufRead, BufReader};
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::mpsc;
use std::time::Duration;

use counterpart_provider_bundles_tests::process::{Known, wait};
use counterpart_test_support::components::component;
use counterpart_test_support::ports::reserve_address;
use counterpart_test_support::programs::program;
use counterpart_test_support::root;
use nix::sys::signal::{Signal, killpg};
use nix::unistd::Pid;

/// The command may have to build everything first.
const PATIENCE: Duration = Duration::from_mins(9);

/// The running command and its output.
struct Up {
    child: Child,
    /// The folder with the data and the server's log.
    data: PathBuf,
    printed: Vec<String>,
    lines: mpsc::Receiver<String>,
}

fn up_command() -> Command {
    let mut command = Command::new(program("xtask"));
    command.args(["up", "provider-bundles"]).current_dir(root());
    command
}

impl Up {
    /// Starts the command in a process group of its own, as a terminal does, and reads its output
    /// until it is complete.
    fn start(address: &str, data: &Path, more: &[&str]) -> Self {
        let mut command = up_command();
        command.args(["--listen", address, "--data"]).arg(data);
        let mut child = command.args(more).process_group(0).stdout(Stdio::piped()).spawn().unwrap();
        let (sender, lines) = mpsc::channel();
        let out = child.stdout.take().unwrap();
        std::thread::spawn(move || {
            for line in BufReader::new(out).lines().map_while(Result::ok) {
                // The receiver is dropped when the test has read enough.
                let _ = sender.send(line);
            }
        });
        let mut up = Self { child, data: data.to_owned(), printed: Vec::new(), lines };
        while !up.printed.last().is_some_and(|line| line.starts_with("Ctrl-C stops the server")) {
            let line = up.lines.recv_timeout(PATIENCE);
            up.printed
                .push(line.unwrap_or_else(|_| panic!("it says no more than {:?}", up.printed)));
        }
        up
    }

    fn lines(&self, start: &str) -> Vec<&str> {
        self.printed.iter().map(String::as_str).filter(|line| line.starts_with(start)).collect()
    }

    /// The lines that assign tokens to shell variables.
    fn tokens(&self) -> String {
        let is_token = |line: &&String| {
            line.split_once("='").is_some_and(|(name, _)| name.chars().all(char::is_uppercase))
        };
        let tokens: Vec<_> = self.printed.iter().filter(is_token).map(String::as_str).collect();
        assert_eq!(tokens.len(), 4, "{:?}", self.printed);
        tokens.join("\n")
    }

    /// Runs a command line in a shell with these variables. Returns the output, and the HTTP status
    /// if it is a `curl` command.
    fn paste(&self, line: &str) -> (String, String) {
        let script = format!(
            "{}\ncurl() {{ command curl -w '\\n%{{http_code}}' \"$@\"; }}\n{line}",
            self.tokens()
        );
        let output = Command::new("sh").args(["-c", &script]).output().unwrap();
        assert!(output.status.success(), "{line}: {output:?}; it takes `curl`");
        let text = String::from_utf8(output.stdout).unwrap();
        let (body, status) = text.rsplit_once('\n').unwrap();
        (body.to_owned(), status.to_owned())
    }

    /// Sends SIGINT to the process group, as Ctrl-C does. The command must end successfully, and
    /// its log must contain no secrets.
    async fn interrupt(mut self) {
        killpg(Pid::from_raw(i32::try_from(self.child.id()).unwrap()), Signal::SIGINT).unwrap();
        let status = wait(&mut self.child).await;
        assert!(status.success(), "{status}");
        let known = Known::default();
        self.tokens().split('\'').for_each(|token| known.token(token));
        known.secret(fs::read_to_string(self.data.join("jwt.secret")).unwrap().trim());
        for name in ["postgres.password", "spicedb.token"] {
            fs::read_to_string(self.data.join(name)).iter().for_each(|secret| known.secret(secret));
        }
        fs::read_to_string(self.data.join("bundles.db.cursor-keys"))
            .iter()
            .for_each(|keys| known.cursor_keys(keys));
        ["first-steps", "First steps", "provider-aws-s3", "Hetzner, for"]
            .into_iter()
            .for_each(|own| known.secret(own));
        known.check(&self.data.join("server.log"));
    }
}

impl Drop for Up {
    fn drop(&mut self) {
        if self.child.try_wait().is_ok_and(|ended| ended.is_none()) {
            let _ = killpg(Pid::from_raw(i32::try_from(self.child.id()).unwrap()), Signal::SIGTERM);
            let _ = self.child.wait();
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn the_command_and_everything_that_it_prints_work() {
    if component("COUNTERPART_CURL").is_none() {
        return;
    }
    let folder = tempfile::tempdir().unwrap();
    let address = reserve_address().to_string();
    let data = folder.path().join("data");
    let up = Up::start(&address, &data, &[]);
    assert!(
        up.printed.iter().any(|line| line.contains(&format!("listens on http://{address}"))),
        "{:?}",
        up.printed
    );
    let curls: Vec<_> = up.lines("curl ").into_iter().map(str::to_owned).collect();
    let expected = [
        ("200", "hetzner-lab"),
        ("200", "aws-eu"),
        ("403", "permission_denied"),
        ("201", "first-steps"),
        ("200", "next_cursor"),
    ];
    assert_eq!(curls.len(), expected.len(), "{curls:?}");
    for (line, (status, contains)) in curls.iter().zip(expected) {
        let (body, found) = up.paste(line);
        assert_eq!(found, status, "{line}: {body}");
        assert!(body.contains(contains), "{line}: {body}");
    }
    let (body, _) = up.paste(&curls[1]);
    assert!(!body.contains("hetzner-lab"), "an operator sees what is an operator's: {body}");
    promote(&up, &address);
    up.interrupt().await;

    let up = Up::start(&address, &data, &[]);
    let (body, status) = up.paste(&curls[3]);
    assert_eq!(status, "409", "a second `up` goes on with the same data: {body}");
    assert!(up.paste(&curls[0]).0.contains("first-steps"));
    up.interrupt().await;

    let up = Up::start(&address, &data, &["--fresh"]);
    assert!(!up.paste(&curls[0]).0.contains("first-steps"), "`--fresh` starts anew");
    assert!(up.paste(&curls[0]).0.contains("hetzner-lab"));
    up.interrupt().await;

    fs::remove_file(data.join("relationships.yaml")).unwrap();
    let refused = up_command().args(["--fresh", "--data"]).arg(&data).output();
    let refused = refused.unwrap();
    assert!(!refused.status.success());
    assert!(data.join("bundles.db").exists(), "what is no data of an `up` is left alone");
}

#[tokio::test(flavor = "multi_thread")]
async fn two_replicas_start_on_both_engines_and_keep_their_data() {
    if ["COUNTERPART_CURL", "COUNTERPART_POSTGRES", "COUNTERPART_SPICEDB"]
        .map(component)
        .contains(&None)
    {
        return;
    }
    let folder = tempfile::tempdir().unwrap();
    let address = reserve_address().to_string();
    let data = folder.path().join("data");
    for created in ["201", "409"] {
        let up = Up::start(&address, &data, &["--postgres", "--spicedb"]);
        let second = up.lines("a second replica")[0]
            .split_once("http://")
            .unwrap()
            .1
            .split_once(';')
            .unwrap()
            .0;
        let curls = up.lines("curl ");
        let (body, _) = up.paste(&curls[1].replace(&address, second));
        assert!(body.contains("aws-eu") && !body.contains("hetzner-lab"), "{body}");
        assert_eq!(up.paste(&curls[3].replace(&address, second)).1, created);
        assert_eq!(up.paste(curls[3]).1, "409");
        up.interrupt().await;
        assert!(
            !data.join("postgres/postmaster.pid").exists() && !data.join("bundles.db").exists()
        );
    }
}

#[test]
fn a_missing_engine_is_named_with_the_way_to_install_it() {
    let refused = up_command()
        .arg("--spicedb")
        .env("COUNTERPART_SPICEDB", "no-such-program")
        .output()
        .unwrap();
    let text = String::from_utf8(refused.stderr).unwrap();
    assert!(
        !refused.status.success() && text.contains("go install github.com/authzed/spicedb"),
        "{text}"
    );
}

/// Runs the example `promote` of the crate `portal` with a printed token.
fn promote(up: &Up, address: &str) {
    let promote = program("examples/promote");
    let line =
        format!("ADDRESS=http://{address} TOKEN=\"$ADA\" '{}' 2>&1; echo $?", promote.display());
    let (printed, code) = {
        let (body, last) = up.paste(&line);
        // The output of `echo` ends with a newline.
        let text = format!("{body}\n{last}");
        let (printed, code) = text.trim_end().rsplit_once('\n').unwrap();
        (printed.to_owned(), code.to_owned())
    };
    assert_eq!(code, "0", "{printed}");
    assert!(printed.contains("version 2: 3 moved, 0 unchanged, 0 failed"), "{printed}");
}
