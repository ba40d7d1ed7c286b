//! Who led when, and how the previous leadership ended.

use crate::explain::answer::Reason;
use crate::raft::{Event, Micros, Node, NodeId, Role, Term};
use crate::sim::{HostEvent, Incident, Kind, MessageOutcome, MessageSummary, Record, RecordKind, Replica};

use super::case::{Case, event_of};

/// Messages of a leader. Each resets the receiver's election timer.
pub(crate) const OF_A_LEADER: [Kind; 3] = [Kind::Heartbeat, Kind::Append, Kind::InstallSnapshot];

impl<'a> Case<'a> {
    /// The leader. A replica that has been replaced is not the leader, even if its successor is gone again.
    pub(crate) fn leader(self) -> Option<&'a Node> {
        self.cluster.newest_leader().filter(|leader| !self.is_replaced(leader))
    }

    pub(crate) fn is_replaced(self, leader: &Node) -> bool {
        // Usually nobody is in a later term, which saves the search.
        let term =
            |replica: &Replica| replica.node().map_or_else(|| replica.disk().durable().0.term, Node::term);
        self.cluster.replicas().iter().any(|replica| term(replica) > leader.term())
            && self.later_win(leader.term(), self.trace.len()).is_some()
    }

    /// The last record before `end` in which a replica won a later term than this one.
    pub(crate) fn later_win(self, term: Term, end: usize) -> Option<usize> {
        self.last_before(
            end,
            |record| matches!(record.kind, RecordKind::Node(Event::BecameLeader { term: won, .. }) if won > term),
        )
    }

    /// The record of a replica's last election.
    pub(crate) fn elected(self, id: NodeId) -> Option<usize> {
        self.last_of(id, |event| matches!(event, Event::BecameLeader { .. }))
    }

    /// The term that a replica led at this record, if any.
    pub(crate) fn led(self, who: NodeId, number: usize) -> Option<Term> {
        let begins = |record: &Record| match record.kind {
            RecordKind::Node(Event::BecameLeader { term, .. }) => Some(term),
            _ => None,
        };
        let newest = self.last_before(number, |record| {
            record.subject == Some(who.into()) && (begins(record).is_some() || ends_leadership(record))
        });
        begins(&self.trace.get(newest?)?)
    }

    /// The record that gave a replica the role it had some time before an event, with the leader it followed
    /// and the term.
    pub(crate) fn followed(
        self,
        who: NodeId,
        number: usize,
        before: Micros,
    ) -> Option<(usize, Option<(NodeId, Term)>)> {
        let begins = event_of(who, |event| {
            matches!(
                event,
                Event::LearntLeader { .. }
                    | Event::BecameFollower { .. }
                    | Event::BecameLeader { .. }
                    | Event::BecameCandidate { .. }
            )
        });
        let at = self.at(number);
        let newest = self.last_before(number, |record| record.at.after(before) <= at && begins(record))?;
        let followed = match self.trace.get(newest)?.kind {
            RecordKind::Node(Event::LearntLeader { leader, term }) => Some((leader, term)),
            _ => None,
        };
        Some((newest, followed))
    }
}

/// Whether this record ends a leadership.
pub(crate) const fn ends_leadership(record: &Record) -> bool {
    matches!(
        record.kind,
        RecordKind::Crashed { .. }
            | RecordKind::Node(
                Event::BecameFollower { was: Role::Leader, .. }
                    | Event::LostQuorum { .. }
                    | Event::Resigned { .. }
            )
    )
}

/// Why the leader before an election was deposed, most important reason first. If there has been no election
/// since, `next` is the end of the trace.
pub(crate) fn ended_before(case: Case<'_>, next: usize) -> Vec<Reason> {
    let Some(last) = Leadership::before(case, next) else { return Vec::new() };
    let mut reasons = last.causes();
    reasons.extend(last.ended());
    reasons
}

/// Why a replica lost its leadership in this event.
pub(crate) fn ended_by(case: Case<'_>, who: NodeId, end: usize) -> Vec<Reason> {
    let Some(begun) =
        case.last_before(end, event_of(who, |event| matches!(event, Event::BecameLeader { .. })))
    else {
        return Vec::new();
    };
    let opened = case.origin_of_term(end);
    let by = opened.and_then(|opened| case.subject(opened));
    let last = Leadership { case, who, begun, next: opened.map_or(end, |opened| opened + 1), winner: by };
    let mut reasons = last.causes();
    reasons.extend(last.out_of_reach(end));
    let description = case.describe(end);
    if let Some(by) = by {
        let text = format!("{by} had started that term.{}", relayed(case, who, end, by));
        reasons.push(
            Reason { text, moments: Vec::new(), ..description }
                .since(opened.and_then(|opened| case.moment(opened))),
        );
    } else if reasons.is_empty() {
        reasons.push(description);
    }
    reasons
}

