//! Why did this replica start an election?

use crate::explain::answer::{Answer, Reason};
use crate::explain::evidence::case::{Case, configuration_name, event_of};
use crate::explain::evidence::leadership::{OF_A_LEADER, ends_leadership};
use crate::explain::laws::Law;
use crate::raft::{AppendRefusal, Event, Lateness, LogIndex, Micros, NodeId, Role, Rule, Term};
use crate::sim::{Address, Handled, MessageOutcome, Record, RecordKind};

pub(super) fn explain(case: Case<'_>, id: NodeId) -> Answer {
    let begins =
        |event: &Event| matches!(event, Event::BecameCandidate { .. } | Event::BecamePreCandidate { .. });
    match case.last_of(id, begins) {
        Some(number) => started(case, id, number),
        None => Answer::of(format!("{id} has not started an election yet.")),
    }
}

/// What made a replica start an election.
enum Cause {
    /// A TimeoutNow from its leader.
    TimeoutNow { by: NodeId },
    /// The user.
    Hand,
    /// A majority of pre-votes. `asked` is the record of its request.
    PreVotes { asked: usize },
    /// Its election timer, which was set at `since`.
    Timer { since: Micros },
}

/// Explains a record of a replica that starts an election, asks for pre-votes, or has heard no leader in time.
pub(super) fn started(case: Case<'_>, id: NodeId, number: usize) -> Answer {
    let (at, description) = (case.at(number), case.describe(number));
    let what = description.text.trim_end_matches('.');
    let Some((cause, by)) = cause(case, id, number) else {
        return Answer::of(format!("{at} ms: {what}."));
    };
    let why = match cause {
        Cause::TimeoutNow { by } => format!("{by} told it to"),
        Cause::Hand => "its election timer was forced to expire".into(),
        Cause::PreVotes { .. } if Law::MajorityNeeded.holds(case.cluster) => {
            "a majority would vote for it".into()
        }
        Cause::PreVotes { .. } => "it had counted enough pre-votes".into(),
        Cause::Timer { since } => {
            let lasted = Micros(at.0.saturating_sub(since.0));
            match newest_leadership(case, by) {
                Some(_) => format!("it heard nothing from a leader for its election timeout, {lasted} ms"),
                None => format!("there was no leader yet, and its election timeout of {lasted} ms ran out"),
            }
        }
    };
    Answer::of(format!("{at} ms: {what}: {why}.")).because(reasons(case, id, &cause, by))
}

/// The cause, and its record.
fn cause(case: Case<'_>, id: NodeId, number: usize) -> Option<(Cause, usize)> {
    let of = |number: usize| case.trace.get(number).filter(|record| record.subject == Some(id.into()));
    let record = of(number)?;
    if let RecordKind::Node(Event::HeardNoLeader { since }) = record.kind {
        return Some((Cause::Timer { since }, number));
    }
    // The cause is the record right before.
    let before = number.checked_sub(1)?;
    match of(before).map(|record| record.kind) {
        Some(RecordKind::Node(Event::ToldToStand { by, .. })) => {
            return Some((Cause::TimeoutNow { by }, before));
        }
        Some(RecordKind::TimedOut) => return Some((Cause::Hand, before)),
        Some(RecordKind::Node(Event::HeardNoLeader { since })) => {
            // If its disk blocked the replica, the timer only fired later.
            let by_hand = case.last_before(before, |record| {
                record.subject == Some(id.into()) && record.kind == RecordKind::TimedOut && record.at > since
            });
            let by_hand = by_hand.filter(|&by_hand| !was_refused(case, id, by_hand));
            return Some(by_hand.map_or((Cause::Timer { since }, before), |by_hand| (Cause::Hand, by_hand)));
        }
        _ => {}
    }
    let RecordKind::Node(Event::BecameCandidate { term }) = record.kind else { return None };
    let asks =
        event_of(id, |event| matches!(event, Event::BecamePreCandidate { term: asked } if *asked == term));
    let asked = case.last_before(number, asks)?;
    Some((Cause::PreVotes { asked }, asked))
}

/// Whether a forced timeout had no effect, because the replica was not allowed to start an election.
fn was_refused(case: Case<'_>, id: NodeId, timeout: usize) -> bool {
    let refuses = event_of(id, |event| match *event {
        Event::VoteRefused { to, .. } => to == id,
        Event::DoesNotStand => true,
        _ => false,
    });
    case.trace.get(timeout + 1).is_some_and(|next| refuses(&next))
}

