//! Statements for Clouds. Each row contains a copy of its declaration; since versions never change,
//! the copy cannot become outdated.

use super::bundles::{id as bundle_id, one_more};
use super::columns::{
    corrupt, declaration, packages, page, parse_text, provider, timestamp, version_number,
};
use super::{Columns, Dialects, Session, deletions};
use crate::error::StoreError;
use crate::records::{BundleCloud, Cloud, CloudPatch, Declaration, NewCloud, Page, Pin, Source};
use crate::store::{DeleteOutcome, InsertOutcome, UpdateOutcome};
use provider_bundles::types::{
    CloudId, CloudProvider, DisplayName, ProviderBundleId, Slug, VersionNumber,
};
use uuid::Uuid;

macro_rules! columns {
    () => {
        "id, display_name, slug, provider, bundle_id, bundle_version, packages, \
         config_api_version, created_at, updated_at, revision"
    };
}

fn cloud(row: &impl Columns) -> Result<Cloud, StoreError> {
    let pin = match (row.optional_id(4)?, row.optional_integer(5)?) {
        (Some(_), Some(version)) => {
            Some(Pin { bundle: bundle_id(row, 4)?, version: version_number(version)? })
        }
        (None, None) => None,
        _ => return Err(corrupt("pin of a Cloud")),
    };
    Ok(Cloud {
        id: id(row, 0)?,
        display_name: parse_text(row, 1, "name of a Cloud")?,
        slug: parse_text(row, 2, "slug of a Cloud")?,
        provider: provider(row, 3)?,
        pin,
        declaration: declaration(row, 6)?,
        created_at: timestamp(row, 8)?,
        updated_at: timestamp(row, 9)?,
        revision: row.integer(10)?,
    })
}

fn id(row: &impl Columns, column: usize) -> Result<CloudId, StoreError> {
    CloudId::new(row.id(column)?).map_err(|_| corrupt("Cloud id"))
}

fn bundle_cloud(row: &impl Columns) -> Result<BundleCloud, StoreError> {
    Ok(BundleCloud {
        id: id(row, 0)?,
        slug: parse_text(row, 1, "slug of a Cloud")?,
        display_name: parse_text(row, 2, "name of a Cloud")?,
        version: version_number(row.integer(3)?)?,
    })
}

pub(crate) async fn get(
    session: &mut impl Session,
    id: CloudId,
) -> Result<Option<Cloud>, StoreError> {
    const SQL: &str = concat!("SELECT ", columns!(), " FROM clouds WHERE id = $1");
    session.row(SQL, &[id.into_inner().into()]).await?.as_ref().map(cloud).transpose()
}

pub(crate) async fn list(
    session: &mut impl Session,
    after: Option<&Slug>,
    limit: u32,
) -> Result<Page<Cloud>, StoreError> {
    const SQL: &str =
        concat!("SELECT ", columns!(), " FROM clouds WHERE slug > $1 ORDER BY slug LIMIT $2 + 0");
    let after = after.map_or_default(Slug::as_str);
    page(session.rows(SQL, &[after.into(), one_more(limit)]).await?, limit, cloud)
}

pub(crate) async fn of_bundle(
    session: &mut impl Session,
    bundle: ProviderBundleId,
    after: Option<CloudId>,
    limit: u32,
) -> Result<Page<BundleCloud>, StoreError> {
    // With `bundle_id = $1`, PostgreSQL would filter all Clouds by id if most of them use the same
    // bundle.
    const SQL: &str = "SELECT id, slug, display_name, bundle_version FROM clouds WHERE \
                       (bundle_id, id) > ($1, $2) AND bundle_id <= $1 ORDER BY bundle_id, id \
                       LIMIT $3 + 0";
    let after = after.map_or(Uuid::nil(), CloudId::into_inner);
    let args = [bundle.into_inner().into(), after.into(), one_more(limit)];
    page(session.rows(SQL, &args).await?, limit, bundle_cloud)
}

/// A declaration that was looked up, or the reason why it is not available.
enum Resolved {
    To(Option<Pin>, Declaration),
    NoBundle,
    OtherProvider,
    NoVersion,
}

macro_rules! select_version {
    () => {
        "SELECT provider, version, versions.packages, versions.config_api_version FROM bundles \
         LEFT JOIN versions ON bundle_id = $1 AND version = coalesce($2, latest_version) WHERE id \
         = $1"
    };
}

/// Reads bundle and version in one statement. The bundle cannot be deleted until the transaction
/// ends.
async fn resolve(
    session: &mut impl Session,
    source: Source,
    wanted: CloudProvider,
) -> Result<Resolved, StoreError> {
    const SQL: Dialects = Dialects {
        sqlite: select_version!(),
        postgres: concat!(select_version!(), " FOR KEY SHARE OF bundles"),
    };
    let (bundle, version) = match source {
        Source::Own(declaration) => return Ok(Resolved::To(None, declaration)),
        Source::Bundle(bundle, version) => (bundle, version),
    };
    let args = [bundle.into_inner().into(), version.map(VersionNumber::into_inner).into()];
    let Some(row) = session.row(session.dialect(&SQL), &args).await? else {
        return Ok(Resolved::NoBundle);
    };
    if provider(&row, 0)? != wanted {
        return Ok(Resolved::OtherProvider);
    }
    let Some(version) = row.optional_integer(1)? else { return Ok(Resolved::NoVersion) };
    Ok(Resolved::To(Some(Pin { bundle, version: version_number(version)? }), declaration(&row, 2)?))
}

