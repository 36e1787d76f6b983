//! Error types.

/// Implements [`ErrorDetail`](crate::ErrorDetail) for the contract's error message.
#[doc(hidden)]
#[macro_export]
macro_rules! detail {
    (
        $detail:ty = $url:literal {
            $code:ident, $message:ident, $retryable:ident, $retry_after:ident,
            $outcome:ident { NothingChanged = $nothing:literal, PartlyChanged = $partly:literal, Unknown = $unknown:literal },
            lists [$($list:ident),*]
        }
    ) => {
        impl $crate::ErrorDetail for $detail {
            const TYPE_URL: &'static str = $url;

            #[allow(clippy::needless_update, reason = "the message can have further fields")]
            fn new(code: &$crate::Code, fields: $crate::__private::ErrorFields) -> Self {
                Self {
                    $code: code.number,
                    $message: fields.message,
                    $retryable: fields.retryable,
                    $retry_after: fields.retry_after.and_then(|wait| wait.try_into().ok()),
                    $outcome: match fields.outcome {
                        $crate::Outcome::NothingChanged => $nothing,
                        $crate::Outcome::PartlyChanged => $partly,
                        $crate::Outcome::Unknown => $unknown,
                    },
                    ..Self::default()
                }
            }

            fn take_fields(&mut self) -> Option<$crate::__private::ErrorFields> {
                Some($crate::__private::ErrorFields {
                    message: ::core::mem::take(&mut self.$message),
                    outcome: match self.$outcome {
                        $nothing => $crate::Outcome::NothingChanged,
                        $partly => $crate::Outcome::PartlyChanged,
                        $unknown => $crate::Outcome::Unknown,
                        _ => return None,
                    },
                    retryable: self.$retryable,
                    retry_after: match self.$retry_after {
                        Some(wait) => Some($crate::__private::duration(wait)?),
                        None => None,
                    },
                })
            }

            fn code_number(&self) -> i32 {
                self.$code
            }

            fn shorten(&mut self) -> bool {
                let before = 0 $(+ self.$list.len())*;
                $(self.$list.truncate(self.$list.len() / 2);)*
                before > 0
            }
        }
    };
}

/// Declares the struct of one error code. With `retryable`, the contract leaves it to each error
/// whether it may be retried.
#[doc(hidden)]
#[macro_export]
macro_rules! problem {
    (
        $(#[$docs:meta])*
        $name:ident = $code:ident in $detail:ty $(, $retryable:ident)? { $($(#[$member_docs:meta])* $member:ident: $type:ty,)* }
    ) => {
        $(#[$docs])*
        #[derive(Debug, Clone, PartialEq)]
        pub struct $name {
            /// A human-readable explanation.
            pub message: String,
            /// Whether the failed call changed anything.
            pub outcome: $crate::Outcome,
            $(
                /// Whether the request may be retried. A new error has `false`.
                pub $retryable: bool,
            )?
            /// How long to wait before retrying.
            pub retry_after: Option<::core::time::Duration>,
            $($(#[$member_docs])* pub $member: $type,)*
        }

        impl $name {
            /// Creates the error, leaving all other fields empty.
            pub fn new(outcome: $crate::Outcome, message: impl Into<String>) -> Self {
                Self {
                    message: message.into(),
                    outcome,
                    $($retryable: false,)?
                    retry_after: None,
                    $($member: <$type>::default(),)*
                }
            }
        }

        impl $crate::Problem for $name {
            type Detail = $detail;
            const CODE: &'static $crate::Code = &code::$code;

            fn into_detail(self, retryable: bool) -> $detail {
                let mut fields = $crate::Problem::fields(&self);
                fields.retryable = retryable;
                let mut detail = <$detail as $crate::ErrorDetail>::new(&code::$code, fields);
                $(detail.$member = self.$member;)*
                detail
            }

            fn from_detail(fields: $crate::__private::ErrorFields, detail: $detail) -> Self {
                Self {
                    message: fields.message,
                    outcome: fields.outcome,
                    $($retryable: fields.$retryable,)?
                    retry_after: fields.retry_after,
                    $($member: detail.$member,)*
                }
            }

            fn fields(&self) -> $crate::__private::ErrorFields {
                $crate::__private::ErrorFields {
                    message: self.message.clone(),
                    outcome: self.outcome,
                    retryable: false $(|| self.$retryable)?,
                    retry_after: self.retry_after,
                }
            }
        }

        impl ::core::fmt::Display for $name {
            fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
                write!(f, "{}: {}", code::$code.name, self.message)
            }
        }

        impl ::std::error::Error for $name {}
    };
}

/// Declares the enum of all errors of one method.
#[doc(hidden)]
#[macro_export]
macro_rules! errors {
    (
        $(#[$docs:meta])*
        $name:ident of $method:path, $detail:ty {
            $($(#[$variant_docs:meta])* $variant:ident($problem:path),)*
        }
    ) => {
        $(#[$docs])*
        #[derive(Debug, Clone, PartialEq)]
        pub enum $name {
            $($(#[$variant_docs])* $variant($problem),)*
        }

        impl $crate::MethodError for $name {
            type Detail = $detail;
            const METHOD: &'static $crate::Method = &$method;

            fn code(&self) -> &'static $crate::Code {
                match self {
                    $(Self::$variant(_) => <$problem as $crate::Problem>::CODE,)*
                }
            }

            fn fields(&self) -> $crate::__private::ErrorFields {
                match self {
                    $(Self::$variant(problem) => $crate::Problem::fields(problem),)*
                }
            }

            fn into_detail(self) -> $detail {
                let retryable = $crate::MethodError::is_retryable(&self);
                match self {
                    $(Self::$variant(problem) => $crate::Problem::into_detail(problem, retryable),)*
                }
            }

            fn from_detail(
                code: &'static $crate::Code,
                fields: $crate::__private::ErrorFields,
                detail: $detail,
            ) -> Option<Self> {
                match code.number {
                    $(number if number == <$problem as $crate::Problem>::CODE.number => {
                        Some(Self::$variant($crate::Problem::from_detail(fields, detail)))
                    })*
                    _ => None,
                }
            }
        }

        $(impl From<$problem> for $name {
            fn from(problem: $problem) -> Self {
                Self::$variant(problem)
            }
        })*

        impl From<$crate::Interrupted> for $name {
            fn from(interrupted: $crate::Interrupted) -> Self {
                interrupted.into_error()
            }
        }

        impl ::core::fmt::Display for $name {
            fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
                match self {
                    $(Self::$variant(problem) => ::core::fmt::Display::fmt(problem, f),)*
                }
            }
        }

        impl ::std::error::Error for $name {}
    };
}

/// Implements `From` between the errors of two methods, where one lists every code of the other.
#[doc(hidden)]
#[macro_export]
macro_rules! widens {
    ($large:ident { $($small:ident($($variant:ident),* $(,)?),)* }) => {
        $(impl From<$small> for $large {
            fn from(error: $small) -> Self {
                match error {
                    $($small::$variant(problem) => Self::$variant(problem),)*
                }
            }
        })*
    };
}
