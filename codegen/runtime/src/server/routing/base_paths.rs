//! The prefixes below which a service has its operations.
//!
//! The request keeps its target, since a new `Uri` would need an allocation. The search for the
//! operation gets the rest of the path instead.

use super::captures::Captures;
use super::route::{Found, Routes};
use crate::message::percent::{Keep, push};
use http::{Method, Uri};
use std::cmp::Reverse;

/// The longest comes first. Each has a slash in front of each segment, so the root is the empty
/// text. An empty list stands for the root alone.
#[derive(Debug, Clone, Default)]
pub(crate) struct BasePaths(Vec<String>);

impl BasePaths {
    pub(crate) fn new(paths: impl IntoIterator<Item = impl AsRef<str>>) -> Self {
        let mut paths: Vec<_> = paths.into_iter().map(|path| as_in_urls(path.as_ref())).collect();
        paths.sort_by_key(|path| Reverse(path.len()));
        Self(paths)
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = &str> {
        self.0.iter().map(String::as_str).chain(self.0.is_empty().then_some(""))
    }

    /// The path of a request as the contract has it; `None` if it is below no base path.
    #[inline]
    pub(crate) fn strip<'u>(
        &self,
        routes: &Routes,
        method: &Method,
        uri: &'u Uri,
    ) -> Option<&'u str> {
        if self.0.is_empty() { Some(uri.path()) } else { self.choose(routes, method, uri) }
    }

    /// Makes values that were found in the result of [`strip`](Self::strip) refer to the whole path.
    #[inline]
    pub(crate) fn rebase(&self, captures: &mut Captures, rest: &str, uri: &Uri) {
        if !self.0.is_empty() {
            captures.shift(uri.path().len().saturating_sub(rest.len()));
        }
    }

    /// With `/v1` and the root, `/v1/pets` can be `/pets` or `/v1/pets` of the contract.
    #[inline(never)]
    fn choose<'u>(&self, routes: &Routes, method: &Method, uri: &'u Uri) -> Option<&'u str> {
        let path = uri.path();
        let mut rests = self.0.iter().filter_map(|base| below(base, path));
        let first = rests.next()?;
        let Some(second) = rests.next() else { return Some(first) };

        let query = uri.query().unwrap_or_default();
        let rank = |rest: &&str| rank(&routes.find(method.as_str(), rest, query));
        [first, second].into_iter().chain(rests).min_by_key(rank)
    }

    /// The target with a base path in front, if it then comes closer to an operation. The longest
    /// one is taken, since the search would prefer it to any other.
    #[cfg(feature = "client")]
    pub(crate) fn prefixed(&self, routes: &Routes, method: &Method, uri: &Uri) -> Option<Uri> {
        let base = self.0.first()?;
        let query = uri.query().unwrap_or_default();
        let find = |path| routes.find(method.as_str(), path, query);
        let as_sent = self.strip(routes, method, uri).map_or(Found::Nothing, find);
        if rank(&as_sent) <= rank(&find(uri.path())) {
            return None;
        }

        let mut parts = uri.clone().into_parts();
        parts.path_and_query = Some(format!("{base}{}", uri.path_and_query()?).parse().ok()?);
        Uri::from_parts(parts).ok()
    }
}

/// Of two results of a search, the one with the lower rank is better.
fn rank(found: &Found) -> u8 {
    match found {
        Found::Operation(..) => 0,
        Found::OtherMethods(_) => 1,
        Found::Nothing => 2,
    }
}

/// The rest of a path. As in a nested router of axum, that of the base path itself is `/`.
fn below<'p>(base: &str, path: &'p str) -> Option<&'p str> {
    match path.strip_prefix(base)? {
        "" => Some("/"),
        rest => rest.starts_with('/').then_some(rest),
    }
}

fn as_in_urls(path: &str) -> String {
    let mut encoded = String::new();
    for segment in path.split('/').filter(|segment| !segment.is_empty()) {
        encoded.push('/');
        for character in segment.chars() {
            if character.is_ascii_graphic() && !"\"#<>?`{}".contains(character) {
                encoded.push(character);
            } else {
                push(&mut encoded, character.encode_utf8(&mut [0; 4]), Keep::Unreserved);
            }
        }
    }
    encoded
}
