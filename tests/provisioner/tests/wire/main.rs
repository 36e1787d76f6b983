//! The generated server and client of the provisioner contract against each other over TCP.

mod client;
mod drift;
mod examples;
mod faults;
mod proxy;
mod scene;
mod waiting;
