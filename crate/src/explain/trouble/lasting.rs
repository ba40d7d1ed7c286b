//! Troubles that do not end by themselves, each with its remedy.

use crate::explain::answer::Reason;
use crate::explain::evidence::case::Case;
use crate::explain::evidence::reach::protects_leaders;
use crate::explain::words::{Tense, sentence};
use crate::measure::current_outage;
use crate::raft::{Event, Node, NodeId, Role, Rule};
use crate::sim::RecordKind;

use super::backlog;
use super::cause::CauseKind;
use super::diagnosis::Diagnosis;
use super::part::RepairPart;

/// A single fault rarely leads to this many new leaders.
const MANY_LEADERS: usize = 3;

/// Why this replica keeps forcing elections, if it has deposed a leader and will depose the next.
pub(crate) fn disrupts(diagnosis: &Diagnosis<'_>, id: NodeId) -> Option<Reason> {
    let Diagnosis { case, links, cause, .. } = diagnosis;
    let case = *case;
    let last_win = || case.last(|record| matches!(record.kind, RecordKind::Node(Event::BecameLeader { .. })));
    let leader = case.cluster.newest_leader().map(Node::id).or_else(|| case.subject(last_win()?))?;

    let is_cause =
        matches!(cause.kind, CauseKind::Removed | CauseKind::Disruption) && cause.replicas.contains(id);
    let is_challenger =
        |leader: &Node| links.able().contains(leader.id()) && links.challengers(leader).contains(id);
    if !is_cause && !case.node(leader).is_some_and(is_challenger) {
        return None;
    }

    let configuration = case.cluster.newest_configuration();
    let is_removed = !configuration.members().contains(id);
    let others = || configuration.all_voters().iter().filter(|&voter| voter != id && case.is_up(voter));
    let hears_nobody = others().all(|voter| case.is_cut(voter, id));
    let cut_from = |voter| case.unhealed((voter, id), case.trace.len());
    let began = match (is_removed, hears_nobody) {
        (true, _) => removal(case, id),
        (false, true) => others().filter_map(cut_from).max(),
        (false, false) => cut_from(leader),
    }?;

    let last = deposed_leaders(case, id, began).next_back()?;
    let times = match deposed_leaders(case, id, began).count() {
        1 => "once".to_owned(),
        count => format!("{count} times"),
    };

    let text = if is_removed {
        // A pre-vote alone would not help, because the removed replica's log may be up to date.
        let unknown = if case.node(id)?.is_outside() { "that this is committed" } else { "it" };
        format!(
            "{id} was removed from the cluster, but does not know {unknown}. It gets no heartbeats, so it keeps starting elections, and has deposed a leader {times}. To end this, stop {id}, or let replicas ignore candidates while they hear a leader (dissertation §4.2.3). Here, the PreVote switch also turns that on."
        )
    } else if hears_nobody {
        format!(
            "{id} can send, but the links to it are cut. So it keeps starting elections, and has deposed a leader {times}. To end this, heal those links, stop {id} or turn on PreVote (dissertation §9.6)."
        )
    } else {
        format!(
            "The link from {leader} to {id} is cut. While {leader} leads, {id} gets no heartbeats and starts elections: it has deposed a leader {times}. To end this, heal that link, stop {id} or turn on PreVote (dissertation §9.6)."
        )
    };
    Some(Reason::of(text).since(case.moment(began)).since(case.moment(last)))
}

/// The record that committed a replica's removal, unless the replica has been added again.
fn removal(case: Case<'_>, id: NodeId) -> Option<usize> {
    let mut earliest = None;
    for (number, record) in case.trace.rare(case.since(0)).rev() {
        if let RecordKind::Node(Event::ConfigurationCommitted { configuration, .. }) = record.kind {
            if configuration.members().contains(id) {
                break;
            }
            earliest = Some(number);
        }
    }
    earliest
}

/// The records since `start` in which a term that this replica started has deposed a leader.
fn deposed_leaders(case: Case<'_>, id: NodeId, start: usize) -> impl DoubleEndedIterator<Item = usize> {
    case.trace
        .rare(case.since(start))
        .filter(|(_, record)| {
            matches!(record.kind, RecordKind::Node(Event::BecameFollower { was: Role::Leader, .. }))
        })
        .map(|(number, _)| number)
        .filter(move |&number| {
            case.origin_of_term(number).and_then(|origin| case.subject(origin)) == Some(id)
        })
}

/// Why this member does not catch up, if waiting will not help.
fn stays_behind(diagnosis: &Diagnosis<'_>, id: NodeId) -> Option<Reason> {
    let case = diagnosis.case;
    if !case.cluster.newest_configuration().members().contains(id) {
        return None;
    }
    case.refuses(id)
        .or_else(|| lost_entries(diagnosis, id))
        .or_else(|| never_promoted(case, id))
        .or_else(|| cut_from_leader(case, id))
}

/// A member that cannot hear the leader, and cannot force an election either. A whole partition needs no note.
pub(crate) fn cut_from_leader(case: Case<'_>, id: NodeId) -> Option<Reason> {
    let node = case.node(id)?;
    let leader = case.leader()?;
    let leader_id = leader.id();
    let is_behind =
        leader.configuration().members().contains(id) && node.log().last_index() < leader.commit_index();
    let can_depose = node.can_campaign() && !protects_leaders(case);
    if !is_behind || can_depose || !case.is_cut(leader_id, id) {
        return None;
    }

    let cut = case.cut_before(case.trace.len(), leader_id, id)?;
    if !matches!(case.record_kind(cut)?, RecordKind::Link { .. }) {
        return None;
    }

    let text = format!(
        "{id} is not catching up: its link from the leader, {leader_id}, is cut. To end this, heal the links between them."
    );
    Some(Reason::of(text).since(case.moment(cut)))
}

