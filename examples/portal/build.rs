//! Generates the server of the portal, and the clients of the services that it calls.

use std::path::Path;

use counterpart_build::{Build, Interface, PageRule, Sides};

fn main() {
    for build in builds(Path::new("contracts")) {
        build.compile();
    }
}

pub(crate) fn builds(contracts: &Path) -> [Build; 3] {
    let build =
        |file: &str, sides| Build::new(contracts.join(file)).interface(Interface::V3).sides(sides);
    // Gitea also sends `Link`, but with its public URL, which a backend often does not use.
    let pages = PageRule::page_number("page").first(1);
    [
        build("portal.yaml", Sides::Server),
        build("billing.yaml", Sides::Client),
        build("gitea.yaml", Sides::Client).tolerant().pages(pages),
    ]
}
