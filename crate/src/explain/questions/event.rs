//! Why did this happen?

use crate::explain::answer::{Answer, Reason};
use crate::explain::evidence::case::Case;
use crate::explain::evidence::leadership;
use crate::explain::laws::Law;
use crate::raft::{AppendRefusal, Event, Lateness, LogIndex, Micros, Node, NodeId, Role, Rule};
use crate::sim::{Address, ClientId, Record, RecordKind, RequestId};

use super::{election, entry, host, late, leader, message, request, vote};

/// Where to look for the causes of an event.
enum Cause {
    Candidacy(NodeId),
    Election,
    EndOfLeadership(NodeId),
    Vote(NodeId),
    Lateness(NodeId, NodeId, Lateness),
    Commit(NodeId, LogIndex),
    Message,
    Request(ClientId, RequestId),
    Host(usize),
}

impl Cause {
    const fn of(record: &Record) -> Option<Self> {
        if let RecordKind::Incident(incident) = record.kind {
            return Some(Self::Host(incident));
        }
        Some(match (record.subject, record.kind) {
            (Some(Address::Replica(who)), RecordKind::Node(event)) => match event {
                Event::BecameCandidate { .. }
                | Event::BecamePreCandidate { .. }
                | Event::HeardNoLeader { .. } => Self::Candidacy(who),
                Event::BecameLeader { .. } => Self::Election,
                Event::BecameFollower { was: Role::Leader, .. }
                | Event::LostQuorum { .. }
                | Event::Resigned { .. } => Self::EndOfLeadership(who),
                Event::VoteGranted { .. }
                | Event::VoteRefused { .. }
                | Event::PreVoteGranted { .. }
                | Event::PreVoteRefused { .. } => Self::Vote(who),
                Event::Committed { index } | Event::HeldBack { index, .. } => Self::Commit(who, index),
                Event::TooLate { from, why } => Self::Lateness(who, from, why),
                _ => return None,
            },
            (_, RecordKind::Ended { .. }) => Self::Message,
            (
                Some(Address::Client(who)),
                RecordKind::Asked { id, .. }
                | RecordKind::Answered { id, .. }
                | RecordKind::OutOfPatience { id },
            ) => Self::Request(who, id),
            _ => return None,
        })
    }
}

/// Whether an event has an explanation beyond its own record.
#[must_use]
pub const fn has_cause(record: &Record) -> bool {
    Cause::of(record).is_some()
}

pub(super) fn explain(case: Case<'_>, number: usize) -> Answer {
    let Some(record) = case.trace.get(number) else {
        return Answer::of("It has not happened yet.");
    };
    let description = case.describe(number);
    let answer = Answer::of(format!("{} ms: {}", record.at, description.text));
    match Cause::of(&record) {
        Some(Cause::Candidacy(who)) => election::started(case, who, number),
        Some(Cause::Election) => {
            answer.because(leader::won(case, number)).because(leadership::ended_before(case, number))
        }
        Some(Cause::EndOfLeadership(who)) => answer.because(leadership::ended_by(case, who, number)),
        Some(Cause::Vote(voter)) => vote::decided(case, voter, number),
        Some(Cause::Lateness(who, from, why)) => match case.cluster.rejects_lost_entries(&record) {
            Some(matched) => answer.because(host::lost_entries(case, (who, from), matched, number)),
            None => {
                let counted = match why {
                    Lateness::NoCandidate { term } => vote::counted(case, from, who, term),
                    _ => None,
                };
                answer.because(counted).because([late::reason(case, number, (who, from), why)])
            }
        },
        Some(Cause::Commit(id, index)) => {
            // The entry's present state no longer explains why it was held back.
            if let RecordKind::Node(Event::HeldBack { .. }) = record.kind
                && (case.committed_term(index).is_some()
                    || case.leader().map(Node::term) != case.led(id, number))
            {
                let law = Law::CopiesAreNotEnough.quote(case.cluster);
                return answer.because(law.map(|law| Reason::of(law).by(Rule::CommitOnlyCurrentTerm)));
            }

            let entry = entry::explain(case, Some(id), index);
            Answer::of(entry.verdict).because(learnt(case, id, number)).because(entry.reasons)
        }
        Some(Cause::Message) => message::ended(case, number).unwrap_or(answer),
        Some(Cause::Request(client, id)) => request::history_index_of(case, client, id)
            .map_or(answer, |position| request::explain(case, client, Some(position))),
        Some(Cause::Host(incident)) => answer.because(
            case.cluster.incidents().get(incident).into_iter().flat_map(|one| host::meaning(case, one)),
        ),
        None => answer.because(log_repair(case, &record)),
    }
}

/// The law behind a follower's rejection or replacement of entries (§5.3).
fn log_repair(case: Case<'_>, record: &Record) -> Option<Reason> {
    let RecordKind::Node(event) = record.kind else { return None };
    let (law, rule) = match event {
        Event::AppendRefused {
            why: AppendRefusal::Missing { .. } | AppendRefusal::Mismatch { .. }, ..
        } => (Law::LogMatching, Rule::ConsistencyCheck),
        Event::Truncated { .. } => (Law::LeadersLogWins, Rule::TruncateOnlyOnConflict),
        _ => return None,
    };
    Some(Reason::of(law.quote(case.cluster)?).by(rule))
}

/// The leader from which a follower got its commit index.
fn learnt(case: Case<'_>, id: NodeId, number: usize) -> Option<Reason> {
    let RecordKind::Node(Event::Committed { .. }) = case.trace.get(number)?.kind else { return None };
    let (_, followed) = case.followed(id, number, Micros::ZERO)?;
    let (leader, term) = followed?;
    let text = format!("{id} took its commit index from {leader}, which it followed in term {term}.");
    Some(Reason::of(text).by(Rule::CommitToLastNewEntry).since(case.moment(number)))
}
