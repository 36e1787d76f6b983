//! CP5xxx: Protocol Buffers.

crate::code::codes! {
    /// A document is not valid Protocol Buffers, or uses an undefined name. The message comes from
    /// the compiler.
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
    SYNTAX = "CP5001" "invalid Protocol Buffers document";
    /// A document, or one that it imports, does not exist or cannot be read, or an import can mean
    /// two different files.
    ///
    /// Imports are relative to the folders that `-I` names, or `Build::include` in a build script.
    /// For `import "shop/v1/prices.proto";` and the file `protos/shop/v1/prices.proto`, add
    /// `-I protos`. For an existing crate, add the directory to `include` in `counterpart.toml`.
    ///
    /// `google/protobuf/…`, `status.proto`, `code.proto` and `error_details.proto` of `google/rpc`,
    /// and `counterpart/v1/options.proto` are always available.
    IMPORT = "CP5002" "document cannot be read";
    /// The input files define no service, message or enum, so there is nothing to generate.
    ///
    /// Imported files contribute only the types that the input files use. Name the files that you
    /// need.
    NO_SERVICE = "CP5004" "nothing to generate";
    /// Two types, methods or fields have the same name in Rust.
    ///
    /// ```proto
    /// message StackRequest {}
    /// message Stack_Request {}
    /// ```
    ///
    /// Rename one of them.
    NAME_CLASH = "CP5005" "names are identical in Rust";
    /// Protocol Buffers have no version, and publishing needs one. For `shop.proto`, write it at
    /// the top of `shop.counterpart.toml`. If the contract has a `contract.toml`, write it there:
    ///
    /// ```toml
    /// version = "1.0.0"
    /// ```
    ///
    /// CustomResourceDefinitions take it from the label `app.kubernetes.io/version`, or from
    /// `counterpart publish --version 1.0.0`.
    NO_VERSION = "CP5006" "contract without a version";

    /// If methods have `error` or `event_stream` in their option, their service must specify its
    /// error codes, the message that describes an error, and the protocol version:
    ///
    /// ```proto
    /// option (counterpart.v1.service) = {
    ///   errors_from: "provider.v1.ErrorCode"
    ///   error_detail: "provider.v1.OperationError"
    ///   protocol_major: 1
    /// };
    /// ```
    SERVICE_OPTION = "CP5010" "service without the option `counterpart.v1.service`";
    /// `errors_from` must be the full name of the enum with all error codes, including its package.
    ///
    /// ```proto
    /// errors_from: "provider.v1.ErrorCode"
    /// ```
    ERRORS_FROM = "CP5011" "`errors_from` is not an enum";
    /// `error_detail` must be the full name of the message that describes an error, including its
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
    /// The other fields become fields of the generated errors.
    ERROR_DETAIL = "CP5012" "`error_detail` is not an error message";
    /// Each error code, except the value 0, must specify its gRPC status (1 to 16) and whether
    /// callers may retry:
    ///
    /// ```proto
    /// ERROR_CODE_INVALID = 1 [(counterpart.v1.code) = {grpc_status: 3 retry: RETRY_RULE_NEVER}];
    /// ```
    CODE_OPTION = "CP5013" "error code without status or retry rule";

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
    METHOD_OPTION = "CP5020" "method without the option `counterpart.v1.method`";
    /// A method lists an error code that the enum of `errors_from` does not have.
    ///
    /// Write codes without the prefix of the enum: `NOT_FOUND` for `ERROR_CODE_NOT_FOUND`.
    UNKNOWN_CODE = "CP5021" "undefined error code";
    /// A method lists an error code twice. Remove one of them.
    CODE_TWICE = "CP5022" "duplicate error code";
    /// Generated code can return `TIMEOUT`, `CANCELLED` and `INTERNAL` from every method, so every
    /// method must list them:
    ///
    /// ```proto
    /// error: ["INVALID", "TIMEOUT", "CANCELLED", "INTERNAL"]
    /// ```
    MISSING_CODE = "CP5023" "missing error code";
    /// Each method must specify its effect, on which retries depend: `EFFECT_READ`, `EFFECT_MUTATE`
    /// or `EFFECT_NEGOTIATE`.
    EFFECT = "CP5024" "method without an effect";
    /// Each method must specify its timeout in seconds, such as `timeout_seconds: 60`.
    TIMEOUT = "CP5025" "method without a timeout";
    /// Each method must have an `operation` name that is unique in its service, such as `operation:
    /// "apply"`. It stays the same if the method is renamed.
    OPERATION = "CP5026" "missing or duplicate operation name";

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
    EVENT_SHAPE = "CP5030" "invalid event message";
    /// `event_stream: true` requires a method that returns a stream:
    ///
    /// ```proto
    /// rpc Apply(ApplyRequest) returns (stream ApplyEvent);
    /// ```
    EVENT_STREAM = "CP5031" "`event_stream` without a stream";

    /// A file with declarations, such as `shop.counterpart.toml`, is not valid TOML, has an unknown
    /// key, or contradicts itself. These are all of its keys:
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
    DECLARATIONS = "CP5032" "invalid declarations";
    /// A file with declarations names a service, method, field, message, status or error that does
    /// not exist.
    ///
    /// Write names with their package, and methods behind a slash:
    ///
    /// ```toml
    /// [methods."shop.v1.Shop/Buy"]
    /// errors = ["NotFound"]
    /// ```
    UNDEFINED_NAME = "CP5033" "undefined name in declarations";
    /// Two errors of a method are sent in the same way, so that a client could not tell which one
    /// it received.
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
    ALIKE_ERRORS = "CP5034" "errors that cannot be told apart";
    /// A standard option or a construct of proto2 has no effect on generated code. Everything else
    /// is generated.
    ///
    /// ```proto
    /// rpc GetOrder(GetOrderRequest) returns (Order) { option idempotency_level = NO_SIDE_EFFECTS; }
    /// ```
    ///
    /// The note of the diagnostic names the consequence. The proto can stay as it is.
    ///
    /// An extension of proto2 gets no field. Its value is dropped like an unknown field, so neither
    /// a handler nor a client sees it. This does not concern custom options, or the predefined
    /// rules of protovalidate.
    ///
    /// To use an extension, declare it as an ordinary field in your copy of the message, with the
    /// same number and type. Remove it from the `extend`, and its number from the range of
    /// `extensions`. The binary encoding is the same, so other programs can keep their protos.
    ///
    /// If you have the bytes of a message, prost-reflect can also read its extensions, since
    /// `FILE_DESCRIPTOR_SET` describes them. Decode a `DynamicMessage`, and call its
    /// `get_extension`.
    IGNORED = "CP5035" "option without effect";

    /// A file has an edition other than 2023 and 2024. A later edition can change the meaning of a
    /// file, so it is not read as an earlier one.
    ///
    /// ```proto
    /// edition = "2026";
    /// ```
    ///
    /// If the file uses nothing that is new in its edition, name a supported one:
    ///
    /// ```proto
    /// edition = "2024";
    /// ```
    EDITION = "CP5040" "edition is not supported";
    /// A file is neither UTF-8 nor UTF-16. Save it as UTF-8.
    ///
    /// In a comment this is a warning, and the documentation has `�` in place of the character.
    /// Anywhere else it is an error, because a default value or a rule would change.
    ENCODING = "CP5041" "file is not UTF-8";
    /// A file with declarations is next to the entry files, but is not named after a proto, so it
    /// has no effect.
    ///
    /// The declarations of `shop.proto` or `shop.binpb` are in `shop.counterpart.toml`. Rename the
    /// file.
    STRAY_DECLARATIONS = "CP5042" "declarations are not read";
    /// A file that ends with `.binpb`, `.pb`, `.desc` or `.protoset` must be a binary
    /// `google.protobuf.FileDescriptorSet` with at least one file, not compressed. These commands
    /// write one:
    ///
    /// ```sh
    /// protoc --include_imports --include_source_info --descriptor_set_out=api.binpb api.proto
    /// buf build --output api.binpb
    /// ```
    DESCRIPTOR_SET = "CP5043" "invalid descriptor set";
    /// An imported file has services. Unlike tonic's generator, Counterpart generates only those of
    /// the files that are named as inputs, and takes from imports the types that these use.
    ///
    /// ```proto
    /// import "orders.proto";  // has `service Orders`
    /// ```
    ///
    /// If you need the services, name that file too, or the folder of both:
    ///
    /// ```sh
    /// counterpart generate all.proto orders.proto --output api
    /// ```
    ///
    /// This is a warning if the file has the package of an input. Nothing is reported for extern
    /// packages, and for well-known libraries such as `google/longrunning`.
    IMPORTED_SERVICES = "CP5044" "imported services are not generated";
    /// prost knows only proto2 and proto3, so a file with an edition is generated as one of them.
    /// Two uses of features fit neither.
    ///
    /// The first is `features.message_encoding = DELIMITED`. Declare such a field as a `group` in a
    /// file of proto2, which has the same encoding.
    ///
    /// The second is implicit presence in a file that needs proto2. Those are the files with a
    /// default value, `LEGACY_REQUIRED`, a closed enum or a field of one, or extensions other than
    /// options.
    ///
    /// ```proto
    /// int32 size = 1 [features.field_presence = IMPLICIT];
    /// int32 limit = 2 [default = 10];
    /// ```
    ///
    /// Move one of the two to another file, or give the field explicit presence. It is then an
    /// `Option`, and a zero that is set is also sent.
    ///
    /// ```proto
    /// int32 size = 1;
    /// int32 limit = 2 [default = 10];
    /// ```
    FEATURE = "CP5045" "feature cannot be generated";
    /// A file of proto2 or proto3 has the option `features`, which belongs to editions. It has no
    /// effect on generated code, and `protoc` refuses the file.
    ///
    /// ```proto
    /// syntax = "proto3";
    /// message Page { int32 size = 1 [features.field_presence = EXPLICIT]; }
    /// ```
    ///
    /// Convert the file to an edition, or use the words of its syntax:
    ///
    /// ```proto
    /// syntax = "proto3";
    /// message Page { optional int32 size = 1; }
    /// ```
    STRAY_FEATURES = "CP5046" "`features` without an edition";
    /// A file with an edition has an open enum, and also something that needs proto2, such as a
    /// default value. Generated code and `counterpart diff` treat the enum as open.
    ///
    /// ```proto
    /// edition = "2023";
    /// enum Order { ORDER_UNSPECIFIED = 0; }
    /// message Page { int32 size = 1 [default = 10]; }
    /// ```
    ///
    /// But `FILE_DESCRIPTOR_SET` has the file as proto2, whose enums are closed. A client of
    /// reflection may then drop a number that the enum does not list, or refuse a file of proto3
    /// that uses the enum. To avoid that, move the open enums to a file of their own.
    OPEN_ENUM = "CP5047" "open enum is closed in reflection";

    /// The rules of `(buf.validate.field)` must be those for the type of the field. Lists and maps
    /// have rules of their own, and `unique` does not apply to messages.
    ///
    /// ```proto
    /// repeated string tags = 1 [(buf.validate.field).string.min_len = 1];
    /// ```
    ///
    /// Write the rules for the type:
    ///
    /// ```proto
    /// repeated string tags = 1 [(buf.validate.field).repeated.items.string.min_len = 1];
    /// ```
    RULE_TYPE = "CP5060" "rule for another type";
    /// A `pattern` must have the syntax of RE2, which has no look-around and no backreferences.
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
    RULE_PATTERN = "CP5061" "invalid pattern in a rule";
    /// `(buf.validate.message).oneof` must list at least one field of its message, and each only
    /// once.
    ///
    /// ```proto
    /// message Owner {
    ///   option (buf.validate.message).oneof = { fields: ["user", "team"] };
    ///   string user = 1;
    ///   string team = 2;
    /// }
    /// ```
    ONEOF_RULE = "CP5062" "invalid `oneof` rule";
    /// Generated servers enforce the rules of protovalidate. They do not enforce the options of
    /// protoc-gen-validate, or rules that are newer than Counterpart. In a message of another
    /// crate, they enforce no rule if one is invalid, and do not look into fields whose message has
    /// a package that is not extern. Check such a condition in the handler.
    ///
    /// Interfaces before `v4` enforce no rule in CEL, and no predefined rule:
    ///
    /// ```proto
    /// int32 size = 1 [(buf.validate.field).cel_expression = "this % 2 == 0"];
    /// ```
    ///
    /// With `v4`, a build script needs the feature `cel` of `counterpart-build` for these rules,
    /// and the program that of `counterpart-grpc`. Without the first, this is an error.
    RULE_NOT_ENFORCED = "CP5063" "rule is not enforced";
    /// `google.api.field_behavior = REQUIRED` is not enforced where that could reject a legitimate
    /// request: on a number, boolean or enum whose zero is a value, on some of the fields of a
    /// `oneof`, and on a field whose comment limits it to the first message of a stream.
    ///
    /// ```proto
    /// int32 count = 1 [(google.api.field_behavior) = REQUIRED];
    /// ```
    ///
    /// With presence, zero differs from no value:
    ///
    /// ```proto
    /// optional int32 count = 1 [(google.api.field_behavior) = REQUIRED];
    /// ```
    ///
    /// Without `optional`, zero is not sent, and can be meant: Pub/Sub's `ack_deadline_seconds = 0`
    /// releases a message. The zero of an enum counts as a value unless its name contains
    /// `UNSPECIFIED`.
    ///
    /// If only some fields of a `oneof` are marked, the others are alternatives.
    ///
    /// A field of a streamed request is exempt if its comment contains "first request", "first
    /// message" or "initial request": later messages of Pub/Sub's `StreamingPull` must not set
    /// `subscription`. That case depends on comments, which a descriptor set has only if it
    /// includes source information.
    REQUIRED_NOT_ENFORCED = "CP5064" "`REQUIRED` is not enforced";
    /// A rule in CEL has a syntax error, uses a field, variable or function that does not exist,
    /// combines types that do not fit, or has a result that is neither `bool` nor `string`.
    ///
    /// ```proto
    /// uint32 size = 1 [(buf.validate.field).cel_expression = "this % 2 == 0"];
    /// ```
    ///
    /// CEL does not convert numbers for arithmetic, and `2` is an `int`:
    ///
    /// ```proto
    /// uint32 size = 1 [(buf.validate.field).cel_expression = "this % 2u == 0u"];
    /// ```
    ///
    /// `this` is the value of the field. In a rule of a message, its fields are `this.size`.
    ///
    /// A rule that builds or names a message, or has more than 24 levels, is valid but not
    /// enforced. That is no error; check its condition in the handler.
    ///
    /// The generator also finds invalid patterns, durations, times and time zones. The types of
    /// `dyn(x)`, and of the contents of a `Struct` or an `Any`, are only known with the request.
    ///
    /// `counterpart check` finds these faults in the protos of a crate. For such a fault in a proto
    /// without a crate, it only reports that the expressions are not enforced
    /// (CP5063).
    ///
    /// These functions exist:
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
    RULE_EXPRESSION = "CP5065" "rule in CEL cannot be compiled";

    /// A rule of `google.api.http` is invalid, so it is not served as REST. The method keeps its
    /// other rules, and gRPC is not affected.
    ///
    /// ```proto
    /// rpc GetOrder(GetOrderRequest) returns (Order) { option (google.api.http) = { get: "orders/{id}" }; }
    /// ```
    ///
    /// A path begins with `/`. Its variables name fields of the request that are not repeated and
    /// have a form as text. `body` and `response_body` name a field of the message itself, and a
    /// `GET` has no `body`.
    HTTP_RULE = "CP5070" "invalid rule of `google.api.http`";
    /// Two rules of `google.api.http` match the same requests. Only the first is served as REST.
    ///
    /// ```proto
    /// rpc GetOrder(GetOrderRequest) returns (Order) { option (google.api.http) = { get: "/orders/{id}" }; }
    /// rpc FindOrder(FindOrderRequest) returns (Order) { option (google.api.http) = { get: "/orders/{code}" }; }
    /// ```
    ///
    /// Give one of them another path, or a verb: `/orders/{code}:find`.
    HTTP_CONFLICT = "CP5071" "rules of `google.api.http` match the same requests";

    /// Your workspace implements a service's trait, but never calls its constructor, so calls fail
    /// with `UNIMPLEMENTED`. Register the service, with its own authenticator unless it's public:
    ///
    /// ```text
    /// .add_service(api::stock::service(app.clone()))
    /// ```
    ///
    /// If it's served from another workspace, add this code to `accept`.
    UNSERVED_SERVICE = "CP5080" "service isn't added to a server";
    /// A service that you implement has `google.api.http` routes, but the generated crate's `rest`
    /// feature is off. Enable it, and replace `grpc::server()` with
    /// `grpc::rest::server(api::REST_BINDINGS)`.
    ///
    /// If a gateway serves the routes, add this code to `accept`.
    UNSERVED_ROUTES = "CP5081" "REST routes aren't served";
    /// In a project scaffolded by 0.1.6 or earlier, health checks and reflection only cover the
    /// services listed in `SERVICES`, in `src/lib.rs`. Update that list when you add or rename a
    /// service, or change its package.
    UNLISTED_SERVICE = "CP5082" "service is missing from health checks and reflection";

    /// A name consists only of underscores, from which no Rust name can be made, or the code of
    /// prost would not compile with it: a map of enums that is named like a keyword of Rust, or an
    /// enum `Inner` next to a message that uses it. Rename it.
    ///
    /// ```proto
    /// message Plan { string __ = 1; }
    /// ```
    ///
    /// If the document has no such name, the generator of messages failed on a valid document.
    /// Please report this as a bug of Counterpart, with the message.
    ///
    /// If the message names tonic-build, its version writes a server that Counterpart cannot adapt.
    /// Select an earlier one with `cargo update tonic-build --precise VERSION`.
    MESSAGES = "CP5090" "messages cannot be generated";
}

/// The name of [`EDITION`] in earlier releases, which refused proto2 as well.
pub const VERSION: &crate::Code = EDITION;
