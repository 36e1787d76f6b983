//! Reduces a failing case to a small one.

use counterpart_model::Literal;

use super::document::Tree;
use super::schemas::Pointer;

/// The number of smaller documents that are tried.
const ATTEMPTS: usize = 3_000;

/// Removes elements of a list as long as it still fails.
pub(crate) fn list<T: Clone>(list: &[T], fails: &dyn Fn(&[T]) -> bool) -> Vec<T> {
    let mut small = list.to_vec();
    for at in (0..small.len()).rev() {
        let mut fewer = small.clone();
        fewer.remove(at);
        if fails(&fewer) {
            small = fewer;
        }
    }
    small
}

/// Removes members and items of a document, the outer ones first, as long as it still fails.
pub(crate) fn document(document: &Literal, fails: &dyn Fn(&Literal) -> bool) -> Literal {
    let mut small = document.clone();
    let mut open: Vec<Pointer> = vec![Vec::new()];
    let mut attempts = 0;
    while let Some(place) = open.pop() {
        let mut at = small.at(&place).map_or(0, |tree| names(tree).len());
        while at > 0 && attempts < ATTEMPTS {
            (at, attempts) = (at - 1, attempts + 1);
            let mut fewer = small.clone();
            match fewer.at_mut(&place) {
                Some(Literal::Object(members)) => drop(members.remove(at)),
                Some(Literal::Array(items)) => drop(items.remove(at)),
                _ => break,
            }
            if fails(&fewer) {
                small = fewer;
            }
        }
        let inner = small.at(&place).map_or_default(names);
        open.extend(inner.into_iter().map(|name| [place.clone(), vec![name]].concat()));
    }
    small
}

fn names(tree: &Literal) -> Vec<String> {
    match tree {
        Literal::Object(members) => members.iter().map(|(name, _)| name.clone()).collect(),
        Literal::Array(items) => (0..items.len()).map(|at| at.to_string()).collect(),
        _ => Vec::new(),
    }
}
