//! A small ordered map that finds a key without reading the others. In a large store, they are seldom in the
//! processor's cache.
//!
//! A pair stays in its *slot* of an unsorted vector. A sorted index has one number for each pair, and that number's
//! place is the pair's *rank*. The number holds the slot, and the key's *head*: the five bytes after the prefix that all
//! keys share.
//!
//! | Rank | Key | Head | Slot |
//! | - | - | - | - |
//! | 0 | `user/0012/name` | `12/na` | 2 |
//! | 1 | `user/0017/mail` | `17/ma` | 0 |
//! | 2 | `user/0020/name` | `20/na` | 1 |

use std::cmp::Ordering;

use super::text::{Text, common_prefix_len, word_at};

/// The low bits of a number in the index, which hold the slot.
const SLOT_MASK: u64 = (1 << 24) - 1;

/// How many numbers of the index fit into one cache line.
const LINE_LEN: usize = 8;

/// In a longer index, a binary search is faster than reading every line.
const MAX_SCANNED_LEN: usize = 128;

#[derive(Clone, Debug, Default)]
pub(super) struct Sorted<V> {
    pairs: Vec<(Text, V)>,
    index: Vec<u64>,
    /// All keys have this many first bytes in common, and maybe more.
    prefix_len: usize,
}

impl<V> Sorted<V> {
    pub const fn len(&self) -> usize {
        self.index.len()
    }

    /// The rank that `key` has (`Ok`) or would have (`Err`).
    #[cfg_attr(target_arch = "wasm32", inline(never))]
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub fn search(&self, key: &Text) -> Result<usize, usize> {
        let head = self.head(key);
        let rank = self.count_below(head);
        let has_head = self.index.get(rank).is_some_and(|&number| number & !SLOT_MASK == head);

        // Usually, the head alone decides.
        if has_head && self.key(rank) == key {
            return Ok(rank);
        }
        if !self.has_prefix(key) {
            let is_first = self.pairs.first().is_none_or(|(other, _)| key < other);
            return Err(if is_first { 0 } else { self.len() });
        }
        if has_head { self.search_among_equal_heads(key, rank) } else { Err(rank) }
    }

    /// The rank of the last key that is not greater than `key`.
    #[inline(always)]
    pub fn last_up_to(&self, key: &Text) -> Option<usize> {
        if self.index.is_empty() {
            return None;
        }
        self.search(key).map_or_else(|rank| rank.checked_sub(1), Some)
    }

    #[cfg_attr(target_arch = "wasm32", inline(never))]
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    fn head(&self, key: &Text) -> u64 {
        word_at(key.as_bytes(), self.prefix_len).swap_bytes() & !SLOT_MASK
    }

    #[cfg_attr(target_arch = "wasm32", inline(never))]
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    fn has_prefix(&self, key: &Text) -> bool {
        let Some((other, _)) = self.pairs.first() else { return false };
        common_prefix_len(&other.as_bytes()[..self.prefix_len], key.as_bytes()) == self.prefix_len
    }

    /// How many keys have a smaller head.
    #[inline(always)]
    fn count_below(&self, head: u64) -> usize {
        if self.len() > MAX_SCANNED_LEN {
            return self.index.partition_point(|&number| number < head);
        }

        // The processor fetches all these lines at once. A binary search would wait for one after another.
        let (lines, rest) = self.index.as_chunks::<LINE_LEN>();
        let lines_below = lines.iter().filter(|line| line[LINE_LEN - 1] < head).count();

        let count_in = |numbers: &[u64]| numbers.partition_point(|&number| number < head);
        LINE_LEN * lines_below + lines.get(lines_below).map_or_else(|| count_in(rest), |line| count_in(line))
    }

