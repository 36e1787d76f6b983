//! Finds the properties that checks declare, and that no field holds.

use super::fields::{NewFields, untyped_field};
use super::holder::Holders;
use super::one_way::{IgnoredKeyword, ignored_in_maps};
use super::{Checked, Lost, branches, item_schemas, note_schemas, value_schemas, variants};
use crate::lower::overlay;
use crate::lower::schema::SchemaReader;
use crate::lower::schema::reading::facts::{All, Facts};
use crate::lower::schema::reading::keywords::Keyword;
use crate::lower::schema::shapes::members::FoundProperty;
use counterpart_diagnostic::{Action, Diagnostic, LossKind, Span, codes::lower as codes};
use counterpart_document::load::{Identity, Node, Workspace};
use counterpart_model::{Additional, Object, Origin, Shape, Type, Types};
use std::collections::{BTreeMap, HashMap, HashSet};

/// The most declarations that a diagnostic shows.
const SHOWN: usize = 3;

/// The properties that one struct lacks.
struct Lack<'a, 't> {
    origin: &'t Origin,
    object: &'t Object,
    /// The first declaration of each name, and all of its schemas. `None` stands for the properties
    /// without a name.
    declared: BTreeMap<Option<&'a str>, (Node<'a>, All<'a>)>,
}

struct Comparison<'a, 't, 'r> {
    reader: &'r mut SchemaReader<'a>,
    types: &'t Types,
    one_way: &'r mut HashMap<Span, All<'a>>,
    waiting: Vec<(Node<'a>, Holders<'t>)>,
    visited: HashSet<(Identity, Vec<*const ()>)>,
    /// Several structs can have the same origin, such as the variants of a union.
    lacks: BTreeMap<(Span, &'t str), Vec<Lack<'a, 't>>>,
    ignored: Vec<IgnoredKeyword>,
}

/// Returns the fields that structs can gain, a loss for each that still lacks properties, and the
/// keywords that maps ignore. The schemas of the properties that already have a field are added to
/// `one_way`.
pub(super) fn compare<'a>(
    reader: &mut SchemaReader<'a>,
    types: &Types,
    checked: &[Checked<'a>],
    one_way: &mut HashMap<Span, All<'a>>,
) -> (Vec<NewFields>, Vec<Lost>, Vec<IgnoredKeyword>) {
    let mut comparison = Comparison {
        reader,
        types,
        one_way,
        waiting: Vec::new(),
        visited: HashSet::new(),
        lacks: BTreeMap::new(),
        ignored: Vec::new(),
    };
    for Checked { keywords, shape, origin, held, .. } in checked {
        let mut holders = Holders::of_shape(types, shape, origin);
        holders.implied.extend(held.iter().map(String::as_str));
        comparison.compare(keywords, &holders);
        comparison.compare_each_variant(keywords, &holders);
    }
    while let Some((schema, holders)) = comparison.waiting.pop() {
        let facts = comparison.reader.facts(schema);
        comparison.compare(&facts, &holders);
    }

    let Comparison { lacks: by_origin, ignored, .. } = comparison;
    let (mut fields, mut losses) = (Vec::new(), Vec::new());
    for mut lacks in by_origin.into_values() {
        for lack in &mut lacks {
            fields.extend(lack.take_fields(reader, types));
        }
        let Some(lack) =
            lacks.into_iter().reduce(Lack::merge).filter(|lack| !lack.declared.is_empty())
        else {
            continue;
        };
        let body = checked.iter().find(|one| std::ptr::eq(&raw const one.origin, lack.origin));
        losses.push(loss(
            reader.resolver.workspace(),
            &lack,
            body.and_then(|body| body.listing.clone()),
        ));
    }
    (fields, losses, ignored)
}

