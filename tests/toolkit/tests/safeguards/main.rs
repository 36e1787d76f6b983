//! Runs each safeguard through each way of serving, and writes `docs/reference/safeguards.md`.
//!
//! A row of the [`table`] has a probe, and a cell for each [`way`]. The probe starts a [`server`]
//! on a loopback port, and sends it a few [calls](call) that the [`client`] encodes for that way.
//! It then checks their outcomes, and the steps that the handlers took. A probe must pass where its
//! cell says that the safeguard holds, and fail where the cell says that it's missing.
//!
//! To add a safeguard, write its row in [`rows`], and list it in [`table`].

mod call;
mod client;
mod generated;
mod manual;
mod rows;
mod safeguard;
mod server;
mod strict_refusals;
mod table;
mod trial;
mod way;
