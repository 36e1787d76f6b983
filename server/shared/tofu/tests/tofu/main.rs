//! Tests of the library with the real `tofu`.

mod corrections;
mod fingerprints;
mod interruptions;
mod modules;
mod recovery;
mod reviews;
mod snapshots;
mod sources;

use std::fs;
use std::path::{Path, PathBuf};

use counterpart_test_support::tofu::offline;
use counterpart_tofu::{Tofu, Variables, Workspace};
use serde_json::Value;
use tempfile::TempDir;

/// A module and the folder of one instance.
struct Fixture {
    scratch: TempDir,
    tofu: Tofu,
}

impl Fixture {
    fn new(module: &str) -> Option<Self> {
        let scratch = TempDir::new().expect("a temporary folder");
        let offline = offline(scratch.path())?;
        let mut tofu = Tofu::at(&offline.program).expect("the component is a program");
        for (name, value) in offline.environment {
            tofu = tofu.env(name, value);
        }
        let fixture = Self { scratch, tofu };
        fixture.write("module/main.tf", module);
        Some(fixture)
    }

    fn path(&self, name: &str) -> PathBuf {
        self.scratch.path().join(name)
    }

    fn write(&self, name: &str, content: &str) {
        let path = self.path(name);
        fs::create_dir_all(path.parent().expect("a parent")).expect("a new folder");
        fs::write(path, content).expect("a new file");
    }

    async fn open(&self) -> Workspace {
        open(&self.tofu, self.scratch.path()).await
    }
}

async fn open(tofu: &Tofu, scratch: &Path) -> Workspace {
    tofu.open(&scratch.join("module"), &scratch.join("instance")).await.expect("the instance opens")
}

fn variables(values: Value) -> Variables {
    serde_json::from_value(values).expect("an object")
}
