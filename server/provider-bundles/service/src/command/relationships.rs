//! `counterpart-server relationships`
//!
//! The commands only write to the database. Servers look there before each check, so nothing has to
//! reach them or SpiceDB.

use super::administrators::{hand_over_help, orphans};
use super::author::AuthorFlag;
use super::{change_database, read_database, require_database, spicedb, warn};
use crate::relationships_text::{RelationshipsText, refuse};
use crate::serve::schema;
use crate::settings::DatabaseFlag;
use counterpart_process::Failure;
use counterpart_process::command::{CommandResult, print};
use counterpart_provider_bundles::{pending_grants, with_canonical_id};
use counterpart_relationships::{Relationship, Subject, SyntaxError};
use counterpart_store::{
    AccessChange, Actor, Database, Location, RelationshipLog, Relationships, StoreError,
};
use std::collections::{BTreeSet, HashSet};
use std::io::Read;
use std::path::{Path, PathBuf};

const SPELLING_HELP: &str = "check the spelling against `relationships export`";

#[derive(Debug, clap::Subcommand)]
pub(super) enum Command {
    /// Grant the relationships in a file, even if they were previously revoked
    Touch(FileFlags),
    /// Revoke the relationships in a file, immediately and on all servers. Only `touch` can grant
    /// them again
    ///
    /// A revocation also overrides a pending grant to the creator of a new bundle or Cloud.
    ///
    /// Every line is recorded as revoked. If one wasn't granted, it may be a typo, so the command
    /// then exits with 1.
    ///
    /// Prints a warning if the platform or any Cloud loses its last administrator. An empty group
    /// doesn't count as an administrator, so you also get the warning when a group's last member
    /// leaves.
    Delete {
        #[command(flatten)]
        flags: FileFlags,
        /// Exit with 0 even if a relationship wasn't granted, or was already revoked
        #[arg(long)]
        allow_absent: bool,
    },
    /// Revoke and print all of a subject's relationships, including pending grants for objects it
    /// created
    ///
    /// Exits with 1 if the subject has neither grants nor revocations.
    RemoveSubject {
        #[command(flatten)]
        database: DatabaseFlag,
        #[command(flatten)]
        author: AuthorFlag,
        /// Subject as written in relationships, such as `user:ada` or `group:operators`
        #[arg(value_parser = parse_subject)]
        subject: Subject,
    },
    /// Print all relationships, in the format that `touch` reads
    Export(DatabaseFlag),
    /// Print revoked relationships, in the format that `touch` reads
    Revoked(DatabaseFlag),
    /// Print the differences between the database and SpiceDB, and exit with 3 if there are any
    Compare(spicedb::Flags),
    /// Make SpiceDB match the database, for example after a restore. Prints the differences and
    /// asks for confirmation first
    ///
    /// Deletes relationships that aren't in the database, then copies everything again. Running
    /// servers then recover.
    ///
    /// If SpiceDB has no relationships at all, or the database can tell that SpiceDB was emptied or
    /// restored, a missing relationship doesn't imply a revocation. In that case, neither this
    /// command nor `compare` treats anything as revoked. This is remembered, so if the takeover is
    /// interrupted, just run it again.
    TakeOver(spicedb::TakeOverFlags),
}

#[derive(Debug, clap::Args)]
pub(super) struct FileFlags {
    #[command(flatten)]
    database: DatabaseFlag,
    #[command(flatten)]
    author: AuthorFlag,
    /// Relationships file (SpiceDB YAML, or one relationship per line), or `-` for stdin
    ///
    /// A `schema` or `schemaFile` is optional, but must be equivalent to the service's schema. The
    /// file can also be a plain list of relationships, written as in the YAML form or as printed by
    /// `zed relationship read`. If any line is invalid, nothing is added.
    ///
    /// The file is also rejected if a line refers to a bundle or Cloud by its slug, or refers to
    /// another platform.
    file: PathBuf,
}

/// How `delete` treats relationships that weren't granted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Absent {
    Allow,
    Fail,
}

