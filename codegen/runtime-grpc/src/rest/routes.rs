//! Finds the method that an HTTP request calls.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use counterpart_core::path_template::{PathTemplate, Segment};
use prost_reflect::{DescriptorPool, FieldDescriptor, MessageDescriptor, MethodDescriptor};
use tonic::codegen::http::{Method, Uri};

use super::masks::{Clues, Masks, is_read_mask, mask_fields};
use crate::bindings::{Binding, RestBindings};
use crate::json::Tables;

/// The `kind` of a custom rule that accepts every HTTP method.
const ANY_METHOD: &str = "*";

#[derive(Debug, Clone, Default)]
pub(super) struct Routes {
    /// All routes, the more specific ones first.
    sorted: Vec<Arc<Route>>,
    /// The first route of each method. Unlike the descriptors, this excludes strict services.
    by_grpc_path: BTreeMap<&'static str, Arc<Route>>,
}

/// A binding whose names are resolved.
#[derive(Debug)]
pub(super) struct Route {
    http_method: &'static str,
    pub(super) template: PathTemplate,
    pub(super) grpc_uri: Uri,
    pub(super) method: MethodDescriptor,
    /// Whether the method is client- or server-streaming. Caching this saves about 100 instructions
    /// per Connect call.
    pub(super) has_stream: bool,
    /// The field tables of the method's contract.
    pub(super) tables: Arc<Tables>,
    /// For each variable of the template, the fields that lead from the request to its value.
    pub(super) path_fields: Vec<Vec<FieldDescriptor>>,
    /// The part of the request that is in the body, if there is one.
    pub(super) body: Option<Part>,
    pub(super) response_body: Part,
    /// The field of a `PATCH` request that lists the properties of the body.
    pub(super) update_mask: Option<FieldDescriptor>,
    pub(super) masks: Option<Arc<Masks>>,
}

#[derive(Debug)]
pub(super) enum Part {
    Whole,
    Field(FieldDescriptor),
}

pub(super) struct Matched {
    pub(super) route: Arc<Route>,
    /// The text of each variable, still percent-encoded.
    pub(super) variables: Vec<String>,
}

pub(super) enum Unmatched {
    Path,
    /// The path has only these HTTP methods.
    Method(Vec<&'static str>),
}

impl Routes {
    pub(super) fn add(&mut self, contract: RestBindings) {
        let pool = crate::json::pool(contract.file_descriptor_set)
            .expect("the generator has compiled the protos");
        let mut tables = Tables::new(&pool);
        tables.guards = contract.field_guards;
        let tables = Arc::new(tables);
        for binding in contract.bindings {
            let route = Route::new(binding, &pool, Arc::clone(&tables));
            let route = Arc::new(route.expect("the generator has checked the rule"));
            self.by_grpc_path.entry(binding.grpc_path).or_insert_with(|| Arc::clone(&route));
            self.sorted.push(route);
        }
        self.sorted.sort_by_cached_key(|route| {
            (route.template.precedence(), route.http_method == ANY_METHOD)
        });
    }

    /// Returns a route of the method at `/package.Service/Method`.
    pub(super) fn find_by_grpc_path(&self, path: &str) -> Option<&Arc<Route>> {
        self.by_grpc_path.get(path)
    }

    /// Returns true if a `GET` route matches this path, and no other.
    pub(super) fn has_exact_get(&self, path: &str) -> bool {
        let is_literal = |segment: &Segment| matches!(segment, Segment::Literal(_));
        let found = self.find(&Method::GET, path);
        found.is_ok_and(|matched| matched.route.template.segments.iter().all(is_literal))
    }

    pub(super) fn find(&self, method: &Method, path: &str) -> Result<Matched, Unmatched> {
        // The verb in `GET /books/1:lend` is no part of a name, also if only `POST` has it. Routes
        // with a verb are sorted first.
        let mut with_verb = self.sorted.iter().take_while(|route| route.template.verb.is_some());
        let has_verb =
            path.contains(':') && with_verb.any(|route| route.template.capture(path).is_some());
        let candidates =
            self.sorted.iter().filter(|route| !has_verb || route.template.verb.is_some());

        let has_method =
            |route: &&Arc<Route>| [method.as_str(), ANY_METHOD].contains(&route.http_method);
        for route in candidates.clone().filter(has_method) {
            if let Some(variables) = route.template.capture(path) {
                let variables = variables.into_iter().map(str::to_owned).collect();
                return Ok(Matched { route: Arc::clone(route), variables });
            }
        }

        let others = candidates.filter(|route| route.template.capture(path).is_some());
        let allowed: BTreeSet<_> = others.map(|route| route.http_method).collect();
        if allowed.is_empty() {
            return Err(Unmatched::Path);
        }
        Err(Unmatched::Method(allowed.into_iter().collect()))
    }
}

impl Route {
    /// Returns true if the request body is an `HttpBody`.
    pub(super) fn takes_upload(&self) -> bool {
        self.body.as_ref().is_some_and(|body| body.is_raw(&self.method.input()))
    }

