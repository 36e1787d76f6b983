//! A table of all schema keywords, with how each is lowered.

use super::type_set::TypeSet;
use counterpart_document::load::Version;

/// How a keyword is lowered.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Treatment {
    /// To a Rust type.
    Modelled,
    /// To an assertion.
    Asserted,
    /// Not at all, because it does not restrict values, or was resolved before.
    Annotation,
    /// Not supported, and reported.
    Unsupported,
}

/// The first version of OpenAPI with a keyword.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Since {
    Always,
    From31,
}

macro_rules! keywords {
    ($($variant:ident = $name:literal, $since:ident, $treatment:ident;)*) => {
        #[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
        pub(crate) enum Keyword {
            $(#[doc = $name] $variant,)*
        }

        impl Keyword {
            pub(crate) const ALL: &[Self] = &[$(Self::$variant),*];

            pub(crate) fn named(name: &str) -> Option<Self> {
                Some(match name {
                    $($name => Self::$variant,)*
                    _ => return None,
                })
            }

            pub(crate) fn name(self) -> &'static str {
                match self {
                    $(Self::$variant => $name,)*
                }
            }

            pub(crate) fn treatment(self) -> Treatment {
                match self {
                    $(Self::$variant => Treatment::$treatment,)*
                }
            }

            fn since(self) -> Since {
                match self {
                    $(Self::$variant => Since::$since,)*
                }
            }
        }
    };
}

keywords! {
    // References and identifiers.
    Ref = "$ref", Always, Modelled;
    DynamicRef = "$dynamicRef", From31, Modelled;
    RecursiveRef = "$recursiveRef", From31, Unsupported;
    Defs = "$defs", From31, Annotation;
    Definitions = "definitions", From31, Annotation;
    Id = "$id", From31, Annotation;
    Schema = "$schema", From31, Annotation;
    Anchor = "$anchor", From31, Annotation;
    DynamicAnchor = "$dynamicAnchor", From31, Annotation;
    RecursiveAnchor = "$recursiveAnchor", From31, Annotation;
    Comment = "$comment", From31, Annotation;
    Vocabulary = "$vocabulary", From31, Annotation;
    // All types.
    Type = "type", Always, Modelled;
    Nullable = "nullable", Always, Modelled;
    Enum = "enum", Always, Modelled;
    Const = "const", From31, Modelled;
    // Numbers.
    Minimum = "minimum", Always, Modelled;
    Maximum = "maximum", Always, Modelled;
    ExclusiveMinimum = "exclusiveMinimum", Always, Modelled;
    ExclusiveMaximum = "exclusiveMaximum", Always, Modelled;
    MultipleOf = "multipleOf", Always, Modelled;
    // Strings.
    Format = "format", Always, Modelled;
    MinLength = "minLength", Always, Modelled;
    MaxLength = "maxLength", Always, Modelled;
    Pattern = "pattern", Always, Modelled;
    ContentEncoding = "contentEncoding", From31, Modelled;
    ContentMediaType = "contentMediaType", From31, Annotation;
    ContentSchema = "contentSchema", From31, Annotation;
    // Arrays.
    Items = "items", Always, Modelled;
    PrefixItems = "prefixItems", From31, Modelled;
    MinItems = "minItems", Always, Modelled;
    MaxItems = "maxItems", Always, Modelled;
    UniqueItems = "uniqueItems", Always, Modelled;
    Contains = "contains", From31, Asserted;
    MinContains = "minContains", From31, Asserted;
    MaxContains = "maxContains", From31, Asserted;
    UnevaluatedItems = "unevaluatedItems", From31, Asserted;
    // Objects.
    Properties = "properties", Always, Modelled;
    Required = "required", Always, Modelled;
    AdditionalProperties = "additionalProperties", Always, Modelled;
    PatternProperties = "patternProperties", From31, Modelled;
    PropertyNames = "propertyNames", From31, Asserted;
    MinProperties = "minProperties", Always, Modelled;
    MaxProperties = "maxProperties", Always, Modelled;
    DependentRequired = "dependentRequired", From31, Asserted;
    DependentSchemas = "dependentSchemas", From31, Asserted;
    Dependencies = "dependencies", From31, Asserted;
    UnevaluatedProperties = "unevaluatedProperties", From31, Asserted;
    // Combinations of schemas.
    AllOf = "allOf", Always, Modelled;
    OneOf = "oneOf", Always, Modelled;
    AnyOf = "anyOf", Always, Modelled;
    Not = "not", Always, Asserted;
    If = "if", From31, Asserted;
    Then = "then", From31, Asserted;
    Else = "else", From31, Asserted;
    Discriminator = "discriminator", Always, Modelled;
    // Documentation and annotations.
    Title = "title", Always, Annotation;
    Description = "description", Always, Annotation;
    Default = "default", Always, Modelled;
    Example = "example", Always, Annotation;
    Examples = "examples", From31, Annotation;
    Deprecated = "deprecated", Always, Annotation;
    ReadOnly = "readOnly", Always, Modelled;
    WriteOnly = "writeOnly", Always, Modelled;
    ExternalDocs = "externalDocs", Always, Annotation;
    Xml = "xml", Always, Unsupported;
}

/// Returns true if some version of OpenAPI has this schema keyword.
pub(crate) fn is_keyword(name: &str) -> bool {
    Keyword::named(name).is_some()
}

/// Supported extensions.
pub(in crate::lower::schema) mod extension {
    /// With the properties `trim`, `secret` and `unique-by`.
    pub(in crate::lower::schema) const COUNTERPART: &str = "x-counterpart";
    /// Names for the values of `enum`.
    pub(in crate::lower::schema) const NAMES: &[&str] =
        &["x-enum-varnames", "x-enumNames", "x-enum-names"];
    /// Descriptions for the values of `enum`.
    pub(in crate::lower::schema) const DESCRIPTIONS: &[&str] =
        &["x-enum-descriptions", "x-enumDescriptions"];
}

impl Keyword {
    pub(crate) fn exists_in(self, version: Version) -> bool {
        match self.since() {
            Since::Always => true,
            Since::From31 => version != Version::V3_0,
        }
    }

    /// The types whose values the keyword restricts; `None` if it applies to all types.
    pub(crate) fn restricts(self) -> Option<TypeSet> {
        match self {
            Self::Minimum
            | Self::Maximum
            | Self::ExclusiveMinimum
            | Self::ExclusiveMaximum
            | Self::MultipleOf => Some(TypeSet::NUMBER),
            Self::MinLength | Self::MaxLength | Self::Pattern | Self::ContentEncoding => {
                Some(TypeSet::STRING)
            }
            Self::Items
            | Self::PrefixItems
            | Self::MinItems
            | Self::MaxItems
            | Self::UniqueItems => Some(TypeSet::ARRAY),
            Self::Properties
            | Self::PatternProperties
            | Self::AdditionalProperties
            | Self::PropertyNames
            | Self::Required
            | Self::MinProperties
            | Self::MaxProperties => Some(TypeSet::OBJECT),
            _ => None,
        }
    }

    /// Returns `true` if the keyword neither restricts values nor changes the type.
    pub(crate) fn is_annotation(self) -> bool {
        self.treatment() == Treatment::Annotation
            || matches!(self, Self::Default | Self::ReadOnly | Self::WriteOnly | Self::Xml)
    }
}
