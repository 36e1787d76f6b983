//! Operations with their requests and responses.

use crate::{
    Docs, FaultAnswer, Name, Origin, Parameter, PassedMethods, Policy, Presence, ProblemId,
    Security, ServiceId, Type,
};

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Method {
    Get,
    Put,
    Post,
    Delete,
    Options,
    Head,
    Patch,
    Trace,
    Query,
}

impl Method {
    /// The keys of a path item that hold an operation. OpenAPI 3.2 adds `query`, which isn't always
    /// read.
    pub const KEYS: [&'static str; 8] =
        ["get", "put", "post", "delete", "options", "head", "patch", "trace"];

    /// The methods that only read, and can therefore be sent any number of times.
    pub const SAFE: [Self; 5] = [Self::Get, Self::Head, Self::Options, Self::Trace, Self::Query];

    /// Returns true for one of the [`SAFE`](Self::SAFE) methods.
    pub fn is_safe(self) -> bool {
        Self::SAFE.contains(&self)
    }

    /// The method in a request line.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Get => "GET",
            Self::Put => "PUT",
            Self::Post => "POST",
            Self::Delete => "DELETE",
            Self::Options => "OPTIONS",
            Self::Head => "HEAD",
            Self::Patch => "PATCH",
            Self::Trace => "TRACE",
            Self::Query => "QUERY",
        }
    }
}

/// The name of an operation, and the names in generated code that are derived from it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OperationNames {
    /// `operationId`, or a name from method and path: `DeleteProviderBundle`.
    pub wire: String,
    /// The method of trait and client: `delete_provider_bundle`.
    pub method: String,
    pub request: String,
    pub response: String,
    pub error: String,
    /// Begins the names of all other types of the operation: `DeleteProviderBundle`.
    pub stem: String,
}

/// The handler of an operation's requests.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Served {
    /// The trait has a method for the operation.
    Itself,
    /// No request distinguishes the operation from this one, which handles its requests. Only
    /// clients have both.
    By(String),
}

/// An operation: one method of a path.
#[derive(Debug, Clone, PartialEq)]
pub struct Operation {
    pub names: OperationNames,
    pub docs: Docs,
    pub origin: Origin,
    /// `deprecated: true`
    pub deprecated: bool,
    pub method: Method,
    pub path: PathTemplate,
    /// The `servers` of the operation, or else of its path.
    pub servers: Vec<crate::Server>,
    pub served: Served,
    pub service: ServiceId,
    /// All tags. The first one decides the `service`.
    pub tags: Vec<String>,
    /// In the order of the document, those of the path first.
    pub parameters: Vec<Parameter>,
    pub body: Option<RequestBody>,
    /// Successful responses (1xx, 2xx, 3xx) by status. `default` is among them, and among the
    /// errors, if no other response reports success.
    /// Empty if the contract only documents errors.
    pub responses: Vec<Response>,
    /// Errors by status, one for each code.
    pub errors: Vec<ErrorCase>,
    /// Responses to the faults that can occur.
    pub faults: Vec<FaultAnswer>,
    pub security: Security,
    /// Everything below `x-counterpart`.
    pub policy: Policy,
}

impl Operation {
    /// The media types of the request's body. Empty if it has none.
    pub fn request_media(&self) -> &[Media] {
        if let Some(body) = &self.body { &body.media } else { &[] }
    }

    /// Whether servers have the operation. Otherwise only clients do.
    #[must_use]
    pub fn is_served(&self) -> bool {
        self.served == Served::Itself
    }

    /// The path with the patterns that the document writes into it:
    /// `/v1/{parent=projects/*}/notes`.
    pub fn path_with_patterns(&self) -> String {
        self.parameters.iter().fold(self.path.text.clone(), |text, parameter| {
            let is_in_path = |_: &&String| !parameter.allow_reserved;
            let Some(pattern) = parameter.segments.as_ref().filter(is_in_path) else { return text };
            let name = &parameter.name.wire;
            text.replace(&format!("{{{name}}}"), &format!("{{{name}={pattern}}}"))
        })
    }

    /// Whether it is a pass-through operation with all methods.
    #[must_use]
    pub fn has_any_method(&self) -> bool {
        self.policy
            .pass_through
            .as_ref()
            .is_some_and(|passing| passing.methods == PassedMethods::Any)
    }
}

