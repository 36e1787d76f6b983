//! Code that the test programs of the provider-bundle service share.

pub mod process;
pub mod service;
pub mod spicedb;
