//! `publish --replace`, which makes a contract's only snapshot work like a lock file.

use std::fs;

use counterpart_test_support::drift::write_if_changed;

use super::{DRY_RUN, ORDERS, PROTO, edit, project};
use crate::command::folder;
use crate::init::{contents, read};
use crate::workspace::run;

const GENERATE: &str = "generate --output api";
const CRD: &str = "apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: shops.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { kind: Shop, plural: shops }
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec: { type: object, properties: { size: { type: integer } } }
";

#[test]
fn an_edit_stops_generate_until_it_is_accepted() {
    let field = "id = 1; bool dry_run = 2;";
    for (contract, snapshot, from, to, change) in [
        ("openapi.yaml", "published/1.0.0", "parameters: []", DRY_RUN, "`dryRun` was added"),
        ("shop.proto", "published/shop/1.0.0", "id = 1;", field, "dry_run` = 2 was added"),
    ] {
        let folder = project(&format!("replace-{contract}"), &[contract]);
        let replace = format!("publish {contract} --replace");
        fs::write(folder.join("shop.counterpart.toml"), "version = '1.0.0'\n").unwrap();
        assert!(run(&folder, &replace, 1).contains("only works if"));
        run(&folder, &format!("publish {contract}"), 0);
        assert!(run(&folder, &replace, 0).contains("already published"));

        edit(&folder.join(contract), from, to);
        assert!(run(&folder, GENERATE, 1).contains("`counterpart publish --replace`"));
        let printed = run(&folder, &replace, 0);
        assert!(printed.contains(change) && !printed.contains("error"), "{printed}");

        run(&folder, GENERATE, 0);
        let snapshot = folder.join(snapshot);
        assert_eq!(read(&snapshot, contract), read(&folder, contract));
        assert_eq!(fs::read_dir(snapshot.parent().unwrap()).unwrap().count(), 1);
    }
}

#[test]
fn a_contract_without_a_version_is_told_to_declare_one() {
    let folder = folder("drift-replace-unversioned");
    let generate = "generate crds.yaml --output api";
    fs::write(folder.join("crds.yaml"), CRD).unwrap();
    run(&folder, "publish crds.yaml --version 1.0.0", 0);

    edit(&folder.join("crds.yaml"), "size", "width");
    assert!(run(&folder, generate, 0).contains("doesn't declare a version"));
    let printed = run(&folder, "publish crds.yaml --replace", 1);
    assert!(printed.contains("CP5006") && !printed.contains("only works if"), "{printed}");

    let labels = "metadata: { labels: { app.kubernetes.io/version: 1.0.0 },";
    edit(&folder.join("crds.yaml"), "metadata: {", labels);
    assert!(run(&folder, generate, 1).contains("`counterpart publish --replace`"));
}

#[test]
fn a_contract_with_releases_is_never_replaced() {
    let folder = project("replace-releases", &["openapi.yaml"]);
    let assert_refused = || {
        let before = contents(&folder.join("published"));
        assert!(run(&folder, "publish openapi.yaml --replace", 1).contains("only works if"));
        assert_eq!(contents(&folder.join("published")), before);
    };
    run(&folder, "publish openapi.yaml", 0);
    edit(&folder.join("openapi.yaml"), "1.0.0", "1.1.0");
    assert_refused();

    run(&folder, "publish openapi.yaml", 0);
    edit(&folder.join("order.yaml"), "note", "remark");
    assert_refused();
    let printed = run(&folder, GENERATE, 1);
    assert!(printed.contains("CP3001") && !printed.contains("--replace"), "{printed}");
}

