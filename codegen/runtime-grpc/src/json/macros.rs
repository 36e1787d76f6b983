//! The implementations of serde's traits in a generated crate.

/// Implements `Serialize` and `Deserialize` for messages and enums, and declares `WellKnown`.
#[doc(hidden)]
#[macro_export]
macro_rules! proto_json {
    (
        descriptors: $descriptors:expr,
        messages: [$($message:ty = $message_name:literal,)*],
        enums: [$($enumeration:ty = $enum_name:literal,)*],
    ) => {
        /// Adds ProtoJSON support to a standalone well-known type, such as `Timestamp`, `Any` or
        /// `()`.
        ///
        /// These types are defined in other crates, so serde's traits can't be implemented for them
        /// directly.
        ///
        /// To convert a `Struct` or a `Value` to a `serde_json::Value`, call
        /// `serde_json::to_value(WellKnown(value))`. To convert it back, use
        /// `serde_json::from_value::<WellKnown<Struct>>(json)?.0`.
        #[derive(Debug, Clone, Default, PartialEq)]
        #[allow(dead_code, unreachable_pub, reason = "a program need not use all of a contract")]
        pub struct WellKnown<T>(pub T);

        #[allow(deprecated, reason = "deprecated types have JSON too")]
        const _: () = {
            use ::core::default::Default;
            use ::core::result::Result;

            use $crate::json::ReflectMessage;
            use $crate::json::serde::{Deserialize, Deserializer, Serialize, Serializer};

            static DESCRIPTORS: $crate::json::Descriptors = $crate::json::Descriptors::new($descriptors);

            impl<T: ReflectMessage> Serialize for WellKnown<T> {
                fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                    DESCRIPTORS.serialize(self.0.descriptor().full_name(), &self.0, serializer)
                }
            }

            impl<'de, T: ReflectMessage + Default> Deserialize<'de> for WellKnown<T> {
                fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                    DESCRIPTORS.deserialize(T::default().descriptor().full_name(), deserializer).map(Self)
                }
            }

            $(
                impl Serialize for $message {
                    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                        DESCRIPTORS.serialize($message_name, self, serializer)
                    }
                }

                impl<'de> Deserialize<'de> for $message {
                    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                        DESCRIPTORS.deserialize($message_name, deserializer)
                    }
                }
            )*

            $(
                impl Serialize for $enumeration {
                    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                        serializer.serialize_str(self.as_str_name())
                    }
                }

                impl<'de> Deserialize<'de> for $enumeration {
                    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                        DESCRIPTORS.deserialize_enum($enum_name, deserializer)
                    }
                }
            )*
        };
    };
}
