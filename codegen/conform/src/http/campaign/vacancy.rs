//! Looks a made-up name up before a request writes with it.
//!
//! The same seed yields the same names, so a resource that an earlier run has left may have one. It
//! is not a resource of this run, and may have been put to use since.

use counterpart_model::Method;

use super::Campaign;
use super::fields::Kind;
use crate::http::draft::Draft;
use crate::http::names::is_id;
use crate::http::paths::{ItemPath, item_paths};
use crate::http::resources::{Address, State};

impl<'c> Campaign<'c> {
    /// Returns true if the server has a resource under a made-up name in a request. That name then
    /// counts as borrowed.
    pub(super) fn finds_taken_name(&mut self, at: usize, draft: &Draft<'c>) -> bool {
        let path = self.subjects[at].target.path.clone();
        let Some(path) = path.filter(|path| self.may_have_older_names(draft, path)) else {
            return false;
        };
        let mut fields = self.fields(at, draft);
        fields.retain(|field| {
            field.kind != Kind::Other
                && self.is_unique(draft, field)
                && !self.is_intended(draft, field)
                && !self.provenance.is_borrowed(&field.text())
        });
        let taken = fields.iter().find(|field| self.is_taken(&path, &draft.ids(), &field.text()));
        taken.inspect(|field| self.provenance.note_taken(&field.text())).is_some()
    }

    /// Returns true if the path may take names, the request has its other values, and none of its
    /// parents is new.
    fn may_have_older_names(&self, draft: &Draft<'c>, path: &ItemPath) -> bool {
        let ids = draft.ids();
        let is_own_parent = |outer: &ItemPath| {
            let is_parent = outer.depth < path.depth && path.template.starts_with(&outer.template);
            is_parent && self.resources.state(&Address::new(outer, &ids)) == Some(State::Own)
        };
        let takes_names = self.resources.is_addressed_by_name(path)
            || !(self.resources.has_key(path) || is_id(&path.parameter));
        takes_names
            && ids.len() + 1 >= path.depth
            && !item_paths(draft.layout.operation).iter().any(is_own_parent)
    }

    fn is_taken(&mut self, path: &ItemPath, parents: &[String], name: &str) -> bool {
        let address = Address::below(path, parents, name.to_owned());
        // Whatever appears at an address after it was vacant comes from this run.
        if self.vacant.contains(&address) || self.resources.state(&address) == Some(State::Own) {
            return false;
        }
        let knows_absence = self
            .find(Method::Get, &path.template)
            .is_some_and(|at| self.subjects[at].knows_absence);
        let mut is_found =
            |name: String| Some(self.peek(&Address::below(path, parents, name))?.status < 300);
        // A mock finds a resource under any name.
        let is_taken = is_found(name.to_owned()) == Some(true)
            && (knows_absence || is_found(name.chars().rev().collect()) == Some(false));
        if !is_taken {
            self.vacant.insert(address);
        }
        is_taken
    }
}
