//! Recognizes the paths of hidden files, for the readers of all contract languages.

/// Returns true if a path has a name other than `.` or `..` that starts with a dot.
///
/// Windows' separators count on every platform, including the colon in `C:.env`, so that a contract
/// means the same everywhere.
pub fn is_hidden_path(path: &str) -> bool {
    path.split(['/', '\\', ':']).any(|name| name.starts_with('.') && !matches!(name, "." | ".."))
}

#[cfg(test)]
mod tests {
    use super::is_hidden_path;

    #[test]
    fn any_name_in_a_path_can_hide_it() {
        for path in [".env", "../.aws/credentials", r"..\.env", "C:.env", "/a/..b", ".git/../a"] {
            assert!(is_hidden_path(path), "{path}");
        }
        for path in ["", "prod.env", "./a", "../../a", r".\a", "a./b"] {
            assert!(!is_hidden_path(path), "{path}");
        }
    }
}
