//! The table's rows, in the manual's order. Each one is a test.

use crate::rows::{abandoned, cancellation, connections, cross_site, memory, panics, requests};
use crate::safeguard::Safeguard;

macro_rules! table {
    ($($test:ident: $row:path,)*) => {
        pub(crate) const TABLE: &[Safeguard] = &[$($row),*];

        $(
            #[test]
            fn $test() {
                $row.check();
            }
        )*
    };
}

table! {
    forged_writes: cross_site::FORGED_WRITES,
    trusted_origins: cross_site::TRUSTED_ORIGINS,
    received_bytes: memory::RECEIVED_BYTES,
    decoded_bytes: memory::DECODED_BYTES,
    long_streams: memory::LONG_STREAMS,
    decoded_size: memory::DECODED_SIZE,
    unary_writes: abandoned::UNARY_WRITES,
    uploads: abandoned::UPLOADS,
    slow_writes: abandoned::SLOW_WRITES,
    overload: abandoned::OVERLOAD,
    shutdown: abandoned::SHUTDOWN,
    reads: cancellation::READS,
    long_polls: cancellation::LONG_POLLS,
    hung_writes: cancellation::HUNG_WRITES,
    stalled_bodies: requests::STALLED_BODIES,
    broken_requests: requests::BROKEN_REQUESTS,
    compression: requests::COMPRESSION,
    dot_segments: requests::DOT_SEGMENTS,
    panics: panics::PANICS,
    connection_limit: connections::LIMIT,
    silent_connections: connections::SILENT_CONNECTIONS,
    idle_connections: connections::IDLE_CONNECTIONS,
    stalled_readers: connections::STALLED_READERS,
    failed_downloads: connections::FAILED_DOWNLOADS,
}
