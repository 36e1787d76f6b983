//! A world with the provider whose volumes are real files, and a terminal for its questions.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{Read, Write};
use std::path::Path;
use std::process::Child;

use counterpart_test_support::wait::eventually_blocking;
use nix::pty::{Winsize, openpty};
use nix::sys::termios::{LocalFlags, tcgetattr};
use serde_json::Value;

use crate::world::{Finished, World};

pub(crate) const APPLY: &[&str] = &["apply", "staging"];
pub(crate) const DESTROY: &[&str] = &["destroy", "staging", "--yes"];
pub(crate) const STATUS: &[&str] = &["status", "staging"];

impl World {
    /// The environment `staging` has the volume `db.ssd` in the region `eu`.
    pub(crate) fn cloud() -> Self {
        let mut world = Self::with_provider(
            Path::new(env!("CARGO_BIN_EXE_counterpart-test-cloud")),
            "cloud: {}",
        );
        world.set("CLOUD_ROOT", world.path("cloud").to_str().unwrap());
        world.declare("region: eu", "db: ssd");
        world
    }

    /// Like [`cloud`](Self::cloud), after `apply` and with data in the volume.
    pub(crate) fn live_cloud() -> Self {
        let world = Self::cloud();
        world.succeed(APPLY);
        fs::write(world.path("cloud/eu/shop.staging/volumes/db.ssd"), "orders").unwrap();
        world
    }

    pub(crate) fn declare(&self, environment: &str, volumes: &str) {
        let target = format!("target: {{cloud: {{volumes: {{{volumes}}}}}}}");
        self.configure(&format!(
            "project: shop\nenvironments: {{staging: {{{environment}}}}}\n{target}\n"
        ));
    }

    /// The content of all volumes and backups, by paths such as `eu/shop.staging/volumes/db.ssd`.
    pub(crate) fn data(&self) -> BTreeMap<String, String> {
        let root = self.path("cloud");
        let mut data = BTreeMap::new();
        let mut folders = vec![root.clone()];
        while let Some(folder) = folders.pop() {
            for path in
                fs::read_dir(&folder).into_iter().flatten().map(|entry| entry.unwrap().path())
            {
                if path.is_dir() {
                    folders.push(path);
                } else if folder != root {
                    let name = path.strip_prefix(&root).unwrap().display().to_string();
                    data.insert(name, fs::read_to_string(path).unwrap());
                }
            }
        }
        data
    }

    /// Runs a command that has to fail with all of these texts, and to leave the cloud as it is.
    #[track_caller]
    pub(crate) fn refuse(&self, command: &[&str], code: i32, texts: &[&str]) {
        let before = self.data();
        let finished = self.run(command);
        let text = finished.text();
        assert_eq!(finished.code, Some(code), "{command:?}: {text}");
        assert!(
            texts.iter().all(|expected| text.contains(expected)),
            "{command:?}: no {texts:?} in: {text}"
        );
        assert_eq!(self.data(), before, "{command:?}");
    }

    pub(crate) fn run_with_fault(&self, command: &[&str], fault: &str) -> Finished {
        self.finish(self.command(command).env("CLOUD_FAULT", fault).spawn().unwrap())
    }

    /// Starts a command, and waits until its provider has done half of the work.
    pub(crate) fn pause(&self, command: &[&str]) -> Child {
        let host = self
            .command(command)
            .env("CLOUD_FAULT", format!("{}:pause", command[0]))
            .spawn()
            .unwrap();
        self.wait_for_pause();
        host
    }

    pub(crate) fn wait_for_pause(&self) {
        eventually_blocking("the provider pauses", || self.path("cloud/paused").exists());
    }

    pub(crate) fn resume(&self, host: Child) -> Finished {
        fs::remove_file(self.path("cloud/paused")).unwrap();
        self.finish(host)
    }

    /// Kills a host whose provider pauses.
    pub(crate) fn kill(&self, mut host: Child) -> Finished {
        host.kill().unwrap();
        let finished = self.finish(host);
        self.wait_for_processes();
        fs::remove_file(self.path("cloud/paused")).unwrap();
        finished
    }

    /// A column of the table that a command prints, whose name is that of the command.
    pub(crate) fn column(&self, command: &[&str], column: &str) -> Vec<Value> {
        let lines = self.json(command);
        let done = lines.iter().find(|line| line["event"] == "done");
        let rows = done.and_then(|done| done[command[0]].as_array());
        assert!(rows.is_some(), "{lines:?}");
        rows.unwrap().iter().map(|row| row[column].clone()).collect()
    }
}

/// The keyboard and the screen of a host.
pub(crate) struct Terminal(File);

impl Terminal {
    /// Starts a command whose standard input and standard error are a terminal of 80 by 24
    /// characters.
    pub(crate) fn start(world: &World, command: &[&str]) -> (Self, Child) {
        let pair =
            openpty(&Winsize { ws_row: 24, ws_col: 80, ws_xpixel: 0, ws_ypixel: 0 }, None).unwrap();
        // Unlike the originals, the copies are not inherited by the programs of other tests.
        let screen = pair.master.try_clone().unwrap();
        let line = pair.slave.try_clone().unwrap();
        drop(pair);
        let host =
            world.command(command).stdin(line.try_clone().unwrap()).stderr(line).spawn().unwrap();
        (Self(screen.into()), host)
    }

    /// Returns what is shown up to this text.
    pub(crate) fn read_until(&mut self, text: &str) -> String {
        let mut seen = Vec::new();
        let mut byte = [0];
        while !seen.ends_with(text.as_bytes()) {
            assert!(
                self.0.read_exact(&mut byte).is_ok(),
                "no `{text}` in: {}",
                String::from_utf8_lossy(&seen)
            );
            seen.push(byte[0]);
        }
        String::from_utf8(seen).unwrap()
    }

    pub(crate) fn press(&mut self, keys: &str) {
        self.0.write_all(keys.as_bytes()).unwrap();
    }

    pub(crate) fn is_raw(&self) -> bool {
        !tcgetattr(&self.0).unwrap().local_flags.contains(LocalFlags::ICANON)
    }
}