impl<'a> Lack<'a, '_> {
    /// Removes the properties that can have a field, and returns the fields.
    fn take_fields(&mut self, reader: &mut SchemaReader<'a>, types: &Types) -> Vec<NewFields> {
        if reader.is_literal || self.object.additional != Additional::Ignored {
            return Vec::new();
        }
        // The map will hold them, and programs look for them there.
        if reader.keeps_undeclared {
            self.declared.clear();
            return Vec::new();
        }

        // The properties of an error's body, for example, are in no definition.
        let owners = types.iter().filter(|(_, definition)| {
            definition.origin == *self.origin
                && matches!(&definition.shape, Shape::Object(object) if object == self.object)
        });
        let owners: Vec<_> = owners.map(|(id, _)| id).collect();
        if owners.is_empty() {
            return Vec::new();
        }

        // Another crate declares a shared struct, and only knows the checks in its own file.
        let file = self.origin.span.source;
        let is_shared = reader.shared.iter().any(|(_, schema)| schema.source() == file);

        let mut members = Vec::new();
        self.declared.retain(|name, (declaration, all)| {
            let name = name.filter(|_| !is_shared || declaration.source() == file);
            let field = name.and_then(|name| untyped_field(reader, (name, *declaration), all));
            let is_left = field.is_none();
            members.extend(field);
            is_left
        });
        owners.into_iter().map(|owner| NewFields { owner, members: members.clone() }).collect()
    }

    fn merge(mut self, other: Self) -> Self {
        for (name, declaration) in other.declared {
            self.declared.entry(name).or_insert(declaration);
        }
        self
    }
}

impl<'a, 't> Comparison<'a, 't, '_> {
    /// In a union, it is enough that one variant holds a property.
    fn compare(&mut self, facts: &Facts<'a>, holders: &Holders<'t>) {
        self.enqueue(branches(facts).into_iter().chain(variants(facts)), holders);
        self.compare_properties(facts, holders);

        let values = value_schemas(facts);
        let further = holders.further_values();
        let described = values.iter().find(|schema| self.describes_values(**schema));
        if let Some(schema) = described.filter(|_| further.is_empty()) {
            self.lack(holders, None, *schema, &[]);
        }
        self.descend(values, further);

        self.descend(item_schemas(facts), holders.items(None));
        for part in &facts.array.parts {
            for (position, schema) in part.prefix.iter().enumerate() {
                self.descend([*schema], holders.items(Some(position)));
            }
        }
    }

    fn compare_properties(&mut self, facts: &Facts<'a>, holders: &Holders<'t>) {
        let mut declared = self.reader.members(facts);
        for node in dependent_names(facts) {
            declared.push(self.reader.found(facts, node.as_str().unwrap_or_default(), node, true));
        }

        for FoundProperty { name, node, all, .. } in declared {
            if !holders.holds(name) && !all.iter().any(|schema| self.forbids(*schema)) {
                self.lack(holders, Some(name), node, &all);
            }
            if !holders.declares(name) {
                let ignored = ignored_in_maps(self.reader, self.types, holders, (name, node, &all));
                self.ignored.extend(ignored);
            }
            let mut types = holders.further_values();
            let members: Vec<_> = holders.members().filter(|one| one.name.wire == name).collect();
            if !members.is_empty() {
                types = members.iter().map(|member| &member.ty).collect();
            }
            for member in members {
                note_schemas(self.one_way, member.origin.span, &all);
            }
            self.descend(all, types);
        }
    }

    /// A condition next to a union applies to each variant, unless its constants rule that out.
    fn compare_each_variant(&mut self, facts: &Facts<'a>, holders: &Holders<'t>) {
        if holders.structs.len() + holders.others.len() < 2 {
            return;
        }
        let open = holders.structs.iter().filter(|(one, _)| is_open(one));
        for &(object, origin) in open {
            let implied = holders.implied.clone();
            let variant =
                Holders { structs: vec![(object, origin)], implied, ..Holders::default() };
            for (owner, keyword) in &facts.asserted {
                let condition = owner.get("if").filter(|_| *keyword == Keyword::If);
                if let Some(holds) = condition.and_then(|one| self.verdict(one, object)) {
                    self.enqueue(owner.get(if holds { "then" } else { "else" }), &variant);
                } else {
                    let asserted = vec![(*owner, *keyword)];
                    self.compare(&Facts { asserted, ..Facts::anything(None) }, &variant);
                }
            }
        }
    }

    /// The result of a condition, if the constant properties of an object decide it.
    fn verdict(&mut self, condition: Node<'a>, object: &Object) -> Option<bool> {
        let facts = self.reader.facts(condition);
        let mut is_certain = facts.unions.is_empty() && facts.asserted.is_empty();
        for found in self.reader.members(&facts) {
            match object.pins.iter().find(|pin| pin.wire == found.name) {
                Some(pin) if !self.reader.all_hold(&found.all, &pin.value) => return Some(false),
                Some(_) => {}
                None => is_certain = false,
            }
        }
        is_certain.then_some(true)
    }

    /// Returns true for `false` and `not: {}`, with which a condition excludes a property.
    fn forbids(&mut self, schema: Node<'a>) -> bool {
        self.reader.facts(schema).types.is_empty()
            || schema.get("not").is_some_and(|negated| self.reader.is_unrestricted(negated))
    }

    fn describes_values(&mut self, schema: Node<'a>) -> bool {
        !self.reader.is_unrestricted(schema) && !self.forbids(schema)
    }

    fn descend(&mut self, schemas: impl IntoIterator<Item = Node<'a>>, types: Vec<&'t Type>) {
        self.enqueue(schemas, &Holders::of_types(self.types, types));
    }

    fn enqueue(&mut self, schemas: impl IntoIterator<Item = Node<'a>>, holders: &Holders<'t>) {
        let key = holders.key();
        for schema in schemas {
            if !key.is_empty() && self.visited.insert((schema.identity(), key.clone())) {
                self.waiting.push((schema, holders.clone()));
            }
        }
    }

    fn lack(
        &mut self,
        holders: &Holders<'t>,
        name: Option<&'a str>,
        declaration: Node<'a>,
        schemas: &[Node<'a>],
    ) {
        // A closed object refuses further properties because its schema says so.
        let lacking = holders.structs.iter();
        for &(object, origin) in lacking.filter(|(one, _)| name.is_some() || is_open(one)) {
            let lacks = self.lacks.entry((origin.span, origin.pointer.as_str())).or_default();
            if lacks.iter().all(|lack| lack.object != object) {
                lacks.push(Lack { origin, object, declared: BTreeMap::new() });
            }
            for lack in lacks.iter_mut().filter(|lack| lack.object == object) {
                lack.declared.entry(name).or_insert((declaration, All::new())).1.extend(schemas);
            }
        }
    }
}

