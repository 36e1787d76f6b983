//! Contracts and their edits. Each group has a snapshot.

use super::Group;

/// `Query` is only sent, `Receipt` only received, `Item` both, and no method reaches `Sold`.
pub(super) const SHOP: &str = "syntax = 'proto3'; package shop;
import 'google/api/annotations.proto'; import 'google/protobuf/empty.proto'; import 'google/protobuf/wrappers.proto';
service Shop {
  rpc Get(Query) returns (Item) { option idempotency_level = IDEMPOTENT; option (google.api.http) = { get: '/items' }; }
  rpc Put(Item) returns (Receipt);
}
service Stock { rpc Get(google.protobuf.Empty) returns (Receipt); }
message Query { int32 size = 1; string text = 2; bool flag = 3; }
message Receipt { int32 total = 1; google.protobuf.StringValue code = 2; }
message Item {
  reserved 10 to 12, 15; reserved 'old';
  string name = 1; string note = 2; Color color = 3; repeated int32 sizes = 4; map<string, int32> stock = 5;
  oneof price { int32 cents = 6; string label = 7; } Part part = 8; repeated Item kids = 9;
}
message Part { message Inner { bool on = 1; } Inner inner = 1; }
message Sold { int64 at = 1; }
enum Color { COLOR_UNSPECIFIED = 0; COLOR_RED = 1; COLOR_BLUE = 2; reserved 9; }
";

const FIELDS: Group = Group {
    name: "fields",
    base: SHOP,
    edits: &[
        &[(
            "string name = 1; string note = 2;",
            "string note = 2; /* Comment. */ string name = 1;",
        )],
        &[("string note = 2;", "string note = 2; string more = 20;")],
        &[("string note = 2;", "")],
        &[("string note = 2;", "reserved 2;")],
        &[("string note = 2;", "reserved 'note';")],
        &[("string note = 2;", "reserved 2; reserved 'note';")],
        &[("string note = 2;", "string remark = 2;")],
        &[("string note = 2;", "string note = 20;")],
        &[("string name = 1; string note = 2;", "string name = 2; string note = 1;")],
        &[("string note = 2;", "string note = 2 [json_name = 'remark'];")],
        &[(
            "string note = 2;",
            "string note = 2 [json_name = 'note', deprecated = true, debug_redact = true];",
        )],
        &[("string note = 2;", "optional string note = 2;")],
        &[("Part part = 8;", "optional Part part = 8;")],
        &[("string text = 2;", "repeated string text = 2;")],
        &[("repeated int32 sizes", "int32 sizes")],
        &[("sizes = 4;", "sizes = 4 [packed = false];")],
        &[("string note = 2;", "oneof only { string note = 2; }")],
        &[("oneof price", "oneof cost")],
        &[("string text = 2; bool flag = 3;", "oneof by { string text = 2; bool flag = 3; }")],
        &[("string label = 7; }", "} string label = 7;")],
        &[("Inner inner = 1;", "Inner inner = 1; Item owner = 2;")],
        &[("reserved 10 to 12, 15;", "reserved 10, 12, 20 to 21;")],
        &[("reserved 10 to 12, 15;", "reserved 10, 11 to 12, 15;")],
        &[("reserved 10 to 12, 15;", "reserved 10 to 12; bool again = 15;")],
        &[("reserved 'old';", "")],
        &[("reserved 'old';", "bool old = 20;")],
    ],
};

const PROTECTIONS: Group = Group {
    name: "protections",
    base: "syntax = 'proto3'; import 'google/api/field_behavior.proto';
service Users { rpc Put(User) returns (User); }
message User {
  string id = 1 [(google.api.field_behavior) = OUTPUT_ONLY];
  string code = 2 [(google.api.field_behavior) = INPUT_ONLY];
  string token = 3 [debug_redact = true];
}",
    edits: &[
        &[("OUTPUT_ONLY", "OPTIONAL")],
        &[("INPUT_ONLY", "OPTIONAL")],
        &[("true", "false")],
        &[("debug_redact = true", "debug_redact = true, (google.api.field_behavior) = INPUT_ONLY")],
        &[(
            "debug_redact = true",
            "debug_redact = true, (google.api.field_behavior) = OUTPUT_ONLY",
        )],
    ],
};

