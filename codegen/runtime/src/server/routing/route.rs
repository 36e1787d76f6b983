//! Finding the operation of a request.
//!
//! Literal segments take precedence over partial ones (`{id}:cancel`), and those over parameters.
//! Operations with the same path can differ in their method, or in a query that the contract writes
//! into the path (`/files?trashed=true`).
//!
//! Pass-through operations have a tree of their own, which is searched only for requests that no
//! other operation takes. Parameters with several segments are in `spanning.rs`.

use super::captures::Captures;
use super::spanning::SpanningRoutes;
use crate::json::scan::len_to;
use crate::message::RequestSpec;
use crate::message::encoded_template::{encoded_spellings, needs_encoding};
use crate::message::percent::{Plus, decode};
use crate::message::segments::has_fixed_pattern;
use crate::message::template::{Part, capture, normal, parts};
use crate::server::surface::Operation;
use std::borrow::Cow;
use std::cmp::Ordering;
use std::ops::Range;

/// The result of a search.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Found {
    /// The index of the operation, and its path parameters.
    Operation(usize, Captures),
    /// The path exists with these methods only.
    OtherMethods(Vec<&'static str>),
    /// No operation has this path.
    Nothing,
}

impl Found {
    fn operation(&self) -> Option<usize> {
        if let Self::Operation(index, _) = self { Some(*index) } else { None }
    }
}

/// The method of a route that has all methods. No request has it.
const ANY_METHOD: &str = "";

#[derive(Debug)]
pub(crate) struct Routes {
    paths: Tree,
    spanning: SpanningRoutes,
    /// The paths of pass-through operations up to their last slash.
    prefixes: Tree,
    /// The greatest number of slashes in a prefix.
    depth: usize,
    has_encoded_literals: bool,
    operations: &'static [Operation],
}

impl Routes {
    pub(crate) fn new(operations: &'static [Operation]) -> Self {
        let mut paths = Vec::new();
        let mut prefixes = Vec::new();
        for (index, operation) in operations.iter().enumerate() {
            let RequestSpec { method, path, .. } = *operation.request;
            let Some(rest) = operation.request.rest() else {
                if !has_fixed_pattern(operation.request) {
                    paths.push((method, path, index));
                }
                continue;
            };
            let prefix = path.rsplit_once('{').map_or(path, |(prefix, _)| prefix);
            prefixes.push((if rest.any_method { ANY_METHOD } else { method }, prefix, index));
        }
        // Otherwise a route with all methods would take `HEAD` away from `GET`. Earlier routes take
        // precedence.
        let gets = prefixes.iter().filter(|(method, ..)| *method == "GET");
        let heads: Vec<_> = gets.map(|(_, prefix, index)| ("HEAD", *prefix, *index)).collect();
        prefixes.extend(heads);
        let depth =
            prefixes.iter().map(|(_, prefix, _)| prefix.matches('/').count()).max().unwrap_or(0);
        let spanning = SpanningRoutes::new(operations);
        let has_encoded_literals =
            operations.iter().any(|operation| operation.request.path.chars().any(needs_encoding));
        Self {
            paths: Tree::new(paths),
            spanning,
            prefixes: Tree::new(prefixes),
            depth,
            has_encoded_literals,
            operations,
        }
    }

    /// Returns true if any path contains text that clients percent-encode, such as `/café`.
    pub(crate) fn has_encoded_literals(&self) -> bool {
        self.has_encoded_literals
    }

    /// Finds the operation of a request. `GET` operations also handle `HEAD`, unless the path has
    /// an operation for it.
    pub(crate) fn find(&self, method: &str, path: &str, query: &str) -> Found {
        if let Some((index, captures)) = self.find_straight(method, path) {
            return Found::Operation(index, captures);
        }
        self.find_spelled(method, path, query, if is_encoded(path) { normal } else { as_sent })
    }

