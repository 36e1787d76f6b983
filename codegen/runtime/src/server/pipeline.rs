//! One request on its way through the phases to its handler. `phase_groups.rs` lists them.
//!
//! Checking parameters means decoding them, and they are decoded for the handler anyway. Where
//! nobody can observe the difference, their check is therefore postponed: it runs only before the
//! request waits for its body, or is rejected for any reason. An invalid parameter then takes
//! precedence, as if it had been checked in its phase. With six parameters, that saves 3,400
//! instructions.

use super::access::authorization::{Check, Denial};
use super::access::caller::Caller;
use super::access::cross_site;
use super::access::security::{Need, PresentedCredentials, presented_credentials};
use super::content::content_check::{check_content, check_parameters};
use super::content::json_form;
use super::content::receive::{self, ChosenMedia};
use super::content::upload::receive_parts;
use super::context::Context;
use super::deadline::until;
use super::handling::exchange::Exchange;
use super::handling::guard::{Panicked, guarded};
use super::handling::write::Write;
use super::phase_groups::Phase;
use super::policies::audit::{AuditEntry, AuditOutcome};
use super::policies::policy::{AuditPlace, AuditWhen};
use super::refusals::rejection::{Rejection, RejectionKind, Stage};
use super::refusals::response_text;
use super::responses::response::{HandlerResponse, write_response};
use super::service::Inner;
use super::surface::Fault;
use crate::json::decoding::meter::Meter;
use crate::message::fields::Fields;
use crate::message::received::{Message, Received};
use crate::message::streams::is_final;
use crate::message::{Format, InternalCause, Media, ResponseSpec};
use axum::body::Body;
use bytes::Bytes;
use std::future::poll_fn;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use tracing::Instrument;

/// One request, and what the phases have found out about it.
pub(super) struct Pipeline<'a> {
    inner: &'a Inner,
    context: &'a Arc<Context>,
    caller: Caller,
    /// The id of the object for which the caller has the required permission.
    object: Option<String>,
    /// The parameters and the content, as far as they have been received.
    message: Message,
    has_parameters: bool,
    parameter_check: ParameterCheck,
    body: RequestBody,
    /// The media types that the operation accepts; empty if it takes no body, or none was sent.
    accepted: &'static [Media],
    media: Option<ChosenMedia<'a>>,
}

#[derive(Clone, Copy)]
enum ParameterCheck {
    /// The phase has passed, or has not been reached.
    NotDue,
    Postponed {
        had_unread_body: bool,
    },
    /// The postponed check has failed. The response describes the connection as it was in the
    /// phase.
    Failed {
        had_unread_body: bool,
    },
}

enum RequestBody {
    Unread(Body),
    /// All bytes, before their media type was checked.
    Bytes(Bytes),
    /// The content is in the message.
    Received,
}

impl<'a> Pipeline<'a> {
    pub(super) fn new(inner: &'a Inner, context: &'a Arc<Context>, body: Body) -> Self {
        let declared =
            context.operation().request.body().filter(|_| !receive::is_absent(context, &body));
        Self {
            inner,
            context,
            caller: Caller::anonymous(),
            object: None,
            message: Message {
                status: 0,
                variant: 0,
                fields: Fields::none(),
                media: 0,
                received: Received::Absent,
            },
            has_parameters: false,
            parameter_check: ParameterCheck::NotDue,
            body: RequestBody::Unread(body),
            accepted: declared.map_or(&[], |body| body.media),
            media: None,
        }
    }

    /// Reads the parameters into the message, unless that has already happened.
    fn parameters(&mut self) -> &mut Fields {
        if !std::mem::replace(&mut self.has_parameters, true) {
            self.message.fields = self.context.parameters();
            self.repair();
        }
        &mut self.message.fields
    }

