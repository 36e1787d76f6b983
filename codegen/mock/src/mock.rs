//! One version of a document as a service.

use std::fmt;
use std::path::Path;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use axum::body::Body;
use axum::extract::OriginalUri;
use axum::response::IntoResponse;
use counterpart::server::{
    Fault, Options, ProblemCode, Refusal, RefusalReason, Service, Surface, Token,
};
use counterpart_build::{DocumentInput, LoadedDocument};
use counterpart_diagnostic::render::escape;
use counterpart_model::Contract;
use http::uri::Authority;
use http::{HeaderValue, Method, Request, Response, StatusCode, Uri};

use crate::document::Document;
use crate::gaps::{Gap, is_mocked};
use crate::handler::MockHandler;
use crate::hints;
use crate::pages::{Pages, restore_credentials};
use crate::prefer::{Preferences, without_preferences};
use crate::state::Store;
use crate::statics::lock;
use crate::surface::{Route, decoding_first, surface, unchecked};
use crate::visit::{Remarks, Visit};
use crate::watch::{Stamps, Watched};

/// The header of a response with a JSON body.
const JSON_TYPE: [(&str, &str); 1] = [("content-type", "application/json")];

/// The header field with a remark for the developer.
const NOTE: &str = "mock-note";

/// Clients limit the size of header fields, and a rejection can list a hundred violations.
const LONGEST_NOTE: usize = 500;

/// Large documents have hundreds of omissions, which `counterpart check` lists.
const SHOWN_OMISSIONS: usize = 5;

/// A `DELETE` at this path empties the store.
const STATE: &str = "/_mock/state";

/// Responds to the requests of an OpenAPI document.
///
/// See `docs/mock.md` in the manual for response selection and limitations. The following details
/// also apply:
///
/// - Generated values suit the name of their property. The `Location` of a creation is the path of
///   the resource in the body, unless that header has an example. In a list's item, a generated
///   `index` is the item's position. A successful response has no `error`, unless its schema
///   requires one.
/// - A generated list's `total` is at most 2, and an optional `Link` isn't sent.
/// - For protos, a list has an empty `nextPageToken`, and a wrong method gets 405 with `Allow`. For
///   a route such as `/v1/{name=shelves/*/books/*}`, the `name` in a response repeats the path.
/// - If a schema allows no value because the alternatives of a `oneOf` overlap, the mock sends one
///   of them with a `Mock-Note`.
pub struct Mock {
    document: Arc<Document>,
    service: Service,
    /// Responds to the requests that `service` rejects, if the checks are turned off.
    fallback: Option<Service>,
    delay: Duration,
    /// Later versions of the document share it.
    store: Option<Arc<Mutex<Store>>>,
    routes: Vec<Route>,
    /// The paths of `servers`, the longest first.
    prefixes: Vec<String>,
    pages: Pages,
    /// The number of requests that have asked for new values.
    dynamic_requests: AtomicU64,
    /// The document and its overlays, with the state of all files when they were read.
    pub(crate) source: Option<(DocumentInput, Stamps)>,
}

/// The extension of a response for the log.
#[derive(Debug, Clone, Default)]
pub(crate) struct Outcome {
    pub(crate) operation: Option<String>,
    pub(crate) code: Option<String>,
    pub(crate) notes: Vec<String>,
}

impl Mock {
    /// Reads a document with the files that it refers to, or protos, whose REST interface is
    /// served. The error explains what is wrong with them.
    ///
    /// Unlike the command, this does not look for your crate or its overlays.
    pub fn open(input: impl Into<DocumentInput>) -> Result<Self, String> {
        Self::read_watched(&input.into()).0
    }

    /// Parses the text of a document that refers to no other file.
    pub fn parse(text: &str) -> Result<Self, String> {
        let input = DocumentInput::new("openapi.yaml");
        Document::load(&input, &|_: &Path| Ok(text.as_bytes().to_vec())).map(Self::new)
    }

