//! Functions that have a successor.

use crate::{Node, Problem, ReadOptions, Tagged};

/// Its successor is `ReadOptions`.
#[doc(hidden)]
pub fn read(text: &str, problems: &mut Vec<Problem>) -> Option<Node> {
    ReadOptions::default().read(text, problems)
}

/// Its successor is `ReadOptions`.
#[doc(hidden)]
pub fn read_with_aliases(text: &str, problems: &mut Vec<Problem>) -> Option<Node> {
    ReadOptions::default().with_aliases().read(text, problems)
}

/// Its successor is `ReadOptions`.
#[doc(hidden)]
pub fn read_with_tags(
    text: &str,
    tagged: &mut Vec<Tagged>,
    problems: &mut Vec<Problem>,
) -> Option<Node> {
    ReadOptions::default().with_tags(tagged).read(text, problems)
}

/// Its successor is `ReadOptions`.
#[doc(hidden)]
pub fn read_with_aliases_and_tags(
    text: &str,
    tagged: &mut Vec<Tagged>,
    problems: &mut Vec<Problem>,
) -> Option<Node> {
    ReadOptions::default().with_aliases().with_tags(tagged).read(text, problems)
}
