//! The catalog's schemas with the traits that serde derives, and the values that are sent.

use std::ops::Range;

use chrono::{DateTime, Utc};
use clap::ValueEnum;
use serde::{Deserialize, Serialize};

/// A response that holds a whole list. Small lists have about 22 KB, and large ones 2 MB.
#[derive(Debug, Clone, Copy, ValueEnum)]
pub(crate) enum List {
    SmallObjects,
    SmallTexts,
    LargeObjects,
    LargeTexts,
}

impl List {
    pub(super) fn ids(self) -> Range<i64> {
        match self {
            Self::SmallObjects => 0..120,
            Self::SmallTexts => 0..20,
            Self::LargeObjects => 0..11_000,
            Self::LargeTexts => 0..1_800,
        }
    }

    pub(super) fn has_texts(self) -> bool {
        matches!(self, Self::SmallTexts | Self::LargeTexts)
    }
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Page<T> {
    pub(super) items: Vec<T>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) next: Option<String>,
}

impl<T> Page<T> {
    pub(super) fn last(ids: Range<i64>, item: fn(i64) -> T) -> Self {
        Self { items: ids.map(item).collect(), next: None }
    }
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Product {
    id: i64,
    name: String,
    status: Status,
    price: f64,
    created: DateTime<Utc>,
    tags: Vec<String>,
    seller: Seller,
    #[serde(skip_serializing_if = "Option::is_none")]
    note: Option<String>,
}

#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Status {
    Draft,
    Listed,
    Sold,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
struct Seller {
    id: i64,
    login: String,
    verified: bool,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Article {
    id: i64,
    title: String,
    text: String,
}

#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Change {
    id: i64,
    name: String,
    stock: i64,
}

#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Failure {
    code: String,
    message: String,
}

pub(super) fn product(id: i64) -> Product {
    let seller = id % 97;
    Product {
        id,
        name: format!("Product {id}"),
        status: if id % 3 == 0 { Status::Sold } else { Status::Listed },
        price: 19.99,
        created: DateTime::from_timestamp(1_700_000_000 + id * 61, 0).unwrap_or_default(),
        tags: vec!["kitchen".to_owned(), "sale".to_owned()],
        seller: Seller { id: seller, login: format!("seller-{seller}"), verified: id % 2 == 0 },
        note: (id % 4 == 0).then(|| "Last one".to_owned()),
    }
}

/// About 1 KB of prose, with some escapes and non-ASCII characters.
pub(super) fn article(id: i64) -> Article {
    let paragraph = "The kettle boils a liter of water in three minutes, and switches itself off \
                     when it's empty. Its handle stays cool, its lid opens wide enough for a \
                     sponge, and the filter comes out for cleaning. One café owner called it \
                     \"the only one that lasted a whole year\".\n";
    Article { id, title: format!("Review {id}"), text: paragraph.repeat(4) }
}

pub(super) fn change(id: i64) -> Change {
    Change { id, name: format!("Product {id}"), stock: id % 50 }
}

pub(super) fn not_found() -> Failure {
    Failure { code: "not_found".to_owned(), message: "No product has this ID.".to_owned() }
}
