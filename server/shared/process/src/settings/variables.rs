//! Detects misspelled environment variables, which would otherwise be ignored silently.

use super::InvalidSettings;
use clap::Command;

/// How many insertions, deletions, replacements or swaps still count as a typo.
const MAX_EDITS: usize = 2;

/// Checks the environment for misspelled settings. Call it after [starting the
/// log](crate::log::start).
///
/// `access_variables` are those that restrict access, so that the server lets more callers in
/// without them. If one is unset and an unknown name resembles it, this returns an error. Any other
/// unknown name that starts with `COUNTERPART_` is logged as a warning.
///
/// Ignoring case, two names resemble each other if they're within two edits, or only differ in
/// `JWT_`, `OIDC_`, `PROVISIONER_`, or `_PATH` for `_FILE`.
///
/// A name is known if it's in `access_variables`, or belongs to one of the flags.
pub fn check_variables<Flags: clap::Args>(
    access_variables: &[&str],
) -> Result<(), InvalidSettings> {
    let command = Flags::augment_args(Command::new("flags"));
    let names: Vec<String> =
        std::env::vars_os().map(|(name, _)| name.to_string_lossy().into_owned()).collect();

    for name in unknown_settings(&command, access_variables, &names)? {
        tracing::warn!(variable = %name.escape_debug(), "unknown setting");
    }
    Ok(())
}

/// Returns the names to warn about, unless one of them must stop the server.
fn unknown_settings<'n>(
    command: &Command,
    access_variables: &[&str],
    names: &'n [String],
) -> Result<Vec<&'n str>, InvalidSettings> {
    let is_unset = |variable: &str| names.iter().all(|name| name != variable);
    let mut unknown = Vec::new();
    let mut mistakes = Vec::new();

    for name in names {
        if access_variables.contains(&name.as_str()) || has_variable(command, name) {
            continue;
        }
        let uppercase = name.to_ascii_uppercase();
        let intended = access_variables
            .iter()
            .find(|variable| resembles(&uppercase, variable) && is_unset(variable));
        if let Some(intended) = intended {
            mistakes.push(format!(
                "unknown variable `{}` looks like `{intended}`, which restricts access and isn't \
                 set; rename or unset it",
                name.escape_debug()
            ));
        } else if name.starts_with("COUNTERPART_") {
            unknown.push(name.as_str());
        }
    }

    if mistakes.is_empty() { Ok(unknown) } else { Err(InvalidSettings(mistakes)) }
}

/// Arbitrary extra words don't count, since Kubernetes sets `COUNTERPART_PROVIDER_BUNDLES_PORT` for
/// a service of that name.
fn resembles(name: &str, variable: &str) -> bool {
    let normalize = |name: &str| {
        let optional = ["_JWT_", "_OIDC_", "_PROVISIONER_"].into_iter();
        optional.fold(name.replace("_PATH", "_FILE"), |name, word| name.replace(word, "_"))
    };
    strsim::osa_distance(name, variable) <= MAX_EDITS || normalize(name) == normalize(variable)
}

fn has_variable(command: &Command, name: &str) -> bool {
    command.get_arguments().filter_map(clap::Arg::get_env).any(|variable| variable == name)
        || command.get_subcommands().any(|subcommand| has_variable(subcommand, name))
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::Arg;

    const CLAIM: &str = "COUNTERPART_REQUIRED_CLAIM";

    fn check(names: &[&str]) -> Result<String, String> {
        let command = Command::new("program")
            .arg(Arg::new("listen").env("COUNTERPART_LISTEN"))
            .subcommand(Command::new("serve").arg(Arg::new("aim").env("COUNTERPART_REQUIRED_AIM")));
        let names: Vec<String> = names.iter().map(ToString::to_string).collect();
        let unknown = unknown_settings(&command, &[CLAIM], &names);
        unknown.map(|names| names.join(" ")).map_err(|invalid| invalid.to_string())
    }

    #[test]
    fn a_misspelled_access_variable_is_an_error() {
        for name in [
            "COUNTERPART_REQUIRED_CLAIMS",
            "COUNTERPART_REQUIRE_CLAIMS",
            "COUNTERPART_REQIURED_CLIAM",
            "COUNTERPAT_REQUIRED_CLAIM",
            "counterpart_required_claim",
            "COUNTERPART_JWT_REQUIRED_CLAIM",
            "COUNTERPART_OIDC_REQUIRED_CLAIM",
        ] {
            let expected = format!(
                "unknown variable `{name}` looks like `{CLAIM}`, which restricts access and isn't \
                 set; rename or unset it"
            );
            assert_eq!(check(&["HOME", name]), Err(expected));
        }
    }

    #[test]
    fn other_unknown_settings_are_warnings() {
        for name in ["COUNTERPART_LISTN", "COUNTERPART_REQUIRED_CLAIM_V2"] {
            assert_eq!(check(&["HOME", "COUNTERPART_LISTEN", name]).as_deref(), Ok(name));
        }
        let typo = "COUNTERPART_REQUIRED_CLAIMS";
        assert_eq!(check(&[CLAIM, typo]).as_deref(), Ok(typo));
    }

    #[test]
    fn a_known_variable_is_never_a_typo() {
        assert_eq!(check(&["COUNTERPART_REQUIRED_AIM"]).as_deref(), Ok(""));
    }
}
