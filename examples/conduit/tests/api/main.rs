//! Tests that call the service.

mod articles;
mod invalid_requests;
