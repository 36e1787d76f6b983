//! The content of facts in typed form. Facts are compared as texts and make the sentences; verdicts
//! read this instead.

use std::collections::BTreeSet;

use counterpart_model::{Literal, ParameterStyle};

use super::graph::NodeId;
use super::topic::Topic;
use crate::constraints::{Constraints, JsonTypes};

/// Each kind of node uses only some of the fields.
#[derive(Debug, Default)]
pub(super) struct Data {
    /// Set for the schemas of OpenAPI.
    pub kind: Option<Kind>,
    pub constraints: Constraints,
    /// The properties that an assertion `required` lists.
    pub required: Vec<String>,
    /// The properties that `dependentRequired` names.
    pub dependent: Vec<String>,
    pub discriminator: Option<String>,
    pub default: Option<Box<Literal>>,
    /// Of a parameter, unless it has `content`.
    pub style: Option<ParameterStyle>,
    /// The parameters that an exploded object in a query is sent as, by their names on the wire.
    pub exploded: Option<Vec<(String, NodeId)>>,
    /// Of a problem, or the comma-separated list of a multipart field.
    pub media_type: Option<String>,
    /// In bytes.
    pub body_limit: Option<u64>,
    /// The [`Topic::Refusal`]s whose response has a code.
    pub coded_refusals: BTreeSet<Topic>,
    /// True if the URL of a server has no path.
    pub has_server_at_root: bool,
}

/// The type of a schema.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Any,
    Null,
    Boolean,
    Integer,
    Number,
    String,
    Array,
    Object,
    OneOf,
    AnyOf,
}

impl Kind {
    pub(super) fn words(self) -> &'static str {
        match self {
            Self::Any => "any value",
            Self::Null => "null",
            Self::Boolean => "boolean",
            Self::Integer => "integer",
            Self::Number => "number",
            Self::String => "string",
            Self::Array => "array",
            Self::Object => "object",
            Self::OneOf => "oneOf",
            Self::AnyOf => "anyOf",
        }
    }

    pub(super) fn types(self) -> JsonTypes {
        match self {
            Self::Any | Self::OneOf | Self::AnyOf => JsonTypes::ANY,
            Self::Null => JsonTypes::NULL,
            Self::Boolean => JsonTypes::BOOLEAN,
            Self::Integer => JsonTypes::INTEGER,
            Self::Number => JsonTypes::NUMBER,
            Self::String => JsonTypes::STRING,
            Self::Array => JsonTypes::ARRAY,
            Self::Object => JsonTypes::OBJECT,
        }
    }

    pub(super) fn is_scalar(self) -> bool {
        matches!(self, Self::Boolean | Self::Integer | Self::Number | Self::String)
    }

    pub(super) fn is_union(self) -> bool {
        matches!(self, Self::OneOf | Self::AnyOf)
    }
}
