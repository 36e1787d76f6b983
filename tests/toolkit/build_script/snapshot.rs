//! The snapshot test of the guide's page on workspaces, as a program that the test module
//! `workspaces` runs.

fn main() -> Result<(), counterpart_build::WorkspaceError> {
    let workspace = counterpart_build::generate_workspace("..")?;
    let mut files = workspace.files()?;
    files.retain(|path, _| path.contains("/src/operations") || path.contains("/src/types"));
    let code: String = files.into_values().collect();
    insta::assert_snapshot!("operations_and_types", code);
    workspace.check()
}
