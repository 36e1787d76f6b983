//! Errors on the wire: a gRPC status with exactly two details, the contract's error message and
//! `google.rpc.ErrorInfo`.
//!
//! The second one is for callers that do not know the contract.

use std::collections::HashMap;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::task::Poll;

use prost::Message;
use prost_types::Any;
use tonic::{Code as StatusCode, Status};
use tonic_types::pb::ErrorInfo;

use super::call_error::{CallError, TransportError};
use super::contract_violation::ContractViolation;
use super::problem::{ErrorDetail, ErrorFields, MethodError};
use crate::interruption::is_local;

/// `google.rpc.Status`
#[derive(Clone, PartialEq, Message)]
struct WireStatus {
    #[prost(int32, tag = "1")]
    code: i32,
    #[prost(string, tag = "2")]
    message: String,
    #[prost(message, repeated, tag = "3")]
    details: Vec<Any>,
}

const ERROR_INFO: &str = "type.googleapis.com/google.rpc.ErrorInfo";

/// Details are sent in a header, and peers accept 16 KiB of headers in total.
const MAX_DETAIL_SIZE: usize = 8 << 10;
/// The message is sent a second time in a header of its own, percent-encoded.
const MAX_MESSAGE_SIZE: usize = 512;

/// Converts an error of a handler into the status that is sent. Details that are too large lose
/// list items first, and then everything but the common fields.
pub(crate) fn to_status<E: MethodError>(error: E) -> Status {
    let code = error.code();
    let message = truncated(&error.fields().message, MAX_MESSAGE_SIZE);
    let mut detail = error.into_detail();
    while detail.encoded_len() > MAX_DETAIL_SIZE && detail.shorten() {}
    if detail.encoded_len() > MAX_DETAIL_SIZE
        && let Some(fields) = detail.take_fields()
    {
        detail = E::Detail::new(code, ErrorFields { message: message.clone(), ..fields });
    }
    let info = ErrorInfo {
        reason: code.name.to_owned(),
        domain: E::METHOD.domain.to_owned(),
        metadata: HashMap::new(),
    };
    let details = vec![
        Any { type_url: E::Detail::TYPE_URL.to_owned(), value: detail.encode_to_vec() },
        Any { type_url: ERROR_INFO.to_owned(), value: info.encode_to_vec() },
    ];
    let wire = WireStatus { code: code.status, message: message.clone(), details };
    Status::with_details(StatusCode::from_i32(code.status), message, wire.encode_to_vec().into())
}

fn truncated(text: &str, max_size: usize) -> String {
    text[..text.floor_char_boundary(max_size)].to_owned()
}

/// Converts a received status into the error of a call.
pub(crate) fn from_status<E: MethodError>(status: Status) -> CallError<E> {
    if is_local(&status) {
        return CallError::Transport(TransportError::new(status));
    }
    match parse_error(&status) {
        Ok(error) => CallError::Problem(error),
        Err(violation) => CallError::Violation(violation),
    }
}

/// Polls a response. tonic panics if the details of a status are not base64, and since a strict
/// client is built around tonic's, nothing can look at the headers before that.
pub(super) fn poll_checking_details<T>(
    poll: impl FnOnce() -> Poll<T>,
) -> Poll<Result<T, ContractViolation>> {
    match catch_unwind(AssertUnwindSafe(poll)) {
        Ok(polled) => polled.map(Ok),
        Err(panic)
            if panic
                .downcast_ref::<String>()
                .is_some_and(|text| text.starts_with("Invalid status header")) =>
        {
            Poll::Ready(Err(ContractViolation::InvalidDetails("they are not base64".to_owned())))
        }
        Err(panic) => resume_unwind(panic),
    }
}

fn parse_error<E: MethodError>(status: &Status) -> Result<E, ContractViolation> {
    let status_code = i32::from(status.code());
    if status.details().is_empty() {
        return Err(ContractViolation::MissingDetails {
            status: status_code,
            message: status.message().to_owned(),
        });
    }
    let (mut detail, info) = parse_details::<E::Detail>(status)?;
    let number = detail.code_number();
    let code = E::METHOD.codes.iter().find(|code| code.number == number).copied();
    let code = code.ok_or_else(|| unexpected_code::<E>(number))?;
    if code.status != status_code {
        return Err(ContractViolation::WrongStatus { code: code.name, status: status_code });
    }
    // The name of the enum value, with its prefix, means the same.
    let has_reason = info
        .reason
        .strip_suffix(code.name)
        .is_some_and(|prefix| prefix.is_empty() || prefix.ends_with("_CODE_"));
    if !has_reason || info.domain != E::METHOD.domain {
        return Err(ContractViolation::WrongErrorInfo(format!("{}/{}", info.domain, info.reason)));
    }
    let fields = detail.take_fields().ok_or(ContractViolation::MissingOutcome(code.name))?;
    if fields.retryable != code.retry.allows(E::METHOD.effect, fields.retryable, fields.outcome) {
        return Err(ContractViolation::WrongRetryable(code.name));
    }
    E::from_detail(code, fields, detail).ok_or(ContractViolation::UnlistedCode(code.name))
}

fn unexpected_code<E: MethodError>(number: i32) -> ContractViolation {
    match E::METHOD.service_codes.iter().find(|code| code.number == number) {
        Some(code) => ContractViolation::UnlistedCode(code.name),
        None => ContractViolation::UnknownCode(number),
    }
}

fn parse_details<D: ErrorDetail>(status: &Status) -> Result<(D, ErrorInfo), ContractViolation> {
    let invalid = |error: prost::DecodeError| ContractViolation::InvalidDetails(error.to_string());
    let wire = WireStatus::decode(status.details()).map_err(invalid)?;
    let [detail, info] = wire.details.as_slice() else {
        return Err(ContractViolation::InvalidDetails(format!(
            "expected 2 details, found {}",
            wire.details.len()
        )));
    };
    for (found, expected) in [(detail, D::TYPE_URL), (info, ERROR_INFO)] {
        if found.type_url != expected {
            let reason = format!("expected `{expected}`, found `{}`", found.type_url);
            return Err(ContractViolation::InvalidDetails(reason));
        }
    }
    let detail = D::decode(detail.value.as_slice()).map_err(invalid)?;
    let info = ErrorInfo::decode(info.value.as_slice()).map_err(invalid)?;
    Ok((detail, info))
}
