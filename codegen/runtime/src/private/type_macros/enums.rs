//! Macros for enumerations.
//!
//! As for other types, `where [...]` can follow the name. Its assertions reject some of the listed
//! values in requests.

/// Declares an enumeration of strings.
///
/// ```
/// counterpart::string_enum! {
///     /// What a change does.
///     pub enum Action {
///         /// `created`
///         Created = "created",
///         /// `removed`
///         Removed = "removed",
///     }
/// }
/// assert_eq!("removed".parse(), Ok(Action::Removed));
/// assert_eq!(Action::Created.as_str(), "created");
/// ```
#[doc(hidden)]
#[macro_export]
macro_rules! string_enum {
    ($(#[$meta:meta])* pub enum $name:ident $(where [$($rule:tt)*])? { $($(#[$doc:meta])* $variant:ident = $wire:literal,)* }) => {
        $(#[$meta])*
        #[derive(Debug, Clone, Copy, PartialEq, Hash)]
        pub enum $name { $($(#[$doc])* $variant,)* }
        impl Eq for $name {}
        impl $name {
            /// The JSON values, in declaration order.
            pub const NAMES: &'static [&'static str] = &[$($wire),*];
            /// All variants, in declaration order.
            pub const VALUES: &'static [Self] = &[$(Self::$variant),*];
            /// Returns the value as it appears in JSON.
            pub const fn as_str(self) -> &'static str { Self::NAMES[self as usize] }
        }
        impl ::std::fmt::Display for $name {
            #[inline]
            fn fmt(&self, f: &mut ::std::fmt::Formatter<'_>) -> ::std::fmt::Result { f.write_str(self.as_str()) }
        }
        impl ::std::str::FromStr for $name {
            type Err = $crate::Invalid;
            #[inline]
            fn from_str(text: &str) -> Result<Self, $crate::Invalid> { $crate::__private::from_text(text) }
        }
        impl $crate::Decode for $name {
            fn decode(value: $crate::Value<'_>) -> Option<Self> {
                value.string_enum(Self::NAMES, Self::VALUES)
                    $(.filter(|_| value.assert_in_request($crate::__rules!($($rule)*))))?
            }
        }
        impl $crate::Encode for $name {
            fn encode(&self, w: &mut $crate::Writer) { w.string(self.as_str()) }
        }
    };
}

/// Declares an enumeration of integers.
///
/// ```
/// counterpart::integer_enum! {
///     /// How loud.
///     pub enum Level {
///         /// `1`
///         Low = 1,
///         /// `10`
///         High = 10,
///     }
/// }
/// assert_eq!(counterpart::decode(b"10"), Ok(Level::High));
/// ```
#[doc(hidden)]
#[macro_export]
macro_rules! integer_enum {
    ($(#[$meta:meta])* pub enum $name:ident $(where [$($rule:tt)*])? { $($(#[$doc:meta])* $variant:ident = $number:literal,)* }) => {
        $(#[$meta])*
        #[derive(Debug, Clone, Copy, PartialEq, Hash)]
        pub enum $name { $($(#[$doc])* $variant,)* }
        impl Eq for $name {}
        impl $name {
            /// The JSON values, in declaration order.
            pub const NUMBERS: &'static [i64] = &[$($number),*];
            /// All variants, in declaration order.
            pub const VALUES: &'static [Self] = &[$(Self::$variant),*];
            /// Returns the value as it appears in JSON.
            pub const fn as_i64(self) -> i64 { Self::NUMBERS[self as usize] }
        }
        impl ::std::fmt::Display for $name {
            #[inline]
            fn fmt(&self, f: &mut ::std::fmt::Formatter<'_>) -> ::std::fmt::Result {
                ::std::fmt::Display::fmt(&self.as_i64(), f)
            }
        }
        impl $crate::Decode for $name {
            fn decode(value: $crate::Value<'_>) -> Option<Self> {
                value.integer_enum(Self::NUMBERS, Self::VALUES)
                    $(.filter(|_| value.assert_in_request($crate::__rules!($($rule)*))))?
            }
        }
        impl $crate::Encode for $name {
            fn encode(&self, w: &mut $crate::Writer) { $crate::Encode::encode(&self.as_i64(), w) }
        }
    };
}

/// Declares an enumeration of strings to which servers may add values. Only responses can contain
/// others.
///
/// ```
/// counterpart::open_string_enum! {
///     /// The state of an order.
///     pub enum State or Unrecognized {
///         /// `open`
///         Open = "open",
///     }
/// }
/// assert_eq!(State::Unrecognized("lost".into()).as_str(), "lost");
/// ```
///
/// With `= any_string`, the contract itself allows other values, so requests can contain them too.
///
/// ```
/// counterpart::open_string_enum! {
///     /// A usual size, or any other.
///     pub enum Size or Other = any_string {
///         /// `small`
///         Small = "small",
///     }
/// }
/// assert_eq!("tall".parse(), Ok(Size::Other("tall".into())));
/// ```
#[doc(hidden)]
#[macro_export]
macro_rules! open_string_enum {
    ($(#[$meta:meta])* pub enum $name:ident or $other:ident $(where [$($rule:tt)*])? { $($variants:tt)* }) => {
        $crate::open_string_enum! {
            $(#[$meta])* pub enum $name or $other = open_string_enum $(where [$($rule)*])? { $($variants)* }
        }
    };
    ($(#[$meta:meta])* pub enum $name:ident or $other:ident = $read:ident $(where [$($rule:tt)*])? {
        $($(#[$doc:meta])* $variant:ident = $wire:literal,)*
    }) => {
        $(#[$meta])*
        #[derive(Debug, Clone, PartialEq, Eq, Hash)]
        pub enum $name {
            $($(#[$doc])* $variant,)*
            /// A value that isn't listed in the contract.
            $other(Box<str>),
        }
        impl $name {
            /// The known JSON values, in declaration order.
            pub const NAMES: &'static [&'static str] = &[$($wire),*];
            /// The variants for all known values, in declaration order.
            pub const VALUES: &'static [Self] = &[$(Self::$variant),*];
            /// Returns the value as it appears in JSON.
            pub fn as_str(&self) -> &str {
                match self {
                    $(Self::$variant => $wire,)*
                    Self::$other(text) => text,
                }
            }
        }
        impl ::std::fmt::Display for $name {
            #[inline]
            fn fmt(&self, f: &mut ::std::fmt::Formatter<'_>) -> ::std::fmt::Result { f.write_str(self.as_str()) }
        }
        impl ::std::str::FromStr for $name {
            type Err = $crate::Invalid;
            #[inline]
            fn from_str(text: &str) -> Result<Self, $crate::Invalid> { $crate::__private::from_text(text) }
        }
        impl $crate::Decode for $name {
            fn decode(value: $crate::Value<'_>) -> Option<Self> {
                value.$read(Self::NAMES, Self::VALUES, Self::$other)
                    $(.filter(|_| value.assert_in_request($crate::__rules!($($rule)*))))?
            }
        }
        impl $crate::Encode for $name {
            fn encode(&self, w: &mut $crate::Writer) { w.string(self.as_str()) }
        }
    };
}

/// Declares an enumeration of integers to which servers may add values. Only responses can contain
/// others.
///
/// ```
/// counterpart::open_integer_enum! {
///     /// How loud.
///     pub enum Level or Unrecognized {
///         /// `1`
///         Low = 1,
///     }
/// }
/// assert_eq!(Level::Unrecognized(7).as_i64(), 7);
/// ```
#[doc(hidden)]
#[macro_export]
macro_rules! open_integer_enum {
    ($(#[$meta:meta])* pub enum $name:ident or $other:ident $(where [$($rule:tt)*])? {
        $($(#[$doc:meta])* $variant:ident = $number:literal,)*
    }) => {
        $(#[$meta])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
        pub enum $name {
            $($(#[$doc])* $variant,)*
            /// A value that isn't listed in the contract.
            $other(i64),
        }
        impl $name {
            /// The known JSON values, in declaration order.
            pub const NUMBERS: &'static [i64] = &[$($number),*];
            /// The variants for all known values, in declaration order.
            pub const VALUES: &'static [Self] = &[$(Self::$variant),*];
            /// Returns the value as it appears in JSON.
            pub const fn as_i64(self) -> i64 {
                match self {
                    $(Self::$variant => $number,)*
                    Self::$other(number) => number,
                }
            }
        }
        impl ::std::fmt::Display for $name {
            #[inline]
            fn fmt(&self, f: &mut ::std::fmt::Formatter<'_>) -> ::std::fmt::Result {
                ::std::fmt::Display::fmt(&self.as_i64(), f)
            }
        }
        impl $crate::Decode for $name {
            fn decode(value: $crate::Value<'_>) -> Option<Self> {
                value.open_integer_enum(Self::NUMBERS, Self::VALUES, Self::$other)
                    $(.filter(|_| value.assert_in_request($crate::__rules!($($rule)*))))?
            }
        }
        impl $crate::Encode for $name {
            fn encode(&self, w: &mut $crate::Writer) { $crate::Encode::encode(&self.as_i64(), w) }
        }
    };
}

/// Declares an enumeration of JSON values with different types. Each value is given as JSON text.
///
/// ```
/// counterpart::literal_enum! {
///     /// When to retry.
///     pub enum Retry {
///         /// `false`
///         Never = "false",
///         /// `"always"`
///         Always = "\"always\"",
///         /// `3`
///         Thrice = "3",
///     }
/// }
/// assert_eq!(counterpart::decode(b"3.0"), Ok(Retry::Thrice));
/// ```
#[doc(hidden)]
#[macro_export]
macro_rules! literal_enum {
    ($(#[$meta:meta])* pub enum $name:ident $(where [$($rule:tt)*])? { $($(#[$doc:meta])* $variant:ident = $json:literal,)* }) => {
        $(#[$meta])*
        #[derive(Debug, Clone, Copy, PartialEq, Hash)]
        pub enum $name { $($(#[$doc])* $variant,)* }
        impl Eq for $name {}
        impl $name {
            /// Each value as JSON text, in declaration order.
            pub const TEXTS: &'static [&'static str] = &[$($json),*];
            /// All variants, in declaration order.
            pub const VALUES: &'static [Self] = &[$(Self::$variant),*];
            /// Returns the value as JSON text.
            pub const fn as_json(self) -> &'static str { Self::TEXTS[self as usize] }
        }
        impl $crate::Decode for $name {
            fn decode(value: $crate::Value<'_>) -> Option<Self> {
                value.literal_enum(Self::TEXTS, Self::VALUES)
                    $(.filter(|_| value.assert_in_request($crate::__rules!($($rule)*))))?
            }
        }
        impl $crate::Encode for $name {
            fn encode(&self, w: &mut $crate::Writer) { w.literal(self.as_json()) }
        }
    };
}
