//! Claims about what a replica waits for, and what ended its wait for a leader.

use raft_playground::raft::{Event, NodeId, NodeSet};
use raft_playground::sim::{Kind, RecordKind};

use super::{Claim, Said};
use crate::pattern::{Found, find};

pub(super) const CLAIMS: &[Claim] = &[
    ("it heard nothing from a leader for its election timeout, # ms", |said, found| {
        timer_lasted(said, found.numbers[0])
    }),
    ("there was no leader yet, and its election timeout of # ms", |said, found| {
        let (_, step) = steps_then(said)?.next()?;
        Some(said.witness.steps[step - 1].newest_led_term == 0 && timer_lasted(said, found.numbers[0])?)
    }),
    ("its election timer was forced to expire", |said, _| {
        let (id, end) = steps_then(said)?.last()?;
        Some(said.witness.records.iter().any(|&(record, step)| {
            step <= end && record.subject == Some(id.into()) && record.kind == RecordKind::TimedOut
        }))
    }),
    ("$ told it to", |said, _| Some(steps_then(said)?.any(|(_, step)| reads(said, step, Kind::TimeoutNow)))),
    ("a majority would vote for it", had_pre_votes),
    ("it had counted enough pre-votes", had_pre_votes),
    ("$ is not a voter in *, so it has no election timer", |said, found| {
        Some(!said.now(found.ids[0]).configuration.all_voters().contains(found.ids[0]))
    }),
    ("$ is waiting to be added: ", |said, found| {
        Some(!said.now(found.ids[0]).configuration.members().contains(found.ids[0]))
    }),
    ("It is sent once it is durable: $'s disk is ready at # ms", is_writing),
    ("$'s vote is sent once it is durable: its disk is ready at # ms", is_writing),
    ("$ counts its own copy when that is durable: its next write is at # ms", is_writing),
    ("$ has it, and answers when it is on its disk: the next write is durable at # ms", is_writing),
    ("waiting until a quorum has answered the heartbeats of round #: ", |said, found| {
        let round = |id| Some(said.node(id)?.pending_reads().next()?.1?.1.0);
        Some(!said.replicas(|id| round(id) == Some(found.numbers[0])).is_empty())
    }),
    ("so followers rejected # in the last second", |said, found| {
        let recent =
            said.witness.records.iter().filter(|(record, _)| record.at.0 + 1_000_000 >= said.cluster.now().0);
        let rejections =
            recent.filter(|(record, _)| matches!(record.kind, RecordKind::Node(Event::AppendRefused { .. })));
        Some(rejections.count() as u64 >= found.numbers[0])
    }),
];

/// For a sentence "150.000 ms: S1 …", that replica with each step at that time.
fn steps_then(said: &Said<'_>) -> Option<impl Iterator<Item = (NodeId, usize)>> {
    let found = find(" # ms: $", &format!(" {}", said.text))?;
    let [start, end] = [found.numbers[0], found.numbers[0] + 1]
        .map(|at| said.witness.steps.partition_point(|step| step.at.0 < at));
    Some((start.max(1)..end).map(move |step| (found.ids[0], step)))
}

fn timer_lasted(said: &Said<'_>, length: u64) -> Option<bool> {
    Some(
        steps_then(said)?
            .any(|(id, step)| said.time(said.before(step, id).timer_step) + length == said.time(step)),
    )
}

fn reads(said: &Said<'_>, step: usize, kind: Kind) -> bool {
    said.message_in(step).is_some_and(|sent| sent.envelope.body.kind() == kind)
}

fn had_pre_votes(said: &Said<'_>, _: &Found) -> Option<bool> {
    Some(steps_then(said)?.any(|(id, step)| {
        let alone = NodeSet::only(id);
        let needs_nobody =
            said.before(step, id).configuration.is_quorum(alone, alone, said.cluster.replica_config().rules);
        needs_nobody || reads(said, step, Kind::PreVoteAnswer)
    }))
}

fn is_writing(said: &Said<'_>, found: &Found) -> Option<bool> {
    let disk = said.cluster.replica(found.ids[0])?.disk();
    Some(disk.unsynced() > 0 && disk.deadline().0 == found.numbers[0])
}
