//! Reads each list and singleton before the first test, to compare them after the last.
//! A run that writes also reads one item of each kind, since a list may omit some properties.
//!
//! The reads have their own random numbers and their own time, and the run only learns from one
//! when a test makes the same request.
//!
//! They follow the search for the base path, so they never reach another candidate. Even a `GET`
//! may change data, so if the search has already sent the same request, its response is used.

use counterpart_model::{Content, Method, Operation, Place, Shape, Type};
use counterpart_values::json::constant;
use counterpart_values::names::has_word;
use counterpart_values::resources::{Address, item_paths, items_in, json_response, last_segment};
use serde_json::json;

use crate::campaign::builder::RequestBuilder;
use crate::campaign::existing_data::{
    MAX_READS,
    snapshot::{FirstResponse, Responses, Snapshot, content, is_list},
};
use crate::campaign::knowledge::Knowledge;
use crate::campaign::lists::{Views, read_draft, read_large_pages};
use crate::campaign::probe::{Probe, USUAL};
use crate::campaign::sender::Sender;
use crate::campaign::session::Session;
use crate::campaign::session::targets::MAX_TARGETS;
use crate::draft::Draft;
use crate::names::{is_destructive_option, is_query};
use crate::operation_index::OperationIndex;
use crate::values::{Fill, Recipe};

/// The page size for a second look at a list. Most servers allow it.
const PAGE_SIZE: i128 = 100;
/// Words in the names of parameters that select a part of a list, often by default.
const FILTERS: [&str; 3] = ["state", "status", "type"];
/// Maximum number of a filter's values that are read.
const MAX_FILTER_VALUES: usize = 8;
/// Filters are only tried while fewer responses are recorded, since they multiply the requests.
const FILTER_BUDGET: usize = 20;
/// Budget of nested reads, divided equally among the operations.
const NESTED_READS: usize = 40;
/// The last segments of a `POST` that may return a page. `pages` is usually a collection.
const PAGING_SEGMENTS: [&str; 5] = ["page", "paged", "paging", "pagination", "browse"];

pub(crate) struct FirstReads<'s, 'c> {
    known: &'s Knowledge<'c>,
    builder: RequestBuilder<'c>,
    sender: &'s mut Sender,
    snapshot: &'s mut Snapshot,
    /// The responses from the search for the base path. The tests repeat those requests.
    samples: Responses,
    /// The items of the lists so far, below which there may be other lists.
    listed: Vec<Address>,
}

impl<'s, 'c> FirstReads<'s, 'c> {
    pub(crate) fn run(
        Session { known, builder, sender, existing, .. }: &'s mut Session<'c>,
        samples: Responses,
    ) {
        let mut order = known.operations.select(|at| is_read_first(known, at));
        // Lists come first, in case a request like `GET /queue/next` removes one of their items.
        // Outer lists provide the parents for nested ones.
        order.sort_by_cached_key(|at| {
            let operation = known.operation(*at);
            let is_list = known.resources.kinds.collected_by(operation).is_some()
                || declares_list(known, operation);
            let is_plural = last_segment(operation).ends_with('s');
            let depth = item_paths(operation).len();
            (is_item(operation), !is_list, depth, !is_plural, operation.path.segments.len())
        });

        let start = sender.now();
        let builder = builder.separate(known);
        let snapshot = &mut existing.snapshot;
        let mut reads = Self { known, builder, sender, snapshot, samples, listed: Vec::new() };
        // A low `--requests` asks for a light run.
        let budget = NESTED_READS.min(known.plan.options.requests);
        for &at in &order {
            for parent in reads.parents(at, budget / order.len()) {
                if reads.read(at, parent.as_ref()).is_none() && parent.is_none() {
                    reads.snapshot.unread.insert(reads.known.title(at));
                }
            }
        }
        reads.sender.discount_since(start);
    }

    /// The existing resources to read an operation for, or one `None` if its path needs none.
    /// Returns up to `share` or [`MAX_TARGETS`] parents, whichever is larger, but one for an item.
    fn parents(&self, at: OperationIndex, share: usize) -> Vec<Option<Address>> {
        let operation = self.known.operation(at);
        let paths = item_paths(operation);
        let has_unnamed = paths.iter().any(|path| self.known.plan.value(&path.parameter).is_none());
        let Some(path) = paths.last().filter(|_| has_unnamed) else { return vec![None] };

        let parents = self.listed.iter().filter(|parent| {
            parent.template == path.template && self.known.fits_named_ids(&paths, parent)
        });
        // Fetching an item may mark it as read.
        let limit = if is_item(operation) { 1 } else { share.max(MAX_TARGETS) };
        parents.take(limit).cloned().map(Some).collect()
    }

    /// Tries the request with only the user's filters first, since it shows the most.
    fn read(&mut self, at: OperationIndex, parent: Option<&Address>) -> Option<()> {
        for (fill, uses_examples) in [(Fill::Nothing, false), (Fill::Least, true)] {
            if self.snapshot.responses.len() >= MAX_READS || self.sender.is_interrupted() {
                break;
            }

            let draft = self.draft(at, parent, Recipe { fill, uses_examples, choice: 0 })?;
            let request = self.known.clear(at, &Probe::valid(draft.clone(), USUAL)).ok()?;
            let response = if let Some(sample) = self.samples.remove(request.request()) {
                sample
            } else {
                let response = self.sender.read(&request)?;
                // A 500 is always a bug. Other errors may be temporary, like a 503 during startup.
                if matches!(response.status, 200..300 | 500) {
                    self.snapshot.unchecked.insert(request.request().clone(), response.clone());
                }
                response
            };
            if matches!(response.status, 400 | 422) {
                continue;
            }

            let body = content(&response)?;
            let operation = draft.layout.operation;
            let is_list = !is_item(operation) && is_list(self.known, operation, &body);
            let first = FirstResponse { at, request, parent: draft.last_address(), body, is_list };
            self.keep(&draft, first);
            return Some(());
        }
        None
    }