/// A path with parameters, such as `/v1/bundles/{id}:publish`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PathTemplate {
    /// As in the document, without query, fragment and the patterns of parameters.
    pub text: String,
    pub segments: Vec<PathSegment>,
    /// Fixed query parameters in the path: `?beta=true`.
    pub query: Vec<(String, String)>,
}

impl PathTemplate {
    /// The names of the parameters, from left to right.
    pub fn parameters(&self) -> impl Iterator<Item = &str> {
        self.segments.iter().flat_map(|segment| &segment.parts).filter_map(|part| match part {
            PathPart::Parameter(name) => Some(name.as_str()),
            PathPart::Literal(_) => None,
        })
    }
}

/// The part of a path between two slashes. It has several parts if a parameter does not fill it:
/// `{id}:cancel`, `{base}...{head}`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PathSegment {
    /// Two parameters are never adjacent.
    pub parts: Vec<PathPart>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PathPart {
    Literal(String),
    /// The name of a path parameter.
    Parameter(String),
}

#[derive(Debug, Clone, PartialEq)]
pub struct RequestBody {
    /// The field of the request struct: `body`, unless a parameter has this name.
    pub field: String,
    /// The enum over the media types, if there are several: `UploadBody`.
    pub choice: Option<String>,
    pub docs: Docs,
    pub origin: Origin,
    pub required: bool,
    /// Never empty.
    pub media: Vec<Media>,
    pub json_form: Option<JsonForm>,
}

/// A URL-encoded form that has no type of its own, because servers decode it as the body's JSON.
#[derive(Debug, Clone, PartialEq)]
pub struct JsonForm {
    /// The JSON's index in [`RequestBody::media`].
    pub variant: u8,
    pub media_type: String,
    /// These never refer to named types, so visitors can skip them.
    pub fields: Vec<Field>,
    /// The kind of undeclared properties, if the object keeps them.
    pub others: Option<crate::Kind>,
}

/// A media type and its content.
#[derive(Debug, Clone, PartialEq)]
pub struct Media {
    /// As in the document: `application/json`, `image/*`, `text/plain; charset=utf-8`.
    pub media_type: String,
    /// The variant of the enum over several media types: `Json`.
    pub rust: String,
    pub content: Content,
    /// True for an event stream whose schema lists the data `[DONE]` as its end. The type of the
    /// events excludes it.
    pub ends_with_done: bool,
    /// True for an event stream of strings whose `contentMediaType` is JSON. They're sent with
    /// quotes, and read with or without them.
    pub has_quoted_strings: bool,
    /// True for a multipart body in which a server refuses undeclared parts.
    pub refuses_other_parts: bool,
    /// The `readOnly` parts of such a body, which a server accepts although they have no field.
    pub skipped_parts: Vec<String>,
    /// For a request body that's a file.
    pub file_length: FileLength,
}

/// The `minLength` and `maxLength` of an uploaded file, in bytes.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct FileLength {
    /// Never 0.
    pub min: Option<u64>,
    pub max: Option<u64>,
}

/// How the content of a media type is read and written.
#[derive(Debug, Clone, PartialEq)]
pub enum Content {
    Json(Type),
    /// `application/x-www-form-urlencoded`: properties of an object as pairs.
    Form {
        ty: Type,
        fields: Vec<Field>,
        /// For properties that the object does not name, if it keeps them.
        others: Option<crate::Kind>,
    },
    Xml {
        ty: Type,
        xml: crate::Xml,
    },
    /// `multipart/*`
    Multipart(Vec<Part>),
    /// The whole text, as UTF-8.
    Text(Type),
    /// Arbitrary bytes, streamed in both directions.
    Bytes,
    /// `text/event-stream`, with the type of the data. It can be [a union by
    /// name](crate::UntaggedUnion::is_of_events).
    EventStream(Type),
    /// One JSON value per line: `application/jsonl`, `application/x-ndjson`,
    /// `application/json-seq`.
    JsonLines(Type),
    /// A media type without a schema.
    Empty,
}

