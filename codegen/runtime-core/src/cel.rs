//! The conversions of text in CEL, as its implementation in Go has them.

use crate::formats::date_time::is_date_time;

/// Returns true if a conversion such as `uint` fails for a text that the parsers of Rust and chrono
/// accept.
pub fn is_refused_by_go(conversion: &str, text: &str) -> bool {
    match conversion {
        "timestamp" => {
            !is_date_time(text)
                || text.starts_with("0000")
                || text.contains(['t', 'z'])
                || text.get(17..19) == Some("60")
        }
        "uint" => text.starts_with('+'),
        "double" => text.parse::<f64>().is_ok_and(|number| {
            let overflows = number.is_infinite() && text.contains(|c: char| c.is_ascii_digit());
            overflows || number.is_nan() && text.starts_with(['+', '-'])
        }),
        _ => false,
    }
}
