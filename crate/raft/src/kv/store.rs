//! The key-value store of one replica.

use std::rc::Rc;

use crate::raft::LogIndex;

use super::command::{Command, LastRead, Mark, Place, Sequence};
use super::digest::Digest;
use super::op::{BadCommand, Op};
use super::sessions::{Sessions, Turn};
use super::text::Text;

/// The answer to an operation. Every replica computes the same one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Answer {
    /// Done. Holds the value if the operation was a get.
    Ok(Option<Text>),
    /// Not done: the key did not have the expected value.
    Fail,
    /// A session was opened, with this name.
    Opened(LogIndex),
    /// Not done: the command's session is no longer open. An earlier copy of the command may have been executed.
    Expired,
}

/// The rules for sessions that are in force.
#[derive(Clone, Copy, Debug)]
pub struct SessionRules {
    /// How many sessions may be open at once.
    pub kept: usize,
    /// Whether a command of a session is executed only once (§8).
    pub once: bool,
}

/// What a command did to the store.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effect {
    /// It was executed, and belongs to no session.
    Plain,
    /// It was executed as this command of a session.
    Done(LogIndex, Sequence),
    /// It had been executed before, and got its first answer again.
    Repeated(LogIndex, Sequence),
    /// It was refused, because its session is no longer open.
    Refused(LogIndex, Sequence),
}

/// The most pairs in a run, and so the most that a new key has to move.
const RUN: usize = 128;

/// The state machine of one replica: keys in order, with their values.
///
/// The pairs are kept in runs, as a search tree of two levels. So a put can reuse the place at which the previous
/// replica found the same key. With a `BTreeMap`, the bench `work` takes 2 to 5 % more instructions.
#[derive(Clone, Debug, Default)]
pub struct Store {
    /// In key order. No run is empty.
    runs: Vec<Vec<(Text, Text)>>,
    sessions: Sessions,
    digest: Digest,
}

impl Store {
    /// Applies the command at `index` in the log.
    ///
    /// # Errors
    /// [`BadCommand`] if the bytes are not a command. Then only the digest changes.
    #[inline]
    pub fn apply(
        &mut self,
        index: LogIndex,
        command: &Rc<[u8]>,
        rules: SessionRules,
        read: &mut LastRead,
    ) -> Result<(Answer, Effect), BadCommand> {
        self.digest.take_in(index, command);
        let (Command { op, mark }, place) = read.with_place(command)?;
        Ok(match *mark {
            None => (self.carry_out(index, op, rules, place), Effect::Plain),
            Some(mark) => self.apply_in_session(index, op, mark, rules, place),
        })
    }

    fn apply_in_session(
        &mut self,
        index: LogIndex,
        op: &Op,
        mark: Mark,
        rules: SessionRules,
        place: &mut Place,
    ) -> (Answer, Effect) {
        let Mark { session, sequence, .. } = mark;
        match self.sessions.turn(index, mark) {
            Turn::Expired => (Answer::Expired, Effect::Refused(session, sequence)),
            Turn::Known(answer) if rules.once => (answer, Effect::Repeated(session, sequence)),
            Turn::Known(_) | Turn::New => {
                let answer = self.carry_out(index, op, rules, place);
                self.sessions.keep(mark, answer.clone());
                (answer, Effect::Done(session, sequence))
            }
        }
    }

    fn carry_out(&mut self, index: LogIndex, op: &Op, rules: SessionRules, place: &mut Place) -> Answer {
        match op {
            Op::Get { key } => Answer::Ok(Some(self.get(key))),
            Op::Put { key, value } => {
                self.put(key, value, place);
                Answer::Ok(None)
            }
            Op::Delete { key } => {
                self.delete(key);
                Answer::Ok(None)
            }
            Op::CompareAndSet { key, expect, value } => {
                if self.get(key) == *expect {
                    self.put(key, value, place);
                    Answer::Ok(None)
                } else {
                    Answer::Fail
                }
            }
            &Op::OpenSession { client } => {
                self.sessions.open(index, client, rules.kept);
                Answer::Opened(index)
            }
        }
    }

    /// The client sessions, which are part of the state like the pairs.
    #[must_use]
    pub const fn sessions(&self) -> &Sessions {
        &self.sessions
    }

    pub(super) fn set_sessions(&mut self, sessions: Sessions) {
        self.sessions = sessions;
    }

    /// The digest of every command in the store's history. It allows comparing replicas even if some got part
    /// of that history as a snapshot.
    #[must_use]
    pub const fn digest(&self) -> Digest {
        self.digest
    }

    pub(super) fn set_digest(&mut self, digest: Digest) {
        self.digest = digest;
    }

    /// The value of a key; "" if it has none.
    #[must_use]
    pub fn get(&self, key: &Text) -> Text {
        let (run, place) = self.find(key);
        let pair = self.runs.get(run).zip(place.ok()).map(|(pairs, place)| &pairs[place]);
        pair.map_or_else(|| "".into(), |(_, value)| value.clone())
    }

