//! Validation of messages from other crates, for which generated code cannot implement [`Validate`](super::Validate).

/// Declares the wrapper for which it can, and the codec with which a strict service checks such requests.
#[doc(hidden)]
#[macro_export]
macro_rules! extern_validation {
    () => {
        /// A message of another crate. `Extern(&message).validate()` checks its rules.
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
