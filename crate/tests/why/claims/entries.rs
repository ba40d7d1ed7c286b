//! Claims about who holds and who committed an entry.

use raft_playground::raft::{Appended, Message, NodeId};
use raft_playground::sim::Body;

use super::{Claim, Said};
use crate::witness::{Sent, State};

pub(super) const CLAIMS: &[Claim] = &[
    ("$ committed it at # ms", |said, found| {
        let index = index(said)?;
        let step = said.cited(0)?;
        let commits =
            said.before(step, found.ids[0]).commit < index && index <= said.after(step, found.ids[0]).commit;
        Some(commits && said.time(step) == found.numbers[0])
    }),
    ("$ took its commit index from $, which it followed in term #", |said, found| {
        let sent = said.message_in(said.cited(0)?)?;
        Some(sent.links(found.ids[1], found.ids[0]) && sent.term() == found.numbers[0])
    }),
    ("$ counts &: ", |said, found| {
        let leader = found.ids[0];
        let index = index(said)?;
        Some(found.list.iter().all(|id| id == leader || has_acknowledged(said, id, leader, index)))
    }),
    ("$ counts nobody: ", |said, found| {
        let leader = said.node(found.ids[0])?;
        let index = index(said)?;
        Some(
            leader
                .configuration()
                .all_voters()
                .iter()
                .all(|id| leader.progress(id).is_none_or(|known| known.matched.0 < index)),
        )
    }),
    // `cases.rs` applies the remedies.
    (
        "$ does not lower $'s matchIndex for that, because*. So $ does not send the lost entries again. $ can catch up",
        |said, found| {
            let lost =
                said.elsewhere(&format!("{} had acknowledged the entries up to #", found.ids[1]))?.numbers[0];
            Some(said.event().is_some() || said.node(found.ids[0])?.progress(found.ids[1])?.next.0 > lost)
        },
    ),
    ("$ has it, but $ does not know that yet", |said, found| {
        let Some(step) = said.cited(0) else { return Some(true) };
        let lost = said.message_in(step)?;
        Some(
            lost.links(found.ids[0], found.ids[1])
                && lost.term() == said.now(found.ids[1]).term
                && acknowledges(lost, index(said)?),
        )
    }),
    ("$ has sent it to $, which does not hold it", |said, found| {
        let index = index(said)?;
        let brings_it = |sent: &Sent| sent.term() == said.now(found.ids[0]).term && carries(sent, index);
        match said.cited(0) {
            Some(step) => Some(brings_it(said.message_in(step)?)),
            None => Some(said.messages(found.ids[0], found.ids[1]).any(brings_it)),
        }
    }),
    ("$ is probing for where $'s log matches", |said, found| {
        let Some(step) = said.cited(0) else { return Some(true) };
        let probe = said.message_in(step)?;
        Some(probe.links(found.ids[0], found.ids[1]) && probe.term() == said.now(found.ids[0]).term)
    }),
    ("first needs $'s snapshot", |said, found| Some(said.since(said.cited(0)?, found.ids[0], State::leads))),
    ("$ does not commit an entry from term # by", |said, found| {
        Some(
            said.since(said.cited(0)?, found.ids[0], State::leads)
                && said.now(found.ids[0]).term > found.numbers[0],
        )
    }),
    ("$'s is #, which it sends with its next message to $", |said, found| {
        let leader = said.now(found.ids[0]);
        Some(leader.commit == found.numbers[0] && leader.configuration.members().contains(found.ids[1]))
    }),
    ("$ sends it nothing: $ is not in", |said, found| {
        Some(!said.now(found.ids[0]).configuration.members().contains(found.ids[1]))
    }),
    ("$'s snapshot covers all entries up to #", |said, found| {
        Some(said.after(said.cited(0)?, found.ids[0]).commit >= index(said)?)
    }),
    ("$ holds no entry #: ", |said, found| {
        let id = found.ids[0];
        let holds = |step| said.after(step, id).log_end.1 >= found.numbers[0];

        // A first reason that quotes a record names the event that took the entry away.
        let loss = said.answer.reasons.first().and_then(|reason| {
            reason.moments.first().filter(|moment| reason.text.trim_end_matches('.') == moment.text)
        });
        let loss = loss
            .map(|moment| said.witness.records[moment.event])
            .filter(|(record, _)| record.subject == Some(id.into()));
        let is_clock = said.answer.reasons.first().is_some_and(|reason| reason.text.contains("clock"));
        Some(
            !holds(said.last_step())
                && (is_clock || loss.is_none_or(|(_, step)| holds(step - 1) && !holds(step))),
        )
    }),
    ("crash and restart $, so that a new term begins", |said, found| Some(said.is_leader(found.ids[0]))),
    ("$ is not catching up: it lost entry # after acknowledging it, so $", |said, found| {
        Some(has_acknowledged(said, found.ids[0], found.ids[1], found.numbers[0]))
    }),
    ("$ had acknowledged the entries up to #, and then lost entry #. It rejects every", |said, found| {
        let loss = said.cited(0).unwrap_or(said.last_step());
        let mut own = said.witness.messages.iter().filter(|sent| sent.envelope.from == found.ids[0].into());
        Some(own.any(|sent| sent.step < loss && acknowledges(sent, found.numbers[0])))
    }),
];

/// The entry whose copies the answer counts.
pub(super) fn index(said: &Said<'_>) -> Option<u64> {
    let found = ["knows, entry # is on", "Entry # ", "holds no entry #"]
        .iter()
        .find_map(|pattern| said.elsewhere(pattern))?;
    Some(found.numbers[0])
}

fn acknowledges(sent: &Sent, index: u64) -> bool {
    match sent.envelope.body {
        Body::Raft(
            Message::AppendAnswer { outcome: Appended::Matched(last), .. }
            | Message::SnapshotAnswer { last_index: last, .. },
        ) => last.0 >= index,
        _ => false,
    }
}

fn has_acknowledged(said: &Said<'_>, follower: NodeId, leader: NodeId, index: u64) -> bool {
    said.messages(follower, leader).any(|sent| {
        sent.term() == said.now(leader).term
            && acknowledges(sent, index)
            && sent.was_read_by(said.last_step())
    })
}

fn carries(sent: &Sent, index: u64) -> bool {
    let Body::Raft(Message::AppendEntries { previous_index, entries, .. }) = &sent.envelope.body else {
        return false;
    };
    previous_index.0 < index && index <= previous_index.0 + entries.len() as u64
}
