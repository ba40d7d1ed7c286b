//! Where a call is at one moment of its wait. In each function, the first match wins.
//!
//! A request that was retried can be in several places at once. The attempt that has come furthest counts.

use crate::explain::answer::RecordedMoment;
use crate::explain::evidence::case::{Case, names};
use crate::explain::evidence::leadership::ends_leadership;
use crate::explain::evidence::timing::{Timing, ms};
use crate::explain::trouble::cause::CauseKind;
use crate::explain::trouble::diagnosis::Diagnosis;
use crate::explain::trouble::part::RepairPart;
use crate::explain::words::{Tense, sentence};
use crate::raft::{Event, LogIndex, Micros, Node, NodeId, NodeSet, Pace, Role};
use crate::sim::{
    Address, Body, ClientOperation, Envelope, Kind, MessageOutcome, Record, RecordKind, Reply, Wait,
};

use super::Call;
use super::replay::{Attempt, Replay};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Place {
    /// The request or its answer travels between the client and a replica.
    Link,
    Paused,
    NoLeader,
    Queue,
    Disk,
    Majority,
    /// A crash or a cut has ended the last attempt.
    Lost,
    /// A membership change waits for its new voters.
    NewVoters,
}

impl Place {
    /// Words that follow "40% of the time went".
    pub(super) const fn spent_on(self) -> &'static str {
        match self {
            Self::Link => "to the client's messages",
            Self::Paused => "to waiting at a frozen replica",
            Self::NoLeader => "to waiting for a leader",
            Self::Queue => "to waiting in a queue",
            Self::Disk => "to waiting for a disk",
            Self::Majority => "to waiting for a majority",
            Self::Lost => "to waiting after a lost attempt",
            Self::NewVoters => "to waiting for the new voters",
        }
    }

    /// Whether changes of the leader can keep a call here.
    pub(super) const fn needs_leader(self) -> bool {
        matches!(self, Self::NoLeader | Self::Majority | Self::Lost)
    }
}

/// Whole sentences, in the past tense.
#[derive(Clone)]
pub(super) struct Remark {
    pub text: String,
    /// The faults that the text names, each as the part of a repair that ends it.
    pub named: Vec<RepairPart>,
}

impl Remark {
    pub(super) fn new(text: String, named: impl IntoIterator<Item = RepairPart>) -> Self {
        Self { text, named: named.into_iter().collect() }
    }

    pub(super) fn and(mut self, other: Self) -> Self {
        self.named.extend(other.named);
        Self { text: format!("{} {}", self.text, other.text), ..self }
    }
}

/// How far a leader's wait for its followers has come.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum RoundTrip {
    /// The replies are not due yet.
    First,
    /// They are overdue, because messages were lost or delayed.
    Overdue,
}

/// A place, and why the call is there.
pub(super) struct Stay {
    pub place: Place,
    pub why: Remark,
    pub moments: Vec<RecordedMoment>,
    /// What led to an ordinary election: "S1 had crashed". How that election ended is known only later.
    pub before_election: Option<String>,
    pub has_split_vote: bool,
    pub round_trip: Option<RoundTrip>,
}

impl Stay {
    fn new(place: Place, text: String) -> Self {
        Self::with(place, Remark::new(text, None))
    }

    const fn with(place: Place, why: Remark) -> Self {
        Self {
            place,
            why,
            moments: Vec::new(),
            before_election: None,
            has_split_vote: false,
            round_trip: None,
        }
    }

    fn naming(mut self, parts: impl IntoIterator<Item = RepairPart>) -> Self {
        self.why.named.extend(parts);
        self
    }

    fn since(mut self, moments: impl IntoIterator<Item = RecordedMoment>) -> Self {
        self.moments.extend(moments);
        self
    }

    fn and(self, remark: Option<Remark>) -> Self {
        let Some(remark) = remark else { return self };
        Self { why: self.why.and(remark), before_election: None, ..self }
    }
}

