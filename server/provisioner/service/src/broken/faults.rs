//! The fault for each rule of the conformance kit.

use serde_json::{Value, json};

use super::{Request, Response, Seen};

/// Faults that change a request, or respond to it in place of the provisioner.
pub(super) fn intercept(rule: &str, request: &mut Request, seen: &mut Seen) -> Option<Response> {
    rewrite(rule, request, seen);
    let id = request.change["id"].as_str().unwrap_or_default().to_owned();
    let key = format!("{id} {} {}", request.change["environment"], request.body["applicationId"]);
    let action = request.change["action"].as_str().unwrap_or_default();
    let has_placeholder = request.change["unresolvedFields"][0].is_string();
    let fail = || Some(request.outcome("failed"));
    let refuse = |status| Some(Response::empty(status));
    match (rule, request.path.as_str(), action) {
        ("P-01", "/apply", _) | ("P-80", "/inspect", _) => return refuse(404),
        ("P-20", "/plan", "created") if !has_placeholder => "/apply".clone_into(&mut request.path),
        ("P-21", "/plan", _) if has_placeholder => return fail(),
        ("P-22", "/plan", "removed") => return refuse(400),
        ("P-23", "/plan", _) => {
            seen.extend(request.changes().map(|change| change["id"].to_string()));
        }
        ("P-23", "/apply", "created") if !seen.contains(&request.change["id"].to_string()) => {
            return fail();
        }
        ("P-24", "/plan", "updated") => return fail(),
        ("P-25", "/plan", _) if is_failing(&request.change) => {
            return Some(request.outcome("succeeded"));
        }
        ("P-30" | "P-34", "/apply", "created") | ("P-31", "/apply", "removed")
            if !seen.insert(key.clone()) =>
        {
            return fail();
        }
        ("P-32", "/apply", "updated") | ("P-39", "/apply", "removed") => _ = seen.insert(key),
        ("P-32" | "P-39", "/apply", "created") if seen.contains(&key) => return fail(),
        ("P-30" | "P-32", "/apply", "removed") | ("P-31", "/apply", "created") => {
            _ = seen.remove(&key);
        }
        ("P-33", "/apply", "updated") | ("P-37", "/apply", "removed")
            if request.changes().count() == 1 =>
        {
            return Some(request.outcome("succeeded"));
        }
        // The resource stays locked until the next inspection, so the fault does not depend on
        // timing.
        ("P-34", "/inspect", _) => seen.clear(),
        ("P-40", _, "created") if !is_known(&request.body["resourceType"]) => return refuse(400),
        ("P-41", _, "created") if request.body["kind"] != "managed-resource" => return refuse(422),
        ("P-58", path, _) if is_poll(path) && seen.insert(path.to_owned()) => return refuse(404),
        // This process has only seen the operations that were accepted after its start.
        ("P-59", path, _) if is_poll(path) && !seen.contains(path) => return refuse(404),
        ("P-70", ..) if request.body["changes"] == json!([]) => {
            return Some(request.outcome("succeeded"));
        }
        ("P-72", ..) if id.len() > 255 => return refuse(400),
        ("P-76", ..) if id.encode_utf16().count() > 255 => return refuse(400),
        ("P-78", ..) if request.body["changes"] == json!([]) => return fail(),
        ("P-79", ..) if request.body["changes"] == json!([]) => return refuse(500),
        // The last of several properties with the same name wins.
        ("P-73", ..) if !request.body.is_null() => request.text = request.body.to_string().into(),
        ("P-74", ..) if request.text.chunks(1000).any(|part| part == [b'['; 1000]) => {
            std::process::exit(1)
        }
        ("P-77", "/apply", "created") if id.contains('/') => return refuse(500),
        _ => {}
    }
    None
}

