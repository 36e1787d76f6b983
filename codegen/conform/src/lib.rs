//! Checks whether a running HTTP server keeps to its OpenAPI document. The server can be written in
//! any language.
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

#![warn(missing_docs)]

#[cfg(feature = "http-no-provider")]
pub mod http;

pub use counterpart_values::{
    Case, Random, Regular, Sampler, Side, Validator, Violation, cases, stretched, uuid, witness,
};
