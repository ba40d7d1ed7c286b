//! The evidence for an answer: the cluster's current state and its trace.

use playground_sim::words::list;
use std::ops::Range;

use crate::check::Checker;
use crate::explain::answer::{Reason, RecordedMoment};
use crate::explain::laws::deciding_rule;
use crate::measure::Measurement;
use crate::raft::{Configuration, Event, LogIndex, Micros, Node, NodeId, NodeSet, Rules, Term, majority_of};
use crate::sim::{
    Address, Body, Cluster, Envelope, HostEvent, MessageSummary, Record, RecordKind, Replica, Trace,
};

use super::past;

/// A cluster and the trace of its run.
#[derive(Clone, Copy, Debug)]
pub struct Case<'a> {
    /// The cluster as it is now.
    pub cluster: &'a Cluster,
    /// What has happened so far.
    pub trace: &'a Trace,
    /// The checker that has watched the run, which knows what was committed.
    pub checker: Option<&'a Checker>,
    /// The measurement of the run so far, which only [`Question::Outage`](crate::explain::Question::Outage) needs.
    pub measured: Option<&'a Measurement>,
}

impl<'a> Case<'a> {
    /// A case without a checker or a measurement.
    #[must_use]
    pub const fn of(cluster: &'a Cluster, trace: &'a Trace) -> Self {
        Self { cluster, trace, checker: None, measured: None }
    }

    /// The same case with the checker that has watched the run.
    #[must_use]
    pub const fn with_checker(self, checker: &'a Checker) -> Self {
        Self { checker: Some(checker), ..self }
    }

    /// The term of the first entry committed at an index.
    pub(crate) fn committed_term(self, index: LogIndex) -> Option<Term> {
        self.checker?.committed_term(index)
    }

    pub(crate) const fn rules(self) -> Rules {
        self.cluster.replica_config().rules
    }

