//! Reports common mistakes that make a generated operation fail or hard to use.
//!
//! These checks also run for skipped operations, so that repairing one problem doesn't reveal the
//! next.

use super::super::context::Lowering;
use super::super::{overlay, path, security, skipped, status};
use super::Site;
use counterpart_diagnostic::{Action, Diagnostic, ErrorFor, LossKind, Target, codes};
use counterpart_document::load::Node;
use counterpart_model::{Alternative, ApiKeyPlace, Method, Response, SchemeKind, Security, Status};

/// The number of hexadecimal digits in an MD5 hash.
const SHORTEST_HASH: usize = 32;

/// Reports an operation with no success response, and a `GET` with no response content.
pub(super) fn check_responses(
    lowering: &mut Lowering<'_>,
    site: &Site<'_>,
    successes: &[Response],
) {
    let Some(first) = successes.first() else { return report_no_success(lowering, site) };
    if lowering.options.is_tolerant_client
        && lowering.options.is_client_only()
        && site.method == Method::Get
        && site.webhook.is_none()
        && site.operation.at("/x-counterpart/pass-through").is_none()
        && matches!(first.status, Status::Exact(200 | 201) | Status::Range(2))
        && successes.iter().all(|response| response.media.is_empty())
    {
        report_no_content(lowering, site, first);
    }
}

/// Reports a path such as `/users/:id` or `/users{?page}`.
pub(super) fn check_path<'a>(lowering: &mut Lowering<'a>, site: &Site<'a>) {
    let Some(repaired) = path::repaired(site.path).filter(|_| site.webhook.is_none()) else {
        return;
    };
    let actions = move_path(lowering, site).unwrap_or_default();
    let warning = if path::colons_to_braces(site.path).is_some() {
        let message =
            format!("path `{}` marks a parameter with a colon instead of braces", site.path);
        Diagnostic::warning(codes::operation::PATH_COLON, message)
            .at(site.path_span, "treated as literal text")
            .help_with_actions(&format!("write `{repaired}`"), &actions)
    } else {
        let message = format!("path `{}` ends with a query template", site.path);
        Diagnostic::warning(codes::operation::PATH_UNDECLARED, message)
            .at(site.path_span, "treated as a required path parameter")
            .help_with_actions(path::QUERY_TEMPLATE_HELP, &actions)
    };
    lowering.diagnostics.push_loss(LossKind::Success, operation_name(site), warning);
}

/// Reports an `operationId` that is a hash.
pub(super) fn check_operation_id(lowering: &mut Lowering<'_>, site: &Site<'_>) {
    let Some(id) = site.operation.get("operationId") else { return };
    let text = id.scalar_text().unwrap_or_default();
    let is_hash = text.len() >= SHORTEST_HASH && text.bytes().all(|byte| byte.is_ascii_hexdigit());
    if !is_hash || !lowering.options.is_client_only() {
        return;
    }

    let operation = overlay::target(lowering.resolver.workspace(), site.operation);
    let removal = operation.map(|path| path.join(".operationId").remove());
    let advice = "remove it to name the method after its path, then update the code that uses it \
                  or rerun `init` in an empty directory";
    let warning = Diagnostic::warning(codes::lint::HASHED_OPERATION_ID, "`operationId` is a hash")
        .at(id.span(), "becomes the method name")
        .help_with_actions(advice, removal.as_slice());
    let name = format!("{} {}", site.method.as_str(), site.path);
    lowering.diagnostics.push_loss(LossKind::Name, name, warning);
}

