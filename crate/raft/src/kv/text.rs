//! Keys and values that share the bytes of their command.

use std::cmp::Ordering;
use std::fmt;
use std::ops::Deref;
use std::rc::Rc;

/// A key or a value: a slice of UTF-8 inside a command, whose bytes all replicas share.
///
/// Applying a put therefore costs two reference counts and no copy, on any number of replicas.
#[derive(Clone)]
pub struct Text {
    command: Rc<[u8]>,
    start: u32,
    end: u32,
    /// The first eight bytes as a number, padded with zeros. It orders most texts without reading the
    /// command, which is elsewhere in memory.
    prefix: u64,
}

/// Where a text is in its command. Its bytes are known to be UTF-8.
#[derive(Clone, Copy)]
pub(super) struct TextRange {
    start: u32,
    end: u32,
    prefix: u64,
}

impl TextRange {
    /// `None` if `start..end` is out of bounds or not UTF-8.
    #[inline(always)]
    pub(super) fn checked(command: &[u8], start: usize, end: usize) -> Option<Self> {
        let bytes = command.get(start..end)?;

        // Every replica checks every command. Most texts are plain ASCII, which is faster to check.
        if !is_ascii(bytes) && !is_utf8(bytes) {
            return None;
        }
        Some(Self { start: u32::try_from(start).ok()?, end: u32::try_from(end).ok()?, prefix: prefix(bytes) })
    }
}

/// The standard library's check prepares for long texts, which takes longer than a key's whole check.
#[inline(always)]
fn is_ascii(bytes: &[u8]) -> bool {
    const HIGH_BITS: u64 = 0x8080_8080_8080_8080;

    // The last word may overlap the one before it.
    let Some(&last) = bytes.last_chunk() else { return bytes.iter().all(u8::is_ascii) };
    let (words, _) = bytes.as_chunks::<8>();
    words.iter().fold(u64::from_ne_bytes(last), |all, &word| all | u64::from_ne_bytes(word)) & HIGH_BITS == 0
}

#[cold]
fn is_utf8(bytes: &[u8]) -> bool {
    std::str::from_utf8(bytes).is_ok()
}

impl Text {
    /// The range must have been checked in this command.
    #[inline(always)]
    pub(super) fn at(command: &Rc<[u8]>, TextRange { start, end, prefix }: TextRange) -> Self {
        Self { command: Rc::clone(command), start, end, prefix }
    }

    /// The text as a string slice.
    #[must_use]
    pub fn as_str(&self) -> &str {
        // This cannot fail: `TextRange` has checked these bytes, and a command never changes.
        std::str::from_utf8(self.bytes()).unwrap_or_default()
    }

    /// Like `is_empty`, which has to check the text's UTF-8 first.
    pub(super) const fn has_no_bytes(&self) -> bool {
        self.start == self.end
    }

    /// Whether the first eight bytes alone put it before `other`.
    pub(super) const fn has_smaller_prefix(&self, other: &Self) -> bool {
        self.prefix < other.prefix
    }

    #[inline]
    fn bytes(&self) -> &[u8] {
        &self.command[self.start as usize..self.end as usize]
    }
}

impl From<&str> for Text {
    fn from(text: &str) -> Self {
        // Fits in a u32: scenario files and actions may contain texts of at most 10,000 bytes.
        let end = text.len() as u32;
        Self { command: text.as_bytes().into(), start: 0, end, prefix: prefix(text.as_bytes()) }
    }
}

/// The first eight bytes as a big-endian number, padded with zeros.
#[inline]
fn prefix(bytes: &[u8]) -> u64 {
    if let Some(first_eight) = bytes.first_chunk() {
        return u64::from_be_bytes(*first_eight);
    }

    let padded = bytes.iter().copied().chain(std::iter::repeat(0)).take(8);
    padded.fold(0, |prefix, byte| prefix << 8 | u64::from(byte))
}

impl Deref for Text {
    type Target = str;

    fn deref(&self) -> &str {
        self.as_str()
    }
}

impl fmt::Debug for Text {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.as_str().fmt(out)
    }
}

impl fmt::Display for Text {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.as_str().fmt(out)
    }
}

// UTF-8 sorts as its bytes do, so comparing needs no decoding.
impl PartialEq for Text {
    #[inline]
    fn eq(&self, other: &Self) -> bool {
        let len = self.end - self.start;
        if self.prefix != other.prefix || len != other.end - other.start {
            return false;
        }

        // The prefix is all there is of a short text.
        len <= 8 || self.bytes() == other.bytes()
    }
}

impl Eq for Text {}

impl PartialOrd for Text {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Text {
    #[inline]
    fn cmp(&self, other: &Self) -> Ordering {
        self.prefix.cmp(&other.prefix).then_with(|| self.bytes().cmp(other.bytes()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn within(command: &Rc<[u8]>, start: usize, end: usize) -> Option<Text> {
        TextRange::checked(command, start, end).map(|range| Text::at(command, range))
    }

    #[test]
    fn a_wrong_byte_is_found_at_any_place_of_any_length() {
        for length in 1..40 {
            assert!(within(&vec![b'a'; length].into(), 0, length).is_some(), "{length}");

            for place in 0..length {
                let mut bytes = vec![b'a'; length];
                bytes[place] = 0xff;
                assert!(within(&bytes.into(), 0, length).is_none(), "{place} of {length}");
            }
        }
    }
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn texts_sort_and_compare_like_strings(one in "[\\x00ab\u{e9}]{0,10}", other in "[\\x00ab\u{e9}]{0,10}") {
            let first = Text::from(one.as_str());
            let second = Text::from(other.as_str());
            prop_assert_eq!(first.cmp(&second), one.cmp(&other));
            prop_assert_eq!(first == second, one == other);
        }
    }

    #[test]
    fn texts_that_share_their_first_eight_bytes_can_still_differ() {
        let [one, other] = ["a long text 1", "a long text 2"].map(Text::from);
        assert!(one != other && one < other);
        // The padding does not make a text equal to one that ends in zeros.
        assert_ne!(Text::from("a"), Text::from("a\0"));
    }

    #[test]
    fn a_text_prints_like_its_string() {
        let text = Text::from("a \"b\"");
        assert_eq!(
            (text.to_string(), format!("{text:?}")),
            ("a \"b\"".to_owned(), r#""a \"b\"""#.to_owned())
        );
    }

    #[test]
    fn invalid_utf_8_is_rejected() {
        let command: Rc<[u8]> = Rc::from([b'a', 0xc3, 0xa9, b'b'].as_slice());
        assert_eq!(within(&command, 0, 4).as_deref(), Some("a\u{e9}b"));
        assert_eq!(within(&command, 0, 2), None);
        assert_eq!(within(&command, 3, 9), None);
    }
}
