//! A server with data and credentials: ids in later requests, life cycles, security, and the safety
//! of existing data.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};

use counterpart_conform::http::{Calls, Options, Plan, Report, Topic};
use serde_json::{Value, json};

use crate::support::{Received, Reply, all, complaints, listen, parse, run};

const DOCUMENT: &str = include_str!("shop.yaml");
const TOKEN: &[(&str, &str)] = &[("Authorization", "Bearer hunter2")];
const SETTINGS_SKIPPED: &str = "skip PUT /settings: it would modify data that this run didn't \
                                create; choose a resource with `--value`, or allow this with \
                                `--overwrite 'PUT /settings'`";

#[derive(Default)]
struct Shop {
    fault: &'static str,
    products: BTreeMap<i64, String>,
    orders: Vec<i64>,
    last_id: i64,
    log: Vec<Received>,
}

/// Ids that boundary values would hit. The list only shows the first.
fn existing_products() -> BTreeMap<i64, String> {
    [-1, 0, 1, 2, 1_000, i64::MAX].into_iter().map(|id| (id, format!("existing {id}"))).collect()
}

impl Shop {
    fn respond(&mut self, request: &Received) -> Reply {
        self.log.push(request.clone());
        let method = request.method.as_str();
        let segments = request.segments();
        let is_known = match (request.header("authorization"), self.fault) {
            (Some(_), "any token") | (Some("Bearer hunter2"), _) => true,
            (_, "open removal") if method == "DELETE" => true,
            (_, fault) => {
                (method, segments.as_slice()) == ("GET", &["products"]) && fault != "closed list"
            }
        };
        if !is_known {
            return Reply::empty(401);
        }
        let id = segments.get(1).map(|id| id.parse::<i64>());
        match (method, segments.first().copied(), id) {
            ("GET" | "DELETE", _, Some(Err(_))) => Reply::empty(400),
            ("GET", Some("products"), None) => {
                let first: Value = self
                    .products
                    .iter()
                    .take(1)
                    .map(|(id, name)| json!({ "id": id, "name": name }))
                    .collect();
                Reply::json(200, &first)
                    .with("X-Total", if self.fault == "header value" { "many" } else { "1" })
            }
            ("POST", Some("products"), None) => self.add_product(&request.json()),
            ("GET", Some("products"), Some(Ok(id))) => {
                self.products.get(&id).map_or(Reply::empty(404), |name| {
                    Reply::json(200, &json!({ "id": id, "name": name }))
                })
            }
            ("DELETE", Some("products"), Some(Ok(_))) if self.fault == "kept" => Reply::empty(204),
            ("DELETE", Some("products"), Some(Ok(id))) => {
                Reply::empty(self.products.remove(&id).map_or(404, |_| 204))
            }
            ("POST", Some("orders"), None) => self.add_order(&request.json()),
            ("GET", Some("orders"), Some(Ok(id))) => {
                Reply::empty(if self.orders.contains(&id) { 204 } else { 404 })
            }
            ("PUT", Some("settings"), None) => Reply::empty(204),
            (_, Some("products" | "orders" | "settings"), _) => {
                Reply::empty(405).with("Allow", "GET")
            }
            _ => Reply::empty(404),
        }
    }

    fn add_product(&mut self, body: &Value) -> Reply {
        let name = body["name"].as_str().unwrap_or_default();
        let length = if self.fault == "bytes" { name.len() } else { name.chars().count() };
        let sizes =
            ["small", "large", if self.fault == "enumeration" { "large" } else { "medium" }];
        let is_valid = (1..=if self.fault == "long name" { 21 } else { 20 }).contains(&length)
            && body.get("size").is_none_or(|size| sizes.iter().any(|known| size == known))
            && body.get("note").is_none_or(|note| note.is_string() || note.is_null());
        match body.get("note") {
            _ if !is_valid => Reply::empty(400),
            Some(Value::Null) if self.fault == "null" => Reply::empty(500),
            _ if self.products.values().any(|known| known == name) => Reply::empty(409),
            _ => {
                self.last_id += 1;
                self.products.insert(self.last_id, name.to_owned());
                Reply::json(201, &json!({ "id": self.last_id, "name": name }))
            }
        }
    }

    fn add_order(&mut self, body: &Value) -> Reply {
        let is_known = body["productId"].as_i64().is_some_and(|id| self.products.contains_key(&id));
        let most = if self.fault == "highest count" { 8 } else { 9 };
        if !is_known || !body["count"].as_i64().is_some_and(|count| (1..=most).contains(&count)) {
            return Reply::empty(400);
        }
        self.last_id += 1;
        self.orders.extend((self.fault != "lost").then_some(self.last_id));
        Reply::empty(201)
            .with("Location", &format!("https://example.com/v1/orders/{}", self.last_id))
    }
}

