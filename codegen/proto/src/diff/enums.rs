//! The values of two versions of an enum.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_diff::verdict::{Breaks, Rule};
use prost_reflect::{EnumDescriptor, EnumValueDescriptor};

use super::difference::{Difference, Effect, Subject};
use super::reserved::{Member, Reserved};
use super::version::Version;
use super::{Comparison, reserved, rules};
use crate::editions;
use crate::name;
use crate::options::flag;

pub(super) fn differences(
    comparison: &Comparison<'_>,
    old: &EnumDescriptor,
    new: &EnumDescriptor,
) -> Vec<Difference> {
    let before = Values::new(old, &comparison.old);
    let after = Values::new(new, &comparison.new);
    let reserved = [before.reserved(), after.reserved()];
    let mut unnamed: BTreeMap<i32, Vec<&EnumValueDescriptor>> = BTreeMap::new();
    for value in after.all.iter().filter(|value| old.get_value_by_name(value.name()).is_none()) {
        unnamed.entry(value.number()).or_default().push(value);
    }

    let mut differences = Vec::new();
    for value in &before.all {
        if let Some(same) = new.get_value_by_name(value.name()) {
            let subject = after.subject(&same);
            differences.extend(subject.changed(
                &rules::VALUE_RENUMBERED,
                "number",
                [value.number(), same.number()],
            ));
            let deprecated = [value, &same].map(|value| flag(&value.options(), "deprecated"));
            differences.extend(subject.became(
                &rules::DEPRECATION_CHANGED,
                "deprecated",
                deprecated,
            ));
        } else if let Some(names) =
            unnamed.get_mut(&value.number()).filter(|names| !names.is_empty())
        {
            differences.push(after.renamed(value, names.remove(0)));
        } else {
            differences.push(before.removed(value, new, &reserved[1]));
        }
    }
    let added = unnamed
        .into_values()
        .flatten()
        .filter(|value| !reserved[0].has_number(value.number().into()));
    for value in added {
        let mut difference = after.numbered(value, &rules::VALUE_ADDED, "was added");
        let is_alias = old.get_value(value.number()).is_some();
        difference.is_new_input = !is_alias && comparison.new.input_types.contains(new.full_name());
        differences.push(difference);
    }
    differences.extend(preferred_aliases(&before, &after));

    let position = comparison.new.position(&new.parent_file(), new.path());
    let subject = Subject { noun: "enum", name: new.full_name().to_owned(), position };
    differences.extend(reserved::differences(&subject, &reserved));
    let is_closed = [old, new].map(editions::is_closed);
    differences.extend(subject.became(&rules::OPENNESS_CHANGED, "closed", is_closed));
    differences
}

/// JSON has the first name of a number, and so does Rust. Old readers know that name only if it is
/// not new.
fn preferred_aliases(old: &Values<'_>, new: &Values<'_>) -> Vec<Difference> {
    let mut differences = Vec::new();
    let [old_firsts, new_firsts] = [old, new].map(Values::first_names);
    for (number, after) in new_firsts {
        let Some(before) = old_firsts.get(&number).filter(|before| before.name() != after.name())
        else {
            continue;
        };
        if new
            .enumeration
            .get_value_by_name(before.name())
            .is_some_and(|alias| alias.number() == number)
        {
            let renamed = new.renamed(before, after).only_backward();
            let is_known = old.enumeration.get_value_by_name(after.name()).is_some();
            differences.push(if is_known { renamed.on_data(Effect::NONE) } else { renamed });
        }
    }
    differences
}

struct Values<'a> {
    enumeration: &'a EnumDescriptor,
    version: &'a Version<'a>,
    /// In the order of the file.
    all: Vec<EnumValueDescriptor>,
}

impl<'a> Values<'a> {
    fn new(enumeration: &'a EnumDescriptor, version: &'a Version<'a>) -> Self {
        let mut all: Vec<_> = enumeration.values().collect();
        all.sort_by(|one, other| one.path().cmp(other.path()));
        Self { enumeration, version, all }
    }

    fn first_names(&self) -> BTreeMap<i32, &EnumValueDescriptor> {
        let mut seen = BTreeSet::new();
        self.all
            .iter()
            .filter(|value| seen.insert(value.number()))
            .map(|value| (value.number(), value))
            .collect()
    }

    fn reserved(&self) -> Reserved {
        let member = |value: &EnumValueDescriptor| Member {
            number: value.number().into(),
            name: value.name().to_owned(),
            subject: self.subject(value),
        };
        Reserved::of_enum(self.enumeration, self.all.iter().map(member).collect())
    }

    fn subject(&self, value: &EnumValueDescriptor) -> Subject {
        let name = format!("{}.{}", self.enumeration.full_name(), value.name());
        Subject {
            noun: "enum value",
            name,
            position: self.version.position(&value.parent_file(), value.path()),
        }
    }

    fn numbered(
        &self,
        value: &EnumValueDescriptor,
        rule: &'static Rule,
        predicate: &str,
    ) -> Difference {
        self.subject(value)
            .is(rule, format!("= {} {predicate}", value.number()))
            .values(value.number(), "")
    }

    fn renamed(&self, old: &EnumValueDescriptor, new: &EnumValueDescriptor) -> Difference {
        let predicate = format!("was renamed from `{}`", old.name());
        let difference =
            self.numbered(new, &rules::VALUE_RENAMED, &predicate).values(old.name(), new.name());
        // `COLOR_RED` and `RED` are both `Color::Red`.
        let [before, after] =
            [old, new].map(|value| name::variant(value.parent_enum().name(), value.name()));
        if before == after { difference.without_source() } else { difference }
    }

    fn removed(
        &self,
        value: &EnumValueDescriptor,
        new: &EnumDescriptor,
        reserved: &Reserved,
    ) -> Difference {
        let old_alias = |other: &EnumValueDescriptor| {
            let before = self.enumeration.get_value_by_name(other.name());
            other.number() == value.number()
                && before.is_none_or(|before| before.number() == value.number())
        };
        let keeps_number = reserved.has_number(value.number().into())
            || new.values().any(|other| old_alias(&other));
        match (keeps_number, reserved.has_name(value.name())) {
            (false, has_name) => {
                let json = if has_name { Breaks::NOTHING } else { Breaks::JSON };
                self.numbered(
                    value,
                    &rules::VALUE_REMOVED,
                    "was removed without reserving its number",
                )
                .on_data(Effect::both_ways(Breaks::BINARY.and(json)))
            }
            (true, false) => self.numbered(
                value,
                &rules::VALUE_NAME_FREED,
                "was removed without reserving its name",
            ),
            (true, true) => self.retired(value),
        }
    }

    /// A server can skip a retired field, but has no safe substitute for a retired value's name.
    fn retired(&self, value: &EnumValueDescriptor) -> Difference {
        let retired = self.numbered(value, &rules::VALUE_RETIRED, "was removed and reserved");
        if self.version.uses.of(self.enumeration.full_name()).in_requests {
            retired.only_forward()
        } else {
            retired.on_data(Effect::NONE)
        }
    }
}
