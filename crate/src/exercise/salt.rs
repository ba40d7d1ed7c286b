//! Values derived from the teacher's salt: the seeds of predictions, who gets which broken Raft, and the
//! hidden seeds of tuning.
//!
//! All use HMAC-SHA-256 (RFC 2104). The salt is the teacher's secret. It yields the assignment key, which links
//! carry, and the key yields everything a student's page needs. Hidden seeds come from the salt directly, so
//! no page can compute them. A seed is the first six bytes of a MAC, big-endian, and so is below 2^48.
//!
//! A puzzle's seed is the low 32 bits of a prediction's, for draws 0, 1, 2 and so on, skipping repeated puzzles. The first
//! hidden seed for code is taken modulo 2^31.

use hmac::{Hmac, KeyInit, Mac};
use sha2::Sha256;

use crate::json::BadInput;

type Code = [u8; 32];

/// The teacher's secret. It is empty for practice.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Salt(String);

impl Salt {
    /// The salt, as the teacher typed it.
    #[must_use]
    pub fn new(text: &str) -> Self {
        Self(text.trim().into())
    }

    /// The key of the assignment: HMAC(salt, "course").
    #[must_use]
    pub fn assignment_key(&self) -> AssignmentKey {
        AssignmentKey(code(self.0.as_bytes(), &["course"]))
    }

    /// The n-th hidden seed of an exercise: HMAC(salt, "hidden" 0 id 0 n), n counted from 0.
    #[must_use]
    pub fn hidden_seed(&self, exercise: &str, n: usize) -> u64 {
        seed(&code(self.0.as_bytes(), &["hidden", exercise, &n.to_string()]))
    }

    /// Encrypts answer keys: HMAC(salt, "keys"). Links carry the assignment key, so this must not derive from that.
    pub(super) fn sealing_key(&self) -> Code {
        code(self.0.as_bytes(), &["keys"])
    }

    /// HMAC(salt, "nonce" 0 id 0 message).
    pub(super) fn sealing_nonce(&self, exercise: &str, message: &str) -> Code {
        code(self.0.as_bytes(), &["nonce", exercise, message])
    }
}

/// Identifies a student and one of that student's runs.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Student {
    /// The student's name. Case and surrounding whitespace are ignored.
    pub name: String,
    /// A random word that the page draws each time it opens a prediction, so a student never gets a run whose end
    /// they have seen.
    pub draw: String,
}

/// The key that a teacher's link carries instead of the salt.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AssignmentKey(Code);

impl AssignmentKey {
    /// Reads the 64 hex digits from a link. An empty text gives the key of the empty salt.
    ///
    /// # Errors
    /// If it is anything else.
    pub fn read(text: &str) -> Result<Self, BadInput> {
        if text.is_empty() {
            return Ok(Salt::new("").assignment_key());
        }
        let mut key = [0; 32];
        let right = text.len() == 64 && text.bytes().all(|digit| digit.is_ascii_hexdigit());
        for (byte, digits) in key.iter_mut().zip(text.as_bytes().chunks(2)) {
            let digits = str::from_utf8(digits).unwrap_or_default();
            *byte = u8::from_str_radix(digits, 16).unwrap_or_default();
        }
        let refused = || BadInput::new("key".into(), "a key must have 64 hexadecimal digits".into());
        right.then_some(Self(key)).ok_or_else(refused)
    }

    /// The seed of a student's run: HMAC(key, "seed" 0 id 0 name 0 draw).
    #[must_use]
    pub fn seed(&self, exercise: &str, Student { name, draw }: &Student) -> u64 {
        seed(&code(&self.0, &["seed", exercise, &plain(name), draw]))
    }

    /// Seals the answers for the run with this hash, to detect edits to the file: the first 16 digits of
    /// HMAC(key, "answers" 0 hash 0 question 0 answer …).
    #[must_use]
    pub fn seal(&self, hash: &str, answers: &[(String, String)]) -> String {
        let said = answers.iter().flat_map(|(question, answer)| [question.as_str(), answer]);
        hex(&code(&self.0, &["answers", hash].into_iter().chain(said).collect::<Vec<_>>())[..8])
    }

    /// The variant that a student gets: HMAC(key, "variant" 0 id 0 name) modulo the number of variants.
    #[must_use]
    pub fn variant(&self, exercise: &str, student_name: &str, variants: usize) -> usize {
        (seed(&code(&self.0, &["variant", exercise, &plain(student_name)])) % variants.max(1) as u64) as usize
    }

    /// The key as links carry it.
    #[must_use]
    pub fn hex(&self) -> String {
        hex(&self.0)
    }
}

/// A name as it counts.
fn plain(student_name: &str) -> String {
    student_name.trim().to_lowercase()
}

fn code(key: &[u8], words: &[&str]) -> Code {
    // A key of any length is allowed.
    let Ok(mut hmac) = Hmac::<Sha256>::new_from_slice(key) else { return [0; 32] };
    hmac.update(words.join("\0").as_bytes());
    hmac.finalize().into_bytes().into()
}

fn seed(code: &Code) -> u64 {
    code[..6].iter().fold(0, |seed, byte| seed << 8 | u64::from(*byte))
}

/// The version of a text: the first digits of its SHA-256.
pub(super) fn version_of(text: &str) -> String {
    use sha2::Digest;
    hex(&Sha256::digest(text)[..8])
}

fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hmac_matches_rfc_4231() {
        let known = "5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843";
        assert_eq!(hex(&code(b"Jefe", &["what do ya want for nothing?"])), known);
    }

    #[test]
    fn keys_round_trip_and_invalid_ones_are_refused() {
        let key = Salt::new("autumn").assignment_key();
        assert_eq!(AssignmentKey::read(&key.hex()), Ok(key));
        assert_eq!(AssignmentKey::read(""), Ok(Salt::new("").assignment_key()));
        for wrong in ["a", "é", &"g".repeat(64), &"0".repeat(63), &"é".repeat(32)] {
            assert!(AssignmentKey::read(wrong).is_err(), "{wrong}");
        }
    }

    #[test]
    fn seeds_depend_on_salt_exercise_and_normalized_name() {
        let key = Salt::new("autumn").assignment_key();
        let of = |student_name: &str, draw: &str| Student { name: student_name.into(), draw: draw.into() };
        let ada = of("ada", "1");
        let seed = key.seed("who-wins", &ada);
        assert_eq!(seed, key.seed("who-wins", &of(" Ada ", "1")));
        assert!(seed < 1 << 48);
        let others = [of("bob", "1"), of("ada", "2")].map(|other| key.seed("who-wins", &other));
        let other_assignment = Salt::new("spring").assignment_key().seed("who-wins", &ada);
        assert!(!others.contains(&seed) && other_assignment != seed && key.seed("tune", &ada) != seed);
        let salt = Salt::new("autumn");
        assert_ne!(salt.hidden_seed("tune", 0), salt.hidden_seed("tune", 1));
    }
}