/// Reports an ignored `Authorization` parameter. It's a loss unless a security scheme sets that
/// header, and an error if a server would admit callers without a header that's required.
pub(super) fn check_authorization(
    lowering: &mut Lowering<'_>,
    site: &Site<'_>,
    security: Option<&Security>,
) {
    let Some((parameter, mut cause)) = lowering.skipped.authorization.take() else { return };
    let is_required = parameter.is_true("required");
    let is_unstated =
        [site.operation, lowering.root].iter().all(|one| one.get("security").is_none());
    if is_required && is_unstated && lowering.options.has_server() && site.webhook.is_none() {
        let message = "a required `Authorization` parameter doesn't authenticate callers";
        cause = Diagnostic::warning(codes::operation::PARAMETER_RESERVED, message)
            .at(parameter.place(), "the server ignores this parameter")
            .at(site.operation.place(), "this operation has no `security`")
            .help_with_actions(
                "declare a security scheme for the header, and require it in `security`",
                &require_authorization(lowering, site),
            )
            .error_for(ErrorFor::Servers);
    }
    lowering.diagnostics.push(cause.clone());

    let alternatives = security.iter().flat_map(|security| &security.alternatives);
    let required = alternatives.flat_map(|alternative| &alternative.schemes);
    let mut schemes = required.filter_map(|(id, _)| lowering.schemes.all.get(id.0 as usize));
    let has_scheme = schemes.any(|scheme| match &scheme.kind {
        SchemeKind::Bearer | SchemeKind::Basic | SchemeKind::Http(_) => true,
        SchemeKind::ApiKey(ApiKeyPlace::Header, name) => name.eq_ignore_ascii_case("authorization"),
        SchemeKind::ApiKey(..) | SchemeKind::MutualTls => false,
    });
    if !has_scheme {
        lowering.diagnostics.mark_loss(LossKind::Credential, operation_name(site), Some(cause));
    }
}

/// Reports a server's token endpoint if the requirements that it inherits all need a token.
pub(super) fn check_token_endpoint(
    lowering: &mut Lowering<'_>,
    site: &Site<'_>,
    security: &Security,
) {
    let is_inherited = site.operation.get("security").is_none();
    if !lowering.options.has_server() || site.method != Method::Post || !is_inherited {
        return;
    }

    let is_own_url = |url: &String| {
        let mut servers = lowering.root.items_of("servers");
        url.strip_suffix(site.path.trim_start_matches('/')).is_some_and(|base| {
            let base = base.trim_end_matches('/');
            let is_base = |server: &str| server.trim_end_matches('/') == base;
            base.is_empty() || servers.any(|one| one.get_str("url").is_some_and(is_base))
        })
    };
    let schemes = &lowering.schemes.all;
    let mut urls =
        schemes.iter().flat_map(|one| one.flows.token_url.iter().chain(&one.flows.refresh_url));
    let needs_token = |alternative: &Alternative| {
        let mut required =
            alternative.schemes.iter().filter_map(|(id, _)| schemes.get(id.0 as usize));
        required.any(|scheme| scheme.kind == SchemeKind::Bearer)
    };
    let alternatives = &security.alternatives;
    if alternatives.is_empty() || !alternatives.iter().all(needs_token) || !urls.any(is_own_url) {
        return;
    }

    let message = format!("the token endpoint `{}` requires a token itself", site.path);
    let actions =
        overlay::update(lowering.resolver.workspace(), site.operation, "{ security: [] }");
    let warning = Diagnostic::warning(codes::operation::GUARDED_TOKEN_ENDPOINT, message)
        .at(site.operation.place(), "inherits `security`, so every login gets 401")
        .help_with_actions("make it public, and check the credentials in its handler", &actions);
    lowering.diagnostics.push_loss(LossKind::Success, operation_name(site), warning);
}

pub(in super::super) fn operation_name(site: &Site<'_>) -> String {
    skipped::operation_name(site.operation, site.method.as_str(), site.path)
}

/// Returns the actions that protect an operation with a new scheme for the `Authorization` header.
fn require_authorization(lowering: &Lowering<'_>, site: &Site<'_>) -> Vec<Action> {
    const NAME: &str = "authorizationHeader";

    let update = format!("{{ security: [{{ {NAME}: [] }}] }}");
    let mut actions = overlay::update(lowering.resolver.workspace(), site.operation, &update);
    if !actions.is_empty() {
        actions.insert(0, security::define_scheme(lowering, NAME, security::AUTHORIZATION_KEY));
    }
    actions
}