    /// Serves a document that the caller has read, for example from a server. It is never reloaded.
    pub fn from_loaded(loaded: LoadedDocument) -> Result<Self, String> {
        Document::new(loaded).map(Self::new)
    }

    /// Holds back each response for this time, except those of the documentation.
    #[must_use]
    pub fn with_delay(self, delay: Duration) -> Self {
        Self { delay, ..self }
    }

    /// Responds to invalid requests and to those without credentials as if they were valid. The
    /// header field `Mock-Note` still names invalid values.
    #[must_use]
    pub fn without_checks(self) -> Self {
        let surface = self.service.surface();
        Self {
            service: service(decoding_first(surface)),
            fallback: Some(service(unchecked(surface))),
            ..self
        }
    }

    /// Keeps the resources that callers create, so that they can read, list, change and delete
    /// them. Beyond `limit` resources or 64 MiB, a request that adds more gets the status 507.
    ///
    /// The manual's page on `mock` (`docs/mock.md`) has the rules for IDs, stored values, filters
    /// and pagination.
    #[must_use]
    pub fn with_state(self, limit: usize) -> Self {
        self.with_store(Arc::new(Mutex::new(Store::new(limit))))
    }

    /// Forgets the resources of a mock [with state](Self::with_state), as `DELETE /_mock/state`
    /// does. Ids then begin again.
    pub fn reset(&self) {
        self.store.iter().for_each(|store| lock(store).reset());
    }

    fn with_store(self, store: Arc<Mutex<Store>>) -> Self {
        // The first request should not wait for this.
        self.document.resources();
        Self { store: Some(store), ..self }
    }

    /// Also returns the files that were needed, since one of them has to change before an error
    /// disappears.
    pub(crate) fn read_watched(input: &DocumentInput) -> (Result<Self, String>, Stamps) {
        let files = Watched::default();
        let document = Document::load(input, &files);
        let stamps = files.into_stamps();
        (
            document.map(|document| Self {
                source: Some((input.clone(), stamps.clone())),
                ..Self::new(document)
            }),
            stamps,
        )
    }

    /// Gives a new version the settings of the previous one. Refuses it if it has further broken
    /// references.
    pub(crate) fn succeeding(self, previous: &Self) -> Result<Self, String> {
        let is_known = |message: &String| {
            previous.document.broken.iter().any(|known| known.message == *message)
        };
        let new = self.document.broken.iter().filter(|broken| !is_known(&broken.message));
        let reports: Vec<&str> = new.map(|broken| broken.report.trim_end()).collect();
        if !reports.is_empty() {
            return Err(reports.join("\n\n"));
        }
        let mut mock = self.with_delay(previous.delay);
        if let Some(store) = &previous.store {
            mock = mock.with_store(store.clone());
        }
        Ok(if previous.fallback.is_some() { mock.without_checks() } else { mock })
    }

    fn new(document: Document) -> Self {
        let (surface, routes) = surface(&document);
        let prefixes = prefixes(&document.contract);
        let pages = Pages::new(&document.contract);
        Self {
            document: Arc::new(document),
            service: service(surface),
            fallback: None,
            delay: Duration::ZERO,
            store: None,
            routes,
            prefixes,
            pages,
            dynamic_requests: AtomicU64::new(0),
            source: None,
        }
    }

    /// The number of operations that are mocked.
    pub fn operations(&self) -> usize {
        self.document.contract.operations.iter().filter(|operation| is_mocked(operation)).count()
    }

    /// The operations that are not mocked.
    pub fn gaps(&self) -> &[Gap] {
        &self.document.gaps
    }

    /// The path of the documentation: `/docs`, or `/_mock/docs` if the API needs that path.
    pub fn docs_path(&self) -> String {
        self.pages.docs_path()
    }