    /// A replica that is up.
    pub(crate) fn node(self, id: NodeId) -> Option<&'a Node> {
        self.cluster.replica(id).and_then(Replica::node)
    }

    /// Every replica that is up.
    pub(crate) fn nodes(self) -> impl Iterator<Item = &'a Node> {
        self.cluster.replicas().iter().filter_map(Replica::node)
    }

    pub(crate) fn is_up(self, id: NodeId) -> bool {
        self.node(id).is_some()
    }

    /// The number of the newest matching rare record. Skips appends, commits and client traffic, because a
    /// long run has a million of those and questions are asked repeatedly.
    pub(crate) fn last(self, wanted: impl Fn(&Record) -> bool) -> Option<usize> {
        self.last_before(self.trace.len(), wanted)
    }

    /// Like `last`, but only before record `end`.
    pub(crate) fn last_before(self, end: usize, wanted: impl Fn(&Record) -> bool) -> Option<usize> {
        self.trace.rare(0..end).rev().find(|(_, record)| wanted(record)).map(|(number, _)| number)
    }

    /// The number of the oldest matching rare record in a range.
    pub(crate) fn first_between(
        self,
        numbers: Range<usize>,
        wanted: impl Fn(&Record) -> bool,
    ) -> Option<usize> {
        self.trace.rare(numbers).find(|(_, record)| wanted(record)).map(|(number, _)| number)
    }

    /// The number of the newest matching rare event of a replica.
    pub(crate) fn last_of(self, who: NodeId, wanted: impl Fn(&Event) -> bool) -> Option<usize> {
        self.last(event_of(who, wanted))
    }

    /// The number of the record of a replica's last write at an index, before record `end`.
    pub(crate) fn wrote(self, who: NodeId, index: LogIndex, end: usize) -> Option<usize> {
        let mut writes = self.writes_and_commits(end).filter(|&(_, by, event)| {
            by == who
                && matches!(event, Event::Appended { first, last, .. } if (first..=last).contains(&index))
        });
        writes.next().map(|(number, ..)| number)
    }

    /// Appends and commits before record `end`, newest first: record number, replica and event.
    pub(crate) fn writes_and_commits(self, end: usize) -> impl Iterator<Item = (usize, NodeId, Event)> {
        (0..end).rev().filter_map(move |number| match self.trace.get(number)? {
            Record {
                subject: Some(Address::Replica(by)),
                kind: RecordKind::Node(event @ (Event::Appended { .. } | Event::Committed { .. })),
                ..
            } => Some((number, by, event)),
            _ => None,
        })
    }

    /// Whether a replica ever lost entries, to a leader, in a crash or with its disk.
    pub(crate) fn has_lost(self, id: NodeId) -> bool {
        let loses = |record: &Record| {
            matches!(
                record.kind,
                RecordKind::Crashed { lost: 1.. } | RecordKind::Node(Event::Truncated { .. })
            ) || self.is_incident(record, id, |incident| incident.event.loses_entries())
        };
        self.last(|record| record.subject == Some(id.into()) && loses(record)).is_some()
    }

    /// The number of the newest matching record of any kind before record `end`.
    pub(crate) fn any_before(self, end: usize, wanted: impl Fn(&Record) -> bool) -> Option<usize> {
        (0..end).rev().find(|&number| self.trace.get(number).is_some_and(|record| wanted(&record)))
    }

    /// A moment by the number of its record.
    pub(crate) fn moment(self, event: usize) -> Option<RecordedMoment> {
        let record = self.trace.get(event)?;
        Some(RecordedMoment { at: record.at, event, text: past::quote(&record, self.cluster) })
    }

    /// The time of this record.
    pub(crate) fn at(self, event: usize) -> Micros {
        self.trace.get(event).map_or(Micros::ZERO, |record| record.at)
    }

    /// This record as a reason, with the rule that decided.
    pub(crate) fn describe(self, event: usize) -> Reason {
        let record = self.trace.get(event);
        let text = record.map_or_default(|record| past::quote(&record, self.cluster));
        Reason {
            text: format!("{text}."),
            rule: record.and_then(|record| deciding_rule(&record, self.cluster)),
            moments: Vec::new(),
        }
        .since(self.moment(event))
    }

    /// The reason that a replica is down.
    pub(crate) fn down(self, id: NodeId) -> Reason {
        if let Some(refuses) = self.refuses(id) {
            return refuses;
        }
        let crash = self.crash_before(self.trace.len(), id);
        let since = self.cluster.replica(id).and_then(Replica::down_since).unwrap_or_default();
        Reason::of(format!("{id} has been down since {since} ms."))
            .since(crash.and_then(|crash| self.moment(crash)))
    }

    pub(crate) fn is_cut(self, from: NodeId, to: NodeId) -> bool {
        self.cluster.transport().network.is_cut((from, to))
    }

    /// The reason that a link is cut.
    pub(crate) fn cut(self, from: NodeId, to: NodeId) -> Reason {
        let made = self.cut_before(self.trace.len(), from, to);
        Reason::of(format!("The link from {from} to {to} is cut."))
            .since(made.and_then(|made| self.moment(made)))
    }

    /// The last record before `end` that cuts this link.
    pub(crate) fn cut_before(self, end: usize, from: NodeId, to: NodeId) -> Option<usize> {
        self.last_before(end, |record| match record.kind {
            RecordKind::Link { from: one, to: other, cut: true, both_ways } => {
                (one, other) == (from, to) || both_ways && (one, other) == (to, from)
            }
            RecordKind::CutOff { side } => {
                side.contains(from) != side.contains(to)
                    && !self.cluster.partitions_sparing((from, to)).any(|at| at == record.at)
            }
            _ => false,
        })
    }

    /// The moment of a cut. A partition into several groups has one for each group that it cuts off.
    pub(crate) fn whole_cut(self, cut: usize) -> Vec<RecordedMoment> {
        let is_part = |number: &usize| {
            matches!(self.record_kind(*number), Some(RecordKind::CutOff { .. }))
                && self.at(*number) == self.at(cut)
        };
        if !is_part(&cut) {
            return self.moment(cut).into_iter().collect();
        }

        let first = (0..cut).rev().take_while(is_part).last().unwrap_or(cut);
        (first..self.trace.len()).take_while(is_part).filter_map(|number| self.moment(number)).collect()
    }

    /// The cut that blocked this link at record `end`.
    pub(crate) fn unhealed(self, ends: (NodeId, NodeId), end: usize) -> Option<usize> {
        let (one, other) = ends;
        let cut = self.cut_before(end, one, other)?;
        let heals = |record: &Record| match record.kind {
            RecordKind::Link { from, to, cut: false, both_ways } => {
                (from, to) == ends || both_ways && (to, from) == ends
            }
            RecordKind::HealedAll => true,
            _ => false,
        };
        let regrouped =
            self.cluster.partitions_sparing(ends).any(|at| self.at(cut) < at && at <= self.at(end));
        (!regrouped && self.first_between(cut..end, heals).is_none()).then_some(cut)
    }

    /// The cut that blocked the message of record `lost`: the one in force when it was due, or else when it was sent.
    pub(crate) fn blocking_cut(self, lost: usize, from: NodeId, to: NodeId) -> Option<usize> {
        self.unhealed((from, to), lost).or_else(|| {
            let sent = self.message_of(lost)?.sent;
            let before_sending = self.last_before(lost, |record| record.at <= sent)?;
            self.cut_before(before_sending + 1, from, to)
        })
    }

    /// The start of the transfer whose TimeoutNow arrived in record `arrival`. Another may have begun since it was sent.
    pub(crate) fn transfer_start(self, arrival: usize, leader: NodeId, target: NodeId) -> Option<usize> {
        let sent = self.message_of(arrival)?.sent;
        let starts =
            event_of(leader, |event| matches!(event, Event::TransferStarted { to, .. } if *to == target));
        self.last_before(arrival, |record| record.at <= sent && starts(record))
    }

    /// The record of a long disk wait that blocked a live replica at this time.
    pub(crate) fn silence(self, id: NodeId, at: Micros) -> Option<usize> {
        // The user may have switched blocking off.
        if !self.cluster.replica_config_at(at).sync_blocks {
            return None;
        }
        // A replica waits for one write at a time, and for none after a crash.
        let newest = self.last(|record| {
            record.subject == Some(id.into())
                && record.at <= at
                && matches!(record.kind, RecordKind::HeldUp { .. } | RecordKind::Crashed { .. })
        })?;
        matches!(self.trace.get(newest)?.kind, RecordKind::HeldUp { until } if at < until).then_some(newest)
    }

    /// The matching message in flight between two replicas that arrives first.
    pub(crate) fn under_way(
        self,
        from: impl Into<Address>,
        to: impl Into<Address>,
        wanted: impl Fn(&Envelope) -> bool,
    ) -> Option<&'a Envelope> {
        first_between(self.cluster.under_way(), (from.into(), to.into()), wanted)
    }

    /// The oldest matching message between two replicas that has arrived, but is unread because the
    /// receiver is paused or its disk blocks it.
    pub(crate) fn arrived(
        self,
        from: impl Into<Address>,
        to: NodeId,
        wanted: impl Fn(&Body) -> bool,
    ) -> Option<&'a Envelope> {
        let unread =
            self.cluster.transport().in_flight().filter(|envelope| self.cluster.is_unread(envelope.id));
        first_between(unread, (from.into(), to.into()), |envelope| wanted(&envelope.body))
    }

    /// The reason that such a message is unread.
    pub(crate) fn unread(
        self,
        from: impl Into<Address>,
        to: NodeId,
        wanted: impl Fn(&Body) -> bool,
    ) -> Option<Reason> {
        let first = self.arrived(from, to, wanted)?;
        let (from, kind, when) = (first.from, first.body.kind().name(), self.when(to, Micros::ZERO));
        Some(Reason::of(format!("{from}'s {kind} has arrived at {to}, which reads it {when}.")))
    }

    /// The time of the run at which a replica's clock shows `reading`.
    pub(crate) fn time_of(self, id: NodeId, reading: Micros) -> Micros {
        self.cluster.replica(id).map_or(reading, |replica| replica.time_of(reading))
    }

    /// When a replica's disk is done, if it blocks something that is due at `due` by the replica's clock.
    fn disk_blocks_until(self, id: NodeId, due: Micros) -> Option<Micros> {
        let due = self.time_of(id, due);
        self.cluster.blocked_until(id, due.max(self.cluster.now())).filter(|&done| done > due)
    }

    /// The time at which a replica can do what is due at `due` by its own clock.
    pub(crate) fn earliest(self, id: NodeId, due: Micros) -> Micros {
        self.disk_blocks_until(id, due).unwrap_or_else(|| self.time_of(id, due).max(self.cluster.now()))
    }

    /// That time in words. A write that the user causes meanwhile may block the replica for longer.
    pub(crate) fn when(self, id: NodeId, due: Micros) -> String {
        let earliest = self.earliest(id, due);
        if self.is_paused(id) {
            "after it resumes".into()
        } else if self.disk_blocks_until(id, due).is_some() {
            format!("when its disk is done, at {earliest} ms at the earliest")
        } else {
            format!("at {earliest} ms")
        }
    }

    /// Like `when`, for something that may also happen sooner.
    pub(crate) fn by_when(self, id: NodeId, due: Micros) -> String {
        let latest = if self.is_paused(id) || self.disk_blocks_until(id, due).is_some() {
            ""
        } else {
            " at the latest"
        };
        format!("{}{latest}", self.when(id, due))
    }

    /// The record, in this range, of the last matching message between two replicas that did not arrive.
    pub(crate) fn lost(
        self,
        from: NodeId,
        to: NodeId,
        numbers: Range<usize>,
        wanted: impl Fn(&MessageSummary) -> bool,
    ) -> Option<usize> {
        let is_lost = |record: &Record| {
            record.subject == Some(from.into())
                && matches!(record.kind, RecordKind::Ended { to: receiver, .. } if receiver == to.into())
                && self.cluster.past_messages().of(record).is_some_and(&wanted)
        };
        self.trace.rare(numbers).rev().find(|(_, record)| is_lost(record)).map(|(number, _)| number)
    }

    /// The numbers of this record and all later ones.
    pub(crate) const fn since(self, number: usize) -> Range<usize> {
        number..self.trace.len()
    }

    /// The message that caused a record, if the cluster keeps such messages.
    pub(crate) fn message_of(self, number: usize) -> Option<&'a MessageSummary> {
        self.cluster.past_messages().of(&self.trace.get(number)?)
    }

    /// What a record says.
    pub(crate) fn record_kind(self, number: usize) -> Option<RecordKind> {
        self.trace.get(number).map(|record| record.kind)
    }

    /// The replica that a record is about.
    pub(crate) fn subject(self, number: usize) -> Option<NodeId> {
        match self.trace.get(number)?.subject? {
            Address::Replica(id) => Some(id),
            Address::Client(_) => None,
        }
    }

    /// The record of a replica's last crash before record `end`.
    pub(crate) fn crash_before(self, end: usize, id: NodeId) -> Option<usize> {
        self.last_before(end, |record| {
            record.subject == Some(id.into()) && matches!(record.kind, RecordKind::Crashed { .. })
        })
    }

    /// A replica's configuration at record `end`, and the record in which it took effect unless it is the first.
    pub(crate) fn configuration_at(self, id: NodeId, end: usize) -> (Configuration, Option<usize>) {
        // A configuration is gone if the replica restarted without its entry.
        let mut last_surviving = LogIndex(u64::MAX);
        for (number, record) in self.trace.rare(0..end).rev() {
            match record.kind {
                _ if record.subject != Some(id.into()) => {}
                _ if self
                    .is_incident(record, id, |incident| matches!(incident.event, HostEvent::Rejoined(_))) =>
                {
                    return (Configuration::default(), None);
                }
                RecordKind::Restarted { last, .. } => last_surviving = last_surviving.min(last),
                RecordKind::Node(Event::Configured { index, configuration }) if index <= last_surviving => {
                    return (configuration, Some(number));
                }
                _ => {}
            }
        }
        (self.cluster.replica_config().roster.configuration_of(id), None)
    }
}

