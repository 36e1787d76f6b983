//! Collects diagnostics about schemas. Schemas are read several times, but each problem is reported
//! once.

use counterpart_diagnostic::{Code, Diagnostic, Diagnostics, ErrorFor, codes::lower as codes};
use counterpart_document::load::{Identity, Node};
use std::cell::LazyCell;
use std::collections::{HashMap, HashSet};

/// Maximum number of positions in a grouped diagnostic.
const SHOWN: usize = 3;

/// The codes that report a keyword which restricts values, but is not enforced.
const UNENFORCED: &[&Code] = &[
    codes::UNKNOWN_FORMAT,
    codes::UNKNOWN_ENCODING,
    codes::UNSUPPORTED_KEYWORD,
    codes::PATTERN_SYNTAX,
    codes::PATTERN_NOT_LINEAR,
    codes::PATTERN_TOO_LARGE,
    codes::MULTIPLE,
    codes::ROUNDED_DECIMAL,
];

/// A diagnostic for the same problem at several positions.
struct Group {
    diagnostic: Diagnostic,
    places: Vec<Identity>,
}

#[derive(Default)]
pub(super) struct Report {
    single: Diagnostics,
    /// The single diagnostics that only stop a server if a request reaches their value.
    restrictions: Vec<(Identity, Diagnostic)>,
    reported: HashSet<(&'static str, Identity)>,
    groups: Vec<Group>,
    index: HashMap<(&'static str, String), usize>,
    /// Schemas that accept any JSON value because of a problem.
    pub(super) untyped: HashSet<Identity>,
    /// Schemas whose restrictions are not enforced because of a limit.
    pub(super) unchecked: HashSet<Identity>,
}

impl Report {
    /// The diagnostics of the resolver, which already reports each problem once.
    pub(super) fn diagnostics(&mut self) -> &mut Diagnostics {
        &mut self.single
    }

    /// Adds a diagnostic, unless there is already one with its code for this node.
    pub(super) fn push_once(&mut self, node: Node<'_>, diagnostic: Diagnostic) {
        if !self.reported.insert((diagnostic.code.id, node.identity())) {
            return;
        }
        if diagnostic.error_for == Some(ErrorFor::ServersUnlessAccepted) {
            self.restrictions.push((node.identity(), diagnostic));
        } else {
            self.single.push(diagnostic);
        }
    }

    /// Adds a position to the diagnostic with this code and subject, and creates it at the first
    /// use.
    pub(super) fn push_grouped(
        &mut self,
        node: Node<'_>,
        subject: &str,
        code: &'static Code,
        make: impl FnOnce() -> (Diagnostic, &'static str),
    ) {
        if !self.reported.insert((code.id, node.identity())) {
            return;
        }
        let key = (code.id, subject.to_owned());
        if let Some(known) = self.index.get(&key).and_then(|at| self.groups.get_mut(*at)) {
            known.places.push(node.identity());
            if known.places.len() <= SHOWN {
                known.diagnostic = known.diagnostic.clone().at(node.place(), "also here");
            }
            return;
        }
        let (diagnostic, label) = make();
        self.index.insert(key, self.groups.len());
        let diagnostic = diagnostic.at(node.place(), label);
        self.groups.push(Group { diagnostic, places: vec![node.identity()] });
    }

    /// Records a keyword that isn't enforced, without reporting it.
    pub(super) fn note_unenforced(&mut self, node: Node<'_>, code: &'static Code) {
        self.reported.insert((code.id, node.identity()));
    }

    /// The values of all keywords that are not enforced. A grouped diagnostic only has the first
    /// few.
    pub(super) fn unenforced(&self) -> HashSet<Identity> {
        let found =
            self.reported.iter().filter(|(id, _)| UNENFORCED.iter().any(|code| code.id == *id));
        found.map(|(_, value)| *value).collect()
    }

    /// `request_parts` is only called if a restriction isn't enforced.
    pub(super) fn finish(
        self,
        request_parts: impl FnOnce() -> HashSet<Identity>,
        diagnostics: &mut Diagnostics,
    ) {
        let request_parts = LazyCell::new(request_parts);
        diagnostics.extend(self.single);
        diagnostics.count_losses(self.untyped.len(), self.unchecked.len());
        let restrictions = self.restrictions.into_iter();
        let alone =
            restrictions.map(|(place, diagnostic)| Group { diagnostic, places: vec![place] });
        for Group { mut diagnostic, places } in alone.chain(self.groups) {
            // Only a restriction of requests protects a server.
            diagnostic.error_for.take_if(|affected| {
                *affected == ErrorFor::ServersUnlessAccepted
                    && !places.iter().any(|place| request_parts.contains(place))
            });

            let places = places.len();
            let hidden = places.saturating_sub(SHOWN);
            let diagnostic = match hidden {
                0 => diagnostic,
                1 => diagnostic.note("and 1 more place"),
                more => diagnostic.note(format!("and {more} more places")),
            };
            diagnostics.push_for_places(diagnostic, places);
        }
    }
}
