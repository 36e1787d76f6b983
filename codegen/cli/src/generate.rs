//! `counterpart generate`: writes a crate for an OpenAPI document, or for a folder of CustomResourceDefinitions.
//!
//! The first run writes its choices to `counterpart.toml` in the crate's folder. Later runs in that folder need no
//! arguments; an argument wins over the file for one run.

use std::path::{Path, PathBuf};

use counterpart_build::write::{self, File};
use counterpart_build::{
    Enums, Interface, InterfaceStyle, Layout, Membership, Package, Product, Runtime, Settings, Sides, Stage,
    generate_progenitor_client, generate_with_interface,
};

use crate::arguments::{ClientInterface, Generate, InterfaceName};
use crate::config::{self, Config};
use crate::path::{relative, require_file};
use crate::runtime::RuntimeSource;
use crate::{ExitStatus, report};

/// The crate to generate, decided by arguments and `counterpart.toml`.
struct Target {
    folder: PathBuf,
    document: PathBuf,
    name: String,
    sides: Sides,
    client: ClientInterface,
    enums: Enums,
    interface: Interface,
    runtime: Runtime,
    /// The choices to write, if the folder has no `counterpart.toml` yet.
    new_config: Option<Config>,
}

pub(crate) fn run(arguments: &Generate) -> Result<ExitStatus, String> {
    let target = Target::new(arguments)?;
    let product = if target.document.is_dir() {
        let product = target.generate_kinds()?;
        report::print_diagnostics(&product, arguments.format);
        product
    } else {
        let product = report::with_progress(|progress| target.generate(progress));
        report::print(&product, arguments.format);
        product
    };
    if product.has_errors() {
        anstream::eprintln!("nothing was written");
        return Ok(ExitStatus::Failure);
    }
    let mut files = product.files.clone();
    write::spare_inputs(&target.folder, &mut files, &product.documents);
    files.extend(
        target.new_config.as_ref().map(|config| File { path: config::FILE.to_owned(), text: config.to_text() }),
    );
    let is_current = if arguments.check || arguments.dry_run { target.compare(&files) } else { target.write(&files) };
    let is_current = is_current.map_err(|error| format!("`{}`: {error}", target.folder.display()))?;
    let fails = product.is_faulty() || (arguments.check && !is_current);
    Ok(if fails { ExitStatus::Failure } else { ExitStatus::Success })
}

impl Target {
    fn new(arguments: &Generate) -> Result<Self, String> {
        let folder = arguments.output.clone().unwrap_or_else(|| PathBuf::from("."));
        let found = Config::read(&folder)?;
        if arguments.output.is_none() && found.is_none() {
            return Err(format!(
                "choose a folder for the crate with `--output my-api`, or run this in a folder with a `{}`",
                config::FILE
            ));
        }
        if let Some(config) = &found {
            note_unsaved_options(arguments, config);
        }
        let is_new = found.is_none();
        let config = found.unwrap_or_default();
        let document = arguments.document.clone().or_else(|| config.document.map(|path| folder.join(path)));
        let document = document.ok_or("name a document: `counterpart generate openapi.yaml --output my-api`")?;
        if !document.is_dir() {
            require_file(&document)?;
        }
        let name = arguments.name.clone().or(config.name).unwrap_or_else(|| package_name(&folder));
        let only = arguments.only.or(config.only);
        let client = arguments.client.or(config.client);
        let enums = arguments.enums.or(config.enums);
        let is_progenitor = !matches!(client, None | Some(ClientInterface::Counterpart));
        if enums.is_some() && is_progenitor {
            return Err("`--enums` has no effect on clients with the interface of progenitor; remove it".to_owned());
        }
        let interface = arguments.interface.or(config.interface).or(is_new.then_some(InterfaceName::NEWEST));
        if interface == Some(InterfaceName::Legacy) && (is_progenitor || document.is_dir()) {
            let message = "`--interface legacy` has no effect on clients of progenitor and CustomResourceDefinitions";
            return Err(format!("{message}; remove it"));
        }
        let kept = config.runtime.map(|runtime| runtime.in_folder(&folder));
        let runtime = arguments.runtime.clone().or(kept).unwrap_or_else(RuntimeSource::of_this_command);
        let new_config = Config {
            document: Some(relative(&document, &folder)?),
            name: Some(name.clone()),
            only,
            client,
            enums,
            interface,
            runtime: arguments.runtime.clone().map(|runtime| runtime.relative_to(&folder)).transpose()?,
        };
        Ok(Self {
            runtime: runtime.dependency(&folder)?,
            sides: only.map_or(Sides::Both, Sides::from),
            client: client.unwrap_or(ClientInterface::Counterpart),
            enums: enums.map_or(Enums::Closed, Enums::from),
            interface: interface.map(Interface::from).unwrap_or_default(),
            new_config: is_new.then_some(new_config),
            folder,
            document,
            name,
        })
    }

    fn generate(&self, progress: &mut dyn FnMut(Stage)) -> Product {
        let style = match self.client {
            ClientInterface::Counterpart => return generate_with_interface(&self.settings(), self.interface, progress),
            ClientInterface::Progenitor => InterfaceStyle::Positional,
            ClientInterface::ProgenitorBuilder => InterfaceStyle::Builder,
        };
        generate_progenitor_client(&self.settings(), style, progress)
    }

