//! A server for OpenAI's chats, which responds with the number of messages.

use openai::counterpart::decode;
use openai::prelude::*;

pub fn service() -> Service {
    Router::shared(Model).into_service().with_base_paths(["/v1"])
}

#[derive(Clone)]
struct Model;

impl Authenticator for Model {
    async fn authenticate(
        &self,
        _: Credentials,
        _: SecurityRequirement,
    ) -> Result<Caller, Failure<Unauthenticated>> {
        Ok(Caller::new("token", "test"))
    }
}

impl Chat for Model {
    async fn create_chat_completion(
        &self,
        _: Call,
        request: CreateChatCompletionRequest,
    ) -> CreateChatCompletionResult {
        assert!(request.body.tools.is_none());
        let count = request.body.messages.len();
        let completion = format!(
            r#"{{"id":"1","object":"chat.completion","created":0,"model":"counter","choices":[{{
            "index":0,"finish_reason":"stop","logprobs":null,
            "message":{{"role":"assistant","content":"{count}","refusal":null}}}}]}}"#
        );
        Ok(CreateChatCompletionOkBody::Json(decode(completion.as_bytes())?))
    }
}
