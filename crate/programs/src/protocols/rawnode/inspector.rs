//! Turns each report into observations, and shows them to the monitor.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::engine::process::SourceLocation;
use crate::observe::journal::Happening;
use crate::observe::observation::{Acceptance, Claim, Observation, Receipt, ReplyField, Tracked};
use crate::observe::ready::Handed;
use crate::observe::state::{Entry, LineAt, Lines, State};
use crate::observe::variables::PeerIndex;
use crate::raft::{Micros, NodeId, NodeSet};
use crate::rules::finding::{Explanation, Kind};
use crate::run::observer::Observer;

use super::report::{
    Asked, HardState, Members, NodeState, Purpose, Report, Role, Sent, Slot, index_of, line, node_of, term_of,
};

/// The snapshot with which the founders begin has at most this many entries.
const LONGEST_START: usize = 10;

#[derive(Default)]
pub struct Node {
    /// None while the node has no Raft.
    pub role: Option<Role>,
    pub members: Members,
    /// The replica to which it hands over, and the line that has begun that. Only a traced run knows them.
    pub transfer: Option<(NodeId, Option<Rc<SourceLocation>>)>,
    /// The last entry that its Storage has replaced with a snapshot.
    pub snapshot: usize,
    /// What its Storage holds, with the entries that a snapshot has replaced.
    log: Vec<Entry>,
    saved: HardState,
    vote_set_at: Option<Rc<SourceLocation>>,
    /// Whether its last change of state has changed its vote, and no response has granted that vote yet.
    has_new_vote: bool,
    /// The line that has replaced its vote in each term.
    unvoted_at: BTreeMap<i64, Option<Rc<SourceLocation>>>,
    /// The index of the snapshot in its last `Ready`, if it has kept the entry after that.
    kept_after: Option<usize>,
    /// Its variables, as the journal has them.
    fields: BTreeMap<String, String>,
}

impl Node {
    /// The variables that have changed, apart from those that a report shows anyway.
    fn news(
        &mut self,
        fields: &BTreeMap<String, String>,
        progress: &BTreeMap<String, String>,
    ) -> Vec<(String, String)> {
        let own = fields
            .clone()
            .into_iter()
            .filter(|(name, _)| !["Term", "Vote", "Commit", "LastIndex"].contains(&name.as_str()));
        let all = own.chain(progress.iter().map(|(id, text)| (format!("Progress[{id}]"), text.clone())));
        all.filter(|(name, text)| self.fields.insert(name.clone(), text.clone()).as_ref() != Some(text))
            .collect()
    }
}

pub struct Inspector {
    pub nodes: Vec<Node>,
    /// The newest configuration that any node has applied.
    pub members: Members,
    /// The first entry that was applied at each index. A snapshot stands for these.
    pub applied: Vec<Entry>,
    /// The text of each value of an entry. A command that is proposed twice has a value for each of its indexes.
    texts: Vec<String>,
    values: BTreeMap<(u64, String), usize>,
    all: NodeSet,
    /// Whether an entry may be in `CommittedEntries` again.
    allows_repeats: bool,
}

/// The monitor, at one moment of one node.
struct Watch<'a> {
    at: Micros,
    id: NodeId,
    observer: &'a mut Observer,
}

impl Watch<'_> {
    fn state(&self) -> &State {
        self.observer.monitor.state(self.id)
    }
}

impl Inspector {
    pub fn new(replicas: u8, founders: u8, allows_repeats: bool) -> Self {
        Self {
            nodes: (0..replicas).map(|_| Node::default()).collect(),
            members: Members::founders(NodeSet::first(founders)),
            applied: Vec::new(),
            texts: Vec::new(),
            values: BTreeMap::new(),
            all: NodeSet::first(replicas),
            allows_repeats,
        }
    }

    pub fn text(&self, value: Option<usize>) -> &str {
        match value.and_then(|value| self.texts.get(value)) {
            None => "first snapshot",
            Some(text) if text.is_empty() => "no-op",
            Some(text) => text,
        }
    }

