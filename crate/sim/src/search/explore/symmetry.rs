//! Picks one of all states that differ only in the names of their replicas. Raft treats all names alike, so such
//! states have the same future, up to names.

use crate::raft::{Message, NodeId};

use super::model::{Local, Model, State};
use super::tables::{Map, NONE, bytes_of};

struct Renaming {
    /// The new name of each replica.
    names: Vec<NodeId>,
    /// The inverse: the index in a state of the replica that gets each name.
    old_indexes: Vec<usize>,
    // What it makes of each number, where that is known.
    locals: Map<u32, u32>,
    replicas: Map<u32, u32>,
    envelopes: Map<u32, u32>,
    histories: Map<u32, u32>,
}

/// All permutations of the names. The first changes nothing.
pub(super) struct Renamings(Vec<Renaming>);

impl Renamings {
    pub(super) fn new(replicas: u8, symmetry: bool) -> Self {
        let mut all = vec![Vec::new()];
        for index in 1..=usize::from(replicas) {
            let insert = |rest: &Vec<usize>, at: usize| [&rest[..at], &[index], &rest[at..]].concat();
            all = all.iter().flat_map(|rest| (0..index).rev().map(|at| insert(rest, at))).collect();
        }
        all.truncate(if symmetry { all.len() } else { 1 });
        let renaming = |old_indexes: Vec<usize>| {
            let mut names = vec![NodeId(0); old_indexes.len()];
            (0..).zip(&old_indexes).for_each(|(name, index)| names[index - 1] = NodeId(name));
            let new = Map::default;
            Renaming {
                names,
                old_indexes,
                locals: new(),
                replicas: new(),
                envelopes: new(),
                histories: new(),
            }
        };
        Self(all.into_iter().map(renaming).collect())
    }

    pub(super) fn bytes(&self) -> usize {
        self.0
            .iter()
            .flat_map(|one| [&one.locals, &one.replicas, &one.envelopes, &one.histories])
            .map(bytes_of)
            .sum()
    }
}

impl Model {
    /// The least of the renamed states whose locals are sorted by rank.
    #[inline]
    pub(super) fn canonical(&mut self, state: &State) -> State {
        let mut ranks = State::default();
        for index in 1..self.width() {
            ranks[index] = self.locals[state[index]].rank;
        }
        if self.renamings.0.len() == 1 || ranks[1..self.width()].is_sorted_by(|one, next| one < next) {
            return *state;
        }
        let mut least = State::default().map(|_| NONE);
        for nth in 0..self.renamings.0.len() {
            if self.renamings.0[nth].old_indexes.is_sorted_by_key(|&index| ranks[index]) {
                least = least.min(if nth == 0 { *state } else { self.renamed(state, nth) });
            }
        }
        least
    }

    fn renamed(&mut self, state: &State, nth: usize) -> State {
        let mut renamed = *state;
        // Only configurations put names into a history.
        if self.bounds.removals > 0 {
            renamed[0] = self.renamed_history(state[0], nth);
        }
        for index in 1..self.width() {
            let renaming = &self.renamings.0[nth];
            let local = state[renaming.old_indexes[index - 1]];
            renamed[index] =
                renaming.locals.get(&local).copied().unwrap_or_else(|| self.rename_local(local, nth));
        }
        renamed
    }

    #[inline(never)]
    fn rename_local(&mut self, local: u32, nth: usize) -> u32 {
        let Local { replica, inbox, .. } = self.locals[local];
        let mut inbox = self.inboxes[inbox].to_vec();
        for envelope in &mut inbox {
            *envelope = self.renamed_envelope(*envelope, nth);
        }
        let replica = self.renamed_replica(replica, nth);
        let found = self.local(replica, inbox);
        self.renamings.0[nth].locals.insert(local, found);
        found
    }

    fn renamed_replica(&mut self, number: u32, nth: usize) -> u32 {
        let Renaming { names, replicas, .. } = &self.renamings.0[nth];
        if let Some(&known) = replicas.get(&number) {
            return known;
        }
        let found = self.replica(&self.replicas[number].renamed(names));
        self.renamings.0[nth].replicas.insert(number, found);
        found
    }

    fn renamed_envelope(&mut self, number: u32, nth: usize) -> u32 {
        let Renaming { names, envelopes, .. } = &self.renamings.0[nth];
        if let Some(&known) = envelopes.get(&number) {
            return known;
        }
        let envelope = &self.envelopes[number];
        let mut message = envelope.message.clone();
        if let Message::AppendEntries { entries, .. } = &mut message {
            *entries = entries.as_slice().iter().map(|entry| entry.renamed(names)).collect::<Vec<_>>().into();
        }
        let found = self.envelope(names[envelope.from.index()], names[envelope.to.index()], message);
        self.renamings.0[nth].envelopes.insert(number, found);
        found
    }

    fn renamed_history(&mut self, number: u32, nth: usize) -> u32 {
        let Renaming { names, histories, .. } = &self.renamings.0[nth];
        if let Some(&known) = histories.get(&number) {
            return known;
        }
        let found = self.history(self.histories[number].renamed(names));
        self.renamings.0[nth].histories.insert(number, found);
        found
    }
}
