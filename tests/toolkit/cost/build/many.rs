//! Writes a contract with many operations in one service, and its handlers.

use std::path::PathBuf;
use std::time::UNIX_EPOCH;
use std::{env, fs, io};

use counterpart_build::{Build, Sides};

pub(crate) fn generate() -> io::Result<()> {
    // Only optimized builds are measured, and the others shouldn't wait for so many operations.
    let count = if env::var("OPT_LEVEL").is_ok_and(|level| level == "3") { 1000 } else { 70 };
    let mut contract = "openapi: 3.1.0\ninfo: { title: Many, version: 1.0.0 }\npaths:\n".to_owned();
    let mut handlers = String::new();
    for index in 0..count {
        // Dispatch groups the IDs by the sum of their bytes. The last one, 940, is in a largest group.
        let id = format!("{:03}", (index + 941) % 1000);
        contract += &format!(
            "  /items/{index:03}:\n    get:\n      operationId: item{id}\n      \
             responses: {{ '200': {{ description: ok }} }}\n"
        );
        handlers += &format!(
            "async fn item{id}(&self, _: Call, _: Item{id}Request) -> Item{id}Result {{ Ok(()) }}\n"
        );
    }
    let handlers = format!(
        "pub(crate) const OPERATIONS: usize = {count};\nimpl Many for Handlers {{\n{handlers}}}\n"
    );

    let out = PathBuf::from(env::var_os("OUT_DIR").unwrap_or_default());
    fs::write(out.join("many_handlers.rs"), handlers)?;
    let path = out.join("many.yaml");
    fs::write(&path, contract)?;
    // Cargo watches the contract, and would take a new date for a reason to rerun this script.
    fs::File::options().write(true).open(&path)?.set_modified(UNIX_EPOCH)?;
    Build::new(path).sides(Sides::Server).compile();
    Ok(())
}
