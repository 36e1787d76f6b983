//! Calls over TLS, with certificates on both sides.

use tonic::service::Routes;
use tonic::transport::{Certificate, ClientTlsConfig, Identity, ServerTlsConfig};

use crate::generated::services::{grpc, shop};
use crate::shop::{Shop, item, serve_with};

#[tokio::test]
async fn handlers_see_the_address_and_the_certificate_of_the_peer() {
    // The command enables a second provider in this workspace, and rustls does not choose between
    // two.
    let _ = tokio_rustls::rustls::crypto::aws_lc_rs::default_provider().install_default();
    let certified = rcgen::generate_simple_self_signed(["localhost".to_owned()]).unwrap();
    let authority = Certificate::from_pem(certified.cert.pem());
    let identity = Identity::from_pem(certified.cert.pem(), certified.signing_key.serialize_pem());
    let tls = ServerTlsConfig::new().identity(identity.clone()).client_ca_root(authority.clone());
    let address = serve_with(
        grpc::server().tls_config(tls).unwrap(),
        Routes::new(shop::service(Shop::default())),
    );

    let url = format!("https://{address}");
    assert!(grpc::connect(&url).await.is_err(), "the certificate is not trusted");
    let tls = ClientTlsConfig::new()
        .domain_name("localhost")
        .ca_certificate(authority)
        .identity(identity);
    let channel = grpc::endpoint(url).unwrap().tls_config(tls).unwrap().connect().await.unwrap();
    let client = shop::Client::new(channel);
    for (name, expected) in [("peer", "127.0.0.1"), ("certificates", "Some(1)")] {
        assert_eq!(client.get(item(name, 0)).await.unwrap().into_inner().name, expected);
    }
}
