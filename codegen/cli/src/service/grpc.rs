//! The code of a new gRPC service.

use counterpart_build::{Generation, Interface};
use counterpart_model::interface::Difference;
use counterpart_model::rpc::{Contract, Input, Output, StandardMethod, StandardService};
use counterpart_model::runtime::Capability;

use super::{Code, DOCKERFILE, DOCKERIGNORE, LEGACY_DOCKERFILE, Service, allocator};
use crate::handlers;

pub(super) const MANIFEST: &str = include_str!("../../templates/grpc/manifest.txt");

/// Files that differ only in names. They are those of a service `my-service` for a contract with
/// the service `Shop`.
const TEMPLATES: [(&str, &str); 10] = [
    (".dockerignore", DOCKERIGNORE),
    (".gitignore", "/target\n"),
    (".github/workflows/ci.yml", include_str!("../../templates/service/ci.yml")),
    ("Cargo.toml", MANIFEST),
    ("README.md", include_str!("../../templates/grpc/README.md")),
    ("src/lib.rs", include_str!("../../templates/grpc/src/lib.rs")),
    ("src/service_list.rs", include_str!("../../templates/grpc/src/service_list.rs")),
    ("tests/calls.rs", include_str!("../../templates/grpc/tests/calls.rs")),
    ("tests/health.rs", include_str!("../../templates/grpc/tests/health.rs")),
    ("tests/services.rs", include_str!("../../templates/grpc/tests/services.rs")),
];

/// The files that select the port.
const PROGRAM: [(&str, &str); 2] =
    [("Dockerfile", DOCKERFILE), ("src/main.rs", include_str!("../../templates/grpc/src/main.rs"))];

/// The same for the earlier interfaces, whose programs don't read `PORT`.
const LEGACY_PROGRAM: [(&str, &str); 2] = [
    ("Dockerfile", LEGACY_DOCKERFILE),
    ("src/main.rs", include_str!("../../templates/grpc/legacy/main.rs")),
];

/// The parts of the templates that depend on the contract.
const METHOD: &str = "shop.v1.Shop/GetOrder";
const SUGGESTED_SERVICE: &str = "{constructor}(app.clone())";
const ROUTE: &str = ".add_service(my_service_api::shop::service(app.clone()))";
const BUILDER: &str = "grpc::server()";
const ATTACHED_BUILDER: &str = "lifecycle.attach(grpc::server())";
const INCOMING: &str = "grpc::incoming(listener)";
const FEATURES: &str = r#"["metrics"]"#;
const VARIABLES: &str = "| Variable | Description | Default |";
const CLIENT: &str = "my_service_api::shop::Client";
const CALL: &str = "get_order(my_service_api::types::GetOrderRequest::default())";

/// The replacement for [`INCOMING`] if the project pins an older runtime.
const TONIC_INCOMING: &str =
    "grpc::tonic::transport::server::TcpIncoming::from(listener).with_nodelay(Some(true))";

/// The lines that are left out if the project pins a runtime without `Lifecycle`.
const LIFECYCLE_LINES: [&str; 4] = [
    "use my_service_api::counterpart_grpc::serving::Lifecycle;\n",
    "        // Serve `/healthz` and `/readyz` without authentication, and raise the limit on open \
     files.\n        let lifecycle = Lifecycle::new(&self.routes).await;\n",
    "            lifecycle.begin_shutdown();\n",
    "Point your load balancer's health check at `/readyz`, which fails during the shutdown \
     delay.\n",
];

/// The lines of the Dockerfile that are only right for HTTP, with their replacements.
const IMAGE_SETTINGS: [(&str, &str); 2] = [
    (
        "# Idle connections must stay open longer than at the load balancer.\n\
         ENV IDLE_TIMEOUT_SECONDS=620\n",
        "",
    ),
    ("ENV PORT=8080\nEXPOSE 8080", "ENV PORT=50051\nEXPOSE 50051"),
];

