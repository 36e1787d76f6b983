//! Translates options to progenitor's settings. Rust code in them is parsed first, since progenitor
//! would panic.

use std::str::FromStr;

use progenitor::{CrateVers, GenerationSettings, HooksMode, TagStyle, TypeImpl, TypePatch};
use progenitor_impl::UnknownPolicy;
use syn::parse::{Parse, Parser};
use syn::{Attribute, Expr, Ident, Path, Type, TypePath};

use super::{Hooks, Patch, ProgenitorOptions, Tags, Trait, UnknownCrates};

const TYPE: &str = "a Rust type, such as `std::net::IpAddr`";
const HOOK: &str = "a function path or a closure";
const PATH: &str = "a Rust path, such as `schemars::JsonSchema`";

impl ProgenitorOptions {
    /// Changes the settings for which there is an option. The error is a message.
    pub(crate) fn apply(&self, settings: &mut GenerationSettings) -> Result<(), String> {
        self.apply_choices(settings);
        self.apply_hooks(settings)?;
        self.apply_types(settings)?;
        self.apply_crates(settings)?;
        if !self.cli && !self.cli_bounds.is_empty() {
            return Err(
                "`cli-bounds` in `[progenitor]` has no effect without `cli = true`".to_owned()
            );
        }
        for bound in &self.cli_bounds {
            settings.with_cli_bounds(checked::<Path>("cli-bounds", bound, PATH)?);
        }
        if let Some(path) = &self.client_path {
            checked::<Path>("client-path", path, "a module path, such as `crate::api`")?;
        }
        Ok(())
    }

    fn apply_choices(&self, settings: &mut GenerationSettings) {
        if let Some(tags) = self.tags {
            settings.with_tag(match tags {
                Tags::Merged => TagStyle::Merged,
                Tags::Separate => TagStyle::Separate,
            });
        }
        if let Some(hooks) = self.hooks {
            settings.with_hooks(match hooks {
                Hooks::Optional => HooksMode::Optional,
                Hooks::Expected => HooksMode::Expected,
            });
        }
        if let Some(policy) = self.unknown_crates {
            settings.with_unknown_crates(match policy {
                UnknownCrates::Generate => UnknownPolicy::Generate,
                UnknownCrates::Allow => UnknownPolicy::Allow,
                UnknownCrates::Deny => UnknownPolicy::Deny,
            });
        }
        if let Some(seconds) = self.timeout {
            settings.with_timeout(seconds);
        }
    }

    fn apply_hooks(&self, settings: &mut GenerationSettings) -> Result<(), String> {
        if let Some(ty) = &self.inner_type {
            settings.with_inner_type(tokens::<Type, _>("inner-type", ty, TYPE)?);
        }
        if let Some(hook) = &self.pre_hook {
            settings.with_pre_hook(tokens::<Expr, _>("pre-hook", hook, HOOK)?);
        }
        if let Some(hook) = &self.pre_hook_async {
            settings.with_pre_hook_async(tokens::<Expr, _>("pre-hook-async", hook, HOOK)?);
        }
        if let Some(hook) = &self.post_hook {
            settings.with_post_hook(tokens::<Expr, _>("post-hook", hook, HOOK)?);
        }
        if let Some(hook) = &self.post_hook_async {
            settings.with_post_hook_async(tokens::<Expr, _>("post-hook-async", hook, HOOK)?);
        }
        Ok(())
    }

    fn apply_types(&self, settings: &mut GenerationSettings) -> Result<(), String> {
        if let Some(ty) = &self.map_type {
            settings.with_map_type(checked::<TypePath>("map-type", ty, TYPE)?);
        }
        for (name, patch) in &self.patch {
            settings.with_patch(name, &patch.to_progenitor(&format!("patch.{name}"))?);
        }
        for (name, replacement) in &self.replace {
            let path = checked::<TypePath>(&format!("replace.{name}"), &replacement.path, TYPE)?;
            settings.with_replacement(name, path, impls(&replacement.impls));
        }
        for conversion in &self.convert {
            let path = checked::<TypePath>("convert", &conversion.path, TYPE)?;
            let schema =
                serde_json::from_value(conversion.schema.clone().into()).map_err(|error| {
                    format!(
                        "`convert` in `[progenitor]`: the `schema` for `{path}` is invalid: {error}"
                    )
                })?;
            settings.with_conversion(schema, path, impls(&conversion.impls));
        }
        Ok(())
    }

    fn apply_crates(&self, settings: &mut GenerationSettings) -> Result<(), String> {
        for (name, value) in &self.crates {
            let (original, version) =
                value.split_once('@').unwrap_or((name.as_str(), value.as_str()));
            let expected =
                "a version such as `1.2.0`, `*` or `!`, optionally prefixed with `original-name@`";
            let version = CrateVers::parse(version)
                .ok_or_else(|| wrong(&format!("crates.{name}"), value, expected))?;
            settings.with_crate(original, version, (original != name).then_some(name));
        }
        Ok(())
    }
}

impl Patch {
    fn to_progenitor(&self, key: &str) -> Result<TypePatch, String> {
        let mut patch = TypePatch::default();
        if let Some(name) = &self.rename {
            patch.with_rename(checked::<Ident>(key, name, "a valid Rust type name")?);
        }
        for derive in &self.derives {
            patch.with_derive(checked::<Path>(key, derive, PATH)?);
        }
        for attribute in &self.attributes {
            if Attribute::parse_outer.parse_str(attribute).is_err() {
                return Err(wrong(key, attribute, "an attribute, such as `#[must_use]`"));
            }
            patch.with_attr(attribute);
        }
        Ok(patch)
    }
}

fn impls(traits: &[Trait]) -> impl Iterator<Item = TypeImpl> {
    traits.iter().map(|one| match one {
        Trait::Default => TypeImpl::Default,
        Trait::Display => TypeImpl::Display,
        Trait::FromStr => TypeImpl::FromStr,
    })
}

/// Returns the text if it has the syntax `S`.
fn checked<'t, S: Parse>(key: &str, text: &'t str, expected: &str) -> Result<&'t str, String> {
    syn::parse_str::<S>(text).map(|_| text.trim()).map_err(|_| wrong(key, text, expected))
}

/// Like [`checked`], for the settings that take a token stream.
fn tokens<S: Parse, T: FromStr>(key: &str, text: &str, expected: &str) -> Result<T, String> {
    checked::<S>(key, text, expected)?.parse().map_err(|_| wrong(key, text, expected))
}

fn wrong(key: &str, text: &str, expected: &str) -> String {
    format!(
        "`{}` in `[progenitor]`: `{}` is not {expected}",
        key.escape_debug(),
        text.escape_debug()
    )
}
