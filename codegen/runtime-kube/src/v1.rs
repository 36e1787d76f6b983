//! Kinds with the shapes of the interface `V1`: a `spec`, a `status` and nothing else.

use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::kind::expect_kind;
use crate::{ObjectMeta, Resource};

/// An object as JSON. Lists may omit kind and version of their items.
#[doc(hidden)]
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Incoming<S, T> {
    api_version: Option<String>,
    kind: Option<String>,
    #[serde(default)]
    pub metadata: ObjectMeta,
    pub spec: S,
    pub status: Option<T>,
}

impl<'de, S: Deserialize<'de>, T: Deserialize<'de>> Incoming<S, T> {
    /// Reads an object, and rejects those of another kind.
    pub fn read<K: Resource<DynamicType = ()>, D: Deserializer<'de>>(
        deserializer: D,
    ) -> Result<Self, D::Error> {
        let read = Self::deserialize(deserializer)?;
        expect_kind::<K>(read.api_version.as_deref(), read.kind.as_deref())
            .map_err(D::Error::custom)?;
        Ok(read)
    }
}

/// An object that is written as JSON.
#[doc(hidden)]
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Outgoing<'a, S, T> {
    api_version: String,
    kind: String,
    metadata: &'a ObjectMeta,
    spec: &'a S,
    #[serde(skip_serializing_if = "Option::is_none")]
    status: &'a Option<T>,
}

impl<'a, S: Serialize, T: Serialize> Outgoing<'a, S, T> {
    pub fn write<K: Resource<DynamicType = ()>, W: Serializer>(
        metadata: &'a ObjectMeta,
        spec: &'a S,
        status: &'a Option<T>,
        serializer: W,
    ) -> Result<W::Ok, W::Error> {
        let api_version = K::api_version(&()).into_owned();
        let kind = K::kind(&()).into_owned();
        Self { api_version, kind, metadata, spec, status }.serialize(serializer)
    }
}

/// Declares the struct of a kind. `definition` can be omitted for kinds that the API server has by
/// itself.
///
/// ```
/// counterpart_kube::custom_resource! {
///     /// A greeting.
///     pub struct Greeting: "example.com" "v1" "greetings" ClusterResourceScope {
///         spec: String,
///         status: String,
///         definition: "kind: CustomResourceDefinition",
///     }
/// }
/// let greeting = Greeting::new("morning", "Good morning".to_owned());
/// let json = serde_json::to_value(&greeting)?;
/// assert_eq!(json["apiVersion"], "example.com/v1");
/// assert_eq!(serde_json::from_value::<Greeting>(json)?, greeting);
/// let error = serde_json::from_str::<Greeting>(r#"{"kind":"Farewell","spec":""}"#).unwrap_err();
/// assert!(error.to_string().contains("found `example.com/v1 Farewell`"));
/// # Ok::<(), serde_json::Error>(())
/// ```
#[doc(hidden)]
#[macro_export]
macro_rules! custom_resource {
    ($(#[$meta:meta])* pub struct $kind:ident: $group:literal $version:literal $plural:literal $scope:ident {
        spec: $spec:ty,
        status: $status:ty,
        $(definition: $definition:expr,)?
    }) => {
        $(#[$meta])*
        #[derive(Debug, Clone, PartialEq)]
        pub struct $kind {
            /// The object's metadata, such as its name and labels.
            pub metadata: $crate::ObjectMeta,
            /// The desired state.
            pub spec: $spec,
            /// The observed state.
            pub status: ::std::option::Option<$status>,
        }
        impl $kind {
            $(/// The CustomResourceDefinition, as YAML.
            pub const DEFINITION: &'static str = $definition;)?
            /// Creates an object without a status.
            pub fn new(name: impl ::std::convert::Into<::std::string::String>, spec: $spec) -> Self {
                let metadata = $crate::ObjectMeta { name: Some(name.into()), ..::std::default::Default::default() };
                Self { metadata, spec, status: None }
            }
        }
        impl $crate::Resource for $kind {
            type DynamicType = ();
            type Scope = $crate::$scope;
            fn kind((): &()) -> ::std::borrow::Cow<'_, str> { stringify!($kind).into() }
            fn group((): &()) -> ::std::borrow::Cow<'_, str> { $group.into() }
            fn version((): &()) -> ::std::borrow::Cow<'_, str> { $version.into() }
            fn plural((): &()) -> ::std::borrow::Cow<'_, str> { $plural.into() }
            fn meta(&self) -> &$crate::ObjectMeta { &self.metadata }
            fn meta_mut(&mut self) -> &mut $crate::ObjectMeta { &mut self.metadata }
        }
        impl<'de> $crate::__private::Deserialize<'de> for $kind {
            fn deserialize<D: $crate::__private::Deserializer<'de>>(deserializer: D) -> ::std::result::Result<Self, D::Error> {
                let $crate::Incoming { metadata, spec, status, .. } = $crate::Incoming::read::<Self, D>(deserializer)?;
                Ok(Self { metadata, spec, status })
            }
        }
        impl $crate::__private::Serialize for $kind {
            fn serialize<S: $crate::__private::Serializer>(&self, serializer: S) -> ::std::result::Result<S::Ok, S::Error> {
                $crate::Outgoing::write::<Self, S>(&self.metadata, &self.spec, &self.status, serializer)
            }
        }
    };
}
