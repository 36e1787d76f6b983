//! Plans and applies.

use serde_json::{Value, json};

use crate::support::{Memory, apply, change, change_set, client, inspect, plan};

#[tokio::test]
async fn each_change_has_a_result_with_its_id_and_environment() {
    let client = client(&Memory::default()).await;
    let names = [
        "shop-db",
        "\u{e4}",
        "a\u{308}",
        "🦀",
        "",
        "../../etc/passwd",
        "a\u{0}b",
        "'; DROP TABLE x; --",
        "a/b",
    ];
    let mut changes: Vec<Value> =
        names.iter().map(|name| change(name, json!({ "size": 1 }))).collect();
    for environment in [json!(null), json!(""), json!("\u{202e}prod\n")] {
        let mut other = change("shop-db", json!({ "size": 2 }));
        other["environment"] = environment;
        changes.push(other);
    }
    let outcome = apply(&client, &change_set(&changes)).await;
    assert_eq!(
        (&outcome["outcome"], &outcome["description"]),
        (&json!("succeeded"), &json!("all 12 changes succeeded"))
    );
    let name = |result: &Value| (result["id"].clone(), result["environment"].clone());
    let results = outcome["results"].as_array().unwrap();
    assert_eq!(
        results.iter().map(name).collect::<Vec<_>>(),
        changes.iter().map(name).collect::<Vec<_>>()
    );

    changes.reverse();
    let reversed = apply(&client, &change_set(&changes)).await;
    assert!(
        reversed["results"].as_array().unwrap().iter().eq(results.iter().rev()),
        "the order has no effect"
    );
}

#[tokio::test]
async fn a_failure_does_not_stop_other_changes() {
    let memory = Memory::default();
    let client = client(&memory).await;
    let outcome = apply(
        &client,
        &change_set(&[
            change("first", json!({ "size": 1 })),
            change("bad", json!({ "size": 1, "fails": "the quota\tis \u{1b}[31mused up" })),
            change("worse", json!({ "size": 1, "panics": true })),
            change("misspelt", json!({ "size": 1, "sise": 2 })),
            change("incomplete", json!({})),
            change("last", json!({ "size": 1 })),
        ]),
    )
    .await;
    let results: Vec<_> = outcome["results"]
        .as_array()
        .unwrap()
        .iter()
        .map(|r| r["description"].as_str().unwrap())
        .collect();
    assert_eq!(
        results,
        [
            "first was created",
            "the quota is  [31mused up",
            "the provisioner failed unexpectedly",
            "unknown settings: `sise`",
            "invalid settings: missing field `size`",
            "last was created",
        ]
    );
    assert_eq!(outcome["outcome"], "failed");
    assert_eq!(
        outcome["description"],
        "4 of 6 changes failed; the first is bad: the quota is  [31mused up"
    );
    assert!(
        outcome["results"][1]["outputs"].is_null() && outcome["results"][0]["outputs"].is_object()
    );
    assert_eq!(memory.resources.lock().unwrap().len(), 2);
}

#[tokio::test]
async fn a_plan_does_not_read_as_if_changes_were_made() {
    let client = client(&Memory::default()).await;
    for (settings, expected) in [
        (json!({ "size": 1 }), "all 2 changes were planned"),
        (
            json!({ "size": 1, "sise": 2 }),
            "1 of 2 changes cannot be made; the first is b: unknown settings: `sise`",
        ),
    ] {
        let set = change_set(&[change("a", json!({ "size": 1 })), change("b", settings)]);
        assert_eq!(plan(&client, &set).await["description"], expected);
    }
}

#[tokio::test]
async fn texts_are_shortened() {
    let client = client(&Memory::default()).await;
    let outcome = apply(
        &client,
        &change_set(&[change("a", json!({ "size": 1, "fails": "🦀".repeat(5000) }))]),
    )
    .await;
    for text in [&outcome["description"], &outcome["results"][0]["description"]] {
        assert_eq!(text.as_str().unwrap().chars().count(), 4096);
    }
    let outcome =
        apply(&client, &change_set(&[change("a", json!({ "size": 1, "fails": "" }))])).await;
    assert_eq!(outcome["description"], "no description");
}

#[tokio::test]
async fn repeated_changes_succeed_with_the_same_result() {
    let memory = Memory::default();
    let client = client(&memory).await;
    for settings in [json!({ "size": 1 }), json!({ "size": 2 }), json!(null)] {
        let set = change_set(&[change("shop-db", settings.clone())]);
        let (first, again) = tokio::join!(apply(&client, &set), apply(&client, &set));
        assert_eq!((&first["outcome"], &first), (&json!("succeeded"), &again));
        let size = memory.resources.lock().unwrap().values().next().map(|settings| settings.size);
        assert_eq!(size.map(Into::into), settings["size"].as_u64());
    }
}

#[tokio::test]
async fn a_plan_describes_what_would_change_and_changes_nothing() {
    let memory = Memory::default();
    let client = client(&memory).await;
    let mut unresolved = change("a", json!({ "size": "${{ other.size }}" }));
    unresolved["unresolvedFields"] = json!(["size"]);
    let not_known =
        "a will be checked when it is applied, because these settings are not known yet: size";
    let description = async |change: &Value| {
        let outcome = plan(&client, &change_set(std::slice::from_ref(change))).await;
        assert_eq!(outcome["description"], outcome["results"][0]["description"]);
        assert!(outcome["results"][0]["outputs"].is_null());
        outcome["description"].as_str().unwrap().to_owned()
    };
    assert_eq!(description(&change("a", json!({ "size": 1 }))).await, "a will be created");
    assert_eq!(description(&change("a", json!(null))).await, "a does not exist");
    assert_eq!(description(&unresolved).await, not_known);
    assert_eq!(description(&change("a", json!({ "size": 1, "fails": "no" }))).await, "no");
    assert_eq!(memory.calls.lock().unwrap().len(), 0);

    apply(&client, &change_set(&[change("a", json!({ "size": 1 }))])).await;
    assert_eq!(
        description(&change("a", json!({ "size": 1, "secret": "x" }))).await,
        "a is up to date"
    );
    assert_eq!(
        description(&change("a", json!({ "size": 2 }))).await,
        "a will change: size from 1 to 2"
    );
    assert_eq!(
        description(&change("a", json!(null))).await,
        "a will be removed: all its data is deleted"
    );

    let outcome = apply(&client, &change_set(&[unresolved])).await;
    assert_eq!(
        outcome["description"],
        "these settings still have placeholders instead of values: size"
    );
    assert_eq!(inspect(&client, "a", json!({ "size": 1 })).await["spec"], json!({ "size": 1 }));
}

#[tokio::test]
async fn other_types_fail_without_an_error_of_the_call() {
    let client = client(&Memory::default()).await;
    for (kind, name) in [("managed-resource", "mysql"), ("tool", "memory")] {
        let mut set = change_set(&[change("a", json!({ "size": 1 })), change("b", json!(null))]);
        (set["kind"], set["resourceType"]) = (json!(kind), json!(name));
        for outcome in [plan(&client, &set).await, apply(&client, &set).await] {
            let reason =
                format!("this provisioner handles managed-resource/memory, not {kind}/{name}");
            assert_eq!(outcome["outcome"], "failed");
            for result in outcome["results"].as_array().unwrap() {
                assert_eq!(
                    (&result["outcome"], &result["description"]),
                    (&json!("failed"), &json!(reason))
                );
            }
            assert_eq!(outcome["results"].as_array().unwrap().len(), 2);
        }
    }
}
