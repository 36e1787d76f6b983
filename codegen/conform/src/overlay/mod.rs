//! Turns what a server has done into an OpenAPI Overlay that corrects its document.
//!
//! This file reduces each response to its differences from the document as it arrives, and keeps no
//! body. A response comes from a run, or from a file through `saved`. 5xx responses are ignored, and
//! `remainder` lists the mismatches that have no repair. These files repair the rest:
//!
//! - `responses` adds undeclared statuses, and the undeclared bodies and media types of errors.
//!   `shape` infers an error body's schema, and `error_schemas` names it, as in `ObservedNotFound`.
//! - `media_types` adds the undeclared media types of successes.
//! - `unions` turns an error's schema into a union if the server also sends a different JSON type.
//! - `envelopes` replaces the schema if a body is wrapped in another object, or is a list instead
//!   of an object or the reverse. `layout` detects those cases.
//! - `walk` compares a body with its schema. `schemas` then allows `null`, adds `enum` values and
//!   relaxes `required`. `wrong_types` turns a property of the wrong type into a union, and
//!   `undeclared` declares the extra properties in successful responses. `writes` finds the request
//!   bodies that need the same change.
//! - `redirects` corrects a path's trailing slash.
//!
//! Three files detect unsafe repairs: `usage` finds the schemas that requests also use, `page` the
//! arrays that a pager may need, and `sent` the values that only echo the run's requests.
//!
//! `source` provides the document, and `keywords` interprets `$ref`, `allOf`, unions and `nullable`
//! in each OpenAPI version. The repairs read the document and not the model, because an action
//! needs the place of a keyword as it is written.
//!
//! `action` builds the actions and their JSONPath targets, `yaml` formats them, and `file` writes
//! the overlay or appends to an existing one. `summary` reports what was repaired and what wasn't.

mod action;
mod envelopes;
mod error_schemas;
mod file;
mod keywords;
mod layout;
mod media_types;
mod page;
mod redirects;
mod remainder;
mod responses;
mod saved;
mod schemas;
mod sent;
mod shape;
mod source;
mod summary;
mod undeclared;
mod unions;
mod usage;
mod walk;
mod writes;
mod wrong_types;
mod yaml;

use std::collections::{BTreeSet, HashSet};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};

use counterpart::client::reports_failure;
use counterpart_document::load::{Identity, Node};
use counterpart_model::{Contract, Operation, Status};
use counterpart_openapi::node_at;
use counterpart_values::resources::title;
use serde_json::Value;

use crate::Validator;
use crate::client::Response;
use crate::envelope::Misfit;
use crate::hints::Hints;
use crate::id::Key;
use crate::response::{Comparison, compare, declares_media_type, find_misfit, is_in_range};
use action::Actions;
use envelopes::Envelopes;
use error_schemas::ErrorSchemas;
use file::OutputFile;
use keywords::refuses_type_of;
use layout::Layout;
use media_types::MediaTypes;
use page::PageLists;
pub use redirects::MovedOperation;
use redirects::Redirects;
use remainder::Remainder;
use responses::Cases;
use schemas::Deviations;
use sent::SentValues;
pub(crate) use source::Texts;
use source::{Original, Source};
pub use summary::RepairSummary;
use unions::Unions;
use walk::Walk;

/// An overlay that adds to a document what its server does: statuses, error bodies, envelopes,
/// `null`, values of enums, other types, undeclared properties, and required properties that are
/// missing. It also corrects a path's trailing slash. Responses with a status from 500 on are
/// ignored, as are successes that report a failure.
///
/// An operation that never succeeds gets no action, since its errors usually mean that the run was
/// missing credentials or values.
///
/// ```no_run
/// # use counterpart_conform::http::{Client, Document, Format, Options, Overlay, Plan, Report};
/// # let client = Client::new("http://localhost:8080", Vec::new(), std::time::Duration::from_secs(10))?;
/// let (document, hints) = Document::open("openapi.yaml")?;
/// let overlay = Overlay::open("observed.yaml".as_ref(), &hints, &[])?;
/// let plan = Plan::new(Options::default()).hints(hints).record(&overlay);
/// plan.check_server(&client, &document, &mut Report::new(Format::Text)).map_err(|error| error.to_string())?;
/// println!("{} actions", overlay.write()?.actions);
/// # Ok::<(), String>(())
/// ```
///
/// Clones share their observations.
#[derive(Debug, Clone)]
pub struct Overlay {
    file: OutputFile,
    original: Arc<Original>,
    observations: Arc<Mutex<Observations>>,
}

