//! String formats and `multipleOf` with the meaning that Kubernetes gives them, which often is not
//! that of OpenAPI.
//!
//! ```
//! use counterpart_core::formats::{Format, kubernetes};
//!
//! assert!(kubernetes::allows("duration", "1h30m"));
//! assert!(!Format::Duration.is_match("1h30m"));
//! ```

use std::net::{IpAddr, Ipv6Addr};

use crate::formats::date_time::is_date;
use crate::formats::{go_duration, go_url};

const SECOND: i64 = 1_000_000_000;

/// The abbreviations of each unit of time, the start of its name, and its nanoseconds.
const UNITS: [(&[&str], &str, i64); 8] = [
    (&["ns"], "nano", 1),
    (&["us", "µs", "μs"], "micro", 1_000),
    (&["ms"], "milli", 1_000_000),
    (&["s"], "sec", SECOND),
    (&["m"], "min", 60 * SECOND),
    (&["h", "hr"], "hour", 3_600 * SECOND),
    (&["d"], "day", 86_400 * SECOND),
    (&["w", "wk"], "week", 604_800 * SECOND),
];

/// Whether the API server may accept a text. It ignores hyphens in the name of a format, and
/// formats that it does not know.
pub fn allows(format: &str, text: &str) -> bool {
    match format.replace('-', "").as_str() {
        "duration" => duration(text).is_some(),
        "date" => is_date(text),
        "datetime" => {
            text.split_once(['T', 't']).is_some_and(|(date, time)| is_date(date) && is_time(time))
        }
        "byte" => is_base64(text),
        // The target of a request: a URL with a scheme, or an absolute path.
        "uri" => text == "*" || text.starts_with('/') || go_url::split_scheme(text).is_some(),
        // It can have a name and comments around the address.
        "email" => text
            .as_bytes()
            .windows(3)
            .any(|part| matches!(part, [a, b'@', b] if *a != b'@' && *b != b'@')),
        "hostname" => {
            text.len() <= 255 && text.split('.').all(is_label) && address_bits(text).is_none()
        }
        "ipv4" => text.contains('.') && address_bits(text).is_some(),
        "ipv6" => text.parse::<Ipv6Addr>().is_ok(),
        "cidr" => is_cidr(text),
        "mac" => is_mac(text),
        "uuid" => fits(text, "xxxxxxxx_xxxx_xxxx_xxxx_xxxxxxxxxxxx"),
        "uuid3" => fits(text, "xxxxxxxx_xxxx_3xxx_xxxx_xxxxxxxxxxxx"),
        "uuid4" => fits(text, "xxxxxxxx_xxxx_4xxx_vxxx_xxxxxxxxxxxx"),
        "uuid5" => fits(text, "xxxxxxxx_xxxx_5xxx_vxxx_xxxxxxxxxxxx"),
        "bsonobjectid" => is_hex(text, 24),
        "hexcolor" => [3, 6].into_iter().any(|length| is_hex(text.trim_prefix('#'), length)),
        "ssn" => fits(&text.replace(' ', "-"), "ddd_dd_dddd"),
        "k8sshortname" => text.len() <= 63 && is_name(text),
        "k8slongname" => text.len() <= 253 && text.split('.').all(is_name),
        _ => true,
    }
}

/// Whether the API server refuses a text although [`allows`] lets it through.
#[doc(hidden)]
pub fn refuses(format: &str, text: &str) -> bool {
    match format {
        "byte" => text.is_empty(),
        "cidr" => text.contains('+'),
        "ssn" => text.len() != 11,
        "uri" => !go_url::is_request_uri(text),
        "email" => !has_mailbox(text),
        "hostname" => match text.rsplit_once('.') {
            Some((_, last)) => {
                text.contains("-.") || last.len() < 2 || !last.chars().all(char::is_alphabetic)
            }
            // The API server's pattern allows a hyphen only as the second character of such a name.
            None => text.chars().skip(2).any(|c| c == '-'),
        },
        "mac" => {
            let digits = text.bytes().filter(u8::is_ascii_hexdigit).count();
            let has_groups = |(separator, length)| {
                text.split(separator).all(|group: &str| group.len() == length)
            };
            ![12, 16, 40].contains(&digits)
                || ![(':', 2), ('-', 2), ('.', 4)].into_iter().any(has_groups)
        }
        _ => false,
    }
}

/// The nanoseconds of a text with `format: duration`.
///
/// If it is no duration of Go, the API server adds up all parts such as `3 days` or `1w`, and
/// ignores the rest.
#[doc(hidden)]
pub fn duration(text: &str) -> Option<i64> {
    if let Some(nanoseconds) = go_duration::nanoseconds(text) {
        return Some(nanoseconds);
    }

    let text = text.to_lowercase();
    let mut rest = text.as_str();
    let mut sum = None::<i64>;
    while let Some(start) = rest.find(|c: char| c.is_ascii_digit()) {
        let part = &rest[start..];
        rest = part.trim_start_matches(|c: char| c.is_ascii_digit());
        let digits = &part[..part.len() - rest.len()];

        let is_letter = |c: char| c.is_ascii_lowercase() || matches!(c, 'µ' | 'μ');
        let word = rest.trim_start().split(|c| !is_letter(c)).next()?;
        let mut units = UNITS.iter();
        if let Some((.., unit)) =
            units.find(|(short, long, _)| short.contains(&word) || word.starts_with(long))
        {
            let number: i64 = digits.parse().ok()?;
            sum = Some(number.saturating_mul(*unit).saturating_add(sum.unwrap_or(0)));
        }
    }
    sum
}

