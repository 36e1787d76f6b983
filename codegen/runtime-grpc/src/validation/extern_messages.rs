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

/// Declares a type for which generated code can implement the trait.
#[doc(hidden)]
#[macro_export]
macro_rules! extern_validation {
    () => {
        /// Wraps a message defined in another crate, so you can validate it with
        /// `Extern(&message).validate()`.
        #[derive(Debug)]
        pub struct Extern<'m, M>(pub &'m M);
    };
}