    /// Like [`Sorted::search`], if the key at `first` is the first with the same head.
    #[inline(never)]
    fn search_among_equal_heads(&self, key: &Text, first: usize) -> Result<usize, usize> {
        let highest = self.index[first] | SLOT_MASK;
        let (mut low, mut high) = (first, self.index.partition_point(|&number| number <= highest));

        while low < high {
            let middle = low.midpoint(high);
            match self.key(middle).cmp(key) {
                Ordering::Less => low = middle + 1,
                Ordering::Equal => return Ok(middle),
                Ordering::Greater => high = middle,
            }
        }
        Err(low)
    }

    #[inline(always)]
    pub fn slot(&self, rank: usize) -> u32 {
        (self.index[rank] & SLOT_MASK) as u32
    }

    #[cfg_attr(target_arch = "wasm32", inline(never))]
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub fn key(&self, rank: usize) -> &Text {
        &self.pairs[self.slot(rank) as usize].0
    }

    #[inline(always)]
    pub fn value(&self, slot: u32) -> &V {
        &self.pairs[slot as usize].1
    }

    #[inline(always)]
    pub fn value_mut(&mut self, slot: u32) -> &mut V {
        &mut self.pairs[slot as usize].1
    }

    #[inline(always)]
    pub fn pair_mut(&mut self, slot: u32) -> Option<(&Text, &mut V)> {
        self.pairs.get_mut(slot as usize).map(|(key, value)| (&*key, value))
    }

    /// The pairs in key order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (&Text, &V)> {
        self.index.iter().map(|&number| {
            let (key, value) = &self.pairs[(number & SLOT_MASK) as usize];
            (key, value)
        })
    }

    /// Adds a pair at the rank where [`Sorted::search`] has missed its key, and returns its slot.
    #[inline(never)]
    pub fn insert(&mut self, rank: usize, key: Text, value: V) -> u32 {
        let slot = self.len() as u64;
        assert!(slot <= SLOT_MASK, "a store has at most 16 million pages");

        // Only a new first or last key can lack the prefix.
        let keeps_prefix = (1..self.len()).contains(&rank) || self.has_prefix(&key);

        self.index.insert(rank, self.head(&key) | slot);
        self.pairs.push((key, value));
        if !keeps_prefix {
            self.renew_heads();
        }
        slot as u32
    }

    /// Finds the longest prefix, and takes each head from behind it. There must be a key.
    #[inline(never)]
    fn renew_heads(&mut self) {
        self.prefix_len = common_prefix_len(self.key(0).as_bytes(), self.key(self.len() - 1).as_bytes());

        for rank in 0..self.len() {
            self.index[rank] = self.head(self.key(rank)) | u64::from(self.slot(rank));
        }
    }

    pub fn remove_key(&mut self, key: &Text) {
        if let Ok(rank) = self.search(key) {
            self.remove(rank);
        }
    }

    pub fn remove(&mut self, rank: usize) {
        let slot = self.index.remove(rank) & SLOT_MASK;
        self.pairs.swap_remove(slot as usize);

        // The pair in the last slot has moved into the free one.
        let last_slot = self.len() as u64;
        if let Some(number) = self.index.iter_mut().find(|number| **number & SLOT_MASK == last_slot) {
            *number = *number & !SLOT_MASK | slot;
        }
    }
}

impl<V: Default> Sorted<V> {
    /// Moves the greater half of the keys into a new map. Each half gets room to grow back to the present size.
    #[inline(never)]
    pub fn split_off_upper_half(&mut self) -> Self {
        let len = self.len();
        let mut half = |ranks: std::ops::Range<usize>| {
            let mut half =
                Self { pairs: Vec::with_capacity(len), index: Vec::with_capacity(len), prefix_len: 0 };
            for rank in ranks {
                let slot = self.slot(rank) as usize;
                half.index.push(half.len() as u64);
                half.pairs.push(std::mem::take(&mut self.pairs[slot]));
            }
            half.renew_heads();
            half
        };

        let (lower, upper) = (half(0..len / 2), half(len / 2..len));
        *self = lower;
        upper
    }
}
