//! Protos on the command line: saved options, published versions, the runtime, and new services.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::fs;
use std::path::{Path, PathBuf};

use crate::command::{counterpart, folder, text};
use crate::init::repository_in;

const ORDERS: &str = r#"syntax = "proto3";
package shop.v1;
import "money/money.proto";
service Orders { rpc Get(Order) returns (Order); }
message Order { money.Money price = 1; }
"#;
const STOCK: &str = "syntax = \"proto3\";\npackage shop.v1;\nservice Stock { rpc Get(Item) returns (Item); }\nmessage Item {}\n";
const MONEY: &str = "syntax = \"proto3\";\npackage money;\nmessage Money { int32 cents = 1; }\n";
const BOTH: &str = "protos/shop/v1/orders.proto protos/shop/v1/stock.proto -I protos -I vendor";

struct Project(PathBuf);

impl Project {
    fn new(name: &str) -> Self {
        let project = Self(folder(name));
        project.write("protos/shop/v1/orders.proto", ORDERS);
        project.write("protos/shop/v1/stock.proto", STOCK);
        project.write("vendor/money/money.proto", MONEY);
        project.write(
            "crds/greetings.yaml",
            include_str!("../../templates/provider/crds/greetings.yaml"),
        );
        project
    }

    fn write(&self, path: &str, text: &str) {
        fs::create_dir_all(self.0.join(path).parent().unwrap()).unwrap();
        fs::write(self.0.join(path), text).unwrap();
    }

    fn read(&self, path: &str) -> String {
        fs::read_to_string(self.0.join(path)).unwrap()
    }

    /// Runs a command in a folder, and checks its exit code and a part of its output.
    #[track_caller]
    fn run_in(&self, folder: &str, line: &str, code: i32, part: &str) {
        let output = counterpart(&self.0.join(folder), &line.split(' ').collect::<Vec<_>>());
        assert!(
            output.status.code() == Some(code) && text(&output).contains(part),
            "{line}: {}",
            text(&output)
        );
    }

    #[track_caller]
    fn run(&self, line: &str, code: i32, part: &str) {
        self.run_in("", line, code, part);
    }
}

#[test]
fn later_runs_tolerate_line_ends_and_point_out_other_inputs() {
    let project = Project::new("protos-later");
    project.run(&format!("generate {BOTH} -o api"), 0, "files written");
    project.write("api/src/lib.rs", &project.read("api/src/lib.rs").replace('\n', "\r\n"));
    project.run("generate --check -o api", 0, "is up to date");
    project.run(
        "generate protos/shop/v1/stock.proto -o api",
        0,
        "these inputs apply to this run only",
    );
    project.run("generate --check -o api", 1, "run `counterpart generate -o api`");
    project.run(
        "check protos/shop/v1/stock.proto protos/shop/v1/stock.counterpart.toml",
        2,
        "pass only its proto",
    );
}

#[test]
fn inputs_and_their_options_are_saved() {
    let project = Project::new("protos-saved");
    project.write("money/Cargo.toml", "");
    let line = format!("generate {BOTH} -o api --extern-package money=::my_money::types");
    project.run(&line, 2, "add `my-money` to `[dependencies]`");
    project.run(
        &format!("{line} --dependency my-money=money"),
        0,
        "2 services with 2 methods, and 2 messages",
    );
    let saved: toml::Table = project.read("api/counterpart.toml").parse().unwrap();
    let expected = toml::toml! {
        document = ["../protos/shop/v1/orders.proto", "../protos/shop/v1/stock.proto"]
        include = ["../protos", "../vendor"]
        name = "api"
        extern-package = { money = "::my_money::types" }
        dependencies = { my-money = { path = "../money" } }
    };
    assert_eq!(saved, expected);
    assert!(project.read("api/Cargo.toml").contains("\nmy-money = { path = \"../money\" }\n"));
    project.run_in("api", "generate --check", 0, "is up to date");
    project.run_in("api", "check", 0, "2 services");
    // As with protoc, a path can be relative to an include folder. The order of the files does not
    // matter.
    project.run(
        "generate shop/v1/stock.proto shop/v1/orders.proto -o api --check",
        0,
        "is up to date",
    );
    project.run(
        "generate -o api -I protos -I vendor -I crds",
        0,
        "`--include` applies to this run only",
    );

    project.run("generate shop/v1/orders.proto -o api", 0, "removed api/src/stock/");
    assert_eq!(fs::read_dir(project.0.join("api/src/stock")).into_iter().flatten().count(), 0);
}

