//! Generates the types of two contracts with the present interface. Their crates in `generated`
//! keep the interface of their release.

use counterpart_build::{Build, Interface, Sides};

fn main() {
    for name in ["provider-bundles", "provisioner"] {
        let build = Build::new(format!("../../../contracts/{name}/openapi.yaml")).name(name);
        build.interface(Interface::V4).sides(Sides::Server).published(Vec::new()).compile();
    }
}
