//! The macros in which generated code declares its types. They use whole paths, since a schema can
//! take any name.

/// Declares the struct of a kind. The documentation of the crate has an example.
#[doc(hidden)]
#[macro_export]
macro_rules! kind {
    ($(#[$meta:meta])* pub struct $name:ident { $($fields:tt)* }
        names: $group:literal $version:literal $kind:literal $plural:literal $scope:ident,
        $(spec: $spec:ty,)?
        $(status: $status:ty,)?
        definition: $definition:expr,
        schema: $schema:expr,
        whole_schema: $whole_schema:expr,
    ) => {
        $crate::__fields! { $(#[$meta])* pub struct $name { $($fields)* } }
        impl $name {
            /// The CustomResourceDefinition, as YAML.
            ///
            /// The source file's labels and annotations, such as `api-approved.kubernetes.io`, are
            /// preserved. If the file was exported from a cluster, its `status` and metadata such
            /// as `uid` and `resourceVersion` are removed so that you can reinstall it.
            pub const DEFINITION: &'static str = $definition;
            /// Creates an object without a status.
            pub fn new(name: impl ::std::convert::Into<::std::string::String> $(, spec: $spec)?) -> Self {
                let mut object = <Self as $crate::__private::Part>::zero();
                object.metadata.name = ::std::option::Option::Some(name.into());
                $(object.spec = ::std::convert::identity::<$spec>(spec);)?
                object
            }
            /// Validates the object against its schema. CEL rules require the `cel` feature.
            pub fn validate(&self) -> ::std::result::Result<(), $crate::Violations> {
                $crate::__private::validate(self)
            }
            /// Converts the object to JSON, skipping the validation that serialization performs.
            ///
            /// The result includes all required properties, even if they're still empty. To build a
            /// patch, use `merge_patch`.
            pub fn to_json(&self) -> $crate::Value {
                $crate::__private::to_json(self)
            }
        }
        impl ::std::default::Default for $name {
            /// Returns an empty object. An optional `spec` struct isn't serialized until you
            /// replace or modify it.
            fn default() -> Self {
                Self { $(spec: $crate::__private::default_spec::<Self, $spec>(),)? ..$crate::__private::Part::zero() }
            }
        }
        impl $crate::__private::Kind for $name {
            fn schema() -> &'static $crate::__private::Schema {
                static PARSED: ::std::sync::OnceLock<$crate::__private::Schema> = ::std::sync::OnceLock::new();
                PARSED.get_or_init(|| $crate::__private::Schema::parse($schema))
            }
            fn whole_schema() -> &'static str { $whole_schema }
            fn rules() -> &'static $crate::__private::Rules {
                static RULES: ::std::sync::OnceLock<$crate::__private::Rules> = ::std::sync::OnceLock::new();
                RULES.get_or_init(::std::default::Default::default)
            }
            fn rest(&self) -> &$crate::Unrecognized { &self.unrecognized }
            fn rest_mut(&mut self) -> &mut $crate::Unrecognized { &mut self.unrecognized }
        }
        impl $crate::Resource for $name {
            type DynamicType = ();
            type Scope = $crate::$scope;
            fn kind((): &()) -> ::std::borrow::Cow<'_, str> { $kind.into() }
            fn group((): &()) -> ::std::borrow::Cow<'_, str> { $group.into() }
            fn version((): &()) -> ::std::borrow::Cow<'_, str> { $version.into() }
            fn plural((): &()) -> ::std::borrow::Cow<'_, str> { $plural.into() }
            fn meta(&self) -> &$crate::ObjectMeta { &self.metadata }
            fn meta_mut(&mut self) -> &mut $crate::ObjectMeta { &mut self.metadata }
        }
        $(impl $crate::kube::core::object::HasSpec for $name {
            type Spec = $spec;
            fn spec(&self) -> &$spec { &self.spec }
            fn spec_mut(&mut self) -> &mut $spec { &mut self.spec }
        })?
        $(impl $crate::kube::core::object::HasStatus for $name {
            type Status = $status;
            fn status(&self) -> ::std::option::Option<&$status> { self.status.as_ref() }
            fn status_mut(&mut self) -> &mut ::std::option::Option<$status> { &mut self.status }
        })?
        impl<'de> $crate::__private::Deserialize<'de> for $name {
            fn deserialize<D: $crate::__private::Deserializer<'de>>(from: D) -> ::std::result::Result<Self, D::Error> {
                $crate::__private::deserialize_kind(from)
            }
        }
        impl $crate::__private::Serialize for $name {
            fn serialize<S: $crate::__private::Serializer>(&self, to: S) -> ::std::result::Result<S::Ok, S::Error> {
                $crate::__private::serialize_kind(self, to)
            }
        }
    };
}

