//! Counts a server's instructions for forms, XML and one of many operations, with mimalloc.

mod servers;

use clap::{Parser, ValueEnum};
use counterpart_cost::Outcome;
use counterpart_cost::callgrind::{Profile, Run};
use counterpart_cost::connection::Connection;
use counterpart_cost::table::{Case, Selection, Side, argument};

use servers::{OPERATIONS, Stack};

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Each body with its number of items, and the highest acceptable ratio to axum.
const BODIES: [(&str, Body, usize, f64); 6] = [
    ("form-small", Body::Form, 10, 1.3),
    ("form-large", Body::Form, 10_000, 1.0),
    ("map-small", Body::Map, 10, 1.45),
    ("map-large", Body::Map, 10_000, 1.4),
    ("xml-small", Body::Xml, 10, 1.2),
    ("xml-large", Body::Xml, 10_000, 1.2),
];

/// Counts a server's instructions for forms, XML and one of many operations.
#[derive(Debug, Parser)]
struct Arguments {
    #[command(flatten)]
    selection: Selection,
    /// Serve on a free port, print the address, and stop at the end of the standard input.
    #[arg(long, hide = true)]
    serve: Option<Stack>,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
enum Body {
    Form,
    Map,
    Xml,
}

impl Body {
    fn request(self, items: usize) -> String {
        let each = |item: fn(usize) -> String| (0..items).map(item).collect::<Vec<_>>();
        let form = "application/x-www-form-urlencoded";
        let (media_type, body) = match self {
            Self::Form => {
                let fields =
                    "name=Ada+Lovelace&email=ada%40example.com&age=36&public=true&topic=tea";
                (form, format!("{fields}&text={}", "Boils+water%2C+fast.+".repeat(items)))
            }
            Self::Map => (form, each(|id| format!("key{id}=Some+value+{id}")).join("&")),
            Self::Xml => {
                let item = |id| {
                    format!("<item><id>{id}</id><name>Product {id}</name><sold>true</sold></item>")
                };
                ("application/xml", format!("<order>{}</order>", each(item).concat()))
            }
        };
        format!(
            "POST /{} HTTP/1.1\r\nHost: localhost\r\nContent-Type: {media_type}\r\n\
             Content-Length: {}\r\n\r\n{body}",
            argument(&self),
            body.len()
        )
    }
}

fn main() -> Outcome {
    let Arguments { selection, serve } = Arguments::parse();
    if let Some(stack) = serve {
        return stack.start()?.report_checkpoints();
    }

    let cases = BODIES.map(|(name, body, items, aim)| {
        let profile = move |side| {
            let request = body.request(items);
            check_agreement(&request)?;
            let stack = if side == Side::Ours { Stack::Ours } else { Stack::Axum };
            profile(stack, &request, if items > 100 { 4 } else { 400 })
        };
        Case { name: name.to_owned(), aim: Some(aim), profile: Box::new(profile) }
    });
    selection
        .count("One request, compared with axum's `Form` or quick-xml's serde", cases.into())?;

    let profile = |side| {
        let index = if side == Side::Ours { OPERATIONS - 1 } else { 0 };
        profile(Stack::Many, &request_for_operation(index), 400)
    };
    let case = Case { name: "dispatch".to_owned(), aim: Some(1.05), profile: Box::new(profile) };
    selection
        .count(&format!("The last of {OPERATIONS} operations, compared with the first"), vec![case])
}

fn request_for_operation(index: usize) -> String {
    format!("GET /items/{index:03} HTTP/1.1\r\nHost: localhost\r\n\r\n")
}

fn profile(stack: Stack, request: &str, repetitions: u32) -> Outcome<Profile> {
    let send = |connection: &mut Connection, times| connection.repeat(request.as_bytes(), times);
    Run::start(&["--serve", &argument(&stack)])?.profile_server(repetitions, Connection::open, send)
}

/// Fails unless both servers accept a request with the same response.
fn check_agreement(request: &str) -> Outcome {
    let send = |stack: Stack| {
        let server = stack.start()?;
        Connection::open(server.address)?.send(request.as_bytes())
    };
    let (ours, theirs) = (send(Stack::Ours)?, send(Stack::Axum)?);
    if ours.status != 200 || ours != theirs {
        return Err(format!("the servers respond with {ours:?} and {theirs:?}").into());
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_servers_read_each_body() {
        for body in Body::value_variants() {
            check_agreement(&body.request(10)).unwrap();
        }
    }

    #[test]
    fn each_of_many_operations_reaches_a_handler() {
        let server = Stack::Many.start().unwrap();
        let mut connection = Connection::open(server.address).unwrap();
        for index in 0..OPERATIONS {
            let response = connection.send(request_for_operation(index).as_bytes()).unwrap();
            assert_eq!(response.status, 200, "{index}");
        }
    }
}
