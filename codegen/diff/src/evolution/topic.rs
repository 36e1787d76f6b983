//! The names of facts.
//!
//! Verdicts depend on a [`Topic`], never on its text. That text is a key, which is hashed into the
//! IDs that users store. To change what's displayed, see `labels`.

use std::borrow::Cow;
use std::fmt;

use crate::constraints::Keyword;

macro_rules! topics {
    ($($(#[$docs:meta])* $topic:ident = $words:literal,)*) => {
        /// What a fact is about.
        #[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub(super) enum Topic {
            $($(#[$docs])* $topic,)*
            /// In a schema of OpenAPI, the node has a constraint for each value of such a fact.
            Keyword(Keyword),
            /// `dependentRequired` of this property.
            Dependency(String),
            /// The style of this field of a form.
            FieldStyle(String),
            /// The response that generated code sends by itself, on an occasion in words.
            Refusal(String),
            /// The code for a request that a policy rejects, with the cause in words.
            Rejection(String),
            /// A fact without a rule of its own.
            Other(Cow<'static, str>),
        }

        impl fmt::Display for Topic {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                match self {
                    $(Self::$topic => f.write_str($words),)*
                    Self::Keyword(keyword) => f.write_str(keyword_words(*keyword)),
                    Self::Dependency(name) => write!(f, "dependency of `{name}` on"),
                    Self::FieldStyle(name) => write!(f, "style of `{name}`"),
                    Self::Refusal(occasion) => write!(f, "response to {occasion}"),
                    Self::Rejection(cause) => write!(f, "problem code that rejects {cause}"),
                    Self::Other(words) => f.write_str(words),
                }
            }
        }
    };
}

topics! {
    // Schemas.
    Quoted = "accepted as a string",
    Trimmed = "trimmed before it is checked",
    Secret = "secret",
    /// `additionalProperties: false`
    Closed = "closed to properties that it does not name",
    ClosedItems = "closed to further items",
    Never = "closed to every value",
    UniqueBy = "property that makes items unique",
    /// `required` as an assertion, apart from the properties.
    RequiredProperty = "required property",
    Discriminator = "discriminator",
    OpenDiscriminator = "open to other values of its discriminator",

    // Properties, parameters, headers and media types.
    Nullable = "nullable",
    Required = "required",
    RequiredInRequests = "required in requests",
    RequiredInResponses = "required in responses",
    ReadOnly = "read-only",
    WriteOnly = "write-only",
    Default = "default",
    KnownValue = "known value",
    Unenforced = "unenforced keyword",
    /// The name of a path parameter, which is not sent.
    Name = "name",
    Style = "style",
    AllowEmpty = "allowed to be empty",
    AllowReserved = "allowed to hold reserved characters",
    MediaType = "media type",
    Content = "content",
    Repeatable = "repeatable",
    /// The number of a field of protocol buffers.
    FieldNumber = "number",

    // Operations and their errors.
    OperationId = "operation id",
    Method = "method",
    Path = "path",
    FixedQuery = "fixed query parameter",
    Webhook = "a webhook",
    Server = "server",
    Callback = "callback",
    Authentication = "authentication",
    Handler = "handler",
    BodyLimit = "maximum size of the request body",
    LimitChecker = "checker of the request body's limits",
    Permission = "required permission",
    ItemPermission = "permission that filters the items",
    OrderOfChecks = "checks",
    OrderOfParameters = "parameters",
    OrderOfRejections = "rejected properties",
    Advice = "advice to clients",
    Effect = "effect of the failed request",
    /// The only fact of a part that is not supported.
    Fingerprint = "fingerprint",

    // Remarks.
    Deprecated = "deprecated",
    RustName = "Rust name",
    RustType = "Rust type",
}

impl Topic {
    /// The fact that decides whether two schemas are compared part by part.
    pub(super) const TYPE: Self = Self::Keyword(Keyword::Type);
    pub(super) const ENUM: Self = Self::Keyword(Keyword::Enum);
    pub(super) const RUST_VARIANT: Self = Self::Other(Cow::Borrowed("Rust variant"));
    pub(super) const STRING_ENCODING: Self = Self::Other(Cow::Borrowed("encoding of strings"));

    /// The remark with the Rust variant for an `enum` value, which is given as JSON.
    pub(super) fn rust_name_of(value: &str) -> Self {
        format!("Rust name of {value}").into()
    }
}

impl From<Keyword> for Topic {
    fn from(keyword: Keyword) -> Self {
        Self::Keyword(keyword)
    }
}

impl From<&'static str> for Topic {
    fn from(words: &'static str) -> Self {
        Self::Other(words.into())
    }
}

impl From<String> for Topic {
    fn from(words: String) -> Self {
        Self::Other(words.into())
    }
}

fn keyword_words(keyword: Keyword) -> &'static str {
    match keyword {
        Keyword::Type => "type",
        Keyword::Enum => "value",
        Keyword::Minimum => "minimum",
        Keyword::Maximum => "maximum",
        Keyword::MultipleOf => "`multipleOf`",
        Keyword::MinLength => "minimum length",
        Keyword::MaxLength => "maximum length",
        Keyword::Pattern => "pattern",
        Keyword::Format => "format",
        Keyword::MinItems => "minimum number of items",
        Keyword::MaxItems => "maximum number of items",
        Keyword::UniqueItems => "limited to unique items",
        Keyword::MinProperties => "minimum number of properties",
        Keyword::MaxProperties => "maximum number of properties",
    }
}
