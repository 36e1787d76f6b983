//! Searches for a request that succeeds, and creates the resources that its path needs.

use std::collections::HashSet;
use std::rc::Rc;

use counterpart_model::Method;
use counterpart_values::names::stem;
use counterpart_values::resources::{Address, ItemPath, is_reading, item_paths, template};
use serde_json::Value;

use super::renewal::Renewal;
use crate::http::campaign::Campaign;
use crate::http::campaign::safety::fields::WRAPPERS;
use crate::http::campaign::sending::exchange::{Exchange, Probe};
use crate::http::campaign::sending::sender::is_postponement;
use crate::http::draft::{Draft, Layout, Spot};
use crate::http::resources::State;
use crate::http::values::{Fill, Recipe};
use crate::http::wire::{self, typed};

/// The number of attempts with other variants, enumeration values and resources.
const CHOICES: usize = 6;

/// Maximum length of a chain of resources that are created for each other.
const MAX_NESTING: usize = 5;

pub(crate) const USUAL: &str = "a valid request";

/// The request from which the others for an operation are derived.
#[derive(Debug, Clone)]
pub(crate) struct Baseline<'c> {
    pub(crate) draft: Draft<'c>,
    pub(crate) recipe: Recipe,
    /// False if no attempt has succeeded; `draft` is then the first one.
    pub(crate) has_succeeded: bool,
    /// Whether a request has succeeded since the resources in this one were chosen.
    pub(crate) was_used: bool,
    pub(crate) renewal: Renewal,
    /// Ids of new resources that replace those in the query and the body.
    pub(crate) references: Vec<(Spot, Value)>,
}

impl<'c> Baseline<'c> {
    fn new(draft: Draft<'c>, recipe: Recipe) -> Self {
        Self {
            draft,
            recipe,
            has_succeeded: false,
            was_used: true,
            renewal: Renewal::Nothing,
            references: Vec::new(),
        }
    }
}

impl<'c> Campaign<'c> {
    /// Tries requests to an operation until one succeeds, and keeps that as its baseline.
    pub(crate) fn establish(&mut self, at: usize) {
        let mut tried = HashSet::new();
        let mut last_failure = None;
        self.progress[at].lacks_own_reference = false;

        for (layout, recipe) in self.attempts(at) {
            if self.has_ended() || self.requests_left(at) == 0 {
                break;
            }
            self.progress[at].attempts += 1;

            let Some(mut draft) = self.builder.draft(&self.known, at, &layout, recipe) else {
                continue;
            };
            self.aim(at, &mut draft, recipe.choice);
            self.builder.make_target_unique(&mut self.known, &mut draft);
            self.align(at, &mut draft, None);

            // Several recipes yield the same request if the operation has few inputs.
            let Some(request) = wire::request(&draft) else { continue };
            if !tried.insert((request.path, request.headers, request.body)) {
                continue;
            }

            let exchange = self.send_with_any_path_key(at, &Probe::valid(draft.clone(), USUAL));
            if let Some(success) = exchange.as_ref().filter(|exchange| exchange.is_success) {
                return self.keep_success(at, Baseline::new(draft, recipe), success);
            }

            // Invalid requests can be derived from a request that has failed, too.
            if last_failure.is_none() {
                self.progress[at].baseline = Some(Baseline::new(draft.clone(), recipe));
            }
            let Some(exchange) = exchange else { continue };
            // Other values do not make up for missing credentials, nor for a limit of the rate.
            if exchange.response.status == 401 || is_postponement(&exchange.response) {
                return;
            }
            last_failure = Some((draft, exchange));
        }

        if let Some((draft, exchange)) = last_failure {
            self.check_own_is_found(at, &draft, &exchange);
        }
    }

    fn keep_success(&mut self, at: usize, mut baseline: Baseline<'c>, exchange: &Exchange) {
        baseline.has_succeeded = true;
        if let Some(values) = &exchange.rewritten {
            baseline.draft.values.clone_from(values);
        }
        self.progress[at].baseline = Some(baseline);

        self.note_creator(at, exchange.created.as_ref());
        self.list_below_existing(at);
        self.learn_renewal(at, exchange.addressed.as_ref());
    }

