//! Generates the messages whose checks the tests run.

use counterpart_build::Build;

fn main() {
    Build::new("protos/rules.proto").input("protos/old.proto").include("protos").include("../protos").compile();
}
