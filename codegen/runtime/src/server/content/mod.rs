//! Receives the body of a request, and negotiates the media type of the response.
//!
//! `receive.rs` reads a body into memory. `upload.rs` reads a multipart body, and writes large parts
//! to a `spool.rs`. `content_check.rs` finds the phase that rejects what has arrived, and
//! `json_form.rs` guards the forms that stand in for JSON.

pub(super) mod accept;
pub(super) mod content_check;
pub(super) mod json_form;
pub(super) mod receive;
pub(super) mod spool;
pub(super) mod upload;
