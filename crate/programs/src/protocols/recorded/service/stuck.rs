//! Starts at the call that the test waits in, and follows it to the RPC that repeats or the goroutine that is blocked.

use std::collections::{BTreeMap, BTreeSet};

use crate::protocols::recorded::failure::{FailureKind, Symptom, TestFailure};

use crate::json::Json;
use crate::raft::Micros;
use crate::report::evidence::EventKind;
use crate::report::key_value::{cut, fate_of_index};
use crate::report::words::{list, seconds};
use crate::rules::key_value::Fate;
use crate::service::bodies::{Configuration, configuration_in, go_text};
use crate::service::diagnosis::Diagnosis;
use crate::service::events::Wait;
use crate::service::key::arrivals;
use crate::service::log::{Operation, Proposal, Rpc, Server, ServiceLog, When};
use crate::service::names;
use crate::service::restores::{self, Need};
use crate::service::waits::{self, BlockedApplier, Calm};

/// The lab's tests give a call at least a second.
const LONG_WAIT: Micros = Micros(900_000);
/// A call that is open for this long is worth a mention after any failure.
const VERY_LONG_WAIT: Micros = Micros(10_000_000);
/// A timeout ends a slow test in the middle of some call, which need not be stuck.
const LONGER_THAN_ELECTION: Micros = Micros(3_000_000);
const MAX_REPEATS: usize = 3;

pub fn find(log: &ServiceLog, failure: &TestFailure, calm: Option<Calm>) -> Option<Diagnosis> {
    let is_hang = failure.kind == FailureKind::Hang;
    let is_waiting = failure.symptom() == Symptom::Unfinished;
    let shortest = match (is_hang, is_waiting) {
        (true, _) => LONGER_THAN_ELECTION,
        (_, true) => LONG_WAIT,
        _ => VERY_LONG_WAIT,
    };
    let is_open = |one: &&Operation| one.ended == When::NEVER && one.began.at.after(shortest) <= log.now.at;
    let open = Vec::from_iter(log.operations.values().filter(is_open));
    let is_named = |one: &Operation| {
        let message = failure.message.to_ascii_lowercase();
        let is_change =
            one.invoked.method == "ChangeConfigTo" && (message.contains("join") || message.contains("leave"));
        !is_hang && (is_change || failure.message.contains(&one.invoked.method))
    };
    let operation = *open.iter().min_by_key(|one| (!one.invoked.is_main, !is_named(one)))?;
    if log.is_cut && !is_waiting {
        return None;
    }
    let link = match open.len() {
        _ if operation.invoked.is_main => {
            format!("The test waits in this call, at {}.", operation.invoked.from)
        }
        1 => format!("One of the test's goroutines waits in this call, at {}.", operation.invoked.from),
        count => {
            format!("The test's goroutines wait in {count} calls. This one is at {}.", operation.invoked.from)
        }
    };
    let diagnosis = Diagnosis {
        title: "Stuck call",
        is_stuck_call: true,
        at: log.now.at,
        is_linked: is_waiting && !log.is_cut,
        link,
        ..Diagnosis::default()
    };
    // The first half of the wait may still have elections and moves that did finish.
    let since = Micros(operation.began.at.0.midpoint(log.now.at.0));
    let mut stuck = Stuck { log, operation, calm, since, diagnosis };
    stuck.explain();

    // A blocked applier is also the reason why its server's handlers wait.
    let of_applier = stuck.blocked_applier_for(if is_hang { waits::LONG_IN_HANG } else { waits::LONG });
    let blame = match of_applier {
        Some(applier) => Some(applier.blame(applier.server.index_at(log.now).unwrap_or_default())),
        None => calm.and_then(|calm| waits::blame(log, operation, calm)),
    };
    Some(match blame {
        Some(blame) => stuck.diagnosis.of_kind(blame),
        None => stuck.diagnosis,
    })
}

/// RPCs with the same sender, line, receiving group and outcome.
struct Repeat<'a> {
    last: &'a Rpc,
    count: usize,
    peers: BTreeSet<u8>,
}

