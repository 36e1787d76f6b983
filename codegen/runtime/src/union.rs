//! Decoding unions, by a discriminator or by trying their variants.

use crate::decode::Mode;
use crate::error_text;
use crate::notes::List;
use crate::value::Value;
use crate::violation::{Violation, ViolationKind};
use std::borrow::Cow;

/// Decodes one variant of a union.
pub(crate) type ReadVariant<'t, T> = fn(Value<'t>) -> Option<T>;

/// A property of the variants of a union whose value selects one of them.
#[derive(Debug, Clone, Copy)]
pub struct Selector {
    property: &'static str,
    /// For each variant: the content of strings, and the JSON text of other values.
    values: &'static [&'static [&'static str]],
    is_closed: bool,
}

impl Selector {
    /// Other values are invalid.
    pub const fn closed(property: &'static str, values: &'static [&'static [&'static str]]) -> Self {
        Self { property, values, is_closed: true }
    }
    /// With another value, the variants are tried.
    pub const fn open(property: &'static str, values: &'static [&'static [&'static str]]) -> Self {
        Self { property, values, is_closed: false }
    }
}

impl<'t> Value<'t> {
    /// Decodes the variant that a property selects. If it selects none, `otherwise` decides.
    pub fn selected<T>(
        self,
        selector: Selector,
        otherwise: fn(Self, &[ReadVariant<'t, T>]) -> Option<T>,
        variants: &[ReadVariant<'t, T>],
    ) -> Option<T> {
        let found = (self.byte() == b'{').then(|| self.get(selector.property)).flatten();
        let Some(found) = found.filter(|found| !found.is_null()) else { return otherwise(self, variants) };
        let is_found =
            |text: &&str| if found.byte() == b'"' { self.tape.str(found.node) == *text } else { found.is_text(text) };
        match selector.values.iter().zip(variants).find(|(values, _)| values.iter().any(is_found)) {
            Some((_, read)) => read(self),
            None if selector.is_closed => self.unknown_tag(selector.property, &selector.values.concat()),
            None => otherwise(self, variants),
        }
    }
    /// Decodes a value as an attempt: violations are not recorded.
    pub fn attempt<T>(self, read: impl FnOnce(Self) -> Option<T>) -> Option<T> {
        if !self.tape.notes.spend(self.tape.after(self.node) - self.node) {
            return self.constraint(&error_text::TOO_COMPLEX);
        }
        self.tape.notes.attempt(|| read(self))
    }
    /// Decodes the only variant that matches. In responses, several may match.
    pub fn one_of<T>(self, variants: &[ReadVariant<'t, T>]) -> Option<T> {
        if self.tape.mode.get() != Mode::Strict {
            return self.any_of(variants);
        }
        let mut accepted: Option<(usize, T)> = None;
        for (index, read) in variants.iter().enumerate() {
            if let Some(value) = self.attempt(read) {
                if let Some((first, _)) = accepted {
                    return self.constraint(&error_text::several_alternatives(first + 1, index + 1));
                }
                accepted = Some((index, value));
            }
        }
        let Some((_, value)) = accepted else { return self.matches_none(variants) };
        Some(value)
    }
    /// Decodes the matching variant that declares most of the value, and the first of those.
    pub fn any_of<T>(self, variants: &[ReadVariant<'t, T>]) -> Option<T> {
        let best = self.listed_first(|| self.exact_first(|| self.best_of(variants)));
        let Some((undeclared, value)) = best else { return self.matches_none(variants) };
        self.tape.notes.count_undeclared(undeclared);
        Some(value)
    }
    /// The matching variant that declares most of the value, and how much it does not declare.
    fn best_of<T>(self, variants: &[ReadVariant<'t, T>]) -> Option<(u32, T)> {
        let notes = &self.tape.notes;
        let mut best: Option<(u32, T)> = None;
        for read in variants {
            let least = best.as_ref().map_or(u32::MAX, |(undeclared, _)| *undeclared);
            if least == 0 || best.is_some() && !notes.can_compare() {
                break;
            }
            let found = notes.counting_undeclared(|| self.attempt(read));
            best = found.filter(|(undeclared, _)| *undeclared < least).or(best);
        }
        best
    }
    /// Records why no variant matches: the violations of the only variant with the right JSON type, or a bounded
    /// summary of all.
    #[cold]
    #[inline(never)]
    pub(crate) fn matches_none<T>(self, variants: &[ReadVariant<'t, T>]) -> Option<T> {
        let mut reasons: Vec<(usize, List)> = Vec::new();
        for (index, read) in variants.iter().enumerate() {
            let spent = self.tape.notes.spend(self.tape.after(self.node) - self.node);
            let found = spent.then(|| self.tape.notes.reasons(|| drop(read(self)))).flatten();
            reasons.extend(found.map(|list| (index, list)));
        }
        let shaped = reasons.iter().any(|(_, list)| list.shape == 0);
        let only = |meant: &dyn Fn(&List) -> bool| {
            let mut those = reasons.iter().enumerate().filter(|(_, (_, list))| meant(list));
            those.next().filter(|_| those.next().is_none()).map(|(at, _)| at)
        };
        let meant = only(&|list| list.shape == 0).or_else(|| only(&|list| !list.has_shape_at(self.node)));
        if let Some(at) = meant {
            self.tape.notes.adopt(reasons.swap_remove(at).1);
            return None;
        }
        let kind = if shaped { ViolationKind::Constraint } else { ViolationKind::Shape };
        let (text, summary) = (error_text::no_alternative(variants.len()), self.summary(reasons));
        self.note(kind, None, &format_args!("{text}{summary}"));
        None
    }
    /// A short summary of the violations of all variants.
    fn summary(self, reasons: Vec<(usize, List)>) -> String {
        const MAX_VARIANTS: usize = 4;
        const MAX_CHARACTERS: usize = 512;
        let mut summary = String::new();
        for (index, list) in reasons.into_iter().take(MAX_VARIANTS) {
            let Some(note) = list.notes.into_iter().min_by_key(|note| note.node) else { continue };
            let pointer = self.tape.pointer_within(self.node, note.node, note.member.as_deref());
            let violation = Violation { pointer, message: note.message, kind: note.kind };
            let separator = if summary.is_empty() { ": " } else { "; " };
            summary = format!("{summary}{separator}{}: {violation}", index + 1);
        }
        summary.chars().take(MAX_CHARACTERS).collect()
    }
    /// The discriminator of a union.
    pub fn tag(self, name: &'static str) -> Option<Cow<'t, str>> {
        let found = if self.tag_set_aside().is_none() { self.get(name) } else { None };
        found.and_then(Self::plain).map_or_else(|| self.unusual_tag(name), |tag| Some(Cow::Borrowed(tag)))
    }
    #[cold]
    fn unusual_tag(self, name: &'static str) -> Option<Cow<'t, str>> {
        self.object().require(name)?.str()
    }
    /// The name of the discriminator, if a union has read it and now decodes this value as a variant without it.
    #[inline]
    pub(crate) fn tag_set_aside(self) -> Option<&'static str> {
        self.tape.set_aside.get().filter(|(node, _)| *node == self.node).map(|(_, name)| name)
    }
    /// Records that no variant has this discriminator value.
    #[cold]
    pub fn unknown_tag<T>(self, name: &str, known: &[&str]) -> Option<T> {
        let place = self.get(name).unwrap_or(self);
        place.constraint(&error_text::enumeration(known.iter().copied()))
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
    use crate::Decode;
    use crate::decode::Mode;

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
            Other(crate::JsonObject) = value,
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
            assert_eq!(variant(Mode::Lenient, text), lenient, "{text}");
        }
        assert_eq!(variant(Mode::Strict, r#"{"error":"a"}"#), "invalid");
    }

    #[test]
    fn properties_of_nested_objects_count() {
        let text = r#"{"error":"a","job":{"size":1,"new":{"a":[1,2]}}}"#;
        let read = Mode::Lenient.read(text.as_bytes(), Nested::decode);
        assert!(matches!(read, Ok(Nested::Holder(_))), "{read:?}");
    }
}