const TYPES: Group = Group {
    name: "types",
    base: SHOP,
    edits: &[
        &[("int32 size =", "int64 size =")],
        &[("int32 total", "int64 total")],
        &[("int32 size =", "uint32 size =")],
        &[("int32 size =", "sint32 size =")],
        &[("int32 size =", "Color size =")],
        &[("bool flag", "int32 flag")],
        &[("string text", "bytes text")],
        &[("string note", "bytes note")],
        &[("int64 at", "string at")],
        &[("map<string, int32>", "map<string, int64>")],
        &[("map<string, int32>", "map<int32, int32>")],
        &[(
            "map<string, int32> stock = 5;",
            "message Pair { string key = 1; int32 value = 2; } repeated Pair stock = 5;",
        )],
        &[(
            "google.protobuf.StringValue code = 2; }",
            "Code code = 2; } message Code { string value = 1; }",
        )],
        &[("Part part", "Sold part")],
        &[("Part part = 8;", "message Twin { Part.Inner inner = 1; } Twin part = 8;")],
        &[("Part", "Piece")],
        &[("Query", "Search"), ("bool flag = 3;", "")],
        &[("Sold", "Sale")],
        &[("message Sold { int64 at = 1; }", "")],
        &[
            ("Part part = 8;", "reserved 8; reserved 'part';"),
            ("message Part { message Inner { bool on = 1; } Inner inner = 1; }", ""),
        ],
        &[("message Inner { bool on = 1; }", "enum Inner { OFF = 0; }")],
        &[("Color", "Shade"), ("COLOR", "SHADE")],
        &[("COLOR_RED", "RED")],
        &[("COLOR_RED", "COLOR_ROSE")],
        &[("COLOR_RED = 1;", "COLOR_RED = 3;")],
        &[("COLOR_RED = 1;", "")],
        &[("COLOR_RED = 1;", "reserved 1;")],
        &[("COLOR_RED = 1;", "reserved 1; reserved 'COLOR_RED';")],
        &[("COLOR_RED = 1;", "COLOR_RED = 1; COLOR_GREEN = 3;")],
        &[("COLOR_RED = 1;", "option allow_alias = true; COLOR_RED = 1; COLOR_ROSE = 1;")],
        &[("COLOR_RED = 1;", "option allow_alias = true; COLOR_ROSE = 1; COLOR_RED = 1;")],
        &[("reserved 9;", "COLOR_GREEN = 9;")],
    ],
};

const SERVICES: Group = Group {
    name: "services",
    base: SHOP,
    edits: &[
        &[("package shop;", "package shop; option go_package = 'a/b'; option java_package = 'c';")],
        &[("package shop;", "package store;")],
        &[
            ("message Sold { int64 at = 1; }", ""),
            (
                "reserved 9; }",
                "reserved 9; }\n=== sold.proto\nsyntax = 'proto3'; package shop; message Sold { int64 at = 1; }",
            ),
        ],
        &[(
            "reserved 9; }",
            "reserved 9; }\n=== other.proto\nsyntax = 'proto3'; package other; service Stock {}",
        )],
        &[("service Stock", "service Store")],
        &[("rpc Get(google.protobuf.Empty) returns (Receipt);", "")],
        &[("rpc Put(", "rpc Set(")],
        &[("Put(Item)", "Put(stream Item)")],
        &[("returns (Item)", "returns (stream Item)")],
        &[("Get(google.protobuf.Empty)", "Get(Query)")],
        &[("Put(Item) returns (Receipt)", "Put(Item) returns (google.protobuf.Empty)")],
        &[("IDEMPOTENT", "NO_SIDE_EFFECTS")],
        &[("option idempotency_level = IDEMPOTENT;", "option deprecated = true;")],
        &[("get: '/items'", "post: '/items', body: '*'")],
        &[("get: '/items'", "get: '/all', additional_bindings: { get: '/items' }")],
        &[(
            "(Item) returns (Receipt);",
            "(Item) returns (Receipt) { option (google.api.http).post = '/items'; }",
        )],
        &[(
            "(Item) returns (Receipt);",
            "(Item) returns (Receipt) { option (google.api.http) = { post: '/shop.Shop/Put', body: '*' }; }",
        )],
        &[("option (google.api.http) = { get: '/items' };", "")],
    ],
};

