//! The structure of OpenAPI documents, as far as it is needed to find and copy references.

/// The keys of a path item that map other HTTP methods to operations. Documents before OpenAPI 3.2
/// use the extension.
pub const ADDITIONAL_OPERATIONS: [&str; 2] = ["additionalOperations", "x-oai-additionalOperations"];

/// The kind of value at a position of the document.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Place {
    Root,
    Components,
    /// A map or list of objects.
    All(Kind),
    One(Kind),
    /// Anything else, such as `info`. References are replaced with their target.
    Prose,
    /// Example data, in which `$ref` has no meaning.
    Data,
}

/// A type of object that OpenAPI defines.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Kind {
    Callback,
    Discriminator,
    Encoding,
    Example,
    Header,
    Link,
    MediaType,
    Operation,
    Parameter,
    PathItem,
    RequestBody,
    Response,
    Schema,
    SecurityScheme,
}

impl Kind {
    /// The section of `components` for this kind.
    pub const fn section(self) -> Option<&'static str> {
        Some(match self {
            Self::Callback => "callbacks",
            Self::Example => "examples",
            Self::Header => "headers",
            Self::Link => "links",
            Self::Parameter => "parameters",
            Self::RequestBody => "requestBodies",
            Self::Response => "responses",
            Self::Schema => "schemas",
            Self::SecurityScheme => "securitySchemes",
            Self::Discriminator
            | Self::Encoding
            | Self::MediaType
            | Self::Operation
            | Self::PathItem => return None,
        })
    }
}

impl Place {
    /// The kind of an entry of this value.
    #[must_use]
    pub fn member(self, name: &str) -> Self {
        match self {
            Self::Root => match name {
                "paths" | "x-ms-paths" | "webhooks" | "x-webhooks" => Self::All(Kind::PathItem),
                "components" => Self::Components,
                name => prose(name),
            },
            Self::Components => component(name),
            Self::All(kind) => Self::One(kind),
            Self::One(kind) => kind.member(name),
            Self::Prose => prose(name),
            Self::Data => Self::Data,
        }
    }

    /// Like [`member`](Self::member), but also knows the keywords that only Swagger 2.0 and older
    /// JSON Schema drafts have.
    #[must_use]
    pub fn member_in_any_version(self, name: &str) -> Self {
        match (self, name) {
            (Self::Root, "definitions") | (Self::One(Kind::Schema), "dependencies") => {
                Self::All(Kind::Schema)
            }
            (Self::Root, "parameters" | "responses") => component(name),
            (Self::Root, "securityDefinitions") => Self::All(Kind::SecurityScheme),
            (Self::One(Kind::Response), "schema")
            | (Self::One(Kind::Parameter | Kind::Header), "items") => Self::One(Kind::Schema),
            _ => self.member(name),
        }
    }

    /// The kind of an array item of this value.
    #[must_use]
    pub const fn item(self) -> Self {
        match self {
            // Before OpenAPI 3.1, tools also accepted an array in `items`.
            Self::All(kind) | Self::One(kind) => Self::One(kind),
            Self::Root | Self::Components | Self::Prose => Self::Prose,
            Self::Data => Self::Data,
        }
    }
}

fn prose(name: &str) -> Place {
    let data = matches!(
        name,
        "example" | "default" | "enum" | "const" | "value" | "dataValue" | "examples"
    ) || name.starts_with("x-");
    if data { Place::Data } else { Place::Prose }
}

fn component(name: &str) -> Place {
    const KINDS: &[Kind] = &[
        Kind::Callback,
        Kind::Example,
        Kind::Header,
        Kind::Link,
        Kind::Parameter,
        Kind::RequestBody,
        Kind::Response,
        Kind::Schema,
        Kind::SecurityScheme,
    ];
    match name {
        "pathItems" => return Place::All(Kind::PathItem),
        "mediaTypes" => return Place::All(Kind::MediaType),
        _ => {}
    }
    KINDS
        .iter()
        .find(|kind| kind.section() == Some(name))
        .map_or_else(|| prose(name), |kind| Place::All(*kind))
}

impl Kind {
    /// The kind of an entry of such an object.
    fn member(self, name: &str) -> Place {
        match (self, name) {
            (Self::PathItem | Self::Operation, "parameters") => Place::All(Self::Parameter),
            (Self::PathItem, "summary" | "description" | "servers") => Place::Prose,
            (Self::PathItem, name) if ADDITIONAL_OPERATIONS.contains(&name) => {
                Place::All(Self::Operation)
            }
            (_, name) if name.starts_with("x-") => Place::Data,
            (Self::PathItem, _) => Place::One(Self::Operation),
            (Self::Callback, _) => Place::One(Self::PathItem),
            (Self::Operation, "requestBody") => Place::One(Self::RequestBody),
            (Self::Operation, "responses") => Place::All(Self::Response),
            (Self::Operation, "callbacks") => Place::All(Self::Callback),
            (Self::RequestBody | Self::Response | Self::Parameter | Self::Header, "content") => {
                Place::All(Self::MediaType)
            }
            (Self::Response | Self::Encoding, "headers") => Place::All(Self::Header),
            (Self::Response, "links") => Place::All(Self::Link),
            (Self::MediaType, "encoding") => Place::All(Self::Encoding),
            (Self::MediaType | Self::Parameter | Self::Header, "schema")
            | (Self::MediaType, "itemSchema") => Place::One(Self::Schema),
            (Self::MediaType | Self::Parameter | Self::Header, "examples") => {
                Place::All(Self::Example)
            }
            (Self::Schema, name) => of_schema(name),
            (_, name) => prose(name),
        }
    }
}

fn of_schema(keyword: &str) -> Place {
    match keyword {
        "properties" | "patternProperties" | "$defs" | "definitions" | "dependentSchemas"
        | "allOf" | "anyOf" | "oneOf" | "prefixItems" => Place::All(Kind::Schema),
        "items"
        | "additionalProperties"
        | "not"
        | "if"
        | "then"
        | "else"
        | "contains"
        | "propertyNames"
        | "unevaluatedProperties"
        | "unevaluatedItems"
        | "additionalItems"
        | "contentSchema" => Place::One(Kind::Schema),
        "discriminator" => Place::One(Kind::Discriminator),
        name => prose(name),
    }
}
