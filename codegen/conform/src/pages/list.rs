//! The first request of a list, and the parameter for the size of its pages.

use std::ops::RangeInclusive;

use counterpart::client::{ListStart, Tolerance};
use counterpart::message::RequestSpec;
use counterpart_core::names::folded;
use counterpart_model::{
    ApiKeyPlace, Contract, Operation, PageInput, Paging, PagingStyle, Place, SchemeKind, Type,
    Types,
};
use counterpart_values::resources::percent_encoded;
use serde_json::{Value, json};

use super::PageCheck;
use super::rule::{text, texts};
use super::walk::pointer;
use crate::Sampler;
use crate::client::{Client, Request};
use crate::draft::{Draft, Input, Layout, Spot};
use crate::http::Calls;
use crate::resources::Resources;
use crate::values::{Builder, Fill, Recipe};
use crate::wire;

/// Names of the page size, without punctuation. An operation that can page in two ways has one name
/// of each list.
const PAGE_SIZES: &[&str] =
    &["perpage", "pagesize", "hitsperpage", "itemsperpage", "resultsperpage", "pagelen"];
const LIMITS: &[&str] = &[
    "limit",
    "pagelimit",
    "maxresults",
    "maxpagesize",
    "maxitems",
    "maxrecords",
    "maxkeys",
    "maxitemcount",
    "xmsmaxitemcount",
    "top",
    "take",
    "size",
    "count",
    "rows",
    "max",
];

/// An operation with a rule, and the values of its requests.
pub(super) struct List<'c> {
    pub(super) operation: &'c Operation,
    pub(super) paging: &'c Paging,
    pub(super) types: &'c Types,
    /// `None` if no parameter is known to set the size of a page.
    pub(super) size: Option<Size>,
    draft: Draft<'c>,
    spec: &'static RequestSpec,
    /// The pairs of the query that are no parameters, encoded.
    constants: Vec<String>,
    properties: Option<&'static [&'static str]>,
    tolerance: Tolerance,
}

/// The parameter for the size of a page.
pub(super) struct Size {
    spot: Spot,
    pub(super) allowed: RangeInclusive<u64>,
}

impl<'c> List<'c> {
    /// The error is the reason why there is no request.
    pub(super) fn new(
        settings: &PageCheck,
        client: &Client,
        contract: &'c Contract,
        (operation, paging): (&'c Operation, &'c Paging),
    ) -> Result<Self, String> {
        if !operation.method.is_safe() && settings.options.calls == Calls::Reading {
            return Err("not called: it may modify data (pass `--all` to include it)".to_owned());
        }

        let draft = first_request(settings, client, contract, operation)?;
        // The pager sets the position, and an invented one would start in the middle.
        let position = paging.style.input().and_then(|input| spot(&draft, input));
        let draft = position.and_then(|spot| draft.without(&spot)).unwrap_or(draft);

        let spec = RequestSpec {
            name: "",
            method: operation.method.as_str(),
            path: text(&operation.path.text),
            rivals: &[],
            security: &[],
            fields: &[],
        };
        Ok(Self {
            operation,
            paging,
            types: &contract.types,
            size: size(&draft, operation, paging, &contract.types),
            draft,
            spec: Box::leak(Box::new(spec)),
            constants: constants(&settings.options.values, contract, operation),
            properties: declared_properties(operation, &contract.types),
            tolerance: settings.tolerance,
        })
    }

    /// The request without a position, and the same for the runtime. `None` if one of its values
    /// cannot be written.
    pub(super) fn start(&self, client: &Client, size: Option<u64>) -> Option<(Request, ListStart)> {
        let mut draft = self.draft.clone();
        if let Some((parameter, size)) = self.size.as_ref().zip(size) {
            insert(&mut draft, &parameter.spot, size.into());
        }

        let request = wire::request(&draft)?;
        let (path, query) = request.path.split_once('?').unwrap_or((&request.path, ""));
        let is_parameter = |pair: &&str| self.constants.iter().all(|constant| constant != pair);
        let parameters: Vec<&str> = query.split('&').filter(is_parameter).collect();
        let start = ListStart {
            spec: self.spec,
            base: client.base().parse().ok(),
            path: path.to_owned(),
            parameters: parameters.join("&"),
            constants: self.constants.join("&"),
            body: request.body.clone().map(Into::into),
            properties: self.properties,
            tolerance: self.tolerance,
        };
        Some((request, start))
    }
}

/// A request with the user's values, and with whatever else is required.
fn first_request<'c>(
    settings: &PageCheck,
    client: &Client,
    contract: &'c Contract,
    operation: &'c Operation,
) -> Result<Draft<'c>, String> {
    let named = &settings.options.values;
    let unknown = "failed to generate a valid request; pass the required values with `--value`";
    let layout = Layout::all(operation).into_iter().next().ok_or(unknown)?;

    // An invented id would only find nothing.
    let lacks_value = |input: &&Input<'_>| {
        input.is_in(Place::Path)
            && named.iter().all(|(name, _)| name != input.name)
            && input.origin.is_none_or(|origin| settings.hints.examples(origin).is_empty())
    };
    let flags = layout.inputs.iter().filter(lacks_value);
    let flags: Vec<String> = flags.map(|input| format!("--value {}=VALUE", input.name)).collect();
    if !flags.is_empty() {
        return Err(format!("not called: set its path parameters with `{}`", flags.join(" ")));
    }

    let mut builder = Builder {
        sampler: &mut Sampler::new(&contract.types, settings.options.seed),
        resources: &Resources::new(contract),
        hints: &settings.hints,
        named,
        operation,
        recipe: Recipe { fill: Fill::Nothing, uses_examples: false, choice: 0 },
        opaque: 0,
        steps: 0,
    };
    let is_supplied =
        |input: &Input<'_>| input.is_in(Place::Header) && client.header(input.name).is_some();
    let mut draft = builder.draft(&layout, &is_supplied).ok_or(unknown)?;

    // The example of a body would bring its filters along.
    builder.recipe.uses_examples = true;
    for (at, input) in layout.inputs.iter().enumerate() {
        if input.is_parameter() && draft.value(at).is_some() {
            draft.set(at, builder.input(input));
        } else if input.name.is_empty() {
            for member in contract.types.properties_of(&input.ty) {
                let Some(value) = builder.named(&member.name.wire, &member.ty) else { continue };
                draft.insert(&Spot::root(at).below(&member.name.wire), value);
            }
        }
    }
    Ok(draft)
}

