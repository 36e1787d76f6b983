//! `Debug` for messages with secret fields.

/// Implements `Debug` for a message, a `oneof` or an enum; fields marked `secret` are printed as
/// `[redacted]`.
#[doc(hidden)]
#[macro_export]
macro_rules! redacted {
    ($message:path { $($member:ident: $how:ident,)* }) => {
        impl ::core::fmt::Debug for $message {
            fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
                f.debug_struct($crate::__private::last_segment(stringify!($message)))
                    $(.field(stringify!($member), $crate::__shown!(self $member $how)))*
                    .finish()
            }
        }
    };
    ($enumeration:path { names }) => {
        impl ::core::fmt::Debug for $enumeration {
            fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
                f.write_str(self.as_str_name())
            }
        }
    };
    ($group:path { $($variant:ident($how:ident),)* }) => {
        impl ::core::fmt::Debug for $group {
            fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
                match self {
                    $(Self::$variant(_value) => {
                        f.debug_tuple(stringify!($variant)).field($crate::__shown!(_value $how)).finish()
                    })*
                }
            }
        }
    };
}

#[doc(hidden)]
#[macro_export]
macro_rules! __shown {
    ($self:ident $member:ident secret) => {
        &$crate::__private::Redacted
    };
    ($self:ident $member:ident enumeration) => {
        &$self.$member()
    };
    ($self:ident $member:ident shown) => {
        &$self.$member
    };
    ($value:ident secret) => {
        &$crate::__private::Redacted
    };
    ($value:ident shown) => {
        $value
    };
}