/// The replacements in the Dockerfile and the README for [`LEGACY_PROGRAM`].
const LEGACY_SETTINGS: [(&str, &str); 2] = [
    (
        "ENV ADDRESS=0.0.0.0:8080\nEXPOSE 8080",
        "# Load balancers keep sending calls for a short time after SIGTERM.\n\
         ENV SHUTDOWN_DELAY_SECONDS=5\n\
         ENV ADDRESS=0.0.0.0:50051\n\
         EXPOSE 50051",
    ),
    (
        "Host to listen on, optionally with a port | `127.0.0.1` (`0.0.0.0` in the container \
         image) |\n| `PORT` | Port to listen on, unless `ADDRESS` has one | `50051` |",
        "Address to listen on | `127.0.0.1:50051` |",
    ),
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
) -> Result<Code, String> {
    let services = served(contract)?;
    let api = project.library();
    let is_masked = project.interface.has(Difference::MaskedStatuses);
    let masking = if is_masked { "" } else { ".mask_backend_statuses()" };
    let route = |service: &&StandardService| {
        format!(".add_service({api}::{}::service(app.clone()){masking})", service.name.rust)
    };
    let routes: Vec<String> = services.iter().map(route).collect();
    let call = services.iter().find_map(|service| {
        Some((service, service.methods.iter().find_map(|method| call(method, &api))?))
    });
    let call = call.filter(|_| project.has_simple_client(generation));

    let mut parts = vec![
        (SUGGESTED_SERVICE, format!("{SUGGESTED_SERVICE}{masking}")),
        (ROUTE, routes.join("\n            ")),
    ];
    let (program, settings) = if project.has_present_interface() {
        (PROGRAM, IMAGE_SETTINGS)
    } else {
        (LEGACY_PROGRAM, LEGACY_SETTINGS)
    };
    parts.extend(settings.map(|(old, new)| (old, new.to_owned())));
    parts.extend(first_method(&services).map(|method| (METHOD, method)));
    if let Some((service, call)) = &call {
        parts.extend([
            (CLIENT, format!("{api}::{}::Client", service.name.rust)),
            (CALL, call.clone()),
        ]);
    }
    if !contract.runtime.has(Capability::GrpcListener) {
        parts.push((INCOMING, TONIC_INCOMING.to_owned()));
    }
    let has_rest = serves_rest(contract, project.interface);
    let builder = if has_rest {
        parts.extend(rest_parts());
        format!("grpc::rest::server({api}::REST_BINDINGS)")
    } else {
        BUILDER.to_owned()
    };
    if contract.runtime.has(Capability::GrpcLifecycle) {
        parts.push((BUILDER, builder));
    } else {
        parts.push((ATTACHED_BUILDER, builder));
        parts.extend(LIFECYCLE_LINES.map(|line| (line, String::new())));
    }

    let mut templates = [&TEMPLATES[..], &program].concat();
    templates.retain(|(_, template)| call.is_some() || !template.contains(CALL));
    let mut files = project.fill_in(&templates, &parts);
    allocator::add(project, allocator::GRPC_COMMENT, &mut files);
    files.extend(handlers::new_grpc_files(&services, generation, &api));
    let protocols = if has_rest { " as gRPC, gRPC-Web and REST\n" } else { "\n" };
    Ok(Code { files, next: NEXT.replacen('\n', protocols, 1) })
}

/// Returns true if a project should serve REST: a method has an explicit route.
pub(crate) fn serves_rest(contract: &Contract, interface: Interface) -> bool {
    let has_routes = |service: &StandardService| {
        service.methods.iter().any(|method| has_explicit_route(&service.name.wire, method))
    };
    interface.has(Difference::StrictRest) && contract.standard_services.iter().any(has_routes)
}

/// Returns true if a method has a route other than its default, `/package.Service/Method`.
pub(crate) fn has_explicit_route(service: &str, method: &StandardMethod) -> bool {
    let default = format!("/{service}/{}", method.name.wire);
    method.bindings.iter().any(|binding| binding.template != default)
}

fn rest_parts() -> [(&'static str, String); 2] {
    [
        (FEATURES, r#"["metrics", "rest"]"#.to_owned()),
        (VARIABLES, format!("{ABOUT_REST}{VARIABLES}")),
    ]
}

fn served(contract: &Contract) -> Result<Vec<&StandardService>, String> {
    if let Some(service) = contract.services.first() {
        return Err(format!(
            "`{}` uses the `counterpart.v1.service` option, which no template supports; use \
             `counterpart init`",
            service.name.wire
        ));
    }
    let is_own = |service: &&StandardService| !PROVIDED.contains(&service.name.wire.as_str());
    let services: Vec<&StandardService> =
        contract.standard_services.iter().filter(is_own).collect();
    if services.is_empty() {
        Err("the input files don't define a service to implement".to_owned())
    } else {
        Ok(services)
    }
}

/// The full name of a method, for the README's example declarations.
fn first_method(services: &[&StandardService]) -> Option<String> {
    services.iter().find_map(|service| {
        Some(format!("{}/{}", service.name.wire, service.methods.first()?.name.wire))
    })
}

/// A call with an empty request, if the method is simple enough for a first test.
fn call(method: &StandardMethod, api: &str) -> Option<String> {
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