    /// The run where `key` belongs, and where it is (`Ok`) or would be (`Err`) in that run.
    #[inline]
    fn find(&self, key: &Text) -> (usize, Result<usize, usize>) {
        let later = self.runs.get(1..).unwrap_or_default();
        let run = later.partition_point(|pairs| pairs.first().is_some_and(|(first, _)| first <= key));
        (run, self.runs.get(run).map_or(Err(0), |pairs| place(pairs, key)))
    }

    /// Sets a value. Looks for the key at `near` first, and otherwise sets `near` to where it found the key,
    /// or close to a new one.
    #[inline]
    pub(super) fn put(&mut self, key: &Text, value: &Text, near: &mut Place) {
        if let Some((known, old)) = self.runs.get_mut(near.0).and_then(|pairs| pairs.get_mut(near.1))
            && known == key
        {
            *old = value.clone();
        } else {
            self.put_elsewhere(key, value, near);
        }
    }

    #[inline(never)]
    fn put_elsewhere(&mut self, key: &Text, value: &Text, near: &mut Place) {
        let (run, place) = self.find(key);
        *near = (run, place.unwrap_or_else(|new| new));
        match (self.runs.get_mut(run), place) {
            (Some(pairs), Ok(place)) => pairs[place].1 = value.clone(),
            (Some(pairs), Err(place)) => {
                pairs.insert(place, (key.clone(), value.clone()));
                if pairs.len() > RUN {
                    let rest = pairs.split_off(RUN / 2);
                    self.runs.insert(run + 1, rest);
                }
            }
            (None, _) => self.runs.push(vec![(key.clone(), value.clone())]),
        }
    }

    fn delete(&mut self, key: &Text) {
        if let (run, Ok(place)) = self.find(key) {
            self.runs[run].remove(place);
            if self.runs[run].is_empty() {
                self.runs.remove(run);
            }
        }
    }

    /// The pairs in key order.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (&Text, &Text)> {
        self.runs.iter().flatten().map(|(key, value)| (key, value))
    }

    /// How many keys have a value.
    #[must_use]
    pub fn len(&self) -> usize {
        self.runs.iter().map(Vec::len).sum()
    }

    /// Whether no key has a value.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.runs.is_empty()
    }
}

