//! A change can end between any two queries, and the next one completes it.
//!
//! The provisioner does nothing after a query has failed, so a connection that is cut leaves what a
//! kill would leave.

use std::io::{self, Read, Write};
use std::net::{Shutdown, SocketAddr, TcpListener, TcpStream};
use std::sync::Arc;
use std::sync::atomic::{AtomicIsize, Ordering};
use std::thread;

use super::scene::{PASSWORD, Scene};

/// Passes connections on to PostgreSQL, and cuts them in place of a certain query.
struct Cutter {
    address: SocketAddr,
    /// The number of queries that are passed on before that. No query is cut while it is negative.
    allowed: Arc<AtomicIsize>,
}

impl Cutter {
    fn start(server: SocketAddr) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let cutter = Self {
            address: listener.local_addr().unwrap(),
            allowed: Arc::new(AtomicIsize::new(-1)),
        };
        let allowed = cutter.allowed.clone();
        thread::spawn(move || {
            for client in listener.incoming().flatten() {
                let server = TcpStream::connect(server).unwrap();
                let allowed = allowed.clone();
                thread::spawn(move || pass_connection(&client, &server, &allowed));
            }
        });
        cutter
    }

    /// Runs a change that is cut after each number of queries, until it ends before the cut.
    fn cut_everywhere(&self, change: impl Fn(), prepare: impl Fn(), check: impl Fn()) {
        for count in 0.. {
            prepare();
            self.allowed.store(count, Ordering::SeqCst);
            change();
            let was_cut = self.allowed.swap(-1, Ordering::SeqCst) < 0;
            check();
            if !was_cut {
                return assert!(count > 3, "{count} queries");
            }
        }
    }
}

fn pass_connection(client: &TcpStream, server: &TcpStream, allowed: &AtomicIsize) {
    let _ = (client.set_nodelay(true), server.set_nodelay(true));
    thread::scope(|scope| {
        scope.spawn(|| io::copy(&mut &*server, &mut &*client).and(client.shutdown(Shutdown::Both)));
        let _ = pass_messages(client, server, allowed);
        let _ = (client.shutdown(Shutdown::Both), server.shutdown(Shutdown::Both));
    });
}

/// A message has a letter, except for the first, and a length that counts its own four bytes.
fn pass_messages(
    mut client: &TcpStream,
    mut server: &TcpStream,
    allowed: &AtomicIsize,
) -> io::Result<()> {
    let mut letter = Vec::new();
    loop {
        let mut length = [0; 4];
        client.read_exact(&mut letter)?;
        client.read_exact(&mut length)?;
        let mut body = vec![0; u32::from_be_bytes(length) as usize - 4];
        client.read_exact(&mut body)?;
        if letter == b"Q" && allowed.fetch_sub(1, Ordering::SeqCst) == 0 {
            return Ok(());
        }
        server.write_all(&[&letter, &length[..], &body].concat())?;
        letter = vec![0];
    }
}

fn start() -> Option<(Scene, Cutter)> {
    let mut scene = Scene::start()?;
    let cutter = Cutter::start(scene.postgres.address());
    scene.serve(
        &format!(
            "postgres://{}:{PASSWORD}@{}?sslmode=disable",
            scene.administrator, cutter.address
        ),
        &[],
    );
    Some((scene, cutter))
}

#[test]
fn an_interrupted_creation_is_never_open_and_is_completed() {
    let Some((scene, cutter)) = start() else { return };
    let name = scene.apply("shop-db").unwrap();
    let is_open = format!(
        "SELECT FROM pg_database WHERE datname = '{name}' AND datallowconn AND \
         has_database_privilege('public', oid, 'CONNECT')"
    );
    let check = || {
        assert_eq!(scene.sql(&format!("SELECT EXISTS ({is_open})")), "f");
        scene.apply("shop-db").unwrap();
        scene.as_application(&name, "SELECT 1").unwrap();
    };
    cutter.cut_everywhere(
        || drop(scene.apply("shop-db")),
        || scene.remove("shop-db").unwrap(),
        check,
    );
}

#[test]
fn an_interrupted_removal_is_completed() {
    let Some((scene, cutter)) = start() else { return };
    let name = scene.apply("shop-db").unwrap();
    let create_unmarked = || {
        scene.apply("shop-db").unwrap();
        scene.sql(&format!("COMMENT ON DATABASE {name} IS NULL; COMMENT ON ROLE {name} IS NULL"));
    };
    cutter.cut_everywhere(
        || drop(scene.remove("shop-db")),
        create_unmarked,
        || {
            scene.remove("shop-db").unwrap();
            assert_eq!(scene.parts(&name), "");
        },
    );
}

#[test]
fn an_interrupted_repair_is_completed() {
    let Some((scene, cutter)) = start() else { return };
    let name = scene.create("shop-db");
    let other = scene.role("other");
    let sql =
        format!("REASSIGN OWNED BY {name} TO {other}; DROP OWNED BY {name}; DROP ROLE {name}");
    cutter.cut_everywhere(
        || drop(scene.apply("shop-db")),
        || drop(scene.sql_in(&name, &sql)),
        || {
            scene.apply("shop-db").unwrap();
            scene.assert_usable(&name);
        },
    );
}