    /// The leader with the highest term.
    pub fn leader(&self, observer: &Observer) -> Option<NodeId> {
        let leaders = self.all.iter().filter(|id| self.nodes[id.index()].role == Some(Role::Leader));
        leaders.max_by_key(|&id| observer.monitor.state(id).term)
    }

    pub fn take(&mut self, at: Micros, id: NodeId, report: &Report, observer: &mut Observer) {
        let watch = &mut Watch { at, id, observer };
        let seen = match *report {
            Report::Opens { applied } => {
                self.found(watch, index_of(applied));
                vec![Observation::Hands(Handed::Start { applied: index_of(applied) })]
            }
            Report::Opened {} => vec![Observation::Loaded],
            Report::Members(members) => {
                let members = members.within(self.all);
                (self.nodes[id.index()].members, watch.observer.monitor.voters[id.index()]) =
                    (members, members.voters());
                self.members = std::cmp::max_by_key(members, self.members, |one| one.version);
                return;
            }
            Report::State(ref state) => {
                let handed = self.save(id, state);
                self.show(watch, handed.into_iter().map(Observation::Hands).collect());
                self.changed(watch, state)
            }
            Report::Sends(ref sent) => self.sent(watch, sent),
            Report::Applies { ref entry, ref place } => self.apply(watch, entry, line(place)),
            Report::Read { ref context, index, ref place } => {
                let (context, index, place) = (context.clone(), index_of(index), line(place));
                vec![Observation::Hands(Handed::ReadState { context, index, place })]
            }
            Report::Matches { follower, index, ref place } => {
                let (value, place) = (term_of(index), line(place));
                let index = PeerIndex::Match;
                let tracked =
                    |follower| Tracked { index, follower, value, entry: value, unseen_entries: 0, place };
                Vec::from_iter(node_of(follower, self.all).map(tracked).map(Observation::Tracks))
            }
            Report::Shows { ref fields, ref progress, transferee, ref place } => {
                let node = &mut self.nodes[id.index()];
                watch.observer.monitor.note(id, || Happening::Fields(node.news(fields, progress)));
                let to = transferee.and_then(|to| node_of(to, self.all));
                node.transfer = to.map(|to| (to, line(place)));
                return;
            }
            Report::Ticks { ref place } => return watch.observer.monitor.trail.timer = line(place),
            Report::Compacted { index } => return self.nodes[id.index()].snapshot = index_of(index),
            Report::Ends {} => return self.nodes[id.index()].role = None,
            Report::Library(_) | Report::Refused { .. } | Report::Spins { .. } => return,
        };
        self.show(watch, seen);
    }

    fn show(&self, Watch { at, id, observer }: &mut Watch<'_>, seen: Vec<Observation>) {
        if seen.is_empty() {
            return;
        }
        for mut finding in observer.monitor.observe(*at, *id, seen) {
            // Kept entries are handed over again, so the monitor takes them for the leader's.
            if let (Kind::AcceptedAfterConflict { .. }, Some(index)) =
                (&finding.kind, self.nodes[id.index()].kept_after)
            {
                finding.kind = Kind::KeptAfterConflict { index };
            }
            let unvoted_at = match finding.kind {
                Kind::SecondVote { term, .. } | Kind::VoteForgotten { term, .. } => {
                    self.nodes[id.index()].unvoted_at.get(&term).cloned().flatten()
                }
                _ => None,
            };
            let earlier = unvoted_at.filter(|earlier| Some(earlier) != finding.place.as_ref());
            observer.found(finding.after(Explanation::VoteCleared, earlier));
        }
    }

    /// The first node tells where the log begins. All founders hold that snapshot, whose term is its index.
    fn found(&mut self, watch: &mut Watch<'_>, index: usize) {
        if !self.applied.is_empty() || index == 0 {
            return;
        }
        let index = index.min(LONGEST_START);
        self.applied = vec![Entry { term: Some(index as i64), value: None }; index];
        for id in self.members.all().iter() {
            let node = &mut self.nodes[id.index()];
            (node.log, node.saved.term, node.members) = (self.applied.clone(), index as u64, self.members);
            node.snapshot = index;
            let state = State { log: self.applied.clone(), ..State::default() };
            watch.observer.observe(
                watch.at,
                id,
                vec![Observation::StateChanged { state, lines: Lines::default() }],
            );
        }
    }

