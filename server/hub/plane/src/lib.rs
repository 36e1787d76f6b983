//! An embedded control plane that answers like [kcp](https://docs.kcp.io), for trying and testing.
//!
//! It speaks HTTP, so clients and controllers do not notice the difference: workspaces, API exports
//! and bindings, custom kinds with validation, watches, server-side apply, service accounts and
//! roles. `docs/hub/embedded-control-plane.md` lists what it leaves out. It has no TLS and no
//! replication: use a real kcp for everything that matters.
//!
//! ```
//! # async fn example() -> std::io::Result<()> {
//! use counterpart_plane::{Plane, Settings};
//!
//! let plane = Plane::start(Settings::default()).await?;
//! println!("{}/clusters/root is ready for {}", plane.url(), plane.admin_token());
//! # Ok(())
//! # }
//! ```
//!
//! # Supported features
//!
//! - Kinds of Kubernetes: `Namespace`, `ConfigMap`, `Secret`, `ServiceAccount`, `Lease`, `Event`,
//!   `ClusterRole`, `ClusterRoleBinding`, `SubjectAccessReview`, `CustomResourceDefinition`.
//! - Kinds of kcp: `Workspace`, `WorkspaceType`, `APIResourceSchema`, `APIExport`,
//!   `APIExportEndpointSlice`, `APIBinding`.
//! - Reading: pages, label selectors, field selectors for name and namespace, watches with
//!   bookmarks, discovery.
//! - Writing: conflicts by `resourceVersion`, merge patch, JSON patch, server-side apply, `status`,
//!   dry runs, `fieldValidation`, no write if nothing changes.
//! - Deleting: finalizers, owner references, and the contents of namespaces, workspaces,
//!   definitions and bindings.
//! - Schemas: several versions with the conversion `None`, defaults, removal of unknown fields,
//!   types, the formats of Kubernetes, patterns in the syntax of Go, bounds, list types, `allOf`,
//!   `anyOf`, `oneOf`, `not`.
//! - Ratcheting: updates that leave an invalid value unchanged.
//! - Access: tokens of service accounts, cluster roles for users, groups and service accounts, the
//!   verbs `access`, `bind`, `escalate` and `use`.
//! - Endpoints of exports: the export's kinds, its bindings, and permission claims with verbs,
//!   labels and identities.
//!
//! # Rules that are easy to miss
//!
//! The following behaves as in kcp 0.32.
//!
//! - A user without the verb `access` on `/` may do nothing in the workspace, whatever their roles
//!   in the parent.
//! - A user who grants a permission that they lack gets 403.
//! - An `APIResourceSchema` without `singular` or `listKind`, or with a schema that is not
//!   structural, gets 403.
//! - An `APIResourceSchema` with several versions and no `conversion` gets 422.
//! - A field that the storage version lacks is dropped, in whichever version it is written.
//! - If an export drops a version in which objects are stored, reading them fails with 500 until
//!   the version is back.
//! - A claim without `identityHash` on a kind that is not built in gets 403.
//! - If an export adds a claim, the binding's conditions stay true, and the provider has no access.
//! - If an export changes the verbs of a claim, the binding's condition `PermissionClaimsValid` is
//!   false, and the provider has only the verbs that both the export and the binding list.
//! - If two bindings have kinds with the same names, the later one reports `NamingConflicts` and
//!   serves its other kinds. A binding that is `Bound` when it gets such a conflict stays `Bound`.
//! - If a provider's workspace is deleted and created again, bindings are valid again, and the
//!   tenants' objects are gone.
//! - Server-side apply with an unknown field gets 500, whatever `fieldValidation` specifies.
//! - An object whose owners are in another workspace or namespace is deleted, as if its owners were
//!   gone.
//!
//! # Limits
//!
//! - Size of a request body: 3 MiB.
//! - Size of all annotations of an object: 256 KiB.
//! - Size of the data of a `ConfigMap` or `Secret`: 1 MiB.
//! - Levels of nesting in an object: 60.
//! - Size of the recent changes that are kept, so that a watch can continue from them: 32 MiB.
//! - Changes that wait for a slow client before its watch is ended: 1,024.

mod access;
mod admission;
mod controllers;
mod discovery;
mod failure;
mod http;
mod json;
mod kind;
mod list;
mod names;
mod ownership;
mod patch;
mod plane;
mod request;
mod review;
mod roles;
mod schema;
mod scope;
mod selector;
mod state;
mod store;
mod table;
mod versions;
mod watch;
mod write;

pub use self::plane::{Plane, Settings};
