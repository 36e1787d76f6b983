//! The relation of a schema to one of another type or name that replaces it.

use counterpart_model::{ParameterStyle, Place};

use super::super::data::Kind;
use super::super::graph::{NodeId, Part, Role};
use super::Values;
use super::proof::Proof;
use super::subset::Subset;
use crate::constraints::{Constraint, Relation};
use crate::verdict::Side;

impl Values<'_> {
    /// `holders` are the two versions of the property, parameter or variant that has the `schemas`.
    pub(in super::super) fn of_replacement(
        self,
        holders: [NodeId; 2],
        schemas: [NodeId; 2],
    ) -> Relation {
        let [old, new] = holders;
        self.of_schemas(schemas)
            .and(Relation::wider_if(self.proof(Side::New).reads_as_list(new, old)))
            .and(Relation::narrower_if(self.proof(Side::Old).reads_as_list(old, new)))
    }
}

impl Proof<'_> {
    /// Returns true if the parameter `list` reads each value of the parameter `scalar` as a valid
    /// array of that one item.
    fn reads_as_list(self, list: NodeId, scalar: NodeId) -> bool {
        let (Some(array), Some(value)) = (self.values.schema(list), self.values.schema(scalar))
        else {
            return false;
        };
        let parameter = self.node(list);
        let array = self.node(array);
        let is_plain_array = array.data.kind == Some(Kind::Array) && array.parts.len() == 1;
        let Some(item) = array.first(&Part::Items).and_then(|items| self.values.schema(items))
        else {
            return false;
        };
        if !is_plain_array || !self.values.kind(value).is_some_and(Kind::is_scalar) {
            return false;
        }

        let is_in_query = matches!(parameter.role, Role::Parameter(Place::Query, _));
        let text = Subset::all_of(self.values.graph, value).constraints;
        let is_one_item = match parameter.data.style {
            Some(ParameterStyle::Form { explode: true }) if is_in_query => true,
            // Commas separate the items, and an empty text has none.
            Some(ParameterStyle::Form { .. } | ParameterStyle::Simple { .. }) => {
                text.implies(&Constraint::pattern("^[^,]+$"))
            }
            _ => false,
        };
        let allows_one_item = array.data.constraints.iter().all(|constraint| match constraint {
            Constraint::MinItems(least) => *least <= 1,
            Constraint::MaxItems(most) => *most >= 1,
            other => matches!(other, Constraint::Type(_) | Constraint::UniqueItems),
        });
        // Any text is a string.
        let accepts_item =
            || self.values.plain_kind(item) == Some(Kind::String) || self.includes(item, value);
        self.node(scalar).data.style.is_some() && is_one_item && allows_one_item && accepts_item()
    }
}
