//! Adds what the servers report to the service's log. [`super::clerks`] adds the operations and their RPCs.

use std::rc::Rc;

use crate::guest::engine::process::SourceLocation;
use crate::guest::service::events::{Stored, Wait};
use crate::guest::service::log::{Delivery, Proposal, Server, ServiceLog};
use crate::raft::{Micros, NodeId};

use super::report::{CallId, values_in};
use super::servers::Servers;

/// A search has one group.
pub const GROUP: u32 = 0;

/// A new process of a server begins.
pub fn start(log: &mut ServiceLog, id: NodeId) {
    let server = Server { group: GROUP, peer: id.0, started: log.now, ..Server::default() };
    log.servers.insert(log.servers.len() as u32, server);
}

/// The latest process of a server.
pub fn process(log: &mut ServiceLog, id: NodeId) -> Option<&mut Server> {
    let instance = log.instance_of(id.0)?;
    log.servers.get_mut(&instance)
}

/// `command` is none for a snapshot.
pub fn deliver(
    log: &mut ServiceLog,
    id: NodeId,
    index: i64,
    command: Option<&str>,
    place: Option<Rc<SourceLocation>>,
) {
    let place = place.map(Rc::unwrap_or_clone);
    let delivery = Delivery { when: log.now, index, command: command.map(Rc::from), keys: Vec::new(), place };
    if let Some(server) = process(log, id) {
        server.deliveries.push(delivery);
    }
}

/// `CondInstallSnapshot` has refused the last snapshot.
pub fn refuse_snapshot(log: &mut ServiceLog, id: NodeId) {
    if let Some(server) = process(log, id) {
        server.deliveries.pop_if(|last| last.command.is_none());
    }
}

/// `Start` has accepted a command, for this call if that is known.
pub fn propose(
    log: &mut ServiceLog,
    id: NodeId,
    call: Option<CallId>,
    index: i64,
    command: &str,
    place: Option<Rc<SourceLocation>>,
) {
    let when = log.now;
    let Some(instance) = log.instance_of(id.0) else { return };
    if let Some(server) = log.servers.get_mut(&instance) {
        server.accepted.push((when, index));
    }
    if let Some(rpc) = call.and_then(|call| log.rpcs.get_mut(&call)) {
        let place = place.map(Rc::unwrap_or_clone);
        rpc.proposal = Some(Proposal { when, server: instance, index, command: command.into(), place });
    }
}

/// `text` is all that the server has for the key, which may include a version.
pub fn store(log: &mut ServiceLog, id: NodeId, key: String, text: &str, place: Option<Rc<SourceLocation>>) {
    let Some(instance) = log.instance_of(id.0) else { return };
    let value = String::from_iter(values_in(text));
    let stored = Stored {
        field: String::new(),
        key,
        text: (!value.is_empty()).then_some(value),
        extends: false,
        has_copies: false,
        place: place.map(Rc::unwrap_or_clone),
    };
    log.store(instance, stored);
}

/// Notes where each open handler waits, and each reader of `applyCh`.
pub fn note_waits(log: &mut ServiceLog, servers: &Servers, now: Micros) {
    log.waits.clear();
    for (peer, process) in (0..).zip(&servers.processes) {
        let Some(waits) = &process.waits else { continue };
        let instance = log.instance_of(peer);
        let wait_of = |goroutine: u64| {
            let (state, place) = waits.goroutines.get(&goroutine).cloned().unzip();
            let place = place.map(Rc::unwrap_or_clone);
            Wait { goroutine, state: state.unwrap_or_default(), place, ..Wait::default() }
        };

        for &(call, goroutine) in &waits.handlers {
            log.waits.push((instance, Wait { call, ..wait_of(goroutine) }));
        }
        let applier = Wait {
            is_applier: true,
            has_unread: Some(waits.has_unread),
            waited: now.0.saturating_sub(process.last_at.0),
            ..wait_of(waits.applier)
        };
        log.waits.push((instance, applier));
    }
}
