//! Gives each entry of the log a number of its own, as the rules of logs need it.
//!
//! A retry puts the same command into the log again, so a number stands for a command at an index. Only a `Start` can
//! give a command another index. A command in any other place keeps its first number, so the rules see it as misplaced.

use std::collections::BTreeMap;

use crate::protocols::mit::Slot;
use crate::raft::NodeId;

/// The place of a command in [`Numbering::commands`].
pub type CommandId = usize;

pub struct Command {
    pub text: String,
    /// Each index that the command has had, and its number there.
    numbers: Vec<(i64, usize)>,
    /// One for each `Start` whose entry has not been seen yet.
    starters: Vec<NodeId>,
}

impl Command {
    fn number_at(&self, index: i64) -> Option<usize> {
        self.numbers.iter().find(|&&(known, _)| known == index).map(|&(_, number)| number)
    }
}

/// The log's slice in one process. A command that was never started, such as a no-op, is none.
#[derive(Default)]
struct Slice {
    slots: Vec<(i64, Option<CommandId>)>,
    /// The term and the number of each slot, as last passed on, and the snapshot that they go with.
    numbered: Vec<(i64, Option<usize>)>,
    snapshot: i64,
}

pub struct Numbering {
    pub commands: Vec<Command>,
    /// The command of each number, from 1.
    pub numbered: Vec<CommandId>,
    ids: BTreeMap<String, CommandId>,
    slices: Vec<Slice>,
    /// How many slots the slice has before the first entry.
    dummies: Option<usize>,
}

impl Numbering {
    pub fn new(replicas: u8) -> Self {
        let (commands, numbered, ids, dummies) = Default::default();
        Self { commands, numbered, ids, dummies, slices: (0..replicas).map(|_| Slice::default()).collect() }
    }

    pub fn id_of(&self, name: &str) -> Option<CommandId> {
        self.ids.get(name).copied()
    }

    pub fn starts(&mut self, replica: NodeId, name: String, text: String) {
        let id = *self.ids.entry(name).or_insert(self.commands.len());
        if id == self.commands.len() {
            self.commands.push(Command { text, numbers: Vec::new(), starters: Vec::new() });
        }
        self.commands[id].starters.push(replica);
    }

    /// Returns whether that replica had such a `Start`.
    pub fn end_start(&mut self, replica: NodeId, id: CommandId) -> bool {
        let starters = &mut self.commands[id].starters;
        starters.iter().position(|&one| one == replica).map(|nth| starters.remove(nth)).is_some()
    }

    pub fn crashed(&mut self, replica: NodeId) {
        self.slices[replica.index()] = Slice::default();
        self.commands.iter_mut().for_each(|command| command.starters.retain(|&one| one != replica));
    }

    /// The number of a command at an index, which is a new one if it has never been there.
    pub fn number_at(&mut self, id: CommandId, index: i64) -> usize {
        self.commands[id].number_at(index).unwrap_or_else(|| {
            self.numbered.push(id);
            self.commands[id].numbers.push((index, self.numbered.len()));
            self.numbered.len()
        })
    }

    /// The number of a command in a message, as the lab writes it. None if the command has had several indexes.
    pub fn only_number(&self, name: &str) -> Option<String> {
        let [(_, number)] = self.commands[self.id_of(name)?].numbers[..] else { return None };
        Some(format!("v{number}"))
    }

    /// Takes the change of a slice.
    pub fn change(&mut self, replica: NodeId, unchanged: usize, added: &[Slot]) {
        self.dummies.get_or_insert(added.len());
        let added = Vec::from_iter(added.iter().map(|slot| (slot.term, self.id_of(&slot.command))));
        let slots = &mut self.slices[replica.index()].slots;
        slots.truncate(unchanged);
        slots.extend(added);
    }

