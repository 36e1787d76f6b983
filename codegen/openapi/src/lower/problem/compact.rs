//! Error codes under `x-counterpart`: defined once at the root, and listed by each operation.

use super::super::body::header;
use super::super::context::{Lowering, origin};
use super::super::operation::Site;
use super::super::schema::Hint;
use super::super::x_counterpart::{AnswerKind, CodeEntry, Notation, OperationNotation, Registry};
use super::members::{Facts, detail, members};
use counterpart_diagnostic::{Diagnostic, Diagnostics, codes};
use counterpart_document::load::Node;
use counterpart_model::{
    Additional, Direction, Docs, ErrorCase, ErrorKind, Member, MemberSource, Name, Operation,
    Presence, Problem, ProblemId, ProblemMember, Status,
};

const DIRECTION: Direction = Direction { request: false, response: true };

/// Creates a problem for each code.
pub(in super::super) fn register(lowering: &mut Lowering<'_>) {
    let Some(registry) = lowering.notation.registry.take() else { return };
    for entry in &registry.codes {
        if let Some(problem) = problem(lowering, &registry, entry) {
            let id = lowering.problems.intern(&lowering.schemas, problem);
            lowering.problems.registry.insert(entry.code.to_owned(), id);
        }
    }
    lowering.notation.registry = Some(registry);
}

fn problem<'a>(
    lowering: &mut Lowering<'a>,
    registry: &Registry<'a>,
    entry: &CodeEntry<'a>,
) -> Option<Problem> {
    let discriminator = lowering.notation.discriminator.unwrap_or("code");
    let type_uri = registry.type_base.map(|base| format!("{base}{}", kebab(entry.code)));
    // If the discriminator is `type`, its value is the URI.
    let travels = match &type_uri {
        Some(uri) if discriminator == "type" => uri.clone(),
        _ => entry.code.to_owned(),
    };
    let hint = Hint::new(entry.code, "Problem");
    let Some(schema) = entry.schema.or(registry.schema) else {
        lowering.diagnostics.push(
            Diagnostic::error(
                codes::policy::NO_ENVELOPE,
                format!("problem `{}` has no schema", entry.code),
            )
            .at(entry.node.place(), "missing `schema`")
            .at(registry.node.place(), "missing a default `schema`"),
        );
        return None;
    };
    let Some((object, _)) = lowering.schemas.object(schema, &hint, DIRECTION) else {
        return envelope(lowering, entry, schema, "it is not an object");
    };
    let order: Vec<&str> =
        lowering.properties(schema).iter().map(|property| property.name).collect();
    if !order.contains(&discriminator) {
        return envelope(lowering, entry, schema, &format!("it has no `{discriminator}` property"));
    }
    if object.additional == Additional::Closed && !entry.members.is_empty() {
        return envelope(lowering, entry, schema, "it forbids the code's additional `members`");
    }
    let facts = Facts {
        discriminator,
        code: &travels,
        status: entry.status,
        title: entry.title,
        type_uri: type_uri.as_deref(),
        rfc9457: true,
    };
    let Ok(mut members) = members(&object, &order, facts, lowering) else {
        return envelope(lowering, entry, schema, "it requires a different status");
    };
    pinned_code(lowering, entry, schema, discriminator, &travels)?;
    extend(lowering, entry, &hint, &mut members);
    let headers = header::fields(lowering, &entry.headers, &hint.then("Header"), DIRECTION).ok()?;
    let headers = header::pinned(lowering, headers);
    Some(Problem {
        rust: String::new(),
        code: travels.clone(),
        discriminator: discriminator.to_owned(),
        status: entry.status,
        title: entry.title.map(str::to_owned),
        docs: Docs { summary: entry.means.or(entry.title).map(str::to_owned), description: None },
        origin: origin(entry.node),
        media_type: registry.media_type.to_owned(),
        detail: detail(&members, &lowering.schemas),
        members,
        closed: object.additional == Additional::Closed,
        headers,
        retry: entry.retry.clone(),
        effect: entry.effect,
        refusal_values: Vec::new(),
    })
}

/// Checks the schema of a single code: if it fixes a code, it has to be this one.
fn pinned_code<'a>(
    lowering: &mut Lowering<'a>,
    entry: &CodeEntry<'a>,
    schema: Node<'a>,
    discriminator: &str,
    code: &str,
) -> Option<()> {
    let pinned = super::pins::find(lowering, schema, discriminator);
    if pinned.is_some_and(|variants| !variants.iter().any(|variant| variant.codes.contains(&code)))
    {
        envelope(lowering, entry, schema, &format!("its `{discriminator}` cannot be `{code}`"))?;
    }
    Some(())
}

fn envelope(
    lowering: &mut Lowering<'_>,
    entry: &CodeEntry<'_>,
    schema: Node<'_>,
    why: &str,
) -> Option<Problem> {
    lowering.diagnostics.push(
        Diagnostic::error(
            codes::policy::ENVELOPE,
            format!("schema is incompatible with problem `{}`: {why}", entry.code),
        )
        .at(schema.place(), "this schema")
        .at(entry.node.place(), "used by this code"),
    );
    None
}

