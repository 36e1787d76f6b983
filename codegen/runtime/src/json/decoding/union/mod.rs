//! Decoding unions, by a discriminator or by trying their variants.
//!
//! A discriminator or a [`Selector`] names the variant, which is then decoded like any other value.
//! This file has those cases. Without one, each variant is decoded as an attempt, whose violations
//! are discarded, and the results are compared. Take an `anyOf` of `Failed { error }` and
//! `Finished { size, parts }`, both of which allow other properties:
//!
//! ```text
//! {"error":"a","size":1,"parts":1}
//! ```
//!
//! Both match. `Failed` would drop two properties and `Finished` one, so `Finished` is chosen. If
//! the enum has the variant `Several`, it gets both instead, since `Failed` keeps what `Finished`
//! drops. In a request, a `oneOf` refuses a value that matches twice, and a free object, which
//! declares nothing but keeps everything, wins over variants that would drop a property.
//!
//! | step | file |
//! |---|---|
//! | the entry for generated code | `untagged.rs` |
//! | trying the variants, and choosing among those that match | `choice.rs` |
//! | counting what a variant drops | `dropped.rs` |
//! | a value of no known variant, in a response | `open.rs`, and `tags.rs` for optional tags |
//! | the violations, if nothing is chosen | `mismatch.rs` |
//!
//! The other files keep that search safe and small. `visit.rs` ends cycles among schemas, and
//! `cache.rs` keeps nested unions from taking exponential time. `probe.rs` keeps a limit of the
//! decoder from selecting the wrong variant. `slots.rs` lets all unions share one copy of the code.

mod cache;
mod choice;
mod dropped;
mod mismatch;
mod open;
mod probe;
mod slots;
mod tags;
mod untagged;
mod visit;

pub(crate) use cache::VerdictCache;
pub(crate) use dropped::Tracker;
pub use open::{OpenUnion, ReadOnAnyTape};
pub(crate) use probe::Probes;
pub(crate) use tags::Survey;
pub use untagged::{UnionRule, Variants};
pub use visit::SchemaId;
pub(crate) use visit::Visits;

use crate::json::Value;
use slots::Slots;
use std::borrow::Cow;

/// Decodes one variant of a union.
pub type ReadVariant<'t, T> = fn(Value<'t>) -> Option<T>;

/// A property of the variants of a union whose value selects one of them.
#[derive(Debug, Clone, Copy)]
pub struct Selector {
    pub(crate) property: &'static str,
    /// For each variant: the content of strings, and the JSON text of other values.
    pub(crate) values: &'static [&'static [&'static str]],
    is_closed: bool,
}

impl Selector {
    /// Other values are invalid.
    pub const fn closed(
        property: &'static str,
        values: &'static [&'static [&'static str]],
    ) -> Self {
        Self { property, values, is_closed: true }
    }

    /// With another value, the variants are tried.
    pub const fn open(property: &'static str, values: &'static [&'static [&'static str]]) -> Self {
        Self { property, values, is_closed: false }
    }

    /// Returns the index of the variant that a discriminator value selects.
    #[inline]
    pub(crate) fn variant_for(self, found: Value<'_>) -> Option<usize> {
        self.values.iter().position(|values| values.iter().any(|text| found.is_tag_value(text)))
    }

    /// In a response, returns the only variant whose value differs from the object's discriminator
    /// just by letter case.
    fn namesake(self, object: Value<'_>) -> Option<u16> {
        let is_response = !object.tape.mode.get().is_for_requests();
        let found = object.get(self.property).filter(|_| is_response)?.plain()?.to_lowercase();
        let is_named = |values: &[&str]| values.iter().any(|text| text.to_lowercase() == found);
        let mut named = (0..).zip(self.values).filter(|(_, values)| is_named(values));
        let (variant, _) = named.next()?;
        named.next().is_none().then_some(variant)
    }
}

/// What a [`Selector`] tells about a value.
#[derive(Clone, Copy)]
enum Selection {
    Variant(usize),
    /// The property has a value that no variant allows.
    Unknown,
    Undecided,
}

impl<'t> Value<'t> {
    /// Decodes the variant that a property selects. If it selects none, `otherwise` decides.
    #[doc(hidden)]
    pub fn selected_or<T, V: Variants<'t, T> + ?Sized>(
        self,
        selector: Selector,
        variants: &V,
        otherwise: impl FnOnce() -> Option<T>,
    ) -> Option<T> {
        match self.selection(selector, variants.count()) {
            Selection::Variant(index) => {
                self.descend().and_then(|_level| variants.read(index, self))
            }
            Selection::Unknown => self.unknown_tag(selector.property, &selector.values.concat()),
            Selection::Undecided => otherwise(),
        }
    }

