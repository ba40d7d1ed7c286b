//! Decides which run counts for a seed with a slow place. A deadline that is missed only because of our pause is no failure.
//!
//! The decision never sees the test's name. It goes by how the runs ended, and a failure that it does not know may be
//! about a deadline. `web/debugger/cli/go-test/slow-places.ts` makes the runs that it asks for.

use serde::{Deserialize, Serialize};

use super::messages::{TesterError, tester_error_in};
use super::tester_files::is_students_file;

mod hang;

use hang::HangingRun;

/// The tester waits at least 10 s for agreement. The pauses of the first half second stay, since they may start the stall.
const WAIT_FOR_AGREEMENT_MS: f64 = 9500.0;
/// The tester looks for a leader ten times, at least 450 ms apart.
const WAIT_FOR_LEADER_MS: f64 = 4500.0;
/// Without the last pauses, the tester gives up a little earlier.
const TOLERANCE_MS: f64 = 100.0;

/// A panic with one of these words may come from the program's own watchdog.
const DEADLINE_WORDS: [&str; 5] = ["timeout", "timed out", "deadline", "too long", "too slow"];

/// How a run of a test ended. The times are virtual.
#[derive(Clone, Debug, Deserialize)]
#[serde(tag = "kind", rename_all = "kebab-case", rename_all_fields = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum TestEnding {
    /// The test passed, was skipped, or has no verdict.
    NoFailure,
    Message {
        text: String,
        /// Unknown if the process exited without marking the test as failed.
        at_ms: Option<f64>,
        /// Whether the tester complains about what a peer has sent on `applyCh`, after it has killed that peer.
        is_about_killed_peer: bool,
    },
    Panic {
        text: String,
        /// The innermost file of the stack that is not part of Go's library.
        file: Option<String>,
    },
    Race,
    Hang(HangingRun),
}

/// The runs of one seed so far.
#[derive(Clone, Debug, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct SlowPlaceRuns {
    paused: TestEnding,
    /// The same pauses up to some time, and no delays after it.
    #[serde(default)]
    #[cfg_attr(target_arch = "wasm32", tsify(optional))]
    shortened: Option<TestEnding>,
    #[serde(default)]
    #[cfg_attr(target_arch = "wasm32", tsify(optional))]
    undelayed: Option<TestEnding>,
}

