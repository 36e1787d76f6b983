//! The macro for a body with several media types.

/// Declares an enum with a variant for each media type, and implements reading and writing it.
///
/// ```text
/// bodies! {
///     pub enum AddPetBody {
///         Json(types::Pet) = json("application/json") => value,
///         Text(i32) = text("text/plain").whole() => i32(1, 9),
///         Image(Body) = bytes("image/*"),
///         Empty = empty("application/x-empty"),
///     }
///     or_form(0, "application/x-www-form-urlencoded", &[Parameter::field("age").whole()]);
/// }
/// ```
///
/// | In the `Text` variant | Name below | Meaning |
/// |---|---|---|
/// | `i32` | `$type` | The payload. A custom type is followed by `as $view`, which encodes it. |
/// | `text("text/plain")` | `$format`, `$media` | The encoding, and its media type |
/// | `.whole()` | `$option` | Refines the format |
/// | `i32(1, 9)` | `$decode`, `$rules` | The method that decodes and validates the value |
///
/// The macros in `field.rs` have an arm for each format. With the optional `or_form`, a server also
/// decodes forms with those fields into the JSON variant at that index.
#[doc(hidden)]
#[macro_export]
macro_rules! bodies {
    ($(#[$meta:meta])* pub enum $name:ident {
        $($(#[$doc:meta])* $variant:ident $(($type:ty $(as $view:ty)?))? = $format:ident $(($($media:tt)*))? $(.$option:ident($($arg:tt)*))*
            $(=> $decode:ident $(($($rules:tt)*))?)?,)*
    } $(or_form($json_index:literal, $form:literal, $fields:expr $(,)?);)?) => {
        $(#[$meta])*
        pub enum $name { $($(#[$doc])* $variant $(($type))?,)* }

        // Unlike a derive, this redacts secrets.
        impl ::std::fmt::Debug for $name {
            #[inline]
            fn fmt(&self, f: &mut ::std::fmt::Formatter<'_>) -> ::std::fmt::Result {
                match self {
                    $($crate::__variant_pattern!(content Self::$variant $(, $type)?) => {
                        f.debug_tuple(stringify!($variant))$(.field($($crate::own::shown::<$view>)?(content)))?.finish()
                    })*
                }
            }
        }

        impl $crate::message::Choice for $name {
            const MEDIA: &'static [$crate::message::Media] = &[
                $($crate::__media!($($type)?; $format $(($($media)*))? $(.$option($($arg)*))*),)*
                $($crate::__media!(; form($form, $fields)))?
            ];
            $(const FORM_VARIANT: Option<u8> = Some($json_index);)?
        }

        impl $crate::message::Read for $name {
            // The reader has already chosen an entry of `MEDIA`, which has the variants' order.
            fn read(r: &mut $crate::message::Reader<'_>) -> Option<Self> {
                $(if r.is_next_variant() {
                    let content = $crate::__read!(r required; $format $(($($media)*))? $(.$option($($arg)*))*; $($decode $(($($rules)*))?)?);
                    return $crate::__variant!(content Self::$variant $(, $type)?);
                })*
                None
            }
        }

        impl $crate::message::Write for $name {
            fn write(&self, w: &mut $crate::message::Draft) {
                match self {
                    $($crate::__variant_pattern!(content Self::$variant $(, $type)?) => {
                        $crate::__write_variant!(w content $(($type $(as $view)?))?; $format $(($($media)*))? $(.$option($($arg)*))*)
                    })*
                }
            }
        }
    };
}

/// Wraps decoded content in a variant, which may have no payload.
#[doc(hidden)]
#[macro_export]
macro_rules! __variant {
    ($content:ident Self::$variant:ident) => {
        $content.map(|()| Self::$variant)
    };
    ($content:ident Self::$variant:ident, $type:ty) => {
        $content.map(Self::$variant)
    };
}

/// Matches a variant, and binds its payload to `$content` if it has one.
#[doc(hidden)]
#[macro_export]
macro_rules! __variant_pattern {
    ($content:ident Self::$variant:ident) => {
        Self::$variant
    };
    ($content:ident Self::$variant:ident, $type:ty) => {
        Self::$variant($content)
    };
}

/// Writes a variant's payload, or only its media type if it has none.
#[doc(hidden)]
#[macro_export]
macro_rules! __write_variant {
    ($w:ident $content:ident; empty($media:literal)) => { $w.nothing($media) };
    ($w:ident $content:ident ($type:ty $(as $view:ty)?); $($rest:tt)*) => {
        $crate::__write!($w required; $($rest)*; $(&<$view as $crate::own::View<_>>::view)?($content))
    };
}
