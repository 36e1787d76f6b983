//! Generates a client with the user's settings, and progenitor's CLI and mocks for it.

use counterpart_diagnostic::LossKind;
use counterpart_model::Contract;
use openapiv3::OpenAPI;
use progenitor::{GenerationSettings, InterfaceStyle};

use crate::client::{self, Client, Generated};
use crate::dependencies::{self, Dependency};
use crate::{Lowered, ProgenitorOptions, document};

/// A document in which each setting for all types or operations has an effect.
const PROBE: &str = r#"{
    "openapi": "3.0.3",
    "info": {"title": "Probe", "version": "1"},
    "paths": {"/": {"get": {"operationId": "probe", "responses": {"204": {"description": ""}}}}},
    "components": {"schemas": {"Probe": {"type": "object", "properties": {"name": {"type": "string"}}}}}
}"#;

/// A contract, and the user's choices for it.
pub struct Request<'a> {
    contract: &'a Contract,
    expanded: Option<&'a str>,
    style: InterfaceStyle,
    settings: Option<GenerationSettings>,
    options: ProgenitorOptions,
}

/// The result of a [`Request`].
#[derive(Debug)]
#[non_exhaustive]
pub struct Output {
    /// The client.
    pub client: Client,
    /// It is true if progenitor has read the document itself, and false if it has read an [adapted
    /// one](document()).
    pub is_exact: bool,
    /// The number of operations that the client has.
    pub operations: usize,
    /// The commands for clap, if the options ask for them.
    pub cli: Option<Addition>,
    /// The mocks for httpmock, if the options ask for them.
    pub httpmock: Option<Addition>,
}

/// Code that builds on a client.
#[derive(Debug)]
#[non_exhaustive]
pub struct Addition {
    /// Formatted Rust.
    pub text: String,
    /// The optional dependencies that the text needs besides those of the client.
    pub dependencies: &'static [Dependency],
}

/// A client, and the document that progenitor has made it from.
struct Source {
    document: OpenAPI,
    generated: Generated,
    is_exact: bool,
}

impl<'a> Request<'a> {
    /// Asks for a client with progenitor's default settings. `expanded` is the contract's document
    /// as one JSON text.
    pub fn new(contract: &'a Contract, expanded: Option<&'a str>, style: InterfaceStyle) -> Self {
        Self { contract, expanded, style, settings: None, options: ProgenitorOptions::default() }
    }

    /// Replaces the default settings. The style [`Builder`](InterfaceStyle::Builder) still applies.
    #[must_use]
    pub fn settings(self, settings: GenerationSettings) -> Self {
        Self { settings: Some(settings), ..self }
    }

    /// Sets options, which apply after the settings.
    #[must_use]
    pub fn options(self, options: ProgenitorOptions) -> Self {
        Self { options, ..self }
    }

    /// Generates the exact client if progenitor accepts the document, and otherwise the adapted
    /// one.
    ///
    /// # Errors
    ///
    /// A message about the settings or options. Problems of the contract are diagnostics of the
    /// client.
    pub fn generate(&self) -> Result<Output, String> {
        let settings = self.checked_settings()?;
        let Source { document, mut generated, is_exact } = self.client(&settings)?;
        let operations = document.operations().count();
        if operations < self.contract.operations.len() {
            let ids = document.operations().filter_map(|(.., one)| one.operation_id.as_deref());
            let ids: Vec<&str> = ids.collect();
            let names = self.contract.operations.iter().map(|operation| &operation.names.wire);
            for name in names.filter(|name| !ids.contains(&name.as_str())) {
                generated.client.omitted.mark_loss(LossKind::Operation, name.clone(), None);
            }
        }
        if generated.client.omitted.has_errors() {
            return Ok(Output {
                client: generated.client,
                is_exact,
                operations,
                cli: None,
                httpmock: None,
            });
        }
        self.options.check_effect(&document, &generated)?;
        let mut client = generated.client;
        if self.options.cli {
            client.dependencies.push(dependencies::SCHEMARS);
            client.dependencies.sort_by_key(|dependency| dependency.name);
        }
        let cli =
            self.options.cli.then(|| self.addition(Kind::Cli, &document, &settings)).transpose()?;
        let httpmock = self
            .options
            .httpmock
            .then(|| self.addition(Kind::Httpmock, &document, &settings))
            .transpose()?;
        Ok(Output { client, is_exact, operations, cli, httpmock })
    }

