//! Encrypts an exercise's answer keys, so that its file and link can carry them.
//!
//! The cipher is XChaCha20-Poly1305 under a key derived from the salt. The nonce is a MAC of the message, so different
//! messages never share one, and an unchanged assignment keeps its link. The exercise's id is authenticated too.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use chacha20poly1305::aead::{Aead, Payload};
use chacha20poly1305::{KeyInit, XChaCha20Poly1305};
use serde::{Deserialize, Serialize};

use crate::exercise::salt::Salt;
use crate::json::{Json, JsonCursor, to_json};

use super::{Questions, TeacherQuestion, TeacherQuestionKind};

/// Names the cipher and the layout.
const PREFIX: &str = "v1.";
const NONCE_BYTES: usize = 24;

/// Notes, reasons and the solution are padded to a multiple of this.
const BLOCK_BYTES: usize = 256;
/// Enough for the field names in a key, and two numbers of any length.
const KEY_BYTES: usize = 72;

/// What only the teacher may see.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify), tsify(hashmap_as_object, missing_as_null))]
pub struct AnswerKeys {
    #[serde(rename = "asks")]
    pub questions: Vec<AnswerKey>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(target_arch = "wasm32", tsify(type = "{ actions: TimedAction[]; until_ms: number }"))]
    pub solution: Option<Json>,
    /// What the editor needs to open the exercise again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(target_arch = "wasm32", tsify(type = "unknown"))]
    pub editor: Option<Json>,
}

/// The key to one question.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct AnswerKey {
    pub id: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub choices: Option<Vec<String>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub value: Option<f64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tolerance: Option<f64>,
    /// How to mark a written answer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub notes: Option<String>,
    /// Why the answer is right. Students read it in practice, or in their feedback.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
}

impl AnswerKeys {
    /// The key to a choice or number, if a student could match it. Ticking nothing is no answer, so it is no key.
    pub(in crate::exercise) fn key_for(&self, question: &TeacherQuestion) -> Option<&AnswerKey> {
        let key = self.questions.iter().find(|key| key.id == question.id)?;
        let is_usable = match question.kind {
            TeacherQuestionKind::Choice => {
                let ids = key.choices.as_deref()?;
                let max = if question.several { question.choices.len() } else { 1 };
                (1..=max).contains(&ids.len()) && ids.iter().all(|id| question.offers(id))
            }
            TeacherQuestionKind::Number => {
                key.value.is_some() && key.tolerance.is_none_or(|tolerance| tolerance >= 0.0)
            }
            TeacherQuestionKind::Written => false,
        };
        is_usable.then_some(key)
    }
}

impl Questions {
    /// The value of `sealed`. `None` only if the keys exceed the cipher's limit of 256 GB.
    pub fn seal(&self, exercise: &str, keys: &AnswerKeys, salt: &Salt) -> Option<String> {
        let mut message = to_json(keys);
        message.push_str(&" ".repeat(self.padded_length(keys).saturating_sub(message.len())));

        let nonce: [u8; NONCE_BYTES] = *salt.sealing_nonce(exercise, &message).first_chunk()?;
        let payload = Payload { msg: message.as_bytes(), aad: exercise.as_bytes() };
        let encrypted = cipher(salt).encrypt(&nonce.into(), payload).ok()?;

        Some(format!("{PREFIX}{}", STANDARD.encode([&nonce[..], &encrypted].concat())))
    }

    /// Reserves room for the longest possible key to each question, so that the length says nothing about any of them.
    fn padded_length(&self, keys: &AnswerKeys) -> usize {
        let mut rest = keys.clone();
        for key in &mut rest.questions {
            (key.choices, key.value, key.tolerance) = (None, None, None);
        }

        let automatic = self.list.iter().filter(|question| question.kind != TeacherQuestionKind::Written);
        let room_for = |question: &TeacherQuestion| {
            KEY_BYTES + question.choices.iter().map(|choice| to_json(&choice.id).len() + 1).sum::<usize>()
        };
        (to_json(&rest).len() + automatic.map(room_for).sum::<usize>()).next_multiple_of(BLOCK_BYTES)
    }

    /// Opens keys that were sealed with this salt, or for practice. `None` if they need another salt, or are damaged.
    pub fn unseal(&self, exercise: &str, salt: &Salt) -> Option<AnswerKeys> {
        let Some(sealed) = &self.sealed else { return Some(AnswerKeys::default()) };
        let bytes = STANDARD.decode(sealed.strip_prefix(PREFIX)?).ok()?;
        let (nonce, encrypted) = bytes.split_first_chunk::<NONCE_BYTES>()?;

        let decrypt = |salt: &Salt| {
            let payload = Payload { msg: encrypted, aad: exercise.as_bytes() };
            cipher(salt).decrypt(&(*nonce).into(), payload).ok()
        };
        let message = decrypt(salt).or_else(|| decrypt(&Salt::new("")))?;

        let json = Json::parse(str::from_utf8(&message).ok()?).ok()?;
        JsonCursor::root(&json, "keys").derived().ok()
    }
}

fn cipher(salt: &Salt) -> XChaCha20Poly1305 {
    XChaCha20Poly1305::new(&salt.sealing_key().into())
}
