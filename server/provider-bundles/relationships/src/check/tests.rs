//! Checks over small graphs, including cycles and the maximum depth.

use std::sync::Arc;

use super::explain::grants;
use super::{Decision, InvalidCheck, check, check_bulk};
use crate::graph::Graph;
use crate::object::Object;
use crate::schema::Schema;

const SCHEMA: &str = "definition user {}
definition group {
 relation member: user | user:* | group#member
}
definition folder {
 relation parent: folder | group#member
 relation owner: user | group#member
 relation viewer: user
 relation banned: user | group#member
 permission own = owner
 permission edit = owner + parent->edit
 permission both = owner & viewer
 permission odd = owner - banned & viewer
 permission round = owner - round
 permission circle = owner + turn
 permission turn = circle + nil
 permission view = (viewer + edit) - banned
}";

fn graph_of(schema: &str, relationships: &[String]) -> Graph {
    let mut graph = Graph::new(Arc::new(Schema::parse(schema).expect("a valid schema")));
    for text in relationships {
        graph.touch(&text.parse().expect("a valid relationship")).expect("it fits the schema");
    }
    graph
}

fn graph(relationships: &[&str]) -> Graph {
    // Folders allow members of groups, so groups must not allow a wildcard.
    let schema = SCHEMA.replace(" | user:* | ", " | ");
    graph_of(&schema, &relationships.iter().map(ToString::to_string).collect::<Vec<_>>())
}

/// Runs a check that is written as `subject permission object`.
fn decide(graph: &Graph, question: &str) -> Decision {
    let words: Vec<&str> = question.split(' ').collect();
    let [subject, permission, object] = words[..] else {
        panic!("expected three words: {question}")
    };
    let parse = "a valid check";
    check(graph, &subject.parse().expect(parse), &object.parse().expect(parse), permission)
        .expect("the schema answers")
}

#[test]
fn operators_combine_relations() {
    let graph = graph(&[
        "folder:a#owner@user:ada",
        "folder:a#owner@user:bob",
        "folder:a#owner@user:cyd",
        "folder:a#viewer@user:bob",
        "folder:a#viewer@user:cyd",
        "folder:a#banned@user:ada",
        "folder:a#banned@user:cyd",
    ]);
    let holders = |permission: &str| -> Vec<&str> {
        let all = ["ada", "bob", "cyd", "eve"];
        all.into_iter()
            .filter(|name| decide(&graph, &format!("user:{name} {permission} folder:a")).is_held())
            .collect()
    };
    assert_eq!(holders("edit"), ["ada", "bob", "cyd"]);
    assert_eq!(holders("both"), ["bob", "cyd"]);
    assert_eq!(holders("odd"), ["ada", "bob"]);
    assert_eq!(holders("view"), ["bob"]);
    assert_eq!(decide(&graph, "user:ada edit folder:nowhere"), Decision::NotHeld);
    assert_eq!(decide(&graph, "user:ada owner folder:a"), Decision::Held);
    assert_eq!(decide(&graph, "folder:a#own own folder:a"), Decision::Held);
    assert_eq!(decide(&graph, "folder:x#own own folder:x"), Decision::Held);
    assert_eq!(decide(&graph, "folder:x#own own folder:y"), Decision::NotHeld);
}

#[test]
fn usersets_are_followed_at_any_depth() {
    let graph = graph(&[
        "folder:a#parent@folder:b",
        "folder:a#parent@group:inner#member",
        "folder:b#owner@group:outer#member",
        "group:outer#member@group:inner#member",
        "group:inner#member@user:ada",
    ]);
    assert_eq!(decide(&graph, "user:ada view folder:a"), Decision::Held);
    assert_eq!(decide(&graph, "group:inner#member view folder:a"), Decision::Held);
    assert_eq!(decide(&graph, "group:inner view folder:a"), Decision::NotHeld);
    assert_eq!(decide(&graph, "user:bob view folder:a"), Decision::NotHeld);
}

#[test]
fn a_wildcard_includes_only_single_objects_of_its_type() {
    let schema = SCHEMA.replace("group#member\n", "group\n").replace(" | group#member\n", "\n");
    let graph = graph_of(&schema, &["group:a#member@user:*".to_owned()]);
    assert_eq!(decide(&graph, "user:nobody member group:a"), Decision::Held);
    assert_eq!(decide(&graph, "group:b member group:a"), Decision::NotHeld);
    let wildcard = "user:*".parse().expect("a valid subject");
    let result =
        check(&graph, &wildcard, &Object::new("group", "a").expect("a valid object"), "member");
    assert_eq!(result, Err(InvalidCheck::Wildcard));
}

#[test]
fn fifty_steps_are_taken_and_no_more() {
    let chain = |length: usize| -> Vec<String> {
        let steps =
            (0..length).map(|step| format!("group:g{step}#member@group:g{}#member", step + 1));
        steps.chain([format!("group:g{length}#member@user:ada")]).collect()
    };
    let schema = SCHEMA.replace(" | user:* | ", " | ");
    assert_eq!(decide(&graph_of(&schema, &chain(49)), "user:ada member group:g0"), Decision::Held);
    assert_eq!(
        decide(&graph_of(&schema, &chain(50)), "user:ada member group:g0"),
        Decision::TooDeep
    );
    assert_eq!(decide(&graph_of(&schema, &chain(50)), "user:ada member group:g1"), Decision::Held);
    // An alias of a relation takes no step, but an expression does.
    let owned = |length: usize| {
        let mut all = chain(length);
        all.push("folder:a#owner@group:g0#member".to_owned());
        graph_of(&schema, &all)
    };
    assert_eq!(decide(&owned(48), "user:ada own folder:a"), Decision::Held);
    assert_eq!(decide(&owned(49), "user:ada own folder:a"), Decision::TooDeep);
    assert_eq!(decide(&owned(47), "user:ada edit folder:a"), Decision::Held);
    assert_eq!(decide(&owned(48), "user:ada edit folder:a"), Decision::TooDeep);
}

