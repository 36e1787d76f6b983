//! Lowers objects.

use super::members::{FoundProperty, LoweredProperty, name_fields};
use super::shape::{Form, LoweredSchema};
use crate::lower::overlay;
use crate::lower::schema::reading::facts::{All, Cover, Facts};
use crate::lower::schema::reading::type_set::TypeSet;
use crate::lower::schema::union::is_constraint;
use crate::lower::schema::{Hint, SchemaReader, Schemas};
use counterpart_diagnostic::{Diagnostic, LossKind, codes::lower as codes};
use counterpart_document::load::Node;
use counterpart_model::{Additional, Assertion, Map, Object, PatternMembers, Shape, Text, Type};

/// The schema of properties that are not listed.
enum Others<'a> {
    /// Not specified. Further properties are ignored.
    Unspecified,
    /// Forbidden.
    Closed,
    /// Allowed and kept, if they satisfy these schemas.
    All(All<'a>),
}

impl<'a> Schemas<'a> {
    /// Lowers a schema to an object without creating a definition.
    pub(crate) fn lower_object(
        &mut self,
        schema: Node<'a>,
        hint: &Hint,
    ) -> Option<(Object, Vec<Assertion>)> {
        let facts = self.reader.facts(schema);
        let types = facts.effective().without(TypeSet::NULL);
        if types != TypeSet::OBJECT || facts.values.is_some() {
            return None;
        }
        let structural = facts.unions.iter().any(|union| !is_constraint(union));
        if structural {
            return None;
        }
        if let Some(discriminator) = facts.base.and_then(|base| base.get("discriminator")) {
            let help = "remove it, or send the object as JSON";
            self.reader.report_unused_mapping(discriminator, "this body can't be an enum", help);
        }
        let mut lowered = self.object_shape(&facts, hint);
        self.note_checks(&facts, &lowered.shape);
        let asserted = self.asserted(&facts);
        lowered.assertions.extend(asserted);
        for union in &facts.unions {
            let assertion = self.assert_union(union);
            lowered.assertions.push(assertion);
        }
        match lowered.shape {
            Form::Definition(Shape::Object(object)) => Some((object, lowered.assertions)),
            _ => None,
        }
    }

    /// Creates a struct or, without named properties, a map.
    pub(crate) fn object_or_map(&mut self, facts: &Facts<'a>, hint: &Hint) -> LoweredSchema {
        let any_named = facts.object.own().any(|cover| cover.named().next().is_some());
        if any_named || !facts.object.required.is_empty() {
            return self.object_shape(facts, hint);
        }
        self.map(facts, hint).unwrap_or_else(|| self.object_shape(facts, hint))
    }

    /// Creates a map, unless the schema needs a struct.
    fn map(&mut self, facts: &Facts<'a>, hint: &Hint) -> Option<LoweredSchema> {
        let object = &facts.object;
        let patterned = pattern_members(facts);
        let (values, mut keys) = match (patterned.as_slice(), others(facts)) {
            ([], Others::Unspecified) => (All::new(), Text::default()),
            ([], Others::All(all)) => (all, Text::default()),
            ([value], Others::Closed) => {
                let pattern = self.reader.pattern_of_name(*value)?;
                (vec![*value], Text { patterns: vec![pattern], ..Text::default() })
            }
            _ => return None,
        };
        let mut assertions = Vec::new();
        for names in &object.names {
            match self.reader.plain_keys(*names) {
                Some(more) => merge_keys(&mut keys, more),
                None => assertions.push(Assertion::MemberNames(self.assertions(*names))),
            }
        }
        if object.min.zip(object.max).is_some_and(|(min, max)| min > max) {
            self.reader
                .report_empty_range(facts, "`minProperties` is greater than `maxProperties`");
            return Some(LoweredSchema::never());
        }
        let values = self.lower_all(&values, &hint.then("Value"));
        let map = Map {
            values,
            keys: (!keys.is_plain()).then_some(keys),
            min_members: object.min.filter(|min| *min > 0),
            max_members: object.max,
        };
        Some(LoweredSchema { assertions, ..LoweredSchema::ty(Type::Map(Box::new(map))) })
    }

