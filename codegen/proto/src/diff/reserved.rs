//! Reserved numbers and names of messages and enums, and the numbers that are open to extensions.

use std::collections::BTreeSet;
use std::ops::Range;

use counterpart_diff::verdict::Rule;
use prost_reflect::{EnumDescriptor, MessageDescriptor};

use super::difference::{Difference, Subject};
use super::rules;

/// The numbers and names of a message or enum that are not free.
pub(super) struct Reserved {
    numbers: Vec<Range<i64>>,
    names: BTreeSet<String>,
    members: Vec<Member>,
}

/// A field or an enum value.
pub(super) struct Member {
    pub(super) number: i64,
    pub(super) name: String,
    pub(super) subject: Subject,
}

impl Reserved {
    pub(super) fn of_message(message: &MessageDescriptor, members: Vec<Member>) -> Self {
        let names = message.reserved_names().map(str::to_owned).collect();
        Self { numbers: message.reserved_ranges().map(widened).collect(), names, members }
    }

    pub(super) fn of_enum(enumeration: &EnumDescriptor, members: Vec<Member>) -> Self {
        let numbers = enumeration
            .reserved_ranges()
            .map(|range| (*range.start()).into()..i64::from(*range.end()) + 1);
        Self {
            numbers: numbers.collect(),
            names: enumeration.reserved_names().map(str::to_owned).collect(),
            members,
        }
    }

    pub(super) fn has_number(&self, number: i64) -> bool {
        self.numbers.iter().any(|range| range.contains(&number))
    }

    pub(super) fn has_name(&self, name: &str) -> bool {
        self.names.contains(name)
    }

    /// The reserved numbers that `other` neither reserves nor uses.
    fn numbers_free_in(&self, other: &Self) -> Vec<Range<i64>> {
        let used = other.members.iter().map(|member| member.number..member.number + 1);
        without(self.numbers.clone(), other.numbers.iter().cloned().chain(used).collect())
    }

    fn names_free_in<'r>(&'r self, other: &'r Self) -> impl Iterator<Item = &'r String> {
        self.names
            .difference(&other.names)
            .filter(|name| other.members.iter().all(|member| member.name != **name))
    }
}

pub(super) fn differences(owner: &Subject, [old, new]: &[Reserved; 2]) -> Vec<Difference> {
    let mut differences = Vec::new();
    for Member { number, name, subject } in &new.members {
        if old.has_number(*number) {
            let reused = subject.is(
                &rules::RESERVED_NUMBER_REUSED,
                format!("uses the previously reserved number {number}"),
            );
            differences.push(reused.values(number, ""));
        }
        if old.has_name(name) {
            differences
                .push(subject.is(&rules::RESERVED_NAME_REUSED, "uses a previously reserved name"));
        }
    }
    differences.extend(of_numbers(
        owner,
        &rules::RESERVED_NUMBER_FREED,
        old.numbers_free_in(new),
        "no longer reserved",
    ));
    differences.extend(of_numbers(
        owner,
        &rules::RESERVATION_ADDED,
        new.numbers_free_in(old),
        "now reserved",
    ));
    let of_name = |rule, name: &String, state| {
        owner.has(rule, format!("name `{name}` is {state}")).values(name, "")
    };
    differences.extend(
        old.names_free_in(new)
            .map(|name| of_name(&rules::RESERVED_NAME_FREED, name, "no longer reserved")),
    );
    differences.extend(
        new.names_free_in(old).map(|name| of_name(&rules::RESERVATION_ADDED, name, "now reserved")),
    );
    differences
}

pub(super) fn extension_ranges(
    owner: &Subject,
    messages: [&MessageDescriptor; 2],
) -> Vec<Difference> {
    let [old, new] =
        messages.map(|message| message.extension_ranges().map(widened).collect::<Vec<_>>());
    let closed = without(old.clone(), new.clone());
    let opened = without(new, old);
    let mut differences = of_numbers(
        owner,
        &rules::EXTENSION_RANGE_REMOVED,
        closed,
        "no longer available for extensions",
    );
    differences.extend(of_numbers(
        owner,
        &rules::EXTENSION_RANGE_ADDED,
        opened,
        "now available for extensions",
    ));
    differences
}

fn of_numbers(
    owner: &Subject,
    rule: &'static Rule,
    ranges: Vec<Range<i64>>,
    state: &str,
) -> Vec<Difference> {
    let describe = |range: Range<i64>| {
        let first = range.start;
        let last = range.end - 1;
        let numbers = if first == last {
            format!("number {first} is")
        } else {
            format!("numbers {first} to {last} are")
        };
        owner.has(rule, format!("{numbers} {state}")).values(first, last)
    };
    ranges.into_iter().map(describe).collect()
}

fn widened(range: Range<u32>) -> Range<i64> {
    range.start.into()..range.end.into()
}

/// The parts of `ranges` that no hole covers, in order. Adjacent parts are joined.
fn without(mut ranges: Vec<Range<i64>>, mut holes: Vec<Range<i64>>) -> Vec<Range<i64>> {
    ranges.sort_by_key(|range| range.start);
    holes.sort_by_key(|hole| hole.start);
    let mut parts: Vec<Range<i64>> = Vec::new();
    let mut keep = |part: Range<i64>| match parts.last_mut() {
        _ if part.is_empty() => {}
        Some(last) if last.end == part.start => last.end = part.end,
        _ => parts.push(part),
    };
    for Range { mut start, end } in ranges {
        for hole in holes.iter().take_while(|hole| hole.start < end) {
            keep(start..hole.start);
            start = start.max(hole.end);
        }
        keep(start..end);
    }
    parts
}