/// Faults that pass another request on to the provisioner. `body` keeps the original.
fn rewrite(rule: &str, request: &mut Request, seen: &mut Seen) {
    let mut body = request.body.clone();
    let is_single_apply =
        request.path == "/apply" && !request.change.is_null() && request.changes().count() == 1;
    let action = request.change["action"].as_str().filter(|_| is_single_apply).unwrap_or_default();
    match (rule, action) {
        ("P-16", _) if body["applicationId"].as_str().is_some_and(|id| id.len() == 36) => {
            body["applicationId"] = json!("00000000-0000-4000-8000-000000000000");
        }
        ("P-17", _) if request.path == "/inspect" => {
            let resources =
                body.get_mut("resources").and_then(Value::as_array_mut).into_iter().flatten();
            for id in resources.filter_map(|resource| resource.get_mut("id")) {
                *id = id.as_str().map_or_else(|| id.clone(), |id| json!(id.to_lowercase()));
            }
        }
        // A removal also reaches the resource that was updated first.
        ("P-18", "updated") if seen.is_empty() => {
            _ = seen.insert(request.change["id"].as_str().unwrap_or_default().to_owned());
        }
        ("P-18", "removed") if seen.first().is_some_and(|id| request.change["id"] != **id) => {
            let mut other = request.change.clone();
            other["id"] = json!(seen.first());
            body["changes"] = json!([request.change, other]);
        }
        ("P-29", "updated") if is_failing(&request.change) => {
            (body["changes"][0]["action"], body["changes"][0]["spec"]) =
                (json!("removed"), Value::Null);
        }
        _ => {}
    }
    if body != request.body {
        request.text = body.to_string().into();
    }
}

/// Faults that change the response of the provisioner.
pub(super) fn distort(rule: &str, request: &Request, response: &mut Response, seen: &mut Seen) {
    let Response { status, body } = response;
    let path = request.path.as_str();
    let outcome = body["outcome"].as_str().unwrap_or_default().to_owned();
    let operation = body["operationId"].as_str().unwrap_or_default().to_owned();
    let count = body["results"].as_array().map_or(0, Vec::len);
    match (rule, *status, outcome.as_str()) {
        ("P-02", 200, _) if path == "/inspect" => *status = 201,
        ("P-03", 200, _) | ("P-50", 202, _) => body["extra"] = json!(1),
        ("P-04", 200, "succeeded") if count > 2 => body["outcome"] = json!("in_progress"),
        ("P-05", _, "failed") => body["description"] = json!(""),
        ("P-29", _, "succeeded") if path == "/apply" && is_failing(&request.change) => {
            *body = request.outcome("failed").body;
        }
        ("P-11", _, "failed") => body["outcome"] = json!("succeeded"),
        ("P-35", _, "failed") if count == 1 && is_known(&request.body["resourceType"]) => {
            *status = 500;
        }
        ("P-51", _, "in_progress") => *status = 202,
        ("P-52", _, "in_progress") => body["results"] = json!([{}]),
        ("P-54", _, "succeeded") if is_poll(path) && !seen.insert(path.to_owned()) => {
            body["outcome"] = json!("failed");
        }
        ("P-55", 200, _) if is_poll(path) => {
            (body["outcome"], body["results"]) = (json!("in_progress"), json!([]));
        }
        ("P-56", 404, _) => *body = json!({ "error": "not found" }),
        ("P-57", 202, _) if seen.is_empty() => _ = seen.insert(operation),
        ("P-57", 202, _) => body["operationId"] = json!(seen.first()),
        ("P-59", 202, _) => _ = seen.insert(format!("/operations/{operation}")),
        ("P-71", 400, _) => body["violations"] = json!([body["violations"][0]]),
        _ => {}
    }
    if let Some(Value::Array(results)) = body.get_mut("results") {
        distort_list(rule, request, results);
        results.iter_mut().for_each(|result| distort_result(rule, request, result, seen));
    }
}

