//! Why is this entry committed, or why is it not?

use crate::explain::answer::{Answer, Reason};
use crate::explain::evidence::case::{Case, configuration_of, names, needed, tally};
use crate::explain::evidence::commit::Commit;
use crate::explain::evidence::copies::EntryId;
use crate::explain::evidence::leadership::ends_leadership;
use crate::explain::laws::Law;
use crate::explain::words::entry_text;
use crate::raft::{Entry, Event, LogIndex, Node, NodeId, NodeSet, Rule};
use crate::sim::{RecordKind, Replica};

use super::committed::{committed, held};
use super::leader::{self, deposed};

pub(super) fn explain(case: Case<'_>, replica: Option<NodeId>, index: LogIndex) -> Answer {
    let Some(replica) = replica.map_or_else(|| case.newest_log(), |id| case.cluster.replica(id)) else {
        return Answer::of("No replica's log could hold it.");
    };
    let (id, log) = (replica.id(), replica.log());
    let Some(entry) = log.entry(index) else {
        return if index <= log.base() && index > LogIndex::ZERO {
            compacted(case, replica, index)
        } else {
            absent(case, replica, index)
        };
    };
    if let Some(answer) = ambiguous(case, replica, index, entry) {
        return answer;
    }

    let entry_id = EntryId { index, term: entry.term };
    let name = format!("Entry {index} of term {}, {},", entry_id.term, entry_text(entry));
    let down = (!case.is_up(id)).then(|| case.down(id));
    match (case.commit_of(entry_id), case.leader()) {
        (Commit::Done(by), _) => committed(case, replica, entry_id, by, &name),
        (Commit::Another(term), _) if index <= replica.node().map_or_else(|| replica.commit_at_crash(), Node::commit_index) => {
            Answer::of(format!("{name} was committed by {id}, although an entry from term {term} was committed there first. That violates safety."))
                .because([held(case, entry_id)])
                .because(down)
        }
        (Commit::Another(term), leader) => {
            Answer::of(format!("{name} is not committed: an entry from term {term} was committed instead."))
                .because(leader.and_then(|leader| gives_way(case, leader, entry_id)))
                .because([held(case, entry_id)])
                .because(down)
        }
        (Commit::Open, None) => {
            Answer::of(format!("{name} is not committed: there is no leader to commit it."))
                .because(left_uncommitted(case, entry_id))
                .because(down)
                .because([held(case, entry_id)])
                .because(leader::reasons_for_none(case))
        }
        (Commit::Open, Some(leader)) => uncommitted(case, leader, entry_id, &name)
            .because(replica.node().and_then(|node| leader::replaced(case, node)))
            .because(down),
    }
}

/// Another entry has the same index and term. All other answers identify an entry by those two.
fn ambiguous(case: Case<'_>, replica: &Replica, index: LogIndex, own: &Entry) -> Option<Answer> {
    let (id, term, replicas) = (replica.id(), own.term, case.cluster.replicas());
    let other = replicas.iter().filter_map(|one| one.entry_ever(index, term)).find(|&entry| entry != own);
    if other.is_none() && Law::LogMatching.holds(case.cluster) {
        return None;
    }

    let wins = case.trace.rare(case.since(0)).filter(
        |(_, record)| matches!(record.kind, RecordKind::Node(Event::BecameLeader { term: won, .. }) if won == term),
    );
    let wins: Vec<_> = wins.filter_map(|(number, _)| case.moment(number)).collect();

    let stored = |entry: &Entry| {
        let holders = replicas.iter().filter(|one| one.entry_ever(index, term) == Some(entry));
        format!("{} stored {}", names(holders.map(Replica::id).collect()), entry_text(entry))
    };
    let verdict = match other {
        Some(other) => format!(
            "Two different entries have index {index} and term {term}: {}, but {}.",
            stored(own),
            stored(other)
        ),
        None if wins.len() > 1 => format!(
            "Two entries were created with index {index} and term {term}: {}, but {} has compacted its entry, which may differ.",
            stored(own),
            creator_that_compacted(case, EntryId { index, term })?
        ),
        None => return None,
    };

    let leaders = (wins.len() > 1).then(|| {
        let text =
            format!("Term {term} was won more than once, and Raft compares entries only by index and term.");
        Reason::of(text).since(wins)
    });

    let status = match replica.node() {
        Some(node) if node.commit_index() < index => {
            Reason::of(format!("{id} does not count its entry as committed."))
        }
        Some(_) => Reason::of(format!("{id} counts its entry as committed.")),
        None => case.down(id),
    };
    Some(Answer::of(verdict).because(leaders).because([status]))
}

