//! Calls of a running provider.

mod checkpoints;
mod cleanup;
mod extensions;
mod log;

use std::cell::Cell;
use std::time::Duration;

use counterpart_clients::console::{Failure, Line};
use counterpart_grpc::{
    CallError, Effect, EventHead, EventMessage, EventStream, Method, MethodError, RetryPolicy,
};
use counterpart_plugin_launcher::{Connection, Reason as Crash};
use plugin::types::{ConfigSchema, ProviderState};
use serde_json::Value as Json;
use sha2::{Digest, Sha256};

use self::cleanup::Cleanup;
use crate::call_failure::CallFailure;
use crate::event::{Event, describe};
use crate::host::Project;
use crate::interrupt::{Interrupt, Reason};
use crate::reporter::Reporter;

pub(crate) struct Session<'h> {
    pub(crate) reporter: &'h Reporter,
    pub(crate) interrupt: Interrupt,
    pub(crate) provider: Connection,
    /// The JSON schema of the provider's settings, or `true`, which allows everything.
    pub(crate) schema: Json,
    /// How long a provider that cannot report the end of a cancelled change has to be idle.
    idle_time: Duration,
}

impl Project {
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
        session.provider.shut_down().await;
        // With `--json`, the result is the last line.
        if !session.reporter.is_json() {
            session.print_waiting_log();
        }
        result
    }
}

impl<'h> Session<'h> {
    pub(crate) fn new(
        reporter: &'h Reporter,
        interrupt: Interrupt,
        provider: Connection,
    ) -> Result<Self, Failure> {
        let description = provider.description();
        reporter.note(&format!(
            "provider `{}` {}",
            description.provider_id, description.provider_version
        ));
        let schema = description.config_schema.as_ref().map_or(Ok(Json::Bool(true)), parse_schema);
        let schema = schema.map_err(|problem| {
            Failure::work(format!(
                "provider `{}`: invalid configuration schema: {problem}",
                description.provider_id
            ))
        })?;
        let idle_time = cleanup::idle_time()?;
        Ok(Self { reporter, interrupt, provider, schema, idle_time })
    }

    pub(crate) fn offers(&self, method: &Method) -> bool {
        self.provider.description().operations.iter().any(|offered| {
            offered.name == method.operation
                && offered.version.is_some_and(|version| version.major == method.version.0)
        })
    }

    pub(crate) fn has_capability(&self, name: &str) -> bool {
        self.provider.description().capabilities.iter().any(|capability| capability == name)
    }

    /// Calls an operation that changes nothing, again after errors for which the contract allows
    /// it.
    pub(crate) async fn read<R, E, F>(&self, call: impl FnMut() -> F) -> Result<R, Failure>
    where
        E: MethodError,
        F: Future<Output = Result<R, CallError<E>>>,
    {
        self.try_read(call).await.map_err(|failure| self.reporter.failed(&failure))
    }

    /// Like [`Self::read`], for a call whose failure is not that of the command.
    pub(crate) async fn try_read<R, E, F>(&self, call: impl FnMut() -> F) -> Result<R, CallFailure>
    where
        E: MethodError,
        F: Future<Output = Result<R, CallError<E>>>,
    {
        self.run(RetryPolicy::default().run(call), &Cell::new(false)).await
    }

    /// Calls an operation once, and prints its events.
    pub(crate) async fn follow<V, E>(
        &self,
        call: impl Future<Output = Result<EventStream<V, E>, CallError<E>>>,
    ) -> Result<V::Done, CallFailure>
    where
        V: EventMessage<Kind: Into<Event>>,
        E: MethodError,
    {
        self.follow_and_inspect(call, |_| {}).await
    }

    /// Like [`Self::follow`], and passes each event to `inspect` too.
    pub(crate) async fn follow_and_inspect<V, E>(
        &self,
        call: impl Future<Output = Result<EventStream<V, E>, CallError<E>>>,
        inspect: impl FnMut(&Event),
    ) -> Result<V::Done, CallFailure>
    where
        V: EventMessage<Kind: Into<Event>>,
        E: MethodError,
    {
        let store = async |_| Err("this operation has no state to store".to_owned());
        self.follow_with_checkpoints(call, store, inspect).await
    }

