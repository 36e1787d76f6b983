//! Tests of the conformance check and of its validator.

mod addressing;
mod curl;
mod existing_data;
mod guard;
mod harm;
mod harm_by_address;
mod harm_by_reference;
mod ids;
mod look_alikes;
mod mock;
mod notes;
mod overlay;
mod report;
mod requests;
mod selection;
mod server;
mod shop;
mod support;
mod validator;
