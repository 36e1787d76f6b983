//! The file of an overlay. Writing it never loses the content that it has.

use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use counterpart_diagnostic::{Diagnostics, FileText, Sources};
use counterpart_document::load::{Disk, Document, Files, Format, MAX_BYTES, Node, parse};
use counterpart_model::Literal;
use itertools::Itertools;

use super::action::{object, text};
use super::yaml;

const HEAD: &str = "# Written by `counterpart conform`. Review it before you use it.
overlay: 1.0.0
info: { title: Observed responses, version: 1.0.0 }
";
const NO_ACTIONS: &str = "actions: []\n";

#[derive(Debug, Clone)]
pub(super) struct OutputFile {
    path: PathBuf,
    /// Is true if the run applies this overlay, so that the new actions build on those that it has.
    is_input: bool,
}

impl OutputFile {
    pub(super) fn open(path: &Path, overlays: &[PathBuf]) -> Result<Self, String> {
        let real = path.canonicalize().ok();
        let position = overlays
            .iter()
            .rposition(|overlay| real.is_some() && overlay.canonicalize().ok() == real);
        if position.is_some_and(|position| position + 1 < overlays.len()) {
            return Err(format!(
                "`{}` must be the last overlay, because new actions build on all the others",
                path.display()
            ));
        }
        if position.is_none()
            && path.extension().is_some_and(|extension| extension.eq_ignore_ascii_case("json"))
        {
            return Err(format!(
                "new overlays are written as YAML; use a `.yaml` extension for `{}`",
                path.display()
            ));
        }
        let file = Self { path: path.to_owned(), is_input: position.is_some() };
        // A file that cannot take the result should be noticed before the run.
        file.text_with(&[object([("target", text("$"))])])?;
        Ok(file)
    }

    pub(super) fn write(&self, actions: &[Literal]) -> Result<(), String> {
        if self.is_input && actions.is_empty() {
            return Ok(());
        }
        // A symbolic link keeps leading to the overlay.
        let real = self.path.canonicalize().unwrap_or_else(|_| self.path.clone());
        let mut text = self.text_with(actions)?;
        if actions.iter().any(is_copy) {
            text = with_version_for_copy(text);
        }
        counterpart_build::write::replace(&real, &text)
            .map_err(|error| format!("failed to write `{}`: {error}", self.path.display()))
    }

    fn text_with(&self, actions: &[Literal]) -> Result<String, String> {
        let name = self.path.display().to_string();
        let present = match Disk.read(&self.path, MAX_BYTES) {
            Ok(bytes) => String::from_utf8_lossy(&bytes).into_owned(),
            Err(error) if error.kind() == ErrorKind::NotFound && !self.is_input => String::new(),
            Err(error) => return Err(format!("failed to read `{name}`: {error}")),
        };
        if self.is_input {
            return extended(&name, &present, actions).ok_or_else(|| {
                format!("failed to append to the actions in `{name}`; write to a different file")
            });
        }
        // Even the result of an earlier run can have actions for responses that this one does not
        // reach.
        if !present.is_empty() && present != format!("{HEAD}{NO_ACTIONS}") {
            return Err(format!(
                "refusing to overwrite `{name}`; delete it, or append to it by making it the last \
                 `overlay` in `counterpart.toml` or the last `--overlay`"
            ));
        }
        let list = if actions.is_empty() {
            NO_ACTIONS.to_owned()
        } else {
            format!("actions:\n{}", yaml::list(actions, 2))
        };
        Ok(format!("{HEAD}{list}"))
    }
}

pub(super) fn has_own_head(path: &Path) -> bool {
    FileText::read(path).is_ok_and(|text| text.lines().next() == HEAD.lines().next())
}

fn is_copy(action: &Literal) -> bool {
    matches!(action, Literal::Object(members) if members.iter().any(|(name, _)| name == "copy"))
}

/// Raises an overlay's version to 1.1, which introduced `copy`. Other overlays stay at 1.0, which
/// more tools read.
fn with_version_for_copy(mut text: String) -> String {
    let version = parsed("overlay", &text).and_then(|document| {
        let version = document.root().get("overlay")?;
        let written = version.written();
        let old = version.scalar_text().filter(|old| old.starts_with("1.0"))?;
        let start = version.span().start as usize;
        Some((start..start + written.len(), written.replace(old, "1.1.0")))
    });
    if let Some((range, new)) = version {
        text.replace_range(range, &new);
    }
    text
}

/// Inserts actions into the text of an overlay, which keeps its comments and its layout.
fn extended(name: &str, text: &str, actions: &[Literal]) -> Option<String> {
    let document = parsed(name, text)?;
    let list = document.root().get("actions")?;
    let mut extended = if let Some(start) = text.strip_suffix(NO_ACTIONS) {
        format!("{start}actions:\n{}", yaml::list(actions, 2))
    } else if list.written().starts_with('[') {
        in_brackets(text, list, actions)?
    } else {
        in_block(text, list, actions)?
    };
    let has_only_crlf = text.contains('\n') && !text.replace("\r\n", "").contains('\n');
    if has_only_crlf {
        extended = extended.replace("\r\n", "\n").replace('\n', "\r\n");
    }

    // An unusual layout must not turn the actions into something else.
    let expected: Vec<Literal> =
        list.items().map(counterpart_openapi::literal).chain(actions.iter().cloned()).collect();
    let found = counterpart_openapi::literal(parsed(name, &extended)?.root().get("actions")?);
    (found == Literal::Array(expected)).then_some(extended)
}

/// JSON, or the flow style of YAML.
fn in_brackets(text: &str, list: Node<'_>, actions: &[Literal]) -> Option<String> {
    let end = list.items().last().map_or(list.span().start + 1, |item| item.span().end);
    let (before, after) = text.split_at_checked(end as usize)?;
    let lines = actions.iter().map(|action| format!("\n    {}", action.to_json())).join(",");
    Some(format!("{before}{}{}{after}", if list.is_empty() { "" } else { "," }, lines))
}

fn in_block(text: &str, list: Node<'_>, actions: &[Literal]) -> Option<String> {
    let mut lines = text.get(list.key_span()?.end as usize..)?.lines().skip(1);
    let indent = lines.find(|line| line.trim_start().starts_with('-'))?.find('-')?;
    let next = list.parent()?.members().skip_while(|member| member.value != list).nth(1);
    let (before, after) =
        text.split_at_checked(next.map_or(text.len(), |next| next.name_span.start as usize))?;
    Some(format!(
        "{before}{}{}{after}",
        if before.ends_with('\n') { "" } else { "\n" },
        yaml::list(actions, indent)
    ))
}

fn parsed(name: &str, text: &str) -> Option<Document> {
    let mut sources = Sources::default();
    let id = sources.add(name, text);
    parse(id, sources.get(id), Format::of(name, text), &mut Diagnostics::default())
}
