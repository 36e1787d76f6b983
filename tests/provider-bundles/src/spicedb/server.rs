//! A SpiceDB server for a test, and its client.
#![allow(clippy::panic, reason = "what a test asks for is there, or the test ends")]

use std::path::Path;

use counterpart_test_support::spicedb::{KEY, SpiceDb};
use spicedb_grpc_tonic::v1 as api;
use spicedb_grpc_tonic::v1::permissions_service_client::PermissionsServiceClient;
use spicedb_grpc_tonic::v1::schema_service_client::SchemaServiceClient;
use tonic::metadata::{Ascii, MetadataValue};
use tonic::service::interceptor::InterceptedService;
use tonic::transport::{Channel, Endpoint};
use tonic::{Code, Request, Status};

use crate::spicedb::plain::Answer;

/// Checks in one request.
const BULK: usize = 200;
/// The most relationships that SpiceDB accepts in one request.
const WRITE: usize = 1000;

/// Adds the key to each request.
#[derive(Debug, Clone)]
struct Key(MetadataValue<Ascii>);

impl tonic::service::Interceptor for Key {
    fn call(&mut self, mut request: Request<()>) -> Result<Request<()>, Status> {
        request.metadata_mut().insert("authorization", self.0.clone());
        Ok(request)
    }
}

type Keyed = InterceptedService<Channel, Key>;

/// An empty server and its client. It is killed when the value is dropped.
#[derive(Debug)]
pub struct Server {
    schemas: SchemaServiceClient<Keyed>,
    permissions: PermissionsServiceClient<Keyed>,
    process: SpiceDb,
}

/// A check or a relationship: `type:id#relation@type:id`.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Question {
    /// `type:id`
    pub object: String,
    /// A relation or permission.
    pub name: String,
    /// `type:id` or `type:id#relation`
    pub subject: String,
}

impl Server {
    /// Starts a server that keeps its data in memory.
    pub async fn start(program: &Path) -> Self {
        Self::connect(SpiceDb::start(program, &[])).await
    }

    pub async fn connect(process: SpiceDb) -> Self {
        let (schemas, permissions) = clients(&process).await;
        Self { schemas, permissions, process }
    }

    /// Replaces the server with an empty one on the same address.
    pub async fn restart_empty(&mut self) {
        self.process.restart();
        (self.schemas, self.permissions) = clients(&self.process).await;
    }

    #[must_use]
    pub fn url(&self) -> String {
        format!("http://{}", self.process.address())
    }

    /// # Panics
    ///
    /// If there is no schema.
    pub async fn read_schema(&mut self) -> String {
        self.schemas
            .read_schema(api::ReadSchemaRequest {})
            .await
            .expect("there is a schema")
            .into_inner()
            .schema_text
    }

    /// Writes a schema. The error is SpiceDB's message.
    ///
    /// # Panics
    ///
    /// If the server does not respond.
    pub async fn schema(&mut self, text: &str) -> Result<(), String> {
        let request = api::WriteSchemaRequest { schema: text.to_owned() };
        match self.schemas.write_schema(request).await {
            Ok(_) => Ok(()),
            // Errors in a schema have one of three codes.
            Err(status)
                if [Code::InvalidArgument, Code::FailedPrecondition, Code::Unknown]
                    .contains(&status.code()) =>
            {
                Err(status.message().to_owned())
            }
            Err(status) => panic!("{status}\n{text}"),
        }
    }

    /// Deletes all relationships of these types.
    ///
    /// # Panics
    ///
    /// If the request fails.
    pub async fn clear(&mut self, types: &[&str]) {
        for of in types {
            let filter =
                api::RelationshipFilter { resource_type: (*of).to_owned(), ..Default::default() };
            let request = api::DeleteRelationshipsRequest {
                relationship_filter: Some(filter),
                ..Default::default()
            };
            let answer = self.permissions.delete_relationships(request).await;
            let unknown =
                answer.as_ref().is_err_and(|status| status.message().contains("not found"));
            assert!(answer.is_ok() || unknown, "{answer:?}");
        }
    }

    /// Writes relationships. The error is SpiceDB's message.
    pub async fn touch(&mut self, written: &[Question]) -> Result<(), String> {
        for some in written.chunks(WRITE) {
            let touch = api::relationship_update::Operation::Touch as i32;
            let updates = some
                .iter()
                .map(|one| api::RelationshipUpdate {
                    operation: touch,
                    relationship: Some(one.relationship()),
                })
                .collect();
            let request = api::WriteRelationshipsRequest { updates, ..Default::default() };
            self.permissions
                .write_relationships(request)
                .await
                .map_err(|status| status.message().to_owned())?;
        }
        Ok(())
    }