/// Names the message that deposed a leader, if it did not come from the replica that started the term.
fn relayed(case: Case<'_>, who: NodeId, stepped_down: usize, starter: NodeId) -> String {
    match case.message_of(stepped_down) {
        Some(message) if message.from != starter.into() => {
            format!(" {who} learned of it from {}'s {}.", message.from, message.kind.name())
        }
        _ => String::new(),
    }
}

/// A leadership, and the election after it.
#[derive(Clone, Copy)]
struct Leadership<'a> {
    case: Case<'a>,
    who: NodeId,
    /// The record of its election.
    begun: usize,
    /// The record of the next election, or the end of the trace.
    next: usize,
    /// The winner of that election.
    winner: Option<NodeId>,
}

impl<'a> Leadership<'a> {
    fn before(case: Case<'a>, next: usize) -> Option<Self> {
        let elected = |record: &Record| matches!(record.kind, RecordKind::Node(Event::BecameLeader { .. }));
        let begun = case.last_before(next, elected)?;
        Some(Self { case, who: case.subject(begun)?, begun, next, winner: case.subject(next) })
    }

    /// Why it ended, most important reason first.
    fn causes(self) -> Vec<Reason> {
        let mut reasons = Vec::new();
        if let Some(winner) = self.winner {
            reasons.extend(self.handed_over(winner));
            reasons.extend(self.cut_from(winner));
            reasons.extend(self.paused_for(winner));
        }
        reasons.extend(self.held_up());
        reasons.extend(self.not_answered());
        reasons
    }

    /// The record of its end, which may have been after the next election.
    fn end(self) -> Option<usize> {
        self.case.first_between(self.begun..self.case.trace.len(), |record| {
            record.subject == Some(self.who.into()) && ends_leadership(record)
        })
    }

    fn ended(self) -> Option<Reason> {
        let Self { case, who, .. } = self;
        let end = self.end()?;
        let description = case.describe(end);
        let opened = self.opened_by_another(end);
        let by = match opened.and_then(|opened| case.subject(opened)) {
            Some(by) => format!(" {by} had started it.{}", relayed(case, who, end, by)),
            None => String::new(),
        };

        // A leader that never heard of the next one is still its predecessor.
        let text = match (case.record_kind(end)?, end < self.next) {
            (RecordKind::Crashed { .. }, true) => format!("Earlier, {who} was the leader until it crashed."),
            (_, true) => format!("{}{by}", description.text),
            (RecordKind::Node(Event::BecameFollower { .. }), false) => {
                format!("Earlier, {who} was the leader, and found out only later: {}{by}", description.text)
            }
            (_, false) => {
                format!(
                    "Earlier, {who} was the leader, and still acted as one after this election: {}",
                    description.text
                )
            }
        };
        Some(Reason { text, ..description }.since(opened.and_then(|opened| case.moment(opened))))
    }

    /// The candidacy whose term made the leader step down, unless it won the next election.
    fn opened_by_another(self, stepped_down: usize) -> Option<usize> {
        let opened = self.case.origin_of_term(stepped_down)?;
        (self.case.subject(opened) != self.winner).then_some(opened)
    }

    /// The record in which the next winner started its candidacy.
    fn stood(self, winner: NodeId) -> Option<usize> {
        let stands = event_of(winner, |event| matches!(event, Event::BecameCandidate { .. }));
        self.case.last_before(self.next, stands)
    }

    /// Whether the leader handed over to the next one (dissertation §3.10).
    fn handed_over(self, winner: NodeId) -> Option<Reason> {
        let Self { case, who, begun, .. } = self;
        // A transfer target starts its election at once.
        let arrival = self.stood(winner)?.checked_sub(1)?;
        let by_it = event_of(winner, |event| matches!(event, Event::ToldToStand { by, .. } if *by == who));
        case.trace.get(arrival).filter(by_it)?;
        let started = case.transfer_start(arrival, who, winner);
        let started = started.filter(|&started| begun < started).and_then(|started| case.moment(started));
        Some(
            Reason::of(format!("Earlier, {who} was the leader, and transferred leadership to {winner}."))
                .since(started),
        )
    }

    /// Whether the next leader could not hear this one when it stood.
    fn cut_from(self, winner: NodeId) -> Option<Reason> {
        let Self { case, who, begun, .. } = self;
        let stood = self.stood(winner)?;
        let cut = case.unhealed((who, winner), stood)?;

        // A cut explains nothing if the leader was already gone, and had nothing to send.
        let is_of_leader = |message: &MessageSummary| OF_A_LEADER.contains(&message.kind);
        let missed_message = case.lost(who, winner, begun.max(cut)..stood, is_of_leader).is_some();
        if stood < begun || !(missed_message || case.led(who, stood).is_some()) {
            return None;
        }

        let description = case.describe(cut);
        let text =
            format!("Earlier, {who} was the leader, but {winner} could not hear it: {}", description.text);
        Some(Reason { text, ..description })
    }