    pub(crate) fn object_shape(&mut self, facts: &Facts<'a>, hint: &Hint) -> LoweredSchema {
        let mut object = Object {
            members: Vec::new(),
            pins: Vec::new(),
            additional: Additional::Ignored,
            patterns: Vec::new(),
            min_members: facts.object.min.filter(|min| *min > 0),
            max_members: facts.object.max,
        };
        let mut assertions = Vec::new();
        for found in self.reader.members(facts) {
            self.budget.spend();
            if self.is_beyond_bounds(facts) {
                return LoweredSchema::ty(Type::Json);
            }
            match self.member(&found, hint) {
                LoweredProperty::Pin(pin) => object.pins.push(pin),
                LoweredProperty::Member(member) => object.members.push(*member),
                LoweredProperty::Never if found.required => {
                    self.reader.report_impossible_property(facts, &found);
                    return LoweredSchema::never();
                }
                LoweredProperty::Never => {
                    self.reader.report_impossible_property(facts, &found);
                    assertions.push(forbidden(found.name));
                }
            }
        }
        assertions.extend(self.other_members(facts, &mut object, hint));
        name_fields(&mut object);
        for names in &facts.object.names {
            assertions.push(Assertion::MemberNames(self.assertions(*names)));
        }
        LoweredSchema { assertions, ..LoweredSchema::shape(Shape::Object(object)) }
    }

    /// Handles further properties.
    fn other_members(
        &mut self,
        facts: &Facts<'a>,
        object: &mut Object,
        hint: &Hint,
    ) -> Vec<Assertion> {
        let patterned = pattern_members(facts);
        let mixed = !patterned.is_empty() && facts.object.parts.len() > 1;
        if mixed {
            // `additionalProperties` of one schema ignores `patternProperties` of another, which
            // only assertions can represent.
            let sources = facts.sources.clone();
            object.additional = kept(Type::Json);
            let mut assertions: Vec<Assertion> =
                sources.into_iter().flat_map(|source| self.assert_own(source)).collect();
            assertions.extend(self.assert_closing(facts));
            return assertions;
        }
        if patterned.is_empty() {
            object.additional = match others(facts) {
                Others::Unspecified => Additional::Ignored,
                Others::Closed => Additional::Closed,
                Others::All(all) => {
                    let values = self.lower_all(&all, &hint.then("Additional"));
                    kept(values)
                }
            };
            return Vec::new();
        }
        self.patterned_members(facts, &patterned, object, hint)
    }

    /// Handles `patternProperties`. Matching properties are kept as JSON values, and validated with
    /// assertions.
    fn patterned_members(
        &mut self,
        facts: &Facts<'a>,
        patterned: &[Node<'a>],
        object: &mut Object,
        hint: &Hint,
    ) -> Vec<Assertion> {
        object.additional = kept(Type::Json);
        let mut all_known = true;
        for value in patterned {
            match self.reader.pattern_of_name(*value) {
                Some(pattern) => {
                    let values = self.lower_all(&vec![*value], &hint.then("Value"));
                    object.patterns.push(PatternMembers { pattern, values });
                }
                None => all_known = false,
            }
        }
        let additional = match others(facts) {
            Others::Closed => vec![Assertion::Never],
            Others::All(all) => all.into_iter().flat_map(|node| self.assertions(node)).collect(),
            Others::Unspecified => Vec::new(),
        };
        if additional.is_empty() || !all_known {
            return Vec::new();
        }
        let patterns =
            object.patterns.iter().map(|members| (members.pattern.clone(), Vec::new())).collect();
        let named = named_members(object).map(|name| (name, Vec::new())).collect();
        vec![Assertion::Members { named, patterns, additional }]
    }
}

impl<'a> SchemaReader<'a> {
    pub(crate) fn pattern_of_name(
        &mut self,
        value: Node<'a>,
    ) -> Option<counterpart_model::Pattern> {
        let ecma = value.key()?;
        match self.patterns.translate_one(ecma) {
            Ok(pattern) => Some(pattern),
            Err(failure) => {
                self.report_pattern(value, ecma, &failure);
                None
            }
        }
    }

    /// Converts `propertyNames` to restrictions of the keys, if they are as simple as those of a
    /// string.
    fn plain_keys(&mut self, names: Node<'a>) -> Option<Text> {
        let facts = self.facts(names);
        let only_text =
            facts.values.is_none() && facts.unions.is_empty() && facts.asserted.is_empty();
        if !only_text || !facts.types.meets(TypeSet::STRING) {
            return None;
        }
        match self.text(&facts).shape {
            Form::Inline(Type::Text(text)) => Some(Text { trim: false, own: None, ..text }),
            _ => None,
        }
    }

