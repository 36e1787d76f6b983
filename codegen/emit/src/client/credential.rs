//! Methods that set a security scheme's credentials.

use std::collections::BTreeSet;

use counterpart_model::{ApiKeyPlace, Contract, Operation, Scheme, SchemeKind};

use super::names::credential_setter_name;
use crate::context::scope::Scope;
use crate::print::docs::Paragraphs;
use crate::print::literal::{list, optional_string, string, string_list};
use crate::print::{Sheet, template};

const TOKEN_SOURCE: &str = "counterpart::client::TokenSource";

/// Prints a setter for each security scheme. `selection` documents when credentials are sent.
pub(super) fn print_credential_setters(selection: &str, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    for scheme in &scope.contract.schemes {
        let lead = format!("Sets the credentials for the `{}` security scheme.", scheme.name.wire);
        let docs = Paragraphs::sentence(lead).and(selection).and_docs(&scheme.docs);

        sheet.blank();
        // `refresh_url` is set whenever one of the scheme's flows has a URL.
        if scheme.kind == SchemeKind::Bearer && scheme.flows.refresh_url.is_some() {
            sheet.docs(&docs.and(
                "With the `oauth2` feature, `token` can also be an `OAuth2`, which fetches tokens \
                 as the document specifies.",
            ));
            print_oauth2_setter(scheme, scope, sheet);
        } else {
            sheet.docs(&docs);
            print_plain_setter(scheme, scope, sheet);
        }
    }
}

fn print_plain_setter(scheme: &Scheme, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let with_scheme = credential_setter_name(scheme, scope.contract);
    let scheme_name = string(&scheme.name.wire);
    let credential = scope.import("counterpart::client::Credential");
    let (parameters, constructor) = parameters_and_constructor(&scheme.kind, scope);

    template!(
        sheet,
        "
        #[must_use]
        pub fn {with_scheme}({parameters}) -> Self {{
            Self(self.0.with_credential({scheme_name}, {credential}::{constructor}))
        }}
        "
    );
}

/// Returns a setter's parameters, and the call that creates a `Credential` from them.
fn parameters_and_constructor(kind: &SchemeKind, scope: &mut Scope<'_>) -> (String, String) {
    match kind {
        SchemeKind::MutualTls => ("self".to_owned(), "mutual_tls()".to_owned()),
        SchemeKind::Basic => {
            ("self, user: &str, password: &str".to_owned(), "basic(user, password)".to_owned())
        }
        SchemeKind::Bearer => {
            let token_source = scope.import(TOKEN_SOURCE);
            (format!("self, token: impl Into<{token_source}>"), "bearer(token)".to_owned())
        }
        SchemeKind::Http(name) => {
            let token_source = scope.import(TOKEN_SOURCE);
            let name = string(name);
            (format!("self, value: impl Into<{token_source}>"), format!("http({name}, value)"))
        }
        SchemeKind::ApiKey(place, name) => {
            let (place, ty) = match place {
                ApiKeyPlace::Query => ("query", "String".to_owned()),
                ApiKeyPlace::Header => ("header", scope.import(TOKEN_SOURCE)),
                ApiKeyPlace::Cookie => ("cookie", "String".to_owned()),
            };
            let name = string(name);
            (format!("self, value: impl Into<{ty}>"), format!("{place}({name}, value)"))
        }
    }
}

fn print_oauth2_setter(scheme: &Scheme, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let with_scheme = credential_setter_name(scheme, scope.contract);
    let scheme_name = string(&scheme.name.wire);
    let credential = scope.import("counterpart::client::Credential");
    let token_source = scope.import(TOKEN_SOURCE);
    let flows = flows_expression(scheme, scope);

    let scopes = scopes_table(scheme, scope.contract);
    template!(
        sheet,
        "
        #[must_use]
        pub fn {with_scheme}(self, token: impl Into<{token_source}>) -> Self {{
            let flows = {flows};
            let scopes: &[(&str, &[&str])] = {scopes};
            let credential = {credential}::oauth2(token, flows).with_scopes_by_request(scopes);
            Self(self.0.with_credential({scheme_name}, credential))
        }}
        "
    );
}

fn flows_expression(scheme: &Scheme, scope: &mut Scope<'_>) -> String {
    let token_url = optional_string(scheme.flows.token_url.as_deref());
    let refresh_url = optional_string(scheme.flows.refresh_url.as_deref());
    let required = required_scopes(scheme, scope.contract);
    let scopes =
        scheme.flows.scopes.iter().map(String::as_str).filter(|name| required.contains(name));
    let scopes = string_list(scopes);
    let ty = scope.import("counterpart::client::OAuth2Flows");
    format!("{ty} {{ token_url: {token_url}, scopes: {scopes}, refresh_url: {refresh_url} }}")
}

/// Returns an expression like `&[("ListPetsRequest", &["read"])]`.
///
/// The scopes are sorted, so that equal sets share a token.
fn scopes_table(scheme: &Scheme, contract: &Contract) -> String {
    let mut rows = Vec::new();
    for operation in &contract.operations {
        let scopes: BTreeSet<&str> = operation_scopes(operation, scheme, contract).collect();
        if !scopes.is_empty() {
            let request = string(&operation.names.request);
            let scopes = string_list(scopes);
            rows.push(format!("({request}, {scopes})"));
        }
    }
    list(rows)
}

/// Returns the scopes that a client needs to call every operation.
fn required_scopes<'c>(scheme: &Scheme, contract: &'c Contract) -> BTreeSet<&'c str> {
    contract
        .operations
        .iter()
        .flat_map(|operation| operation_scopes(operation, scheme, contract))
        .collect()
}

/// Returns the scopes of the operation's first security alternative that the flow can satisfy.
///
/// The others are ignored, because servers reject a token request that asks for too many scopes.
fn operation_scopes<'c>(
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
