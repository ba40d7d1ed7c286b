//! Errors in the input.

use std::fmt;
use std::ops::Deref;

use serde::Serialize;

/// Why an input was refused. Boxed, because many results may hold one and should stay small.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct BadInput(Box<Complaint>);

/// Where an input was refused, and what is allowed there.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct Complaint {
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
        Self(Box::new(Complaint { place, message }))
    }
}

impl Deref for BadInput {
    type Target = Complaint;

    fn deref(&self) -> &Complaint {
        &self.0
    }
}

impl fmt::Display for BadInput {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}: {}", self.place, self.message)
    }
}

impl std::error::Error for BadInput {}
