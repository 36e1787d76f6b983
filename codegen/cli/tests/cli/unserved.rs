//! Warnings about gRPC services and REST routes that have handlers but aren't served.

use std::path::{Path, PathBuf};

use counterpart_test_support::drift::write_if_changed;

use crate::init::{empty, package, read};
use crate::proto_imports::ANNOTATIONS;
use crate::workspace::run;

const SHOP: &str = "syntax = 'proto3'; package shop.v1; import 'google/api/annotations.proto';
message Item {}
service Shop { rpc Get(Item) returns (Item); }\n";
const STOCK: &str = "service Stock { rpc Count(Item) returns (Item); }";
const ROUTE: &str = "(Item) { option (google.api.http).get = '/item'; }";

const SERVED_SHOP: &str = "impl api::shop::Handlers for App {}
fn main() { let service = api::shop::service(App); serve(service); }\n";
const STOCK_HANDLERS: &str = "impl api::stock::Handlers for App {}\n";

fn init(root: PathBuf, proto: &str) -> PathBuf {
    write_if_changed(&root.join("shop.proto"), proto);
    write_if_changed(&root.join("google/api/annotations.proto"), ANNOTATIONS);
    run(&root, "init shop.proto", 0);
    root
}

fn replace(root: &Path, file: &str, old: &str, new: &str) {
    let text = read(root, file);
    assert!(text.contains(old), "{old} is not in {text}");
    write_if_changed(&root.join(file), &text.replacen(old, new, 1));
}

/// The codes that `generate` reports, which never make it fail.
fn warnings(root: &Path) -> String {
    let printed = run(root, "generate", 0);
    ["CP5080", "CP5081", "CP5082"].into_iter().filter(|code| printed.contains(code)).collect()
}

/// Checks each case in a package that serves `Shop`. A case is appended to `src/main.rs`, and
/// `@path` starts another file.
fn check_cases(name: &str, prefix: &str, cases: &[&str], expected: &str) {
    for case in cases {
        let root = init(package(name), &format!("{SHOP}{STOCK}"));
        let files = format!("src/main.rs {SERVED_SHOP}{prefix}{case}");
        for (path, text) in files.split('@').filter_map(|file| file.split_once(' ')) {
            write_if_changed(&root.join(path), text);
        }
        assert_eq!(warnings(&root), expected, "{case}");
    }
}

#[test]
fn a_second_service_is_reported_until_it_is_added() {
    let root = init(empty("unserved-second"), SHOP);
    let server = read(&root, "src/lib.rs");
    write_if_changed(&root.join("shop.proto"), &format!("{SHOP}{STOCK}"));
    assert_eq!(warnings(&root), "");

    let line = ".add_service(api::stock::service(app.clone()))";
    for flags in ["--handlers", "--check --workspace", "-o api", "--format json"] {
        let printed = run(&root, &format!("generate {flags}"), 0);
        for part in ["CP5080", line, "`src/lib.rs`", "authenticator"] {
            assert!(printed.contains(part), "{flags}: {printed}");
        }
    }
    assert!(run(&root, "generate --format github", 0).contains(&format!("%0A    {line}%0A")));
    assert_eq!(read(&root, "src/lib.rs"), server);
    run(&root, "check --fail-on-warnings", 0);

    let accepting = "accept = ['CP5080']\ndocument =";
    replace(&root, "api/counterpart.toml", "document =", accepting);
    assert_eq!(warnings(&root), "");
    replace(&root, "api/counterpart.toml", accepting, "document =");

    replace(&root, "src/lib.rs", ".add_service(api::", &format!("{line}.add_service(api::"));
    assert_eq!(warnings(&root), "");

    replace(&root, "shop.proto", STOCK, &format!("{STOCK} service Audit {{}}"));
    let printed = run(&root, "generate --handlers", 0);
    assert!(printed.contains("added an `impl` block"), "{printed}");
}

#[test]
fn no_module_hides_a_generated_crate_named_services() {
    let root = empty("unserved-crate-name");
    let proto = format!("syntax = 'proto3'; message Item {{}} {STOCK}");
    write_if_changed(&root.join("shop.proto"), &proto);
    run(&root, "init shop.proto -o services", 0);

    let server = read(&root, "src/lib.rs");
    assert!(server.contains("use services::") && !server.contains("mod services;"), "{server}");
}

#[test]
fn anything_that_might_register_a_service_silences_the_warning() {
    let cases = [
        "use api::stock::{service as make};",
        "fn f() { use api::stock as shop; shop::service(App); }",
        "use api::stock::{self as a}; use a as b; fn f() { b::service::<App>(App); }",
        "use api::stock::*; fn f() { app.map(service); }",
        "mod all { pub use api::stock::*; } @src/server.rs fn f() { all::service(App); }",
        "fn f() { register!(stock, App); }",
        "fn f() { vec![(api::stock::service(App))]; }",
        "#[serve(api::stock)] struct App;",
        "#[cfg(not(test))] mod real { fn f() { api::stock::service(App); } }",
        "include!(concat!(env!(\"OUT_DIR\"), \"/routes.rs\"));",
        "@bin/Cargo.toml [package] @bin/main.rs fn main() { shop::api::stock::service(App); }",
        "@src/server.rs fn f() { api::stock::service(",
    ];
    check_cases("unserved-references", STOCK_HANDLERS, &cases, "");
}