/// If several leaders created an entry with this index and term: one whose own entry can no longer be compared.
fn creator_that_compacted(case: Case<'_>, EntryId { index, term }: EntryId) -> Option<NodeId> {
    let creations = case.writes_and_commits(case.trace.len()).filter(|&(number, by, event)| {
        matches!(event, Event::Appended { first, last, term: of } if of == term && (first..=last).contains(&index))
            && case.led(by, number) == Some(term)
    });
    let creators: NodeSet = creations.map(|(_, by, _)| by).collect();

    let has_compacted = |one: &Replica| index <= one.log().base() && one.entry_ever(index, term).is_none();
    creators.iter().find(|&id| creators.len() > 1 && case.cluster.replica(id).is_some_and(has_compacted))
}

/// What became of the leader that created an uncommitted entry.
fn left_uncommitted(case: Case<'_>, EntryId { term, .. }: EntryId) -> Option<Reason> {
    // Otherwise a term may have had several leaders.
    if !Law::LogMatching.holds(case.cluster) {
        return None;
    }

    let won = case.last(
        |record| matches!(record.kind, RecordKind::Node(Event::BecameLeader { term: won, .. }) if won == term),
    )?;
    let id = case.subject(won)?;
    let end = case.first_between(case.since(won), |record| {
        record.subject == Some(id.into()) && ends_leadership(record)
    })?;

    let ended =
        if matches!(case.record_kind(end)?, RecordKind::Crashed { .. }) { "crashed" } else { "stepped down" };
    let text =
        format!("{id} created it as leader of term {term}, but {ended} before it had counted enough copies.");
    Some(Reason::of(text).since(case.moment(end)))
}

impl<'a> Case<'a> {
    /// The leader, or else the replica with the most up-to-date log (§5.4.1).
    fn newest_log(self) -> Option<&'a Replica> {
        let leader = self.leader().and_then(|leader| self.cluster.replica(leader.id()));
        leader.or_else(|| {
            let newest = |replica: &&Replica| (replica.log().last_term(), replica.log().last_index());
            self.cluster.replicas().iter().max_by_key(newest)
        })
    }
}

/// A snapshot covers the entry.
fn compacted(case: Case<'_>, replica: &Replica, index: LogIndex) -> Answer {
    let id = replica.id();
    let last = replica.log().snapshot_index();
    let made = case.last_of(id, |event| {
        matches!(event, Event::Compacted { index: last, .. } | Event::Installed { index: last, .. } if *last >= index)
    });
    let reason = Reason::of(format!("{id}'s snapshot covers all entries up to {last}, which are committed."))
        .since(made.and_then(|made| case.moment(made)));
    Answer::of(format!("Entry {index} is committed, and compacted on {id}.")).because([reason])
}

/// The replica does not hold such an entry.
fn absent(case: Case<'_>, replica: &Replica, index: LogIndex) -> Answer {
    let (id, last) = (replica.id(), replica.log().last_index());
    let leader = case.leader().filter(|leader| leader.id() != id);
    Answer::of(format!("{id} holds no entry {index}: its log ends at entry {last}."))
        .because(gone(case, id, index).map(|gone| case.describe(gone)))
        .because((!case.is_up(id)).then(|| case.down(id)))
        .because(leader.map(|leader| not_sent(case, leader, id, index)))
}

