//! Reading files from disk and memory, and the limits on them.

use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_document::load::{Disk, Files, MAX_BYTES, MAX_FILES, Workspace};
use std::io::ErrorKind;
use std::path::Path;

/// Loads a contract. Returns the number of files, and the codes of the diagnostics.
fn load(files: &dyn Files) -> (usize, Vec<&'static str>) {
    let mut sources = Sources::default();
    let mut diagnostics = Diagnostics::default();
    let workspace = Workspace::load_with_overlays(
        Path::new("0.yaml"),
        &[],
        files,
        &mut sources,
        &mut diagnostics,
    );
    let codes = diagnostics.iter().map(|diagnostic| diagnostic.code.id).collect();
    (workspace.map_or(0, |workspace| workspace.files().count()), codes)
}

#[test]
fn a_number_without_an_exponents_digits_is_quoted_whole() {
    let files = |_: &Path| Ok(br#"{"a": 1e+}"#.to_vec());
    let (mut sources, mut diagnostics) = (Sources::default(), Diagnostics::default());
    Workspace::load_with_overlays(Path::new("a.json"), &[], &files, &mut sources, &mut diagnostics);
    let messages: Vec<_> = diagnostics.iter().map(|found| found.message.as_str()).collect();
    assert_eq!(messages, ["`1e+` is not a valid JSON number"]);
}

#[test]
fn files_on_disk() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("load-files");
    std::fs::create_dir_all(folder.join("inner")).unwrap();
    std::fs::write(folder.join("a.yaml"), "A: { $ref: inner/b.yaml }\n").unwrap();
    std::fs::write(folder.join("inner/b.yaml"), "type: object\n").unwrap();
    let mut sources = Sources::default();
    let mut diagnostics = Diagnostics::default();
    let workspace = Workspace::load_with_overlays(
        &folder.join("a.yaml"),
        &[],
        &Disk,
        &mut sources,
        &mut diagnostics,
    )
    .unwrap();
    assert_eq!(workspace.files().count(), 2);
    assert_eq!(Disk.read(&folder.join("a.yaml"), 10).unwrap_err().kind(), ErrorKind::FileTooLarge);
    assert_eq!(Disk.read(&folder, 10).unwrap_err().kind(), ErrorKind::IsADirectory);
    assert_eq!(
        Disk.read(&folder.join("missing.yaml"), 10).unwrap_err().kind(),
        ErrorKind::NotFound
    );
}

#[cfg(unix)]
#[test]
fn devices_are_rejected() {
    assert_eq!(Disk.read(Path::new("/dev/zero"), 10).unwrap_err().kind(), ErrorKind::InvalidInput);
}

#[test]
fn number_of_files_is_limited() {
    let endless = |path: &Path| {
        let number: usize =
            path.file_stem().and_then(|stem| stem.to_str()?.parse().ok()).unwrap_or_default();
        Ok(format!("items: {{ $ref: '{}.yaml' }}\n", number + 1).into_bytes())
    };
    let (count, codes) = load(&endless);
    assert_eq!((count, codes.len()), (MAX_FILES, 0));
}

#[test]
fn size_of_files_is_limited() {
    let large =
        |_: &Path| Ok(vec![b'#'; usize::try_from(MAX_BYTES).expect("a size in memory") + 1]);
    assert_eq!(load(&large), (0, vec!["CP0012"]));
    let halves = |path: &Path| {
        let mut content = b"openapi: 3.1.0\nnext: { $ref: '1.yaml' }\n#".to_vec();
        content.resize(usize::try_from(MAX_BYTES / 2).expect("a size in memory") + 1, b'#');
        if path == Path::new("0.yaml") { Ok(content) } else { Ok(vec![b' '; content.len()]) }
    };
    assert_eq!(load(&halves), (1, vec![]));
}
