//! The operations of the test contract, written like generated code.

use super::{problem, types};
use counterpart::message::{Kind, Parameter};
use counterpart::{
    Body, Cursor, Events, Lines, Text, Unchecked, bodies, multipart, problems, request, responses,
};

request! {
    pub struct ListPetsRequest: GET "/v1/pets" [["bearer"]] {
        pub cursor: Option<Cursor<u32>> = query("cursor") => optional cursor(&Text { min: 1, max: 512, ..Text::ANY }),
        pub limit: Option<i32> = query("limit").whole() => optional i32(1, 200) default i32 = 50,
    }
}
responses! {
    pub enum ListPetsResponse {
        200 Ok(types::PetPage) = json("application/json") => value,
    }
}
problems! {
    pub enum ListPetsError by "code" {
        400 "invalid_parameter" InvalidParameter(problem::InvalidParameter),
        400 "invalid_cursor" InvalidCursor(problem::InvalidCursor),
        401 "unauthenticated" Unauthenticated(problem::Unauthenticated),
        403 "foreign_cursor" ForeignCursor(problem::ForeignCursor),
        500 "internal" Internal(problem::Internal),
        501 "dark" Dark(problem::Dark),
        503 "authz_unavailable" AuthzUnavailable(problem::AuthzUnavailable),
    }
}

request! {
    pub struct CreatePetRequest: POST "/v1/pets" [["bearer"]] {
        pub body: types::Pet = json("application/json") => required value,
    }
}
responses! {
    pub enum CreatePetResponse {
        201 Created {
            location: String = header("Location") => required string,
            body: types::StoredPet = json("application/json") => required value,
        },
    }
}
problems! {
    pub enum CreatePetError {
        400 "invalid_body" InvalidBody(problem::InvalidBody),
        400 "invalid_pet" InvalidPet(problem::InvalidPet),
        401 "unauthenticated" Unauthenticated(problem::Unauthenticated),
        413 "too_large" TooLarge(problem::TooLarge),
        500 "internal" Internal(problem::Internal),
    }
}

request! {
    pub struct GetPetRequest: GET "/v1/pets/{id}" [["bearer"], ["key", "login"]] {
        pub id: u32 = path("id").whole() => required u32(1, 1000),
        pub if_none_match: Option<String> = header("If-None-Match") => optional text(1, 64),
    }
}
responses! {
    pub enum GetPetResponse {
        200 Ok {
            etag: Option<String> = header("ETag") => optional string,
            counts: Option<Vec<i64>> = header("X-Counts").array(&Kind::Whole) => optional items(0, 9),
            body: types::StoredPet = json("application/json") => required value,
        },
        304 NotModified,
    }
}
problems! {
    pub enum GetPetError {
        400 "invalid_id" InvalidId(problem::InvalidId),
        400 "invalid_parameter" InvalidParameter(problem::InvalidParameter),
        401 "unauthenticated" Unauthenticated(problem::Unauthenticated),
        403 "permission_denied" Permission(problem::Permission),
        404 "pet_not_found" PetNotFound(problem::PetNotFound),
        500 "internal" Internal(problem::Internal),
        503 "authz_unavailable" AuthzUnavailable(problem::AuthzUnavailable),
    }
}

request! {
    pub struct PatchPetRequest: PATCH "/v1/pets/{id}" [["bearer"]] {
        pub id: u32 = path("id").whole() => required u32(1, 1000),
        pub body: Unchecked<types::PetPatch> = json("application/json") => required value,
    }
}
responses! {
    pub enum PatchPetResponse {
        200 Ok(types::StoredPet) = json("application/json") => value,
    }
}
problems! {
    pub enum PatchPetError {
        400 "empty_patch" EmptyPatch(problem::EmptyPatch),
        400 "id_immutable" IdImmutable(problem::IdImmutable),
        400 "invalid_body" InvalidBody(problem::InvalidBody),
        400 "invalid_id" InvalidId(problem::InvalidId),
        400 "invalid_parameter" InvalidParameter(problem::InvalidParameter),
        400 "invalid_pet" InvalidPet(problem::InvalidPet),
        401 "unauthenticated" Unauthenticated(problem::Unauthenticated),
        403 "permission_denied" Permission(problem::Permission),
        404 "pet_not_found" PetNotFound(problem::PetNotFound),
        500 "internal" Internal(problem::Internal),
        503 "authz_unavailable" AuthzUnavailable(problem::AuthzUnavailable),
    }
}
counterpart::conversions! {
    group { GetPetError } with {
        InvalidId(problem), InvalidParameter(problem), Unauthenticated(problem),
        Permission(problem), PetNotFound(problem), Internal(problem), AuthzUnavailable(problem),
    };
    group { PatchPetError } from { GetPetError };
}