impl Repeat<'_> {
    /// A leader's error says the most. Followers and lost messages are normal beside it.
    fn rank(&self) -> u64 {
        match self.last {
            rpc if rpc.is_from_follower() => 2,
            rpc if rpc.error().is_some() => 0,
            rpc if rpc.reply.is_some() => 4,
            rpc if rpc.is_handled() => 1,
            _ => 3,
        }
    }
}

struct Stuck<'a> {
    log: &'a ServiceLog,
    operation: &'a Operation,
    calm: Option<Calm>,
    since: Micros,
    diagnosis: Diagnosis,
}

impl<'a> Stuck<'a> {
    fn add_event(&mut self, when: When, group: Option<u32>, kind: EventKind, text: &str) {
        self.diagnosis.story.lines.push(self.log.line(when, group, kind, text));
    }

    fn explain(&mut self) {
        let (log, operation) = (self.log, self.operation);
        let call = operation.call_text();
        self.diagnosis.story.heading = format!("What happened to {}", operation.invoked.method);
        self.add_event(operation.began, None, EventKind::Action, &format!("The test calls {call}."));
        let rpcs = log.rpcs_of(operation);
        let repeats = self.repeats(rpcs.iter().copied());
        let is_blocked = |rpc: &&&Rpc| {
            self.is_unanswered(rpc)
                && repeats.first().is_none_or(|first| first.rank() > 0 && rpc.sent.at >= self.since)
        };
        let reason = if let Some(rpc) = rpcs.iter().rfind(is_blocked) {
            self.blocked_handler(rpc)
        } else if let Some(first) = repeats.first() {
            self.repeating(first)
        } else {
            self.blocked_caller()
        };
        self.diagnosis.headline = format!("{call} does not return: {reason}.");
        for (nth, repeat) in repeats.iter().take(MAX_REPEATS).enumerate() {
            self.add_repeat("The call", repeat, if nth == 0 { EventKind::Bug } else { EventKind::Message });
        }
        self.blocked_applier();
        self.idle_groups();
        if log.is_sharded() {
            self.owner(&rpcs);
            self.last_move();
            self.other_callers();
            self.states();
            self.lost_fields();
        }
        self.diagnosis.story.lines.sort_by_cached_key(|line| line.at);
    }

    fn is_unanswered(&self, rpc: &Rpc) -> bool {
        rpc.is_handled()
            && rpc.reply.is_none()
            && rpc.lost.is_none()
            && rpc.sent.at.after(LONG_WAIT) < self.log.now.at
    }

    fn sender_group(&self, rpc: &Rpc) -> Option<u32> {
        Some(self.log.servers.get(&rpc.sender?)?.group)
    }

