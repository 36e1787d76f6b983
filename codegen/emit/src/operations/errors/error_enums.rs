//! Errors of an operation.

use counterpart_model::{
    ErrorCase, ErrorKind, Operation, Problem, ProblemId, Shape, Status, Type, TypeId,
};

use super::problem_structs::status_and_code;
use crate::context::scope::Scope;
use crate::operations::responses::Answer;
use crate::operations::{content, status, traits};
use crate::print::declaration::{Declaration, Entry};
use crate::print::docs::Paragraphs;
use crate::print::literal::string;

/// Declares the enum of everything that an operation can answer besides success.
pub(crate) fn declare_errors(operation: &Operation, scope: &mut Scope<'_>) -> Vec<Declaration> {
    let names = &operation.names;
    let entries: Vec<Entry> =
        operation.errors.iter().map(|case| error_entry(&names.stem, case, scope)).collect();
    let by =
        discriminator(operation, scope).map_or_default(|name| format!(" by {}", string(&name)));
    let bodies = problem_bodies(operation, scope).into_iter();
    let mut clauses: Vec<String> =
        bodies.map(|(rust, id)| format!("body {rust}({});", scope.named(id))).collect();
    clauses.extend(status_clause(operation, scope));
    let media = operation.errors.iter().flat_map(|case| case.kind.media());
    let mut attributes = traits::derives("Clone, PartialEq", media);
    attributes.extend(scope.non_exhaustive());
    let docs = Paragraphs::sentence(format!("The documented errors for `{}`.", names.wire));
    let call = Declaration { keyword: "problems", clauses, ..Declaration::default() };

    if entries.len() > 1 {
        attributes.push(VARIANTS_ALLOWANCE.to_owned());
    }
    let variants = operation.errors.iter().zip(&entries).map(plain_variant).collect();
    let head = format!("pub enum {}", names.error);
    let plain =
        Declaration { attributes, docs, head, entries: Some(variants), ..Declaration::default() };
    let head = format!("impl for {}{by}", names.error);
    let entries = entries.into_iter().map(undocumented).collect();
    vec![plain, Declaration { head, entries: Some(entries), ..call }]
}

/// Clippy finds variants too large or too much alike.
const VARIANTS_ALLOWANCE: &str = "#[allow(clippy::all, reason = \"depends on the contract\")]";

/// The variant as plain Rust, without its status, its code and its place in the message.
fn plain_variant((case, entry): (&ErrorCase, &Entry)) -> Entry {
    let variant = match case.kind {
        // A code can contain spaces, but the type of its problem cannot.
        ErrorKind::Coded(_) => entry.left.rsplit_once(' '),
        ErrorKind::Codeless { .. } | ErrorKind::Bare { .. } => entry.left.split_once(' '),
    };
    let variant = variant.map_or("", |(_, variant)| variant);
    let left = match variant.split_once(" as ") {
        Some((without_view, _)) => format!("{without_view})"),
        None => variant.to_owned(),
    };

    let field = |field: &Entry| {
        let (name, ty) = field.field()?;
        Some(Entry::new(field.docs.clone(), format!("{name}: {ty}"), String::new()))
    };
    let inner = entry.inner.iter().filter_map(field).collect();
    Entry { docs: entry.docs.clone(), left, inner, ..Entry::default() }
}

fn undocumented(entry: Entry) -> Entry {
    let inner = entry.inner.into_iter().map(undocumented).collect();
    Entry { docs: Paragraphs::default(), inner, ..entry }
}

pub(super) fn problem<'a>(id: ProblemId, scope: &Scope<'a>) -> Option<&'a Problem> {
    scope.contract.problems.get(id.0 as usize)
}

fn discriminator(operation: &Operation, scope: &Scope<'_>) -> Option<String> {
    operation.errors.iter().find_map(|case| match case.kind {
        ErrorKind::Coded(id) => problem(id, scope).map(|problem| problem.discriminator.clone()),
        _ => None,
    })
}

/// Declares the variant of an error. `stem` is that of the operation.
pub(super) fn error_entry(stem: &str, case: &ErrorCase, scope: &mut Scope<'_>) -> Entry {
    let (headers, media, choice) = match &case.kind {
        ErrorKind::Coded(id) => return coded(case, *id, scope),
        ErrorKind::Codeless { headers, media, choice } => {
            (headers, media.as_slice(), choice.as_ref())
        }
        ErrorKind::Bare { headers } => (headers, [].as_slice(), None),
    };
    let answer =
        Answer { status: case.status, rust: &case.rust, docs: &case.docs, headers, media, choice };
    answer.entry(stem, scope)
}

fn coded(case: &ErrorCase, id: ProblemId, scope: &mut Scope<'_>) -> Entry {
    let Some(problem) = problem(id, scope) else { return Entry::default() };
    let docs = Paragraphs::of(&case.docs).or(&problem.docs).with_label(&status_and_code(problem));
    let status = status::literal(case.status);
    let code = string(&problem.code);
    let left = format!("{status} {code} {}(problem::{})", case.rust, problem.rust);
    Entry::new(docs, left, String::new())
}

/// `status NotFound, Conflict(types::Reason);`, for the variants that convert from the runtime's
/// type for their status.
fn status_clause(operation: &Operation, scope: &mut Scope<'_>) -> Option<String> {
    let mut variants = Vec::new();
    for case in &operation.errors {
        if status::runtime_type(case.status).as_ref() != Some(&case.rust) {
            continue;
        }
        match &case.kind {
            ErrorKind::Bare { headers } if headers.is_empty() => variants.push(case.rust.clone()),
            ErrorKind::Codeless { headers, media, choice: None } if headers.is_empty() => {
                let stem = format!("{}{}", operation.names.stem, case.rust);
                let body = content::body(media, None, &stem, scope);
                variants
                    .extend(body.map(|body| format!("{}({})", case.rust, body.field_type().ty)));
            }
            _ => {}
        }
    }
    (!variants.is_empty()).then(|| format!("status {};", variants.join(", ")))
}

/// The types that are the body of a single variant, and its name. They convert into the enum.
pub(crate) fn problem_bodies<'o>(
    operation: &'o Operation,
    scope: &Scope<'_>,
) -> Vec<(&'o str, TypeId)> {
    unique_bodies(&operation.errors, scope)
}

pub(super) fn unique_bodies<'c>(
    cases: &'c [ErrorCase],
    scope: &Scope<'_>,
) -> Vec<(&'c str, TypeId)> {
    let bodies =
        cases.iter().filter_map(|case| Some((case.rust.as_str(), problem_body(case, scope)?)));
    let bodies: Vec<(&str, TypeId)> = bodies.collect();
    let is_only =
        |(_, id): &(&str, TypeId)| bodies.iter().filter(|(_, other)| other == id).count() == 1;
    bodies.iter().copied().filter(is_only).collect()
}

/// The type of a variant that has nothing but a body, if the contract declares it.
fn problem_body(case: &ErrorCase, scope: &Scope<'_>) -> Option<TypeId> {
    let ErrorKind::Codeless { headers, media, choice: None } = &case.kind else { return None };
    let ([media], Status::Exact(_), true) = (media.as_slice(), case.status, headers.is_empty())
    else {
        return None;
    };
    let ty = media.content.single_type()?;
    let Type::Named(id) = scope.resolved(ty) else { return None };
    (!matches!(scope.contract.types.get(*id).shape, Shape::Alias(_))).then_some(*id)
}
