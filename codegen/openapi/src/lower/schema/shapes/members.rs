//! Lowers the properties of objects.

use crate::lower::names::{Claim, Scope};
use crate::lower::schema::checks::accept::formats_accept;
use crate::lower::schema::reading::facts::{All, Cover, Facts, ObjectPart};
use crate::lower::schema::reading::type_set::TypeSet;
use crate::lower::schema::reading::values::{quoted, quoting_advice};
use crate::lower::schema::{Hint, SchemaReader, Schemas, docs, origin};
use counterpart_diagnostic::{Diagnostic, codes::lower as codes};
use counterpart_document::load::Node;
use counterpart_model::{
    Additional, Docs, Literal, Member, Name, Object, OneWay, Pin, Presence, Type,
};
use std::collections::HashSet;

/// A property and all schemas that apply to it.
#[derive(Debug, Clone)]
pub(crate) struct FoundProperty<'a> {
    pub(crate) name: &'a str,
    pub(crate) node: Node<'a>,
    pub(crate) all: All<'a>,
    pub(crate) required: bool,
    /// The `additionalProperties: false` of another schema that forbids the property.
    pub(crate) forbidden_by: Option<Node<'a>>,
}

/// The result of lowering a property.
pub(crate) enum LoweredProperty {
    Member(Box<Member>),
    Pin(Pin),
    /// No value is valid.
    Never,
}

impl<'a> Schemas<'a> {
    /// Lowers a property. Its field gets a name in [`name_fields`].
    pub(crate) fn member(&mut self, found: &FoundProperty<'a>, hint: &Hint) -> LoweredProperty {
        let reconciled = self.reader.reconciled(found);
        let reconciled = reconciled.map(|all| FoundProperty { all, ..found.clone() });
        let found = reconciled.as_ref().unwrap_or(found);

        let facts = self.reader.facts_of_all(&found.all);
        if facts.types.is_empty() {
            return LoweredProperty::Never;
        }
        let access = self.reader.access(&facts);
        let one_way = match (access.is_read_only, access.is_write_only) {
            (true, false) if found.required => Some(OneWay::ReadOnly),
            (false, true) => Some(OneWay::WriteOnly { required: found.required }),
            _ => None,
        };
        if found.required
            && one_way.is_none()
            && let Some(value) = facts.pinned()
        {
            let pin =
                Pin { wire: found.name.to_owned(), value: value.literal.clone(), required: true };
            return LoweredProperty::Pin(pin);
        }
        self.note_property(found.node, &found.all, &facts);
        let hint = self.declaring(found).unwrap_or(hint).then(found.name);
        let ty = self.lower_all(&found.all, &hint);
        let presence = if found.required {
            Presence::Required
        } else {
            self.reader
                .checked_default(&found.all, &facts)
                .map_or(Presence::Optional, Presence::Defaulted)
        };
        let secret = facts.notes.secret || matches!(&ty, Type::Text(text) if text.secret);
        let member = Member {
            name: Name::new(found.name, ""),
            docs: docs_of(&found.all),
            origin: origin(found.node),
            ty,
            presence,
            one_way,
            read_only: access.is_read_only,
            deprecated: facts.notes.deprecated,
            secret,
            null_is_absent: false,
        };
        LoweredProperty::Member(Box::new(member))
    }

    /// The hint of the schema that declares a property. Others may include that schema by `allOf`,
    /// and the type of the property has the same name in all of them.
    fn declaring(&self, found: &FoundProperty<'a>) -> Option<&Hint> {
        let [property] = found.all.as_slice() else { return None };
        let mut schema = property.parent()?.parent()?;
        while let Some(parts) = schema.parent().filter(|parts| parts.key() == Some("allOf")) {
            schema = parts.parent()?;
        }
        self.names.hint(*self.slots.get(&schema.identity())?)
    }
}