/// The result of [`Overlay::write`].
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct WrittenOverlay {
    /// The number of new actions.
    pub actions: usize,
    /// A sentence for each difference that no action can express. It may contain any text of the
    /// document.
    pub omissions: Vec<String>,
    /// A sentence for each difference that needs no action, since a client loses nothing.
    pub harmless: Vec<String>,
    /// A line for each difference that the new actions repair.
    pub repairs: Vec<String>,
    /// The operations that were only redirected. It takes another run to check their responses.
    pub moved: Vec<MovedOperation>,
    /// True if a property has become a union, or has gained a variant.
    pub has_union: bool,
}

#[derive(Debug, Default)]
struct Observations {
    /// The operations that get actions.
    repairable: HashSet<Identity>,
    cases: Cases,
    deviations: Deviations,
    envelopes: Envelopes,
    unions: Unions,
    redirects: Redirects,
    media_types: MediaTypes,
    remainder: Remainder,
    /// A sentence for each success that's a web page or reports a failure, and doesn't match its schema.
    failures: BTreeSet<String>,
    sent: SentValues,
    /// `None` until the first body is compared.
    page_lists: Option<PageLists>,
}

/// A response, and what a run knows about it.
pub(crate) struct Observation<'o> {
    pub(crate) contract: &'o Contract,
    pub(crate) validator: &'o Validator<'o>,
    pub(crate) operation: &'o Operation,
    /// The URL of the request.
    pub(crate) url: &'o str,
    /// True for a valid request to an operation that hasn't succeeded yet.
    pub(crate) is_first_attempt: bool,
    /// True if the user has supplied the response, without most of its headers.
    pub(crate) is_saved: bool,
    pub(crate) response: &'o Response,
    pub(crate) comparison: &'o Comparison<'o>,
    pub(crate) misfit: Option<&'o Misfit>,
    /// Is false if the document need not declare the status, such as 401 for a request without
    /// credentials.
    pub(crate) needs_declaration: bool,
    /// Returns true for a text that contains a secret, or that is a value of the request.
    pub(crate) is_private: &'o dyn Fn(&str) -> bool,
    /// Returns true for a text that any request of the run has written.
    pub(crate) was_written: &'o dyn Fn(&str) -> bool,
}

impl Overlay {
    /// Prepares the file at `path`, for the document of these hints and the overlays with which it
    /// was read.
    ///
    /// If the file is the last of these overlays, [`write`](Self::write) adds to it. Any other file
    /// with content is an error.
    pub fn open(path: &Path, hints: &Hints, overlays: &[PathBuf]) -> Result<Self, String> {
        let texts = hints
            .texts
            .as_ref()
            .ok_or("overlays can only correct OpenAPI documents, not protos")?;
        let file = OutputFile::open(path, overlays)?;
        let original = Arc::new(Original::load(texts, overlays)?);
        Ok(Self { file, original, observations: Arc::default() })
    }

    /// Returns true if a file is the result of [`write`](Self::write).
    pub fn has_written(path: &Path) -> bool {
        file::has_own_head(path)
    }

