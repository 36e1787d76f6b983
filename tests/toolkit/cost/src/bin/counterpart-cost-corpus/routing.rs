//! Sends the same requests to a service with all operations of GitHub, and to services with two of
//! them.
//!
//! The services have GitHub's methods, paths, tags and ids. All operations share one request type
//! and one response type, since compiling GitHub's types with optimisations would take very long.

use std::hint::black_box;

use axum::body::Body;
use axum::http::{Method, Request, StatusCode, Uri};
use counterpart::message::RequestSpec;
use counterpart::server::{
    Call, Exchange, Failure, Handler, HandlerFuture, Operation, Service, Surface,
};
use counterpart_cost::listing::operations::ListOrdersRequest;
use counterpart_cost::orders::operations::{BulkOrdersError, BulkOrdersResponse};
use counterpart_cost::orders::types::BulkResult;
use counterpart_cost::table::Side;
use counterpart_cost::{Outcome, callgrind, generated};
use tower_service::Service as _;

use crate::Work;

#[allow(unused, clippy::all, clippy::pedantic, reason = "generated code")]
mod tables {
    use super::{Route, Table};

    include!(concat!(env!("OUT_DIR"), "/tables.rs"));
}

const REPETITIONS: u32 = 20;

#[derive(Debug)]
struct Route {
    method: &'static str,
    path: &'static str,
    tag: &'static str,
    id: &'static str,
}

#[derive(Debug, Clone, Copy)]
struct Table {
    routes: &'static [Route],
    /// Selects a handler by tag and id, as a generated router does.
    select: fn(&str, &str) -> Option<usize>,
}

/// A request, and the service that receives it.
struct Probe {
    method: Method,
    uri: Uri,
    table: Table,
    service: Service,
}

pub(crate) fn all() -> Vec<Work> {
    let requests = u32::try_from(2 * tables::PAIRS.len()).unwrap_or(0);
    if requests == 0 {
        return Vec::new();
    }
    let work = |name: &str, run: fn(Side) -> Outcome| Work {
        name: name.to_owned(),
        aim: Some(2.0),
        count: requests * REPETITIONS,
        run: Box::new(run),
    };
    vec![work("routing-only", find_handlers), work("routing-whole-request", send_requests)]
}

fn find_handlers(side: Side) -> Outcome {
    let probes = probes(side)?;
    let find = |probe: &Probe| {
        let operation = probe.service.operation_for(&probe.method, &probe.uri)?;
        (probe.table.select)(operation.service, operation.id)
    };
    callgrind::repeat(REPETITIONS, || probes.iter().filter_map(find).sum::<usize>());
    Ok(())
}

fn send_requests(side: Side) -> Outcome {
    let probes = probes(side)?;
    let mut routers: Vec<axum::Router> =
        probes.iter().map(|probe| probe.service.clone().into()).collect();
    let runtime = tokio::runtime::Builder::new_current_thread().enable_time().build()?;
    let mut all_succeed = true;
    callgrind::repeat(REPETITIONS, || {
        for (probe, router) in probes.iter().zip(&mut routers) {
            let mut request = Request::new(Body::empty());
            (*request.method_mut(), *request.uri_mut()) = (probe.method.clone(), probe.uri.clone());
            let Ok(response) = runtime.block_on(async { router.call(request).await });
            all_succeed &= response.status() == StatusCode::OK;
        }
    });
    if all_succeed { Ok(()) } else { Err("a request has not reached its handler".into()) }
}

/// A request for each operation of the pairs. Fails unless it reaches that operation.
fn probes(side: Side) -> Outcome<Vec<Probe>> {
    let whole = (side == Side::Ours).then(|| tables::ALL.service());
    let mut probes = Vec::new();
    for pair in tables::PAIRS {
        let (table, service) =
            whole.clone().map_or_else(|| (*pair, pair.service()), |whole| (tables::ALL, whole));
        for route in pair.routes {
            // Each parameter gets its name as the value.
            let method = route.method.parse()?;
            let uri = route.path.replace(['{', '}'], "").parse()?;
            if service.operation_for(&method, &uri).map(|operation| operation.id) != Some(route.id)
            {
                return Err(format!("{method} {uri} does not reach {}", route.id).into());
            }
            probes.push(Probe { method, uri, table, service: service.clone() });
        }
    }
    Ok(probes)
}

impl Table {
    fn service(self) -> Service {
        let operation = |&Route { method, path, tag, id }| Operation {
            id,
            service: tag,
            request: Box::leak(Box::new(RequestSpec {
                name: "",
                method,
                path,
                rivals: &[],
                security: &[],
                fields: &[],
            })),
            ..Operation::of::<ListOrdersRequest, BulkOrdersResponse>()
        };
        let operations = self.routes.iter().map(operation).collect::<Vec<_>>().leak();
        Service::new(
            Box::leak(Box::new(Surface { operations, ..*generated::service().surface() })),
            self,
        )
    }
}

impl Handler for Table {
    fn call<'a>(&'a self, exchange: Exchange<'a>) -> HandlerFuture<'a> {
        match black_box((self.select)(exchange.service(), exchange.operation())) {
            Some(_) => exchange.respond(|_: Call, _: ListOrdersRequest| async {
                Ok::<_, Failure<BulkOrdersError>>(BulkOrdersResponse::Ok(BulkResult { count: 0 }))
            }),
            None => exchange.unknown(),
        }
    }
}
