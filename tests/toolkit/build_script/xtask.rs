//! The `xtask` of the guide's page on workspaces, as a program that the test module `workspaces`
//! runs.

fn main() -> Result<(), Box<dyn std::error::Error>> {
    if std::env::args().nth(1).as_deref() != Some("regenerate") {
        return Err("usage: cargo xtask regenerate".into());
    }
    let workspace = counterpart_build::generate_workspace(".")?;
    eprint!("{}", workspace.diagnostics());
    eprint!("{}", workspace.changes());
    workspace.write()?;
    Ok(())
}
