//! The tasks that both clients perform, and the table of their costs.

use std::net::SocketAddr;
use std::process::Command;
use std::sync::mpsc;

use axum::http::StatusCode;
use clap::ValueEnum;
use counterpart_cost::Outcome;
use counterpart_cost::callgrind::{Profile, Run, warm_up};
use counterpart_cost::table::{Case, Selection, Side, argument};
use serde_json::Value;

use super::clients::{self, LastResult};
use super::data::{List, Page, article, not_found, product};
use super::script::Script;
use crate::client::Caller;

// The parameters of the small calls.
pub(super) const SHOP: &str = "kitchen-corner";
pub(super) const PRODUCT_ID: i64 = 4711;
pub(super) const CURRENCY: &str = "EUR";
/// Like a timestamp or a search text, this value needs percent-encoding.
pub(super) const BUYER: &str = "ada.lovelace@example.com";

/// What a client does in one repetition. A list has five pages of 100 items.
#[derive(Debug, Clone, Copy, ValueEnum)]
pub(crate) enum Task {
    Get,
    Post,
    /// A `GET` that fails with a documented 404.
    NotFound,
    ItemsOfObjects,
    ItemsOfTexts,
    /// The pages are numbered arrays, so an empty sixth page ends the list.
    ItemsByNumber,
    PagesOfObjects,
    PagesOfTexts,
    /// 10,000 server-sent events, each in its own HTTP chunk.
    Events,
    /// A response of 2 MB.
    LargeObjects,
    LargeTexts,
}

impl Task {
    /// Returns true for a call about one product, which has two path parameters, two query
    /// parameters, a bearer token and a timeout.
    pub(super) fn is_small(self) -> bool {
        matches!(self, Self::Get | Self::Post | Self::NotFound)
    }

    /// The highest acceptable ratio of our instructions to the handwritten client's.
    fn aim(self) -> f64 {
        match self {
            Self::Get | Self::Post | Self::NotFound | Self::ItemsByNumber => 1.05,
            Self::ItemsOfObjects | Self::ItemsOfTexts => 0.9,
            Self::PagesOfObjects | Self::PagesOfTexts => 0.92,
            Self::Events => 1.15,
            Self::LargeObjects => 0.58,
            Self::LargeTexts => 0.93,
        }
    }

    fn repetitions(self) -> u32 {
        match self {
            Self::Get | Self::Post | Self::NotFound => 400,
            Self::Events | Self::LargeObjects | Self::LargeTexts => 4,
            _ => 12,
        }
    }

    fn script(self) -> Outcome<Script> {
        let buyer = BUYER.replace('@', "%40");
        let one_product =
            format!("/shops/{SHOP}/products/{PRODUCT_ID}?currency={CURRENCY}&buyer={buyer}");
        match self {
            Self::Get => Script::single(&one_product, StatusCode::OK, &product(PRODUCT_ID)),
            Self::Post => Script::single(&one_product, StatusCode::CREATED, &product(PRODUCT_ID)),
            Self::NotFound => Script::single(&one_product, StatusCode::NOT_FOUND, &not_found()),
            Self::ItemsOfObjects | Self::PagesOfObjects => Script::cursors("/products", product),
            Self::ItemsOfTexts | Self::PagesOfTexts => Script::cursors("/articles", article),
            Self::ItemsByNumber => Script::numbers(),
            Self::Events => Script::events(),
            Self::LargeObjects => {
                let page = Page::last(List::LargeObjects.ids(), product);
                Script::single("/products", StatusCode::OK, &page)
            }
            Self::LargeTexts => {
                let page = Page::last(List::LargeTexts.ids(), article);
                Script::single("/articles", StatusCode::OK, &page)
            }
        }
    }
}

pub(super) fn compare(selection: &Selection) -> Outcome {
    let name = |task: &Task| format!("call-{}", argument(task));
    let cases = Task::value_variants().iter().map(|&task| {
        let profile = move |side| {
            check_agreement(task)?;
            profile(if side == Side::Ours { Caller::Ours } else { Caller::ByHand }, task)
        };
        Case { name: name(&task), aim: Some(task.aim()), profile: Box::new(profile) }
    });
    selection.count("A tolerant client, compared with reqwest and serde_json", cases.collect())?;

    for task in [Task::LargeObjects, Task::LargeTexts] {
        if cfg!(target_os = "linux") && selection.contains(&name(&task)) {
            let ours = peak_memory(Caller::Ours, task)?;
            let theirs = peak_memory(Caller::ByHand, task)?;
            let ratio = ours / theirs;
            println!("{:<28}{ours:>11}{theirs:>11}{ratio:>7.3}  KiB of peak memory", name(&task));
        }
    }
    Ok(())
}

fn profile(caller: Caller, task: Task) -> Outcome<Profile> {
    let server = task.script()?.serve(None)?;
    let repetitions = task.repetitions();
    Run::start(&[
        "call-catalog",
        &argument(&caller),
        &argument(&task),
        &server.address.to_string(),
        &warm_up(repetitions).to_string(),
        &repetitions.to_string(),
    ])?
    .finish(repetitions)
}

/// Returns the peak resident memory, in KiB, of a process that performs the task once.
fn peak_memory(caller: Caller, task: Task) -> Outcome<f64> {
    let server = task.script()?.serve(None)?;
    let mut child = Command::new(std::env::current_exe()?);
    child.args(["call-catalog", &argument(&caller), &argument(&task)]);
    let output = child.arg(server.address.to_string()).output()?;
    Ok(String::from_utf8(output.stdout)?.trim().parse()?)
}

/// The child process. It never encodes a result, which would add to its peak memory.
pub(crate) fn repeat(caller: Caller, task: Task, address: SocketAddr, rounds: &[u32]) -> Outcome {
    drop(perform(caller, task, address, rounds)?);

    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let peak = status.lines().find_map(|line| line.strip_prefix("VmHWM:")?.strip_suffix("kB"));
    println!("{}", peak.unwrap_or_default());
    Ok(())
}

fn perform(caller: Caller, task: Task, address: SocketAddr, rounds: &[u32]) -> Outcome<LastResult> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    match caller {
        Caller::Ours => runtime.block_on(clients::generated(task, address, rounds)),
        Caller::ByHand => runtime.block_on(clients::by_hand(task, address, rounds)),
    }
}

/// Fails unless both clients send the same requests, and get the task's expected result.
fn check_agreement(task: Task) -> Outcome {
    let (sender, log) = mpsc::channel();
    let script = task.script()?;
    let expected = script.result.clone();
    let server = script.serve(Some(sender))?;

    let mut requests = Vec::new();
    for caller in [Caller::Ours, Caller::ByHand] {
        let json = perform(caller, task, server.address, &[])?()?;
        if serde_json::from_slice::<Value>(&json)? != expected {
            return Err(format!("the `{}` client got a wrong result", argument(&caller)).into());
        }
        requests.push(log.try_iter().collect::<Vec<_>>());
    }
    if requests.first() != requests.last() {
        return Err(format!("the clients sent different requests: {requests:?}").into());
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use clap::ValueEnum;

    use super::{Task, check_agreement};

    #[test]
    fn both_clients_send_and_get_the_same() {
        for &task in Task::value_variants() {
            check_agreement(task).unwrap();
        }
    }
}