pub(super) fn run(command: Command) -> CommandResult {
    match command {
        Command::Touch(FileFlags { database, author, file }) => {
            grant(&database.into_database()?, &file, &author.into_actor("TouchRelationships"))
        }
        Command::Delete { flags: FileFlags { database, author, file }, allow_absent } => {
            let actor = author.into_actor("DeleteRelationships");
            let if_absent = if allow_absent { Absent::Allow } else { Absent::Fail };
            revoke(&database.into_database()?, &file, &actor, if_absent)
        }
        Command::RemoveSubject { database, author, subject } => remove_subject(
            &database.into_database()?,
            &subject,
            &author.into_actor("RemoveSubject"),
        ),
        Command::Compare(flags) => spicedb::compare(flags),
        Command::TakeOver(flags) => spicedb::take_over(flags),
        Command::Export(database) => {
            read_database(database, async |store| print_document(&store.load().await?))
        }
        Command::Revoked(database) => {
            read_database(database, async |store| print_document(&store.revoked().await?))
        }
    }
}

fn grant(location: &Location, file: &Path, actor: &Actor) -> CommandResult {
    let content = read_relationships(file)?;
    refuse(file, &content.ineffective)?;
    change_database(location, async |store| {
        let relationships: Vec<_> = content.effective.iter().map(ToString::to_string).collect();
        let restored =
            store.change_access(AccessChange::Grant(&relationships), actor).await?.restored;
        let restored: Vec<_> =
            restored.iter().map(|text| format!("no longer revoked: {text}\n")).collect();
        print(&format!(
            "{}relationships added or already present: {}\n",
            restored.concat(),
            content.effective.len()
        ))
    })
}

fn revoke(location: &Location, file: &Path, actor: &Actor, if_absent: Absent) -> CommandResult {
    let RelationshipsText { effective, respelled, ineffective } = read_relationships(file)?;
    require_database(location)?;
    change_database(location, async |store| {
        let mut relationships: BTreeSet<_> = effective.iter().map(ToString::to_string).collect();
        if !respelled.is_empty() || !ineffective.is_empty() {
            // Earlier versions stored such ids as they were written.
            let stored: HashSet<_> =
                store.load().await?.into_iter().chain(store.revoked().await?).collect();
            refuse(
                file,
                ineffective.iter().filter(|line| !stored.contains(&line.relationship.to_string())),
            )?;
            let as_written =
                respelled.iter().chain(ineffective.iter().map(|line| &line.relationship));
            relationships
                .extend(as_written.map(ToString::to_string).filter(|text| stored.contains(text)));
        }
        let relationships = Vec::from_iter(relationships);
        let granted = granted_or_pending(store, &relationships).await?;
        store.change_access(AccessChange::Revoke(&relationships), actor).await?;

        let absent = unmatched(&relationships, &granted, &respelled);
        for relationship in &absent {
            warn(&format!("`{relationship}` was not granted in `{location}`"));
        }
        warn_of_orphans(store, &granted).await;
        let count = effective.len() + ineffective.len();
        let status = print(&format!("relationships deleted or already absent: {count}\n"))?;

        if absent.is_empty() || if_absent == Absent::Allow {
            return Ok(status);
        }
        Err(Failure::new(format!(
            "every line is recorded as revoked, but {} of them matched no grant; {SPELLING_HELP}, \
             or pass `--allow-absent`",
            absent.len()
        ))
        .into())
    })
}

/// Those of the relationships that are stored, or that an undelivered event is going to add.
async fn granted_or_pending(
    store: &Database,
    relationships: &[String],
) -> Result<Vec<String>, StoreError> {
    // An event leaves the outbox only after its relationships are stored, so this order misses
    // none.
    let pending = pending_grants(store).await?;
    let mut absent: HashSet<_> = store.absent(relationships).await?.into_iter().collect();
    for relationship in pending {
        absent.remove(&relationship.to_string());
    }
    Ok(relationships.iter().filter(|text| !absent.contains(*text)).cloned().collect())
}

