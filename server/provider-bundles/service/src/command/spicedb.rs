//! `counterpart-server relationships compare` and `take-over`

use super::administrators::hand_over_help;
use super::author::AuthorFlag;
use super::{change_database, read_database, require_database, require_latest_schema};
use crate::serve::schema;
use crate::settings::{DatabaseFlag, SpiceDbFlags};
use counterpart_process::Failure;
use counterpart_process::command::{CommandResult, print};
use counterpart_process::settings::{InvalidSettings, SettingsCheck};
use counterpart_spicedb::{Comparison, Options, SpiceDb};
use counterpart_store::{AccessChange, Database};
use std::io::{IsTerminal, Write};
use std::process::ExitCode;

/// The exit status of `compare` if there are differences. Errors have 1 and 2.
const DIFFERENT: u8 = 3;

#[derive(Debug, clap::Args)]
pub(super) struct Flags {
    #[command(flatten)]
    database: DatabaseFlag,
    #[command(flatten)]
    spicedb: SpiceDbFlags,
}

#[derive(Debug, clap::Args)]
pub(super) struct TakeOverFlags {
    #[command(flatten)]
    engines: Flags,
    #[command(flatten)]
    author: AuthorFlag,
    /// Revoke relationships that were copied to SpiceDB but are now missing from it. Use this after
    /// restoring the database, so that access revoked since the backup stays revoked
    ///
    /// If there are any such relationships, you must pass either this flag or `--undo-revocations`,
    /// even with `--yes`.
    #[arg(long)]
    keep_revocations: bool,
    /// Grant those relationships again. Use this after restoring only SpiceDB
    #[arg(long, conflicts_with = "keep_revocations")]
    undo_revocations: bool,
    /// Do not ask for confirmation
    #[arg(long, short = 'y')]
    yes: bool,
}

/// What a take-over does with the relationships that were probably revoked.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Revocations {
    Keep,
    Undo,
    /// The operator hasn't chosen, so a take-over fails if there are any.
    Undecided,
}

pub(super) fn compare(Flags { database, spicedb }: Flags) -> CommandResult {
    let options = required_options(spicedb)?;
    read_database(database, async |store| {
        let comparison = client(&options, &store).await?.compare().await?;
        _ = print(&describe(&comparison, Revocations::Undecided))?;
        Ok(if comparison.has_differences() { ExitCode::from(DIFFERENT) } else { ExitCode::SUCCESS })
    })
}

pub(super) fn take_over(flags: TakeOverFlags) -> CommandResult {
    let TakeOverFlags { engines, author, keep_revocations, undo_revocations, yes } = flags;
    // A settings file can set both.
    let revocations = match (keep_revocations, undo_revocations) {
        (true, false) => Revocations::Keep,
        (false, true) => Revocations::Undo,
        _ => Revocations::Undecided,
    };
    let options = required_options(engines.spicedb)?;
    let location = engines.database.into_database()?;
    let actor = author.into_actor("TakeOverSpiceDb");
    // A mistake in the URL must not create an empty database that SpiceDB then follows.
    require_database(&location)?;
    change_database(&location, async |store| {
        require_latest_schema(store).await?;
        let spicedb = client(&options, store).await?;
        let comparison = spicedb.compare().await?;
        _ = print(&describe(&comparison, revocations))?;
        if !comparison.has_differences() {
            return Ok(ExitCode::SUCCESS);
        }
        if revocations == Revocations::Undecided && !comparison.probably_revoked.is_empty() {
            return Err(Failure::new(
                "nothing was changed, because some relationships look revoked; pass either \
                 `--keep-revocations` or `--undo-revocations`",
            )
            .into());
        }
        if !yes {
            let question = question(&comparison, revocations);
            // Connections have to answer their peers while the operator reads.
            tokio::task::spawn_blocking(move || confirm(&question)).await??;
        }

        // This comes first, so that the rights are not in force for a moment, and stay revoked if
        // the take-over is interrupted.
        if revocations == Revocations::Keep {
            store.change_access(AccessChange::Revoke(&comparison.probably_revoked), &actor).await?;
        }
        spicedb.take_over(&comparison, &actor).await.map_err(|error| {
            Failure::new(format!("the take-over is incomplete; run it again: {error}"))
        })?;
        print(&format!("SpiceDB is now in sync with `{location}`\n"))
    })
}

