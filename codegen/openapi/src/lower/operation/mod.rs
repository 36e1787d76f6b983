//! Operations: one method of one path, with its parameters, bodies, responses and errors.

// How the files fit together:
//
// This file lowers one operation from its parts, and reads `tags`, `deprecated` and its docs.
//
// - `site.rs` finds the operations under `paths`, and picks the `servers` list that applies to
//   each. It skips `additionalOperations` other than `QUERY`. `webhook.rs` finds and names
//   `webhooks` and `callbacks`.
// - `overloads.rs` handles the operations in `x-ms-paths`.
// - `naming.rs` derives method names, also for a missing or duplicate `operationId`.
// - `alike.rs` picks the server's operation among conflicting paths, such as `/pets/{id}` and
//   `/pets/{name}`.
// - `response.rs` sorts `responses`, including `default`, into successes and errors.
//   `redirect.rs` replaces the file that a redirect declares with a `Location` header.
// - `mistakes.rs` warns about a path like `/users/:id`, a hash as `operationId`, a missing success
//   response, and a `GET` without response content. It also reports an `Authorization` parameter
//   that no security scheme replaces, and a token endpoint that requires a token.

mod alike;
mod mistakes;
mod naming;
mod overloads;
mod redirect;
pub(super) mod response;
pub(super) mod site;
mod webhook;

pub(super) use mistakes::operation_name;
pub(super) use naming::unknown_preferred_path;
pub(super) use site::{Site, sites};
pub(super) use webhook::webhooks;

use super::context::{Lowering, Reported, docs};
use super::policy;
use super::problem;
use super::x_counterpart::{self, OperationNotation};
use super::{body, parameter, security};
use counterpart_diagnostic::{Diagnostic, LossKind, codes};
use counterpart_document::load::Node;
use counterpart_model::{Operation, Policy, ServiceId};

const OPERATION: &[&str] = &[
    "tags",
    "summary",
    "description",
    "externalDocs",
    "operationId",
    "parameters",
    "requestBody",
    "responses",
    "callbacks",
    "deprecated",
    "security",
    "servers",
];

pub(super) const WEBHOOKS_HELP: &str =
    "to get a sender and a receiver, generate Counterpart's native client or server";

/// An operation whose error responses are not complete yet.
#[derive(Debug)]
pub(super) struct Draft<'a> {
    pub(super) operation: Operation,
    /// The `x-counterpart` of the operation.
    pub(super) notation: Option<OperationNotation<'a>>,
    /// Policies that refer to responses or to other operations.
    pub(super) pending: policy::Pending<'a>,
    /// The first tag, which decides the trait of the operation.
    pub(super) tag: Option<&'a str>,
    pub(super) is_webhook: bool,
}

/// Lowers one operation. It is skipped if a part of it is not supported, which has a diagnostic.
pub(super) fn lower<'a>(
    lowering: &mut Lowering<'a>,
    site: &Site<'a>,
) -> Result<Draft<'a>, Reported> {
    lowering.skipped.causes.clear();
    let draft = draft(lowering, site);
    if draft.is_err() {
        let causes = std::mem::take(&mut lowering.skipped.causes);
        lowering.skipped.add(LossKind::Operation, operation_name(site), causes);
    }
    draft
}

fn draft<'a>(lowering: &mut Lowering<'a>, site: &Site<'a>) -> Result<Draft<'a>, Reported> {
    let node = site.operation;
    lowering.known(node, "an operation", OPERATION);
    lowering.known_aside(node);
    callbacks(lowering, site);
    let servers = site::servers(lowering, site);
    let is_webhook = site.webhook.is_some();
    let notation = notation(lowering, site);
    let parameters = parameter::lower(lowering, site);
    let body = body::lower(lowering, site);
    let answers = response::lower(lowering, site);
    let security = security::requirements(lowering, site);

    mistakes::check_path(lowering, site);
    mistakes::check_operation_id(lowering, site);
    mistakes::check_authorization(lowering, site, security.as_ref().ok());
    if let Ok(security) = &security {
        mistakes::check_token_endpoint(lowering, site, security);
    }
    if let Ok(answers) = &answers {
        mistakes::check_responses(lowering, site, &answers.responses);
    }

    let parameters = parameters?;
    let mut body = body?;
    let mut answers = answers?;
    let security = security?;
    if let Some(body) = &mut body {
        body.json_form = body::json_form::lower(lowering, site, body, &security);
    }
    if !is_webhook {
        problem::compact::cases(lowering, site, notation.as_ref(), &mut answers.errors);
    }
    answers.errors.sort_by_key(|case| case.status);
    let tags = lowering.list(node, "tags");
    let tag = tags.first().copied().and_then(Node::as_str);
    let mut operation = Operation {
        names: site.names.clone(),
        docs: site
            .webhook
            .as_ref()
            .map_or_else(|| docs(node), |webhook| webhook.describe(docs(node), site.path)),
        origin: site.origin(),
        deprecated: lowering.flag(node, "deprecated", false),
        method: site.method,
        path: site.template.clone(),
        servers,
        served: site.served.clone(),
        service: ServiceId(0),
        tags: tags.into_iter().filter_map(Node::as_str).map(str::to_owned).collect(),
        parameters,
        body,
        responses: answers.responses,
        errors: answers.errors,
        faults: Vec::new(),
        security,
        policy: Policy::default(),
    };
    let pending = policy::lower(lowering, site, notation.as_ref(), &mut operation);
    Ok(Draft { operation, notation, pending, tag, is_webhook })
}

fn notation<'a>(lowering: &mut Lowering<'a>, site: &Site<'a>) -> Option<OperationNotation<'a>> {
    if site.webhook.is_none() {
        return x_counterpart::read_operation(lowering, site.operation);
    }
    lowering.unused(
        site.operation,
        &[x_counterpart::EXTENSION],
        "webhooks and callbacks don't support policies",
    );
    None
}

/// Reports the callbacks that are not generated.
fn callbacks<'a>(lowering: &mut Lowering<'a>, site: &Site<'a>) {
    let help = match site.webhook {
        Some(_) => "only operations under `paths` can have callbacks; describe it under `webhooks`",
        None if !lowering.options.omits_webhooks() => return,
        None => WEBHOOKS_HELP,
    };
    for (name, callback) in lowering.map(site.operation, "callbacks") {
        lowering.diagnostics.push(
            Diagnostic::unsupported(
                codes::operation::CALLBACKS,
                format!("callback `{name}` is not generated"),
            )
            .at(callback.place(), "ignored")
            .help(help),
        );
    }
}
