//! Subjects of tokens as ids of relationships, whose alphabet lacks characters such as `@`, `.` and
//! `:`.
//!
//! A subject that is a valid id stays as it is. Any other gets the prefix `==`, and `=` with two
//! hexadecimal digits for each byte outside the alphabet:
//!
//! ```
//! use counterpart_identity::{decode_subject, encode_subject};
//!
//! assert_eq!(encode_subject("auth0|123").as_deref(), Some("auth0|123"));
//! assert_eq!(encode_subject("ada@example.com").as_deref(), Some("==ada=40example=2Ecom"));
//! assert_eq!(decode_subject("==ada=40example=2Ecom"), "ada@example.com");
//! ```
//!
//! A subject that is itself the encoding of another one is encoded again, so no two subjects get
//! the same id.

use crate::claims::is_subject;

/// Neither Base64 nor the subjects of known issuers begin like this.
const PREFIX: &str = "==";

/// The id of a subject. `None` if the subject is empty or has control characters, or if the id
/// would exceed 1,024 bytes.
pub fn encode_subject(subject: &str) -> Option<String> {
    if subject.is_empty() || subject.contains(char::is_control) {
        return None;
    }
    Some(if needs_encoding(subject) { escape(subject) } else { subject.to_owned() })
        .filter(|id| is_subject(id))
}

/// The subject that has this id.
pub fn decode_subject(id: &str) -> String {
    unescape(id).filter(|subject| needs_encoding(subject)).unwrap_or_else(|| id.to_owned())
}

/// Each step of the recursion removes a prefix, so its depth is bounded by the length of an id.
fn needs_encoding(subject: &str) -> bool {
    !is_subject(subject) || unescape(subject).is_some_and(|inner| needs_encoding(&inner))
}

fn escape(subject: &str) -> String {
    let mut id = PREFIX.to_owned();
    for byte in subject.bytes() {
        if byte.is_ascii_alphanumeric() || b"/_|+-".contains(&byte) {
            id.push(byte.into());
        } else {
            id.push_str(&format!("={byte:02X}"));
        }
    }
    id
}

/// Accepts only what [`escape`] writes.
fn unescape(id: &str) -> Option<String> {
    let mut parts = id.strip_prefix(PREFIX)?.split('=');
    let mut bytes = parts.next()?.as_bytes().to_vec();
    for part in parts {
        let (digits, rest) = part.split_at_checked(2)?;
        bytes.push(u8::from_str_radix(digits, 16).ok()?);
        bytes.extend_from_slice(rest.as_bytes());
    }
    String::from_utf8(bytes).ok().filter(|subject| !subject.is_empty() && escape(subject) == id)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn subjects_of_common_issuers_get_an_id() {
        for (subject, id) in [
            ("Ab3@clients", "==Ab3=40clients"),
            ("system:serviceaccount:ci:deploy", "==system=3Aserviceaccount=3Aci=3Adeploy"),
            ("CN=Zoë B", "==CN=3DZo=C3=AB=20B"),
            ("*", "===2A"),
            ("YWRh==", "YWRh=="),
            ("==ada", "==ada"),
            ("==a=40b", "===3D=3Da=3D40b"),
        ] {
            assert_eq!(encode_subject(subject).as_deref(), Some(id));
        }
        for subject in ["", "a\n", &"@".repeat(341), &"x".repeat(1025)] {
            assert_eq!(encode_subject(subject), None);
        }
    }

    /// An encoding that can be reversed gives no two subjects the same id.
    #[test]
    fn each_short_subject_and_its_ids_can_be_restored() {
        let mut subjects = vec![String::new()];
        for _ in 0..6 {
            subjects = subjects
                .iter()
                .flat_map(|start| "=40@a".chars().map(move |end| format!("{start}{end}")))
                .collect();
            for subject in &subjects {
                let id = encode_subject(subject).unwrap();
                assert_eq!(decode_subject(&id), *subject);
                assert_eq!(decode_subject(&encode_subject(&id).unwrap()), id);
            }
        }
    }
}
