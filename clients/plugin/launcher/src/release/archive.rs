//! Finds the executable in an archive. Nothing is unpacked to a path that the archive names, and
//! links are skipped.

use std::fs::File;
use std::io::{self, BufReader, Read, Seek};

use flate2::read::MultiGzDecoder;

use super::Format;
use crate::lock_file::Digest;
use crate::program::{MAX_SIZE, Place, Program, check_size};

/// Largest content of an archive, in bytes. A tar archive has to be read whole, also the files that
/// are skipped.
const MAX_CONTENT: u64 = 2 * MAX_SIZE;

/// Which executable of an archive is the provider.
#[derive(Clone, Copy)]
pub(crate) enum Wanted<'w> {
    Only,
    /// Its path in the archive, or the last part of that.
    Named(&'w str),
    Digest(&'w Digest),
}

pub(super) fn from_tar_gz(
    mut file: &File,
    wanted: Wanted<'_>,
    place: Place,
) -> io::Result<Program> {
    let damaged = |error: io::Error| {
        io::Error::other(format!("it is not a valid `.tar.gz` archive: {error}"))
    };
    file.rewind()?;
    let mut archive = tar::Archive::new(MultiGzDecoder::new(file).take(MAX_CONTENT));
    let mut search = Search::new(wanted, place);
    for entry in archive.entries().map_err(damaged)? {
        let entry = entry.map_err(damaged)?;
        if entry.header().entry_type().is_file() || entry.header().entry_type().is_gnu_sparse() {
            search.offer(
                String::from_utf8_lossy(&entry.path_bytes()).into_owned(),
                entry.size(),
                entry,
            )?;
        }
        if search.is_done() {
            break;
        }
    }
    search.finish()
}

pub(super) fn from_zip(file: &File, wanted: Wanted<'_>, place: Place) -> io::Result<Program> {
    let damaged = |error| io::Error::other(format!("it is not a valid `.zip` archive: {error}"));
    let mut archive = zip::ZipArchive::new(BufReader::new(file)).map_err(damaged)?;
    let mut search = Search::new(wanted, place);
    for index in 0..archive.len() {
        let entry = archive.by_index(index).map_err(damaged)?;
        if entry.is_file() {
            search.offer(
                String::from_utf8_lossy(entry.name_raw()).into_owned(),
                entry.size(),
                entry,
            )?;
        }
        if search.is_done() {
            break;
        }
    }
    search.finish()
}

struct Search<'w> {
    wanted: Wanted<'w>,
    place: Place,
    /// The paths of all executables so far.
    executables: Vec<String>,
    matches: usize,
    found: Option<Program>,
    /// Bytes that were unpacked.
    unpacked: u64,
}

impl<'w> Search<'w> {
    fn new(wanted: Wanted<'w>, place: Place) -> Self {
        Self { wanted, place, executables: Vec::new(), matches: 0, found: None, unpacked: 0 }
    }

    fn offer(&mut self, path: String, size: u64, mut content: impl Read) -> io::Result<()> {
        let mut head = Vec::new();
        content.by_ref().take(8).read_to_end(&mut head)?;
        if !matches!(Format::of(&head), Format::Executable(_)) {
            return Ok(());
        }
        let is_candidate = match self.wanted {
            Wanted::Named(name) => path == name || path.ends_with(&format!("/{name}")),
            Wanted::Only | Wanted::Digest(_) => true,
        };
        self.executables.push(path);
        if !is_candidate {
            return Ok(());
        }
        if self.found.is_some() {
            self.matches += 1;
            return Ok(());
        }
        check_size(size)?;
        self.unpacked += size;
        if self.unpacked > MAX_CONTENT {
            return Err(io::Error::other("it contains more than 4 GiB"));
        }
        let program = Program::read(head.as_slice().chain(content.take(size)), self.place)?;
        if !matches!(self.wanted, Wanted::Digest(digest) if *digest != Digest::from(program.digest))
        {
            (self.found, self.matches) = (Some(program), 1);
        }
        Ok(())
    }

    /// A search by name goes on, to notice a second match.
    fn is_done(&self) -> bool {
        self.found.is_some() && matches!(self.wanted, Wanted::Digest(_))
    }

    fn finish(self) -> io::Result<Program> {
        let all = self.executables.join("`, `");
        let problem = match (self.found, self.wanted) {
            (Some(program), _) if self.matches == 1 => return Ok(program),
            (Some(_), _) => format!(
                "it contains the executables `{all}`; select the provider with `--executable`"
            ),
            (None, Wanted::Digest(digest)) => {
                format!(
                    "it contains no executable with the SHA-256 digest {digest}, which the lock \
                     file requires"
                )
            }
            (None, Wanted::Named(name)) if !all.is_empty() => {
                format!("it doesn't contain `{name}`, only `{all}`")
            }
            (None, _) => {
                "it contains no native executable; scripts and links are not accepted".to_owned()
            }
        };
        Err(io::Error::other(problem))
    }
}
