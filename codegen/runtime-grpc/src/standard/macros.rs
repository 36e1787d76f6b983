//! The declarations in generated code.

/// Declares the struct of an error.
///
/// ```text
/// LeaseNotFound = NotFound { reason: "NO_LEASE", } new(message)
/// Closed = Unavailable { message: "closed", } new("closed")
/// Declined = Aborted { detail: "shop.Decline", } new(message) with types::shop::Decline
/// ```
#[doc(hidden)]
#[macro_export]
macro_rules! declared_error {
    (
        $(#[$docs:meta])*
        $name:ident = $status:ident { $($key:ident: $value:literal),* $(,)? }
        new($($message:ident)? $($text:literal)?) $(with $detail:ty)?
    ) => {
        $(#[$docs])*
        #[derive(Debug, Clone)]
        pub struct $name {
            problem: $crate::standard::Problem,
            $(detail: ::std::boxed::Box<$detail>,)?
        }

        impl $name {
            /// Creates the error.
            #[allow(clippy::new_without_default, reason = "errors have no default")]
            pub fn new($($message: impl ::core::convert::Into<::std::string::String>,)? $(detail: $detail)?) -> Self {
                Self {
                    problem: $crate::standard::Problem::new($($message)? $($text)?),
                    $(detail: ::std::boxed::Box::<$detail>::new(detail),)?
                }
            }

            $(
                /// Returns the detail that identifies this error.
                pub fn detail(&self) -> &$detail {
                    &self.detail
                }
            )?

            /// Adds another error detail.
            #[must_use]
            pub fn with_detail(mut self, detail: &impl $crate::standard::details::Detail) -> Self {
                self.problem = self.problem.with_detail(detail);
                self
            }

            /// Sets the metadata to send with the status.
            #[must_use]
            pub fn with_metadata(mut self, metadata: $crate::standard::MetadataMap) -> Self {
                self.problem = self.problem.with_metadata(metadata);
                self
            }
        }

        impl $crate::standard::__private::Declared for $name {
            const IDENTITY: $crate::standard::__private::Identity = $crate::standard::__private::Identity {
                $($key: ::core::option::Option::Some($value),)*
                ..$crate::standard::__private::Identity::of($crate::standard::Code::$status)
            };

            fn from_problem(problem: $crate::standard::Problem) -> ::core::option::Option<Self> {
                ::core::option::Option::Some(Self {
                    $(detail: ::std::boxed::Box::new(problem.decode_detail::<$detail>(Self::IDENTITY.detail?)?),)?
                    problem,
                })
            }

            fn into_problem(self) -> $crate::standard::Problem {
                let problem = self.problem;
                $(let problem = problem.led_by::<$detail>(Self::IDENTITY.detail.unwrap_or_default(), &self.detail);)?
                problem
            }
        }

        impl ::core::ops::Deref for $name {
            type Target = $crate::standard::Problem;

            fn deref(&self) -> &$crate::standard::Problem {
                &self.problem
            }
        }

        impl ::core::fmt::Display for $name {
            fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
                ::core::write!(f, "{}: {}", ::core::stringify!($name), self.problem.message())
            }
        }

        /// Allows returning this error from methods that don't declare any errors.
        impl ::core::convert::From<$name> for $crate::standard::StatusError {
            fn from(error: $name) -> Self {
                $crate::standard::__private::Declared::into_status_error(error)
            }
        }

        $crate::__into_failure!($name);
    };
}

/// Lets a handler return a type with `?` if the method's errors include it.
#[doc(hidden)]
#[macro_export]
macro_rules! __into_failure {
    ($name:ident) => {
        // Names of generated types contain no underscore, so the parameter hides none.
        #[diagnostic::do_not_recommend]
        impl<E_: ::core::convert::From<$name>> ::core::convert::From<$name>
            for $crate::standard::Failure<E_>
        {
            fn from(error: $name) -> Self {
                Self::Problem(E_::from(error))
            }
        }
    };
}

/// Declares the errors of a method: `PutError { LeaseNotFound(problem::LeaseNotFound), }`.
#[doc(hidden)]
#[macro_export]
macro_rules! method_error {
    ($(#[$docs:meta])* $name:ident { $($(#[$variant_docs:meta])* $variant:ident($problem:ty),)* }) => {
        $(#[$docs])*
        #[derive(Debug, Clone)]
        pub enum $name {
            $($(#[$variant_docs])* $variant($problem),)*
        }

        impl $crate::standard::MethodError for $name {
            fn code(&self) -> $crate::standard::Code {
                match *self {
                    $(Self::$variant(_) => <$problem as $crate::standard::__private::Declared>::IDENTITY.status,)*
                }
            }

            fn problem(&self) -> &$crate::standard::Problem {
                match *self {
                    $(Self::$variant(ref error) => error,)*
                }
            }

            fn from_status(status: &$crate::standard::Status) -> ::core::option::Option<Self> {
                $crate::standard::__private::recognize(status, &[$($crate::standard::__private::Candidate {
                    identity: <$problem as $crate::standard::__private::Declared>::IDENTITY,
                    build: |problem| $crate::standard::__private::Declared::from_problem(problem).map(Self::$variant),
                }),*])
            }

            fn into_status(self, _service: &str) -> $crate::standard::Status {
                match self {
                    $(Self::$variant(error) => $crate::standard::StatusError::from(error).into_status(_service),)*
                }
            }

            fn duplicate(error: &Self) -> ::core::option::Option<Self> {
                ::core::option::Option::Some(::core::clone::Clone::clone(error))
            }

            fn declared_error(error: &Self) -> ::core::option::Option<&dyn ::core::any::Any> {
                match *error {
                    $(Self::$variant(ref error) => ::core::option::Option::Some(error),)*
                }
            }

            fn variant_name(error: &Self) -> ::core::option::Option<&'static str> {
                match *error {
                    $(Self::$variant(_) => ::core::option::Option::Some(::core::stringify!($variant)),)*
                }
            }
        }

        impl ::core::fmt::Display for $name {
            fn fmt(&self, _f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
                match *self {
                    $(Self::$variant(ref error) => ::core::fmt::Display::fmt(error, _f),)*
                }
            }
        }

        $(impl ::core::convert::From<$problem> for $name {
            fn from(error: $problem) -> Self {
                Self::$variant(error)
            }
        })*

        $crate::__into_failure!($name);
    };
}

/// Declares `Routes`, which calls the trait `Handlers` of the same module:
/// `"Put" => unary put validated,`. A method without side effects ends with `read`.
#[doc(hidden)]
#[macro_export]
macro_rules! routes {
    ($service:literal { $($method:literal => $kind:ident $handler:ident $check:ident $($effect:ident)?,)* }) => {
        /// Routes each method to its handler.
        #[derive(Debug)]
        pub struct Routes<H>(H);

        impl<H: Handlers> $crate::standard::__private::Routes for Routes<H> {
            const SERVICE: &'static str = $service;

            fn route(
                self: ::std::sync::Arc<Self>,
                exchange: $crate::standard::__private::Exchange,
            ) -> $crate::standard::__private::ResponseFuture {
                match exchange.method() {
                    $($method => exchange
                        .named(::core::concat!($service, "/", $method))
                        $(.$effect())?
                        .$kind($crate::routes!(@$check), $crate::routes!(@$kind self $handler)),)*
                    _ => exchange.unknown(),
                }
            }
        }
    };
    (@unchecked) => { |_| ::core::result::Result::Ok(()) };
    (@validated) => {
        |message| $crate::validation::Validate::validate(message).map_err($crate::validation::Violations::into_status)
    };
    (@validated_extern) => {
        |message| $crate::validation::Validate::validate(&Extern(message)).map_err($crate::validation::Violations::into_status)
    };
    (@unary $routes:ident $handler:ident) => {
        move |call, request| async move { Handlers::$handler(&$routes.0, call, request).await }
    };
    (@client_stream $routes:ident $handler:ident) => { $crate::routes!(@unary $routes $handler) };
    (@$kind:ident $routes:ident $handler:ident) => {
        move |call, request, responses| async move { Handlers::$handler(&$routes.0, call, request, responses).await }
    };
}

/// Declares `Client` with its constructors and settings. With published versions, the constructors
/// take one. `, with_decoded_limit by SIZES` names that setter and the sizes of the messages.
#[doc(hidden)]
#[macro_export]
macro_rules! standard_client {
    ($(#[$docs:meta])* Client $(for $current:path)?, $set_limit:ident by $sizes:path) => {
        $(#[$docs])*
        #[derive(Debug, Clone)]
        pub struct Client<T = $crate::standard::Channel>($crate::standard::__private::Client<T>);

        impl<T: $crate::standard::Transport> Client<T> {
            /// Creates a client that sends requests over a channel or another transport.
            pub fn new(transport: T $(, _version: impl $current)?) -> Self {
                Self($crate::standard::__private::Client::new(transport, ::core::default::Default::default(), &$sizes))
            }

            /// Like `new`, but for transports that require a scheme and authority on every request.
            pub fn with_origin(transport: T, origin: $crate::standard::__private::Uri $(, _version: impl $current)?) -> Self {
                Self($crate::standard::__private::Client::new(transport, origin, &$sizes))
            }

            /// Returns a client with the given timeout for all calls, including streams. Pass
            /// `Duration::MAX` for no timeout.
            #[must_use]
            pub fn with_timeout(&self, timeout: ::core::time::Duration) -> Self {
                let mut client = ::core::clone::Clone::clone(self);
                client.0.timeout = ::core::option::Option::Some(timeout);
                client
            }

            /// Returns a client that adds a metadata entry, such as a token, to every request.
            ///
            /// # Errors
            ///
            /// Fails if the value contains control characters.
            ///
            /// # Panics
            ///
            /// Panics if `key` isn't a valid key for text metadata.
            pub fn with_metadata(
                &self,
                key: &'static str,
                value: &str,
            ) -> ::core::result::Result<Self, $crate::standard::tonic::metadata::errors::InvalidMetadataValue> {
                let mut client = ::core::clone::Clone::clone(self);
                client.0.set_metadata(key, value).map(|()| client)
            }

            /// Compresses requests with the given encoding, which the server must accept.
            #[must_use]
            pub fn send_compressed(mut self, encoding: $crate::standard::CompressionEncoding) -> Self {
                self.0.grpc = self.0.grpc.send_compressed(encoding);
                self
            }

            /// Accepts responses compressed with the given encoding.
            #[must_use]
            pub fn accept_compressed(mut self, encoding: $crate::standard::CompressionEncoding) -> Self {
                self.0.grpc = self.0.grpc.accept_compressed(encoding);
                self
            }

            /// Sets the maximum size of an incoming message, in bytes. The default is 4 MiB.
            #[must_use]
            pub fn max_decoding_message_size(mut self, limit: usize) -> Self {
                self.0.grpc = self.0.grpc.max_decoding_message_size(limit);
                self
            }

            /// Limits how many bytes an incoming message may allocate for lists, maps and boxes.
            /// Messages over the limit fail with `OUT_OF_RANGE` before they're decoded. The default
            /// is 128 MiB.
            #[must_use]
            pub fn $set_limit(self, bytes: usize) -> Self {
                Self(self.0.with_decoded_limit(bytes))
            }

            /// Sets the maximum size of an outgoing message, in bytes. There's no limit by default.
            #[must_use]
            pub fn max_encoding_message_size(mut self, limit: usize) -> Self {
                self.0.grpc = self.0.grpc.max_encoding_message_size(limit);
                self.0.has_request_limit = true;
                self
            }
        }
    };
}

/// Names a method for a client: `method!("/etcdserverpb.KV/Put")`, or `method!("…" within 60)` with
/// a timeout in seconds.
#[doc(hidden)]
#[macro_export]
macro_rules! method {
    ($path:literal) => {
        $crate::standard::__private::Method { path: $path, timeout: ::core::option::Option::None }
    };
    ($path:literal within $seconds:literal) => {
        $crate::standard::__private::Method {
            path: $path,
            timeout: ::core::option::Option::Some(::core::time::Duration::from_secs($seconds)),
        }
    };
}
