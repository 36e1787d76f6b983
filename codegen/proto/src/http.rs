//! The REST interface of services, as the option `google.api.http` specifies it.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;

pub use counterpart_core::path_template::{PathTemplate, Segment, Variable};
use prost_reflect::{
    DynamicMessage, FieldDescriptor, Kind, MessageDescriptor, MethodDescriptor, ServiceDescriptor,
    Value,
};

use crate::options::{list, option_value, text};

/// The full name of the option.
pub(crate) const OPTION: &str = "google.api.http";

/// One way to call a method over HTTP. Fields that are neither in the path nor in the body are
/// query parameters.
#[derive(Debug, Clone)]
pub struct Binding {
    pub method: MethodDescriptor,
    /// `GET`, `POST` and so on, or the `kind` of a custom binding, where `*` stands for every HTTP
    /// method.
    pub http_method: String,
    pub template: PathTemplate,
    /// For each variable of the template, the fields that lead from the request to its value.
    pub path_fields: Vec<Vec<FieldDescriptor>>,
    pub body: Body,
    /// The field of the response that is sent in place of the whole message.
    pub response_body: Option<FieldDescriptor>,
}

/// The part of the request message that is in the body.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Body {
    None,
    /// `*`: all fields that are not in the path. There are no query parameters.
    Whole,
    Field(FieldDescriptor),
}

/// The bindings of some services. The others are not served, and lowering reports them.
#[derive(Debug, Default)]
pub struct Served {
    /// In the order of the services, their methods and the options.
    pub bindings: Vec<Binding>,
    pub(crate) invalid: Vec<Invalid>,
    pub(crate) conflicts: Vec<Conflict>,
}

#[derive(Debug)]
pub(crate) struct Invalid {
    pub(crate) method: MethodDescriptor,
    pub(crate) reason: String,
}

/// A binding that matches the same requests as one of an earlier method.
#[derive(Debug)]
pub(crate) struct Conflict {
    pub(crate) binding: Binding,
    pub(crate) earlier: MethodDescriptor,
}

/// Returns the valid bindings of all methods. Of those that match the same requests, only the first
/// is served.
pub fn served<'s>(services: impl IntoIterator<Item = &'s ServiceDescriptor>) -> Served {
    let mut served = Served::default();
    let mut owners = BTreeMap::new();
    for method in services.into_iter().flat_map(ServiceDescriptor::methods) {
        for binding in bindings(&method) {
            let binding = match binding {
                Ok(binding) => binding,
                Err(reason) => {
                    served.invalid.push(Invalid { method: method.clone(), reason });
                    continue;
                }
            };
            let PathTemplate { segments, verb, .. } = binding.template.clone();
            match owners.entry((binding.http_method.clone(), segments, verb)) {
                Entry::Vacant(entry) => {
                    entry.insert(method.clone());
                    served.bindings.push(binding);
                }
                Entry::Occupied(entry) => {
                    served.conflicts.push(Conflict { binding, earlier: entry.get().clone() });
                }
            }
        }
    }
    served
}

/// Returns each binding of a method, or the reason why it is invalid.
///
/// A method without the option has `POST /package.Service/Method`, with the whole request as its
/// body.
pub fn bindings(method: &MethodDescriptor) -> Vec<Result<Binding, String>> {
    let rules = http_rules(method);
    if rules.is_empty() {
        let path = format!("/{}/{}", method.parent_service().full_name(), method.name());
        let rule = Rule {
            http_method: "POST".to_owned(),
            path,
            body: "*".to_owned(),
            response_body: String::new(),
        };
        return vec![rule.resolve(method)];
    }
    rules.iter().map(|rule| Rule::read(rule)?.resolve(method)).collect()
}

