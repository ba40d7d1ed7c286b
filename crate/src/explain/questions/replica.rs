//! What does this replica wait for?

use crate::explain::answer::{Answer, Reason};
use crate::explain::evidence::candidacy;
use crate::explain::evidence::case::{Case, configuration_of, names};
use crate::explain::evidence::leadership::ends_leadership;
use crate::raft::{Event, LogIndex, Micros, Node, NodeId, NodeSet, Pace, Progress, Role, Rule};
use crate::sim::{RecordKind, Replica};

use super::entry::of_earlier_term_only;
use super::host;
use super::leader::{nobody_can_lead, replaced, without_quorum};

pub(super) fn explain(case: Case<'_>, id: NodeId) -> Answer {
    let Some(replica) = case.cluster.replica(id) else {
        return Answer::of(format!("There is no replica {id}."));
    };
    let Some(node) = replica.node() else {
        let until = if replica.damage().is_some() { "and stays down" } else { "until it is restarted" };
        return Answer::of(format!("{id} is down {until}.")).because([case.down(id)]);
    };
    if replica.is_paused() {
        return host::waits(case, id);
    }
    if case.cluster.is_blocked_by_disk(id) {
        return held_up(case, replica);
    }
    let disk = disk(replica);
    let mut answer = match node.role() {
        Role::Leader => leads(case, replica, node),
        Role::Candidate => Answer::of(format!("{id} is waiting for votes in term {}.", node.term()))
            .because(candidacy::reasons(case, node)),
        Role::PreCandidate => {
            Answer::of(format!("{id} is waiting to hear whether it would win term {}.", node.term().next()))
                .because(candidacy::reasons(case, node))
        }
        Role::Follower => follows(case, node),
    };
    if case.cluster.newest_leader().is_none()
        && let Some(hopeless) = nobody_can_lead(case)
    {
        answer.verdict = format!("{} {hopeless}", answer.verdict);
    }
    answer.because(disk)
}

/// A replica that is blocked while it writes.
fn held_up(case: Case<'_>, replica: &Replica) -> Answer {
    let (id, due) = (replica.id(), replica.disk().deadline());
    let unread = match case.cluster.unread(id) {
        0 => String::new(),
        1 => " It has one unread message.".to_owned(),
        count => format!(" It has {count} unread messages."),
    };
    let text =
        format!("Until then it cannot send or receive, and a timer that runs out has to wait.{unread}");
    let since = case.silence(id, case.cluster.now()).and_then(|number| case.moment(number));
    Answer::of(format!("{id} is waiting for its disk until {due} ms."))
        .because([Reason::of(text).since(since)])
}

fn follows(case: Case<'_>, node: &Node) -> Answer {
    let (id, term) = (node.id(), node.term());
    let timer = node.timer().map(|timer| case.earliest(id, timer.due));
    // A follower is not told when its leader is gone.
    let leads = |leader| match leader_of(case, node) {
        Some(node) if !case.is_replaced(node) => format!("{leader}, which leads term {term},"),
        _ => format!("{leader}, which it believes leads term {term},"),
    };
    let answer = match (node.leader(), timer) {
        (Some(leader), Some(due)) => {
            Answer::of(format!("{id} is waiting for {} until {due} ms.", leads(leader)))
        }
        (Some(leader), None) => {
            Answer::of(format!("{id} is waiting for {} and has no election timer.", leads(leader)))
        }
        (None, Some(due)) => Answer::of(format!("{id} is waiting to hear from a leader until {due} ms.")),
        (None, None) if node.is_outside() && !case.cluster.newest_configuration().members().contains(id) => {
            Answer::of(format!("{id} is waiting to be added: it is not a member."))
        }
        (None, None) => Answer::of(format!("{id} is waiting to hear from a leader.")),
    };
    answer
        .because(leader_of(case, node).and_then(|leader| replaced(case, leader)))
        .because(next_message(case, node))
        .because(timer.map(|due| timer_reason(case, node, due)))
        .because((timer.is_none() && !node.is_joining()).then(|| {
            let by = configuration_of(node);
            Reason::of(format!("{id} is not a voter in {by}, so it has no election timer."))
        }))
        .because(incoming(node))
}

/// The leader that a node follows, if it still acts as leader of that term.
fn leader_of<'a>(case: Case<'a>, node: &Node) -> Option<&'a Node> {
    let leader = case.node(node.leader()?)?;
    (leader.role() == Role::Leader && leader.term() == node.term()).then_some(leader)
}

