//! Fills the service's log from a recording.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::engine::client_action::Verb;
use crate::engine::process::SourceLocation;
use crate::json::Json;
use crate::protocols::mit::Report;
use crate::protocols::recorded::entries::{Entry, group_name};
use crate::rules::key_value::ClerkOp;
use crate::service::bodies::{number_of, text_of};
use crate::service::events::{Invoked, ServiceEvent, Table};
use crate::service::linearizable::Returned;
use crate::service::log::{Delivery, Proposal, Reply, Restore, Server, ServiceLog, TakenSnapshot};
use crate::sim::ClientId;

#[derive(Default)]
pub struct ServiceReader {
    pub log: ServiceLog,
    /// The text of each command, by its group and name.
    commands: BTreeMap<(u32, String), Rc<str>>,
    /// By server.
    keys_of_next_command: BTreeMap<u32, Vec<String>>,
}

/// Leaves out Raft's own frames, up to the method that the service has called.
fn caller_of(method: &str, place: &SourceLocation) -> Option<SourceLocation> {
    let mut frames = [place].into_iter().chain(&place.callers);
    frames.find(|frame| frame.function.as_deref() == Some(method))?;
    let caller = frames.next()?;
    Some(SourceLocation { callers: frames.cloned().collect(), ..caller.clone() })
}

fn clerk_op(Invoked { method, args, .. }: &Invoked) -> Option<ClerkOp> {
    let (verb, key, value, version) = match (method.as_str(), &args[..]) {
        ("Get", [key]) => (Verb::Get, key, "", None),
        ("Put", [key, value]) => (Verb::Put, key, text_of(value)?, None),
        ("Put", [key, value, version]) => (Verb::Put, key, text_of(value)?, Some(number_of(version)?)),
        ("Append", [key, value]) => (Verb::Append, key, text_of(value)?, None),
        _ => return None,
    };
    // A test may have more clerks than a `ClientId` can number, so sentences take the name from the operation.
    Some(ClerkOp { clerk: ClientId(0), verb, key: text_of(key)?.into(), value: value.into(), version })
}

/// None if the results are not those of the lab's interface.
fn returned(op: &ClerkOp, results: &[Json], place: Option<SourceLocation>) -> Option<Returned> {
    let (value, version, err) = match (op.verb, op.version, results) {
        (Verb::Get, _, [value]) => (text_of(value)?, 0, None),
        (Verb::Get, _, [value, version, err]) => (text_of(value)?, number_of(version)?, Some(text_of(err)?)),
        (Verb::Put, Some(_), [err]) => ("", 0, Some(text_of(err)?)),
        (Verb::Put, None, []) | (Verb::Append, None, [] | [Json::Text(_)]) => ("", 0, None),
        _ => return None,
    };
    let err = if err == Some("") { "an empty error" } else { err.unwrap_or_default() };
    Some(Returned { value: value.into(), version, err: err.into(), place: place.map(Rc::new) })
}

impl ServiceReader {
    pub fn take(&mut self, entry: &mut Entry) {
        self.log.is_cut |= entry.cut.as_ref().is_some_and(|cut| !cut.keeps_service);
        if self.log.is_cut {
            return;
        }
        self.log.tick(entry.time());

        if let Some(group) = &entry.group {
            self.log.groups.insert(group.id, group_name(&group.servers));
        }
        if let Some(command) = &entry.command {
            self.commands.insert((command.group, command.name.clone()), command.text.as_str().into());
        }
        if let Some(life) = entry.life {
            self.take_from_raft(life, entry);
        }

        let server = entry.life.filter(|life| self.log.servers.contains_key(life));
        self.take_rpc(server, entry);
        if let Some(event) = entry.service.take() {
            self.take_event(server, *event);
        }
    }

    /// Takes a line at which Raft has saved a snapshot.
    pub fn note_snapshot(&mut self, saved_at: &SourceLocation) {
        self.log.has_saved_snapshot = true;
        if let Some(place) = caller_of("Snapshot", saved_at) {
            self.log.snapshot_place = Some(place);
        }
    }

    fn take_from_raft(&mut self, life: u32, entry: &Entry) {
        let now = self.log.now;
        if let Some(made) = &entry.made {
            let new = || Server { group: made.group, peer: made.peer, started: now, ..Server::default() };
            self.log.servers.entry(life).or_insert_with(new);
        }

        let Some(server) = self.log.servers.get_mut(&life) else { return };
        match &entry.report {
            Some(Report::Boots { snapshot }) => server.boot_index = *snapshot,
            Some(Report::Snapshot { index, .. }) => server.snapshot_called = Some(*index),
            Some(Report::Started { index, term, leads: true, .. }) => {
                server.accepted.push((now, *index));
                server.start_term = *term;
            }
            Some(Report::Applied { index, command, .. }) => {
                let text = self.commands.get(&(server.group, command.clone()));
                server.deliveries.push(Delivery {
                    when: now,
                    index: *index,
                    command: Some(text.map_or_else(|| "nil".into(), Rc::clone)),
                    keys: self.keys_of_next_command.remove(&life).unwrap_or_default(),
                    place: None,
                });
            }
            _ => {}
        }
    }

