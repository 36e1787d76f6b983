//! Keys of an issuer, which a small HTTP server publishes.

use super::asymmetric::{rsa, rsa_jwk, signed, with_rsa};
use super::*;
use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;

/// Serves one response after the other, each on its own connection, and returns the URL.
fn serve(responses: impl FnOnce(&str) -> Vec<String>) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    let responses = responses(&url);
    std::thread::spawn(move || {
        for body in responses {
            let (mut stream, _) = listener.accept().unwrap();
            let lines = BufReader::new(stream.try_clone().unwrap()).lines();
            lines.map(Result::unwrap).take_while(|line| !line.is_empty()).for_each(drop);
            let head = format!(
                "HTTP/1.1 200 OK\r\nContent-Length: {}\r\nConnection: close\r\n\r\n",
                body.len()
            );
            stream.write_all((head + &body).as_bytes()).unwrap();
        }
    });
    url
}

fn open(issuer: &str) -> Result<TokenVerifier, InvalidKeys> {
    open_verifier(KeySource::Issuer(issuer.to_owned()))
}

#[tokio::test]
async fn the_keys_of_an_issuer_are_found() {
    let configuration =
        |url: &str| json!({"issuer": url, "jwks_uri": format!("{url}/keys")}).to_string();
    let url = serve(|url| vec![configuration(url), json!({"keys": [rsa_jwk(&rsa())]}).to_string()]);
    let token = signed(r#"{"alg":"RS256","kid":"r"}"#, with_rsa(&rsa()));
    assert_eq!(open(&url).unwrap().verify(&token, now()).unwrap().subject(), "alice");
}

#[test]
fn the_configuration_of_another_issuer_is_rejected() {
    let url =
        serve(|url| vec![json!({"issuer": "https://else.example", "jwks_uri": url}).to_string()]);
    assert!(open(&url).unwrap_err().to_string().contains("another issuer"));
    let url = serve(|url| vec![json!({"issuer": format!("{url}/"), "jwks_uri": url}).to_string()]);
    assert!(
        open(&url)
            .unwrap_err()
            .to_string()
            .contains(&format!("\"{url}/\"; set exactly this value"))
    );
    assert!(open("http://127.0.0.1:1").is_err());
}
