//! Statements for bundles and their versions.

use super::columns::{
    declaration, packages, page, parse_text, provider, timestamp, version_number,
};
use super::{Arg, Columns, Session, StatementError, deletions};
use crate::error::StoreError;
use crate::records::{Bundle, BundlePatch, Content, NewBundle, Page, Version};
use crate::store::{DeleteOutcome, InsertOutcome, UpdateOutcome};
use provider_bundles::types::{DisplayName, ProviderBundleId, Slug, VersionNumber};

macro_rules! columns {
    () => {
        "id, display_name, slug, provider, packages, config_api_version, latest_version, \
         created_at, updated_at, revision"
    };
}

fn bundle(row: &impl Columns) -> Result<Bundle, StoreError> {
    Ok(Bundle {
        id: id(row, 0)?,
        display_name: parse_text(row, 1, "name of a bundle")?,
        slug: parse_text(row, 2, "slug of a bundle")?,
        provider: provider(row, 3)?,
        declaration: declaration(row, 4)?,
        latest_version: version_number(row.integer(6)?)?,
        created_at: timestamp(row, 7)?,
        updated_at: timestamp(row, 8)?,
        revision: row.integer(9)?,
    })
}

pub(crate) fn id(row: &impl Columns, column: usize) -> Result<ProviderBundleId, StoreError> {
    ProviderBundleId::new(row.id(column)?).map_err(|_| super::columns::corrupt("bundle id"))
}

fn version(row: &impl Columns) -> Result<Version, StoreError> {
    Ok(Version {
        version: version_number(row.integer(0)?)?,
        declaration: declaration(row, 1)?,
        created_by: parse_text(row, 3, "publisher")?,
        created_at: timestamp(row, 4)?,
    })
}

pub(crate) async fn get(
    session: &mut impl Session,
    id: ProviderBundleId,
) -> Result<Option<Bundle>, StoreError> {
    const SQL: &str = concat!("SELECT ", columns!(), " FROM bundles WHERE id = $1");
    session.row(SQL, &[id.into_inner().into()]).await?.as_ref().map(bundle).transpose()
}

pub(crate) async fn list(
    session: &mut impl Session,
    after: Option<&Slug>,
    limit: u32,
) -> Result<Page<Bundle>, StoreError> {
    // Every slug is greater than the empty string, which therefore starts the first page.
    const SQL: &str =
        concat!("SELECT ", columns!(), " FROM bundles WHERE slug > $1 ORDER BY slug LIMIT $2 + 0");
    let after = after.map_or_default(Slug::as_str);
    page(session.rows(SQL, &[after.into(), one_more(limit)]).await?, limit, bundle)
}

/// Requests one row more than the page holds, to find out whether another page follows.
///
/// Statements use `LIMIT $2 + 0`. With a bare parameter SQLite looks at the bound value to plan the
/// statement, and so plans it again for each value, which took a tenth of the time of a page.
pub(crate) fn one_more(limit: u32) -> Arg<'static> {
    (i64::from(limit) + 1).into()
}

pub(crate) async fn versions(
    session: &mut impl Session,
    bundle: ProviderBundleId,
    before: Option<VersionNumber>,
    limit: u32,
) -> Result<Page<Version>, StoreError> {
    const SQL: &str = "SELECT version, packages, config_api_version, created_by, created_at FROM \
                       versions WHERE bundle_id = $1 AND version < $2 ORDER BY version DESC LIMIT \
                       $3 + 0";
    let before = before.map_or(i64::MAX, VersionNumber::into_inner);
    let args = [bundle.into_inner().into(), before.into(), one_more(limit)];
    page(session.rows(SQL, &args).await?, limit, version)
}

pub(crate) async fn insert(
    session: &mut impl Session,
    new: NewBundle,
    now: i64,
) -> Result<InsertOutcome<Bundle>, StoreError> {
    const SQL: &str = concat!(
        "INSERT INTO bundles (id, display_name, slug, provider, packages, config_api_version, \
         latest_version, created_at, updated_at, revision) VALUES ($1, $2, $3, $4, $5, $6, 1, $7, \
         $7, 1) ON CONFLICT DO NOTHING RETURNING ",
        columns!()
    );
    let packages = packages(&new.declaration);
    let args = [
        new.id.into_inner().into(),
        new.display_name.as_str().into(),
        new.slug.as_str().into(),
        new.provider.as_str().into(),
        (&packages).into(),
        new.declaration.config_api_version.as_str().into(),
        now.into(),
    ];
    let Some(row) = session.row(SQL, &args).await? else {
        let has_same_id = get(session, new.id).await?.is_some();
        return Ok(if has_same_id { InsertOutcome::Conflict } else { InsertOutcome::SlugTaken });
    };
    let inserted = bundle(&row)?;
    let content = Content { declaration: new.declaration, created_by: new.created_by };
    let is_published = publish(session, &inserted, 1, &content, now).await?;
    Ok(if is_published { InsertOutcome::Done(inserted) } else { InsertOutcome::Conflict })
}