    /// Lets a tolerant server repair what has been received. Nothing is decoded before the
    /// parameters are read, so an earlier body waits for them.
    #[inline]
    fn repair(&mut self) {
        let context = &**self.context;
        if context.mode.is_lenient() && self.has_parameters {
            let meter = Meter::new(context);
            self.message.repair(context.mode, Some(&meter), context.operation().precheck);
        }
        if self.has_parameters && self.message.received.can_be_respelled() {
            self.respell_invalid_form();
        }
    }

    /// Reads HTML's numbers in a form, unless it's valid as it was sent.
    #[cold]
    fn respell_invalid_form(&mut self) {
        let context = &**self.context;
        let precheck = context.operation().precheck;
        let faults = {
            let meter = Meter::new(context);
            self.message.visit_metered(context.mode, Some(&meter), &mut |reader| precheck(reader))
        };
        if faults.content.is_some() {
            self.message.received.respell();
            self.repair();
        }
    }

    /// Checks the request phase by phase, then calls the handler.
    pub(super) async fn run(&mut self) -> Result<HandlerResponse, Rejection> {
        let context = self.context;
        let plan = &context.plan;
        let mut write = match self.check_groups().await.and_then(|()| Write::begin(context)) {
            Ok(write) => write,
            Err(rejection) => {
                self.check_postponed_parameters()?;
                return Err(rejection);
            }
        };
        let outcome = self.call_handler(plan.last, write.as_mut()).await;
        if outcome.is_err() {
            self.check_postponed_parameters()?;
        }
        if plan.operation.audit.is_some()
            && let Some(status) = self.failure_status(&outcome)
        {
            Box::pin(self.audit_failure(status)).await?;
        }
        outcome
    }

    async fn check_groups(&mut self) -> Result<(), Rejection> {
        let context = self.context;
        for phases in &context.plan.groups {
            self.check(phases).await?;
        }
        // Most requests have their body by now, or none, and save 45 instructions.
        if self.accepted.is_empty() || matches!(self.body, RequestBody::Received) {
            return Ok(());
        }
        self.receive_body().await
    }

    /// The status of the response, if the handler was called and did not succeed.
    fn failure_status(&self, outcome: &Result<HandlerResponse, Rejection>) -> Option<u16> {
        match outcome {
            Ok(response) => (!response.is_success).then(|| response.status()),
            Err(rejection) if rejection.stage == Stage::Call => {
                Some(rejection.response(self.inner.surface, Some(self.context.operation())).1)
            }
            Err(_) => None,
        }
    }

    /// Checks one group of phases. Phases that many operations do not have are boxed, so that their
    /// futures do not enlarge the future of every request.
    async fn check(&mut self, phases: &[Phase]) -> Result<(), Rejection> {
        match phases {
            [Phase::Unauthenticated] => {
                let context = self.context;
                let presented =
                    presented_credentials(self.inner.surface, &context.plan, &context.parts);
                if presented.is_empty() && context.plan.access.need != Need::Required {
                    return Ok(());
                }
                Box::pin(self.authenticate(presented)).await
            }
            [Phase::NotProvisioned] => Err(self.not_provisioned()),
            [Phase::Parameter] if self.can_postpone_parameters() => {
                self.parameter_check =
                    ParameterCheck::Postponed { had_unread_body: self.has_unread_body() };
                Ok(())
            }
            [Phase::Parameter] => self.check_parameters(),
            [Phase::Cursor] => self.open_cursor(),
            [Phase::Gate] => Box::pin(self.authorize()).await,
            [Phase::NotAcceptable] => self.check_accept(),
            [Phase::MediaType] if self.check_media_type().is_ok() => Ok(()),
            [Phase::MediaType] => Box::pin(self.refuse_media_type()).await,
            [Phase::TooLarge] => self.check_size().await,
            content => Box::pin(self.check_content(content)).await,
        }
    }

