//! The values of keys before the first operation.

use std::collections::BTreeMap;

use crate::kv::Text;

/// The values of keys before the first operation of a history. A key without one is absent.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Initial {
    /// The value of all keys that are not in `of`.
    every: Option<Text>,
    of: BTreeMap<Text, Option<Text>>,
}

impl Initial {
    /// The same value for all keys.
    #[must_use]
    pub const fn every(value: Option<Text>) -> Self {
        Self { every: value, of: BTreeMap::new() }
    }

    /// Values for these keys; all others are absent.
    #[must_use]
    pub const fn of_keys(of: BTreeMap<Text, Option<Text>>) -> Self {
        Self { every: None, of }
    }

    /// Replaces the values of the keys that `other` has. If `other` has one value for all keys, that replaces
    /// everything.
    #[must_use]
    pub(super) fn overridden_by(mut self, other: Self) -> Self {
        if other.of.is_empty() {
            return other;
        }
        self.of.extend(other.of);
        self
    }

    /// The initial value of a key.
    #[must_use]
    pub fn of(&self, key: &Text) -> Option<&Text> {
        self.of.get(key).unwrap_or(&self.every).as_ref()
    }
}