    /// The most telling comes first.
    fn repeats(&self, rpcs: impl Iterator<Item = &'a Rpc>) -> Vec<Repeat<'a>> {
        let mut by_kind = BTreeMap::new();
        let is_settled = |rpc: &Rpc| rpc.reply.is_some() || rpc.lost.is_some() || self.is_unanswered(rpc);
        for rpc in rpcs.filter(|rpc| rpc.sent.at >= self.since && is_settled(rpc)) {
            let outcome = (rpc.error(), rpc.reply.is_some(), rpc.is_handled(), rpc.is_from_follower());
            let kind = (self.sender_group(rpc), rpc.request.group, rpc.method(), outcome);
            let repeat =
                by_kind.entry(kind).or_insert_with(|| Repeat { last: rpc, count: 0, peers: BTreeSet::new() });
            (repeat.last, repeat.count) = (rpc, repeat.count + 1);
            repeat.peers.extend(rpc.request.peer);
        }
        let mut all = Vec::from_iter(by_kind.into_values());
        // Where a leader replies, the attempts on the way to it say nothing.
        let target =
            |one: &Repeat<'a>| (self.sender_group(one.last), one.last.request.group, one.last.method());
        let served = Vec::from_iter(
            all.iter().filter(|one| one.count > 1 && [0, 4].contains(&one.rank())).map(target),
        );
        all.retain(|one| {
            if served.contains(&target(one)) { one.count > 1 && [0, 4].contains(&one.rank()) } else { true }
        });
        all.sort_by_cached_key(|one| u64::MAX - one.count as u64);
        all.sort_by_cached_key(|one| one.rank() + if one.count > 1 { 0 } else { 5 });
        all
    }

    fn receiver(&self, rpc: &Rpc) -> String {
        rpc.request
            .group
            .map_or_else(|| self.log.receiver_name(rpc), |group| self.log.group_name(group).into())
    }

    fn add_repeat(&mut self, sender: &str, Repeat { last, count, .. }: &Repeat<'_>, kind: EventKind) {
        let outcome = match (&last.reply, last.error()) {
            (_, Some(error)) => format!("gets {error}"),
            (Some(reply), None) => format!("gets {}", cut(&go_text(&reply.body))),
            (None, None) => "gets no reply".into(),
        };
        let (args, to) = (cut(&go_text(&last.request.args)), self.receiver(last));
        let times = if *count == 1 {
            String::new()
        } else {
            format!(" ({count} times since {})", seconds(self.since))
        };
        self.add_event(
            last.sent,
            last.request.group,
            kind,
            &format!("{sender} sends {}{args} to {to}, and {outcome}{times}.", last.method()),
        );
    }

    fn repeating(&mut self, Repeat { last, peers, count }: &Repeat<'_>) -> String {
        let (method, to) = (last.method(), self.receiver(last));
        self.diagnosis.group = last.request.group;
        let gets = if *count > 1 { "keeps getting" } else { "last got" };
        let reason = match (&last.reply, last.error()) {
            (Some(reply), Some(error)) => {
                self.diagnosis.at = reply.when.at;
                self.diagnosis.add_line(format!("replies {error}"), reply.place.as_ref());
                if last.is_from_follower() {
                    let asked = list(peers.iter().map(|peer| format!("Peer {peer}")));
                    self.diagnosis.facts.push(format!("That reply comes from {asked}."));
                } else if let Some(proposal) = &last.proposal {
                    self.fate(proposal, false);
                }
                format!("its {method} RPC {gets} {error} from {to}")
            }
            (Some(reply), None) => {
                format!("its {method} RPC {gets} the reply {} from {to}", cut(&go_text(&reply.body)))
            }
            (None, _) => {
                let is_running = self
                    .log
                    .servers
                    .values()
                    .any(|one| Some(one.group) == last.request.group && one.state.is_some());
                if !is_running && last.request.group.is_some() && !self.log.is_cut {
                    self.diagnosis.advice = "A group that has left never answers again. A caller has to \
                        give up on it at some point, and read the configuration again.";
                    let sends = if *count > 1 { "keeps sending" } else { "last sent" };
                    format!("it {sends} {method} to {to}, which the test has shut down")
                } else {
                    let why = last.lost.as_ref().map_or_default(|why| format!(" ({why})"));
                    format!("its {method} RPC {gets} no reply from {}{why}", self.log.receiver_name(last))
                }
            }
        };
        self.diagnosis.add_line("sends the RPC", last.request.line.as_ref());
        reason
    }

    fn wait(&self, fits: impl Fn(&Wait) -> bool) -> Option<&'a Wait> {
        self.log.waits.iter().map(|(_, wait)| wait).find(|wait| fits(wait))
    }

    fn blocked_handler(&mut self, rpc: &Rpc) -> String {
        let (method, server) = (rpc.method(), self.log.receiver_name(rpc));
        self.diagnosis.group = rpc.request.group;
        self.add_event(
            rpc.sent,
            rpc.request.group,
            EventKind::Bug,
            &format!("{server} gets the {method} RPC, and never replies."),
        );
        self.blocked("the handler", self.wait(|wait| wait.call == rpc.request.call), rpc.proposal.as_ref());
        format!("the {method} handler of {server} has not replied since {}", seconds(rpc.sent.at))
    }

