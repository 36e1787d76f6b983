//! Generates the services that the tests call.

fn main() {
    counterpart_build::Build::new("protos/shop.proto")
        .input("protos/ledger.proto")
        .include("protos")
        .include("../protos")
        .name("shop")
        .compile();
}
