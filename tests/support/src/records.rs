//! Records the errors that servers send during one test, for `counterpart_build::coverage`.
//!
//! Servers record for their whole process. The test therefore runs in a process of its own, where
//! neither other tests nor a filter can change the result.

use std::fs::File;
use std::path::{Path, PathBuf};
use std::process::Command;

use counterpart_core::coverage::VARIABLE;

/// Names the test that this process was started for.
const RECORDED_TEST: &str = "COUNTERPART_RECORDED_TEST";

/// A folder with records, which is removed when this is dropped.
#[derive(Debug)]
pub struct Records(PathBuf);

impl Records {
    /// Starts the calling test again, and runs `provoke` there. `test` is the name with its
    /// modules, as the harness prints it.
    ///
    /// Returns `None` in that second process, where the test has nothing more to do.
    ///
    /// # Panics
    ///
    /// If `provoke` does, or no test has this name.
    pub async fn of(test: &str, provoke: impl AsyncFnOnce()) -> Option<Self> {
        if Self::is_second_process() {
            Box::pin(provoke()).await;
            return None;
        }
        if !cfg!(debug_assertions) {
            crate::components::skip("debug assertions");
            return None;
        }
        let name =
            format!("counterpart-records-{}-{}", std::process::id(), test.replace("::", "-"));
        let records = Self(std::env::temp_dir().join(name));
        let _ = std::fs::remove_dir_all(records.folder());
        std::fs::create_dir(records.folder()).expect("a temporary folder can be created");

        // A process that the test leaves behind would keep a pipe open.
        let log = records.folder().join("output");
        let output = File::create(&log).expect("the folder is writable");
        let mut command =
            Command::new(std::env::current_exe().expect("the test program has a path"));
        command.args(["--exact", test]).env(RECORDED_TEST, test).env(VARIABLE, records.folder());
        command.stdout(output.try_clone().expect("a file can be shared")).stderr(output);
        let status = command.status().expect("the test program starts");

        // `cargo xtask test` adds up the lines that begin with `test result`.
        let output = std::fs::read(&log).expect("the output can be read");
        let output = String::from_utf8_lossy(&output).replace('\n', "\n    ");
        assert!(
            status.success() && output.contains(" 1 passed;"),
            "`{test}` did not pass in its process:{output}"
        );
        Some(records)
    }

    /// Returns true in a process that [`of`](Self::of) has started.
    #[must_use]
    pub fn is_second_process() -> bool {
        std::env::var_os(RECORDED_TEST).is_some()
    }

    /// The folder, for `Coverage::report`.
    #[must_use]
    pub fn folder(&self) -> &Path {
        &self.0
    }
}

impl Drop for Records {
    fn drop(&mut self) {
        let _ = std::fs::remove_dir_all(&self.0);
    }
}