    /// Writes the actions for all responses so far. Call it once, after the run.
    ///
    /// If nothing has succeeded or moved, no file is created.
    pub fn write(&self) -> Result<WrittenOverlay, String> {
        let mut guard = self.observations.lock().unwrap_or_else(PoisonError::into_inner);
        let observations = &mut *guard;
        observations.cases.retain(&observations.repairable);
        let source = self.original.source();
        let mut actions = Actions::default();
        let mut schemas = ErrorSchemas::new(&source);
        observations.cases.describe(&source, &mut schemas, &mut actions);
        observations.deviations.describe(&source, &mut actions);
        observations.unions.describe(&source, &observations.deviations, &mut schemas, &mut actions);
        observations.envelopes.describe(&source, &mut actions);
        observations.media_types.describe(&source, &mut actions);
        let moved = observations.redirects.describe(&source, &mut actions);
        observations.remainder.describe(&mut actions);
        for failure in &observations.failures {
            actions.omit(failure, "a repair would make that a success");
        }

        // The new schemas come before the actions that refer to them.
        let users = std::mem::take(&mut actions.list);
        schemas.describe(&mut actions);
        actions.list.extend(users);

        if !actions.list.is_empty() || !observations.repairable.is_empty() {
            self.file.write(&actions.list)?;
        }
        Ok(WrittenOverlay {
            actions: actions.list.len(),
            omissions: actions.omissions.into_iter().collect(),
            harmless: actions.harmless.into_iter().collect(),
            repairs: actions.repairs,
            moved,
            has_union: actions.has_union,
        })
    }

    /// Records the value of a parameter, a part or a body that is about to be sent.
    pub(crate) fn note_sent(&self, name: &str, value: &Value) {
        self.observations.lock().unwrap_or_else(PoisonError::into_inner).sent.note(name, value);
    }

    pub(crate) fn observe(&self, observation: &Observation<'_>) {
        // A server error is a fault to fix, and a status beyond 599 cannot be declared.
        if !(200..500).contains(&observation.response.status) {
            return;
        }
        let source = self.original.source();
        // The conversion of Swagger 2.0 leaves operations in their places.
        let Some(operation) = node_at(source.resolver.workspace(), &observation.operation.origin)
        else {
            return;
        };
        let mut observations = self.observations.lock().unwrap_or_else(PoisonError::into_inner);
        let mut add =
            |observation: &Observation<'_>| observations.add(&source, operation, observation);
        match media_types::relabeled(observation) {
            Some(response) => observation.as_if(&response, add),
            None => add(observation),
        }
    }
}