fn required_options(flags: SpiceDbFlags) -> Result<Options, InvalidSettings> {
    let missing = || "COUNTERPART_SPICEDB_URL (--spicedb-url) is required".to_owned();
    let mut check = SettingsCheck::default();
    let options = check.take(flags.into_options().and_then(|options| options.ok_or_else(missing)));
    check.finish(options)
}

async fn client(options: &Options, store: &Database) -> Result<SpiceDb<Database>, Failure> {
    let options = options.clone().installation(&store.installation().await?);
    Ok(SpiceDb::new(&options, store.clone(), schema()?)?)
}

fn describe(comparison: &Comparison, revocations: Revocations) -> String {
    if !comparison.has_differences() {
        return "the database and SpiceDB are in sync\n".to_owned();
    }
    let Comparison { only_in_spicedb, only_in_database, probably_revoked, .. } = comparison;

    let mut lines = Vec::new();
    lines.extend(only_in_spicedb.iter().map(|text| format!("only in SpiceDB: {text}")));
    lines.extend(only_in_database.iter().map(|text| format!("only in the database: {text}")));
    lines.extend(probably_revoked.iter().map(|text| format!("probably revoked: {text}")));
    if comparison.is_behind {
        let uncopied =
            only_in_database.iter().filter(|text| probably_revoked.binary_search(text).is_err());
        lines.extend(uncopied.map(|text| format!("not copied yet, will be in force: {text}")));
        lines
            .push("the database is behind SpiceDB, so its servers have stopped serving".to_owned());
    }

    let kept = if revocations == Revocations::Keep { probably_revoked.len() } else { 0 };
    lines.push(format!(
        "a take-over will delete {} and add {} relationship(s) in SpiceDB",
        only_in_spicedb.len(),
        only_in_database.len() - kept
    ));
    lines.extend(effects_on_rights(comparison, revocations));
    if revocations == Revocations::Keep {
        lines.extend(comparison.vanished_objects.iter().filter_map(|object| orphan_hint(object)));
    }
    lines.join("\n") + "\n"
}

fn effects_on_rights(comparison: &Comparison, revocations: Revocations) -> Vec<String> {
    let mut effects = Vec::new();

    let revoked = comparison.probably_revoked.len();
    if revoked > 0 {
        let effect = match revocations {
            Revocations::Keep => "will stay revoked",
            Revocations::Undo => "will be granted again",
            Revocations::Undecided => {
                "will stay revoked with `--keep-revocations`, or be granted again with \
                 `--undo-revocations`"
            }
        };
        effects.push(format!("the relationships that were probably revoked ({revoked}) {effect}"));
    }

    let uncopied = comparison.only_in_database.len() - revoked;
    if comparison.is_behind && uncopied > 0 {
        effects.push(format!(
            "the relationships that the database has not copied yet ({uncopied}) will take effect; \
             if any of them were revoked, run `relationships delete` first"
        ));
    }
    effects
}

/// A restore brings back the bundles and Clouds that were deleted since the backup. In SpiceDB,
/// such a deletion looks like the revocation of all of their relationships. So the hint must not
/// advise granting the same ones again.
fn orphan_hint(object: &str) -> Option<String> {
    // The platform cannot be deleted.
    let help = hand_over_help(object).filter(|_| !object.starts_with("platform:"))?;
    Some(format!(
        "`{object}` will have no administrator: it was deleted, or its last one was revoked; {help}"
    ))
}

/// Repeats the effects, since a long list of differences can precede it.
fn question(comparison: &Comparison, revocations: Revocations) -> String {
    let mut effects =
        vec!["servers on any other copy of this database will stop serving".to_owned()];
    effects.extend(effects_on_rights(comparison, revocations));
    format!("After a take-over:\n- {}\nTake over SpiceDB? [y/N] ", effects.join("\n- "))
}

fn confirm(question: &str) -> Result<(), Failure> {
    let input = std::io::stdin();
    let mut output = std::io::stderr();
    if !input.is_terminal() {
        return Err(Failure::new(
            "nothing was changed, because there's no terminal to prompt on; pass `--yes` to \
             confirm",
        ));
    }
    write!(output, "{question}")?;
    let mut answer = String::new();
    input.read_line(&mut answer)?;
    let agrees = matches!(answer.trim().to_ascii_lowercase().as_str(), "y" | "yes");
    if agrees { Ok(()) } else { Err(Failure::new("nothing was changed")) }
}
