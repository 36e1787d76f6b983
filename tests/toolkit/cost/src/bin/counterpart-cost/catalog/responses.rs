//! Measures servers that respond with a stored list.

use std::future::pending;
use std::sync::Arc;

use axum::Json;
use axum::response::IntoResponse;
use axum::routing::get;
use clap::ValueEnum;
use counterpart::server::serve;
use counterpart_cost::Outcome;
use counterpart_cost::callgrind::{Profile, Run};
use counterpart_cost::connection::Connection;
use counterpart_cost::listening::Server;
use counterpart_cost::lists::prelude::*;
use counterpart_cost::table::{Case, Selection, Side, argument};
use serde::Serialize;
use serde_json::Value;

use super::data::{List, Page, article, product};

#[derive(Debug, Clone, Copy, ValueEnum)]
pub(crate) enum Responder {
    /// A generated handler returns an owned value, so it clones the list.
    Ours,
    /// axum and serde_json, with a clone of the list.
    Cloning,
    /// axum and serde_json, with a reference to the list.
    Borrowing,
}

impl Responder {
    pub(crate) fn start(self, list: List) -> Outcome<Server> {
        let (product_ids, article_ids) =
            if list.has_texts() { (0..0, list.ids()) } else { (list.ids(), 0..0) };
        let products = Page::last(product_ids, product);
        let articles = Page::last(article_ids, article);
        if !matches!(self, Self::Ours) {
            let router = axum::Router::new()
                .route("/products", self.route(products))
                .route("/articles", self.route(articles));
            return Server::start(router);
        }

        let lists = Handlers {
            products: counterpart::decode(&serde_json::to_vec(&products)?)?,
            articles: counterpart::decode(&serde_json::to_vec(&articles)?)?,
        };
        let service = Router { lists }.into_service();
        Server::start_with(|listener| {
            serve(listener, service).with_shutdown(pending()).into_future()
        })
    }

    fn route<T>(self, page: Page<T>) -> axum::routing::MethodRouter
    where
        T: Serialize + Clone + Send + Sync + 'static,
    {
        let page = Arc::new(page);
        get(move || async move {
            match self {
                Self::Borrowing => Json(&*page).into_response(),
                _ => Json(Page::clone(&page)).into_response(),
            }
        })
    }
}

struct Handlers {
    products: types::Products,
    articles: types::Articles,
}

impl Lists for Handlers {
    async fn list_products(&self, _: Call, _: ListProductsRequest) -> ListProductsResult {
        Ok(self.products.clone())
    }

    async fn list_articles(&self, _: Call, _: ListArticlesRequest) -> ListArticlesResult {
        Ok(self.articles.clone())
    }
}

pub(super) fn compare(selection: &Selection) -> Outcome {
    for baseline in [Responder::Cloning, Responder::Borrowing] {
        let cases = List::value_variants().iter().map(|&list| {
            let profile = move |side| {
                check_agreement(baseline, list)?;
                profile(if side == Side::Ours { Responder::Ours } else { baseline }, list)
            };
            let name = format!("{}-{}", argument(&baseline), argument(&list));
            Case { name, aim: None, profile: Box::new(profile) }
        });
        let title = format!("One response, compared with axum {} the list", argument(&baseline));
        selection.count(&title, cases.collect())?;
    }
    Ok(())
}

fn profile(responder: Responder, list: List) -> Outcome<Profile> {
    let repetitions = if matches!(list, List::SmallObjects | List::SmallTexts) { 100 } else { 4 };
    let run = Run::start(&["respond", &argument(&responder), &argument(&list)])?;
    let send = |connection: &mut Connection, times| connection.repeat(&request(list), times);
    run.profile_server(repetitions, Connection::open, send)
}

/// Fails unless our server and the baseline respond with the same JSON value.
fn check_agreement(baseline: Responder, list: List) -> Outcome {
    let body = |responder: Responder| -> Outcome<Value> {
        let server = responder.start(list)?;
        let response = Connection::open(server.address)?.send(&request(list))?;
        Ok(serde_json::from_str(&response.body)?)
    };
    if body(Responder::Ours)? != body(baseline)? {
        return Err("the servers respond with different lists".into());
    }
    Ok(())
}

fn request(list: List) -> Vec<u8> {
    let path = if list.has_texts() { "/articles" } else { "/products" };
    format!("GET {path} HTTP/1.1\r\nHost: localhost\r\n\r\n").into_bytes()
}

#[cfg(test)]
mod tests {
    use super::{List, Responder, check_agreement};

    #[test]
    fn all_servers_respond_with_the_same_list() {
        check_agreement(Responder::Cloning, List::SmallObjects).unwrap();
        check_agreement(Responder::Borrowing, List::SmallTexts).unwrap();
    }
}
