//! Reads security schemes, and the requirements of operations.

mod appended;
pub(super) mod misplaced;

use super::context::{Lowering, Reported, docs, expectation, origin};
use super::names::fields;
use super::operation::{Site, operation_name};
use super::schema::literal;
use super::{Purpose, overlay, wire_name};
use counterpart_diagnostic::{
    Action, Diagnostic, ErrorFor, LossKind, Severity, Span, Target, codes, is_spelling_of,
    nearest_name,
};
use counterpart_document::load::Node;
use counterpart_model::{
    Alternative, ApiKeyPlace, Flows, Name, Scheme, SchemeId, SchemeKind, Security,
};

#[derive(Debug, Default)]
pub(super) struct Schemes {
    pub(super) all: Vec<Scheme>,
    /// Names of schemes that are not supported, which are already reported.
    unsupported: Vec<(String, Span)>,
}

const SCHEME: &[&str] = &[
    "type",
    "description",
    "name",
    "in",
    "scheme",
    "bearerFormat",
    "flows",
    "openIdConnectUrl",
    "oauth2MetadataUrl",
    "deprecated",
    "$ref",
    "summary",
];

pub(super) fn schemes(lowering: &mut Lowering<'_>) -> Schemes {
    let mut schemes = Schemes::default();
    let Some(components) = lowering.root.get("components") else { return schemes };
    for (name, reference) in lowering.map(components, "securitySchemes") {
        let Some(node) = lowering.object(reference) else { continue };
        lowering.known(node, "a security scheme", SCHEME);
        let flows = flows(lowering, node);
        match kind(lowering, node) {
            Ok(kind) => {
                let name = Name::new(name, "");
                schemes.all.push(Scheme {
                    name,
                    docs: docs(node),
                    origin: origin(node),
                    kind,
                    flows,
                });
            }
            Err(Reported) => schemes.unsupported.push((name.to_owned(), node.place())),
        }
    }
    let names = fields(schemes.all.iter().map(|scheme| scheme.name.wire.as_str()));
    schemes.all.iter_mut().zip(names).for_each(|(scheme, rust)| scheme.name.rust = rust);
    schemes
}

/// The names of OAuth flows. Those that issue refresh tokens come first.
const FLOWS: &[&str] = &["authorizationCode", "password", "clientCredentials", "implicit"];

const FLOW: &[&str] =
    &["authorizationUrl", "deviceAuthorizationUrl", "tokenUrl", "refreshUrl", "scopes"];

fn flows<'a>(lowering: &mut Lowering<'a>, scheme: Node<'a>) -> Flows {
    let Some(flows) = scheme.get("flows") else { return Flows::default() };
    // The URLs of this flow are not used: clients that are already generated would change.
    lowering.known(flows, "the flows", &[FLOWS, &["deviceAuthorization"]].concat());
    for flow in flows.members().filter(|flow| !flow.name.starts_with("x-")) {
        lowering.known(flow.value, "a flow", FLOW);
    }
    let url = |flow: Node<'a>, name: &str| {
        flow.get_str(name).filter(|url| !url.is_empty()).map(str::to_owned)
    };
    let client_credentials = flows.get("clientCredentials");
    let scopes =
        client_credentials.and_then(|flow| flow.get("scopes")).into_iter().flat_map(Node::members);
    let mut in_order = FLOWS.iter().filter_map(|name| flows.get(name));
    Flows {
        token_url: client_credentials.and_then(|flow| url(flow, "tokenUrl")),
        scopes: scopes.map(|scope| scope.name.to_owned()).collect(),
        refresh_url: in_order
            .find_map(|flow| url(flow, "refreshUrl").or_else(|| url(flow, "tokenUrl"))),
    }
}

