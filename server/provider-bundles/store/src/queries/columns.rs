//! Converts columns to types of the contract.

use super::clock::date_time;
use super::session::Columns;
use crate::error::StoreError;
use crate::records::{Declaration, Page};
use counterpart::{DateTime, Invalid};
use provider_bundles::types::{CloudProvider, VersionNumber};

/// A stored value violates the contract. The message names the kind of value, but not the value,
/// because it is logged.
pub(crate) fn corrupt(what: &str) -> StoreError {
    StoreError::Corrupt(format!("invalid {what}"))
}

pub(crate) fn parse_text<T>(row: &impl Columns, column: usize, what: &str) -> Result<T, StoreError>
where
    T: TryFrom<String, Error = Invalid>,
{
    T::try_from(row.text(column)?.to_owned()).map_err(|_| corrupt(what))
}

pub(crate) fn provider(row: &impl Columns, column: usize) -> Result<CloudProvider, StoreError> {
    row.text(column)?.parse().map_err(|_| corrupt("provider"))
}

pub(crate) fn version_number(number: i64) -> Result<VersionNumber, StoreError> {
    VersionNumber::new(number).map_err(|_| corrupt("version"))
}

pub(crate) fn timestamp(row: &impl Columns, column: usize) -> Result<DateTime, StoreError> {
    date_time(row.integer(column)?)
}

/// Reads a declaration from two adjacent columns.
pub(crate) fn declaration(row: &impl Columns, column: usize) -> Result<Declaration, StoreError> {
    let packages =
        counterpart::decode(row.text(column)?.as_bytes()).map_err(|_| corrupt("package list"))?;
    Ok(Declaration {
        packages,
        config_api_version: parse_text(row, column + 1, "ProviderConfig version")?,
    })
}

/// The packages as JSON, as they are stored.
pub(crate) fn packages(declaration: &Declaration) -> String {
    counterpart::encode_to_string(&declaration.packages)
}

/// Builds a page from rows that were requested with [`one_more`](super::bundles::one_more).
pub(crate) fn page<R, T>(
    mut rows: Vec<R>,
    limit: u32,
    read: impl Fn(&R) -> Result<T, StoreError>,
) -> Result<Page<T>, StoreError> {
    let limit = usize::try_from(limit).unwrap_or(usize::MAX);
    let more = rows.len() > limit;
    rows.truncate(limit);
    Ok(Page { rows: rows.iter().map(read).collect::<Result<_, _>>()?, more })
}
