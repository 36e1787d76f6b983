//! Round trips and hostile input.

use super::{Document, Form, Kind, Member, Name, Others, read, write};

const SPACE: &str = "urn:sample";

static PET: Document = Document(
    Name::new("Pet"),
    &[
        Form::Object(
            &[
                Member::new("id", 1).attribute(),
                Member::new("name", 2).named(Name::new("n").of(SPACE, "s")),
                Member::new("good", 3),
                Member::new("tags", 4).named(Name::new("Tags")),
                Member::new("photos", 2).named(Name::new("photo")).items(),
                Member::new("extra", 2).repeated(),
                Member::new("notes", 5),
                Member::new("young", 0),
                Member::new("lang", 2).named(Name::new("l").of(SPACE, "s")).attribute(),
            ],
            Others::Closed,
        ),
        Form::Text(Kind::Whole),
        Form::Text(Kind::Text),
        Form::Text(Kind::Bare),
        Form::Items(Name::new("tag"), 2),
        Form::Object(&[], Others::Kept(1)),
    ],
);

static OPEN: Document = Document(
    Name::new("a"),
    &[Form::Object(&[Member::new("b", 1)], Others::Ignored), Form::Text(Kind::Text)],
);

#[track_caller]
fn reads(xml: &str, json: &str) {
    assert_eq!(read(xml, &PET, None).as_deref(), Ok(json), "{xml}");
}

#[track_caller]
fn round(json: &str, body: &str) {
    let xml = format!("<?xml version=\"1.0\" encoding=\"UTF-8\"?>{body}");
    assert_eq!(write(json.as_bytes(), &PET), Ok(xml.clone()));
    reads(&xml, json);
}

#[track_caller]
fn refuses(xml: &str, why: &str) {
    let found = read(xml, &PET, None).unwrap_err();
    assert!(found.contains(why), "{found} of {}", xml.chars().take(80).collect::<String>());
}