    fn value_of(&mut self, index: u64, text: &str) -> usize {
        *self.values.entry((index, text.into())).or_insert_with(|| {
            self.texts.push(text.into());
            self.texts.len() - 1
        })
    }

    fn entry_of(&mut self, slot: &Slot) -> Entry {
        Entry { term: Some(term_of(slot.term)), value: Some(self.value_of(slot.index, &slot.text)) }
    }

    /// Does to our copy of the Storage what the application has done to its own.
    fn save(&mut self, id: NodeId, state: &NodeState) -> Vec<Handed> {
        let entries =
            Vec::from_iter(state.entries.iter().map(|slot| (index_of(slot.index), self.entry_of(slot))));
        let (node, mut handed) = (&mut self.nodes[id.index()], Vec::new());
        if let Some(snapshot) = &state.snapshot {
            let index = index_of(snapshot.index);
            node.log = self.applied.iter().take(index).copied().collect();
            node.snapshot = index;
            let is_known = node.log.len() == index
                && node.log.last().is_some_and(|last| last.term == Some(term_of(snapshot.term)));
            handed.push(Handed::Snapshot { index, is_known, place: line(&state.lines.snapshot) });
        }
        for (index, entry) in entries {
            let last = node.log.len();
            if index > last + 1 {
                handed.push(Handed::Entry { index, last, place: line(&state.lines.written) });
                break;
            }
            node.log.truncate(index.saturating_sub(1));
            node.log.push(entry);
        }
        if let Some(saved) = state.saved {
            let (index, last) = (index_of(saved.commit), node.log.len());
            node.saved = saved;
            handed.push(Handed::Commit { index, last, place: line(&state.lines.commit) });
        }
        handed
    }

    fn changed(&mut self, watch: &Watch<'_>, now: &NodeState) -> Vec<Observation> {
        let (node, before, at) = (&mut self.nodes[watch.id.index()], watch.state(), &now.lines);
        let term = term_of(now.term);
        let state = State {
            term: Some(term),
            leads: now.role == Role::Leader,
            vote: node_of(now.vote, self.all),
            log: node.log.iter().take(index_of(now.last)).copied().collect(),
            commit: index_of(now.commit),
            ..State::default()
        };
        let is_kept =
            |&index: &usize| before.log.get(index).is_some_and(|old| state.log.get(index) == Some(old));
        node.kept_after = now.snapshot.as_ref().map(|snapshot| index_of(snapshot.index)).filter(is_kept);
        if at.unvoted.is_some() && before.term.is_none_or(|before| before == term) {
            node.unvoted_at.entry(term).or_insert_with(|| line(&at.unvoted));
        }
        (node.role, node.vote_set_at) = (Some(now.role), line(&at.vote).or_else(|| node.vote_set_at.take()));
        node.has_new_vote = before.term.is_some() && before.vote != state.vote;
        let for_all = |index, line: Option<Rc<SourceLocation>>| {
            Vec::from_iter(line.map(|place| LineAt { index, place }))
        };
        let lines = Lines {
            term: line(&at.term),
            role: line(&at.role),
            vote: line(&at.vote),
            removal: line(&at.cut).or_else(|| line(&at.snapshot)),
            log: for_all(0, line(&at.written).or_else(|| line(&at.snapshot))),
            commit: for_all(usize::MAX, line(&at.commit)),
        };
        // An election is judged once, by the configuration in which it was won.
        let has_won = state.leads && !(before.leads && before.term == state.term);
        let claim =
            has_won.then(|| Observation::Leads { term, claim: Claim::Role, place: lines.role.clone() });
        std::iter::once(Observation::StateChanged { state, lines }).chain(claim).collect()
    }

