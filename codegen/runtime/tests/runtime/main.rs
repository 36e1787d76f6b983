//! Tests of the runtime, through the macros that generated code calls.

mod assertions;
mod closed;
mod constructs;
mod hostile;
#[cfg(all(
    feature = "client",
    feature = "cursors",
    feature = "reqwest-no-tls",
    feature = "server"
))]
mod http;
mod limits;
mod missing_tags;
mod open_tags;
mod open_unions;
mod overlapping;
mod round_trips;
mod serde;
mod serde_features;
mod serde_numbers;
mod syntax;
mod tolerant_values;
mod undeclared;
mod validation;
mod verdicts;
