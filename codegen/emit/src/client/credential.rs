//! Methods that set the credentials of a security scheme.

use std::collections::BTreeSet;

use counterpart_model::interface::Difference;
use counterpart_model::{ApiKeyPlace, Contract, Operation, Scheme, SchemeKind};

use crate::print::Sheet;
use crate::print::docs::Paragraphs;
use crate::print::literal::{list, string};
use crate::scope::Scope;

const OAUTH2: &str = "With the `oauth2` feature, `token` can also be an `OAuth2`, which fetches \
                      tokens as the document specifies.";

/// Prints the method `name`. The sentence `selection` says when the credential is sent.
pub(super) fn print_credential_method(
    scheme: &Scheme,
    name: &str,
    selection: &str,
    scope: &mut Scope<'_>,
    sheet: &mut Sheet,
) {
    let wire = string(&scheme.name.wire);
    // Every flow with a URL gives one for refresh tokens.
    let has_flows = scheme.kind == SchemeKind::Bearer && scheme.flows.refresh_url.is_some();
    let mut source = || scope.import("counterpart::client::TokenSource");
    let (arguments, credential) = match &scheme.kind {
        SchemeKind::MutualTls => (String::new(), "mutual_tls()".to_owned()),
        SchemeKind::Bearer => {
            let credential = if has_flows { "oauth2(token, flows)" } else { "bearer(token)" };
            (format!(", token: impl Into<{}>", source()), credential.to_owned())
        }
        SchemeKind::Basic => {
            (", user: &str, password: &str".to_owned(), "basic(user, password)".to_owned())
        }
        SchemeKind::Http(kind) => {
            (format!(", value: impl Into<{}>", source()), format!("http({}, value)", string(kind)))
        }
        SchemeKind::ApiKey(place, key) => {
            let (place, value) = match place {
                ApiKeyPlace::Query => ("query", "String".to_owned()),
                ApiKeyPlace::Header => ("header", source()),
                ApiKeyPlace::Cookie => ("cookie", "String".to_owned()),
            };
            (format!(", value: impl Into<{value}>"), format!("{place}({}, value)", string(key)))
        }
    };
    let ty = scope.import("counterpart::client::Credential");
    let lead = format!("Sets the credentials for the `{}` security scheme.", scheme.name.wire);
    let docs = Paragraphs::sentence(lead).and(selection).and_docs(&scheme.docs);
    sheet.blank();
    sheet.docs(&if has_flows { docs.and(OAUTH2) } else { docs });
    sheet.line("#[must_use]");
    sheet.open(format!("pub fn {name}(self{arguments}) -> Self {{"));
    if has_flows {
        sheet.code(format!("let flows = {};", flows_value(scheme, scope)));
    }
    if has_flows && scope.interface.has(Difference::ScopesOfCalls) {
        sheet.code(format!(
            "let scopes: &[(&str, &[&str])] = {};",
            scopes_table(scheme, scope.contract)
        ));
        sheet.code(format!("let credential = {ty}::{credential}.with_scopes_by_request(scopes);"));
        sheet.code(format!("Self(self.0.with_credential({wire}, credential))"));
    } else {
        sheet.code(format!("Self(self.0.with_credential({wire}, {ty}::{credential}))"));
    }
    sheet.close("}");
}

fn flows_value(scheme: &Scheme, scope: &mut Scope<'_>) -> String {
    let optional = |url: Option<&str>| {
        url.map_or_else(|| "None".to_owned(), |url| format!("Some({})", string(url)))
    };
    let token_url = optional(scheme.flows.token_url.as_deref());
    let refresh_url = optional(scheme.flows.refresh_url.as_deref());
    let required = required_scopes(scheme, scope.contract);
    let scopes =
        scheme.flows.scopes.iter().map(String::as_str).filter(|name| required.contains(name));
    let scopes = list(scopes.map(string));
    let ty = scope.import("counterpart::client::OAuth2Flows");
    format!("{ty} {{ token_url: {token_url}, scopes: {scopes}, refresh_url: {refresh_url} }}")
}

/// `&[("ListPetsRequest", &["read"])]`. The scopes are sorted, so that equal sets share a token.
fn scopes_table(scheme: &Scheme, contract: &Contract) -> String {
    list(contract.operations.iter().filter_map(|operation| {
        let scopes: BTreeSet<&str> = scopes_of(operation, scheme, contract).collect();
        let request = string(&operation.names.request);
        (!scopes.is_empty())
            .then(|| format!("({request}, {})", list(scopes.into_iter().map(string))))
    }))
}

/// The scopes with which a client can call every operation.
fn required_scopes<'c>(scheme: &Scheme, contract: &'c Contract) -> BTreeSet<&'c str> {
    contract
        .operations
        .iter()
        .flat_map(|operation| scopes_of(operation, scheme, contract))
        .collect()
}

/// Servers refuse a request for more than the client may have, so only one alternative of the
/// operation counts: the first one whose scopes the flow offers.
fn scopes_of<'c>(
    operation: &'c Operation,
    scheme: &Scheme,
    contract: &Contract,
) -> impl Iterator<Item = &'c str> + use<'c> {
    let mut requirements =
        operation.security.alternatives.iter().flat_map(|alternative| &alternative.schemes);
    let chosen = requirements.find(|(id, scopes)| {
        let is_this_scheme =
            contract.schemes.get(id.0 as usize).is_some_and(|other| other.name == scheme.name);
        is_this_scheme && scopes.iter().all(|scope| scheme.flows.scopes.contains(scope))
    });
    chosen.into_iter().flat_map(|(_, scopes)| scopes).map(String::as_str)
}
