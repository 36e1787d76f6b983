//! Generates the servers and clients that the tests of this package run.

use counterpart_build::{Build, Interface, PageRule, Sides};

fn main() {
    Build::new("constructs/calls.yaml").sides(Sides::Client).idempotent("*_search").compile();
    Build::new("constructs/kennel.yaml").name("kennel").interface(Interface::V4).compile();
    Build::new("constructs/plain.yaml")
        .name("plain")
        .interface(Interface::V3)
        .accept("CP2905")
        .compile();
    let values = |name| Build::new("constructs/values.yaml").name(name).interface(Interface::V4);
    values("values").compile();
    values("values-client").sides(Sides::Client).compile();
    Build::new("constructs/desk.yaml").name("desk").interface(Interface::V4).compile();
    let habits = Build::new("constructs/habits.yaml").interface(Interface::V4);
    habits.sides(Sides::Client).tolerant().compile();
    let conventions =
        |name| Build::new("constructs/conventions.yaml").name(name).interface(Interface::V4);
    conventions("conventions").compile();
    conventions("conventions-sdk").sides(Sides::Client).tolerant().compile();
    shared_types();
    grpc_services();
    let gateway =
        |name, interface| Build::new("constructs/gateway.yaml").name(name).interface(interface);
    gateway("gateway", Interface::V2).compile();
    // With a single tag, the code has another layout too.
    gateway("v1", Interface::V1).tag("files").compile();
    gateway("legacy", Interface::Legacy).tag("files").compile();
    Build::new("constructs/oauth.yaml").name("invoices").interface(Interface::V2).compile();
    paging("paging", Interface::V1).accept("CP1123").compile();
    paging("paging-v3", Interface::V3)
        .tolerant()
        .format_type("decimal", "rust_decimal::Decimal")
        .compile();
    Build::new("constructs/coverage.yaml").name("market").interface(Interface::V2).compile();
    Build::new("constructs/cursors.yaml").name("numbers").interface(Interface::V2).compile();
    Build::new("constructs/requests.yaml").name("requests").interface(Interface::V2).compile();
    Build::new("constructs/forms.yaml")
        .name("forms")
        .interface(Interface::V2)
        .sides(Sides::Server)
        .compile();
    Build::new("constructs/swagger.yaml")
        .name("swagger")
        .interface(Interface::V2)
        .sides(Sides::Client)
        .compile();
    let studio = |name| Build::new("constructs/studio.yaml").name(name).interface(Interface::V3);
    studio("studio").compile();
    studio("listener").sides(Sides::Client).tolerant().compile();
    Build::new("constructs/foundry.yaml")
        .name("foundry")
        .interface(Interface::V3)
        .tolerant()
        .compile();
}

fn grpc_services() {
    Build::new("grpc/protos/shop.proto")
        .input("grpc/protos/ledger.proto")
        .include("grpc/protos")
        .include("protos")
        .name("shop")
        .compile();
    Build::new("grpc/desk/desk.proto").name("office").interface(Interface::V3).compile();
    Build::new("grpc/sizes/sizes.proto").interface(Interface::V4).compile();
}

/// A server and a client with different interfaces use one module of types.
fn shared_types() {
    let common = "constructs/shared/common.yaml";
    Build::new(common).name("shared-common").interface(Interface::V2).only_types().compile();
    let contract = |name: &str| {
        let build =
            Build::new(format!("constructs/shared/{name}.yaml")).name(format!("shared-{name}"));
        build.extern_schemas(common, "crate::shared_types::common")
    };
    contract("orders").interface(Interface::V2).sides(Sides::Server).compile();
    contract("billing").interface(Interface::V3).sides(Sides::Client).compile();
}

fn paging(name: &str, interface: Interface) -> Build {
    let rules = [
        PageRule::cursor("after", "/meta/next").done("/done"),
        PageRule::cursor("/page/after", "/last").items("/hits"),
        PageRule::last_item("starting_after", "/id").more("/has_more"),
        PageRule::page_number("page").first(1).id("/id"),
        PageRule::page_number("index").items("/result/rows").page_count("/pages"),
        PageRule::offset("$skip").first(0).more("/more").total("/total").limit("top"),
        PageRule::offset("startIndex").total("/totalResults"),
        PageRule::header_cursor("x-continuation", "X-Continuation").ends_with_repeated_cursor(),
        PageRule::header_url("next-page").ends_with_empty_page(),
        PageRule::link(),
        PageRule::next_url("/nextLink"),
    ];
    let build =
        Build::new("constructs/paging.yaml").name(name).interface(interface).sides(Sides::Client);
    rules.into_iter().fold(build, Build::pages)
}