/// Where a key is (`Ok`) or would be (`Err`) among these pairs.
#[inline]
fn place(pairs: &[(Text, Text)], key: &Text) -> Result<usize, usize> {
    // Most keys differ in their first eight bytes, which are faster to compare.
    let begin = pairs.partition_point(|(known, _)| known.begins_before(key));
    match pairs.get(begin) {
        Some((known, _)) if known == key => Ok(begin),
        _ => {
            let place = pairs[begin..].binary_search_by(|(known, _)| known.cmp(key));
            place.map(|place| begin + place).map_err(|place| begin + place)
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn a_store_behaves_like_an_ordered_map(changes in proptest::collection::vec((any::<bool>(), 0..600_u32), 0..2_000)) {
            let (mut store, mut map) = (Store::default(), BTreeMap::new());
            for (nth, (add, key)) in changes.into_iter().enumerate() {
                let (key, value) = (key.to_string(), nth.to_string());
                if add {
                    apply(&mut store, &put(&key, &value));
                    map.insert(key, value);
                } else {
                    apply(&mut store, &Op::Delete { key: key.as_str().into() });
                    map.remove(&key);
                }
            }
            prop_assert_eq!(store.len(), map.len());
            prop_assert!(store.iter().map(|(key, value)| (&**key, &**value)).eq(map.iter().map(|(key, value)| (&**key, &**value))));
            for key in map.keys() {
                prop_assert_eq!(apply(&mut store, &get(key)), found(&map[key]));
            }
        }
    }

    proptest! {
        #[test]
        fn a_place_remembered_from_one_store_never_misleads_another(
            changes in proptest::collection::vec((any::<bool>(), any::<bool>(), 0..300_u32), 0..1_000),
        ) {
            let mut stores = [(Store::default(), BTreeMap::new()), (Store::default(), BTreeMap::new())];
            let mut read = LastRead::default();
            for (nth, (which, add, key)) in changes.into_iter().enumerate() {
                let (store, map) = &mut stores[usize::from(which)];
                let (key, value) = (key.to_string(), nth.to_string());
                let op = if add { put(&key, &value) } else { Op::Delete { key: key.as_str().into() } };
                if add { map.insert(key, value) } else { map.remove(&key) };
                prop_assert!(store.apply(LogIndex(1), &op.encode(), RULES, &mut read).is_ok());
            }
            for (store, map) in &stores {
                let pairs = store.iter().map(|(key, value)| (&**key, &**value));
                prop_assert!(pairs.eq(map.iter().map(|(key, value)| (&**key, &**value))));
            }
        }
    }

    #[test]
    fn keys_written_in_rising_and_falling_order_are_all_found() {
        let mut store = Store::default();
        for number in (0..2_000).rev().chain(2_000..4_000) {
            apply(&mut store, &put(&format!("{number:04}"), ""));
        }
        assert!(
            store.iter().map(|(key, _)| key.to_string()).eq((0..4_000).map(|number| format!("{number:04}")))
        );
        assert!(store.runs.iter().all(|pairs| (1..=RUN).contains(&pairs.len())));
    }

    const RULES: SessionRules = SessionRules { kept: 8, once: true };

    fn put(key: &str, value: &str) -> Op {
        Op::Put { key: key.into(), value: value.into() }
    }

    fn get(key: &str) -> Op {
        Op::Get { key: key.into() }
    }

    fn apply(store: &mut Store, op: &Op) -> Answer {
        let (answer, effect) = store
            .apply(LogIndex(1), &op.encode(), RULES, &mut LastRead::default())
            .expect("an encoded operation applies");
        assert_eq!(effect, Effect::Plain);
        answer
    }

    fn found(value: &str) -> Answer {
        Answer::Ok(Some(value.into()))
    }

    #[test]
    fn a_get_returns_the_last_put() {
        let mut store = Store::default();
        assert_eq!(apply(&mut store, &put("x", "1")), Answer::Ok(None));
        assert_eq!(apply(&mut store, &put("x", "2")), Answer::Ok(None));
        assert_eq!(apply(&mut store, &get("x")), found("2"));
    }

    #[test]
    fn missing_and_deleted_keys_read_as_empty() {
        let mut store = Store::default();
        assert_eq!(apply(&mut store, &get("x")), found(""));
        apply(&mut store, &put("x", "1"));
        assert!(!store.is_empty());
        assert_eq!(apply(&mut store, &Op::Delete { key: "x".into() }), Answer::Ok(None));
        assert_eq!(apply(&mut store, &get("x")), found(""));
        assert!(store.is_empty());
    }

    #[test]
    fn compare_and_set_writes_only_over_the_expected_value() {
        let mut store = Store::default();
        let swap = |expect: &str, value: &str| Op::CompareAndSet {
            key: "x".into(),
            expect: expect.into(),
            value: value.into(),
        };
        assert_eq!(apply(&mut store, &swap("", "1")), Answer::Ok(None));
        assert_eq!(apply(&mut store, &swap("2", "3")), Answer::Fail);
        assert_eq!(apply(&mut store, &get("x")), found("1"));
        assert_eq!(apply(&mut store, &swap("1", "3")), Answer::Ok(None));
        assert_eq!(apply(&mut store, &get("x")), found("3"));
    }

    #[test]
    fn an_invalid_command_changes_no_key() {
        let mut store = Store::default();
        assert_eq!(
            store.apply(LogIndex(1), &Rc::from([9u8].as_slice()), RULES, &mut LastRead::default()),
            Err(BadCommand)
        );
        assert!(store.is_empty());
    }

    /// Applies a compare-and-set at `index` as a command of the session that entry 1 opened.
    fn swap_in_session(
        store: &mut Store,
        index: u64,
        sequence: u64,
        rules: SessionRules,
    ) -> (Answer, Effect) {
        let op = Op::CompareAndSet { key: "x".into(), expect: "".into(), value: "1".into() };
        let sequence = Sequence(sequence);
        let mark = Mark { session: LogIndex(1), sequence, unanswered: sequence };
        let command = Command::encode(&op, Some(mark));
        store
            .apply(LogIndex(index), &command, rules, &mut LastRead::default())
            .expect("an encoded command applies")
    }

    fn with_session() -> Store {
        let mut store = Store::default();
        assert_eq!(apply(&mut store, &Op::OpenSession { client: 0 }), Answer::Opened(LogIndex(1)));
        store
    }

    #[test]
    fn a_repeated_command_is_not_executed_again_and_gets_its_first_answer() {
        // ApplyOnce, §8.
        let mut store = with_session();
        let (session, sequence) = (LogIndex(1), Sequence(1));
        let first = swap_in_session(&mut store, 2, 1, RULES);
        assert_eq!(first, (Answer::Ok(None), Effect::Done(session, sequence)));
        let again = swap_in_session(&mut store, 3, 1, RULES);
        assert_eq!(again, (Answer::Ok(None), Effect::Repeated(session, sequence)));
        let other = swap_in_session(&mut store, 4, 2, RULES);
        assert_eq!(other, (Answer::Fail, Effect::Done(session, Sequence(2))), "that is another command");
    }

    #[test]
    fn without_apply_once_a_repeated_command_is_executed_again() {
        let mut store = with_session();
        let rules = SessionRules { once: false, ..RULES };
        swap_in_session(&mut store, 2, 1, rules);
        let again = swap_in_session(&mut store, 3, 1, rules);
        assert_eq!(again, (Answer::Fail, Effect::Done(LogIndex(1), Sequence(1))));
    }

    #[test]
    fn a_command_of_an_expired_session_is_refused_and_changes_nothing() {
        let mut store = with_session();
        let rules = SessionRules { kept: 1, ..RULES };
        store
            .apply(LogIndex(2), &Op::OpenSession { client: 1 }.encode(), rules, &mut LastRead::default())
            .expect("it applies");
        let refused = swap_in_session(&mut store, 3, 1, rules);
        assert_eq!(refused, (Answer::Expired, Effect::Refused(LogIndex(1), Sequence(1))));
        assert!(store.is_empty());
    }
}
