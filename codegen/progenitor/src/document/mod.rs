//! Derives an OpenAPI 3.0 document that progenitor accepts from a contract.

mod answers;
mod bodies;
mod defaults;
mod definitions;
mod errors;
mod make;
mod merge;
mod numbers;
mod operations;
mod parameters;
mod schemas;
mod security;
mod spelling;
mod types;

use std::iter;

use counterpart_diagnostic::{Diagnostic, Diagnostics, codes};
use counterpart_model::{Contract, Server};
use openapiv3::{Info, OpenAPI, ServerVariable};

use schemas::Schemas;
pub(crate) use spelling::pascal;

/// The derived document, and what it lacks.
#[derive(Debug, Clone)]
pub struct Lowered {
    /// OpenAPI 3.0.3, with one success type and one error type for each operation.
    pub document: OpenAPI,
    /// Operations, parameters and constraints that progenitor does not support, in the order of the
    /// contract.
    pub omitted: Diagnostics,
}

/// Derives the document that [`adapted_client`](crate::adapted_client) gives to progenitor.
#[must_use]
pub fn document(contract: &Contract) -> Lowered {
    let mut schemas = Schemas::new(contract);
    let paths = schemas.paths();
    let tags = schemas.services();
    schemas.security_schemes();
    schemas.problem_headers();
    schemas.accepted();
    let mut components = schemas.components;
    let mut omitted = schemas.diagnostics;
    let document = OpenAPI {
        openapi: "3.0.3".to_owned(),
        info: Info { description: make::prose(&contract.docs), ..info(contract, &mut omitted) },
        servers: contract.servers.iter().map(server).collect(),
        paths,
        components: Some(std::mem::take(&mut components)),
        tags,
        ..OpenAPI::default()
    };
    omitted.sort();
    Lowered { document, omitted }
}

/// progenitor sends the version in a header field with every request, so it must consist of
/// printable ASCII.
fn info(contract: &Contract, omitted: &mut Diagnostics) -> Info {
    let plain = contract.version.text.chars().filter(|character| (' '..='~').contains(character));
    let version = plain.collect::<String>().trim().to_owned();
    if version != contract.version.text {
        let message = format!(
            "version `{}` contains characters that are not allowed in a header",
            contract.version.text
        );
        let diagnostic = Diagnostic::unsupported(codes::progenitor::VERSION, message);
        omitted.push(diagnostic.at(contract.origin.span, format!("sent as `{version}`")));
    }
    Info { title: contract.title.clone(), version, ..Info::default() }
}

fn server(server: &Server) -> openapiv3::Server {
    let variables = server.variables.iter().map(|(name, default)| {
        let default = default.clone();
        let variable = ServerVariable { default, ..ServerVariable::default() };
        (name.clone(), variable)
    });
    openapiv3::Server {
        url: server.url.clone(),
        description: make::prose(&server.docs),
        variables: if server.variables.is_empty() { None } else { Some(variables.collect()) },
        extensions: iter::empty().collect(),
    }
}
