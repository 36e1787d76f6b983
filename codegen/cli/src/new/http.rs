//! The code of a new service for an OpenAPI document.

use counterpart_build::Product;
use counterpart_build::write::File;

use super::base_path::base_path;
use super::{DOCKERFILE, DOCKERIGNORE, Service, call, handlers};

/// The call in templates. Documents without an operation that is as simple get no such files.
const CALL: &str = "list_entries(&ListEntriesRequest::default())";

/// The router in templates.
const ROUTER: &str = "my_service_api::server::Router { my_service_api: self }";

/// The operations in the router of templates, and their URL in the example. Both are for documents
/// without a base path.
const MOUNT: &str = "axum::Router::from(self.into_service())";
const URL: &str = "\"http://127.0.0.1:8080\"";

/// The same URL in the README.
const SERVES: &str = "serves http://127.0.0.1:8080";

/// Files that differ only in names. They are those of a service `my-service` for the example
/// document.
const TEMPLATES: [(&str, &str); 11] = [
    (".dockerignore", DOCKERIGNORE),
    (".gitignore", "/target\n"),
    (".github/workflows/ci.yml", include_str!("../../templates/service/ci.yml")),
    ("Cargo.toml", include_str!("../../templates/service/manifest.txt")),
    ("Dockerfile", DOCKERFILE),
    ("README.md", include_str!("../../templates/service/README.md")),
    ("examples/client.rs", include_str!("../../templates/service/examples/client.rs")),
    ("src/lib.rs", include_str!("../../templates/service/src/lib.rs")),
    ("src/main.rs", include_str!("../../templates/service/src/main.rs")),
    ("tests/calls.rs", include_str!("../../templates/service/tests/calls.rs")),
    ("tests/health.rs", include_str!("../../templates/service/tests/health.rs")),
];

pub(super) fn next_steps(product: &Product) -> String {
    let path = product.contract.as_ref().and_then(base_path).unwrap_or_default();
    format!(
        "cargo run                     serves http://127.0.0.1:8080{path}, with /docs\n  \
         cargo run --example client    calls it\n\
         Fill in the handlers in `src/handlers.rs`."
    )
}

/// The files that belong to the service's author from now on.
pub(super) fn code(project: &Service, product: &Product) -> Result<Vec<File>, String> {
    let api = project.library();
    let call = product.contract.as_ref().and_then(call::example_call);
    let router =
        handlers::router(&product.files, &api).ok_or("the document has no operations to serve")?;
    let mut parts = vec![(ROUTER, router), (CALL, call.clone().unwrap_or_default())];
    if let Some(path) = product.contract.as_ref().and_then(base_path) {
        parts.push((
            MOUNT,
            format!("axum::Router::new().nest_service(\"{path}\", self.into_service())"),
        ));
        parts.push((URL, format!("\"http://127.0.0.1:8080{path}\"")));
        parts.push((SERVES, format!("{SERVES}{path}")));
    }
    let fitting =
        TEMPLATES.iter().filter(|(_, template)| call.is_some() || !template.contains(CALL));
    let templates = fitting
        .map(|(path, text)| File { path: (*path).to_owned(), text: project.fill_in(text, &parts) });
    Ok(templates.chain(handlers::handler_files(&product.files, &api)).collect())
}
