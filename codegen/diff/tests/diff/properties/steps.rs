//! Edits after which a document means the same.

use counterpart_core::formats::json_pointer;
use counterpart_model::Literal;
use counterpart_test_support::random::Random;

use super::document::{Tree, object, text};
use super::schemas::{Pointer, places, references, target};

/// An edit. The same step with the same seed does the same to every document.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Step {
    /// Puts maps, and lists whose order has no meaning, into another order.
    Shuffle(u64),
    /// Adds an operation that uses a schema of the document.
    AddOperation(u64),
    /// Adds a component that nothing uses.
    AddSchema(u64),
    /// Adds a problem code that nothing uses.
    AddCode(u64),
    /// Moves an inline schema to the components.
    MoveToComponents(u64),
    /// Copies a component to a place that refers to it.
    MoveInPlace(u64),
}

/// The beginning of the names of all operations that [`Step::AddOperation`] adds.
pub(crate) const ADDED: &str = "Added";

impl Step {
    pub(crate) fn random(random: &mut Random) -> Self {
        let seed = random.number();
        match random.below(6) {
            0 => Self::Shuffle(seed),
            1 => Self::AddOperation(seed),
            2 => Self::AddSchema(seed),
            3 => Self::AddCode(seed),
            4 => Self::MoveToComponents(seed),
            _ => Self::MoveInPlace(seed),
        }
    }

    pub(crate) fn apply(self, document: &mut Literal) {
        match self {
            Self::Shuffle(seed) => shuffle(document, "", &mut Random::new(seed)),
            Self::AddOperation(seed) => add_operation(document, &mut Random::new(seed)),
            Self::AddSchema(seed) => {
                let mut random = Random::new(seed);
                let name = format!("Unused{}", random.below(1000));
                let schema = object([
                    ("type", text("object")),
                    ("properties", object([("id", object([]))])),
                ]);
                insert(schemas(document), name, schema, &mut random);
            }
            Self::AddCode(seed) => add_code(document, &mut Random::new(seed)),
            Self::MoveToComponents(seed) => move_to_components(document, &mut Random::new(seed)),
            Self::MoveInPlace(seed) => move_in_place(document, &mut Random::new(seed)),
        }
    }
}

fn schemas(document: &mut Literal) -> &mut Vec<(String, Literal)> {
    document.object("components");
    document.at_mut(&["components".to_owned()]).expect("it was made").object("schemas")
}

fn insert(members: &mut Vec<(String, Literal)>, name: String, value: Literal, random: &mut Random) {
    if members.iter().all(|(known, _)| *known != name) {
        members.insert(random.below(members.len() + 1), (name, value));
    }
}

/// Lists whose order has no meaning, by the key that they are at. The first tag names the trait,
/// the first schema of `anyOf` that accepts a value is used, and so is the first default in
/// `allOf`. The first invalid parameter may decide about the response.
const SETS: &[&str] = &["required", "enum", "oneOf", "type", "security", "problems", "everywhere"];

fn shuffle(tree: &mut Literal, key: &str, random: &mut Random) {
    match tree {
        Literal::Object(members) => {
            // Of two operations with paths that no request tells apart the first one is served.
            if key != "paths" || members.iter().all(|(path, _)| !path.contains(['#', '?'])) {
                random.shuffle(members);
            }
            members.iter_mut().for_each(|(name, value)| shuffle(value, name, random));
        }
        Literal::Array(items) => {
            if SETS.contains(&key) {
                random.shuffle(items);
            }
            items.iter_mut().for_each(|item| shuffle(item, "", random));
        }
        _ => {}
    }
}

fn add_operation(document: &mut Literal, random: &mut Random) {
    let id = format!("{ADDED}{}", random.below(1000));
    let (path, item) = if document.get("x-counterpart").is_some() {
        let Some((path, item)) = random.pick(document.object("paths")).cloned() else { return };
        (path, copy_of(item, &id))
    } else {
        (String::new(), new_item(document, &id, random))
    };
    insert(document.object("paths"), format!("/{}{path}", id.to_lowercase()), item, random);
}

