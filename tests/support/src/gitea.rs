//! A Gitea server for a test, on SQLite and without any connection to other hosts.
//!
//! The component `COUNTERPART_GITEA` is the program.

#![expect(clippy::missing_panics_doc, reason = "test support fails the test")]

use std::fs::{self, File};
use std::net::{SocketAddr, TcpStream};
use std::path::Path;
use std::process::Command;

use crate::ports::reserve_address;
use crate::programs::Program;
use crate::wait::eventually_blocking;

/// The name of the only user.
pub const USER: &str = "ada";

/// The settings that do not depend on the port. They end with the section `server`, to which it is
/// appended.
const SETTINGS: &str = "\
; CI runs as root.
I_AM_BEING_UNSAFE_RUNNING_AS_ROOT = true
[database]
DB_TYPE = sqlite3
SQLITE_JOURNAL_MODE = MEMORY
[security]
INSTALL_LOCK = true
DISABLE_WEBHOOKS = true
; The usual hash takes long on purpose.
PASSWORD_HASH_ALGO = pbkdf2$2$16
[repository]
DISABLE_MIGRATIONS = true
[mirror]
ENABLED = false
[mailer]
ENABLED = false
[federation]
ENABLED = false
[cron.update_checker]
ENABLED = false
[indexer]
ISSUE_INDEXER_TYPE = db
[oauth2]
ENABLED = false
[server]
; This also disables avatars from other hosts.
OFFLINE_MODE = true
DISABLE_SSH = true
; Even without SSH, Gitea would write `~/.ssh/authorized_keys`.
SSH_CREATE_AUTHORIZED_KEYS_FILE = false
HTTP_ADDR = 127.0.0.1
";

/// A running server on the loopback interface. Dropping it kills the server.
#[derive(Debug)]
pub struct Gitea {
    address: SocketAddr,
    token: String,
    _process: Program,
}

impl Gitea {
    /// Starts a server that keeps its data in an empty folder, and waits until it listens.
    pub fn start(program: &Path, folder: &Path) -> Self {
        let address = reserve_address();
        let settings =
            format!("{SETTINGS}HTTP_PORT = {}\nROOT_URL = http://{address}/\n", address.port());
        fs::write(folder.join("app.ini"), settings).expect("the folder is writable");
        let gitea = |arguments: &str| {
            let mut command = Command::new(program);
            command.current_dir(folder).env("HOME", folder).arg("--work-path").arg(folder);
            command.arg("--config").arg(folder.join("app.ini")).args(arguments.split(' '));
            command
        };
        last_line(gitea("migrate"));
        let account = format!("--username {USER} --email {USER}@example.com --random-password");
        last_line(gitea(&format!(
            "admin user create --admin {account} --must-change-password=false"
        )));
        let token = last_line(gitea(&format!(
            "admin user generate-access-token --username {USER} --scopes all --raw"
        )));

        let log = folder.join("web.log");
        let mut process = Program::start(
            gitea("web").stdout(File::create(&log).expect("the folder is writable")),
        );
        eventually_blocking("Gitea listens", || {
            let printed = fs::read_to_string(&log).unwrap_or_default();
            assert!(matches!(process.try_wait(), Ok(None)), "Gitea has ended: {printed}");
            // It prints the address shortly before it listens.
            printed.contains(&format!("tcp:{address}")) && TcpStream::connect(address).is_ok()
        });
        Self { address, token, _process: process }
    }

    /// The URL of the server, without a slash at its end.
    pub fn url(&self) -> String {
        format!("http://{}", self.address)
    }

    /// An access token of the user, which has all scopes.
    pub fn token(&self) -> &str {
        &self.token
    }
}

/// Runs a command that succeeds. Its result follows the lines of its log.
fn last_line(mut command: Command) -> String {
    let output = command.output().expect("Gitea can be started");
    assert!(output.status.success(), "{command:?}: {output:?}");
    String::from_utf8_lossy(&output.stdout).lines().next_back().unwrap_or_default().to_owned()
}
