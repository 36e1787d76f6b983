//! Searches for a request that succeeds, and keeps it successful when it is sent again.

use std::collections::HashSet;
use std::rc::Rc;

use counterpart_model::{Method, Place, Type};
use serde_json::Value;

use super::Campaign;
use super::exchange::{Exchange, Probe};
use super::fields::{Role, WRAPPERS};
use crate::http::draft::{Draft, Input, Layout, Spot};
use crate::http::identity::key_names;
use crate::http::names::{has_word, is_id, stem};
use crate::http::paths::{ItemPath, is_reading, item_paths, template};
use crate::http::resources::{Address, State};
use crate::http::values::{Fill, Leaf, Recipe, collect_leaves};
use crate::http::wire::{self, typed};

/// The number of attempts with other variants, enumeration values and resources.
const CHOICES: usize = 6;

/// Maximum length of a chain of resources that are created for each other.
const MAX_NESTING: usize = 5;

pub(super) const USUAL: &str = "a valid request";

/// The request from which the others for an operation are derived.
#[derive(Debug, Clone)]
pub(super) struct Baseline<'c> {
    pub(super) draft: Draft<'c>,
    pub(super) recipe: Recipe,
    /// False if no attempt has succeeded; `draft` is then the first one.
    pub(super) has_succeeded: bool,
    /// Whether a request has succeeded since the resources in this one were chosen.
    pub(super) is_spent: bool,
    renewal: Renewal,
    /// Ids of new resources that replace those in the query and the body.
    references: Vec<(Spot, Value)>,
}

/// The parts that have to be new for a request to succeed again.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Renewal {
    Nothing,
    /// For example, a name must be unique.
    Texts,
    /// For example, an order can only be paid once.
    Resources,
}

impl<'c> Campaign<'c> {
    pub(super) fn establish(&mut self, at: usize) {
        let mut tried = HashSet::new();
        let mut last = None;
        for (layout, recipe) in self.attempts(at) {
            if self.has_ended() || self.room(at) == 0 {
                break;
            }
            self.subjects[at].attempts += 1;
            let Some(mut draft) = self.draft(at, &layout, recipe) else { continue };
            self.aim(at, &mut draft, recipe.choice);
            self.make_target_unique(&mut draft);
            self.align(at, &mut draft, None);
            let Some(request) = wire::request(&draft) else { continue };
            if !tried.insert((request.path, request.headers, request.body)) {
                continue;
            }
            let exchange = self.send_in_any_spelling(at, &Probe::valid(draft.clone(), USUAL));
            let has_succeeded = exchange.as_ref().is_some_and(|exchange| exchange.is_success);
            if let Some(values) =
                exchange.as_ref().filter(|_| has_succeeded).and_then(|sent| sent.rewritten.clone())
            {
                draft.values = values;
            }
            if has_succeeded || last.is_none() {
                let renewal = Renewal::Nothing;
                let references = Vec::new();
                let baseline = Baseline {
                    draft: draft.clone(),
                    recipe,
                    has_succeeded,
                    is_spent: true,
                    renewal,
                    references,
                };
                self.subjects[at].baseline = Some(baseline);
            }
            let Some(exchange) = exchange else { continue };
            if has_succeeded {
                self.note_creator(at, exchange.created.as_ref());
                self.list_elsewhere(at);
                self.calibrate(at, exchange.addressed.as_ref());
                // The further requests may have proved that the first one has created a resource.
                let is_own = |address: &&Address| self.resources.state(address) == Some(State::Own);
                return self.note_creator(at, exchange.addressed.as_ref().filter(is_own));
            }
            if exchange.response.status == 401 {
                return;
            }
            last = Some((draft, exchange));
        }
        if let Some((draft, exchange)) = last {
            self.check_own_is_found(at, &draft, &exchange);
        }
    }

