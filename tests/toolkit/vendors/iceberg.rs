//! An Iceberg catalog, which remembers the names of its tables.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};

use iceberg::counterpart::{decode, encode_to_string};
use iceberg::prelude::*;

pub fn service() -> Service {
    Router::shared(Catalog::default()).into_service()
}

#[derive(Clone, Default)]
struct Catalog(Arc<Mutex<BTreeSet<String>>>);

impl Authenticator for Catalog {
    async fn authenticate(
        &self,
        _: Credentials,
        requirement: SecurityRequirement,
    ) -> Result<Caller, Failure<Unauthenticated>> {
        Ok(Caller::new("token", "test").with_scopes(requirement.scopes.iter().copied()))
    }
}

impl ConfigurationApi for Catalog {
    async fn get_config(&self, _: Call, _: GetConfigRequest) -> GetConfigResult {
        Ok(decode(br#"{"defaults":{},"overrides":{"prefix":"main"}}"#)?)
    }
}

impl CatalogApi for Catalog {
    async fn create_table(&self, _: Call, request: CreateTableRequest) -> CreateTableResult {
        let schema = encode_to_string(&request.body.schema);
        self.0.lock().unwrap().insert(request.body.name);
        let table = format!(
            r#"{{"metadata-location":"file:///table/1.json","metadata":{{"format-version":2,
            "table-uuid":"3fa85f64-5717-4562-b3fc-2c963f66afa6","location":"file:///table",
            "last-column-id":2,"current-schema-id":0,"schemas":[{schema}],"default-spec-id":0,
            "partition-specs":[{{"spec-id":0,"fields":[]}}]}}}}"#
        );
        Ok(CreateTableResponse::Ok { etag: None, body: decode(table.as_bytes())? })
    }

    async fn list_tables(&self, _: Call, request: ListTablesRequest) -> ListTablesResult {
        let table = |name| types::TableIdentifier::new(name, vec![request.namespace.clone()]);
        let tables: Vec<_> = self.0.lock().unwrap().iter().map(table).collect();
        Ok(types::ListTablesResponse::new().with_identifiers(tables))
    }

    async fn drop_table(&self, _: Call, request: DropTableRequest) -> DropTableResult {
        assert_eq!(request.purge_requested, Some(false));
        self.0.lock().unwrap().remove(&request.table);
        Ok(())
    }
}
