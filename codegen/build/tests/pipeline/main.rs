//! Tests of generating and publishing through the library.

mod for_clients;
mod new_errors;
mod publish;
