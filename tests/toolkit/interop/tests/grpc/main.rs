//! Tests of generated code for protos without our options.

mod archive;
mod connect;
mod connect_errors;
mod declarations;
mod drift;
mod etcd;
mod field_guards;
mod guide;
mod interop;
mod library;
mod names;
mod projects;
mod proto_json;
mod public;
mod rest;
mod rest_document;
