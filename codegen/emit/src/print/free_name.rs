//! Names that generated code adds, where a name from the contract can be in the way.

/// The name itself, or with the suffix as often as it takes to make it free.
pub(crate) fn with_suffix(name: &str, suffix: &str, is_taken: impl Fn(&str) -> bool) -> String {
    let mut name = name.to_owned();
    while is_taken(&name) {
        name.push_str(suffix);
    }
    name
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
    fn taken_names_get_a_suffix() {
        assert_eq!(with_suffix("a", "_", |_| false), "a");
        assert_eq!(with_suffix("a", "_", |name| ["a", "a_"].contains(&name)), "a__");
    }

    #[test]
    fn taken_names_get_a_number() {
        assert_eq!(first_free("A", |_| false), "A");
        assert_eq!(first_free("A", |name| ["A", "A_2"].contains(&name)), "A_3");
    }
}
