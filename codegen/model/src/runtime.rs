//! What generated code may use from the runtime libraries.
//!
//! A project can pin a runtime that is older than the generator. Before an emitter uses a recent
//! addition to a runtime, it asks for that [`Capability`], and omits the code if it's missing.
//!
//! ```
//! use counterpart_model::runtime::{Capability, Release, TargetRuntime};
//!
//! assert!(TargetRuntime::Current.has(Capability::GrpcMetrics));
//! assert!(TargetRuntime::Pinned(Release(0, 1, 7)).has(Capability::GrpcMetrics));
//! assert!(!TargetRuntime::Pinned(Release(0, 1, 6)).has(Capability::GrpcMetrics));
//! ```

use std::fmt;

/// Declares [`Capability`], so that a variant and its release share a line.
macro_rules! capabilities {
    ($($(#[$docs:meta])* $name:ident = $release:expr,)*) => {
        /// An addition to a runtime library that generated code uses.
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        #[non_exhaustive]
        pub enum Capability {
            $($(#[$docs])* $name,)*
        }

        impl Capability {
            /// Returns the first release that has this capability.
            pub fn since(self) -> Release {
                match self {
                    $(Self::$name => $release,)*
                }
            }
        }
    };
}

capabilities! {
    // The `counterpart-kube` crate.

    /// Doc comments on the variants in `enumeration!`.
    KubeVariantDocs = Release(0, 1, 6),

    // The `counterpart` crate.

    /// `json_kind` on parameters and multipart parts.
    JsonKinds = Release(0, 1, 5),
    /// Setters in `constructor!`.
    ProblemSetters = Release(0, 1, 5),
    /// `Kind::Commaless`.
    CommalessKind = Release(0, 1, 6),
    /// `Kind::Enclosing`.
    EnclosingKind = Release(0, 1, 6),
    /// The `adapter!` macro and `Exchange::respond_by`.
    Adapters = Release(0, 1, 8),
    /// `json_or_form` in `request!`, and `or_form` in `bodies!`.
    JsonForms = Release(0, 1, 8),
    /// The `documented_errors!` macro.
    DocumentedErrors = Release(0, 1, 8),
    /// `Client::with_forwarding_schemes`.
    ForwardingSchemes = Release(0, 1, 9),
    /// The `ForwardRequestId` trait, in both runtimes.
    RequestIdForwarding = Release(0, 1, 9),
    /// `Value::exact_between`.
    ExactBounds = Release(0, 1, 9),
    /// `Serve::with_readiness`.
    Readiness = Release(0, 1, 9),
    /// `Members::with_or_empty`.
    OmittedLists = Release(0, 1, 11),
    /// `Framing::quoted`, `Framing::wrapper`, and `Framing::list` with its variants.
    StreamItems = Release(0, 1, 11),
    /// `PendingCall::into_items_at`.
    DecodedItems = Release(0, 1, 11),

    // The `counterpart-oidc` crate.

    /// The crate itself, which an authenticator's stub suggests.
    Oidc = Release(0, 1, 9),

    // The `counterpart-grpc` crate.

    /// `Checker::missing_one_among`, which lists the fields of a required `oneof`.
    OneofFieldNames = Release(0, 1, 5),
    /// The `metrics` feature.
    GrpcMetrics = Release(0, 1, 7),
    /// The `descriptor_set!` macro.
    DescriptorParts = Release(0, 1, 8),
    /// The `standard::upstream` module, and deadline and token forwarding in both runtimes.
    UpstreamCalls = Release(0, 1, 8),
    /// The `standard::incoming` function.
    GrpcListener = Release(0, 1, 8),
    /// The `ForwardOpeningDeadline` trait.
    OpeningDeadlines = Release(0, 1, 9),
    /// The gRPC runtime's `serving` module.
    GrpcLifecycle = Release(0, 1, 12),
}

/// A release's major, minor and patch version. All the runtime libraries are released together.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Release(pub u64, pub u64, pub u64);

impl fmt::Display for Release {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self(major, minor, patch) = self;
        write!(f, "{major}.{minor}.{patch}")
    }
}

/// The runtime that generated code must compile against.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum TargetRuntime {
    /// The generator's own release, which is also assumed when the runtime's version is unknown.
    #[default]
    Current,
    /// The release that the project is known to use.
    Pinned(Release),
}

impl TargetRuntime {
    /// Returns true if generated code may use `capability`.
    pub fn has(self, capability: Capability) -> bool {
        match self {
            Self::Current => true,
            Self::Pinned(release) => release >= capability.since(),
        }
    }
}
