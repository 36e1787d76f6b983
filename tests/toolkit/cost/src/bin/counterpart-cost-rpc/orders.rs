//! The messages that are echoed.

use crate::ours::types::echo::{Line, Order, State};

#[derive(Debug, Clone, Copy)]
pub(crate) enum Size {
    Small,
    Large,
}

impl Size {
    /// The number of calls under callgrind.
    pub(crate) fn repetitions(self) -> u32 {
        match self {
            Self::Small => 200,
            Self::Large => 20,
        }
    }

    pub(crate) fn order(self) -> Order {
        let lines = match self {
            Self::Small => Vec::new(),
            Self::Large => (0..180).map(line).collect(),
        };
        Order {
            id: "order-20270104".to_owned(),
            customer_name: "Example Customer".to_owned(),
            count: 3,
            is_gift: true,
            lines,
        }
    }
}

fn line(index: i32) -> Line {
    Line {
        sku: format!("SKU-{}", 100_000 + index),
        description: format!(
            "A sturdy article for everyday use, number {index} of the spring catalogue"
        ),
        quantity: 1 + index % 9,
        price_cents: i64::from(1999 + index),
        state: State::Open.into(),
        tags: vec!["outdoor".to_owned(), "discounted".to_owned()],
    }
}