    /// Finds the first alternative whose credentials are valid and grant its scopes.
    async fn authenticate(
        &mut self,
        presented: Vec<PresentedCredentials<'_>>,
    ) -> Result<(), Rejection> {
        if presented.iter().any(|credentials| credentials.is_automatic) {
            cross_site::check(self.inner, self.context)?;
        }

        let mut lacking = None;
        let mut bearer_error = None;
        for credentials in presented {
            let required = credentials.requirement().scopes;
            let outcome =
                self.in_time(guarded(|| self.inner.handler.authenticate(credentials))).await?;
            match outcome? {
                Ok(caller) if required.iter().all(|scope| caller.has_scope(scope)) => {
                    self.caller = caller;
                    return Ok(());
                }
                Ok(caller) => lacking = lacking.or(Some((caller, required))),
                Err(failure) => {
                    let reason = failure.into_unmapped_problem(self.context)?;
                    tracing::debug!(%reason, "authentication failed");
                    bearer_error = bearer_error.or(reason.bearer_error);
                }
            }
        }
        match lacking {
            _ if self.context.plan.access.need == Need::None => Ok(()),
            Some((caller, required)) => {
                if caller.scopes().is_none() {
                    self.explain_missing_scopes();
                }
                Err(Rejection::insufficient_scope(required))
            }
            None => Err(Rejection::unauthenticated(bearer_error)),
        }
    }

    /// Logs once why callers are refused. An authenticator that checks scopes itself compiles, and
    /// nothing else tells its author.
    fn explain_missing_scopes(&self) {
        if !self.inner.has_explained_scopes.swap(true, Ordering::Relaxed) {
            tracing::warn!(
                operation = self.context.operation().id,
                "a caller gets 403 because the authenticator reported no scopes: return the \
                 granted ones with `Caller::with_scopes`"
            );
        }
    }

    /// Limits code of the application to the deadline of the request.
    fn in_time<F: Future>(
        &self,
        work: F,
    ) -> impl Future<Output = Result<F::Output, Rejection>> + use<F> {
        until(self.context.deadline, work)
    }

    fn not_provisioned(&self) -> Rejection {
        Rejection::fault(
            Fault::NotProvisioned,
            response_text::not_provisioned(self.context.operation().id),
        )
    }

    fn can_postpone_parameters(&self) -> bool {
        self.context.plan.postpones_parameters
            && match &self.body {
                RequestBody::Unread(body) => receive::arrives_unasked(self.context, body),
                RequestBody::Bytes(_) | RequestBody::Received => true,
            }
    }

    fn check_postponed_parameters(&mut self) -> Result<(), Rejection> {
        let ParameterCheck::Postponed { had_unread_body } = self.parameter_check else {
            return Ok(());
        };
        self.parameter_check = ParameterCheck::NotDue;
        self.check_parameters()
            .inspect_err(|_| self.parameter_check = ParameterCheck::Failed { had_unread_body })
    }

    fn check_parameters(&mut self) -> Result<(), Rejection> {
        if self.parameters().parameters.is_empty() {
            return Ok(());
        }
        let operation = self.context.operation();
        let content = std::mem::replace(&mut self.message.received, Received::Absent);
        let meter = Meter::new(&**self.context);
        let faults = self.message.visit_metered(self.context.mode, Some(&meter), &mut |reader| {
            (operation.precheck)(reader);
        });
        self.message.received = content;

        if meter.is_refused() {
            return Err(receive::no_room(meter.exceeded_limit()));
        }
        check_parameters(operation, &faults).map_or(Ok(()), Err)
    }

    /// Replaces a sealed cursor by the position that it contains.
    #[cfg(feature = "cursors")]
    fn open_cursor(&mut self) -> Result<(), Rejection> {
        let operation = self.context.operation();
        let Some(rule) = operation.cursor else { return Ok(()) };
        let parameter =
            operation.request.fields.iter().position(|field| field.name == rule.parameter);
        let Some(index) = parameter else { return Ok(()) };
        let Some(json) = self.parameters().json(index).map(str::to_owned) else { return Ok(()) };
        let binding = super::policies::cursor_keys::Binding::of(self.context, &rule, &self.caller);
        let keys = self.inner.handler.cursors().ok_or_else(Rejection::internal)?;
        let position = keys.open(json.trim_matches('"'), &binding)?;
        self.parameters().open(index, &position);
        Ok(())
    }

