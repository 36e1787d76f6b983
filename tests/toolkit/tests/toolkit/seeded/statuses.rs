//! Operations with `default` and any other statuses.

use counterpart_test_support::random::Random;
use serde_json::{Value, json};

use super::{Seeded, json_response, letters};

pub(super) fn add(seeded: &mut Seeded, number: usize, random: &mut Random) {
    let object =
        json_response(&json!({ "type": "object", "properties": { "name": { "type": "string" } } }));
    let mut several = object.clone();
    several["content"]["text/plain"] = json!({});
    let file = json!({ "description": "A file.", "content": { "*/*": {} } });
    let bodies = [object, json!({ "description": "Nothing." }), several, file];
    let mut responses = json!({ "default": bodies[number % bodies.len()] });
    let others = ["200", "2XX", "404", "5XX"]
        .into_iter()
        .filter(|_| number >= bodies.len() && random.below(3) == 0);
    for status in others {
        responses[status] = Value::clone(&bodies[0]);
    }
    let name = letters(number);
    seeded.add_call(&format!("status{name}"), &responses);
    seeded.checks.push(format!("fails_on_errors!(status{name});"));
}