    fn report_impossible_property(&mut self, facts: &Facts<'a>, found: &FoundProperty<'a>) {
        let mut diagnostic = match found.forbidden_by {
            Some(closed) if is_undeclared(found) => self.undeclared(facts, found, closed),
            Some(closed) => Diagnostic::warning(
                codes::CLOSED_PART,
                format!("`{}` is forbidden by another schema in `allOf`", found.name),
            )
            .at(found.node.place(), "this property")
            .at(closed.place(), "forbids all properties that are not listed next to it")
            .help("use `unevaluatedProperties: false` next to `allOf` instead"),
            None if found.required => Diagnostic::warning(
                codes::CONFLICT,
                format!("property `{}` has no valid values", found.name),
            )
            .at(found.node.place(), "this property")
            .help("fix the property's schema, or make the property optional"),
            None => return,
        };
        if found.required {
            diagnostic = diagnostic.note("the property is required, so no object is valid");
            // The property can come from a schema in `allOf` that has valid values by itself.
            self.mark_loss(LossKind::Type, facts.place().unwrap_or(found.node), &diagnostic);
        } else {
            self.mark_loss(LossKind::Field, found.node, &diagnostic);
        }
        self.report.push_once(found.node, diagnostic);
    }

    /// The warning about a name that is only in `required` of a closed object. Lowering stops at
    /// the first one, so the actions remove the others too.
    fn undeclared(
        &mut self,
        facts: &Facts<'a>,
        found: &FoundProperty<'a>,
        closed: Node<'a>,
    ) -> Diagnostic {
        let workspace = self.resolver.workspace();
        let undeclared = self.members(facts).into_iter().filter(is_undeclared);
        let paths = undeclared.filter_map(|property| overlay::target(workspace, property.node));
        let actions: Vec<_> = paths.map(|path| path.remove()).collect();

        let owner = workspace.name_of(found.node);
        let message =
            format!("`{owner}` requires `{}`, but neither declares nor allows it", found.name);
        Diagnostic::warning(codes::CLOSED_PART, message)
            .at(found.node.place(), "this property")
            .at(closed.place(), "forbids all properties that are not listed next to it")
            .help_with_actions("declare the property, or remove it from `required`", &actions)
    }
}

/// Returns true for a name in `required` that the same schema forbids. The requirement of another
/// schema is right wherever that one is used alone.
fn is_undeclared(found: &FoundProperty<'_>) -> bool {
    let required = found.forbidden_by.and_then(|closed| closed.parent()?.get("required"));
    required.is_some_and(|list| found.node.parent() == Some(list))
}

/// Forbids a property.
fn forbidden(name: &str) -> Assertion {
    Assertion::Members {
        named: vec![(name.to_owned(), vec![Assertion::Never])],
        patterns: Vec::new(),
        additional: Vec::new(),
    }
}

/// Keeps members that the contract does not name. The field gets its name with the others.
fn kept(values: Type) -> Additional {
    Additional::Kept { field: String::new(), values }
}

fn named_members(object: &Object) -> impl Iterator<Item = String> {
    let members = object.members.iter().map(|member| member.name.wire.clone());
    members.chain(object.pins.iter().map(|pin| pin.wire.clone()))
}

/// The schemas in `patternProperties`. The name of each entry is its pattern.
fn pattern_members<'a>(facts: &Facts<'a>) -> Vec<Node<'a>> {
    facts.object.own().flat_map(Cover::patterned).map(|member| member.value).collect()
}

fn others<'a>(facts: &Facts<'a>) -> Others<'a> {
    let mut specified = false;
    let mut all = All::new();
    for additional in facts.object.parts.iter().filter_map(|part| part.additional) {
        specified = true;
        match additional.as_bool() {
            Some(false) => return Others::Closed,
            Some(true) => {}
            None => all.push(additional),
        }
    }
    if specified { Others::All(all) } else { Others::Unspecified }
}

fn merge_keys(keys: &mut Text, more: Text) {
    keys.format = keys.format.or(more.format);
    keys.min_length = keys.min_length.max(more.min_length);
    keys.max_length = match (keys.max_length, more.max_length) {
        (Some(left), Some(right)) => Some(left.min(right)),
        (one, other) => one.or(other),
    };
    keys.patterns.extend(more.patterns);
}