    /// Deletes all relationships of an object.
    ///
    /// # Panics
    ///
    /// If the request fails.
    pub async fn delete_object(&mut self, object: &str) {
        let reference = object_of(object);
        let filter = api::RelationshipFilter {
            resource_type: reference.object_type,
            optional_resource_id: reference.object_id,
            ..Default::default()
        };
        let request = api::DeleteRelationshipsRequest {
            relationship_filter: Some(filter),
            ..Default::default()
        };
        self.permissions.delete_relationships(request).await.expect("the server takes them away");
    }

    /// Performs one check.
    ///
    /// # Panics
    ///
    /// If it fails with any other error than an exceeded depth limit.
    pub async fn ask(&mut self, question: &Question) -> Answer {
        let request = api::CheckPermissionRequest {
            consistency: Some(consistency()),
            resource: Some(object_of(&question.object)),
            permission: question.name.clone(),
            subject: Some(subject_of(&question.subject)),
            ..Default::default()
        };
        match self.permissions.check_permission(request).await {
            Ok(answer) => answer_of(answer.into_inner().permissionship),
            Err(status) => deep(status.code() as i32, status.message(), question),
        }
    }

    /// Performs many checks in few requests. If one exceeds the depth limit, SpiceDB may report
    /// that for others in the same request too.
    ///
    /// # Panics
    ///
    /// If a check fails with any other error.
    pub async fn ask_all(&mut self, questions: &[Question]) -> Vec<Answer> {
        let mut answers = Vec::with_capacity(questions.len());
        for some in questions.chunks(BULK) {
            let items = some.iter().map(Question::item).collect();
            let request = api::CheckBulkPermissionsRequest {
                consistency: Some(consistency()),
                items,
                ..Default::default()
            };
            let answer =
                self.permissions.check_bulk_permissions(request).await.expect("the server answers");
            let pairs = answer.into_inner().pairs;
            assert_eq!(pairs.len(), some.len());
            answers.extend(pairs.iter().zip(some).map(|(pair, question)| match &pair.response {
                Some(api::check_bulk_permissions_pair::Response::Item(item)) => {
                    answer_of(item.permissionship)
                }
                Some(api::check_bulk_permissions_pair::Response::Error(error)) => {
                    deep(error.code, &error.message, question)
                }
                None => panic!("no answer to {question:?}"),
            }));
        }
        answers
    }
}

impl Question {
    fn relationship(&self) -> api::Relationship {
        api::Relationship {
            resource: Some(object_of(&self.object)),
            relation: self.name.clone(),
            subject: Some(subject_of(&self.subject)),
            ..Default::default()
        }
    }

    fn item(&self) -> api::CheckBulkPermissionsRequestItem {
        api::CheckBulkPermissionsRequestItem {
            resource: Some(object_of(&self.object)),
            permission: self.name.clone(),
            subject: Some(subject_of(&self.subject)),
            ..Default::default()
        }
    }
}

async fn clients(
    process: &SpiceDb,
) -> (SchemaServiceClient<Keyed>, PermissionsServiceClient<Keyed>) {
    let endpoint =
        Endpoint::from_shared(format!("http://{}", process.address())).expect("the URL is valid");
    let channel = endpoint.connect().await.expect("SpiceDB listens");
    let key = Key(format!("Bearer {KEY}").parse().expect("the key is ASCII"));
    let schemas = SchemaServiceClient::with_interceptor(channel.clone(), key.clone());
    (schemas, PermissionsServiceClient::with_interceptor(channel, key))
}

fn consistency() -> api::Consistency {
    api::Consistency { requirement: Some(api::consistency::Requirement::FullyConsistent(true)) }
}

fn object_of(text: &str) -> api::ObjectReference {
    let (object_type, id) = text.split_once(':').expect("an object has a type");
    api::ObjectReference { object_type: object_type.to_owned(), object_id: id.to_owned() }
}

fn subject_of(text: &str) -> api::SubjectReference {
    let (object, relation) = text.split_once('#').unwrap_or((text, ""));
    api::SubjectReference {
        object: Some(object_of(object)),
        optional_relation: relation.to_owned(),
    }
}

fn answer_of(permissionship: i32) -> Answer {
    let held = api::check_permission_response::Permissionship::HasPermission as i32;
    let not_held = api::check_permission_response::Permissionship::NoPermission as i32;
    match permissionship {
        is if is == held => Answer::Yes,
        is if is == not_held => Answer::No,
        other => panic!("{other} is neither yes nor no"),
    }
}

/// Converts the error for an exceeded depth limit. All others panic.
fn deep(code: i32, message: &str, question: &Question) -> Answer {
    let expected =
        code == Code::FailedPrecondition as i32 || code == Code::ResourceExhausted as i32;
    assert!(expected && message.contains("max depth"), "{code} {message}: {question:?}");
    Answer::Deep
}
