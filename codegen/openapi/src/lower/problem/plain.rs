//! Error codes in the schemas of error responses.

use super::super::body::header;
use super::super::context::{Lowering, Reported, origin};
use super::super::media_type::{Family, essence, family};
use super::super::operation::response::Answer;
use super::super::schema::{Hint, name_fields};
use super::examples;
use super::members::{Facts, detail, members};
use super::pins::{self, Pinned};
use counterpart_diagnostic::{Diagnostic, codes};
use counterpart_document::load::Node;
use counterpart_document::resolve::Position;
use counterpart_model::{
    Additional, Assertion, Direction, Docs, ErrorCase, ErrorKind, Object, Problem, ProblemId,
    Status,
};

/// An error for each code of the response; `None` if its schema has no codes.
pub(in super::super) fn cases<'a>(
    lowering: &mut Lowering<'a>,
    answer: &Answer<'a>,
) -> Result<Option<Vec<ErrorCase>>, Reported> {
    let Status::Exact(status) = answer.status else { return Ok(None) };
    let Some(medium) = medium(answer) else { return Ok(None) };
    let key = (medium.schema.identity(), answer.node.identity(), status);
    let ids = if let Some(seen) = lowering.problems.seen.get(&key) {
        seen.clone()
    } else {
        let ids = pinned(lowering, answer, status, &medium)?;
        if ids.is_some() && medium.others {
            several_media(lowering, answer, medium.name);
        }
        lowering.problems.seen.insert(key, ids.clone());
        ids
    };
    Ok(ids.map(|ids| ids.into_iter().map(|id| case(lowering, answer, id)).collect()))
}

struct Medium<'a> {
    name: &'a str,
    node: Node<'a>,
    schema: Node<'a>,
    others: bool,
}

fn medium<'a>(answer: &Answer<'a>) -> Option<Medium<'a>> {
    let content = answer.node.get("content")?;
    let json = |name: &str| {
        essence(name).is_some_and(|essence| matches!(family(&essence), Family::Json | Family::Any))
    };
    let member = content.members().find(|member| json(member.name))?;
    let schema = member.value.get("schema")?;
    Some(Medium { name: member.name, node: member.value, schema, others: content.len() > 1 })
}

fn several_media(lowering: &mut Lowering<'_>, answer: &Answer<'_>, name: &str) {
    let message = format!("problems are only sent as `{name}`");
    lowering.diagnostics.push(
        Diagnostic::unsupported(codes::operation::PROBLEM_MEDIA, message)
            .at(answer.origin.span, "other media types are ignored"),
    );
}

fn case(lowering: &Lowering<'_>, answer: &Answer<'_>, id: ProblemId) -> ErrorCase {
    let docs = lowering.problems.get(id).map_or_default(|problem| problem.docs.clone());
    ErrorCase {
        // Gets its name when all problems are known.
        rust: String::new(),
        status: answer.status,
        docs: if docs == Docs::default() { answer.docs.clone() } else { docs },
        origin: answer.origin.clone(),
        kind: ErrorKind::Coded(id),
    }
}

fn pinned<'a>(
    lowering: &mut Lowering<'a>,
    answer: &Answer<'a>,
    status: u16,
    medium: &Medium<'a>,
) -> Result<Option<Vec<ProblemId>>, Reported> {
    let Medium { name: media_type, node, schema, .. } = *medium;
    let discriminator = lowering.notation.discriminator.unwrap_or("code");
    let Some(variants) = pins::find(lowering, schema, discriminator) else { return Ok(None) };
    if is_vocabulary(lowering, schema, &variants) {
        return Ok(None);
    }
    let mut ids: Vec<ProblemId> = Vec::new();
    for variant in variants {
        let Some(body) = body(lowering, &variant, &answer.hint) else { return Ok(None) };
        let docs = variant.schemas.last().map_or_default(|schema| lowering.schema_docs(*schema));
        for code in &variant.codes {
            let facts = Facts {
                discriminator,
                code,
                status,
                title: None,
                type_uri: None,
                rfc9457: media_type.starts_with("application/problem+json"),
            };
            let docs = examples::docs_of(lowering, node, discriminator, code)
                .unwrap_or_else(|| docs.clone());
            let problem = problem(lowering, answer, &body, facts, media_type, docs)?;
            let id = lowering.problems.intern(&lowering.schemas, problem);
            if !ids.contains(&id) {
                ids.push(id);
            }
        }
    }
    Ok(Some(ids))
}

