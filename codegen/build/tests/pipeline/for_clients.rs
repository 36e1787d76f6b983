//! Changes of operations that only clients have: callers acknowledge them, handlers do not.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::path::{Path, PathBuf};

use counterpart_build::Build;

const HEAD: &str = "openapi: 3.1.0\ninfo: { title: Files, version: ";

fn written(name: &str, version: &str, paths: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("for-clients").join(name);
    std::fs::create_dir_all(&folder).unwrap();
    let path = folder.join(format!("{version}.yaml"));
    let put = "  /files/{id}:\n    parameters: [{ name: id, in: path, required: true, schema: { type: string } }]\n    \
               put: { operationId: putFile, responses: { '204': { description: Done. } } }\n";
    std::fs::write(&path, format!("{HEAD}{version} }}\npaths:\n{put}{paths}")).unwrap();
    path
}

fn share(path: &str, answer: &str) -> String {
    format!(
        "  {path}:\n    parameters: [{{ name: id, in: path, required: true, schema: {{ type: string }} }}]\n    \
         put: {{ operationId: shareFile, responses: {{ '{answer}': {{ description: Done. }} }} }}\n"
    )
}

/// Whether clients and handlers of the first version may stay as they are, and every note about
/// changes.
fn holds(name: &str, before: &str, after: &str) -> (bool, bool, Vec<String>) {
    let published = vec![written(name, "1.0.0", before)];
    let document = written(name, "1.1.0", after);
    let build = Build::new(document).name("files").published(published);
    let product = build.generate(&mut |_| ()).unwrap().into_product();
    let version = &product.files.iter().find(|file| file.path == "version.rs").unwrap().text;
    let holds = |name: &str| version.contains(&format!("impl {name} for V1_0_0 "));
    let notes = version.lines().filter_map(|line| line.trim().strip_prefix("note = \""));
    (
        holds("Current"),
        holds("Files"),
        notes.map(|note| note.trim_end_matches(['"', ',']).to_owned()).collect(),
    )
}

#[test]
fn a_changed_client_operation_concerns_only_clients() {
    let found =
        holds("changed", &share("/files/{id}#share", "204"), &share("/files/{id}#share", "200"));
    let notes = ["shareFile: response 200 was added", "shareFile: response 204 was removed"];
    assert_eq!(found, (false, true, notes.map(str::to_owned).to_vec()));
}

#[test]
fn an_operation_that_moves_from_the_server_to_clients_concerns_both() {
    let found = holds("moved", &share("/links/{id}", "204"), &share("/files/{id}#share", "204"));
    let (clients, handlers, notes) = found;
    assert_eq!((clients, handlers), (false, false));
    let told = notes.iter().filter(|note| {
        note.contains("shareFile: handler changed from its own to the handler for `putFile`")
    });
    assert_eq!(told.count(), 2, "{notes:?}");
}
