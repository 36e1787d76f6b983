//! Tests that the server has every service in the contract.

use my_service::{App, Server};

/// Services that are intentionally not served, by fully qualified name.
const NOT_SERVED: &[&str] = &[];

#[tokio::test]
async fn every_service_is_served() {
    let server = Server::new(App::default()).await.unwrap();

    let mut missing = Vec::new();
    for (name, constructor) in my_service_api::SERVICE_CONSTRUCTORS {
        if !server.has_service(name) && !NOT_SERVED.contains(name) {
            missing.push(format!(
                "`{name}` isn't served, so its callers get UNIMPLEMENTED.\n\
                 In src/lib.rs, add this after `Services::default()`, with an authenticator if needed:\n    \
                 .add_service(my_service_api::{constructor}(app.clone()))\n\
                 To leave it out on purpose, add {name:?} to `NOT_SERVED` in tests/services.rs."
            ));
        }
    }
    assert!(missing.is_empty(), "{}", missing.join("\n\n"));
}
