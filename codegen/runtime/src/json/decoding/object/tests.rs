//! Tests of reading properties in any order.

use crate::json::{Tape, Value, error_text};
use counterpart_test_support::random::{Random, sample_or_all, seed};

const NAMES: [&str; 6] = ["a", "b", "unresolvedFields", "d", "environment", "f"];

/// The pointers of the violations when names are read in this order, after some undeclared
/// properties.
fn wrong(asked: &[&'static str], others: usize, text: &str) -> Vec<String> {
    let mut members: Vec<String> = (0..others).map(|n| format!(r#""other-{n}":0"#)).collect();
    members.push(text.to_owned());
    let text = format!("{{{}}}", members.join(","));
    let tape = Tape::new(text.as_bytes()).expect("it is JSON");
    let object = &mut Value::root(&tape).object();
    let known: Vec<String> = (0..others).map(|n| format!("other-{n}")).collect();
    for name in known.into_iter().rev() {
        assert!(object.find(name.leak()).is_some());
    }
    for name in asked {
        object.require(name);
    }
    object.closed();
    tape.finish(Some(())).err().map_or_else(Vec::new, |invalid| {
        invalid.violations().iter().map(|violation| violation.pointer.clone()).collect()
    })
}

#[test]
fn the_order_of_asking_changes_nothing() {
    let reversed: Vec<_> = NAMES.into_iter().rev().collect();
    let turned = ["d", "environment", "f", "a", "b", "unresolvedFields"];
    let all = r#""a":1,"b":{"x":[]},"unresolvedFields":[[]],"d":"","environment":null,"f":0"#;
    for asked in [&NAMES[..], &reversed, &turned] {
        for others in [0, 1, 40, 63, 70] {
            let check = |text: &str, expected: &[&str]| {
                assert_eq!(wrong(asked, others, text), expected, "{others} {text}");
            };
            check(all, &[]);
            check(&format!(r#"{all},"b":2"#), &["/b"]);
            check(&format!(r#""else":{{}},{all}"#), &["/else"]);
            check(&all.replace(r#""d":"","#, ""), &["/d"]);
            check(&all.replace(r#""d""#, r#""\u0064""#), &[]);
            check(&all.replace(r#""d""#, r#""\u0064":1,"d""#), &["/d"]);
        }
    }
}

/// `Members` without shortcuts.
struct Model<'k> {
    keys: &'k [&'static str],
    next: usize,
    is_read: Vec<bool>,
}

impl Model<'_> {
    /// The position of a name: the next key if it has the name, and otherwise the first that has.
    fn find(&mut self, name: &str) -> Option<usize> {
        let is_next = self.keys.get(self.next) == Some(&name);
        let position =
            if is_next { self.next } else { self.keys.iter().position(|key| *key == name)? };
        (self.is_read[position], self.next) = (true, position + 1);
        Some(position)
    }

    fn violations(&self, is_open: bool) -> Vec<(String, String)> {
        let unread = self.keys.iter().enumerate().filter(|(position, _)| !self.is_read[*position]);
        let violation = |(position, name): (usize, &&str)| {
            let precedes = |other: usize| {
                self.keys[other] == *name && (other < position || self.is_read[other])
            };
            let is_repeated = (0..self.keys.len()).any(precedes);
            let message = if is_repeated { error_text::REPEATED } else { error_text::UNDECLARED };
            (is_repeated || !is_open).then(|| (format!("/{name}"), message.to_owned()))
        };
        unread.filter_map(violation).take(crate::json::violation::MAX_VIOLATIONS).collect()
    }
}

/// Names of all lengths, and names with the same length and ends, which collide in the filter and
/// in the index.
fn names() -> [Vec<&'static str>; 2] {
    let varied = (0..300)
        .map(|n| format!("{}{n}{}", ["", "é", "id"][n % 3], "x".repeat(n % 23)))
        .chain([String::new()]);
    let colliding = (100..400).map(|n| format!("same-start-{n}-same-end"));
    [varied.map(|name| &*name.leak()).collect(), colliding.map(|name| &*name.leak()).collect()]
}

/// An object in which each value contains the position of its key.
fn object_text(random: &mut Random, keys: &[&str]) -> String {
    let escapes = *random.one(&[0, 0, 5]);
    let property = |(position, key): (usize, &&str)| {
        let key =
            if random.percent(escapes) { key.replace('1', r"\u0031") } else { (*key).to_owned() };
        if random.percent(20) {
            format!(r#""{key}":[{position},{{"":0}}]"#)
        } else {
            format!(r#""{key}":{position}"#)
        }
    };
    format!("{{{}}}", keys.iter().enumerate().map(property).collect::<Vec<_>>().join(","))
}

/// Some of the declared names, at times with undeclared and repeated ones, and in any order.
fn random_keys(
    random: &mut Random,
    declared: &[&'static str],
    all: &[&'static str],
) -> Vec<&'static str> {
    let present = *random.one(&[10, 90, 100]);
    let mut keys: Vec<_> = declared.iter().copied().filter(|_| random.percent(present)).collect();
    for _ in 0..*random.one(&[0, 0, 1, 3]) {
        let added = if random.percent(50) { *random.one(all) } else { *random.one(declared) };
        keys.insert(random.below(keys.len() + 1), added);
    }
    match random.below(3) {
        0 => random.shuffle(&mut keys),
        1 if !keys.is_empty() => {
            let one = random.below(keys.len());
            let other = random.below(keys.len());
            keys.swap(one, other);
        }
        _ => {}
    }
    keys
}

#[test]
fn filter_and_index_find_the_same_as_a_plain_search() {
    let mut random = Random::new(seed());
    let mut names = names();
    for round in 0..sample_or_all(1500, 100_000) {
        let all = &mut names[round % 2];
        random.shuffle(all);
        let most = *random.one(&[4, 4, 12, 12, 40, 140, 300]);
        let declared = &all[..=random.below(most)];
        let keys = random_keys(&mut random, declared, all);
        let text = object_text(&mut random, &keys);

        let tape = Tape::new(text.as_bytes()).unwrap();
        let mut members = Value::root(&tape).object();
        let mut model = Model { keys: &keys, next: 0, is_read: vec![false; keys.len()] };
        for name in declared {
            let number = |value: Value<'_>| {
                tape.scalar(value.node + u32::from(value.byte() == b'[')).parse().unwrap()
            };
            assert_eq!(members.find(name).map(number), model.find(name), "{name} in {text}");
        }
        let is_open = random.percent(50);
        let is_valid = if is_open { members.open() } else { members.closed() };
        let violations = tape
            .invalid()
            .violations
            .into_iter()
            .map(|violation| (violation.pointer, violation.message));
        let expected = model.violations(is_open);
        assert_eq!(
            (is_valid, violations.collect()),
            (expected.is_empty(), expected),
            "{declared:?} in {text}"
        );

        let has_duplicates =
            keys.iter().collect::<std::collections::HashSet<_>>().len() < keys.len();
        assert_eq!(tape.has_duplicate_keys(0), has_duplicates, "{text}");
    }
}

#[test]
fn a_variant_can_read_the_discriminator_again() {
    let kind = |value: Value<'_>| {
        value.without_tag("kind", |value| {
            let members = &mut value.object();
            let found = (members.boolean("first"), members.string("kind"), members.boolean("last"));
            members.closed().then_some(found)
        })
    };
    for text in
        [r#"{"kind":"a","first":true,"last":true}"#, r#"{"last":true,"kind":"a","first":true}"#]
    {
        assert_eq!(
            crate::json::read(text.as_bytes(), kind),
            Ok((true, "a".to_owned(), true)),
            "{text}"
        );
    }
}