#[test]
fn include_folders_can_have_a_prefix() {
    let project = Project::new("protos-prefix");
    let line = "generate example.com/mall/v1/orders.proto -I example.com/mall=protos/shop -I \
                money=vendor/money -o api";
    project.run(line, 0, "1 service with 1 method, and 2 messages");
    let saved = project.read("api/counterpart.toml");
    assert!(saved.contains("\"money=../vendor/money\""), "{saved}");
    project.run_in("api", "generate --check", 0, "is up to date");
    project.run(
        "check protos/shop/v1/orders.proto -I money=nowhere",
        2,
        "include path `nowhere` does not exist",
    );

    project.write("a=b/money/money.proto", MONEY);
    project.run("generate protos/shop/v1/orders.proto -I a=b -o other", 0, "2 messages");
    project.run_in("other", "generate --check", 0, "is up to date");
}

#[test]
fn the_table_prost_shapes_the_messages() {
    let project = Project::new("protos-prost");
    project.run(&format!("generate {BOTH} -o api"), 0, "files written");
    let saved = project.read("api/counterpart.toml");
    let write = |path: &str| {
        let table = format!("[prost.message-attribute]\n'{path}' = '#[derive(PartialOrd)]'");
        project.write("api/counterpart.toml", &format!("{saved}{table}"));
    };
    write("money");
    project.run_in("api", "generate", 2, "did you mean `.money`?");
    write(".money");
    project.run_in("api", "generate", 0, "written");
    assert!(project.read("api/src/types/money.rs").contains("#[derive(PartialOrd)]"));
}

#[test]
fn wrong_inputs_and_options_without_effect_are_refused() {
    let project = Project::new("protos-refused");
    fs::create_dir(project.0.join("empty")).unwrap();
    for (arguments, message) in [
        ("openapi.yaml -I protos", "`-I` has no effect on OpenAPI documents"),
        (
            "crds --extern-package a=::b",
            "`--extern-package` has no effect on CustomResourceDefinitions",
        ),
        ("crds --only client", "`--only` has no effect on CustomResourceDefinitions"),
        ("vendor --enums open", "`--enums` has no effect on protos"),
        ("vendor --tolerant", "`--tolerant` has no effect on protos"),
        ("crds --tolerant", "`--tolerant` has no effect on CustomResourceDefinitions"),
        ("openapi.yaml --tolerant --only server", "`--tolerant` has no effect on servers"),
        (
            "openapi.yaml --tolerant --client progenitor",
            "`--tolerant` has no effect on progenitor-style clients",
        ),
        ("vendor --client progenitor", "`--client` has no effect on protos"),
        ("vendor -I nowhere", "include path `nowhere` does not exist"),
        ("vendor --extern-package money=my_money", "`my_money` is not an absolute path"),
        ("vendor --extern-package mone=::prost_types", "`--extern-package mone` has no effect"),
        ("vendor --dependency prost=0.13", "to `Cargo.toml`: duplicate key"),
        ("vendor crds", "generate protos and CustomResourceDefinitions separately"),
        ("openapi.yaml openapi.yaml", "pass only the root document"),
        ("empty", "no protos or CustomResourceDefinitions found"),
        ("missing.proto", "`missing.proto` does not exist"),
    ] {
        project.run(&format!("generate {arguments} -o api"), 2, message);
    }
    project.run("publish vendor --version 1.0.0", 2, "`--version` has no effect on protos");
    project.run(
        "conform http://127.0.0.1:1 vendor",
        2,
        "none of the methods in these protos is served over REST",
    );
    assert!(!project.0.join("api").exists());
}

#[test]
fn a_contract_with_nothing_to_serve_gets_a_plain_package() {
    let project = Project::new("protos-plain");
    for (name, input) in [("kinds", "crds"), ("messages", "vendor")] {
        repository_in(&project.0, name);
        project.run_in(name, &format!("init ../{input}"), 0, &format!("the `{name}` package"));
        assert_eq!(project.read(&format!("{name}/src/main.rs")), "fn main() {}\n");
    }
}

#[test]
fn a_published_version_needs_nothing_outside_its_folder() {
    let project = Project::new("protos-published");
    project.run(
        &format!("publish {BOTH}"),
        1,
        "as the first line of `protos/shop/v1/orders.counterpart.toml`",
    );
    project.write("protos/shop/v1/orders.counterpart.toml", "version = \"1.0.0\"\n");
    project.run(
        &format!("publish {BOTH}"),
        0,
        "published as protos/shop/v1/published/orders/1.0.0",
    );
    project.run(
        "publish shop/v1/stock.proto shop/v1/orders.proto -I protos -I vendor",
        0,
        "already published",
    );
    // The copies would define everything twice.
    project.run("check protos -I vendor", 0, "2 services");

    project.write("vendor/money/money.proto", &MONEY.replace("int32", "int64"));
    project.run(&format!("check {BOTH}"), 1, "differs from its published version 1.0.0");
    project.write("protos/shop/v1/orders.counterpart.toml", "version = \"2.0.0\"\n");
    project.run(&format!("check {BOTH}"), 0, "`money.Money.cents`");
    project.run(
        "check protos/shop/v1/orders.proto -I protos -I vendor",
        0,
        "`shop.v1.Stock` was removed",
    );

    fs::remove_file(project.0.join("protos/shop/v1/published/orders/1.0.0/money/money.proto"))
        .unwrap();
    project.run(&format!("check {BOTH}"), 1, "CP3003");
}

