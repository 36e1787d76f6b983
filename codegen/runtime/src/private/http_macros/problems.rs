//! The macro for the errors of an operation.

/// Declares an enum with the problems that an operation documents. `?` converts these problems, and
/// no others.
///
/// With `impl for` in place of `pub enum`, the enum is declared next to the call. The compiler then
/// shows that declaration, and not this macro, when a `match` lacks a variant.
///
/// `body` lists types that are the body of a single variant, into which they convert. `status` lists
/// the variants that have the name of a type in `server::status`, and convert from it.
#[doc(hidden)]
#[macro_export]
macro_rules! problems {
    ($(#[$meta:meta])* $first:ident $second:ident $name:ident $(by $discriminator:literal)? {
        $($(#[$doc:meta])* $status:literal
            $($code:literal $coded:ident($problem:ty))?
            $($variant:ident
                $({ $($(#[$field_doc:meta])* $field:ident : $field_type:ty $(as $field_view:ty)? = $field_place:ident $(($($field_at:tt)*))?
                    $(.$field_how:ident($($field_arg:tt)*))* $(=> $presence:ident $($field_read:ident $(($($field_given:tt)*))?)?)?,)* })?
                $(($type:ty $(as $view:ty)?) = $place:ident $(($($at:tt)*))? $(.$how:ident($($arg:tt)*))* $(=> $read:ident $(($($given:tt)*))?)?)?
            )?,)*
    }
    $(body $body_variant:ident($body:ty);)*
    $(status $($named:ident $(($named_body:ty))?),+;)?) => {
        $crate::__unless_declared! { $first $second;
        $(#[$meta])*
        pub enum $name {
            $($(#[$doc])*
            $($coded($problem))?
            $($variant $({ $($(#[$field_doc])* #[allow(missing_docs, reason = "the contract may say nothing")] $field: $field_type,)* })? $(($type))?)?,)*
        }
        }
        $($(impl From<$problem> for $name {
            fn from(problem: $problem) -> Self { Self::$coded(problem) }
        })?)*
        $(impl From<$body> for $name {
            fn from(body: $body) -> Self { Self::$body_variant(body) }
        })*
        $($crate::__status_conversions! { $name $($named $(($named_body))?)+ })?
        $crate::__widening! { $first $second $name $(
            $status
            $($coded { 0 problem: $problem, })?
            $($variant { $($($field $field: $field_type,)*)? $(0 body: $type,)? })?
        )* }
        impl $crate::message::Response for $name {
            const SPECS: &'static [$crate::message::ResponseSpec] = &[$(
                $(<$problem as $crate::message::CodedProblem>::SPEC)?
                $($crate::message::ResponseSpec::plain(stringify!($variant $status), &[
                    $($($crate::__rule!(@@ $($presence)? $field_type; $field_place $(($($field_at)*))? $(.$field_how($($field_arg)*))*),)*)?
                    $($crate::__rule!(required $type; $place $(($($at)*))? $(.$how($($arg)*))*),)?
                ]))?
            ),*];
            $crate::__coded_problem! { [$($($coded)?)*] [$($($variant)?)*] }
        }
        impl $crate::message::ProblemStatus for $name {
            fn status_code(&self) -> u16 {
                $($($($($crate::__return_status!(self $variant $field $field_place);)*)?)?)*
                match *self {
                    $(
                        $(Self::$coded(_) => <$problem>::STATUS,)?
                        $(Self::$variant { .. } => $crate::message::Statuses::of(stringify!($status)).typical(),)?
                    )*
                }
            }
        }
        $crate::__error_conversions! { $name }
        impl $crate::message::Write for $name {
            $crate::__inline_without_server! {
            fn write(&self, _w: &mut $crate::message::Draft) {
                match *self {
                    $(
                        $(Self::$coded(ref problem) => $crate::message::Write::write(problem, _w),)?
                        $(Self::$variant $({ $(ref $field),* })? $((ref $place))? => {
                            _w.under(stringify!($status));
                            $($($crate::__write!(_w $($presence)?; $field_place $(($($field_at)*))? $(.$field_how($($field_arg)*))*; $(&<$field_view as $crate::own::View<_>>::view)?($field));)*)?
                            $($crate::__write!(_w required; $place $(($($at)*))? $(.$how($($arg)*))*; $(&<$view as $crate::own::View<_>>::view)?($place));)?
                        })?
                    )*
                }
            }
            }
        }
        impl $crate::message::Read for $name {
            #[inline]
            fn read(_r: &mut $crate::message::Reader<'_>) -> Option<Self> {
                $(if _r.is_next_variant() {
                    $(return <$problem as $crate::message::Read>::read(_r).map(Self::$coded);)?
                    $(
                        $($(let $field = $crate::__read!(_r $($presence)?; $field_place $(($($field_at)*))? $(.$field_how($($field_arg)*))*;
                            $($($field_read $(($($field_given)*))?)?)?);)*)?
                        $(let $place = $crate::__read!(_r required; $place $(($($at)*))? $(.$how($($arg)*))*; $($read $(($($given)*))?)?);)?
                        return Some(Self::$variant $({ $($field: $crate::__taken!($($presence)? $field),)* })? $((match $place { Some(taken) => taken, None => return None }))?);
                    )?
                })*
                None
            }
        }
        impl ::std::fmt::Debug for $name {
            #[inline]
            fn fmt(&self, _f: &mut ::std::fmt::Formatter<'_>) -> ::std::fmt::Result {
                match *self {
                    $(
                        $(Self::$coded(ref problem) => _f.debug_tuple(stringify!($coded)).field(problem).finish(),)?
                        $(Self::$variant $({ $(ref $field),* })? $((ref $place))? => ::std::fmt::Debug::fmt(&$crate::message::ShownVariant {
                            name: stringify!($variant), statuses: stringify!($status), specs: <Self as $crate::message::Response>::SPECS,
                            fields: &[$($(stringify!($field),)*)?], values: &[$($($($crate::own::shown::<$field_view>)?($field),)*)? $($($crate::own::shown::<$view>)?($place))?],
                        }, _f),)?
                    )*
                }
            }
        }
        impl ::std::fmt::Display for $name {
            #[inline]
            fn fmt(&self, _f: &mut ::std::fmt::Formatter<'_>) -> ::std::fmt::Result {
                match *self {
                    $(
                        $(Self::$coded(ref problem) => ::std::fmt::Display::fmt(problem, _f),)?
                        $(Self::$variant { .. } => _f.write_str(stringify!($variant ($status))),)?
                    )*
                }
            }
        }
    };
}

/// Implements `From` between the error enums of operations.
///
/// The enums of a group that lists its variants after `with` convert into each other. `from` names
/// groups with fewer errors by their first enum. All their enums convert into all of this group.
#[doc(hidden)]
#[macro_export]
macro_rules! conversions {
    ($($(#[$condition:meta])* group $enums:tt $(with $variants:tt)? $(from { $($smaller:ident),* $(,)? })?;)*) => {
        $($($crate::__conversions! { name $variants $enums })?)*
        $(
            $(#[$condition])*
            const _: () = {
                $($crate::__conversions! { among $variants $enums })?
                $($($smaller! { $enums })*)?
            };
        )*
    };
}

#[doc(hidden)]
#[macro_export]
macro_rules! __conversions {
    // A macro with the name of the group's first enum converts the group into other enums.
    (name $variants:tt { $first:ident $(, $other:ident)* $(,)? }) => {
        #[allow(unused_macros, reason = "no other group may have these errors")]
        macro_rules! $first {
            ($wider:tt) => { $crate::__conversions! { all $variants { $first $(, $other)* } $wider } };
        }
    };
    // Halving the group keeps the recursion below the compiler's limit of 128.
    (among $variants:tt { $only:ident $(,)? }) => {};
    (among $variants:tt { $($left:ident, $right:ident),+ $(,)? }) => {
        $crate::__conversions! { halves $variants { $($left),+ } { $($right),+ } }
    };
    (among $variants:tt { $first:ident $(, $left:ident, $right:ident)+ $(,)? }) => {
        $crate::__conversions! { halves $variants { $first $(, $left)+ } { $($right),+ } }
    };
    (halves $variants:tt $left:tt $right:tt) => {
        $crate::__conversions! { among $variants $left }
        $crate::__conversions! { among $variants $right }
        $crate::__conversions! { all $variants $left $right }
        $crate::__conversions! { all $variants $right $left }
    };
    (all $variants:tt { $($from:ident),+ } $wider:tt) => {
        $($crate::__conversions! { each $variants $from $wider })+
    };
    (each $variants:tt $from:ident { $($into:ident),+ $(,)? }) => {
        $($crate::__conversions! { one $variants $from $into })+
    };
    (one { $($variant:ident $(($value:ident))? $({ $($field:ident),* $(,)? })?),* $(,)? } $from:ident $into:ident) => {
        impl From<$from> for $into {
            fn from(problem: $from) -> Self {
                match problem {
                    $($from::$variant $(($value))? $({ $($field),* })? => Self::$variant $(($value))? $({ $($field),* })?,)*
                }
            }
        }
    };
}

#[doc(hidden)]
#[macro_export]
macro_rules! __unless_declared {
    (pub enum; $($declaration:tt)*) => { $($declaration)* };
    (impl for; $($declaration:tt)*) => {};
}

#[cfg(feature = "server")]
#[doc(hidden)]
#[macro_export]
macro_rules! __status_conversions {
    ($name:ident $($status:ident $(($body:ty))?)+) => {
        $(impl From<$crate::server::status::$status$(<$body>)?> for $name {
            #[inline]
            fn from(_response: $crate::server::status::$status$(<$body>)?) -> Self {
                Self::$status $(({ let body: $body = _response.body; body }))?
            }
        })+
    };
}

#[cfg(not(feature = "server"))]
#[doc(hidden)]
#[macro_export]
macro_rules! __status_conversions {
    ($($ignored:tt)*) => {};
}

/// Implements `Widen` and `HasVariant`, unless `problems!` has declared the enum, as it does for
/// a gate's refusals, which no handler returns.
///
/// Each field has its name or index, a name for its value, and its type.
#[cfg(feature = "server")]
#[doc(hidden)]
#[macro_export]
macro_rules! __widening {
    (pub enum $($ignored:tt)*) => {};
    (impl for $name:ident $($status:literal $variant:ident { $($field:tt $value:ident: $type:ty,)* })*) => {
        $crate::__widening! { @keyed $name $(
            { $crate::server::variant_key(concat!($status, " ", stringify!($variant) $(, " ", stringify!($field))*)) }
            $variant { $($field $value: $type,)* }
        )* }
    };
    (@keyed $name:ident $($key:tt $variant:ident { $($field:tt $value:ident: $type:ty,)* })*) => {
        $(impl $crate::server::HasVariant<$key, ($($type,)*)> for $name {
            #[inline]
            fn from_fields(($($value,)*): ($($type,)*)) -> Self { Self::$variant { $($field: $value,)* } }
        })*
        // The compiler then reports the message of `Widen`, and not a key.
        #[diagnostic::do_not_recommend]
        impl<Wider> $crate::server::Widen<Wider> for $name
        where
            $(Wider: $crate::server::HasVariant<$key, ($($type,)*)>,)*
        {
            #[inline]
            #[allow(non_shorthand_field_patterns, reason = "an index has no shorthand")]
            fn into_wider(self) -> Wider {
                match self {
                    $(Self::$variant { $($field: $value,)* } => {
                        <Wider as $crate::server::HasVariant<$key, _>>::from_fields(($($value,)*))
                    })*
                }
            }
        }
    };
}

#[cfg(not(feature = "server"))]
#[doc(hidden)]
#[macro_export]
macro_rules! __widening {
    ($($ignored:tt)*) => {};
}

/// A variant for a range of status codes has the actual one in a field.
#[doc(hidden)]
#[macro_export]
macro_rules! __return_status {
    ($this:ident $variant:ident $field:ident status) => {
        if let Self::$variant { $field, .. } = *$this {
            return $field;
        }
    };
    ($($other:tt)*) => {};
}

/// Lets handlers use `?` with a problem or an error enum.
#[doc(hidden)]
#[macro_export]
macro_rules! __error_conversions {
    ($name:ident) => {
        $crate::__on_server! {
        // Type parameters aren't hygienic. A problem can be named `E`, but never `E_`.
        #[diagnostic::do_not_recommend]
        impl<E_: From<$name>> From<$name> for $crate::server::Failure<E_> {
            fn from(problem: $name) -> Self { Self::Problem(E_::from(problem)) }
        }
        }
    };
}
