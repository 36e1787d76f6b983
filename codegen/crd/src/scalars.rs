//! Finds the unquoted scalars that Kubernetes reads differently.
//!
//! The generator follows YAML 1.2, while kubectl and Helm follow most of YAML 1.1. So `0644` is 644
//! in generated code and 420 in the cluster, and `on` is a string in one and `true` in the other.
//! The rules here are those of `resolve` in `go.yaml.in/yaml/v2`.

use counterpart_diagnostic::{Diagnostic, ErrorFor, Span, codes};
use counterpart_document::load::Node;

use crate::findings::Findings;

/// Reports each such key and value below `node`. `source` is the text of its file.
pub(crate) fn check(node: Node<'_>, source: &str, findings: &mut Findings) {
    if let Some(span) = node.key_span() {
        let key = source.get(span.start as usize..span.end as usize).unwrap_or_default();
        // Kubernetes turns the key back into a string.
        if let Some(read) = Scalar::parse(key).filter(|read| read.to_string() != key) {
            let message = format!("Kubernetes reads the key `{key}` as `{read}`");
            findings.add(ambiguous(message, span).help(format!("write `\"{key}\"`")));
        }
    }

    let text = node.written();
    let own = match (node.as_bool(), node.as_number()) {
        (Some(value), _) => Some(Scalar::Bool(value)),
        (_, Some(number)) => number.parse().ok().map(Scalar::Number),
        _ => None,
    };
    match Scalar::parse(text) {
        Some(read) if Some(read) != own && !is_explicit(node, source) => {
            let message = format!("Kubernetes reads `{text}` as `{read}`");
            let help = format!("write `{read}`, or `\"{text}\"` for a string");
            findings.add(ambiguous(message, node.span()).help(help));
        }
        None if matches!(own, Some(Scalar::Number(number)) if number.is_infinite()) => {
            let message = format!("`{text}` is too large to be a number in Kubernetes");
            findings.add(ambiguous(message, node.span()).help(format!("write `\"{text}\"`")));
        }
        _ => {}
    }

    for child in node.items().chain(node.members().map(|member| member.value)) {
        check(child, source, findings);
    }
}

/// Returns true for a value after a tag such as `!!str`, or after the `|` or `>` of a block. Unlike
/// quotes, these aren't part of its span.
fn is_explicit(node: Node<'_>, source: &str) -> bool {
    let before = source.get(..node.span().start as usize).unwrap_or_default();
    let token = before.split_whitespace().next_back().unwrap_or_default();
    token.ends_with("!!str") || token.starts_with(['|', '>'])
}

fn ambiguous(message: String, span: Span) -> Diagnostic {
    Diagnostic::warning(codes::crd::AMBIGUOUS_SCALAR, message)
        .at(span, "generated code would disagree with the cluster")
        .error_for(ErrorFor::Everyone)
}

#[derive(Clone, Copy, PartialEq)]
enum Scalar {
    Bool(bool),
    Number(f64),
}

impl Scalar {
    /// Reads a scalar as Kubernetes does. Returns `None` for a string or `null`.
    fn parse(text: &str) -> Option<Self> {
        match text {
            "y" | "Y" | "yes" | "Yes" | "YES" | "on" | "On" | "ON" | "true" | "True" | "TRUE" => {
                Some(Self::Bool(true))
            }
            "n" | "N" | "no" | "No" | "NO" | "off" | "Off" | "OFF" | "false" | "False"
            | "FALSE" => Some(Self::Bool(false)),
            _ if text
                .starts_with(|first: char| first.is_ascii_digit() || "+-.".contains(first)) =>
            {
                let plain = if text.starts_with('.') { text.into() } else { text.replace('_', "") };
                let number: f64 = in_decimal(&plain).unwrap_or(plain).parse().ok()?;
                number.is_finite().then_some(Self::Number(number))
            }
            _ => None,
        }
    }
}

impl std::fmt::Display for Scalar {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Self::Bool(value) => value.fmt(f),
            Self::Number(number) => number.fmt(f),
        }
    }
}

/// Converts an integer such as `0644`, `-0x1F` or `0b11`.
fn in_decimal(text: &str) -> Option<String> {
    let unsigned = text.trim_prefix(['+', '-']);
    let rest = unsigned.strip_prefix('0')?;
    let (radix, digits) = match rest.split_at_checked(1)? {
        ("b" | "B", digits) => (2, digits),
        ("o" | "O", digits) => (8, digits),
        ("x" | "X", digits) => (16, digits),
        _ => (8, rest),
    };

    let sign = if text.starts_with('-') { "-" } else { "" };
    let number = u64::from_str_radix(digits, radix).ok().filter(|_| !digits.starts_with('+'))?;
    Some(format!("{sign}{number}"))
}
