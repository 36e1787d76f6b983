//! Files and providers that commands use.

use std::fs::File;
use std::io::Read;
use std::path::PathBuf;
use std::sync::Arc;

use counterpart_console::Failure;
use counterpart_yaml::{Problem, Severity};
use plugin::types::StoredPlan;

use crate::arguments::Common;
use crate::config::{Configuration, Environment, stack_name};
use crate::reporter::Reporter;
use crate::stack::Stack;
use crate::store::Store;

/// Largest configuration file, in bytes.
const MAX_SIZE: u64 = 1 << 20;

/// The configuration file, and the files next to it: the lock file of the providers, and the states of the stacks.
pub(crate) struct Host {
    pub(crate) file: PathBuf,
    pub(crate) trust_root: Option<PathBuf>,
    pub(crate) reporter: Arc<Reporter>,
}

/// A host with its configuration.
pub(crate) struct Project {
    pub(crate) host: Host,
    pub(crate) configuration: Configuration,
}

impl Host {
    pub(crate) fn new(Common { file, trust_root, .. }: Common, reporter: Arc<Reporter>) -> Self {
        Self { file, trust_root, reporter }
    }

    /// Reads the configuration.
    pub(crate) fn project(self) -> Result<Project, Failure> {
        let mut text = String::new();
        let read = File::open(&self.file).and_then(|file| file.take(MAX_SIZE + 1).read_to_string(&mut text));
        let path = self.file.display();
        match read {
            Err(error) => return Err(Failure::usage(format!("the configuration `{path}` cannot be read: {error}"))),
            Ok(_) if text.len() as u64 > MAX_SIZE => {
                return Err(Failure::usage(format!("the configuration `{path}` is larger than 1 MiB")));
            }
            Ok(_) => {}
        }
        match Configuration::read(&text) {
            Ok(configuration) => Ok(Project { host: self, configuration }),
            Err(problems) => Err(self.invalid(&problems)),
        }
    }

    fn invalid(&self, problems: &[Problem]) -> Failure {
        for problem in problems {
            self.reporter.problem(&self.file, problem);
        }
        Failure::usage(format!("`{}` must be corrected first", self.file.display()))
    }

    /// Prints problems, and fails if one of them is an error.
    pub(crate) fn check(&self, problems: &[Problem]) -> Result<(), Failure> {
        let failure = self.invalid(problems);
        if problems.iter().any(|problem| problem.severity == Severity::Error) { Err(failure) } else { Ok(()) }
    }
}

impl Project {
    pub(crate) fn environment(&self, name: &str) -> Result<&Environment, Failure> {
        let environments = &self.configuration.environments;
        environments.iter().find(|environment| environment.name == name).ok_or_else(|| {
            let names: Vec<&str> = environments.iter().map(|environment| environment.name.as_str()).collect();
            Failure::usage(format!("unknown environment `{name}`; the configuration has `{}`", names.join("`, `")))
        })
    }

    /// Locks a stack, which may belong to an environment that is no longer in the configuration.
    pub(crate) async fn lock(&self, environment: &str) -> Result<Stack, Failure> {
        let mut stack = self.lock_unread(environment).await?;
        stack.read_plan().await?;
        Ok(stack)
    }

    /// Locks a stack whose stored plan may be damaged.
    pub(crate) async fn lock_unread(&self, environment: &str) -> Result<Stack, Failure> {
        Stack::lock(self.store().await?, self.stack_name(environment), &self.host.reporter).await
    }

    /// The plan and state of a stack that was applied before.
    pub(crate) async fn applied(&self, environment: &str) -> Result<StoredPlan, Failure> {
        let (mut store, stack) = (self.store().await?, self.stack_name(environment));
        if let Some(note) = store.uncertainty(&stack).await? {
            self.host.reporter.note(&note);
        }
        store.read(&stack).await?.ok_or_else(|| not_applied(&stack))
    }

    pub(crate) fn stack_name(&self, environment: &str) -> String {
        stack_name(&self.configuration.project, environment)
    }

    pub(crate) async fn store(&self) -> Result<Store, Failure> {
        let folder = self.host.file.with_file_name(".counterpart");
        let store = Store::open(&folder.join("stacks.db")).await?;
        // States contain secrets, which do not belong into version control.
        std::fs::write(folder.join(".gitignore"), "*\n")?;
        Ok(store)
    }
}

pub(crate) fn not_applied(stack: &str) -> Failure {
    Failure::work(format!("the stack `{stack}` does not exist yet; `apply` creates it"))
}