#[test]
fn a_document_can_be_joined_and_split() {
    let folder = project("replace-split", &["openapi.yaml"]);
    let entries = || {
        let all = fs::read_dir(folder.join("published")).unwrap();
        all.map(|entry| entry.unwrap().file_name()).collect::<Vec<_>>()
    };
    let joined = ORDERS.replace("{ $ref: 'order.yaml' }", "{}");
    fs::write(folder.join("openapi.yaml"), &joined).unwrap();
    run(&folder, "publish openapi.yaml", 0);
    assert_eq!(entries(), ["1.0.0.yaml"]);

    // A snapshot that has become a directory stays one, but only has the current files.
    for (document, is_split) in [(ORDERS, true), (&joined, false), (ORDERS, true)] {
        fs::write(folder.join("openapi.yaml"), document).unwrap();
        let printed = run(&folder, "publish openapi.yaml --replace", 0);
        assert!(printed.contains("since version 1.0.0:"), "{printed}");
        assert_eq!(entries(), ["1.0.0"]);
        assert_eq!(read(&folder, "published/1.0.0/openapi.yaml"), document);
        assert_eq!(folder.join("published/1.0.0/order.yaml").exists(), is_split);
        assert!(run(&folder, "publish openapi.yaml", 0).contains("already published"));
    }
}

#[test]
fn another_contract_in_the_same_directory_is_left_alone() {
    let folder = project("replace-shared", &["shop.proto"]);
    let joined = ORDERS.replace("{ $ref: 'order.yaml' }", "{}");
    fs::write(folder.join("shop.counterpart.toml"), "version = '1.0.0'\n").unwrap();
    fs::write(folder.join("shop.yaml"), &joined).unwrap();
    run(&folder, "publish shop.proto", 0);
    run(&folder, "publish shop.yaml", 0);

    let protos = contents(&folder.join("published/shop/1.0.0"));
    edit(&folder.join("shop.yaml"), "parameters: []", DRY_RUN);
    run(&folder, "publish shop.yaml --replace", 0);
    assert_eq!(contents(&folder.join("published/shop/1.0.0")), protos);

    edit(&folder.join("shop.proto"), "id = 1", "id = 2");
    run(&folder, "publish shop.proto --replace", 0);
    assert_eq!(read(&folder, "published/shop/1.0.0.yaml"), read(&folder, "shop.yaml"));

    // A split document would need the protos' directory, and `shop.yml` the file of `shop.yaml`.
    let before = contents(&folder.join("published"));
    fs::write(folder.join("shop.yaml"), ORDERS).unwrap();
    fs::write(folder.join("shop.yml"), joined).unwrap();
    for document in ["shop.yaml", "shop.yml"] {
        let printed = run(&folder, &format!("publish {document} --replace"), 2);
        assert!(printed.contains("another contract"), "{printed}");
        assert_eq!(contents(&folder.join("published")), before);
    }
}

#[test]
fn a_directory_does_not_replace_the_snapshot_of_a_file_with_its_name() {
    let folder = project("replace-crds", &["openapi.yaml"]);
    fs::create_dir(folder.join("crds")).unwrap();
    fs::write(folder.join("crds.yaml"), CRD).unwrap();
    fs::write(folder.join("crds/other.yaml"), CRD).unwrap();
    run(&folder, "publish crds.yaml --version 1.0.0", 0);

    edit(&folder.join("crds.yaml"), "size", "width");
    let printed = run(&folder, "publish crds.yaml --version 1.0.0 --replace", 0);
    assert!(printed.contains("width"), "{printed}");

    let printed = run(&folder, "publish crds --version 1.0.0 --replace", 2);
    assert!(printed.contains("another contract"), "{printed}");
    assert_eq!(read(&folder, "published/crds/1.0.0/crds.yaml"), read(&folder, "crds.yaml"));
}