    fn take_rpc(&mut self, server: Option<u32>, entry: &Entry) {
        let log = &mut self.log;
        if let Some(request) = &entry.request {
            let sender = if request.operation == 0 { server } else { None };
            log.send(request.clone(), sender);
        }
        if let Some(handled) = &entry.handle {
            log.handle(handled.call, server);
        }
        if let Some(response) = &entry.response
            && let Some(rpc) = log.rpcs.get_mut(&response.call)
        {
            let reply = Reply::new(log.now, response.reply.clone(), response.line.clone());
            let error = response.error.clone().or_else(|| reply.error.clone());
            rpc.reply = Some(Reply { error, keys: response.keys.clone(), ..reply });
        }
        if let Some(returned) = &entry.returned {
            log.hear(returned.call);
        }
        if let Some(lost) = &entry.lost {
            log.lose(lost.call, &lost.why);
        }
    }

    fn take_event(&mut self, id: Option<u32>, event: ServiceEvent) {
        let log = &mut self.log;
        let when = log.now;
        let is_sharded = log.is_sharded();
        match (event, id.and_then(|id| Some((id, log.servers.get_mut(&id)?)))) {
            (ServiceEvent::Invoked(invoked), _) => {
                let op = clerk_op(&invoked);
                log.invoke(invoked, op);
            }
            (ServiceEvent::Completed { operation, results, place }, _) => {
                let op = log.operations.get(&operation).and_then(|one| one.op.as_ref());
                let returned = op.and_then(|op| returned(op, &results, place));
                log.complete(operation, returned);
            }
            (ServiceEvent::ForeignWrite { key }, _) => {
                log.foreign_keys.insert(key);
            }
            (ServiceEvent::Waits(wait), _) => log.waits.push((id, wait)),
            (_, None) => {}
            (ServiceEvent::Proposed { operation, call, index, command, place }, Some((id, server))) => {
                let Some(command) = self.commands.get(&(server.group, command)).cloned() else { return };
                let place = place.and_then(|place| caller_of("Start", &place));
                let proposal = Some(Proposal { when, server: id, index, command, place });
                if let Some(rpc) = log.rpcs.get_mut(&call) {
                    rpc.proposal = proposal;
                } else if let Some(operation) = log.operations.get_mut(&operation) {
                    operation.proposal = proposal;
                }
            }
            (ServiceEvent::Stored(stored), Some((id, _))) => log.store(id, stored),
            // With one group, a command that carries keys is something else, such as a snapshot.
            (ServiceEvent::Shard { .. }, _) if !is_sharded => {}
            (ServiceEvent::Shard { keys }, Some((id, _))) => {
                self.keys_of_next_command.insert(id, keys);
            }
            (ServiceEvent::Installs { place }, Some((_, server))) => {
                if let Some(last) = server.deliveries.last_mut() {
                    last.place = place;
                }
            }
            (ServiceEvent::Snapshot { index, place }, Some((_, server))) => {
                server.deliveries.push(Delivery { when, index, command: None, keys: Vec::new(), place });
            }
            (ServiceEvent::Fields { changed, place }, Some((_, server))) => {
                for (name, content) in changed {
                    if let (Some(restore), Some(place)) = (server.open_restore(), &place) {
                        restore.field_lines.insert(name.clone(), place.clone());
                    }
                    server.fields.note(when, name, content);
                }
            }
            (ServiceEvent::TooManyValues {}, Some((_, server))) => server.fields.ends = Some(when),
            (ServiceEvent::TakesSnapshot { index, sum, has_values, place }, Some((_, server))) => {
                let place = place.and_then(|place| caller_of("Snapshot", &place));
                server.snapshots.push(TakenSnapshot { when, index, sum, has_values, place });
            }
            (ServiceEvent::Restores { sum, is_saved }, Some((_, server))) => {
                server.restores.push(Restore::new(when, sum, is_saved));
            }
            (ServiceEvent::State { text, tables }, Some((_, server))) => {
                server.state = Some(text);
                server.tables.insert(String::new(), Rc::new(Table { size: tables.len(), items: tables }));
            }
        }
    }
}