/// Those of the relationships that weren't granted in any spelling that the file gave them.
fn unmatched<'r>(
    relationships: &'r [String],
    granted: &[String],
    respelled: &[Relationship],
) -> Vec<&'r String> {
    let mut matched: HashSet<String> = granted.iter().cloned().collect();
    for written in respelled {
        let Ok(canonical) = with_canonical_id(written) else { continue };
        let spellings = [written.to_string(), canonical.to_string()];
        if spellings.iter().any(|text| matched.contains(text)) {
            matched.extend(spellings);
        }
    }
    relationships.iter().filter(|text| !matched.contains(*text)).collect()
}

fn remove_subject(location: &Location, subject: &Subject, actor: &Actor) -> CommandResult {
    require_database(location)?;
    let text = subject.to_string();
    change_database(location, async |store| {
        let mut all_revoked = Vec::new();
        // The subject can create more until the first round is committed.
        loop {
            // An event leaves the outbox only after its relationships are stored, so this order
            // misses none.
            let mut pending = pending_grants(store).await?;
            pending.retain(|relationship| relationship.subject() == subject);
            let pending: Vec<_> = pending.iter().map(ToString::to_string).collect();
            let removal = AccessChange::RemoveSubject { subject: &text, pending: &pending };
            let revoked = store.change_access(removal, actor).await?.changed;
            if revoked.is_empty() {
                break;
            }
            let lines: Vec<_> =
                revoked.iter().map(|relationship| format!("revoked: {relationship}\n")).collect();
            _ = print(&lines.concat())?;
            all_revoked.extend(revoked);
        }

        warn_of_orphans(store, &all_revoked).await;
        let count = all_revoked.len();
        if count == 0 {
            let message =
                format!("`{subject}` has no relationships in `{location}`; {SPELLING_HELP}");
            if !store.revoked().await?.iter().any(|revoked| has_subject(revoked, &text)) {
                return Err(Failure::new(message).into());
            }
            warn(&message);
        }
        print(&format!("relationships revoked: {count}\n"))
    })
}

/// The subject `group:board` includes `group:board#member`.
fn has_subject(relationship: &str, subject: &str) -> bool {
    let rest = relationship.split_once('@').and_then(|(_, own)| own.strip_prefix(subject));
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('#'))
}

fn parse_subject(text: &str) -> Result<Subject, String> {
    let help = "run `counterpart-server subject` to get the ID for a subject such as an email \
                address";
    let subject = text.parse::<Subject>().map_err(|error| match error {
        SyntaxError::Shape => format!("expected `type:id`, such as `user:ada`; {help}"),
        error => format!("{error}; {help}"),
    })?;
    let schema = schema().map_err(|failure| failure.to_string())?;
    let object_type = subject.object_type();
    let known = schema.object_types().collect::<Vec<_>>();
    if !known.contains(&object_type) {
        return Err(format!("`{object_type}` is not a type; use one of {}", known.join(", ")));
    }
    if let Some(relation) =
        subject.relation().filter(|name| !schema.members(object_type).any(|known| known == *name))
    {
        return Err(format!("`{object_type}` has no relation `{relation}`"));
    }
    Ok(subject)
}

/// The revocation is in force by now, so a failure here must not make the command fail.
async fn warn_of_orphans(store: &Database, revoked: &[String]) {
    match orphans(store, revoked).await {
        Ok(objects) => {
            for object in objects {
                let help = hand_over_help(&object).unwrap_or_default();
                warn(&format!("`{object}` no longer has an administrator; {help}"));
            }
        }
        Err(error) => {
            warn(&format!("failed to check that each Cloud has an administrator: {error}"));
        }
    }
}

fn print_document(relationships: &[String]) -> CommandResult {
    let mut text = "relationships: |-\n".to_owned();
    relationships.iter().for_each(|relationship| text.push_str(&format!("  {relationship}\n")));
    print(&text)
}

fn read_relationships(file: &Path) -> Result<RelationshipsText, Failure> {
    if file != Path::new("-") {
        return RelationshipsText::read(file);
    }
    let mut bytes = Vec::new();
    let text = std::io::stdin()
        .read_to_end(&mut bytes)
        .and_then(|_| counterpart_files::decode_text(&bytes))
        .map_err(|error| Failure::in_file(file, &error))?;
    if text.trim().is_empty() {
        return Err(Failure::new("standard input contains no relationships"));
    }
    RelationshipsText::parse(file, &text)
}