fn kind<'a>(lowering: &mut Lowering<'a>, node: Node<'a>) -> Result<SchemeKind, Reported> {
    match lowering.required_text(node, "type")? {
        "http" => {
            let scheme = lowering.required_text(node, "scheme")?;
            Ok(match scheme.to_ascii_lowercase().as_str() {
                "bearer" => SchemeKind::Bearer,
                "basic" => SchemeKind::Basic,
                _ => SchemeKind::Http(scheme.to_owned()),
            })
        }
        "oauth2" | "openIdConnect" => Ok(SchemeKind::Bearer),
        "mutualTLS" => Ok(SchemeKind::MutualTls),
        "apiKey" => {
            let name = lowering.required_text(node, "name")?;
            let place = match lowering.required_text(node, "in")? {
                "query" => ApiKeyPlace::Query,
                "header" => ApiKeyPlace::Header,
                "cookie" => ApiKeyPlace::Cookie,
                other => {
                    let help = "set `in` to `header`, `query` or `cookie`";
                    return Err(lowering.report(
                        unsupported(node, &format!("invalid API key location `{other}`"))
                            .help(help),
                    ));
                }
            };
            let name = match place {
                ApiKeyPlace::Header => wire_name::of_header(lowering, name, node.place()),
                ApiKeyPlace::Cookie => wire_name::trimmed(lowering, name),
                ApiKeyPlace::Query => wire_name::of_field(lowering, name, node.place()),
            };
            Ok(SchemeKind::ApiKey(place, name.to_owned()))
        }
        other => {
            let diagnostic = unsupported(node, &format!("unknown security scheme type `{other}`"));
            Err(lowering.report(with_type_help(diagnostic, lowering, node)))
        }
    }
}

fn unsupported(scheme: Node<'_>, message: &str) -> Diagnostic {
    Diagnostic::skipped(codes::operation::SECURITY_SCHEME, message)
        .at(scheme.place(), "operations that require it are skipped")
}

/// Lists the valid scheme types, with an action that picks the most likely one.
fn with_type_help(diagnostic: Diagnostic, lowering: &Lowering<'_>, scheme: Node<'_>) -> Diagnostic {
    if lowering.is_swagger() {
        return diagnostic.help("set `type` to `basic`, `apiKey` or `oauth2`");
    }
    let text = |key| scheme.get_str(key);
    let update = match (text("type"), text("in"), text("name")) {
        _ if text("scheme").is_some() => "{ type: http }",
        (Some("basic"), ..) => "{ type: http, scheme: basic }",
        (_, Some("header" | "query" | "cookie"), Some(_)) => "{ type: apiKey }",
        (Some("cookie"), _, Some(_)) => "{ type: apiKey, in: cookie }",
        _ => "{ type: http, scheme: bearer }",
    };
    diagnostic.help_with_actions(
        "set `type` to `http`, `apiKey`, `oauth2`, `openIdConnect` or `mutualTLS`, whichever the \
         API uses",
        &overlay::update(lowering.resolver.workspace(), scheme, update),
    )
}

/// Reads the requirements of an operation, or else those of the whole document.
pub(super) fn requirements<'a>(
    lowering: &mut Lowering<'a>,
    site: &Site<'a>,
) -> Result<Security, Reported> {
    let operation = site.operation;
    // The document's `security` names credentials that callers send. The owner of the API does not
    // send them back.
    let holder = if operation.get("security").is_some() || site.webhook.is_some() {
        operation
    } else {
        lowering.root
    };
    // An empty value such as `null` can't have meant a requirement, unless it overrides one.
    let is_harmless =
        [holder, lowering.root].iter().all(|one| one.get("security").is_none_or(is_blank));
    let list = holder.get("security");
    if let Some(list) = list.filter(|list| !list.is_array()) {
        // Only a handler could let the wrong caller in. A client sends all its credentials.
        let options = &lowering.options;
        let is_skipped = match site.webhook {
            None => options.has_server() && !is_harmless,
            // A webhook inherits no requirement, so an empty value overrides nothing.
            Some(_) => options.has_client() && !is_blank(list),
        };
        if is_skipped {
            let label = "handlers can't enforce this requirement";
            return Err(lowering.report(malformed(lowering, list, "an array", label)));
        }
        lowering.diagnostics.push(malformed(
            lowering,
            list,
            "an array",
            "not a list of requirements",
        ));
    }

    let mut alternatives = Vec::new();
    let mut failed = false;
    for node in list.into_iter().flat_map(Node::items) {
        match alternative(lowering, site, node) {
            Ok(alternative) => alternatives.push(alternative),
            Err(Reported) => failed = true,
        }
    }
    // Skipping only one alternative would change who can call the operation.
    if failed {
        return Err(Reported);
    }
    if let Some(list) = list {
        appended::check(lowering, list, &alternatives);
    }

    let ignores_credentials =
        alternatives.is_empty() && list.is_some_and(|list| list.is_array() || is_harmless);
    Ok(Security { alternatives: alternatives.into_iter().flatten().collect(), ignores_credentials })
}

