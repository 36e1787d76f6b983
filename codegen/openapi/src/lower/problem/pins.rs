//! Finds the error codes that a schema fixes with `const` or `enum`: directly, in an `allOf`, or in
//! every variant of a `oneOf` or `anyOf`.

use super::super::context::Lowering;
use counterpart_document::load::{Identity, Node};
use std::collections::HashMap;

/// Error codes with the same schema.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Pinned<'a> {
    pub(super) codes: Vec<&'a str>,
    /// The schemas that apply together. The last one restricts the others.
    pub(super) schemas: Vec<Node<'a>>,
}

/// Maximum depth of nested unions.
const DEPTH: usize = 16;

/// The error codes of a schema. `None` if the discriminator is optional or can have any value.
pub(super) fn find<'a>(
    lowering: &mut Lowering<'a>,
    schema: Node<'a>,
    discriminator: &str,
) -> Option<Vec<Pinned<'a>>> {
    let mut seen = HashMap::new();
    of_schema(
        lowering,
        schema,
        Searched { discriminator, required: false, depth: DEPTH },
        &mut seen,
    )
}

/// Results by schema, and by whether a surrounding schema requires the discriminator. A schema that
/// is still being searched has `None`, which ends recursion.
type Seen<'a> = HashMap<(Identity, bool), Option<Vec<Pinned<'a>>>>;

/// Maximum number of variants.
const ARMS: usize = 1000;

#[derive(Clone, Copy)]
struct Searched<'d> {
    discriminator: &'d str,
    /// Whether a surrounding schema requires the discriminator.
    required: bool,
    depth: usize,
}

/// Returns whether a schema requires a property.
fn demands(schema: Node<'_>, member: &str) -> bool {
    schema
        .get("required")
        .is_some_and(|required| required.items().any(|name| name.as_str() == Some(member)))
}

fn of_schema<'a>(
    lowering: &mut Lowering<'a>,
    schema: Node<'a>,
    searched: Searched<'_>,
    seen: &mut Seen<'a>,
) -> Option<Vec<Pinned<'a>>> {
    let key = (schema.identity(), searched.required);
    if let Some(known) = seen.get(&key) {
        return known.clone();
    }
    seen.insert(key, None);
    let found = of_conjuncts(lowering, schema, searched, seen);
    seen.insert(key, found.clone());
    found
}

fn of_conjuncts<'a>(
    lowering: &mut Lowering<'a>,
    schema: Node<'a>,
    searched: Searched<'_>,
    seen: &mut Seen<'a>,
) -> Option<Vec<Pinned<'a>>> {
    let Searched { discriminator, required, depth } = searched;
    let depth = depth.checked_sub(1)?;
    let conjuncts = lowering.conjuncts(schema);
    let mut codes: Option<Vec<&'a str>> = None;
    let required = required || conjuncts.iter().any(|conjunct| demands(*conjunct, discriminator));
    for conjunct in &conjuncts {
        let member =
            conjunct.get("properties").and_then(|properties| properties.get(discriminator));
        let Some(found) = member.and_then(|member| values(lowering, member)) else { continue };
        codes = Some(intersect(codes, found));
    }
    let unions: Vec<Node<'a>> = conjuncts
        .iter()
        .flat_map(|conjunct| [conjunct.get("oneOf"), conjunct.get("anyOf")])
        .flatten()
        .collect();
    for union in unions {
        let Some(variants) =
            of_union(lowering, union, Searched { discriminator, required, depth }, seen)
        else {
            continue;
        };
        let beside: Vec<Node<'a>> =
            conjuncts.iter().copied().filter(|conjunct| says_anything(*conjunct)).collect();
        return Some(narrowed(variants, codes.as_ref(), &beside));
    }
    codes.filter(|_| required).map(|codes| vec![Pinned { codes, schemas: vec![schema] }])
}

/// Returns whether a schema has more keywords than its union.
fn says_anything(schema: Node<'_>) -> bool {
    ["properties", "required", "additionalProperties"]
        .iter()
        .any(|keyword| schema.get(keyword).is_some())
}

/// All variants need an error code.
fn of_union<'a>(
    lowering: &mut Lowering<'a>,
    union: Node<'a>,
    searched: Searched<'_>,
    seen: &mut Seen<'a>,
) -> Option<Vec<Pinned<'a>>> {
    let mut variants = Vec::new();
    for variant in union.items() {
        variants.extend(of_schema(lowering, variant, searched, seen)?);
        if variants.len() > ARMS {
            return None;
        }
    }
    (!variants.is_empty()).then_some(variants)
}

/// The variants, combined with the keywords next to the union. Codes that those keywords forbid are
/// removed.
fn narrowed<'a>(
    variants: Vec<Pinned<'a>>,
    codes: Option<&Vec<&'a str>>,
    beside: &[Node<'a>],
) -> Vec<Pinned<'a>> {
    let variants = variants.into_iter().map(|variant| Pinned {
        codes: intersect(codes.cloned(), variant.codes),
        schemas: beside.iter().copied().chain(variant.schemas).collect(),
    });
    variants.filter(|variant| !variant.codes.is_empty()).collect()
}

fn intersect<'a>(known: Option<Vec<&'a str>>, found: Vec<&'a str>) -> Vec<&'a str> {
    match known {
        Some(known) => known.into_iter().filter(|code| found.contains(code)).collect(),
        None => found,
    }
}

/// The strings that the schema of the discriminator allows; `None` if it allows any string.
fn values<'a>(lowering: &mut Lowering<'a>, member: Node<'a>) -> Option<Vec<&'a str>> {
    let mut codes: Option<Vec<&'a str>> = None;
    for conjunct in lowering.conjuncts(member) {
        let constant = conjunct.get("const").map(|value| vec![value]);
        let listed = conjunct.get("enum").map(|values| values.items().collect());
        let Some(values) = constant.or(listed) else { continue };
        let texts = values.into_iter().map(Node::as_str).collect::<Option<Vec<_>>>()?;
        codes = Some(intersect(codes, texts));
    }
    codes.filter(|codes| !codes.is_empty())
}
