//! The handlers of `openapi.yaml`.

use counterpart::Body;
use counterpart::server::{
    Call, Caller, Failure, Options, SecurityRequirement, Service, Unauthenticated,
};
use futures_util::TryStreamExt as _;

use super::{Journal, Plan, Settings, TRUSTED_ORIGIN};
use crate::generated::openapi::operations::{
    DownloadRequest, DownloadResult, ImportRequest, ImportResult, ReadRequest, ReadResult,
    UploadRequest, UploadResult, WriteRequest, WriteResult,
};
use crate::generated::openapi::server::{Authenticator, Credentials, Router, Safeguards};

pub(super) fn service(journal: Journal, settings: Settings) -> Service {
    let mut options = Options::default();
    options.buffered_bytes = Some(settings.buffered_bytes);
    options.decoded_limit = Some(settings.decoded_limit);
    options.body_limit = settings.size_limit as u64;
    options.body_timeout = settings.body_timeout;
    options.deadline = settings.deadline;

    let service = Router::shared(journal).into_service();
    service.with_options(options).with_trusted_origins([TRUSTED_ORIGIN])
}

impl Safeguards for Journal {
    async fn write(&self, call: Call, request: WriteRequest) -> WriteResult {
        let work = self.begin(call.headers());
        if work.plan == Plan::LongPoll {
            call.cancel_when_abandoned();
        }
        work.receive(request.body.text.unwrap_or_default());
        work.finish().await;
        Ok(())
    }

    async fn import(&self, call: Call, request: ImportRequest) -> ImportResult {
        let work = self.begin(call.headers());
        work.receive_all(request.body.map_ok(|entry| entry.text.unwrap_or_default())).await;
        work.finish().await;
        Ok(())
    }

    async fn upload(&self, call: Call, request: UploadRequest) -> UploadResult {
        let work = self.begin(call.headers());
        work.receive_all(request.body).await;
        work.finish().await;
        Ok(())
    }

    async fn read(&self, call: Call, _: ReadRequest) -> ReadResult {
        self.begin(call.headers()).finish().await;
        Ok(())
    }

    async fn download(&self, call: Call, _: DownloadRequest) -> DownloadResult {
        Ok(Body::from_stream(self.begin(call.headers()).into_file()))
    }
}

impl Authenticator for Journal {
    async fn authenticate(
        &self,
        _: Credentials,
        _: SecurityRequirement,
    ) -> Result<Caller, Failure<Unauthenticated>> {
        Ok(Caller::new("user", "ada"))
    }
}