/// Declares a struct for an object within a kind.
///
/// ```
/// counterpart_kube::structure! {
///     pub struct Port {
///         pub number: i32 = required "number",
///         pub protocol: Option<String> = optional "protocol" default protocol_or_default: String = r#""TCP""#,
///     }
/// }
/// let port: Port = serde_json::from_str(r#"{"name":"web","number":80}"#)?;
/// assert_eq!((port.number, port.protocol_or_default().as_str()), (80, "TCP"));
/// assert_eq!(port.unrecognized["name"], "web");
/// # Ok::<(), serde_json::Error>(())
/// ```
#[doc(hidden)]
#[macro_export]
macro_rules! structure {
    ($(#[$meta:meta])* pub struct $name:ident { $($fields:tt)* }) => {
        $crate::__fields! { $(#[$meta])* pub struct $name { $($fields)* } }
        impl ::std::default::Default for $name {
            fn default() -> Self { $crate::__private::Part::zero() }
        }
        $crate::__serde!($name, "an object");
    };
}

/// Declares an enum for a string with listed values.
///
/// ```
/// counterpart_kube::enumeration! {
///     pub enum Phase {
///         Ready = "ready",
///     }
/// }
/// assert_eq!(Phase::from("ready"), Phase::Ready);
/// assert_eq!(serde_json::from_str::<Phase>(r#""new""#)?, Phase::Unrecognized("new".to_owned()));
/// # Ok::<(), serde_json::Error>(())
/// ```
#[doc(hidden)]
#[macro_export]
macro_rules! enumeration {
    ($(#[$meta:meta])* pub enum $name:ident { $($(#[$doc:meta])* $variant:ident = $value:literal,)* }) => {
        $(#[$meta])*
        #[derive(Debug, Clone, PartialEq, Eq, Hash)]
        pub enum $name {
            $($(#[$doc])* $variant,)*
            /// A value that isn't listed in this version of the CRD.
            Unrecognized(::std::string::String),
        }
        impl $name {
            /// Returns the value's serialized form.
            pub fn as_str(&self) -> &str {
                match self {
                    $(Self::$variant => $value,)*
                    Self::Unrecognized(text) => text,
                }
            }
        }
        impl ::std::convert::From<&str> for $name {
            fn from(text: &str) -> Self {
                match text {
                    $($value => Self::$variant,)*
                    _ => Self::Unrecognized(text.to_owned()),
                }
            }
        }
        impl ::std::fmt::Display for $name {
            fn fmt(&self, f: &mut ::std::fmt::Formatter<'_>) -> ::std::fmt::Result {
                f.pad(self.as_str())
            }
        }
        impl $crate::__private::Part for $name {
            fn read(value: &$crate::Value) -> ::std::option::Option<$crate::__private::Read<Self>> {
                ::std::option::Option::Some($crate::__private::Read::exact(value.as_str()?.into()))
            }
            fn write(&self) -> $crate::Value { self.as_str().into() }
            fn zero() -> Self { "".into() }
        }
        $crate::__serde!($name, "a string");
    };
}

/// Names the place of each type in the schema of its kind, as a JSON pointer.
///
/// The choice is made here, because in the code of a build script a `cfg` would refer to the
/// features of the user's crate.
#[cfg(feature = "schemars")]
#[doc(hidden)]
#[macro_export]
macro_rules! json_schemas {
    ($kind:ident { $($name:ident = $pointer:literal,)* }) => { $(
        impl $crate::__private::schemars::JsonSchema for $name {
            fn schema_name() -> ::std::borrow::Cow<'static, str> { ::std::stringify!($name).into() }
            fn schema_id() -> ::std::borrow::Cow<'static, str> {
                ::std::concat!(::std::module_path!(), "::", ::std::stringify!($name)).into()
            }
            fn json_schema(_: &mut $crate::__private::schemars::SchemaGenerator) -> $crate::__private::schemars::Schema {
                $crate::__private::json_schema::<$kind>($pointer)
            }
        }
    )* };
}

#[cfg(not(feature = "schemars"))]
#[doc(hidden)]
#[macro_export]
macro_rules! json_schemas {
    ($($places:tt)*) => {};
}

#[doc(hidden)]
#[macro_export]
macro_rules! __fields {
    ($(#[$meta:meta])* pub struct $name:ident {
        $($(#[$doc:meta])* pub $field:ident: $type:ty = $presence:ident $property:literal
            $(default $method:ident: $inner:ty = $default:literal)?,)*
    }) => {
        $(#[$meta])*
        #[derive(Debug, Clone)]
        pub struct $name {
            $($(#[$doc])* pub $field: $type,)*
            /// Any data that doesn't fit the other fields. It's preserved on serialization.
            pub unrecognized: $crate::Unrecognized,
        }
        $($(impl $name {
            #[doc = concat!("Returns `", stringify!($field), "`, or the API server's default.")]
            pub fn $method(&self) -> $inner { $crate::__private::or_default(self.$field.as_ref(), $default) }
        })?)*
        impl $crate::__private::Part for $name {
            fn read(value: &$crate::Value) -> ::std::option::Option<$crate::__private::Read<Self>> {
                let reader = &mut $crate::__private::Reader::new(value)?;
                let part = Self { $($field: reader.$presence($property),)* unrecognized: reader.finish() };
                ::std::option::Option::Some($crate::__private::Read::exact(part))
            }
            fn write(&self) -> $crate::Value {
                let writer = &mut $crate::__private::Writer::new(&self.unrecognized);
                $(writer.$presence($property, &self.$field);)*
                writer.finish()
            }
            fn zero() -> Self {
                Self { $($field: $crate::__private::Part::zero(),)* unrecognized: ::std::default::Default::default() }
            }
            #[inline]
            fn placeholder() -> Self {
                let mut part: Self = $crate::__private::Part::zero();
                part.unrecognized.mark_as_placeholder();
                part
            }
            #[inline]
            fn is_placeholder(&self) -> bool { self.unrecognized.is_placeholder() }
        }
        impl ::std::cmp::PartialEq for $name {
            /// Two values are equal if they serialize to the same JSON.
            fn eq(&self, other: &Self) -> bool {
                $crate::__private::Part::write(self) == $crate::__private::Part::write(other)
            }
        }
    };
}

#[doc(hidden)]
#[macro_export]
macro_rules! __serde {
    ($name:ident, $expected:literal) => {
        impl<'de> $crate::__private::Deserialize<'de> for $name {
            fn deserialize<D: $crate::__private::Deserializer<'de>>(
                from: D,
            ) -> ::std::result::Result<Self, D::Error> {
                $crate::__private::deserialize(from, $expected)
            }
        }
        impl $crate::__private::Serialize for $name {
            fn serialize<S: $crate::__private::Serializer>(
                &self,
                to: S,
            ) -> ::std::result::Result<S::Ok, S::Error> {
                $crate::__private::Serialize::serialize(&$crate::__private::Part::write(self), to)
            }
        }
    };
}
