//! C-10 to C-18 and C-30: what the responses to `apply` mean.

use control_plane::ChangeOutcome;
use serde_json::{Value, json};

use crate::scene::{DATABASE, Request, Scene, on_apply, outcome, reply, result, results};

/// Applies the database, and returns why it failed.
async fn failure(respond: impl Fn(&Request) -> Value + Send + Sync + 'static) -> String {
    let scene = Scene::new(DATABASE);
    scene.respond(on_apply(move |request| reply(200, &respond(request))));
    scene.failure().await
}

/// A successful outcome whose only result was changed.
fn with(request: &Request, change: impl Fn(&mut Value)) -> Value {
    let mut results = results(request);
    change(&mut results[0]);
    outcome("succeeded", &results)
}

#[tokio::test(start_paused = true)]
async fn c_10_any_other_status_fails_the_call() {
    for status in [201, 204, 302, 400, 404, 500, 503] {
        let scene = Scene::new(DATABASE);
        scene.respond(on_apply(move |request| {
            reply(status, &outcome("succeeded", &results(request)))
        }));
        let reason = scene.failure().await;
        assert!(reason.contains("(POST /apply) failed"), "{status}: {reason}");
        assert_eq!(scene.requests_to("/apply").len(), 1, "{status}: the request was repeated");
    }
}

#[tokio::test(start_paused = true)]
async fn an_apply_that_times_out_is_not_sent_again() {
    let scene = Scene::new(DATABASE);
    let _arrival = scene.hang_once("/apply");
    let reason = scene.failure().await;
    assert!(reason.contains("with an unknown outcome"), "{reason}");
    assert_eq!(scene.requests_to("/apply").len(), 1);
}

