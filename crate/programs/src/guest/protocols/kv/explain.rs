//! Says why a history is not linearizable, from the commands on `applyCh`, the replies and the stores.
//!
//! The clerk is only blamed where that is certain from its own messages. Everything else that a server has answered is the
//! service's, unless `applyCh` has misled that server.

use crate::guest::engine::client_action::Verb;
use crate::guest::engine::process::Line;
use crate::guest::report::key_value::quoted;
use crate::guest::rules::finding::{Explanation, Finding, Kind};
use crate::guest::rules::key_value::{Hint, Layer, ServiceBug, Wrong};
use crate::raft::{Micros, NodeId};
use crate::sim::Address;

use super::clerks::{Call, Clerks, Reply};
use super::history::{Operation, Returned};
use super::report::{ids_in, numbers_in, values_in};
use super::servers::Servers;

/// A bug of the service or of a clerk, before it has its time.
pub struct Blame {
    wrong: Wrong,
    who: Address,
    layer: Layer,
    place: Line,
    earlier: Option<(Explanation, Line)>,
    hints: Vec<Hint>,
}

impl Blame {
    /// The layer is the clerk's if `who` is one.
    pub fn new(wrong: Wrong, who: impl Into<Address>, place: Line) -> Self {
        let who = who.into();
        let layer = if matches!(who, Address::Client(_)) { Layer::Clerk } else { Layer::Service };
        Self { wrong, who, layer, place, earlier: None, hints: Vec::new() }
    }

    pub fn in_layer(self, layer: Layer) -> Self {
        Self { layer, ..self }
    }

    fn after(self, what: Explanation, place: Line) -> Self {
        Self { earlier: Some((what, place)), ..self }
    }

    /// `involved` are further servers whose `applyCh` may be the cause.
    pub fn finding(
        mut self,
        now: Micros,
        servers: &Servers,
        involved: &[NodeId],
        unexplained: Option<&Operation>,
    ) -> Finding {
        let own = if let Address::Replica(id) = self.who { Some(id) } else { None };
        let misled = own.iter().chain(involved).find(|&&id| servers.flaw(id).is_some());
        if let Some(&id) = misled.filter(|_| self.layer == Layer::Service) {
            (self.layer, self.hints) = (Layer::Raft, vec![Hint::AfterRaft(id)]);
        }
        let unexplained = unexplained.map(|one| (one.op.clone(), one.result()));
        let bug = ServiceBug { wrong: self.wrong, layer: self.layer, unexplained, hints: self.hints };
        let finding = Finding::new(now, self.who, Kind::Service(bug.into()), self.place);
        match self.earlier {
            Some((what, place)) => finding.after(what, place),
            None => finding,
        }
    }
}

/// A call whose reply the clerk has heard.
#[derive(Clone, Copy)]
struct Heard<'a> {
    call: &'a Call,
    reply: &'a Reply,
}

pub struct Evidence<'a> {
    pub clerks: &'a Clerks,
    pub servers: &'a Servers,
}

impl<'a> Evidence<'a> {
    /// `last` is the operation with which the history has stopped being linearizable.
    pub fn explain(&self, now: Micros, last: usize) -> Finding {
        let history = &self.clerks.history;
        let key = &history.operations[last].op.key;
        let culprit =
            history.on_key(key).map(|(nth, _)| nth).find(|&nth| history.is_doubtful(nth)).unwrap_or(last);
        let asked = [culprit, last].into_iter().filter_map(|nth| self.clerks.last_heard(nth));
        let involved = Vec::from_iter(asked.map(|call| call.to));
        self.blame(culprit).finding(now, self.servers, &involved, Some(&history.operations[last]))
    }

