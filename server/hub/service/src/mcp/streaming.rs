//! Turns the call of a slow tool into an event stream, which no deadline of the hub ends.

use super::McpReply;
use crate::proxy::{ACCESS_ENDED, Permit};
use counterpart::server::Internal;
use counterpart::{BodyError, Event, Events, JsonObject};
use futures::future::BoxFuture;
use futures::{StreamExt, stream};
use std::time::Duration;
use tokio::sync::mpsc::Receiver;

/// A tool that ends within this time and reports nothing gets a plain response.
const PLAIN_RESPONSE_TIME: Duration = Duration::from_secs(2);

/// A call that has not ended.
pub(super) struct RunningCall {
    pub(super) reply: BoxFuture<'static, Result<McpReply, Internal>>,
    /// Messages for the client that precede the reply.
    pub(super) notifications: Receiver<JsonObject>,
    pub(super) permit: Permit,
}

enum Step {
    Notification(JsonObject),
    End(Result<McpReply, Internal>),
}

impl RunningCall {
    /// Dropping the stream, as a disconnect does, cancels the call.
    pub(super) async fn into_reply(mut self) -> Result<McpReply, Internal> {
        let first = match tokio::time::timeout(PLAIN_RESPONSE_TIME, self.next_step()).await {
            Ok(Step::End(reply)) => return reply,
            Ok(Step::Notification(first)) => Some(Ok(first)),
            Err(_) => None,
        };
        let rest = stream::unfold(Some(self), async |call: Option<Self>| {
            let mut call = call?;
            let permit = call.permit.clone();
            let Some(step) = permit.limit(call.next_step()).await else {
                return Some((Err(BodyError::Failed(ACCESS_ENDED.into())), None));
            };
            Some(match step {
                Step::Notification(message) => (Ok(message), Some(call)),
                Step::End(Ok(McpReply::Response(_, message))) => (Ok(message), None),
                Step::End(_) => {
                    (Err(BodyError::Failed("the call of a tool has no response".into())), None)
                }
            })
        });
        Ok(McpReply::Stream(Events::try_new(
            stream::iter(first).chain(rest).map(|message| message.map(Event::from)),
        )))
    }

    async fn next_step(&mut self) -> Step {
        tokio::select! {
            // Notifications after the response would be lost.
            biased;
            Some(message) = self.notifications.recv() => Step::Notification(message),
            reply = &mut self.reply => Step::End(reply),
        }
    }
}
