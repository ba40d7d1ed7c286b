//! Errors in the input.

use std::fmt;
use std::ops::Deref;

use serde::{Serialize, Serializer};

/// Why an input was refused. Boxed, because many results may hold one and should stay small.
#[derive(Clone, Eq)]
pub struct BadInput(Box<Details>);

#[derive(Clone, PartialEq, Eq)]
struct Details {
    error: InputError,
    /// The message names it too, so it is neither compared nor written out.
    missing_key: Option<&'static str>,
}

/// Where an input was refused, and what is allowed there.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct InputError {
    /// "scenario.network.loss", or "line 3, column 7" if the text is not JSON.
    pub place: String,
    /// "1.5 is not allowed: expected 0 to 1".
    pub message: String,
}

impl BadInput {
    /// An error at `place`.
    // Called wherever an input is refused. Inlined, it would be a large part of the readers.
    #[inline(never)]
    #[must_use]
    pub fn new(place: String, message: String) -> Self {
        Self(Box::new(Details { error: InputError { place, message }, missing_key: None }))
    }

    #[inline(never)]
    pub(crate) fn missing(place: String, key: &'static str) -> Self {
        let mut bad = Self::new(place, format!("the key \"{key}\" is missing"));
        bad.0.missing_key = Some(key);
        bad
    }

    /// The key that the object at `place` lacks, if that is the error.
    #[must_use]
    pub fn missing_key(&self) -> Option<&'static str> {
        self.0.missing_key
    }

    /// The same error, for an input that is a part of `parent`.
    #[must_use]
    pub fn inside(mut self, parent: &str) -> Self {
        self.0.error.place = format!("{parent}.{}", self.place);
        self
    }
}

impl PartialEq for BadInput {
    fn eq(&self, other: &Self) -> bool {
        self.0.error == other.0.error
    }
}

impl Serialize for BadInput {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_newtype_struct("BadInput", &self.0.error)
    }
}

impl fmt::Debug for BadInput {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.debug_tuple("BadInput").field(&self.0.error).finish()
    }
}

impl Deref for BadInput {
    type Target = InputError;

    fn deref(&self) -> &InputError {
        &self.0.error
    }
}

impl fmt::Display for BadInput {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}: {}", self.place, self.message)
    }
}

impl std::error::Error for BadInput {}
