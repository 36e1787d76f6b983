//! Limits the length of tracked paths.
//!
//! Cargo checks out the whole repository for `cargo install --git` and for each git dependency.
//! Windows allows 260 characters per path by default, including the checkout's own location:
//! `C:\Users\NAME\.cargo\git\checkouts\REPOSITORY-HASH\COMMIT`.

use crate::workspace::{self, Outcome, git};

const MAX_LENGTH: usize = 150;

/// Returns a finding for each tracked path that is too long.
pub(super) fn check() -> Outcome<Vec<String>> {
    let paths = workspace::output(git().args(["ls-files", "-z"]))?;
    Ok(paths.split('\0').filter_map(check_length).collect())
}

fn check_length(path: &str) -> Option<String> {
    let length = path.encode_utf16().count();
    (length > MAX_LENGTH).then(|| {
        format!(
            "{path}: {length} characters, but Windows checkouts have room for {MAX_LENGTH}: \
             shorten the path, or pack the directory as tests/compatibility/README.md describes"
        )
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_path_may_have_150_characters() {
        assert_eq!(check_length(&"ä".repeat(150)), None);
        assert!(check_length(&"a".repeat(151)).unwrap().contains(": 151 characters"));
    }
}