    /// The index of the slice's first slot, if the slice follows this snapshot.
    fn first_index(&self, replica: NodeId, snapshot: i64) -> i64 {
        let has_dummy = self.dummies.is_some_and(|dummies| dummies > 0);
        let slice = &self.slices[replica.index()];
        let was_empty = slice.snapshot == snapshot && slice.numbered.is_empty();
        let is_dummy = match slice.slots.first() {
            _ if snapshot <= 0 => has_dummy,
            // A retry can repeat the snapshot's last command, and would then look like a dummy.
            Some((_, Some(_))) if was_empty && !has_dummy => false,
            Some(&(_, Some(id))) => {
                let is_at = |index| self.commands[id].number_at(index).is_some();
                is_at(snapshot) && (has_dummy || !is_at(snapshot.saturating_add(1)))
            }
            first => first.is_some(),
        };
        snapshot.clamp(0, i64::MAX / 2) + i64::from(!is_dummy)
    }

    /// The last index of the slice if it follows this snapshot. None if one of its commands has never been at its index then.
    pub fn end_after(&self, replica: NodeId, snapshot: i64) -> Option<i64> {
        let (slots, first) = (&self.slices[replica.index()].slots, self.first_index(replica, snapshot));
        let fits = |(index, &(_, id)): (i64, &(i64, Option<CommandId>))| {
            let command = id.map(|id| &self.commands[id]);
            command.is_none_or(|one| one.number_at(index).is_some() || one.starters.contains(&replica))
        };
        (first..).zip(slots).all(fits).then_some(first + slots.len() as i64 - 1)
    }

    /// The last change as the lab reports it: how many slots stay, and the new ones. `unchanged` is that of the change.
    pub fn renumber(&mut self, replica: NodeId, unchanged: usize, snapshot: i64) -> (usize, Vec<Slot>) {
        let (first, mut slice) =
            (self.first_index(replica, snapshot), std::mem::take(&mut self.slices[replica.index()]));
        let same = if slice.snapshot == snapshot {
            unchanged.min(slice.numbered.len()).min(slice.slots.len())
        } else {
            0
        };
        let mut numbered = slice.numbered[..same].to_vec();
        for (index, &(term, id)) in (first..).zip(&slice.slots).skip(same) {
            numbered.push((term, id.map(|id| self.number_in_log(replica, id, index))));
        }
        let unchanged =
            numbered.iter().zip(&slice.numbered).take_while(|(now, before)| now == before).count();
        let slot = |&(term, number): &(i64, Option<usize>)| Slot {
            term,
            command: number.map_or_default(|number| format!("v{number}")),
        };
        let added = numbered[unchanged..].iter().map(slot).collect();
        (slice.numbered, slice.snapshot) = (numbered, snapshot);
        self.slices[replica.index()] = slice;
        (unchanged, added)
    }

    fn number_in_log(&mut self, replica: NodeId, id: CommandId, index: i64) -> usize {
        if let Some(number) = self.commands[id].number_at(index) {
            return number;
        }
        match (self.end_start(replica, id), self.commands[id].numbers.first()) {
            (false, Some(&(_, first))) => first,
            _ => self.number_at(id, index),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LEADER: NodeId = NodeId(0);

    /// Replaces the leader's slice, and returns the numbers of the slots that have changed.
    fn set_slice(numbering: &mut Numbering, snapshot: i64, commands: &[&str]) -> Vec<String> {
        let slots = Vec::from_iter(commands.iter().map(|&command| Slot { term: 1, command: command.into() }));
        numbering.change(LEADER, 0, &slots);
        numbering.renumber(LEADER, 0, snapshot).1.into_iter().map(|slot| slot.command).collect()
    }

    #[test]
    fn a_retry_right_after_a_snapshot_is_a_new_entry_with_or_without_a_dummy() {
        for dummy in [&[][..], &["put"]] {
            let mut numbering = Numbering::new(1);
            set_slice(&mut numbering, 0, &[]);
            numbering.starts(LEADER, "put".into(), String::new());
            assert_eq!(set_slice(&mut numbering, 0, &["put"]), ["v1"]);
            set_slice(&mut numbering, 1, dummy);
            numbering.starts(LEADER, "put".into(), String::new());
            assert_eq!(set_slice(&mut numbering, 1, &[dummy, &["put"]].concat()), ["v2"], "{dummy:?}");
        }
    }
}