/// Adds the properties that a code has in addition to those of the schema.
fn extend<'a>(
    lowering: &mut Lowering<'a>,
    entry: &CodeEntry<'a>,
    hint: &Hint,
    members: &mut Vec<ProblemMember>,
) {
    for member in &entry.members {
        if members.iter().any(|known| known.wire == member.name) {
            lowering.diagnostics.push(
                Diagnostic::error(
                    codes::policy::MEMBER_CLASH,
                    format!(
                        "the schema for problem `{}` already has a property named `{}`",
                        entry.code, member.name
                    ),
                )
                .at(member.node.place(), "defined again here"),
            );
            continue;
        }
        let ty = lowering.schemas.lower(member.schema, &hint.then(member.name), DIRECTION);
        let presence = match lowering.schemas.presence(member.schema, member.required) {
            Presence::Required => Presence::Required,
            Presence::Optional | Presence::Defaulted(_) => Presence::Optional,
        };
        let field = Member {
            name: Name::new(member.name, ""),
            docs: match member.means {
                Some(means) => Docs { summary: Some(means.to_owned()), description: None },
                None => lowering.schema_docs(member.schema),
            },
            origin: origin(member.node),
            ty,
            presence,
            one_way: None,
            read_only: false,
            deprecated: false,
            secret: false,
            null_is_absent: false,
        };
        members.push(ProblemMember {
            wire: member.name.to_owned(),
            source: MemberSource::Field(Box::new(field)),
        });
    }
}

/// `provider_bundle_stale` → `provider-bundle-stale`
fn kebab(code: &str) -> String {
    let mut kebab = String::new();
    let mut lower = false;
    for character in code.chars() {
        match character {
            '_' | '.' | ' ' => kebab.push('-'),
            upper if upper.is_uppercase() => {
                if lower {
                    kebab.push('-');
                }
                kebab.extend(upper.to_lowercase());
            }
            other => kebab.push(other),
        }
        lower = character.is_lowercase() || character.is_ascii_digit();
    }
    kebab
}

/// Adds the codes that all operations have, and the codes that this operation lists.
pub(in super::super) fn cases<'a>(
    lowering: &mut Lowering<'a>,
    site: &Site<'a>,
    notation: Option<&OperationNotation<'a>>,
    errors: &mut Vec<ErrorCase>,
) {
    let everywhere =
        lowering.notation.registry.as_ref().map_or_default(|registry| registry.everywhere.clone());
    let own = notation.map_or_default(|notation| notation.problems.clone());
    for (code, at) in everywhere {
        if let Some(id) = find(lowering, code, at) {
            let at = site.operation;
            add(lowering, id, at, errors);
        }
    }
    for (code, at) in own {
        if let Some(id) = find(lowering, code, at) {
            add(lowering, id, at, errors);
        }
    }
}

/// Reports codes that are not used. A code with another error is not reported again.
pub(in super::super) fn unused(
    notation: &Notation<'_>,
    operations: &[Operation],
    registered: &dyn Fn(&str) -> Option<ProblemId>,
    diagnostics: &mut Diagnostics,
) {
    for entry in notation.registry.iter().flat_map(|registry| &registry.codes) {
        let Some(id) = registered(entry.code) else { continue };
        let mut cases = operations.iter().flat_map(|operation| &operation.errors);
        let documented =
            cases.any(|case| matches!(case.kind, ErrorKind::Coded(known) if known == id));
        let outside =
            notation.outside.iter().any(|(_, answer)| answer.kind == AnswerKind::Code(entry.code));
        if !documented && !outside {
            diagnostics.push(
                Diagnostic::warning(
                    codes::policy::UNUSED_CODE,
                    format!("no operation uses the problem code `{}`", entry.code),
                )
                .at(entry.node.place(), "unused"),
            );
        }
    }
}

/// The problem with this code. Reports unknown codes.
pub(in super::super) fn find(
    lowering: &mut Lowering<'_>,
    code: &str,
    at: Node<'_>,
) -> Option<ProblemId> {
    let id = lowering.problems.registered(code);
    let registry = lowering.notation.registry.as_ref();
    // A listed code without a problem has an error of its own.
    let listed = registry.is_some_and(|registry| registry.listed().any(|known| known == code));
    if id.is_none() && !listed {
        let defined = registry.into_iter().flat_map(Registry::listed);
        lowering.diagnostics.push(undefined_code(code, at).suggest(code, defined));
    }
    id
}

pub(in super::super) fn undefined_code(code: &str, at: Node<'_>) -> Diagnostic {
    Diagnostic::error(codes::policy::UNKNOWN_CODE, format!("undefined problem code `{code}`"))
        .at(at.span(), "not in `problems.codes`")
}

fn add<'a>(lowering: &mut Lowering<'a>, id: ProblemId, at: Node<'a>, errors: &mut Vec<ErrorCase>) {
    let Some(problem) = lowering.problems.get(id) else { return };
    if let Some(known) =
        errors.iter().find(|case| matches!(case.kind, ErrorKind::Coded(known) if known == id))
    {
        let diagnostic = Diagnostic::warning(
            codes::policy::CODE_TWICE,
            format!("duplicate problem code `{}`", problem.code),
        )
        .at(at.place(), "duplicate")
        .at(known.origin.span, "first listed here");
        lowering.diagnostics.push(diagnostic);
        return;
    }
    errors.push(ErrorCase {
        rust: String::new(),
        status: Status::Exact(problem.status),
        docs: problem.docs.clone(),
        origin: origin(at),
        kind: ErrorKind::Coded(id),
    });
}
