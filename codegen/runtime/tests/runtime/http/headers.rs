//! Header fields with rules of their own.

use super::harness::{everywhere, run};
use super::operations::{HeadersRequest, HeadersResponse};

#[test]
fn declared_headers() {
    run(everywhere(async |client, _| {
        // over TCP, the second request reads the wrong bytes if the length of the first message was
        // wrong
        for length in [None, Some(7)] {
            let response = client.call(HeadersRequest { length }).await.unwrap();
            let HeadersResponse::Ok { request_id, length, cookies, body } = response;
            assert_eq!(request_id, "own");
            assert_eq!(
                length,
                Some(i64::try_from(r#"{"text":""}"#.len() + body.text.len()).unwrap())
            );
            assert_eq!(cookies.unwrap(), ["a=1; Expires=Wed, 21 Oct 2015 07:28:00 GMT", "b=2"]);
        }
    }));
}
