//! Records the errors of servers for `counterpart coverage`.
//!
//! While a process records, the extensions of each request name the server that handles it.

use std::sync::Arc;

use counterpart_core::coverage::{is_recording, record, server_type};
use tonic::{Extensions, Request, Status};

use crate::{standard, strict};

/// The type of a server, which distinguishes real handlers from test doubles.
#[derive(Clone, Copy)]
struct ServerType(&'static str);

/// Marks a request to a strict service.
#[inline]
pub fn served_by<S: ?Sized, T>(handlers: &Arc<S>, mut request: Request<T>) -> Request<T> {
    if is_recording() {
        request.extensions_mut().insert(ServerType(server_type(handlers)));
    }
    request
}

#[inline]
pub(crate) fn record_strict<E: strict::problem::MethodError>(extensions: &Extensions, error: &E) {
    if is_recording() {
        record_error(extensions, E::METHOD.service, E::METHOD.name, error.code().name);
    }
}

/// Marks a request to a method of a standard service.
#[inline]
pub(crate) fn mark_standard(extensions: &mut Extensions, server: &'static str) {
    if is_recording() {
        extensions.insert(ServerType(server));
    }
}

/// The status can also come from the authenticator, from validation or from a deadline.
#[inline]
pub(crate) fn record_standard(call: &standard::Call, status: &Status) {
    if is_recording()
        && let Some(error) = call.declared_error(status)
    {
        record_error(call.extensions(), call.service(), call.method(), error);
    }
}

fn record_error(extensions: &Extensions, service: &str, method: &str, error: &str) {
    let server = extensions.get::<ServerType>().map_or("", |server| server.0);
    record("", &format!("{service}/{method}"), error, server);
}
