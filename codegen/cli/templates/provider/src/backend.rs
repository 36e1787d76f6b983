//! HTTP routes for the web UI and its JSON API.

use api::Greeting;
use api::greeting::GreetingSpec;
use axum::extract::Path;
use axum::response::Html;
use axum::routing::{get, post};
use axum::{Json, Router};
use counterpart_provider::kube::Api;
use counterpart_provider::kube::api::{ListParams, ObjectMeta, PostParams};
use counterpart_provider::{Caller, Error};

pub(crate) fn routes() -> Router {
    let list = async |caller: Caller| list_messages(&caller).await.map(Json);
    let create = async |caller: Caller, name: Option<Path<String>>, Json(spec)| {
        create_greeting(&caller, name.map(|Path(name)| name), spec).await.map(Json)
    };
    Router::new()
        .route("/", get(Html(include_str!("../ui/index.html"))))
        .route(
            "/icon.svg",
            get(([("content-type", "image/svg+xml")], include_str!("../ui/icon.svg"))),
        )
        .route("/greetings", get(list).post(create))
        .route("/greetings/{name}", post(create))
}

/// Lists the messages of all reconciled greetings in the caller's workspace.
pub(crate) async fn list_messages(caller: &Caller) -> Result<Vec<String>, Error> {
    let greetings =
        Api::<Greeting>::all(caller.workspace().await?).list(&ListParams::default()).await?;
    Ok(greetings.into_iter().filter_map(|greeting| greeting.status?.message).collect())
}

/// Creates a greeting in the caller's workspace. With a name, a retry gets 409 instead of creating
/// a duplicate.
pub(crate) async fn create_greeting(
    caller: &Caller,
    name: Option<String>,
    spec: GreetingSpec,
) -> Result<Greeting, Error> {
    let generate_name = name.is_none().then(|| "greeting-".to_owned());
    let metadata = ObjectMeta { name, generate_name, ..ObjectMeta::default() };
    let greeting = Greeting { metadata, spec, ..Greeting::default() };
    // Generated types deserialize from any JSON object, so validate whatever a caller sends.
    greeting.validate()?;
    Ok(Api::all(caller.workspace().await?).create(&PostParams::default(), &greeting).await?)
}
