//! Methods that leave their validation to the handler.

use counterpart_grpc::standard::details::BadRequest;
use counterpart_grpc::standard::{Call, Code, Failure, Receiver};
use counterpart_grpc::validation::{Validate, Violation};
use prost_types::FieldMask;

use crate::tuned::depot;
use crate::tuned::types::tuned::{Update, User};

struct Depot;

impl depot::Handlers for Depot {
    async fn create(&self, _: Call, update: Update) -> Result<User, Failure<depot::CreateError>> {
        Ok(update.user.unwrap_or_default())
    }

    async fn patch(&self, _: Call, update: Update) -> Result<User, Failure<depot::PatchError>> {
        let mask = update.update_mask.as_ref();
        update
            .validate()
            .or_else(|all| all.filter_by_mask("user", mask))
            .map_err(Failure::Invalid)?;
        Ok(update.user.unwrap_or_default())
    }

    async fn import(
        &self,
        _: Call,
        mut updates: Receiver<Update>,
    ) -> Result<User, Failure<depot::ImportError>> {
        Ok(updates.message().await?.and_then(|update| update.user).unwrap_or_default())
    }
}

/// An update of only the city. The empty name violates its rule.
fn move_to(city: &str) -> Update {
    let user = User { city: city.to_owned(), ..User::default() };
    Update { user: Some(user), update_mask: Some(FieldMask { paths: vec!["city".to_owned()] }) }
}

#[tokio::test]
async fn only_the_declared_methods_receive_invalid_requests() {
    let client = depot::Client::new(depot::service(Depot));
    assert_eq!(client.create(move_to("Rome")).await.unwrap_err().code(), Code::InvalidArgument);
    assert_eq!(client.patch(move_to("Rome")).await.unwrap().into_inner().city, "Rome");
    assert_eq!(
        client.import(tokio_stream::iter([move_to("Rome")])).await.unwrap().into_inner().city,
        "Rome"
    );
}

#[tokio::test]
async fn the_remaining_violations_are_sent_without_a_declared_error() {
    let error =
        depot::Client::new(depot::service(Depot)).patch(move_to("Lisbon")).await.unwrap_err();
    assert_eq!(error.code(), Code::InvalidArgument);
    let violations = error.find_detail::<BadRequest>().unwrap().field_violations;
    assert_eq!(violations.iter().map(|one| one.field.as_str()).collect::<Vec<_>>(), ["user.city"]);
}

#[tokio::test]
async fn an_update_of_every_field_has_to_be_valid() {
    let client = depot::Client::new(depot::service(Depot));
    for update_mask in [None, Some(FieldMask { paths: vec!["*".to_owned()] })] {
        let error = client.patch(Update { update_mask, ..move_to("Rome") }).await.unwrap_err();
        assert_eq!(error.code(), Code::InvalidArgument);
    }
}

#[test]
fn a_filter_cannot_excuse_violations_that_were_only_counted() {
    let violations =
        |count: usize| User { nicknames: vec![String::new(); count], ..User::default() }.validate();
    assert_eq!(violations(99).unwrap_err().filter(|_| false), Ok(()));
    assert_eq!(violations(100).unwrap_err().filter(|_| false).unwrap_err().omitted(), 1);
    let kept =
        violations(2).unwrap_err().filter(|one| one.is_within("nicknames") || one.is_within("nam"));
    assert_eq!(
        kept.unwrap_err().iter().map(Violation::field).collect::<Vec<_>>(),
        ["nicknames[0]", "nicknames[1]"]
    );
}
