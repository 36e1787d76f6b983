//! Runs nginx as a reverse proxy for a test.

use std::net::SocketAddr;
use std::path::{Path, PathBuf};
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
        write_settings(directory, &format!("{http}\nserver {{ listen {address}; {server} }}"));
        Self { _process: launch(program, directory, "master_process off;"), address }
    }
}

/// nginx with a master process and a worker, so that it can reload. Both stop on drop.
#[derive(Debug)]
pub struct ReloadableNginx {
    master: Program,
    directory: PathBuf,
}

impl ReloadableNginx {
    /// Starts nginx in an empty directory, with the content of its `http` block.
    ///
    /// # Panics
    ///
    /// If nginx doesn't start.
    #[must_use]
    pub fn start(program: &Path, directory: &Path, http: &str) -> Self {
        write_settings(directory, http);
        // Started by root, the worker would become `nobody`, and couldn't buffer a large body in the
        // directory. For other users, nginx ignores the directive.
        let master = launch(program, directory, "master_process on; user root;");
        Self { master, directory: directory.to_owned() }
    }

    /// Replaces the content of the `http` block, and tells nginx to reload.
    ///
    /// # Panics
    ///
    /// If the signal can't be sent.
    pub fn reload(&self, http: &str) {
        write_settings(&self.directory, http);
        assert!(self.master.signal("HUP"));
    }
}

impl Drop for ReloadableNginx {
    fn drop(&mut self) {
        // Killing the master would leave its worker behind.
        if self.master.signal("TERM") {
            let _ = self.master.wait();
        }
    }
}

fn write_settings(directory: &Path, http: &str) {
    let settings = format!(
        "daemon off; pid nginx.pid; error_log stderr; events {{}}
        http {{
            access_log off; client_body_temp_path temp; proxy_temp_path temp;
            fastcgi_temp_path temp; uwsgi_temp_path temp; scgi_temp_path temp;
            {http}
        }}"
    );
    std::fs::write(directory.join("nginx.conf"), settings).expect("the directory is writable");
}

fn launch(program: &Path, directory: &Path, global_directives: &str) -> Program {
    let mut command = Command::new(program);
    command.args(["-e", "stderr", "-c", "nginx.conf", "-g", global_directives, "-p"]);
    let process = Program::start(command.arg(directory));
    // nginx writes this file once it has bound its port.
    eventually_blocking("nginx listens", || directory.join("nginx.pid").exists());
    process
}