fn is_open(object: &Object) -> bool {
    object.additional != Additional::Closed
}

/// The names that `dependentRequired` and `dependencies` require.
fn dependent_names<'a>(facts: &Facts<'a>) -> Vec<Node<'a>> {
    let keywords = facts.asserted.iter().filter(|(_, keyword)| {
        matches!(keyword, Keyword::DependentRequired | Keyword::Dependencies)
    });
    let maps = keywords.filter_map(|(owner, keyword)| owner.get(keyword.name()));
    let names = maps.flat_map(Node::members).flat_map(|entry| entry.value.items());
    names.filter(|name| name.as_str().is_some()).collect()
}

/// The loss of one struct. `listing` has the actions if it is a multipart body.
fn loss(workspace: &Workspace, lack: &Lack<'_, '_>, listing: Option<Vec<Action>>) -> Lost {
    let shown = |name: Option<&str>| match name {
        Some(name) => format!("`{name}`"),
        None => "additional properties".to_owned(),
    };
    let names: Vec<String> = lack.declared.keys().copied().map(shown).collect();
    let message = format!(
        "the generated type has no field for {}, which the schema declares",
        names.join(", ")
    );

    let (advice, update) = if lack.declared.contains_key(&None) {
        ("keep them with `additionalProperties`", "{ additionalProperties: true }".to_owned())
    } else {
        let names = lack.declared.keys().flatten();
        let entries: Vec<String> = names.map(|name| format!("{name:?}: {{}}")).collect();
        let update = format!("{{ properties: {{ {} }} }}", entries.join(", "));
        ("list each name in the object's own `properties`", update)
    };
    let object = overlay::node_at(workspace, lack.origin);
    let actions = listing.or_else(|| Some(overlay::update(workspace, object?, &update)));

    let declarations = lack.declared.values().take(SHOWN);
    let warning = Diagnostic::warning(codes::UNHELD_PROPERTY, message);
    let diagnostic = declarations
        .fold(warning, |warning, (node, _)| warning.at(node.place(), "declared here"))
        .at(lack.origin.span, "the type generated for this object cannot send or receive it")
        .help_with_actions(advice, &actions.unwrap_or_default());

    let owner = object.map_or_default(|object| workspace.name_of(object));
    let names = lack.declared.keys().map(|name| format!("{owner}.{}", name.unwrap_or("*")));
    Lost { kind: LossKind::Field, names: names.collect(), diagnostic }
}
