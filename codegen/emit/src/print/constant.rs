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

/// The first of `NAME`, `NAME_2`, `NAME_3` and so on that is not taken.
pub(crate) fn first_free(name: &str, is_taken: impl Fn(&str) -> bool) -> String {
    let mut candidate = name.to_owned();
    let mut number = 1;
    while is_taken(&candidate) {
        number += 1;
        candidate = format!("{name}_{number}");
    }
    candidate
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

    #[test]
    fn taken_names_get_a_number() {
        assert_eq!(first_free("A", |_| false), "A");
        assert_eq!(first_free("A", |name| ["A", "A_2"].contains(&name)), "A_3");
    }
}