#[tokio::test(start_paused = true)]
async fn c_11_a_malformed_response_fails_the_call() {
    let good = |request: &Request| outcome("succeeded", &results(request)).to_string();
    let malform: [fn(String) -> String; 6] = [
        |text| text[..text.len() - 1].to_owned(),
        |text| text.replacen('{', r#"{"extra": 1, "#, 1),
        |text| text.replacen(r#"{"description""#, r#"{"extra": 1, "description""#, 2),
        |text| text.replacen('{', r#"{"outcome": "succeeded", "#, 1),
        |text| text.replace("succeeded", "in_progress"),
        |text| text + &" ".repeat(64 << 20),
    ];
    for (index, malform) in malform.into_iter().enumerate() {
        let scene = Scene::new(DATABASE);
        scene.respond(on_apply(move |request| Some((200, malform(good(request)).into_bytes()))));
        let reason = scene.failure().await;
        assert!(
            reason.contains("(POST /apply) failed") || reason.contains("instead of an outcome"),
            "{index}: {reason}"
        );
    }
}

#[tokio::test(start_paused = true)]
async fn c_12_either_level_can_fail() {
    let overall = failure(|request| outcome("failed", &results(request))).await;
    assert_eq!(overall, "the provisioner reported a failure: overall");
    let own = failure(|request| {
        with(request, |result| {
            result["outcome"] = json!("failed");
            result["outputs"] = json!(null);
        })
    });
    assert_eq!(own.await, "done");
}

#[tokio::test(start_paused = true)]
async fn c_12_a_failure_of_another_change_does_not_concern_this_one() {
    let scene = Scene::new(&format!("{DATABASE}\n{}", DATABASE.replace("id: db", "id: other")));
    scene.respond(on_apply(|request| {
        let mut results = results(request);
        results[0] =
            json!({"id": "db", "environment": "test", "outcome": "failed", "description": "no quota", "outputs": null});
        reply(200, &outcome("failed", &results))
    }));
    let outcomes = scene.apply().await;
    assert_eq!(outcomes["test/db"], ChangeOutcome::Failed("no quota".to_owned()));
    assert_eq!(outcomes["test/other"], ChangeOutcome::Succeeded);
}

#[tokio::test(start_paused = true)]
async fn c_13_a_change_without_result_has_failed() {
    assert_eq!(
        failure(|_| outcome("succeeded", &json!([]))).await,
        "the provisioner returned no result for it"
    );
    assert_eq!(failure(|_| outcome("failed", &json!([]))).await, "overall");
}

#[tokio::test(start_paused = true)]
async fn c_14_a_change_with_two_results_has_failed() {
    let reason =
        failure(|request| outcome("succeeded", &json!([results(request)[0], results(request)[0]])))
            .await;
    assert_eq!(reason, "the provisioner returned several results for it");
}

#[tokio::test(start_paused = true)]
async fn c_15_a_stray_result_is_ignored_and_reported() {
    let scene = Scene::new(DATABASE);
    scene.respond(on_apply(|request| {
        let stray = result(&json!({"id": "stray", "environment": "test"}));
        reply(200, &outcome("succeeded", &json!([results(request)[0], stray])))
    }));
    assert_eq!(scene.apply().await["test/db"], ChangeOutcome::Succeeded);
    assert!(scene.printed().contains("ignored a result for `test/stray`"), "{}", scene.printed());
}

#[tokio::test(start_paused = true)]
async fn c_16_a_result_for_another_environment_is_no_result() {
    for environment in [json!("production"), json!(null), json!("TEST")] {
        let reason = failure(move |request| {
            with(request, |result| result["environment"] = environment.clone())
        })
        .await;
        assert_eq!(reason, "the provisioner returned no result for it");
    }
}

#[tokio::test(start_paused = true)]
async fn c_17_outputs_that_do_not_fit_the_catalogue_fail_the_change() {
    let wrong =
        failure(|request| with(request, |result| result["outputs"]["port"] = json!("5432"))).await;
    assert_eq!(wrong, "the output `port` violates `type` in the catalog");
    let missing = failure(|request| with(request, |result| result["outputs"] = json!(null))).await;
    assert_eq!(missing, "the output `url` violates `required` in the catalog");
}

#[tokio::test(start_paused = true)]
async fn c_18_a_secret_among_the_outputs_fails_the_change_and_is_not_recorded() {
    for secret in [
        "hunter2",
        "http://vault.test/hunter2",
        "https://user:hunter2@vault.test/db",
        "https:/hunter2",
    ] {
        let scene = Scene::new(DATABASE);
        // SQLite deletes its log when the last connection closes, which happens in the background.
        let open = scene.control().await;
        drop(open.lock().await.unwrap());
        scene.respond(on_apply(move |request| {
            reply(200, &with(request, |result| result["outputs"]["password"] = json!(secret)))
        }));
        let reason = scene.failure().await;
        assert_eq!(
            reason,
            "the sensitive output `password` must be an https URL without a username or password"
        );
        scene.plan().await;
        assert!(!scene.printed().contains("hunter2"));
        for file in std::fs::read_dir(scene.file("")).unwrap() {
            let bytes = std::fs::read(file.unwrap().path()).unwrap();
            assert!(!bytes.windows(7).any(|text| text == b"hunter2"), "{secret}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn c_18_the_address_of_a_secret_is_an_output() {
    let scene = Scene::new(DATABASE);
    let address = "https://vault.test/secrets/db";
    scene.respond(on_apply(move |request| {
        reply(200, &with(request, |result| result["outputs"]["password"] = json!(address)))
    }));
    assert_eq!(scene.apply().await["test/db"], ChangeOutcome::Succeeded);
    let records = scene.control().await.records().await.unwrap();
    assert_eq!(records.values().next().unwrap().outputs["password"], address);
}

#[tokio::test(start_paused = true)]
async fn c_30_texts_of_provisioners_are_shortened_and_printable() {
    for length in [100, 5000] {
        let reason = failure(move |request| {
            with(request, |result| {
                result["description"] = json!(format!("\u{1b}[2Jno\nquota {}", "ä".repeat(length)));
                result["outcome"] = json!("failed");
                result["outputs"] = json!(null);
            })
        });
        let reason = reason.await;
        assert!(reason.starts_with("[2Jno quota ää") && reason.chars().count() <= 500, "{reason}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_failed_plan_hides_only_what_may_be_sensitive() {
    let failed = |description: &str| {
        let result = json!({
            "id": "db", "environment": "test", "outcome": "failed", "description": description,
            "outputs": null,
        });
        let body = json!({"outcome": "failed", "description": description, "results": [result]});
        (200, body)
    };
    let refused = json!({
        "type": "https://joomiz.example.invalid/problems/provisioner/malformed-change-set",
        "title": "Malformed change set", "status": 400, "detail": "no quota", "instance": "/plan",
        "violations": ["no quota"],
    });
    for ((status, body), shown) in [
        (failed("no quota"), json!([1, "hunter2"])),
        ((400, refused), json!([1, "hunter2"])),
        (failed("[x-sensitive: key, peer] no quota"), json!([1, "(sensitive)"])),
        (failed("[x-sensitive: *] no quota"), json!(["(not shown)", "(not shown)"])),
        ((502, json!({})), json!(["(not shown)", "(not shown)"])),
    ] {
        let scene = Scene::new(&DATABASE.replace("size: 1", "size: 1, peer: hunter2"));
        scene.respond(move |request| reply(status, &body).filter(|_| request.path == "/plan"));
        let change = scene.plan().await.changes.remove(0);

        let value = |name: &str| change.differences.iter().find(|it| it.setting == name).unwrap();
        let mut values = json!([value("size").to, value("peer").to]);
        control_plane::mask_secrets(&mut values);
        assert_eq!(values, shown, "{:?}", change.objection);
        assert!(!json!(change).to_string().contains("x-sensitive"), "{change:?}");
        assert_eq!(scene.requests_to("/plan").len(), 1);
    }
}
