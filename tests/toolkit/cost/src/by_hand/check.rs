//! The rules of `contracts/orders.yaml` that the types do not express.

use std::sync::LazyLock;

use regex::Regex;
use serde::Serialize;

use super::types::{Bulk, OrderPut, Payment, PutQuery};

static SKU: LazyLock<Regex> = LazyLock::new(|| compile("^[A-Z]{3}-[0-9]{4}$"));
static REQUEST_ID: LazyLock<Regex> = LazyLock::new(|| compile("^[A-Za-z0-9-]+$"));
static EMAIL: LazyLock<Regex> = LazyLock::new(|| {
    let label = "[A-Za-z0-9](?:[A-Za-z0-9-]{0,61}[A-Za-z0-9])?";
    compile(&format!(r"^[A-Za-z0-9.!#$%&'*+/=?^_`{{|}}~-]+@{label}(?:\.{label})*$"))
});

fn compile(pattern: &str) -> Regex {
    Regex::new(pattern).expect("the patterns in this file are valid")
}

#[derive(Default, Serialize)]
pub(super) struct Violations(Vec<Violation>);

#[derive(Serialize)]
struct Violation {
    at: String,
    rule: &'static str,
}

/// Builds the JSON pointer of an order. Valid requests never call it.
type Pointer<'a> = &'a dyn Fn() -> String;

impl Violations {
    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn add(&mut self, at: impl Into<String>, rule: &'static str) {
        self.0.push(Violation { at: at.into(), rule });
    }

    pub(super) fn check_parameters(&mut self, order_no: i32, query: &PutQuery, request_id: &str) {
        if !(1..=999_999).contains(&order_no) {
            self.add("path:orderNo", "range");
        }
        if !(1..=100).contains(&query.limit) {
            self.add("query:limit", "range");
        }
        if !(8..=36).contains(&request_id.chars().count()) {
            self.add("header:X-Request-Id", "length");
        }
        if !REQUEST_ID.is_match(request_id) {
            self.add("header:X-Request-Id", "pattern");
        }
    }

    pub(super) fn check_bulk(&mut self, bulk: &Bulk) {
        if !(1..=1000).contains(&bulk.items.len()) {
            self.add("/items", "items");
        }
        for (index, order) in bulk.items.iter().enumerate() {
            self.check_order(order, &|| format!("/items/{index}"));
        }
    }

    pub(super) fn check_order(&mut self, order: &OrderPut, at: Pointer<'_>) {
        if !SKU.is_match(&order.sku) {
            self.add(at() + "/sku", "pattern");
        }
        if !(1..=100).contains(&order.quantity) {
            self.add(at() + "/quantity", "range");
        }
        if order.price.is_some_and(|price| price <= 0.0) {
            self.add(at() + "/price", "exclusiveMinimum");
        }
        if order.email.as_ref().is_some_and(|email| !EMAIL.is_match(email)) {
            self.add(at() + "/email", "format");
        }
        if order.note.as_ref().is_some_and(|note| note.chars().count() > 20) {
            self.add(at() + "/note", "maxLength");
        }
        if let Some(tags) = &order.tags {
            self.check_tags(tags, at);
        }
        if order.labels.as_ref().is_some_and(|labels| labels.len() > 2) {
            self.add(at() + "/labels", "maxProperties");
        }
        match &order.payment {
            Payment::Card(card) if !(12..=19).contains(&card.number.chars().count()) => {
                self.add(at() + "/payment/number", "length");
            }
            Payment::Bank(bank) if bank.iban.chars().count() < 15 => {
                self.add(at() + "/payment/iban", "minLength");
            }
            Payment::Card(_) | Payment::Bank(_) => {}
        }
    }

    fn check_tags(&mut self, tags: &[String], at: Pointer<'_>) {
        if tags.len() > 3 {
            self.add(at() + "/tags", "maxItems");
        }
        for (index, tag) in tags.iter().enumerate() {
            if tag.is_empty() {
                self.add(format!("{}/tags/{index}", at()), "minLength");
            }
            if tags[..index].contains(tag) {
                self.add(at() + "/tags", "uniqueItems");
            }
        }
    }
}
