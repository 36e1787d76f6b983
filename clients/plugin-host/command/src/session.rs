//! Calls of a running provider.

use std::convert::Infallible;

use counterpart_console::{Failure, Line};
use counterpart_grpc::{CallError, EventHead, EventMessage, EventStream, Method, MethodError, RetryPolicy};
use counterpart_plugin_launcher::{Connection, LogLevel, Reason as Crash};
use plugin::types::{ConfigSchema, OperationError, ProviderState};
use serde_json::Value as Json;
use sha2::{Digest, Sha256};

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
        session.provider.stop().await;
        result
    }
}

impl<'h> Session<'h> {
    pub(crate) fn new(reporter: &'h Reporter, interrupt: Interrupt, provider: Connection) -> Result<Self, Failure> {
        let description = provider.description();
        reporter.note(&format!("provider `{}` {}", description.provider_id, description.provider_version));
        let schema = description.config_schema.as_ref().map_or(Ok(Json::Bool(true)), parse_schema);
        let schema = schema.map_err(|problem| {
            Failure::work(format!("provider `{}`: invalid configuration schema: {problem}", description.provider_id))
        })?;
        Ok(Self { reporter, interrupt, provider, schema })
    }

    /// Calls an operation that changes nothing, again after errors for which the contract allows it.
    pub(crate) async fn read<R, E, F>(&self, call: impl FnMut() -> F) -> Result<R, Failure>
    where
        E: MethodError<Detail = OperationError>,
        F: Future<Output = Result<R, CallError<E>>>,
    {
        let failure = match self.unless_interrupted(RetryPolicy::default().run(call)).await {
            Some(Ok(response)) => return Ok(response),
            Some(Err(error)) => self.explain(error).await,
            None => CallFailure::cancelled(E::METHOD, false),
        };
        Err(self.reporter.failed(&failure))
    }

    /// Calls an operation once, and prints its events.
    pub(crate) async fn follow<V, E>(
        &self,
        call: impl Future<Output = Result<EventStream<V, E>, CallError<E>>>,
    ) -> Result<V::Done, CallFailure>
    where
        V: EventMessage<Kind: Into<Event>>,
        E: MethodError<Detail = OperationError>,
    {
        self.follow_with_checkpoints(call, async |_| Err("this operation has no state to store".to_owned())).await
    }

    /// Like [`Self::follow`]. `store` makes a checkpoint of the provider durable, or says why it cannot.
    pub(crate) async fn follow_with_checkpoints<V, E>(
        &self,
        call: impl Future<Output = Result<EventStream<V, E>, CallError<E>>>,
        _store: impl AsyncFnMut(ProviderState) -> Result<(), String>,
    ) -> Result<V::Done, CallFailure>
    where
        V: EventMessage<Kind: Into<Event>>,
        E: MethodError<Detail = OperationError>,
    {
        let mut observer = Observer { session: self, operation: E::METHOD.operation, line: None, has_changes: false };
        let events = async { call.await?.done_after(|next| observer.see(next.head, &next.event.into())).await };
        let (result, end) = match self.unless_interrupted(events).await {
            Some(Ok(done)) => (Ok(done), "done"),
            Some(Err(error)) => (Err(self.explain(error).await), "failed"),
            None => (Err(CallFailure::cancelled(E::METHOD, observer.has_changes)), "cancelled"),
        };
        if let Some(line) = observer.line {
            line.finish(end);
        }
        result
    }

    /// Returns nothing if the call was cancelled, which happens when it is dropped.
    async fn unless_interrupted<T>(&self, call: impl Future<Output = T>) -> Option<T> {
        tokio::select! {
            biased;
            () = self.interrupt.raised() => None,
            result = call => Some(result),
            never = self.forward_log() => match never {},
        }
    }

    /// Prints warnings and errors in the provider's log.
    async fn forward_log(&self) -> Infallible {
        while let Some(line) = self.provider.log_line().await {
            if matches!(line.level, LogLevel::Warn | LogLevel::Error) {
                self.reporter.note(&line.text);
            }
        }
        std::future::pending().await
    }

    async fn explain<E: MethodError<Detail = OperationError>>(&self, error: CallError<E>) -> CallFailure {
        let crash = self.provider.crash(&error).await;
        let mut failure = CallFailure::from(error);
        if let Some(crash) = crash
            && let Crash::Ended { status, .. } = crash.reason
        {
            failure.detail.message = format!("the process of the provider has ended: {status}");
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
    has_changes: bool,
}

impl Observer<'_> {
    fn see(&mut self, head: EventHead, event: &Event) {
        let Session { reporter, interrupt, .. } = self.session;
        self.has_changes |= event.is_change();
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
