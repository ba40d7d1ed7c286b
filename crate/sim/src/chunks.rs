//! A growing list whose clones share memory.

use std::rc::Rc;

/// How many items a chunk holds. Writing to a shared chunk copies this many items, not the whole list.
const CHUNK_LEN: usize = 256;

/// A list that grows at its end and is cheap to clone. Clones share all full chunks, so a checkpoint of a
/// long run costs one reference count per 256 items, and a copy of the last few.
#[derive(Clone, Debug)]
pub struct Chunks<T> {
    /// Full chunks only.
    chunks: Vec<Rc<Vec<T>>>,
    /// The last items, fewer than a chunk.
    rest: Vec<T>,
}

impl<T> Default for Chunks<T> {
    fn default() -> Self {
        Self { chunks: Vec::new(), rest: Vec::new() }
    }
}

impl<T: Clone> Chunks<T> {
    /// How many items there are.
    #[must_use]
    pub const fn len(&self) -> usize {
        self.chunks.len() * CHUNK_LEN + self.rest.len()
    }

    /// Whether there are none.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The item at `index`, counted from 0.
    #[must_use]
    pub fn get(&self, index: usize) -> Option<&T> {
        match self.chunks.get(index / CHUNK_LEN) {
            Some(chunk) => chunk.get(index % CHUNK_LEN),
            None => self.rest.get(index - self.chunks.len() * CHUNK_LEN),
        }
    }

    /// The item at `index`, to change it in this clone only.
    pub fn get_mut(&mut self, index: usize) -> Option<&mut T> {
        let full = self.chunks.len() * CHUNK_LEN;
        match self.chunks.get_mut(index / CHUNK_LEN) {
            Some(chunk) => Rc::make_mut(chunk).get_mut(index % CHUNK_LEN),
            None => self.rest.get_mut(index - full),
        }
    }

    /// Appends an item.
    #[inline]
    pub fn push(&mut self, item: T) {
        if self.rest.len() < self.rest.capacity() {
            self.rest.push(item);
        } else {
            self.grow_and_push(item);
        }

        if self.rest.len() == CHUNK_LEN {
            self.chunks.push(Rc::new(std::mem::take(&mut self.rest)));
        }
    }

    #[cold]
    fn grow_and_push(&mut self, item: T) {
        // Reserves a whole chunk, instead of doubling the capacity again and again.
        self.rest.reserve_exact(CHUNK_LEN - self.rest.len());
        self.rest.push(item);
    }

    /// Drops the full chunks before the item at `index`. Returns how many items that removes; the indexes of
    /// all others shrink by as many.
    pub fn forget_before(&mut self, index: usize) -> usize {
        let chunks = (index / CHUNK_LEN).min(self.chunks.len());
        self.chunks.drain(..chunks);
        chunks * CHUNK_LEN
    }

    /// The items from `start` on, in order.
    pub fn iter_from(&self, start: usize) -> impl Iterator<Item = &T> {
        let skipped = (start / CHUNK_LEN).min(self.chunks.len());
        let all = self.chunks[skipped..].iter().map(|chunk| &**chunk).chain([&self.rest]);
        all.flatten().skip(start - skipped * CHUNK_LEN)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[derive(Clone, Debug)]
    enum Change {
        Push(usize),
        Forget(usize),
        Copy,
    }

    fn changes() -> impl Strategy<Value = Vec<Change>> {
        let change = prop_oneof![
            (1..600_usize).prop_map(Change::Push),
            (0..900_usize).prop_map(Change::Forget),
            Just(Change::Copy),
        ];
        proptest::collection::vec(change, 0..12)
    }

    proptest! {
        #[test]
        fn chunks_hold_the_same_as_a_plain_list_and_clones_keep_their_contents(changes in changes()) {
            let mut chunks = Chunks::default();
            let mut plain = Vec::new();
            let mut copies = Vec::new();
            for change in changes {
                match change {
                    Change::Push(count) => for _ in 0..count {
                        chunks.push(plain.len());
                        plain.push(plain.len());
                    },
                    Change::Forget(index) => {
                        let forgotten = chunks.forget_before(index);
                        prop_assert!(forgotten <= index && index.min(plain.len()) < forgotten + CHUNK_LEN);
                        plain.drain(..forgotten);
                    }
                    Change::Copy => copies.push((chunks.clone(), plain.clone())),
                }
            }
            copies.push((chunks, plain));
            for (chunks, plain) in copies {
                prop_assert_eq!((chunks.len(), chunks.is_empty()), (plain.len(), plain.is_empty()));
                prop_assert!(chunks.iter_from(0).eq(plain.iter()));
                let middle = plain.len() / 2;
                prop_assert!(chunks.iter_from(middle).eq(plain[middle..].iter()));
                prop_assert_eq!(chunks.get(middle), plain.get(middle));
                prop_assert_eq!(chunks.get(plain.len()), None);
            }
        }
    }

    #[test]
    fn changing_one_clone_does_not_change_another() {
        let mut one = Chunks::default();
        one.push(1);
        let two = one.clone();
        *one.get_mut(0).expect("there is one item") = 2;
        assert_eq!((one.get(0), two.get(0)), (Some(&2), Some(&1)));
    }

    #[test]
    fn the_last_chunk_reserves_exactly_its_size_even_in_a_clone() {
        let mut chunks = Chunks::default();
        chunks.push(0);
        let mut copy = chunks.clone();
        for chunks in [&mut chunks, &mut copy] {
            chunks.push(1);
            assert_eq!(chunks.rest.capacity(), CHUNK_LEN);
        }
    }

    #[test]
    fn get_mut_reaches_items_in_every_chunk() {
        let mut chunks = Chunks::default();
        (0..3 * CHUNK_LEN).for_each(|item| chunks.push(item));
        for index in [1, CHUNK_LEN + 2, 3 * CHUNK_LEN - 1] {
            *chunks.get_mut(index).expect("it is there") = 0;
            assert_eq!(chunks.get(index), Some(&0));
        }
        assert_eq!(chunks.iter_from(0).filter(|&&item| item == 0).count(), 4);
        assert_eq!(chunks.get_mut(3 * CHUNK_LEN), None);
    }
}