    /// Whether a request is for the documentation or the document.
    pub(crate) fn is_page(&self, method: &Method, path: &str) -> bool {
        self.pages.contains(method, path)
    }

    /// The service that refuses requests beyond the limits of the server. They have no [`Visit`] to
    /// take a note.
    pub(crate) fn refusals(&self) -> Service {
        self.service.clone().on_refusal(|_| None)
    }

    /// Responds to a request. It must be called within a runtime of tokio.
    pub async fn respond(&self, mut request: Request<Body>) -> Response<Body> {
        let method = request.method().clone();
        let sent = request.uri().clone();
        if let Some(page) = self.pages.respond(&self.document, &method, sent.path()) {
            return page;
        }
        if self.store.is_some() && method == Method::DELETE && self.is_state(sent.path()) {
            self.reset();
            return StatusCode::NO_CONTENT.into_response();
        }

        restore_credentials(&self.document.contract, request.headers_mut());
        let preferences = Preferences::of(request.headers(), &sent);
        let host =
            authority(&request).map_or_else(|| "localhost".to_owned(), |own| own.to_string());
        *request.uri_mut() = self.target(&method, &sent);
        let base = sent.path().strip_suffix(request.uri().path()).unwrap_or(sent.path());
        let visit = Arc::new(Visit {
            document: self.document.clone(),
            route: self.route(&method, request.uri()),
            seed: self.seed(&request, preferences.as_ref().ok()),
            preferences,
            store: self.store.clone(),
            origin: format!("http://{host}"),
            base: base.to_owned(),
            path: sent.path().to_owned(),
            query: sent.query().unwrap_or_default().to_owned(),
            sent: Mutex::default(),
            remarks: Mutex::default(),
        });
        request.extensions_mut().insert(OriginalUri(sent));
        // There is no TLS, so every caller counts as having a certificate.
        request.extensions_mut().insert(Token::new("mock"));
        let response = visit.clone().scope(self.handle(&visit, request)).await;
        if !self.delay.is_zero() {
            tokio::time::sleep(self.delay).await;
        }
        if visit.route.is_none() && response.status() == StatusCode::NOT_FOUND {
            self.path_hint(&visit.path).into_iter().for_each(|hint| visit.note(hint));
        }
        visit
            .preferences
            .iter()
            .flat_map(|preferences| &preferences.typos)
            .for_each(|note| visit.note(note.clone()));
        with_remarks(response, &visit)
    }

    async fn handle(&self, visit: &Visit, request: Request<Body>) -> Response<Body> {
        if let Some(refusal) = self.refuse_other_verb(&request) {
            return refusal;
        }
        let fallback = self.fallback.as_ref().map(|service| (service, without_values(&request)));
        let Ok(response) = self.service.handle_directly(request).await;
        let Some((service, request)) =
            fallback.filter(|_| visit.operation().is_some() && visit.is_rejected())
        else {
            return response;
        };
        let Ok(response) = service.handle(request).await;
        response
    }

    /// For a proto, the verb in `GET /books/1:lend` is no part of an id, also if only `POST` has
    /// it.
    fn refuse_other_verb(&self, request: &Request<Body>) -> Option<Response<Body>> {
        let target = request.uri();
        let (_, verb) =
            target.path().rsplit_once(':').filter(|_| self.document.is_from_protos())?;
        let has_verb = |method: &Method| {
            let Some(Route::Operation(index)) = self.route(method, target) else { return false };
            let operation = self.document.contract.operations.get(index);
            let parts = operation.and_then(|operation| operation.path.text.rsplit_once(':'));
            parts.is_some_and(|(_, own)| own == verb)
        };

        let methods = [Method::DELETE, Method::GET, Method::PATCH, Method::POST, Method::PUT];
        let allowed: Vec<_> =
            methods.iter().filter(|one| has_verb(one)).map(Method::as_str).collect();
        if allowed.is_empty() || has_verb(request.method()) {
            return None;
        }
        let body =
            serde_json::json!({ "code": 12, "message": "Method Not Allowed", "details": [] });
        let allow = [(http::header::ALLOW, allowed.join(", "))];
        Some((StatusCode::METHOD_NOT_ALLOWED, allow, JSON_TYPE, body.to_string()).into_response())
    }

