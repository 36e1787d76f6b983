//! Tests that run the command `counterpart`.

mod advice;
mod check;
mod command;
mod conform;
mod coverage;
mod diff;
mod documents;
mod foreign;
mod handlers;
mod hostile;
mod init;
mod mock;
mod names;
mod own_types;
mod pages;
mod progenitor;
mod protos;
mod remote;
mod reserved_names;
mod sdk;
mod shared_types;
mod swagger;
mod terminal;
mod user_files;
mod warnings;
mod workspace;
