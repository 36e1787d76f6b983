//! The program `counterpart-hub` without a control plane.

use std::process::Command;

#[test]
fn missing_settings_are_named_together() {
    let output = Command::new(env!("CARGO_BIN_EXE_counterpart-hub"))
        .arg("serve")
        .env_clear()
        .output()
        .unwrap();
    let errors = String::from_utf8(output.stderr).unwrap();
    assert_eq!(output.status.code(), Some(2));
    assert!(errors.contains("--kubeconfig") && errors.contains("--jwt-issuer"), "{errors}");
}
