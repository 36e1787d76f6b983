//! The configuration file: an envelope that is the same for every provider, and a block for each
//! provider.
//!
//! ```yaml
//! project: shop
//! unknown_effects: stop
//! application: {version: 2.4.7}
//! presets:
//!   small: {region: eu-central-1, monthly_budget_cents: 25000}
//! environments:
//!   staging: {target: gcp, preset: small, domain: staging.shop.example}
//!   production:
//!     settings: {machine: e2-large, password: !env SHOP_PASSWORD}
//! target:
//!   gcp: {machine: e2-small}     # only the provider knows these keys
//! ```

mod block;
mod fields;
mod marks;
mod references;
#[cfg(test)]
mod tests;

use counterpart_clients::console::UnknownEffects;
use counterpart_yaml::{Entry, Node, Position, Problem, Value as Yaml};
use plugin::types::{Application, Envelope};
use prost_types::Timestamp;

pub(crate) use self::block::{Block, target_block};

use self::fields::Fields;
use self::references::{References, look_alikes};

pub(crate) struct Configuration {
    pub(crate) project: String,
    pub(crate) application: Application,
    pub(crate) environments: Vec<Environment>,
    /// Where the states of the stacks are kept.
    pub(crate) state: Option<String>,
    pub(crate) unknown_effects: UnknownEffects,
}

pub(crate) struct Environment {
    pub(crate) name: String,
    /// Position of its name in the file.
    pub(crate) at: Position,
    pub(crate) runtime: Option<String>,
    pub(crate) allow_uncertified_runtime: bool,
    pub(crate) allow_expired_preview: bool,
    /// Whether the file has `protected: false`. Without the key, as on an older branch, a
    /// protection stays.
    pub(crate) ends_protection: bool,
    /// Empty unless it is a preview environment.
    pub(crate) owner: String,
    pub(crate) change_reference: String,
    pub(crate) envelope: Envelope,
    /// The block of the provider that the environment selects.
    pub(crate) target: Block,
    /// Warnings about the parts of the file that the environment uses.
    pub(crate) warnings: Vec<Problem>,
}

impl Configuration {
    /// Reads a file, or returns all of its problems.
    pub(crate) fn read(text: &str) -> Result<Self, Vec<Problem>> {
        let mut tagged = Vec::new();
        let mut problems = Vec::new();
        let options = counterpart_yaml::ReadOptions::default().with_tags(&mut tagged);
        let root = options.read(text, &mut problems);
        let references = References::new(tagged, &mut problems);
        if root.is_none() && problems.is_empty() {
            let at = Position { line: 1, column: 1 };
            problems.push(Problem::error(at, "the file is empty; start by adding `project: NAME`"));
        }
        let configuration = root.map(|root| read_root(&root, &references, &mut problems));
        problems.sort();
        configuration.filter(|_| problems.is_empty()).ok_or(problems)
    }
}

fn read_root(root: &Node, references: &References, problems: &mut Vec<Problem>) -> Configuration {
    let mut fields = Fields::new(root, "the file", problems);
    let project = fields.name("project");
    let project = fields.require("project", project);
    let application = fields.value("application");
    let presets = fields.named("presets");
    let environments = fields.named("environments");
    let _ = fields.require("environments", environments.first());
    let targets = fields.named("target");
    let _ = fields.require("target", targets.first());
    fields.refuse_empty("state");
    let state = fields.text("state");
    fields.refuse_empty("unknown_effects");
    let unknown_effects = fields.parsed("unknown_effects", "`warn` or `stop`").unwrap_or_default();
    fields.finish();

    let overrides = presets.iter().chain(environments).filter_map(own_settings);
    references.confine(targets.iter().map(|entry| &entry.node).chain(overrides), problems);
    let warnings = application.map_or_default(|entry| look_alikes(&entry.node));
    let application = application.map_or_default(|entry| read_application(&entry.node, problems));
    let presets: Vec<Preset<'_>> =
        presets.iter().map(|entry| Preset::read(entry, targets, problems)).collect();
    let project = project.unwrap_or_default();
    let version = &application.version;
    let shared =
        Shared { project: &project, version, presets: &presets, targets, references, warnings };
    let environments =
        environments.iter().filter_map(|entry| shared.read_environment(entry, problems)).collect();
    Configuration { project, application, environments, state, unknown_effects }
}

