//! Assertions for the keywords of objects.

use crate::lower::schema::Schemas;
use crate::lower::schema::reading::facts::{Facts, ObjectPart};
use crate::lower::schema::reading::keywords::Keyword;
use counterpart_document::load::{Member, Node};
use counterpart_model::Assertion;

impl<'a> Schemas<'a> {
    pub(crate) fn assert_members(&mut self, facts: &Facts<'a>, all: &mut Vec<Assertion>) {
        let object = &facts.object;
        for part in &object.parts {
            all.extend(self.assert_part(part));
        }
        let required: Vec<String> =
            object.required.iter().filter_map(|node| node.as_str()).map(str::to_owned).collect();
        if !required.is_empty() {
            all.push(Assertion::Required(required));
        }
        all.extend(object.min.filter(|min| *min > 0).map(Assertion::MinMembers));
        all.extend(object.max.map(Assertion::MaxMembers));
        for names in &object.names {
            all.push(Assertion::MemberNames(self.assertions(*names)));
        }
    }

    /// Assertions for the properties of one schema. For `unevaluatedProperties`, only those for
    /// further properties.
    pub(crate) fn assert_part(&mut self, part: &ObjectPart<'a>) -> Option<Assertion> {
        let mut named = Vec::new();
        let mut patterns = Vec::new();
        let mut all_known = true;
        for cover in &part.covers {
            for member in cover.named() {
                let assertions = if part.own { self.assertions(member.value) } else { Vec::new() };
                named.push((member.name.to_owned(), assertions));
            }
            for member in cover.patterned() {
                let assertions = if part.own { self.assertions(member.value) } else { Vec::new() };
                match self.reader.pattern_of_name(member.value) {
                    Some(pattern) => patterns.push((pattern, assertions)),
                    None => all_known = false,
                }
            }
        }
        let additional =
            part.additional.filter(|_| all_known).map_or_default(|node| self.assertions(node));
        let any = !named.is_empty() || !patterns.is_empty() || !additional.is_empty();
        any.then_some(Assertion::Members { named, patterns, additional })
    }

    /// The assertion for one entry of `dependentRequired`, `dependentSchemas` or `dependencies`.
    /// The last is from older drafts, and combines the other two.
    pub(crate) fn assert_dependency(&mut self, keyword: Keyword, entry: Member<'a>) -> Assertion {
        let name = entry.name.to_owned();
        let lists_names = keyword == Keyword::DependentRequired
            || keyword == Keyword::Dependencies && entry.value.is_array();
        if lists_names {
            let others = entry.value.items().filter_map(Node::as_str).map(str::to_owned).collect();
            Assertion::DependentRequired(name, others)
        } else {
            Assertion::Dependent(name, self.assertions(entry.value))
        }
    }
}
