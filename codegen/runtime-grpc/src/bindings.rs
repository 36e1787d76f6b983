//! The rules of `google.api.http` as generated code declares them.
//!
//! They need no feature, because the code of a build script cannot know the features of this crate.

use crate::field_guards::FieldGuards;

/// The REST routes for a contract's methods. Generated crates export them as `REST_BINDINGS`.
#[derive(Debug, Clone, Copy)]
pub struct RestBindings {
    #[doc(hidden)]
    pub file_descriptor_set: &'static [u8],
    #[doc(hidden)]
    pub bindings: &'static [Binding],
    #[doc(hidden)]
    pub field_guards: FieldGuards,
}

/// One rule, which the generator has checked.
#[derive(Debug, Clone, Copy)]
pub struct Binding {
    /// `/package.Service/Method`
    pub grpc_path: &'static str,
    /// `*` stands for every method.
    pub http_method: &'static str,
    /// The template of the path.
    pub template: &'static str,
    /// A field of the request, `*` for all of it, or empty.
    pub body: &'static str,
    /// A field of the response, or empty for all of it.
    pub response_body: &'static str,
}

/// Lists the rules of a contract.
#[doc(hidden)]
#[macro_export]
macro_rules! rest_bindings {
    ($set:ident; $($routes:tt)*) => {{
        const NO_GUARDS: $crate::__private::FieldGuards = $crate::__private::FieldGuards::NONE;
        $crate::rest_bindings!($set with NO_GUARDS; $($routes)*)
    }};
    ($set:ident with $guards:ident; $($http_method:literal $template:literal => $path:literal $(body $body:literal)? $(response $response:literal)?,)*) => {
        $crate::RestBindings {
            file_descriptor_set: $set,
            field_guards: $guards,
            bindings: &[$($crate::__private::Binding {
                grpc_path: $path,
                http_method: $http_method,
                template: $template,
                body: ::core::concat!($($body)?),
                response_body: ::core::concat!($($response)?),
            },)*],
        }
    };
}
