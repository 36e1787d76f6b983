//! Decodes bodies of public documents, with their properties in the declared order and in a random
//! one.

use counterpart::{Decode, Encode, Json, Kind};
use counterpart_cost::table::Side;
use counterpart_cost::{Outcome, callgrind};
use serde::de::DeserializeOwned;

use crate::Work;

const REPETITIONS: u32 = 20;

/// Includes the types and the body of each subject, and declares `all`.
macro_rules! subjects {
    ($($name:ident: $body:ident;)*) => {
        $(#[allow(warnings, clippy::all, clippy::pedantic, reason = "generated code, of which only types are used")]
        mod $name {
            pub mod ours {
                include!(concat!(env!("OUT_DIR"), "/", stringify!($name), "/mod.rs"));
            }
            include!(concat!(env!("OUT_DIR"), "/", stringify!($name), "/progenitor.rs"));
            pub const BODY: &str = include_str!(concat!(env!("OUT_DIR"), "/", stringify!($name), "/body.json"));
        })*

        pub(crate) fn all() -> Vec<Work> {
            let subjects: Vec<[Work; 2]> =
                vec![$(both_orders::<$name::ours::types::$body, $name::types::$body>(stringify!($name), $name::BODY)),*];
            subjects.into_iter().flatten().collect()
        }
    };
}

include!(concat!(env!("OUT_DIR"), "/subjects.rs"));

#[derive(Debug, Clone, Copy)]
enum Order {
    Declared,
    Shuffled,
}

#[allow(dead_code, reason = "there are no subjects without the corpus")]
fn both_orders<Ours: Decode + Encode, Theirs: DeserializeOwned>(
    subject: &str,
    body: &'static str,
) -> [Work; 2] {
    [Order::Declared, Order::Shuffled].map(|order| Work {
        name: format!("body-{subject}-{order:?}").to_lowercase(),
        aim: None,
        count: REPETITIONS,
        run: Box::new(move |side| decode::<Ours, Theirs>(body, order, side)),
    })
}

fn decode<Ours: Decode + Encode, Theirs: DeserializeOwned>(
    body: &str,
    order: Order,
    side: Side,
) -> Outcome {
    let values: Vec<Ours> = counterpart::decode(body.as_bytes())?;
    // Generated types write their properties in the declared order.
    let declared = Json::of(&values);
    let text = match order {
        Order::Declared => declared.to_string(),
        Order::Shuffled => shuffled(&declared, &mut fastrand::Rng::with_seed(1)),
    };
    let ours = || counterpart::decode::<Vec<Ours>>(text.as_bytes());
    let theirs = || serde_json::from_slice::<Vec<Theirs>>(text.as_bytes());
    if Json::of(&ours()?) != declared || theirs()?.len() != values.len() {
        return Err("the body is decoded to other values".into());
    }
    match side {
        Side::Ours => callgrind::repeat(REPETITIONS, ours),
        Side::Baseline => callgrind::repeat(REPETITIONS, theirs),
    }
    Ok(())
}

fn shuffled(value: &Json, random: &mut fastrand::Rng) -> String {
    match value.kind() {
        Kind::Array => {
            let items: Vec<String> =
                value.items().iter().map(|item| shuffled(item, random)).collect();
            format!("[{}]", items.join(","))
        }
        Kind::Object => {
            let property = |(name, value): &(String, Json)| {
                format!("{}:{}", Json::of(name), shuffled(value, random))
            };
            let mut properties: Vec<String> = value.members().iter().map(property).collect();
            random.shuffle(&mut properties);
            format!("{{{}}}", properties.join(","))
        }
        _ => value.to_string(),
    }
}
