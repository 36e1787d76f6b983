//! Comparisons of this checkout with an earlier release.

/// The aims are ratios to this release, also after later ones.
pub(super) const BASELINE: &str = "29a69570";

/// The same figure for this checkout and for the release.
#[derive(Clone, Copy)]
pub(super) struct Pair {
    pub(super) current: f64,
    pub(super) released: f64,
}

impl Pair {
    pub(super) fn ratio(self) -> f64 {
        self.current / self.released
    }
}

pub(super) fn print_heading(unit: &str) {
    println!("\n{unit:<48} {:>9} {BASELINE:>9} {:>6}  aim", "now", "ratio");
}

/// The aim is the highest ratio that meets it.
pub(super) fn print_row(subject: &str, pair: Pair, aim: f64) {
    let verdict = if pair.ratio() <= aim { "met" } else { "not met" };
    println!(
        "{subject:<48} {:>9.2} {:>9.2} {:>6.2}  {aim}: {verdict}",
        pair.current,
        pair.released,
        pair.ratio()
    );
}
