//! Provisioners, the conformance kit and the control plane as processes.

mod callers;
mod cloud;
mod commands;
mod consent;
mod foreign;
mod health;
mod keys;
mod kills;
mod kit;
mod model;
mod moves;
mod mutations;
mod planted;
mod postgres;
mod saved_plans;
mod secrets;
mod settings;
mod states;
mod team;
mod template;
mod tofu;
