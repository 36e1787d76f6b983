//! String formats with the meaning that Kubernetes gives them, which often is not that of OpenAPI.

use std::net::{IpAddr, Ipv6Addr};
use std::sync::LazyLock;

use counterpart_formats::date_time::is_date;
use regex::Regex;

/// Whether a text matches a pattern, which is compiled once.
macro_rules! is_match {
    ($pattern:expr, $text:expr) => {{
        static REGEX: LazyLock<Regex> = LazyLock::new(|| Regex::new($pattern).expect("the tests use every pattern"));
        REGEX.is_match($text)
    }};
}

/// Whether the API server may accept a text. It ignores hyphens in the name of a format, and formats that it does not know.
pub(crate) fn allows(format: &str, text: &str) -> bool {
    match format.replace('-', "").as_str() {
        "duration" => is_duration(text),
        "date" => is_date(text),
        "datetime" => text.split_once(['T', 't']).is_some_and(|(date, time)| is_date(date) && is_time(time)),
        "byte" => is_match!("^([A-Za-z0-9+/]{4})*([A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$", text),
        // The target of a request: a URL with a scheme, or an absolute path.
        "uri" => is_match!(r"^(\*$|/|[A-Za-z][A-Za-z0-9+.-]*:)", text),
        // It can have a name and comments around the address.
        "email" => is_match!("[^@]@[^@]", text),
        "hostname" => text.len() <= 255 && text.split('.').all(is_label) && address_bits(text).is_none(),
        "ipv4" => text.contains('.') && address_bits(text).is_some(),
        "ipv6" => text.parse::<Ipv6Addr>().is_ok(),
        "cidr" => is_cidr(text),
        "mac" => is_match!(r"^(?i-u)([0-9a-f]{2}([:-]?[0-9a-f]{2}){5,19}|[0-9a-f]{4}(\.[0-9a-f]{4}){2,9})$", text),
        "uuid" => uuid_digits(text).is_some(),
        "uuid3" => uuid_digits(text).is_some_and(|digits| is_match!("^.{12}3", &digits)),
        "uuid4" => uuid_digits(text).is_some_and(|digits| is_match!("^.{12}4...[89abAB]", &digits)),
        "uuid5" => uuid_digits(text).is_some_and(|digits| is_match!("^.{12}5...[89abAB]", &digits)),
        "bsonobjectid" => is_match!("^[[:xdigit:]]{24}$", text),
        "hexcolor" => is_match!("^#?([[:xdigit:]]{3}){1,2}$", text),
        "ssn" => is_match!("^[0-9]{3}[- ]?[0-9]{2}[- ]?[0-9]{4}$", text),
        "k8sshortname" => text.len() <= 63 && is_name(text),
        "k8slongname" => text.len() <= 253 && text.split('.').all(is_name),
        _ => true,
    }
}

/// That of Go (`1h30m`, `-1.5s`, `0`), or any text with a number and a unit (`3 days`).
fn is_duration(text: &str) -> bool {
    is_match!(r"^[+-]?(0|(([0-9]+\.?[0-9]*|\.[0-9]+)(ns|us|µs|μs|ms|s|m|h))+)$", text)
        || is_match!(
            r"[0-9]\s*(?i:nano|micro|milli|sec|min|hour|day|week|(ns|us|µs|ms|s|m|h|hr|d|w|wk)($|[^a-z]))",
            text
        )
}

fn is_time(text: &str) -> bool {
    is_match!("^([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9](.[0-9]+)?([zZ]|[+-][0-9]{2}:[0-9]{2})$", text)
}

fn is_label(label: &str) -> bool {
    let is_allowed = |character: char| {
        !character.is_ascii() || character.is_ascii_alphanumeric() || "-$+<=>^`|~".contains(character)
    };
    (1..=63).contains(&label.len()) && !label.starts_with('-') && label.chars().all(is_allowed)
}

fn is_name(text: &str) -> bool {
    is_match!("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$", text)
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
    address_bits(address).zip(prefix.parse::<u8>().ok()).is_some_and(|(bits, prefix)| prefix <= bits)
}

fn uuid_digits(text: &str) -> Option<String> {
    is_match!("^[[:xdigit:]]{8}(-?[[:xdigit:]]{4}){3}-?[[:xdigit:]]{12}$", text).then(|| text.replace('-', ""))
}

#[cfg(test)]
mod tests {
    use super::allows;

    #[test]
    fn formats_have_the_meaning_of_kubernetes() {
        for (format, valid, invalid) in [
            ("duration", "5m|1h30m|-1.5s|0|300ms|3 days|1w", "|5|soon|5 parsecs"),
            ("date", "2024-02-29", "2023-02-29"),
            ("date-time", "2024-02-29T12:00:00Z|2024-02-29t12:00:00.5+01:00", "2024-02-29|2024-02-29T24:00:00Z"),
            ("byte", "YQ==|YWJj", "YQ|a b"),
            ("uri", "/healthz|https://example.com/ä|mailto:a", "example.com|"),
            ("email", "a@example.com|Ada <a@example.com>", "a|@"),
            ("hostname", "example.com|bücher.example|1a", "a_b|a..b|-a|10.0.0.1"),
            ("ipv4", "10.0.0.1|010.0.0.1|::ffff:10.0.0.1", "10.0.0|256.0.0.1|::1"),
            ("ipv6", "::1", "10.0.0.1"),
            ("cidr", "10.0.0.0/8|fd00::/64", "10.0.0.0|10.0.0.0/33"),
            ("mac", "00:1A:2b:3c:4d:5e|001a.2b3c.4d5e", "00:1a"),
            ("uuid", "123e4567e89b12d3a456426614174000", "123e4567"),
            ("uuid3", "123e4567-e89b-32d3-0456-426614174000", "123e4567-e89b-42d3-a456-426614174000"),
            ("uuid4", "123e4567-e89b-42d3-a456-426614174000", "123e4567-e89b-42d3-0456-426614174000"),
            ("uuid5", "123e4567-e89b-52d3-a456-426614174000", "123e4567-e89b-42d3-a456-426614174000"),
            ("bsonobjectid", "507f1f77bcf86cd799439011", "507f"),
            ("hexcolor", "#fff|A0B0C0", "#ffff"),
            ("ssn", "000-12-3456", "000"),
            ("k8s-short-name", "a-1", "a.b|A"),
            ("k8s-long-name", "a-1.b", "a.|A"),
        ] {
            valid.split('|').for_each(|text| assert!(allows(format, text), "{format} rejects {text:?}"));
            invalid.split('|').for_each(|text| assert!(!allows(format, text), "{format} accepts {text:?}"));
        }
        assert!(allows("time", "noon"));
    }
}
