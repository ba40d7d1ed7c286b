//! The errors that a test can handle. Invalid input is none of them, because it fails the test.

use std::{error, fmt};

/// Why something was not done. The wording may change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refused(pub(crate) String);

impl fmt::Display for Refused {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&self.0)
    }
}

impl error::Error for Refused {}

/// The cluster did not serve a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Unavailable {
    /// The replica redirected the request, so it never takes effect.
    Fail,
    /// The request may have taken effect, or may still do so.
    Unknown,
}

impl fmt::Display for Unavailable {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(match self {
            Self::Fail => "the request failed: the replica redirected it to another",
            Self::Unknown => "the outcome is unknown: the request may have taken effect, or may still do so",
        })
    }
}

impl error::Error for Unavailable {}
