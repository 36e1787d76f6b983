//! The type of unquoted YAML scalars, according to the core schema of YAML 1.2.

use std::borrow::Cow;

/// The value of an unquoted scalar.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Meaning<'a> {
    /// `null`, `~`, or an empty value.
    Null,
    Bool(bool),
    /// A number in the syntax of JSON.
    Number(Cow<'a, str>),
    /// `.inf` or `.nan`, which JSON does not have.
    NotFinite,
    String,
}

/// Determines the value. `yes`, `on`, `1_000` and dates are strings in YAML 1.2.
pub(super) fn meaning(text: &str) -> Meaning<'_> {
    match text {
        "" | "~" | "null" | "Null" | "NULL" => return Meaning::Null,
        "true" | "True" | "TRUE" => return Meaning::Bool(true),
        "false" | "False" | "FALSE" => return Meaning::Bool(false),
        ".nan" | ".NaN" | ".NAN" => return Meaning::NotFinite,
        _ => {}
    }
    if !text.starts_with(|first: char| first.is_ascii_digit() || matches!(first, '-' | '+' | '.')) {
        return Meaning::String;
    }
    if matches!(text.strip_prefix(['-', '+']).unwrap_or(text), ".inf" | ".Inf" | ".INF") {
        return Meaning::NotFinite;
    }
    match based(text).or_else(|| decimal(text)) {
        Some(number) => Meaning::Number(number),
        None => Meaning::String,
    }
}

/// Reads `0x1F` and `0o17`.
fn based(text: &str) -> Option<Cow<'_, str>> {
    let (digits, radix) = match (text.strip_prefix("0x"), text.strip_prefix("0o")) {
        (Some(digits), _) => (digits, 16),
        (_, Some(digits)) => (digits, 8),
        _ => return None,
    };
    if !digits.chars().all(|digit| digit.is_digit(radix)) {
        return None;
    }
    let number = u128::from_str_radix(digits, radix).ok()?;
    Some(Cow::Owned(number.to_string()))
}

/// Reads `[-+]? ( \. [0-9]+ | [0-9]+ ( \. [0-9]* )? ) ( [eE] [-+]? [0-9]+ )?`.
fn decimal(text: &str) -> Option<Cow<'_, str>> {
    let unsigned = text.strip_prefix(['-', '+']).unwrap_or(text);
    let (mantissa, exponent) = match unsigned.split_once(['e', 'E']) {
        Some((mantissa, exponent)) => (mantissa, Some(exponent)),
        None => (unsigned, None),
    };
    let (whole, fraction) = match mantissa.split_once('.') {
        Some((whole, fraction)) => (whole, Some(fraction)),
        None => (mantissa, None),
    };
    let digits = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    let some = |text: &str| !text.is_empty() && digits(text);
    let mantissa_holds = if whole.is_empty() {
        fraction.is_some_and(some)
    } else {
        digits(whole) && fraction.is_none_or(digits)
    };
    let exponent_holds =
        exponent.is_none_or(|exponent| some(exponent.strip_prefix(['-', '+']).unwrap_or(exponent)));
    if !mantissa_holds || !exponent_holds {
        return None;
    }
    let significant = whole.trim_start_matches('0');
    let as_it_is = !text.starts_with('+')
        && fraction != Some("")
        && !whole.is_empty()
        && (significant.len() == whole.len() || whole == "0");
    if as_it_is {
        return Some(Cow::Borrowed(text));
    }
    let sign = if text.starts_with('-') { "-" } else { "" };
    let whole = if significant.is_empty() { "0" } else { significant };
    let fraction = match fraction {
        None => String::new(),
        Some("") => ".0".to_owned(),
        Some(fraction) => format!(".{fraction}"),
    };
    let exponent = exponent.map_or_default(|exponent| format!("e{exponent}"));
    Some(Cow::Owned(format!("{sign}{whole}{fraction}{exponent}")))
}
