//! The fault that `only_fault` names.
//!
//! It has no duration, client or value, because a repair changes those. One exact run would then pass for the wrong reason.

use std::fmt;

use playground_raft::kv::Op;

use super::{Fault, Hit, short_request_text};

#[derive(Clone, Debug)]
pub(crate) struct Pinned {
    pub(crate) fault: Fault,
    /// Whole words from a request's text, such as `delete lock` or `Deposit`.
    pub(crate) words: String,
}

impl Pinned {
    pub(crate) fn of(hit: &Hit) -> Self {
        Self { fault: hit.fault.kind.fault(), words: Self::words_of(&hit.op) }
    }

    /// The operation and its key, or the first name in a machine's command.
    pub(crate) fn words_of(op: &Op) -> String {
        if let Some(key) = op.key() {
            let get = short_request_text(&Op::Get { key: key.clone() });
            let text = short_request_text(op);
            let name = text.split(' ').next().unwrap_or_default();
            return get.replacen("get", name, 1);
        }

        // A command without a name is a number, for example. Empty words match every request.
        let text = short_request_text(op);
        let name =
            text.split(|letter| !is_in_word(letter)).find(|word| word.starts_with(char::is_alphabetic));
        name.unwrap_or_default().to_owned()
    }

    pub(crate) fn matches(&self, op: &Op) -> bool {
        let text = short_request_text(op);

        // `put job` does not mean `put jobs`.
        let is_whole = |start: usize| {
            let (before, after) = (&text[..start], &text[start + self.words.len()..]);
            !before.ends_with(is_in_word) && !after.starts_with(is_in_word)
        };
        self.words.is_empty()
            || self.words == Self::words_of(op)
            || text.match_indices(&self.words).any(|(start, _)| is_whole(start))
    }
}

/// The call as a test writes it.
impl fmt::Display for Pinned {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "only_fault(Fault::{:?}, {:?})", self.fault, self.words)
    }
}

fn is_in_word(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '_'
}