#[test]
fn cycles_end_and_do_not_hide_other_paths() {
    let graph = graph(&[
        "group:a#member@group:b#member",
        "group:b#member@group:a#member",
        "group:b#member@user:ada",
        "folder:a#owner@group:a#member",
        "folder:a#viewer@user:bob",
        "folder:a#banned@group:a#member",
        "folder:b#parent@folder:b",
        "folder:c#owner@user:cyd",
    ]);
    assert_eq!(decide(&graph, "user:ada edit folder:a"), Decision::Held);
    assert_eq!(decide(&graph, "user:eve edit folder:a"), Decision::TooDeep);
    assert_eq!(decide(&graph, "user:bob view folder:a"), Decision::TooDeep);
    assert_eq!(decide(&graph, "user:eve both folder:a"), Decision::NotHeld);
    assert_eq!(decide(&graph, "user:bob both folder:a"), Decision::TooDeep);
    assert_eq!(decide(&graph, "user:eve edit folder:b"), Decision::TooDeep);
    assert_eq!(decide(&graph, "user:cyd circle folder:c"), Decision::Held);
    assert_eq!(decide(&graph, "user:eve circle folder:nowhere"), Decision::TooDeep);
    assert_eq!(decide(&graph, "user:eve round folder:nowhere"), Decision::NotHeld);
    assert_eq!(decide(&graph, "user:cyd round folder:c"), Decision::TooDeep);
}

#[test]
fn dense_cycles_end_quickly() {
    let groups = 0..60;
    let all: Vec<String> = groups
        .clone()
        .flat_map(|one| {
            groups.clone().map(move |other| format!("group:g{one}#member@group:g{other}#member"))
        })
        .collect();
    let graph = graph_of(&SCHEMA.replace(" | user:* | ", " | "), &all);
    assert_eq!(decide(&graph, "user:ada member group:g0"), Decision::TooDeep);
}

#[test]
fn the_deepest_expression_fits_on_a_small_stack() {
    // The deepest expression that a schema may contain: eight parentheses, each with all three
    // operators.
    let inner = (0..8).fold("parent->deep".to_owned(), |inner, _| {
        format!("owner - owner & owner & nil + ({inner})")
    });
    let schema = format!(
        "definition user {{}}\ndefinition folder {{\n relation parent: folder\n relation owner: user\n \
         permission deep = {inner}\n}}"
    );
    let mut all: Vec<String> =
        (0..60).map(|step| format!("folder:f{step}#parent@folder:f{}", step + 1)).collect();
    all.extend((0..60).map(|step| format!("folder:f{step}#owner@user:ada")));
    let graph = graph_of(&schema, &all);
    let decided = std::thread::Builder::new()
        .stack_size(1 << 20)
        .spawn(move || decide(&graph, "user:ada deep folder:f0"));
    decided.expect("a thread").join().map(Decision::is_held).expect("the stack is large enough");
}

#[test]
fn check_bulk_keeps_the_order_of_objects() {
    let graph =
        graph(&["folder:a#owner@user:ada", "folder:c#parent@folder:a", "folder:d#parent@folder:d"]);
    let objects = ["a", "b", "c", "d"].map(|id| Object::new("folder", id).expect("a valid object"));
    let ada = "user:ada".parse().expect("a valid subject");
    let answers = check_bulk(&graph, &ada, &objects, "edit");
    assert_eq!(
        answers,
        Ok(vec![Decision::Held, Decision::NotHeld, Decision::Held, Decision::TooDeep])
    );
    assert_eq!(check_bulk(&graph, &ada, &[], "edit"), Ok(vec![]));
}

#[test]
fn unknown_types_and_permissions_are_errors() {
    let graph = graph(&[]);
    let ask = |subject: &str, object: &str, permission: &str| {
        let parse = "a valid check";
        check(&graph, &subject.parse().expect(parse), &object.parse().expect(parse), permission)
    };
    assert_eq!(ask("robot:a", "folder:a", "edit"), Err(InvalidCheck::UnknownType("robot".into())));
    assert_eq!(ask("user:a", "file:a", "edit"), Err(InvalidCheck::UnknownType("file".into())));
    assert_eq!(
        ask("user:a", "folder:a", "fly"),
        Err(InvalidCheck::UnknownPermission("folder#fly".into()))
    );
    assert_eq!(
        ask("group:a#fly", "folder:a", "edit"),
        Err(InvalidCheck::UnknownPermission("group#fly".into()))
    );
}

#[test]
fn grants_include_related_objects() {
    let schema = include_str!("../../../../../contracts/provider-bundles/authz.zed");
    let graph = graph_of(schema, &["provider_bundle:b#parent@platform:plexsphere".to_owned()]);
    let named = |object: &str, permission: &str| {
        grants(&graph, &object.parse().expect("a valid object"), permission)
    };
    let manage = ["platform:plexsphere#admin", "provider_bundle:b#bundle_admin"].map(str::to_owned);
    assert_eq!(named("provider_bundle:b", "manage"), Ok(manage.to_vec()));
    assert_eq!(
        named("platform:plexsphere", "manage"),
        Ok(vec!["platform:plexsphere#admin".to_owned()])
    );
    assert_eq!(
        named("provider_bundle:x", "manage"),
        Ok(vec!["provider_bundle:x#bundle_admin".to_owned()])
    );
    assert_eq!(
        named("provider_bundle:x", "fly"),
        Err(InvalidCheck::UnknownPermission("provider_bundle#fly".into()))
    );
}
