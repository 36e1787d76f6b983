//! Tests of clients with the interface of progenitor.

mod call_sites;
mod provider_bundles;
mod provisioner;
mod samples;
mod support;