/// A path item with other names. Where operations list their problems, a new one would need the
/// right list.
fn copy_of(mut item: Literal, id: &str) -> Literal {
    if let Literal::Object(operations) = &mut item {
        for (method, operation) in operations {
            if let Some(name) = operation.at_mut(&["operationId".to_owned()]) {
                *name = text(format!("{id}{method}"));
            }
        }
    }
    item
}

/// An operation that takes a schema of the document.
fn new_item(document: &mut Literal, id: &str, random: &mut Random) -> Literal {
    let name = random.pick(schemas(document)).map(|(name, _)| json_pointer::escape(name));
    let schema = name.map_or_else(
        || object([]),
        |name| object([("$ref", text(format!("#/components/schemas/{name}")))]),
    );
    let content = object([("application/json", object([("schema", schema)]))]);
    let operation = object([
        ("operationId", text(id)),
        ("requestBody", object([("content", content)])),
        ("responses", object([("204", object([("description", text("Done."))]))])),
    ]);
    object([("put", operation)])
}

fn add_code(document: &mut Literal, random: &mut Random) {
    let codes = ["x-counterpart", "problems", "codes"].map(str::to_owned);
    if let Some(Literal::Object(codes)) = document.at_mut(&codes) {
        let problem = object([
            ("status", Literal::Integer(409)),
            ("title", text("Unused")),
            ("means", text("Nothing uses it.")),
        ]);
        insert(codes, format!("unused_{}", random.below(1000)), problem, random);
    }
}

fn move_to_components(document: &mut Literal, random: &mut Random) {
    let referred = references(document);
    let is_free = |place: &Pointer| !referred.iter().any(|target| target.starts_with(place));
    let is_inline =
        |place: &&Pointer| document.at(place).is_some_and(|schema| schema.get("$ref").is_none());
    let inline: Vec<Pointer> =
        places(document).iter().filter(is_inline).filter(|place| is_free(place)).cloned().collect();
    let Some(place) = random.pick(&inline) else { return };
    let name = format!("Moved{}", random.below(1_000_000));
    let reference = object([("$ref", text(format!("#/components/schemas/{name}")))]);
    let Some(schema) = document.at_mut(place) else { return };
    let schema = std::mem::replace(schema, reference);
    insert(schemas(document), name, schema, random);
}

fn move_in_place(document: &mut Literal, random: &mut Random) {
    // Whether a schema with several codes tells which of them a status has depends on other
    // responses with that schema.
    let is_error = |place: &Pointer| {
        let status = place.iter().skip_while(|token| *token != "responses").nth(1);
        status.is_some_and(|status| !status.starts_with('2'))
    };
    let component = |place: &Pointer| {
        let Literal::Object(members) = document.at(place)? else { return None };
        let [(name, reference)] = members.as_slice() else { return None };
        let schema = document.at(&target(reference.as_str().filter(|_| name == "$ref")?)?)?;
        (!selects_by_name(document, schema)).then(|| schema.clone())
    };
    let found: Vec<(Pointer, Literal)> = places(document)
        .into_iter()
        .filter(|place| !is_error(place))
        .filter_map(|place| component(&place).map(|schema| (place, schema)))
        .collect();
    if let Some((place, schema)) = random.pick(&found)
        && let Some(reference) = document.at_mut(place)
    {
        *reference = schema.clone();
    }
}

/// Returns true if a discriminator, the schema's own or that of a schema it extends, has the
/// schema's name as a value.
fn selects_by_name(document: &Literal, schema: &Literal) -> bool {
    let parents = schema.get("allOf").map_or_default(references);
    let parents = parents.iter().filter_map(|parent| document.at(parent));
    parents.chain([schema]).any(|schema| schema.get("discriminator").is_some())
}
