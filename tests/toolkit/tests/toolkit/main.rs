//! Tests of the generator as a whole.

mod accounts;
#[cfg(feature = "full")]
mod agreement;
mod borrowed_types;
#[cfg(feature = "full")]
mod browser;
mod build_script;
#[cfg(feature = "full")]
mod callers;
mod calls;
mod camara;
#[cfg(feature = "full")]
mod codes;
mod conventions;
mod coverage;
#[cfg(feature = "full")]
mod crds;
#[cfg(feature = "full")]
mod demo;
mod drift;
mod errors;
mod features;
#[cfg(feature = "full")]
mod forms;
#[cfg(feature = "full")]
mod generated_crates;
#[cfg(all(feature = "full", unix))]
mod grpc_probes;
#[cfg(all(feature = "full", unix))]
mod grpc_proxies;
#[cfg(feature = "full")]
mod grpc_service;
#[cfg(feature = "full")]
mod guide;
mod habits;
mod handler_results;
#[cfg(feature = "full")]
mod https;
#[cfg(feature = "full")]
mod images;
#[cfg(feature = "full")]
mod init;
mod json_forms;
#[cfg(feature = "full")]
mod languages;
mod long_chains;
mod misdescribed;
#[cfg(feature = "full")]
mod mock;
mod notations;
mod oauth;
mod paging;
mod pass_through;
mod plain;
mod query_method;
#[cfg(feature = "full")]
mod readme;
mod renamed_items;
mod repaired;
#[cfg(feature = "full")]
mod rest_service;
#[cfg(all(feature = "full", unix))]
mod restarts;
mod rustfmt;
#[cfg(feature = "full")]
mod sdk;
mod security;
#[cfg(feature = "full")]
mod seeded;
mod shared_types;
mod studio;
mod swagger;
#[cfg(feature = "full")]
mod tag_features;
mod taxonomy;
mod tolerance;
mod tolerant_server;
mod undeclared;
#[cfg(feature = "full")]
mod undeclared_corpus;
mod validators;
mod values;
#[cfg(feature = "full")]
mod vendors;
#[cfg(feature = "full")]
mod viewer;
mod webhooks;
#[cfg(feature = "full")]
mod workspaces;