#[test]
fn a_project_that_is_its_own_input_keeps_its_versions_inside() {
    let project = Project::new("protos-root");
    project.write("vendor/Cargo.toml", "");
    project.write("vendor/all.counterpart.toml", "version = \"1.0.0\"\n");
    project.run_in("vendor", "publish .", 0, "published as ./published/1.0.0");
    fs::remove_file(project.0.join("vendor/Cargo.toml")).unwrap();
    project.run("publish vendor", 0, "already published as vendor/published/1.0.0");
}

#[test]
fn definitions_without_a_version_get_one_when_they_are_published() {
    let project = Project::new("crds-version");
    project.run("publish crds/greetings.yaml", 1, "publish with `--version 1.0.0`");
    project.run(
        "publish crds/greetings.yaml --version 1.0.0",
        0,
        "published as crds/published/greetings/1.0.0",
    );
    project.write(
        "crds/greetings.yaml",
        &project.read("crds/greetings.yaml").replace("maxLength: 80", "maxLength: 8"),
    );
    project.run("check crds/greetings.yaml", 0, "from `80` to `8`");
    project.run("publish crds/greetings.yaml --version 1.0.0", 1, "CP3001");
}

#[test]
fn the_spelling_and_the_order_of_definitions_have_no_effect() {
    let project = Project::new("crds-order");
    let other = project.read("crds/greetings.yaml").replace("reeting", "oodbye");
    project.write("crds/other.yaml", &other);
    project.run_in("crds", "generate . -o ../api", 0, "files written");
    project.run_in("api", "generate --check", 0, "is up to date");
    project.run("publish crds/other.yaml crds/greetings.yaml --version 1.0.0", 0, "published as");
    project.run(
        "publish crds/greetings.yaml crds/other.yaml --version 1.0.0",
        0,
        "already published",
    );
}

#[test]
fn a_document_and_a_proto_of_one_name_are_published_side_by_side() {
    let project = Project::new("protos-namesake");
    project.write("api.proto", STOCK);
    project.write("api.counterpart.toml", "version = \"1.0.0\"\n");
    project.write("api.yaml", "openapi: 3.1.0\ninfo: { title: Api, version: 1.0.0 }\npaths: {}\n");
    for expected in ["published as", "already published"] {
        project.run("publish api.proto", 0, expected);
        project.run("publish api.yaml", 0, expected);
    }
}

#[test]
fn names_that_cargo_or_prost_cannot_have_are_replaced_or_refused() {
    let project = Project::new("protos-names");
    let proto =
        "syntax = 'proto2'; package p; service Bin {} service V1 { rpc Get(M) returns (M); }
        enum E { option allow_alias = true; STARTED = 1; RUNNING = 1; }
        message M { optional E e = 1 [default = RUNNING]; }";
    project.write("p.proto", proto);
    project.write("p.counterpart.toml", "version = \"1\"\n");
    project.run("publish p.proto", 0, "published as");
    project.run("generate p.proto -o api", 0, "files written");
    assert!(project.0.join("api/src/bin_service").is_dir());
    assert!(project.read("api/src/version.rs").contains("trait V1Service"));
    assert!(project.read("api/src/types/p.rs").contains("default = \"Started\""));

    let errors = "[errors]\nA = { status = 'ABORTED', reason = 'X' }\nB = { status = 'ABORTED', reason = 'X', domain = 'p.V1' }
        [methods.'p.V1/Get']\nerrors = ['A', 'B']";
    project.write("twins.proto", proto);
    project.write("twins.counterpart.toml", errors);
    project.run("check twins.proto", 1, "cannot tell `B` from `A`");

    let field = "message M { google.protobuf.FeatureSet features = 1; }";
    project.write(
        "new.proto",
        &format!("syntax = 'proto3'; import 'google/protobuf/descriptor.proto'; {field}"),
    );
    project.run("check new.proto", 1, "has no type for `google.protobuf.FeatureSet`");
}

