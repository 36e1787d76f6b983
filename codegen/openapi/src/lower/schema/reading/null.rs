//! Determines whether a schema allows `null` in addition to other values.

use super::facts::{Facts, Union};
use super::type_set::TypeSet;
use crate::lower::schema::SchemaReader;
use counterpart_model::{Literal, UnionRule};

impl<'a> SchemaReader<'a> {
    /// Returns `true` if the type needs an `Option` for `null`. Schemas that accept any JSON value
    /// do not, since `null` is one.
    pub(crate) fn admits_null(&mut self, facts: &Facts<'a>) -> bool {
        if !facts.types.meets(TypeSet::NULL) {
            return false;
        }
        if facts.nullable {
            return facts.effective().without(TypeSet::NULL) != TypeSet::ALL.without(TypeSet::NULL)
                || !facts.is_plain();
        }
        let specified = facts.typed || facts.values.is_some() || !facts.unions.is_empty();
        if !specified || !facts.effective().meets(TypeSet::NULL) {
            return false;
        }
        facts
            .values
            .as_ref()
            .is_none_or(|values| values.iter().any(|value| value.literal == Literal::Null))
            && facts
                .asserted
                .iter()
                .all(|(node, keyword)| self.keyword_accepts(*node, *keyword, &Literal::Null))
            && self.unions_admit_null(facts)
    }

    /// If `type` or `enum` names `null`, the unions next to them need not. `{ minLength: 3 }` only
    /// restricts strings, and lets `null` pass.
    fn unions_admit_null(&mut self, facts: &Facts<'a>) -> bool {
        let silent: Vec<&Union<'a>> =
            facts.unions.iter().filter(|union| !self.union_admits_null(union)).collect();
        let Some(first) = silent.first() else { return true };
        // The types for all values and for nothing but `null` hold it without an `Option`.
        let needs_option =
            facts.values.is_some() || ![TypeSet::ALL, TypeSet::NULL].contains(&facts.types);
        // The `null` of a variant is a matter of its union.
        let is_variant = !facts.decided.is_empty();
        if !needs_option || is_variant || !silent.iter().all(|union| self.lets_null_pass(union)) {
            return false;
        }
        let holds_null = !self.is_for_progenitor;
        if !holds_null {
            self.report_lost_value(first.variants, &Literal::Null);
        }
        holds_null
    }

    fn lets_null_pass(&mut self, union: &Union<'a>) -> bool {
        let identity = union.variants.identity();
        if let Some(known) = self.passing_null.get(&identity) {
            return *known;
        }
        let passes = self.source_accepts(
            &Facts { unions: vec![*union], ..Facts::anything(None) },
            &Literal::Null,
        );
        self.passing_null.insert(identity, passes);
        passes
    }

    fn union_admits_null(&mut self, union: &Union<'a>) -> bool {
        let variants = union.variants;
        let identity = variants.identity();
        if let Some(known) = self.nulls.get(&identity) {
            return *known;
        }
        if self.checking_null.contains(&identity) || self.checking_null.len() > 64 {
            return false;
        }
        self.checking_null.push(identity);
        let mut admitting = 0_usize;
        for variant in variants.items() {
            let facts = self.facts(variant);
            if facts.types == TypeSet::NULL || self.admits_null(&facts) {
                admitting += 1;
            }
        }
        self.checking_null.pop();
        let admits = match union.rule {
            UnionRule::OneOf => admitting == 1,
            UnionRule::AnyOf => admitting > 0,
        };
        self.nulls.insert(identity, admits);
        admits
    }
}
