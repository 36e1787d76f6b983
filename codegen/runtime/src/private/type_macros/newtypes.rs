//! Macros for types that wrap a single value and enforce its constraints.

/// Declares a type for a constrained value.
///
/// ```
/// counterpart::newtype! {
///     /// A share of the whole.
///     #[derive(Copy)]
///     pub struct Percent(i32) = i32(0, 100);
/// }
/// assert_eq!(Percent::new(7).map(Percent::into_inner), Ok(7));
/// assert_eq!(Percent::new(101).unwrap_err().to_string(), "must be an integer from 0 to 100");
/// ```
#[doc(hidden)]
#[macro_export]
macro_rules! newtype {
    ($(#[$meta:meta])* pub struct $name:ident($type:ty $(as $view:ty)?) = $read:ident $(($($arg:expr),* $(,)?))?
        $(where [$($rule:tt)*])? $(, $secret:ident)?; $(deref $target:ty;)?) => {
        $(#[$meta])*
        #[derive(Clone, PartialEq)]
        // This must stay a tuple struct, because users' derives depend on its shape.
        pub struct $name($type);
        $(impl ::std::ops::Deref for $name {
            type Target = $target;
            #[inline]
            fn deref(&self) -> &$target { &self.0 }
        })?
        impl $name {
            /// Creates a new value, validating it against the contract's constraints.
            pub fn new(value: $crate::__argument_of_new!($type $(, $target)?)) -> Result<Self, $crate::Invalid> {
                $crate::__private::checked($(&<$view as $crate::own::View<_>>::view)?(&Into::<$type>::into(value)))
            }
            /// Returns a reference to the inner value.
            pub fn get(&self) -> &$type { &self.0 }
            /// Consumes the wrapper, returning the inner value.
            pub fn into_inner(self) -> $type { self.0 }
        }
        impl TryFrom<$type> for $name {
            type Error = $crate::Invalid;
            #[inline]
            fn try_from(value: $type) -> Result<Self, $crate::Invalid> { Self::new(value) }
        }
        impl $crate::Decode for $name {
            fn decode(value: $crate::Value<'_>) -> Option<Self> {
                let read = value.$read($($($arg),*)?);
                $(let read = read.filter(|_| value.assert($crate::__rules!($($rule)*)));)?
                read.map(Self)
            }
        }
        impl $crate::Encode for $name {
            fn encode(&self, w: &mut $crate::Writer) {
                $crate::__write_inner!(w $(&<$view as $crate::own::View<_>>::view)?(&self.0) $(, $secret)?)
            }
        }
        impl ::std::fmt::Debug for $name {
            #[inline]
            fn fmt(&self, f: &mut ::std::fmt::Formatter<'_>) -> ::std::fmt::Result {
                $crate::__private::debug(stringify!($name), self, f)
            }
        }
    };
}

/// Declares a type for a constrained string.
///
/// ```
/// counterpart::text_type! {
///     /// The name of a resource.
///     pub struct ResourceName = text(1, 64);
/// }
/// assert_eq!(ResourceName::new("shop").unwrap().as_str(), "shop");
/// assert_eq!(ResourceName::new("").unwrap_err().to_string(), "must hold from 1 to 64 characters");
/// ```
#[doc(hidden)]
#[macro_export]
macro_rules! text_type {
    ($(#[$meta:meta])* pub struct $name:ident = $read:ident $(($($arg:expr),* $(,)?))?
        $(where [$($rule:tt)*])? $(, $secret:ident)?;) => {
        $crate::newtype! {
            $(#[$meta])*
            #[derive(Eq, Hash, PartialOrd, Ord)]
            pub struct $name(String) = $read $(($($arg),*))? $(where [$($rule)*])? $(, $secret)?;
        }
        impl $name {
            /// Returns the value as a string slice.
            pub fn as_str(&self) -> &str { &self.0 }
        }
        impl AsRef<str> for $name {
            fn as_ref(&self) -> &str { &self.0 }
        }
        impl ::std::str::FromStr for $name {
            type Err = $crate::Invalid;
            #[inline]
            fn from_str(text: &str) -> Result<Self, $crate::Invalid> { Self::new(text) }
        }
        $crate::__display!($name $($secret)?);
    };
}

/// The argument of a newtype's constructor. With `deref`, it is the exact type, which the compiler
/// can then infer, as in `Price::new(text.parse()?)`.
#[doc(hidden)]
#[macro_export]
macro_rules! __argument_of_new {
    ($type:ty) => { impl Into<$type> };
    ($type:ty, $target:ty) => { $target };
}

/// Lets types of `text_type!` be used as strings.
#[doc(hidden)]
#[macro_export]
macro_rules! string_conversions {
    ($($name:ident),* $(,)?) => {$(
        impl ::std::ops::Deref for $name {
            type Target = str;
            #[inline]
            fn deref(&self) -> &str { &self.0 }
        }
        impl From<$name> for String {
            #[inline]
            fn from(text: $name) -> Self { text.0 }
        }
    )*};
}

/// Lets newtypes around a `Decimal` be parsed, since Rust has no literal for one.
#[doc(hidden)]
#[macro_export]
macro_rules! decimal_conversions {
    ($($name:ident),* $(,)?) => {$(
        impl ::std::str::FromStr for $name {
            type Err = $crate::Invalid;
            #[inline]
            fn from_str(text: &str) -> ::std::result::Result<Self, $crate::Invalid> { Self::new(text.parse()?) }
        }
    )*};
}

#[doc(hidden)]
#[macro_export]
macro_rules! __write_inner {
    ($w:ident $value:expr) => {
        $crate::Encode::encode($value, $w)
    };
    ($w:ident $value:expr, secret) => {
        $w.hidden($value)
    };
}

/// Implements `Display`, except for secrets.
#[doc(hidden)]
#[macro_export]
macro_rules! __display {
    ($name:ident) => {
        impl ::std::fmt::Display for $name {
            #[inline]
            fn fmt(&self, f: &mut ::std::fmt::Formatter<'_>) -> ::std::fmt::Result {
                f.write_str(&self.0)
            }
        }
    };
    ($name:ident secret) => {};
}