#[test]
fn protos_with_the_same_file_names_do_not_replace_each_other() {
    let folder = project("replace-namesake", &["shop.proto"]);
    fs::create_dir(folder.join("shop")).unwrap();
    let other = read(&folder, "shop.proto").replace("id = 1", "id = 2");
    fs::write(folder.join("shop/shop.proto"), other).unwrap();
    for declarations in ["shop.counterpart.toml", "shop/shop.counterpart.toml"] {
        fs::write(folder.join(declarations), "version = '1.0.0'\n").unwrap();
    }
    run(&folder, "publish shop.proto", 0);

    let before = contents(&folder.join("published"));
    assert!(run(&folder, "publish shop --replace", 2).contains("another contract"));
    assert_eq!(contents(&folder.join("published")), before);
}

#[test]
fn errors_only_suggest_replacing_a_snapshot_of_their_own_contract() {
    let document = ORDERS.replace("{ $ref: 'order.yaml' }", "{}");
    let changed = document.replace("parameters: []", DRY_RUN);
    let referring = ORDERS.replace("order.yaml", "openapi.yml#/components/schemas/Order");
    let lending = format!("{document}components: {{ schemas: {{ Order: {{ type: string }} }} }}");
    let (field, import) = (PROTO.replace("id = 1", "id = 2"), "import 'shop/shop.proto'; service");
    let importing = PROTO.replace("package shop", "package front").replace("service", import);
    let back = PROTO.replace("package shop", "package back");
    // Each row has the published inputs, their file and text, and another contract's file and text.
    for (index, (owner, file, text, other, other_text)) in [
        ("openapi.yml", "openapi.yml", &*document, "openapi.yaml", &*changed),
        ("openapi.yml", "openapi.yml", &lending, "openapi.yaml", &referring),
        ("shop", "shop/shop.proto", PROTO, "shop.proto", &field),
        ("shop.proto back.proto", "back.proto", &back, "shop.proto", PROTO),
        ("shop", "shop/shop.proto", PROTO, "shop.proto", &importing),
    ]
    .into_iter()
    .enumerate()
    {
        let folder = folder(&format!("drift-replace-foreign-{index}"));
        write_if_changed(&folder.join(file), text);
        write_if_changed(&folder.join(other), other_text);
        for declarations in ["shop.counterpart.toml", "shop/shop.counterpart.toml"] {
            write_if_changed(&folder.join(declarations), "version = '1.0.0'\n");
        }
        run(&folder, &format!("publish {owner}"), 0);

        let before = contents(&folder.join("published"));
        let printed = run(&folder, &format!("check {other}"), 1);
        assert!(printed.contains("CP3001") && !printed.contains("--replace"), "{printed}");
        assert!(
            run(&folder, &format!("publish {other} --replace"), 2).contains("another contract")
        );
        assert_eq!(contents(&folder.join("published")), before);
    }
}

#[test]
fn a_renamed_document_keeps_its_snapshot_unless_that_could_be_a_projects() {
    let folder = project("replace-renamed", &["openapi.yaml"]);
    let document = ORDERS.replace("{ $ref: 'order.yaml' }", "{}");
    fs::write(folder.join("openapi.yaml"), &document).unwrap();
    run(&folder, "publish openapi.yaml", 0);
    fs::remove_file(folder.join("openapi.yaml")).unwrap();
    fs::write(folder.join("openapi.yml"), document.replace("Done.", "Finished.")).unwrap();
    fs::write(folder.join("openapi.html"), "").unwrap();
    run(&folder, "publish openapi.yml --replace", 0);

    // The first release published a project's document straight into `published`.
    fs::write(folder.join("contract.toml"), "name = 'shop'\ndocument = 'shop.yml'\n").unwrap();
    fs::write(folder.join("shop.yml"), &document).unwrap();
    edit(&folder.join("openapi.yml"), "Finished.", "Over.");
    let printed = run(&folder, "publish openapi.yml", 1);
    assert!(printed.contains("CP3002") && !printed.contains("--replace"), "{printed}");
    assert!(run(&folder, "publish openapi.yml --replace", 2).contains("another contract"));
}

