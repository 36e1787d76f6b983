//! Tests of the generator as a whole.

mod agreement;
#[cfg(feature = "compile-tests")]
mod browser;
mod build_script;
mod calls;
mod camara;
mod codes;
mod conventions;
mod coverage;
#[cfg(feature = "compile-tests")]
mod crds;
#[cfg(feature = "compile-tests")]
mod demo;
#[cfg(feature = "compile-tests")]
mod drift;
mod features;
#[cfg(feature = "compile-tests")]
mod forms;
#[cfg(feature = "compile-tests")]
mod generated_crates;
#[cfg(feature = "compile-tests")]
mod grpc_service;
#[cfg(feature = "compile-tests")]
mod guide;
mod habits;
mod handler_results;
mod init;
mod interfaces;
#[cfg(feature = "compile-tests")]
mod languages;
mod long_chains;
mod mock;
mod oauth;
mod paging;
mod pass_through;
mod plain;
#[cfg(feature = "compile-tests")]
mod readme;
mod rest_service;
mod rustfmt;
#[cfg(feature = "compile-tests")]
mod sdk;
#[cfg(feature = "compile-tests")]
mod seeded;
mod shared_types;
mod studio;
mod swagger;
#[cfg(feature = "compile-tests")]
mod tag_features;
mod taxonomy;
mod tolerance;
mod validators;
mod values;
mod webhooks;
#[cfg(feature = "compile-tests")]
mod workspaces;
