//! `--response`: repairs the document from a saved response.

use std::fs::File;
use std::io::{self, Read};
use std::path::Path;

use counterpart_conform::http::{Document, Hints, Overlay, Response};

use super::repair::{Pass, Repair, Subject};

/// The most bytes that are read of a response. That's enough to recognize a larger file.
const MAX_BYTES: u64 = 256 << 20;

/// One repair can reveal the next, as an envelope hides its content. No chain is longer than this.
const MAX_PASSES: usize = 5;

impl Repair<'_> {
    /// Writes actions until the document describes the response, or nothing more can be repaired.
    pub(super) fn observe_saved(
        &self,
        subject: &Subject,
        file: &Path,
    ) -> Result<Vec<Pass>, String> {
        let operations = subject.document.contract.operations.iter().enumerate();
        let mut selected =
            operations.filter(|(_, one)| one.is_served() && subject.selection.contains(one));
        let (Some((index, operation)), None) = (selected.next(), selected.next()) else {
            return Err(
                "with `--response`, `--only` must select exactly one supported operation, \
                        such as `POST /query`"
                    .to_owned(),
            );
        };
        let response = read(file)
            .map_err(|error| error.to_string())
            .and_then(|bytes| Response::from_saved(&bytes, operation))
            .map_err(|error| format!("failed to read `{}`: {error}", file.display()))?;

        let pass = |document: &Document, hints: &Hints, overlays: &[_]| {
            let overlay = Overlay::open(self.path, hints, overlays)?;
            let same = document.contract.operations.get(index);
            let same = same.filter(|one| one.names.wire == operation.names.wire);
            let same = same.ok_or("the new actions make the operation unusable; review them")?;
            overlay.observe_saved(&document.contract, same, &response)?;
            Ok::<_, String>(Pass { written: overlay.write()?, reports: Vec::new() })
        };
        let mut passes = Vec::new();
        let mut last = pass(&subject.document, &subject.hints, &self.source.files.overlays)?;
        // A redirect says nothing about the responses at the corrected path.
        while last.written.actions > 0 && last.written.moved.is_empty() {
            if passes.len() == MAX_PASSES {
                return Err(format!("the new actions in `{}` have no effect", self.path.display()));
            }
            // The next pass says what remains.
            last.written.omissions.clear();
            last.written.harmless.clear();
            passes.push(last);
            let (document, hints) = self.load_repaired()?;
            last = pass(&document, &hints, &self.overlays())?;
        }
        passes.push(last);
        Ok(passes)
    }
}

fn read(path: &Path) -> io::Result<Vec<u8>> {
    let input: Box<dyn Read> =
        if path == "-" { Box::new(io::stdin()) } else { Box::new(File::open(path)?) };
    let mut bytes = Vec::new();
    input.take(MAX_BYTES).read_to_end(&mut bytes)?;
    Ok(bytes)
}