impl Content {
    /// Returns true if an object with these properties describes a whole event instead of its data.
    /// Besides an event's fields, frameworks give such a wrapper a `name` and a `comment`.
    pub fn is_event_wrapper<'n>(mut properties: impl Iterator<Item = &'n str> + Clone) -> bool {
        const FIELDS: [&str; 6] = ["data", "id", "event", "name", "retry", "comment"];

        properties.clone().any(|name| name == "data")
            && properties.all(|name| FIELDS.contains(&name))
    }

    /// The type of the value, unless the content is a stream.
    pub fn single_type(&self) -> Option<&Type> {
        self.value_type().filter(|_| !matches!(self, Self::EventStream(_) | Self::JsonLines(_)))
    }

    /// The type of the value, or of each value in a stream.
    pub fn value_type(&self) -> Option<&Type> {
        match self {
            Self::Json(ty)
            | Self::Text(ty)
            | Self::Form { ty, .. }
            | Self::Xml { ty, .. }
            | Self::EventStream(ty)
            | Self::JsonLines(ty) => Some(ty),
            Self::Multipart(_) | Self::Bytes | Self::Empty => None,
        }
    }
}

/// A property of a form, with the serialization that `encoding` defines for it.
#[derive(Debug, Clone, PartialEq)]
pub struct Field {
    pub wire: String,
    pub style: crate::ParameterStyle,
    pub kind: crate::Kind,
    /// For a field with JSON: the kind of its value, for callers that send it with brackets.
    pub json_kind: Option<crate::Kind>,
}

/// A part of a `multipart` body.
#[derive(Debug, Clone, PartialEq)]
pub struct Part {
    pub name: Name,
    pub docs: Docs,
    /// From `encoding`, or the default for the part's type.
    pub media_type: String,
    /// Never multipart itself.
    pub content: Content,
    /// For a part with JSON: the kind of its value, for callers that send it as texts.
    pub json_kind: Option<crate::Kind>,
    /// Whether the part can occur several times, because its schema is an array.
    pub repeated: bool,
    /// The fewest parts of a list that has any. Never below 2.
    pub min_items: Option<u64>,
    /// The most parts of a list.
    pub max_items: Option<u64>,
    /// For a request's part that's a file, or for each file of a list.
    pub file_length: FileLength,
    /// Only crates without a server have a request's `readOnly` parts.
    pub is_read_only: bool,
    /// True if the part is `writeOnly`, so `Debug` hides its value.
    pub is_write_only: bool,
    pub presence: Presence,
    pub headers: Vec<HeaderField>,
}

/// The statuses that a response documents.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Status {
    Exact(u16),
    /// The first digit of a range: 4 for `4XX`.
    Range(u8),
    /// All statuses that have no response of their own.
    Default,
}

impl Status {
    /// Its key in `responses`: `200`, `4XX` or `default`.
    pub fn key(self) -> String {
        match self {
            Self::Exact(status) => status.to_string(),
            Self::Range(hundreds) => format!("{hundreds}XX"),
            Self::Default => "default".to_owned(),
        }
    }
}

/// A header field of a response, or of a part of a form.
#[derive(Debug, Clone, PartialEq)]
pub struct HeaderField {
    pub name: Name,
    pub docs: Docs,
    pub ty: Type,
    pub kind: crate::Kind,
    /// How objects are written: `a=1,b=2` instead of `a,1,b,2`.
    pub explode: bool,
    pub presence: Presence,
}

/// A successful response.
#[derive(Debug, Clone, PartialEq)]
pub struct Response {
    /// The variant of the response enum: `Created`, `NoContent`, `Success` for `2XX`, `Other` for
    /// `default`.
    pub rust: String,
    pub status: Status,
    pub docs: Docs,
    pub origin: Origin,
    pub headers: Vec<HeaderField>,
    /// Empty if there is no response body.
    pub media: Vec<Media>,
    /// The enum over the media types, if there are several.
    pub choice: Option<String>,
}

/// An error of an operation. A response with several codes is split into one case per code.
#[derive(Debug, Clone, PartialEq)]
pub struct ErrorCase {
    /// The variant of the error enum, from the code (`ProviderBundleStale`) or the status
    /// (`BadRequest`).
    pub rust: String,
    pub status: Status,
    pub docs: Docs,
    pub origin: Origin,
    pub kind: ErrorKind,
}

#[derive(Debug, Clone, PartialEq)]
pub enum ErrorKind {
    /// An error with a code.
    Coded(ProblemId),
    /// An error whose body has no fixed code.
    Codeless {
        headers: Vec<HeaderField>,
        /// Never empty.
        media: Vec<Media>,
        /// The enum over the media types, if there are several.
        choice: Option<String>,
    },
    /// An error without a body.
    Bare { headers: Vec<HeaderField> },
}

impl ErrorKind {
    /// The media types of an error without a code. Empty for any other.
    pub fn media(&self) -> &[Media] {
        if let Self::Codeless { media, .. } = self { media } else { &[] }
    }
}