    fn blocked_caller(&mut self) -> String {
        let operation = self.operation;
        let wait = self.wait(|wait| wait.operation == operation.invoked.operation);
        self.blocked("the call", wait, operation.proposal.as_ref());
        if let Some(last) = self.log.rpcs_of(operation).pop() {
            self.diagnosis.group = last.request.group;
            self.add_repeat(
                "The call",
                &Repeat { last, count: 1, peers: BTreeSet::new() },
                EventKind::Message,
            );
        }
        match wait.and_then(|wait| Some((wait, wait.place.as_ref()?))) {
            Some((wait, place)) => format!("it waits in {} at {}:{}", wait.state, place.file, place.line),
            None => "what it waits for is not known".into(),
        }
    }

    fn blocked(&mut self, who: &str, wait: Option<&Wait>, proposal: Option<&Proposal>) {
        if let Some(proposal) = proposal {
            let is_at_lock = wait.is_none_or(|wait| wait.state.contains("Mutex"));
            self.fate(proposal, !is_at_lock);
        }
        let Some(wait) = wait else { return };
        self.diagnosis.add_line(format!("{who} waits here ({})", wait.state), wait.place.as_ref());
        let (Some(holder), Some(taken_at)) = (wait.holder, &wait.taken_at) else { return };
        if wait.waited < LONG_WAIT.0 {
            return;
        }
        let mut taken_at = taken_at.clone();
        taken_at.callers.clear();
        let holder = self.wait(|wait| wait.goroutine == holder);
        if let Some(holder) = holder {
            self.diagnosis
                .add_line(format!("the lock's holder waits here ({})", holder.state), holder.place.as_ref());
        }
        self.diagnosis.add_line("took the lock, which was not released", Some(&taken_at));
        self.diagnosis.advice = "Release a lock on every path, and before anything that can block.";
    }

    /// Tells what became of a command. `is_awaited` says that its caller still waits for it.
    fn fate(&mut self, proposal: &Proposal, is_awaited: bool) {
        let (server, index) = (&self.log.servers[&proposal.server], proposal.index);
        let (name, group) = (self.log.server_name(server), Some(server.group));
        self.diagnosis.group = group;
        self.add_event(
            proposal.when,
            group,
            EventKind::Entry,
            &format!("Start on {name} returns index {index}."),
        );
        let Some((delivery, fate)) = waits::fate_of(self.log, proposal) else {
            let why = if server.state.is_none() && !self.log.is_cut {
                " The test has killed that server."
            } else {
                ""
            };
            self.diagnosis
                .facts
                .push(format!("The service on {name} has not received index {index} from applyCh.{why}"));
            if is_awaited && server.state.is_some() {
                self.new_leader(server);
            } else if is_awaited && !self.log.is_cut && self.operation.proposal.is_some() {
                self.diagnosis.advice = "When Raft is killed, it has to close applyCh. Submit must then return, also \
                    if it is still waiting for its command.";
            }
            return;
        };
        let what = match fate {
            Some(Fate::Snapshot) => "a snapshot that covers",
            Some(Fate::OwnCommand) => "that command at",
            Some(Fate::OtherCommand) => "another command at",
            None => "a later command, without",
        };
        self.add_event(
            delivery.when,
            group,
            EventKind::Entry,
            &format!("{name} receives {what} index {index}."),
        );
        if is_awaited {
            let (what, advice) = fate_of_index(fate);
            self.diagnosis.facts.push(format!("Start returned index {index}, and {what}."));
            self.diagnosis.advice = advice;
        }
    }

    /// A former leader's entry may be dropped, and then nothing need ever arrive at its index.
    fn new_leader(&mut self, former: &Server) {
        const ADVICE: &str = "After a change of leader, applyCh may never deliver that index. So whatever waits for it \
            must also return when the term changes, or after a timeout.";
        if let Some(term) = self.calm.and_then(|calm| calm.later_term(former)) {
            self.diagnosis
                .facts
                .push(format!("Since that Start, a leader has been elected for term {term}."));
            self.diagnosis.advice = ADVICE;
        }

        let last_start = |server: &Server| server.accepted.last().map(|&(when, _)| when);
        let of_group = self.log.servers.values().filter(|one| one.group == former.group);
        let Some(leader) = of_group.max_by_key(|one| last_start(one)).filter(|one| one.peer != former.peer)
        else {
            return;
        };
        let Some(&(when, _)) = leader.accepted.iter().find(|(when, _)| Some(*when) > last_start(former))
        else {
            return;
        };
        let text = format!("{} accepts a command as the leader.", self.log.server_name(leader));
        self.add_event(when, Some(former.group), EventKind::Cause, &text);
        self.diagnosis.advice = ADVICE;
    }

