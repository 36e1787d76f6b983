//! Tests that run the command `counterpart`.

mod command;
mod conform;
mod hostile;
mod terminal;
mod user_files;
