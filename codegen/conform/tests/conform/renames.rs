//! Cleanup finds the run's resources after a rename that no `GET` can confirm.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex};

use counterpart_conform::http::{Options, Plan};
use serde_json::{Value, json};

use crate::support::{
    self, Received, Reply, all, has_succeeded, item, json_of, listen, object, operation, run,
    writing_operation,
};

/// The repositories of each user.
type Users = BTreeMap<String, BTreeSet<String>>;

/// What a successful rename changes.
#[derive(Debug, Clone, Copy, PartialEq)]
enum Renamed {
    Address,
    /// Only a name that no path has. Such a server also gives 403 for the repositories of an
    /// unknown user, so a wrong guess can't be told from a leftover.
    DisplayName,
}

/// Responds like Gitea, which doesn't delete a user who still owns a repository.
fn respond(users: &mut Users, request: &Received, renamed: Renamed) -> Reply {
    let sent = request.json();
    let name = sent["name"].as_str().or(sent["new_name"].as_str());
    let name =
        name.filter(|name| name.len() >= 8 && name.chars().all(|c| c.is_ascii_alphanumeric()));
    let bare = |status| Reply::json(status, &json!({}));
    let repository = |owner: &str, name: &str| json!({ "owner": owner, "name": name });

    match (request.method.as_str(), request.segments().as_slice(), name) {
        (_, ["repos", user, _], _)
            if !users.contains_key(*user) && renamed == Renamed::DisplayName =>
        {
            bare(403)
        }
        (_, [_, user, ..], _) if !users.contains_key(*user) => bare(404),
        ("POST", ["users"], Some(name)) if !users.contains_key(name) => {
            users.insert(name.to_owned(), BTreeSet::new());
            Reply::json(201, &json!({ "name": name }))
        }
        ("POST", ["users", user, "rename"], Some(name)) if !users.contains_key(name) => {
            if renamed == Renamed::Address {
                let repositories = users.remove(*user).unwrap();
                users.insert(name.to_owned(), repositories);
            }
            bare(200)
        }
        ("POST", ["users", user, "repos"], Some(name)) if !users[*user].contains(name) => {
            users.get_mut(*user).unwrap().insert(name.to_owned());
            Reply::json(201, &repository(user, name))
        }
        ("DELETE", ["users", user], _) if users[*user].is_empty() => {
            users.remove(*user);
            bare(200)
        }
        (_, ["repos", user, name], _) if !users[*user].contains(*name) => bare(404),
        ("GET", ["repos", user, name], _) => Reply::json(200, &repository(user, name)),
        ("DELETE", ["repos", user, name], _) => {
            users.get_mut(*user).unwrap().remove(*name);
            bare(200)
        }
        _ => bare(422),
    }
}

fn document() -> String {
    let text = json!({ "type": "string", "minLength": 8 });
    let post =
        |status, name: &str| writing_operation(status, &object(&json!({ name: text }), &[name]));
    let parameter = |name| item(name, "string")["parameters"][0].clone();
    let user = json!([parameter("user")]);
    // The shared schema shows that the `POST` creates what the `GET` reads.
    let returning_repository = |mut operation: Value, status: &str| {
        operation["responses"][status]["content"]["application/json"]["schema"] =
            json!({ "$ref": "#/components/schemas/Repository" });
        operation
    };
    let (create, read) = (
        returning_repository(post(201, "name"), "201"),
        returning_repository(operation(200), "200"),
    );

    let paths = json!({
        "/users": { "post": post(201, "name") },
        "/users/{user}": { "parameters": user, "delete": operation(200) },
        "/users/{user}/repos": { "parameters": user, "post": create },
        "/users/{user}/rename": { "parameters": user, "post": post(200, "new_name") },
        "/repos/{owner}/{repo}": {
            "parameters": [parameter("owner"), parameter("repo")],
            "get": read,
            "delete": operation(200),
        },
    });
    let mut document: Value = support::document(&paths).parse().unwrap();
    document["components"]["schemas"]["Repository"] =
        object(&json!({ "owner": {}, "name": {} }), &[]);
    document.to_string()
}

#[test]
fn the_repositories_of_a_renamed_user_are_deleted() {
    for renamed in [Renamed::Address, Renamed::DisplayName] {
        let before = Users::from([("ada".to_owned(), ["notes".to_owned()].into())]);
        let users = Arc::new(Mutex::new(before.clone()));
        let shared = Arc::clone(&users);
        let url = listen(move |request| respond(&mut shared.lock().unwrap(), request, renamed));

        let plan = Plan::new(Options { requests: 30, ..all() });
        let report = run(&url, &document(), &[], plan);

        assert!(has_succeeded(&report, "POST /users/{user}/repos"));
        assert!(has_succeeded(&report, "POST /users/{user}/rename"));
        assert_eq!(*users.lock().unwrap(), before, "{renamed:?}");
        assert_eq!(json_of(&report)["leftovers"], json!([]), "{renamed:?}");
    }
}
