//! Claims about why an entry is committed or not.

use raft_playground::raft::{LogIndex, Node, NodeId, NodeSet, Rule, Term};

use super::{Claim, Said};
use crate::pattern::find;
use crate::witness::State;

pub(super) const CLAIMS: &[Claim] = &[
    ("is not committed: there is no leader", |said, _| {
        Some(said.leader().is_none() && committed_term(said).is_none())
    }),
    ("is not committed: an entry from term # was", |said, found| {
        Some(committed_term(said)?.0 == found.numbers[0])
    }),
    ("is not committed: the leader ", |said, _| Some(!holders(said)?.contains(said.leader()?.id()))),
    ("is not committed: as far as $ knows it is on # of", |said, found| {
        let leader = said.leader()?;
        let (index, _) = entry(said)?;
        let known = said.replicas(|id| leader.progress(id).is_some_and(|known| known.matched >= index));
        Some(leader.id() == found.ids[0] && count(said, known) == found.numbers[0])
    }),
    ("is not committed: it is on # of", |said, found| Some(count(said, holders(said)?) == found.numbers[0])),
    ("It is on # of ", |said, found| Some(count(said, holders(said)?) == found.numbers[0])),
    ("Two different entries have index # and term #: ", |said, found| {
        let (index, term) = (LogIndex(found.numbers[0]), Term(found.numbers[1]));
        let (first, second) = said.text.split_once(": ")?.1.split_once(", but ")?;

        let mut entries = Vec::new();
        for part in [first, second] {
            for id in find("& stored", part)?.list.iter() {
                let entry = said.cluster.replica(id)?.entry_ever(index, term)?;
                entries.push(part.contains(&entry.text()).then_some(entry)?);
            }
        }
        Some(entries.first() != entries.last())
    }),
    ("Two entries were created with index # and term #: ", |said, found| {
        let (index, term) = (found.numbers[0], found.numbers[1]);
        let creates = |step: usize, id| {
            let (before, after) = (said.before(step, id), said.after(step, id));
            after.leads() && after.term == term && before.log_end.1 < index && index <= after.log_end.1
        };
        let creators = said.replicas(|id| (1..=said.last_step()).any(|step| creates(step, id)));

        let id = find("$ has compacted its entry", said.text)?.ids[0];
        let has_compacted = index <= said.cluster.replica(id)?.log().base().0;
        Some(creators.len() > 1 && creators.contains(id) && has_compacted)
    }),
    ("Term # was won more than once", |said, found| {
        let wins = |step: usize| {
            let leads = |state: &State| state.leads() && state.term == found.numbers[0];
            !said.replicas(|id| leads(said.after(step, id)) && !leads(said.before(step, id))).is_empty()
        };
        Some((1..=said.last_step()).filter(|&step| wins(step)).count() > 1)
    }),
    ("$ * its entry as committed", |said, found| {
        let index = said.elsewhere("index # and term #: ")?.numbers[0];
        Some((said.now(found.ids[0]).commit < index) == said.text.contains("does not"))
    }),
    ("$ created it as leader of term #, but", |said, found| {
        let end = said.cited(0)?;
        let before = said.before(end, found.ids[0]);
        let has_crashed = said.text.contains("crashed") == said.moments[0].text.contains("crashed");
        Some(before.leads() && before.term == entry(said)?.1.0 && has_crashed)
    }),
    ("so it committed along with an entry from term #", |said, found| {
        let last = LogIndex(said.witness.steps[said.cited(0)?].committed);
        Some(said.witness.checker.committed_term(last)?.0 == found.numbers[0])
    }),
    ("A majority had stored $'s log up to entry #, which is from $'s own term, #", |said, found| {
        let index = LogIndex(found.numbers[0]);
        Some(entry(said)?.0 <= index && said.witness.checker.committed_term(index)?.0 == found.numbers[1])
    }),
    ("$ knew it, but restarted", |said, found| {
        let restart = said.cited(0)?;
        let (LogIndex(index), _) = entry(said)?;
        let knows = |step| said.after(step, found.ids[0]).commit >= index;
        Some((0..restart).any(knows) && !knows(said.last_step()))
    }),
    ("the new leader, $, first has to commit an entry of its own term", |said, found| {
        let leader = said.leader()?;
        Some(leader.id() == found.ids[0] && leader.log().term_at(leader.commit_index()) < Some(leader.term()))
    }),
    ("$ is waiting for an entry of its own term", |said, found| {
        let State { term, log_end, .. } = *said.now(found.ids[0]);
        Some(log_end.0 < term && said.cluster.replica_config().rules.on(Rule::CommitOnlyCurrentTerm))
    }),
    ("Nor does the leader, $: its log ends at entry #", |said, found| {
        Some(said.is_leader(found.ids[0]) && said.now(found.ids[0]).log_end.1 == found.numbers[0])
    }),
    ("$ has compacted entry #, $'s nextIndex, so", |said, found| {
        Some(found.numbers[0] <= said.node(found.ids[0])?.log().base().0)
    }),
    ("The leader, $, has compacted it", |said, _| {
        Some(super::entries::index(said)? <= said.leader()?.log().base().0)
    }),
    ("$ is not a member: $ sends it nothing", |said, found| {
        Some(!said.now(found.ids[1]).configuration.members().contains(found.ids[0]))
    }),
    ("$ is already in term #, so it rejects $'s", |said, found| {
        Some(said.now(found.ids[0]).term > said.now(found.ids[1]).term)
    }),
    ("& * learner*not count", |said, found| {
        Some(found.list.within(said.leader()?.configuration().all_voters()).is_empty())
    }),
    ("$ has not sent it to $ yet: it has reached its limit of #", |said, found| {
        Some(said.node(found.ids[0])?.progress(found.ids[1])?.in_flight() as u64 >= found.numbers[0])
    }),
    ("it sends new entries to a quorum first", |said, _| {
        Some(said.cluster.replica_config().settings.thrifty)
    }),
];

/// The entry that the answer is about.
fn entry(said: &Said<'_>) -> Option<(LogIndex, Term)> {
    let found = said.elsewhere("Entry # of term #")?;
    Some((LogIndex(found.numbers[0]), Term(found.numbers[1])))
}

fn committed_term(said: &Said<'_>) -> Option<Term> {
    said.witness.checker.committed_term(entry(said)?.0)
}

/// The replicas that really have the entry, in their log or snapshot.
fn holders(said: &Said<'_>) -> Option<NodeSet> {
    let (index, term) = entry(said)?;
    let is_committed = committed_term(said) == Some(term);
    Some(said.replicas(|id: NodeId| {
        let log = said.cluster.replicas()[id.index()].log();
        log.term_at(index) == Some(term) || is_committed && index < log.base()
    }))
}

/// How many of these are voters. A joint configuration counts its old ones first.
fn count(said: &Said<'_>, these: NodeSet) -> u64 {
    let configuration =
        said.leader().map_or_else(|| said.cluster.newest_configuration(), Node::configuration);
    let voters = if configuration.is_joint() { configuration.outgoing } else { configuration.voters };
    these.within(voters).len() as u64
}
