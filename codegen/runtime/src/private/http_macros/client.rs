//! The macros for a client and for the calls of its operations.

/// Declares a client with the setters that all clients have. Generated code adds the constructor
/// and the operations.
///
/// The generator reserves the names of these methods. A later one could collide with an operation
/// in a crate that was generated before, so it has to be generated, with a name that is free.
///
/// It is not named `client`, since `use counterpart::client` would import it with the module.
#[doc(hidden)]
#[macro_export]
macro_rules! generated_client {
    ($(#[$meta:meta])* pub struct $name:ident;) => {
        $(#[$meta])*
        #[derive(Debug, Clone)]
        pub struct $name($crate::client::Client);
        impl $crate::client::SendRaw for $name {
            fn runtime_client(client: &Self) -> &$crate::client::Client {
                &client.0
            }
        }
        impl $name {
            /// Creates a call from an operation's request struct.
            pub fn call<Q: $crate::client::Operation<Client = Self>>(&self, request: Q) -> Q::Call {
                (Q::CONVERSIONS.into_call)($crate::client::PendingCall::new(&self.0, request))
            }

            /// Sets the per-attempt timeout. Pass `None` to disable it. The default is 30 seconds.
            ///
            /// The timeout applies until the response is complete or, for a stream, until the
            /// headers arrive. For uploads and downloads, it resets with each chunk.
            ///
            /// `None` only disables this timeout. Any deadline still applies, as does the idle
            /// timeout for event and line streams, which is set by `with_stream_timeout`.
            #[must_use]
            pub fn with_timeout(self, timeout: impl $crate::Optional<::std::time::Duration>) -> Self {
                Self(self.0.with_timeout($crate::Optional::into_option(timeout)))
            }

            /// Sets the total time limit for each call, including retries, backoff and token
            /// requests.
            ///
            /// The default is three times the timeout, and does not apply to uploads.
            #[must_use]
            pub fn with_deadline(self, deadline: ::std::time::Duration) -> Self {
                Self(self.0.with_deadline(deadline))
            }

            /// Sets the idle timeout for event and line streams. Pass `None` to disable it.
            /// Heartbeats reset the timer. The default is 5 minutes.
            #[must_use]
            pub fn with_stream_timeout(self, timeout: impl $crate::Optional<::std::time::Duration>) -> Self {
                Self(self.0.with_stream_timeout($crate::Optional::into_option(timeout)))
            }

            /// Sets the retry policy for transient failures. By default, a call is attempted up to
            /// three times, as long as a retry can't perform the operation twice.
            #[doc(alias = "retry", alias = "with_retry")]
            #[must_use]
            pub fn with_repetition(self, repetition: $crate::client::Repetition) -> Self {
                Self(self.0.with_repetition(repetition))
            }

            /// Disables retries, even where the contract allows them.
            #[doc(alias = "retry", alias = "without_retry")]
            #[must_use]
            pub fn without_repetition(self) -> Self {
                Self(self.0.without_repetition())
            }

            /// Sets the maximum delay before a retry. If the server asks for a longer delay, the
            /// call fails instead. The default is 1 minute.
            #[doc(alias = "with_max_delay")]
            #[must_use]
            pub fn with_longest_delay(self, delay: ::std::time::Duration) -> Self {
                Self(self.0.with_longest_delay(delay))
            }

            /// Sets the maximum size of a non-streaming response body. The default is 64 MiB.
            ///
            /// The limit applies to the decompressed body. A body that's labeled as gzip but lacks
            /// gzip's magic bytes is read unchanged.
            #[must_use]
            pub fn with_body_limit(self, bytes: u64) -> Self {
                Self(self.0.with_body_limit(bytes))
            }

            /// Limits how much memory a decoded response or stream item may allocate for arrays,
            /// maps and boxes. This can be far more than its encoded size. The default is 512 MiB.
            ///
            /// This applies to JSON, form, XML and multipart responses. If the total exceeds the
            /// limit, the call fails with a `TooLarge` error whose message names it. An oversized
            /// stream item ends the stream with a similar message.
            ///
            /// The limit doesn't include the raw body, the strings in it, or the decoder's index.
            /// In paginated calls, each page holds both the response and a copy of its items, so it
            /// can use twice the limit. The limit is per call, not shared between concurrent calls.
            #[must_use]
            pub fn with_decoded_limit(self, bytes: usize) -> Self {
                Self(self.0.with_decoded_limit(bytes))
            }

            /// Sets how to handle responses that don't match the contract.
            #[must_use]
            pub fn with_tolerance(self, tolerance: $crate::client::Tolerance) -> Self {
                Self(self.0.with_tolerance(tolerance))
            }

            /// Validates each request against constraints such as `maximum`, so that invalid
            /// requests fail without being sent. Streaming bodies aren't validated.
            #[must_use]
            pub fn with_request_validation(self) -> Self {
                Self(self.0.with_request_validation())
            }

            /// Sets a default header for every request. If the name or value is invalid, every call
            /// returns an error.
            ///
            /// A header set on the request takes precedence, as does a parameter, credential or
            /// `Content-Type` with the same name.
            #[must_use]
            pub fn with_header(
                self,
                name: impl ::std::convert::TryInto<$crate::__private::HeaderName>,
                value: impl ::std::convert::TryInto<$crate::__private::HeaderValue>,
            ) -> Self {
                Self(self.0.with_header(name, value))
            }

            /// Sets a credential that the document does not describe.
            ///
            /// It's sent with every operation except those marked `security: []`. If a security
            /// scheme's credential uses the same header, parameter or cookie, that credential is
            /// sent instead.
            ///
            /// Calling `with_credential` again replaces the previous credential.
            #[must_use]
            pub fn with_credential(self, credential: $crate::client::Credential) -> Self {
                Self(self.0.with_undocumented_credential(credential))
            }
        }
    };
}

/// Declares the call type of an operation, with a setter for each optional input.
///
/// ```text
/// call! {
///     pub struct ListPetsCall for Client: ListPetsRequest => ListPetsResponse | ListPetsError {
///         /// Returns only pets with this tag.
///         tag(tag: String),
///     }
///     output Vec<types::Pet> = ListPetsResponse::into_inner;
/// }
/// ```
///
/// The function after a setter's type converts the value: `body(body: Pet => Unchecked::from)`.
/// `Output` spells out the types, since rustdoc would show a projection unresolved.
///
/// Each function here adds about 1 % to the check of a large client, so a call has no `Debug`.
#[doc(hidden)]
#[macro_export]
macro_rules! call {
    ($(#[$meta:meta])* pub struct $name:ident for $client:ident: $request:ident => $response:ident | $error:ident {
        $($(#[$doc:meta])* $setter:ident($field:ident: $type:ty $(=> $convert:path)? $(,)?),)*
    } output $output:ty = $into_output:path;) => {
        $(#[$meta])*
        #[allow(missing_debug_implementations, reason = "like other futures")]
        #[must_use = "a call is sent when it is awaited"]
        pub struct $name($crate::client::PendingCall<$request>);
        impl $name {
            $($(#[$doc])*
            pub fn $setter(mut self, value: impl $crate::Optional<$type>) -> Self {
                if let Some(request) = self.0.request() { request.$field = $crate::Optional::into_option(value)$(.map($convert))?; }
                self
            })*
            /// Returns the response's status and headers along with its body.
            #[inline]
            pub fn reply(self) -> $crate::client::ReplyFuture<$response, $error> { self.0.reply() }
            /// Overrides the client's per-attempt timeout for this call.
            #[inline]
            pub fn with_timeout(self, timeout: ::std::time::Duration) -> Self { Self(self.0.with_timeout(timeout)) }
            /// Sets the total time limit for this call, including retries. The default is three
            /// times the timeout.
            #[inline]
            pub fn with_deadline(self, deadline: ::std::time::Duration) -> Self { Self(self.0.with_deadline(deadline)) }
            /// Sets a header, replacing any existing header with the same name.
            pub fn with_header(self, name: impl ::std::convert::TryInto<$crate::__private::HeaderName>, value: impl ::std::convert::TryInto<$crate::__private::HeaderValue>) -> Self {
                Self(self.0.with_header(name, value))
            }
            /// Sets less common options, such as the last event ID.
            #[inline]
            pub fn with_options(self, options: $crate::client::CallOptions) -> Self { Self(self.0.with_options(options)) }
        }
        impl ::std::future::Future for $name {
            type Output = ::std::result::Result<$output, $crate::client::Error<$error>>;
            #[inline]
            fn poll(self: ::std::pin::Pin<&mut Self>, context: &mut ::std::task::Context<'_>) -> ::std::task::Poll<Self::Output> {
                self.get_mut().0.poll(context)
            }
        }
        impl $crate::client::Operation for $request {
            type Client = $client;
            type Call = $name;
            type Response = $response;
            type Problem = $error;
            type Output = $output;
            const CONVERSIONS: $crate::client::Conversions<Self> =
                $crate::client::Conversions { into_call: $name, into_output: $into_output };
        }
    };
}

/// Declares methods for operations whose cargo feature is off. No call of them compiles, and the
/// error has the given message.
///
/// ```text
/// disabled_operations! {
///     Client, "this operation needs the feature `tag-pets`";
///     get_pet(_)
///     list_pets()
/// }
/// ```
///
/// Without the `for`, the compiler would refuse the bound at once. The type of the result is left
/// open, so that setters and `.await` cause no further errors.
#[doc(hidden)]
#[macro_export]
macro_rules! disabled_operations {
    ($client:ty, $message:literal; $($method:ident($($argument:tt),*))*) => {
        const _: () = {
            #[diagnostic::on_unimplemented(
                message = $message,
                label = "this operation's feature isn't enabled",
                note = "add it to the client crate's `features` in your `Cargo.toml`"
            )]
            pub trait Enabled {}

            #[doc(hidden)]
            #[allow(clippy::all, reason = "the real methods decide")]
            impl $client {$(
                pub fn $method<T>(&self $(, $argument: impl Sized)*) -> T where for<'a> &'a Self: Enabled { loop {} }
            )*}
        };
    };
}