request! {
    pub struct DeletePetRequest: DELETE "/v1/pets/{id}" {
        pub id: u32 = path("id").whole() => required u32(0, u32::MAX),
    }
}
responses! {
    pub enum DeletePetResponse {
        204 NoContent,
    }
}
problems! {
    pub enum DeletePetError {
        400 BadRequest(types::BasicError) = json("application/json") => value,
        409 "pet_busy" PetBusy(problem::PetBusy),
        410 Gone,
        503 "overloaded" Overloaded(problem::Overloaded),
    }
}

request! {
    pub struct StylesRequest: GET "/v1/styles/{simple}/{label}/{matrix}/{flags}" {
        pub simple: Vec<String> = path("simple").array(&Kind::Text) => required items(0, 9),
        pub label: Vec<i64> = path("label").array(&Kind::Whole).label().exploded() => required items(0, 9),
        pub matrix: types::Filter = path("matrix").object(&[("size", Kind::Whole)], None).matrix().exploded() => required value,
        pub flags: bool = path("flags").bare() => required boolean,
        pub exploded: Option<Vec<String>> = query("exploded").array(&Kind::Text) => optional items(0, 9),
        pub flat: Option<Vec<String>> = query("flat").array(&Kind::Text).flat() => optional items(0, 9),
        pub spaces: Option<Vec<String>> = query("spaces").array(&Kind::Text).spaces() => optional items(0, 9),
        pub pipes: Option<Vec<i64>> = query("pipes").array(&Kind::Whole).pipes() => optional items(0, 9),
        pub deep: Option<types::Filter> = query("deep").object(&[("size", Kind::Whole)], None).deep() => optional value,
        pub members: Option<types::Filter> = query("members").object(&[("color", Kind::Text), ("size", Kind::Whole)], None) => optional value,
        pub names: Option<types::Names> = query("names").either(&[Kind::Text, Kind::Array(&Kind::Text)]) => optional value,
        pub when: Option<types::When> = query("when").either(&[Kind::Whole, Kind::Object(&[("gt", Kind::Whole), ("lt", Kind::Whole)], None)]).deep() => optional value,
        pub json: Option<types::Pet> = query("json").content("application/json") => optional value,
        pub reserved: Option<String> = query("reserved").reserved() => optional string,
        pub empty: Option<bool> = query("empty").bare().empty() => optional boolean,
        pub ratio: Option<f64> = query("ratio").bare() => optional f64(0.0, 1.0),
        pub list: Option<Vec<String>> = header("X-List").array(&Kind::Text) => optional items(0, 9),
        pub session: Option<String> = cookie("session") => optional string,
        pub secret: Option<String> = header("X-Secret").secret() => optional string,
    }
}
responses! {
    pub enum StylesResponse {
        200 Ok(types::Echo) = json("application/json") => value,
    }
}
problems! {
    pub enum StylesError {}
}

multipart! {
    pub struct UploadParts {
        pub meta: types::Pet = json("meta", "application/json") => required value,
        pub age: Option<i32> = text("age", "text/plain").whole() => optional i32(0, 30),
        pub tags: Vec<String> = text("tag", "text/plain") => repeated text(1, 9),
        pub file: Body = bytes("file", "image/png") => required,
        pub more: Vec<Body> = bytes("more", "application/octet-stream") => repeated,
    }
}
const LABELS: Kind = Kind::Either(&[Kind::Words(&[""]), Kind::Object(&[], Some(&Kind::Text))]);
bodies! {
    pub enum UploadBody {
        Json(types::Pet) = json("application/json") => value,
        Form(types::Pet) = form("application/x-www-form-urlencoded", &[Parameter::field("age").whole(), Parameter::field("tags").array(&Kind::Text)]) => value,
        Order(types::Order) = form("application/x-order", &[
            Parameter::field("lines").array(&Kind::Object(&[("price", Kind::Text), ("quantity", Kind::Whole), ("labels", LABELS)], None)).deep(),
            Parameter::field("labels").kind(LABELS).deep(),
            Parameter::field("names").either(&[Kind::Text, Kind::Array(&Kind::Text)])
        ]) => value,
        Counts(std::collections::BTreeMap<String, i64>) = form("application/x-counts", &[Parameter::others(&Kind::Whole)]) => map_with(|v| v.i64(0, 9)),
        Text(String) = text("text/plain") => text(1, 20),
        Image(Body) = bytes("image/*"),
        Mixed(Body) = bytes("multipart/mixed"),
        Multipart(UploadParts) = multipart("multipart/form-data"),
        Events(Events<types::Tick>) = events("text/event-stream") => value,
        Lines(Lines<types::Tick>) = lines("application/jsonl") => value,
        Empty = empty("application/x-nothing"),
    }
}
bodies! {
    pub enum UploadOk {
        Json(types::Echo) = json("application/json") => value,
        Text(String) = text("text/plain") => string,
    }
}
request! {
    pub struct UploadRequest: POST "/v1/upload" {
        pub accept: Option<String> = header("X-Wish") => optional string,
        pub body: Option<UploadBody> = choice => optional,
    }
}
responses! {
    pub enum UploadResponse {
        200 Ok(UploadOk) = choice,
    }
}
problems! {
    pub enum UploadError {
        400 BadRequest(types::BasicError) = json("application/json") => value,
        406 NotAcceptable,
        413 TooLarge,
        415 UnsupportedMediaType,
    }
}

