//! The table that drives the runtime's server. `counterpart-emit` prints the same table as Rust
//! code.
//!
//! Permissions, cursors and audit entries need an application, so this table has none.

mod fields;

use counterpart::message::{self, Parameter, RequestSpec, ResponseSpec};
use counterpart::server::{
    ApiKeyPlace, Fault, Form, Members, Operation, Phase, PreparedResponse, Reject, Scheme,
    SchemeKind, ServiceError, Source, Surface,
};
use counterpart_model as model;

use crate::check::CheckedRequest;
use crate::document::Document;
use crate::gaps::is_mocked;
use crate::reply::Reply;
use crate::statics::{list, one, text, texts};
pub(crate) use fields::format;

/// The source of an entry in [`Surface::operations`]: an index into the operations of the contract,
/// or into the gaps.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Route {
    Operation(usize),
    Gap(usize),
}

/// The table, and the source of each of its operations.
pub(crate) fn surface(document: &Document) -> (&'static Surface, Vec<Route>) {
    let contract = &document.contract;
    let mocked = contract.operations.iter().enumerate().filter(|(_, one)| is_mocked(one));
    let mocked = mocked.map(|(index, one)| (operation(contract, one), Route::Operation(index)));
    // Among equal paths, the first one takes the requests.
    let gaps = document
        .gaps
        .iter()
        .enumerate()
        .map(|(index, gap)| (accepting(&gap.method, &gap.path), Route::Gap(index)));
    let (operations, routes): (Vec<_>, Vec<_>) = mocked.chain(gaps).unzip();
    let surface = Surface {
        contract: text("mock"),
        version: text(&contract.version.text),
        phases: list(contract.phases.iter().copied().map(phase)),
        schemes: list(contract.schemes.iter().map(scheme)),
        responses: list(contract.answers.iter().map(prepared)),
        service_errors: list(
            contract.outside.iter().map(|one| (service_error(one.outside), index(one.answer))),
        ),
        operations: list(operations),
    };
    (one(surface), routes)
}

/// The same table with only the phases that run while a request is decoded, so that nothing is
/// rejected before all of its values are read.
pub(crate) fn decoding_first(surface: &Surface) -> &'static Surface {
    one(Surface { phases: &[Phase::Shape, Phase::Constraint], ..*surface })
}

/// A table whose only operation is `GET /`, without any check.
pub(crate) fn unchecked(surface: &Surface) -> &'static Surface {
    one(Surface { phases: &[], operations: list([accepting("GET", "/")]), ..*surface })
}

fn operation(contract: &model::Contract, operation: &model::Operation) -> Operation {
    let (of_parameters, of_others): (Vec<_>, Vec<_>) =
        operation.faults.iter().partition(|answer| answer.fault == model::Fault::Parameter);
    let parameter = |answer: &model::FaultAnswer| {
        (answer.parameter.as_deref().map_or("*", text), index(answer.answer))
    };
    Operation {
        id: text(&operation.names.wire),
        request: one(request(&contract.types, operation)),
        responses: list(operation.responses.iter().map(response)),
        faults: list(
            of_others.into_iter().map(|answer| (fault(answer.fault), index(answer.answer))),
        ),
        parameters: list(of_parameters.into_iter().map(parameter)),
        security: security(contract, &operation.security),
        body_limit: operation.policy.body_limit,
        reject: list(operation.policy.reject.iter().map(reject)),
        ..Operation::of::<CheckedRequest, Reply>()
    }
}

/// An operation that accepts every request. That of a gap has to, so that its response can name the
/// reason.
fn accepting(method: &str, path: &str) -> Operation {
    let method = text(method);
    let path = text(path);
    let request =
        one(RequestSpec { name: "", method, path, rivals: &[], security: &[], fields: &[] });
    Operation { request, security: &[&[]], ..Operation::of::<CheckedRequest, Reply>() }
}

fn request(types: &model::Types, operation: &model::Operation) -> RequestSpec {
    let query: Vec<String> =
        operation.path.query.iter().map(|(name, value)| format!("{name}={value}")).collect();
    let separator = if query.is_empty() { "" } else { "?" };
    let parameters =
        operation.parameters.iter().map(|parameter| fields::parameter(types, operation, parameter));
    RequestSpec {
        name: "",
        method: operation.method.as_str(),
        path: text(&format!("{}{separator}{}", operation.path.text, query.join("&"))),
        // Only clients need these two.
        rivals: &[],
        security: &[],
        fields: list(
            parameters.chain(operation.body.as_ref().map(|body| fields::body(types, body))),
        ),
    }
}

