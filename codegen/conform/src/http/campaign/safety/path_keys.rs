//! Writes a path with the values that its operation takes, and notices when that is not known.
//!
//! `GET /teams/{team}` may take the id of a team, and `DELETE /teams/{team}` its name. The run
//! still knows the team by one address, and only the written request differs. As long as nothing
//! has shown what the `DELETE` takes, `/teams/3` may mean an existing team with the name `3`.

use counterpart_model::Method;
use counterpart_values::names::is_id;
use counterpart_values::resources::{
    Address, Identifier, ItemPath, find, is_reading, item_paths, serial_number,
};

use crate::http::campaign::knowledge::Knowledge;
use crate::http::client::Request;
use crate::http::draft::Draft;
use crate::http::operation_index::OperationIndex;
use crate::http::provenance::is_unguessable;
use crate::http::resources::State;
use crate::http::wire;

/// The property whose value an operation takes for one kind of resource in its path.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct PathKey {
    pub(crate) path: ItemPath,
    /// See [`Identifier::place`].
    pub(crate) place: String,
}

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
    /// Writes a request with the values in its path that the operation takes.
    pub(crate) fn write_request(&self, at: OperationIndex, draft: &Draft<'c>) -> Option<Request> {
        let key = self.operations[at].path_key.as_ref();
        let Some(address) = key.and_then(|key| self.address_by(key, draft)) else {
            return wire::request(draft);
        };

        let mut changed = draft.clone();
        changed.aim(&self.validator, &address.ids);
        wire::request(&changed)
    }

    /// Returns true if a request is meant for a resource of the run, and may reach another one.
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
    /// Their values may be the name or the number of another resource, so a request that writes
    /// only gets those for which that is impossible.
    pub(crate) fn other_path_keys(&self, draft: &Draft<'c>) -> Vec<PathKey> {
        let operation = draft.layout.operation;
        let ids = draft.ids();
        let Some(path) = item_paths(operation).pop() else { return Vec::new() };
        let address = Address::new(&path, &ids);
        if !is_reading(operation) && !self.is_own(&address) {
            return Vec::new();
        }

        let is_safe = |Identifier { text, .. }: &&Identifier| {
            let is_read_name = is_reading(operation) && text.parse::<i64>().is_err();
            ids.last() != Some(text)
                && (is_read_name || self.is_made_up(text) || is_unguessable(text))
        };
        let aliases = self.resources.aliases(&address).iter().filter(is_safe);
        aliases.map(|alias| PathKey { path: path.clone(), place: alias.place.clone() }).collect()
    }

    /// The address of the resource in a request, with the value of another key.
    fn address_by(&self, PathKey { path, place }: &PathKey, draft: &Draft<'c>) -> Option<Address> {
        let address = Address::new(path, &draft.ids());
        let text = &find(self.resources.aliases(&address), place)?.text;

        // A server that takes names and ids would read the name `7` as an id.
        let is_clear = text.parse::<i64>().is_err() || is_unguessable(text);
        is_clear.then(|| Address::below(path, &address.ids, text.clone()))
    }

    /// Returns true if nothing has shown that `DELETE /teams/{team}` takes the id 3, rather than
    /// the name of a team `3`.
    pub(crate) fn may_misread_id(&self, at: OperationIndex, draft: &Draft<'c>) -> bool {
        let last = item_paths(draft.layout.operation).pop();
        last.is_some_and(|path| self.is_ambiguous(draft, &path, Level::Target { at }))
    }

    /// Returns true if `DELETE /teams/3/members/ann` may change a member of the team with the name
    /// `3`.
    fn may_misread_parent(&self, draft: &Draft<'c>) -> bool {
        let paths = item_paths(draft.layout.operation);
        let mut parents = paths.iter().rev().skip(1);
        parents.any(|parent| self.is_ambiguous(draft, parent, Level::Parent))
    }

    /// Whether the operations on a kind of resource are known to take its id.
    fn takes_ids_for(&self, kind: &ItemPath) -> bool {
        // The `GET` has confirmed the id, which holds until an operation takes another key.
        if self.find(Method::Get, &kind.template).is_some() {
            let mut keys = self.operations.iter().filter_map(|facts| facts.path_key.as_ref());
            return keys.all(|key| key.path.template != kind.template);
        }

        self.operations.iter().filter(|facts| facts.takes_ids).any(|facts| {
            item_paths(facts.operation).last().is_some_and(|last| last.template == kind.template)
        })
    }

    /// Returns true if a request writes at a small id, while the operation may take the name of the
    /// resource instead, or its number if no `GET` has confirmed the id.
    fn is_ambiguous(&self, draft: &Draft<'c>, path: &ItemPath, level: Level) -> bool {
        if is_reading(draft.layout.operation) || is_id(&path.parameter) {
            return false;
        }

        let address = Address::new(path, &draft.ids());
        let is_readable = self.find(Method::Get, &path.template).is_some();
        let is_unnamed_number = |id: &String| {
            serial_number(id).is_some() && self.plan.value(&path.parameter) != Some(id.as_str())
        };
        if !address.ids.last().is_some_and(is_unnamed_number)
            || self.resources.aliases(&address).is_empty()
            || (is_readable && self.resources.is_addressed_by_name(path))
        {
            return false;
        }

        let takes_ids = match level {
            Level::Target { at } => self.operations[at].takes_ids,
            Level::Parent => self.takes_ids_for(path),
        };
        let is_name = |text: &String| {
            let ids = Address::below(path, &address.ids, text.clone()).ids;
            let fits = || text.parse::<i64>().is_err() && draft.allows_ids(&self.validator, &ids);
            !takes_ids && self.provenance.was_written(text) && (!is_readable || fits())
        };
        let has_other_key = |one: &Address| {
            let aliases = self.resources.aliases(one);
            let is_in_path = |alias: &Identifier| one.ids.last() == Some(&alias.text);
            let has_id_in_path = find(aliases, "id").is_some_and(is_in_path);

            aliases.iter().filter(|alias| !is_in_path(alias)).any(|alias| {
                let is_number =
                    ["number", "index", "iid"].iter().any(|word| alias.place.ends_with(*word));
                (is_number && has_id_in_path && !is_readable) || is_name(&alias.text)
            })
        };

        // The name of this resource may be missing, or fit in no path, so the others of its kind
        // count too.
        let own = self.resources.at(path, State::Own);
        own.chain(self.resources.at(path, State::Gone)).any(has_other_key)
    }
}
