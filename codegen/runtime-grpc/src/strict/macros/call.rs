//! Calls of generated servers and clients.

/// Passes a request to a handler:
/// `serve!(unary self, Provider::describe, exchange.one::<Request, Response>(check))`.
#[doc(hidden)]
#[macro_export]
macro_rules! serve {
    // Handlers are called by their path, because `Arc` has functions of its own, such as `clone`.
    (
        $kind:ident $adapter:ident, $handler:path,
        $exchange:ident.$receive:ident::<$request:ty, $response:ty>($check:expr)
    ) => {{
        let handlers = ::std::sync::Arc::clone(&$adapter.handlers);
        $exchange.$receive::<$request, $response, _, _>($check, |request| async move {
            let request = $crate::__private::served_by(&handlers, request);
            let responding = $crate::server::$kind(request, |call, request| async move {
                $handler(&*handlers, call, request).await
            });
            responding.await.map($crate::server::single)
        })
    }};
    (
        $kind:ident $adapter:ident, $handler:path,
        $exchange:ident.$receive:ident::<$request:ty, $response:ty>($check:expr), sender
    ) => {{
        let handlers = ::std::sync::Arc::clone(&$adapter.handlers);
        $exchange.$receive::<$request, $response, $crate::ResponseBody<$response>, _>(
            $check,
            |request| async move {
                let request = $crate::__private::served_by(&handlers, request);
                $crate::server::$kind::<_, $response, _, _>(
                    request,
                    |call, request, sender| async move {
                        $handler(&*handlers, call, request, sender.into()).await
                    },
                )
            },
        )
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
