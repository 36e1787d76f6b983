//! The counts and durations of finished calls.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use prometheus_client::collector::Collector;
use prometheus_client::encoding::{DescriptorEncoder, EncodeLabelSet, NoLabelSet};
use prometheus_client::metrics::MetricType;
use tonic::Code;

use crate::call_labels::CallLabels;
use crate::span::code_name;

/// The buckets' upper bounds in seconds. HTTP servers use the same ones.
const BOUNDS: [f64; 12] =
    [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 5.0, 10.0, f64::INFINITY];

/// One histogram per label set. The counter is derived from it, so a call needs only one lookup.
#[derive(Debug, Default)]
pub(super) struct Table(Mutex<BTreeMap<Key, Histogram>>);

/// Identifies a series. The numbers come first, so a lookup rarely has to compare strings.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Key {
    method_length: usize,
    status: i32,
    method: &'static str,
    error: Option<&'static str>,
}

#[derive(Debug, PartialEq, Eq, PartialOrd, Ord, EncodeLabelSet)]
struct Labels {
    method: &'static str,
    status: &'static str,
    error: &'static str,
}

#[derive(Debug, Clone, Default)]
struct Histogram {
    /// The number of calls for each of [`BOUNDS`], excluding those in lower buckets.
    buckets: [u64; BOUNDS.len()],
    count: u64,
    seconds: f64,
}

impl Table {
    #[inline]
    pub(super) fn count(&self, call: &CallLabels, status: Code, duration: Duration) {
        let method = call.method.get().unwrap_or(&"none");
        let error = call.declared_error(status);
        let key = Key { method_length: method.len(), status: status.into(), method, error };
        let seconds = duration.as_secs_f64();
        let bucket = BOUNDS.iter().take_while(|bound| **bound < seconds).count();

        let mut series = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let histogram = series.entry(key).or_default();
        histogram.buckets[bucket] += 1;
        histogram.count += 1;
        histogram.seconds += seconds;
    }

    /// Copies the series, so that calls don't have to wait while they're encoded.
    fn snapshot(&self) -> BTreeMap<Labels, Histogram> {
        let labels = |key: &Key| Labels {
            method: key.method,
            status: code_name(key.status.into()),
            error: key.error.unwrap_or("none"),
        };
        let series = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        series.iter().map(|(key, histogram)| (labels(key), histogram.clone())).collect()
    }
}

impl Collector for Table {
    fn encode(&self, mut encoder: DescriptorEncoder<'_>) -> fmt::Result {
        let series = self.snapshot();

        let name = "counterpart_grpc_requests";
        let help = "Finished gRPC calls by method, status and declared error.";
        let mut family = encoder.encode_descriptor(name, help, None, MetricType::Counter)?;
        for (labels, Histogram { count, .. }) in &series {
            family.encode_family(labels)?.encode_counter::<NoLabelSet, u64, u64>(count, None)?;
        }

        let name = "counterpart_grpc_request_duration_seconds";
        let help = "Time until a gRPC call or stream ended.";
        let mut family = encoder.encode_descriptor(name, help, None, MetricType::Histogram)?;
        for (labels, Histogram { buckets, count, seconds }) in series {
            let buckets: Vec<(f64, u64)> = BOUNDS.into_iter().zip(buckets).collect();
            let mut histogram = family.encode_family(&labels)?;
            histogram.encode_histogram::<NoLabelSet>(seconds, count, &buckets, None)?;
        }
        Ok(())
    }
}
