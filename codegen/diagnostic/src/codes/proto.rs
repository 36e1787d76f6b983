//! CP5xxx: Protocol Buffers.

crate::code::codes! {
    /// A proto file is invalid, or uses an undefined name. The message comes from the protobuf
    /// compiler.
    ///
    /// ```proto
    /// message Plan { StoredPlam plan = 1; }
    /// ```
    ///
    /// Correct the document:
    ///
    /// ```proto
    /// message Plan { StoredPlan plan = 1; }
    /// ```
    SYNTAX = "CP5001" "invalid Protocol Buffers document" Plain;
    /// A proto file or one of its imports is missing or unreadable, or an import could refer to two
    /// different files.
    ///
    /// Imports are resolved against the directories passed to `-I`, or to `Build::include` in a
    /// build script. For example, to resolve `import "shop/v1/prices.proto";` to
    /// `protos/shop/v1/prices.proto`, add `-I protos`. For an existing crate, add the directory to
    /// `include` in `counterpart.toml`.
    ///
    /// `google/protobuf/…` and `counterpart/v1/options.proto` are always available, as are
    /// `status.proto`, `code.proto` and `error_details.proto` in `google/rpc`, and
    /// `annotations.proto`, `http.proto`, `httpbody.proto` and `field_behavior.proto` in
    /// `google/api`.
    IMPORT = "CP5002" "document cannot be read" Plain;
    /// The input files define no service, message or enum, so there is nothing to generate.
    ///
    /// Types from imported files are only generated if the input files use them. Pass every file
    /// you need as an input.
    NO_SERVICE = "CP5004" "nothing to generate" Plain;
    /// Two types, methods or fields have the same name in Rust.
    ///
    /// ```proto
    /// message StackRequest {}
    /// message Stack_Request {}
    /// ```
    ///
    /// Rename one of them.
    NAME_CLASH = "CP5005" "names are identical in Rust" Plain;
    /// Publishing requires a version, but proto files don't have one. For `shop.proto`, set it at
    /// the top of `shop.counterpart.toml`, or in `contract.toml` if the contract has that file:
    ///
    /// ```toml
    /// version = "1.0.0"
    /// ```
    ///
    /// For CustomResourceDefinitions, set the `app.kubernetes.io/version` label, or run
    /// `counterpart publish --version 1.0.0`.
    NO_VERSION = "CP5006" "contract without a version" Plain;

    /// If any method's options set `error` or `event_stream`, the service must specify its error
    /// codes, its error message type and its protocol version:
    ///
    /// ```proto
    /// option (counterpart.v1.service) = {
    ///   errors_from: "provider.v1.ErrorCode"
    ///   error_detail: "provider.v1.OperationError"
    ///   protocol_major: 1
    /// };
    /// ```
    SERVICE_OPTION = "CP5010" "service is missing the `counterpart.v1.service` option" Plain;
    /// `errors_from` must be the fully qualified name of the error code enum, including its
    /// package.
    ///
    /// ```proto
    /// errors_from: "provider.v1.ErrorCode"
    /// ```
    ERRORS_FROM = "CP5011" "`errors_from` is not an enum" Plain;
    /// `error_detail` must be the fully qualified name of the error message type, including its
    /// package:
    ///
    /// ```proto
    /// error_detail: "provider.v1.OperationError"
    /// ```
    ///
    /// This message needs the following fields, and can have others:
    ///
    /// ```proto
    /// message OperationError {
    ///   ErrorCode code = 1;                           // the enum of `errors_from`
    ///   string message = 2;
    ///   bool retryable = 3;
    ///   google.protobuf.Duration retry_after = 4;
    ///   Outcome outcome = 5;                          // with NOTHING_CHANGED, PARTLY_CHANGED and UNKNOWN
    /// }
    /// ```
    ///
    /// Any other fields are included in the generated errors.
    ERROR_DETAIL = "CP5012" "`error_detail` is not an error message" Plain;
    /// Each error code, except the value 0, must specify its gRPC status (1 to 16) and whether
    /// callers may retry:
    ///
    /// ```proto
    /// ERROR_CODE_INVALID = 1 [(counterpart.v1.code) = {grpc_status: 3 retry: RETRY_RULE_NEVER}];
    /// ```
    CODE_OPTION = "CP5013" "error code without status or retry rule" Plain;

    /// Each method must specify its effect, its errors and its timeout:
    ///
    /// ```proto
    /// option (counterpart.v1.method) = {
    ///   operation: "apply"
    ///   major: 1
    ///   effect: EFFECT_MUTATE
    ///   error: ["INVALID", "TIMEOUT", "CANCELLED", "INTERNAL"]
    ///   timeout_seconds: 3600
    /// };
    /// ```
    METHOD_OPTION = "CP5020" "method is missing the `counterpart.v1.method` option" Plain;
    /// A method lists an error code that isn't in the `errors_from` enum.
    ///
    /// Omit the enum's prefix: write `NOT_FOUND`, not `ERROR_CODE_NOT_FOUND`.
    UNKNOWN_CODE = "CP5021" "undefined error code" Plain;
    /// A method lists an error code twice. Remove one of them.
    CODE_TWICE = "CP5022" "duplicate error code" Plain;
    /// Generated code can return `TIMEOUT`, `CANCELLED` and `INTERNAL` from every method, so every
    /// method must list them:
    ///
    /// ```proto
    /// error: ["INVALID", "TIMEOUT", "CANCELLED", "INTERNAL"]
    /// ```
    MISSING_CODE = "CP5023" "missing error code" Plain;
    /// Each method must specify its effect as `EFFECT_READ`, `EFFECT_MUTATE` or `EFFECT_NEGOTIATE`.
    /// The effect determines when a call can be retried.
    EFFECT = "CP5024" "method without an effect" Plain;
    /// Each method must specify its timeout in seconds, such as `timeout_seconds: 60`.
    TIMEOUT = "CP5025" "method without a timeout" Plain;
    /// Each method must have an `operation` name that is unique in its service, such as `operation:
    /// "apply"`. It stays the same if the method is renamed.
    OPERATION = "CP5026" "missing or duplicate operation name" Plain;

    /// A method with `event_stream: true` must return a stream of messages with this structure:
    ///
    /// ```proto
    /// message ApplyEvent {
    ///   EventHead head = 1;          // with `uint64 sequence` and `google.protobuf.Timestamp at`
    ///   oneof event {
    ///     Started started = 2;       // a message
    ///     Progress progress = 3;     // any further events
    ///     StackResult done = 5;      // a message
    ///   }
    /// }
    /// ```
    EVENT_SHAPE = "CP5030" "invalid event message" Plain;
    /// `event_stream: true` requires a method that returns a stream:
    ///
    /// ```proto
    /// rpc Apply(ApplyRequest) returns (stream ApplyEvent);
    /// ```
    EVENT_STREAM = "CP5031" "`event_stream` without a stream" Plain;

    /// A declarations file, such as `shop.counterpart.toml`, has invalid TOML, an unknown key or
    /// conflicting entries. This example shows every supported key:
    ///
    /// ```toml
    /// version = "1.0.0"
    ///
    /// [errors]
    /// SoldOut = { status = "FAILED_PRECONDITION", reason = "SOLD_OUT", domain = "shop.example" }
    /// Declined = { status = "FAILED_PRECONDITION", detail = "shop.v1.Decline", description = "The bank refused." }
    /// Closed = { status = "UNAVAILABLE", message = "the shop is closed" }
    ///
    /// [services."shop.v1.Shop"]
    /// errors = ["Closed"]
    ///
    /// [methods."shop.v1.Shop/Buy"]
    /// errors = ["SoldOut", "Declined", "NotFound"]
    /// validation = "handler"
    ///
    /// [fields]
    /// "shop.v1.BuyRequest.card" = { secret = true, required = true }
    /// ```
    DECLARATIONS = "CP5032" "invalid declarations" Plain;
    /// A declarations file refers to a service, method, field, message, status or error that
    /// doesn't exist.
    ///
    /// Include the package in each name, and put a slash before the method name:
    ///
    /// ```toml
    /// [methods."shop.v1.Shop/Buy"]
    /// errors = ["NotFound"]
    /// ```
    UNDEFINED_NAME = "CP5033" "undefined name in declarations" Plain;
    /// Two of a method's errors look the same on the wire, so a client can't tell which one it
    /// received.
    ///
    /// ```toml
    /// NoOrder = { status = "NOT_FOUND" }
    /// NoCustomer = { status = "NOT_FOUND" }
    /// ```
    ///
    /// Give at least one of them a `reason`, a `detail` or a `message`:
    ///
    /// ```toml
    /// NoCustomer = { status = "NOT_FOUND", reason = "NO_CUSTOMER" }
    /// ```
    ALIKE_ERRORS = "CP5034" "errors that cannot be told apart" Plain;
    /// A standard option or proto2 construct has no effect on the generated code. Everything else
    /// is still generated.
    ///
    /// ```proto
    /// message Order { required string id = 1; }
    /// ```
    ///
    /// The diagnostic's note explains the consequences. You don't need to change the proto.
    ///
    /// No fields are generated for proto2 extensions. Their values are dropped like unknown fields,
    /// so handlers and clients never see them. Custom options and protovalidate's predefined rules
    /// aren't affected.
    ///
    /// To use an extension, declare it as an ordinary field in your copy of the message, with the
    /// same number and type. Remove it from the `extend` block, and exclude its number from the
    /// `extensions` range. The binary encoding is the same, so other programs don't need to change
    /// their protos.
    ///
    /// If you have the encoded message, you can also read its extensions with prost-reflect, since
    /// `FILE_DESCRIPTOR_SET` describes them. Decode a `DynamicMessage` and call `get_extension`.
    IGNORED = "CP5035" "option has no effect" Plain;

    /// Only editions 2023 and 2024 are supported. A newer edition can change a file's meaning, so
    /// Counterpart doesn't fall back to an older one.
    ///
    /// ```proto
    /// edition = "2026";
    /// ```
    ///
    /// If the file doesn't rely on anything new, switch to a supported edition:
    ///
    /// ```proto
    /// edition = "2024";
    /// ```
    EDITION = "CP5040" "edition is not supported" Plain;
    /// A file is neither UTF-8 nor UTF-16. Save it as UTF-8.
    ///
    /// An invalid character in a comment is only a warning, and appears as `�` in the
    /// documentation. Anywhere else it's an error, because it would change a default value or a
    /// rule.
    ENCODING = "CP5041" "file is not UTF-8" Plain;
    /// There's a declarations file next to the input files, but its name doesn't match any proto,
    /// so it's ignored.
    ///
    /// Declarations for `shop.proto` or `shop.binpb` belong in `shop.counterpart.toml`. Rename the
    /// file.
    STRAY_DECLARATIONS = "CP5042" "declarations are not read" Plain;
    /// A `.binpb`, `.pb`, `.desc` or `.protoset` file must be an uncompressed, binary
    /// `google.protobuf.FileDescriptorSet` containing at least one file. You can create one with
    /// either of these commands:
    ///
    /// ```sh
    /// protoc --include_imports --include_source_info --descriptor_set_out=api.binpb api.proto
    /// buf build --output api.binpb
    /// ```
    DESCRIPTOR_SET = "CP5043" "invalid descriptor set" Plain;
    /// An imported file defines services. Unlike tonic's generator, Counterpart only generates
    /// services from the input files. From imports, it only generates the types that the inputs
    /// use.
    ///
    /// ```proto
    /// import "orders.proto";  // has `service Orders`
    /// ```
    ///
    /// If you need the services, pass the imported file too, or a directory that contains both
    /// files:
    ///
    /// ```sh
    /// counterpart generate all.proto orders.proto --output api
    /// ```
    ///
    /// This is a warning if the file is in the same package as an input. Extern packages and
    /// well-known libraries such as `google/longrunning` aren't reported.
    IMPORTED_SERVICES = "CP5044" "imported services are not generated" Plain;
    /// prost only supports proto2 and proto3, so files that use editions are converted to one or
    /// the other. There are two cases that neither can express.
    ///
    /// The first is `features.message_encoding = DELIMITED`. Declare the field as a `group` in a
    /// proto2 file instead, which is encoded the same way.
    ///
    /// The second is implicit presence in a file that requires proto2. A file requires proto2 if it
    /// has a default value, `LEGACY_REQUIRED`, a closed enum, a field with a closed enum type, or
    /// extensions other than options.
    ///
    /// ```proto
    /// int32 size = 1 [features.field_presence = IMPLICIT];
    /// int32 limit = 2 [default = 10];
    /// ```
    ///
    /// Move the conflicting definitions into separate files, or give the field explicit presence.
    /// The field then becomes an `Option`, and is sent even when it's set to zero.
    ///
    /// ```proto
    /// int32 size = 1;
    /// int32 limit = 2 [default = 10];
    /// ```
    FEATURE = "CP5045" "feature cannot be generated" Plain;
    /// A proto2 or proto3 file uses the `features` option, which is only valid with editions. It
    /// has no effect on the generated code, and `protoc` rejects the file.
    ///
    /// ```proto
    /// syntax = "proto3";
    /// message Page { int32 size = 1 [features.field_presence = EXPLICIT]; }
    /// ```
    ///
    /// Convert the file to an edition, or use the equivalent proto2 or proto3 syntax:
    ///
    /// ```proto
    /// syntax = "proto3";
    /// message Page { optional int32 size = 1; }
    /// ```
    STRAY_FEATURES = "CP5046" "`features` without an edition" Plain;
    /// A file that uses editions contains both an open enum and something that requires proto2,
    /// such as a default value. Generated code and `counterpart diff` treat the enum as open.
    ///
    /// ```proto
    /// edition = "2023";
    /// enum Order { ORDER_UNSPECIFIED = 0; }
    /// message Page { int32 size = 1 [default = 10]; }
    /// ```
    ///
    /// However, `FILE_DESCRIPTOR_SET` describes the file as proto2, where enums are closed. A
    /// reflection client may then drop unknown enum values, or reject a proto3 file that uses the
    /// enum. To avoid this, move open enums to a separate file.
    OPEN_ENUM = "CP5047" "open enum is closed in reflection" Plain;

    /// `(buf.validate.field)` rules must match the field's type. Repeated fields and maps have
    /// their own rules, and `unique` doesn't apply to messages.
    ///
    /// ```proto
    /// repeated string tags = 1 [(buf.validate.field).string.min_len = 1];
    /// ```
    ///
    /// Use the rules for the field's type:
    ///
    /// ```proto
    /// repeated string tags = 1 [(buf.validate.field).repeated.items.string.min_len = 1];
    /// ```
    RULE_TYPE = "CP5060" "rule doesn't match the field's type" Plain;
    /// A `pattern` must use RE2 syntax, which doesn't support lookarounds or backreferences.
    ///
    /// ```proto
    /// string name = 1 [(buf.validate.field).string.pattern = "^(?!admin$)[a-z]+$"];
    /// ```
    ///
    /// Use other rules for what RE2 cannot express:
    ///
    /// ```proto
    /// string name = 1 [(buf.validate.field).string = { pattern: "^[a-z]+$", not_in: ["admin"] }];
    /// ```
    RULE_PATTERN = "CP5061" "invalid pattern in a rule" Plain;
    /// `(buf.validate.message).oneof` must list at least one of the message's fields, with no
    /// duplicates.
    ///
    /// ```proto
    /// message Owner {
    ///   option (buf.validate.message).oneof = { fields: ["user", "team"] };
    ///   string user = 1;
    ///   string team = 2;
    /// }
    /// ```
    ONEOF_RULE = "CP5062" "invalid `oneof` rule" Plain;
    /// Generated servers enforce protovalidate rules, but not protoc-gen-validate options or rules
    /// that are newer than Counterpart. If a message from another crate has an invalid rule, none
    /// of its rules are enforced. Validation also doesn't descend from such a message into messages
    /// from non-extern packages.
    ///
    /// For servers, such a rule in a request is an error. Check the condition in the handler, and
    /// add the code to `accept`. A protoc-gen-validate rule is only a warning if its field also has
    /// protovalidate rules.
    ///
    /// CEL rules and predefined rules are enforced too:
    ///
    /// ```proto
    /// int32 size = 1 [(buf.validate.field).cel_expression = "this % 2 == 0"];
    /// ```
    ///
    /// To use these rules in a build script, enable the `cel` feature on both `counterpart-build`
    /// and `counterpart-grpc`. If it's missing from `counterpart-build`, this diagnostic is an
    /// error.
    RULE_NOT_ENFORCED = "CP5063" "rule is not enforced" Acceptable;
    /// `google.api.field_behavior = REQUIRED` isn't enforced where it could reject a legitimate
    /// request. This applies to numbers, booleans and enums for which zero is meaningful, to a
    /// `oneof` with only some fields marked, and to fields documented as belonging only in a
    /// stream's first message.
    ///
    /// ```proto
    /// int32 count = 1 [(google.api.field_behavior) = REQUIRED];
    /// ```
    ///
    /// Give the field explicit presence to distinguish zero from unset:
    ///
    /// ```proto
    /// optional int32 count = 1 [(google.api.field_behavior) = REQUIRED];
    /// ```
    ///
    /// Without `optional`, zero is never sent, even if it's intentional. For example, Pub/Sub uses
    /// `ack_deadline_seconds = 0` to release a message. An enum's zero value is considered
    /// meaningful unless its name contains `UNSPECIFIED`.
    ///
    /// If only some fields in a `oneof` are marked as required, the others are still valid
    /// alternatives.
    ///
    /// A field in a streaming request is exempt if its comment contains "first request", "first
    /// message" or "initial request". For example, in Pub/Sub's `StreamingPull`, only the first
    /// message may set `subscription`. This relies on comments, so a descriptor set must include
    /// source information for it to work.
    REQUIRED_NOT_ENFORCED = "CP5064" "`REQUIRED` is not enforced" Plain;
    /// A CEL rule has a syntax error, uses an undefined field, variable or function, mixes
    /// incompatible types, or doesn't return a `bool` or `string`.
    ///
    /// ```proto
    /// uint32 size = 1 [(buf.validate.field).cel_expression = "this % 2 == 0"];
    /// ```
    ///
    /// CEL arithmetic doesn't convert between numeric types, and `2` is an `int`:
    ///
    /// ```proto
    /// uint32 size = 1 [(buf.validate.field).cel_expression = "this % 2u == 0u"];
    /// ```
    ///
    /// In a field rule, `this` is the field's value. In a message rule, access fields as in
    /// `this.size`.
    ///
    /// A rule that constructs or names a message type, or is nested more than 24 levels deep, is
    /// valid but isn't enforced. This isn't an error, but you need to check the condition in the
    /// handler.
    ///
    /// The generator also detects invalid patterns, durations, timestamps and time zones. It can't
    /// type-check `dyn(x)` or the contents of a `Struct` or `Any`, since those depend on the
    /// request.
    ///
    /// `counterpart check` reports these errors for protos that belong to a crate. For a standalone
    /// proto, it only reports that the expressions aren't enforced (CP5063).
    ///
    /// The following functions are available:
    ///
    /// - the operators, macros and standard functions of CEL
    /// - for strings: `charAt`, `format`, `indexOf`, `join`, `lastIndexOf`, `lowerAscii`,
    ///   `replace`, `reverse`, `split`, `strings.quote`, `substring`, `trim`, `upperAscii`
    /// - for formats: `isEmail`, `isHostname`, `isHostAndPort`, `isIp`, `isIpPrefix`, `isUri`,
    ///   `isUriRef`
    /// - for `double`: `isNan`, `isInf`
    /// - for `bytes`: `contains`, `startsWith`, `endsWith`
    /// - for lists of scalars: `unique`
    /// - for messages: `getField`
    RULE_EXPRESSION = "CP5065" "CEL rule cannot be compiled" Plain;

    /// A `google.api.http` rule is invalid, so its REST route isn't served. The method's other
    /// routes and gRPC aren't affected.
    ///
    /// ```proto
    /// rpc GetOrder(GetOrderRequest) returns (Order) { option (google.api.http) = { get: "orders/{id}" }; }
    /// ```
    ///
    /// The path must start with `/`. Path variables must refer to non-repeated request fields that
    /// can be written as a string. `body` and `response_body` must refer to top-level fields, and a
    /// `GET` can't have a `body`.
    HTTP_RULE = "CP5070" "invalid `google.api.http` rule" Plain;
    /// Two `google.api.http` rules match the same requests. Only the first is served over REST.
    ///
    /// ```proto
    /// rpc GetOrder(GetOrderRequest) returns (Order) { option (google.api.http) = { get: "/orders/{id}" }; }
    /// rpc FindOrder(FindOrderRequest) returns (Order) { option (google.api.http) = { get: "/orders/{code}" }; }
    /// ```
    ///
    /// Change one of the paths, or add a custom verb, as in `/orders/{code}:find`.
    HTTP_CONFLICT = "CP5071" "`google.api.http` rules match the same requests" Plain;

    /// Your workspace implements a service's trait, but never calls its constructor, so calls fail
    /// with `UNIMPLEMENTED`. Register the service, with its own authenticator unless it's public:
    ///
    /// ```text
    /// .add_service(api::stock::service(app.clone()))
    /// ```
    ///
    /// If it's served from another workspace, add this code to `accept`.
    UNSERVED_SERVICE = "CP5080" "service isn't added to a server" Plain;
    /// A service that you implement has `google.api.http` routes, but the generated crate's `rest`
    /// feature is off. Enable it, and replace `grpc::server()` with
    /// `grpc::rest::server(api::REST_BINDINGS)`.
    ///
    /// If a gateway serves the routes, add this code to `accept`.
    UNSERVED_ROUTES = "CP5081" "REST routes aren't served" Plain;
    /// If a project's `src/lib.rs` has a `SERVICES` list, health checks and reflection only cover
    /// the services in it. Update that list when you add or rename a service, or change its
    /// package.
    UNLISTED_SERVICE = "CP5082" "service is missing from health checks and reflection" Plain;

    /// A name can't be used in Rust, so you need to rename it. Either it consists entirely of
    /// underscores, or prost would generate code that doesn't compile. That happens if a map of
    /// enums is named after a Rust keyword, or if an enum named `Inner` is declared next to a
    /// message that uses it.
    ///
    /// ```proto
    /// message Plan { string __ = 1; }
    /// ```
    ///
    /// If there's no such name, code generation failed on a valid document. Please report this as a
    /// Counterpart bug, and include the error message.
    MESSAGES = "CP5090" "messages cannot be generated" Plain;
}
