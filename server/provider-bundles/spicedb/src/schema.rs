//! Checks the schema in SpiceDB, and adds the definitions that it lacks.

use counterpart_relationships::Schema;

use crate::client::{Client, Error, ErrorKind};
use crate::copy::marker;

/// Replicas that start together write the same text, and can still conflict in SpiceDB's datastore.
const ATTEMPTS: u32 = 10;

pub(crate) async fn install(client: &Client, schema: &Schema) -> Result<(), Error> {
    let required = Schema::parse(&format!("{schema}\n{}", marker::definition()))
        .map_err(|error| Error::new(format!("invalid authorization schema: {error}")))?;
    for _ in 1..ATTEMPTS {
        match add_missing(client, &required).await {
            Err(error) if error.kind == ErrorKind::Conflict => {}
            result => return result,
        }
    }
    add_missing(client, &required).await
}

async fn add_missing(client: &Client, required: &Schema) -> Result<(), Error> {
    let present = client.read_schema().await?;
    let missing = required.missing_in(&present).map_err(|conflict| {
        Error::new(format!("the schema of SpiceDB at {} does not fit: {conflict}", client.url))
    })?;
    if !missing.is_empty() {
        client.write_schema(format!("{present}\n\n{missing}")).await?;
        tracing::info!(spicedb = client.url, "definitions added to the schema of SpiceDB");
    }
    Ok(())
}
