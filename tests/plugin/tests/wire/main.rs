//! The generated client calls the generated server over TCP.

mod drift;
mod events;
mod examples;
mod faults;
mod generation;
mod requests;
mod rogue;
mod secrets;
mod sizes;
mod taxonomy;
mod violations;
mod yaml;