/// Returns `false` if the version exists already.
async fn publish(
    session: &mut impl Session,
    bundle: &Bundle,
    version: i64,
    content: &Content,
    at: i64,
) -> Result<bool, StoreError> {
    const SQL: &str = "INSERT INTO versions (bundle_id, version, packages, config_api_version, \
                       created_by, created_at) VALUES ($1, $2, $3, $4, $5, $6) ON CONFLICT DO \
                       NOTHING";
    let packages = packages(&content.declaration);
    let args = [
        bundle.id.into_inner().into(),
        version.into(),
        (&packages).into(),
        content.declaration.config_api_version.as_str().into(),
        content.created_by.as_str().into(),
        at.into(),
    ];
    Ok(session.execute(SQL, &args).await? == 1)
}

pub(crate) async fn update(
    session: &mut impl Session,
    id: ProviderBundleId,
    revision: i64,
    patch: BundlePatch,
    now: i64,
) -> Result<UpdateOutcome<Bundle>, StoreError> {
    // If the clock was set back, `updated_at` keeps its value instead of decreasing.
    const SQL: &str = concat!(
        "UPDATE bundles SET display_name = coalesce($3, display_name), packages = coalesce($4, \
         packages), config_api_version = coalesce($5, config_api_version), latest_version = \
         latest_version + $6, updated_at = CASE WHEN updated_at > $7 THEN updated_at ELSE $7 END, \
         revision = revision + 1 WHERE id = $1 AND revision = $2 RETURNING ",
        columns!()
    );
    let declared = patch.content.as_ref().map(|content| packages(&content.declaration));
    let args = [
        id.into_inner().into(),
        revision.into(),
        patch.display_name.as_ref().map(DisplayName::as_str).into(),
        declared.as_deref().into(),
        patch
            .content
            .as_ref()
            .map(|content| content.declaration.config_api_version.as_str())
            .into(),
        i64::from(patch.content.is_some()).into(),
        now.into(),
    ];
    let Some(row) = session.row(SQL, &args).await? else { return Ok(UpdateOutcome::Stale) };
    let updated = bundle(&row)?;
    let version = row.integer(6)?;
    let updated_at = row.integer(8)?;
    if let Some(content) = patch.content
        && !publish(session, &updated, version, &content, updated_at).await?
    {
        return Ok(UpdateOutcome::Conflict);
    }
    Ok(UpdateOutcome::Done(updated))
}

/// Number of Clouds that refer to a bundle.
pub(crate) async fn references(
    session: &mut impl Session,
    id: ProviderBundleId,
) -> Result<u64, StoreError> {
    const SQL: &str = "SELECT count(*) FROM clouds WHERE bundle_id = $1";
    let row = session.row(SQL, &[id.into_inner().into()]).await?;
    Ok(row
        .map(|row| row.integer(0))
        .transpose()?
        .and_then(|count| u64::try_from(count).ok())
        .unwrap_or(0))
}

/// Deletes a bundle with its versions. The caller has checked that no Cloud refers to it.
pub(crate) async fn delete(
    session: &mut impl Session,
    id: ProviderBundleId,
    now: i64,
) -> Result<DeleteOutcome, StoreError> {
    let id = id.into_inner();
    match session.execute("DELETE FROM bundles WHERE id = $1", &[id.into()]).await {
        Ok(0) => return Ok(DeleteOutcome::Missing),
        Ok(_) => {}
        Err(StatementError::ForeignKey) => return Ok(DeleteOutcome::Referenced(None)),
        Err(failure) => return Err(failure.into()),
    }
    deletions::record(session, &format!("provider_bundle:{id}"), now).await?;
    Ok(DeleteOutcome::Done)
}
