//! Pauses, wrong clocks and lost disks, as reasons and as events to explain.

use crate::explain::answer::{Answer, Question, Reason};
use crate::explain::evidence::case::Case;
use crate::explain::evidence::incidents::{JOINING, REPLACE};
use crate::explain::laws::Law;
use crate::raft::{LogIndex, NodeId, NodeSet, ReadWay, Rule};
use crate::scenario::Defense;
use crate::sim::{HostEvent, Incident};

/// What has happened to the hosts of the replicas that a question is about.
pub(super) fn reasons(case: Case<'_>, question: Question) -> Vec<Reason> {
    let about = match question {
        Question::Replica { replica }
        | Question::Election { replica }
        | Question::Vote { voter: replica, .. } => NodeSet::only(replica),
        Question::Entry { .. } | Question::Leader | Question::Request { .. } => {
            case.cluster.replica_config().roster.replicas
        }
        Question::Message { .. } | Question::Event { .. } | Question::Outage => NodeSet::default(),
    };
    let mut reasons = Vec::new();
    for replica in case.cluster.replicas().iter().filter(|one| one.has_had_host_fault()) {
        let id = replica.id();
        if about.contains(id) {
            reasons.extend(case.paused(id).into_iter().chain(case.clock(replica)).chain(case.forgot(id)));
        }
        let Some(leader) = case.leader() else { continue };
        let is_asked_about = match question {
            Question::Replica { replica } => replica == id || replica == leader.id(),
            Question::Entry { .. } | Question::Request { .. } => true,
            _ => false,
        };
        if is_asked_about
            && leader.configuration().members().contains(id)
            && let Some(matched) = case.cluster.lost_match(leader, id)
        {
            reasons.extend(lost_entries(case, (leader.id(), id), matched, case.trace.len()));
        }
    }
    reasons
}

/// Why a follower does not catch up that lost acknowledged entries before record `end`.
pub(super) fn lost_entries(
    case: Case<'_>,
    (leader, follower): (NodeId, NodeId),
    matched: LogIndex,
    end: usize,
) -> [Reason; 2] {
    let loss = case.last_before(end, |record| {
        record.subject == Some(follower.into())
            && case.lost_log(record).is_some_and(|log| matched <= log.last_index())
    });
    let lost = format!(
        "{follower} had acknowledged the entries up to {matched}, and then lost entry {matched}. It rejects every AppendEntries that follows that entry."
    );
    let ignored = format!(
        "{leader} does not lower {follower}'s matchIndex for that, because Raft assumes that a follower keeps what it has acknowledged. So {leader} does not send the lost entries again. {follower} can catch up after the next election, from a snapshot, or if you remove it and add it again."
    );
    [
        Reason::of(lost).since(loss.and_then(|loss| case.moment(loss))),
        Reason::of(ignored).by(Rule::MatchNeverFalls),
    ]
}

/// What does a paused replica wait for?
pub(super) fn waits(case: Case<'_>, id: NodeId) -> Answer {
    let unread = match case.cluster.unread(id) {
        0 => None,
        1 => Some("One message is waiting for it.".to_owned()),
        count => Some(format!("{count} messages are waiting for it.")),
    };
    Answer::of(format!("{id} is paused until it is resumed."))
        .because(case.paused(id))
        .because(unread.map(Reason::of))
}

/// Which assumption of Raft an incident breaks, and what the host does about that.
pub(super) fn meaning(case: Case<'_>, incident: &Incident) -> Vec<Reason> {
    let on = |defense| case.cluster.defenses().on(defense);
    let leases = case.cluster.replica_config_at(incident.at).settings.reads == ReadWay::Lease;
    let forgets = "Raft assumes that a disk keeps what was synced. A replica that has lost an entry can help to elect a leader that lacks it, even if the entry was committed.";
    let forgets_vote = "Without its term and vote, the replica can also vote twice in one term.";
    let quote = |law: Law| Vec::from_iter(law.quote(case.cluster).map(Reason::of));

    let texts: &[&str] = match incident.event {
        HostEvent::Paused
        | HostEvent::Resumed { .. }
        | HostEvent::ClockRuns(_)
        | HostEvent::ClockJumped(_)
            if !leases =>
        {
            return quote(Law::SafeWithoutClocks);
        }
        HostEvent::Paused | HostEvent::Resumed { .. } if on(Defense::ClockRunsInPause) => &[
            "The replica's clock keeps running during a pause, so the pause does not extend a lease (ClockRunsInPause).",
        ],
        HostEvent::Paused | HostEvent::Resumed { .. } => &[
            "The replica counts time in ticks, and a paused process does not tick. So a lease can outlive the pause, while the others may elect a new leader (ClockRunsInPause is off).",
        ],
        HostEvent::ClockRuns(_) => {
            let mut reasons = quote(Law::LeaseMargin);
            reasons.push(Reason::of(
                "If a leader's lease outlasts its followers' promise not to vote, a read can be stale.",
            ));
            return reasons;
        }
        HostEvent::ClockJumped(_) if on(Defense::MonotonicClock) => {
            &["Timers and leases use a monotonic clock, which never jumps (MonotonicClock)."]
        }
        HostEvent::ClockJumped(_) => &[
            "A jump back makes a leader's lease last longer. A jump ahead ends a follower's promise not to vote early (MonotonicClock is off).",
        ],
        HostEvent::Wiped if !on(Defense::RefuseEmptyDisk) => {
            &[forgets, forgets_vote, "It started anyway, because RefuseEmptyDisk is off."]
        }
        HostEvent::Corrupted(_) | HostEvent::Truncated { .. } if !on(Defense::RefuseDamagedLog) => &[
            forgets,
            "It mistook the corruption for a torn write and continued, because RefuseDamagedLog is off.",
        ],
        HostEvent::Wiped | HostEvent::Corrupted(_) | HostEvent::Truncated { .. } | HostEvent::Refused(_) => {
            &[forgets, "So the replica stays down, which the others see as a crash.", REPLACE]
        }
        HostEvent::BackedUp { .. } => &["A backup changes nothing until it is restored."],
        HostEvent::Restored { .. } => &[
            forgets,
            forgets_vote,
            "Nothing on a restored disk shows that it is old. Never restore a single replica: remove it from the configuration, and then let it rejoin with an empty disk, or add a spare. A backup is for a new cluster.",
        ],
        HostEvent::Rejoined(_) if !Law::LeaderCompleteness.holds(case.cluster) => &[],
        HostEvent::Rejoined(_) => {
            &["This is safe, because the replica is not in the committed configuration.", JOINING]
        }
        _ => &[],
    };
    texts.iter().copied().map(Reason::of).collect()
}
