//! A list indexed by log index.

use crate::chunks::Chunks;
use crate::raft::LogIndex;

/// One item per log index. Old items can be dropped from the front, in whole chunks only, so that lookup stays O(1).
#[derive(Clone, Debug)]
pub(super) struct ByIndex<Item> {
    items: Chunks<Item>,
    /// How many items were dropped from the front.
    gone: u64,
}

impl<Item> Default for ByIndex<Item> {
    fn default() -> Self {
        Self { items: Chunks::default(), gone: 0 }
    }
}

impl<Item: Clone> ByIndex<Item> {
    /// The last index that has an item, or zero.
    #[inline]
    pub(super) const fn last(&self) -> LogIndex {
        LogIndex(self.gone + self.items.len() as u64)
    }

    /// `None` if the item was dropped or does not exist yet.
    #[inline]
    pub(super) fn get(&self, index: LogIndex) -> Option<&Item> {
        self.items.get(self.offset_of(index)?)
    }

    #[inline]
    fn offset_of(&self, index: LogIndex) -> Option<usize> {
        usize::try_from(index.0.checked_sub(self.gone + 1)?).ok()
    }

    /// Adds the item of the next index.
    #[inline]
    pub(super) fn push(&mut self, item: Item) {
        self.items.push(item);
    }

    /// Drops items before `index`, and returns the last index dropped so far.
    pub(super) fn forget_before(&mut self, index: LogIndex) -> LogIndex {
        if let Some(offset) = self.offset_of(index) {
            self.gone += self.items.forget_before(offset) as u64;
        }
        LogIndex(self.gone)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn items_keep_their_index_when_earlier_ones_are_dropped() {
        let mut items = ByIndex::default();
        for index in 1..=1_000 {
            items.push(index);
        }
        let gone = items.forget_before(LogIndex(700)).0;
        assert!((400..700).contains(&gone), "whole chunks up to {gone} are given up");
        assert_eq!(items.forget_before(LogIndex(3)).0, gone, "what is gone is not given up again");
        assert_eq!((items.get(LogIndex(gone)), items.get(LogIndex(gone + 1))), (None, Some(&(gone + 1))));
        assert_eq!((items.get(LogIndex(1_000)), items.get(LogIndex(1_001))), (Some(&1_000), None));
        assert_eq!((items.get(LogIndex::ZERO), items.last()), (None, LogIndex(1_000)));
    }
}
