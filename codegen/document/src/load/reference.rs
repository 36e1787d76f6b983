//! The parts of a reference: a file or URI, and a fragment.

use super::node::Node;
use super::{Document, Format, parse};
use counterpart_diagnostic::{Diagnostics, Sources};
use percent_encoding::{AsciiSet, CONTROLS};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// The characters that a URI's fragment can't contain literally.
pub const ESCAPED_IN_FRAGMENT: &AsciiSet = &CONTROLS
    .add(b' ')
    .add(b'"')
    .add(b'#')
    .add(b'%')
    .add(b'<')
    .add(b'>')
    .add(b'[')
    .add(b'\\')
    .add(b']')
    .add(b'^')
    .add(b'`')
    .add(b'{')
    .add(b'|')
    .add(b'}');

/// The part before `#`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Base<'a> {
    /// Empty: the same document.
    Same,
    /// A path, still percent-encoded.
    File(&'a str),
    /// A URI with a scheme or host.
    Remote(&'a str),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Reference<'a> {
    pub(crate) base: Base<'a>,
    /// The part after `#`, still percent-encoded. Empty for the whole document.
    pub(crate) fragment: &'a str,
}

impl<'a> Reference<'a> {
    pub(crate) fn parse(text: &'a str) -> Self {
        let (base, fragment) = text.split_once('#').unwrap_or((text, ""));
        let base = if base.is_empty() {
            Base::Same
        } else if has_scheme(base) || names_host(&decoded_path(base)) {
            Base::Remote(base)
        } else {
            Base::File(base)
        };
        Self { base, fragment }
    }
}

/// Returns `true` if a value is at a place where references are. It can also be a part of an
/// example.
pub(super) fn is_reference(node: Node<'_>) -> bool {
    match node.key() {
        Some("$ref" | "operationRef") => true,
        Some(_) => node.parent().is_some_and(|parent| {
            parent.key() == Some("mapping")
                && parent.parent().and_then(Node::key) == Some("discriminator")
        }),
        None => false,
    }
}

/// Puts a folder such as `/new/` before each relative reference in the text of a file, so that the
/// file can be read in another place. A text that is no document stays as it is.
pub fn with_base(name: &str, text: &str, folder: &str) -> String {
    let mut sources = Sources::default();
    let id = sources.add(name, text);
    let document = parse(id, sources.get(id), Format::of(name, text), &mut Diagnostics::default());

    let start = |node: Node<'_>| {
        let value = node.as_str()?;
        let Base::File(file) = Reference::parse(value).base else { return None };
        // A discriminator can also map to the name of a component.
        let is_name = node.key() != Some("$ref") && !value.contains(['.', '/']);
        // A file whose name is written with escapes begins after the quote.
        let offset = node.written().find(file).unwrap_or(1);
        (!is_name && !file.starts_with('/')).then_some(node.span().start as usize + offset)
    };
    let references = document.iter().flat_map(Document::nodes);
    // An alias has the place of its anchor.
    let starts: BTreeSet<usize> =
        references.filter(|node| is_reference(*node)).filter_map(start).collect();

    let mut moved = text.to_owned();
    for start in starts.into_iter().rev().filter(|start| text.is_char_boundary(*start)) {
        moved.insert_str(start, folder);
    }
    moved
}

/// Returns `true` if a text begins with a URI scheme. A single letter before the colon is a Windows
/// drive.
pub(crate) fn has_scheme(text: &str) -> bool {
    text.split_once(':').is_some_and(|(scheme, _)| {
        scheme.len() > 1
            && scheme.starts_with(|first: char| first.is_ascii_alphabetic())
            && scheme.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"+-.".contains(&byte))
    })
}

/// Returns true for `//host/a`, and for the paths that Windows would open over the network:
/// `\\host\a` and `\??\UNC\host\a`.
fn names_host(path: &str) -> bool {
    let rest = path.strip_prefix(['/', '\\']);
    rest.is_some_and(|rest| rest.starts_with(['/', '\\']) || rest.starts_with("??"))
}

/// Percent-decodes the path in a reference. If the encoding is invalid, `%` stands for itself.
fn decoded_path(file: &str) -> String {
    percent_decode(file).unwrap_or_else(|| file.to_owned())
}

/// The path of a file that `referrer` refers to.
pub(crate) fn join(referrer: &Path, file: &str) -> PathBuf {
    let folder = referrer.parent().unwrap_or_else(|| Path::new(""));
    normalize(&folder.join(decoded_path(file)))
}

/// Removes `.` and `..` from a path, as far as possible without the file system. The current
/// directory becomes the empty path, so that joining a name to it adds no `./`.
pub fn normalize(path: &Path) -> PathBuf {
    let clean = path_clean::clean(path);
    if clean == Path::new(".") { PathBuf::new() } else { clean }
}

/// Decodes `%XX`. Returns `None` if the encoding is invalid or the result is not UTF-8.
pub(crate) fn percent_decode(text: &str) -> Option<String> {
    // The library keeps a `%` that starts no escape.
    let is_escape = |rest: &str| {
        rest.get(..2).is_some_and(|digits| digits.bytes().all(|byte| byte.is_ascii_hexdigit()))
    };
    let decoded = percent_encoding::percent_decode_str(text).decode_utf8().ok()?;
    text.split('%').skip(1).all(is_escape).then(|| decoded.into_owned())
}