    /// Generates types for kube-rs from a folder of CustomResourceDefinitions.
    fn generate_kinds(&self) -> Result<Product, String> {
        if (self.sides, self.client, self.enums) != (Sides::Both, ClientInterface::Counterpart, Enums::Closed) {
            return Err("`--only`, `--client` and `--enums` have no effect on CustomResourceDefinitions".to_owned());
        }
        let folder = self.document.display();
        let definitions =
            counterpart_crd::definitions_in(&self.document).map_err(|error| format!("`{folder}`: {error}"))?;
        if definitions.is_empty() {
            return Err(format!("`{folder}` is a folder without CustomResourceDefinitions; name an OpenAPI document"));
        }
        let Settings { name, shown, command, .. } = self.settings();
        let request = counterpart_crd::Request { definitions, name, package: self.package(), shown, command };
        let mut product = Product::default();
        product.files = counterpart_crd::generate(&request, &mut product.sources, &mut product.diagnostics);
        product.documents = request.definitions;
        Ok(product)
    }

    /// In a workspace, cargo makes the crate a member as soon as another member depends on it.
    fn package(&self) -> Package {
        Package { name: self.name.clone(), runtime: self.runtime.clone(), membership: Membership::Plain }
    }

    fn settings(&self) -> Settings {
        Settings {
            // Generated files name the document, and are the same wherever the command runs.
            shown: self.document.file_name().map_or_else(String::new, |name| name.to_string_lossy().into_owned()),
            name: self.name.clone(),
            layout: Layout::Crate(self.package()),
            sides: self.sides,
            enums: self.enums,
            command: "counterpart generate".to_owned(),
            ..Settings::new(&self.document)
        }
    }

    /// Lists the files that a run would change. Files that the crate's owner added do not count.
    fn compare(&self, files: &[File]) -> std::io::Result<bool> {
        let mut difference = write::compare(&self.folder, files)?;
        difference.foreign.clear();
        difference.lines().for_each(|(kind, path)| anstream::eprintln!("{kind} {}", path.display()));
        if difference.is_empty() {
            anstream::eprintln!("`{}` is up to date", self.folder.display());
        } else if let Err(refusal) = write::check_replaceable(&self.folder, files) {
            anstream::eprintln!("{refusal}");
        } else {
            let (document, folder) = (self.document.display(), self.folder.display());
            anstream::eprintln!("run `counterpart generate {document} --output {folder}` to update it");
        }
        Ok(difference.is_empty())
    }

    /// Writes the files that changed.
    fn write(&self, files: &[File]) -> std::io::Result<bool> {
        let done = write::write(&self.folder, files)?;
        let folder = self.folder.display();
        anstream::eprintln!("`{folder}`: {} files written, {} unchanged", done.written.len(), done.unchanged);
        done.removed.iter().for_each(|path| anstream::eprintln!("removed {}", path.display()));
        if self.new_config.is_some() {
            anstream::eprintln!("use it in your crate with `cargo add --path {folder}`");
        }
        Ok(true)
    }
}

/// The next run without these flags would undo their effect.
fn note_unsaved_options(arguments: &Generate, saved: &Config) {
    let differences = [
        ("name", arguments.name.is_some() && arguments.name != saved.name),
        ("only", arguments.only.is_some() && arguments.only != saved.only),
        ("client", arguments.client.is_some() && arguments.client != saved.client),
        ("enums", arguments.enums.is_some() && arguments.enums != saved.enums),
        ("interface", arguments.interface.is_some() && arguments.interface != saved.interface),
    ];
    for (key, _) in differences.iter().filter(|(_, differs)| *differs) {
        anstream::eprintln!("note: `--{key}` applies to this run only; to keep it, set `{key}` in `{}`", config::FILE);
    }
}

/// Names that cargo or the compiler would confuse with another crate.
const RESERVED: &[&str] = &["alloc", "core", "counterpart", "proc_macro", "std", "test"];

/// A valid name for a package, made from the name of its folder.
pub(crate) fn package_name(folder: &Path) -> String {
    let absolute = std::path::absolute(folder).unwrap_or_default();
    let name = absolute.file_name().unwrap_or_default().to_string_lossy().to_lowercase();
    let name = name.replace(|c: char| !c.is_ascii_alphanumeric() && c != '_', "-");
    let name = name.trim_matches('-');
    if name.is_empty() || RESERVED.contains(&name) || name.starts_with(|c: char| c.is_ascii_digit()) {
        return format!("api-{name}").trim_end_matches('-').to_owned();
    }
    name.to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_package_is_named_after_its_folder() {
        let cases = [
            ("my-api", "my-api"),
            ("generated/My.API", "my-api"),
            ("2024", "api-2024"),
            ("counterpart", "api-counterpart"),
            ("/", "api"),
        ];
        for (folder, expected) in cases {
            assert_eq!(package_name(Path::new(folder)), expected, "{folder}");
        }
    }
}