fn timer_reason(case: Case<'_>, node: &Node, due: Micros) -> Reason {
    let id = node.id();
    let settings = &case.cluster.replica_config().settings;
    let set = case.cluster.replica(id).and_then(Replica::timer).map_or(Micros::ZERO, |timer| timer.set);
    let next = if settings.pre_vote { "it asks whether it would win" } else { "it starts an election" };
    let end =
        format!("runs out at {due} ms unless it hears from a leader or grants a vote first; then {next}");
    // A user's action precedes everything else at the same time, except the start.
    let is_later = |&number: &usize| set < case.at(number) || set == Micros::ZERO;
    let by_hand = case.last(|record| matches!(record.kind, RecordKind::TimersSet { .. })).filter(is_later);
    if let Some(by_hand) = by_hand {
        return Reason::of(format!("Its election timer was set manually, and {end}."))
            .since(case.moment(by_hand));
    }
    let learnt = case.last(|record| {
        let sets_timer = match record.kind {
            RecordKind::Node(
                Event::LearntLeader { .. } | Event::VoteGranted { .. } | Event::BecamePreCandidate { .. },
            )
            | RecordKind::Restarted { .. } => true,
            _ => ends_leadership(record),
        };
        record.subject == Some(id.into()) && sets_timer
    });
    let random = case.rules().on(Rule::RandomizedTimeouts);
    let drawn = if random {
        // A running timer keeps the timeout that was drawn under the old settings.
        let (min, max) = case.cluster.election_timeout_of(id, set);
        format!(" and drawn from {min} to {max} ms")
    } else {
        String::new()
    };
    let text = format!("Its election timer, set at {set} ms{drawn}, {end}.");
    Reason { rule: random.then_some(Rule::RandomizedTimeouts), ..Reason::of(text) }
        .since(learnt.and_then(|learnt| case.moment(learnt)))
}

/// The next message of a follower's leader.
fn next_message(case: Case<'_>, node: &Node) -> Option<Reason> {
    let (leader, id) = (node.leader()?, node.id());
    let Some(leads) = leader_of(case, node) else {
        return Some(if case.is_up(leader) {
            Reason::of(format!("{leader} no longer leads term {}.", node.term()))
        } else {
            case.down(leader)
        });
    };
    if case.is_cut(leader, id) {
        return Some(case.cut(leader, id));
    }
    if let Some(next) = case.under_way(leader, id, |_| true) {
        let name = next.body.kind().name();
        return Some(Reason::of(format!(
            "{leader}'s {name} is in flight, and would arrive at {} ms.",
            next.arrives
        )));
    }
    if let Some(paused) = case.paused(leader) {
        return Some(paused);
    }
    if !leads.configuration().members().contains(id) {
        let (by, at) = (configuration_of(leads), leads.configured_at());
        let left_out = case
            .last_of(leader, |event| matches!(event, Event::Configured { index, .. } if *index == at))
            .and_then(|number| case.moment(number));
        return Some(Reason::of(format!("{leader} sends it nothing: {id} is not in {by}.")).since(left_out));
    }
    let when = case.by_when(leader, leads.progress(id)?.due);
    Some(Reason::of(format!("{leader} contacts it {when}.")))
}

fn incoming(node: &Node) -> Option<Reason> {
    let (last, bytes) = node.incoming()?;
    Some(Reason::of(format!(
        "It has {bytes} bytes of a snapshot up to entry {last}, and is waiting for the rest."
    )))
}

fn leads(case: Case<'_>, replica: &Replica, node: &Node) -> Answer {
    let id = node.id();
    let waits = answers(case, node);
    let last = replica.log().last_index();
    let open = last > node.commit_index();
    let old = open.then(|| of_earlier_term_only(case, node)).flatten();
    let verdict = match (node.transfer_target(), open) {
        (Some(to), _) => format!("{id} is waiting for {to} to take over as leader."),
        (None, true) if old.is_some() => {
            format!(
                "{id} is waiting for an entry of its own term, {}: earlier entries commit along with it.",
                node.term()
            )
        }
        (None, true) if last == node.commit_index().next() => {
            format!("{id} is waiting to hear that a quorum holds entry {last}.")
        }
        (None, true) => {
            let first = node.commit_index().next();
            format!("{id} is waiting to hear that a quorum holds entries {first} to {last}.")
        }
        (None, false) => {
            let due = node.timer().map_or(Micros::NEVER, |timer| timer.due);
            if due == Micros::NEVER {
                format!("{id} is waiting for client requests.")
            } else {
                format!(
                    "{id} is waiting for client requests, and sends its next heartbeat {}.",
                    case.when(id, due)
                )
            }
        }
    };
    Answer::of(verdict)
        .because(replaced(case, node))
        .because(transfer(case, node))
        .because(old)
        .because(waits)
        .because(reads(node))
        .because(without_quorum(case, node).or_else(|| quorum_check(case, node)))
}

