//! The macro for content with several media types.

/// Declares an enum with a variant for each media type.
///
/// With `or_form(index, media type, fields);`, a server also decodes forms into that JSON variant.
#[doc(hidden)]
#[macro_export]
macro_rules! bodies {
    ($(#[$meta:meta])* pub enum $name:ident {
        $($(#[$doc:meta])* $variant:ident $(($type:ty $(as $view:ty)?))? = $place:ident $(($($at:tt)*))? $(.$how:ident($($arg:tt)*))*
            $(=> $read:ident $(($($given:tt)*))?)?,)*
    } $(or_form($json:literal, $form:literal, $fields:expr $(,)?);)?) => {
        $(#[$meta])*
        pub enum $name { $($(#[$doc])* $variant $(($type))?,)* }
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
                $($crate::__media!($($type)?; $place $(($($at)*))? $(.$how($($arg)*))*),)*
                $($crate::__media!(; form($form, $fields)))?
            ];
            $(const FORM_VARIANT: Option<u8> = Some($json);)?
        }
        impl $crate::message::Read for $name {
            fn read(r: &mut $crate::message::Reader<'_>) -> Option<Self> {
                $(if r.is_next_variant() {
                    let content = $crate::__read!(r required; $place $(($($at)*))? $(.$how($($arg)*))*; $($read $(($($given)*))?)?);
                    return $crate::__variant!(content Self::$variant $(, $type)?);
                })*
                None
            }
        }
        impl $crate::message::Write for $name {
            fn write(&self, w: &mut $crate::message::Draft) {
                match self {
                    $($crate::__variant_pattern!(content Self::$variant $(, $type)?) => {
                        $crate::__write_variant!(w content $(($type $(as $view)?))?; $place $(($($at)*))? $(.$how($($arg)*))*)
                    })*
                }
            }
        }
    };
}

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

#[doc(hidden)]
#[macro_export]
macro_rules! __write_variant {
    ($w:ident $content:ident; empty($media:literal)) => { $w.nothing($media) };
    ($w:ident $content:ident ($type:ty $(as $view:ty)?); $($rest:tt)*) => {
        $crate::__write!($w required; $($rest)*; $(&<$view as $crate::own::View<_>>::view)?($content))
    };
}
