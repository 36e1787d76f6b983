//! Published versions of a contract that refers to a file outside its checkout.

use super::*;

/// Publishes a contract in the checkout `orders`, and returns the directory around that.
fn published(name: &str) -> PathBuf {
    let root = folder(name);
    write_if_changed(&root.join("common/pot.yaml"), "{ type: string, maxLength: 9 }");
    let document = document("{ $ref: ../common/pot.yaml }", "");
    write_if_changed(&root.join("orders/openapi.yaml"), &document);
    run(&root.join("orders"), "publish openapi.yaml", 0);
    root
}

fn renamed_checkout(root: &Path) -> PathBuf {
    fs::rename(root.join("orders"), root.join("fix")).unwrap();
    root.join("fix")
}

#[test]
fn a_snapshot_is_found_under_any_checkout_name() {
    let root = published("snapshots-renamed");
    let checkout = renamed_checkout(&root);
    assert_has(&run(&checkout, "publish openapi.yaml", 0), &["already published"]);

    edit(&root, "common/pot.yaml", "9", "3");
    assert_has(&run(&checkout, "check openapi.yaml", 1), &["CP3001"]);
    assert_has(&run(&checkout, "publish openapi.yaml --replace", 0), &["replaced"]);
}

#[test]
fn an_older_snapshot_names_the_rename_that_it_needs() {
    let root = published("snapshots-older");
    fs::remove_file(root.join("orders/published/1.0.0/published-root.txt")).unwrap();
    assert_has(&run(&root.join("orders"), "publish openapi.yaml", 0), &["already published"]);

    let checkout = renamed_checkout(&root);
    let [old, new] = ["orders", "fix"].map(|name| Path::new("published").join("1.0.0").join(name));
    let help = format!("rename `{}` to `{}`", old.display(), new.display());
    assert_has(&run(&checkout, "check openapi.yaml", 0), &["CP3008", &help]);

    fs::rename(checkout.join(old), checkout.join(new)).unwrap();
    edit(&root, "common/pot.yaml", "9", "3");
    assert_has(&run(&checkout, "check openapi.yaml", 1), &["CP3001"]);
}

#[test]
fn a_snapshot_with_a_file_outside_its_directory_is_already_published() {
    let checkout = published("snapshots-outside").join("orders");
    let snapshot = checkout.join("published/1.0.0");
    fs::remove_file(snapshot.join("published-root.txt")).unwrap();
    fs::rename(snapshot.join("orders/openapi.yaml"), snapshot.join("openapi.yaml")).unwrap();
    fs::rename(snapshot.join("common"), checkout.join("published/common")).unwrap();

    let output = run(&checkout, "publish openapi.yaml", 0);
    assert!(output.contains("already published") && !output.contains("CP3008"), "{output}");
}

#[test]
fn replace_names_the_snapshots_to_delete_after_a_version_bump() {
    let checkout = published("snapshots-bump").join("orders");
    edit(&checkout, "openapi.yaml", "1.0.0", "1.1.0");
    let replace = |code| run(&checkout, "publish openapi.yaml --replace", code);
    assert_has(&replace(1), &["1.0.0`, and run `counterpart publish`"]);

    run(&checkout, "publish openapi.yaml", 0);
    edit(&checkout, "openapi.yaml", "addPet", "putPet");
    assert_has(&replace(1), &["1.0.0`, and run `counterpart publish --replace`"]);
    fs::remove_dir_all(checkout.join("published/1.0.0")).unwrap();
    assert_has(&replace(0), &["replaced"]);
}
