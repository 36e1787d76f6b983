//! Points the path of a request at a resource, and creates one for it if necessary.

use counterpart_model::Method;
use counterpart_values::names::stem;
use counterpart_values::resources::{Address, ItemPath, is_reading, item_paths, template};

use super::Session;
use crate::campaign::knowledge::fields::WRAPPERS;
use crate::campaign::probe::{Probe, USUAL};
use crate::draft::{Draft, Spot};
use crate::operation_index::OperationIndex;
use crate::resources::State;
use crate::wire::typed;

/// Maximum number of the known resources in one state that are tried for a path.
pub(crate) const MAX_TARGETS: usize = 3;
/// Maximum length of a chain of resources that are created for each other.
const MAX_NESTING: usize = 5;

impl<'c> Session<'c> {
    /// Points the path at a resource. An operation that changes one gets a new one, so that it
    /// disturbs no other. `choice` selects among the known resources.
    pub(crate) fn aim(&mut self, at: OperationIndex, draft: &mut Draft<'c>, choice: usize) {
        let operation = self.known.operation(at);
        let paths = item_paths(operation);
        let changes = !is_reading(operation) && !self.known.resources.kinds.is_creator(operation);

        // Every other attempt of a `POST` keeps its invented id, at which it may create something.
        let keeps_id = choice % 2 == 1
            && !changes
            && operation.method == Method::Post
            && self.known.operations[at].template.ends_with("{}");

        // If no resource is known for the whole path, a known parent is better than none.
        for path in paths.iter().rev().skip(usize::from(keeps_id)) {
            let new = if changes && choice < 2 { self.reserve(at, path) } else { None };
            let new = new.filter(|address| draft.allows_ids(&self.known.validator, &address.ids));

            let is_changed = changes && path.depth == paths.len();
            let states: &[State] =
                if is_changed { &[State::Own] } else { &[State::Own, State::Found] };
            let known = || self.known_targets(draft, path, states).into_iter().take(choice + 1);
            if let Some(address) = new.or_else(|| known().next_back()) {
                return draft.aim(&self.known.validator, &address.ids);
            }
        }
    }

    /// Some resources in each state that fit the start of a request's path, and the user's values
    /// for it.
    fn known_targets(&self, draft: &Draft<'c>, path: &ItemPath, states: &[State]) -> Vec<Address> {
        let operation = draft.layout.operation;
        let resources = &self.known.resources;
        let paths = item_paths(operation);
        let fits = |address: &Address| {
            self.known.fits_named_ids(&paths, address)
                && draft.allows_ids(&self.known.validator, &address.ids)
        };

        // `/releases/tags/{tag}` can be read with the name of a resource at `/tags/{tag}`.
        let mut kinds = vec![path];
        if is_reading(operation) {
            kinds.extend(resources.kinds.namesakes(path));
        }
        let at_path = |address: &Address| match resources.id_for(&path.parameter, address) {
            Some(id) if address.template != path.template => {
                Address::below(path, &address.ids, id.to_owned())
            }
            _ => address.clone(),
        };

        let mut known = Vec::new();
        for kind in kinds {
            for state in states {
                known
                    .extend(resources.at(kind, *state).map(at_path).filter(fits).take(MAX_TARGETS));
            }
        }
        known
    }

    /// A new resource for an operation. Attempts that fail leave it as it is, so they share one.
    fn reserve(&mut self, at: OperationIndex, path: &ItemPath) -> Option<Address> {
        let is_unused = |one: &Address| {
            one.template == path.template
                && self.known.is_own(one)
                && !self.known.is_established(at)
        };
        let unused = self.reserved.get(&at).cloned().filter(is_unused);

        let address = unused.or_else(|| self.create(path))?;
        self.reserved.insert(at, address.clone());
        Some(address)
    }

    /// Creates a resource, if an operation is known to do that.
    pub(crate) fn create(&mut self, path: &ItemPath) -> Option<Address> {
        let at = *self.known.creators.get(&path.template)?;
        if self.nesting >= MAX_NESTING || self.sender.have_tests_ended() {
            return None;
        }

        self.nesting += 1;
        let exchange = self.usual(at).and_then(|mut draft| {
            // At the path of its baseline, a `PUT` would replace the resource before.
            if draft.layout.operation.method == Method::Put {
                self.builder.invent_target(&self.known, at, &mut draft);
                self.align(at, &mut draft, None);
            }
            self.send(at, &Probe::valid(draft, USUAL))
        });
        self.nesting -= 1;
        exchange?.created
    }

    /// A valid request to a resource. There is none if the operation does not allow its id.
    pub(crate) fn valid_draft_for(
        &mut self,
        at: OperationIndex,
        address: &Address,
    ) -> Option<Draft<'c>> {
        self.draft_for(at, address)
            .filter(|draft| draft.allows_ids(&self.known.validator, &address.ids))
    }

    /// A request to a resource, whatever its id is, so that the run can delete all that it has
    /// created.
    pub(super) fn draft_for(&mut self, at: OperationIndex, address: &Address) -> Option<Draft<'c>> {
        let mut draft = self.builder.draft_for(&self.known, at, address)?;
        self.align(at, &mut draft, None);
        Some(draft)
    }

    /// Makes the other parts of a request agree with its path: the id in the body, and `If-Match`.
    /// The `changed` part is kept.
    pub(crate) fn align(
        &mut self,
        at: OperationIndex,
        draft: &mut Draft<'c>,
        changed: Option<&Spot>,
    ) {
        let operation = self.known.operation(at);
        let path = item_paths(operation).pop().filter(|path| path.template == template(operation));
        let Some(path) = path.filter(|_| !is_reading(operation)) else { return };
        let address = Address::new(&path, &draft.ids());

        let before = draft.clone();
        for (spot, leaf) in self.known.leaves(&before) {
            // `/id` and `/metadata/id` are the resource's own, and `/owner/id` is not.
            let is_top = match spot.pointer.split('/').collect::<Vec<_>>()[..] {
                [_, _] => true,
                [_, outer, _] => WRAPPERS.contains(&stem(outer)),
                _ => false,
            };
            let text = if changed == Some(&spot) {
                None
            } else if leaf.name.eq_ignore_ascii_case("if-match") {
                let read = self.read(&address);
                read.and_then(|read| read.response.header("etag").map(str::to_owned))
            } else if is_top && self.known.key_names(Some(&path)).contains(&stem(leaf.name)) {
                address.ids.last().cloned()
            } else {
                None
            };

            if let Some(value) = text.and_then(|text| typed(&self.known.validator, leaf.ty, &text))
            {
                draft.insert(&spot, value);
            }
        }
    }
}
