//! The form of a rule in `rules`, and the titles that only those rules have.

use crate::past::{CallMoment, Past};
use crate::process::Call;

pub(crate) type Rule = fn(&Call, &Past) -> Verdict;
pub(crate) type Verdict = Result<(), Broken>;

pub(crate) struct Broken {
    pub title: &'static str,
    /// Continues from the replica's name.
    pub text: String,
    /// The call that made the mistake, if only this later one has proved it.
    pub earlier: Option<CallMoment>,
    /// Whether code that is not written yet would break the rule too.
    pub is_omission: bool,
}

impl Broken {
    pub(crate) fn verdict(title: &'static str, text: String) -> Verdict {
        Err(Self { title, text, earlier: None, is_omission: false })
    }

    pub(crate) fn in_call(self, earlier: CallMoment) -> Self {
        Self { earlier: Some(earlier), ..self }
    }

    pub(crate) fn into_omission(self) -> Self {
        Self { is_omission: true, ..self }
    }
}

/// Takes a `Title` or a [`NewTitle`], and the arguments of `format!`.
macro_rules! broken {
    ($title:expr, $($text:tt)+) => { $crate::rule::Broken::verdict($title.text(), format!($($text)+)) };
}
pub(crate) use broken;

/// The mistakes that no message shows, and for which the other checks therefore have no title. The guide lists them.
#[derive(Clone, Copy)]
pub(crate) enum NewTitle {
    VoteChanged,
    VoteKept,
    VoteNotRecorded,
    CommitIndexFalls,
    LogChanged,
    ElectionPostponed,
    NoTimer,
    NeedlessStepDown,
    NotCompacted,
    SnapshotNotRestored,
    SnapshotNotInstalled,
    SnapshotNotSent,
    SnapshotSentAgain,
}

impl NewTitle {
    pub(crate) fn text(self) -> &'static str {
        match self {
            Self::VoteChanged => "Vote changed",
            Self::VoteKept => "Vote kept",
            Self::VoteNotRecorded => "Vote not recorded",
            Self::CommitIndexFalls => "Commit index falls",
            Self::LogChanged => "Log changed",
            Self::ElectionPostponed => "Election postponed",
            Self::NoTimer => "No timer",
            Self::NeedlessStepDown => "Needless step down",
            Self::NotCompacted => "Log not compacted",
            Self::SnapshotNotRestored => "Snapshot not restored",
            Self::SnapshotNotInstalled => "Snapshot not installed",
            Self::SnapshotNotSent => "Snapshot not sent",
            Self::SnapshotSentAgain => "Snapshot sent again",
        }
    }
}
