//! Validation of messages from other crates, for which generated code cannot implement
//! [`Validate`](super::Validate).

use prost::Message;

/// The value in a wrapper such as `google.protobuf.Int32Value`.
///
/// The other crate can have it as a primitive, like prost, or as a struct, like pbjson-types. Both
/// have the same encoding.
pub fn unwrapped<T: Message + Default>(wrapper: &impl Message) -> T {
    T::decode(wrapper.encode_to_vec().as_slice()).unwrap_or_default()
}

/// Declares a type for which generated code can implement the trait, and the codec with which a
/// strict service checks such requests.
#[doc(hidden)]
#[macro_export]
macro_rules! extern_validation {
    () => {
        /// Wraps a message defined in another crate, so you can validate it with
        /// `Extern(&message).validate()`.
        #[derive(Debug)]
        pub struct Extern<'m, M>(pub &'m M);

        #[doc(hidden)]
        #[derive(Debug)]
        pub struct ExternCodec;

        impl ExternCodec {
            /// tonic's code creates its codec by calling a function of this name.
            pub fn default<R, Q>() -> $crate::__private::ServerCodec<R, Q>
            where
                for<'m> Extern<'m, Q>: $crate::validation::Validate,
            {
                $crate::__private::ServerCodec::checking(|message| {
                    $crate::validation::Validate::validate(&Extern(message))
                })
            }
        }
    };
}
