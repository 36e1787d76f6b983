//! The handlers of `standard.proto`, which gRPC, REST, Connect and gRPC-Web all reach.

use counterpart_grpc::standard::{Call, Failure, Receiver, Responses, StatusError};
use futures_util::TryStreamExt as _;
use tonic::service::Routes;

use super::{Journal, Plan, Settings};
use crate::generated::protos::standard;
use crate::generated::protos::types::google::api::HttpBody;
use crate::generated::protos::types::journal::{Done, Entry, Name};

type Outcome<T> = Result<T, Failure<StatusError>>;

pub(super) fn routes(journal: Journal, settings: Settings) -> Routes {
    let service = standard::service(journal)
        .buffered_bytes(settings.buffered_bytes)
        .decoded_limit(settings.decoded_limit)
        .max_decoding_message_size(settings.size_limit)
        .body_timeout(settings.body_timeout);
    Routes::new(service)
}

impl standard::Handlers for Journal {
    async fn write(&self, call: Call, entry: Entry) -> Outcome<Done> {
        let work = self.begin(call.metadata().as_ref());
        if work.plan == Plan::LongPoll {
            call.cancel_when_abandoned();
        }
        work.receive(entry.text);
        work.finish().await;
        Ok(Done {})
    }

    async fn import(&self, call: Call, entries: Receiver<Entry>) -> Outcome<Done> {
        let work = self.begin(call.metadata().as_ref());
        work.receive_all(entries.map_ok(|entry| entry.text)).await;
        work.finish().await;
        Ok(Done {})
    }

    async fn upload(&self, call: Call, file: HttpBody) -> Outcome<Done> {
        let work = self.begin(call.metadata().as_ref());
        work.receive(file.data);
        work.finish().await;
        Ok(Done {})
    }

    async fn read(&self, call: Call, _: Name) -> Outcome<Done> {
        self.begin(call.metadata().as_ref()).finish().await;
        Ok(Done {})
    }

    async fn download(
        &self,
        call: Call,
        _: Name,
        responses: Responses<'_, HttpBody>,
    ) -> Outcome<()> {
        let mut file = self.begin(call.metadata().as_ref()).into_file();
        let responses = responses.open();
        while let Some(chunk) = file.try_next().await? {
            responses.send(HttpBody { data: chunk.into(), ..HttpBody::default() }).await?;
        }
        Ok(())
    }
}
