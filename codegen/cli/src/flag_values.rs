//! The values of the flags that set a key of `counterpart.toml`.

use std::path::Path;
use std::str::FromStr;

use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};
use counterpart_build::config::{
    ClientInterface, EnumKind, RuntimeSource, Side, git_repository, relative,
};
use semver::VersionReq;

pub(crate) fn sides() -> impl TypedValueParser<Value = Side> {
    one_of(vec![
        (PossibleValue::new("client"), Side::Client),
        (PossibleValue::new("server"), Side::Server),
        (PossibleValue::new("types"), Side::Types),
    ])
}

pub(crate) fn enum_kinds() -> impl TypedValueParser<Value = EnumKind> {
    one_of(vec![
        (
            PossibleValue::new("closed").help("Clients reject responses with unknown values"),
            EnumKind::Closed,
        ),
        (
            PossibleValue::new("open")
                .help("Clients keep unknown values in an `Unrecognized` variant"),
            EnumKind::Open,
        ),
    ])
}

/// Parses `--runtime`. Clap would prefer `From<String>`, which accepts any version requirement.
pub(crate) fn runtime(text: &str) -> Result<RuntimeSource, String> {
    text.parse()
}

pub(crate) fn clients() -> impl TypedValueParser<Value = ClientInterface> {
    one_of(vec![
        (
            PossibleValue::new("counterpart")
                .help("Counterpart's native client, with typed errors for each operation"),
            ClientInterface::Counterpart,
        ),
        (
            PossibleValue::new("progenitor").help(
                "The client that progenitor would generate, for existing call sites. No server \
                 is generated",
            ),
            ClientInterface::Progenitor,
        ),
        (
            PossibleValue::new("progenitor-builder")
                .help("Like `progenitor`, with its `interface = Builder` setting"),
            ClientInterface::ProgenitorBuilder,
        ),
    ])
}

/// Takes the place of `ValueEnum`, which these types lack because build scripts should not compile
/// clap.
fn one_of<T: Copy + Send + Sync + 'static>(
    values: Vec<(PossibleValue, T)>,
) -> impl TypedValueParser<Value = T> {
    let names = PossibleValuesParser::new(values.iter().map(|(name, _)| name.clone()));
    names.map(move |chosen: String| {
        let found = values.iter().find(|(name, _)| name.get_name() == chosen);
        found.expect("the parser accepts only these names").1
    })
}

/// The value of `--extern-package`.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct ExternPackage {
    pub(crate) package: String,
    pub(crate) module: String,
}

impl FromStr for ExternPackage {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let expected = "expected `PACKAGE=PATH`, such as `google.type=::google_types::r#type`";
        let (package, module) = text.split_once('=').ok_or(expected)?;
        Ok(Self { package: package.trim().to_owned(), module: module.trim().to_owned() })
    }
}

/// The value of `--dependency`.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Dependency {
    pub(crate) name: String,
    source: String,
}

impl FromStr for Dependency {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let expected = "expected `CRATE=SOURCE`, such as `google-types=0.3`, where the source is \
                        a version, git repository or directory";
        let (name, source) = text.split_once('=').ok_or(expected)?;
        Ok(Self { name: name.trim().to_owned(), source: source.trim().to_owned() })
    }
}

impl Dependency {
    /// Its value in the manifest of a crate in `folder`.
    pub(crate) fn value(&self, folder: &Path) -> Result<toml::Value, String> {
        let source = self.source.as_str();
        let mut table = toml::Table::new();
        if VersionReq::parse(source).is_ok() {
            return Ok(source.into());
        } else if let Some((url, revision)) = git_repository(source) {
            table.insert("git".to_owned(), url.into());
            table.extend(revision.map(|revision| ("rev".to_owned(), revision.into())));
        } else if Path::new(source).join("Cargo.toml").is_file() {
            table.insert("path".to_owned(), relative(Path::new(source), folder)?.into());
        } else {
            return Err(format!("`{source}` is not a version, git repository or crate directory"));
        }
        Ok(table.into())
    }
}
