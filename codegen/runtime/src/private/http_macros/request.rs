//! The macro for requests.

/// Declares the request of an operation: a struct, and how each field is sent.
///
/// ```
/// # use counterpart::{Cursor, Text};
/// # #[cfg(any(feature = "client", feature = "server"))]
/// counterpart::request! {
///     /// Request of `ListBundles`.
///     pub struct ListBundlesRequest: GET "/v1/{kind}/bundles" [["bearer"]] {
///         /// Path parameter `kind`.
///         pub kind: String = path("kind") => required text(1, 16),
///         /// Query parameter `limit`: the maximum number of items.
///         pub limit: Option<i32> = query("limit").whole() => optional i32(1, 200) default i32 = 50,
///     }
///     new(kind: impl Into<String>) into(kind);
/// }
/// ```
#[doc(hidden)]
#[macro_export]
macro_rules! request {
    ($(#[$meta:meta])* pub struct $name:ident : $method:ident $path:literal $(at $server:literal)? $(except [$($rival:literal),* $(,)?])? $([$([$($scheme:literal),* $(,)?]),* $(,)?])? {
        $($(#[$doc:meta])* pub $field:ident : $type:ty $(as $view:ty)? = $place:ident $(($($at:tt)*))? $(.$how:ident($($arg:tt)*))*
            => $presence:ident $($read:ident $(($($given:tt)*))?)? $(default $default_type:ty = $default:expr $(=> $shown:literal)?)?,)*
    } $(new($($required:ident: $required_type:ty),* $(,)?) $(into $converted:tt)?;)?) => {
        $(#[$meta])*
        pub struct $name { $($(#[$doc])* pub $field: $type,)* }
        $crate::__constructor!($name [$($presence $field)*] [] $(new($($required: $required_type),*) $(into $converted)?)?);
        $($(impl $name {
            #[doc = concat!(
                "Returns `", stringify!($field), "`, or its default value", $(" ", $shown,)? "."
            )]
            #[inline]
            pub fn $field(&self) -> $default_type { $crate::__private::OrDefault::or_default(&self.$field, || $default) }
        })?)*
        impl $crate::message::Request for $name {
            const SPEC: &'static $crate::message::RequestSpec = &$crate::message::RequestSpec {
                name: stringify!($name),
                method: stringify!($method),
                path: $path,
                rivals: &[$($($rival),*)?],
                security: &[$($(&[$($scheme),*]),*)?],
                fields: &[$($crate::__rule!($presence $type; $place $(($($at)*))? $(.$how($($arg)*))*)),*],
            };
            $(const SERVER: Option<&'static str> = Some($server);)?
            #[inline]
            fn check(r: &mut $crate::message::Reader<'_>) { let _ = <Self as $crate::message::Read>::read(r); }
        }
        impl $crate::message::Read for $name {
            $crate::__inline_without_server! {
            fn read(_r: &mut $crate::message::Reader<'_>) -> Option<Self> {
                $(let $field = $crate::__read!(_r $presence; $place $(($($at)*))? $(.$how($($arg)*))*; $($read $(($($given)*))?)?);)*
                Some(Self { $($field: $crate::__taken!($presence $field),)* })
            }
            }
        }
        $crate::__on_client! {
        impl $crate::message::Write for $name {
            #[inline]
            fn write(&self, _w: &mut $crate::message::Draft) {
                $($crate::__write_request_field!(_w $presence; $place $(($($at)*))? $(.$how($($arg)*))*; $(&<$view as $crate::own::View<_>>::view)?(&self.$field));)*
            }
        }
        }
        impl ::std::fmt::Debug for $name {
            #[inline]
            fn fmt(&self, f: &mut ::std::fmt::Formatter<'_>) -> ::std::fmt::Result {
                let spec = <Self as $crate::message::Request>::SPEC;
                $crate::message::show(stringify!($name), spec, &[$($($crate::own::shown::<$view>)?(&self.$field)),*], f)
            }
        }
    };
}
