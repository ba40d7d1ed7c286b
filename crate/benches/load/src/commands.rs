//! The commands of a load, encoded as our store reads them. The peer's state machine reads the same bytes.

use oorandom::Rand32;

pub const PUT: u8 = 1;
pub const DELETE: u8 = 2;
pub const OPEN_SESSION: u8 = 4;
/// Three numbers follow it, and then the operation.
pub const IN_SESSION: u8 = 128;

const SESSIONS: u64 = 64;

/// A value is a slice of one random text, and starts at one of this many characters.
const VALUE_STARTS: u32 = 4_096;

/// How a load differs from the ordinary ones.
#[derive(Clone, Copy, PartialEq)]
enum Kind {
    /// Keys such as `user/00012345/name`, first each once in random order, and then at random. Values are ASCII.
    Ordinary,
    UuidKeys,
    KeysInOrder,
    ChineseValues,
    /// Once every key has a value, half of the commands are deletes.
    Deletes,
    /// The first commands open sessions, which then take turns.
    Sessions,
}

/// In the order of `Kind` in `crate/xtask/src/bench/speed.rs`.
const KINDS: [Kind; 6] =
    [Kind::Ordinary, Kind::UuidKeys, Kind::KeysInOrder, Kind::ChineseValues, Kind::Deletes, Kind::Sessions];

/// An endless sequence of commands, which is the same in every run.
pub struct Commands {
    kind: Kind,
    /// The keys' numbers, in the order of their first puts.
    first_keys: Vec<u32>,
    text: String,
    char_len: usize,
    value_len: usize,
    random: Rand32,
    to_json: usize,
}

impl Commands {
    pub(crate) fn new(kind: u32, keys: u32, value_len: usize) -> Self {
        let kind = KINDS[kind as usize];
        let mut random = Rand32::new(1);

        let mut first_keys: Vec<u32> = (0..keys).collect();
        for last in 1..keys {
            first_keys.swap(last as usize, random.rand_range(0..last + 1) as usize);
        }

        let (chars, char_len) =
            if kind == Kind::ChineseValues { (0x4e00..0x9fa6, 3) } else { (0x20..0x7f, 1) };
        let text = (0..VALUE_STARTS as usize + value_len)
            .filter_map(|_| char::from_u32(random.rand_range(chars.clone())))
            .collect();

        let value_len = value_len / char_len * char_len;
        Self { kind, first_keys, text, char_len, value_len, random, to_json: 0 }
    }

    /// No command is longer than this.
    pub fn max_len(&self) -> usize {
        self.value_len + 52
    }

    /// Appends the next command to `out`.
    #[inline]
    pub fn write_next(&mut self, out: &mut Vec<u8>) {
        let nth = self.to_json;
        self.to_json += 1;

        if self.kind == Kind::Sessions {
            if (nth as u64) < SESSIONS {
                out.extend_from_slice(&[OPEN_SESSION, nth as u8]);
                return;
            }
            write_mark(out, nth as u64);
        }

        let has_every_key = nth >= self.first_keys.len();
        let is_delete = self.kind == Kind::Deletes && has_every_key && self.random.rand_range(0..2) == 0;
        out.push(if is_delete { DELETE } else { PUT });

        let number = self.key_number(nth);
        if self.kind == Kind::UuidKeys {
            write_text(out, &uuid(number));
        } else {
            write_text(out, &user_key(number));
        }

        if !is_delete {
            let start = self.char_len * self.random.rand_range(0..VALUE_STARTS) as usize;
            write_text(out, &self.text.as_bytes()[start..start + self.value_len]);
        }
    }

    fn key_number(&mut self, nth: usize) -> u32 {
        let keys = self.first_keys.len();
        match self.first_keys.get(nth) {
            _ if self.kind == Kind::KeysInOrder => (nth % keys) as u32,
            Some(&number) => number,
            None => self.random.rand_range(0..keys as u32),
        }
    }
}

/// Each session has received the answers to all its earlier commands.
fn write_mark(out: &mut Vec<u8>, nth: u64) {
    // A session is named by its entry's index, and the first entry is the leader's no-op.
    let session = 2 + nth % SESSIONS;
    let sequence = nth / SESSIONS;

    out.push(IN_SESSION);
    for number in [session, sequence, sequence] {
        out.extend_from_slice(&number.to_le_bytes());
    }
}

#[inline]
fn write_text(out: &mut Vec<u8>, text: &[u8]) {
    out.extend_from_slice(&(text.len() as u32).to_le_bytes());
    out.extend_from_slice(text);
}

fn user_key(mut number: u32) -> [u8; 18] {
    let mut key = *b"user/00000000/name";
    for digit in key[5..13].iter_mut().rev() {
        *digit = b'0' + (number % 10) as u8;
        number /= 10;
    }
    key
}

fn uuid(number: u32) -> [u8; 36] {
    let mut random = Rand32::new(number.into());
    b"xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx"
        .map(|byte| if byte == b'x' { b"0123456789abcdef"[random.rand_u32() as usize % 16] } else { byte })
}