    fn is_customized(&self) -> bool {
        self.settings.is_some() || self.options != ProgenitorOptions::default()
    }

    fn checked_settings(&self) -> Result<GenerationSettings, String> {
        let mut settings = self.settings.clone().unwrap_or_default();
        if self.style == InterfaceStyle::Builder {
            settings.with_interface(InterfaceStyle::Builder);
        }
        if !self.is_customized() {
            return Ok(settings);
        }
        self.options.apply(&mut settings)?;
        let probe = Probe::run(&settings)?;
        if self.options.cli && probe.style != InterfaceStyle::Builder {
            return Err("progenitor's CLI needs the builder interface; set `client = \
                        \"progenitor-builder\"`"
                .to_owned());
        }
        if self.options.cli && !probe.derives_json_schema {
            settings.with_derive("schemars::JsonSchema");
        }
        Ok(settings)
    }

    fn client(&self, settings: &GenerationSettings) -> Result<Source, String> {
        if let Some(document) =
            self.expanded.and_then(|json| serde_json::from_str::<OpenAPI>(json).ok())
        {
            match client::generate(&document, settings) {
                Ok(generated) => return Ok(Source { document, generated, is_exact: true }),
                Err(reason) => self.blame_settings(&document, settings, &reason)?,
            }
        }
        let Lowered { mut document, mut omitted } = document(self.contract);
        let mut generated = match client::generate(&document, settings) {
            Ok(generated) => generated,
            Err(reason) => {
                self.blame_settings(&document, settings, &reason)?;
                client::generate_what_works(self.contract, &mut document, settings, reason)
            }
        };
        omitted.extend(generated.client.omitted);
        generated.client.omitted = omitted;
        Ok(Source { document, generated, is_exact: false })
    }

    /// Fails if progenitor accepts the document without the user's settings. Adapting it or
    /// skipping operations would hide the mistake.
    fn blame_settings(
        &self,
        document: &OpenAPI,
        settings: &GenerationSettings,
        reason: &str,
    ) -> Result<(), String> {
        if !self.is_customized() {
            return Ok(());
        }
        let mut plain = GenerationSettings::new();
        plain.with_interface(Probe::run(settings)?.style);
        if client::generate(document, &plain).is_ok() { Err(refusal(reason)) } else { Ok(()) }
    }

    fn addition(
        &self,
        kind: Kind,
        document: &OpenAPI,
        settings: &GenerationSettings,
    ) -> Result<Addition, String> {
        let path = self.options.client_path.as_deref().unwrap_or("crate");
        let text = client::run(settings, |generator| {
            let tokens = match kind {
                Kind::Cli => generator.cli(document, path),
                Kind::Httpmock => generator.httpmock(document, path),
            };
            let file = syn::parse2(tokens.map_err(|error| error.to_string())?)
                .map_err(|error| error.to_string())?;
            Ok(prettyplease::unparse(&file))
        });
        let (key, dependencies) = match kind {
            Kind::Cli => ("cli", dependencies::CLI),
            Kind::Httpmock => ("httpmock", dependencies::HTTPMOCK),
        };
        let text = text.map_err(|reason| {
            format!("progenitor cannot generate the code for `{key}`: {reason}")
        })?;
        Ok(Addition { text, dependencies })
    }
}

#[derive(Clone, Copy)]
enum Kind {
    Cli,
    Httpmock,
}

/// The fields of `GenerationSettings` are private, so they are read from the client for a small
/// document.
struct Probe {
    style: InterfaceStyle,
    derives_json_schema: bool,
}

impl Probe {
    fn run(settings: &GenerationSettings) -> Result<Self, String> {
        let document = serde_json::from_str(PROBE).expect("the probe is an OpenAPI document");
        let text =
            client::generate(&document, settings).map_err(|reason| refusal(&reason))?.client.text;
        let style = if text.contains("pub mod builder") {
            InterfaceStyle::Builder
        } else {
            InterfaceStyle::Positional
        };
        Ok(Self { style, derives_json_schema: text.contains("JsonSchema") })
    }
}

fn refusal(reason: &str) -> String {
    format!(
        "progenitor fails with these settings, but not without them; check their paths, types and \
         names: {reason}"
    )
}
