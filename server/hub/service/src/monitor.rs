//! Readiness and metrics.