    /// Like [`Self::follow_and_inspect`]. `store` makes a checkpoint of the provider durable, or
    /// says why it cannot.
    ///
    /// Checkpoints also arrive while the provider cleans up after a cancellation.
    pub(crate) async fn follow_with_checkpoints<V, E>(
        &self,
        call: impl Future<Output = Result<EventStream<V, E>, CallError<E>>>,
        store: impl AsyncFnMut(ProviderState) -> Result<(), String>,
        mut inspect: impl FnMut(&Event),
    ) -> Result<V::Done, CallFailure>
    where
        V: EventMessage<Kind: Into<Event>>,
        E: MethodError,
    {
        let has_changes = Cell::new(false);
        let mut observer = Observer {
            session: self,
            operation: E::METHOD.operation,
            line: None,
            has_changes: &has_changes,
        };
        let events = async {
            let stream = call.await?;
            let done = stream.done_after(|next| {
                let event: Event = next.event.into();
                inspect(&event);
                observer.see(next.head, &event);
            });
            done.await
        };
        let run = Box::pin(self.run(events, &has_changes));
        let result = if E::METHOD.effect == Effect::Mutate {
            self.with_checkpoints(store, run).await
        } else {
            run.await
        };
        if let Some(line) = observer.line {
            line.finish(match &result {
                Ok(_) => "done",
                Err(failure) if failure.is_cancelled() => "cancelled",
                Err(_) => "failed",
            });
        }
        result
    }

    /// Runs a call to its end. After a cancellation or a timeout, that is the end of the provider's
    /// handler.
    async fn run<T, E: MethodError>(
        &self,
        call: impl Future<Output = Result<T, CallError<E>>>,
        has_changes: &Cell<bool>,
    ) -> Result<T, CallFailure> {
        if self.interrupt.reason().is_some() {
            return Err(CallFailure::not_begun(E::METHOD));
        }
        let work = async {
            let mut failure = match self.unless_interrupted(call).await {
                Some(Ok(response)) => return Ok(response),
                Some(Err(error)) => self.explain(error).await,
                None => CallFailure::cancelled(E::METHOD, has_changes.get()),
            };
            let is_handler_cancelled = self.provider.is_running()
                && (failure.is_cut_off() || self.interrupt.reason().is_some());
            if is_handler_cancelled && self.wait_for_cleanup(E::METHOD).await == Cleanup::Killed {
                failure
                    .detail
                    .message
                    .push_str(", and the provider was killed before it finished cleaning up");
            }
            Err(failure)
        };
        self.with_log(work).await
    }

    /// Returns nothing if the call was cancelled, which happens when it is dropped.
    async fn unless_interrupted<T>(&self, call: impl Future<Output = T>) -> Option<T> {
        tokio::select! {
            biased;
            () = self.interrupt.raised() => None,
            result = call => Some(result),
        }
    }

    async fn explain<E: MethodError>(&self, error: CallError<E>) -> CallFailure {
        let crash = self.provider.crash(&error).await;
        let mut failure = CallFailure::from(error);
        if let Some(crash) = crash
            && let Crash::Ended { status, .. } = crash.reason
        {
            failure.detail.message = format!("the provider's process exited: {status}");
            failure.detail.recent_log = crash.log;
        }
        failure
    }
}

/// Prints the events of a call, and remembers what they tell about its effect.
struct Observer<'s> {
    session: &'s Session<'s>,
    operation: &'static str,
    /// Begins with the first progress.
    line: Option<Line>,
    has_changes: &'s Cell<bool>,
}

impl Observer<'_> {
    fn see(&mut self, head: EventHead, event: &Event) {
        let Session { reporter, interrupt, .. } = self.session;
        self.has_changes.set(self.has_changes.get() || event.is_change());
        if let Event::Log(log) = event {
            self.session.print_detail(log);
        }
        if let Event::Progress(progress) = event {
            let line = self.line.get_or_insert_with(|| reporter.line(self.operation));
            line.update(&reporter.secrets().printable(&describe(progress)));
        }
        let is_output = matches!(event, Event::Entry(_) | Event::Stdout(_) | Event::Stderr(_));
        if reporter.event(head, event).is_err() && is_output {
            interrupt.raise(Reason::ReaderGone);
        }
    }
}

fn parse_schema(schema: &ConfigSchema) -> Result<Json, String> {
    if schema.media_type != "application/schema+json" {
        return Err(format!("unknown media type `{}`", schema.media_type));
    }
    if Sha256::digest(&schema.document).as_slice() != schema.sha256 {
        return Err("it does not match its digest".to_owned());
    }
    serde_json::from_slice(&schema.document).map_err(|error| error.to_string())
}
