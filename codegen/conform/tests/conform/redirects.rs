//! What an overlay does about a redirect that the document doesn't declare.

use serde_json::{Value, json};

use crate::overlay::{OUTPUT, Project};
use crate::repairs::{assert_left, project};
use crate::support::{Reply, document, item, operation};

/// A server that redirects each request whose path `location` returns a target for.
fn redirecting(paths: &Value, location: fn(&str) -> Option<String>) -> Project {
    project(&document(paths), move |request| match location(&request.target) {
        Some(target) => Reply::empty(307).with("Location", &target),
        None => Reply::json(200, &json!({})),
    })
}

fn without_slash(path: &str) -> Option<String> {
    path.strip_suffix('/').map(str::to_owned)
}

fn with_slash(path: &str) -> Option<String> {
    (!path.ends_with('/')).then(|| format!("{path}/?from=router"))
}

#[test]
fn a_trailing_slash_is_corrected_for_all_of_a_paths_operations() {
    type Location = fn(&str) -> Option<String>;
    let rows: [(_, _, Location); 2] =
        [("/pets/{id}/", "/pets/{id}", without_slash), ("/pets/{id}", "/pets/{id}/", with_slash)];
    for (old, new, location) in rows {
        let project = redirecting(&json!({ old: item("id", "integer") }), location);
        let written = project.run(&[], OUTPUT).written;
        assert_eq!(written.omissions, [""; 0]);
        assert!(written.moved.iter().any(|one| one.new == format!("GET {new}")), "{written:?}");

        let overlay = project.read(OUTPUT);
        assert!(overlay.contains("overlay: 1.1.0\ninfo:") && !overlay.contains("307"), "{overlay}");
        project.assert_is_corrected(&[OUTPUT]);
    }
}

#[test]
fn any_other_redirect_is_listed_and_not_declared() {
    const ELSEWHERE: &str = "GET /pets/ redirects with 307, but not only";
    let get = json!({ "get": operation(200) });
    let paths = json!({ "/pets/": get });
    assert_left(&redirecting(&paths, |_| Some("/login".to_owned())), ELSEWHERE);
    assert_left(&redirecting(&paths, |_| Some("https://example.com/pets".to_owned())), ELSEWHERE);

    let paths = json!({ "/pets/": get, "/pets": { "post": operation(200) } });
    assert_left(&redirecting(&paths, without_slash), "already has both paths");
}

#[test]
fn a_redirect_of_an_odd_value_changes_nothing() {
    let paths = json!({ "/pets/{id}": item("id", "integer") });
    let location = |path: &str| path.strip_prefix("/pets/-").map(|_| format!("{path}/"));
    assert_left(&redirecting(&paths, location), "");
}
