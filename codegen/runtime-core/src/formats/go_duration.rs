//! Durations as Go's `time.ParseDuration` reads them, and with it CEL, Kubernetes and grpc-gateway.

const SECOND: i128 = 1_000_000_000;

/// Further digits of a fraction are less than a nanosecond in every unit.
const FRACTION_DIGITS: usize = 18;

/// The nanoseconds of a text such as `1h30m`, `-1.5s` or `0`. Returns `None` for any other text,
/// and beyond about 292 years.
pub fn nanoseconds(text: &str) -> Option<i64> {
    let is_numeric = |c: char| c.is_ascii_digit() || c == '.';
    let mut rest = text.trim_prefix(['+', '-']);
    if rest == "0" {
        return Some(0);
    }

    let mut sum = 0_i128;
    loop {
        let (number, after) = rest.split_at(rest.find(|c| !is_numeric(c))?);
        let (unit, after) = after.split_at(after.find(is_numeric).unwrap_or(after.len()));
        sum = sum.checked_add(amount(number, unit)?)?;
        rest = after;
        if rest.is_empty() {
            return i64::try_from(if text.starts_with('-') { -sum } else { sum }).ok();
        }
    }
}

/// `number` has only digits and dots.
fn amount(number: &str, unit: &str) -> Option<i128> {
    let unit = match unit {
        "ns" => 1,
        "us" | "\u{b5}s" | "\u{3bc}s" => 1_000,
        "ms" => 1_000_000,
        "s" => SECOND,
        "m" => 60 * SECOND,
        "h" => 3600 * SECOND,
        _ => return None,
    };
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    if whole.is_empty() && fraction.is_empty() || fraction.contains('.') {
        return None;
    }

    let value = |digits: &str| if digits.is_empty() { Some(0) } else { digits.parse::<u64>().ok() };
    let fraction = fraction.get(..FRACTION_DIGITS).unwrap_or(fraction);
    let scale = 10_i128.pow(u32::try_from(fraction.len()).ok()?);
    Some(i128::from(value(whole)?) * unit + i128::from(value(fraction)?) * unit / scale)
}

#[cfg(test)]
mod tests {
    use super::nanoseconds;

    #[test]
    fn only_a_whole_text_is_a_duration() {
        for (text, expected) in [
            ("-0", 0),
            ("+1h30m", 5_400_000_000_000),
            ("-1.5s", -1_500_000_000),
            (".5ms1.\u{b5}s", 501_000),
            ("0.3333333333333333333333s", 333_333_333),
            ("-9223372036854775808ns", i64::MIN),
        ] {
            assert_eq!(nanoseconds(text), Some(expected), "{text}");
        }
        let invalid =
            ["", "-", "1", "s", ".s", "1.2.3s", "1h 30m", "2hours", "1h-5m", "1e3s", "1s0"];
        for text in invalid.into_iter().chain(["9223372036854775808ns"]) {
            assert_eq!(nanoseconds(text), None, "{text}");
        }
    }
}
