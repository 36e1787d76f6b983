//! Builds the values of requests from what the run knows.
//!
//! The [`RequestBuilder`] has the random numbers of a run, and no client. What it builds still has
//! to pass the guard.

mod replacements;

use std::rc::Rc;

use counterpart_model::{Contract, Place, Type};
use counterpart_values::names::{has_word, is_id, stem};
use counterpart_values::resources::Address;

use super::knowledge::{Knowledge, Renewal};
use crate::client::Client;
use crate::draft::{Draft, Input, Layout, Spot};
use crate::operation_index::OperationIndex;
use crate::provenance::is_unguessable;
use crate::values::{Builder, Recipe};
use crate::wire;
use crate::{Random, Sampler};
pub(super) use replacements::Rewritten;

pub(super) struct RequestBuilder<'c> {
    sampler: Sampler<'c>,
    /// Makes values unique. It has its own random numbers, so that the server's data does not
    /// affect the other values.
    unique_sampler: Sampler<'c>,
    /// The names of the header fields and cookies that the client sends with each request.
    supplied: Vec<(Place, String)>,
}

impl<'c> RequestBuilder<'c> {
    pub(super) fn new(contract: &'c Contract, seed: u64, client: &Client) -> Self {
        let parameters = contract.operations.iter().flat_map(|operation| &operation.parameters);
        let names = parameters.map(|parameter| &parameter.name.wire);
        let headers = names.filter(|name| client.header(name).is_some());
        let mut supplied: Vec<_> = headers.map(|name| (Place::Header, name.clone())).collect();
        supplied.dedup();

        let cookies = client.header("cookie").unwrap_or_default().split(';');
        let cookies = cookies.filter_map(|pair| pair.split_once('='));
        supplied.extend(cookies.map(|(name, _)| (Place::Cookie, name.trim().to_owned())));

        Self {
            sampler: Sampler::new(&contract.types, seed),
            unique_sampler: Sampler::new(&contract.types, !seed),
            supplied,
        }
    }

    /// A builder whose values don't use up this one's random numbers.
    pub(super) fn separate(&self, known: &Knowledge<'c>) -> Self {
        let sampler = || Sampler::new(&known.contract.types, known.plan.options.seed);
        Self { sampler: sampler(), unique_sampler: sampler(), supplied: self.supplied.clone() }
    }

    pub(super) fn random(&mut self) -> &mut Random {
        self.sampler.random()
    }

    /// Builds single values for a request to an operation.
    pub(super) fn values<'b>(
        &'b mut self,
        known: &'b Knowledge<'c>,
        at: OperationIndex,
        recipe: Recipe,
    ) -> Builder<'b, 'c> {
        Builder {
            sampler: &mut self.sampler,
            resources: &known.resources,
            hints: &known.plan.hints,
            named: &known.plan.options.values,
            operation: known.operation(at),
            recipe,
            opaque: 0,
            steps: 0,
        }
    }

    /// A valid request, whose path need not lead to a resource.
    pub(super) fn draft(
        &mut self,
        known: &Knowledge<'c>,
        at: OperationIndex,
        layout: &Rc<Layout<'c>>,
        recipe: Recipe,
    ) -> Option<Draft<'c>> {
        let supplied = layout.inputs.iter().filter(|input| self.is_supplied(input));
        let supplied: Vec<&str> = supplied.map(|input| input.name).collect();
        let is_supplied =
            |input: &Input<'_>| input.is_parameter() && supplied.contains(&input.name);

        let mut draft = self.values(known, at, recipe).draft(layout, &is_supplied)?;
        if wire::request(&draft).is_none() {
            // Text has no `null`, and no nested objects.
            draft.omit(|input| !input.is_required);
        }
        Some(draft)
    }

    /// The baseline of an operation, or else a valid request, for the resource at an address.
    pub(super) fn draft_for(
        &mut self,
        known: &Knowledge<'c>,
        at: OperationIndex,
        address: &Address,
    ) -> Option<Draft<'c>> {
        let mut draft = match known.baseline(at) {
            Some(baseline) => baseline.draft.clone(),
            None => {
                self.draft(known, at, known.operations[at].layouts.first()?, Recipe::default())?
            }
        };

        draft.aim(&known.validator, &address.ids);
        self.renew_texts(known, at, &mut draft, None);
        Some(draft)
    }

    /// Whether the client sends a parameter with each request.
    pub(super) fn is_supplied(&self, input: &Input<'_>) -> bool {
        self.supplied.iter().any(|(place, name)| input.is_in(*place) && name == input.name)
    }

    /// Gives the last parameter of the path a value at which nothing exists.
    pub(super) fn invent_target(
        &mut self,
        known: &Knowledge<'c>,
        at: OperationIndex,
        draft: &mut Draft<'c>,
    ) {
        let layout = Rc::clone(&draft.layout);
        let Some(index) = layout.path.last() else { return };
        let Some(input) = layout.inputs.get(*index) else { return };

        // The first choice would be the number 1.
        let recipe = Recipe { choice: 1, ..Recipe::default() };
        draft.set(*index, self.values(known, at, recipe).invented(input.name, &input.ty));
    }

    /// Invents new strings and ids for a request, except for the `changed` part and for references.
    pub(super) fn renew_texts(
        &mut self,
        known: &Knowledge<'c>,
        at: OperationIndex,

        draft: &mut Draft<'c>,
        changed: Option<&Spot>,
    ) {
        let baseline = known.baseline(at);
        let renews_all = baseline.is_some_and(|baseline| baseline.renewal >= Renewal::Texts);
        let recipe = baseline.map_or_default(|baseline| baseline.recipe);

        let keys = known.key_names(known.operations[at].target.path.as_ref());

        let before = draft.clone();
        for (spot, leaf) in known.leaves(&before) {
            // A large number stands in for one that may be a key.
            let is_large = before.at(&spot).is_some_and(|old| is_unguessable(&old.to_string()));
            let is_key = matches!(leaf.ty, Type::Integer(_))
                && (is_large || keys.contains(&stem(leaf.name)));
            let may_be_unique = matches!(leaf.ty, Type::Text(_)) || is_id(leaf.name) || is_key;
            // With a known key, the server repeats its first response.
            let is_wanted =
                (renews_all && may_be_unique) || has_word(leaf.name, &["idempotency", "nonce"]);

            // Items of a changed array may be equal on purpose.
            let is_changed = changed.is_some_and(|changed| {
                changed.contains(&spot) && before.at(changed).is_some_and(|part| !part.is_object())
            });
            let mut verbatim = known.operations[at].verbatim.iter();
            let is_verbatim = verbatim.any(|place| place.rsplit('/').next() == Some(leaf.name));
            if !is_wanted || is_changed || is_verbatim || before.layout.path.contains(&spot.input) {
                continue;
            }
            if self.values(known, at, recipe).reference(leaf.name, leaf.ty).is_some() {
                continue;
            }

            // An invalid value is the point of its request.
            let mut builder = self.values(known, at, Recipe::default());
            if let Some(old) = draft.at_mut(&spot).filter(|old| builder.is_valid(leaf.ty, old))
                && let Some(new) = builder.invented(if is_key { "id" } else { leaf.name }, leaf.ty)
            {
                *old = new;
            }
        }
    }
}