const PROTO2: Group = Group {
    name: "proto2",
    base: "syntax = 'proto2'; package shop; import 'google/protobuf/descriptor.proto';
service Shop { rpc Get(Query) returns (Item); }
message Query { optional string text = 1; required bool flag = 2; }
message Item {
  required int32 id = 1; optional int32 size = 2 [default = 5]; optional Color color = 3;
  optional group Part = 4 { optional bool on = 1; }
  extensions 100 to 199;
}
enum Color { RED = 1; BLUE = 2; }
extend Item { optional int32 weight = 100; }
extend google.protobuf.FieldOptions { optional bool hidden = 7000; }
=== plain.proto
syntax = 'proto2'; package plain; message Plain { optional int32 one = 1; repeated int32 many = 2; } enum Kind { NONE = 0; }
",
    edits: &[
        &[("optional string text", "required string text")],
        &[("required bool flag", "optional bool flag")],
        &[("required bool flag = 2;", "required bool flag = 2; required bool more = 3;")],
        &[("required int32 id", "optional int32 id")],
        &[("required int32 id = 1;", "reserved 1; reserved 'id';")],
        &[("optional int32 size", "required int32 size")],
        &[("default = 5", "default = 6")],
        &[("text = 1", "text = 1 [default = '']")],
        &[("RED = 1; BLUE = 2;", "BLUE = 2; RED = 1;")],
        &[(
            "optional group Part = 4 { optional bool on = 1; }",
            "message Part { optional bool on = 1; } optional Part part = 4;",
        )],
        &[("100 to 199", "100 to 149, 300")],
        &[("int32 weight = 100;", "string weight = 100; optional bool more = 101;")],
        &[("extend Item { optional int32 weight = 100; }", "")],
        &[("extend google.protobuf.FieldOptions { optional bool hidden = 7000; }", "")],
        &[(
            "'proto2'; package plain; message Plain { optional",
            "'proto3'; package plain; message Plain {",
        )],
    ],
};

const DECLARATIONS: Group = Group {
    name: "declarations",
    base: "syntax = 'proto3'; package shop;
service Shop { rpc Get(Query) returns (Query); rpc Put(Query) returns (Query); rpc List(Query) returns (Query); }
message Query { string text = 1; } message Decline { int32 code = 1; }
=== shop.counterpart.toml
[errors]
SoldOut = { status = 'FAILED_PRECONDITION', reason = 'SOLD_OUT' }
Declined = { status = 'ABORTED', detail = 'shop.Decline' }
[methods]
'shop.Shop/Get' = { errors = ['SoldOut'] }
'shop.Shop/Put' = { errors = ['SoldOut', 'Declined'] }
[fields]
",
    edits: &[
        &[("['SoldOut']", "['NotFound']")],
        &[("SoldOut", "Gone")],
        &[("reason = 'SOLD_OUT'", "reason = 'GONE', domain = 'shop'")],
        &[("shop.Shop/Get", "shop.Shop/List")],
        &[("int32 code", "int64 code")],
        &[("message Decline", "message Refusal"), ("shop.Decline", "shop.Refusal")],
        &[("[fields]", "[fields]\n'shop.Query.text' = { secret = true, required = true }")],
    ],
};

