//! The macro for multipart bodies.

/// Declares a struct with a field for each part. With `closed`, a server refuses other parts,
/// except those in `skips`. `repeated[2, 3]` limits the length of a list.
#[doc(hidden)]
#[macro_export]
macro_rules! multipart {
    ($(#[$meta:meta])* pub struct $name:ident $(, $closed:ident $(, skips($($skipped:literal),* $(,)?))?)? {
        $($(#[$doc:meta])* pub $field:ident : $type:ty $(as $view:ty)? = $format:ident ($part:literal, $media:literal $(,)?) $(.$how:ident($($setting:expr)?))*
            => $presence:ident $([$min:expr, $max:expr])? $($read:ident $(($($given:tt)*))?)?,)*
    } $(new($($required:ident: $required_type:ty),* $(,)?) $(into $converted:tt)?;)? $(setters $setters:tt)?) => {
        $(#[$meta])*
        pub struct $name { $($(#[$doc])* pub $field: $type,)* }
        impl ::std::fmt::Debug for $name {
            #[inline]
            fn fmt(&self, f: &mut ::std::fmt::Formatter<'_>) -> ::std::fmt::Result {
                f.debug_struct(stringify!($name))
                    $(.field(stringify!($field).trim_start_matches("r#"), $($crate::own::shown::<$view>)?(&self.$field)))*
                    .finish()
            }
        }
        $crate::__parts_constructor!($name [$($presence $field)*] $(new($($required: $required_type),*) $(into $converted)?)?);
        $($crate::__setters!($name $setters);)?
        impl $crate::message::Multipart for $name {
            const PARTS: &'static [$crate::message::PartRule] =
                &[$($crate::__part!($presence $format $part $(.$how($($setting)?))*),)* $($crate::__part!($closed $($($skipped)*)?))?];
        }
        impl $crate::message::Read for $name {
            #[allow(unused_variables, reason = "a body may have no parts")]
            fn read(r: &mut $crate::message::Reader<'_>) -> Option<Self> {
                $(let $field = $crate::__read_part!(r $presence [$($min, $max)?] $format $($read $(($($given)*))?)?);)*
                Some(Self { $($field: $crate::__taken!($presence $field),)* })
            }
        }
        impl $crate::message::WriteParts for $name {
            #[allow(unused_variables, reason = "a body may have no parts")]
            fn write_parts(&self, w: &mut $crate::message::PartsDraft) {
                $($crate::__write_part!(w $presence $format $part $media $(&<$view as $crate::own::View<_>>::view)?(&self.$field));)*
            }
        }
    };
}

/// A body without the clause gets no `Default`, which its user may have implemented.
#[doc(hidden)]
#[macro_export]
macro_rules! __parts_constructor {
    ($name:ident $fields:tt) => {};
    ($name:ident $fields:tt $($clause:tt)+) => { $crate::__constructor!($name $fields [] $($clause)+); };
}

#[doc(hidden)]
#[macro_export]
macro_rules! __part {
    (closed $($skipped:literal)*) => { $crate::message::PartRule::NO_OTHERS.except(&[$($skipped),*]) };
    (repeated $($rest:tt)*) => { $crate::__part!(@ $($rest)*).repeated() };
    (some $($rest:tt)*) => { $crate::__part!(@ $($rest)*).repeated() };
    (required $($rest:tt)*) => { $crate::__part!(@ $($rest)*) };
    (optional $($rest:tt)*) => { $crate::__part!(@ $($rest)*) };
    (@ json $part:literal $(.$how:ident($($setting:expr)?))*) => { $crate::message::PartRule::new($part, $crate::message::Format::Json)$(.$how($($setting)?))* };
    (@ bytes $part:literal $(.length($range:expr))?) => { $crate::message::PartRule::new($part, $crate::message::Format::Bytes)$(.length($range))? };
    (@ text $part:literal $(.$how:ident())*) => { $crate::message::PartRule::new($part, $crate::message::Format::text())$(.$how())* };
}

#[doc(hidden)]
#[macro_export]
macro_rules! __read_part {
    ($r:ident required [] bytes) => { $r.required_bytes() };
    ($r:ident optional [] bytes) => { $r.optional_bytes() };
    ($r:ident repeated [] $($rest:tt)*) => { $crate::__read_part!($r repeated [0, usize::MAX] $($rest)*) };
    ($r:ident some [] $($rest:tt)*) => { $crate::__read_part!($r some [0, usize::MAX] $($rest)*) };
    ($r:ident repeated [$min:expr, $max:expr] bytes) => { $r.repeated_bytes(($min, $max)) };
    ($r:ident some [$min:expr, $max:expr] bytes) => { $r.some_bytes(($min, $max)) };
    ($r:ident $many:ident [$min:expr, $max:expr] $format:ident $read:ident $(($($given:tt)*))?) => {
        $r.$many(($min, $max), |value| value.$read($($($given)*)?))
    };
    ($r:ident $presence:ident [] $format:ident $read:ident $(($($given:tt)*))?) => {
        match $r.$presence() { Some(value) => value.$read($($($given)*)?), None => None }
    };
}

#[doc(hidden)]
#[macro_export]
macro_rules! __write_part {
    ($w:ident required bytes $part:literal $media:literal $value:expr) => { $w.file($part, $media, $value) };
    ($w:ident required $format:ident $part:literal $media:literal $value:expr) => { $w.part($part, |part| part.$format($media, $value)) };
    ($w:ident optional $format:ident $part:literal $media:literal $value:expr) => {
        if let Some(value) = $value { $crate::__write_part!($w required $format $part $media value); }
    };
    ($w:ident $many:ident bytes $part:literal $media:literal $value:expr) => {
        for value in $value { $w.file($part, $media, value); }
    };
    ($w:ident $many:ident $format:ident $part:literal $media:literal $value:expr) => {
        for value in $value { $w.item($part, |part| part.$format($media, value)); }
    };
}
