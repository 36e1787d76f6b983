//! A fake of the Docker Engine, which remembers the names of its containers.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};

use docker::counterpart::decode;
use docker::prelude::*;

pub fn service() -> Service {
    Router::shared(Engine::default()).into_service().with_base_paths(["/v1.43", "/v1.57", ""])
}

#[derive(Clone, Default)]
struct Engine(Arc<Mutex<BTreeSet<String>>>);

impl System for Engine {
    async fn system_ping_head(&self, _: Call, _: SystemPingHeadRequest) -> SystemPingHeadResult {
        Ok(SystemPingHeadResponse::Ok {
            api_version: Some("1.43".to_owned()),
            builder_version: None,
            docker_experimental: None,
            swarm: None,
            cache_control: None,
            pragma: None,
        })
    }
}

impl Container for Engine {
    async fn container_list(&self, _: Call, request: ContainerListRequest) -> ContainerListResult {
        let names = self.0.lock().unwrap();
        let stopped = names.iter().filter(|_| request.all());
        let summary = |name| decode(format!(r#"{{"Names":["/{name}"]}}"#).as_bytes()).unwrap();
        Ok(stopped.map(summary).collect())
    }

    async fn container_create(
        &self,
        _: Call,
        request: ContainerCreateRequest,
    ) -> ContainerCreateResult {
        let name = request.name.unwrap();
        self.0.lock().unwrap().insert(name.clone());
        Ok(types::ContainerCreateResponse::new(name, Vec::new()))
    }

    async fn container_delete(
        &self,
        _: Call,
        request: ContainerDeleteRequest,
    ) -> ContainerDeleteResult {
        assert!(request.force() && self.0.lock().unwrap().remove(&request.id));
        Ok(())
    }
}
