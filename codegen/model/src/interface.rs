//! The ways in which generated code differs between interfaces.

/// One way in which an interface differs from the one before it.
///
/// A stage asks for a difference, never for the version of the interface. The table in
/// `interface.rs` of `counterpart-emit` says which interface has which, and
/// `docs/reference/interfaces.md` repeats it for users.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Difference {
    /// Handlers and authenticators return `Failure`, and not their error alone.
    HandlerFailures,
    /// Handlers and clients name a version of the contract only if one is published.
    OptionalVersions,
    /// Waiting for long-running work gives a `WaitOutcome`.
    WaitOutcomes,
    /// A schema with `readOnly` properties has a type for requests, and variants have no field for
    /// the discriminator.
    RequestTypes,
    /// Crates from protos export their runtime only as `counterpart_grpc`.
    GrpcRuntime,
    /// Types from CRDs read every object, and keep all of it.
    WholeResources,
    /// A caller for which the authenticator states no scopes has none.
    RequiredScopes,
    /// An `anyOf` of objects has the variant `Several`, which keeps the properties of all matching
    /// schemas.
    OverlappingVariants,
    /// An optional parameter, header field or text part has no `Option` for `null`, which it cannot
    /// send.
    ParametersWithoutNull,
    /// What FastAPI, ASP.NET and NSwag write is read as it is meant.
    FrameworkConventions,
    /// Types, requests and responses have `Clone`, `Eq`, `Hash` and `Ord` where they can.
    StandardTraits,
    /// The response of an operation with one success has `into_inner()`.
    BodyOfOneSuccess,
    /// Webhooks and callbacks are generated.
    Webhooks,
    /// A schema that only requests use contains `UserRequest`. Before, it contains `User`, which
    /// loses `writeOnly` properties.
    NestedRequestTypes,
    /// Types hold valid values that earlier ones lack, such as a `null` that a union lets pass.
    AllValidValues,
    /// With open enumerations, a union in a response has the variant `Unrecognized`.
    OpenUnions,
    /// A receiver of webhooks accepts what the client of the same crate does.
    TolerantReceivers,
    /// Server-sent events are an enum over their names, and a listed `[DONE]` ends the stream.
    NamedEvents,
    /// `application/x-jsonl` is `Lines<T>`, and not bytes.
    UnofficialJsonLines,
    /// An optional and nullable property that only responses have is one `Option`.
    ResponsesWithoutNull,
    /// An `anyOf` of a string and listed strings is one enum.
    ListedStrings,
    /// An `enum` that repeats the values of a reference next to it gets no type of its own.
    EnumNextToReference,
    /// An `enum` of items next to `type: array` is ignored, since no array would satisfy it.
    EnumNextToArray,
    /// Media types that repeat the schema of JSON in another notation get no variant.
    PreferredJson,
    /// FastAPI's `operationId` is also shortened at a path with a query.
    NamesWithoutQuery,
    /// A `$ref` in place of all of `components.schemas` gives no type `Ref`.
    IgnoredSchemasReference,
    /// `into_inner()` also exists for several successes with one type of body.
    BodyOfSeveralSuccesses,
    /// A client can use the `servers` of a path or operation.
    OperationServers,
    /// Operations with `style: cookie` are generated.
    CookieStyle,
    /// Patterns with many repetitions of a large class are enforced.
    LargePatterns,
    /// Methods of the client have `#[deprecated]`. In a crate without a server, so do properties
    /// and parameters that no request requires.
    Deprecations,
    /// The handlers of a gRPC service can be in an `Arc`.
    HandlersInArc,
    /// A method of the client takes the required inputs, and returns a call with setters for the
    /// others.
    OwnedCalls,
    /// With client credentials, each call asks for its own scopes, and not for those of all
    /// operations.
    ScopesOfCalls,
    /// A handler returns the body of its only success, and the router maps the application's
    /// errors.
    HandlerResults,
    /// The error enum of an operation is declared in plain Rust, which the compiler then shows.
    PlainErrorEnums,
    /// A server refuses undeclared parts of a multipart body with `additionalProperties: false`.
    ClosedParts,
    /// A server limits the memory of one decoded request.
    DecodedRequestLimit,
    /// The module `prelude` has all that a handler or a caller needs.
    Prelude,
    /// Integers are signed, unless their format or their `maximum` requires an unsigned type.
    SignedIntegers,
    /// In a crate with a server, an optional and nullable property is `Option<Option<T>>` in
    /// responses too, so that a handler can send `null`.
    NullFromServers,
    /// Every struct has `new`, which takes `&str` for a `String`, or all fields by name if two have
    /// the same type. Those that a program builds have `with_name` for each optional property.
    Setters,
    /// A newtype has `Deref` to its value, and that of a string also `Into<String>`. That of a
    /// decimal has `FromStr`.
    NewtypeConversions,
    /// The structs and error enums of an SDK have `#[non_exhaustive]`.
    NonExhaustiveSdks,
    /// An SDK has a cargo feature for each tag, and one for its webhooks.
    TagFeatures,
    /// The documentation of a field has its limits, format and default, and the description of the
    /// schema that it refers to.
    DocumentedLimits,
    /// A number with `format: decimal` is a `Decimal`, which keeps all digits. Before, it is
    /// rounded to `f64`.
    ExactDecimals,
    /// For a tolerant client without a server, `type: object` without other keywords is any value
    /// in a response, and `allOf` can narrow it to another type.
    LooseObjects,
    /// A `$ref` to a response, request body, parameter or header in place of a schema means its
    /// schema. Before, it is `Json`.
    SchemasOfComponents,
    /// The `data` of an event has its type if that is a union, a number or a boolean. Before, it is
    /// a `String`.
    TypedEventData,
    /// A response that grpc-gateway titles `Stream result of …` is `Lines<T>`.
    GatewayStreams,
    /// A path parameter with `x-ms-skip-url-encoding`, or with a pattern such as
    /// `{parent=projects/*}`, keeps the slashes of its value.
    SpanningParameters,
    /// The operations under `x-ms-paths` are generated.
    OverloadedPaths,
    /// For a tolerant client without a server, no header field of a response is required.
    OptionalHeaders,
    /// A file of schemas without a version is read as OpenAPI 3.0 if its keywords show that.
    DialectOfSchemaFiles,
    /// Messages of protos implement `prost::Name`, with type URLs at `type.googleapis.com`.
    MessageNames,
    /// protovalidate's rules in CEL are enforced.
    CelRules,
    /// Servers and clients of gRPC limit the memory of one decoded message.
    DecodedMessageLimit,
    /// A REST server refuses each part of a request that it would drop, and shares its port with
    /// gRPC-Web and the program's own routes.
    StrictRest,
    /// A gRPC server treats the status of another call as an internal failure.
    MaskedStatuses,
    /// Clients can forward a handler's deadline and token. Crates generated from protos also have
    /// pagers, `because` constructors and an enum of all declared errors.
    UpstreamCalls,
    /// The OpenAPI document of protos also describes the responses of their compatible versions.
    EvolvingDocuments,
    /// The manifest of a crate from OpenAPI states the oldest Rust that compiles it.
    RustVersion,
    /// A `readOnly` part of a multipart request is optional, like a `writeOnly` one of a response.
    OneWayParts,
    /// A rule for numbered pages needs `first`, unless the document shows it.
    RequiredFirstPage,
    /// The operations `new`, `into` and `try_into` have methods with a trailing underscore, and the
    /// types of `self` have none.
    ReservedMethods,
    /// A module from a build script causes no warnings for the parts that a program does not use.
    UnusedCode,
}
