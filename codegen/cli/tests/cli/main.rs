//! Tests that run the command `counterpart`.

mod command;
mod conform;
mod documents;
mod foreign;
mod hostile;
mod own_types;
mod protos;
mod terminal;
mod user_files;