/// Returns whether the schema lists all codes of the API instead of those for one status. Reports
/// it once.
fn is_vocabulary<'a>(
    lowering: &mut Lowering<'a>,
    schema: Node<'a>,
    variants: &[Pinned<'a>],
) -> bool {
    let Some(target) =
        lowering.resolver.follow(schema, Position::Schema, &mut lowering.diagnostics)
    else {
        return false;
    };
    let identity = target.node.identity();
    let several = variants.iter().map(|variant| variant.codes.len()).sum::<usize>() > 1;
    if !several || !lowering.problems.shared.contains(&identity) {
        return false;
    }
    if lowering.problems.told.insert(identity) {
        lowering.diagnostics.push(
            Diagnostic::warning(
                codes::operation::VOCABULARY,
                "schema lists problem codes for several statuses without saying which status each \
                 belongs to",
            )
            .at(target.node.place(), "error enums won't have a variant for each code")
            .help("use a separate schema for each status, listing only its own codes"),
        );
    }
    true
}

/// The object of several schemas that apply together, and the order of its properties.
struct Body<'a> {
    object: Object,
    order: Vec<&'a str>,
}

fn body<'a>(lowering: &mut Lowering<'a>, variant: &Pinned<'a>, hint: &Hint) -> Option<Body<'a>> {
    let direction = Direction { request: false, response: true };
    let mut whole: Option<Object> = None;
    let mut order = Vec::new();
    for schema in &variant.schemas {
        let (object, assertions) = lowering.schemas.object(*schema, hint, direction)?;
        let is_union =
            |assertion: &Assertion| matches!(assertion, Assertion::OneOf(_) | Assertion::AnyOf(_));
        if assertions.iter().any(|assertion| !is_union(assertion)) || !object.patterns.is_empty() {
            lowering.diagnostics.push(
                Diagnostic::unsupported(
                    codes::operation::PROBLEM_SCHEMA,
                    "this schema describes a problem, so only its properties are enforced",
                )
                .at(schema.place(), "other keywords are ignored"),
            );
        }
        order.extend(lowering.properties(*schema).iter().map(|property| property.name));
        whole = Some(match whole {
            Some(base) => joined(base, object),
            None => object,
        });
    }
    whole.map(|mut object| {
        // The schemas can have properties whose fields would have the same name.
        name_fields(&mut object);
        Body { object, order }
    })
}

/// Combines two objects. The second one restricts the first.
fn joined(mut base: Object, over: Object) -> Object {
    base.members.retain(|member| !over.declares(&member.name.wire));
    base.pins.retain(|pin| over.pin(&pin.wire).is_none());
    base.members.extend(over.members);
    base.pins.extend(over.pins);
    if over.additional == Additional::Closed {
        base.additional = Additional::Closed;
    }
    base
}

fn problem<'a>(
    lowering: &mut Lowering<'a>,
    answer: &Answer<'a>,
    body: &Body<'a>,
    facts: Facts<'_>,
    media_type: &str,
    docs: Docs,
) -> Result<Problem, Reported> {
    let members = members(&body.object, &body.order, facts, lowering);
    let Ok(members) = members else {
        return Err(lowering.report(
            Diagnostic::skipped(
                codes::policy::STATUS_PIN,
                format!(
                    "the schema for problem `{}` requires a status other than {}",
                    facts.code, facts.status
                ),
            )
            .at(answer.origin.span, "the operation is skipped"),
        ));
    };
    Ok(Problem {
        rust: String::new(),
        code: facts.code.to_owned(),
        discriminator: facts.discriminator.to_owned(),
        status: facts.status,
        title: None,
        docs,
        origin: origin(answer.node),
        media_type: media_type.to_owned(),
        detail: detail(&members, &lowering.schemas),
        members,
        closed: body.object.additional == Additional::Closed,
        headers: header::pinned(lowering, answer.headers.clone()),
        retry: None,
        effect: None,
        refusal_values: Vec::new(),
    })
}
