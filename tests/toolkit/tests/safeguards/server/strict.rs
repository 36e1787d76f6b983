//! The handlers of `strict.proto`.

use counterpart_grpc::{Call, Receiver, Sender};
use futures_util::{StreamExt as _, stream};
use tonic::service::Routes;

use super::{Journal, Plan, Settings};
use crate::generated::protos::strict::operations::{
    DownloadError, ImportError, ReadError, UploadError, WriteError,
};
use crate::generated::protos::strict::server::{Strict, strict};
use crate::generated::protos::types::google::api::HttpBody;
use crate::generated::protos::types::journal::{Done, Entry, Name};

pub(super) fn routes(journal: Journal, settings: Settings) -> Routes {
    let service = strict(journal)
        .buffered_bytes(settings.buffered_bytes)
        .decoded_limit(settings.decoded_limit)
        .max_decoding_message_size(settings.size_limit)
        .body_timeout(settings.body_timeout);
    Routes::new(service)
}

impl Strict for Journal {
    async fn write(&self, call: Call, entry: Entry) -> Result<Done, WriteError> {
        let work = self.begin(call.metadata().as_ref());
        let is_long_poll = work.plan == Plan::LongPoll;
        work.receive(entry.text);
        tokio::select! {
            () = work.finish() => {}
            () = call.cancelled(), if is_long_poll => {}
        }
        Ok(Done {})
    }

    async fn import(&self, call: Call, entries: Receiver<Entry>) -> Result<Done, ImportError> {
        let work = self.begin(call.metadata().as_ref());
        let texts = stream::unfold(entries, async |mut entries| {
            let entry = entries.message().await.transpose()?;
            Some((entry.map(|entry| entry.text), entries))
        });
        work.receive_all(texts).await;
        work.finish().await;
        Ok(Done {})
    }

    async fn upload(&self, call: Call, file: HttpBody) -> Result<Done, UploadError> {
        let work = self.begin(call.metadata().as_ref());
        work.receive(file.data);
        work.finish().await;
        Ok(Done {})
    }

    async fn read(&self, call: Call, _: Name) -> Result<Done, ReadError> {
        self.begin(call.metadata().as_ref()).finish().await;
        Ok(Done {})
    }

    async fn download(
        &self,
        call: Call,
        _: Name,
        responses: Sender<HttpBody>,
    ) -> Result<(), DownloadError> {
        let mut file = self.begin(call.metadata().as_ref()).into_file();
        while let Some(chunk) = file.next().await {
            let chunk = chunk.expect("no probe fails a strict download");
            responses.send(HttpBody { data: chunk.into(), ..HttpBody::default() }).await?;
        }
        Ok(())
    }
}
