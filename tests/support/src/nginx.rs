//! Runs nginx as a reverse proxy for a test.

use std::net::SocketAddr;
use std::path::Path;
use std::process::Command;

use crate::ports::reserve_address;
use crate::programs::Program;
use crate::wait::eventually_blocking;

/// An nginx process, which is killed on drop.
#[derive(Debug)]
pub struct Nginx {
    _process: Program,
    /// The address that nginx listens on.
    pub address: SocketAddr,
}

impl Nginx {
    /// Proxies to one server with nginx's default buffering, over HTTP/1.0.
    #[must_use]
    pub fn in_front_of(program: &Path, directory: &Path, server: SocketAddr) -> Self {
        let location =
            format!("location / {{ proxy_pass http://{server}; proxy_http_version 1.0; }}");
        Self::start(program, directory, "", &location)
    }

    /// Starts nginx in an empty directory, with directives for its `http` and `server` blocks.
    ///
    /// # Panics
    ///
    /// If nginx doesn't start.
    #[must_use]
    pub fn start(program: &Path, directory: &Path, http: &str, server: &str) -> Self {
        let address = reserve_address();
        let settings = format!(
            "daemon off; master_process off; pid nginx.pid; error_log stderr; events {{}}
            http {{
                access_log off; client_body_temp_path temp; proxy_temp_path temp;
                fastcgi_temp_path temp; uwsgi_temp_path temp; scgi_temp_path temp;
                {http}
                server {{ listen {address}; {server} }}
            }}"
        );
        std::fs::write(directory.join("nginx.conf"), settings).expect("the directory is writable");
        let process = Program::start(
            Command::new(program).args(["-e", "stderr", "-c", "nginx.conf", "-p"]).arg(directory),
        );
        // nginx writes this file once it has bound its port.
        eventually_blocking("nginx listens", || directory.join("nginx.pid").exists());
        Self { _process: process, address }
    }
}