fn reasons(case: Case<'_>, id: NodeId, cause: &Cause, by: usize) -> Vec<Reason> {
    match *cause {
        Cause::TimeoutNow { by: leader } => {
            let started = case.transfer_start(by, leader, id);
            vec![
                Reason::of(format!(
                    "{leader} transferred leadership to {id}: its TimeoutNow made {id} start an election without waiting for its timer (dissertation §3.10)."
                ))
                .since(started.into_iter().chain([by]).filter_map(|number| case.moment(number))),
            ]
        }
        Cause::Hand => vec![case.describe(by)],
        Cause::PreVotes { asked } => {
            let before = started(case, id, asked);
            let had_asked = Reason::of(format!(
                "With PreVote, {id} first asked whether it would win (dissertation §9.6). {}",
                before.verdict
            ));
            std::iter::once(had_asked.since(case.moment(asked))).chain(before.reasons).collect()
        }
        Cause::Timer { since } => {
            let set = timer(case, id, since, by);
            let vote = voted_in_vain(case, id, since, by);
            std::iter::once(set).chain(vote).chain(silence(case, id, since, by)).collect()
        }
    }
}

/// When and why the timer was set that fired at record `end`.
fn timer(case: Case<'_>, id: NodeId, since: Micros, end: usize) -> Reason {
    let lasted = Micros(case.at(end).0.saturating_sub(since.0));
    let (set, why) = set_by(case, id, since, end);
    let by_hand = case
        .last_before(end, |record| matches!(record.kind, RecordKind::TimersSet { .. }) && record.at >= since);
    let moments = [set, by_hand, Some(end)].into_iter().flatten().filter_map(|number| case.moment(number));
    if by_hand.is_some() {
        return Reason::of(format!(
            "Its election timer was set at {since} ms, when {why}, and then changed manually: it ran out after {lasted} ms."
        ))
        .since(moments);
    }
    let text =
        format!("Its election timer was set at {since} ms, when {why}, and ran out after {lasted} ms.");
    Reason::of(text).by(Rule::RandomizedTimeouts).since(moments)
}

/// What reset a replica's timer at that time, with its record if there is one. Heartbeats have no records.
fn set_by(case: Case<'_>, id: NodeId, since: Micros, end: usize) -> (Option<usize>, String) {
    let sets = |record: &Record| match record.kind {
        RecordKind::Restarted { .. } => Some("it restarted".to_owned()),
        RecordKind::Node(event) => match event {
            Event::LearntLeader { leader, term } => {
                Some(format!("it last heard from {leader}, the leader of term {term}"))
            }
            Event::VoteGranted { to, term } if to != id => Some(format!("it voted for {to} in term {term}")),
            Event::BecameCandidate { term } => Some(format!("it started an election in term {term}")),
            Event::BecamePreCandidate { term } => Some(format!("it asked whether it would win term {term}")),
            Event::BecameFollower { was: Role::Leader, .. }
            | Event::LostQuorum { .. }
            | Event::Resigned { .. } => Some("it stopped leading".to_owned()),
            _ => None,
        },
        _ => None,
    };
    let mut then = case.trace.rare(0..end).rev().take_while(|(_, record)| record.at >= since);
    let found = then.find_map(|(number, record)| {
        let is_then = record.at == since && record.subject == Some(id.into());
        is_then.then(|| sets(record)).flatten().map(|why| (Some(number), why))
    });
    if let Some(found) = found {
        return found;
    }

    // Without a record at that time, it was a heartbeat from the leader that the replica knew.
    let learns = event_of(id, |event| matches!(event, Event::LearntLeader { .. }));
    let learnt = case.last_before(end, |record| record.at <= since && learns(record));
    let why = learnt.and_then(|learnt| sets(&case.trace.get(learnt)?));
    (learnt, why.unwrap_or_else(|| "the run began".to_owned()))
}

/// The leader that a replica followed at a time before record `end`, and since which record.
fn followed(case: Case<'_>, id: NodeId, at: Micros, end: usize) -> Option<(usize, NodeId, Term)> {
    let before = Micros(case.at(end).0 - at.0);
    let (learnt, followed) = case.followed(id, end, before)?;
    followed.map(|(leader, term)| (learnt, leader, term))
}

/// The winner of the last election before record `end`, and its record.
fn newest_leadership(case: Case<'_>, end: usize) -> Option<(NodeId, usize)> {
    let won = |record: &Record| matches!(record.kind, RecordKind::Node(Event::BecameLeader { .. }));
    let begun = case.last_before(end, won)?;
    match case.trace.get(begun)?.subject? {
        Address::Replica(leader) => Some((leader, begun)),
        Address::Client(_) => None,
    }
}