const STRICT: Group = Group {
    name: "strict",
    base: include_str!("../../fixtures/whole.proto"),
    edits: &[
        &[("[\"SOLD_OUT\", \"TIMEOUT\",", "[\"TIMEOUT\",")],
        &[("[\"TIMEOUT\",", "[\"SOLD_OUT\", \"TIMEOUT\",")],
        &[("grpc_status: 4 retry: RETRY_RULE_READS", "grpc_status: 14 retry: RETRY_RULE_NEVER")],
        &[("CODE_SOLD_OUT = 1", "CODE_SOLD_OUT = 9")],
        &[("timeout_seconds: 60", "timeout_seconds: 61")],
        &[("EFFECT_READ", "EFFECT_MUTATE")],
        &[("operation: \"look\"", "operation: \"peek\" minor: 1")],
        &[("protocol_major: 1", "protocol_major: 2 error_domain: \"shop\"")],
        &[("event_stream: true", "")],
        &[("Bought done = 3;", "Bought done = 3; Bought kept = 4;")],
        &[(
            "repeated string articles = 1;\n}",
            "repeated string articles = 1;\n}\n=== more.proto\nsyntax = 'proto3'; package more; enum More { NONE = 0; }",
        )],
    ],
};

const VALIDATION: Group = Group {
    name: "validation",
    base: "syntax = 'proto3'; package shop;
import 'buf/validate/validate.proto'; import 'google/api/annotations.proto'; import 'validate/validate.proto';
service Shop { rpc Get(Query) returns (Item); }
message Query {
  string text = 1 [$.string = { max_len: 9, in: ['a', 'b'], not_in: ['x'] }];
  int32 size = 2 [$.int32 = { gt: 0, lte: 9 }];
  repeated string tags = 3; Page page = 4; oneof by { bool id = 5; bool name = 6; }
}
message Page { string token = 1 [(google.api.field_behavior) = REQUIRED]; }
message Item { string note = 1 [$.string.min_len = 1]; }
",
    edits: &[
        &[("max_len: 9", "max_len: 3")],
        &[("max_len: 9", "max_len: 30")],
        &[("min_len = 1", "min_len = 2")],
        &[("['a', 'b']", "['b', 'a']")],
        &[("['a', 'b']", "['a', 'c']"), ("['x']", "['x', 'y']")],
        &[("['a', 'b']", "['a', 'b', 'c']"), (", not_in: ['x']", "")],
        &[("gt: 0, lte: 9", "gte: 1, lt: 9")],
        &[("gt: 0, lte: 9", "gt: 9, lte: 0")],
        &[("lte: 9 }", "lte: 9 }, $.ignore = IGNORE_IF_ZERO_VALUE")],
        &[("tags = 3", "tags = 3 [$.repeated.items.string.pattern = '^a']")],
        &[("tags = 3", "tags = 3 [$.cel_expression = 'size(this) > 1']")],
        &[("page = 4", "page = 4 [$.required = true]")],
        &[("page = 4", "page = 4 [$.ignore = IGNORE_ALWAYS]")],
        &[("(google.api.field_behavior) = REQUIRED", "$.required = true")],
        &[(" [(google.api.field_behavior) = REQUIRED]", "")],
        &[("oneof by {", "oneof by { option (buf.validate.oneof).required = true;")],
        &[(
            "message Query {",
            "message Query { option (buf.validate.message).oneof = { fields: ['tags', 'page'] };",
        )],
        &[("page = 4;", "page = 4; string more = 7 [(google.api.field_behavior) = REQUIRED];")],
        &[("page = 4;", "page = 4; string more = 7 [$.string.min_len = 1];")],
        &[(
            "page = 4;",
            "page = 4; optional string more = 7 [$.string.min_len = 1]; int32 few = 8 [$.int32 = \
             { gte: 0, lt: 5 }];",
        )],
        &[("tags = 3", "tags = 3 [(validate.rules) = 1]")],
    ],
};

pub(super) const GROUPS: &[Group] =
    &[FIELDS, TYPES, SERVICES, PROTO2, DECLARATIONS, STRICT, VALIDATION, PROTECTIONS];
