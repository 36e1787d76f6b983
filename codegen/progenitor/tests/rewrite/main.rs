//! Tests of rewriting documents for progenitor.

mod codes;
mod contracts;
mod corpus;
mod document;
mod documents;
mod settings;
mod support;