/// Returns a method's `google.api.http` option, followed by its `additional_bindings`.
pub(crate) fn http_rules(method: &MethodDescriptor) -> Vec<DynamicMessage> {
    let options = method.options();
    let Some(first) = option_value(&options, OPTION).and_then(Value::as_message) else {
        return Vec::new();
    };
    let more = list(first, "additional_bindings");
    let more = more.iter().filter_map(Value::as_message);
    std::iter::once(first).chain(more).cloned().collect()
}

/// The HTTP method and the path template of a `google.api.HttpRule`.
pub(crate) fn method_and_path(rule: &DynamicMessage) -> Option<(String, String)> {
    rule.fields().find_map(|(field, value)| match (field.name(), value) {
        ("get" | "put" | "post" | "delete" | "patch", Value::String(path)) => {
            Some((field.name().to_uppercase(), path.clone()))
        }
        ("custom", Value::Message(custom)) => Some((text(custom, "kind"), text(custom, "path"))),
        _ => None,
    })
}

/// A `google.api.HttpRule` as it is written.
struct Rule {
    http_method: String,
    path: String,
    body: String,
    response_body: String,
}

impl Rule {
    fn read(rule: &DynamicMessage) -> Result<Self, String> {
        let (http_method, path) =
            method_and_path(rule).ok_or("it has neither an HTTP method nor a path")?;
        Ok(Self {
            http_method,
            path,
            body: text(rule, "body"),
            response_body: text(rule, "response_body"),
        })
    }

    fn resolve(self, method: &MethodDescriptor) -> Result<Binding, String> {
        let Self { http_method, path, body, response_body } = self;
        let is_token = |byte: u8| byte.is_ascii_alphanumeric() || b"-_*".contains(&byte);
        if http_method.is_empty() || !http_method.bytes().all(is_token) {
            return Err(format!("`{http_method}` is not an HTTP method"));
        }
        let template = PathTemplate::parse(&path)
            .map_err(|reason| format!("the path `{path}` is invalid: {reason}"))?;
        let request = method.input();
        let path_fields =
            template.variables.iter().map(|variable| path_field(&request, &variable.field));
        let path_fields = path_fields.collect::<Result<_, _>>()?;
        let body = match body.as_str() {
            "" => Body::None,
            _ if http_method == "GET" => {
                return Err("a `GET` request cannot have a body".to_owned());
            }
            "*" => Body::Whole,
            name => Body::Field(field(&request, name)?),
        };
        let response_body = match response_body.as_str() {
            "" | "*" => None,
            name => Some(field(&method.output(), name)?),
        };
        Ok(Binding {
            method: method.clone(),
            http_method,
            template,
            path_fields,
            body,
            response_body,
        })
    }
}

fn path_field(request: &MessageDescriptor, path: &str) -> Result<Vec<FieldDescriptor>, String> {
    let mut kind = Kind::Message(request.clone());
    let mut fields = Vec::new();
    for name in path.split('.') {
        let message = kind
            .as_message()
            .ok_or_else(|| format!("`{path}` goes through a field that is not a message"))?;
        let next = field(message, name)?;
        if next.is_list() || next.is_map() {
            return Err(format!("the path cannot set `{name}`, which is repeated"));
        }
        kind = next.kind();
        fields.push(next);
    }
    match kind.as_message() {
        Some(message) if !has_text_form(message) => {
            Err(format!("the path cannot set `{path}`, which is a message"))
        }
        _ => Ok(fields),
    }
}

/// Returns true for the well-known messages that a path or a query parameter can contain as plain
/// text.
pub fn has_text_form(message: &MessageDescriptor) -> bool {
    let is_wrapper = message.parent_file().name() == "google/protobuf/wrappers.proto";
    let name = message.full_name().strip_prefix("google.protobuf.");
    is_wrapper || matches!(name, Some("Timestamp" | "Duration" | "FieldMask"))
}

fn field(message: &MessageDescriptor, name: &str) -> Result<FieldDescriptor, String> {
    message
        .get_field_by_name(name)
        .ok_or_else(|| format!("`{}` has no field `{name}`", message.full_name()))
}
