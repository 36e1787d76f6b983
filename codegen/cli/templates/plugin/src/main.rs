//! The plugin's entry point. A host such as `counterpart-plugins` runs it as a subprocess.

use std::process::ExitCode;

use my_project::Cloud;

fn main() -> ExitCode {
    counterpart_plugin_sdk::serve(Cloud::new("pages"))
}