/// Whether the API server may accept a number, given as JSON, for `multipleOf: factor`.
///
/// It divides integers exactly, and other numbers with a tolerance, since 0.3 / 0.1 is not 3 in
/// binary.
pub fn is_multiple(number: &str, factor: f64) -> bool {
    const TOLERANCE: f64 = 1e-9;
    if factor <= 0.0 {
        return true;
    }
    if let (Ok(number), Ok(factor)) = (number.parse::<i64>(), factor.to_string().parse::<i64>()) {
        return number % factor == 0;
    }
    let quotient = number.parse::<f64>().unwrap_or_default() / factor;
    (quotient - quotient.round()).abs() <= quotient.abs() * TOLERANCE
}

/// Whether a text has the form of a template.
///
/// `d` is a decimal digit, `x` a hexadecimal one, `v` the variant of a UUID, and `_` an optional
/// hyphen.
fn fits(text: &str, template: &str) -> bool {
    let rest = template.chars().try_fold(text, |rest, expected| match expected {
        'd' => rest.strip_prefix(|c: char| c.is_ascii_digit()),
        'x' => rest.strip_prefix(|c: char| c.is_ascii_hexdigit()),
        'v' => rest.strip_prefix(['8', '9', 'a', 'b', 'A', 'B']),
        '_' => Some(rest.trim_prefix('-')),
        literal => rest.strip_prefix(literal),
    });
    rest == Some("")
}

fn is_hex(text: &str, length: usize) -> bool {
    text.len() == length && text.bytes().all(|byte| byte.is_ascii_hexdigit())
}

fn is_time(text: &str) -> bool {
    let Some((clock, rest)) = text.split_at_checked(8) else { return false };
    let is_clock = fits(clock, "dd:dd:dd")
        && clock.split(':').zip(["24", "60", "60"]).all(|(part, end)| part < end);
    let is_zone =
        |zone: &str| matches!(zone, "z" | "Z") || fits(zone, "+dd:dd") || fits(zone, "-dd:dd");
    // Any character can separate the fraction.
    let fraction = rest
        .strip_prefix(|c| c != '\n')
        .filter(|digits| digits.starts_with(|c: char| c.is_ascii_digit()));
    let after_fraction =
        fraction.map(|digits| digits.trim_start_matches(|c: char| c.is_ascii_digit()));
    is_clock && (is_zone(rest) || after_fraction.is_some_and(is_zone))
}

fn is_base64(text: &str) -> bool {
    let digits = text.strip_suffix("==").or(text.strip_suffix('=')).unwrap_or(text);
    text.len().is_multiple_of(4)
        && digits.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"+/".contains(&byte))
}

/// `ada@example.com` or `Ada <ada@example.com>`. Quotes, comments and groups are not checked.
fn has_mailbox(text: &str) -> bool {
    let text = text.trim_matches([' ', '\t']);
    let bracketed = text.strip_suffix('>').and_then(|rest| rest.split_once('<'));
    let address = bracketed.map_or(text, |(_, address)| address);

    let is_atom = |atom: &str| {
        !atom.is_empty() && !atom.contains(|c: char| c <= ' ' || "<>@,:\\)]".contains(c))
    };
    text.contains(['"', '(', '[', ';'])
        || address.splitn(2, '@').flat_map(|part| part.split('.')).all(is_atom)
}

/// From 6 to 20 bytes: `00:1a:2b:3c:4d:5e`, also with hyphens or without separators, or
/// `001a.2b3c.4d5e`.
fn is_mac(text: &str) -> bool {
    let is_group = |group: &str| {
        !group.is_empty() && group.len().is_multiple_of(2) && is_hex(group, group.len())
    };
    let has_groups =
        text.split([':', '-']).all(is_group) || text.split('.').all(|group| is_hex(group, 4));
    has_groups && (12..=40).contains(&text.bytes().filter(u8::is_ascii_hexdigit).count())
}

fn is_label(label: &str) -> bool {
    let is_allowed = |character: char| {
        !character.is_ascii()
            || character.is_ascii_alphanumeric()
            || "-$+<=>^`|~".contains(character)
    };
    (1..=63).contains(&label.len()) && !label.starts_with('-') && label.chars().all(is_allowed)
}

fn is_name(text: &str) -> bool {
    let is_allowed = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-';
    !text.is_empty()
        && !text.starts_with('-')
        && !text.ends_with('-')
        && text.bytes().all(is_allowed)
}

/// The length of an IP address. Kubernetes allows zeros in front of its numbers.
fn address_bits(text: &str) -> Option<u8> {
    let is_octet = |part: &str| !part.starts_with('+') && part.parse::<u8>().is_ok();
    if text.split('.').count() == 4 && text.split('.').all(is_octet) {
        return Some(32);
    }
    text.parse::<IpAddr>().ok().map(|_| 128)
}

