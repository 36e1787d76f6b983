//! Keeps track of the resources of a run when a request changes the name in their path.

use counterpart_model::Method;
use counterpart_values::names::{is_id, stem};
use counterpart_values::resources::{
    Address, ItemPath, find, fits_in_path, item_paths, resource_in, serial_number, template,
};

use super::Learner;
use crate::http::campaign::safety::fields::{Field, Kind};
use crate::http::resources::State;
use crate::http::success::Success;

impl<'c> Learner<'_, 'c> {
    /// Takes note of the new address, if a successful request has renamed the resource in its path.
    pub(super) fn learn_renamed(&mut self, success: &Success<'_, 'c>) {
        let operation = success.draft.layout.operation;
        let Some(path) = item_paths(operation).pop() else { return };
        let old = Address::new(&path, &success.draft.ids());
        if !self.known.is_own(&old) {
            return;
        }

        let is_update = operation.method != Method::Post && path.template == template(operation);
        let shown = if is_update { self.shown_addresses(success, &path) } else { Vec::new() };
        match shown.first() {
            _ if shown.contains(&old) => {
                let identity = self.identity_in(&success.body, &path);
                self.known.resources.update_aliases(&old, &identity);
            }
            Some(new) => self.learn_shown_name(success, &path, &old, new),
            None => self.search_new_name(success, &path, &old),
        }
    }

    /// The addresses that the resource in a response may have.
    fn shown_addresses(&self, success: &Success<'_, 'c>, path: &ItemPath) -> Vec<Address> {
        let resources = &self.known.resources;
        let parents = success.draft.ids();
        if !resources.has_key(path) {
            let object = resource_in(&success.body, path);
            return Vec::from_iter(resources.kinds.guessed(path, object, &parents));
        }

        let identity = self.identity_in(&success.body, path);
        resources.candidates(path, &identity, &parents).into_iter().map(|one| one.address).collect()
    }

    /// Follows a resource to the address that the response to its update suggests.
    fn learn_shown_name(
        &mut self,
        success: &Success<'_, 'c>,
        path: &ItemPath,
        old: &Address,
        new: &Address,
    ) {
        // The new name may be that of an existing resource. Then only an unchanged id shows that
        // the response is still about the run's own.
        let identity = self.identity_in(&success.body, path);
        let is_same = find(identity.aliases(), "id")
            .is_some_and(|id| self.known.resources.aliases(old).contains(id));
        let Some(id) =
            new.ids.last().filter(|id| is_same || !self.known.provenance.is_borrowed(id))
        else {
            return;
        };

        // A small number that the request lacks may be the id of something else, such as a
        // revision.
        let is_sent =
            |field: &Field| field.kind != Kind::Other && field.text().trim() == id.as_str();
        let is_unrelated = !is_same
            && serial_number(id).is_some()
            && !self.known.fields(self.at, success.draft).iter().any(is_sent);
        if is_unrelated || self.known.resources.state(new) == Some(State::Found) {
            return;
        }

        if !is_id(&path.parameter) || self.known.resources.is_addressed_by_name(path) {
            self.rename(old, new);
        } else if self.known.is_made_up(id)
            && (self.known.provenance.is_unique_id(id) || id.parse::<i64>().is_err())
        {
            // Servers rarely change an id, so another one in the response only counts if the
            // request has made it up.
            self.known.adopt(new);
        }
    }

    /// Looks for the resource under the names in a request such as
    /// `POST /teams/red/rename {"newName": "blue"}`.
    fn search_new_name(&mut self, success: &Success<'_, 'c>, path: &ItemPath, old: &Address) {
        let draft = success.draft;
        let Some((name, parents)) = old.ids.split_last() else { return };
        let is_post = draft.layout.operation.method == Method::Post;

        // A `POST` with a plain `name` adds something to the resource.
        let is_new_name = |field: &Field| {
            field.kind != Kind::Other
                && (!is_post
                    || (stem(&field.name).starts_with("new") && self.known.is_unique(draft, field)))
                && !self.known.is_intended(draft, field)
                && fits_in_path(&field.text())
        };

        if !self.known.provenance.was_written(name) && !self.known.provenance.is_unique_name(name) {
            return;
        }

        let mut fields = self.known.fields(self.at, draft);
        fields.retain(is_new_name);
        // Unique names come first. A short one may be just the title of this resource, and the
        // address of another one.
        fields.sort_by_key(|field| !self.known.is_unique(draft, field));
        self.known.operations[self.at].needs_unique_names |= is_post && !fields.is_empty();

        for field in fields {
            let new = Address::below(path, parents, field.text());
            if matches!(self.known.resources.state(&new), Some(State::Found | State::Own)) {
                continue;
            }

            match (self.may_have_moved(path, old, &new), stem(&field.name).starts_with("new")) {
                (Some(true), _) if self.is_readable(old) == Some(false) => {
                    return self.rename(old, &new);
                }
                // Nothing can be read, so the run deletes both in the end.
                (None, true) if self.known.is_unique(draft, &field) => self.known.adopt(&new),
                _ => {}
            }
        }
    }

    /// Returns true if `new` can be read, and has no other id than `old` had. Returns `None`
    /// without a response.
    fn may_have_moved(&mut self, path: &ItemPath, old: &Address, new: &Address) -> Option<bool> {
        let response = self.peek(new)?;
        let body = response.json().unwrap_or_default();
        let read = self.identity_in(&body, path);
        // An id that is in the path changes with it.
        let id = find(self.known.resources.aliases(old), "id")
            .filter(|id| old.ids.last() != Some(&id.text));
        let is_same =
            id.zip(find(read.aliases(), "id")).is_none_or(|(before, after)| before == after);
        Some((200..300).contains(&response.status) && is_same)
    }

    fn is_readable(&mut self, address: &Address) -> Option<bool> {
        self.peek(address).map(|response| (200..300).contains(&response.status))
    }

    /// The resources below the renamed one move with it. So do those that have its unique name
    /// elsewhere in their path, as `/repos/{owner}/{repo}` does for an owner.
    fn rename(&mut self, old: &Address, new: &Address) {
        let (Some(before), Some(after)) = (old.ids.last(), new.ids.last()) else { return };
        let is_unique = self.known.is_made_up(before);
        let moved = |address: &Address| {
            let mut moved = address.clone();
            if old.contains(address) {
                moved.ids.splice(..old.ids.len(), new.ids.iter().cloned());
            } else if is_unique {
                let parents = moved.ids.iter_mut().rev().skip(1);
                parents.filter(|id| *id == before).for_each(|id| id.clone_from(after));
            }
            (moved != *address).then(|| (address.clone(), moved))
        };

        let renamed: Vec<(Address, Address)> =
            self.known.resources.in_state(State::Own).filter_map(moved).collect();
        self.known.resources.remove(old);

        for (from, to) in renamed {
            if self.known.resources.state(&to) != Some(State::Found) {
                self.known.resources.move_to(&from, &to);
                self.known.adopt(&to);
            }
        }
    }
}
