//! Macros that generated code consists of. The generator passes data; the code is here, where it
//! can be read and tested.

mod call;
mod contract;
mod event;
mod problem;
