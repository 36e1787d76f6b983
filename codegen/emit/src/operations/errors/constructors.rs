//! The methods with which a handler creates a problem, besides `new`:
//!
//! ```text
//! problem::OutOfStock::because("only two are left").with_available(2)
//! ```

use counterpart_model::{FaultSource, Member, Presence, Problem, Type};

use super::problem_structs::{explanation, fields_of, is_pinned};
use crate::context::scope::Scope;
use crate::print::Sheet;
use crate::print::declaration::{Declaration, Entry};
use crate::print::docs::Paragraphs;
use crate::print::free_name::with_suffix;
use crate::print::literal::joined;
use crate::types::building::{Settable, setters};
use crate::types::named_arguments::{Kind, fields_struct};
use crate::types::{code, owned_value};

/// Prints the constructor `because`. It takes the explanation, and then the required fields that
/// the server cannot fill, sorted by name. There is none if two of those could be swapped.
pub(super) fn print_because(problem: &Problem, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let Some((sentence, mut text)) = sentence(problem, scope) else { return };
    if sentence.presence != Presence::Required {
        text = format!("Some({text})");
    }
    let members =
        fields_of(problem).map(|one| (&one.name, &one.ty, &one.presence, known(problem, one)));
    let headers = problem.headers.iter().filter(|header| !is_pinned(header));
    let headers = headers.map(|one| (&one.name, &one.ty, &one.presence, None));

    let mut fields = Vec::new();
    let mut given = Vec::new();
    let mut filled = Vec::new();
    for (name, ty, presence, known) in members.chain(headers) {
        let field = &name.rust;
        fields.push(match known {
            _ if *field == sentence.name.rust => format!("{field}: {text}"),
            _ if *presence != Presence::Required => format!("{field}: None"),
            Some(FaultSource::Literal(value)) => {
                filled.push(format!("{} to {}", code(&name.wire), code(&value.to_json())));
                let value = owned_value(value, ty, scope);
                format!("{field}: {value}")
            }
            _ => {
                given.push((field, ty));
                field.clone()
            }
        });
    }
    if fields_struct(&problem.rust, given.iter().map(|(_, ty)| Kind::of(ty, scope)), scope)
        .is_some()
    {
        return;
    }

    given.sort_by_key(|(field, _)| field.trim_start_matches("r#"));
    let first = format!("{}: impl Into<String>", sentence.name.rust);
    let others = given.iter().map(|(field, ty)| format!("{field}: {}", scope.ty(ty)));
    let arguments = joined(std::iter::once(first).chain(others));
    // A field with a default value has a method of its name.
    let name =
        with_suffix("because", "_", |name| fields_of(problem).any(|one| one.name.rust == name));

    let mut docs = Paragraphs::sentence("Creates the problem with an explanation for the caller.");
    if !filled.is_empty() {
        docs = docs.and(format!("Also sets these required properties: {}.", filled.join(", ")));
    }

    sheet.blank();
    sheet.open(format!("impl {} {{", problem.rust));
    sheet.docs(&docs);
    sheet.line("#[must_use]");
    sheet.open(format!("pub fn {name}({arguments}) -> Self {{"));
    sheet.code(format!("Self {{ {} }}", fields.join(", ")));
    sheet.close("}");
    sheet.close("}");
}

pub(super) fn print_setters(problem: &Problem, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let entry = |one: &Member| Entry { left: format!("{}: _", one.name.rust), ..Entry::default() };
    let entries: Vec<Entry> = fields_of(problem).map(entry).collect();
    let optional = fields_of(problem).filter(|one| one.presence != Presence::Required);
    let optional: Vec<_> = optional.map(|one| Settable::property(one, scope)).collect();
    if optional.is_empty() {
        return;
    }

    let head = format!("impl {}", problem.rust);
    let entries = Some(setters(optional, &entries));
    Declaration { keyword: "counterpart::constructor", head, entries, ..Declaration::default() }
        .print(sheet);
}

/// The value that the server gives a field if it sends the problem by itself.
fn known<'p>(problem: &'p Problem, member: &Member) -> Option<&'p FaultSource> {
    let mut values = problem.refusal_values.iter();
    values.find(|(wire, _)| *wire == member.name.wire).map(|(_, value)| value)
}

/// The field for the explanation, and the expression that makes a value of its type from the
/// argument of the same name.
fn sentence<'p>(problem: &'p Problem, scope: &Scope<'_>) -> Option<(&'p Member, String)> {
    let takes_detail = |member: &&Member| {
        matches!(known(problem, member), Some(FaultSource::Detail | FaultSource::DetailUpTo(_)))
    };
    let titles = fields_of(problem).filter(|member| member.name.wire == "title");
    let further = fields_of(problem).filter(takes_detail).chain(titles);

    explanation(problem).into_iter().chain(further).find_map(|member| {
        let text = format!("{}.into()", member.name.rust);
        let (ty, text) = match scope.resolved(&member.ty) {
            Type::Nullable(inner) => (scope.resolved(inner), format!("Some({text})")),
            ty => (ty, text),
        };
        matches!(ty, Type::Text(own) if own.is_string()).then_some((member, text))
    })
}
