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
//! - No request of the run succeeds, or no operation accepts the given credentials. If no request
//!   to one operation succeeds, that is a warning.
//! - An undeclared path or method causes status 500. If such a request succeeds, or a 405 lacks
//!   `Allow`, that is a warning.

#![warn(missing_docs)]

#[cfg(feature = "http-no-provider")]
pub mod http;

pub use counterpart_values::{
    Case, Random, Regular, Sampler, Side, Validator, Violation, cases, stretched, uuid, witness,
};
