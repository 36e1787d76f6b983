//! The objects of all versions as the requests of a contract, in which `diff` searches for
//! examples.

use counterpart_model::{
    Content, Contract, ContractName, Docs, Media, Method, Operation, OperationNames, Origin,
    PathPart, PathSegment, PathTemplate, Policy, RequestBody, Security, Served, Service, ServiceId,
    Type, Types, Webhooks,
};
use heck::{ToPascalCase, ToSnakeCase};

use super::lower::Lowering;
use crate::Model;
use crate::definition::{Definition, KindVersion};

pub(super) const MEDIA_TYPE: &str = "application/json";

/// Returns a contract with an operation for each version of each kind, whose request body is an
/// object without its `status`.
///
/// The [`Narrowing`](counterpart_diff::verdict::Narrowing)s of [`judge`](super::judge) refer to
/// it.
pub fn object_contract(model: &Model) -> Option<Contract> {
    let origin = Origin { span: model.place(), pointer: String::new() };
    let mut lowering = Lowering { types: Types::default(), origin: origin.clone() };
    let mut operations = Vec::new();
    for (index, (_, version)) in versions(model).enumerate() {
        // No path leads into a boolean, so such a version has no examples.
        let object = lowering.object_without_status(&version.schema).unwrap_or(Type::Boolean);
        operations.push(operation(index, object, &origin));
    }
    let wire = model.name.clone();
    let snake = model.name.to_snake_case();
    let pascal = model.name.to_pascal_case();
    let service = Service {
        wire: wire.clone(),
        rust: pascal.clone(),
        field: snake.clone(),
        docs: Docs::default(),
    };
    Some(Contract {
        name: ContractName { wire, snake, pascal },
        title: String::new(),
        docs: Docs::default(),
        origin,
        version: model.version.clone(),
        servers: Vec::new(),
        types: lowering.types,
        problems: Vec::new(),
        answers: Vec::new(),
        outside: Vec::new(),
        phases: Vec::new(),
        services: vec![service],
        operations,
        webhooks: Webhooks::default(),
        schemes: Vec::new(),
        compact: false,
        unusable_responses: std::collections::BTreeMap::new(),
    })
}

/// All versions, in the order of their operations.
pub(super) fn versions(model: &Model) -> impl Iterator<Item = (&Definition, &KindVersion)> {
    model
        .definitions
        .iter()
        .flat_map(|definition| definition.versions.iter().map(move |version| (definition, version)))
}

/// `POST /{index}`
fn operation(index: usize, object: Type, origin: &Origin) -> Operation {
    let stem = format!("Write{index}");
    let names = OperationNames {
        wire: format!("write{index}"),
        method: format!("write{index}"),
        request: format!("{stem}Request"),
        response: format!("{stem}Response"),
        error: format!("{stem}Error"),
        stem,
    };
    let segment = PathSegment { parts: vec![PathPart::Literal(index.to_string())] };
    let body = RequestBody {
        field: "body".to_owned(),
        choice: None,
        docs: Docs::default(),
        origin: origin.clone(),
        required: true,
        media: vec![Media {
            media_type: MEDIA_TYPE.to_owned(),
            rust: "Json".to_owned(),
            content: Content::Json(object),
            ends_with_done: false,
            has_quoted_strings: false,
            file_length: counterpart_model::FileLength::default(),
            refuses_other_parts: false,
            skipped_parts: Vec::new(),
        }],
        json_form: None,
    };
    Operation {
        names,
        docs: Docs::default(),
        origin: origin.clone(),
        deprecated: false,
        method: Method::Post,
        path: PathTemplate {
            text: format!("/{index}"),
            segments: vec![segment],
            query: Vec::new(),
        },
        servers: Vec::new(),
        served: Served::Itself,
        service: ServiceId(0),
        tags: Vec::new(),
        parameters: Vec::new(),
        body: Some(body),
        responses: Vec::new(),
        errors: Vec::new(),
        faults: Vec::new(),
        security: Security::default(),
        policy: Policy::default(),
    }
}
