//! Tables that give values numbers, and the set of visited states.

use std::collections::HashMap;
use std::hash::{BuildHasher, BuildHasherDefault, Hash, Hasher};

/// No number.
pub(super) const NONE: u32 = u32::MAX;

/// One multiplication a word. The keys are our own small numbers, so nobody can craft collisions.
#[derive(Default)]
pub(super) struct WordHasher(u64);

impl Hasher for WordHasher {
    fn finish(&self) -> u64 {
        self.0.rotate_left(26)
    }

    fn write(&mut self, bytes: &[u8]) {
        let (words, rest) = bytes.as_chunks();
        words.iter().for_each(|&word| self.write_u32(u32::from_le_bytes(word)));
        rest.iter().for_each(|&byte| self.write_u32(byte.into()));
    }

    #[inline(always)]
    fn write_u32(&mut self, word: u32) {
        self.write_u64(word.into());
    }

    #[inline(always)]
    fn write_u64(&mut self, word: u64) {
        self.0 = (self.0.rotate_left(23) ^ word).wrapping_add(1).wrapping_mul(0xf135_7aea_2e62_a9c5);
    }

    /// Hashes order the replicas of a state, so they must be the same natively and in WebAssembly.
    fn write_usize(&mut self, word: usize) {
        self.write_u64(word as u64);
    }
}

pub(super) type Map<K, V> = HashMap<K, V, BuildHasherDefault<WordHasher>>;

pub(super) fn hash(value: impl Hash) -> u32 {
    BuildHasherDefault::<WordHasher>::default().hash_one(value) as u32
}

/// Values, numbered in the order in which their keys were first seen.
pub(super) struct Numbered<K, V> {
    values: Vec<V>,
    numbers: Map<K, u32>,
}

impl<K, V> Default for Numbered<K, V> {
    fn default() -> Self {
        Self { values: Vec::new(), numbers: Map::default() }
    }
}

impl<K: Hash + Eq, V> Numbered<K, V> {
    #[inline]
    pub(super) fn find<Q: Hash + Eq + ?Sized>(&self, key: &Q) -> Option<u32>
    where
        K: std::borrow::Borrow<Q>,
    {
        self.numbers.get(key).copied()
    }

    pub(super) fn number(&mut self, key: K, value: impl FnOnce() -> V) -> u32 {
        *self.numbers.entry(key).or_insert_with(|| {
            self.values.push(value());
            self.values.len() as u32 - 1
        })
    }

    /// The memory in use, if each value owns `more` bytes elsewhere.
    pub(super) fn bytes(&self, more: usize) -> usize {
        self.values.capacity() * size_of::<V>() + self.values.len() * more + bytes_of(&self.numbers)
    }
}

impl<K, V> std::ops::Index<u32> for Numbered<K, V> {
    type Output = V;

    #[inline(always)]
    fn index(&self, number: u32) -> &V {
        &self.values[number as usize]
    }
}

impl<K, V> std::ops::IndexMut<u32> for Numbered<K, V> {
    fn index_mut(&mut self, number: u32) -> &mut V {
        &mut self.values[number as usize]
    }
}

pub(super) fn bytes_of<K, V>(map: &Map<K, V>) -> usize {
    map.capacity() / 7 * 8 * (size_of::<(K, V)>() + 1)
}

/// Rows come in blocks, so that growing copies none.
const BLOCK_ROWS: usize = 1 << 14;

/// The low bits of a slot hold the number of a row. The others hold part of its hash, which saves most comparisons.
const ROW_MASK: u32 = (1 << 28) - 1;

/// The visited states in the order of their discovery, which is also the queue of the search. States are compared
/// whole, so a collision of hashes hides none.
pub(super) struct Visited {
    width: usize,
    /// Each row is a state, then the number of the state that it was first reached from.
    blocks: Vec<Vec<u32>>,
    /// An open-addressed index of the rows.
    slots: Vec<u32>,
    len: usize,
}

impl Visited {
    pub(super) fn new(width: usize) -> Self {
        Self { width, blocks: Vec::new(), slots: vec![NONE; 1 << 10], len: 0 }
    }

    pub(super) const fn len(&self) -> usize {
        self.len
    }

    /// Includes the next, doubled index.
    pub(super) fn bytes(&self) -> usize {
        4 * (self.blocks.len() * BLOCK_ROWS * (self.width + 1) + 2 * self.slots.len())
    }

    /// A state, and the number of its parent.
    #[inline(always)]
    pub(super) fn get(&self, number: usize) -> (&[u32], u32) {
        let row = &self.blocks[number / BLOCK_ROWS][number % BLOCK_ROWS * (self.width + 1)..];
        (&row[..self.width], row[self.width])
    }

    /// The first slot to try, and the part of the hash that a slot holds.
    #[inline(always)]
    fn home(&self, state: &[u32]) -> (usize, u32) {
        let mut hasher = WordHasher::default();
        state.iter().for_each(|&word| hasher.write_u32(word));
        ((hasher.0 >> (64 - self.slots.len().trailing_zeros())) as usize, hasher.0 as u32 & !ROW_MASK)
    }

    /// Reads the memory that `insert` will need. Reads that do not depend on each other wait for it together.
    #[inline(always)]
    pub(super) fn touch(&self, state: &[u32]) -> u32 {
        self.slots[self.home(state).0]
    }

    #[inline(always)]
    pub(super) fn insert(&mut self, state: &[u32], parent: u32) {
        let (mut slot, tag) = self.home(state);
        while self.slots[slot] != NONE {
            let found = self.slots[slot];
            if found & !ROW_MASK == tag
                && self.get((found & ROW_MASK) as usize).0.iter().zip(state).all(|(one, other)| one == other)
            {
                return;
            }
            slot = (slot + 1) & (self.slots.len() - 1);
        }
        self.slots[slot] = tag | self.len as u32;
        if self.len.is_multiple_of(BLOCK_ROWS) {
            self.blocks.push(Vec::with_capacity(BLOCK_ROWS * (self.width + 1)));
        }
        let block = &mut self.blocks[self.len / BLOCK_ROWS];
        block.extend_from_slice(state);
        block.push(parent);
        self.len += 1;
        if self.len > self.slots.len() / 4 * 3 {
            self.grow();
        }
    }

    #[cold]
    fn grow(&mut self) {
        let size = 2 * std::mem::take(&mut self.slots).len();
        self.slots = vec![NONE; size];
        for number in 0..self.len {
            let (mut slot, tag) = self.home(self.get(number).0);
            while self.slots[slot] != NONE {
                slot = (slot + 1) & (size - 1);
            }
            self.slots[slot] = tag | number as u32;
        }
    }
}
