//! Makes the smallest valid request for each operation of an OpenAPI document.
//!
//! Only the parts of OpenAPI that the Stripe API uses are supported: parameters in paths and
//! queries, and forms.

mod form;
mod sample;

pub use sample::{Body, SampleRequest, sample_requests};