    /// Only in the group that the call waits for.
    fn blocked_applier_for(&self, shortest: Micros) -> Option<BlockedApplier<'a>> {
        let log = self.log;
        let is_concerned =
            |server: &Server| server.state.is_some() && Some(server.group) == self.diagnosis.group;
        let mut concerned = log.servers.iter().filter(|(_, server)| is_concerned(server));
        concerned.find_map(|(&id, _)| waits::blocked_applier(log, id, shortest))
    }

    fn blocked_applier(&mut self) {
        let log = self.log;
        let Some(BlockedApplier { server, wait }) = self.blocked_applier_for(LONG_WAIT) else { return };
        let when = When { at: Micros(log.now.at.0.saturating_sub(wait.waited)), ..log.now };
        let text = format!(
            "{} stops reading applyCh: that goroutine blocks in {}.",
            log.server_name(server),
            wait.state
        );
        self.add_event(when, Some(server.group), EventKind::Cause, &text);
        let headline = &mut self.diagnosis.headline;
        *headline = format!("{headline} {} has stopped reading applyCh.", log.server_name(server));
        self.diagnosis.advice =
            "The goroutine that reads applyCh must never wait for a handler that may have returned.";
        self.blocked("the reader of applyCh", Some(wait), None);
    }

    /// A group that applies nothing cannot serve, nor take part in a move. Its replies are then only a consequence.
    fn idle_groups(&mut self) {
        let log = self.log;
        let mut idle = Vec::new();
        for server in log.servers.values().filter(|one| one.state.is_some()) {
            let is_leading = server.accepted.last().is_some_and(|(when, _)| when.at >= self.since);
            if let Some((when, index)) = waits::first_undelivered(log, server, Micros::ZERO)
                && is_leading
                && when.at.after(LONGER_THAN_ELECTION) < log.now.at
            {
                idle.push((server.group, when, index));
            }
        }

        idle.sort_by_cached_key(|&(group, ..)| u64::from(Some(group) != self.diagnosis.group));
        let Some(&(group, when, index)) = idle.first() else { return };
        let text = format!(
            "Start returns index {index} in {}, but no server ever gets it from applyCh.",
            log.group_name(group)
        );
        self.add_event(when, Some(group), EventKind::Cause, &text);
        let headline = &mut self.diagnosis.headline;
        *headline = format!(
            "{headline} Meanwhile, {} has not applied index {index}, which Start returned at {}.",
            log.group_name(group),
            seconds(when.at)
        );
    }

    /// Up to 2024, the lab's `key2shard` takes a key's first byte.
    fn owner(&mut self, rpcs: &[&Rpc]) {
        let configuration = rpcs.iter().rev().find_map(|rpc| configuration_in(&rpc.reply.as_ref()?.body));
        if let (Some(op), Some(Configuration { number, shards: Json::List(shards), .. })) =
            (&self.operation.op, configuration)
            && shards.len() == 10
        {
            let shard = usize::from(op.key.bytes().next().unwrap_or_default()) % shards.len();
            let owner = go_text(&shards[shard]);
            self.diagnosis.facts.push(format!(
                "The key is in shard {shard}, which configuration {number} gives to group {owner}."
            ));
        }
    }

    fn last_move(&mut self) {
        let Some(op) = &self.operation.op else { return };
        let Some(arrival) = arrivals(self.log, &op.key, self.log.now).pop() else { return };
        let (name, index) = (self.log.group_name(arrival.group), arrival.delivery.index);
        let text = format!("{name} is the last to receive the key's shard, at index {index}.");
        self.add_event(arrival.delivery.when, Some(arrival.group), EventKind::Entry, &text);
        let is_rejected = self
            .log
            .attempts(self.operation)
            .iter()
            .rev()
            .take(5)
            .any(|rpc| rpc.error().is_some_and(names::says_wrong_group));
        if is_rejected && self.diagnosis.group == Some(arrival.group) {
            self.diagnosis.add_line("ran when the shard arrived", arrival.delivery.place.as_ref());
        }
    }

    /// Whether a leader of this group has answered any caller during the wait.
    fn has_served(&self, group: Option<u32>) -> bool {
        let mut recent = self.log.rpcs.values().filter(|rpc| rpc.sent.at >= self.since);
        recent.any(|rpc| rpc.request.group == group && rpc.reply.is_some() && !rpc.is_from_follower())
    }

    /// Whether the same sender's RPC has succeeded more often than this, and also afterward.
    fn mostly_succeeds(&self, Repeat { last, count, .. }: &Repeat<'_>) -> bool {
        let is_success = |rpc: &&Rpc| {
            let is_same = self.sender_group(rpc) == self.sender_group(last)
                && rpc.request.group == last.request.group
                && rpc.method() == last.method();
            is_same && rpc.sent.at >= self.since && rpc.reply.is_some() && rpc.error().is_none()
        };
        let successes = Vec::from_iter(self.log.rpcs.values().filter(is_success));
        successes.len() > *count && successes.iter().any(|rpc| rpc.sent > last.sent)
    }

    /// A stuck shard usually waits for an RPC between groups, or for one of the controller's.
    fn other_callers(&mut self) {
        let log = self.log;
        let is_other = |rpc: &&Rpc| match log.operations.get(&rpc.request.operation) {
            Some(other) => {
                other.op.is_none() && other.ended == When::NEVER && other.began != self.operation.began
            }
            None => rpc.sender.is_some_and(|id| log.servers[&id].state.is_some()),
        };
        let mut repeats = self.repeats(log.rpcs.values().filter(is_other));
        // Successful polls of the controller are normal.
        let moves_shard = |rpc: &Rpc| names::moves_shard(&rpc.request.method, &rpc.request.args);
        repeats.retain(|one| one.count > 1 && (one.rank() < 4 || moves_shard(one.last)));
        for (nth, repeat) in repeats.iter().take(MAX_REPEATS).enumerate() {
            let sender =
                self.sender_group(repeat.last).map_or("the controller", |group| log.group_name(group));
            self.add_repeat(sender, repeat, EventKind::Message);

            // A caller meets followers on its way to a leader that works.
            let is_on_the_way = repeat.last.is_from_follower() && self.has_served(repeat.last.request.group);
            let is_normal = is_on_the_way || self.mostly_succeeds(repeat);
            if let (0, Some(reply), Some(error)) = (nth, &repeat.last.reply, repeat.last.error())
                && !is_normal
            {
                self.diagnosis.add_line(format!("keeps replying {error} to {sender}"), reply.place.as_ref());
            }
        }
    }

    /// A group that forgets the state of its shards may never serve them, or never send them.
    fn lost_fields(&mut self) {
        let mut comparisons = restores::compare(self.log);
        comparisons.sort_by_cached_key(|one| u64::from(Some(one.server.group) != self.diagnosis.group));
        if let Some(loss) = comparisons.iter().find_map(|one| one.mistakes(self.log, Need::Shards)) {
            loss.add_to(self.log, &mut self.diagnosis);
        }
    }

    /// Shows the server that has applied the most in each group, first for the group concerned.
    fn states(&mut self) {
        const MAX_GROUPS: usize = 3;
        let log = self.log;
        let mut servers = Vec::from_iter(
            log.servers.values().filter(|one| one.state.as_ref().is_some_and(|text| !text.is_empty())),
        );
        servers.retain(|one| log.group_name(one.group).starts_with("group"));
        servers.sort_by_cached_key(|one| {
            (Some(one.group) != self.diagnosis.group, one.group, std::cmp::Reverse(one.index_at(log.now)))
        });
        servers.dedup_by_key(|one| one.group);
        for server in servers.into_iter().take(MAX_GROUPS) {
            self.diagnosis.facts.push(format!(
                "{} has {}.",
                log.server_name(server),
                server.state.as_deref().unwrap_or_default()
            ));
        }
    }
}
