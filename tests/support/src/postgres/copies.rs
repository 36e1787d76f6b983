//! Copies of the data: a synchronous standby, and dumps.

#![expect(clippy::missing_panics_doc, reason = "test support fails the test")]

use std::fs;
use std::path::Path;
use std::process::Command;

use super::{Account, Postgres};
use crate::ports::reserve_address;
use crate::wait::eventually_blocking;

impl Postgres {
    /// Starts a standby with the same users and certificate. From then on, each commit on this
    /// server waits for it.
    #[must_use]
    pub fn start_standby(&self) -> Self {
        let account = Account::find();
        let programs = self.programs.clone();
        let folder = account.create_folder();
        let address = Some(reserve_address());
        self.copy_data(&folder);
        let server = account.serve(&programs, &folder, address);
        let standby = Self { programs, folder, address, server };
        standby.wait();
        self.require_standby();
        standby
    }

    /// Discards the data of this server, and makes it the synchronous standby of another. It keeps
    /// its address.
    pub fn follow(&mut self, primary: &Self) {
        self.crash();
        fs::remove_dir_all(self.folder.join("data")).expect("the old data can be removed");
        primary.copy_data(&self.folder);
        self.restart();
        primary.require_standby();
    }

    /// Waits until a standby has caught up with this server, and confirms its commits.
    pub fn await_standby(&self) {
        let sql = "SELECT state, sync_state FROM pg_stat_replication";
        eventually_blocking("the standby is synchronous", || {
            self.administer(sql) == "streaming|sync"
        });
    }

    /// Makes a standby a primary, whose commits wait for no other server.
    pub fn promote(&self) {
        assert_eq!(self.administer("SELECT pg_promote()"), "t", "{}", self.log());
    }

    /// Writes the database of the URL to a file, with `pg_dump`.
    pub fn dump(&self, url: &str, file: &Path) {
        run(Command::new(self.client("pg_dump"))
            .args(["--format=custom", "--dbname", url, "--file"])
            .arg(file));
    }

    /// Loads a [dump](Self::dump) into the empty database of the URL.
    pub fn restore(&self, url: &str, file: &Path) {
        run(Command::new(self.client("pg_restore"))
            .args(["--single-transaction", "--dbname", url])
            .arg(file));
    }

    fn copy_data(&self, folder: &Path) {
        let mut backup = Account::find().command(&self.client("pg_basebackup"), folder);
        backup.args(["--checkpoint=fast", "--no-sync", "--no-manifest", "--write-recovery-conf"]);
        run(backup.args(["--pgdata", "data", "--dbname", &self.url()]));
    }

    /// This follows the copy, so the standby does not inherit the setting.
    fn require_standby(&self) {
        self.administer("ALTER SYSTEM SET synchronous_standby_names = '*'");
        self.administer("SELECT pg_reload_conf()");
        self.await_standby();
    }

    fn administer(&self, sql: &str) -> String {
        self.query(&self.url(), sql).unwrap_or_else(|error| panic!("{sql}: {error}"))
    }
}

fn run(command: &mut Command) {
    let output = command
        .output()
        .unwrap_or_else(|error| panic!("{}: {error}", command.get_program().display()));
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
}