/// The reason that the vote which reset the timer elected nobody.
fn voted_in_vain(case: Case<'_>, id: NodeId, since: Micros, end: usize) -> Option<Reason> {
    let votes = event_of(id, |event| matches!(event, Event::VoteGranted { to, .. } if *to != id));
    let vote = case.last_before(end, |record| record.at == since && votes(record))?;
    let RecordKind::Node(Event::VoteGranted { to, term }) = case.trace.get(vote)?.kind else { return None };
    let wins = |record: &Record| matches!(record.kind, RecordKind::Node(Event::BecameLeader { term: won, .. }) if won == term);
    // The candidate may have won before this vote was cast.
    if case.last_before(end, wins).is_some() {
        return None;
    }
    let turns = |record: &Record| {
        record.subject == Some(to.into())
            && matches!(record.kind, RecordKind::Crashed { .. } | RecordKind::Restarted { .. })
    };
    let crashed = |number: &usize| {
        matches!(case.trace.get(*number).map(|record| record.kind), Some(RecordKind::Crashed { .. }))
    };
    let crash = case.last_before(end, turns).filter(crashed).map(|crash| case.describe(crash));
    let text = format!("{to} had not won term {term} by then");
    Some(match crash {
        Some(crash) => Reason { text: format!("{text}: {}", crash.text), ..crash },
        None => Reason::of(format!("{text}.")),
    })
}

/// Why a replica heard nothing between `since` and record `end`, from the last leader or from the one it
/// followed.
fn silence(case: Case<'_>, id: NodeId, since: Micros, end: usize) -> Vec<Reason> {
    let Some((newest, begun)) = newest_leadership(case, end) else {
        return Vec::new();
    };
    if newest == id {
        let text = format!("{id} was the last leader, and nobody had won an election since.");
        return vec![Reason::of(text).since(case.moment(begun))];
    }
    let mut reasons = of_leader(case, (newest, begun), id, since, end);
    if let Some((_, leader, _)) = followed(case, id, since, end).filter(|&(_, leader, _)| leader != newest) {
        let won = event_of(leader, |event| matches!(event, Event::BecameLeader { .. }));
        let before = case.last_before(end, won);
        reasons.extend(before.into_iter().flat_map(|begun| of_leader(case, (leader, begun), id, since, end)));
    }
    reasons
}

/// Why nothing arrived from the leader that was elected in record `begun`.
fn of_leader(
    case: Case<'_>,
    (leader, begun): (NodeId, usize),
    id: NodeId,
    since: Micros,
    end: usize,
) -> Vec<Reason> {
    let ends = |record: &Record| record.subject == Some(leader.into()) && ends_leadership(record);
    let ended = case.first_between(begun..end, ends);
    let until = ended.unwrap_or(end);
    let mut reasons = Vec::new();
    if let Some(ended) = ended {
        let description = case.describe(ended);
        let successor = case.led(leader, ended).and_then(|term| case.later_win(term, ended));
        let led = if successor.is_some() { "acted as leader" } else { "was the leader" };
        reasons.push(Reason {
            text: format!("{leader} {led} until {} ms: {}", case.at(ended), description.text),
            ..description
        });
    }
    // Messages sent before the leadership ended may have been lost too.
    if case.at(until) > since {
        let led_since = since.max(case.at(begun));
        let found = lost(case, (leader, id), since, end)
            .into_iter()
            .chain(rejected(case, (leader, id), since, end))
            .chain(waited(case, leader, led_since, until))
            .chain(case.was_paused(leader, led_since, case.at(until)))
            .chain(left_out(case, leader, id, until));
        reasons.extend(found);
    }
    if reasons.is_empty() {
        reasons.push(late(case, (leader, begun), id, since, end));
    }
    reasons
}

/// A leader's undelivered messages, grouped by outcome.
fn lost(case: Case<'_>, (leader, id): (NodeId, NodeId), since: Micros, end: usize) -> Vec<Reason> {
    let in_time = case.trace.rare(0..end).rev().take_while(|(_, record)| record.at >= since);
    let ended: Vec<(usize, MessageOutcome)> = in_time
        .filter_map(|(number, record)| match record.kind {
            RecordKind::Ended { to, kind, how }
                if record.subject == Some(leader.into())
                    && to == id.into()
                    && OF_A_LEADER.contains(&kind) =>
            {
                Some((number, how))
            }
            _ => None,
        })
        .collect();
    let describe_outcome = |wanted: MessageOutcome, how: &str| {
        let mut such = ended.iter().filter(|(_, how)| *how == wanted);
        let count = such.clone().count();
        let (last, _) = such.next()?;
        let messages = if count == 1 { "A message".to_owned() } else { format!("{count} messages") };
        let were = if count == 1 { "was" } else { "were" };
        let cut = (wanted == MessageOutcome::Cut).then(|| case.blocking_cut(*last, leader, id)).flatten();
        let moments = cut.into_iter().chain([*last]).filter_map(|number| case.moment(number));
        Some(
            Reason::of(format!("{messages} from {leader} to {id} {were} {how} in that time.")).since(moments),
        )
    };
    [
        describe_outcome(MessageOutcome::Cut, "stopped by a cut link"),
        describe_outcome(MessageOutcome::Lost, "lost"),
        describe_outcome(MessageOutcome::Dropped, "dropped manually"),
    ]
    .into_iter()
    .flatten()
    .collect()
}