/// A field of [`SlowPlaceRuns`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum SlowPlaceRun {
    Paused,
    Shortened,
    Undelayed,
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[serde(tag = "do", rename_all = "kebab-case", rename_all_fields = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum SlowPlaceStep {
    RunShortened {
        until_ms: f64,
    },
    RunUndelayed,
    Count {
        run: SlowPlaceRun,
        /// Whether the seed has failed only with the pause.
        is_excused: bool,
    },
    /// The run hangs only with the pause, and may have missed a deadline.
    NoVerdict {
        run: SlowPlaceRun,
    },
}

impl SlowPlaceRuns {
    pub fn next_step(&self) -> SlowPlaceStep {
        let count = |run| SlowPlaceStep::Count { run, is_excused: false };
        if !self.paused.is_failure() || self.paused.is_beyond_doubt() {
            return count(SlowPlaceRun::Paused);
        }

        let mut doubtful = self.paused.is_final_hang().then_some(SlowPlaceRun::Paused);
        if let Some(until_ms) = self.paused.end_of_pauses() {
            let Some(shortened) = &self.shortened else { return SlowPlaceStep::RunShortened { until_ms } };
            if shortened.is_beyond_doubt() || shortened.repeats_stall(&self.paused) {
                return count(SlowPlaceRun::Shortened);
            }
            if shortened.hangs_again(&self.paused) {
                doubtful = Some(SlowPlaceRun::Shortened);
            }
        }

        let Some(undelayed) = &self.undelayed else { return SlowPlaceStep::RunUndelayed };
        if undelayed.is_failure() {
            return count(SlowPlaceRun::Undelayed);
        }
        match doubtful {
            Some(run) => SlowPlaceStep::NoVerdict { run },
            None => SlowPlaceStep::Count { run: SlowPlaceRun::Undelayed, is_excused: true },
        }
    }
}

/// What a delay has to do with a message.
enum Delay {
    CannotCause,
    /// The tester has waited for at least this long, so a cluster that was only slow recovers without pauses.
    Stall {
        wait_ms: f64,
    },
    MayCause,
}

fn delay_in(text: &str) -> Delay {
    let Some(error) = tester_error_in(text) else { return Delay::MayCause };
    match error {
        TesterError::TwoLeaders
        | TesterError::OutOfOrder
        | TesterError::CommandsDiffer
        | TesterError::BadSnapshot
        | TesterError::ApplyError
        | TesterError::CommitWithoutMajority
        | TesterError::WrongAnswer => Delay::CannotCause,
        TesterError::NoAgreement => Delay::Stall { wait_ms: WAIT_FOR_AGREEMENT_MS },
        TesterError::NoLeader => Delay::Stall { wait_ms: WAIT_FOR_LEADER_MS },
        TesterError::UnexpectedLeader
        | TesterError::UnstableTerm
        | TesterError::TooManyRpcs
        | TesterError::StateTooLarge
        | TesterError::TooSlow
        | TesterError::Unfinished => Delay::MayCause,
    }
}

impl TestEnding {
    fn is_failure(&self) -> bool {
        !matches!(self, Self::NoFailure)
    }

    /// Whether this is a failure that no delay can excuse.
    fn is_beyond_doubt(&self) -> bool {
        match self {
            // The tester of 2025 credits a killed peer's late message to the restarted peer.
            Self::NoFailure | Self::Message { is_about_killed_peer: true, .. } => false,
            Self::Race => true,
            Self::Message { text, .. } => matches!(delay_in(text), Delay::CannotCause),
            Self::Panic { text, file } => {
                let text = text.to_lowercase();
                let is_deadline = DEADLINE_WORDS.iter().any(|word| text.contains(word));

                // A late goroutine can make the tester panic. In 2025, it calls `Snapshot` on a Raft that it has set to nil.
                !is_deadline && file.as_deref().is_some_and(is_students_file)
            }
            Self::Hang(hang) => self.is_final_hang() && hang.is_programs_fault(),
        }
    }

    /// Whether this is a hang that more time would not end, and that no known deadline explains.
    const fn is_final_hang(&self) -> bool {
        matches!(self, Self::Hang(hang) if hang.is_final() && !hang.is_group_down)
    }

    /// Whether this shortened run still hangs, although it had a whole timeout without pauses.
    const fn hangs_again(&self, paused: &Self) -> bool {
        matches!((self, paused), (Self::Hang(again), Self::Hang(_)) if !again.is_group_down)
    }

    /// When the pauses must end for a rerun to show whether this stall outlasts them. The timeout only starts then.
    fn end_of_pauses(&self) -> Option<f64> {
        let until_ms = match self {
            Self::Hang(hang) if !hang.is_final() && !hang.is_group_down => hang.at_ms.ceil(),
            Self::Message { text, at_ms, .. } => {
                let Delay::Stall { wait_ms } = delay_in(text) else { return None };
                ((*at_ms)? - wait_ms).floor()
            }
            _ => return None,
        };
        (until_ms > 0.0).then_some(until_ms)
    }

    /// Whether this shortened run has the stall of the paused one, after the whole wait without pauses.
    fn repeats_stall(&self, paused: &Self) -> bool {
        match (self, paused) {
            (Self::Hang(hang), _) => self.hangs_again(paused) && hang.is_programs_fault(),
            (
                Self::Message { text, at_ms: Some(at_ms), .. },
                Self::Message { text: first_text, at_ms: Some(first_at_ms), .. },
            ) => tester_error_in(text) == tester_error_in(first_text) && *at_ms >= first_at_ms - TOLERANCE_MS,
            _ => false,
        }
    }
}

#[cfg(test)]
mod tests;