fn is_cidr(text: &str) -> bool {
    let Some((address, prefix)) = text.split_once('/') else { return false };
    address_bits(address)
        .zip(prefix.parse::<u8>().ok())
        .is_some_and(|(bits, prefix)| prefix <= bits)
}

#[cfg(test)]
mod tests {
    use super::{allows, is_multiple, refuses};

    #[test]
    fn formats_have_the_meaning_of_kubernetes() {
        for (format, valid, invalid) in [
            (
                "duration",
                "5m|1h30m|-1.5s|1.s|0|300ms|3 days|1w|PT1H",
                "|5|soon|5 parsecs|.s|1..s|1sx",
            ),
            ("date", "2024-02-29", "2023-02-29"),
            (
                "date-time",
                "2024-02-29T12:00:00Z|2024-02-29t12:00:00.5+01:00",
                "2024-02-29|2024-02-29T24:00:00Z",
            ),
            (
                "datetime",
                "2024-02-29T23:59:59,25-08:00",
                "2024-02-29T12:00:00|2024-02-29T12:00:00.Z",
            ),
            ("byte", "YQ==|YWJj", "YQ|a b|Y===|===="),
            ("uri", "/healthz|https://example.com/ä|mailto:a", "example.com|"),
            ("email", "a@example.com|Ada <a@example.com>", "a|@"),
            ("hostname", "example.com|bücher.example|1a", "a_b|a..b|-a|10.0.0.1"),
            ("ipv4", "10.0.0.1|010.0.0.1|::ffff:10.0.0.1", "10.0.0|256.0.0.1|::1"),
            ("ipv6", "::1", "10.0.0.1"),
            ("cidr", "10.0.0.0/8|fd00::/64", "10.0.0.0|10.0.0.0/33"),
            (
                "mac",
                "00:1A:2b:3c:4d:5e|001a.2b3c.4d5e",
                "00:1a|0:01a:2b:3c:4d:5e|00:1a:2b:3c:4d:5e:",
            ),
            ("uuid", "123e4567e89b12d3a456426614174000", "123e4567"),
            (
                "uuid3",
                "123e4567-e89b-32d3-0456-426614174000",
                "123e4567-e89b-42d3-a456-426614174000",
            ),
            (
                "uuid4",
                "123e4567-e89b-42d3-a456-426614174000",
                "123e4567-e89b-42d3-0456-426614174000",
            ),
            (
                "uuid5",
                "123e4567-e89b-52d3-a456-426614174000",
                "123e4567-e89b-42d3-a456-426614174000",
            ),
            ("bsonobjectid", "507f1f77bcf86cd799439011", "507f"),
            ("hexcolor", "#fff|A0B0C0", "#ffff"),
            ("ssn", "000-12-3456", "000"),
            ("k8s-short-name", "a-1", "a.b|A|-a|a-|"),
            ("k8s-long-name", "a-1.b", "a.|A"),
        ] {
            valid
                .split('|')
                .for_each(|text| assert!(allows(format, text), "{format} rejects {text:?}"));
            invalid
                .split('|')
                .for_each(|text| assert!(!allows(format, text), "{format} accepts {text:?}"));
        }
        assert!(allows("time", "noon"));
    }

    #[test]
    fn some_texts_that_are_allowed_are_refused() {
        for (format, valid, invalid) in [
            (
                "uri",
                "*|/a b|//a b|mailto:a b|http://u:p@[::1]:80/%41?%|http://ä/#a|http://",
                "http://a b|http://a:x|http://a/%zz|http://a#b|http://[a]|http://%41|/a\n",
            ),
            ("byte", "YQ==", ""),
            ("cidr", "10.0.0.0/8", "10.0.0.0/+8"),
            ("ssn", "000 12-3456", "000123456"),
            ("email", "a.b@c|Ada <a@b.c>|a@b (Ada)", "a b@c|a@b@c|a..b@c|a@b.|a@b, c@d"),
            ("hostname", "localhost|a-b|my-host.example", "my-host|a.b1|a.b|a-.com"),
            ("mac", "00-1a-2b-3c-4d-5e|001a.2b3c.4d5e", "00:1a-2b:3c:4d:5e|00:1a:2b:3c:4d:5e:6f"),
        ] {
            for (texts, is_invalid) in [(valid, false), (invalid, true)] {
                for text in texts.split('|') {
                    assert!(allows(format, text), "{format} {text:?}");
                    assert_eq!(refuses(format, text), is_invalid, "{format} {text:?}");
                }
            }
        }
    }

    #[test]
    fn only_fractions_have_a_tolerance() {
        assert!(
            is_multiple("0.3", 0.1)
                && is_multiple("1234567.89", 0.01)
                && is_multiple("0.0100000000001", 0.01)
        );
        assert!(is_multiple("3", 1.5) && is_multiple("-10", 5.0));
        assert!(
            !is_multiple("0.35", 0.1) && !is_multiple("4", 1.5) && !is_multiple("10000000001", 2.0)
        );
    }
}
