//! Generates the relay of a document: handlers that call the generated client.

use counterpart_model::{Contract, Operation, Scheme, SchemeKind, Service, Status};

use crate::spector::documents::Document;

/// The relay's source code.
#[must_use]
pub fn text(document: &Document) -> String {
    let contract = &document.contract;
    let authenticates =
        document.files.iter().any(|file| file.text.contains("pub trait Authenticator"));
    let services = contract
        .services
        .iter()
        .enumerate()
        .map(|(index, service)| handlers(contract, index, service));
    let services: String = services.collect();
    let mut fields: Vec<&str> =
        contract.services.iter().map(|service| service.field.as_str()).collect();
    if authenticates {
        fields.push("authenticator");
    }
    let fields = fields.iter().fold(String::new(), |all, field| all + field + ": relay.clone(), ");
    let authenticator = if authenticates { authenticator(contract) } else { String::new() };
    let credentials: String =
        if authenticates { tokens(contract).map(credential).collect() } else { String::new() };
    format!(
        "//! The server of `{name}`, whose handlers call the client.

use counterpart::server::{{Call, Service}};

#[derive(Clone)]
struct Relay(crate::client::Client);

/// The relay to the mock server at this URL.
pub fn service(base: &str) -> Service {{
    let transport = counterpart_spector_relay::transport(base);
    let relay = Relay(crate::client::Client::new(transport));
    crate::server::Router {{ {fields} }}.into_service()
}}

impl Relay {{
    fn client(&self, call: &Call) -> crate::client::Client {{
        let client = match counterpart_spector_relay::accept(call) {{
            Some(accept) => self.0.clone().with_header(\"accept\", accept),
            None => self.0.clone(),
        }};
{credentials}        client
    }}
}}
{services}{authenticator}",
        name = document.name
    )
}

fn handlers(contract: &Contract, index: usize, service: &Service) -> String {
    let own = contract.operations.iter().filter(|operation| operation.service.0 as usize == index);
    let own = own.filter(|operation| operation.is_served());
    let methods: String = own.map(method).collect();
    let rust = &service.rust;
    format!(
        "
impl crate::server::{rust} for Relay {{
{methods}}}
"
    )
}

fn method(operation: &Operation) -> String {
    let names = &operation.names;
    let method = &names.method;
    let request = &names.request;
    let stem = &names.stem;
    let result = if returns_body(operation) {
        "await"
    } else {
        "reply().await.map(counterpart::client::Reply::into_value)"
    };
    format!(
        "    async fn {method}(
        &self,
        call: Call,
        request: crate::operations::{request},
    ) -> crate::operations::{stem}Result {{
        counterpart_spector_relay::hand_on(self.client(&call).call(request).{result})
    }}
"
    )
}

/// Returns true if the handler returns a body, and not the response enum.
fn returns_body(operation: &Operation) -> bool {
    let [response] = operation.responses.as_slice() else { return false };
    matches!(response.status, Status::Exact(_)) && response.headers.is_empty()
}

/// The schemes with a token, which relays pass on. No mock server needs a user name and a password.
fn tokens(contract: &Contract) -> impl Iterator<Item = &Scheme> {
    contract.schemes.iter().filter(|scheme| scheme.kind != SchemeKind::Basic)
}

/// Passes a credential on to the client.
fn credential(scheme: &Scheme) -> String {
    let rust = &scheme.name.rust;
    let with = rust.trim_start_matches("r#");
    format!(
        "        let client = match counterpart_spector_relay::credential(call, \"{rust}\") {{
            Some(credential) => client.with_{with}(credential),
            None => client,
        }};
"
    )
}

/// An authenticator that accepts all credentials, with the scopes that the operation requires.
fn authenticator(contract: &Contract) -> String {
    let pair = |scheme: &Scheme| format!("(\"{0}\", credentials.{0}), ", scheme.name.rust);
    let pairs: String = tokens(contract).map(pair).collect();
    format!(
        "
impl crate::server::Authenticator for Relay {{
    async fn authenticate(
        &self,
        credentials: crate::server::Credentials,
        requirement: counterpart::server::SecurityRequirement,
    ) -> Result<counterpart::server::Caller, counterpart::server::Failure<counterpart::server::Unauthenticated>> {{
        Ok(counterpart_spector_relay::caller([{pairs}]).with_scopes(requirement.scopes))
    }}
}}
"
    )
}
