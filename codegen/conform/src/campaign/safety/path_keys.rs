//! Tracks whether an operation's path takes an ID or a name, and detects when that's unknown.
//!
//! `GET /teams/{team}` may take a team's ID while `DELETE /teams/{team}` takes its name. The run
//! still tracks the team under one address, and only the serialized request differs. Until it's
//! known what the `DELETE` takes, `/teams/3` may mean an existing team called `3`.

use counterpart_values::names::is_id;
use counterpart_values::resources::{
    Address, ItemPath, find, is_reading, item_paths, serial_number,
};

use super::rules::path::{Evidence, Interpretation, Reader, judge};
use crate::campaign::knowledge::{Knowledge, PathKey};
use crate::client::Request;
use crate::draft::Draft;
use crate::operation_index::OperationIndex;
use crate::provenance::is_unguessable;
use crate::wire;

/// The place of a resource in the path of a request.
#[derive(Clone, Copy)]
enum Level {
    /// The last one, in a request to this operation.
    Target {
        at: OperationIndex,
    },
    Parent,
}

impl<'c> Knowledge<'c> {
    /// Serializes a request, using the key that the operation's path takes.
    pub(super) fn write_request(&self, at: OperationIndex, draft: &Draft<'c>) -> Option<Request> {
        let key = self.operations[at].path_key.as_ref();
        let Some(address) = key.and_then(|key| self.address_by(key, draft)) else {
            return wire::request(draft);
        };

        let mut changed = draft.clone();
        changed.aim(&self.validator, &address.ids);
        wire::request(&changed)
    }

    /// Whether a write that's meant for an own resource could reach another one.
    pub(crate) fn has_ambiguous_path(&self, at: OperationIndex, draft: &Draft<'c>) -> bool {
        if is_reading(draft.layout.operation) {
            return false;
        }
        let may_misread_last = match &self.operations[at].path_key {
            None => self.may_misread_id(at, draft),
            // The operation takes names, and the resource has none that can be sent.
            Some(key) => {
                let address = Address::new(&key.path, &draft.ids());
                self.address_by(key, draft).is_none()
                    && !self.resources.aliases(&address).is_empty()
            }
        };
        may_misread_last || self.may_misread_parent(draft)
    }

    /// The other keys that an operation may take for the resource in a request.
    ///
    /// A key's value may also identify another resource, so writes only get keys with unique
    /// values.
    pub(crate) fn other_path_keys(&self, draft: &Draft<'c>) -> Vec<PathKey> {
        let operation = draft.layout.operation;
        let ids = draft.ids();
        let Some(path) = item_paths(operation).pop() else { return Vec::new() };
        let address = Address::new(&path, &ids);
        if !is_reading(operation) && !self.is_own(&address) {
            return Vec::new();
        }

        let aliases = self.resources.aliases(&address).iter().filter(|alias| {
            let text = &alias.text;
            let is_read_name = is_reading(operation) && text.parse::<i64>().is_err();
            let is_unique = self.is_made_up(text) || is_unguessable(text);
            ids.last() != Some(text) && (is_read_name || is_unique)
        });
        aliases.map(|alias| PathKey { path: path.clone(), place: alias.place.clone() }).collect()
    }

    /// The address of the resource in a request, with the value of another key.
    fn address_by(&self, PathKey { path, place }: &PathKey, draft: &Draft<'c>) -> Option<Address> {
        let address = Address::new(path, &draft.ids());
        let text = &find(self.resources.aliases(&address), place)?.text;

        // A server that takes names and IDs would read the name `7` as an ID.
        let is_clear = text.parse::<i64>().is_err() || is_unguessable(text);
        is_clear.then(|| Address::below(path, &address.ids, text.clone()))
    }

    /// Whether nothing has shown that `DELETE /teams/{team}` takes the ID 3, rather than
    /// the name of a team `3`.
    pub(crate) fn may_misread_id(&self, at: OperationIndex, draft: &Draft<'c>) -> bool {
        if is_reading(draft.layout.operation) {
            return false;
        }
        let last = item_paths(draft.layout.operation).pop();
        last.is_some_and(|path| self.is_ambiguous(draft, &path, Level::Target { at }))
    }

