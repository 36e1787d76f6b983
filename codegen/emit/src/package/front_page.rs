//! The part of a generated crate's front page that says where to start.

use counterpart_model::{Contract, Operation};

use super::prelude::exported_trait;
use super::sdk::{call_or_outline, example_operation, library_name};
use crate::arrange::served::served;
use crate::operations::result_name;
use crate::options::{Layout, Options};
use crate::server::{Needs, own_name};

/// Lines of Markdown, which begin with an empty one; none if there is no operation to show.
pub(crate) fn getting_started(contract: &Contract, options: &Options) -> Vec<String> {
    let Layout::Crate(package) = &options.layout else { return Vec::new() };
    let served = served(contract);
    let Some(operation) = example_operation(&served) else {
        return Vec::new();
    };

    let import = format!("use {}::prelude::*;", library_name(contract, package));
    let mut sections = Vec::new();
    if options.sides.server() {
        sections.push(serving(&served, operation, &import));
    }
    if options.sides.client() {
        sections.push(calling(contract, operation, &import, options));
    }
    sections.iter().flat_map(|section| section.lines()).map(str::to_owned).collect()
}

/// The example is only an outline, since a whole server has a handler for every operation.
fn serving(contract: &Contract, operation: &Operation, import: &str) -> String {
    let Some(service) = contract.services.get(operation.service.0 as usize) else {
        return String::new();
    };
    let needs = Needs::new(contract);
    let has_more_fields = contract.services.len() > 1
        || needs.authenticator
        || needs.gate.any()
        || needs.cursors
        || needs.audit;
    let more_fields = if has_more_fields { ", /* the other fields */" } else { "" };
    let router = own_name("Router", contract);
    let handlers = exported_trait(&service.rust, contract);
    let field = &service.field;
    let method = &operation.names.method;
    let request = &operation.names.request;
    let result = result_name(operation);
    format!(
        r#"
# Implementing a server

Implement the traits in the `server` module, and pass your implementations to `{router}`.
Handlers receive validated requests, and can only return what the contract declares.

```ignore
{import}

struct App;

impl {handlers} for App {{
    async fn {method}(&self, _: Call, request: {request}) -> {result} {{
        let {request} {{ /* each field, without `..` */ }} = request;
        todo!()
    }}
}}

let service = Router {{ {field}: App{more_fields} }}.into_service();
serve(tokio::net::TcpListener::bind("127.0.0.1:8080").await?, service).await?;
```"#
    )
}

fn calling(contract: &Contract, operation: &Operation, import: &str, options: &Options) -> String {
    let version =
        options.evolution.as_ref().map(|_| format!(", version::{}", contract.version.rust));
    let version = version.unwrap_or_default();
    let call = call_or_outline(contract, operation);
    format!(
        r#"
# Using the client

`client::Client` has a method for each operation, which takes the required inputs as arguments.
Use the setters on the returned call for optional inputs. Schema types are in the `types` module.

```ignore
{import}

let client = Client::new("http://127.0.0.1:8080"{version});
let output = client.{call}.await?;
```"#
    )
}
