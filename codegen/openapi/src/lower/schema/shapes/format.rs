//! String formats that the generator supports. `counterpart-core` contains the rules of each.

use counterpart_model::Format;

/// How strings with a certain `format` are treated.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Known {
    /// They are validated, and may have a Rust type of their own.
    Checked(Format),
    /// They are secret: never logged or printed.
    Secret,
    /// Any bytes. In JSON, any string.
    Binary,
}

/// Finds a string format by its name in the document.
pub(crate) fn of_strings(name: &str) -> Option<Known> {
    match name {
        "password" => Some(Known::Secret),
        "binary" => Some(Known::Binary),
        "base64" => Some(Known::Checked(Format::Base64)),
        name => Format::from_name(name).map(Known::Checked),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn explain_page_lists_all_formats() {
        let page = counterpart_diagnostic::codes::lower::UNKNOWN_FORMAT.page.concat();
        let (_, known) = page.split_once("- for strings:").expect("formats of strings");
        let (strings, others) = known.split_once("- for integers:").expect("formats of integers");
        let (integers, _) = others.split_once("- for numbers:").expect("formats of numbers");
        let names =
            |text: &'static str| -> Vec<&str> { text.split('`').skip(1).step_by(2).collect() };
        let mut listed = names(String::leak(strings.to_owned()));
        let mut known: Vec<&str> = Format::ALL.iter().map(|format| format.name()).collect();
        known.extend(["base64", "binary", "password"]);
        listed.sort_unstable();
        known.sort_unstable();
        assert_eq!(listed, known);
        for name in names(String::leak(integers.to_owned())) {
            assert!(super::super::limits::range_of(name).is_some(), "{name}");
        }
    }
}