/// The value of `settings` in a preset or an environment.
fn own_settings(entry: &Entry) -> Option<&Node> {
    let Yaml::Map(entries) = &entry.node.value else { return None };
    entries.iter().find(|entry| entry.name == "settings").map(|entry| &entry.node)
}

fn read_application(node: &Node, problems: &mut Vec<Problem>) -> Application {
    let mut fields = Fields::new(node, "`application`", problems);
    let application = Application {
        image: fields
            .matching(
                "image",
                "an image pinned by digest, such as `repository@sha256:…`",
                is_pinned,
            )
            .unwrap_or_default(),
        mode: fields.text("mode").unwrap_or_default(),
        version: fields.text("version").unwrap_or_default(),
        web_runtime: fields.text("web_runtime").unwrap_or_default(),
    };
    fields.finish();
    application
}

fn is_pinned(image: &str) -> bool {
    image.split_once("@sha256:").is_some_and(|(repository, digest)| {
        !repository.is_empty()
            && digest.len() == 64
            && digest.bytes().all(|byte| byte.is_ascii_hexdigit())
    })
}

/// The name of a stack in its cloud. It is unambiguous, since neither part contains a dot.
pub(crate) fn stack_name(project: &str, environment: &str) -> String {
    format!("{project}.{environment}")
}

/// Settings that an environment has itself or takes from its preset.
#[derive(Debug, Clone, Default)]
struct Settings {
    target: Option<String>,
    runtime: Option<String>,
    allow_uncertified_runtime: Option<bool>,
    class: Option<String>,
    region: Option<String>,
    domain: Option<String>,
    state_backend: Option<String>,
    monthly_budget_cents: Option<i64>,
    expires_at: Option<Timestamp>,
    allow_expired_preview: Option<bool>,
    owner: Option<String>,
    change_reference: Option<String>,
    protected: Option<bool>,
}

impl Settings {
    fn read(fields: &mut Fields<'_, '_>) -> Self {
        fields.refuse_empty("protected");
        Self {
            target: fields.name("target"),
            runtime: fields.text("runtime"),
            allow_uncertified_runtime: fields.flag("allow_uncertified_runtime"),
            class: fields.text("class"),
            region: fields.text("region"),
            domain: fields.text("domain"),
            state_backend: fields.text("state_backend"),
            monthly_budget_cents: fields.integer("monthly_budget_cents"),
            expires_at: fields.time("expires_at"),
            allow_expired_preview: fields.flag("allow_expired_preview"),
            owner: fields.text("owner"),
            change_reference: fields.text("change_reference"),
            protected: fields.flag("protected"),
        }
    }

    fn or(self, preset: Self) -> Self {
        Self {
            target: self.target.or(preset.target),
            runtime: self.runtime.or(preset.runtime),
            allow_uncertified_runtime: self
                .allow_uncertified_runtime
                .or(preset.allow_uncertified_runtime),
            class: self.class.or(preset.class),
            region: self.region.or(preset.region),
            domain: self.domain.or(preset.domain),
            state_backend: self.state_backend.or(preset.state_backend),
            monthly_budget_cents: self.monthly_budget_cents.or(preset.monthly_budget_cents),
            expires_at: self.expires_at.or(preset.expires_at),
            allow_expired_preview: self.allow_expired_preview.or(preset.allow_expired_preview),
            owner: self.owner.or(preset.owner),
            change_reference: self.change_reference.or(preset.change_reference),
            protected: self.protected.or(preset.protected),
        }
    }
}

struct Preset<'n> {
    entry: &'n Entry,
    settings: Settings,
    provider_settings: Option<&'n Node>,
}

impl<'n> Preset<'n> {
    fn read(entry: &'n Entry, targets: &[Entry], problems: &mut Vec<Problem>) -> Self {
        let place = format!("the preset `{}`", entry.name);
        let mut fields = Fields::new(&entry.node, &place, problems);
        let settings = Settings::read(&mut fields);
        let provider_settings = fields.mapping("settings");
        if provider_settings.is_some() && settings.target.is_none() && targets.len() > 1 {
            fields.report(
                entry.at,
                format!("{place} has `settings`, so it must name their provider with `target`"),
            );
        }
        fields.finish();
        Self { entry, settings, provider_settings }
    }