/// Among these messages, the matching one between two ends that arrives first.
fn first_between<'a>(
    messages: impl Iterator<Item = &'a Envelope>,
    ends: (Address, Address),
    wanted: impl Fn(&Envelope) -> bool,
) -> Option<&'a Envelope> {
    let between = messages.filter(|envelope| (envelope.from, envelope.to) == ends);
    between.filter(|envelope| wanted(envelope)).min_by_key(|envelope| envelope.arrives)
}

/// Whether a record is such an event of this replica.
pub(crate) fn event_of(who: NodeId, wanted: impl Fn(&Event) -> bool) -> impl Fn(&Record) -> bool {
    move |record| match &record.kind {
        RecordKind::Node(event) => record.subject == Some(who.into()) && wanted(event),
        _ => false,
    }
}

/// "S1, S2 and S3".
pub(crate) fn names(set: NodeSet) -> String {
    listed(set.names())
}

/// "{S1, S2}, {S3, S4} and {S5}".
pub(crate) fn group_names(groups: &[NodeSet]) -> String {
    listed(groups.iter().map(|group| format!("{{{}}}", group.names().join(", "))).collect())
}

fn listed(names: Vec<String>) -> String {
    if names.is_empty() { "nobody".into() } else { list(names) }
}

/// How many voters these are: "2 of 5"; while the configuration is joint "2 of 3 old voters and 1 of 3 new ones".
pub(crate) fn tally(configuration: Configuration, these: NodeSet) -> String {
    let of = |set: NodeSet| format!("{} of {}", these.within(set).len(), set.len());
    if configuration.is_joint() {
        format!("{} old voters and {} new ones", of(configuration.outgoing), of(configuration.voters))
    } else {
        of(configuration.voters)
    }
}

/// How many of them decide: "3"; while the configuration is joint "2 old and 2 new ones".
pub(crate) fn needed(configuration: Configuration, rules: Rules) -> String {
    let of = |set: NodeSet| majority_of(set.len(), rules);
    if configuration.is_joint() {
        format!("{} old and {} new ones", of(configuration.outgoing), of(configuration.voters))
    } else {
        of(configuration.voters).to_string()
    }
}

/// Names the configuration that a replica uses by its entry.
pub(crate) fn configuration_of(node: &Node) -> String {
    configuration_name(node.configured_at())
}

/// Names a configuration by the index of its entry.
pub(crate) fn configuration_name(index: LogIndex) -> String {
    match index {
        LogIndex::ZERO => "the initial configuration".into(),
        index => format!("the configuration of entry {index}"),
    }
}
