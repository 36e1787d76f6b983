//! Programs, command lines and data of earlier releases keep working. See the README of this
//! package.

mod command_lines;
mod contracts;
mod frozen_strings;
mod hidden;
mod interfaces;
mod older_runtimes;
mod opentofu;
mod paths;
mod programs;
mod sample;
mod stored_data;
