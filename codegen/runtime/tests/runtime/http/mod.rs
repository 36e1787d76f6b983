//! Server and client of a contract that uses every construct. The contract is written by hand in
//! the macros of generated code.
#![allow(missing_docs, unreachable_pub, reason = "what a generator documents")]
#![allow(clippy::unwrap_used, clippy::panic, reason = "a test that cannot go on fails")]

mod abandoned;
#[cfg(unix)]
mod balancer;
mod bank;
mod base_paths;
mod calls;
mod client;
mod codes;
mod composition;
mod contents;
mod credentials;
#[cfg(target_os = "linux")]
mod crowds;
mod cut_responses;
mod debug_output;
mod decoded_responses;
mod echo;
mod encoded_paths;
mod failure_advice;
mod faulty_proxy;
mod files;
mod foreign;
mod gate;
mod guards;
mod harness;
mod headers;
mod hostile;
mod labels;
mod lengths;
mod memory;
#[cfg(target_os = "linux")]
mod memory_cap;
mod mounting;
mod nulls;
mod oauth;
mod operations;
mod outcomes;
mod outgoing;
mod page_readings;
mod pages;
mod ping;
mod policies;
mod postponed;
mod problem;
#[cfg(target_os = "linux")]
mod progress;
mod relayed;
mod repetition;
mod resumption;
mod server;
mod serving;
mod shop;
mod shortcut;
mod spanning;
mod streams;
mod styles;
mod surface;
mod tolerance;
mod transport;
mod traversal;
mod types;
mod unions;
mod upstream_errors;
mod webhooks;
mod wire;
