//! Numbers the values of a key, so that the search compares and stores only numbers.

use std::collections::BTreeMap;

use crate::fnv;
use crate::kv::Text;

use super::Model;

/// A value of the key. Two numbers are equal exactly if the values are.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Value(u32);

impl Value {
    /// The next number, for values that are numbered by other criteria than their text.
    pub(super) const fn next(self) -> Self {
        Self(self.0 + 1)
    }
}

/// The number of an appended text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Piece(u32);

/// The initial value of the key.
pub(super) const START: Value = Value(0);

/// All values seen so far. The result of an append is stored as the previous value and the piece, so a thousand appends
/// take no more room than a thousand pieces.
pub(super) struct Values {
    stored: Vec<StoredValue>,
    pieces: Vec<Text>,
    by_piece: BTreeMap<Text, Piece>,
    /// The values of each hash. Texts with equal hashes are compared, so they stay distinct.
    by_hash: BTreeMap<u64, Vec<Value>>,
    appended: BTreeMap<(Value, Piece), Value>,
    /// The value of an absent key.
    nothing: Value,
}

/// The approximate size of a value made by an append, in bytes.
const APPENDED: u64 = 200;

struct StoredValue {
    before: Option<Value>,
    tail: Text,
    /// The length of the whole value in bytes.
    length: usize,
    hash: u64,
}

impl StoredValue {
    fn whole(text: &Text) -> Self {
        Self { before: None, tail: text.clone(), length: text.len(), hash: fnv::hash(text.as_bytes()) }
    }
}

impl Values {
    /// The values of a key that has the value `initial` at first.
    pub(super) fn new(model: Model, initial: Option<&Text>) -> Self {
        let mut values = Self {
            stored: Vec::new(),
            pieces: Vec::new(),
            by_piece: BTreeMap::new(),
            by_hash: BTreeMap::new(),
            appended: BTreeMap::new(),
            nothing: START,
        };
        // The first value added gets the number `START`.
        if let Some(initial) = initial {
            values.value(Some(initial));
        }
        values.nothing = match model {
            Model::Store => values.value(Some(&"".into())),
            // Absent differs from empty. This entry is not in `by_hash`, so no text ever matches it.
            Model::Register => {
                values.stored.push(StoredValue::whole(&"".into()));
                Value(values.stored.len() as u32 - 1)
            }
        };
        values
    }

    /// Their approximate size in bytes.
    pub(super) const fn room(&self) -> u64 {
        self.stored.len() as u64 * APPENDED
    }

    /// The number of a text, or of an absent value.
    pub(super) fn value(&mut self, text: Option<&Text>) -> Value {
        let Some(text) = text else { return self.nothing };
        self.number(StoredValue::whole(text))
    }

    /// The number of an appended text.
    pub(super) fn piece(&mut self, text: &Text) -> Piece {
        *self.by_piece.entry(text.clone()).or_insert_with(|| {
            self.pieces.push(text.clone());
            Piece(self.pieces.len() as u32 - 1)
        })
    }

    /// The value after appending a piece.
    pub(super) fn append(&mut self, value: Value, piece: Piece) -> Value {
        if let Some(&known) = self.appended.get(&(value, piece)) {
            return known;
        }
        let tail = self.pieces[piece.0 as usize].clone();
        let before = &self.stored[value.0 as usize];
        let (length, hash) = (before.length + tail.len(), fnv::extend(before.hash, tail.as_bytes()));
        let number = self.number(StoredValue { before: Some(value), tail, length, hash });
        self.appended.insert((value, piece), number);
        number
    }

    /// Whether a value is a prefix of `whole`. If `whole` was made by an append this is not examined, and the answer is
    /// yes.
    pub(super) fn begins(&self, value: Value, whole: Value) -> bool {
        let whole = &self.stored[whole.0 as usize];
        if whole.before.is_some() {
            return true;
        }
        let mut part = &self.stored[value.0 as usize];
        loop {
            let from = part.length - part.tail.len();
            if whole.tail.as_bytes().get(from..part.length) != Some(part.tail.as_bytes()) {
                return false;
            }
            let Some(before) = part.before else { return true };
            part = &self.stored[before.0 as usize];
        }
    }