fn is_blank(node: Node<'_>) -> bool {
    node.is_null() || (node.is_object() || node.is_array()) && node.is_empty()
}

/// Returns true if the crate only sends an operation's requests, so that it authenticates nobody.
fn is_only_sent(lowering: &Lowering<'_>, site: &Site<'_>) -> bool {
    let sender = if site.webhook.is_some() { Purpose::Server } else { Purpose::Client };
    lowering.options.purpose == sender
}

/// Returns `None` for a requirement with an undefined scheme, which a sender can still meet with
/// `with_credential`.
fn alternative<'a>(
    lowering: &mut Lowering<'a>,
    site: &Site<'a>,
    node: Node<'a>,
) -> Result<Option<Alternative>, Reported> {
    let mut schemes = Vec::new();
    let mut is_skipped = false;
    let node = lowering.follow(node).ok_or(Reported)?.node;
    if !node.is_object() {
        let label = "operations with this requirement can't be generated";
        return Err(lowering.report(malformed(lowering, node, "an object", label)));
    }
    for member in node.members() {
        let at = lowering.schemes.all.iter().position(|scheme| scheme.name.wire == member.name);
        let Some(id) = at.and_then(|at| u32::try_from(at).ok()).map(SchemeId) else {
            let mut unsupported = lowering.schemes.unsupported.iter();
            if let Some((_, place)) = unsupported.find(|(name, _)| name == member.name) {
                lowering.skipped.causes.push(*place);
                is_skipped = true;
            } else {
                report_undefined(lowering, site, member.value);
                is_skipped |= !is_only_sent(lowering, site);
            }
            continue;
        };
        schemes.push((id, required_scopes(lowering, member.value)));
    }
    if is_skipped {
        return Err(Reported);
    }
    Ok((schemes.len() == node.len()).then_some(Alternative { schemes }))
}