impl<'a> SchemaReader<'a> {
    /// All properties in `properties` and `required`, in document order.
    pub(crate) fn members(&mut self, facts: &Facts<'a>) -> Vec<FoundProperty<'a>> {
        let required: HashSet<&str> =
            facts.object.required.iter().filter_map(|node| node.as_str()).collect();
        let mut found: Vec<FoundProperty<'a>> = Vec::new();
        let mut names: HashSet<&'a str> = HashSet::new();
        for member in facts.object.own().flat_map(Cover::named) {
            if names.insert(member.name) {
                let is_required = required.contains(member.name);
                found.push(self.found(facts, member.name, member.value, is_required));
            }
        }
        for node in &facts.object.required {
            let name = node.as_str().unwrap_or_default();
            if names.insert(name) {
                found.push(self.found(facts, name, *node, true));
            }
        }
        found
    }

    /// Collects the schemas that apply to a property.
    pub(crate) fn found(
        &mut self,
        facts: &Facts<'a>,
        name: &'a str,
        node: Node<'a>,
        required: bool,
    ) -> FoundProperty<'a> {
        let mut all = All::new();
        let mut forbidden_by = None;
        let mut named = false;
        let is_closed = |part: &ObjectPart<'a>| {
            part.own && part.additional.and_then(Node::as_bool) == Some(false)
        };
        let declares =
            |part: &ObjectPart<'a>| part.covers.iter().any(|cover| cover.get(name).is_some());
        // NSwag closes a base class and the classes that extend it, and means that they are closed
        // together.
        let is_inherited = !self.is_for_progenitor
            && facts.object.parts.iter().any(|part| is_closed(part) && declares(part));
        for part in &facts.object.parts {
            let (own, covered) = self.of_part(part, name);
            let covered = covered || is_inherited && is_closed(part);
            named |= !own.is_empty();
            if part.own {
                all.extend(own.into_iter().filter(|node| !all.contains(node)).collect::<Vec<_>>());
            }
            if !covered && let Some(additional) = part.additional {
                if additional.as_bool() == Some(false) {
                    forbidden_by = Some(additional);
                }
                if !all.contains(&additional) {
                    all.push(additional);
                }
            }
        }
        FoundProperty {
            name,
            node,
            all,
            required,
            forbidden_by: forbidden_by.filter(|_| named || required),
        }
    }

    /// The schemas of one part that apply to a property, and whether there are any.
    fn of_part(&mut self, part: &ObjectPart<'a>, name: &str) -> (All<'a>, bool) {
        let mut all = All::new();
        for cover in &part.covers {
            all.extend(cover.get(name));
            for pattern in cover.patterned() {
                if self.patterns.is_match(pattern.name, name) {
                    all.push(pattern.value);
                }
            }
        }
        let covered = !all.is_empty();
        (all, covered)
    }

    /// The default value. Reports it and returns `None` if it does not satisfy the schemas.
    pub(crate) fn checked_default(&mut self, all: &All<'a>, facts: &Facts<'a>) -> Option<Literal> {
        let node = facts.notes.default?;
        let value = crate::lower::schema::literal(node);
        let null = value == Literal::Null && self.admits_null(facts);
        // A schema with `properties` and without `type` allows a number, but its struct does not.
        let has_type = facts.effective().meets(TypeSet::of(&value));
        if null
            || has_type
                && self.default_holds(all, facts, &value)
                && formats_accept(self, facts, &value)
        {
            return Some(value);
        }
        let value = quoted(&value);
        self.report.push_grouped(node, &value, codes::DEFAULT, || {
            let message = format!("default {value} does not satisfy its own schema");
            let help = quoting_advice(node, facts.types)
                .unwrap_or_else(|| "fix either the default or the schema".to_owned());
            (Diagnostic::warning(codes::DEFAULT, message).help(help), "ignored")
        });
        None
    }
}

/// Names the fields of a struct: all properties together, and the map that keeps the others.
pub(crate) fn name_fields(object: &mut Object) {
    let mut claims: Vec<Claim> =
        object.members.iter().map(|member| Claim::field(&member.name.wire)).collect();
    claims.push(Claim::identifier("additional").or("additional_properties"));
    let mut names = Scope::new().assign(&claims);
    if let (Some(name), Additional::Kept { field, .. }) = (names.pop(), &mut object.additional) {
        *field = name;
    }
    for (member, name) in object.members.iter_mut().zip(names) {
        member.name.rust = name;
    }
}

/// The documentation of the first schema that has any.
fn docs_of(all: &All<'_>) -> Docs {
    all.iter().map(|node| docs(*node)).find(|docs| *docs != Docs::default()).unwrap_or_default()
}
