//! Troubles that do not end by themselves, each with its remedy.

use crate::raft::{Event, LogIndex, Node, NodeId, NodeSet, ReadWay, Role, Rule};
use crate::sim::What;

use super::case::Case;
use super::{Reason, unserved};

/// Why a replica that the voters hear gets no heartbeats.
#[derive(Clone, Copy)]
pub(crate) enum Cause {
    /// The links from all other voters are cut.
    HearsNobody,
    /// A leader sends nothing to a replica that it has removed, not even the news of that.
    Removed,
    /// The link from this replica, which leads or led last, is cut.
    CutFrom(NodeId),
}

/// A replica has deposed a leader, and the cause is still there.
pub(super) struct Disruption {
    pub cause: Cause,
    /// The records of the cause, and of the last leader that stepped down.
    began: usize,
    last: usize,
}

/// Whether this replica forces elections. Every frame asks, so the state rules out most cases before the trace is read.
pub(super) fn disruption(case: Case<'_>, id: NodeId) -> Option<Disruption> {
    disruption_in_trace(case, id, would_depose(case, id)?)
}

/// The voters that this replica would depose if they led, because they send it no heartbeats but learn of its terms.
pub(super) fn would_depose(case: Case<'_>, id: NodeId) -> Option<NodeSet> {
    case.node(id).filter(|node| node.can_campaign() && node.role() != Role::Leader)?;
    let configuration = case.cluster.newest_configuration();
    let others = configuration.all_voters().without(NodeSet::only(id));
    let is_removed = !configuration.members().contains(id);
    let has_cause = is_removed || others.iter().any(|voter| case.is_cut(voter, id));
    if !has_cause || case.is_paused(id) || protects_leaders(case) {
        return None;
    }

    let listeners = case.reach(id).heard_by.within(others);
    // Its term must be able to reach a voter that it does not hear. That rules out a whole partition.
    let exposed: NodeSet = others
        .iter()
        .filter(|&voter| case.is_up(voter) && (is_removed || case.is_cut(voter, id)))
        .filter(|&voter| !case.reached_from(voter).within(listeners).is_empty())
        .collect();
    (!exposed.is_empty() && case.can_elect()).then_some(exposed)
}

// Not inlined, so that it stays out of the page's first load.
#[inline(never)]
fn disruption_in_trace(case: Case<'_>, id: NodeId, exposed: NodeSet) -> Option<Disruption> {
    let configuration = case.cluster.newest_configuration();
    let others = || configuration.all_voters().iter().filter(|&voter| voter != id && case.is_up(voter));
    let cut_from = |voter| case.cut_before(case.trace.len(), voter, id);

    let (cause, began) = if !configuration.members().contains(id) {
        (Cause::Removed, removal(case, id)?)
    } else if others().all(|voter| case.is_cut(voter, id)) {
        (Cause::HearsNobody, others().filter_map(cut_from).max()?)
    } else {
        // It ends as soon as a replica leads that this one hears.
        let last_winner = || {
            case.subject(case.last(|record| matches!(record.what, What::Node(Event::BecameLeader { .. })))?)
        };
        let leader = case.cluster.newest_leader().map(Node::id).or_else(last_winner);
        let leader = leader.filter(|&leader| exposed.contains(leader))?;
        (Cause::CutFrom(leader), cut_from(leader)?)
    };
    Some(Disruption { cause, began, last: deposed_leaders(case, id, began).next_back()? })
}

/// Why this replica keeps forcing elections, if it does.
pub(super) fn disrupts(case: Case<'_>, id: NodeId) -> Option<Reason> {
    let Disruption { cause, began, last } = disruption(case, id)?;
    let times = match deposed_leaders(case, id, began).count() {
        1 => "once".to_owned(),
        count => format!("{count} times"),
    };

    let text = match cause {
        Cause::HearsNobody => format!(
            "{id} can send, but the links to it are cut. So it keeps starting elections, and has deposed a leader {times}. To end this, heal those links, stop {id} or turn on PreVote (dissertation §9.6)."
        ),
        Cause::CutFrom(leader) => format!(
            "The link from {leader} to {id} is cut. While {leader} leads, {id} gets no heartbeats and starts elections: it has deposed a leader {times}. To end this, heal that link, stop {id} or turn on PreVote (dissertation §9.6)."
        ),
        // A pre-vote alone would not help, because the removed replica's log may be up to date.
        Cause::Removed => {
            let unknown = if case.node(id)?.is_outside() { "that this is committed" } else { "it" };
            format!(
                "{id} was removed from the cluster, but does not know {unknown}. It gets no heartbeats, so it keeps starting elections, and has deposed a leader {times}. To end this, stop {id}, or let replicas ignore candidates while they hear a leader (dissertation §4.2.3). Here, the PreVote switch also turns that on."
            )
        }
    };
    Some(Reason::of(text).since(case.moment(began)).since(case.moment(last)))
}

