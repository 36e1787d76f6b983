//! The snapshot test of the guide's page on workspaces, as a program that the test module
//! `workspaces` runs.

fn main() -> Result<(), counterpart_build::WorkspaceError> {
    let workspace = counterpart_build::generate_workspace("..")?;
    let files = workspace.files()?;
    insta::assert_snapshot!("orders", files["apis/shop-orders/src/operations.rs"]);
    workspace.check()
}
