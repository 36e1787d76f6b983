//! Functions that have a successor. See `docs/upgrading.md`.

use crate::{Node, Problem, ReadOptions, Tagged};

#[doc(hidden)]
pub fn read(text: &str, problems: &mut Vec<Problem>) -> Option<Node> {
    ReadOptions::default().read(text, problems)
}

#[doc(hidden)]
pub fn read_with_aliases(text: &str, problems: &mut Vec<Problem>) -> Option<Node> {
    ReadOptions::default().with_aliases().read(text, problems)
}

#[doc(hidden)]
pub fn read_with_tags(
    text: &str,
    tagged: &mut Vec<Tagged>,
    problems: &mut Vec<Problem>,
) -> Option<Node> {
    ReadOptions::default().with_tags(tagged).read(text, problems)
}

#[doc(hidden)]
pub fn read_with_aliases_and_tags(
    text: &str,
    tagged: &mut Vec<Tagged>,
    problems: &mut Vec<Problem>,
) -> Option<Node> {
    ReadOptions::default().with_aliases().with_tags(tagged).read(text, problems)
}
