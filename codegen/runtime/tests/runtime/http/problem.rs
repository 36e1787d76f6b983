//! The problems of the test contract, written like generated code.

use counterpart::problem;

macro_rules! plain {
    ($($name:ident $status:literal $code:literal $title:literal;)*) => { $(
        problem! {
            pub struct $name: $status $code "application/problem+json" says detail {
                pin "type" = "https://errors.example/",
                title "title" = $title,
                pin "status" = $status,
                pub detail: String = required "detail" string,
                instance "instance",
                code "code",
            }
        }
    )* };
}

plain! {
    InvalidBody 400 "invalid_body" "Invalid body";
    InvalidPet 400 "invalid_pet" "Invalid pet";
    InvalidId 400 "invalid_id" "Invalid id";
    InvalidParameter 400 "invalid_parameter" "Invalid parameter";
    InvalidCursor 400 "invalid_cursor" "Invalid cursor";
    ForeignCursor 403 "foreign_cursor" "Foreign cursor";
    EmptyPatch 400 "empty_patch" "Empty patch";
    IdImmutable 400 "id_immutable" "The id is immutable";
    PetNotFound 404 "pet_not_found" "No such pet";
    TooLarge 413 "too_large" "Too large";
    Internal 500 "internal" "Internal error";
    Dark 501 "dark" "Not provisioned";
    Late 503 "late" "Too late";
    Permission 403 "permission_denied" "Permission denied";
}

problem! {
    pub struct Unauthenticated: 401 "unauthenticated" "application/problem+json" says detail {
        pin "status" = 401,
        pub detail: String = required "detail" string,
        code "code",
    }
    header "WWW-Authenticate" = "Bearer";
}

problem! {
    pub struct PetBusy: 409 "pet_busy" "application/problem+json" says detail, effect None {
        pin "status" = 409,
        pub detail: String = required "detail" string,
        instance "instance",
        code "code",
        pub jobs: Option<i64> = optional "jobs" i64_if(1, i64::MAX),
    }
}

problem! {
    pub struct Overloaded: 503 "overloaded" "application/problem+json" says detail,
        retry same_request().after(10).at_most(2), effect None {
        pub detail: String = required "detail" string,
        code "code",
    }
    header pub retry_after: Option<u32> = header("Retry-After").whole() => optional u32(0, u32::MAX);
}

problem! {
    pub struct AuthzUnavailable: 503 "authz_unavailable" "application/problem+json" says detail {
        pub detail: String = required "detail" string,
        code "code",
    }
}
