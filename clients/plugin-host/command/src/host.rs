//! Files and providers that commands use.

use std::fs::File;
use std::io::Read;
use std::path::PathBuf;
use std::sync::Arc;

use counterpart_console::Failure;
use counterpart_grpc::Method;
use counterpart_plugin_launcher::{Launcher, TrustRoot};
use counterpart_yaml::{Problem, Severity};
use plugin::types::StoredPlan;
use serde_json::Value as Json;

use crate::arguments::Common;
use crate::config::{Configuration, Environment, stack_name};
use crate::interrupt::Interrupt;
use crate::reporter::Reporter;
use crate::session::Session;
use crate::stack::Stack;
use crate::store::Store;

/// Largest configuration file, in bytes.
const MAX_SIZE: u64 = 1 << 20;

/// The configuration file, and the files next to it: the lock file of the providers, and the states of the stacks.
pub(crate) struct Host {
    file: PathBuf,
    trust_root: Option<PathBuf>,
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

    pub(crate) fn launcher(&self) -> Result<Launcher, Failure> {
        let trust_root = self.trust_root.as_deref().map_or_else(|| Ok(TrustRoot::sigstore()), TrustRoot::read)?;
        Ok(Launcher::new(self.file.with_file_name("providers.lock.json"), trust_root))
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

    /// Starts a provider for `work`, and stops it afterwards.
    pub(crate) async fn with_provider<T>(
        &self,
        provider: &str,
        needed: &[&'static Method],
        work: impl AsyncFnOnce(&Session<'_>) -> Result<T, Failure>,
    ) -> Result<T, Failure> {
        let launcher = self.host.launcher()?;
        // Before the start too, since the log of a provider that fails to start is printed.
        self.collect_secrets(provider, &Json::Null);
        let interrupt = Interrupt::listen()?;
        let connection = tokio::select! {
            connection = launcher.start(provider, needed) => connection?,
            () = interrupt.raised() => return Err(Failure::work("cancelled; nothing was changed")),
        };
        let session = Session::new(&self.host.reporter, interrupt, connection)?;
        self.collect_secrets(provider, &session.schema);
        let result = work(&session).await;
        session.provider.stop().await;
        result
    }

    fn collect_secrets(&self, provider: &str, schema: &Json) {
        let targets = self.configuration.environments.iter().map(|environment| &environment.target);
        for target in targets.filter(|target| target.provider == provider) {
            target.collect_secrets(schema, &mut self.host.reporter.secrets());
        }
    }
}

pub(crate) fn not_applied(stack: &str) -> Failure {
    Failure::work(format!("the stack `{stack}` does not exist yet; `apply` creates it"))
}
