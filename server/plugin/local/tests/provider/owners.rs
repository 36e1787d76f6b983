//! A stack belongs to the state with which it was created.

use std::fs;

use sha2::{Digest, Sha256};

use super::*;

#[tokio::test]
async fn another_state_cannot_change_a_stack() {
    let machine = Machine::in_process().await;
    // Both plan before the stack exists.
    let other = machine.plan(json!({})).await.unwrap();
    machine.state.take();
    let stack = machine.apply("Notes").await;
    let applied = machine.plugin.apply(other.clone()).await.unwrap().done().await.unwrap_err();
    let destroyed = machine.plugin.destroy(other).await.unwrap().done().await.unwrap_err();
    assert_eq!([applied.outcome(), destroyed.outcome()], [Outcome::NothingChanged; 2]);
    assert_eq!(machine.add_note(PASSWORD, "kept"), "201");
    let backups = machine.back_up(&stack).await;

    machine.state.take();
    assert_eq!(
        machine.plan(json!({})).await.unwrap_err().to_string(),
        "`Plan` failed with INVALID"
    );
    let adopted = machine.deploy(json!({"adopt": true})).await.unwrap();
    assert_eq!(machine.page("/"), "Notes\n\nkept\n");
    // A backup of the former state does not bring its owner back.
    machine.restore(&adopted, backups.into_iter().map(|backup| backup.id).collect()).await.unwrap();
    assert!(machine.plugin.outputs(request!(OutputsRequest, stack)).await.is_err());
    machine.deploy(json!({})).await.unwrap();
}

#[tokio::test]
async fn files_and_states_of_the_first_format_still_open() {
    let machine = Machine::in_process().await;
    let digest = |bytes: &[u8]| Sha256::digest(bytes).to_vec();
    let id = "5f0c3b0e-8a53-4d0b-9d5e-0f2f6c1d7a11";
    let time = json!({"secs_since_epoch": 1, "nanos_since_epoch": 0});
    let backup =
        json!({"id": id, "class": 2, "bytes": 6, "sha256": digest(b"older\n"), "taken_at": time});
    let password = json!({"sha256": digest(PASSWORD.as_bytes()), "expires_at": null});
    for (name, content) in [
        ("site/notes.txt", "old\n".to_owned()),
        (
            "site/settings.json",
            json!({"title": "Notes", "port": null, "password": password}).to_string(),
        ),
        (&format!("backups/{id}.json"), backup.to_string()),
        (&format!("backups/{id}.data"), "older\n".to_owned()),
    ] {
        fs::create_dir_all(machine.file(name).parent().unwrap()).unwrap();
        fs::write(machine.file(name), content).unwrap();
    }
    assert!(
        machine.plan(json!({})).await.is_err(),
        "the site has no recorded owner, but is not free"
    );
    let content =
        json!({"title": "Notes", "port": null, "password": PASSWORD}).to_string().into_bytes();
    machine.state.replace(Some(types::ProviderState {
        sha256: digest(&content),
        content,
        format: 1,
    }));
    let stack = machine.deploy(json!({})).await.unwrap();
    assert_eq!(
        (machine.add_note(PASSWORD, "new"), machine.page("/")),
        ("201".into(), "Notes\n\nold\nnew\n".into())
    );
    machine.restore(&stack, vec![id.to_owned()]).await.unwrap();
    assert_eq!(machine.page("/"), "Notes\n\nolder\n");
}