    fn path_hint(&self, unknown: &str) -> Option<String> {
        if unknown == "/" {
            return Some(format!("the documentation is at `{}`", self.docs_path()));
        }
        hints::similar_path(&self.document.contract, unknown)
            .map(|path| format!("did you mean `{path}`?"))
    }

    fn route(&self, method: &Method, target: &Uri) -> Option<Route> {
        let found = self.service.operation_for(method, target)?;
        let index =
            self.service.surface().operations.iter().position(|one| std::ptr::eq(one, found))?;
        self.routes.get(index).copied()
    }

    /// The target without the path of `servers`, unless only the whole path has an operation.
    fn target(&self, method: &Method, sent: &Uri) -> Uri {
        let query = sent.query().map(without_preferences).filter(|query| !query.is_empty());
        let query = query.map_or_default(|query| format!("?{query}"));
        let rests =
            self.prefixes.iter().filter_map(|prefix| match sent.path().strip_prefix(prefix)? {
                "" => Some("/"),
                rest => rest.starts_with('/').then_some(rest),
            });
        let targets: Vec<Uri> = rests
            .chain([sent.path()])
            .filter_map(|path| format!("{path}{query}").parse().ok())
            .collect();
        let has_operation = |method: &Method| {
            targets.iter().find(|target| self.service.operation_for(method, target).is_some())
        };
        // With another method, the response is 405 instead of 404.
        let methods =
            [method.clone(), Method::GET, Method::POST, Method::PUT, Method::PATCH, Method::DELETE];
        let mut methods = methods.into_iter().chain("QUERY".parse());
        methods
            .find_map(|method| has_operation(&method))
            .or(targets.first())
            .unwrap_or(sent)
            .clone()
    }

    /// A client that is set up for the API puts the path of `servers` in front of [`STATE`] too.
    fn is_state(&self, path: &str) -> bool {
        let prefix = path.strip_suffix(STATE);
        prefix.is_some_and(|own| own.is_empty() || self.prefixes.iter().any(|one| one == own))
    }

    /// FNV-1a of the target, which is the same in every run and version.
    fn seed(&self, request: &Request<Body>, preferences: Option<&Preferences>) -> u64 {
        let variation = match preferences {
            Some(Preferences { seed: Some(seed), .. }) => seed.clone(),
            Some(Preferences { is_dynamic: true, .. }) => {
                self.dynamic_requests.fetch_add(1, Ordering::Relaxed).to_string()
            }
            _ => String::new(),
        };
        let text = format!("{} {variation}", request.uri());
        text.bytes().fold(0xcbf2_9ce4_8422_2325, |hash, byte| {
            (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3)
        })
    }
}

/// The name of the API and the number of its operations, followed by warnings about each [`Gap`]
/// and other ignored parts.
impl fmt::Display for Mock {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let contract = &self.document.contract;
        let mocked = self.operations();
        let title = escape(&contract.title);
        let version = escape(&contract.version.text);
        write!(
            f,
            "{title} {version}: {mocked} of {} operations are mocked",
            mocked + self.gaps().len()
        )?;
        self.gaps().iter().try_for_each(|gap| write!(f, "\nwarning: {gap}"))?;
        let omissions = &self.document.omissions;
        omissions
            .iter()
            .take(SHOWN_OMISSIONS)
            .try_for_each(|one| write!(f, "\nwarning: {}", escape(one)))?;
        if omissions.len() > SHOWN_OMISSIONS {
            write!(
                f,
                "\nwarning: more of the document was ignored; run `counterpart check` for the \
                 full list"
            )?;
        }
        Ok(())
    }
}

