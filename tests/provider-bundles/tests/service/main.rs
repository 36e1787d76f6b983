//! Tests of the provider-bundle service through its router.

mod access;
mod audit;
mod cursors;
mod decoding;
mod draft;
mod leaks;
mod outside;
mod pairs;
mod postgres;
mod precedence;
mod races;
mod samples;
mod troubles;
mod values;
