//! The syntax of names and ids, as SpiceDB defines it.

/// Maximum length of an id, in bytes.
const MAX_ID: usize = 1024;
/// Maximum length of a type, including its prefix.
const MAX_TYPE: usize = 128;
/// Maximum length of a relation or permission, and of the last segment of a type.
const MAX_NAME: usize = 64;

/// Three or more lower-case letters, digits and underscores, beginning with a letter and not ending
/// with an underscore.
fn is_word(text: &str, longest: usize) -> bool {
    let bytes = text.as_bytes();
    let (Some(first), Some(last)) = (bytes.first(), bytes.last()) else { return false };
    let allowed = |byte: &u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || *byte == b'_';
    (3..=longest).contains(&bytes.len())
        && first.is_ascii_lowercase()
        && *last != b'_'
        && bytes.iter().all(allowed)
}

/// Whether the text is a valid type, such as `user` or `acme/user`.
pub(crate) fn is_type(text: &str) -> bool {
    let (path, last) =
        text.rsplit_once('/').map_or((None, text), |(path, last)| (Some(path), last));
    let path =
        path.is_none_or(|path| path.split('/').all(|segment| is_word(segment, MAX_NAME - 1)));
    text.len() <= MAX_TYPE && path && is_word(last, MAX_NAME)
}

/// Whether the text is a valid name of a relation or permission.
pub(crate) fn is_relation(text: &str) -> bool {
    is_word(text, MAX_NAME)
}

/// Whether the text is a valid object id.
pub(crate) fn is_id(text: &str) -> bool {
    let allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"/_|-=+".contains(&byte);
    (1..=MAX_ID).contains(&text.len()) && text.bytes().all(allowed)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn relations_have_3_to_64_characters() {
        assert!(is_relation("own") && is_relation("own_er2") && !is_relation("ow"));
        assert!(
            !is_relation("own_") && !is_relation("Own") && !is_relation("2own") && !is_relation("")
        );
        assert!(is_relation(&"a".repeat(64)) && !is_relation(&"a".repeat(65)));
    }

    #[test]
    fn types_can_have_a_prefix() {
        assert!(is_type("user") && is_type("acme/user") && is_type("acme/unit/user"));
        assert!(
            !is_type("/user") && !is_type("acme/") && !is_type("acme//user") && !is_type("ac/user")
        );
        assert!(is_type(&format!("{}/{}", "a".repeat(63), "b".repeat(64))));
        assert!(!is_type(&format!("{}/{}", "a".repeat(64), "b".repeat(63))));
    }

    #[test]
    fn ids_have_1_to_1024_allowed_characters() {
        assert!(is_id("a") && is_id("A/b_c|d-e=f+0") && is_id(&"i".repeat(1024)));
        assert!(
            !is_id("") && !is_id("*") && !is_id("a b") && !is_id("ä") && !is_id(&"i".repeat(1025))
        );
    }
}
