//! Finds each kind of fault in a value, where a check ends at the first.
//!
//! Faults are of one kind if they break the same rule of the same schema, so a wrong `state` in
//! all items of a list counts once. The search checks each part of an invalid value by itself. It
//! does not enter a union without a discriminator, nor keywords such as `if`, since it is not known
//! which schema such a part was meant to have.

use std::mem::discriminant;

use counterpart_model::{Member, Object, Type};
use serde_json::Value;

use super::Validator;
use crate::fault::{Fault, Rule};
use crate::json::step;
use crate::union::actual_type;

struct Search<'v, 't> {
    validator: &'v Validator<'t>,
    /// The first fault of each kind, with its schema.
    found: Vec<(&'t Type, Fault)>,
}

impl<'t> Validator<'t> {
    /// The first fault of each kind. That of [`find_fault`](Self::find_fault) need not be among
    /// them.
    pub(crate) fn find_kinds_of_faults(&self, ty: &'t Type, value: &Value) -> Vec<Fault> {
        let mut search = Search { validator: self, found: Vec::new() };
        search.visit(ty, value, "");
        search.found.into_iter().map(|(_, fault)| fault).collect()
    }
}

impl<'t> Search<'_, 't> {
    /// Returns true if the value has a fault.
    fn visit(&mut self, ty: &'t Type, value: &Value, pointer: &str) -> bool {
        let validator = self.validator;
        let Err(fault) = validator.find_fault(ty, value) else { return false };
        if *fault.rule == Rule::TooDeep {
            return false;
        }

        let is_own = fault.pointer.is_empty();
        if is_own {
            self.add(ty, fault.clone(), pointer);
        }
        // A missing property is reported before an unknown one.
        if let Some(object) = self.object(validator.types.behind(ty))
            && let Ok(members) = validator.members(value)
            && let Err(unknown) = validator.known_names(object, &members)
        {
            self.add(ty, unknown, pointer);
        }

        let is_in_part = self.visit_parts(actual_type(validator, ty, value), value, pointer);
        if !is_own && !is_in_part {
            self.add(ty, fault, pointer);
        }
        true
    }

    /// Returns true if an item or a property has a fault.
    fn visit_parts(&mut self, ty: &'t Type, value: &Value, pointer: &str) -> bool {
        let mut has_fault = false;
        for (index, item) in value.as_array().into_iter().flatten().enumerate() {
            let schema = match ty {
                Type::Array(array) => Some(&array.items),
                Type::Tuple(tuple) => tuple.prefix.get(index).or(tuple.rest.as_ref()),
                _ => None,
            };
            let pointer = format!("{pointer}/{index}");
            has_fault |= schema.is_some_and(|schema| self.visit(schema, item, &pointer));
        }

        let object = self.object(ty);
        for (name, part) in value.as_object().into_iter().flatten() {
            let pointer = format!("{pointer}{}", step(name));
            has_fault |= match (object.and_then(|object| object.member(name)), ty) {
                (Some(member), _) => self.visit_member(member, part, &pointer),
                (None, Type::Map(map)) => self.visit(&map.values, part, &pointer),
                (None, _) => {
                    let schema = object.and_then(|object| self.schema_of_other(object, name));
                    schema.is_some_and(|schema| self.visit(schema, part, &pointer))
                }
            };
        }
        has_fault
    }

    fn visit_member(&mut self, member: &'t Member, value: &Value, pointer: &str) -> bool {
        if self.validator.is_forbidden(member) {
            self.add(&member.ty, Fault::new(Rule::WriteOnly), pointer);
            return true;
        }
        self.visit(&member.ty, value, pointer)
    }

    /// The schema of a property that an object does not name.
    fn schema_of_other(&self, object: &'t Object, name: &str) -> Option<&'t Type> {
        let mut patterns = object.patterns.iter();
        let patterned = patterns.find(|one| self.validator.matches(&one.pattern, name).is_ok());
        match patterned {
            Some(patterned) => Some(&patterned.values),
            None if object.pin(name).is_some() => None,
            None => object.additional.kept_values(),
        }
    }

    fn object(&self, ty: &Type) -> Option<&'t Object> {
        let types = self.validator.types;
        types.definition_of(ty)?.shape.object()
    }

    fn add(&mut self, ty: &'t Type, fault: Fault, pointer: &str) {
        let is_known = |(schema, known): &(&Type, Fault)| {
            std::ptr::eq(*schema, ty) && is_same_rule(&known.rule, &fault.rule)
        };
        if !self.found.iter().any(is_known) {
            let pointer = format!("{pointer}{}", fault.pointer);
            self.found.push((ty, Fault { pointer, ..fault }));
        }
    }
}

/// Compares two rules of one schema without the number or the length that has broken them.
fn is_same_rule(first: &Rule, second: &Rule) -> bool {
    match first {
        Rule::Type { .. } | Rule::Boolean { .. } | Rule::Required(_) => first == second,
        _ => discriminant(first) == discriminant(second),
    }
}
