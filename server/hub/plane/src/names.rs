//! The forms of names in Kubernetes.

/// A name such as `shop.example.com` (RFC 1123).
pub(crate) fn is_subdomain(name: &str) -> bool {
    name.len() <= 253 && name.split('.').all(is_label)
}

/// A label that begins with a letter (RFC 1035).
pub(crate) fn is_identifier(name: &str) -> bool {
    name.len() <= 63 && is_label(name) && name.starts_with(|first: char| first.is_ascii_lowercase())
}

/// The key of a label or an annotation, or a finalizer, such as `example.com/Some_name`.
pub(crate) fn is_qualified(key: &str) -> bool {
    let (domain, name) =
        key.split_once('/').map_or((None, key), |(domain, name)| (Some(domain), name));
    let has_valid_ends = name.trim_matches(['-', '_', '.']) == name;
    domain.is_none_or(is_subdomain) && name.len() <= 63 && has_valid_ends && is_data_key(name)
}

/// A key in the data of a config map or a secret.
pub(crate) fn is_data_key(key: &str) -> bool {
    let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte);
    (1..=253).contains(&key.len())
        && key.bytes().all(is_allowed)
        && key != "."
        && !key.starts_with("..")
}

fn is_label(label: &str) -> bool {
    let is_allowed = |byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-');
    !label.is_empty() && label.trim_matches('-') == label && label.bytes().all(is_allowed)
}
