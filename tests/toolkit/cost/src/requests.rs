//! The requests that are measured, and invalid variants of them.

use axum::body::Body;
use axum::http;

/// The body of the small request.
pub const ORDER: &str = r#"{"sku":"ABC-1234","quantity":2,"price":19.99,"email":"a@example.com","due":"2020-01-01T00:00:00Z","note":null,"tags":["a","b"],"labels":{"x":"1"},"payment":{"method":"card","number":"4111111111111111"}}"#;

/// An item of the large request: the same order, with a space after each separator.
const ITEM: &str = r#"{"sku": "ABC-1234", "quantity": 2, "price": 19.99, "email": "a@example.com", "due": "2020-01-01T00:00:00Z", "note": null, "tags": ["a", "b"], "labels": {"x": "1"}, "payment": {"method": "card", "number": "4111111111111111"}}"#;

pub const TENANT: &str = "3fa85f64-5717-4562-b3fc-2c963f66afa6";
pub const REQUEST_ID: &str = "abcdefgh-1";
pub const BASE_PATH: &str = "/api/v1";

/// A request with a JSON body.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Request {
    pub method: &'static str,
    /// Path and query.
    pub target: String,
    /// The header `X-Request-Id`.
    pub request_id: Option<String>,
    pub body: String,
}

impl Request {
    /// A `PUT` with 6 parameters and one order.
    pub fn small() -> Self {
        Self {
            method: "PUT",
            target: format!("/tenants/{TENANT}/orders/7?dryRun=true&limit=5&state=open"),
            request_id: Some(REQUEST_ID.to_owned()),
            body: ORDER.to_owned(),
        }
    }

    /// A `POST` of 100 orders, which are 22 KB.
    pub fn large() -> Self {
        let body = format!(r#"{{"items": [{}]}}"#, [ITEM; 100].join(", "));
        Self { method: "POST", target: "/bulk".to_owned(), request_id: None, body }
    }

    /// Requests that each break one rule of the contract.
    pub fn invalid() -> Vec<Self> {
        let in_target = BAD_PARAMETERS.iter().map(|(valid, invalid)| {
            let small = Self::small();
            Self { target: small.target.replace(valid, invalid), ..small }
        });
        let in_header = [None, Some("short"), Some("not allowed")]
            .map(|request_id| Self { request_id: request_id.map(str::to_owned), ..Self::small() });
        let orders = BAD_PROPERTIES.iter().map(|(valid, invalid)| ORDER.replace(valid, invalid));
        let in_body = orders.flat_map(|order| {
            let body = format!(r#"{{"items":[{ORDER},{order}]}}"#);
            [Self { body, ..Self::large() }, Self { body: order, ..Self::small() }]
        });
        let empty = Self { body: r#"{"items":[]}"#.to_owned(), ..Self::large() };
        in_target.chain(in_header).chain(in_body).chain([empty]).collect()
    }

    /// The same request to a service with this base path.
    #[must_use]
    pub fn below(self, base_path: &str) -> Self {
        Self { target: format!("{base_path}{}", self.target), ..self }
    }

    /// The request in HTTP/1.1.
    pub fn to_bytes(&self) -> Vec<u8> {
        let Self { method, target, request_id, body } = self;
        let request_id = request_id.as_ref().map_or_default(|id| format!("X-Request-Id: {id}\r\n"));
        let content =
            format!("Content-Type: application/json\r\nContent-Length: {}\r\n", body.len());
        format!("{method} {target} HTTP/1.1\r\nHost: localhost\r\n{request_id}{content}\r\n{body}")
            .into_bytes()
    }

    /// The request for calling a service without a socket.
    pub fn to_http(&self) -> Result<http::Request<Body>, http::Error> {
        let mut request = http::Request::builder()
            .method(self.method)
            .uri(&self.target)
            .header("host", "localhost");
        if let Some(id) = &self.request_id {
            request = request.header("x-request-id", id);
        }
        let request = request
            .header("content-type", "application/json")
            .header("content-length", self.body.len());
        request.body(Body::from(self.body.clone()))
    }
}

/// Parts of the small request's target, and their invalid replacements.
const BAD_PARAMETERS: &[(&str, &str)] = &[
    (TENANT, "tenant"),
    ("/7?", "/0?"),
    ("/7?", "/1000000?"),
    ("dryRun=true", "dryRun=maybe"),
    ("limit=5", "limit=0"),
    ("limit=5", "limit=101"),
    ("state=open", "state=lost"),
];

/// Parts of [`ORDER`], and their invalid replacements.
const BAD_PROPERTIES: &[(&str, &str)] = &[
    (r#""sku":"ABC-1234","#, ""),
    ("ABC-1234", "abc-1234"),
    (r#""quantity":2"#, r#""quantity":0"#),
    (r#""quantity":2"#, r#""quantity":101"#),
    (r#""quantity":2"#, r#""quantity":"2""#),
    (r#""quantity":2"#, r#""quantity":2,"unknown":1"#),
    ("19.99", "0"),
    ("a@example.com", "example.com"),
    ("2020-01-01", "2020-13-01"),
    ("null", r#""more than twenty characters""#),
    (r#"["a","b"]"#, r#"["a","a"]"#),
    (r#"["a","b"]"#, r#"["a",""]"#),
    (r#"["a","b"]"#, r#"["a","b","c","d"]"#),
    (r#"{"x":"1"}"#, r#"{"x":"1","y":"2","z":"3"}"#),
    ("card", "cash"),
    ("4111111111111111", "4111"),
    ("4111111111111111", "41111111111111111111"),
    (r#""card","number":"4111111111111111""#, r#""bank","iban":"DE00""#),
    ("}}", "}"),
];
