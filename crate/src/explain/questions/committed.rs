//! Explains a committed entry: who committed it, who holds it, and why a replica does not know yet.

use crate::explain::answer::{Answer, Reason};
use crate::explain::evidence::case::{Case, names, tally};
use crate::explain::evidence::copies::EntryId;
use crate::explain::laws::Law;
use crate::raft::{Event, LogIndex, Node, NodeId, NodeSet, Rule};
use crate::sim::{Address, Record, RecordKind, Replica};

/// The entry is committed, whether the replica knows it or not.
pub(super) fn committed(
    case: Case<'_>,
    replica: &Replica,
    entry_id: EntryId,
    by: Option<usize>,
    name: &str,
) -> Answer {
    let id = replica.id();
    let answer = match replica.node().map(Node::commit_index) {
        Some(commit) if commit < entry_id.index => {
            let restart = by.and_then(|by| forgotten(case, id, entry_id.index, by));
            let unaware = if restart.is_some() { "no longer knows that" } else { "does not know it yet" };
            Answer::of(format!("{name} is committed, but {id} {unaware}."))
                .because(restart)
                .because([why_unaware(case, replica, entry_id, commit)])
        }
        Some(_) => Answer::of(format!("{name} is committed.")),
        None => Answer::of(format!("{name} is committed.")).because([case.down(id)]),
    };
    // A replica whose snapshot covers a committed entry holds it too.
    let compacted = case.cluster.replicas().iter().filter(|replica| entry_id.index < replica.log().base());
    let holders = case.holders(entry_id).with(compacted.map(Replica::id).collect());
    answer
        .because(by.and_then(|by| who_committed(case, entry_id, by)))
        .because([held_by(case, holders)])
        .because(by.and_then(|by| why_safe(case, by)))
}

/// The restart in which a replica forgot that an entry is committed. `first_commit` is a record's number.
fn forgotten(case: Case<'_>, id: NodeId, index: LogIndex, first_commit: usize) -> Option<Reason> {
    let restarts = |record: &Record| {
        record.subject == Some(id.into()) && matches!(record.kind, RecordKind::Restarted { .. })
    };

    let mut since_commit =
        case.writes_and_commits(case.last(restarts)?).take_while(|&(number, ..)| number >= first_commit);
    let (knew, ..) = since_commit.find(|&(_, by, event)| {
        by == id && matches!(event, Event::Committed { index: last } if last >= index)
    })?;
    let restart = case.first_between(case.since(knew), restarts)?;

    let text = format!("{id} knew it, but restarted at {} ms.", case.at(restart));
    Some(Reason::of(text).quoting(Law::RestartKeeps, case.cluster).since(case.moment(restart)))
}

/// Why the commit in this record lasts. Copies on a majority are not the reason: Figure 8 overwrites those.
fn why_safe(case: Case<'_>, commit: usize) -> Option<Reason> {
    let law = Law::LeaderCompleteness.quote(case.cluster)?;
    let RecordKind::Node(Event::Committed { index }) = case.record_kind(commit)? else { return None };
    let leader = case.subject(commit)?;
    let term = case.led(leader, commit)?;

    let text = format!(
        "A majority had stored {leader}'s log up to entry {index}, which is from {leader}'s own term, {term}. Those replicas reject a candidate whose log is behind theirs. {law}"
    );
    Some(Reason::of(text).by(Rule::CandidateLogUpToDate))
}

/// Who committed it and, for a leader of a later term, why that took an entry of its own term.
fn who_committed(case: Case<'_>, entry_id: EntryId, number: usize) -> Option<Reason> {
    let Record { at, subject: Some(Address::Replica(by)), .. } = case.trace.get(number)? else { return None };
    let later = case.led(by, number).filter(|&term| entry_id.term < term);
    let reason = match later {
        Some(term) if case.rules().on(Rule::CommitOnlyCurrentTerm) => Reason::of(format!(
            "{by} committed it at {at} ms as leader of term {term}. It is from term {}, so it committed along with an entry from term {term}.",
            entry_id.term
        ))
        .by(Rule::CommitOnlyCurrentTerm),
        _ => Reason::of(format!("{by} committed it at {at} ms.")),
    };
    Some(reason.since(case.moment(number)))
}

/// Why a replica does not know of a commit.
fn why_unaware(case: Case<'_>, replica: &Replica, entry_id: EntryId, commit: LogIndex) -> Reason {
    let id = replica.id();
    let own = format!("{id}'s commit index is {commit}");
    let Some(leader) = case.leader() else {
        return Reason::of(format!("{own}, and there is no leader to update it."));
    };
    let from = leader.id();
    if leader.commit_index() < entry_id.index {
        if !Law::LeaderCompleteness.holds(case.cluster) {
            return Reason::of(format!("{own}, and the leader, {from}, has not committed that far."));
        }
        return Reason::of(format!(
            "{own}: the new leader, {from}, first has to commit an entry of its own term, {}.",
            leader.term()
        ))
        .by(Rule::CommitOnlyCurrentTerm);
    }
    if !leader.configuration().members().contains(id) {
        return Reason::of(format!("{id} is not a member: {from} sends it nothing."));
    }
    if case.is_cut(from, id) {
        return case.cut(from, id);
    }
    let next = case.by_when(from, leader.progress(id).map_or_default(|progress| progress.due));
    Reason::of(format!(
        "{own}; {from}'s is {}, which it sends with its next message to {id} {next}.",
        leader.commit_index()
    ))
}

/// Who holds an entry.
pub(super) fn held(case: Case<'_>, entry_id: EntryId) -> Reason {
    held_by(case, case.holders(entry_id))
}

fn held_by(case: Case<'_>, holders: NodeSet) -> Reason {
    let configuration =
        case.leader().map_or_else(|| case.cluster.newest_configuration(), Node::configuration);
    let voters = holders.within(configuration.all_voters());
    let on = format!("It is on {}: {}.", tally(configuration, voters), names(voters));

    match holders.without(voters) {
        others if others.is_empty() => Reason::of(on),
        others => Reason::of(format!("{on} Outside the voters, it is on {}.", names(others))),
    }
}
