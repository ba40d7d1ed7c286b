//! Why was a late message ignored?

use crate::explain::answer::Reason;
use crate::explain::evidence::case::Case;
use crate::explain::evidence::leadership::ends_leadership;
use crate::raft::{Event, Lateness, NodeId};
use crate::sim::RecordKind;

/// Compares what the message is about with the state in which it arrived.
pub(super) fn reason(case: Case<'_>, number: usize, (who, from): (NodeId, NodeId), why: Lateness) -> Reason {
    let text = match why {
        Lateness::NoCandidate { term } => {
            format!("{from} answered in term {term}, but {who} was no longer a candidate.")
        }
        Lateness::NoPreCandidate { asked } => {
            format!("{from} said whether {who} would win term {asked}, but that pre-vote was over.")
        }
        Lateness::OldAnswer { theirs, mine } => {
            format!("{from} answered a message from term {theirs}, but {who} was in term {mine}.")
        }
        Lateness::OldRequest { theirs, mine } => {
            format!("{from} sent it in term {theirs}, and {who} was in term {mine}.")
        }
        Lateness::NoLeader { deposed: true } if !was_deposed(case, who, number) => {
            return Reason::of(format!("{who} no longer led."));
        }
        Lateness::NoLeader { deposed: true } => format!("A later term had deposed {who}."),
        Lateness::NoLeader { deposed: false } => format!("{who} no longer led that term."),
        Lateness::NoMember => format!("{from} was no longer a member."),
        Lateness::Overtaken { index, matched } => format!(
            "{from} acknowledged entries up to {index}, but had already confirmed those up to {matched}."
        ),
        Lateness::OldRefusal { previous } => {
            format!(
                "{from} rejected the entries after {previous}, but {who} had already moved on from that point."
            )
        }
        Lateness::OldPart { index } => {
            format!("{from} repeated its answer to a chunk of the snapshot up to entry {index}.")
        }
    };
    Reason { rule: case.describe(number).rule, ..Reason::of(text) }
}

/// Whether a later term ended a replica's last leadership. It may have crashed or stepped down before it heard of one.
fn was_deposed(case: Case<'_>, who: NodeId, before: usize) -> bool {
    let end =
        case.last_before(before, |record| record.subject == Some(who.into()) && ends_leadership(record));
    matches!(end.and_then(|end| case.record_kind(end)), Some(RecordKind::Node(Event::BecameFollower { .. })))
}
