//! Authorization with cluster roles, in the order of kcp's authorizers.
//!
//! A user first needs the verb `access` on the path `/` of a workspace, and then a rule for the
//! action itself. Roles in other workspaces, such as the parent, have no effect.

use crate::access::{AUTHENTICATED, User};
use crate::json::ValueExt as _;
use crate::state::State;
use crate::store::{Key, parse};
use crate::table;
use serde_json::{Value, json};

#[derive(Debug, Clone, Copy)]
pub(crate) enum Action<'a> {
    Resource {
        verb: &'a str,
        group: &'a str,
        /// The plural with the subresource, such as `widgets/status`.
        resource: &'a str,
        name: &'a str,
    },
    Path {
        verb: &'a str,
        path: &'a str,
    },
}

const ACCESS: Action<'static> = Action::Path { verb: "access", path: "/" };

impl State {
    /// Decides a request in a workspace.
    pub(crate) fn is_allowed(&self, user: &User, cluster: &str, action: Action<'_>) -> bool {
        self.may_enter(user, cluster) && self.is_granted(user, cluster, action)
    }

    /// Service accounts have access to their own workspace without a role.
    pub(crate) fn may_enter(&self, user: &User, cluster: &str) -> bool {
        user.is_service_account() && user.is_known_in(cluster)
            || self.is_granted(user, cluster, ACCESS)
    }

    /// Checks the rules only. Binding an export and using a workspace type need no access to their
    /// workspace.
    pub(crate) fn is_granted(&self, user: &User, cluster: &str, action: Action<'_>) -> bool {
        user.is_admin() || self.rules(user, cluster).iter().any(|rule| allows(rule, action))
    }

    /// Returns true if the user has every permission in these rules, and so gains nothing by
    /// granting them.
    pub(crate) fn holds_all(&self, user: &User, cluster: &str, rules: &[Value]) -> bool {
        let held = self.rules(user, cluster);
        rules.iter().flat_map(actions).all(|action| held.iter().any(|rule| allows(rule, action)))
    }

    /// Returns `None` if there is no such role.
    pub(crate) fn role_rules(&self, cluster: &str, name: &str) -> Option<Vec<Value>> {
        let role = self.store.get(&Key::new(table::ROLES, cluster, "", name));
        if role.is_null() { built_in_rules(name) } else { Some(role["rules"].items().to_vec()) }
    }

    fn rules(&self, user: &User, cluster: &str) -> Vec<Value> {
        let bindings = self
            .store
            .below(Key::new(table::ROLE_BINDINGS, cluster, "", ""))
            .map(|(_, text)| parse(text));
        let applies = |binding: &Value| {
            binding["subjects"].items().iter().any(|it| is_subject(user, cluster, it))
        };
        let roles = bindings
            .filter(applies)
            .filter_map(|it| self.role_rules(cluster, it["roleRef"]["name"].text()));
        let defaults = (cluster == "root" && user.is_in(AUTHENTICATED)).then(rules_in_root);
        roles.chain(defaults).flatten().collect()
    }
}

/// Returns true if a list contains the value or `*`.
pub(crate) fn covers(list: &Value, value: &str) -> bool {
    list.items().iter().any(|item| item == "*" || item == value)
}

fn is_subject(user: &User, cluster: &str, subject: &Value) -> bool {
    let name = subject["name"].text();
    match subject["kind"].text() {
        "Group" if name == AUTHENTICATED => user.is_in(name),
        _ if !user.is_known_in(cluster) => false,
        "Group" => user.is_in(name),
        "User" => user.name == name,
        _ => user.name == format!("system:serviceaccount:{}:{name}", subject["namespace"].text()),
    }
}

fn allows(rule: &Value, action: Action<'_>) -> bool {
    match action {
        Action::Resource { verb, group, resource, name } => {
            let names = rule["resourceNames"].items();
            let any_parent =
                resource.split_once('/').map(|(_, subresource)| format!("*/{subresource}"));
            covers(&rule["verbs"], verb)
                && covers(&rule["apiGroups"], group)
                && (covers(&rule["resources"], resource)
                    || any_parent.is_some_and(|it| covers(&rule["resources"], &it)))
                && (names.is_empty() || names.contains(&name.into()))
        }
        Action::Path { verb, path } => {
            let matches = |url: &str| {
                url == path || url.strip_suffix('*').is_some_and(|start| path.starts_with(start))
            };
            covers(&rule["verbs"], verb) && texts(&rule["nonResourceURLs"]).any(matches)
        }
    }
}

/// Spells out a rule. A `*` stays as it is, so only a rule that also has `*` allows the action.
fn actions(rule: &Value) -> impl Iterator<Item = Action<'_>> {
    let names = move || {
        texts(&rule["resourceNames"]).chain(rule["resourceNames"].items().is_empty().then_some(""))
    };
    texts(&rule["verbs"]).flat_map(move |verb| {
        let resources = texts(&rule["apiGroups"]).flat_map(move |group| {
            texts(&rule["resources"]).flat_map(move |resource| {
                names().map(move |name| Action::Resource { verb, group, resource, name })
            })
        });
        resources
            .chain(texts(&rule["nonResourceURLs"]).map(move |path| Action::Path { verb, path }))
    })
}

fn texts(list: &Value) -> impl Iterator<Item = &str> {
    list.items().iter().map(Value::text)
}

/// The roles that can be bound in every workspace, although they are not among its objects.
fn built_in_rules(role: &str) -> Option<Vec<Value>> {
    match role {
        "cluster-admin" => Some(vec![
            json!({"verbs": ["*"], "apiGroups": ["*"], "resources": ["*"]}),
            json!({"verbs": ["*"], "nonResourceURLs": ["*"]}),
        ]),
        "system:kcp:workspace:access" => {
            Some(vec![json!({"verbs": ["access"], "nonResourceURLs": ["/"]})])
        }
        _ => None,
    }
}

/// What kcp grants every authenticated user in the root workspace.
fn rules_in_root() -> Vec<Value> {
    let tenancy = ["tenancy.kcp.io"];
    vec![
        json!({"verbs": ["access"], "nonResourceURLs": ["/"]}),
        json!({"verbs": ["get", "list", "watch"], "apiGroups": tenancy, "resources": ["workspaces", "workspacetypes"]}),
        json!({"verbs": ["use"], "apiGroups": tenancy, "resources": ["workspacetypes"], "resourceNames": ["universal"]}),
        json!({"verbs": ["bind"], "apiGroups": ["apis.kcp.io"], "resources": ["apiexports"], "resourceNames": tenancy}),
    ]
}