fn transfer(case: Case<'_>, node: &Node) -> Option<Reason> {
    let (to, until) = (node.transfer_target()?, case.earliest(node.id(), node.transfer_deadline()?));
    let last = node.log().last_index();
    let known = node.progress(to).map_or(LogIndex::ZERO, |progress| progress.matched);
    let begun = case.last_of(node.id(), |event| matches!(event, Event::TransferStarted { .. }));
    let what = if known < last {
        format!(
            "{to} has confirmed entries up to {known} of {last}, and is told to start an election once it confirms them all"
        )
    } else {
        format!("{to} has all entries, and is told to start an election")
    };
    Some(
        Reason::of(format!(
            "{what}; {} gives up the transfer at {until} ms if {to} has not taken over.",
            node.id()
        ))
        .since(begun.and_then(|begun| case.moment(begun))),
    )
}

/// The messages that followers have not answered.
fn answers(case: Case<'_>, node: &Node) -> Vec<Reason> {
    let id = node.id();
    let others = node.configuration().members().iter().filter(|&other| other != id);
    let behind = others.filter_map(|other| Some((other, node.progress(other)?)));
    behind
        .filter(|(_, known)| known.matched < node.log().last_index())
        .map(|(other, known)| match (case.is_up(other), case.is_cut(id, other), case.is_cut(other, id)) {
            (false, ..) => case.down(other),
            (_, true, _) => case.cut(id, other),
            (_, _, true) => case.answers_are_cut(id, other),
            _ => case.paused(other).unwrap_or_else(|| is_behind(other, known, &case.when(id, known.due))),
        })
        .collect()
}

/// What a reachable follower still has to answer.
fn is_behind(other: NodeId, known: &Progress, when: &str) -> Reason {
    let (matched, next) = (known.matched, known.next);
    let what = match (&known.pace, known.in_flight()) {
        (Pace::Probe { .. }, _) => format!("has yet to confirm that its log matches before entry {next}"),
        (Pace::Snapshot { snapshot, offset }, _) => {
            let (bytes, last) = (snapshot.state.len(), snapshot.last_index);
            format!("has confirmed {offset} of {bytes} bytes of the snapshot up to entry {last}")
        }
        (_, 0) => format!("still needs the entries from {next} on"),
        (_, 1) => "has one unconfirmed AppendEntries".to_owned(),
        (_, count) => format!("has {count} unconfirmed AppendEntries"),
    };
    Reason::of(format!("{other}, whose matchIndex is {matched}, {what}; its next message is sent {when}."))
}

/// Reads that wait for their round, or for the first commit of the term.
pub(super) fn reads(node: &Node) -> Option<Reason> {
    let (first, noted) = node.pending_reads().next()?;
    let wait = match node.pending_reads().count() {
        1 => format!("Read {first} is waiting"),
        count => format!("{count} reads, starting with read {first}, are waiting"),
    };
    let (id, term) = (node.id(), node.term());
    let Some((index, round)) = noted else {
        let text = format!("{wait} until an entry of {id}'s own term {term} is committed.");
        return Some(Reason::of(text).by(Rule::ReadAfterOwnCommit));
    };
    let answered = |other: &NodeId| node.progress(*other).is_some_and(|known| known.round >= round);
    let who: NodeSet = node.configuration().all_voters().iter().filter(answered).collect();
    let text = format!(
        "{wait} until a quorum has answered the heartbeats of round {round}: so far {}. Then the store is read at entry {index} or later.",
        names(who)
    );
    Some(Reason::of(text).by(Rule::ReadAfterConfirmation))
}

fn quorum_check(case: Case<'_>, node: &Node) -> Option<Reason> {
    let at = case.earliest(node.id(), node.checks_quorum_at()?);
    Some(Reason::of(format!("At {at} ms it steps down unless a quorum has answered it (CheckQuorum).")))
}

/// Writes that are not durable, and what waits for them.
fn disk(replica: &Replica) -> Option<Reason> {
    let (count, due) = (replica.disk().unsynced(), replica.disk().deadline());
    if count == 0 {
        return None;
    }
    let held = replica.held_back().map(|(to, _)| to).collect::<NodeSet>();
    let what = if held.is_empty() {
        String::new()
    } else {
        format!(" Its messages to {} wait for the disk.", names(held))
    };
    let writes = if count == 1 { "A write is".to_owned() } else { format!("{count} writes are") };
    let reason =
        Reason::of(format!("{writes} on the way to its disk, and the next is durable at {due} ms.{what}"));
    Some(if held.is_empty() { reason } else { reason.by(Rule::PersistBeforeReply) })
}