    /// Whether the leader was paused when the next one stood, and had missed a heartbeat by then.
    fn paused_for(self, winner: NodeId) -> Option<Reason> {
        let Self { case, who, .. } = self;
        let stood = self.stood(winner)?;
        case.led(who, stood)?;

        let at = case.at(stood);
        let heartbeat = case.cluster.replica_config_at(at).settings.heartbeat;
        let silences =
            |one: &Incident| one.event == HostEvent::Paused && one.at.after(heartbeat) < at && at < one.until;
        let pause = case.first_between(self.begun..stood.max(self.begun), |record| {
            case.is_incident(record, who, silences)
        })?;

        let text =
            format!("Earlier, {who} was the leader, but was paused when {winner} started its election.");
        Some(Reason::of(text).since(case.moment(pause)).since(case.moment(stood)))
    }

    /// The cuts and crashes that kept others from answering a leader that stepped down for lack of a quorum.
    fn out_of_reach(self, end: usize) -> Vec<Reason> {
        let Self { case, who, .. } = self;
        let Some(Record { kind: RecordKind::Node(Event::LostQuorum { answered, .. }), .. }) =
            case.trace.get(end)
        else {
            return Vec::new();
        };

        // A fault counts only if it stopped a message that could have led to an answer since the last check.
        let (timeout, _) = case.cluster.election_timeout_of(who, case.at(end));
        let fault = |from: NodeId, to: NodeId| {
            let (_, latency) = case.cluster.latency_between(from.into(), to.into(), case.at(end));
            let lost = case.lost(from, to, self.begun..end, |_| true)?;
            if case.at(lost).after(timeout).after(latency) < case.at(end) {
                return None;
            }
            match case.record_kind(lost)? {
                RecordKind::Ended { how: MessageOutcome::Down, .. } => case.crash_before(lost, to),
                RecordKind::Ended { how: MessageOutcome::Cut, .. } => case.blocking_cut(lost, from, to),
                _ => Some(lost),
            }
        };

        let silent = case.configuration_at(who, end).0.all_voters().without(answered);
        let faults = silent.iter().filter_map(|id| fault(who, id).or_else(|| fault(id, who)));
        faults.map(|number| case.describe(number)).collect()
    }

    /// Whether the leader was silent while it waited for its disk, so that others stood for election.
    fn held_up(self) -> Option<Reason> {
        let Self { case, who, begun, next, .. } = self;
        // Others start an election after an election timeout of silence. A leader sends before and after each
        // wait, so a single wait must last that long, give or take a heartbeat.
        let waited = |stood: Micros| {
            let raft = &case.cluster.replica_config_at(stood).settings;
            let number = case.silence(who, Micros(stood.0.saturating_sub(raft.heartbeat.0)))?;
            let others = case.cluster.replica_config().roster.replicas.iter().filter(|&id| id != who);
            let (timeout, _) = others.map(|id| case.cluster.election_timeout_of(id, stood)).min()?;
            let lasted = case.at(number).after(timeout) <= stood.after(raft.heartbeat);
            (begun <= number && lasted && case.led(who, number).is_some()).then_some(number)
        };

        // Only the candidate that replaced or deposed the leader matters.
        let deposed_by = self.end().and_then(|end| case.subject(case.origin_of_term(end)?));
        let rivals =
            [self.winner, deposed_by].map(|rival| rival.filter(|&rival| rival != who).map(Into::into));
        let stood = case.first_between(begun..next, |record| {
            matches!(record.kind, RecordKind::Node(Event::BecameCandidate { .. }))
                && rivals.contains(&record.subject)
                && waited(record.at).is_some()
        })?;
        let description = case.describe(waited(case.at(stood))?);
        Some(Reason {
            text: format!("Earlier, {who} was the leader, but was silent: {}", description.text),
            ..description
        })
    }

    /// The disk waits that kept others from answering a leader that stepped down for lack of a quorum
    /// (dissertation §6.2).
    fn not_answered(self) -> Vec<Reason> {
        let Self { case, who, .. } = self;
        let Some(end) = self.end() else { return Vec::new() };
        let Some(Record { at, kind: RecordKind::Node(Event::LostQuorum { answered, .. }), .. }) =
            case.trace.get(end)
        else {
            return Vec::new();
        };
        // The check covers one election timeout. A blocked replica answers before and after each write, so a
        // single wait must fill most of that time.
        let (Micros(watched), _) = case.cluster.election_timeout_of(who, at);
        let before = |share: u64| Micros(at.0.saturating_sub(watched / 4 * share));
        let silent = case.configuration_at(who, end).0.all_voters().without(answered);
        let waits = silent.iter().filter_map(|id| {
            let wait = case.silence(id, before(3))?;
            (case.silence(id, before(1)) == Some(wait)).then_some((id, wait))
        });
        waits
            .map(|(id, wait)| {
                let description = case.describe(wait);
                Reason {
                    text: format!(
                        "Earlier, {who} was the leader, but {id} did not answer it: {}",
                        description.text
                    ),
                    ..description
                }
            })
            .collect()
    }
}