    #[inline]
    fn selection(self, selector: Selector, variants: usize) -> Selection {
        let found = (self.byte() == b'{').then(|| self.get(selector.property)).flatten();
        let Some(found) = found.filter(|found| !found.is_null()) else {
            return Selection::Undecided;
        };
        match selector.variant_for(found).filter(|index| *index < variants) {
            Some(index) => Selection::Variant(index),
            None if selector.is_closed => Selection::Unknown,
            None => Selection::Undecided,
        }
    }

    /// Compares a string with its content, and any other value with its JSON text.
    #[inline]
    fn is_tag_value(self, text: &str) -> bool {
        if self.byte() == b'"' { self.tape.str(self.node) == text } else { self.is_text(text) }
    }

    /// Decodes a value as an attempt: violations are not recorded.
    pub fn attempt<T>(self, read: impl FnOnce(Self) -> Option<T>) -> Option<T> {
        let _level = self.descend()?;
        self.spend_on_repeating(self.nodes())?;
        self.quietly(read)
    }

    /// An attempt whose caller bounds the recursion and the work.
    #[inline]
    pub(crate) fn quietly<T>(self, read: impl FnOnce(Self) -> Option<T>) -> Option<T> {
        self.tape.notes.attempt(|| read(self))
    }

    /// A union without a [`SchemaId`], whose verdicts cannot be remembered. Tests compare it with
    /// [`untagged`](Self::untagged).
    pub fn anonymous_union<T>(
        self,
        rule: UnionRule<T>,
        variants: &[ReadVariant<'t, T>],
    ) -> Option<T> {
        let _level = self.descend()?;
        self.spend_on_repeating(self.nodes())?;
        let slots = Slots::new(rule, variants);
        match self.choose(&slots) {
            Ok(choice) => {
                self.count_choice(&choice);
                if choice.has_several() || self.is_marking() {
                    self.rebuild(&choice, &slots)?;
                }
            }
            Err(mismatch) => self.refuse(mismatch, &slots)?,
        }
        slots.take_result()
    }

    /// The discriminator of a union.
    pub fn tag(self, name: &'static str) -> Option<Cow<'t, str>> {
        self.plain_tag(name).or_else(|| self.unusual_tag(name))
    }

    /// Like [`tag`](Self::tag), but an object may lack the property.
    #[doc(hidden)]
    pub fn tag_if(self, name: &'static str) -> Option<Option<Cow<'t, str>>> {
        match self.plain_tag(name) {
            Some(tag) => Some(Some(tag)),
            None if self.byte() == b'{' && self.get(name).is_none_or(Self::marks_null) => {
                Some(None)
            }
            None => self.unusual_tag(name).map(Some),
        }
    }

    /// Decodes an object without a discriminator as the variant that accepts it. Otherwise the
    /// property is required.
    #[doc(hidden)]
    #[cold]
    pub fn lacking_tag<T, V>(self, name: &'static str, schema: SchemaId, variants: &V) -> Option<T>
    where
        T: Clone + 'static,
        V: Variants<'t, T> + ?Sized,
    {
        let read = self.quietly(|value| value.untagged(schema, UnionRule::OneOf, variants));
        if read.is_some() && self.is_marking() {
            return self.untagged(schema, UnionRule::OneOf, variants);
        }
        read.or_else(|| self.unusual_tag(name).and(None))
    }

    #[inline]
    fn plain_tag(self, name: &'static str) -> Option<Cow<'t, str>> {
        let found = if self.tag_set_aside().is_none() { self.get(name) } else { None };
        found.and_then(Self::plain).map(Cow::Borrowed)
    }

    #[cold]
    fn unusual_tag(self, name: &'static str) -> Option<Cow<'t, str>> {
        self.object().require(name)?.str()
    }

    /// The name of the discriminator, if a union has read it and now decodes this value as a
    /// variant without it.
    #[inline]
    pub(crate) fn tag_set_aside(self) -> Option<&'static str> {
        self.tape.set_aside.get().filter(|(node, _)| *node == self.node).map(|(_, name)| name)
    }

    /// Records that no variant has this discriminator value.
    #[cold]
    pub fn unknown_tag<T>(self, name: &str, known: &[&str]) -> Option<T> {
        self.get(name).unwrap_or(self).refuse_unlisted(known)
    }

    /// Decodes a variant that does not declare the discriminator.
    pub fn without_tag<T>(self, name: &'static str, read: fn(Self) -> Option<T>) -> Option<T> {
        let outer = self.tape.set_aside.replace(Some((self.node, name)));
        let value = read(self);
        self.tape.set_aside.set(outer);
        value
    }
}

#[cfg(test)]
#[allow(unreachable_pub, reason = "the macros declare public types")]
mod tests {
    use crate::json::{Decode, Json, Mode};
    use counterpart_test_support::random::{Random, seed};

    crate::object! {
        pub struct Failed, open {
            pub error: String = required "error" string,
        }
    }
    crate::object! {
        pub struct Finished, open {
            pub size: Option<i64> = optional "size" i64_if(0, 9),
            pub parts: Option<i64> = optional "parts" i64_if(0, 9),
        }
    }
    crate::untagged_union! {
        pub enum Job one_of {
            Failed(Failed) = value,
            Finished(Finished) = value,
            Other(crate::json::JsonObject) = value,
        }
    }
    crate::object! {
        pub struct Holder, open {
            pub job: Option<Job> = optional "job" value_if,
        }
    }
    crate::untagged_union! {
        pub enum Nested any_of {
            Failed(Failed) = value,
            Holder(Holder) = value,
        }
    }

    fn variant(mode: Mode, text: &str) -> &'static str {
        match mode.read(text.as_bytes(), Job::decode) {
            Ok(Job::Failed(_)) => "failed",
            Ok(Job::Finished(_)) => "finished",
            Ok(Job::Other(_)) => "other",
            Err(_) => "invalid",
        }
    }

    #[test]
    fn responses_may_match_several_variants() {
        for (text, lenient) in [
            (r#"{"error":"a"}"#, "failed"),
            (r#"{"size":1}"#, "finished"),
            (r#"{"error":"a","size":1}"#, "failed"),
            (r#"{"error":"a","size":1,"parts":1}"#, "finished"),
            (r#"{"new":1}"#, "finished"),
            (r#"{"size":"a"}"#, "other"),
            ("[]", "invalid"),
        ] {
            assert_eq!(variant(Mode::Response, text), lenient, "{text}");
        }
        assert_eq!(variant(Mode::Strict, r#"{"error":"a"}"#), "invalid");
    }

    crate::untagged_union! {
        pub enum Input any_of or Several {
            Failed(Failed) = value,
            Finished(Finished) = value,
            Free(crate::json::JsonObject) = value,
        }
    }

    #[test]
    fn a_request_takes_the_variant_that_keeps_most() {
        for (text, in_request, in_response) in [
            (r#"{"error":"a"}"#, "Failed", "Failed"),
            (r#"{"new":1}"#, "Free", "Finished"),
            (r#"{"error":"a","new":1}"#, "Free", "Failed"),
            (r#"{"error":"a","size":1}"#, "Several", "Several"),
            (r#"{"error":"a","size":1,"new":1}"#, "Free", "Several"),
        ] {
            for (mode, variant) in [(Mode::Strict, in_request), (Mode::Response, in_response)] {
                let read = match mode.read(text.as_bytes(), Input::decode).unwrap() {
                    Input::Failed(_) => "Failed",
                    Input::Finished(_) => "Finished",
                    Input::Free(_) => "Free",
                    Input::Several(_) => "Several",
                };
                assert_eq!(read, variant, "{mode:?} {text}");
            }
        }
        // Only a limit of the decoder rules out the free object.
        let repeated = br#"{"error":"a","new":{"a":1,"a":2}}"#;
        assert!(Mode::Strict.read(repeated, Input::decode).is_err());
    }

    crate::object! {
        pub struct Page, open {
            pub input: Option<Input> = optional "input" value_if,
        }
    }
    crate::untagged_union! {
        pub enum Outer any_of {
            Failed(Failed) = value,
            Page(Page) = value,
            Map(std::collections::BTreeMap<String, Failed>) = value,
            Free(crate::json::JsonObject) = value,
        }
    }

    #[test]
    fn a_request_loses_nothing_next_to_a_free_object() {
        fn object(random: &mut Random, depth: usize) -> String {
            let mut properties = Vec::new();
            for name in ["error", "size", "parts", "input", "new"] {
                if random.percent(60) {
                    continue;
                }
                let value = match (name, depth.checked_sub(1)) {
                    ("error", _) => r#""a""#.to_owned(),
                    ("input" | "new", Some(depth)) => object(random, depth),
                    _ => random.below(12).to_string(),
                };
                properties.push(format!(r#""{name}":{value}"#));
            }
            format!("{{{}}}", properties.join(","))
        }

        let mut random = Random::new(seed());
        for _ in 0..2_000 {
            let text = object(&mut random, 2);
            let read = Mode::Strict.read(text.as_bytes(), Outer::decode).unwrap();
            assert_eq!(Json::of(&read), text.parse::<Json>().unwrap(), "{read:?}");
        }
    }

    #[test]
    fn properties_of_nested_objects_count() {
        let text = r#"{"error":"a","job":{"size":1,"new":{"a":[1,2]}}}"#;
        let read = Mode::Response.read(text.as_bytes(), Nested::decode);
        assert!(matches!(read, Ok(Nested::Holder(_))), "{read:?}");
    }
}
