//! Clients that are slow, send malformed requests, or are too many.

mod crowd;
mod raw;
mod shapes;
mod slow;
