//! Opens the data that earlier releases stored. See this package's README.

mod accept_files;
mod contracts;
mod frozen_strings;
mod opentofu;
mod sample;
mod stored_data;