    fn draft(
        &mut self,
        at: OperationIndex,
        parent: Option<&Address>,
        recipe: Recipe,
    ) -> Option<Draft<'c>> {
        let layout = self.known.operations[at].layouts.first()?;
        let mut draft = self.builder.draft(self.known, at, layout, recipe)?;
        if let Some(parent) = parent {
            draft.aim(&self.known.validator, &parent.ids);
        }

        // A free-form body gets a made-up entry, which the server may take for a filter.
        let body = layout.operation.parameters.len();
        let allows_empty =
            layout.inputs.get(body).is_some_and(|input| self.known.is_valid(&input.ty, &json!({})));
        if recipe.fill == Fill::Nothing && allows_empty {
            draft.set(body, Some(json!({})));
        }

        let values = self.builder.values(self.known, at, recipe);
        for (input, value) in layout.inputs.iter().zip(&mut draft.values) {
            if let Some(value) = value {
                values.insert_named(&input.ty, value);
            }
        }

        // Even if the user passed `clear=true`, the data is recorded first.
        draft.omit(is_destructive_option);
        Some(draft)
    }

    /// Adds a response to the snapshot, along with a list's larger page and filtered views.
    fn keep(&mut self, draft: &Draft<'c>, first: FirstResponse) {
        let addresses = first.items(self.known).into_iter().filter_map(|seen| seen.address);
        for address in addresses.take(NESTED_READS) {
            if !self.listed.contains(&address) {
                self.listed.push(address);
            }
        }

        let FirstResponse { at, request, parent, body, is_list } = first;
        let length = items_in(&body).count();
        let mut views = Vec::new();
        // The larger page comes first, so that test data doesn't push its items out of sight.
        if is_list && length > 0 {
            views = read_large_pages(self.known, self.sender, (at, draft), &[PAGE_SIZE]);
            views.retain(|(_, body)| items_in(body).count() >= length);
        }
        views.push((request, body));
        if is_list && self.snapshot.responses.len() < FILTER_BUDGET {
            views.extend(self.read_filtered(at, draft));
        }

        for (request, body) in views {
            let parent = parent.clone();
            self.snapshot.responses.push(FirstResponse { at, request, parent, body, is_list });
        }
    }

    /// Reads a list with each value of an enum filter, like `?state=closed`, unless the user
    /// set that filter.
    fn read_filtered(&mut self, at: OperationIndex, draft: &Draft<'c>) -> Views {
        let types = &self.known.contract.types;
        let mut views = Vec::new();
        for (index, input) in draft.layout.inputs.iter().enumerate() {
            if input.is_in(Place::Query)
                && has_word(input.name, &FILTERS)
                && self.known.plan.value(input.name).is_none()
                && let Type::Named(id) = types.behind(&input.ty)
                && let Shape::Enum(set) = &types.get(*id).shape
            {
                for variant in set.variants.iter().take(MAX_FILTER_VALUES) {
                    let filtered = draft.with(index, constant(&variant.value));
                    views.extend(read_draft(self.known, self.sender, at, filtered));
                }
            }
        }
        views
    }
}

/// Whether both the path and the document say that a `POST` returns a page, like `/notes/page`.
fn is_page(known: &Knowledge<'_>, operation: &Operation) -> bool {
    let summary = operation.docs.summary.as_deref().unwrap_or_default();
    let says_create = |text| has_word(text, &["create", "creates", "add", "adds", "new", "save"]);
    PAGING_SEGMENTS.contains(&last_segment(operation))
        && declares_list(known, operation)
        && !known.resources.kinds.is_creator(operation)
        && !says_create(&operation.names.wire)
        && !says_create(summary)
}

/// Whether the document says that a response is an array, or has one within two levels. An
/// object with an `id` is a single resource.
pub(super) fn declares_list(known: &Knowledge<'_>, operation: &Operation) -> bool {
    let types = &known.contract.types;
    let is_array = |ty| matches!(types.behind(ty), Type::Array(_));
    let has_array = |ty| is_array(ty) || types.properties_of(ty).any(|one| is_array(&one.ty));
    let has_id = |ty| types.properties_of(ty).any(|one| one.name.wire == "id");
    json_response(operation)
        .filter(|ty| !has_id(*ty))
        .is_some_and(|ty| is_array(ty) || types.properties_of(ty).any(|one| has_array(&one.ty)))
}

/// Returns true if the path ends with a parameter, like `/notes/{id}`.
fn is_item(operation: &Operation) -> bool {
    last_segment(operation).ends_with('}')
}

fn is_read_first(known: &Knowledge<'_>, at: OperationIndex) -> bool {
    let operation = known.operation(at);
    let is_read = match operation.method {
        Method::Get => known.is_plain_read(at),
        // An operation ID alone is too little evidence to send a `POST` ahead of the tests.
        Method::Post if is_query(last_segment(operation)) => {
            known.is_query(operation) && known.operations[at].skip.is_none()
        }
        Method::Post => is_page(known, operation) && known.may_sample(at),
        _ => false,
    };
    let mut media = operation.responses.iter().flat_map(|response| &response.media);
    is_read
        && (!is_item(operation)
            || (known.plan.allows_writes() && json_response(operation).is_some()))
        && !media
            .any(|media| matches!(media.content, Content::EventStream(_) | Content::JsonLines(_)))
}