/// The values in a body with another layout that the declared schema describes.
#[derive(Clone, Copy)]
enum Values<'v> {
    /// Each stands for a whole body, so it may be a page.
    Bodies(&'v [Value]),
    Items(&'v [Value]),
}

impl Observations {
    fn add<'w>(&mut self, source: &Source<'w>, operation: Node<'w>, observation: &Observation<'_>) {
        let Observation { response, comparison, misfit, .. } = *observation;
        if self.redirects.observe(observation) {
            return;
        }
        // A repair would turn this failure into a success.
        let is_web_page =
            response.header("content-type").is_some_and(|it| is_in_range(it, "text/html"))
                && response.body.trim_ascii_start().starts_with(b"<")
                && !declares_media_type(observation.contract, observation.operation, response);
        if response.status < 300 && (is_web_page || reports_failure(&response.body)) {
            if !comparison.mismatches.is_empty() || misfit.is_some() {
                let (title, status) = (title(observation.operation), response.status);
                let body = if is_web_page { "a web page" } else { "reports a failure" };
                let sentence = format!("{title} responds with {status} and {body}");
                self.failures.insert(sentence);
            }
            return;
        }
        if response.status < 400 || observation.is_saved {
            self.repairable.insert(operation.identity());
        } else if !self.repairable.contains(&operation.identity()) {
            // A case can be dropped if no success follows, but a change to a shared schema can't.
            return self.cases.observe(operation, observation);
        }
        if self.media_types.observe(operation, observation) {
            return;
        }
        // Declaring the status now would copy the schema without its repairs.
        if self.compare_as_declared(source, operation, observation).is_some_and(|count| count > 0) {
            return;
        }

        self.cases.observe(operation, observation);
        let schema = declared_schema(source, operation, observation);
        let body = schema.zip(response.json());
        let layout = body
            .as_ref()
            .and_then(|(schema, body)| Layout::find(source, observation, *schema, body));
        if let Some(schema) = schema {
            self.envelopes.observe(observation, schema, layout.as_ref());
        }

        // An envelope is missing the required properties, but the object inside it isn't. An
        // unrelated object is only repaired in an error response: in a success, it may be an error
        // message, which has to stay invalid.
        let is_other_error = response.status >= 300 && misfit == Some(&Misfit::Unrelated);
        if let Some(layout) = layout.filter(|_| !is_other_error) {
            let content =
                body.as_ref().and_then(|(schema, body)| layout.content(source, *schema, body));
            if let Some((part, values)) = content {
                let values = match layout {
                    Layout::List => Values::Items(values),
                    _ => Values::Bodies(values),
                };
                self.walk_references(source, observation, part, values);
            }
            return;
        }

        let mut deviations = 0;
        if let Some((schema, body)) = body {
            if observation.has_invalid_body()
                && self.unions.observe(source, observation, schema, &body)
            {
                return;
            }
            deviations = self.walk(source, observation).run(schema, &body);
        }
        self.remainder.observe(observation, deviations);
    }

    /// Compares an undeclared 200 or 201 with the operation's only success, as which a tolerant
    /// client reads it. Returns the number of deviations, or `None` for any other response.
    fn compare_as_declared<'w>(
        &mut self,
        source: &Source<'w>,
        node: Node<'w>,
        observation: &Observation<'_>,
    ) -> Option<usize> {
        let Observation { operation, response, comparison, .. } = *observation;
        let [success] = &operation.responses[..] else { return None };
        let (Status::Exact(status @ (200 | 201)), 200 | 201, None) =
            (success.status, response.status, comparison.status)
        else {
            return None;
        };

        observation.as_if(&Response { status, ..response.clone() }, |observation| {
            let (schema, body) = declared_schema(source, node, observation).zip(response.json())?;
            let is_other_body =
                observation.misfit.is_some() || refuses_type_of(source, schema, &body);
            (!is_other_body).then(|| self.walk(source, observation).run(schema, &body))
        })
    }

    /// Compares values with what a schema or its items refer to. Inline parts are skipped, since
    /// `envelopes` copies them into the new schema without any repairs.
    fn walk_references<'w>(
        &mut self,
        source: &Source<'w>,
        observation: &Observation<'_>,
        schema: Node<'w>,
        values: Values<'_>,
    ) {
        let (values, is_item) = match values {
            Values::Bodies(values) => (values, false),
            Values::Items(values) => (values, true),
        };
        for value in values {
            if let Some(referenced) = source.step(schema) {
                let walk = Walk { is_valid: false, is_item, ..self.walk(source, observation) };
                walk.run(referenced, value);
            } else if let Some((item, items)) = schema.get("items").zip(value.as_array()) {
                self.walk_references(source, observation, item, Values::Items(items));
            }
        }
    }

    fn walk<'a, 'w, 'o>(
        &'a mut self,
        source: &'a Source<'w>,
        observation: &'a Observation<'o>,
    ) -> Walk<'a, 'w, 'o> {
        let is_valid = !observation.has_invalid_body();
        let (sent, found) = (&self.sent, &mut self.deviations);
        let page_lists =
            self.page_lists.get_or_insert_with(|| PageLists::new(source, observation.contract));
        Walk { source, observation, sent, page_lists, found, is_valid, is_item: false, count: 0 }
    }
}

impl Observation<'_> {
    /// Calls a function with the observation of another response to the same request.
    fn as_if<T>(&self, response: &Response, function: impl FnOnce(&Observation<'_>) -> T) -> T {
        let Self { contract, validator, operation, .. } = *self;
        let comparison = &compare(contract, validator, operation, response);
        let misfit = find_misfit(contract, validator, operation, response);
        function(&Observation { response, comparison, misfit: misfit.as_ref(), ..*self })
    }

    fn has_invalid_body(&self) -> bool {
        self.comparison.mismatches.iter().any(|one| matches!(*one.key, Key::InvalidBody(..)))
    }
}

fn declared_schema<'w>(
    source: &Source<'w>,
    operation: Node<'w>,
    observation: &Observation<'_>,
) -> Option<Node<'w>> {
    let response = source::response(operation, &observation.comparison.status?.key())?;
    source::schema(source.follow(response)?, observation.response.header("content-type")?)
}