    #[cfg(not(feature = "cursors"))]
    #[expect(
        clippy::unused_self,
        clippy::unnecessary_wraps,
        reason = "the signature of the feature `cursors`"
    )]
    fn open_cursor(&mut self) -> Result<(), Rejection> {
        Ok(())
    }

    async fn authorize(&mut self) -> Result<(), Rejection> {
        let operation = self.context.operation();
        let Some(rule) = operation.gate else { return Ok(()) };
        let id = self
            .context
            .object_id()
            .ok_or_else(|| Rejection::fault(Fault::Parameter, response_text::NO_OBJECT_ID))?;
        let check = Check {
            object: rule.object,
            id: &id,
            permission: rule.permission,
            operation: operation.id,
        };
        let span = tracing::debug_span!("gate", object = rule.object, permission = rule.permission);
        let decision = self
            .in_time(guarded(|| self.inner.handler.check(&self.caller, check)))
            .instrument(span);
        let unavailable =
            || Rejection::fault(Fault::GateUnavailable, response_text::AUTHORIZATION_UNAVAILABLE);
        let problem = match decision.await? {
            Ok(Ok(())) => {
                self.object = Some(id);
                return Ok(());
            }
            Ok(Err(Denial(problem))) => problem.ok_or_else(unavailable)?,
            Err(Panicked(cause)) => return Err(unavailable().caused_by(cause)),
        };
        self.object = Some(id);
        let response = write_response(self.context, &*problem, false);
        self.audit_denial(&response).await?;
        Err(Rejection::new(RejectionKind::Denied(Box::new(response)), ""))
    }

    fn check_accept(&self) -> Result<(), Rejection> {
        let operation = self.context.operation();
        if super::content::accept::is_acceptable(&self.context.parts.headers, operation) {
            return Ok(());
        }
        let media = operation.responses.iter().flat_map(ResponseSpec::media);
        let available: Vec<_> = media.map(|media| media.media_type).collect();
        Err(Rejection::fault(Fault::NotAcceptable, response_text::not_acceptable(&available)))
    }

    fn check_media_type(&mut self) -> Result<(), Rejection> {
        if self.media.is_none() && !self.accepted.is_empty() {
            let chosen = receive::choose_media(self.context, self.accepted)?;
            (self.media, self.message.media) = (Some(chosen), chosen.index);
        }
        Ok(())
    }

    /// Rejects a body for its media type, unless it is optional and empty. Clients label such a
    /// body as a form, or send it in chunks without a label.
    async fn refuse_media_type(&mut self) -> Result<(), Rejection> {
        let is_optional =
            self.context.operation().request.body().is_some_and(|body| !body.required);
        let timeout = self.inner.options.body_timeout;
        let assumed = receive::assume_media(self.context, self.accepted);
        let is_empty = (is_optional || assumed.is_some())
            && match &mut self.body {
                RequestBody::Unread(body) => receive::ends_empty(body, timeout).await,
                RequestBody::Bytes(bytes) => bytes.is_empty(),
                RequestBody::Received => false,
            };
        if is_empty && is_optional {
            self.accepted = &[];
            self.set_content(Received::Absent);
        } else if let Some(assumed) = assumed.filter(|_| !is_empty) {
            (self.media, self.message.media) = (Some(assumed), assumed.index);
        }
        self.check_media_type()
    }

    /// Receives the body. If its media type has not been checked yet, it is received whatever that
    /// is.
    async fn check_size(&mut self) -> Result<(), Rejection> {
        let accepted = self.accepted;
        let may_be_streamed = || accepted.iter().any(|media| media.format.is_streamed());
        let is_multipart = || {
            let chosen = receive::choose_media(self.context, accepted)
                .ok()
                .and_then(|own| accepted.get(own.index));
            chosen.is_some_and(|media| matches!(media.format, Format::Multipart(_)))
        };
        if self.media.is_some() || accepted.is_empty() || may_be_streamed() || is_multipart() {
            return self.receive_body().await;
        }
        self.receive_bytes().await
    }

    /// Receives the body according to its media type, unless that has already happened.
    async fn receive_body(&mut self) -> Result<(), Rejection> {
        if self.check_media_type().is_err() {
            Box::pin(self.refuse_media_type()).await?;
        }
        let Some(ChosenMedia { index, sent }) = self.media else { return Ok(()) };
        let Some(media) = self.accepted.get(index) else { return Ok(()) };
        match media.format {
            Format::Multipart(rules) => {
                if let Some(body) = self.take_stream(media)? {
                    let parts = Box::pin(receive_parts(body, self.context, rules)).await?;
                    self.set_content(parts);
                }
            }
            format if format.is_streamed() => {
                if let Some(body) = self.take_stream(media)? {
                    if !matches!(format, Format::Bytes) {
                        let room = self.context.room_for_items();
                        self.context.watch_body().set_room(Arc::new(room));
                    }
                    self.set_content(Received::streamed(body, Some(sent)));
                }
            }
            _ => self.receive_bytes().await?,
        }
        if matches!(media.format, Format::Form(_)) {
            self.treat_form_as_json()?;
        }
        if let RequestBody::Bytes(bytes) = &mut self.body {
            let received = receive::convert(self.context, std::mem::take(bytes), media, sent)?;
            self.set_content(received);
        }
        Ok(())
    }

    /// Selects the JSON variant for a form that has no variant of its own. As with JSON, an empty
    /// optional body is absent: many clients label it as a form by default.
    fn treat_form_as_json(&mut self) -> Result<(), Rejection> {
        let Some(body) = self.context.operation().request.body() else { return Ok(()) };
        let Some(variant) = body.form_variant else { return Ok(()) };
        self.message.media = variant.into();

        let RequestBody::Bytes(bytes) = &self.body else { return Ok(()) };
        if !body.required && bytes.is_empty() {
            self.set_content(Received::Absent);
            return Ok(());
        }
        json_form::check(self.inner, self.context, self.accepted, bytes)
    }

    fn set_content(&mut self, content: Received) {
        (self.message.received, self.body) = (content, RequestBody::Received);
        self.repair();
    }

    async fn receive_bytes(&mut self) -> Result<(), Rejection> {
        let limit = receive::limit(self.context, &self.inner.options);
        if let Some(body) = self.take_body(limit)? {
            let mut whole =
                receive::whole(body, &self.context.parts.extensions, limit, &self.inner.options);
            let bytes =
                poll_fn(|task| whole.poll_with(task, &mut || self.check_postponed_parameters()))
                    .await?;
            self.body = RequestBody::Bytes(bytes);
        }
        Ok(())
    }

    /// Takes the body for reading it while it arrives.
    fn take_stream(
        &mut self,
        media: &Media,
    ) -> Result<Option<crate::message::body::Body>, Rejection> {
        let (min, max) = media.length;
        let limit = receive::limit(self.context, &self.inner.options).min(max);
        let body = self.take_body(limit)?;
        body.map(|body| receive::streamed(body, (min, limit), self.context, &self.inner.options))
            .transpose()
    }

    /// Takes the body unless it was taken before. A body that announces too many bytes stays
    /// unread.
    fn take_body(&mut self, limit: u64) -> Result<Option<Body>, Rejection> {
        let RequestBody::Unread(body) = &mut self.body else { return Ok(None) };
        receive::check_length(body, limit)?;
        Ok(Some(std::mem::take(body)))
    }

    /// Whether the client may still be sending a body that nobody reads.
    pub(super) fn has_unread_body(&self) -> bool {
        if let ParameterCheck::Failed { had_unread_body } = self.parameter_check {
            return had_unread_body;
        }
        matches!(&self.body, RequestBody::Unread(body) if !http_body::Body::is_end_stream(body))
    }

    /// Checks the content before other phases. The decoded request is discarded.
    async fn check_content(&mut self, phases: &[Phase]) -> Result<(), Rejection> {
        self.receive_body().await?;
        // a stream can only be read once, by the handler
        if matches!(self.message.received, Received::Stream(_)) {
            return Ok(());
        }
        self.parameters();
        let precheck = self.context.operation().precheck;
        let meter = Meter::new(&**self.context);
        check_content(self.context, &self.message, phases, &meter, &mut |reader| precheck(reader))
            .map_or(Ok(()), Err)
    }

    async fn call_handler(
        &mut self,
        phases: &'static [Phase],
        write: Option<&mut Write<'_>>,
    ) -> Result<HandlerResponse, Rejection> {
        if self.context.plan.is_pass_through
            && let RequestBody::Unread(body) = &mut self.body
        {
            let body = std::mem::take(body).into();
            self.set_content(Received::streamed(body, None));
        }
        self.parameters();
        let context = self.context;
        let caller = &self.caller;
        let object = self.object.as_deref();
        let handler = &*self.inner.handler;
        let message = &mut self.message;
        let response = guarded(move || {
            handler.call(Exchange { handler, context, caller, object, message, phases })
        });
        // Without a deadline, skipping the future of `until` saves 60 instructions.
        let outcome = match (write, context.handler_deadline()) {
            (Some(write), _) => write.finish(response).await.map_err(Rejection::after_call)?,
            (None, None) => response.await,
            (None, deadline) => until(deadline, response).await.map_err(Rejection::after_call)?,
        };

        // A handler that ignores an error in its request's body has only seen a part of it.
        if matches!(&outcome, Ok(Ok(response)) if response.is_success)
            && let Some(error) = context.take_body_error()
            && is_final(&error, context.mode)
        {
            tracing::warn!(%error, "the request body has failed, which overrides a success");
            return Err(receive::rejection(error).after_call());
        }
        outcome.unwrap_or_else(|panicked| Err(Rejection::from(panicked).after_call()))
    }

    /// Writes the audit entry for a handler that did not succeed, if the contract asks for it.
    async fn audit_failure(&mut self, status: u16) -> Result<(), Rejection> {
        let audit = self.context.operation().audit;
        if !audit
            .is_some_and(|rule| rule.when == AuditWhen::Always && rule.place == AuditPlace::Adapter)
        {
            return Ok(());
        }
        let entry = self.audit_entry(status);
        self.audit(entry).await
    }

    /// Writes the audit entry for a denied permission. Other problems of the authorization check
    /// are not recorded, because nothing was decided.
    async fn audit_denial(&mut self, response: &HandlerResponse) -> Result<(), Rejection> {
        let denied = self.context.operation().response_for(Fault::Denied);
        let denied = denied.and_then(|index| self.inner.surface.response(index));
        if denied.is_none_or(|denied| denied.status != response.status()) {
            return Ok(());
        }
        let entry = self.audit_entry(response.status()).map(|entry| entry.with_problem(response));
        self.audit(entry).await
    }

    fn audit_entry(&self, status: u16) -> Option<AuditEntry> {
        AuditEntry::of(
            self.context,
            &self.caller,
            self.object.clone(),
            AuditOutcome::Failed(status),
        )
    }

    async fn audit(&mut self, entry: Option<AuditEntry>) -> Result<(), Rejection> {
        let Some(entry) = entry else { return Ok(()) };
        guarded(|| self.inner.handler.audit(entry)).await?.map_err(|unavailable| {
            tracing::error!(%unavailable, "the audit entry cannot be written");
            let cause = format!("the audit entry cannot be written: {unavailable}");
            Rejection::internal().caused_by(InternalCause::new(cause))
        })
    }
}