/// `now` may be later than the replay's last event.
pub(super) fn of(replay: &Replay, now: Micros) -> Option<Stay> {
    let case = replay.case();
    let diagnosis = Diagnosis::of(case.cluster, case.trace);

    if let Call::Configure { voters, from } = replay.call() {
        return Some(Scene { case, diagnosis, subject: "The change", since: from, now }.change(voters));
    }

    let (operation, attempts) = replay.attempts()?;
    let is_own = replay.call().operation(case.cluster)?.last_request().is_some();
    let subject = if is_own { "The request" } else { "The request for a session" };
    Scene { case, diagnosis, subject, since: operation.asked, now }.request(operation, attempts)
}

struct Scene<'a> {
    case: Case<'a>,
    diagnosis: Diagnosis<'a>,
    /// What waits, as the subject of a sentence.
    subject: &'static str,
    /// When it came to the leader, or else when the call began.
    since: Micros,
    now: Micros,
}

impl Scene<'_> {
    fn request(mut self, operation: &ClientOperation, attempts: &[Attempt]) -> Option<Stay> {
        let (case, cluster) = (self.case, self.case.cluster);
        let is_of = |attempt: &Attempt, envelope: &Envelope| matches!(envelope.body, Body::Request { id, .. } | Body::Answer { id, .. } if id == attempt.id);
        let messages: Vec<&Envelope> = cluster
            .transport()
            .in_flight()
            .filter(|envelope| attempts.iter().any(|one| is_of(one, envelope)))
            .collect();
        let message_of =
            |attempt: &Attempt| messages.iter().copied().find(|envelope| is_of(attempt, envelope));

        let is_final = |envelope: &&&Envelope| {
            matches!(&envelope.body, Body::Answer { reply, .. } if *reply != Reply::Redirect)
                && self.obstacle(envelope).is_none()
        };
        if let Some(answer) = messages.iter().filter(is_final).min_by_key(|answer| answer.arrives) {
            return Some(self.on_link(answer));
        }

        let leader = case.leader().map(Node::id);
        let to_leader = || attempts.iter().filter(|attempt| Some(attempt.to) == leader);
        let wait_of = |attempt: &Attempt| cluster.replica(attempt.to)?.waits_for(attempt.id);
        let is_coming = |attempt: &&Attempt| {
            message_of(attempt)
                .is_some_and(|message| message.id == attempt.message && self.obstacle(message).is_none())
        };
        let held = to_leader().find(|attempt| wait_of(attempt).is_some());
        let attempt = held.or_else(|| to_leader().find(is_coming)).or(attempts.last())?;
        self.since = attempt
            .sent
            .after(cluster.latency_between(operation.client.into(), attempt.to.into(), attempt.sent).1);

        let stay = match (wait_of(attempt), message_of(attempt)) {
            (Some(wait), _) => self.at_replica(attempt.to, Some(wait))?,
            (None, Some(message)) if cluster.is_unread(message.id) => self.at_replica(attempt.to, None)?,
            (None, Some(message)) => match self.obstacle(message) {
                Some(how) => self.lost(operation, attempt, stopped_by(how, operation, attempt)),
                None => {
                    self.on_link(message).and(self.diagnosis.leader.is_none().then(|| self.cause()).flatten())
                }
            },
            (None, None) if operation.is_held_back() => self.held_back(operation),
            (None, None) => self.ended(operation, attempt),
        };

        // Whatever holds the request, it cannot get to the leader from there.
        let client = operation.client;
        let out_of_reach = self
            .diagnosis
            .leader
            .map(Node::id)
            .filter(|&leader| cluster.transport().network.separates(client.into(), leader.into()));
        let Some(leader) = out_of_reach else { return Some(stay) };
        let cut_off =
            Remark::new(format!("{client} was cut off from {leader}, the leader."), [RepairPart::Heal]);

        // At these places, the stay's own sentence would tell of the same cut.
        Some(match stay.place {
            Place::Lost | Place::NoLeader => Stay { why: cut_off, ..stay },
            _ => stay.and(Some(cut_off)),
        })
    }

    /// Why a message in flight will not arrive, as things stand.
    fn obstacle(&self, message: &Envelope) -> Option<MessageOutcome> {
        let cluster = self.case.cluster;
        if cluster.is_unread(message.id) {
            return None;
        }

        let is_cut = cluster.transport().network.blocks(message.from, message.to);
        let is_down = matches!(message.to, Address::Replica(to) if !self.case.is_up(to));
        message.doom.or(is_cut.then_some(MessageOutcome::Cut)).or(is_down.then_some(MessageOutcome::Down))
    }

    fn on_link(&self, message: &Envelope) -> Stay {
        let what = match message.body {
            Body::Answer { reply: Reply::Redirect, .. } => "A redirect",
            Body::Answer { .. } => "The answer",
            _ => self.subject,
        };
        let (from, to, took) = (message.from, message.to, ms(Micros(message.arrives.0 - message.sent.0)));
        Stay::new(Place::Link, format!("{what} needed {took} to cross the link from {from} to {to}."))
    }

    fn held_back(&self, operation: &ClientOperation) -> Stay {
        if self.diagnosis.leader.is_none() {
            return self.without_leader();
        }
        let client = operation.client;
        let text = format!("{} was redirected again and again, so {client} held it back.", self.subject);
        Stay::new(Place::Queue, text).and(self.cause())
    }

    /// The attempt is neither on its way nor at its replica.
    fn ended(&self, operation: &ClientOperation, attempt: &Attempt) -> Stay {
        let (case, to) = (self.case, attempt.to);
        let later = || case.trace.rare(case.since(attempt.record));

        let is_its_message = |record: &Record| {
            let answers = || case.cluster.past_messages().of(record)?.answers;
            record.message == Some(attempt.message) || answers() == Some(attempt.id)
        };
        let lost_message = later().find_map(|(number, record)| match record.kind {
            RecordKind::Ended { kind: Kind::Request | Kind::Answer, how, .. } if is_its_message(record) => {
                Some((number, stopped_by(how, operation, attempt)))
            }
            _ => None,
        });
        let forgotten = || {
            later().find_map(|(number, record)| match record.kind {
                _ if record.subject != Some(to.into()) => None,
                RecordKind::Crashed { .. } => Some((
                    number,
                    (format!("{to} crashed before it answered"), Some(RepairPart::Restart(to))),
                )),
                RecordKind::Node(Event::Installed { .. }) => {
                    Some((number, (format!("{to} dropped the request when it installed a snapshot"), None)))
                }
                _ => None,
            })
        };

        match lost_message.or_else(forgotten) {
            Some((number, end)) => self.lost(operation, attempt, end).since(case.moment(number)),
            None => self.lost(operation, attempt, (format!("{to} did not answer"), None)),
        }
    }

    /// The wait for a retry counts toward whatever ended the attempt.
    fn lost(&self, operation: &ClientOperation, attempt: &Attempt, (end, named): End) -> Stay {
        // No other attempt could have succeeded either.
        if self.diagnosis.cause.lacks_majority()
            && let Some(cause) = self.cause()
        {
            return Stay::with(Place::Lost, cause).since(self.faults());
        }

        let will_retry = self.case.cluster.clients().asks_again_at(attempt.id).is_some();
        let then = if will_retry { "was waiting to retry" } else { "did not retry" };
        Stay::new(Place::Lost, format!("{end}, and {} {then}.", operation.client))
            .naming(named)
            .and(self.cause())
    }

    /// `wait` is `None` if the replica has yet to read the request.
    fn at_replica(&self, id: NodeId, wait: Option<Wait>) -> Option<Stay> {
        let (case, subject) = (self.case, self.subject);
        let node = case.node(id)?;

        if let Some(stay) = self.blocked(id) {
            return Some(stay);
        }
        if let Some(target) = node.transfer_target().filter(|_| matches!(wait, Some(Wait::Leader))) {
            return Some(self.transfer(id, target));
        }

        Some(match wait {
            None => self.at_disks(NodeSet::only(id)),
            Some(Wait::Leader | Wait::OtherLeader) => self.at_follower(id),
            Some(Wait::Entry { term, .. }) if node.role() != Role::Leader || node.term() != term => {
                let text = format!(
                    "{subject} waited at {id}, which had lost its leadership before it could commit."
                );
                Stay::new(Place::Majority, text).and(self.cause().or_else(|| self.fault_sentence()))
            }
            Some(Wait::Entry { index, .. }) => self.at_leader(node, Some(index)),
            Some(Wait::Read(_)) => self.at_leader(node, None),
        })
    }

    /// A replica that does nothing at all.
    fn blocked(&self, id: NodeId) -> Option<Stay> {
        if let Some(pause) = self.case.paused(id) {
            let text = format!("{} waited at {id}, which was frozen.", self.subject);
            return Some(
                Stay::new(Place::Paused, text).naming([RepairPart::Resume(id)]).since(pause.moments),
            );
        }
        self.case.cluster.is_blocked_by_disk(id).then(|| self.at_disks(NodeSet::only(id)))
    }

    fn transfer(&self, leader: NodeId, target: NodeId) -> Stay {
        let text =
            format!("{} waited while {leader} tried to transfer leadership to {target}.", self.subject);
        Stay::new(Place::Queue, text).and(self.fault_sentence())
    }

    fn at_disks(&self, replicas: NodeSet) -> Stay {
        let cluster = self.case.cluster;

        // A write that has begun stays slow, even if the disk is faster by now.
        let write =
            |id| cluster.replica_config().sync_at(id).max(cluster.replica_config_at(self.since).sync_at(id));
        let longest = replicas.iter().map(write).max().filter(|&time| time > Micros::ZERO);
        let took = longest.map_or_default(|time| format!(", where a write took {}", ms(time)));

        let disks = if replicas.len() == 1 { "disk" } else { "disks" };
        Stay::new(
            Place::Disk,
            format!("{} waited for the {disks} of {}{took}.", self.subject, names(replicas)),
        )
        .naming([RepairPart::FastDisks])
    }

    /// The replica knows no leader to which it could redirect the client.
    fn at_follower(&self, id: NodeId) -> Stay {
        let Some(leader) = self.diagnosis.leader.map(Node::id) else { return self.without_leader() };

        let is_cut = self.case.is_cut(leader, id);
        let how = if is_cut { "was cut off from" } else { "had not heard from" };
        let text = format!("{} waited at {id}, which {how} {leader}, the leader.", self.subject);
        let cut = is_cut.then(|| self.case.cut(leader, id).moments);
        let stay = Stay::new(Place::NoLeader, text).naming(is_cut.then_some(RepairPart::Heal));
        stay.since(cut.into_iter().flatten()).and(self.cause())
    }

    fn without_leader(&self) -> Stay {
        if let Some(cause) = self.cause() {
            return Stay::with(Place::NoLeader, cause).since(self.faults());
        }

        let ((before, named), moment) = self.last_leader();
        let mut stay = Stay::new(Place::NoLeader, format!("{before}.")).naming(named).since(moment);
        stay.before_election = Some(before);
        stay.has_split_vote = self.diagnosis.cause.kind == CauseKind::SplitVote;
        stay
    }

    /// What became of the last leader.
    fn last_leader(&self) -> (End, Vec<RecordedMoment>) {
        let case = self.case;
        let won = case.last(|record| matches!(record.kind, RecordKind::Node(Event::BecameLeader { .. })));
        let Some((won, id)) = won.and_then(|won| Some((won, case.subject(won)?))) else {
            return (("The cluster had yet to elect its first leader".into(), None), Vec::new());
        };

        let end = case.first_between(case.since(won), |record| {
            record.subject == Some(id.into()) && ends_leadership(record)
        });
        let Some(end) = end else {
            let (state, named) = match case.is_paused(id) {
                true => ("was frozen", RepairPart::Resume(id)),
                false => ("was cut off from the majority", RepairPart::Heal),
            };
            return ((format!("The leader {id} {state}"), Some(named)), self.faults());
        };

        let how = match case.record_kind(end) {
            Some(RecordKind::Crashed { .. }) => "had crashed",
            Some(RecordKind::Node(Event::LostQuorum { .. })) => "had lost its majority and stepped down",
            Some(RecordKind::Node(Event::Resigned { .. })) => "had stepped down",
            _ => "had stepped down for a later term",
        };
        let named = matches!(case.record_kind(end), Some(RecordKind::Crashed { .. }))
            .then_some(RepairPart::Restart(id));
        ((format!("{id} {how}"), named), case.moment(end).into_iter().collect())
    }

    /// The call waits for the entry at `index`, or else for a round of heartbeats.
    fn at_leader(&self, leader: &Node, index: Option<LogIndex>) -> Stay {
        let (case, subject, id) = (self.case, self.subject, leader.id());
        let reached = self.diagnosis.links.reached_from(id);

        if !case.suffice(leader, reached) {
            let own = format!("{subject} waited at {id}, which could not reach a majority.");
            let trouble = self.diagnosis.cause;
            let says_it_all = trouble.lacks_majority() || trouble.kind == CauseKind::BlockingLeader;
            let stay = match self.cause() {
                Some(cause) if says_it_all => Stay::with(Place::Majority, cause),
                cause => Stay::new(Place::Majority, own).and(cause.or_else(|| self.fault_sentence())),
            };
            return stay.since(self.faults());
        }
        if case.is_replaced(leader) {
            return Stay::new(
                Place::Majority,
                format!("{subject} waited at {id}, which had been replaced as leader."),
            );
        }

        let stay = index.and_then(|index| self.before_majority(leader, reached, index));
        stay.unwrap_or_else(|| self.for_replies(leader, reached))
    }

    /// What keeps an entry from the followers, if it is more than the network.
    fn before_majority(&self, leader: &Node, reached: NodeSet, index: LogIndex) -> Option<Stay> {
        let (case, cluster, subject, id) = (self.case, self.case.cluster, self.subject, leader.id());
        let those = |wanted: &dyn Fn(&Node) -> bool| -> NodeSet {
            self.diagnosis.links.nodes(reached).filter(|node| wanted(node)).map(Node::id).collect()
        };

        let has_entry = |node: &Node| node.log().term_at(index) == leader.log().term_at(index);
        let durable = those(&|node| has_entry(node) && node.last_durable() >= index);
        let writing =
            those(&|node| has_entry(node) || cluster.is_blocked_by_disk(node.id())).without(durable);
        if !case.suffice(leader, durable) && case.suffice(leader, durable.with(writing)) {
            return Some(self.at_disks(writing.within(leader.configuration().all_voters())));
        }

        let progress = |node: &Node| leader.progress(node.id()).filter(|_| node.id() != id);
        let behind = those(&|node| {
            progress(node).is_some_and(|one| {
                let is_probed = !matches!(one.pace, Pace::Replicate { .. }) && !has_entry(node);
                one.matched < leader.commit_index() && (is_probed || one.next <= leader.commit_index())
            })
        });
        if !case.suffice(leader, reached.without(behind)) {
            let text =
                format!("{subject} waited for a majority, which needed {} to catch up first.", names(behind));
            return Some(
                Stay::new(Place::Majority, text).and(self.cause().or_else(|| self.fault_sentence())),
            );
        }

        let is_held_up = |node: &Node| {
            progress(node).is_some_and(|one| one.next <= index && matches!(one.pace, Pace::Replicate { .. }))
        };
        if case.suffice(leader, reached.without(those(&is_held_up))) {
            return None;
        }

        let settings = &cluster.replica_config().settings;
        let limit = match (settings.max_batch, settings.window) {
            (1, 1) => "one entry".to_owned(),
            (batch, 1) => format!("{batch} entries"),
            (1, window) => format!("{window} entries"),
            (batch, window) => format!("{window} messages of {batch} entries"),
        };
        let text = format!(
            "{subject} waited in {id}'s queue behind other entries. {id} sends at most {limit} per round trip."
        );

        // The other causes explain why the queue moves slowly.
        let is_backlog = self.diagnosis.cause.kind == CauseKind::Backlog;
        Some(
            Stay::new(Place::Queue, text)
                .naming([RepairPart::LargeBatches])
                .and(self.cause().filter(|_| !is_backlog)),
        )
    }

    /// A leader that reaches a majority waits for its replies.
    fn for_replies(&self, leader: &Node, reached: NodeSet) -> Stay {
        let (case, cluster, id) = (self.case, self.case.cluster, leader.id());
        let waited =
            |why: &str| Stay::new(Place::Majority, format!("{} waited for a majority: {why}.", self.subject));

        let trip_among = |replicas| Timing { cluster, replicas }.majority_trip(id);
        let Some(trip) = trip_among(reached) else { return waited(&format!("{id} had yet to commit it")) };

        if self.now > self.since.after(trip.max) {
            let overdue = |why: &str| Stay { round_trip: Some(RoundTrip::Overdue), ..waited(why) };

            if let Some(lost) = self.last_loss(id, reached) {
                let stay = overdue(&format!("messages were lost, and {id} had to send them again"));
                let stay = stay.naming([RepairPart::EndLoss]).since(case.moment(lost));
                return stay.and(self.fault_sentence().or_else(|| self.cause()));
            }
            if let Some(took) = self.longest_delay(id, reached) {
                return overdue(&format!("a message between {id} and a follower took {}", ms(took)));
            }
        }

        let has_disks =
            reached.iter().any(|one| one != id && cluster.replica_config().sync_at(one) > Micros::ZERO);
        let writes = if has_disks { ", with their disk writes," } else { "" };
        let stay = waited(&format!(
            "a round trip from {id} to its followers{writes} took about {}",
            ms(trip.mean())
        ));
        let stay = Stay { round_trip: Some(RoundTrip::First), ..stay };

        // A fault matters if it has taken a quicker follower away, or if the first round trip will probably fail.
        let is_slower = trip_among(leader.configuration().members()).is_some_and(|best| best < trip);
        let has_fault = is_slower || self.diagnosis.cause.kind == CauseKind::Loss;
        stay.and(has_fault.then(|| self.fault_sentence()).flatten())
    }

    /// The record of the last message between a leader and these followers that was lost while the call waited.
    fn last_loss(&self, leader: NodeId, followers: NodeSet) -> Option<usize> {
        let records = self.case.trace.rare(self.case.since(0)).rev();
        let mut recent = records.take_while(|(_, record)| record.at >= self.since);

        recent.find_map(|(number, record)| match (record.subject?, record.kind) {
            (
                from,
                RecordKind::Ended { kind: Kind::Append | Kind::Heartbeat | Kind::AppendAnswer, to, .. },
            ) => is_between([from, to], leader, followers).then_some(number),
            _ => None,
        })
    }

    /// The longest time that such a message in flight takes, if that is more than its link's latency now.
    fn longest_delay(&self, leader: NodeId, followers: NodeSet) -> Option<Micros> {
        let cluster = self.case.cluster;
        let delays =
            cluster.transport().in_flight().filter_map(|&Envelope { from, to, sent, arrives, .. }| {
                let (_, usual) = cluster.latency_between(from, to, Micros::NEVER);
                let took = Micros(arrives.0.saturating_sub(sent.0));
                (took > usual && is_between([from, to], leader, followers)).then_some(took)
            });
        delays.max()
    }

    fn change(&self, voters: NodeSet) -> Stay {
        let case = self.case;
        let Some(leader) = case.leader() else { return self.without_leader() };
        let id = leader.id();
        let reached = self.diagnosis.links.reached_from(id);

        if let Some(stay) = self.blocked(id) {
            return stay;
        }
        if let Some(target) = leader.transfer_target() {
            return self.transfer(id, target);
        }
        if !case.suffice(leader, reached) || leader.configured_at() > leader.commit_index() {
            return self.at_leader(leader, Some(leader.configured_at()));
        }

        // A new leader starts a change only once it has committed an entry of its own.
        if !leader.accepts_changes() {
            return self.at_leader(leader, Some(leader.log().last_index()));
        }

        let new = voters.without(leader.configuration().voters);
        let down: NodeSet = new.iter().filter(|&one| !case.is_up(one)).collect();
        let frozen: NodeSet = new.iter().filter(|&one| case.is_paused(one)).collect();
        let is_behind =
            |&one: &NodeId| leader.progress(one).is_none_or(|one| one.matched < leader.commit_index());

        let states = [
            (down, "down".to_owned(), down.iter().map(RepairPart::Restart).collect()),
            (frozen, "frozen".to_owned(), frozen.iter().map(RepairPart::Resume).collect()),
            (new.without(reached), format!("cut off from {id}, the leader"), vec![RepairPart::Heal]),
            (new.iter().filter(is_behind).collect(), "still catching up".to_owned(), Vec::new()),
            (new, "catching up too slowly".to_owned(), Vec::new()),
        ];
        let Some((late, state, named)) = states.into_iter().find(|(late, ..)| !late.is_empty()) else {
            return Stay::new(Place::Queue, format!("{id} led, but had not started this change."));
        };

        let (noun, verb) = if late.len() == 1 { ("voter", "was") } else { ("voters", "were") };
        let text = format!("The new {noun} {} {verb} {state}.", names(late));
        let crashes = down.iter().flat_map(|one| case.down(one).moments);
        Stay::new(Place::NewVoters, text).naming(named).since(crashes)
    }

    /// The cluster's cause, if it will not end by itself.
    fn cause(&self) -> Option<Remark> {
        let Diagnosis { cause, links, .. } = &self.diagnosis;
        let mut text = cause.is_lasting().then(|| sentence(&self.diagnosis.clause(Tense::Past)))?;

        let timing = Timing { cluster: self.case.cluster, replicas: links.running };
        let trip = cause.replicas.iter().filter_map(|id| timing.majority_trip(id)).min();
        if let Some(trip) = trip.filter(|_| cause.kind == CauseKind::SlowVotes) {
            text = format!("{text} A round trip to a majority took about {}.", ms(trip.mean()));
        }

        let setting = match cause.kind {
            CauseKind::SlowVotes | CauseKind::SimilarTimeouts | CauseKind::Latency => {
                Some(RepairPart::ElectionTimeout(self.diagnosis.timeout().0))
            }
            CauseKind::Backlog => Some(RepairPart::LargeBatches),
            _ => None,
        };
        Some(Remark::new(text, RepairPart::ending(cause.faults).into_iter().chain(setting)))
    }

    fn fault_sentence(&self) -> Option<Remark> {
        let faults = self.diagnosis.cause.faults;
        let words = self.diagnosis.fault_words(faults, Tense::Past);
        (!words.is_empty()).then(|| Remark::new(sentence(&words), RepairPart::ending(faults)))
    }

    /// The crashes, freezes and cuts that are in force.
    fn faults(&self) -> Vec<RecordedMoment> {
        let case = self.case;
        let members = self.diagnosis.links.configuration.members();
        let stop = |id| if case.is_up(id) { case.paused(id) } else { Some(case.down(id)) };

        let mut moments: Vec<RecordedMoment> =
            members.iter().filter_map(stop).flat_map(|stop| stop.moments).collect();
        let cuts = members.links().filter(|&(from, to)| case.is_cut(from, to));
        let last_cut = cuts.filter_map(|(from, to)| case.cut_before(case.trace.len(), from, to)).max();
        moments.extend(last_cut.into_iter().flat_map(|cut| case.whole_cut(cut)));
        moments
    }
}

/// The clause for what has ended an attempt or a leadership, and the repair of the fault that it names.
pub(super) type End = (String, Option<RepairPart>);

/// Why a message of this attempt did not arrive.
fn stopped_by(how: MessageOutcome, operation: &ClientOperation, &Attempt { to, .. }: &Attempt) -> End {
    let client = operation.client;
    match how {
        MessageOutcome::Down => {
            (format!("The request went to {to}, which was down"), Some(RepairPart::Restart(to)))
        }
        MessageOutcome::Cut => (format!("{client} was cut off from {to}"), Some(RepairPart::Heal)),
        _ => (format!("A message between {client} and {to} was dropped"), Some(RepairPart::EndLoss)),
    }
}

/// Whether one end of a message is the leader, and the other is one of these replicas.
fn is_between(ends: [Address; 2], leader: NodeId, replicas: NodeSet) -> bool {
    let is_among = |end: &Address| matches!(*end, Address::Replica(id) if replicas.contains(id));
    ends.contains(&leader.into()) && ends.iter().all(is_among)
}