/// Whether replicas that hear from a leader reject other candidates.
pub(super) fn protects_leaders(case: Case<'_>) -> bool {
    let settings = &case.cluster.blueprint().settings;
    settings.pre_vote || settings.check_quorum || settings.reads == ReadWay::Lease
}

/// The record that committed a replica's removal, unless the replica has been added again.
fn removal(case: Case<'_>, id: NodeId) -> Option<usize> {
    let mut earliest = None;
    for (number, record) in case.trace.rare(case.since(0)).rev() {
        if let What::Node(Event::ConfigurationCommitted { configuration, .. }) = record.what {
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
            matches!(record.what, What::Node(Event::BecameFollower { was: Role::Leader, .. }))
        })
        .map(|(number, _)| number)
        .filter(move |&number| {
            case.origin_of_term(number).and_then(|origin| case.subject(origin)) == Some(id)
        })
}

/// Why this member does not catch up, if waiting will not help.
fn stays_behind(case: Case<'_>, id: NodeId) -> Option<Reason> {
    if !case.cluster.newest_configuration().members().contains(id) {
        return None;
    }
    case.refuses(id)
        .or_else(|| lost_entries(case, id))
        .or_else(|| never_promoted(case, id))
        .or_else(|| cut_from_leader(case, id))
}

/// A member that cannot hear the leader, and cannot force an election either. A whole partition needs no note.
pub(super) fn cut_from_leader(case: Case<'_>, id: NodeId) -> Option<Reason> {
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
    if !matches!(case.what(cut)?, What::Link { .. }) {
        return None;
    }

    let text = format!(
        "{id} is not catching up: its link from the leader, {leader_id}, is cut. To end this, heal the links between them."
    );
    Some(Reason::of(text).since(case.moment(cut)))
}

/// The entry that a follower has lost after acknowledging it, if the leader will not make up for that.
#[inline(never)]
pub(super) fn never_resent(case: Case<'_>, id: NodeId) -> Option<LogIndex> {
    let leader = case.leader()?;

    // A leader that has compacted those entries sends its snapshot instead.
    case.cluster.lost_match(leader, id).filter(|&matched| matched >= leader.log().base())
}

fn lost_entries(case: Case<'_>, id: NodeId) -> Option<Reason> {
    let leader = case.leader()?;
    let matched = never_resent(case, id)?;
    let loss = case.last(|record| match record.what {
        What::Node(Event::Truncated { from, .. }) if !case.rules().on(Rule::TruncateOnlyOnConflict) => {
            record.subject == Some(id.into()) && from <= matched
        }
        _ => case.is_incident(record, id, |incident| incident.what.loses_entries()),
    })?;

    let text = format!(
        "{id} is not catching up: it lost entry {matched} after acknowledging it, so {} does not send it again. To end this, remove {id} and add it again, or transfer leadership.",
        leader.id()
    );
    Some(Reason::of(text).by(Rule::MatchNeverFalls).since(case.moment(loss)))
}

/// The record in which a leader gave up waiting for this new voter, if nobody has asked again.
#[inline(never)]
pub(super) fn promotion_given_up(case: Case<'_>, id: NodeId) -> Option<usize> {
    let last = case.last(|record| match record.what {
        What::Node(Event::ChangeGivenUp { late }) => late.contains(id),
        What::Node(Event::ChangeBegun { voters, learners }) => voters.contains(id) || !learners.contains(id),
        _ => false,
    })?;
    let gave_up = matches!(case.what(last)?, What::Node(Event::ChangeGivenUp { .. }));
    (gave_up && case.cluster.newest_configuration().learners.contains(id)).then_some(last)
}

pub(super) fn never_promoted(case: Case<'_>, id: NodeId) -> Option<Reason> {
    let last = promotion_given_up(case, id)?;
    let text = format!(
        "{id} stays a learner: it did not catch up in time, so {} gave up making it a voter. Make sure that {id} is up, reachable and fast enough, and then add it again (dissertation §4.2.1).",
        case.subject(last)?
    );
    Some(Reason::of(text).since(case.moment(last)))
}

/// The lasting troubles of the clients and of all replicas.
pub(super) fn all(case: Case<'_>) -> Vec<Reason> {
    let replicas = case.cluster.blueprint().roster.replicas;
    let disruptions = replicas.iter().filter_map(|id| disrupts(case, id));
    let behind = replicas.iter().filter_map(|id| stays_behind(case, id));

    unserved::causes(case).into_iter().chain(disruptions).chain(behind).collect()
}