#[test]
fn round_trip() {
    round(r#"{"photos":[]}"#, "<Pet/>");
    round(
        r#"{"id":7,"lang":"en","name":"Rex & <Co>","good":true,"tags":["a"," b "],"notes":{"x":1,"y":2},"photos":["p","q"]}"#,
        "<Pet id=\"7\" xmlns:s=\"urn:sample\" s:l=\"en\"><s:n>Rex &amp; \
         &lt;Co&gt;</s:n><good>true</good><Tags><tag>a</tag><tag> b \
         </tag></Tags><notes><x>1</x><y>2</y></notes><photo>p</photo><photo>q</photo></Pet>",
    );
    round(r#"{"tags":[],"notes":{},"photos":[""]}"#, "<Pet><Tags/><notes/><photo/></Pet>");
    round(
        r#"{"young":{"young":{"photos":[]},"photos":[]},"photos":[]}"#,
        "<Pet><young><young/></young></Pet>",
    );
    round(
        r#"{"lang":"a\"\u000a\u0009b\u000d","photos":["\u000d\u000a\u0009\""]}"#,
        "<Pet xmlns:s=\"urn:sample\" s:l=\"a&quot;&#10;&#9;b&#13;\"><photo>&#13;\n\t\"</photo></Pet>",
    );
    let nil = "<good xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\" xsi:nil=\"true\"/>";
    round(r#"{"good":null,"photos":[]}"#, &format!("<Pet>{nil}</Pet>"));
}

#[test]
fn equal_values() {
    reads(
        "\u{feff}<?xml version='1.0' encoding='utf-8'?>\n<!-- c --><?p i?><Pet  id = '7' >\n</Pet >\n<!---->",
        r#"{"id":7,"photos":[]}"#,
    );
    reads(
        "<Pet><photo>a<!-- c -->b<![CDATA[<&]]>&#x41;&#66;&lt;&gt;&amp;&apos;&quot;</photo></Pet>",
        r#"{"photos":["ab<&AB<>&'\""]}"#,
    );
    reads(
        "<Pet xmlns='urn:any' xmlns:t='urn:sample'><t:n>a</t:n><good> 1.5\n</good></Pet>",
        r#"{"name":"a","good":1.5,"photos":[]}"#,
    );
    reads("<Pet><n xmlns='urn:sample'>a</n></Pet>", r#"{"name":"a","photos":[]}"#);
    reads(
        "<Pet><photo>a</photo><extra>b</extra><photo>c</photo></Pet>",
        r#"{"photos":["a","c"],"extra":["b"]}"#,
    );
    reads(
        "<Pet xml:lang='en' xmlns:i='http://www.w3.org/2001/XMLSchema-instance' i:type='x'/>",
        r#"{"photos":[]}"#,
    );
    reads("<Pet><photo>a\r\nb</photo></Pet>", r#"{"photos":["a\u000ab"]}"#);
}

#[test]
fn values_rejected_by_their_type() {
    reads("<Pet><n>a</n></Pet>", r#"{"n":null,"photos":[]}"#);
    reads("<Pet><id>7</id></Pet>", r#"{"{}id":null,"photos":[]}"#);
    reads("<Pet n='1' id='x'/>", r#"{"n":null,"id":"x","photos":[]}"#);
    reads("<Pet xmlns:q='urn:q'><q:good>1</q:good></Pet>", r#"{"{urn:q}good":null,"photos":[]}"#);
    reads("<Pet>text</Pet>", r##"{"#text":null,"photos":[]}"##);
    reads("<Pet><good><deep><deeper/></deep></good></Pet>", r#"{"good":{},"photos":[]}"#);
    assert_eq!(
        read("<a c='1'>x<c><d/></c><b>y</b></a>", &OPEN, None).as_deref(),
        Ok(r#"{"b":"y"}"#)
    );
}

#[test]
fn malformed_documents() {
    let ill = "not well-formed";
    for xml in [
        "<Pet",
        "<Pet></Cat>",
        "<Pet id='1' id='2'/>",
        "<Pet id=1/>",
        "<Pet id='<'/>",
        "</Pet>",
        "<Pet>&lt</Pet>",
        "<Pet>&#0;</Pet>",
        "<Pet>&#1;</Pet>",
        "<Pet>\u{1}</Pet>",
        "<Pet>]]></Pet>",
        " <?xml version='1.0'?><Pet/>",
        "<Pet><!-- -- --></Pet>",
        "<1/>",
        "<a:b:c/>",
        "<Pet><![CDATA[</Pet>",
        "<Pet><!--</Pet>",
    ] {
        refuses(xml, ill);
    }
    refuses("", "no root element");
    refuses("<Pet>", "is not closed");
    refuses("<Pet><good>", "is not closed");
    refuses("<Pet/><Pet/>", "more than one root");
    refuses("<Pet/>text", "more than one root");
    refuses("text<Pet/>", "more than one root");
    refuses("<Cat/>", "must have the root element `Pet`");
    refuses("<Pet><good>1</good><good>2</good></Pet>", "`good` appears more than once");
    refuses("<Pet><notes><x>1</x><x>2</x></notes></Pet>", "`x` appears more than once");
    refuses(
        "<Pet xmlns:a='urn:sample' xmlns:b='urn:sample' a:l='1' b:l='2'/>",
        "`l` appears more than once",
    );
    refuses("<Pet><Tags><name/></Tags></Pet>", "only `tag` elements are allowed");
    refuses("<p:Pet/>", "undeclared namespace prefix");
}

#[test]
fn hostile_documents() {
    let laughs =
        "<!DOCTYPE Pet [<!ENTITY a 'ha'><!ENTITY b '&a;&a;&a;'>]><Pet><good>&b;</good></Pet>";
    refuses(laughs, "document type declaration");
    refuses("<!DOCTYPE Pet SYSTEM 'file:///etc/passwd'><Pet/>", "document type declaration");
    refuses("<Pet><good>&b;</good></Pet>", "unknown entity");
    refuses("<Pet id='&b;'/>", "not well-formed");
    for name in ["young", "unknown"] {
        refuses(&format!("<Pet>{}", format!("<{name}>").repeat(100_000)), "nested too deeply");
    }
    let many = |before: &str, count: usize| {
        (0..count)
            .fold(String::new(), |all, number| all + " " + before + &number.to_string() + "='u'")
    };
    refuses(&format!("<Pet{}/>", many("a", 100_000)), "invalid attribute");
    refuses(&format!("<Pet{}/>", many("xmlns:a", 100_000)), "invalid attribute");
    refuses(
        &format!("<Pet>{}", format!("<x{}>", many("xmlns:a", 100)).repeat(50)),
        "invalid namespace declaration",
    );
    let wide = format!("<Pet>{}</Pet>", "<x/>".repeat(100_000));
    reads(&wide, r#"{"x":null,"photos":[]}"#);
}

#[test]
fn every_prefix_of_a_document() {
    let xml = "\u{feff}<?xml version='1.0'?><Pet id='1' \
               xmlns:s='urn:sample'><s:n>ü&amp;<![CDATA[x]]></s:n><!-- c --></Pet>";
    for end in (0..xml.len()).filter(|end| xml.is_char_boundary(*end)) {
        assert!(read(&xml[..end], &PET, None).is_err(), "{}", &xml[..end]);
    }
}

#[test]
fn invalid_requests_are_not_sent() {
    for (json, why) in [
        (r#"{"photos":["\u0001"]}"#, "a character that is not allowed in XML"),
        (r#"{"lang":"\uffff"}"#, "a character that is not allowed in XML"),
        (r#"{"notes":{"a b":1}}"#, "name is not valid for an element"),
        (r#"{"notes":{"s:b":1}}"#, "name is not valid for an element"),
        (r#"{"notes":{"":1}}"#, "name is not valid for an element"),
        (r#"{"notes":[]}"#, "cannot be represented in XML"),
    ] {
        assert!(write(json.as_bytes(), &PET).unwrap_err().contains(why), "{json}");
    }
    let deep = format!("{}{}", r#"{"young":"#.repeat(110), "{}".to_owned() + &"}".repeat(110));
    assert_eq!(write(deep.as_bytes(), &PET), Err("is nested too deeply"));
}
