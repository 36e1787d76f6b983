//! The folder for sockets, which the children of a provider use too.

use std::fs;
use std::path::Path;
use std::time::Duration;

use counterpart_test_support::tofu::offline;
use plugin::types::StatusRequest;

use crate::support::{Folder, provider};

const MODULE: &str = r#"
resource "local_file" "page" {
  filename = "page"
  content  = "made by a plugin of OpenTofu"
}
"#;

#[tokio::test]
async fn a_provider_runs_opentofu_and_the_folder_ends_with_it() {
    let folder = Folder::new();
    let path = folder.path.path();
    let Some(tofu) = offline(path) else { return };
    let exports = tofu.environment.iter().map(|(name, value)| format!("export {name}='{value}'\n"));
    let script = format!(
        "{}cd '{}/module'\nexec >log 2>&1\n\"$COUNTERPART_TOFU\" init && \"$COUNTERPART_TOFU\" apply -auto-approve\n",
        exports.collect::<Vec<_>>().concat(),
        path.display()
    );
    fs::create_dir(path.join("module")).unwrap();
    fs::write(path.join("module/main.tf"), MODULE).unwrap();
    fs::write(path.join("script"), script).unwrap();
    folder.install(&provider(&format!("run {0}/script@{0}/record", path.display())));

    let connection = folder.launcher.start("faulty", &[]).await.unwrap();
    // The script runs before the response, which does not matter.
    let _ = connection.with_timeout(Duration::from_mins(5)).status(StatusRequest::default()).await;
    let log = fs::read_to_string(path.join("module/log")).unwrap();
    assert_eq!(
        fs::read_to_string(path.join("module/page")).unwrap_or_default(),
        "made by a plugin of OpenTofu",
        "{log}"
    );

    let record = fs::read_to_string(path.join("record")).unwrap();
    let sockets = Path::new(record.split_once(' ').unwrap().1);
    assert!(sockets.exists());
    connection.shut_down().await;
    assert!(!sockets.exists());
}