#[test]
fn lookalikes_do_not_register_a_service() {
    let cases = [
        "// api::stock::service(App)",
        "fn f() { panic!(\"api::stock::service\"); info!(stock); }",
        "fn f() { register!(shop); select!(api::stock::Client::new(channel)); }",
        "@src/other.rs use api::stock::*;",
        "#[cfg(test)] mod tests { fn f() { api::stock::service(App); } }",
        "@tests/calls.rs fn f() { api::stock::service(App); }",
    ];
    check_cases("unserved-lookalikes", STOCK_HANDLERS, &cases, "CP5080");
}

#[test]
fn only_production_handlers_are_reported() {
    let reported = [
        "use api::stock::PartialHandlers as Stock; impl<S> Stock for Other<S> {}",
        "mod a { mod b; } @src/a/b/mod.rs \u{feff}use api::stock;\r\nimpl stock::Handlers for A {}",
        "@src/bin/stock.rs impl ::api::stock::Handlers for App {}",
    ];
    check_cases("unserved-handlers", "", &reported, "CP5080");

    let ignored = [
        "fn f() { api::stock::Client::new(channel); }",
        "impl other::stock::Handlers for App {}",
        "#[cfg(feature = \"mock\")] impl api::stock::Handlers for Mock {}",
        "#[cfg(test)] mod mock; @src/mock.rs impl api::stock::Handlers for Mock {}",
        "mod mock; @src/mock.rs #![cfg(test)] impl api::stock::Handlers for Mock {}",
        "@tests/main.rs impl api::stock::Handlers for Mock {}",
        "impl api::stock::Handlers for Mock {} @tests/a.rs fn f() { api::stock::service(Mock); }",
    ];
    check_cases("unserved-handlers", "", &ignored, "");
}

#[test]
fn a_service_of_the_same_name_in_another_crate_does_not_count() {
    let root = init(package("unserved-versions"), SHOP);
    write_if_changed(&root.join("next.proto"), &SHOP.replace("v1", "v2"));
    run(&root, "init next.proto", 0);
    let code = format!("{SERVED_SHOP}impl next_api::shop::Handlers for App {{}}");
    write_if_changed(&root.join("src/main.rs"), &code);

    let printed = run(&root, "generate", 0);
    assert_eq!(printed.matches("has handlers, but").count(), 1, "{printed}");
    let line = ".add_service(next_api::shop::service(app.clone()))";
    assert!(printed.contains(line), "{printed}");
}

#[test]
fn crates_that_the_run_restores_are_told_apart() {
    let root = init(package("unserved-restored"), SHOP);
    for name in ["next", "other"] {
        write_if_changed(&root.join(format!("{name}.proto")), SHOP);
        run(&root, &format!("init {name}.proto --name {name} -o {name} --runtime 0.3"), 0);
    }
    let code = "impl other::shop::Handlers for App {} fn f() { next::shop::service(App); }";
    write_if_changed(&root.join("src/main.rs"), &format!("{SERVED_SHOP}{code}"));
    std::fs::remove_file(root.join("next/Cargo.toml")).unwrap();

    assert_eq!(warnings(&root), "CP5080");
}

#[test]
fn a_strict_service_has_its_own_constructor() {
    let proto = include_str!("../../../proto/tests/fixtures/whole.proto");
    let root = init(package("unserved-strict"), proto);
    write_if_changed(&root.join("src/main.rs"), "impl api::server::Shop for App {} fn main() {}");
    let printed = run(&root, "generate", 0);
    assert!(printed.contains(".add_service(api::server::shop(app.clone()))"), "{printed}");

    replace(&root, "src/main.rs", "main() {", "main() { api::server::shop(App);");
    assert_eq!(warnings(&root), "");
}

#[test]
fn a_stale_services_list_is_reported() {
    let root = init(package("unserved-list"), &SHOP.replace("v1", "v2"));
    let list = "const SERVICES: &[&str] = &[\"shop.v1.Shop\"];
        fn reflection() { SERVICES.iter().fold(builder, Builder::with_service_name); }";
    write_if_changed(&root.join("src/main.rs"), &format!("{SERVED_SHOP}{list}"));
    let printed = run(&root, "generate", 0);
    for part in ["CP5082", "add `\"shop.v2.Shop\"`", "remove `\"shop.v1.Shop\"`"] {
        assert!(printed.contains(part), "{printed}");
    }

    replace(&root, "src/main.rs", "v1", "v2");
    assert_eq!(warnings(&root), "");
    replace(&root, "src/main.rs", "\"shop.v2.Shop\"", "NAME");
    assert_eq!(warnings(&root), "");
}

#[test]
fn routes_are_reported_unless_a_manifest_can_enable_rest() {
    let root = init(package("unserved-routes"), SHOP);
    replace(&root, "shop.proto", "(Item);", ROUTE);
    assert_eq!(warnings(&root), "", "a client needs no routes");

    write_if_changed(&root.join("src/main.rs"), SERVED_SHOP);
    let depend = |text: &str| {
        write_if_changed(&root.join("Cargo.toml"), &format!("[package]\n[dependencies]\n{text}"));
    };
    depend("api = { path = 'api', features = ['tls'] }\nother.features = ['rest']");
    let advised = r#"api = { features = ["tls", "rest"], path = "api" }"#;
    let printed = run(&root, "generate", 0);
    for part in ["CP5081", r#"["tls", "rest"]"#, "grpc::rest::server(api::REST_BINDINGS)"] {
        assert!(printed.contains(part), "{printed}");
    }

    for manifest in [
        advised,
        "api.path = 'api'\n[features]\nweb = ['api?/rest']",
        "api.workspace = true\n[workspace.dependencies]\n\
         api = { path = 'api', features = ['rest'] }",
    ] {
        depend(manifest);
        assert_eq!(warnings(&root), "", "{manifest}");
    }
}