    /// Finds an operation if that needs no decoding, no second attempt, and no look at partial
    /// segments or the query. axum's router makes the same choices for such a path.
    /// The full search has the same result, and takes 400 more instructions for four segments.
    #[inline]
    pub(crate) fn find_straight(&self, method: &str, path: &str) -> Option<(usize, Captures)> {
        let nodes = &self.paths.nodes;
        let mut node = nodes.first()?;
        let mut rest = Some(path.strip_prefix('/').filter(|path| !is_encoded(path))?);
        let mut values = Vec::new();
        while let Some(segments) = rest {
            let (segment, behind) = split_segment(segments);
            let start = path.len() - segments.len();
            rest = behind;
            if let Some(child) = node.literal(segment) {
                node = nodes.get(child)?;
            } else {
                node = nodes.get(
                    node.parameter.filter(|_| node.partial.is_empty() && !segment.is_empty())?,
                )?;
                values.push(("", start..start + segment.len()));
            }
        }
        // Ends with a query come first.
        let end = node
            .ends
            .iter()
            .take_while(|end| end.query.is_empty())
            .find(|end| end.method == method)?;
        values.iter_mut().zip(&end.names).for_each(|((own, _), name)| *own = name);
        Some((end.operation, Captures::new(values)))
    }

    /// Whether a path leads to its operation only after percent-decoding, as `/pets/%6Dine` does to
    /// `/pets/mine`.
    pub(crate) fn needs_decoding(&self, method: &str, path: &str, query: &str) -> bool {
        let operation = |spelling| self.find_spelled(method, path, query, spelling).operation();
        is_encoded(path) && operation(normal) != operation(as_sent)
    }

    pub(crate) fn is_pass_through(&self, method: &str, path: &str, query: &str) -> bool {
        let operation = || self.operations.get(self.find(method, path, query).operation()?);
        self.depth > 0 && operation().is_some_and(Operation::is_pass_through)
    }

    fn find_spelled(&self, method: &str, path: &str, query: &str, spelling: Spelling) -> Found {
        let spelled = spelling(path);
        let others = match self.paths.find(method, &spelled, query) {
            Found::Operation(index, mut captures) => {
                if let Some(operation) = self.operations.get(index) {
                    captures.fit_to_kinds(&spelled, operation.request.fields);
                }
                if let Cow::Owned(spelled) = &spelled {
                    captures.keep(spelled);
                }
                return Found::Operation(index, captures);
            }
            Found::OtherMethods(others) => others,
            Found::Nothing => Vec::new(),
        };
        let mut others = match self.spanning.find(method, &spelled, query, others) {
            Found::OtherMethods(others) if self.depth > 0 => others,
            Found::Nothing if self.depth > 0 => Vec::new(),
            found => return found,
        };
        // A path may end before the slash in front of its rest.
        let closed = format!("{path}/");
        let slashes: Vec<usize> =
            closed.match_indices('/').take(self.depth).map(|(at, _)| at).collect();
        for slash in slashes.into_iter().rev() {
            let prefix = closed.get(..=slash).unwrap_or_default();
            let rest = path.get(slash + 1..).unwrap_or_default();
            let prefix = spelling(prefix);
            match self.prefixes.find(method, &prefix, query) {
                Found::Operation(index, mut captures) => {
                    captures.keep(&prefix);
                    if let Some(parameter) =
                        self.operations.get(index).and_then(|operation| operation.request.rest())
                    {
                        captures.append(parameter.name, rest);
                    }
                    return Found::Operation(index, captures);
                }
                Found::OtherMethods(mut more) => {
                    more.retain(|method| !others.contains(method));
                    others.append(&mut more);
                }
                Found::Nothing => {}
            }
        }
        if others.is_empty() { Found::Nothing } else { Found::OtherMethods(others) }
    }
}

/// Converts a path to the form in which it is compared with templates.
type Spelling = fn(&str) -> Cow<'_, str>;

fn as_sent(path: &str) -> Cow<'_, str> {
    Cow::Borrowed(path)
}

// For a path of four segments, `memchr` and `len_to` save 600 instructions over `str::contains` and
// `str::split_once`.
fn is_encoded(path: &str) -> bool {
    memchr::memchr(b'%', path.as_bytes()).is_some()
}

