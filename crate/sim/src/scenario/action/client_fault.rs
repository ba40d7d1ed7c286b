//! What can happen to a client's request or program. Raft hides faults of replicas, but a program sees these.

/// Why a client's program gets no answer to a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GiveUpReason {
    /// The request was lost, so it never takes effect.
    Lost,
    /// The request took effect, and its answer was lost.
    AnswerLost,
    /// The request is delayed. It stays on its way and follows redirects, or it would vanish at a follower.
    Late,
    /// The program died before it could send the request.
    NotSent,
    /// The program crashed while it waited. A copy that is on its way may still take effect.
    Crash,
}

impl GiveUpReason {
    pub(super) const ALL: [Self; 5] = [Self::Lost, Self::AnswerLost, Self::Late, Self::NotSent, Self::Crash];

    /// Its name in files.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Lost => "lost",
            Self::AnswerLost => "answer_lost",
            Self::Late => "late",
            Self::NotSent => "not_sent",
            Self::Crash => "crash",
        }
    }

    /// The request's outcome, as the end of a sentence about it.
    #[must_use]
    pub const fn outcome(self) -> &'static str {
        match self {
            Self::Lost => "was lost",
            Self::AnswerLost => "took effect, but its answer was lost",
            Self::Late => "was late",
            Self::NotSent => "was never sent",
            Self::Crash => "was given up",
        }
    }

    /// The request's outcome in a few words.
    #[must_use]
    pub const fn text(self) -> &'static str {
        match self {
            Self::Lost => "lost",
            Self::AnswerLost => "took effect, answer lost",
            Self::Late => "late",
            Self::NotSent => "never sent",
            Self::Crash => "given up",
        }
    }
}

/// What can happen to a client's program, which runs outside the simulation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProgramEvent {
    /// It dies. With a duration, it starts again after that.
    Dies,
    /// It stands still.
    Pauses,
    /// Its new requests are lost.
    IsCutOff,
}

impl ProgramEvent {
    pub(super) const ALL: [Self; 3] = [Self::Dies, Self::Pauses, Self::IsCutOff];

    /// Its name in files.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Dies => "dies",
            Self::Pauses => "pauses",
            Self::IsCutOff => "is_cut_off",
        }
    }

    /// The client's state while this lasts.
    #[must_use]
    pub const fn state(self) -> &'static str {
        match self {
            Self::Dies => "dead",
            Self::Pauses => "paused",
            Self::IsCutOff => "cut off",
        }
    }
}
