//! Comparison of the names of parameters and properties, whatever their spelling.

/// Reduces a name to its ASCII letters and digits in lowercase: `page_token`, `pageToken` and
/// `page[token]` all become `pagetoken`.
pub fn folded(name: &str) -> String {
    name.chars().filter(char::is_ascii_alphanumeric).map(|c| c.to_ascii_lowercase()).collect()
}
