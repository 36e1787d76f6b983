//! Tower layers around single operations.

use crate::server::request_id::{self, RequestId};
use crate::server::service::Service;
use crate::server::surface::Operation;
use axum::Router;
use axum::extract::Request;
use axum::response::{IntoResponse, Response};
use http::StatusCode;
use std::pin::Pin;
use std::sync::{Arc, OnceLock};
use tower_service::Service as _;

/// Users' filters of logs name this target, so it does not follow the path of the module.
const LOG_TARGET: &str = "counterpart::server::layers";

/// The layers of each operation, by index. Each router passes all requests to [`enter`].
pub(crate) type Layers = Vec<Option<Router>>;

/// The owner of the layers, as an extension of the requests that pass through them.
#[derive(Clone)]
pub(crate) struct Entered {
    pub(crate) service: Service,
    /// A layer can rewrite the path to that of another operation, whose layers the request has yet
    /// to pass.
    pub(crate) operation: &'static str,
    /// The id with which the operation has started. A layer may have changed the header field, and
    /// may still replace the response, for example after a timeout.
    pub(in crate::server) request_id: Arc<OnceLock<RequestId>>,
}

pub(crate) type LayeredFuture = Pin<Box<dyn Future<Output = Response> + Send>>;

/// Passes a request through the layers of its operation. A response that a layer sends by itself
/// gets the id of the request and the operation, as any other has them.
#[inline(never)]
pub(crate) fn pass(
    layers: &Router,
    operation: &'static Operation,
    entered: Entered,
    mut request: Request,
) -> LayeredFuture {
    let sent_id = request_id::of(request.headers(), entered.service.options().accepts_request_ids);
    let started_id = entered.request_id.clone();
    request.extensions_mut().insert(entered);
    let response = layers.clone().call(request);

    Box::pin(async move {
        let Ok(mut response) = response.await;
        let id = started_id.get().unwrap_or(&sent_id);
        response.headers_mut().entry(request_id::NAME).or_insert_with(|| id.to_header());
        response.extensions_mut().get_or_insert(operation);
        response
    })
}

/// Adds layers to the selected operations, around those that they already have. Returns how many
/// operations were selected.
pub(crate) fn add(
    layers: &mut Layers,
    operations: &[Operation],
    selects: impl Fn(&Operation) -> bool,
    wrap: impl Fn(Router) -> Router,
) -> usize {
    layers.resize(operations.len(), None);
    let mut selected = 0;
    for (_, own) in operations.iter().zip(layers).filter(|(operation, _)| selects(operation)) {
        selected += 1;
        let inner = own.take().unwrap_or_else(|| Router::new().fallback(enter));
        // Until it has its state, axum builds the layers anew for each request, and limits would
        // never be reached.
        *own = Some(wrap(inner).with_state(()));
    }
    selected
}

/// Handles a request that has passed through the layers of its operation.
async fn enter(request: Request) -> Response {
    let Some(Entered { service, .. }) = request.extensions().get().cloned() else {
        return without_extensions();
    };
    let Ok(response) = service.handle(request).await;
    response
}

pub(crate) fn without_extensions() -> Response {
    tracing::error!(target: LOG_TARGET, "a layer has removed the extensions of the request");
    StatusCode::INTERNAL_SERVER_ERROR.into_response()
}
