//! Serves the API of the vendor in the argument, as a tolerant service without any middleware.

mod docker;
mod iceberg;
mod openai;

#[tokio::main(flavor = "current_thread")]
async fn main() -> std::io::Result<()> {
    let service = match std::env::args().nth(1).as_deref() {
        Some("docker") => docker::service(),
        Some("iceberg") => iceberg::service(),
        _ => openai::service(),
    };
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await?;
    println!("listening on http://{}", listener.local_addr()?);
    ::docker::prelude::serve(listener, service.tolerant()).await
}