    /// Settings can be secrets, so they never reach another provider than the one that they were
    /// written for.
    fn settings_for(&self, provider: &str) -> Option<&'n Node> {
        self.provider_settings
            .filter(|_| self.settings.target.as_deref().is_none_or(|target| target == provider))
    }
}

/// The parts of the file that environments refer to.
struct Shared<'n> {
    project: &'n str,
    version: &'n str,
    presets: &'n [Preset<'n>],
    targets: &'n [Entry],
    references: &'n References,
    /// Warnings that concern all environments.
    warnings: Vec<Problem>,
}

impl Shared<'_> {
    fn read_environment(&self, entry: &Entry, problems: &mut Vec<Problem>) -> Option<Environment> {
        let place = format!("the environment `{}`", entry.name);
        let mut fields = Fields::new(&entry.node, &place, problems);
        let own = Settings::read(&mut fields);
        let preset = fields.name("preset");
        let provider_settings = fields.mapping("settings");
        let inherited = preset
            .as_deref()
            .map(|name| self.presets.iter().find(|preset| preset.entry.name == name));
        if let Some(None) = inherited {
            fields
                .report(entry.at, format!("{place} uses a preset that isn't defined in `presets`"));
        }
        let inherited = inherited.flatten();
        let settings = own.or(inherited.map_or_default(|preset| preset.settings.clone()));
        let target = self.target(settings.target.as_deref());
        if target.is_none() {
            fields.report(entry.at, Self::missing_target(&place, settings.target.as_deref()));
        }
        if settings.change_reference.is_some() && settings.owner.is_none() {
            fields.report(
                entry.at,
                format!("{place} has a `change_reference`, so it needs an `owner`"),
            );
        }
        fields.finish();
        let target = target?;
        let layers = inherited
            .and_then(|preset| preset.settings_for(&target.name))
            .into_iter()
            .chain(provider_settings);
        let used = [target, entry].into_iter().chain(inherited.map(|preset| preset.entry));
        Some(Environment {
            name: entry.name.clone(),
            at: entry.at,
            runtime: settings.runtime.clone(),
            allow_uncertified_runtime: settings.allow_uncertified_runtime.unwrap_or_default(),
            allow_expired_preview: settings.allow_expired_preview.unwrap_or_default(),
            ends_protection: settings.protected == Some(false),
            owner: settings.owner.clone().unwrap_or_default(),
            change_reference: settings.change_reference.clone().unwrap_or_default(),
            envelope: self.envelope(&entry.name, settings, preset),
            target: Block::new(target, layers, self.references),
            warnings: used
                .flat_map(|entry| look_alikes(&entry.node))
                .chain(self.warnings.clone())
                .collect(),
        })
    }

    /// The selected block, or the only one.
    fn target(&self, selected: Option<&str>) -> Option<&Entry> {
        match (selected, self.targets) {
            (None, [only]) => Some(only),
            (selected, targets) => {
                targets.iter().find(|target| Some(target.name.as_str()) == selected)
            }
        }
    }

    fn missing_target(place: &str, selected: Option<&str>) -> String {
        match selected {
            Some(name) => {
                format!("{place} selects the target `{name}`, but `target.{name}` is not defined")
            }
            None => {
                format!("{place} must select one of the providers in `target` with `target: NAME`")
            }
        }
    }

    fn envelope(&self, environment: &str, settings: Settings, preset: Option<String>) -> Envelope {
        Envelope {
            project: self.project.to_owned(),
            environment: environment.to_owned(),
            stack: stack_name(self.project, environment),
            environment_class: settings.class.unwrap_or_default(),
            region: settings.region.unwrap_or_default(),
            state_backend: settings.state_backend.unwrap_or_default(),
            preset: preset.unwrap_or_default(),
            monthly_budget_cents: settings.monthly_budget_cents.unwrap_or_default(),
            application_version: self.version.to_owned(),
            expires_at: settings.expires_at,
            protected: settings.protected.unwrap_or_default(),
            domain: settings.domain.unwrap_or_default(),
        }
    }
}
