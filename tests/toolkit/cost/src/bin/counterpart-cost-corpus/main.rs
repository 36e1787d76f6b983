//! Counts the instructions for decoding bodies of public documents, and for routing among GitHub's
//! operations.

mod bodies;
mod routing;

use counterpart_cost::Outcome;
use counterpart_cost::work::{Work, count_tables};

fn main() -> Outcome {
    let decoding = "Decoding 20 random values, compared with the serde types of progenitor, which \
                    validate less";
    let routing = "One request among all operations of GitHub, compared with the same among two";
    count_tables(vec![(decoding, bodies::all()), (routing, routing::all())])
}
