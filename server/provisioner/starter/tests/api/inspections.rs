//! Inspections.

use serde_json::json;

use crate::support::{Memory, apply, change, change_set, client, inspect, inspect_all};

#[tokio::test]
async fn the_state_is_present_absent_or_unknown() {
    let client = client(&Memory::default()).await;
    let absent = json!({ "id": "a", "state": "absent", "spec": null, "reason": null });
    assert_eq!(inspect(&client, "a", json!({ "size": 1 })).await, absent);
    apply(&client, &change_set(&[change("a", json!({ "size": 3, "secret": "x" }))])).await;
    // Settings that were not sent or cannot be read are left out.
    for (sent, found) in [
        (json!({ "size": 1, "secret": "x" }), json!({ "size": 3 })),
        (json!({ "secret": "x" }), json!({})),
        (json!({}), json!({})),
    ] {
        let present = json!({ "id": "a", "state": "present", "spec": found, "reason": null });
        assert_eq!(inspect(&client, "a", sent).await, present);
    }
    apply(&client, &change_set(&[change("a", json!(null))])).await;
    assert_eq!(inspect(&client, "a", json!({ "size": 1 })).await, absent);
}

#[tokio::test]
async fn errors_are_unknown_states_with_a_reason() {
    let client = client(&Memory::default()).await;
    let resource = |kind: &str, name: &str, id: &str| json!({ "kind": kind, "resourceType": name, "id": id, "spec": {} });
    let resources = [
        resource("managed-resource", "memory", "unreachable"),
        resource("managed-resource", "mysql", "a"),
        resource("no-such-kind\n", "memory", "a"),
        resource("managed-resource", "memory", "a"),
    ];
    let outcome = inspect_all(&client, &resources).await;
    let states: Vec<_> =
        outcome["results"].as_array().unwrap().iter().map(|result| &result["state"]).collect();
    assert_eq!(states, ["unknown", "unknown", "unknown", "absent"]);
    let reason = outcome["results"][0]["reason"].as_str().unwrap();
    assert!(
        reason.starts_with("the backend does not respond!") && reason.chars().count() == 512,
        "{reason}"
    );
    let handled = "this provisioner handles managed-resource/memory, not";
    assert_eq!(outcome["results"][1]["reason"], format!("{handled} managed-resource/mysql"));
    assert_eq!(outcome["results"][2]["reason"], format!("{handled} no-such-kind /memory"));
}
