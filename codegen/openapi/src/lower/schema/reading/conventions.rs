//! Keywords that frameworks write in a place where the specification gives them no effect.

use super::facts::{Facts, Value};
use super::type_set::TypeSet;
use crate::lower::schema::SchemaReader;
use counterpart_document::load::{Identity, Node};
use counterpart_model::Literal;
use std::collections::HashMap;
use std::rc::Rc;

/// The most unions, arrays and maps that are searched below a property.
const DEEPEST: usize = 64;

/// Whether a value is `readOnly`, and whether it's `writeOnly`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Access {
    pub(crate) is_read_only: bool,
    pub(crate) is_write_only: bool,
}

impl Access {
    pub(crate) const NONE: Self = Self { is_read_only: false, is_write_only: false };

    pub(crate) fn of(facts: &Facts<'_>) -> Self {
        Self { is_read_only: facts.notes.read_only, is_write_only: facts.notes.write_only }
    }

    pub(crate) fn or(self, other: Self) -> Self {
        Self {
            is_read_only: self.is_read_only || other.is_read_only,
            is_write_only: self.is_write_only || other.is_write_only,
        }
    }

    fn and(self, other: Self) -> Self {
        Self {
            is_read_only: self.is_read_only && other.is_read_only,
            is_write_only: self.is_write_only && other.is_write_only,
        }
    }
}

/// The results for the schemas below one property. `None` marks a schema that's being searched.
type Searched = HashMap<Identity, Option<Access>>;

impl<'a> SchemaReader<'a> {
    /// Returns the keywords that apply to a property. They also count if they're
    /// on all that it can hold: pydantic describes `Optional[list[SecretStr]]` as a union of `null`
    /// and an array with `writeOnly` items.
    pub(crate) fn access(&mut self, facts: &Facts<'a>) -> Access {
        let own = Access::of(facts);
        if self.is_literal || own != Access::NONE {
            return own;
        }
        self.access_of_parts(facts, &mut Searched::new(), DEEPEST).unwrap_or(Access::NONE)
    }

    /// Returns `None` if the schema holds nothing but `null` or itself.
    fn access_of(
        &mut self,
        schema: Node<'a>,
        searched: &mut Searched,
        depth: usize,
    ) -> Option<Access> {
        if let Some(known) = searched.get(&schema.identity()) {
            return *known;
        }
        let Some(depth) = depth.checked_sub(1) else { return Some(Access::NONE) };

        searched.insert(schema.identity(), None);
        let facts = self.facts(schema);
        let own = Access::of(&facts);
        let found = if is_only_null(&facts) {
            None
        } else if own != Access::NONE {
            Some(own)
        } else {
            self.access_of_parts(&facts, searched, depth)
        };
        searched.insert(schema.identity(), found);
        found
    }

    fn access_of_parts(
        &mut self,
        facts: &Facts<'a>,
        searched: &mut Searched,
        depth: usize,
    ) -> Option<Access> {
        let groups = part_groups(facts);
        if groups.is_empty() {
            return Some(Access::NONE);
        }

        let of_group = |group: Vec<Node<'a>>| {
            let mut common: Option<Access> = None;
            for part in group {
                let Some(access) = self.access_of(part, searched, depth) else { continue };
                common = Some(common.unwrap_or(access).and(access));
                if common == Some(Access::NONE) {
                    break;
                }
            }
            common
        };
        groups.into_iter().filter_map(of_group).reduce(Access::or)
    }

    /// Adds the `readOnly` and `writeOnly` next to a `$ref`, where OpenAPI 3.0 ignores keywords.
    pub(super) fn with_access_of(
        &self,
        reference: Node<'a>,
        mut facts: Rc<Facts<'a>>,
    ) -> Rc<Facts<'a>> {
        let is_read_only = reference.is_true("readOnly");
        let is_write_only = reference.is_true("writeOnly");
        if !self.is_literal && (is_read_only || is_write_only) {
            let notes = &mut Rc::make_mut(&mut facts).notes;
            notes.read_only |= is_read_only;
            notes.write_only |= is_write_only;
        }
        facts
    }

    /// Corrects the `type` of a schema whose `format` implies another one.
    pub(super) fn read_type_from_format(&self, schema: Node<'a>, facts: &mut Facts<'a>) {
        self.exclude_fractions(facts);

        // Kubernetes reads `6443` as a port's number, and `"6443"` as its name.
        let has_types = facts.typed || !facts.unions.is_empty();
        if has_types && self.built_in_format(facts) == Some("int-or-string") {
            facts.formats.clear();
            if facts.types.meets(TypeSet::STRING) && !has_place_for_integers(schema) {
                facts.types = facts.types.with(TypeSet::INTEGER);
            }
        }
    }

    /// Makes a `number` with a 64-bit integer format an integer, since an `f64` would round large
    /// values. The type and the format can come from different schemas in `allOf`.
    pub(super) fn exclude_fractions(&self, facts: &mut Facts<'a>) {
        if facts.typed && matches!(self.built_in_format(facts), Some("int64" | "uint64")) {
            facts.types = facts.types.without(TypeSet::FRACTION);
        }
    }

    /// Returns the `format`, unless the user has chosen its type or it mustn't affect `type`.
    fn built_in_format(&self, facts: &Facts<'a>) -> Option<&'a str> {
        let format = facts.formats.first()?.as_str()?;
        (!self.is_literal && !self.format_types.contains_key(format)).then_some(format)
    }
}

/// Lists the ways to describe everything in a value: by a union's variants, by an array's items, or
/// by a map's keys or values.
fn part_groups<'a>(facts: &Facts<'a>) -> Vec<Vec<Node<'a>>> {
    let mut groups: Vec<Vec<Node<'a>>> =
        facts.unions.iter().map(|union| union.variants.items().collect()).collect();

    let types = facts.effective().without(TypeSet::NULL);
    if types == TypeSet::ARRAY {
        let items =
            facts.array.parts.iter().map(|part| part.prefix.iter().copied().chain(part.rest));
        groups.extend(items.map(Iterator::collect));
    }

    let object = &facts.object;
    if types == TypeSet::OBJECT && object.own().all(|cover| cover.named().next().is_none()) {
        let patterned = object.own().flat_map(|cover| cover.patterned().map(|entry| entry.value));
        groups.push(
            patterned.chain(object.parts.iter().filter_map(|part| part.additional)).collect(),
        );
        groups.push(object.names.clone());
    }
    groups.retain(|group| !group.is_empty());
    groups
}

/// Returns true for the ways to write `null` as a variant, and for a schema without any values.
fn is_only_null(facts: &Facts<'_>) -> bool {
    let is_listed = |values: &Vec<Value<'_>>| values.iter().all(|one| one.literal == Literal::Null);
    // ASP.NET writes `{ nullable: true }` in OpenAPI 3.0, which has no type for `null`.
    let is_bare_nullable = facts.nullable && !facts.typed && facts.is_plain();
    facts.types.within(TypeSet::NULL)
        || facts.values.as_ref().is_some_and(is_listed)
        || is_bare_nullable
}

/// A parameter is text in any case, and a union can have another variant for integers.
fn has_place_for_integers(schema: Node<'_>) -> bool {
    let has_integers = |variant: Node<'_>| {
        let mut names = variant.get("type").into_iter().flat_map(|all| all.items().chain([all]));
        names.any(|name| matches!(name.as_str(), Some("integer" | "number")))
    };
    schema.parent().is_some_and(|outer| {
        outer.get("in").is_some_and(|place| place.as_str().is_some())
            || outer.items().any(has_integers)
    })
}