    /// Whether `DELETE /teams/3/members/ann` may change a member of the team with the name
    /// `3`.
    fn may_misread_parent(&self, draft: &Draft<'c>) -> bool {
        let paths = item_paths(draft.layout.operation);
        let mut parents = paths.iter().rev().skip(1);
        parents.any(|parent| self.is_ambiguous(draft, parent, Level::Parent))
    }

    /// Whether an undeclared method could misread any ID in a path. As with a parent, the only
    /// evidence is what other operations take.
    pub(super) fn may_misread_any_id(&self, draft: &Draft<'c>) -> bool {
        let paths = item_paths(draft.layout.operation);
        paths.iter().any(|path| self.is_ambiguous(draft, path, Level::Parent))
    }

    /// Whether the operations on a kind of resource are known to take its ID.
    fn takes_ids_for(&self, kind: &ItemPath) -> bool {
        // The `GET` has confirmed the ID, which holds until an operation takes another key.
        if self.has_reader(&kind.template) {
            let mut keys = self.operations.iter().filter_map(|facts| facts.path_key.as_ref());
            return keys.all(|key| key.path.template != kind.template);
        }

        self.operations.iter().filter(|facts| facts.takes_ids).any(|facts| {
            item_paths(facts.operation).last().is_some_and(|last| last.template == kind.template)
        })
    }

    /// Whether a write's path has a serial number that the server could read as a different key.
    fn is_ambiguous(&self, draft: &Draft<'c>, path: &ItemPath, level: Level) -> bool {
        if is_id(&path.parameter) {
            return false;
        }

        let address = Address::new(path, &draft.ids());
        let is_serial = address.ids.last().is_some_and(|id| serial_number(id).is_some());
        let has_aliases = !self.resources.aliases(&address).is_empty();
        if !is_serial || !has_aliases || self.is_named_item(path, draft) {
            return false;
        }

        let reader = if !self.has_reader(&path.template) {
            Reader::Missing
        } else if self.resources.is_addressed_by_name(path) {
            Reader::ByName
        } else {
            Reader::ById
        };
        let takes_ids = match level {
            Level::Target { at } => self.operations[at].takes_ids,
            Level::Parent => self.takes_ids_for(path),
        };
        // This resource's name may be missing or unusable, so others of its kind count too.
        let has_name = self.created_by_run(path).any(|own| self.has_path_name(draft, path, own));
        let has_second_number = self.created_by_run(path).any(|own| self.has_second_number(own));
        judge(&Evidence { reader, takes_ids, has_name, has_second_number })
            != Interpretation::Intended
    }

    /// Whether the run gave a resource a name that the request's path could take instead of its ID.
    /// Without a `GET` to confirm the ID, any name counts.
    fn has_path_name(&self, draft: &Draft<'c>, path: &ItemPath, own: &Address) -> bool {
        let texts = self.resources.aliases(own).iter().map(|alias| &alias.text);
        let mut names =
            texts.filter(|text| own.ids.last() != Some(text) && self.provenance.was_written(text));
        names.any(|name| {
            let ids = Address::below(path, &draft.ids(), name.clone()).ids;
            let fits = name.parse::<i64>().is_err() && draft.allows_ids(&self.validator, &ids);
            fits || !self.has_reader(&path.template)
        })
    }

    /// Whether a resource is addressed by its `id`, but also has a different number.
    fn has_second_number(&self, own: &Address) -> bool {
        let aliases = self.resources.aliases(own);
        let Some(id) = find(aliases, "id").filter(|id| own.ids.last() == Some(&id.text)) else {
            return false;
        };
        let mut others = aliases.iter().filter(|alias| alias.text != id.text);
        others.any(|alias| ["number", "index", "iid"].iter().any(|end| alias.place.ends_with(end)))
    }
}
