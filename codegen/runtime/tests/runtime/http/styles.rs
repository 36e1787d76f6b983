//! Parameters in every style are sent and received unchanged.

use super::harness::{everywhere, run};
use super::operations::{StylesRequest, StylesResponse};
use super::types::{Color, Filter, Names, Pet, PetName, Range, Size, When};

fn request() -> StylesRequest {
    let texts = |texts: &[&str]| texts.iter().map(|text| (*text).to_owned()).collect::<Vec<_>>();
    let filter = || Filter { color: Some(Color::Black), size: Some(Size::Large) };
    StylesRequest {
        simple: texts(&["a,b", "ü/%", "."]),
        label: vec![-1, 2],
        matrix: filter(),
        flags: true,
        exploded: Some(texts(&["a&b=c", "", "+ "])),
        flat: Some(texts(&["a,b", "c"])),
        spaces: Some(texts(&["a/b", "c+"])),
        pipes: Some(vec![1, 2, 3]),
        deep: Some(filter()),
        members: Some(filter()),
        names: Some(Names::Several(texts(&["a&b", "c"]))),
        when: Some(When::Between(Range { gt: Some(1), lt: None })),
        json: Some(Pet { name: PetName::new("Rex & \"Ö\"").unwrap(), age: Some(3), tags: None }),
        reserved: Some("a/b?c=d&e#f".to_owned()),
        empty: Some(false),
        ratio: Some(0.25),
        list: Some(texts(&["a", "b c"])),
        session: Some("s;1=\"x\"".to_owned()),
        secret: Some("hush".to_owned()),
    }
}

#[test]
fn every_style() {
    run(everywhere(async |client, _| {
        let sent = request();
        let shown = format!("{sent:?}");
        let StylesResponse::Ok(echo) = client.call(sent).await.unwrap();
        assert_eq!(echo.text, shown);
        assert!(echo.text.contains("[redacted]") && !echo.text.contains("hush"), "{}", echo.text);
    }));
}

#[test]
fn only_required_fields() {
    run(everywhere(async |client, _| {
        let full = request();
        let sent = StylesRequest {
            exploded: None,
            flat: Some(Vec::new()),
            spaces: None,
            pipes: None,
            deep: None,
            members: None,
            names: None,
            when: None,
            json: None,
            reserved: None,
            empty: None,
            ratio: None,
            list: None,
            session: None,
            secret: None,
            ..full
        };
        let shown = format!("{sent:?}");
        let StylesResponse::Ok(echo) = client.call(sent).await.unwrap();
        assert_eq!(echo.text, shown);
    }));
}

#[test]
fn invalid_requests_are_not_sent() {
    run(everywhere(async |client, _| {
        let sent =
            StylesRequest { simple: Vec::new(), secret: Some("a\nb".to_owned()), ..request() };
        let error = client.call(sent).await.unwrap_err();
        let sentences = "the request cannot be sent: path parameter `simple` must not be empty; \
            header `X-Secret` contains characters that are not allowed in headers";
        assert!(error.to_string().ends_with(sentences), "{error}");
        let sent = StylesRequest {
            spaces: Some(vec!["a b".to_owned()]),
            list: Some(vec!["a,b".to_owned()]),
            ..request()
        };
        let sentences = "the request cannot be sent: query parameter `spaces` contains the \
                         separator of its items; header `X-List` contains the separator of its \
                         items";
        let error = client.call(sent).await.unwrap_err();
        assert!(error.to_string().ends_with(sentences), "{error}");
        let sent = StylesRequest { simple: vec!["..".to_owned()], ..request() };
        assert!(client.call(sent).await.unwrap_err().to_string().contains("dot segment"));
    }));
}
