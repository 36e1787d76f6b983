//! Tests of generating and publishing through the library.

mod comments;
mod for_clients;
mod inline_parents;
mod long_chains;
mod new_errors;
mod one_way;
mod problems;
mod prost;
mod publish;
mod rest_document;
mod root_items;
mod sdk;
mod secrets;
mod self_refinement;
