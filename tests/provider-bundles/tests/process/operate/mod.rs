//! Tasks of an operator.

mod archive;
mod commands;
mod cursors;
mod database;
mod issuer;
mod keys;
mod outbox;
mod pages;
mod problem_types;
mod signals;
mod traces;