fn report_no_success(lowering: &mut Lowering<'_>, site: &Site<'_>) {
    let workspace = lowering.resolver.workspace();
    let response = if site.method == Method::Head || site.webhook.is_some() {
        "{ description: Unknown. }".to_owned()
    } else {
        overlay::any_response(workspace)
    };
    let actions = overlay::add_success(workspace, site.operation, &response);

    let message = format!("`{}` has no successful response", site.names.wire);
    let warning = Diagnostic::warning(codes::operation::NO_SUCCESS, message)
        .at(site.operation.place(), "every call fails")
        .help_with_actions("document the success response, or accept any response", &actions);
    lowering.diagnostics.push_loss(LossKind::Success, operation_name(site), warning);
}

fn report_no_content(lowering: &mut Lowering<'_>, site: &Site<'_>, response: &Response) {
    let mut written = site.operation.members_of("responses");
    let Some(written) = written.find(|one| status::parse(one.name) == Some(response.status)) else {
        return;
    };

    let key = overlay::quoted(written.name);
    let update = if lowering.is_swagger() {
        format!("{{ produces: [application/json], responses: {{ {key}: {{ schema: {{}} }} }} }}")
    } else {
        format!("{{ responses: {{ {key}: {{ content: {{ application/json: {{}} }} }} }} }}")
    };
    // Other operations may rely on a shared response being empty, so only the reference to it is
    // replaced. That isn't offered if it would lose the response's headers.
    let is_shared = written.value.get("$ref").is_some();
    let actions = match overlay::target(lowering.resolver.workspace(), site.operation) {
        Some(path) if !is_shared => vec![path.update(&update)],
        Some(path) if response.headers.is_empty() => {
            vec![path.join(&format!(".responses[{key}]['$ref']")).remove(), path.update(&update)]
        }
        _ => Vec::new(),
    };

    let message = "a `GET` response has no content, so the call doesn't return its body";
    let advice = "get the bytes with `.reply()`, or add content for the paths that return JSON";
    let warning = Diagnostic::warning(codes::lint::UNDESCRIBED_BODY, message)
        .at(written.name_span, "the body isn't described")
        .help_with_actions(advice, &actions);
    lowering.diagnostics.push_loss(LossKind::Body, operation_name(site), warning);
}

/// Returns the actions that move a path item to its repaired key, and declare its parameters.
fn move_path<'a>(lowering: &mut Lowering<'a>, site: &Site<'a>) -> Option<Vec<Action>> {
    let paths = lowering.root.get("paths")?;
    let repaired = overlay::repaired_path(paths.get(site.path)?)?;
    let template = path::parse(&repaired).ok()?.template;

    // An operation's own declaration overrides the added one, but a path item's would clash.
    let items = site.path_item.iter().copied().chain(paths.get(&repaired));
    let declared: Vec<&str> = items
        .filter_map(|item| item.get("parameters"))
        .flat_map(Node::items)
        .filter_map(|parameter| lowering.object(parameter))
        .filter(|parameter| parameter.get_str("in") == Some("path"))
        .filter_map(|parameter| parameter.get_str("name"))
        .collect();
    let string = if lowering.is_swagger() { "type: string" } else { "schema: { type: string }" };
    let added: Vec<String> = template
        .parameters()
        .filter(|name| !declared.contains(name))
        .map(overlay::yaml_string)
        .map(|name| format!("{{ name: {name}, in: path, required: true, {string} }}"))
        .collect();

    let key = overlay::yaml_string(&repaired);
    let item = format!("{{ {key}: {{ parameters: [{}] }} }}", added.join(", "));
    let [old, new] = [site.path, &repaired]
        .map(|path| Target { paths: vec![overlay::quoted(path)], steps: String::new() });
    Some(vec![Target::new(".paths").update(&item), new.copy_from(&old), old.remove()])
}
