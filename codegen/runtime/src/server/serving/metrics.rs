//! Metrics of requests in the OpenMetrics text format.
//!
//! The families and histograms of `prometheus_client` would take three locks for each request,
//! which all threads share. Requests are therefore counted in atomics, and the library only writes
//! the text.

use super::log::LoggedResponse;
use super::viewer::uncached;
use axum::body::Body;
use http::Response;
use prometheus_client::collector::Collector;
use prometheus_client::encoding::{DescriptorEncoder, EncodeLabelSet, NoLabelSet, text};
use prometheus_client::metrics::MetricType;
use prometheus_client::registry::Registry;
use std::collections::BTreeMap;
use std::fmt;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::Duration;

const MEDIA_TYPE: &str = "application/openmetrics-text; version=1.0.0; charset=utf-8";
/// The upper bounds of the buckets in seconds, as Prometheus' own libraries have them.
const BOUNDS: [f64; 12] =
    [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 5.0, 10.0, f64::INFINITY];
/// A prime, which spreads addresses evenly.
const SLOTS: usize = 509;

/// Per-operation request counts and durations, for servers built on
/// [`serve_connections`](super::serve_connections). Clones share the same metrics.
///
/// ```
/// use counterpart::server::{RequestMetrics, log_response};
///
/// let (metrics, duration) = (RequestMetrics::default(), std::time::Duration::from_millis(3));
/// metrics.count(log_response(&http::Method::GET, &http::Response::new(()), duration), duration);
/// let line = r#"counterpart_http_requests_total{operation="none",status="200",code="none"} 1"#;
/// assert!(metrics.render("").contains(line));
/// ```
#[derive(Debug, Clone, Default)]
pub struct RequestMetrics(Arc<Table>);

impl RequestMetrics {
    /// Records a response. `duration` is how long it took to start responding.
    pub fn count(&self, response: LoggedResponse, duration: Duration) {
        let LoggedResponse { operation, status, code } = response;
        let series = self.0.series(Labels { operation, status, code });
        let seconds = duration.as_secs_f64();
        if let Some((_, bucket)) =
            BOUNDS.iter().zip(&series.buckets).find(|(bound, _)| seconds <= **bound)
        {
            bucket.fetch_add(1, Ordering::Relaxed);
        }
        series
            .micros
            .fetch_add(u64::try_from(duration.as_micros()).unwrap_or(0), Ordering::Relaxed);
    }

    /// Renders the body for `/metrics`. Pass any additional metrics in `others`, using the same
    /// format but without the `# EOF` line.
    pub fn render(&self, others: &str) -> String {
        let mut registry = Registry::default();
        let mut out = String::new();
        registry.register_collector(Box::new(Arc::clone(&self.0)));
        // Writing into a `String` cannot fail.
        let _ = text::encode_registry(&mut out, &registry);
        out.push_str(others);
        let _ = text::encode_eof(&mut out);
        out
    }

    /// Returns the output of [`render`](Self::render) as an HTTP response.
    pub fn response(&self, others: &str) -> Response<Body> {
        uncached(MEDIA_TYPE, self.render(others))
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, EncodeLabelSet)]
struct Labels {
    operation: &'static str,
    status: u16,
    code: &'static str,
}

/// A hash table that only grows, with a linked list in each slot. The contract limits the number of
/// labels.
struct Table([Link; SLOTS]);

type Link = OnceLock<Box<Series>>;

struct Series {
    labels: Labels,
    /// The number of responses for each of [`BOUNDS`], without those of the lower bounds.
    buckets: [AtomicU64; BOUNDS.len()],
    /// The sum of the durations.
    micros: AtomicU64,
    next: Link,
}

/// The durations of all series of an operation.
#[derive(Default)]
struct Histogram {
    buckets: [u64; BOUNDS.len()],
    sum: Duration,
}

