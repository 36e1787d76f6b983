//! Gathers the evidence for the [`rename`] rules, and follows the run's resources when they move.

use counterpart_model::Method;
use counterpart_values::names::{is_id, stem};
use counterpart_values::resources::{
    Address, ItemPath, find, fits_in_path, item_paths, resource_in, serial_number, template,
};

use super::rules::rename::{self, Rename, ReturnedName, SentName};
use super::{Learner, last_id};
use crate::campaign::knowledge::fields::{Field, Kind};
use crate::client::Response;
use crate::draft::Draft;
use crate::resources::State;
use crate::success::Success;

impl<'c> Learner<'_, 'c> {
    /// Records the new address if a request renamed the run's resource in its path.
    pub(super) fn learn_renamed(&mut self, success: &Success<'_, 'c>) {
        let operation = self.operation();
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
            Some(new) => self.follow_returned_name(success, &path, &old, new),
            None => self.follow_sent_name(success.draft, &path, &old),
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

    /// Follows a resource to the address that an update's response suggests.
    fn follow_returned_name(
        &mut self,
        success: &Success<'_, 'c>,
        path: &ItemPath,
        old: &Address,
        new: &Address,
    ) {
        let name = last_id(new);
        let resources = &self.known.resources;
        let identity = self.identity_in(&success.body, path);
        let id = find(identity.aliases(), "id");
        let fields = self.known.fields(self.at, success.draft);
        let is_sent =
            fields.iter().any(|field| field.kind != Kind::Other && field.text().trim() == name);
        let is_guessable_number =
            name.parse::<i64>().is_ok() && !self.known.provenance.is_unique_id(name);

        let evidence = ReturnedName {
            is_existing: resources.state(new) == Some(State::Found),
            has_same_id: id.is_some_and(|id| resources.aliases(old).contains(id)),
            is_borrowed: self.known.provenance.is_borrowed(name),
            is_unsent_number: serial_number(name).is_some() && !is_sent,
            path_takes_names: !is_id(&path.parameter) || resources.is_addressed_by_name(path),
            is_made_up: self.known.is_made_up(name) && !is_guessable_number,
        };
        match rename::to_returned_name(&evidence) {
            Rename::Moved => self.rename(old, new),
            Rename::PossiblyMoved => self.adopt_possible_name(old, new),
            _ => {}
        }
    }

    /// Looks for the resource under the names in a request such as
    /// `POST /teams/red/rename {"newName": "blue"}`.
    fn follow_sent_name(&mut self, draft: &Draft<'c>, path: &ItemPath, old: &Address) {
        // A short ID that the server assigned doesn't change with the resource's name.
        let Some((name, parents)) = old.ids.split_last() else { return };
        if !self.known.provenance.was_written(name) && !self.known.provenance.is_unique_name(name) {
            return;
        }

        let mut fields = self.known.fields(self.at, draft);
        fields.retain(|field| field.kind != Kind::Other && !self.known.is_intended(draft, field));
        fields.retain(|field| fits_in_path(&field.text()));
        if self.operation().method == Method::Post {
            // A `POST` with a plain `name` adds something to the resource instead.
            fields.retain(|field| self.is_unique_new_name(draft, field));
            self.known.operations[self.at].needs_unique_names |= !fields.is_empty();
        }
        // Unique names come first. A short one could be this resource's title, but another's key.
        fields.sort_by_key(|field| !self.known.is_unique(draft, field));

        for field in fields {
            let new = Address::below(path, parents, field.text());
            if self.is_taken(&new) {
                continue;
            }

            let response = self.peek(&new);
            let evidence = SentName {
                status: response.as_ref().map(|response| response.status),
                has_other_id: response.is_some_and(|one| self.has_other_id(&one, path, old)),
                is_unique_new_name: self.is_unique_new_name(draft, &field),
            };
            match rename::to_sent_name(&evidence) {
                Rename::MovedIfOldIsGone if self.fails_to_read(old) => {
                    return self.rename(old, &new);
                }
                Rename::PossiblyMoved => self.adopt_possible_name(old, &new),
                _ => {}
            }
        }
    }

    fn is_unique_new_name(&self, draft: &Draft<'c>, field: &Field) -> bool {
        stem(&field.name).starts_with("new") && self.known.is_unique(draft, field)
    }

    /// Whether a response has a different `id` from the resource at `old`.
    fn has_other_id(&self, response: &Response, path: &ItemPath, old: &Address) -> bool {
        let read = self.identity_in(&response.json().unwrap_or_default(), path);
        // An ID that's in the path changes along with it.
        let id = find(self.known.resources.aliases(old), "id").filter(|id| id.text != last_id(old));
        id.zip(find(read.aliases(), "id")).is_some_and(|(before, after)| before != after)
    }

    /// Whether the server answers a `GET` with anything but a success.
    fn fails_to_read(&mut self, address: &Address) -> bool {
        self.peek(address).is_some_and(|response| !(200..300).contains(&response.status))
    }

    /// Moves a resource, along with the run's resources that have its name in their paths.
    fn rename(&mut self, old: &Address, new: &Address) {
        // `moves` only sees the resources that still exist, so call it before `remove`.
        let moves = self.moves(old, new);
        self.known.resources.remove(old);
        for (from, to) in moves {
            self.known.resources.move_to(&from, &to);
            self.known.adopt(&to);
        }
    }

    /// Adopts the address that a resource may have moved to, and keeps the old one. The resources
    /// that would have moved with it are read first, so that cleanup doesn't report mere guesses.
    fn adopt_possible_name(&mut self, old: &Address, new: &Address) {
        self.known.adopt(new);
        for (_, to) in self.moves(old, new) {
            if to != *new && self.peek_body(&to).is_some() {
                self.known.adopt(&to);
            }
        }
    }

    /// The old and new addresses of a renamed resource, and of the run's resources under it. A
    /// made-up name is also replaced where it's a parent in other paths, like the owner in
    /// `/repos/{owner}/{repo}`. An address that's known to hold existing data is left out.
    fn moves(&self, old: &Address, new: &Address) -> Vec<(Address, Address)> {
        let old_name = last_id(old);
        let resources = &self.known.resources;
        let moves = resources.in_state(State::Own).filter_map(|from| {
            let mut to = from.clone();
            if old.contains(from) {
                to.ids.splice(..old.ids.len(), new.ids.iter().cloned());
            } else if self.known.is_made_up(old_name) {
                let parents = to.ids.iter_mut().rev().skip(1);
                parents.filter(|id| *id == old_name).for_each(|id| last_id(new).clone_into(id));
            }
            (to != *from && resources.state(&to) != Some(State::Found)).then(|| (from.clone(), to))
        });
        moves.collect()
    }
}
