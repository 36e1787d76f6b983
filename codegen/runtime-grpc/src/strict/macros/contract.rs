//! Error codes and methods.

/// Declares the error codes of a service: `NOT_FOUND "NOT_FOUND" = 2, status 5, retry Never;`.
#[doc(hidden)]
#[macro_export]
macro_rules! codes {
    ($($(#[$docs:meta])* $name:ident $wire:literal = $number:literal, status $status:literal, retry $retry:ident;)*) => {
        $($(#[$docs])*
        pub static $name: $crate::Code = $crate::Code {
            name: $wire,
            number: $number,
            status: $status,
            retry: $crate::RetryRule::$retry,
        };)*

        /// All error codes.
        pub static ALL: &[&$crate::Code] = &[$(&$name),*];
    };
}

/// Declares the methods of a service, and tables of all of them.
#[doc(hidden)]
#[macro_export]
macro_rules! methods {
    (
        $service:literal in $domain:literal
        $($(#[$docs:meta])* $name:ident $method:literal ($operation:literal, $major:literal, $minor:literal $(,)?) $effect:ident
            within $seconds:literal [$($code:ident),* $(,)?];)*
    ) => {
        $($(#[$docs])*
        pub static $name: $crate::Method = $crate::Method {
            service: $service,
            name: $method,
            operation: $operation,
            version: ($major, $minor),
            effect: $crate::Effect::$effect,
            timeout: ::core::time::Duration::from_secs($seconds),
            codes: &[$(&code::$code),*],
            service_codes: code::ALL,
            domain: $domain,
        };)*

        /// All methods, in declaration order.
        pub static METHODS: &[&$crate::Method] = &[$(&$name),*];

        /// Each method paired with each of its error codes.
        pub static TAXONOMY: &[(&$crate::Method, &$crate::Code)] = &[$($((&$name, &code::$code),)*)*];

        /// The default timeouts, keyed by operation name.
        pub static TIMEOUTS: &[(&str, ::core::time::Duration)] =
            &[$(($operation, ::core::time::Duration::from_secs($seconds))),*];
    };
}