    /// Lists the resources below existing ones too. Those of the run have few, and some kinds
    /// cannot be created.
    fn list_elsewhere(&mut self, at: usize) {
        let operation = self.subjects[at].operation;
        let is_list =
            operation.method == Method::Get && self.resources.collected_by(operation).is_some();
        let Some(parent) = item_paths(operation).pop().filter(|_| is_list) else { return };
        for address in
            self.resources.at(&parent, State::Found).take(CHOICES / 2).cloned().collect::<Vec<_>>()
        {
            if let Some(draft) = self.valid_draft_for(at, &address) {
                self.send(at, &Probe::valid(draft, "an existing resource is read"));
            }
        }
    }

    fn note_creator(&mut self, at: usize, created: Option<&Address>) {
        if let Some(address) = created {
            self.creators.entry(address.template.clone()).or_insert(at);
        }
    }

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
        let layouts = &self.subjects[at].layouts;
        let main = layouts
            .first()
            .into_iter()
            .flat_map(|layout| recipes.clone().map(|recipe| (Rc::clone(layout), recipe)));
        main.chain(layouts.iter().skip(1).map(|layout| (Rc::clone(layout), Recipe::default())))
            .collect()
    }

    /// A valid request, whose path need not lead to a resource.
    pub(super) fn draft(
        &mut self,
        at: usize,
        layout: &Rc<Layout<'c>>,
        recipe: Recipe,
    ) -> Option<Draft<'c>> {
        let supplied: Vec<&str> = layout
            .inputs
            .iter()
            .filter(|input| self.is_supplied(input))
            .map(|input| input.name)
            .collect();
        let mut draft = self
            .builder(at, recipe)
            .draft(layout, &|input| input.is_parameter() && supplied.contains(&input.name))?;
        if wire::request(&draft).is_none() {
            // Text has no `null`, and no nested objects.
            let optional = layout.inputs.iter().enumerate().filter(|(_, input)| !input.is_required);
            optional.for_each(|(input, _)| draft.set(input, None));
        }
        Some(draft)
    }

    /// Whether the client sends a parameter with each request.
    pub(super) fn is_supplied(&self, input: &Input<'_>) -> bool {
        let mut cookies = self
            .client
            .header("cookie")
            .unwrap_or_default()
            .split(';')
            .filter_map(|pair| pair.split_once('='));
        (input.is_in(Place::Header) && self.client.header(input.name).is_some())
            || (input.is_in(Place::Cookie) && cookies.any(|(name, _)| name.trim() == input.name))
    }

    /// Points the path at a resource. An operation that changes one gets a new one, so that it
    /// disturbs no other.
    fn aim(&mut self, at: usize, draft: &mut Draft<'c>, choice: usize) {
        let operation = self.subjects[at].operation;
        let paths = item_paths(operation);
        let changes = !is_reading(operation) && !self.resources.is_creator(operation);
        // Every other attempt of a `POST` keeps its invented id, at which it may create something.
        let keeps_id = choice % 2 == 1
            && !changes
            && operation.method == Method::Post
            && self.subjects[at].template.ends_with("{}");
        for path in paths.iter().rev().skip(usize::from(keeps_id)) {
            let new = if changes && choice < 2 { self.reserve(at, path) } else { None };
            let states: &[State] = if changes && path.depth == paths.len() {
                &[State::Own]
            } else {
                &[State::Own, State::Found]
            };
            let new =
                new.filter(|address| draft.allows_ids(self.sampler.validator(), &address.ids));
            if let Some(address) = new.or_else(|| {
                self.known_targets(draft, path, states).into_iter().take(choice + 1).next_back()
            }) {
                return draft.aim(self.sampler.validator(), &address.ids);
            }
        }
    }

    /// Some resources in each state that fit the start of a request's path, and the user's values
    /// for it.
    fn known_targets(&self, draft: &Draft<'c>, path: &ItemPath, states: &[State]) -> Vec<Address> {
        let operation = draft.layout.operation;
        let validator = self.sampler.validator();
        let named: Vec<_> =
            item_paths(operation).iter().map(|path| self.plan.value(&path.parameter)).collect();
        let agrees = |address: &Address| {
            address.ids.iter().zip(&named).all(|(id, named)| named.is_none_or(|named| named == id))
                && draft.allows_ids(validator, &address.ids)
        };
        let at_path = |address: &Address| {
            let id = self
                .resources
                .id_for(&path.parameter, address)
                .filter(|_| address.template != path.template);
            id.map_or_else(
                || address.clone(),
                |id| Address::below(path, &address.ids, id.to_owned()),
            )
        };
        let mut known = Vec::new();
        for kind in [path]
            .into_iter()
            .chain(self.resources.namesakes(path).filter(|_| is_reading(operation)))
        {
            for state in states {
                known.extend(
                    self.resources.at(kind, *state).map(at_path).filter(agrees).take(CHOICES / 2),
                );
            }
        }
        known
    }

    /// A new resource for an operation. Attempts that fail leave it as it is, so they share one.
    fn reserve(&mut self, at: usize, path: &ItemPath) -> Option<Address> {
        let is_fit = |one: &Address| {
            one.template == path.template && self.resources.state(one) == Some(State::Own)
        };
        let unused = self.subjects[at]
            .reserved
            .clone()
            .filter(|one| is_fit(one) && !self.subjects[at].is_established());
        let address = unused.or_else(|| self.create(path))?;
        Some(self.subjects[at].reserved.insert(address).clone())
    }

    /// Creates a resource, if an operation is known to do that.
    pub(super) fn create(&mut self, path: &ItemPath) -> Option<Address> {
        let at = *self
            .creators
            .get(&path.template)
            .filter(|_| self.nesting < MAX_NESTING && !self.has_ended())?;
        self.nesting += 1;
        let mut draft = self.usual(at);
        if let Some(draft) =
            draft.as_mut().filter(|draft| draft.layout.operation.method == Method::Put)
        {
            self.invent_target(at, draft);
            self.align(at, draft, None);
        }
        let exchange = draft.and_then(|draft| self.send(at, &Probe::valid(draft, USUAL)));
        self.nesting -= 1;
        exchange?.created
    }

    /// Gives the last parameter of the path a value at which nothing exists.
    fn invent_target(&mut self, at: usize, draft: &mut Draft<'c>) {
        let layout = Rc::clone(&draft.layout);
        if let Some((input, last)) =
            layout.path.last().and_then(|input| Some((*input, layout.inputs.get(*input)?)))
        {
            draft.set(
                input,
                self.builder(at, Recipe { choice: 1, ..Recipe::default() })
                    .invented(last.name, &last.ty),
            );
        }
    }

    /// Finds out which parts of a successful request have to be new each time. `first` is the
    /// resource in its response.
    fn calibrate(&mut self, at: usize, first: Option<&Address>) {
        let Some(mut draft) =
            self.subjects[at].baseline.as_ref().map(|baseline| baseline.draft.clone())
        else {
            return;
        };
        if is_reading(draft.layout.operation) {
            return;
        }
        self.renew_texts(at, &mut draft, None);
        let again = self.send(at, &Probe::valid(draft.clone(), "the same request is sent twice"));
        if let Some(again) = again.as_ref().filter(|again| again.rewritten.is_none())
            && draft.layout.operation.method == Method::Post
        {
            self.learn_roles(at, &draft, first, again);
        }
        // A request that replaces the resource of the one before creates nothing.
        let replaces = self.subjects[at].roles.values().any(|role| *role == Role::Selects);
        let mut has_succeeded = !replaces && again.is_some_and(|exchange| exchange.is_success);
        for renewal in [Renewal::Texts, Renewal::Resources] {
            if !has_succeeded {
                self.subjects[at]
                    .baseline
                    .iter_mut()
                    .for_each(|baseline| baseline.renewal = renewal);
                has_succeeded = self.send_usual(at).is_some_and(|exchange| exchange.is_success);
            }
        }
    }

    /// The baseline, ready to be sent again.
    pub(super) fn usual(&mut self, at: usize) -> Option<Draft<'c>> {
        let draft = self.subjects[at].baseline.as_ref()?.draft.clone();
        Some(self.renewed(at, draft, None))
    }

    pub(super) fn send_usual(&mut self, at: usize) -> Option<Exchange> {
        let draft = self.usual(at)?;
        self.send(at, &Probe::valid(draft, USUAL))
    }

    /// A valid request to a resource. There is none if the operation does not allow its id.
    pub(super) fn valid_draft_for(&mut self, at: usize, address: &Address) -> Option<Draft<'c>> {
        self.draft_for(at, address)
            .filter(|draft| draft.allows_ids(self.sampler.validator(), &address.ids))
    }

    /// A request to a resource, whatever its id is, so that the run can delete all that it has
    /// created.
    pub(super) fn draft_for(&mut self, at: usize, address: &Address) -> Option<Draft<'c>> {
        let mut draft = if let Some(baseline) = &self.subjects[at].baseline {
            baseline.draft.clone()
        } else {
            let layout = Rc::clone(self.subjects[at].layouts.first()?);
            self.draft(at, &layout, Recipe::default())?
        };
        draft.aim(self.sampler.validator(), &address.ids);
        self.renew_texts(at, &mut draft, None);
        self.align(at, &mut draft, None);
        Some(draft)
    }

    /// Gives a variant of the baseline the new parts that it needs to succeed. The changed part is
    /// kept.
    pub(super) fn renewed(
        &mut self,
        at: usize,
        mut draft: Draft<'c>,
        changed: Option<&Spot>,
    ) -> Draft<'c> {
        if changed.is_none_or(|spot| !draft.layout.path.contains(&spot.input)) {
            self.renew_resources(at);
        }
        if let Some(baseline) = &self.subjects[at].baseline {
            let path = baseline
                .draft
                .layout
                .path
                .iter()
                .map(|input| Spot { input: *input, pointer: String::new() });
            let path: Vec<(Spot, Value)> = path
                .filter_map(|spot| Some((spot.clone(), baseline.draft.at(&spot)?.clone())))
                .collect();
            for (spot, value) in path.iter().chain(&baseline.references) {
                let is_kept = changed.is_some_and(|changed| changed.contains(spot));
                draft
                    .at_mut(spot)
                    .filter(|_| !is_kept)
                    .into_iter()
                    .for_each(|old| old.clone_from(value));
            }
        }
        self.renew_texts(at, &mut draft, changed);
        self.align(at, &mut draft, changed);
        draft
    }

    fn renew_resources(&mut self, at: usize) {
        let Some(mut baseline) = self.subjects[at].baseline.clone() else { return };
        let paths = item_paths(self.subjects[at].operation);
        let is_creating_post = self.subjects[at].operation.method == Method::Post
            && self.creators.get(&self.subjects[at].template) == Some(&at);
        if is_creating_post {
            self.invent_target(at, &mut baseline.draft);
            baseline.is_spent = false;
            self.subjects[at].baseline = Some(baseline.clone());
        }
        let ids = baseline.draft.ids();
        let is_gone = paths
            .iter()
            .any(|path| self.resources.state(&Address::new(path, &ids)) == Some(State::Gone));
        let is_used_up = baseline.renewal == Renewal::Resources && baseline.is_spent;
        if !is_gone && !is_used_up {
            return;
        }
        let new = paths.last().filter(|_| is_used_up).and_then(|path| self.create(path));
        match new.filter(|new| baseline.draft.allows_ids(self.sampler.validator(), &new.ids)) {
            Some(new) => baseline.draft.aim(self.sampler.validator(), &new.ids),
            None => self.aim(at, &mut baseline.draft, 0),
        }
        if is_creating_post {
            self.invent_target(at, &mut baseline.draft);
        }
        let draft = baseline.draft.clone();
        baseline.references.clear();
        for (spot, leaf) in self
            .leaves(&draft)
            .into_iter()
            .filter(|(spot, _)| is_used_up && !draft.layout.path.contains(&spot.input))
        {
            let is_reference =
                self.builder(at, Recipe::default()).reference(leaf.name, leaf.ty).is_some();
            let own = self
                .resources
                .collected_by(draft.layout.operation)
                .filter(|_| stem(leaf.name) == "id");
            let path = self
                .resources
                .referred_by(leaf.name)
                .next()
                .or(own)
                .filter(|_| is_reference)
                .cloned();
            let new = path.and_then(|path| self.create(&path));
            let id = new.as_ref().and_then(|new| self.resources.id_for(leaf.name, new));
            baseline.references.extend(
                id.and_then(|id| typed(self.sampler.validator(), leaf.ty, id)).map(|id| (spot, id)),
            );
        }
        self.subjects[at].baseline = Some(Baseline { is_spent: false, ..baseline });
    }

    fn renew_texts(&mut self, at: usize, draft: &mut Draft<'c>, changed: Option<&Spot>) {
        let renews_all = self.subjects[at]
            .baseline
            .as_ref()
            .is_some_and(|baseline| baseline.renewal >= Renewal::Texts);
        let before = draft.clone();
        for (spot, leaf) in self.leaves(&before) {
            // Items of a changed array may be equal on purpose.
            let is_item = |changed: &Spot| {
                changed.contains(&spot)
                    && before.at(changed).is_some_and(|value| !value.is_object())
            };
            let is_unique = matches!(leaf.ty, Type::Text(_)) || is_id(leaf.name);
            // With a known key, the server repeats its first response.
            let is_wanted =
                (renews_all && is_unique) || has_word(leaf.name, &["idempotency", "nonce"]);
            let is_verbatim = self.subjects[at]
                .verbatim
                .iter()
                .any(|place| place.rsplit('/').next() == Some(leaf.name));
            if !is_wanted
                || is_verbatim
                || changed.is_some_and(is_item)
                || before.layout.path.contains(&spot.input)
            {
                continue;
            }
            let recipe = self.subjects[at]
                .baseline
                .as_ref()
                .map(|baseline| baseline.recipe)
                .unwrap_or_default();
            let is_free = self.builder(at, recipe).reference(leaf.name, leaf.ty).is_none();
            let mut builder = self.builder(at, Recipe::default());
            if let Some(old) =
                draft.at_mut(&spot).filter(|old| is_free && builder.is_valid(leaf.ty, old))
                && let Some(new) = builder.invented(leaf.name, leaf.ty)
            {
                *old = new;
            }
        }
    }

    /// Makes the other parts of a request agree with its path: the id in the body, and `If-Match`.
    pub(super) fn align(&mut self, at: usize, draft: &mut Draft<'c>, changed: Option<&Spot>) {
        let operation = self.subjects[at].operation;
        let path = item_paths(operation).pop().filter(|path| path.template == template(operation));
        let Some(path) = path.filter(|_| !is_reading(operation)) else { return };
        let before = draft.clone();
        let address = Address::new(&path, &draft.ids());
        for (spot, leaf) in
            self.leaves(&before).into_iter().filter(|(spot, _)| changed != Some(spot))
        {
            let text = if leaf.name.eq_ignore_ascii_case("if-match") {
                self.read(&address)
                    .and_then(|exchange| exchange.response.header("etag").map(str::to_owned))
            } else {
                let is_top = match spot.pointer.split('/').collect::<Vec<_>>()[..] {
                    [_, _] => true,
                    [_, outer, _] => WRAPPERS.contains(&stem(outer)),
                    _ => false,
                };
                let is_key = is_top && key_names(&path).contains(&stem(leaf.name));
                address.ids.last().filter(|_| is_key).cloned()
            };
            let value = text.and_then(|text| typed(self.sampler.validator(), leaf.ty, &text));
            draft.at_mut(&spot).zip(value).into_iter().for_each(|(old, new)| *old = new);
        }
    }

    /// The strings and numbers of a request.
    pub(super) fn leaves<'d>(&self, draft: &'d Draft<'c>) -> Vec<(Spot, Leaf<'d>)> {
        let mut all = Vec::new();
        for (input, (Input { name, ty, .. }, value)) in
            draft.layout.inputs.iter().zip(&draft.values).enumerate()
        {
            let mut leaves = Vec::new();
            if let Some(value) = value {
                collect_leaves(
                    self.sampler.validator(),
                    Leaf { pointer: String::new(), name, ty },
                    value,
                    &mut leaves,
                );
            }
            all.extend(
                leaves
                    .into_iter()
                    .map(|leaf| (Spot { input, pointer: leaf.pointer.clone() }, leaf)),
            );
        }
        all
    }
}