#[test]
fn every_source_of_the_runtime_leads_to_the_crate_of_the_language() {
    let project = Project::new("protos-runtime");
    let codegen = counterpart_test_support::root().join("codegen");
    std::os::unix::fs::symlink(codegen.join("runtime"), project.0.join("link")).unwrap();
    std::os::unix::fs::symlink(&codegen, project.0.join("codegen")).unwrap();
    for (input, suffix) in [("vendor", "grpc"), ("crds", "kube")] {
        let dependency = |runtime: &str| {
            project.run(&format!("generate {input} -o {suffix} --runtime {runtime}"), 0, "");
            let manifest: toml::Table =
                project.read(&format!("{suffix}/Cargo.toml")).parse().unwrap();
            manifest["dependencies"][format!("counterpart-{suffix}")].clone()
        };
        for runtime in ["codegen/runtime/", "link", &format!("codegen/runtime-{suffix}")] {
            let path = Path::new(suffix).join(dependency(runtime)["path"].as_str().unwrap());
            let found = project.0.join(path).canonicalize().unwrap();
            assert_eq!(
                found,
                codegen.join(format!("runtime-{suffix}")).canonicalize().unwrap(),
                "{runtime}"
            );
        }
        assert_eq!(
            dependency(env!("CARGO_PKG_VERSION"))["version"].as_str(),
            Some(env!("CARGO_PKG_VERSION"))
        );
        let git = dependency("https://git.example/a#3f2a");
        assert_eq!(
            [git["git"].as_str(), git["rev"].as_str()],
            [Some("https://git.example/a"), Some("3f2a")]
        );
    }
    project.write("alone/Cargo.toml", "[package]\nname = \"counterpart\"\n");
    project.run("generate vendor -o api --runtime alone", 2, "with `counterpart-grpc` next to it");
}

#[test]
fn a_new_service_has_all_its_protos() {
    let project = Project::new("protos-new");
    project.write("protos/shop/v1/orders.counterpart.toml", "version = \"1.0.0\"\n");
    project.write("vendor/money/money.counterpart.toml", "version = \"7.0.0\"\n");
    for (service, inputs) in [
        ("of-files", "../protos/shop/v1/orders.proto ../protos/shop/v1/stock.proto"),
        ("of-folder", "../protos"),
    ] {
        repository_in(&project.0, service);
        project.run_in(service, &format!("init {inputs} -I ../vendor"), 0, "");
    }
    for folder in ["protos", "vendor"] {
        fs::remove_dir_all(project.0.join(folder)).unwrap();
    }
    for service in ["of-files", "of-folder"] {
        project.run_in(service, "generate -o api --check", 0, "is up to date");
        project.run_in(&format!("{service}/api"), "publish", 0, "1.0.0");
        assert!(
            project.read(&format!("{service}/src/handlers/stock.rs")).contains("async fn get(")
        );
    }
}

#[test]
fn the_openapi_document_replaces_only_an_earlier_one() {
    let project = Project::new("protos-document");
    project.run(&format!("generate {BOTH} -o api"), 0, "files written");
    assert!(project.read("api/openapi.json").contains("\"/shop.v1.Stock/Get\""));
    project.write("protos/shop/v1/stock.proto", &STOCK.replace("Get", "Find"));
    project.run("generate -o api", 0, "written");
    assert!(project.read("api/openapi.json").contains("\"/shop.v1.Stock/Find\""));

    // Releases wrote no such file, so the user may have one from a gateway's generator.
    project.write("api/openapi.json", "{\"swagger\": \"2.0\"}");
    project.run("generate -o api", 0, "");
    assert_eq!(project.read("api/openapi.json"), "{\"swagger\": \"2.0\"}");
}

#[test]
fn a_file_that_moves_to_an_edition_keeps_its_code_and_can_be_published() {
    let project = Project::new("protos-edition");
    let service = "package shop; service Shop { rpc Get(Item) returns (Item); }";
    let proto3 = format!(
        "syntax = 'proto3'; {service} message Item {{ optional int32 a = 1; repeated int32 b = 2; }}"
    );
    project.write("old/shop.proto", &proto3);
    project.write("shop.proto", &proto3);
    project.write("shop.counterpart.toml", "version = '1.0.0'");
    project.run("generate shop.proto -o api", 0, "files written");

    let edition = proto3.replace("syntax = 'proto3'", "edition = '2024'").replace("optional ", "");
    project.write("shop.proto", &edition);
    project.run("generate --check -o api", 0, "is up to date");
    project.run("diff old/shop.proto shop.proto", 0, "editions");
    project.run("publish shop.proto", 0, "1.0.0");
    assert_eq!(project.read("published/shop/1.0.0/shop.proto"), edition);
    project.run("check shop.proto", 0, "1 service");
}