    fn new(binding: &Binding, pool: &DescriptorPool, tables: Arc<Tables>) -> Option<Self> {
        let (service, name) = binding.grpc_path.strip_prefix('/')?.split_once('/')?;
        let service = pool.get_service_by_name(service)?;
        let method = service.methods().find(|method| method.name() == name)?;
        let request = method.input();
        let template = PathTemplate::parse(binding.template).ok()?;
        let path_fields =
            template.variables.iter().map(|variable| fields_along(&request, &variable.field));
        let path_fields: Vec<_> = path_fields.collect::<Option<_>>()?;
        let body =
            if binding.body.is_empty() { None } else { Some(Part::new(&request, binding.body)?) };
        let update_mask = match &body {
            Some(Part::Field(field)) if binding.http_method == "PATCH" => {
                update_mask(&request, field)
            }
            _ => None,
        };
        let is_patch = binding.http_method == "PATCH";
        let clues =
            Clues { method: &method, is_patch, body: body.as_ref(), path_fields: &path_fields };
        let masks = Masks::new(&clues).map(Arc::new);
        let response_body = Part::new(&method.output(), binding.response_body)?;
        let http_method = binding.http_method;
        let grpc_uri = binding.grpc_path.parse().ok()?;
        Some(Self {
            http_method,
            template,
            grpc_uri,
            has_stream: method.is_client_streaming() || method.is_server_streaming(),
            method,
            tables,
            path_fields,
            body,
            response_body,
            update_mask,
            masks,
        })
    }
}

impl Part {
    fn new(message: &MessageDescriptor, name: &str) -> Option<Self> {
        match name {
            "" | "*" => Some(Self::Whole),
            _ => message.get_field_by_name(name).map(Self::Field),
        }
    }

    /// Returns true if this part of a message is a `google.api.HttpBody`, whose bytes are sent in
    /// place of JSON.
    pub(super) fn is_raw(&self, message: &MessageDescriptor) -> bool {
        const HTTP_BODY: &str = "google.api.HttpBody";
        match self {
            Self::Whole => message.full_name() == HTTP_BODY,
            Self::Field(field) => holds(field, HTTP_BODY),
        }
    }
}

/// The message of a field that is neither a list nor a map.
pub(super) fn single_message(field: &FieldDescriptor) -> Option<MessageDescriptor> {
    field.kind().as_message().filter(|_| !field.is_list() && !field.is_map()).cloned()
}

/// Returns true if the field is one message with this full name.
pub(super) fn holds(field: &FieldDescriptor, name: &str) -> bool {
    single_message(field).is_some_and(|message| message.full_name() == name)
}

/// Finds a field by its name in JSON or in the proto.
pub(super) fn find_field(message: &MessageDescriptor, name: &str) -> Option<FieldDescriptor> {
    message.get_field_by_name(name).or_else(|| message.get_field_by_json_name(name))
}

/// The fields that a name such as `book.author.born` passes, from the outermost one.
pub(super) fn fields_along(
    request: &MessageDescriptor,
    path: &str,
) -> Option<Vec<FieldDescriptor>> {
    let mut message = Some(request.clone());
    let next = |name| {
        let field = find_field(message.as_ref()?, name)?;
        message = single_message(&field);
        Some(field)
    };
    path.split('.').map(next).collect()
}

/// The only `FieldMask` of a request whose body is a message. A `read_mask` concerns the response,
/// although grpc-gateway counts it.
fn update_mask(request: &MessageDescriptor, body: &FieldDescriptor) -> Option<FieldDescriptor> {
    single_message(body)?;
    let mut masks = mask_fields(request).filter(|field| field != body && !is_read_mask(field));
    let first = masks.next();
    first.filter(|_| masks.next().is_none())
}
