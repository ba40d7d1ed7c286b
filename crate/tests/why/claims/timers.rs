//! Claims about why an election timer ran out.

use raft_playground::raft::{NodeId, Role};
use raft_playground::sim::{Kind, MessageOutcome};

use super::{Claim, Said, replica};
use crate::witness::Sent;

pub(super) const CLAIMS: &[Claim] = &[
    ("Its election timer was set at # ms", |said, found| {
        // A clock that runs at another speed rounds its readings.
        Some(said.time(timer(said)?.set).abs_diff(found.numbers[0]) <= 1)
    }),
    ("when it last heard from $, the leader of term #", |said, found| {
        let Timer { owner, set, .. } = timer(said)?;
        let sent = said.message_in(set)?;
        Some(sent.links(found.ids[0], owner) && is_of_leader(sent) && sent.term() == found.numbers[0])
    }),
    ("when it voted for $ in term #", |said, found| {
        let Timer { owner, set, .. } = timer(said)?;
        Some(
            said.message_in(set)?.links(found.ids[0], owner)
                && said.after(set, owner).vote == Some(found.ids[0]),
        )
    }),
    ("when it restarted", |said, _| Some(said.cited(0)? == timer(said)?.set)),
    ("when it started an election", |said, _| Some(said.cited(0)? == timer(said)?.set)),
    ("when it asked whether", |said, _| Some(said.cited(0)? == timer(said)?.set)),
    ("when it stopped leading", |said, _| Some(said.cited(0)? == timer(said)?.set)),
    ("when the run began", |said, _| Some(timer(said)?.set == 0)),
    ("from $ to $ w* stopped by a cut link in that time", |said, found| {
        missed(said, found.ids[0], MessageOutcome::Cut)
    }),
    ("from $ to $ w* lost in that time", |said, found| missed(said, found.ids[0], MessageOutcome::Lost)),
    ("$ was the leader, and none of its messages was lost*. It sends a heartbeat every", |said, found| {
        let Timer { owner, fired, .. } = timer(said)?;
        let leader = said.after(fired, found.ids[0]);
        Some(
            leader.leads()
                && leader.configuration.members().contains(owner)
                && due_meanwhile(said, found.ids[0])?.is_empty(),
        )
    }),
    ("$ had won an election at # ms, but none of its messages had arrived", |said, found| {
        Some(
            said.after(said.cited(0)?, found.ids[0]).leads() && due_meanwhile(said, found.ids[0])?.is_empty(),
        )
    }),
    ("A message from an earlier term does not reset", |said, _| {
        let Timer { owner, set, fired } = timer(said)?;
        let step = said.cited(0)?;
        Some(
            said.time(set) <= said.time(step)
                && step < fired
                && said.message_in(step)?.term() < said.after(step, owner).term,
        )
    }),
    ("$ sent $ nothing", |said, found| {
        let last_led = (0..timer(said)?.fired).rfind(|&step| said.after(step, found.ids[0]).leads())?;
        Some(!said.after(last_led, found.ids[0]).configuration.members().contains(found.ids[1]))
    }),
    ("$ was paused at # ms, and sent nothing", |said, found| {
        let Timer { set, fired, .. } = timer(said)?;
        Some(
            (set..fired)
                .map(|step| said.after(step, found.ids[0]))
                .any(|state| state.is_paused && state.leads()),
        )
    }),
    ("$ had not won term # by then", |said, found| {
        let mut states = (0..timer(said)?.fired).map(|step| said.after(step, found.ids[0]));
        Some(!states.any(|state| state.leads() && state.term == found.numbers[0]))
    }),
    ("$ was the last leader, and nobody had won", |said, found| {
        let won = said.cited(0)?;
        let has_winner = |step| {
            said.cluster
                .replicas()
                .iter()
                .any(|one| said.after(step, one.id()).leads() && !said.before(step, one.id()).leads())
        };
        Some(said.after(won, found.ids[0]).leads() && !(won + 1..timer(said)?.fired).any(has_winner))
    }),
    ("$'s election timer was forced to expire.", |said, found| {
        // Unless the replica was blocked, a forced timeout takes effect at once, and nothing resets the timer before.
        let id = found.ids[0];
        let Some(forced) = said.cited(0) else { return Some(true) };
        let reset = (forced..=said.last_step()).find(|&step| said.after(step, id).timer_step == step)?;
        Some(said.after(reset, id).role? != Role::Follower)
    }),
    ("With PreVote, $ first asked", |said, _| {
        let id = replica(said.cited_record(0)?.subject)?;
        let mut roles = (said.cited(0)?..=said.last_step()).map(|step| said.after(step, id).role);
        Some(roles.find(|&role| role != Some(Role::PreCandidate))?? != Role::Follower)
    }),
    ("Its election timer, set at # ms", |said, found| {
        let set = said.now(said.elsewhere("$ is waiting")?.ids[0]).timer_step;
        Some(
            said.time(set).abs_diff(found.numbers[0]) <= 1
                && said.cited(0).is_none_or(|step| said.time(step) <= said.time(set)),
        )
    }),
];

/// The timer that an answer is about, with the steps in which it was set and fired.
struct Timer {
    owner: NodeId,
    set: usize,
    fired: usize,
}

fn timer(said: &Said<'_>) -> Option<Timer> {
    let reason =
        said.answer.reasons.iter().find(|reason| reason.text.starts_with("Its election timer was set at"))?;
    let (record, fired) = said.witness.records[reason.moments.last()?.event];
    let owner = replica(record.subject)?;
    Some(Timer { owner, set: said.before(fired, owner).timer_step, fired })
}

fn is_of_leader(sent: &Sent) -> bool {
    matches!(sent.envelope.body.kind(), Kind::Heartbeat | Kind::Append | Kind::InstallSnapshot)
}

/// The fates of a leader's messages that were read or lost while the timer ran.
fn due_meanwhile(said: &Said<'_>, leader: NodeId) -> Option<Vec<MessageOutcome>> {
    let Timer { owner, set, fired } = timer(said)?;
    let ends = said.messages(leader, owner).filter(|sent| is_of_leader(sent)).filter_map(|sent| sent.end);
    let is_meanwhile = |&(step, how): &(usize, MessageOutcome)| {
        let is_tie =
            matches!(how, MessageOutcome::Lost | MessageOutcome::Cut) && said.time(step) == said.time(set);
        (set < step || is_tie) && step < fired
    };
    Some(ends.filter(is_meanwhile).map(|(_, how)| how).collect())
}

fn missed(said: &Said<'_>, leader: NodeId, how: MessageOutcome) -> Option<bool> {
    let claimed = said.text.split(' ').next()?.parse().unwrap_or(1);
    Some(due_meanwhile(said, leader)?.iter().filter(|&&fate| fate == how).count() == claimed)
}
