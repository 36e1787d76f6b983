//! Reads each list and singleton before the first test, to compare them after the last.
//!
//! The reads have their own random numbers and their own time, and the run learns nothing else
//! from them. So the tests are the same with and without them.
//!
//! Even a `GET` may change data, so the reads also precede the samples that find the base path.
//! Each candidate gets its own snapshot, and the chosen one is completed afterward.
//!
//! A `POST` like `/notes/page` may be a query without being named like one. If the tests would send
//! it anyway, it's read last, with nothing but paging values, and has to list the same items twice.

use counterpart_model::{Content, Method, Operation, Type};
use counterpart_values::names::has_word;
use counterpart_values::resources::{Address, item_paths, items_in, json_response, last_segment};
use serde_json::{Value, json};

use crate::http::campaign::builder::RequestBuilder;
use crate::http::campaign::existing_data::{
    MAX_READS,
    snapshot::{FirstResponse, Snapshot, content, is_list},
};
use crate::http::campaign::knowledge::Knowledge;
use crate::http::campaign::lists::{PAGING, read_large_pages};
use crate::http::campaign::probe::{Probe, USUAL};
use crate::http::campaign::sender::Sender;
use crate::http::campaign::session::Session;
use crate::http::campaign::session::targets::MAX_TARGETS;
use crate::http::draft::Draft;
use crate::http::names::{is_destructive_option, is_query};
use crate::http::operation_index::OperationIndex;
use crate::http::values::{Fill, Recipe};

/// The page size for a second look at a list. Most servers allow it.
const PAGE_SIZE: i128 = 100;
/// A candidate for the base path gets no more reads if this many fail before any succeeds.
const MAX_MISSES: usize = 4;

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum BasePath {
    Candidate,
    Chosen,
}

pub(crate) struct FirstReads<'s, 'c> {
    known: &'s Knowledge<'c>,
    builder: RequestBuilder<'c>,
    sender: &'s mut Sender,
    snapshot: &'s mut Snapshot,
}

impl<'s, 'c> FirstReads<'s, 'c> {
    pub(crate) fn run(
        Session { known, builder, sender, existing, .. }: &'s mut Session<'c>,
        base: BasePath,
    ) {
        let mut order = known.operations.select(|at| is_list_or_singleton(known, at));
        // Lists come first, in case a request like `GET /queue/next` removes one of their items.
        order.sort_by_cached_key(|at| {
            let operation = known.operation(*at);
            let kind = known.resources.kinds.collected_by(operation);
            let is_plural = last_segment(operation).ends_with('s');
            (
                is_doubtful(known, operation),
                // These lists provide the parents for deeper paths.
                kind.map_or(usize::MAX, |_| item_paths(operation).len()),
                !declares_list(known, operation),
                operation.method == Method::Get && !is_plural,
                !has_word(last_segment(operation), &PAGING),
                operation.path.segments.len(),
            )
        });

        let start = sender.now();
        let builder = builder.separate(known);
        let mut reads = Self { known, builder, sender, snapshot: &mut existing.snapshot };
        for at in order.into_iter().skip(reads.snapshot.progress) {
            let is_futile =
                reads.snapshot.responses.is_empty() && reads.snapshot.unread.len() >= MAX_MISSES;
            if base == BasePath::Candidate && (is_futile || is_doubtful(known, known.operation(at)))
            {
                break;
            }

            reads.snapshot.progress += 1;
            for parent in reads.parents(at) {
                if reads.read(at, parent.as_ref()).is_none() && parent.is_none() {
                    reads.snapshot.unread.insert(reads.known.title(at));
                }
            }
        }
        reads.sender.discount_since(start);
    }

    /// The existing resources to read an operation for, or one `None` if its path needs none.
    fn parents(&self, at: OperationIndex) -> Vec<Option<Address>> {
        let paths = item_paths(self.known.operation(at));
        let has_unnamed = paths.iter().any(|path| self.known.plan.value(&path.parameter).is_none());
        let Some(path) = paths.last().filter(|_| has_unnamed) else { return vec![None] };

        let parents = self.snapshot.listed.iter().filter(|parent| {
            parent.template == path.template && self.known.fits_named_ids(&paths, parent)
        });
        parents.take(MAX_TARGETS).cloned().map(Some).collect()
    }