    fn heard(&self, nth: usize) -> impl DoubleEndedIterator<Item = Heard<'a>> + Clone {
        let heard = self.clerks.calls_of(nth).filter(|call| call.is_heard);
        heard.filter_map(|call| Some(Heard { call, reply: call.reply.as_ref()? }))
    }

    fn blame(&self, nth: usize) -> Blame {
        let operation = &self.clerks.history.operations[nth];
        let (op, returned) = (operation.op.clone(), operation.returned.as_ref());
        let supports = |heard: &Heard<'_>| {
            returned.is_some_and(|returned| may_say(&heard.reply.text, op.verb, returned))
        };
        let Some((heard, returned)) = self.heard(nth).rfind(supports).zip(returned) else {
            let (clerk, reply) =
                (op.clerk, self.heard(nth).next_back().map(|heard| heard.reply.text.clone()));
            return Blame::new(
                Wrong::NotFromReply { op, reply },
                clerk,
                returned.and_then(|one| one.place.clone()),
            );
        };
        if let Some(early) = self.early_reply(nth, heard) {
            return early;
        }
        let found = match (op.verb, operation.state) {
            (Verb::Get, _) => self.of_get(nth, &returned.value, heard),
            (_, Some(state)) if returned.err == "ErrVersion" && operation.calls.len() > 1 => {
                let index = self.clerks.history.states(&op.key)[state].index;
                let wrong = Wrong::MaybeDue { write: op.clone(), index, tries: operation.calls.len() };
                // If the very try that has taken effect is refused, the reply is wrong.
                let is_own = heard.call.started.as_ref().is_some_and(|started| started.index == index)
                    && self.other_command(operation, heard).is_none()
                    && self.clerks.calls_of(nth).filter(|call| call.started.is_some()).count() == 1;
                (!is_own).then(|| Blame::new(wrong, op.clerk, returned.place.clone()))
            }
            (_, None) if returned.is_ok() => {
                self.other_command(operation, heard).or_else(|| Some(self.lost(operation, None, heard)))
            }
            _ => self.other_command(operation, heard).or_else(|| self.refused_for_loss(operation, heard)),
        };
        found.unwrap_or_else(|| self.unexplained(operation, returned, heard))
    }

    /// A Put with the right version is refused, because its server lacks the write that has made this version.
    fn refused_for_loss(&self, put: &Operation, heard: Heard<'_>) -> Option<Blame> {
        let history = &self.clerks.history;
        let states = history.states(&put.op.key);
        let version = usize::try_from(put.op.version?).ok()?;
        let (made, is_older) =
            (states.get(version)?, states.iter().take(version).any(|one| one.value == heard.reply.stored));
        let write = &history.operations[made.write?];
        (is_older && !self.servers.stored.is_empty() && heard.reply.last > made.index)
            .then(|| self.lost(write, Some(made.index), heard))
    }

    fn of_get(&self, nth: usize, read: &str, heard: Heard<'_>) -> Option<Blame> {
        let history = &self.clerks.history;
        let (get, values) = (&history.operations[nth], Vec::from_iter(values_in(read)));
        if let Some(twice) = values.iter().rev().find_map(|value| self.twice(value, &values, get, heard)) {
            return Some(twice);
        }
        // The writes that the value had to show: those since the last Put, unless it begins with a later Put.
        let (states, floor) = (history.states(&get.op.key), history.floor(get));
        let first = values.first().and_then(|value| history.write_of(value));
        let newest =
            values.iter().filter_map(|value| history.write_of(value)?.state).max().unwrap_or(0).max(floor);
        let mut due = Vec::from_iter(
            states[..=newest]
                .iter()
                .filter_map(|state| Some((state.index, &history.operations[state.write?]))),
        );
        due.drain(..due.iter().rposition(|(_, write)| write.op.verb == Verb::Put).unwrap_or(0));
        let is_foreign = first.is_some_and(|write| write.op.key != get.op.key || write.state.is_none());
        let missed =
            due.into_iter().find(|(_, write)| !is_foreign && !values.contains(&write.op.value.as_str()));
        let is_own = heard.call.started.as_ref().is_some_and(|started| {
            started.index <= heard.reply.last
                && self.servers.log.get(&started.index) == Some(&Some(started.command))
        });
        let store_lacks = if self.servers.stored.is_empty() { is_own } else { heard.reply.stored == read };
        // A write that was answered too early may take effect after a Get that had to see it.
        if let Some(early) = missed.and_then(|(_, write)| self.early_write(write)) {
            return Some(early);
        }
        match missed {
            Some((index, write)) if store_lacks && heard.reply.last > index => {
                Some(self.lost(write, Some(index), heard))
            }
            missed => self.other_command(get, heard).or_else(|| {
                let (_, write) = missed.filter(|(_, write)| write.state <= Some(floor))?;
                let was_started = heard.reply.has_started;
                let wrong = Wrong::Stale { get: get.op.clone(), missed: write.op.clone(), was_started };
                Some(Blame::new(wrong, heard.call.to, heard.reply.place.clone()))
            }),
        }
    }

    /// Whether a value that a Get has read among `values` shows that its write has taken effect a second time.
    fn twice(&self, value: &str, values: &[&str], get: &Operation, heard: Heard<'_>) -> Option<Blame> {
        let history = &self.clerks.history;
        let write = history.write_of(value).filter(|write| write.op.key == get.op.key)?;
        let repeats = write.indexes.get(1..).unwrap_or_default();
        let mut stores = self.servers.stored.iter().filter(|stored| {
            let count = values_in(&stored.value).filter(|one| *one == value).count();
            stored.place.is_some()
                && stored.value.ends_with(value)
                && (count > 1 || repeats.contains(&stored.index))
        });
        let again = stores.clone().find(|stored| stored.server == heard.call.to).or_else(|| stores.next());
        // Where the store is not seen, a repeat in the log after the next write has to do.
        let next = write.state.and_then(|state| history.states(&write.op.key).get(state + 1));
        let overtakes = write.op.verb == Verb::Put
            && self.servers.stored.is_empty()
            && heard.reply.has_started
            && next.is_some_and(|next| repeats.iter().any(|&index| index > next.index));
        if values.iter().filter(|one| **one == value).count() < 2
            && !overtakes
            && again.is_none_or(|_| write.state.is_none())
        {
            return None;
        }
        let place = again.and_then(|stored| stored.place.clone());
        let calls = || write.calls.iter().map(|id| &self.clerks.calls[id]);
        let first = calls().next().map(|call| ids_in(&call.args)).unwrap_or_default();
        let differs = |call: &'a Call| {
            Some((call, first.iter().zip(ids_in(&call.args)).find(|(one, other)| *one != other)?))
        };
        if let Some((call, (first, later))) = calls().find_map(differs).filter(|_| !repeats.is_empty()) {
            let wrong =
                Wrong::RetryIsNew { write: write.op.clone(), first: (*first).into(), later: later.into() };
            return Some(
                Blame::new(wrong, write.op.clerk, call.place.clone()).after(Explanation::StoredAgain, place),
            );
        }
        let wrong = Wrong::Twice { write: write.op.clone(), indexes: write.indexes.clone() };
        let server = again.map_or(heard.call.to, |stored| stored.server);
        Some(self.with_state(Blame::new(wrong, server, place), server, &write.op.key, false))
    }

    fn lost(&self, write: &Operation, index: Option<i64>, heard: Heard<'_>) -> Blame {
        let wrong = Wrong::Lost { write: write.op.clone(), index };
        let first_call = |one: &Operation| one.calls.first().map(|id| &self.clerks.calls[id]);
        let own = first_call(write).filter(|_| !self.clerks.history.has_versions);
        let ids = own.map(|call| numbers_in(&call.args)).unwrap_or_default();
        let is_twin = |other: &&Operation| {
            other.op != write.op
                && !ids.is_empty()
                && first_call(other).is_some_and(|call| numbers_in(&call.args) == ids)
        };
        let was_stored = self.servers.stored.iter().any(|stored| stored.value.ends_with(&write.op.value));
        // A Get may well have the ids of the last write.
        let writes = self.clerks.history.operations.iter().filter(|one| one.op.verb != Verb::Get);
        if let Some(twin) = writes.clone().find(is_twin).filter(|_| !was_stored) {
            let hints = vec![Hint::EqualIds { other: twin.op.clone(), ids: ids.join(" ") }];
            return Blame {
                hints,
                ..Blame::new(wrong, write.op.clerk, own.and_then(|call| call.place.clone()))
            };
        }
        let replies = write.calls.iter().map(|id| &self.clerks.calls[id]).filter(|call| call.is_heard);
        let place =
            replies.filter_map(|call| call.reply.as_ref()).next_back().and_then(|reply| reply.place.clone());
        self.with_state(Blame::new(wrong, heard.call.to, place), heard.call.to, &write.op.key, true)
    }

    /// Adds what the state of a server shows. A snapshot that is not restored gives the line, and with `is_loss` so
    /// does one that forgets the store.
    fn with_state(&self, mut blame: Blame, server: NodeId, key: &str, is_loss: bool) -> Blame {
        let unrestored = &self.servers.unrestored;
        if let Some(found) = unrestored.iter().find(|one| one.server == server).or(unrestored.first()) {
            blame.hints.push(Hint::NotRestored { server: found.server, is_saved: found.is_saved });
            return Blame { place: found.place.clone().or(blame.place), ..blame };
        }
        let mut forgotten = self.servers.forgotten.iter().filter(|one| one.is_store == is_loss);
        if let Some(found) = forgotten.clone().find(|one| one.server == server).or_else(|| forgotten.next()) {
            blame.hints.push(Hint::Forgotten { server: found.server, field: found.field.clone() });
            return if is_loss {
                Blame { place: found.place.clone(), ..blame }
            } else {
                blame.after(Explanation::TookSnapshot, found.place.clone())
            };
        }
        // A store is only settled for the indexes before the last one.
        let stored_at = |id: NodeId, index: i64| {
            let mut own = self.servers.stored.iter().filter(|one| one.server == id && one.key == key);
            own.rfind(|one| one.index <= index).map_or_else(String::new, |one| one.value.clone())
        };
        let last_of = |id: NodeId| self.servers.processes[id.index()].last;
        let differs = |other: NodeId| {
            let index = last_of(server).min(last_of(other)).saturating_sub(1);
            let (one, other) = ((server, stored_at(server, index)), (other, stored_at(other, index)));
            (index > 0 && one.1 != other.1).then_some(Hint::StoresDiffer { index, one, other })
        };
        blame.hints.extend((0..self.servers.processes.len() as u8).map(NodeId).find_map(differs));
        blame
    }

    /// The clerk has returned with a success, although no try of this operation had been applied on the server that replied.
    fn early_reply(&self, nth: usize, Heard { call, reply }: Heard<'_>) -> Option<Blame> {
        let (operation, started) = (&self.clerks.history.operations[nth], call.started.as_ref()?);
        let is_success = operation.returned.as_ref().is_some_and(Returned::is_ok);
        // A handler may rightly answer as soon as an earlier try is applied.
        let tries =
            Vec::from_iter(self.clerks.calls_of(nth).filter_map(|one| Some(one.started.as_ref()?.command)));
        let mut received = self.servers.log.range(..=reply.last).filter_map(|(_, command)| *command);
        let was_applied = received.any(|command| tries.contains(&command))
            || operation.indexes.iter().any(|&index| index <= reply.last);
        if !is_success || started.index <= reply.last || was_applied {
            return None;
        }
        let wrong = Wrong::EarlyReply {
            op: operation.op.clone(),
            index: started.index,
            waited: Micros(reply.at.0.saturating_sub(call.arrived?.0)),
            reply: reply.text.clone(),
            is_line_of_select: reply.selected.is_some(),
        };
        Some(Blame::new(wrong, call.to, reply.selected.clone().or_else(|| reply.place.clone())))
    }

    fn early_write(&self, write: &Operation) -> Option<Blame> {
        let nth = self.clerks.history.operations.iter().position(|one| std::ptr::eq(one, write))?;
        let (heard, returned) = (self.heard(nth).next_back()?, write.returned.as_ref()?);
        if !may_say(&heard.reply.text, write.op.verb, returned) {
            return None;
        }
        self.early_reply(nth, heard)
    }

    fn other_command(&self, operation: &Operation, heard: Heard<'_>) -> Option<Blame> {
        let started = heard.call.started.as_ref()?;
        let other = *self.servers.log.get(&started.index).filter(|&&other| other != Some(started.command))?;
        let (own, other) = (self.servers.text_of(Some(started.command)), self.servers.text_of(other));
        let ids = numbers_in(own);
        let hints = Vec::from_iter(
            (!ids.is_empty() && ids == numbers_in(other)).then(|| Hint::EqualField(ids.join(" "))),
        );
        let wrong =
            Wrong::OtherCommand { op: operation.op.clone(), index: started.index, other: other.into() };
        let blame = Blame { hints, ..Blame::new(wrong, heard.call.to, started.place.clone()) };
        Some(blame.after(Explanation::Replied, heard.reply.place.clone()))
    }

    fn unexplained(&self, operation: &Operation, returned: &Returned, heard: Heard<'_>) -> Blame {
        let (history, key, server) = (&self.clerks.history, &operation.op.key, heard.call.to);
        let states = history.states(key);
        let version = states.iter().rposition(|state| state.index <= heard.reply.last).unwrap_or(0);
        let of_version = if history.has_versions { format!(" at version {version}") } else { String::new() };
        let expected = format!("{}{of_version}", quoted(&states[version].value));
        // The first line that has stored what no order of the commands gives.
        let is_wrong = |value: &str| !states.iter().any(|state| state.value == value);
        let stored = self.servers.stored.iter().find(|one| {
            let is_seen = one.value == returned.value || one.value == operation.op.value;
            one.key == *key && one.place.is_some() && is_seen && is_wrong(&one.value)
        });
        let place = stored.map_or(&heard.reply.place, |stored| &stored.place).clone();
        self.with_state(Blame::new(Wrong::Unexplained { expected }, server, place), server, key, true)
    }
}

/// Whether a reply may mean what the clerk has returned. In doubt it may, since solutions have their own codes.
fn may_say(reply: &str, verb: Verb, returned: &Returned) -> bool {
    let lower = reply.to_ascii_lowercase();
    let refuses = [":errwrong", ":wrongleader", "wrongleader:true", ":errtime", ":timeout"]
        .iter()
        .any(|word| lower.contains(word));
    let has_code = returned.err.is_empty() || reply.contains(&format!(":{}", returned.err));
    let has_value = if returned.value.is_empty() {
        values_in(reply).next().is_none()
    } else {
        reply.contains(&returned.value)
    };
    !refuses && has_code && (verb != Verb::Get || has_value)
}
