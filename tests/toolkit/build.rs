//! Generates the servers and clients that the tests of this package run.

use counterpart_build::{Build, PageRule, Sides};

const SHARED_SCHEMAS: &str = "constructs/shared/common.yaml";

fn main() {
    openapi();
    paging();
    security();
    shared_types();
    borrowed_types();
    grpc_services();
    if cfg!(feature = "full") {
        safeguards();
    }
}

/// The module of this name for a document in `constructs`.
fn construct(document: &str, name: &str) -> Build {
    Build::new(format!("constructs/{document}.yaml")).name(name)
}

/// A tolerant client for a document that its server doesn't match.
fn observed(name: &str) -> Build {
    Build::new("repairs/observed.yaml").name(name).sides(Sides::Client).tolerant()
}

fn openapi() {
    construct("accounts", "accounts").compile();
    construct("accounts", "accounts-client").sides(Sides::Client).compile();
    construct("callers", "callers").sides(Sides::Server).compile();
    construct("calls", "calls").sides(Sides::Client).idempotent("*_search").compile();
    construct("conventions", "conventions").accept("CP1111").compile();
    construct("conventions", "conventions-sdk").sides(Sides::Client).tolerant().compile();
    construct("coverage", "market").compile();
    construct("cursors", "numbers").compile();
    construct("desk", "desk").compile();
    let by_cursor = PageRule::cursor("cursor", "/next").items("/log/entries");
    construct("entries", "entries").sides(Sides::Client).pages(by_cursor).compile();
    construct("errors", "grocery").compile();
    construct("forms", "forms").sides(Sides::Server).compile();
    construct("foundry", "foundry").tolerant().compile();
    construct("gateway", "gateway").compile();
    construct("gateway", "gateway-files").tag("files").compile();
    construct("habits", "habits").sides(Sides::Client).tolerant().compile();
    construct("kennel", "kennel").compile();
    construct("keys", "keys").sides(Sides::Server).compile();
    let misdescribed = construct("misdescribed", "misdescribed").sides(Sides::Client).tolerant();
    misdescribed.pages(PageRule::cursor("after", "/next").items("/items")).compile();
    construct("notations", "notations").compile();
    construct("notes", "notes").compile();
    construct("oauth", "invoices").compile();
    observed("observed-before").compile();
    observed("observed-after").overlay("repairs/observed-overlay.yaml").compile();
    construct("plain", "plain").compile();
    construct("plain", "plain-client").sides(Sides::Client).compile();
    let vendor = Build::new("repairs/vendor.yaml").overlay("repairs/vendor-overlay.yaml");
    vendor.name("repaired").sides(Sides::Client).tolerant().compile();
    construct("relay", "relay").compile();
    construct("requests", "requests").accept("CP1175").compile();
    construct("search", "search").pages(PageRule::cursor("/after", "/next")).compile();
    construct("studio", "studio").compile();
    construct("studio", "listener").sides(Sides::Client).tolerant().compile();
    construct("swagger", "swagger").sides(Sides::Client).compile();
    construct("tolerant", "tolerant").sides(Sides::Server).accept("CP1164").compile();
    construct("values", "values").compile();
    construct("values", "values-client").sides(Sides::Client).compile();
}

/// Each side of a crate reads `security`, and only a client tolerates a malformed one.
fn security() {
    construct("security", "vault").compile();
    construct("security", "vault-server").sides(Sides::Server).compile();
    construct("security", "vault-client")
        .overlay("constructs/overlays/malformed-security.yaml")
        .sides(Sides::Client)
        .accept("CP1501")
        .accept("CP1581")
        .compile();
}

/// A server and a client use one module of types.
fn shared_types() {
    construct("shared/common", "shared-common").only_types().compile();
    let contract = |name: &str| {
        construct(&format!("shared/{name}"), &format!("shared-{name}"))
            .extern_schemas(SHARED_SCHEMAS, "crate::shared_types::common")
    };
    contract("orders").sides(Sides::Server).compile();
    contract("billing").sides(Sides::Client).compile();
}

/// Backends use the types of tolerant clients.
fn borrowed_types() {
    let client = |build: Build| build.sides(Sides::Client).tolerant().drop_undeclared_properties();
    let bundles = Build::new("../../contracts/provider-bundles/openapi.yaml");
    let bundles = client(bundles.name("borrowed-bundles").published(Vec::new()));
    let bundles = bundles.operation("CreateProviderBundle").operation("ListProviderBundles");
    let admin = construct("borrowed/admin", "admin").sides(Sides::Server);
    admin.extern_schemas_from(&bundles, "crate::borrowed_types::bundles").compile();
    bundles.compile();

    let zoo = client(construct("borrowed/zoo", "borrowed-zoo"));
    let keeper = construct("borrowed/keeper", "keeper");
    keeper.extern_schemas_from(&zoo, "crate::borrowed_types::zoo").compile();
    zoo.clone().name("undeclared-zoo").keep_undeclared_properties().compile();
    zoo.compile();
}

fn grpc_services() {
    let shop = Build::new("grpc/protos/shop.proto").include("grpc/protos").include("protos");
    shop.name("shop").input("grpc/protos/ledger.proto").compile();
    Build::new("grpc/catalog/catalog.proto").compile();
    Build::new("grpc/desk/desk.proto").name("office").compile();
    Build::new("grpc/sizes/sizes.proto").compile();
}

/// The same operations for each way of serving.
fn safeguards() {
    let directory = "tests/safeguards/contracts";
    Build::new(format!("{directory}/openapi.yaml"))
        .sides(Sides::Server)
        .name("safeguards")
        .compile();

    let protos = Build::new(format!("{directory}/standard.proto"))
        .input(format!("{directory}/strict.proto"));
    protos.include(directory).include("protos").name("safeguards-protos").compile();
}

fn paging() {
    let client = |name| construct("paging", name).sides(Sides::Client);
    let rules = [
        PageRule::cursor("after", "/meta/next").done("/done"),
        PageRule::cursor("/page/after", "/last").items("/hits"),
        PageRule::last_item("starting_after", "/id").more("/has_more"),
        PageRule::page_number("page").first(1).id("/id"),
        PageRule::page_number("page[number]").limit("page[size]"),
        PageRule::page_number("index").items("/result/rows").page_count("/pages"),
        PageRule::offset("$skip").first(0).more("/more").total("/total").limit("top"),
        PageRule::offset("startIndex").total("/totalResults"),
        PageRule::header_cursor("x-continuation", "X-Continuation").ends_with_repeated_cursor(),
        PageRule::header_url("next-page").ends_with_empty_page(),
        PageRule::link(),
        PageRule::next_url("/nextLink"),
    ];
    rules.into_iter().fold(client("paging"), Build::pages).compile();

    let custom = client("paging-custom").tolerant().format_type("decimal", "rust_decimal::Decimal");
    let by_offset = PageRule::offset("$skip").first(0).total("/total");
    let custom = custom.operation("byLink").operation("byOffset");
    custom.pages(by_offset).pages(PageRule::link()).compile();
}
