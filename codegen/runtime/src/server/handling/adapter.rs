//! The part of serving an operation that doesn't depend on its handler.
//!
//! A router is generic over its handlers, so every generic function that it calls is compiled in
//! the application's crate, which is rebuilt after each edit. An [`Adapter`] is a static, so the
//! functions that it points to are compiled once, in the generated crate.

use super::error_mapping::DeclaredErrors;
use super::exchange::Exchange;
use super::failure::{Failure, Internal, reject_invalid};
use crate::message::{Read, Reader, Response, ResponseSpec, Write};
use crate::server::context::Context;
use crate::server::refusals::rejection::Rejection;
use crate::server::responses::response::{HandlerResponse, write_response};
use crate::server::responses::response_check::check_response;
use crate::server::surface::{Precheck, decode};

/// A handler's result as a documented response, or the rejection to send instead.
pub(super) type Encoded = Result<HandlerResponse, Rejection>;

/// The functions that decode an operation's request `Q` and encode its handler's result `T`.
#[derive(Debug)]
pub struct Adapter<Q, T> {
    pub(super) decode: fn(&mut Exchange<'_>, &mut Option<Q>) -> Option<Rejection>,
    pub(super) encode: fn(&Context, T) -> Encoded,
}

impl<Q: Read, T> Adapter<Q, T> {
    /// Creates an adapter from a function that calls [`encode_result`].
    pub const fn new(encode: fn(&Context, T) -> Encoded) -> Self {
        Self { decode: decode_request, encode }
    }
}

/// Encodes a handler's result. `wrap` turns a successful value into the operation's response.
pub fn encode_result<B, R, E>(
    context: &Context,
    result: Result<B, Failure<E>>,
    wrap: impl Fn(B) -> R,
) -> Encoded
where
    R: Write + Response + Read,
    E: Write + Response + Read,
{
    match result {
        Ok(body) => encode_success(context, &wrap(body), R::SPECS, decode::<R>),
        Err(failure) => encode_failure(context, failure),
    }
}

fn decode_request<Q: Read>(
    exchange: &mut Exchange<'_>,
    request: &mut Option<Q>,
) -> Option<Rejection> {
    exchange.read(&mut |reader| *request = Q::read(reader))
}

pub(super) fn encode_success(
    context: &Context,
    response: &dyn Write,
    specs: &'static [ResponseSpec],
    decode: Precheck,
) -> Encoded {
    checked(context, write_response(context, response, true), specs, decode)
}

// This is compiled for every operation, so it leaves the work to non-generic functions.
pub(super) fn encode_failure<E: Write + Response + Read>(
    context: &Context,
    failure: Failure<E>,
) -> Encoded {
    let response = match failure {
        Failure::Problem(problem) => write_response(context, &problem, false),
        Failure::Invalid(error) => return Err(reject_invalid(error)),
        Failure::Internal(failure) => map_failure(context, failure, E::SPECS, rewrite::<E>)?,
    };
    checked(context, response, E::SPECS, decode::<E>)
}

/// Returns the response for the problem that the application maps an internal failure to.
fn map_failure(
    context: &Context,
    failure: Internal,
    specs: &'static [ResponseSpec],
    rewrite: fn(&Context, &mut Reader<'_>) -> Option<HandlerResponse>,
) -> Encoded {
    let mut response = None;
    let read = &mut |reader: &mut Reader<'_>| {
        response = rewrite(context, reader);
        response.is_some()
    };
    failure.map(context, &mut DeclaredErrors { specs, read })?;
    response.ok_or_else(Rejection::internal)
}

/// Reads a mapped problem as the operation's own error, and writes that error as a response.
fn rewrite<E: Read + Write>(context: &Context, reader: &mut Reader<'_>) -> Option<HandlerResponse> {
    Some(write_response(context, &E::read(reader)?, false))
}

fn checked(
    context: &Context,
    response: HandlerResponse,
    specs: &'static [ResponseSpec],
    decode: Precheck,
) -> Encoded {
    check_response(context, &response, specs, decode)?;
    Ok(response)
}
