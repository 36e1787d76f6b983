//! Splits the names of parameters and properties, for policies that guess their meaning.

/// The words of a name in lower case: `owner` and `id` for `ownerId`, `owner_id` and `Owner-ID`.
pub fn words(name: &str) -> Vec<String> {
    let mut spaced = String::new();
    let mut after_lower = false;
    for c in name.chars() {
        if c.is_uppercase() && after_lower {
            spaced.push(' ');
        }
        after_lower = c.is_lowercase() || c.is_numeric();
        spaced.extend(c.to_lowercase().map(|c| if c.is_alphanumeric() { c } else { ' ' }));
    }
    spaced.split_whitespace().map(str::to_owned).collect()
}