    fn number(&mut self, new: StoredValue) -> Value {
        let alike = self.by_hash.get(&new.hash).map_or_default(Vec::as_slice);
        let same = alike.iter().copied().find(|known| {
            let known = &self.stored[known.0 as usize];
            self.backwards(known).eq(self.backwards(&new))
        });
        same.unwrap_or_else(|| self.store(new))
    }

    fn store(&mut self, new: StoredValue) -> Value {
        let number = Value(self.stored.len() as u32);
        self.by_hash.entry(new.hash).or_default().push(number);
        self.stored.push(new);
        number
    }

    /// The bytes of a value in reverse.
    fn backwards<'a>(&'a self, value: &'a StoredValue) -> impl Iterator<Item = u8> {
        let before = |value: &&StoredValue| value.before.map(|before| &self.stored[before.0 as usize]);
        std::iter::successors(Some(value), before).flat_map(|value| value.tail.bytes().rev())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_has_the_same_number_however_it_was_made() {
        let mut values = Values::new(Model::Store, None);
        let whole = values.value(Some(&"abc".into()));
        let (a, bc, ab) =
            (values.piece(&"a".into()), values.piece(&"bc".into()), values.value(Some(&"ab".into())));
        let c = values.piece(&"c".into());
        let just_a = values.append(START, a);
        assert_eq!((values.append(just_a, bc), values.append(ab, c)), (whole, whole));
        assert_ne!(values.append(ab, a), whole);
    }

    #[test]
    fn values_with_the_same_hash_are_told_apart() {
        let mut values = Values::new(Model::Store, None);
        let one = values.value(Some(&"one".into()));
        // No two short texts with the same FNV-1a hash are known, so the test gives the second one the hash of the
        // first.
        let hash = values.stored[one.0 as usize].hash;
        let other = values.number(StoredValue { hash, ..StoredValue::whole(&"other".into()) });
        assert_ne!(one, other);
        assert_eq!(values.number(StoredValue { hash, ..StoredValue::whole(&"other".into()) }), other);
        assert_eq!(values.number(StoredValue { hash, ..StoredValue::whole(&"one".into()) }), one);
    }

    #[test]
    fn an_empty_value_is_absent_in_a_store_but_not_in_a_register() {
        assert_eq!(Values::new(Model::Store, None).value(Some(&"".into())), START);
        let mut register = Values::new(Model::Register, None);
        let empty = register.value(Some(&"".into()));
        assert_ne!(empty, START);
        assert_eq!(register.value(Some(&"".into())), empty);
        let piece = register.piece(&"".into());
        assert_eq!(register.append(START, piece), empty);
    }

    #[test]
    fn a_value_is_a_prefix_of_its_appended_forms() {
        let mut values = Values::new(Model::Store, None);
        let [abcd, abd, a] = ["abcd", "abd", "a"].map(|text| values.value(Some(&text.into())));
        let (bc, b) = (values.piece(&"bc".into()), values.piece(&"b".into()));
        let (abc, ab) = (values.append(a, bc), values.append(a, b));
        for (value, of_abcd, of_abd) in
            [(START, true, true), (a, true, true), (ab, true, true), (abc, true, false), (abd, false, true)]
        {
            assert_eq!((values.begins(value, abcd), values.begins(value, abd)), (of_abcd, of_abd));
        }
        assert!(!values.begins(abcd, a));
    }

    #[test]
    fn a_key_can_lose_its_initial_value() {
        for model in [Model::Store, Model::Register] {
            let mut values = Values::new(model, Some(&"a".into()));
            assert_eq!(values.value(Some(&"a".into())), START);
            let nothing = values.value(None);
            assert_ne!(nothing, START);
            let a = values.piece(&"a".into());
            assert_eq!(values.append(nothing, a), START);
        }
    }
}