impl Table {
    fn series(&self, labels: Labels) -> &Series {
        // Equal names can have different addresses, so labels can have several series. `encode`
        // adds them up.
        let hash = labels.operation.as_ptr().addr().wrapping_add(labels.status.into());
        let new = || {
            Box::new(Series {
                labels,
                buckets: Default::default(),
                micros: AtomicU64::new(0),
                next: Link::new(),
            })
        };
        let mut series = self.0[hash % SLOTS].get_or_init(new);
        while series.labels != labels {
            series = series.next.get_or_init(new);
        }
        series
    }

    fn totals(&self) -> (BTreeMap<Labels, u64>, BTreeMap<&'static str, Histogram>) {
        let mut counts = BTreeMap::<Labels, u64>::new();
        let mut histograms = BTreeMap::<&str, Histogram>::new();
        for series in self
            .0
            .iter()
            .flat_map(|first| std::iter::successors(first.get(), |series| series.next.get()))
        {
            let count = counts.entry(series.labels).or_default();
            let histogram = histograms.entry(series.labels.operation).or_default();
            for (total, bucket) in histogram.buckets.iter_mut().zip(&series.buckets) {
                let responses = bucket.load(Ordering::Relaxed);
                *total += responses;
                *count += responses;
            }
            histogram.sum += Duration::from_micros(series.micros.load(Ordering::Relaxed));
        }
        (counts, histograms)
    }
}

impl Collector for Table {
    fn encode(&self, mut encoder: DescriptorEncoder<'_>) -> fmt::Result {
        let (counts, histograms) = self.totals();
        let help = "HTTP responses by operation, status and problem code; `none` means no \
                    operation or no problem.";
        let mut family = encoder.encode_descriptor(
            "counterpart_http_requests",
            help,
            None,
            MetricType::Counter,
        )?;
        for (labels, count) in &counts {
            family.encode_family(labels)?.encode_counter::<NoLabelSet, u64, u64>(count, None)?;
        }
        let name = "counterpart_http_request_duration_seconds";
        let help = "Time until a response began.";
        let mut family = encoder.encode_descriptor(name, help, None, MetricType::Histogram)?;
        for (operation, Histogram { buckets, sum }) in histograms {
            let labels = [("operation", operation)];
            let count = buckets.iter().sum::<u64>();
            let buckets: Vec<(f64, u64)> = BOUNDS.into_iter().zip(buckets).collect();
            family.encode_family(&labels)?.encode_histogram::<NoLabelSet>(
                sum.as_secs_f64(),
                count,
                &buckets,
                None,
            )?;
        }
        Ok(())
    }
}

impl Default for Table {
    fn default() -> Self {
        Self([const { Link::new() }; SLOTS])
    }
}

impl fmt::Debug for Table {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Table").finish_non_exhaustive()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn series_are_added_up_by_their_labels() {
        let metrics = RequestMetrics::default();
        let elsewhere: &str = "GetCloud".to_owned().leak();
        for (operation, code, millis) in
            [("GetCloud", "gone", 5), (elsewhere, "gone", 495), ("GetCloud", "hidden", 11_000)]
        {
            metrics.count(
                LoggedResponse { operation, status: 404, code },
                Duration::from_millis(millis),
            );
        }
        let text = metrics.render("own 1\n");
        for line in [
            r#"counterpart_http_requests_total{operation="GetCloud",status="404",code="gone"} 2"#,
            r#"counterpart_http_requests_total{operation="GetCloud",status="404",code="hidden"} 1"#,
            r#"counterpart_http_request_duration_seconds_sum{operation="GetCloud"} 11.5"#,
            r#"counterpart_http_request_duration_seconds_count{operation="GetCloud"} 3"#,
        ] {
            assert!(text.lines().any(|own| own == line), "{line}\n{text}");
        }
        let buckets = text
            .lines()
            .filter(|line| line.contains("_bucket{"))
            .filter_map(|line| line.rsplit(' ').next());
        assert_eq!(buckets.collect::<String>(), "111111222223");
        assert!(text.ends_with("\nown 1\n# EOF\n"), "{text}");
    }
}
