//! Tests of the conformance check and of its validator.

mod addressing;
mod creations;
mod curl;
mod existing_data;
mod false_alarms;
mod guard;
mod harm;
mod harm_by_address;
mod harm_by_key;
mod harm_by_reference;
mod harm_by_relation;
mod ids;
mod look_alikes;
mod mock;
mod notes;
mod overlay;
mod pages;
mod report;
mod requests;
mod responses;
mod selection;
mod server;
mod shop;
mod support;
mod untested;
mod validator;