#[cfg(unix)]
#[test]
fn a_snapshot_behind_a_symbolic_link_is_kept() {
    let document = ORDERS.replace("{ $ref: 'order.yaml' }", "{}");
    let links = ["published", "published/shop", "published/shop/1.0.0.yaml"];
    for (index, link) in links.into_iter().enumerate() {
        let root = folder(&format!("drift-replace-link-{index}"));
        write_if_changed(&root.join("owner/shop.yaml"), &document);
        write_if_changed(&root.join("other/shop.yaml"), &document.replace("Done.", "Over."));
        run(&root, "publish owner/shop.yaml", 0);
        let [target, link] = ["owner", "other"].map(|name| root.join(name).join(link));
        fs::create_dir_all(link.parent().unwrap()).unwrap();
        std::os::unix::fs::symlink(target, link).unwrap();

        assert!(!run(&root, "publish other/shop.yaml", 1).contains("--replace"));
        assert!(run(&root, "publish other/shop.yaml --replace", 2).contains("symbolic link"));
        assert_eq!(read(&root, "owner/published/shop/1.0.0.yaml"), document);

        // A link to the contract's own directory leads to its own snapshot.
        std::os::unix::fs::symlink("owner", root.join("alias")).unwrap();
        edit(&root.join("owner/shop.yaml"), "Done.", "Finished.");
        run(&root, "publish alias/shop.yaml --replace", 0);
    }
}

#[test]
fn an_input_can_become_an_import() {
    let folder = project("replace-import", &["shop.proto"]);
    fs::write(folder.join("shop.counterpart.toml"), "version = '1.0.0'\n").unwrap();
    fs::write(folder.join("money.proto"), "syntax = 'proto3'; message Money {}").unwrap();
    run(&folder, "publish shop.proto money.proto", 0);

    edit(&folder.join("shop.proto"), "service", "import 'money.proto'; service");
    assert!(run(&folder, "publish shop.proto --replace", 0).contains("replaced"));
}

#[test]
fn a_file_above_the_current_directory_stays_inside_the_snapshot() {
    let root = folder("drift-replace-above");
    let (spec, inner) = (root.join("spec"), root.join("spec/inner"));
    write_if_changed(&root.join("order.yaml"), "type: object");
    write_if_changed(&spec.join("openapi.yaml"), &ORDERS.replace("order.yaml", "../order.yaml"));
    fs::create_dir(&inner).unwrap();
    run(&spec, "publish openapi.yaml", 0);

    edit(&root.join("order.yaml"), "object", "string");
    run(&inner, "publish ../openapi.yaml --replace", 0);
    assert_eq!(read(&spec, "published/1.0.0/order.yaml"), "type: string");
    assert_eq!(fs::read_dir(spec.join("published")).unwrap().count(), 1);
}

#[test]
fn files_that_were_added_to_a_snapshot_are_kept() {
    let folder = project("replace-stray", &["shop.proto"]);
    fs::write(folder.join("shop.counterpart.toml"), "version = '1.0.0'\n").unwrap();
    run(&folder, "publish shop.proto", 0);
    edit(&folder.join("shop.proto"), "id = 1", "id = 2");

    for name in ["NOTES.md", ".notes", "other.proto"] {
        let stray = folder.join("published/shop/1.0.0").join(name);
        fs::write(&stray, "").unwrap();
        assert!(run(&folder, "publish shop.proto --replace", 2).contains(name));
        fs::remove_file(stray).unwrap();
    }
}

#[test]
fn a_snapshot_that_the_contract_refers_to_is_kept() {
    let folder = project("replace-referenced", &["openapi.yaml"]);
    run(&folder, "publish openapi.yaml", 0);
    edit(&folder.join("openapi.yaml"), "order.yaml", "published/1.0.0/order.yaml");

    assert!(run(&folder, "publish openapi.yaml --replace", 2).contains("still used"));
    assert_eq!(read(&folder, "published/1.0.0/order.yaml"), read(&folder, "order.yaml"));
}
