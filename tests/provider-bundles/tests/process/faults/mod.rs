//! Failures around the service: disk, clock, settings and files.
//!
//! Each time the service must stop with a clear message or respond with a documented problem, and
//! lose nothing.

mod clock;
mod configuration;
mod corrupt;
mod disk;
mod files;
