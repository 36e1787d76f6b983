//! Sends requests to a server, and compares its responses with the contract.

// How the files fit together. Each subdirectory has its own overview in its `mod.rs`.
//
// `campaign/` runs `counterpart conform`. It decides which requests to send (`steps/`), which ones
// could harm existing data (`safety/`), how to prepare and send each (`session/`), which resources
// the run has created (`learning/`), and when to wait or stop (`sender.rs`). The run's settings are
// in its `options.rs`. It uses the other files in this order:
//
// 1. Reading the document.
//    - `document.rs` loads it, and `hints.rs` keeps the examples and links that the model drops.
//    - `selection.rs` chooses the operations to test, by the user's patterns.
// 2. Building a request.
//    - `draft.rs` holds it as JSON values, one for each parameter and one for the body.
//    - `values.rs` fills a draft with plausible valid values, and `variation.rs` supplies such
//      values when a trial changes one part of it.
//    - `names.rs` has the word lists that guess whether a request is destructive, and whether only
//      the server knows a parameter's valid values.
//    - `wire.rs` serializes a draft as a path, a query, headers and a body.
// 3. Sending it.
//    - `client.rs` is the HTTP client. It redacts the secrets that the user passed, and prints a
//      request as a `curl` command, with the quoting in `shell.rs`.
//    - `content_coding.rs` decompresses responses.
// 4. Checking the response.
//    - `response.rs` compares its status, headers, media type and body with the contract. Whether
//      the server should have accepted the request is up to `campaign/steps/`.
//    - `envelope.rs` detects a body that's valid but isn't the declared object, such as a wrapper.
// 5. Remembering it for later requests.
//    - `success.rs` extracts IDs and list items from a successful response, and evaluates links.
//    - `resources.rs` stores the resources seen so far, and whether each belongs to the run.
//    - `provenance.rs` tracks whether the run made up a string, or took it from the document or a
//      response.
// 6. Reporting.
//    - `symptom.rs` has a single finding, with its kind and heading. `excerpt.rs` quotes the part
//      of the response that shows it, and masks the values under secret names such as `token`.
//    - `id/` derives the ID by which users accept a finding. Its strings must never change.
//    - `results.rs` groups the findings by operation and by cause, and sets accepted ones aside.
//    - `report.rs` prints text, JSON or JUnit, and decides the exit code.
//    - Four files each collect and format one part of the report: `coverage.rs` the operations and
//      statuses reached, `trial_count.rs` the test cases that didn't run, `leftovers.rs` the test
//      data left on the server, and `changes.rs` the existing data that has changed.
//
// Two features have their own directories. `overlay/` turns a run's responses into an overlay that
// corrects the document. `pages/` checks pagination rules, without a campaign.
//
// `operation_index.rs` is the key for a run's data about each operation, and `listing.rs` formats
// lists in messages.
//
// Validating a JSON value, deriving invalid values and finding a contract's resources are in
// `counterpart-values`. The command's flags are in `codegen/cli/src/conform.rs`.

mod campaign;
mod changes;
mod client;
mod content_coding;
mod coverage;
mod document;
mod draft;
mod envelope;
mod excerpt;
mod hints;
mod id;
mod leftovers;
mod listing;
mod names;
mod operation_index;
mod overlay;
mod pages;
mod provenance;
mod report;
mod resources;
mod response;
mod results;
mod selection;
mod shell;
mod success;
mod symptom;
mod trial_count;
mod values;
mod variation;
mod wire;

pub use campaign::{Calls, Options, Plan, Topic, Treatment};
pub use client::{Client, Request, Response, SendError};
pub use counterpart_build::DocumentInput;
pub use document::Document;
pub use hints::Hints;
pub use overlay::{Overlay, WrittenOverlay};
pub use pages::PageCheck;
pub use report::{Check, Format, Level, Outcome, Report};
pub use response::{Mismatch, check_response};
pub use results::Difference;
pub use selection::Selection;