    /// Tries the request without any filter first, since it shows the most.
    fn read(&mut self, at: OperationIndex, parent: Option<&Address>) -> Option<()> {
        for (fill, uses_examples) in [(Fill::Nothing, false), (Fill::Least, true)] {
            if self.snapshot.responses.len() >= MAX_READS || self.sender.is_interrupted() {
                break;
            }

            let draft = self.draft(at, parent, Recipe { fill, uses_examples, choice: 0 })?;
            let needs_proof = is_doubtful(self.known, draft.layout.operation);
            if needs_proof && !draft.present().all(|(input, value)| is_paging(input.name, value)) {
                break;
            }

            let request = self.known.clear(at, &Probe::valid(draft.clone(), USUAL)).ok()?;
            let response = self.sender.read(&request)?;
            if matches!(response.status, 400 | 422) {
                continue;
            }

            let body = content(&response)?;
            let is_list = is_list(self.known, draft.layout.operation, &body);
            let first = FirstResponse { at, request, parent: draft.last_address(), body, is_list };
            if needs_proof && !self.lists_same_items_again(&first)? {
                break;
            }
            self.keep(&draft, first);
            return Some(());
        }
        None
    }

    /// Compares IDs where there are any, since an item may have a clock.
    fn lists_same_items_again(&mut self, first: &FirstResponse) -> Option<bool> {
        // An action may respond with `{"errors": []}`.
        items_in(&first.body).next()?;

        let again = content(&self.sender.read(&first.request)?)?;
        let ids = |body| items_in(body).map(|item| item.get("id").unwrap_or(item));
        Some(ids(&first.body).eq(ids(&again)))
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

        // Even if the user passed `clear=true`, the data is recorded first.
        draft.omit(is_destructive_option);
        Some(draft)
    }

    /// Adds a response to the snapshot, and a larger page if the list has one.
    fn keep(&mut self, draft: &Draft<'c>, first: FirstResponse) {
        let at = first.at;
        let length = items_in(&first.body).count();
        let pages = if first.is_list && length > 0 {
            read_large_pages(self.known, self.sender, (at, draft), &[PAGE_SIZE])
        } else {
            Vec::new()
        };

        let addresses = first.items(self.known).into_iter().filter_map(|seen| seen.address);
        for address in addresses.take(MAX_TARGETS) {
            if !self.snapshot.listed.contains(&address) {
                self.snapshot.listed.push(address);
            }
        }

        // The larger page comes first, so that test data doesn't push its items out of sight.
        for (request, body) in
            pages.into_iter().filter(|(_, body)| items_in(body).count() >= length)
        {
            let parent = first.parent.clone();
            self.snapshot.responses.push(FirstResponse {
                at,
                request,
                parent,
                body,
                is_list: true,
            });
        }
        self.snapshot.responses.push(first);
    }
}

/// Whether an operation is a `POST` whose path doesn't show that it's a query.
fn is_doubtful(known: &Knowledge<'_>, operation: &Operation) -> bool {
    operation.method == Method::Post
        && !(known.is_query(operation) && is_query(last_segment(operation)))
}

/// Whether a value at most selects a page. The guard can't judge others before it knows the keys.
fn is_paging(name: &str, value: &Value) -> bool {
    match value {
        Value::Object(properties) => properties.iter().all(|(name, value)| is_paging(name, value)),
        _ => has_word(name, &PAGING),
    }
}

/// Whether the document says that a response is an array, or has one within two levels.
fn declares_list(known: &Knowledge<'_>, operation: &Operation) -> bool {
    let types = &known.contract.types;
    let is_array = |ty| matches!(types.behind(ty), Type::Array(_));
    let has_array = |ty| is_array(ty) || types.properties_of(ty).any(|one| is_array(&one.ty));
    json_response(operation)
        .is_some_and(|ty| is_array(ty) || types.properties_of(ty).any(|one| has_array(&one.ty)))
}

fn is_list_or_singleton(known: &Knowledge<'_>, at: OperationIndex) -> bool {
    let operation = known.operation(at);
    let is_read = match operation.method {
        Method::Get => known.is_plain_read(at),
        Method::Post if known.is_query(operation) => known.operations[at].skip.is_none(),
        Method::Post => {
            known.may_sample(at)
                && !known.is_addition(operation)
                && (declares_list(known, operation) || has_word(last_segment(operation), &PAGING))
        }
        _ => false,
    };
    let mut media = operation.responses.iter().flat_map(|response| &response.media);
    is_read
        && !last_segment(operation).ends_with('}')
        && !media
            .any(|media| matches!(media.content, Content::EventStream(_) | Content::JsonLines(_)))
}