/// How a replica lost an entry: its leader overwrote it, or a crash or lost disk erased it.
fn gone(case: Case<'_>, id: NodeId, index: LogIndex) -> Option<usize> {
    let written = case.has_lost(id).then(|| case.wrote(id, index, case.trace.len()))??;

    let mut fault = None;
    for (number, record) in case.trace.rare(case.since(written)) {
        match record.kind {
            _ if record.subject != Some(id.into()) => {}
            RecordKind::Node(Event::Truncated { from, .. }) if from <= index => return Some(number),
            RecordKind::Node(Event::Installed { index: last, kept, .. }) if last.0 + kept < index.0 => {
                return Some(number);
            }
            RecordKind::Restarted { last, .. } if last < index => break,
            // The entry survived that fault.
            RecordKind::Restarted { .. } => fault = None,
            RecordKind::Crashed { lost: 1.. } => fault = Some(number),
            // An older entry at this index may have outlasted the crash, until the rest of the torn write removed it.
            // The trace does not say, so no cause is named.
            RecordKind::TornTailCut { kept: 1.. } if case.wrote(id, index, written).is_some() => fault = None,
            // A lost disk is not to blame for an entry that never reached it.
            _ if case.lost_log(record).is_some_and(|log| index <= log.last_index()) => {
                fault = Some(number);
            }
            _ => {}
        }
    }
    fault
}

/// Why a leader has not replicated an entry to a replica.
fn not_sent(case: Case<'_>, leader: &Node, to: NodeId, index: LogIndex) -> Reason {
    let (id, log) = (leader.id(), leader.log());
    if index > log.last_index() {
        return Reason::of(format!("Nor does the leader, {id}: its log ends at entry {}.", log.last_index()));
    }
    if !leader.configuration().members().contains(to) {
        return Reason::of(format!("{to} is not a member: {id} sends it nothing."));
    }
    match log.term_at(index) {
        Some(term) => case.lacks(leader, to, EntryId { index, term }),
        None => Reason::of(format!("The leader, {id}, has compacted it and can only send its snapshot.")),
    }
}

/// There is a leader, and no entry is committed there.
fn uncommitted(case: Case<'_>, leader: &Node, entry_id: EntryId, name: &str) -> Answer {
    let why = match leader.log().term_at(entry_id.index) {
        Some(term) if term == entry_id.term => {
            return in_leaders_log(case, leader, entry_id, name).because(deposed(case, leader));
        }
        Some(_) => "the leader has a different entry there",
        None => "the leader does not have it",
    };
    Answer::of(format!("{name} is not committed: {why}."))
        .because(gives_way(case, leader, entry_id))
        .because([held(case, entry_id)])
        .because(deposed(case, leader))
}

/// What the leader has in place of an entry. The entry may still survive, if this leader is replaced in time.
fn gives_way(case: Case<'_>, leader: &Node, entry_id: EntryId) -> Option<Reason> {
    let (id, term, last) = (leader.id(), leader.term(), leader.log().last_index());
    let (text, since) = match leader.log().term_at(entry_id.index) {
        Some(theirs) if theirs != entry_id.term => (
            format!("{id} leads term {term}, and its entry there is from term {theirs}."),
            case.wrote(id, entry_id.index, case.trace.len()),
        ),
        None if last < entry_id.index => {
            (format!("{id} leads term {term}, and its log ends at entry {last}."), case.elected(id))
        }
        _ => return None,
    };
    let moment = since.and_then(|since| case.moment(since));
    Some(
        Reason::of(text)
            .quoting(Law::LeadersLogWins, case.cluster)
            .by(Rule::TruncateOnlyOnConflict)
            .since(moment),
    )
}

/// The leader has the entry, but too few replicas hold it, or it is from an earlier term.
fn in_leaders_log(case: Case<'_>, leader: &Node, entry_id: EntryId, name: &str) -> Answer {
    let (id, term, configuration) = (leader.id(), leader.term(), leader.configuration());
    let known = case.known_holders(leader, entry_id.index);
    let holders = case.holders(entry_id);
    let on = tally(configuration, known);
    let own_only = case.rules().on(Rule::CommitOnlyCurrentTerm) && entry_id.term < term;
    if !configuration.is_quorum(known, case.nobody(), case.rules()) {
        let need = needed(configuration, case.rules());
        let count = Reason::of(format!(
            "{id} counts {}: {on}. It needs {need}.",
            names(known.within(configuration.all_voters()))
        ))
        .by(Rule::MajorityOfVoters);
        let missing = configuration.all_voters().without(known);
        let old = own_only.then(|| of_earlier_term(case, leader, entry_id));
        return Answer::of(format!("{name} is not committed: as far as {id} knows it is on {on}."))
            .because([count])
            .because(missing.iter().map(|to| case.lacks(leader, to, entry_id)))
            .because(does_not_count(leader, entry_id))
            .because(old);
    }
    if own_only {
        return Answer::of(format!(
            "{name} is not committed: it is on {}, but it is from term {}, and the leader is in term {term}.",
            tally(configuration, holders),
            entry_id.term
        ))
        .because([of_earlier_term(case, leader, entry_id)])
        .because(own_entry(case, leader, entry_id));
    }
    Answer::of(format!("{name} is not committed yet, although as far as {id} knows it is on {on}."))
}