fn spot(draft: &Draft<'_>, input: &PageInput) -> Option<Spot> {
    let (place, name, path) = match input {
        PageInput::Query(name) => (Some(Place::Query), name.as_str(), &[][..]),
        PageInput::Header(name) => (Some(Place::Header), name.as_str(), &[][..]),
        PageInput::Body(path) => (None, "", path.as_slice()),
    };
    let is_it = |one: &Input<'_>| one.name == name && place.is_none_or(|place| one.is_in(place));
    let Some(input) = draft.layout.inputs.iter().position(is_it) else {
        let (object, property) = name.strip_suffix(']')?.rsplit_once('[')?;
        let object = spot(draft, &PageInput::Query(object.to_owned()))?;
        return Some(object.below(property));
    };
    Some(Spot { input, pointer: pointer(path) })
}

/// Sets a value, and creates the objects around it.
fn insert(draft: &mut Draft<'_>, spot: &Spot, value: Value) {
    if let Some(parent) = spot.parent().filter(|parent| draft.at(parent).is_none()) {
        insert(draft, &parent, json!({}));
    }
    draft.insert(spot, value);
}

/// The `limit` of the rule, or else a parameter with a usual name.
fn size(draft: &Draft<'_>, operation: &Operation, paging: &Paging, types: &Types) -> Option<Size> {
    let anchor = paging.limit.as_ref().or(paging.style.input());
    let mut inputs: Vec<(PageInput, &str, &Type)> = Vec::new();
    // In a `deepObject`, the size is next to the position.
    for parameter in &operation.parameters {
        let properties = parameter.bracketed_properties(types).into_iter();
        let properties: Vec<_> = properties
            .map(|(name, one)| (PageInput::Query(name), one.name.wire.as_str(), &one.ty))
            .collect();
        if properties.iter().any(|(input, ..)| Some(input) == anchor) {
            inputs.extend(properties);
        }
    }
    for input in &draft.layout.inputs {
        if input.is_in(Place::Query) {
            inputs.push((PageInput::Query(input.name.to_owned()), input.name, &input.ty));
        } else if input.is_in(Place::Header) {
            inputs.push((PageInput::Header(input.name.to_owned()), input.name, &input.ty));
        } else if input.name.is_empty() {
            // In a body, the size is next to the position.
            let outer = match anchor {
                Some(PageInput::Body(path)) => {
                    path.split_last().map_or(&[][..], |(_, outer)| outer)
                }
                _ => &[],
            };
            let objects = types.values_at(&input.ty, outer);
            for member in objects.into_iter().flat_map(|object| types.properties_of(object)) {
                let path = [outer, std::slice::from_ref(&member.name.wire)].concat();
                inputs.push((PageInput::Body(path), &member.name.wire, &member.ty));
            }
        }
    }

    let is_offset = matches!(paging.style, PagingStyle::Offset { .. });
    let names = if is_offset { [LIMITS, PAGE_SIZES] } else { [PAGE_SIZES, LIMITS] }.concat();
    let by_rule = inputs.iter().find(|(input, ..)| Some(input) == paging.limit.as_ref());
    let (input, _, ty) = by_rule.or_else(|| {
        names.iter().find_map(|usual| inputs.iter().find(|(_, name, _)| folded(name) == *usual))
    })?;

    let bound = |number: i128| u64::try_from(number.max(1)).unwrap_or(u64::MAX);
    let allowed = match types.values_at(ty, &[]).first()? {
        Type::Integer(integer) => bound(integer.minimum)..=bound(integer.maximum),
        Type::Number(_) | Type::Text(_) | Type::Json => 1..=u64::MAX,
        _ => return None,
    };
    Some(Size { spot: spot(draft, input)?, allowed })
}

/// The query in the operation's path, and the user's API keys for the query.
fn constants(
    values: &[(String, String)],
    contract: &Contract,
    operation: &Operation,
) -> Vec<String> {
    let is_key = |name: &str| {
        let mut kinds = contract.schemes.iter().map(|scheme| &scheme.kind);
        kinds.any(|kind| matches!(kind, SchemeKind::ApiKey(ApiKeyPlace::Query, key) if key == name))
    };
    let keys = values.iter().filter(|(name, _)| is_key(name));
    let pairs = operation.path.query.iter().chain(keys);
    pairs
        .map(|(name, value)| format!("{}={}", percent_encoded(name), percent_encoded(value)))
        .collect()
}

/// `None` if the response may have any property.
fn declared_properties(operation: &Operation, types: &Types) -> Option<&'static [&'static str]> {
    let body = operation.page_body()?.ty;
    let is_open = |ty: &&Type| matches!(ty, Type::Json | Type::Map(_));
    if types.values_at(body, &[]).iter().any(is_open) {
        return None;
    }
    let names: Vec<String> = types.properties_of(body).map(|one| one.name.wire.clone()).collect();
    Some(texts(&names))
}