request! {
    pub struct StreamRequest: POST "/v1/stream/{how}" {
        pub how: String = path("how") => required string,
    }
}
responses! {
    pub enum StreamResponse {
        200 Bytes {
            disposition: Option<String> = header("Content-Disposition") => optional string,
            body: Body = bytes("*/*") => required,
        },
        201 Events(Events<types::Tick>) = events("text/event-stream") => value,
        202 Plain(Events<String>) = events("text/event-stream").plain() => string,
        203 Lines(Lines<types::Tick>) = lines("application/json-seq") => value,
    }
}
problems! {
    pub enum StreamError {}
}

request! {
    pub struct StartJobRequest: POST "/v1/jobs?beta=true" {
        pub body: String = text("text/plain") => required text(1, 10),
    }
}
responses! {
    pub enum StartJobResponse {
        200 Ok(types::Job) = json("application/json") => value,
        202 Accepted(types::Job) = json("application/json") => value,
    }
}
problems! {
    pub enum StartJobError {}
}

request! {
    pub struct GetJobRequest: GET "/v1/jobs/{id}" {
        pub id: u32 = path("id").whole() => required u32(0, u32::MAX),
    }
}
responses! {
    pub enum GetJobResponse {
        200 Ok(types::Job) = json("application/json") => value,
    }
}
problems! {
    pub enum GetJobError {
        404 NotFound,
    }
}

request! {
    pub struct OddRequest: GET "/v1/odd/{base}...{head}" {
        pub base: u32 = path("base").whole() => required u32(100, 599),
        pub head: String = path("head") => required string,
    }
}
responses! {
    pub enum OddResponse {
        "2XX" Success {
            status: u16 = status,
            body: types::Echo = json("application/json") => required value,
        },
    }
}
problems! {
    pub enum OddError {
        404 NotFound(types::BasicError) = json("application/json") => value,
        409 Conflict {
            retry_after: Option<u32> = header("Retry-After").whole() => optional u32(0, u32::MAX),
            body: types::BasicError = json("application/json") => required value,
        },
        410 Gone,
        "4XX" ClientError { status: u16 = status, body: types::BasicError = json("application/json") => required value, },
        "default" Other { status: u16 = status, body: Body = bytes("*/*") => required, },
    }
}

request! {
    pub struct HeadersRequest: GET "/v1/headers" {
        pub length: Option<i64> = header("Content-Length").whole() => optional i64(0, 99),
    }
}
responses! {
    pub enum HeadersResponse {
        200 Ok {
            request_id: String = header("X-Request-Id") => required string,
            length: Option<i64> = header("Content-Length").whole() => optional i64(0, 99),
            cookies: Option<Vec<String>> = header("Set-Cookie").array(&Kind::Text) => optional items(0, 9),
            body: types::Echo = json("application/json") => required value,
        },
    }
}
problems! {
    pub enum HeadersError {}
}

request! {
    pub struct FailRequest: POST "/v1/fail/{how}" {
        pub how: String = path("how") => required string,
    }
}
responses! {
    pub enum FailResponse {
        200 Tick(types::Tick) = json("application/json") => value,
        204 NoContent,
        "2XX" Success { status: u16 = status, },
    }
}
problems! {
    pub enum FailError {
        500 "internal" Internal(problem::Internal),
        503 "late" Late(problem::Late),
    }
}