    fn apply(
        &mut self,
        watch: &Watch<'_>,
        slot: &Slot,
        place: Option<Rc<SourceLocation>>,
    ) -> Vec<Observation> {
        let (index, entry, state) = (index_of(slot.index), self.entry_of(slot), watch.state());
        let applied = watch.observer.monitor.services.applied_by(watch.id);
        if index <= applied && self.allows_repeats {
            return Vec::new();
        }
        if index == self.applied.len() + 1 {
            self.applied.push(entry);
        }
        // The rules of commits also hold for an entry that is applied before the commit index has reached it.
        let commits = (index > state.commit).then(|| Observation::StateChanged {
            state: State { commit: index, ..state.clone() },
            lines: Lines::default(),
        });
        commits.into_iter().chain([Observation::Hands(Handed::Committed { index, entry, place })]).collect()
    }

    fn sent(&mut self, watch: &Watch<'_>, sent: &Sent) -> Vec<Observation> {
        let to = node_of(sent.to, self.all).filter(|&to| to != watch.id && !sent.rejects);
        match (sent.kind, &sent.request, to) {
            (Purpose::Vote, ..) => vec![Observation::Stands, self.vote_leaves(watch.id, sent)],
            (Purpose::VoteResponse, Some(asked @ Asked { kind: Purpose::Vote, .. }), Some(candidate)) => {
                self.voted(watch, sent, asked, candidate)
            }
            (Purpose::AppendResponse, Some(asked @ Asked { kind: Purpose::Append, .. }), Some(leader)) => {
                self.accepted(watch.state(), sent, asked, leader)
            }
            _ => Vec::new(),
        }
    }

    fn vote_leaves(&self, id: NodeId, sent: &Sent) -> Observation {
        let HardState { term, vote, .. } = self.nodes[id.index()].saved;
        let (saved_term, saved_vote) = (term_of(term), node_of(vote, self.all));
        Observation::Hands(Handed::Vote { saved_term, saved_vote, place: line(&sent.place) })
    }

    /// Some solutions grant a vote with the term that they had before, so the term is that of the request.
    fn voted(
        &mut self,
        watch: &Watch<'_>,
        sent: &Sent,
        asked: &Asked,
        candidate: NodeId,
    ) -> Vec<Observation> {
        let (voter, state, term) = (watch.id, watch.state(), term_of(asked.term));
        let counted = |term| Observation::VoteCounted { voter, candidate, term };
        let mut seen = vec![counted(term)];
        // A pre-vote that we do not recognise changes no variable.
        if state.vote == Some(candidate) {
            seen.extend(state.term.filter(|&own| own == term_of(sent.term)).map(counted));
            let is_new = std::mem::take(&mut self.nodes[voter.index()].has_new_vote);
            let place = self.nodes[voter.index()].vote_set_at.clone().or_else(|| line(&sent.place));
            if is_new && state.term < Some(term) {
                seen.push(Observation::VoteGrantedAhead { candidate, term, place });
            } else if state.term == Some(term) {
                let granted = Observation::VoteGranted { candidate, term, place, wrong_last_term: None };
                seen.extend([self.vote_leaves(voter, sent), Observation::TermPromised(term), granted]);
            }
        }
        seen
    }

    fn accepted(&mut self, state: &State, sent: &Sent, asked: &Asked, leader: NodeId) -> Vec<Observation> {
        let (term, place) = (term_of(asked.term), line(&sent.place));
        // etcd answers an append from below its commit index with that index, and stores nothing.
        let receipt = (asked.has_entries && sent.index >= asked.index).then(|| Receipt {
            value: self.value_of(asked.index, &asked.command),
            reply: vec![("index".into(), ReplyField::Number(term_of(sent.index)))],
            was_cut: false,
        });
        let acceptance = Acceptance { leader, term, has_role_of_leader: state.leads, receipt, place };
        let mut seen = vec![Observation::Accepts(acceptance)];
        if state.term == Some(term) {
            let entries = index_of(asked.index.min(sent.index));
            seen.extend([Observation::TermPromised(term), Observation::Acknowledged { entries }]);
        }
        seen
    }
}
