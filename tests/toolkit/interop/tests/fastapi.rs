//! A tolerant client gets the same values from a running FastAPI service as direct calls do.

use std::process::{Command, Stdio};
use std::time::Duration;

use counterpart::client::Tolerance;
use counterpart::{Body, Encode, encode};
use counterpart_interop_tests::fastapi::client::Client;
use counterpart_interop_tests::fastapi::operations::{AddPhotoBodyMultipart, GetSessionResponse};
use counterpart_test_support::components::{component, skip};
use counterpart_test_support::programs::Program;
use futures::TryStreamExt;
use serde_json::{Value, json};

/// Starting Python takes longer than all calls, so they share one test.
#[tokio::test]
async fn a_tolerant_client_gets_the_values_of_direct_calls() {
    let Some(python) = component("COUNTERPART_FASTAPI") else { return };
    if !Command::new(&python)
        .args(["-c", "import python_multipart"])
        .output()
        .unwrap()
        .status
        .success()
    {
        return skip("`pip install python-multipart` for COUNTERPART_FASTAPI");
    }
    let mut program =
        Program::start(Command::new(python).arg("../fastapi/service.py").stdout(Stdio::piped()));
    let url = format!("http://{}", program.read_address().unwrap());
    let service = Service { client: Client::new(&url), direct: reqwest::Client::new(), url };

    let document: Value = serde_json::from_str(include_str!("../../fastapi/openapi.json")).unwrap();
    assert_eq!(
        service.get("/openapi.json").await,
        [document],
        "run `service.py --document > openapi.json`"
    );
    service.dates_durations_and_urls().await;
    service.a_strict_client_names_the_option().await;
    service.streams().await;
    service.optional_files().await;
    service.cookies().await;
}

struct Service {
    client: Client,
    direct: reqwest::Client,
    url: String,
}

fn json_of(value: &impl Encode) -> Value {
    serde_json::from_slice(&encode(value)).unwrap()
}

/// The JSON texts of a response: its only one, its lines, or the data of its events.
async fn values(request: reqwest::RequestBuilder) -> Vec<Value> {
    let text = request.send().await.unwrap().error_for_status().unwrap().text().await.unwrap();
    let lines = text.lines().filter(|line| !line.is_empty());
    lines.map(|line| serde_json::from_str(line.trim_start_matches("data: ")).unwrap()).collect()
}

impl Service {
    async fn get(&self, path: &str) -> Vec<Value> {
        values(self.direct.get(format!("{}{path}", self.url))).await
    }

    async fn dates_durations_and_urls(&self) {
        let firings = self.client.list_firings().await.unwrap();
        assert_eq!(self.get("/firings").await, [json_of(&firings)]);
        let starts =
            firings.iter().map(|firing| (firing.start.unix_seconds(), firing.start.has_offset()));
        assert_eq!(
            starts.collect::<Vec<_>>(),
            [(1_740_817_800, false), (1_740_817_800, false), (1_740_814_200, true)]
        );
        let lengths = firings.iter().map(|firing| (firing.length.as_str(), firing.length.to_std()));
        let expected = [
            ("P1Y35D", None),
            ("PT1H1.5S", Some(Duration::from_millis(3_601_500))),
            ("-PT1S", None),
        ];
        assert_eq!(lengths.collect::<Vec<_>>(), expected);
        assert_eq!(firings[0].link.as_str(), "https://example.com/a?f[x]=1");

        for (position, body) in (0..).zip(firings) {
            assert_eq!(self.client.find_firing(body).await.unwrap(), position);
        }
    }

    async fn a_strict_client_names_the_option(&self) {
        let strict = self.client.clone().with_tolerance(Tolerance::Strict);
        let error = strict.list_firings().await.unwrap_err();
        for part in
            ["/0/start must", "/0/alarm must", "/0/length must", "/0/link must", "tolerant = true"]
        {
            assert!(error.to_string().contains(part), "{error}");
        }
    }

    async fn streams(&self) {
        let lines = self.client.stream_lines().await.unwrap();
        let lines: Vec<Value> =
            lines.map_ok(|firing| json_of(&firing)).try_collect().await.unwrap();
        assert_eq!((lines.len(), lines), (3, self.get("/lines").await));

        let events = self.client.stream_events().await.unwrap();
        let events: Vec<Value> =
            events.map_ok(|event| json_of(&event.data)).try_collect().await.unwrap();
        assert_eq!((events.len(), events), (3, self.get("/events").await));
    }

    async fn optional_files(&self) {
        let title =
            b"--b\r\nContent-Disposition: form-data; name=\"title\"\r\n\r\nVase\r\n".as_slice();
        let file = b"--b\r\nContent-Disposition: form-data; name=\"photo\"; filename=\"a.jpg\"\r\n\r\n\xff\0\r\n";
        let photo = Body::from(vec![0xff, 0]).with_file_name("a.jpg");
        for (photo, part, expected) in
            [(Some(photo), file.as_slice(), "Vase: a.jpg ff00"), (None, b"", "Vase: no photo")]
        {
            let body = AddPhotoBodyMultipart::new("Vase").with_photo(photo);
            assert_eq!(self.client.add_photo(body).await.unwrap(), expected);
            let direct = self
                .direct
                .post(format!("{}/photos", self.url))
                .body([title, part, b"--b--\r\n"].concat());
            assert_eq!(
                values(direct.header("content-type", "multipart/form-data; boundary=b")).await,
                [expected]
            );
        }
    }

    async fn cookies(&self) {
        for session in [None, Some("a1+b/c=="), Some("a%20b"), Some("100%")] {
            let call = self.client.get_session().session(session.map(str::to_owned));
            let reply = call.reply().await.unwrap();
            let GetSessionResponse::Ok { set_cookie, body } = reply.into_value();
            assert_eq!(body.as_deref(), session);
            assert_eq!(set_cookie.as_deref(), Some("seen=1; Path=/; SameSite=lax"));
            let cookie =
                session.map_or("other=1".to_owned(), |session| format!("session={session}"));
            let direct = self.direct.get(format!("{}/session", self.url)).header("cookie", cookie);
            assert_eq!(values(direct).await, [json!(body)]);
        }
    }
}