    /// Calls a list such as `GET /pets/{id}/visits` for existing pets too. Those of the run have
    /// few visits, or none if visits cannot be created.
    fn list_below_existing(&mut self, at: usize) {
        let operation = self.operation(at);
        let is_list = operation.method == Method::Get
            && self.known.resources.kinds.collected_by(operation).is_some();
        let Some(parent) = item_paths(operation).pop().filter(|_| is_list) else { return };

        let parents = self.known.resources.at(&parent, State::Found).take(CHOICES / 2);
        let parents: Vec<Address> = parents.cloned().collect();
        for address in parents {
            if let Some(draft) = self.valid_draft_for(at, &address) {
                self.send(at, &Probe::valid(draft, "an existing resource is read"));
            }
        }
    }

    pub(crate) fn note_creator(&mut self, at: usize, created: Option<&Address>) {
        if let Some(Address { template, .. }) = created
            && !self.known.creators.contains_key(template)
        {
            self.known.creators.insert(template.clone(), at);
            self.keep_requests_for_life_cycle(at, template);
        }
    }

    /// The ways to build a request, the likeliest to succeed first.
    fn attempts(&self, at: usize) -> Vec<(Rc<Layout<'c>>, Recipe)> {
        let recipe = |fill, uses_examples| Recipe { fill, uses_examples, choice: 0 };
        let first = [
            recipe(Fill::Least, false),
            recipe(Fill::Least, true),
            recipe(Fill::Most, false),
            recipe(Fill::Most, true),
            recipe(Fill::Nothing, false),
        ];
        let recipes = first
            .into_iter()
            .chain((1..=CHOICES).map(|choice| Recipe { choice, ..Recipe::default() }));
        let layouts = &self.progress[at].layouts;
        let main = layouts
            .first()
            .into_iter()
            .flat_map(|layout| recipes.clone().map(|recipe| (Rc::clone(layout), recipe)));
        main.chain(layouts.iter().skip(1).map(|layout| (Rc::clone(layout), Recipe::default())))
            .collect()
    }

    /// Points the path at a resource. An operation that changes one gets a new one, so that it
    /// disturbs no other. `choice` selects among the known resources.
    pub(crate) fn aim(&mut self, at: usize, draft: &mut Draft<'c>, choice: usize) {
        let operation = self.operation(at);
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
        let named: Vec<_> =
            item_paths(operation).iter().map(|path| self.plan.value(&path.parameter)).collect();
        let fits = |address: &Address| {
            address.ids.iter().zip(&named).all(|(id, named)| named.is_none_or(|named| named == id))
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
                    .extend(resources.at(kind, *state).map(at_path).filter(fits).take(CHOICES / 2));
            }
        }
        known
    }

    /// A new resource for an operation. Attempts that fail leave it as it is, so they share one.
    fn reserve(&mut self, at: usize, path: &ItemPath) -> Option<Address> {
        let is_unused = |one: &Address| {
            one.template == path.template
                && self.known.resources.state(one) == Some(State::Own)
                && !self.progress[at].is_established()
        };
        let unused = self.progress[at].reserved.clone().filter(is_unused);

        let address = unused.or_else(|| self.create(path))?;
        self.progress[at].reserved = Some(address.clone());
        Some(address)
    }

    /// Creates a resource, if an operation is known to do that.
    pub(crate) fn create(&mut self, path: &ItemPath) -> Option<Address> {
        let at = *self.known.creators.get(&path.template)?;
        if self.nesting >= MAX_NESTING || self.has_ended() {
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
    pub(crate) fn valid_draft_for(&mut self, at: usize, address: &Address) -> Option<Draft<'c>> {
        self.draft_for(at, address)
            .filter(|draft| draft.allows_ids(&self.known.validator, &address.ids))
    }

    /// A request to a resource, whatever its id is, so that the run can delete all that it has
    /// created.
    pub(crate) fn draft_for(&mut self, at: usize, address: &Address) -> Option<Draft<'c>> {
        let mut draft = if let Some(baseline) = &self.progress[at].baseline {
            baseline.draft.clone()
        } else {
            let layout = Rc::clone(self.progress[at].layouts.first()?);
            self.builder.draft(&self.known, at, &layout, Recipe::default())?
        };

        draft.aim(&self.known.validator, &address.ids);
        self.renew_texts(at, &mut draft, None);
        self.align(at, &mut draft, None);
        Some(draft)
    }

    /// Makes the other parts of a request agree with its path: the id in the body, and `If-Match`.
    /// The `changed` part is kept.
    pub(crate) fn align(&mut self, at: usize, draft: &mut Draft<'c>, changed: Option<&Spot>) {
        let operation = self.operation(at);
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
