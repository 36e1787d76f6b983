//! Functions that read values in `x-counterpart`. Every mistake is an error, since a misspelt
//! policy would not be enforced.

use super::super::context::{Lowering, expectation};
use counterpart_diagnostic::{Diagnostic, codes};
use counterpart_document::load::Node;

impl<'a> Lowering<'a> {
    /// Reads an object with these properties. Names that begin with `x-` are ignored.
    pub(in super::super) fn x_object(
        &mut self,
        node: Node<'a>,
        known: &[&str],
    ) -> Option<Node<'a>> {
        let node = self.x_map(node)?;
        let strange = node
            .members()
            .filter(|member| !member.name.starts_with("x-") && !known.contains(&member.name));
        for member in strange {
            let message = format!("unknown property `{}` in `x-counterpart`", member.name);
            let diagnostic = Diagnostic::error(codes::policy::UNKNOWN_MEMBER, message)
                .at(member.name_span, "unknown");
            let diagnostic = diagnostic.help(expected(known));
            self.diagnostics.push(diagnostic.suggest(member.name, known.iter().copied()));
        }
        Some(node)
    }

    /// Reads an object with any names.
    pub(in super::super) fn x_map(&mut self, node: Node<'a>) -> Option<Node<'a>> {
        let node = self.follow(node)?.node;
        self.x_expect(node, node.is_object(), "an object").then_some(node)
    }

    /// Reads a required string.
    pub(in super::super) fn x_text(&mut self, node: Node<'a>, member: &str) -> Option<&'a str> {
        let value = self.x_member(node, member)?;
        self.x_string(value)
    }

    /// Reads a required property.
    pub(in super::super) fn x_member(&mut self, node: Node<'a>, member: &str) -> Option<Node<'a>> {
        let value = node.get(member);
        if value.is_none() {
            self.diagnostics.push(
                Diagnostic::error(
                    codes::policy::MISSING_MEMBER,
                    format!("missing property `{member}` in `x-counterpart`"),
                )
                .at(node.place(), "required here"),
            );
        }
        value
    }

    pub(in super::super) fn x_string(&mut self, node: Node<'a>) -> Option<&'a str> {
        let text = node.as_str();
        self.x_expect(node, text.is_some(), "a string");
        text
    }

    /// Reads an optional string, which must be one of the `known` ones.
    pub(in super::super) fn x_choice(
        &mut self,
        node: Node<'a>,
        member: &str,
        known: &[&str],
    ) -> Option<&'a str> {
        let value = node.get(member)?;
        let text = self.x_string(value)?;
        self.x_known(value, text, known).then_some(text)
    }

    /// Checks that a word is one of the `known` ones.
    pub(in super::super) fn x_known(&mut self, at: Node<'a>, word: &str, known: &[&str]) -> bool {
        if known.contains(&word) {
            return true;
        }

        self.diagnostics.push(
            Diagnostic::error(codes::policy::VALUE, format!("unknown value `{word}`"))
                .at(at.place(), "unknown")
                .help(expected(known))
                .suggest(word, known.iter().copied()),
        );
        false
    }

    pub(in super::super) fn x_texts(&mut self, node: Node<'a>) -> Vec<(&'a str, Node<'a>)> {
        self.x_expect(node, node.is_array(), "an array");
        let mut texts = Vec::new();
        for item in node.items() {
            texts.extend(self.x_string(item).map(|text| (text, item)));
        }
        texts
    }

    pub(in super::super) fn x_number(&mut self, node: Node<'a>) -> Option<u64> {
        let number = node.as_u64();
        self.x_expect(node, number.is_some(), "a non-negative integer");
        number
    }

    pub(in super::super) fn x_flag(&mut self, node: Node<'a>, member: &str) -> bool {
        let Some(value) = node.get(member) else { return false };
        let truth = value.as_bool();
        self.x_expect(value, truth.is_some(), "`true` or `false`");
        truth.unwrap_or(false)
    }

    /// Reads an ISO 8601 duration, in milliseconds.
    pub(in super::super) fn x_duration(&mut self, node: Node<'a>) -> Option<u64> {
        let milliseconds = node.as_str().and_then(milliseconds);
        self.x_expect(
            node,
            milliseconds.is_some(),
            "a duration in days, hours, minutes and seconds, such as `PT30S`",
        );
        milliseconds
    }

    /// Adds an error unless `holds`, which it returns.
    pub(in super::super) fn x_expect(&mut self, node: Node<'a>, holds: bool, wanted: &str) -> bool {
        if !holds {
            self.diagnostics.push(
                Diagnostic::error(codes::policy::VALUE, expectation(node, wanted))
                    .at(node.span(), format!("found {}", node.described())),
            );
        }
        holds
    }
}

fn expected(words: &[&str]) -> String {
    let quoted: Vec<String> = words.iter().map(|word| format!("`{word}`")).collect();
    let one_of = if quoted.len() > 1 { "one of " } else { "" };
    format!("expected {one_of}{}", quoted.join(", "))
}

/// Parses `P1DT2H3M4.5S`. Months and years have no fixed length and are not allowed.
pub(super) fn milliseconds(text: &str) -> Option<u64> {
    let (days, clock) = match text.strip_prefix('P')?.split_once('T') {
        Some((days, clock)) if !clock.is_empty() => (days, clock),
        Some(_) => return None,
        None => (text.strip_prefix('P')?, ""),
    };
    if days.is_empty() && clock.is_empty() {
        return None;
    }
    let of_days = sum(days, &[('W', 604_800_000), ('D', 86_400_000)])?;
    of_days.checked_add(sum(clock, &[('H', 3_600_000), ('M', 60_000), ('S', 1000)])?)
}

/// Parses numbers with units. The units must be in this order.
fn sum(text: &str, units: &[(char, u64)]) -> Option<u64> {
    let mut rest = text;
    let mut total = 0_u64;
    for (unit, factor) in units {
        let Some((amount, behind)) = rest.split_once(*unit) else { continue };
        total = total.checked_add(scaled(amount, *factor)?)?;
        rest = behind;
    }
    rest.is_empty().then_some(total)
}

/// Parses a number. Seconds can have up to three decimal places.
fn scaled(amount: &str, factor: u64) -> Option<u64> {
    let (whole, fraction) = amount.split_once('.').unwrap_or((amount, ""));
    let digits = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    let fits = digits(whole)
        && digits(fraction)
        && fraction.len() <= 3
        && (fraction.is_empty() || factor == 1000);
    let thousandths =
        if fraction.is_empty() { 0 } else { format!("{fraction:0<3}").parse().ok()? };
    fits.then_some(whole.parse::<u64>().ok()?.checked_mul(factor)?.checked_add(thousandths))
        .flatten()
}

#[cfg(test)]
mod tests {
    use super::milliseconds;

    #[test]
    fn durations() {
        assert_eq!(milliseconds("PT1S"), Some(1000));
        assert_eq!(milliseconds("PT30M"), Some(1_800_000));
        assert_eq!(milliseconds("PT1.5S"), Some(1500));
        assert_eq!(milliseconds("P1DT1H"), Some(90_000_000));
        assert_eq!(milliseconds("P2W"), Some(1_209_600_000));
        for broken in
            ["", "P", "PT", "1S", "PT1", "PT1X", "P1M", "P1Y", "PT1S1M", "PT-1S", "PT1.5M", "P1DT"]
        {
            assert_eq!(milliseconds(broken), None, "{broken}");
        }
    }
}