fn visit(fault: &'static str, headers: &[(&str, &str)], plan: Plan) -> (Report, Shop) {
    let shop = Arc::new(Mutex::new(Shop {
        fault,
        products: existing_products(),
        last_id: 5_000,
        ..Shop::default()
    }));
    let served = Arc::clone(&shop);
    let report = run(
        &listen(move |request| served.lock().unwrap().respond(request)),
        DOCUMENT,
        headers,
        plan,
    );
    let shop = std::mem::take(&mut *shop.lock().unwrap());
    (report, shop)
}

#[test]
fn a_correct_server_passes_and_has_its_old_data_afterwards() {
    let (report, shop) = visit("", TOKEN, Plan::new(all()));
    assert_eq!(complaints(&report), SETTINGS_SKIPPED);
    assert_eq!(shop.products, existing_products());
    assert!(
        !shop.log.iter().any(|request| request.method == "PUT" && request.target == "/settings")
    );
}

#[test]
fn each_kind_of_fault_is_found() {
    let faults = [
        "highest count",
        "long name",
        "bytes",
        "enumeration",
        "null",
        "header value",
        "lost",
        "kept",
        "any token",
        "open removal",
        "closed list",
    ];
    let mut ids = String::new();
    let reports = faults.map(|fault| {
        let (report, shop) = visit(fault, TOKEN, Plan::new(all()));
        assert!(existing_products().keys().all(|id| shop.products.contains_key(id)), "{fault}");
        assert!(!report.json().contains("hunter2"), "{fault}");
        ids.extend(report.differences().iter().map(|one| format!("{} {fault}\n", one.id)));
        format!(
            "# {fault}\n{}",
            complaints(&report).replace(SETTINGS_SKIPPED, "").replace("\n\n", "\n").trim()
        )
    });
    assert!(reports.iter().all(|report| report.contains("\nfail ")), "{reports:#?}");
    insta::assert_snapshot!(reports.join("\n"));
    assert!(ids == include_str!("shop_ids.txt"), "users store IDs, so only add lines:\n{ids}");
}

#[test]
fn checks_can_be_turned_off() {
    for (fault, topic) in
        [("any token", Topic::Security), ("kept", Topic::LifeCycle), ("bytes", Topic::Acceptance)]
    {
        assert_eq!(
            complaints(&visit(fault, TOKEN, Plan::new(all()).skip(topic)).0),
            SETTINGS_SKIPPED
        );
    }
}

#[test]
fn a_reading_run_sends_only_safe_methods() {
    let (_, shop) = visit("", TOKEN, Plan::new(Options { calls: Calls::Reading, ..all() }));
    assert!(shop.log.iter().any(|request| request.target == "/products/-1"));
    assert!(shop.log.iter().all(|request| ["GET", "TRACE"].contains(&request.method.as_str())));
}

#[test]
fn the_user_can_allow_an_operation_to_overwrite_data() {
    let contract = parse(DOCUMENT).contract;
    let plan = Plan::new(all()).overwrite(contract.operations.last().unwrap());
    assert_eq!(complaints(&visit("", TOKEN, plan).0), "");
}

#[test]
fn the_limit_of_requests_holds_for_each_operation() {
    let (_, shop) = visit("", TOKEN, Plan::new(Options { requests: 10, ..all() }));
    let count = |target: &str| {
        shop.log
            .iter()
            .filter(|request| request.method == "POST" && request.target == target)
            .count()
    };
    assert!((5..=10).contains(&count("/products")) && (5..=10).contains(&count("/orders")));
}

#[test]
fn the_report_names_the_statuses_that_were_not_reached() {
    let (report, _) = visit("", TOKEN, Plan::new(all()));
    let coverage = &report.json().parse::<Value>().unwrap()["coverage"];
    assert_eq!(coverage["totals"]["operations"], json!({ "reached": 6, "declared": 7 }));
    let removal = coverage["operations"].as_array().unwrap().last().unwrap();
    assert_eq!(removal["id"], "DELETE /products/{productId}");
    assert_eq!(
        removal["statuses"],
        json!({ "reached": ["204", "400", "401", "404"], "missed": ["423"] })
    );
    assert!(
        report
            .junit("shop")
            .contains(r#"<property name="DELETE /products/{productId} not reached" value="423"/>"#)
    );
}

#[test]
fn a_run_without_valid_credentials_fails() {
    let (report, _) =
        visit("closed list", &[("Authorization", "Bearer expired")], Plan::new(all()));
    let text = complaints(&report);
    let last = text.lines().last().unwrap();
    assert!(
        last.starts_with("fail run: no request succeeded")
            && last.contains("pass valid credentials"),
        "{text}"
    );
}

#[test]
fn public_operations_do_not_hide_expired_credentials() {
    let has_failed = |headers| {
        complaints(&visit("", headers, Plan::new(all())).0).contains("fail run: the credentials")
    };
    assert!(has_failed(&[("Authorization", "Bearer expired")]));
    assert!(!has_failed(&[]));
}
