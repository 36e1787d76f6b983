//! Generates the service that the tests call.

fn main() {
    counterpart_build::Build::new("protos/shop.proto").include("protos").include("../protos").compile();
}
