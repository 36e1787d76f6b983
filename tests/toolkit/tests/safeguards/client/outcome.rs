//! Reduces each protocol's response to a gRPC code.

use std::io;

use http::StatusCode;
use serde_json::Value;
use tonic::Code;

use super::Response;
use crate::trial::{Verdict, ensure};
use crate::way::{Target, Version, Way};

/// The flags of a stream's last envelope.
const CONNECT_END: u8 = 0x02;
const WEB_TRAILERS: u8 = 0x80;

#[derive(Debug)]
pub(crate) struct Outcome {
    /// `DataLoss` means that the response was cut off.
    pub(crate) code: Code,
    /// The response's status, headers and the start of its body.
    pub(crate) text: String,
}

impl Outcome {
    pub(super) fn new(target: Target, response: &Response) -> Self {
        let code = match target.way {
            Way::Serve | Way::Axum => None,
            Way::Rest => rest_code(response),
            Way::Connect => connect_code(response),
            Way::Grpc | Way::Strict => grpc_code(response, target.version),
            Way::Web => web_code(response),
        };
        let body = String::from_utf8_lossy(&response.body[..response.body.len().min(500)]);
        Self {
            code: code.unwrap_or_else(|| http_code(response.status)),
            text: format!("{} {:?} {body:?}", response.status, response.headers),
        }
    }

    #[expect(clippy::needless_pass_by_value, reason = "it's passed to `map_or_else`")]
    pub(super) fn cut_off(error: io::Error) -> Self {
        Self { code: Code::DataLoss, text: error.to_string() }
    }

    pub(crate) fn must_be(&self, code: Code, what: &str) -> Verdict {
        let Self { code: found, text } = self;
        ensure(*found == code, format!("{what}: expected {code:?}, found {found:?}: {text}"))
    }

    pub(crate) fn must_fail(&self, what: &str) -> Verdict {
        ensure(self.code != Code::Ok, format!("{what}: expected an error, found {}", self.text))
    }

    /// For a call that succeeds with or without the safeguard.
    #[track_caller]
    pub(crate) fn assert_success(&self) {
        assert_eq!(self.code, Code::Ok, "{}", self.text);
    }
}

fn http_code(status: StatusCode) -> Code {
    match status.as_u16() {
        200..300 => Code::Ok,
        400 => Code::InvalidArgument,
        403 => Code::PermissionDenied,
        408 => Code::DeadlineExceeded,
        413 => Code::OutOfRange,
        500 => Code::Internal,
        503 => Code::Unavailable,
        _ => Code::Unknown,
    }
}

fn rest_code(response: &Response) -> Option<Code> {
    let error: Value = serde_json::from_slice(&response.body).ok()?;
    Some(Code::from_i32(error["code"].as_i64()?.try_into().unwrap()))
}

fn connect_code(response: &Response) -> Option<Code> {
    let media_type = response.headers.get("content-type")?;
    let error = if media_type == "application/connect+proto" {
        let Some(end) = find_envelope(&response.body, CONNECT_END) else {
            return Some(Code::DataLoss);
        };
        serde_json::from_slice::<Value>(end).unwrap()["error"].take()
    } else {
        serde_json::from_slice(&response.body).ok()?
    };

    let name = error["code"].as_str()?.replace('_', "");
    let has_name = |code: &Code| format!("{code:?}").eq_ignore_ascii_case(&name);
    Some((1..=16).map(Code::from_i32).find(has_name).unwrap_or(Code::Unknown))
}

fn grpc_code(response: &Response, version: Version) -> Option<Code> {
    if let Some(status) = response.headers.get("grpc-status") {
        return Some(Code::from_bytes(status.as_bytes()));
    }
    // Over HTTP/1, the server sends no trailers, so a response message stands for success.
    let has_message = version != Version::Http2 && !response.body.is_empty();
    (response.status.is_success() && !has_message).then_some(Code::DataLoss)
}

fn web_code(response: &Response) -> Option<Code> {
    let Some(trailers) = find_envelope(&response.body, WEB_TRAILERS) else {
        return grpc_code(response, Version::Http2);
    };
    let mut lines = str::from_utf8(trailers).unwrap().lines();
    let status = lines.find_map(|line| line.strip_prefix("grpc-status:")).unwrap();
    Some(Code::from_bytes(status.trim().as_bytes()))
}

fn find_envelope(mut body: &[u8], flags: u8) -> Option<&[u8]> {
    loop {
        let ([found, length @ ..], rest) = body.split_first_chunk::<5>()?;
        let (content, rest) = rest.split_at_checked(u32::from_be_bytes(*length) as usize)?;
        if *found == flags {
            return Some(content);
        }
        body = rest;
    }
}
