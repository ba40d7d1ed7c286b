//! The rows of the clients' bubbles. `web/src/engine/protocol/mechanisms.ts` documents each field.

use serde::Serialize;
use tsify::Tsify;

use crate::explain::words::{outcome_text, request_text};
use crate::kv::Op;
use crate::sim::{ClientId, ClientOperation};
use crate::wasm::panels::measurement::has_load;
use crate::wasm::run::simulation::RunMoment;

use super::outcome_name;
use super::values::{MissedView, stale};

const MAX_ROWS: usize = 3;

/// How many of the run's latest requests are searched for those of a client.
const LOOK_BACK: usize = 512;

/// A request, and what its client knows of the outcome.
#[derive(Serialize, Tsify)]
pub struct RequestRowView {
    number: f64,
    op: String,
    #[tsify(type = "'' | 'ok' | 'fail' | 'redirect' | 'expired' | 'given up'")]
    outcome: &'static str,
    result: String,
    #[tsify(optional)]
    to: Option<f64>,
    #[tsify(optional)]
    stale: Option<MissedView>,
}

impl RequestRowView {
    fn new(number: usize, operation: &ClientOperation, moment: &RunMoment) -> Self {
        let reply = operation.answer.as_ref().map(|(_, _, reply)| reply);
        let stale = reply.and_then(|reply| stale(operation, reply, moment));

        let to = match &operation.answer {
            Some((_, by, _)) if stale.is_some() => Some(*by),
            _ if operation.asks_again() => None,
            _ => operation.last_request().map(|(_, to)| to),
        };
        Self {
            number: number as f64,
            op: request_text(&operation.op),
            outcome: outcome_name(operation),
            result: outcome_text(operation, &moment.cluster),
            to: to.map(|to| to.0.into()),
            stale,
        }
    }
}

/// A client that has sent a request.
#[derive(Serialize, Tsify)]
pub struct ClientView {
    client: f64,
    current: RequestRowView,
    recent: Vec<RequestRowView>,
    #[tsify(optional, type = "'dead' | 'paused' | 'cut off'")]
    program: Option<&'static str>,
}

impl ClientView {
    pub(super) fn all(moment: &RunMoment) -> Vec<Self> {
        let count = moment.cluster.clients().count() as u8;
        (0..count).filter_map(|client| Self::new(ClientId(client), moment)).collect()
    }

    fn new(client: ClientId, moment: &RunMoment) -> Option<Self> {
        let current = current_row(client, moment)?;

        // Under load, rows would pass faster than anyone can read.
        let recent = if has_load(&moment.cluster) { Vec::new() } else { recent_rows(client, moment) };
        let program = moment.cluster.program_fault_of(client).map(|fault| fault.event.state());
        Some(Self { client: client.0.into(), current, recent, program })
    }
}

fn current_row(client: ClientId, moment: &RunMoment) -> Option<RequestRowView> {
    let clients = moment.cluster.clients();
    let inbox = clients.inbox(client)?;
    let row = |index: usize| Some(RequestRowView::new(index, clients.history().get(index)?, moment));

    // A stale answer stays until the next answer comes.
    if moment.checker.violation().is_some()
        && let Some(answered) = inbox.last().and_then(row)
        && answered.stale.is_some()
    {
        return Some(answered);
    }

    let is_given_up =
        |&index: &usize| clients.history().get(index).is_some_and(|one| one.given_up().is_some());
    let given_up = inbox.newest().filter(is_given_up);
    row(inbox.last().max(inbox.open().last().copied()).max(given_up)?)
}

fn recent_rows(client: ClientId, moment: &RunMoment) -> Vec<RequestRowView> {
    let history = moment.cluster.clients().history();
    let newest_first =
        (0..history.len()).rev().take(LOOK_BACK).filter_map(|index| Some((index, history.get(index)?)));

    // A client opens its session by itself, so that is no request of the reader's.
    let own =
        newest_first.filter(|(_, one)| one.client == client && !matches!(*one.op, Op::OpenSession { .. }));

    let mut rows: Vec<_> =
        own.take(MAX_ROWS).map(|(index, operation)| RequestRowView::new(index, operation, moment)).collect();
    rows.reverse();
    rows
}