/// The first segment, and the others if there are any.
fn split_segment(path: &str) -> (&str, Option<&str>) {
    let (segment, rest) = path.split_at(len_to(path.as_bytes(), b'/'));
    (segment, rest.strip_prefix('/'))
}

/// The names and values that a template has after its path, as in `/files?trashed=true`.
pub(crate) type FixedQuery = Vec<(&'static str, &'static str)>;

pub(crate) fn split_query(template: &'static str) -> (&'static str, FixedQuery) {
    let (path, query) = template.split_once('?').unwrap_or((template, ""));
    let pairs = query.split('&').filter(|pair| !pair.is_empty());
    (path, pairs.map(|pair| pair.split_once('=').unwrap_or((pair, ""))).collect())
}

/// Returns true if the query of a request has all of these names and values.
pub(crate) fn has_pairs(query: &str, pairs: &[(&str, &str)]) -> bool {
    pairs.iter().all(|(name, value)| {
        query.split('&').any(|pair| {
            let (own_name, own_value) = pair.split_once('=').unwrap_or((pair, ""));
            let same = |raw, text: &str| decode(raw, Plus::Space).is_some_and(|own| own == text);
            same(own_name, name) && same(own_value, value)
        })
    })
}

/// A tree of path segments.
#[derive(Debug)]
struct Tree {
    nodes: Vec<Node>,
}

#[derive(Debug, Default)]
struct Node {
    /// Literal segments, sorted by [`order`].
    literals: Vec<(&'static str, usize)>,
    /// Segments with text around a parameter, the longest text first.
    partial: Vec<(Vec<Part>, usize)>,
    parameter: Option<usize>,
    ends: Vec<End>,
}

impl Node {
    fn literal(&self, segment: &str) -> Option<usize> {
        let found = self.literals.binary_search_by(|(own, _)| order(own, segment)).ok()?;
        self.literals.get(found).map(|(_, child)| *child)
    }
}

/// An operation whose path ends here.
#[derive(Debug)]
struct End {
    method: &'static str,
    operation: usize,
    names: Vec<&'static str>,
    query: FixedQuery,
}

impl Tree {
    /// Each route is a method, a template and the index of an operation.
    fn new(routes: impl IntoIterator<Item = (&'static str, &'static str, usize)>) -> Self {
        let mut tree = Self { nodes: vec![Node::default()] };
        let mut encoded = Vec::new();
        for (method, template, operation) in routes {
            tree.add(method, template, operation);
            encoded.extend(
                encoded_spellings(template)
                    .into_iter()
                    .map(|template| (method, template, operation)),
            );
        }
        // A template that the contract itself writes with percent signs takes precedence.
        for (method, template, operation) in encoded {
            tree.add(method, template, operation);
        }
        for node in &mut tree.nodes {
            node.partial.sort_by_key(|(parts, _)| std::cmp::Reverse(literal_length(parts)));
            node.ends
                .sort_by_key(|end| (std::cmp::Reverse(end.query.len()), end.method == ANY_METHOD));
        }
        tree
    }

    fn add(&mut self, method: &'static str, template: &'static str, operation: usize) {
        let (path, query) = split_query(template);
        let mut names = Vec::new();
        let mut at = 0;
        for segment in path.trim_prefix('/').split('/') {
            let parts = parts(segment);
            names.extend(parts.iter().filter_map(|part| {
                if let Part::Parameter(name) = part { Some(*name) } else { None }
            }));
            at = self.child(at, parts);
        }
        self.nodes[at].ends.push(End { method, operation, names, query });
    }

    fn child(&mut self, at: usize, parts: Vec<Part>) -> usize {
        let next = self.nodes.len();
        let node = &mut self.nodes[at];
        let child = match &*parts {
            [Part::Literal(literal)] => {
                match node.literals.binary_search_by(|(own, _)| order(own, literal)) {
                    Ok(found) => node.literals.get(found).map_or(next, |(_, child)| *child),
                    Err(place) => {
                        node.literals.insert(place, (literal, next));
                        next
                    }
                }
            }
            [Part::Parameter(_)] => *node.parameter.get_or_insert(next),
            _ => {
                let known = node
                    .partial
                    .iter()
                    .find(|(own, _)| alike(own, &parts))
                    .map(|(_, child)| *child);
                if known.is_none() {
                    node.partial.push((parts, next));
                }
                known.unwrap_or(next)
            }
        };
        if child == next {
            self.nodes.push(Node::default());
        }
        child
    }

