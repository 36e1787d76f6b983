//! Connects handlers, authorization and audit log to the generated router.

use std::sync::Arc;

use counterpart::server::{CursorKeys, Options, Service};
use counterpart_store::{AuditLog, Store};
use provider_bundles::server::{Authenticator, Router};

use crate::audit::AuditRecorder;
use crate::authorizer::{Authorizer, Explainer};
use crate::bundles::BundleHandlers;
use crate::clouds::CloudHandlers;

/// The parts that the service is built from. Tests replace them with failing or recording ones.
#[derive(Debug)]
pub struct Composition<S, C, I> {
    /// Stores bundles, Clouds and the audit log.
    pub store: S,
    /// Decides authorization checks.
    pub checker: Arc<C>,
    pub authenticator: I,
    /// Encrypts pagination cursors.
    pub cursors: CursorKeys,
    pub options: Options,
}

impl<S: Store + AuditLog, C: Explainer, I: Authenticator> Composition<S, C, I> {
    /// Builds the service with all operations of the contract.
    pub fn into_service(self) -> Service {
        let Self { store, checker, authenticator, cursors, options } = self;
        let gate = Authorizer::new(checker);
        let audit = AuditRecorder::new(store.clone());
        let router = Router {
            provider_bundles: BundleHandlers::new(store.clone()),
            clouds: CloudHandlers::new(store, gate.clone(), audit.clone()),
            authenticator,
            gate,
            cursors,
            audit,
        };
        router.into_service().with_options(options)
    }
}
