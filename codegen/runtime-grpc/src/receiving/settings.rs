//! The settings that standard and strict services share.

use std::sync::{Arc, LazyLock};
use std::time::Duration;

use counterpart_core::guards::budget::{Budget, DEFAULT_LIMIT};
use tonic::codec::CompressionEncoding;

use crate::decoded_size::{DecodedLimit, MessageSizes};
use crate::field_guards::FieldGuards;

/// The share of a budget that [`MessageSettings::bounds`] has. A message can overshoot it once, and
/// both together fit into the eighth that a budget keeps from requests.
const BOUNDS_DIVISOR: usize = 16;

#[derive(Debug, Clone)]
pub(crate) struct MessageSettings {
    pub(crate) accepted_encodings: Vec<CompressionEncoding>,
    pub(crate) sent_encodings: Vec<CompressionEncoding>,
    pub(crate) max_request_size: usize,
    pub(crate) max_response_size: Option<usize>,
    pub(crate) decoded_limit: DecodedLimit,
    pub(crate) field_guards: FieldGuards,
    /// `None` leaves REST and Connect to their layer's timeout.
    pub(crate) body_timeout: Option<Duration>,
    pub(super) budget: Arc<Budget>,
    /// Measuring a message takes a pass over all of its fields. So while there's room here, a
    /// message is charged the most that its length could decode to. In `budget`, such generous
    /// figures would get other requests refused.
    pub(super) bounds: Arc<Budget>,
    pub(super) largest_bound: usize,
}

impl MessageSettings {
    pub(crate) fn new(sizes: &'static MessageSizes) -> Self {
        Self { decoded_limit: DecodedLimit::new(sizes), ..Self::defaults().clone() }
    }

    /// Returns the settings of a service that Counterpart hasn't generated.
    pub(crate) fn defaults() -> &'static Self {
        static NO_SIZES: MessageSizes = MessageSizes::new(&[]);
        static DEFAULTS: LazyLock<MessageSettings> = LazyLock::new(|| MessageSettings {
            accepted_encodings: Vec::new(),
            sent_encodings: Vec::new(),
            // This is tonic's default.
            max_request_size: 4 << 20,
            max_response_size: None,
            decoded_limit: DecodedLimit::new(&NO_SIZES),
            field_guards: FieldGuards::NONE,
            body_timeout: None,
            budget: Arc::clone(Budget::shared()),
            bounds: Budget::new(DEFAULT_LIMIT / BOUNDS_DIVISOR),
            largest_bound: DEFAULT_LIMIT / BOUNDS_DIVISOR,
        });
        &DEFAULTS
    }

    pub(crate) fn set_budget(&mut self, bytes: usize) {
        self.budget = Budget::new(bytes);
        self.largest_bound = bytes / BOUNDS_DIVISOR;
        self.bounds = Budget::new(self.largest_bound);
    }
}

/// Declares the setters of a server that has a `message_settings` method.
macro_rules! message_setters {
    () => {
        #[doc(hidden)]
        #[must_use]
        pub fn guard_fields(mut self, service: &str, all: &$crate::__private::FieldGuards) -> Self {
            self.message_settings().field_guards = all.of_service(service);
            self
        }

        /// Accepts requests compressed with the given encoding.
        #[must_use]
        pub fn accept_compressed(mut self, encoding: tonic::codec::CompressionEncoding) -> Self {
            self.message_settings().accepted_encodings.push(encoding);
            self
        }

        /// Compresses responses with the given encoding, if the caller accepts it.
        ///
        /// This applies to all of the service's messages, regardless of method or size.
        #[must_use]
        pub fn send_compressed(mut self, encoding: tonic::codec::CompressionEncoding) -> Self {
            self.message_settings().sent_encodings.push(encoding);
            self
        }

        /// Sets the maximum size of an incoming message, in bytes. The default is 4 MiB, or 64 MiB
        /// for a strict service.
        #[must_use]
        pub fn max_decoding_message_size(mut self, limit: usize) -> Self {
            self.message_settings().max_request_size = limit;
            self
        }

        /// Sets the maximum size of an outgoing message, in bytes. There's no limit by default.
        #[must_use]
        pub fn max_encoding_message_size(mut self, limit: usize) -> Self {
            self.message_settings().max_response_size = Some(limit);
            self
        }

        /// Limits how many bytes an incoming message may allocate for lists, maps and boxes.
        /// Messages over the limit are rejected with `OUT_OF_RANGE` before they're decoded. The
        /// default is 128 MiB.
        ///
        /// The contents of string and bytes fields aren't counted. Because a list doubles its
        /// capacity as it grows, an accepted message can allocate twice the limit. The same goes
        /// for a client's `with_decoded_limit`.
        #[must_use]
        pub fn decoded_limit(mut self, bytes: usize) -> Self {
            self.message_settings().decoded_limit.bytes = bytes;
            self
        }

        /// Gives this service and its clones their own memory budget for requests. By default, all
        /// services in a process share 512 MiB.
        ///
        /// A request is charged for its received, decompressed and decoded bytes until its handler
        /// ends. A request stream is charged for one message at a time. While other requests hold
        /// the budget, a message that needs more than 64 KiB can fail with `UNAVAILABLE`. So can
        /// one over 4 KiB, once such smaller ones hold another 64 MiB.
        #[must_use]
        pub fn buffered_bytes(mut self, bytes: usize) -> Self {
            self.message_settings().set_budget(bytes);
            self
        }

        /// Sets how long a caller may pause while it sends a message, before the call fails with
        /// `DEADLINE_EXCEEDED`. The default is 30 seconds.
        ///
        /// A request stream may stay quiet between its messages for any time. REST and Connect
        /// requests must also arrive within their layer's `body_timeout`.
        #[must_use]
        pub fn body_timeout(mut self, timeout: std::time::Duration) -> Self {
            self.message_settings().body_timeout = Some(timeout);
            self
        }
    };
}
pub(crate) use message_setters;