    #[inline]
    fn find(&self, method: &str, path: &str, query: &str) -> Found {
        match self.find_exactly(method, path, query) {
            Found::OtherMethods(others) if method == "HEAD" && others.contains(&"GET") => {
                self.find_exactly("GET", path, query)
            }
            Found::OtherMethods(mut others) => {
                if let Some(get) = others
                    .iter()
                    .position(|other| *other == "GET")
                    .filter(|_| !others.contains(&"HEAD"))
                {
                    others.insert(get + 1, "HEAD");
                }
                Found::OtherMethods(others)
            }
            found => found,
        }
    }

    fn find_exactly(&self, method: &str, path: &str, query: &str) -> Found {
        let Some(segments) = path.strip_prefix('/') else { return Found::Nothing };
        let mut search =
            Search { tree: self, method, path, query, others: Vec::new(), captures: Vec::new() };
        match search.within(0, Some(segments)) {
            Some((operation, names)) => {
                search.captures.iter_mut().zip(names).for_each(|((own, _), name)| *own = name);
                Found::Operation(operation, Captures::new(search.captures))
            }
            None if search.others.is_empty() => Found::Nothing,
            None => Found::OtherMethods(search.others),
        }
    }
}

/// Orders segments by their length first, so that a search compares the text of few of them.
fn order(left: &str, right: &str) -> Ordering {
    left.len().cmp(&right.len()).then_with(|| left.cmp(right))
}

fn literal_length(parts: &[Part]) -> usize {
    parts.iter().map(|part| if let Part::Literal(text) = part { text.len() } else { 0 }).sum()
}

/// Whether two segments have the same text around their parameters, whatever the names of those
/// are.
fn alike(left: &[Part], right: &[Part]) -> bool {
    left.len() == right.len()
        && left.iter().zip(right).all(|pair| match pair {
            (Part::Literal(left), Part::Literal(right)) => left == right,
            (Part::Parameter(_), Part::Parameter(_)) => true,
            _ => false,
        })
}

struct Search<'s> {
    tree: &'s Tree,
    method: &'s str,
    path: &'s str,
    query: &'s str,
    others: Vec<&'static str>,
    /// Ranges of the path. Their names are known once the operation is.
    captures: Vec<(&'static str, Range<usize>)>,
}

impl<'s> Search<'s> {
    fn within(&mut self, at: usize, path: Option<&'s str>) -> Option<(usize, &'s [&'static str])> {
        let node = self.tree.nodes.get(at)?;
        let Some(path) = path else { return self.end(node) };
        let (segment, rest) = split_segment(path);
        let before = self.captures.len();
        if let Some(child) = node.literal(segment)
            && let Some(found) = self.within(child, rest)
        {
            return Some(found);
        }
        for (parts, child) in &node.partial {
            let mut values = Vec::new();
            if !capture(parts, segment, &mut values) {
                continue;
            }
            for value in values {
                self.capture(value);
            }
            if let Some(found) = self.within(*child, rest) {
                return Some(found);
            }
            self.captures.truncate(before);
        }
        let child = node.parameter.filter(|_| !segment.is_empty())?;
        self.capture(segment);
        let found = self.within(child, rest);
        if found.is_none() {
            self.captures.truncate(before);
        }
        found
    }

    /// Records a value, which is a part of the path.
    fn capture(&mut self, value: &str) {
        let start = value.as_ptr().addr() - self.path.as_ptr().addr();
        self.captures.push(("", start..start + value.len()));
    }

    fn end(&mut self, node: &'s Node) -> Option<(usize, &'s [&'static str])> {
        for end in &node.ends {
            if !has_pairs(self.query, &end.query) {
                continue;
            }
            if end.method == self.method || end.method == ANY_METHOD {
                return Some((end.operation, &end.names));
            }
            if !self.others.contains(&end.method) {
                self.others.push(end.method);
            }
        }
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn routes(templates: &[(&'static str, &'static str)]) -> Routes {
        let paths = templates
            .iter()
            .enumerate()
            .map(|(index, (method, template))| (*method, *template, index));
        Routes { paths: Tree::new(paths), ..Routes::new(&[]) }
    }

    fn check(routes: &Routes, request: &str, expected: &str) {
        let (method, target) = request.split_once(' ').unwrap();
        let (path, query) = target.split_once('?').unwrap_or((target, ""));
        if let Some((index, captures)) = routes.find_straight(method, path) {
            assert_eq!(
                Found::Operation(index, captures),
                routes.find_spelled(method, path, query, as_sent),
                "{request}"
            );
        }
        let found = match routes.find(method, path, query) {
            Found::Operation(index, captures) => {
                let captures: Vec<_> = captures
                    .names()
                    .map(|name| format!(" {name}={}", captures.get(name, path).unwrap()))
                    .collect();
                format!("{index}{}", captures.concat())
            }
            Found::OtherMethods(methods) => format!("405 {}", methods.join(", ")),
            Found::Nothing => "404".to_owned(),
        };
        assert_eq!(found, expected, "{request}");
    }

    #[test]
    fn text_that_urls_do_not_allow_is_found_in_its_encoded_form() {
        let routes =
            routes(&[("GET", "/café"), ("GET", "/{name}€"), ("GET", "/a b"), ("GET", "/a%20b")]);
        check(&routes, "GET /café", "0");
        check(&routes, "GET /c%61f%C3%A9", "0");
        check(&routes, "PUT /caf%c3%a9", "405 GET, HEAD");
        check(&routes, "GET /%C3%A9%E2%82%AC", "1 name=%C3%A9");
        check(&routes, "GET /a%20b", "3");
    }

    #[test]
    fn operations_are_found() {
        let routes = routes(&[
            ("GET", "/pets/{id}"),
            ("POST", "/pets/mine"),
            ("GET", "/pets/{name}/toys"),
            ("DELETE", "/pets/{id}:cancel"),
            ("GET", "/compare/{base}...{head}"),
            ("GET", "/files/{name}.json"),
            ("GET", "/"),
            ("GET", "/beta?beta=true"),
            ("GET", "/beta"),
            ("GET", "/pets/"),
            ("GET", "/status"),
            ("HEAD", "/status"),
        ]);
        for (request, expected) in [
            ("GET /pets/7", "0 id=7"),
            ("GET /pets/mine", "0 id=mine"),
            ("POST /pets/mine", "1"),
            ("POST /pets/7", "405 GET, HEAD"),
            ("PUT /pets/mine", "405 POST, GET, HEAD"),
            ("HEAD /pets/mine", "0 id=mine"),
            ("HEAD /pets/7:cancel", "0 id=7:cancel"),
            ("HEAD /status", "11"),
            ("PUT /status", "405 GET, HEAD"),
            ("GET /pets/mine/toys", "2 name=mine"),
            ("DELETE /pets/7:cancel", "3 id=7"),
            ("DELETE /pets/7%3Acancel", "405 GET, HEAD"),
            ("DELETE /pets/7%3Acancel:cancel", "3 id=7%3Acancel"),
            ("DELETE /pets/:cancel", "405 GET, HEAD"),
            ("GET /compare/a...b", "4 base=a head=b"),
            ("GET /compare/a....b", "4 base=a head=.b"),
            ("GET /compare/...b", "404"),
            ("GET /files/a.json.json", "5 name=a.json"),
            ("GET /files/.json", "404"),
            ("GET /", "6"),
            ("GET /beta?x=1&beta=true", "7"),
            ("GET /beta?beta=false", "8"),
            ("GET /pets/", "9"),
            ("GET /pets", "404"),
            ("GET /p%65ts/a%2Fb", "0 id=a%2Fb"),
            ("GET /pets/%zz", "0 id=%zz"),
            ("GET /pets/é", "0 id=é"),
            ("GET *", "404"),
            ("GET //pets", "404"),
        ] {
            check(&routes, request, expected);
        }
    }
}