/// The server only compares the media types of responses with `Accept`.
fn response(response: &model::Response) -> ResponseSpec {
    let media = response
        .media
        .iter()
        .map(|media| message::Media::new(text(&media.media_type), message::Format::Bytes));
    ResponseSpec::plain("default", list([Parameter::body(list(media))]))
}

fn security(
    contract: &model::Contract,
    security: &model::Security,
) -> &'static [&'static [(usize, &'static [&'static str])]] {
    if security.alternatives.is_empty()
        && security.ignores_credentials
        && !contract.schemes.is_empty()
    {
        return &[&[]];
    }
    let scheme = |(id, scopes): &(model::SchemeId, Vec<String>)| (id.0 as usize, texts(scopes));
    list(
        security
            .alternatives
            .iter()
            .map(|alternative| list(alternative.schemes.iter().map(scheme))),
    )
}

fn reject(reject: &model::Reject) -> (Reject, usize) {
    let rule = match &reject.rule {
        model::RejectRule::Member(name) => Reject::Member(text(name)),
        model::RejectRule::Empty => Reject::Empty,
    };
    (rule, index(reject.answer))
}

fn index(id: model::PreparedId) -> usize {
    id.0 as usize
}

fn scheme(scheme: &model::Scheme) -> Scheme {
    let kind = match &scheme.kind {
        model::SchemeKind::Bearer => SchemeKind::Bearer,
        model::SchemeKind::Basic => SchemeKind::Basic,
        model::SchemeKind::MutualTls => SchemeKind::MutualTls,
        model::SchemeKind::Http(name) => SchemeKind::Http(text(name)),
        model::SchemeKind::ApiKey(place, name) => {
            let place = match place {
                model::ApiKeyPlace::Query => ApiKeyPlace::Query,
                model::ApiKeyPlace::Header => ApiKeyPlace::Header,
                model::ApiKeyPlace::Cookie => ApiKeyPlace::Cookie,
            };
            SchemeKind::ApiKey(place, text(name))
        }
    };
    Scheme { name: text(&scheme.name.wire), kind }
}

fn prepared(answer: &model::PreparedAnswer) -> PreparedResponse {
    PreparedResponse {
        status: answer.status,
        code: answer.code.as_deref().map(text),
        media_type: answer.media_type.as_deref().map(text),
        members: members(&answer.members),
        headers: list(answer.headers.iter().map(|(name, value)| (text(name), text(value)))),
    }
}

fn members(members: &[(String, model::FaultSource)]) -> Members {
    list(members.iter().map(|(name, value)| (text(name), source(value))))
}

fn source(source: &model::FaultSource) -> Source {
    match source {
        model::FaultSource::Literal(value) => Source::Literal(text(&value.to_json())),
        model::FaultSource::Detail => Source::Detail,
        model::FaultSource::DetailUpTo(most) => Source::DetailUpTo(*most),
        model::FaultSource::Instance => Source::Instance,
        model::FaultSource::RequestId => Source::RequestId,
        model::FaultSource::Pointer => Source::Pointer,
        model::FaultSource::Place => Source::Place,
        model::FaultSource::Object(object) => Source::Object(members(object)),
        model::FaultSource::Violations(form) => Source::Violations(match form {
            model::ViolationForm::Joined => Form::Joined,
            model::ViolationForm::Sentences => Form::Sentences,
            model::ViolationForm::ByProperty => Form::ByProperty,
            model::ViolationForm::Objects(object) => Form::Objects(members(object)),
        }),
    }
}

fn service_error(outside: model::Outside) -> ServiceError {
    match outside {
        model::Outside::NoPath => ServiceError::PathNotFound,
        model::Outside::NoMethod => ServiceError::MethodNotAllowed,
        model::Outside::SlowRequest => ServiceError::RequestTimeout,
        model::Outside::LongTarget => ServiceError::UriTooLong,
        model::Outside::LargeHeaders => ServiceError::HeadersTooLarge,
        model::Outside::Overload => ServiceError::Overloaded,
    }
}

/// Declares a conversion between two enums whose variants have the same names.
macro_rules! conversion {
    ($function:ident: $type:ident { $($variant:ident)* }) => {
        fn $function(value: model::$type) -> $type {
            match value { $(model::$type::$variant => $type::$variant,)* }
        }
    };
}

conversion!(fault: Fault {
    Unauthenticated NotProvisioned Parameter CursorInvalid CursorForeign Denied GateUnavailable NotAcceptable MediaType
    TooLarge Unreadable Shape Constraint Timeout Panic Answer
});

conversion!(phase: Phase {
    Unauthenticated NotProvisioned Parameter Cursor Gate NotAcceptable MediaType TooLarge Unreadable Reject Shape
    RejectShape Constraint
});
