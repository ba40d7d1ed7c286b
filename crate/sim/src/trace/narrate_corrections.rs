//! Sentences for records whose usual sentence would claim too much. Stored goals still match the usual one.

use crate::raft::{Event, Impossibility, Lateness};
use crate::scenario::Address;
use crate::sim::cluster::Cluster;
use crate::sim::cluster::incident::HostEvent;
use crate::sim::network::envelope::RequestId;

use super::record::{Answered, Record, RecordKind};

pub(crate) fn corrected(record: &Record, cluster: &Cluster) -> Option<String> {
    let who = record.subject?;
    Some(match record.kind {
        RecordKind::Node(Event::Truncated { from, last }) => {
            // Matching entries are skipped, so the message conflicts exactly if it has an entry at that index.
            let conflicts = cluster.past_messages().of(record)?.covers(from);
            match (conflicts, from == last) {
                (true, true) => return None,
                // The leader may have no entries at the later indexes.
                (true, false) => format!(
                    "{who} removes entries {from} to {last}: entry {from} conflicts with the leader's"
                ),
                (false, true) => format!(
                    "{who} removes entry {from}, although it does not conflict with the leader's message"
                ),
                (false, false) => format!(
                    "{who} removes entries {from} to {last}, although they do not conflict with the leader's message"
                ),
            }
        }
        // With a rule off or a disk lost, a term can have two leaders.
        RecordKind::Node(Event::Impossible { from, why: Impossibility::SecondLeader }) => {
            format!("{who} ignores a message from {from}: its term already has another leader")
        }
        // The entries that filled the gap may have been sent earlier, and overtaken.
        RecordKind::Node(Event::TooLate { from, why: Lateness::OldRefusal { .. } })
            if cluster.rejects_lost_entries(record).is_none() =>
        {
            format!("{who} ignores {from}'s late rejection: it is out of date")
        }
        RecordKind::Node(Event::LostQuorum { term, answered }) if answered.is_empty() => {
            format!("{who} steps down in term {term}: no voter answered within an election timeout")
        }
        RecordKind::Node(Event::DoesNotStand) if has_rejoined(record, cluster) => {
            format!("{who} does not start an election: it is not a voter, or is still catching up")
        }
        RecordKind::Answered { by, id, how: Answered::Again } if has_given_up(record, id, cluster) => {
            format!("{by}'s answer reaches {who}, which has given up on that write")
        }
        // The first answer may have come from another replica.
        RecordKind::Answered { by, how: Answered::Again, .. } => {
            format!("{by}'s answer reaches {who}, which already has one")
        }
        _ => return None,
    })
}

fn has_given_up(record: &Record, id: RequestId, cluster: &Cluster) -> bool {
    matches!(record.subject, Some(Address::Client(client)) if cluster.clients().has_given_up(client, id))
}

fn has_rejoined(record: &Record, cluster: &Cluster) -> bool {
    cluster.incidents().iter().any(|incident| {
        matches!(incident.event, HostEvent::Rejoined(_))
            && record.subject == Some(incident.replica.into())
            && incident.at <= record.at
    })
}
