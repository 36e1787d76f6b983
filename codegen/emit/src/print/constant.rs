//! Names of constants and statics.

use heck::ToShoutySnakeCase;

/// `InvalidBody` → `INVALID_BODY`. The result is a valid identifier for every text; different texts
/// can share one.
pub(crate) fn constant_name(text: &str) -> String {
    let ascii: String = text.trim_start_matches("r#").chars().filter(char::is_ascii).collect();
    let name = ascii.to_shouty_snake_case();
    if name.starts_with(|first: char| first.is_ascii_alphabetic()) {
        name
    } else {
        format!("N{name}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_text_gives_an_identifier() {
        let names =
            ["InvalidBody", "r#type", "I'm a teapot", "_404", "名前", ""].map(constant_name);
        assert_eq!(names, ["INVALID_BODY", "TYPE", "I_M_A_TEAPOT", "N404", "N", "N"]);
    }
}