/// Returns the scopes that a requirement lists for a scheme, and reports malformed ones.
fn required_scopes(lowering: &mut Lowering<'_>, list: Node<'_>) -> Vec<String> {
    let (malformed, expected) = if list.is_array() {
        (list.items().find(|scope| scope.as_str().is_none()), "a string")
    } else {
        (Some(list), "an array of scopes")
    };
    if let Some(node) = malformed {
        let message = format!("{}, found {}", expectation(node, expected), node.described());
        lowering.diagnostics.push(
            Diagnostic::warning(codes::operation::MALFORMED_SCOPES, message)
                .at(node.span(), "not a scope that can be enforced")
                .help(r#"write the scopes as an array of strings, such as `["read", "write"]` or `[]`"#),
        );
    }
    list.items().filter_map(Node::as_str).map(str::to_owned).collect()
}

/// The diagnostic for a `security` list or entry of the wrong type.
///
/// There's no overlay action, because a wrong guess could make the operations public.
fn malformed(lowering: &Lowering<'_>, node: Node<'_>, expected: &str, label: &str) -> Diagnostic {
    let message = format!("{}, found {}", expectation(node, expected), node.described());
    let scheme = lowering.schemes.all.first().map_or("SCHEME", |scheme| &scheme.name.wire);
    let help = format!(
        "write `security: [{{ {scheme}: [] }}]` to require credentials, or `security: [{{}}]` to \
         allow anonymous callers"
    );
    Diagnostic::warning(codes::operation::WRONG_TYPE, message)
        .at(node.span(), label)
        .help(help)
        .error_for(ErrorFor::Servers)
}

/// Reports an entry of a security requirement whose key isn't a defined scheme.
///
/// The repair defines the scheme. Removing the requirement instead would open up any server that
/// shares the overlay.
fn report_undefined(lowering: &mut Lowering<'_>, site: &Site<'_>, entry: Node<'_>) {
    let name = entry.key().unwrap_or_default();
    let defined: Vec<String> =
        lowering.schemes.all.iter().map(|scheme| format!("`{}`", scheme.name.wire)).collect();
    let mut advice = "define the missing scheme (the action assumes a bearer token)".to_owned();
    let scheme = if lowering.is_swagger() { AUTHORIZATION_KEY } else { BEARER };
    let mut actions = vec![define_scheme(lowering, name, scheme)];
    let names = lowering.schemes.all.iter().map(|scheme| scheme.name.wire.as_str());
    if let Some(meant) = nearest_name(name, names) {
        advice = format!("did you mean `{meant}`? Otherwise, define the missing scheme");
        actions =
            if is_spelling_of(name, meant) { renamed(lowering, entry, meant) } else { Vec::new() };
    } else if name.contains("#/") {
        "refer to a scheme in `components.securitySchemes` by its name, not by its URI"
            .clone_into(&mut advice);
        actions = replace_uri(lowering, entry).unwrap_or_default();
    } else if !defined.is_empty() {
        advice = format!("use a defined scheme ({}), or {advice}", defined.join(", "));
    }

    let message = format!("undefined security scheme `{name}`");
    let diagnostic = Diagnostic::skipped(codes::operation::SECURITY_UNKNOWN, message)
        .at(entry.place(), "not in `components.securitySchemes`");
    if is_only_sent(lowering, site) {
        let advice = format!("pass the credential to `with_credential`, or {advice}");
        let warning = Diagnostic { severity: Severity::Warning, ..diagnostic.harmless() };
        let warning = warning.help_with_actions(&advice, &actions);
        lowering.diagnostics.push_loss(LossKind::Credential, operation_name(site), warning);
    } else {
        let label = "this operation's callers can't be authenticated";
        let diagnostic = diagnostic.at(site.operation.place(), label);
        lowering.report(diagnostic.help_with_actions(&advice, &actions));
    }
}

/// Returns the overlay actions that replace a requirement's URI, which OpenAPI 3.2 allows, with the
/// scheme's name. Returns `None` unless the URI leads to a scheme of the root document.
fn replace_uri(lowering: &Lowering<'_>, entry: Node<'_>) -> Option<Vec<Action>> {
    let (document, name) = entry.key()?.split_once("#/components/securitySchemes/")?;
    let own = lowering.root.get_str("$self");
    let is_defined = lowering.schemes.all.iter().any(|scheme| scheme.name.wire == name);
    (is_defined && (document.is_empty() || own == Some(document)))
        .then(|| renamed(lowering, entry, name))
}

/// Returns the overlay actions that make a requirement's entry name another scheme.
fn renamed(lowering: &Lowering<'_>, entry: Node<'_>, name: &str) -> Vec<Action> {
    let update = format!("{{ {}: {} }}", overlay::yaml_string(name), literal(entry).to_json());
    overlay::replace(lowering.resolver.workspace(), entry, &update)
}

const BEARER: &str = "{ type: http, scheme: bearer }";

/// A scheme for the whole `Authorization` header, which assumes no token format.
pub(super) const AUTHORIZATION_KEY: &str = "{ type: apiKey, in: header, name: Authorization }";

/// Returns the overlay action that defines a scheme.
pub(super) fn define_scheme(lowering: &Lowering<'_>, name: &str, scheme: &str) -> Action {
    let key = overlay::yaml_string(name);
    let definition = if lowering.is_swagger() {
        format!("{{ securityDefinitions: {{ {key}: {scheme} }} }}")
    } else {
        format!("{{ components: {{ securitySchemes: {{ {key}: {scheme} }} }} }}")
    };
    Target::new("").update(&definition)
}
