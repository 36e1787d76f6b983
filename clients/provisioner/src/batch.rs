//! The sizes of requests.

use crate::resource::Settings;

/// The most changes in a request. The contract allows 1000; with fewer, less work is repeated after
/// a crash.
pub(crate) const MOST_CHANGES: usize = 100;

/// The settings of one resource as JSON. The contract limits a request to 16 MiB.
pub(crate) const MAX_SETTINGS_BYTES: usize = 15 << 20;

/// The settings in a request for several resources.
const BATCH_BYTES: usize = 1 << 20;

pub(crate) fn json_bytes(settings: &Settings) -> usize {
    serde_json::to_vec(settings).map_or(0, |json| json.len())
}

/// Splits items into requests of at most `most` items. A large item is sent in a separate request.
pub(crate) fn batches<T>(items: &[T], most: usize, bytes: impl Fn(&T) -> usize) -> Vec<&[T]> {
    let mut batches = Vec::new();
    let mut rest = items;
    while !rest.is_empty() {
        let mut total = 0;
        let fitting = rest.iter().take(most).take_while(|item| {
            total += bytes(item);
            total <= BATCH_BYTES
        });
        let (batch, after) = rest.split_at(fitting.count().max(1));
        batches.push(batch);
        rest = after;
    }
    batches
}
