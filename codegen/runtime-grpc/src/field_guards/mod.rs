//! Clears `INPUT_ONLY` fields in responses and `OUTPUT_ONLY` fields in create requests, and refuses
//! unknown enum numbers.
//!
//! The generator decides which methods and fields are affected, and lists them in a table. The
//! guards work on encoded messages, so they also reach the types of other crates, the value of an
//! `Any`, and error details.

mod filter;

use prost::Message as _;
use prost_types::field_descriptor_proto::Type;
use tonic::Status;

pub use self::filter::{Action, Filter};
use crate::validation::prelude::{Checker, Field};
use crate::wire::{Content, Record, Records, take_varint};

/// A contract's table of guarded fields.
#[derive(Debug, Clone, Copy)]
pub struct FieldGuards {
    /// Clears responses and error details.
    pub input_only: Filter,
    /// Clears create requests.
    pub output_only: Filter,
    /// The methods that need a guard, sorted by service.
    pub methods: &'static [MethodGuards],
}

/// The guards of one method.
#[derive(Debug)]
pub struct MethodGuards {
    /// The service's full name.
    pub service: &'static str,
    /// The method's name within its service.
    pub name: &'static str,
    /// The response's full name if it's filtered, and otherwise empty.
    pub response: &'static str,
    /// The request's full name if it's filtered, and otherwise empty.
    pub request: &'static str,
    /// The request's fields that aren't cleared, each as the field numbers that lead to it.
    pub kept: &'static [&'static [u32]],
    /// The number, name and sorted values of each checked enum field in the request.
    pub enums: &'static [(i32, &'static str, &'static [i32])],
}

/// Builds a [`FieldGuards`].
#[doc(hidden)]
#[macro_export]
macro_rules! field_guards {
    (
        input_only { $($input_only:tt)* }
        output_only { $($output_only:tt)* }
        $($service:literal $method:literal {
            $(response $response:literal;)?
            $(request $request:literal;)?
            $(keep $kept:expr;)*
            $(enum $number:literal $name:literal $values:expr;)*
        })*
    ) => {
        $crate::__private::FieldGuards {
            input_only: $crate::field_guards!(@filter $($input_only)*),
            output_only: $crate::field_guards!(@filter $($output_only)*),
            methods: &[$($crate::__private::MethodGuards {
                service: $service,
                name: $method,
                response: ::core::concat!($($response)?),
                request: ::core::concat!($($request)?),
                kept: &[$(&$kept),*],
                enums: &[$(($number, $name, &$values)),*],
            }),*],
        }
    };
    (@filter $($message:literal $number:literal => $action:ident $(($argument:literal))?,)*) => {
        $crate::__private::Filter(&[
            $(($message, $number, $crate::__private::Action::$action $(($argument))?)),*
        ])
    };
}

impl FieldGuards {
    /// The table of a contract without guarded fields.
    pub const NONE: Self = Self { input_only: Filter(&[]), output_only: Filter(&[]), methods: &[] };

    /// Returns the table with only one service's methods.
    pub(crate) fn of_service(self, service: &str) -> Self {
        let mut services = self.methods.chunk_by(|left, right| left.service == right.service);
        let methods = services.find(|methods| methods.iter().all(|one| one.service == service));
        Self { methods: methods.unwrap_or_default(), ..self }
    }

    /// Finds a method by the end of a request's path, which is also what selects its handler.
    #[inline]
    pub(crate) fn method(&self, path: &str) -> Option<&'static MethodGuards> {
        let is_called = |method: &&MethodGuards| {
            path.strip_suffix(method.name).is_some_and(|service| service.ends_with('/'))
        };
        self.methods.iter().find(is_called)
    }

    /// Clears the `INPUT_ONLY` fields in an error's details. Details that aren't a
    /// `google.rpc.Status` stay as they are.
    pub(crate) fn clear_details(&self, status: Status) -> Status {
        if self.input_only.0.is_empty() {
            return status;
        }
        let details = match self.input_only.apply("google.rpc.Status", status.details(), &[]) {
            Some(details) if details != status.details() => details,
            None if tonic_types::Status::decode(status.details()).is_ok() => {
                tracing::warn!("the details of an error are not sent, because one is malformed");
                Vec::new()
            }
            _ => return status,
        };
        let metadata = status.metadata().clone();
        Status::with_details_and_metadata(status.code(), status.message(), details.into(), metadata)
    }
}

impl MethodGuards {
    /// Refuses an encoded request with an unknown enum number, which prost's accessors would turn
    /// into the default value, or omit from a list.
    pub(crate) fn check_enums(&self, encoded: &[u8]) -> Result<(), Status> {
        let mut checker = Checker::default();
        for Record { number, content, .. } in Records::trusted(encoded) {
            let field = self.enums.iter().find(|(own, ..)| own.cast_unsigned() == number);
            let Some(&(number, name, defined)) = field else { continue };

            // A packed list has several numbers.
            let single = if let Content::Varint(bits) = content { Some(bits) } else { None };
            let mut packed = content.message().unwrap_or_default();
            for bits in single.into_iter().chain(std::iter::from_fn(|| take_varint(&mut packed))) {
                #[expect(clippy::cast_possible_truncation, reason = "prost does the same")]
                let value = bits as i32;
                let field = Field::new(number, name, Type::Enum);
                checker.field(field, |at| at.defined_only(value, defined));
            }
        }
        checker.finish().map_err(crate::validation::Violations::into_status)
    }
}
