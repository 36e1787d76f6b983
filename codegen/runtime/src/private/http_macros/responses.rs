//! The macros for successful responses.

/// Declares an enum with a variant for each successful status.
///
/// `inner` adds the method `into_inner`. It names each variant and the field with its body, and the
/// type once: `inner Ok(0: Pet) | Created(body);`.
#[doc(hidden)]
#[macro_export]
macro_rules! responses {
    ($(#[$meta:meta])* pub enum $name:ident {
        $($(#[$doc:meta])* $status:literal $variant:ident
            $({ $($(#[$field_doc:meta])* $field:ident : $field_type:ty $(as $field_view:ty)? = $field_place:ident $(($($field_at:tt)*))?
                $(.$field_how:ident($($field_arg:tt)*))* $(=> $presence:ident $($field_read:ident $(($($field_given:tt)*))?)?)?,)* })?
            $(($type:ty $(as $view:ty)?) = $place:ident $(($($at:tt)*))? $(.$how:ident($($arg:tt)*))* $(=> $read:ident $(($($given:tt)*))?)?)?,)*
    } $(inner $first:ident($body:tt: $body_type:ty) $(| $further:ident($further_body:tt))*;)?) => {
        $(#[$meta])*
        pub enum $name {
            $($(#[$doc])* $variant $({ $($(#[$field_doc])* #[allow(missing_docs, reason = "the contract may say nothing")] $field: $field_type,)* })? $(($type))?,)*
        }
        impl ::std::fmt::Debug for $name {
            #[inline]
            fn fmt(&self, _f: &mut ::std::fmt::Formatter<'_>) -> ::std::fmt::Result {
                match *self {
                    $(Self::$variant $({ $(ref $field),* })? $((ref $place))? => ::std::fmt::Debug::fmt(&$crate::message::ShownVariant {
                        name: stringify!($variant), statuses: stringify!($status), specs: <Self as $crate::message::Response>::SPECS,
                        fields: &[$($(stringify!($field),)*)?], values: &[$($($($crate::own::shown::<$field_view>)?($field),)*)? $($($crate::own::shown::<$view>)?($place))?],
                    }, _f),)*
                }
            }
        }
        $(impl $name {
            /// Consumes the successful response, returning its body.
            #[inline]
            pub fn into_inner(self) -> $body_type {
                match self { Self::$first { $body: inner, .. } $(| Self::$further { $further_body: inner, .. })* => inner }
            }
        })?
        impl $crate::message::Response for $name {
            const SPECS: &'static [$crate::message::ResponseSpec] = &[$(
                $crate::message::ResponseSpec::plain(stringify!($status), &[
                    $($($crate::__rule!(@@ $($presence)? $field_type; $field_place $(($($field_at)*))? $(.$field_how($($field_arg)*))*),)*)?
                    $($crate::__rule!(required $type; $place $(($($at)*))? $(.$how($($arg)*))*),)?
                ])
            ),*];
            const FIELD_TYPES: &'static [&'static [&'static str]] =
                &[$(&[$($(stringify!($field_type),)*)? $(stringify!($type),)?]),*];
        }
        impl $crate::message::Write for $name {
            $crate::__inline_without_server! {
            fn write(&self, _w: &mut $crate::message::Draft) {
                match *self {
                    $(Self::$variant $({ $(ref $field),* })? $((ref $place))? => {
                        _w.under(stringify!($status));
                        $($($crate::__write!(_w $($presence)?; $field_place $(($($field_at)*))? $(.$field_how($($field_arg)*))*; $(&<$field_view as $crate::own::View<_>>::view)?($field));)*)?
                        $($crate::__write!(_w required; $place $(($($at)*))? $(.$how($($arg)*))*; $(&<$view as $crate::own::View<_>>::view)?($place));)?
                    })*
                }
            }
            }
        }
        impl $crate::message::Read for $name {
            #[inline]
            fn read(_r: &mut $crate::message::Reader<'_>) -> Option<Self> {
                $(if _r.is_next_variant() {
                    $($(let $field = $crate::__read!(_r $($presence)?; $field_place $(($($field_at)*))? $(.$field_how($($field_arg)*))*;
                        $($($field_read $(($($field_given)*))?)?)?);)*)?
                    $(let $place = $crate::__read!(_r required; $place $(($($at)*))? $(.$how($($arg)*))*; $($read $(($($given)*))?)?);)?
                    return Some(Self::$variant $({ $($field: $crate::__taken!($($presence)? $field),)* })? $((match $place { Some(taken) => taken, None => return None }))?);
                })*
                None
            }
        }
    };
}

/// Declares the enum for the response of a pass-through operation.
#[doc(hidden)]
#[macro_export]
macro_rules! passed_response {
    ($(#[$meta:meta])* pub enum $name:ident;) => {
        $(#[$meta])*
        pub enum $name {
            /// An arbitrary response, which the server sends unchanged.
            Passed($crate::PassedResponse),
        }
        impl ::std::fmt::Debug for $name {
            fn fmt(&self, f: &mut ::std::fmt::Formatter<'_>) -> ::std::fmt::Result {
                let Self::Passed(response) = self;
                $crate::message::show_passed(response, f)
            }
        }
        impl $name {
            /// Returns the full response, including its status, headers and body.
            pub fn into_inner(self) -> $crate::PassedResponse {
                let Self::Passed(response) = self;
                response
            }
        }
        impl<B: ::std::convert::Into<$crate::Body>> ::std::convert::From<$crate::PassedResponse<B>> for $name {
            fn from(response: $crate::PassedResponse<B>) -> Self {
                Self::Passed(response.map(::std::convert::Into::into))
            }
        }
        impl ::std::convert::From<$name> for $crate::PassedResponse {
            fn from(response: $name) -> Self {
                response.into_inner()
            }
        }
        impl $crate::message::Response for $name {
            const SPECS: &'static [$crate::message::ResponseSpec] =
                &[$crate::message::ResponseSpec::plain("default", &[$crate::message::Parameter::PASSED])];
        }
        impl $crate::message::Read for $name {
            fn read(r: &mut $crate::message::Reader<'_>) -> Option<Self> {
                r.passed().map(Self::Passed)
            }
        }
    };
}
