//! Spans as a collector sees them.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

mod authority;
mod grpc_calls;
mod http_calls;

use std::process::Command;

use counterpart_test_support::collector::{Collector, Span};
use counterpart_traces::Traces;
use tracing_subscriber::prelude::*;

const FOREIGN_TRACE: &str = "0af7651916cd43dd8448eb211c80319c";

/// Runs clients and servers on this thread, and returns their spans in the order in which they
/// ended.
fn exported(work: impl Future<Output = ()>) -> Vec<Span> {
    let collector = Collector::start();
    let traces = Traces::to_collector(&format!("http://{}", collector.address()), "shop").unwrap();
    let _subscriber =
        tracing::subscriber::set_default(tracing_subscriber::registry().with(traces.layer()));
    tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap().block_on(work);
    drop(traces);
    collector.spans()
}

/// The names from the root of a trace to a span.
fn path(spans: &[Span], span: &Span) -> String {
    match spans.iter().find(|parent| parent.id == span.parent && parent.trace == span.trace) {
        Some(parent) => format!("{} > {}", path(spans, parent), span.name),
        None if span.trace == FOREIGN_TRACE => format!("foreign {} > {}", span.parent, span.name),
        None => span.name.clone(),
    }
}

/// The attributes of the conventions, whose names have a dot, for each span of a kind. A span is an
/// error exactly if it has an `error.type`.
fn conventions(spans: &[Span], kind: &str) -> Vec<String> {
    let describe = |span: &Span| {
        assert_eq!(span.is_error, span.attributes.contains_key("error.type"), "{span:?}");
        let is_compared = |key: &str| {
            key.contains('.') && !key.starts_with("exception.") && key != "network.peer.port"
        };
        let attributes = span.attributes.iter().filter(|(key, _)| is_compared(key));
        attributes.map(|(key, value)| format!("{key}={value}")).collect::<Vec<_>>().join(" ")
    };
    spans.iter().filter(|span| span.kind.ends_with(kind)).map(describe).collect()
}

/// The library reads the variable itself, so the test runs a second time in a process that has it.
#[test]
fn spans_are_compressed_on_request() {
    const VARIABLE: &str = "OTEL_EXPORTER_OTLP_COMPRESSION";
    if std::env::var(VARIABLE).is_ok_and(|value| value == "gzip") {
        let spans = exported(async { drop(tracing::info_span!("job")) });
        assert!(
            matches!(&spans[..], [span] if span.name == "job" && span.is_compressed),
            "{spans:?}"
        );
    } else {
        let mut again = Command::new(std::env::current_exe().unwrap());
        let output = again
            .args(["--exact", "spans_are_compressed_on_request"])
            .env(VARIABLE, "gzip")
            .output()
            .unwrap();
        let report = String::from_utf8_lossy(&output.stdout);
        assert!(report.contains("ok. 1 passed"), "{report}");
    }
}
