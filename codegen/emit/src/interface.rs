//! The interfaces, and the one table of their differences.

use counterpart_model::interface::Difference;

/// The shapes and names of generated code. Programs that are written for an interface keep
/// compiling with it.
///
/// Later interfaces compare as greater.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
#[non_exhaustive]
pub enum Interface {
    /// For programs of the first release. Handlers return their error enum without `Failure`, and
    /// handlers and clients name a version of the contract even if none is published.
    Legacy,
    /// Handlers return `Failure`. This stays the default when newer interfaces are added.
    #[default]
    V1,
    /// Types from CustomResourceDefinitions read every object and keep all of it. For OpenAPI,
    /// `anyOf` keeps the properties of all matching schemas, and optional parameters and parts have
    /// no `Option` for `null`. What FastAPI, ASP.NET and NSwag write is read as it is meant, types
    /// have more traits, webhooks are generated, and a caller whose scopes the authenticator does
    /// not report has none. For protos it equals `V1`.
    V2,
    /// With open enumerations, unions keep unknown variants. Events are typed, types are plainer,
    /// and deprecated operations have `#[deprecated]`. The handlers of a gRPC service can be in an
    /// `Arc`. For CustomResourceDefinitions it equals `V2`.
    V3,
    /// The interface for new programs, on both sides. Handlers return the body of their response,
    /// and a client has a call with setters for each operation. Its defaults are the recommended
    /// ones.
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
    /// All that distinguishes this interface from the first one, for the stages of the generator.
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