fn distort_list(rule: &str, request: &Request, results: &mut Vec<Value>) {
    let is_failed = |result: &Value| result["outcome"] == "failed";
    match rule {
        "P-07" | "P-53" if request.path != "/inspect" => results.truncate(2),
        "P-18" if request.path == "/apply" => results.truncate(request.changes().count()),
        "P-17" | "P-81" => {
            for (result, asked) in
                results.iter_mut().zip(request.body["resources"].as_array().into_iter().flatten())
            {
                result["id"] = asked["id"].clone();
                if rule == "P-81" && result["state"] == "present" {
                    result["spec"] = asked["spec"].clone();
                }
            }
        }
        "P-14" => {
            for result in results.iter_mut().skip_while(|result| !is_failed(result)) {
                (result["outcome"], result["outputs"]) = (json!("failed"), Value::Null);
            }
        }
        "P-15" if request.path != "/inspect" => results.dedup_by_key(|result| result["id"].clone()),
        "P-36" if results.iter().any(is_failed) => results.retain(is_failed),
        "P-60" if request.path == "/inspect" => results.extend(results.first().cloned()),
        _ => {}
    }
}

fn distort_result(rule: &str, request: &Request, result: &mut Value, seen: &mut Seen) {
    let id = result["id"].as_str().unwrap_or_default().to_owned();
    let state = result["outcome"].as_str().or(result["state"].as_str()).unwrap_or_default();
    let is_handled = is_known(&request.body["resources"][0]["resourceType"]);
    let changed = match (rule, state) {
        ("P-06", "failed") => json!({ "description": "" }),
        ("P-08", _) if request.path == "/plan" => json!({ "id": id.replace("e\u{301}", "é") }),
        ("P-10", "failed") => json!({ "outputs": {} }),
        ("P-12", "succeeded") => {
            json!({ "outputs": { "path": "/", "key": "https://admin:hunter2@vault.example" } })
        }
        ("P-13", "succeeded") => json!({ "outputs": { "path": 7 } }),
        ("P-19", "succeeded") => json!({ "outputs": { "path": id } }),
        ("P-38", "succeeded") => {
            seen.insert(seen.len().to_string());
            json!({ "outputs": { "path": format!("/{}", seen.len()) } })
        }
        ("P-42", "unknown") if !is_handled => json!({ "state": "absent", "reason": null }),
        ("P-61", "present") => json!({ "spec": null }),
        ("P-62", "absent") => json!({ "spec": {} }),
        ("P-63", "absent") => json!({ "reason": "it was removed" }),
        ("P-64", "absent") => json!({ "state": "present", "spec": {} }),
        ("P-65", "present") => json!({ "spec": { "mode": "777" } }),
        ("P-66", "present") if !seen.insert(id) => json!({ "state": "absent", "spec": null }),
        ("P-67", "present") => json!({ "spec": { "unrequested": true } }),
        ("P-68", "unknown") if is_handled => json!({ "state": "absent", "reason": null }),
        ("P-69", "present") => json!({ "state": "unknown", "spec": null, "reason": "planted" }),
        ("P-82", "present") if request.body["resources"][0]["spec"].get("note").is_none() => {
            json!({ "spec": { "note": "first" } })
        }
        ("P-75", "failed") => json!({ "description": request.body["resourceType"] }),
        ("P-90", "succeeded") if result["outputs"]["x-effect"].is_string() => {
            json!({ "outputs": { "x-details": { "losses": "disk" }, "x-fingerprint": "a,b" } })
        }
        ("P-91", "failed") => json!({ "description": "[x-sensitive: note" }),
        ("P-92", "present") => {
            result["spec"]["x-damage"] = json!(true);
            return;
        }
        ("P-93", "present" | "absent") if request.has_preference => {
            json!({ "state": "unknown", "spec": null, "reason": "x-inspection-limit=5m" })
        }
        _ => return,
    };
    for (name, value) in changed.as_object().into_iter().flatten() {
        result[name] = value.clone();
    }
}

fn is_failing(change: &Value) -> bool {
    change["spec"]["mode"] == "invalid"
}

fn is_poll(path: &str) -> bool {
    path.starts_with("/operations/")
}

fn is_known(resource_type: &Value) -> bool {
    resource_type == "directory" || resource_type == "postgres"
}
