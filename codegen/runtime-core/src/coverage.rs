//! The records of errors that servers write during tests, and that `counterpart coverage` reads.
//!
//! They are in this crate because it is the only one that both runtimes and the generator share.
//! Each process appends to a file of its own. It writes a record before the response is sent, so a
//! server that is killed loses none.

use std::collections::BTreeSet;
use std::fs::File;
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::sync::{LazyLock, Mutex, PoisonError};

/// The environment variable that names the folder of the records.
pub const VARIABLE: &str = "COUNTERPART_COVERAGE";

/// The extension of the files in that folder.
pub const EXTENSION: &str = "errors";

static RECORDER: LazyLock<Option<Mutex<Recorder>>> = LazyLock::new(|| {
    let folder = std::env::var_os(VARIABLE).filter(|folder| !folder.is_empty())?;
    Recorder::open(Path::new(&folder)).inspect_err(report_failure).ok().map(Mutex::new)
});

/// An error that a server has sent.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Record {
    /// The name of an OpenAPI contract. It is empty for gRPC, where the operation includes the name
    /// of its service.
    pub contract: String,
    /// The id of the operation, or `shop.v1.Orders/Place`.
    pub operation: String,
    /// The status with the code, if there is one, as in `409 out_of_stock`. For gRPC, the name of
    /// the error.
    pub error: String,
    /// The type of the server. Its type arguments begin with the handlers of each service.
    pub server: String,
    /// The crate of the program, if that is an integration test. Otherwise it is empty.
    pub test_crate: String,
}

impl Record {
    /// Reads the records of a file. A line that a running process has not finished is skipped.
    pub fn parse_all(text: &str) -> impl Iterator<Item = Self> {
        text.split_inclusive('\n').filter_map(|line| {
            let fields: Vec<String> = line.strip_suffix('\n')?.split('\t').map(unescape).collect();
            let [contract, operation, error, server, test_crate] =
                <[String; 5]>::try_from(fields).ok()?;
            Some(Self { contract, operation, error, server, test_crate })
        })
    }
}

/// Returns true if this process records errors. Without debug assertions it is the constant
/// `false`, so the compiler removes the code that it guards.
#[inline]
pub fn is_recording() -> bool {
    cfg!(debug_assertions) && RECORDER.is_some()
}

/// The value for [`Record::server`]. Release builds do not contain the name.
#[inline]
pub fn server_type<T>(_server: &T) -> &'static str {
    if cfg!(debug_assertions) { std::any::type_name::<T>() } else { "" }
}

/// Records an error, unless this process has already done so. The arguments are the fields of
/// [`Record`].
pub fn record(contract: &str, operation: &str, error: &str, server: &str) {
    let Some(recorder) = &*RECORDER else { return };
    let mut recorder = recorder.lock().unwrap_or_else(PoisonError::into_inner);
    let line = line([contract, operation, error, server, &recorder.test_crate]);
    if recorder.written.insert(line.clone())
        && let Err(failure) = recorder.file.write_all(line.as_bytes())
    {
        report_failure(&failure);
    }
}

struct Recorder {
    file: File,
    written: BTreeSet<String>,
    test_crate: String,
}

impl Recorder {
    /// The file is created even if no error follows, as the sign that a server has run.
    fn open(folder: &Path) -> io::Result<Self> {
        std::fs::create_dir_all(folder)?;
        let path = folder.join(format!("{}.{EXTENSION}", std::process::id()));
        let file = File::options().create(true).append(true).open(path)?;
        Ok(Self { file, written: BTreeSet::new(), test_crate: test_crate().unwrap_or_default() })
    }
}

fn test_crate() -> Option<String> {
    let program = std::env::current_exe().ok()?;
    let tests =
        std::fs::read_dir(Path::new(&std::env::var_os("CARGO_MANIFEST_DIR")?).join("tests"))
            .ok()?;
    let package = std::env::var("CARGO_PKG_NAME").unwrap_or_default();
    find_test_crate(&program, &package, tests.flatten().map(|test| test.path()))
}

/// Cargo compiles `tests/my-calls.rs` and `tests/my-calls/main.rs` to the program `my_calls-HASH`.
fn find_test_crate(
    program: &Path,
    package: &str,
    tests: impl Iterator<Item = PathBuf>,
) -> Option<String> {
    let (name, _hash) = program.file_stem()?.to_str()?.rsplit_once('-')?;
    // The types of a test with the name of its package have the same paths as the real handlers.
    if name == package.replace('-', "_") {
        return None;
    }
    let mut crates = tests.filter_map(|test| Some(test.file_stem()?.to_str()?.replace('-', "_")));
    crates.find(|candidate| candidate == name)
}

fn report_failure(error: &io::Error) {
    eprintln!("failed to record errors in the `{VARIABLE}` directory: {error}");
}

fn line(fields: [&str; 5]) -> String {
    fields
        .map(|field| field.replace('%', "%25").replace('\t', "%09").replace('\n', "%0A"))
        .join("\t")
        + "\n"
}

fn unescape(field: &str) -> String {
    field.replace("%0A", "\n").replace("%09", "\t").replace("%25", "%")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_test_with_the_name_of_its_package_is_not_told_from_the_library() {
        let found = ["my_calls-1f", "my_shop-1f", "tool-1f"].map(|program| {
            let tests = ["tests/my-calls.rs", "tests/my-shop"].map(PathBuf::from);
            find_test_crate(Path::new(program), "my-shop", tests.into_iter())
        });
        assert_eq!(found, [Some("my_calls".to_owned()), None, None]);
    }

    #[test]
    fn any_text_is_read_back_and_an_unfinished_line_is_not() {
        let fields = ["a\tb", "c\nd\r", "409 100%09", "%250A", ""];
        let text = line(fields) + "shop\tBuy\t409\tRouter<Shop>\tcal";
        let [contract, operation, error, server, test_crate] = fields.map(str::to_owned);
        let records: Vec<Record> = Record::parse_all(&text).collect();
        assert_eq!(records, [Record { contract, operation, error, server, test_crate }]);
    }
}
