//! Claims about crashes, pauses and cuts, and the messages that they stopped.

use raft_playground::explain::Question;
use raft_playground::raft::{Event, NodeId, ReadWay};
use raft_playground::scenario::Defense;
use raft_playground::sim::HostEvent;
use raft_playground::sim::{MessageOutcome, RecordKind};

use super::{Claim, Said, replica};

pub(super) const CLAIMS: &[Claim] = &[
    ("$ has been down since # ms", |said, found| {
        let crash = said.cited(0)?;
        Some(
            said.time(crash) == found.numbers[0]
                && said.since(crash, found.ids[0], |state| state.role.is_none()),
        )
    }),
    ("$ has been paused since", |said, found| {
        Some(said.since(said.cited(0)?, found.ids[0], |state| state.is_paused))
    }),
    ("The link from $ to $ is cut.", |said, found| {
        Some(stays_cut(said, said.cited(0)?, found.ids[0], found.ids[1]))
    }),
    ("$ is not catching up: its link from the leader, $, is cut", |said, found| {
        let [member, leader] = found.ids[..] else { return None };
        let is_behind = said.now(member).log_end.1 < said.now(leader).commit;
        Some(is_behind && said.now(leader).leads() && stays_cut(said, said.cited(0)?, leader, member))
    }),
    ("$ gets what $ sends, but its answers are blocked", |said, found| {
        let [follower, leader] = found.ids[..] else { return None };
        Some(
            stays_cut(said, said.cited(0)?, follower, leader)
                && !said.now(leader).cannot_reach.contains(follower),
        )
    }),
    ("$'s * reach &, but the answers are blocked", |said, found| {
        Some(found.list.iter().all(|other| is_one_way(said, found.ids[0], other)))
    }),
    ("$ hears &, but its own", |said, found| {
        Some(found.list.iter().all(|other| is_one_way(said, other, found.ids[0])))
    }),
    ("It reaches only ", |said, _| {
        let fault = said.cited(0)?;
        if let Some(victim) = replica(said.cited_record(0)?.subject) {
            return Some(said.since(fault, victim, |state| state.role.is_none() || state.is_paused));
        }
        Some(!said.replicas(|id| said.now(id).leads() && has_cut_link(said, fault, id)).is_empty())
    }),
    ("Because of cut links, & do", |said, found| {
        let cut = said.cited(0)?;
        Some(found.list.iter().any(|id| has_cut_link(said, cut, id)))
    }),
    ("The link from $ to $ was cut when", |said, found| {
        let [from, to] = found.ids[..] else { return None };
        let sent = said.message_in(said.last_cited()?)?;
        let cut = said.cited(0)?;
        let lasts_until =
            |end| cut <= end && (cut..=end).all(|step| said.after(step, from).cannot_reach.contains(to));
        Some(sent.links(from, to) && (lasts_until(sent.step) || lasts_until(sent.end?.0)))
    }),
    ("$ was down when it arrived", |said, found| {
        Some((said.cited(0)?..=said.cited(1)?).all(|step| said.after(step, found.ids[0]).role.is_none()))
    }),
    ("The network loses some", |said, _| {
        Some(said.message_in(said.cited(0)?)?.envelope.doom == Some(MessageOutcome::Lost))
    }),
    ("It arrived at # ms", |said, found| {
        let Question::Message { message } = said.question else { return None };
        let (step, how) = said.witness.message(message).end?;
        Some(how == MessageOutcome::Delivered && said.time(step) == found.numbers[0])
    }),
    ("$ crashed", |said, found| {
        let (Some((leader, end)), Some(crash)) = (lost_quorum(said), said.cited(0)) else {
            return Some(true);
        };
        let is_voter = said.before(end, leader).configuration.all_voters().contains(found.ids[0]);
        let mut ends = said.messages(leader, found.ids[0]).filter_map(|sent| sent.end);
        Some(is_voter && ends.any(|(step, how)| how == MessageOutcome::Down && (crash..end).contains(&step)))
    }),
    ("Until then it cannot send or receive", |said, _| {
        let Question::Replica { replica } = said.question else { return None };
        let blocked = said.cited(0).unwrap_or(said.last_step());
        Some(
            !said.witness.messages.iter().any(|sent| {
                sent.envelope.from == replica.into() && said.time(sent.step) > said.time(blocked)
            }),
        )
    }),
    ("$ refuses to start: *. ", |said, found| Some(said.now(found.ids[0]).role.is_none())),
    // The tours of real bugs show that these can happen, and `host_faults.rs` follows the advice.
    ("$ lost entries that the leader does not send again", |said, found| {
        let matched = said.cluster.newest_leader()?.progress(found.ids[0])?.matched;
        Some(matched > said.cluster.replica(found.ids[0])?.log().last_index())
    }),
    ("A replica that has lost an entry can help", |said, _| Some(has_lost_disk(said))),
    ("the replica can also vote twice", |said, _| Some(has_lost_disk(said))),
    ("Never restore a single replica", |said, _| Some(has_lost_disk(said))),
    ("An operator must remove it*. Then it can rejoin", |said, _| Some(has_lost_disk(said))),
    ("So the replica stays down", |said, _| {
        let (record, step) = said.event()?;
        Some(said.after(step, replica(record.subject)?).role.is_none())
    }),
    ("so the pause does not extend a lease", |said, _| {
        Some(said.cluster.defenses().on(Defense::ClockRunsInPause))
    }),
    ("So a lease can outlive the pause", |said, _| {
        Some(!said.cluster.defenses().on(Defense::ClockRunsInPause))
    }),
    ("a monotonic clock, which never jumps", |said, _| {
        Some(said.cluster.defenses().on(Defense::MonotonicClock))
    }),
    ("because RefuseEmptyDisk is off", |said, _| Some(!said.cluster.defenses().on(Defense::RefuseEmptyDisk))),
    ("because RefuseDamagedLog is off", |said, _| {
        Some(!said.cluster.defenses().on(Defense::RefuseDamagedLog))
    }),
    ("promise not to vote, a read can be stale", |said, _| {
        Some(said.cluster.replica_config().settings.reads == ReadWay::Lease)
    }),
    ("$ lost part or all of its disk", |said, found| {
        let incident = said.cluster.incident(&said.cited_record(0)?)?;
        Some(incident.replica == found.ids[0] && incident.event.loses_entries())
    }),
];

/// The leader and the step, if the question is why it stepped down for lack of answers.
fn lost_quorum(said: &Said<'_>) -> Option<(NodeId, usize)> {
    let (record, step) = said.event()?;
    matches!(record.kind, RecordKind::Node(Event::LostQuorum { .. }))
        .then_some((replica(record.subject)?, step))
}

fn stays_cut(said: &Said<'_>, step: usize, from: NodeId, to: NodeId) -> bool {
    said.since(step, from, |state| state.cannot_reach.contains(to))
}

fn has_cut_link(said: &Said<'_>, since: usize, id: NodeId) -> bool {
    let mut voters = said.now(id).configuration.all_voters().iter();
    voters.any(|voter| stays_cut(said, since, id, voter) || stays_cut(said, since, voter, id))
}

fn is_one_way(said: &Said<'_>, from: NodeId, to: NodeId) -> bool {
    !said.now(from).cannot_reach.contains(to) && said.now(to).cannot_reach.contains(from)
}

fn has_lost_disk(said: &Said<'_>) -> bool {
    said.cluster
        .incidents()
        .iter()
        .any(|one| one.event.loses_entries() || matches!(one.event, HostEvent::Corrupted(_)))
}