/// A leader's message that arrived, but did not reset the timer because its term was over.
fn rejected(case: Case<'_>, (leader, id): (NodeId, NodeId), since: Micros, end: usize) -> Option<Reason> {
    let rejects = event_of(id, |event| match *event {
        Event::AppendRefused { leader: from, why: AppendRefusal::StaleTerm { .. } }
        | Event::TooLate { from, why: Lateness::OldRequest { .. } } => from == leader,
        _ => false,
    });
    let description = case.describe(case.last_before(end, |record| record.at >= since && rejects(record))?);
    Some(Reason {
        text: format!("A message from an earlier term does not reset the timer: {}", description.text),
        ..description
    })
}

/// A leader's longest disk wait in that time, if it made others miss heartbeats.
fn waited(case: Case<'_>, leader: NodeId, since: Micros, until: usize) -> Option<Reason> {
    let overlap = |record: &Record| match record.kind {
        RecordKind::HeldUp { until: done } if record.subject == Some(leader.into()) => {
            done.min(case.at(until)).0.checked_sub(record.at.max(since).0)
        }
        _ => None,
    };
    let heartbeat = case.cluster.replica_config_at(case.at(until)).settings.heartbeat;
    let in_time = case.trace.rare(0..until).rev().take_while(|(_, record)| record.at >= since);
    let before = case.silence(leader, since);
    let waits = in_time.map(|(number, _)| number).chain(before);
    let waits = waits.filter_map(|number| Some((overlap(&case.trace.get(number)?)?, number)));
    let (_, longest) = waits.filter(|&(length, _)| length > heartbeat.0).max()?;
    let description = case.describe(longest);
    Some(Reason {
        text: format!("{leader} was the leader, but was silent: {}", description.text),
        ..description
    })
}

/// The reason that a leader sends nothing to a replica outside its configuration (dissertation §4.2.3).
fn left_out(case: Case<'_>, leader: NodeId, id: NodeId, until: usize) -> Option<Reason> {
    let (configuration, record) = case.configuration_at(leader, until);
    if configuration.members().contains(id) {
        return None;
    }

    let name = match record.and_then(|record| case.record_kind(record)) {
        Some(RecordKind::Node(Event::Configured { index, .. })) => configuration_name(index),
        _ => configuration_name(LogIndex::ZERO),
    };
    let text = format!("{leader} sent {id} nothing: {id} is not in {name}.");
    Some(Reason::of(text).since(record.and_then(|record| case.moment(record))))
}

/// Nothing was lost: the next message was still on its way, or not due.
fn late(case: Case<'_>, (leader, begun): (NodeId, usize), id: NodeId, since: Micros, end: usize) -> Reason {
    let delayed = case.last_before(end, |record| {
        record.at >= since
            && record.subject == Some(leader.into())
            && matches!(record.kind, RecordKind::Handled { to, kind, how: Handled::Delayed } if to == id.into() && OF_A_LEADER.contains(&kind))
    });
    if let Some(delayed) = delayed {
        let description = case.describe(delayed);
        return Reason {
            text: format!("{leader} was the leader, but its message was late: {}", description.text),
            ..description
        };
    }
    let won = case.at(begun);
    if won >= since {
        return Reason::of(format!(
            "{leader} had won an election at {won} ms, but none of its messages had arrived yet."
        ))
        .since(case.moment(begun));
    }
    let heartbeat = case.cluster.replica_config_at(case.at(end)).settings.heartbeat;
    let (_, max) = case.cluster.latency_between(leader.into(), id.into(), case.at(end));
    Reason::of(format!(
        "{leader} was the leader, and none of its messages was lost, but the next one came too late. It sends a heartbeat every {heartbeat} ms, and a message takes up to {max} ms."
    ))
    .since(case.moment(begun))
}
