//! The code of a new gRPC service.

use counterpart_build::Generation;
use counterpart_model::rpc::{self, Contract, Input, Method, Output};

use super::{Code, SHARED_TEMPLATES, Service, allocator};
use crate::handlers;

pub(super) const MANIFEST: &str = include_str!("../../templates/grpc/manifest.txt");

/// Files that differ only in names. They are those of a service `my-service` for a contract with
/// the service `Shop`.
const TEMPLATES: [(&str, &str); 8] = [
    ("Cargo.toml", MANIFEST),
    ("README.md", include_str!("../../templates/grpc/README.md")),
    ("src/lib.rs", include_str!("../../templates/grpc/src/lib.rs")),
    ("src/main.rs", include_str!("../../templates/grpc/src/main.rs")),
    ("src/service_list.rs", include_str!("../../templates/grpc/src/service_list.rs")),
    ("tests/calls.rs", include_str!("../../templates/grpc/tests/calls.rs")),
    ("tests/health.rs", include_str!("../../templates/grpc/tests/health.rs")),
    ("tests/services.rs", include_str!("../../templates/grpc/tests/services.rs")),
];

/// The parts of the templates that depend on the contract.
const METHOD: &str = "shop.v1.Shop/GetOrder";
const ROUTE: &str = ".add_service(my_service_api::shop::service(app.clone()))";
const BUILDER: &str = "grpc::server()";
const FEATURES: &str = r#"["metrics"]"#;
const VARIABLES: &str = "| Variable | Description | Default |";
const CLIENT: &str = "my_service_api::shop::Client";
const CALL: &str = "get_order(my_service_api::types::GetOrderRequest::default())";

/// The lines of the Dockerfile that are only right for HTTP, with their replacements.
const IMAGE_SETTINGS: [(&str, &str); 2] = [
    (
        "# Idle connections must stay open longer than at the load balancer.\n\
         ENV IDLE_TIMEOUT_SECONDS=620\n",
        "",
    ),
    ("ENV PORT=8080\nEXPOSE 8080", "ENV PORT=50051\nEXPOSE 50051"),
];

/// A part of the README, before its [`VARIABLES`].
const ABOUT_REST: &str = "\
The same port serves gRPC, gRPC-Web, and the REST routes declared with `google.api.http`.
`openapi.json` in the generated crate describes these routes.

";

/// Every new server has these services, so they need no handlers even if the contract includes
/// them.
const PROVIDED: [&str; 3] = [
    "grpc.health.v1.Health",
    "grpc.reflection.v1.ServerReflection",
    "grpc.reflection.v1alpha.ServerReflection",
];

const NEXT: &str = "cargo run     serves http://127.0.0.1:50051\n  \
                    cargo test    calls it in-process\n\
                    Fill in the handlers in `src/handlers/`.";

pub(super) fn code(
    project: &Service,
    contract: &Contract,
    generation: &Generation,
) -> Option<Code> {
    let services = served(contract)?;
    let api = project.library();
    let route = |service: &&rpc::Service| {
        format!(".add_service({api}::{}::service(app.clone()))", service.name.rust)
    };
    let routes: Vec<String> = services.iter().map(route).collect();
    let call = services.iter().find_map(|service| {
        Some((service, service.methods.iter().find_map(|method| call(method, &api))?))
    });
    let call = call.filter(|_| project.has_simple_client(generation));

    let mut parts = vec![(ROUTE, routes.join("\n            "))];
    parts.extend(IMAGE_SETTINGS.map(|(old, new)| (old, new.to_owned())));
    parts.extend(first_method(&services).map(|method| (METHOD, method)));
    if let Some((service, call)) = &call {
        parts.extend([
            (CLIENT, format!("{api}::{}::Client", service.name.rust)),
            (CALL, call.clone()),
        ]);
    }
    let has_rest = serves_rest(contract);
    if has_rest {
        parts.extend(rest_parts());
        parts.push((BUILDER, format!("grpc::rest::server({api}::REST_BINDINGS)")));
    }

    let mut templates = [SHARED_TEMPLATES.as_slice(), &TEMPLATES].concat();
    templates.retain(|(_, template)| call.is_some() || !template.contains(CALL));
    let mut files = project.fill_in(&templates, &parts);
    allocator::add(project, allocator::GRPC_COMMENT, &mut files);
    files.extend(handlers::new_grpc_files(&services, generation, &api));
    let protocols = if has_rest { " as gRPC, gRPC-Web and REST\n" } else { "\n" };
    Some(Code { files, next: NEXT.replacen('\n', protocols, 1) })
}

/// Returns true if a project should serve REST: a method has an explicit route.
pub(crate) fn serves_rest(contract: &Contract) -> bool {
    let has_routes = |service: &rpc::Service| {
        service.methods.iter().any(|method| has_explicit_route(&service.name.wire, method))
    };
    contract.services.iter().any(has_routes)
}

/// Returns true if a method has a route other than its default, `/package.Service/Method`.
pub(crate) fn has_explicit_route(service: &str, method: &Method) -> bool {
    let default = format!("/{service}/{}", method.name.wire);
    method.bindings.iter().any(|binding| binding.template != default)
}

fn rest_parts() -> [(&'static str, String); 2] {
    [
        (FEATURES, r#"["metrics", "rest"]"#.to_owned()),
        (VARIABLES, format!("{ABOUT_REST}{VARIABLES}")),
    ]
}

/// The services to implement. Returns `None` if there are none, or if one is strict, since no
/// template serves those.
fn served(contract: &Contract) -> Option<Vec<&rpc::Service>> {
    let is_own = |service: &&rpc::Service| !PROVIDED.contains(&service.name.wire.as_str());
    let services: Vec<&rpc::Service> = contract.services.iter().filter(is_own).collect();
    (contract.strict_services.is_empty() && !services.is_empty()).then_some(services)
}

/// The full name of a method, for the README's example declarations.
fn first_method(services: &[&rpc::Service]) -> Option<String> {
    services.iter().find_map(|service| {
        Some(format!("{}/{}", service.name.wire, service.methods.first()?.name.wire))
    })
}

/// A call with an empty request, if the method is simple enough for a first test.
fn call(method: &Method, api: &str) -> Option<String> {
    let (Input::One(message), Output::One(_), false) =
        (&method.input, &method.output, method.deprecated)
    else {
        return None;
    };
    let request = match message.wire.strip_prefix("google.protobuf.") {
        Some("Empty") => "()".to_owned(),
        Some(_) => return None,
        None => format!("{api}::types::{}::default()", message.rust),
    };
    Some(format!("{}({request})", method.client_function))
}
