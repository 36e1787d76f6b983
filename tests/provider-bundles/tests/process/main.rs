//! Tests of the program `counterpart-server`.

mod crash;
mod engines;
mod faults;
mod hostile;
mod operate;
mod secrets;
mod story;
