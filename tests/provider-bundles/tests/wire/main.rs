//! The generated provider-bundles server and client against each other over TCP.

mod bundles;
mod client;
mod clouds;
mod examples;
mod faults;
mod journal;
mod outside;
mod pages;
mod patch;
mod people;
mod phases;
mod policies;
mod proxy;
mod retries;
mod stub_server;
