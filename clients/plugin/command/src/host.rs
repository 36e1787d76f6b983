//! Files and providers that commands use.

use std::fs::File;
use std::path::PathBuf;
use std::sync::Arc;

use counterpart_clients::console::{Failure, LockFlag};
use counterpart_clients::journal::LockWait;
use counterpart_clients::private_directory;
use counterpart_files::{decode_text, read_at_most};
use counterpart_yaml::{Problem, Severity};
use itertools::Itertools;

use crate::arguments::Common;
use crate::config::{Configuration, Environment, stack_name};
use crate::reporter::Reporter;

/// Largest configuration file, in MiB.
const MAX_MIB: u64 = 1;

/// The configuration file, and the files next to it: the lock file of the providers, and the states
/// of the stacks.
pub(crate) struct Host {
    pub(crate) file: PathBuf,
    pub(crate) trust_root: Option<PathBuf>,
    /// The value of `--state`, which can contain a password.
    pub(crate) state: Option<String>,
    pub(crate) reporter: Arc<Reporter>,
    lock: LockFlag,
}

/// A host with its configuration.
pub(crate) struct Project {
    pub(crate) host: Host,
    pub(crate) configuration: Configuration,
}

impl Host {
    pub(crate) fn new(
        Common { file, trust_root, state, lock, .. }: Common,
        reporter: Arc<Reporter>,
    ) -> Self {
        Self { file, trust_root, state, reporter, lock }
    }

    pub(crate) fn lock_wait(&self) -> LockWait {
        let reporter = Arc::clone(&self.reporter);
        LockWait::new(self.lock, move |text: &str| reporter.note(text))
    }

    /// Reads the configuration.
    pub(crate) fn project(self) -> Result<Project, Failure> {
        let path = self.file.display();
        let unreadable = |error: std::io::Error| {
            Failure::usage(format!("failed to read the configuration file `{path}`: {error}"))
        };

        let text = File::open(&self.file)
            .and_then(|file| decode_text(&read_at_most(file, MAX_MIB)?))
            .map_err(unreadable)?;
        match Configuration::read(&text) {
            Ok(configuration) => Ok(Project { host: self, configuration }),
            Err(problems) => Err(self.invalid(&problems)),
        }
    }

    /// The folder for files that do not belong into version control. It may not exist yet.
    pub(crate) fn folder(&self) -> PathBuf {
        self.file.with_file_name(private_directory::NAME)
    }

    /// Creates the [folder](Self::folder) for its owner only, and tells Git to ignore it.
    pub(crate) fn private_folder(&self) -> Result<PathBuf, Failure> {
        let folder = self.folder();
        private_directory::create(&folder).map_err(|error| {
            Failure::work(format!("failed to create `{}`: {error}", folder.display()))
        })?;
        Ok(folder)
    }

    fn invalid(&self, problems: &[Problem]) -> Failure {
        for problem in problems {
            self.reporter.problem(&self.file, problem);
        }
        Failure::usage(format!("fix the errors in `{}` first", self.file.display()))
    }

    /// Prints problems, and fails if one of them is an error.
    pub(crate) fn check(&self, problems: &[Problem]) -> Result<(), Failure> {
        let failure = self.invalid(problems);
        if problems.iter().any(|problem| problem.severity == Severity::Error) {
            Err(failure)
        } else {
            Ok(())
        }
    }
}

impl Project {
    /// The environment with this name, or with this name of its stack.
    pub(crate) fn environment(&self, name: &str) -> Result<&Environment, Failure> {
        let environments = &self.configuration.environments;
        let stack = self.stack_name(name);
        environments.iter().find(|environment| environment.envelope.stack == stack).ok_or_else(
            || {
                let names =
                    environments.iter().map(|environment| environment.name.as_str()).join("`, `");
                Failure::usage(format!(
                    "unknown environment `{name}`; the configuration defines `{names}`"
                ))
            },
        )
    }

    /// Names of environments have no dot. A name with one is that of a stack, which may be of a
    /// renamed project.
    pub(crate) fn stack_name(&self, environment: &str) -> String {
        if environment.contains('.') {
            environment.to_owned()
        } else {
            stack_name(&self.configuration.project, environment)
        }
    }

    /// Whether a stack has the name of this project, be it in the configuration or not.
    pub(crate) fn owns(&self, stack: &str) -> bool {
        stack.split_once('.').is_some_and(|(project, _)| project == self.configuration.project)
    }
}
