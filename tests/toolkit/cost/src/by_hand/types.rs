//! The schemas of `contracts/orders.yaml`, with the traits that serde derives.

use std::collections::HashMap;

use chrono::{DateTime, FixedOffset, NaiveDate};
use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, Copy, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum State {
    Open,
    Paid,
    Shipped,
}

impl State {
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Open => "open",
            Self::Paid => "paid",
            Self::Shipped => "shipped",
        }
    }
}

#[derive(Debug, Deserialize)]
pub struct PutQuery {
    #[serde(rename = "dryRun")]
    pub dry_run: Option<bool>,
    #[serde(default = "default_limit")]
    pub limit: i64,
    pub state: Option<State>,
}

fn default_limit() -> i64 {
    20
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OrderPut {
    pub sku: String,
    pub quantity: i64,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub price: Option<f64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub due: Option<DateTime<FixedOffset>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub day: Option<NaiveDate>,
    pub note: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tags: Option<Vec<String>>,
    pub payment: Payment,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub labels: Option<HashMap<String, String>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub id64: Option<i64>,
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(tag = "method", rename_all = "lowercase")]
pub enum Payment {
    Card(CardPayment),
    Bank(BankPayment),
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CardPayment {
    pub number: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cvc: Option<String>,
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct BankPayment {
    pub iban: String,
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Bulk {
    pub items: Vec<OrderPut>,
}

/// The server responds with a `&str`, and the client decodes a `String`.
#[derive(Debug, Serialize, Deserialize)]
pub struct Order<Text> {
    pub sku: Text,
    pub quantity: i64,
    pub note: Option<String>,
}

#[derive(Debug, Serialize, Deserialize)]
pub struct BulkResult {
    pub count: i64,
}
