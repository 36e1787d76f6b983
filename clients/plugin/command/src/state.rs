//! The state of a project: where it is, and how commands read and lock its stacks.

use std::path::PathBuf;

use counterpart_clients::console::Failure;
use counterpart_clients::journal::Location;
use counterpart_grpc::Method;
use plugin::types::StoredPlan;

use crate::host::Project;
use crate::planning::require_readable_state;
use crate::session::Session;
use crate::stack::Stack;
use crate::store::record::{Record, Unsettled};
use crate::store::{StateError, Store, rescued};

impl Project {
    pub(crate) fn location(&self) -> Result<Location, Failure> {
        let invalid = |source: &str, problem: String| {
            Failure::usage(format!("{source} is invalid: {problem}"))
        };
        match (&self.host.state, &self.configuration.state) {
            (Some(text), _) => {
                text.parse().map_err(|problem| invalid("`--state` or COUNTERPART_STATE", problem))
            }
            (None, Some(text)) => {
                match text.parse().map_err(|problem| invalid("the `state` key", problem))? {
                    Location::File(path) => {
                        Ok(Location::File(self.host.file.with_file_name("").join(path)))
                    }
                    server => Ok(server),
                }
            }
            (None, None) => Ok(Location::File(self.default_state())),
        }
    }

    pub(crate) fn default_state(&self) -> PathBuf {
        self.host.folder().join("stacks.db")
    }

    /// Opens the state, and creates it if it is missing.
    pub(crate) async fn store(&self) -> Result<Store, Failure> {
        let location = self.location()?;
        if matches!(&location, Location::File(path) if path.starts_with(self.host.folder())) {
            self.host.private_folder()?;
        }
        Ok(Store::open(&location).await?.with_lock_wait(self.host.lock_wait()))
    }

    /// Opens the state if it exists, so that a mistyped location leaves nothing behind.
    pub(crate) async fn find_store(&self) -> Result<Option<Store>, Failure> {
        Ok(Store::find(&self.location()?)
            .await?
            .map(|store| store.with_lock_wait(self.host.lock_wait())))
    }

    /// Reads the record of a stack without its lock, and tells the user if it may be out of date.
    pub(crate) async fn observe(&self, environment: &str) -> Result<Option<Record>, Failure> {
        let Some(mut store) = self.find_store().await? else { return Ok(None) };
        let record = store.observe(&self.stack_name(environment)).await?;
        self.note_unsettled(record.as_ref());
        Ok(record)
    }

    /// The record of a stack that was applied before.
    pub(crate) async fn existing(&self, environment: &str) -> Result<Record, Failure> {
        self.observe(environment).await?.ok_or_else(|| self.missing(environment))
    }

    /// Locks a stack, which may be new.
    pub(crate) async fn lock(&self, store: Store, environment: &str) -> Result<Stack, StateError> {
        let mut stack =
            Stack::lock(store, self.stack_name(environment), self.host.folder()).await?;
        self.recover(&mut stack).await?;
        Ok(stack)
    }

    /// Locks a stack that was applied before, and returns a copy of its record too. It need not be
    /// in the configuration.
    pub(crate) async fn lock_existing(
        &self,
        environment: &str,
    ) -> Result<(Stack, Record), Failure> {
        let store = self.find_store().await?.ok_or_else(|| self.missing(environment))?;
        let stack = self.lock(store, environment).await?;
        let record = stack.record.clone().ok_or_else(|| self.missing(environment))?;
        Ok((stack, record))
    }

    /// Reads the record of a locked stack, unless a newer one waits in a file.
    pub(crate) async fn recover(&self, stack: &mut Stack) -> Result<(), StateError> {
        stack.record = stack.store.recover(&stack.name).await?;
        if let Some(advice) =
            unsettled(stack.record.as_ref()).and_then(|unsettled| self.rescue_advice(unsettled))
        {
            return Err(StateError::Unavailable(format!(
                "{advice}, or delete the file; nothing was changed"
            )));
        }
        self.note_unsettled(stack.record.as_ref());
        Ok(())
    }

    /// Starts the provider of a stored plan for `work`, if it can read the state in it.
    pub(crate) async fn with_provider_of<T>(
        &self,
        plan: &StoredPlan,
        method: &'static Method,
        work: impl AsyncFnOnce(&Session<'_>) -> Result<T, Failure>,
    ) -> Result<T, Failure> {
        let checked = async |session: &Session<'_>| {
            require_readable_state(session, Some(plan))?;
            Box::pin(work(session)).await
        };
        Box::pin(self.with_provider(&plan.provider_id, &[method], checked)).await
    }

    /// The error for a stack that the state does not have.
    pub(crate) fn missing(&self, environment: &str) -> Failure {
        match (self.environment(environment), self.location()) {
            (Err(failure), _) | (_, Err(failure)) => failure,
            // `apply` would send the operator back to `recover`.
            (Ok(_), Ok(location)) if self.host.reporter.is_recovering => Failure::work(format!(
                "the state at `{location}` doesn't contain `{}`, so there's nowhere to record its \
                 resources\nafter `state forget`, restore it with `state versions` and `state \
                 rollback`; if it was applied elsewhere, use `--state`; if its state is lost, \
                 delete the unrecorded resources and the provider's list of them yourself",
                self.stack_name(environment)
            )),
            (Ok(_), Ok(location)) => Failure::work(format!(
                "the stack `{}` does not exist yet; run `apply` to create it\nusing the state at \
                 `{location}`; if the stack was applied elsewhere, use `--state` or `state import`",
                self.stack_name(environment)
            )),
        }
    }

    fn note_unsettled(&self, record: Option<&Record>) {
        let reporter = &self.host.reporter;
        let Some(Record { facts, .. }) = record.filter(|_| !reporter.is_recovering) else { return };

        // The note about a failed `apply` recommends `refresh`, which can't find unrecorded
        // resources.
        if let Some(unsettled) = &facts.unsettled
            && !(facts.unrecorded.is_some() && unsettled.is_failed_apply())
        {
            let text = self.rescue_advice(unsettled).unwrap_or_else(|| unsettled.describe());
            reporter.note(&format!("note: {text}"));
        }
        if let Some(unrecorded) = &facts.unrecorded {
            reporter.note(&format!("note: {}", unrecorded.describe()));
        }
    }

    fn rescue_advice(&self, unsettled: &Unsettled) -> Option<String> {
        let path =
            rescued(&self.host.folder(), &unsettled.id).filter(|_| unsettled.was_interrupted())?;
        let operation = &unsettled.operation;
        let path = path.display();
        Some(format!(
            "the result of the last `{operation}` could not be stored; run `state import {path} \
             --replace`"
        ))
    }
}

fn unsettled(record: Option<&Record>) -> Option<&Unsettled> {
    record?.facts.unsettled.as_ref()
}
