//! The part of the tour that the tests and the benchmark of the hub use too.

pub mod kcp;
