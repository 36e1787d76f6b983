//! Operations that cannot be mocked and other parts that are ignored, with the reasons.

use std::collections::HashSet;
use std::fmt;

use counterpart_diagnostic::codes::{load, lower, operation};
use counterpart_diagnostic::render::escape;
use counterpart_diagnostic::{Code, Diagnostic, Diagnostics, Severity, Sources, Span};
use counterpart_document::load::Node;
use counterpart_document::resolve::Resolver;
use counterpart_model::{Contract, Method, Operation, Served};

use crate::document::{followed, target};
use crate::reply::has_final_response;

/// The unsupported features that callers of a mock notice. Most others only concern generated code.
const NOTICEABLE: [&Code; 4] = [
    lower::UNKNOWN_KEYWORD,
    lower::UNKNOWN_TYPE,
    operation::UNKNOWN_MEMBER,
    operation::OWN_SERVERS,
];

/// An operation that cannot be mocked.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Gap {
    /// The method, in capitals.
    pub method: String,
    /// The path, as in the document.
    pub path: String,
    /// The reason, as a sentence without its full stop.
    pub reason: String,
}

impl fmt::Display for Gap {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{} {} cannot be mocked: {}",
            self.method,
            escape(&self.path),
            escape(&self.reason)
        )
    }
}

/// Whether requests reach an operation of the model, and it has a response to send.
pub(crate) fn is_mocked(operation: &Operation) -> bool {
    operation.is_served() && has_final_response(operation)
}

pub(crate) fn find(
    resolver: &Resolver<'_>,
    contract: &Contract,
    found: &Diagnostics,
    sources: &Sources,
) -> Vec<Gap> {
    let mocked = contract.operations.iter().filter(|operation| is_mocked(operation));
    let key = |place: Span| (place.source, place.start);
    let mocked: HashSet<_> = mocked.map(|operation| key(operation.origin.span)).collect();
    let paths = resolver.workspace().root().get("paths").into_iter().flat_map(Node::members);
    let mut gaps = Vec::new();
    for path in paths.filter(|path| !path.name.starts_with("x-")) {
        let item = followed(resolver, path.value);
        for name in Method::KEYS.into_iter().chain(["query"]) {
            let Some(node) = path.value.get(name).or_else(|| item.get(name)) else { continue };
            let node = followed(resolver, node);
            if mocked.contains(&key(node.place())) {
                continue;
            }
            let is_this = |one: &&Operation| one.origin.span == node.place();
            let reason = match contract.operations.iter().find(is_this) {
                Some(Operation { served: Served::By(other), .. }) => {
                    format!("no request distinguishes it from `{other}`, which responds")
                }
                Some(operation) if operation.responses.is_empty() => {
                    "it declares no response".to_owned()
                }
                Some(_) => "it only succeeds with a status below 200, as WebSockets do".to_owned(),
                None => {
                    let mut places = reachable(
                        resolver,
                        [node].into_iter().chain(item.get("parameters")).collect(),
                    );
                    places.push(path.name_span);
                    // Operations refer to security schemes by name.
                    places.extend(
                        resolver
                            .workspace()
                            .root()
                            .at("/components/securitySchemes")
                            .map(Node::span),
                    );
                    explanation(&places, found, sources)
                }
            };
            gaps.push(Gap { method: name.to_uppercase(), path: path.name.to_owned(), reason });
        }
    }
    gaps
}

/// The distinct diagnostics that skip or ignore something and are not the reason of a gap, the most
/// severe first.
pub(crate) fn omissions(gaps: &[Gap], found: &Diagnostics, sources: &Sources) -> Vec<String> {
    let of = |severity| found.iter().filter(move |diagnostic| diagnostic.severity == severity);
    let mut seen = HashSet::new();
    of(Severity::Skipped)
        .chain(of(Severity::Unsupported).filter(|diagnostic| NOTICEABLE.contains(&diagnostic.code)))
        .filter(|diagnostic| seen.insert(diagnostic.message.as_str()))
        .chain(found.iter().filter(|diagnostic| diagnostic.code == load::OVERLAY_TARGET))
        .map(|diagnostic| with_line(diagnostic, sources))
        .filter(|omission| gaps.iter().all(|gap| gap.reason != *omission))
        .collect()
}

fn with_line(diagnostic: &Diagnostic, sources: &Sources) -> String {
    let Some(label) = diagnostic.labels.first() else { return diagnostic.message.clone() };
    let source = sources.get(label.span.source);
    format!("{} ({}:{})", diagnostic.message, source.name(), source.position(label.span.start).line)
}

/// The first diagnostic in these places that skips something.
fn explanation(places: &[Span], found: &Diagnostics, sources: &Sources) -> String {
    let span = |diagnostic: &Diagnostic| diagnostic.labels.first().map(|label| label.span);
    let skipping = found.iter().filter(|diagnostic| diagnostic.severity == Severity::Skipped);
    let cause = places.iter().find_map(|place| {
        let is_within = |span: &Span| {
            span.source == place.source && (place.start..place.end).contains(&span.start)
        };
        skipping.clone().find(|diagnostic| span(diagnostic).as_ref().is_some_and(is_within))
    });
    match cause {
        Some(diagnostic) => with_line(diagnostic, sources),
        None => "it is not supported; `counterpart check` has the details".to_owned(),
    }
}

/// The places of some nodes, and of all that they refer to.
fn reachable<'w>(resolver: &Resolver<'w>, mut waiting: Vec<Node<'w>>) -> Vec<Span> {
    let whole =
        |node: &Node<'_>| Span { start: node.place().start.min(node.span().start), ..node.span() };
    let mut places: Vec<Span> = waiting.iter().map(whole).collect();
    let mut seen = HashSet::new();
    while let Some(node) = waiting.pop() {
        if let Some(target) = target(resolver, node).filter(|target| seen.insert(target.identity()))
        {
            places.push(whole(&target));
            waiting.push(target);
        }
        waiting.extend(node.items().chain(node.members().map(|member| member.value)));
    }
    places
}
