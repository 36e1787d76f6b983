//! The names of the settings that a control plane should hide.
//!
//! A successful plan has them in the output `x-sensitive`. The contract allows no outputs in a
//! failed plan, so its description begins with them: `[x-sensitive: key, password] the reason`.

use counterpart_process::Failure;

pub(crate) const SENSITIVE: &str = "x-sensitive";

/// In bytes. A description is cut off at 4,096 characters, and needs room for the reason.
const LONGEST_LIST: usize = 1000;

/// `names` is `None` if it is unknown which settings are sensitive.
pub(crate) fn add_to_failure(failure: Failure, names: Option<&[String]>) -> Failure {
    if names.is_some_and(<[String]>::is_empty) {
        return failure;
    }

    let is_plain = |name: &String| name.chars().all(|c| c.is_alphanumeric() || "_-.".contains(c));
    let list = names.filter(|names| names.iter().all(is_plain)).map(|names| names.join(", "));
    let list = list.filter(|list| list.len() <= LONGEST_LIST);
    Failure::new(format!("[{SENSITIVE}: {}] {failure}", list.as_deref().unwrap_or("*")))
}