/// Why a leader commits nothing as long as its log has no entry of its own term.
pub(super) fn of_earlier_term_only(case: Case<'_>, leader: &Node) -> Option<Reason> {
    let (index, term) = (leader.log().last_index(), leader.log().last_term());
    let waits = case.rules().on(Rule::CommitOnlyCurrentTerm) && term < leader.term();
    waits.then(|| of_earlier_term(case, leader, EntryId { index, term }))
}

/// A leader does not commit an entry of an earlier term by counting copies.
fn of_earlier_term(case: Case<'_>, leader: &Node, entry_id: EntryId) -> Reason {
    let id = leader.id();
    let held =
        case.last_of(id, |event| matches!(event, Event::HeldBack { index, .. } if *index >= entry_id.index));
    let own = (entry_id.index.0..=leader.log().last_index().0)
        .map(LogIndex)
        .find(|&index| leader.log().term_at(index) == Some(leader.term()));
    let with = own.map_or_else(
        || format!("the next entry of term {}", leader.term()),
        |index| format!("entry {index} of term {}", leader.term()),
    );
    Reason::of(format!(
        "{id} does not commit an entry from term {} by counting copies: it can commit it only along with {with}.",
        entry_id.term
    ))
    .by(Rule::CommitOnlyCurrentTerm)
    .since(held.max(case.elected(id)).and_then(|moment| case.moment(moment)))
}

/// What the leader's next entry of its own term is waiting for.
fn own_entry(case: Case<'_>, leader: &Node, entry_id: EntryId) -> Vec<Reason> {
    let (id, term) = (leader.id(), leader.term());
    let mut behind = (entry_id.index.0..=leader.log().last_index().0).map(LogIndex);
    let Some(index) = behind.find(|&index| leader.log().term_at(index) == Some(term)) else {
        return vec![Reason::of(format!(
            "{id} has no entry of term {term} yet. A client's put would add one."
        ))];
    };
    let known = case.known_holders(leader, index);
    let configuration = leader.configuration();
    let count = Reason::of(format!(
        "As far as {id} knows, entry {index} is on {}. It needs {}.",
        tally(configuration, known),
        needed(configuration, case.rules())
    ))
    .by(Rule::MajorityOfVoters);
    let missing = configuration.all_voters().without(known);
    let lacking = missing.iter().map(|to| case.lacks(leader, to, EntryId { index, term }));
    std::iter::once(count).chain(lacking).collect()
}

/// Holders that do not count: learners, and a leader that is not a voter.
fn does_not_count(leader: &Node, entry_id: EntryId) -> Vec<Reason> {
    let (id, configuration) = (leader.id(), leader.configuration());
    let holds = |node: &NodeId| leader.progress(*node).is_some_and(|known| known.matched >= entry_id.index);
    let learners: NodeSet = configuration
        .learners
        .without(configuration.all_voters().with(leader.extra_voters()))
        .iter()
        .filter(holds)
        .collect();
    let mut reasons = Vec::new();
    if !learners.is_empty() {
        let learn =
            if learners.len() == 1 { "is a learner: its copy does" } else { "are learners: their copies do" };
        reasons.push(Reason::of(format!("{} {learn} not count.", names(learners))));
    }
    if !configuration.all_voters().with(leader.extra_voters()).contains(id) {
        reasons.push(
            Reason::of(format!("{id} is not a voter in {}.", configuration_of(leader)))
                .by(Rule::RemovedLeaderDoesNotCount),
        );
    }
    reasons
}
