//! The interfaces, and the one table of their differences.

use counterpart_model::interface::Difference;

/// The codegen edition, which determines the shapes and names of generated code. Programs written
/// for an interface keep compiling with that interface.
///
/// Later interfaces compare as greater.
#[doc(alias = "Edition")]
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
#[non_exhaustive]
pub enum Interface {
    /// For programs written against the first release. Handlers return their error enum without
    /// `Failure`, and both handlers and clients must specify a contract version, even if none is
    /// published.
    Legacy,
    /// Handlers return `Failure`.
    V1,
    /// CRD types can read any object without losing data. For OpenAPI, `anyOf` keeps the properties
    /// of all matching schemas, and optional parameters and parts don't get an extra `Option` for
    /// `null`. Documents from FastAPI, ASP.NET and NSwag are interpreted as intended, types
    /// implement more traits, and webhooks are generated. A caller has no scopes unless the
    /// authenticator reports them. For protos, this is the same as `V1`.
    V2,
    /// With open enums, unions preserve unknown variants. Events are typed, types are simpler, and
    /// deprecated operations are marked `#[deprecated]`. gRPC handlers can be wrapped in an `Arc`.
    /// For CRDs, this is the same as `V2`.
    V3,
    /// The interface for new clients and servers, with the recommended defaults. Handlers return
    /// the response body directly, and each client method returns a call with setters.
    #[default]
    V4,
}

/// What each interface adds to the one before it.
const ADDITIONS: &[(Interface, &[Difference])] = &[
    (
        Interface::V1,
        &[
            Difference::HandlerFailures,
            Difference::OptionalVersions,
            Difference::WaitOutcomes,
            Difference::RequestTypes,
            Difference::GrpcRuntime,
        ],
    ),
    (
        Interface::V2,
        &[
            Difference::WholeResources,
            Difference::RequiredScopes,
            Difference::OverlappingVariants,
            Difference::ParametersWithoutNull,
            Difference::FrameworkConventions,
            Difference::StandardTraits,
            Difference::BodyOfOneSuccess,
            Difference::Webhooks,
        ],
    ),
    (
        Interface::V3,
        &[
            Difference::NestedRequestTypes,
            Difference::AllValidValues,
            Difference::OpenUnions,
            Difference::TolerantReceivers,
            Difference::NamedEvents,
            Difference::UnofficialJsonLines,
            Difference::ResponsesWithoutNull,
            Difference::ListedStrings,
            Difference::EnumNextToReference,
            Difference::EnumNextToArray,
            Difference::PreferredJson,
            Difference::NamesWithoutQuery,
            Difference::IgnoredSchemasReference,
            Difference::BodyOfSeveralSuccesses,
            Difference::OperationServers,
            Difference::CookieStyle,
            Difference::LargePatterns,
            Difference::Deprecations,
            Difference::HandlersInArc,
        ],
    ),
    (
        Interface::V4,
        &[
            Difference::OwnedCalls,
            Difference::ScopesOfCalls,
            Difference::HandlerResults,
            Difference::PlainErrorEnums,
            Difference::ClosedParts,
            Difference::DecodedRequestLimit,
            Difference::Prelude,
            Difference::SignedIntegers,
            Difference::NullFromServers,
            Difference::Setters,
            Difference::NewtypeConversions,
            Difference::NonExhaustiveSdks,
            Difference::TagFeatures,
            Difference::DocumentedLimits,
            Difference::ExactDecimals,
            Difference::LooseObjects,
            Difference::SchemasOfComponents,
            Difference::TypedEventData,
            Difference::GatewayStreams,
            Difference::SpanningParameters,
            Difference::OverloadedPaths,
            Difference::OptionalHeaders,
            Difference::DialectOfSchemaFiles,
            Difference::MessageNames,
            Difference::CelRules,
            Difference::DecodedMessageLimit,
            Difference::StrictRest,
            Difference::MaskedStatuses,
            Difference::UpstreamCalls,
            Difference::EvolvingDocuments,
            Difference::RustVersion,
            Difference::OneWayParts,
            Difference::RequiredFirstPage,
            Difference::ReservedMethods,
            Difference::UnusedCode,
        ],
    ),
];

impl Interface {
    /// Returns every difference between this interface and the first, for use by the generator's
    /// stages.
    pub fn differences(self) -> impl Iterator<Item = Difference> {
        ADDITIONS
            .iter()
            .filter(move |(first, _)| *first <= self)
            .flat_map(|(_, added)| added.iter().copied())
    }

    #[doc(hidden)]
    pub fn has(self, difference: Difference) -> bool {
        self.differences().any(|own| own == difference)
    }
}
