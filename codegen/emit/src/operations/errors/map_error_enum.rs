//! The enum `Problem`: the errors of all operations, as the result of `map_error`.
//!
//! The runtime sends such a problem in every operation whose contract allows it, and drops a body
//! or a header field that the operation does not declare. So a status needs one variant for each
//! type of body, however many operations there are:
//!
//! | the operations have 404 | variants |
//! |---|---|
//! | without a body | `NotFound` |
//! | with `Reason`, and perhaps without a body | `NotFound(Reason)` |
//! | with `Reason` and with `Report` | `NotFoundWithReason(Reason)`, `NotFoundWithReport(Report)` |

use std::collections::{BTreeMap, BTreeSet};

use counterpart_model::{
    Content, Docs, ErrorCase, ErrorKind, HeaderField, Media, Presence, Status,
};

use super::error_enums::{error_entry, problem, unique_bodies};
use crate::context::scope::Scope;
use crate::operations::{content, traits};
use crate::print::declaration::Declaration;
use crate::print::docs::Paragraphs;
use crate::print::free_name::with_suffix;

/// Declares the enum. `root` is the path of the generated modules.
pub(crate) fn declare_any_problem(name: &str, root: &str, scope: &mut Scope<'_>) -> Declaration {
    let mut cases = coded_cases(scope);
    if !cases.is_empty() {
        scope.module(root, "problem");
    }
    let mut taken: BTreeSet<String> = cases.iter().map(|case| case.rust.clone()).collect();
    for shapes in shapes_by_status(scope).into_values() {
        cases.extend(shapes.into_cases(&mut taken));
    }
    cases.sort_by(|one, other| (one.status, &one.rust).cmp(&(other.status, &other.rust)));

    scope.name_patterns_after(name);
    let entries = cases.iter().map(|case| error_entry("", case, scope)).collect();
    let bodies = unique_bodies(&cases, scope).into_iter();
    let clauses = bodies.map(|(rust, id)| format!("body {rust}({});", scope.named(id))).collect();
    let media = cases.iter().flat_map(|case| case.kind.media());
    let mut attributes = traits::derives("Clone, PartialEq", media);
    attributes.push("#[non_exhaustive]".to_owned());

    let docs = Paragraphs::sentence(
        "An error from any operation. Return this from the function you pass to `map_error`.",
    );
    Declaration {
        keyword: "problems",
        docs: docs.and("Each operation only sends the body and headers that it declares."),
        attributes,
        head: format!("pub enum {name}"),
        entries: Some(entries),
        clauses,
        ..Declaration::default()
    }
}

/// A case for each coded problem, with the name of its type.
fn coded_cases(scope: &Scope<'_>) -> Vec<ErrorCase> {
    let mut cases = BTreeMap::new();
    for case in scope.contract.operations.iter().flat_map(|operation| &operation.errors) {
        if let ErrorKind::Coded(id) = case.kind
            && let Some(problem) = problem(id, scope)
        {
            let rust = problem.rust.clone();
            let docs = problem.docs.clone();
            cases.entry(&problem.rust).or_insert_with(|| ErrorCase { rust, docs, ..case.clone() });
        }
    }
    cases.into_values().collect()
}

/// All errors without a code that have one status.
struct Shapes<'c> {
    first: &'c ErrorCase,
    /// The header fields of those without a body.
    headers: Vec<HeaderField>,
    /// By the Rust type of the body.
    bodies: BTreeMap<String, (&'c Media, Vec<HeaderField>)>,
}

fn shapes_by_status<'c>(scope: &Scope<'c>) -> BTreeMap<Status, Shapes<'c>> {
    // Another scope spells the types, since this one would import what it has seen.
    let mut spelling = scope.for_another_file();
    let mut all: BTreeMap<Status, Shapes<'c>> = BTreeMap::new();
    for case in scope.contract.operations.iter().flat_map(|operation| &operation.errors) {
        let (headers, media) = match &case.kind {
            ErrorKind::Coded(_) => continue,
            ErrorKind::Bare { headers } => (headers, None),
            ErrorKind::Codeless { headers, media, .. } => (headers, preferred(media)),
        };
        let shapes = all.entry(case.status).or_insert_with(|| Shapes {
            first: case,
            headers: Vec::new(),
            bodies: BTreeMap::new(),
        });
        let known = match media {
            None => &mut shapes.headers,
            Some(media) => {
                let ty = content::one_media_type(media, "", &mut spelling).field_type().ty;
                &mut shapes.bodies.entry(ty).or_insert((media, Vec::new())).1
            }
        };
        merge_headers(known, headers);
    }
    all
}

/// The media type that stands for a body. Multipart bodies and streams of values are left to the
/// error enum of their operation.
fn preferred(media: &[Media]) -> Option<&Media> {
    let rank = |media: &Media| match media.content {
        Content::Json(_) => Some(0),
        Content::Text(_) | Content::Xml { .. } | Content::Form { .. } => Some(1),
        Content::Bytes => Some(2),
        Content::Multipart(_)
        | Content::EventStream(_)
        | Content::JsonLines(_)
        | Content::Empty => None,
    };
    media.iter().filter(|media| rank(media).is_some()).min_by_key(|media| rank(media))
}

/// Adds the header fields of another operation. A field is required if any operation requires it.
fn merge_headers(known: &mut Vec<HeaderField>, more: &[HeaderField]) {
    for header in more {
        match known.iter_mut().find(|own| own.name.rust == header.name.rust) {
            Some(own) if header.presence == Presence::Required => own.presence = Presence::Required,
            Some(_) => {}
            None => known.push(header.clone()),
        }
    }
}

impl Shapes<'_> {
    /// The variants of the status. `taken` has the names of other variants.
    fn into_cases(self, taken: &mut BTreeSet<String>) -> Vec<ErrorCase> {
        let status = &self.first.rust;
        let is_alone = self.bodies.len() <= 1 && !taken.contains(status);
        let mut case = |longer_name: String, kind: ErrorKind| {
            let wanted = if is_alone { status } else { &longer_name };
            let rust = with_suffix(wanted, "Response", |name| taken.contains(name));
            taken.insert(rust.clone());
            ErrorCase { rust, kind, docs: Docs::default(), ..self.first.clone() }
        };

        if self.bodies.is_empty() {
            let kind = ErrorKind::Bare { headers: self.headers };
            return vec![case(format!("{status}WithoutBody"), kind)];
        }
        let with_body = |(ty, (media, mut headers)): (String, (&Media, Vec<HeaderField>))| {
            merge_headers(&mut headers, &self.headers);
            let kind = ErrorKind::Codeless { headers, media: vec![media.clone()], choice: None };
            case(name_with_body(status, &ty), kind)
        };
        self.bodies.into_iter().map(with_body).collect()
    }
}

/// `NotFoundWithReason` for `types::Reason`. The type of an inline schema, such as
/// `types::GetPetNotFound`, names the status already.
fn name_with_body(status: &str, ty: &str) -> String {
    let paths = ty.split(|letter: char| !letter.is_alphanumeric() && !"_:".contains(letter));
    let mut body = String::new();
    for name in paths.filter_map(|path| path.rsplit("::").next()) {
        let mut letters = name.chars().filter(|letter| *letter != '_');
        body.extend(letters.next().into_iter().flat_map(char::to_uppercase));
        body.extend(letters);
    }
    if body.contains(status) { body } else { format!("{status}With{body}") }
}
