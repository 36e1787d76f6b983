//! Checks whether a running HTTP server conforms to its OpenAPI document. The server can be written
//! in any language.
//!
//! The command `counterpart conform URL openapi.yaml` does this for any contract. With this library
//! you build checks for one contract, which also know the meaning of its operations:
//!
//! ```no_run
//! use std::time::Duration;
//!
//! use counterpart_conform::http::{Client, Document, Format, Options, Plan, Report};
//!
//! let (document, hints) = Document::open("openapi.yaml")?;
//! let client = Client::new("http://localhost:8080", Vec::new(), Duration::from_secs(10))?;
//! let mut report = Report::new(Format::Text);
//! let plan = Plan::new(Options::default()).hints(hints);
//! plan.check_server(&client, &document, &mut report).map_err(|error| error.to_string())?;
//! std::process::exit(report.finish("pets").into());
//! # #[allow(unreachable_code)]
//! # Ok::<(), String>(())
//! ```
//!
//! | type or function | task |
//! |---|---|
//! | [`Validator`] | checks a JSON value against a type of the contract, and explains the first violation |
//! | [`Sampler`] | generates valid values |
//! | [`cases()`] | derives values with exactly one fault, and valid ones at the limits |
//! | [`witness`] | finds a value that an old version of a contract accepts and a new one rejects |
//! | `http`, with the feature `http` | sends requests, compares responses with the contract, and prints reports |
//!
//! # Failures and warnings
//!
//! A run fails in these cases:
//!
//! - A status, header field, media type or body differs from the document. It is only a warning if
//!   the response has a body, and the document declares none.
//! - An invalid request is accepted. It is only a warning if the server converts a value, such as
//!   `"7"` to a number.
//! - A valid request gets 400, 415 or 422. It is only a warning if the document sets no limit for
//!   the value, such as an empty string without `minLength` and `maxLength`, if the value may be an
//!   unknown id, or if the response says that it already exists.
//! - A request gets a server error, or no response.
//! - A request succeeds with missing or wrong credentials, or gets 401 although they are optional
//!   or one of the declared alternatives.
//! - A new resource cannot be read, or a deleted one can. It is only a warning if a `PUT` without a
//!   body got no 201, the body has changed since the removal, or every id can be read.
//! - No request of the run succeeds, or every secured operation denies access. If no request
//!   to one operation succeeds, that is a warning.
//! - An undeclared path or method causes status 500. If such a request succeeds, or a 405 lacks
//!   `Allow`, that is a warning.

#![warn(missing_docs)]

// How the files fit together. `http.rs` lists their public items, and each subdirectory has its own
// overview in its `mod.rs`.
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

cfg_select! {
    feature = "http-no-provider" => {
        mod campaign;
        mod changes;
        mod client;
        mod content_coding;
        mod coverage;
        mod document;
        mod draft;
        mod envelope;
        mod excerpt;
        mod hash;
        mod hints;
        pub mod http;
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
    }
    _ => {}
}

pub use counterpart_values::{
    Case, Random, Regular, Sampler, Side, Validator, Violation, cases, stretched, uuid, witness,
};
