//! Calls of generated servers and clients.

/// Passes a request of tonic to a handler: `serve!(unary self, Provider::describe, request)`.
#[doc(hidden)]
#[macro_export]
macro_rules! serve {
    // Handlers are called by their path, because `Arc` has functions of its own, such as `clone`.
    ($kind:ident $adapter:ident, $handler:path, $request:ident) => {{
        let handlers = ::std::sync::Arc::clone(&$adapter.handlers);
        let $request = $crate::__private::served_by(&handlers, $request);
        $crate::server::$kind($request, |call, request| async move {
            $handler(&*handlers, call, request).await
        })
        .await
    }};
    ($kind:ident $adapter:ident, $handler:path, $request:ident, sender) => {{
        let handlers = ::std::sync::Arc::clone(&$adapter.handlers);
        let $request = $crate::__private::served_by(&handlers, $request);
        $crate::server::$kind($request, |call, request, sender| async move {
            $handler(&*handlers, call, request, sender.into()).await
        })
    }};
}

/// Sends a request through tonic's client: `call!(unary self, Tonic::describe, request)`.
#[doc(hidden)]
#[macro_export]
macro_rules! call {
    ($kind:ident $client:ident, $method:path, $request:ident) => {{
        let mut transport = ::core::clone::Clone::clone(&$client.transport);
        $crate::client::$kind($client.timeout, $request, |request| async move {
            $method(&mut transport, request).await
        })
        .await
    }};
}
