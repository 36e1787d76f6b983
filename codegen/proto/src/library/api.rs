//! The most commonly imported files in `google/api`, for users who don't have a copy.
//!
//! A test compares the names, numbers and types with the originals.

use protox::file::File;

const ANNOTATIONS: &str = "
    import 'google/api/http.proto';
    import 'google/protobuf/descriptor.proto';
    extend google.protobuf.MethodOptions { HttpRule http = 72295728; }";

const HTTP: &str = "
    message Http { repeated HttpRule rules = 1; bool fully_decode_reserved_expansion = 2; }
    message HttpRule {
        string selector = 1;
        oneof pattern {
            string get = 2; string put = 3; string post = 4; string delete = 5; string patch = 6;
            CustomHttpPattern custom = 8;
        }
        string body = 7; string response_body = 12; repeated HttpRule additional_bindings = 11;
    }
    message CustomHttpPattern { string kind = 1; string path = 2; }";

const HTTP_BODY: &str = "
    import 'google/protobuf/any.proto';
    message HttpBody {
        string content_type = 1; bytes data = 2; repeated google.protobuf.Any extensions = 3;
    }";

const FIELD_BEHAVIOR: &str = "
    import 'google/protobuf/descriptor.proto';
    extend google.protobuf.FieldOptions { repeated FieldBehavior field_behavior = 1052; }
    enum FieldBehavior {
        FIELD_BEHAVIOR_UNSPECIFIED = 0; OPTIONAL = 1; REQUIRED = 2; OUTPUT_ONLY = 3; INPUT_ONLY = 4;
        IMMUTABLE = 5; UNORDERED_LIST = 6; NON_EMPTY_DEFAULT = 7; IDENTIFIER = 8;
    }";

pub(super) fn file(name: &str) -> Option<File> {
    let declarations = match name.strip_prefix("google/api/")? {
        "annotations.proto" => ANNOTATIONS,
        "http.proto" => HTTP,
        "httpbody.proto" => HTTP_BODY,
        "field_behavior.proto" => FIELD_BEHAVIOR,
        _ => return None,
    };
    Some(super::parse_declarations(name, "google.api", declarations))
}
