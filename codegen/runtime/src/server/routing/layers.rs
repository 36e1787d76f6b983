//! Tower layers around single operations.

use crate::server::service::Service;
use crate::server::surface::Operation;
use axum::Router;
use axum::extract::Request;
use axum::response::{IntoResponse, Response};
use http::StatusCode;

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
}

/// Adds layers to the selected operations, around those that they already have.
pub(crate) fn add(
    layers: &mut Layers,
    operations: &[Operation],
    selects: impl Fn(&Operation) -> bool,
    wrap: impl Fn(Router) -> Router,
) {
    layers.resize(operations.len(), None);
    for (_, own) in operations.iter().zip(layers).filter(|(operation, _)| selects(operation)) {
        let inner = own.take().unwrap_or_else(|| Router::new().fallback(enter));
        // Until it has its state, axum builds the layers anew for each request, and limits would
        // never be reached.
        *own = Some(wrap(inner).with_state(()));
    }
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