fn lost_entries(diagnosis: &Diagnosis<'_>, id: NodeId) -> Option<Reason> {
    let case = diagnosis.case;
    let leader = case.leader().filter(|leader| diagnosis.stuck(leader).contains(id))?;
    let matched = case.cluster.lost_match(leader, id)?;
    let loss = case.last(|record| match record.kind {
        RecordKind::Node(Event::Truncated { from, .. }) if !case.rules().on(Rule::TruncateOnlyOnConflict) => {
            record.subject == Some(id.into()) && from <= matched
        }
        _ => case.is_incident(record, id, |incident| incident.event.loses_entries()),
    })?;

    let mut text = format!(
        "{id} is not catching up: it lost entry {matched} after acknowledging it, so {} does not send it again.",
        leader.id()
    );
    // Otherwise the majority needs this replica, and the cluster's cause has the remedy.
    if !(diagnosis.cause.kind == CauseKind::LostEntries && diagnosis.cause.is_lasting()) {
        text = format!("{text} To end this, remove {id} and add it again, or transfer leadership.");
    }
    Some(Reason::of(text).by(Rule::MatchNeverFalls).since(case.moment(loss)))
}

/// The record in which a leader gave up waiting for this new voter, if nobody has asked again.
fn promotion_given_up(case: Case<'_>, id: NodeId) -> Option<usize> {
    let last = case.last(|record| match record.kind {
        RecordKind::Node(Event::ChangeGivenUp { late }) => late.contains(id),
        RecordKind::Node(Event::ChangeBegun { voters, learners }) => {
            voters.contains(id) || !learners.contains(id)
        }
        _ => false,
    })?;
    let gave_up = matches!(case.record_kind(last)?, RecordKind::Node(Event::ChangeGivenUp { .. }));
    (gave_up && case.cluster.newest_configuration().learners.contains(id)).then_some(last)
}

pub(crate) fn never_promoted(case: Case<'_>, id: NodeId) -> Option<Reason> {
    let last = promotion_given_up(case, id)?;
    let text = format!(
        "{id} stays a learner: it did not catch up in time, so {} gave up making it a voter. Make sure that {id} is up, reachable and fast enough, and then add it again (dissertation §4.2.1).",
        case.subject(last)?
    );
    Some(Reason::of(text).since(case.moment(last)))
}

/// Faults hit each new leader before clients get an answer from it.
pub(crate) fn repeating_faults(case: Case<'_>) -> Option<String> {
    let outage = current_outage(case.cluster).filter(|_| !case.cluster.running_faults().is_empty())?;
    let during = case.trace.rare(case.since(0)).rev().take_while(|(_, record)| record.at >= outage.from);
    let leaders = during
        .filter(|(_, record)| matches!(record.kind, RecordKind::Node(Event::BecameLeader { .. })))
        .count();

    (leaders >= MANY_LEADERS).then(|| format!(
        "Faults repeat faster than the cluster recovers: {leaders} leaders were elected during this outage, and none has served a request. To end this, {}.",
        RepairPart::StopFaults.words()
    ))
}

/// The cluster's cause in full, if it has a remedy or is a missing majority.
pub(crate) fn of_cluster(diagnosis: &Diagnosis<'_>) -> Option<Reason> {
    let Some(remedy) = diagnosis.remedy() else {
        return diagnosis
            .cause
            .lacks_majority()
            .then(|| Reason::of(sentence(&diagnosis.clause(Tense::Present))));
    };

    // These remedies begin with the cause, and its figures.
    if matches!(diagnosis.cause.kind, CauseKind::Backlog | CauseKind::RareHeartbeats) {
        return Some(Reason::of(remedy));
    }
    Some(Reason::of(format!("{} {remedy}", sentence(&diagnosis.clause(Tense::Present)))))
}

/// The lasting troubles of single clients and replicas, which the cluster's cause leaves out.
pub(crate) fn others(diagnosis: &Diagnosis<'_>) -> Vec<Reason> {
    let case = diagnosis.case;
    let mut notes = Vec::new();
    if let Some(leader) = diagnosis.leader.filter(|_| !diagnosis.cause.is_lasting()) {
        for (_, operation) in diagnosis.oldest_requests() {
            if operation.asked.after(diagnosis.long_wait()) < case.cluster.now() {
                notes.extend(diagnosis.wait_words(operation).and_then(|(_, remedy)| remedy));
            }
        }
        notes.extend(backlog::cause(case, leader));
    }
    notes.extend(repeating_faults(case));

    let replicas = case.cluster.replica_config().roster.replicas;
    let disruptions = replicas.iter().filter_map(|id| disrupts(diagnosis, id));
    let behind = replicas.iter().filter_map(|id| stays_behind(diagnosis, id));
    notes.into_iter().map(Reason::of).chain(disruptions).chain(behind).collect()
}

/// All lasting troubles. A fault that was injected on purpose gets a note only once clients have long been waiting.
pub(crate) fn all(diagnosis: &Diagnosis<'_>) -> Vec<Reason> {
    let is_setting =
        diagnosis.cause.faults == Default::default() && diagnosis.cause.kind != CauseKind::Latency;
    let has_outage =
        current_outage(diagnosis.case.cluster).is_some_and(|outage| outage.length() > diagnosis.long_wait());

    let cause = if is_setting || has_outage { of_cluster(diagnosis) } else { None };
    cause.into_iter().chain(others(diagnosis)).collect()
}