pub(crate) async fn insert(
    session: &mut impl Session,
    new: NewCloud,
    now: i64,
) -> Result<InsertOutcome<Cloud>, StoreError> {
    const SQL: &str = concat!(
        "INSERT INTO clouds (id, display_name, slug, provider, bundle_id, bundle_version, \
         packages, config_api_version, created_at, updated_at, revision) VALUES ($1, $2, $3, $4, \
         $5, $6, $7, $8, $9, $9, 1) ON CONFLICT DO NOTHING RETURNING ",
        columns!()
    );
    let (pin, declaration) = match resolve(session, new.source, new.provider).await? {
        Resolved::To(pin, declaration) => (pin, declaration),
        Resolved::NoBundle => return Ok(InsertOutcome::NoBundle),
        Resolved::OtherProvider => return Ok(InsertOutcome::OtherProvider),
        Resolved::NoVersion => return Ok(InsertOutcome::NoVersion),
    };
    let packages = packages(&declaration);
    let args = [
        new.id.into_inner().into(),
        new.display_name.as_str().into(),
        new.slug.as_str().into(),
        new.provider.as_str().into(),
        pin.map(|pin| pin.bundle.into_inner()).into(),
        pin.map(|pin| pin.version.into_inner()).into(),
        (&packages).into(),
        declaration.config_api_version.as_str().into(),
        now.into(),
    ];
    if let Some(row) = session.row(SQL, &args).await? {
        return Ok(InsertOutcome::Done(cloud(&row)?));
    }
    let has_same_id = get(session, new.id).await?.is_some();
    Ok(if has_same_id { InsertOutcome::Conflict } else { InsertOutcome::SlugTaken })
}

pub(crate) async fn update(
    session: &mut impl Session,
    id: CloudId,
    revision: i64,
    patch: CloudPatch,
    now: i64,
) -> Result<UpdateOutcome<Cloud>, StoreError> {
    const FOUND: &str = "SELECT provider FROM clouds WHERE id = $1 AND revision = $2";
    const SQL: &str = concat!(
        "UPDATE clouds SET display_name = coalesce($3, display_name), bundle_id = CASE WHEN $4 = \
         1 THEN $5 ELSE bundle_id END, bundle_version = CASE WHEN $4 = 1 THEN $6 ELSE \
         bundle_version END, packages = coalesce($7, packages), config_api_version = coalesce($8, \
         config_api_version), updated_at = CASE WHEN updated_at > $9 THEN updated_at ELSE $9 END, \
         revision = revision + 1 WHERE id = $1 AND revision = $2 RETURNING ",
        columns!()
    );
    let found = [id.into_inner().into(), revision.into()];
    let Some(row) = session.row(FOUND, &found).await? else { return Ok(UpdateOutcome::Stale) };
    let (moved, pin, declaration) = match patch.source {
        None => (0, None, None),
        Some(source) => match resolve(session, source, provider(&row, 0)?).await? {
            Resolved::To(pin, declaration) => (1, pin, Some(declaration)),
            Resolved::NoBundle => return Ok(UpdateOutcome::NoBundle),
            Resolved::OtherProvider => return Ok(UpdateOutcome::OtherProvider),
            Resolved::NoVersion => return Ok(UpdateOutcome::NoVersion),
        },
    };
    let packages = declaration.as_ref().map(packages);
    let args = [
        id.into_inner().into(),
        revision.into(),
        patch.display_name.as_ref().map(DisplayName::as_str).into(),
        i64::into(moved),
        pin.map(|pin| pin.bundle.into_inner()).into(),
        pin.map(|pin| pin.version.into_inner()).into(),
        packages.as_deref().into(),
        declaration.as_ref().map(|declaration| declaration.config_api_version.as_str()).into(),
        now.into(),
    ];
    let Some(row) = session.row(SQL, &args).await? else { return Ok(UpdateOutcome::Stale) };
    Ok(UpdateOutcome::Done(cloud(&row)?))
}

pub(crate) async fn delete(
    session: &mut impl Session,
    id: CloudId,
    now: i64,
) -> Result<DeleteOutcome, StoreError> {
    let id = id.into_inner();
    if session.execute("DELETE FROM clouds WHERE id = $1", &[id.into()]).await? == 0 {
        return Ok(DeleteOutcome::Missing);
    }
    deletions::record(session, &format!("cloud:{id}"), now).await?;
    Ok(DeleteOutcome::Done)
}