impl fmt::Debug for Mock {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Mock({:?})", self.document.contract.title)
    }
}

/// The host and the port for which a request is meant, if it has valid ones.
pub(crate) fn authority(request: &Request<Body>) -> Option<Authority> {
    let host = || request.headers().get(http::header::HOST)?.as_bytes().try_into().ok();
    request.uri().authority().cloned().or_else(host)
}

fn service(surface: &'static Surface) -> Service {
    let mut options = Options::default();
    options.checks_responses = false;
    Service::new(surface, MockHandler).with_options(options).on_refusal(note_refusal)
}

/// The request for the fallback, which takes the operation and the values from the [`Visit`].
fn without_values(request: &Request<Body>) -> Request<Body> {
    let mut bare = Request::new(Body::empty());
    bare.headers_mut().clone_from(request.headers());
    if request.method() == Method::HEAD {
        *bare.method_mut() = Method::HEAD;
    }
    bare
}

/// Many documents have errors without a body, which would leave the developer guessing.
fn note_refusal(refusal: &Refusal<'_>) -> Option<Response<Body>> {
    let visit = Visit::current();
    lock(&visit.remarks).is_rejected = true;
    visit.note(refusal.detail());
    if refusal.reason() == RefusalReason::Fault(Fault::Unauthenticated)
        && let Some(operation) = visit.operation()
        && let Some(hint) = hints::credentials(&visit.document.contract, operation)
    {
        visit.note(hint);
    }
    visit.document.is_from_protos().then(|| grpc_refusal(refusal, &visit)).flatten()
}

/// The response of a gRPC server to an invalid REST request.
fn grpc_refusal(refusal: &Refusal<'_>, visit: &Visit) -> Option<Response<Body>> {
    let (status, code) = match refusal.status.as_u16() {
        404 => (StatusCode::NOT_FOUND, 5),
        405 => (StatusCode::METHOD_NOT_ALLOWED, 12),
        413 => (StatusCode::BAD_REQUEST, 11),
        400..500 => (StatusCode::BAD_REQUEST, 3),
        _ => return None,
    };
    let mut body = serde_json::json!({ "code": code, "message": refusal.detail(), "details": [] });
    let responses = visit.operation().into_iter().flat_map(|operation| &operation.responses);
    if responses
        .flat_map(|response| &response.media)
        .any(|media| media.media_type == "application/x-ndjson")
    {
        body = serde_json::json!({ "error": body });
    }
    Some((status, JSON_TYPE, body.to_string()).into_response())
}

fn with_remarks(mut response: Response<Body>, visit: &Visit) -> Response<Body> {
    let Remarks { headers, code, notes, .. } = std::mem::take(&mut *lock(&visit.remarks));
    // A declared `Vary` must not replace that of the runtime.
    let vary = response.headers_mut().remove("vary");
    response.headers_mut().extend(headers);
    if let Some(vary) = vary {
        response.headers_mut().append("vary", vary);
    }
    for note in &notes {
        let printable = note
            .chars()
            .take(LONGEST_NOTE)
            .map(|c| if c == ' ' || c.is_ascii_graphic() { c } else { '?' });
        if let Ok(value) = HeaderValue::from_str(printable.collect::<String>().trim()) {
            response.headers_mut().append(NOTE, value);
        }
    }
    let code =
        code.or_else(|| response.extensions().get::<ProblemCode>().map(|code| code.0.to_owned()));
    let operation = visit.operation().map(|operation| operation.names.wire.clone());
    response.extensions_mut().insert(Outcome { operation, code, notes });
    response
}

fn prefixes(contract: &Contract) -> Vec<String> {
    let mut prefixes: Vec<String> =
        contract.servers.iter().filter_map(counterpart_model::Server::base_path).collect();
    prefixes.sort_by_key(|prefix| std::cmp::Reverse(prefix.len()));
    prefixes
}
