//! Why a search can say nothing about a program's Raft.

use serde::Serialize;

use crate::engine::process::{Cause, SourceLocation};
use crate::engine::work::Excess;
use crate::protocols::PROTOCOLS;
use crate::report::findings::FindingReport;
use crate::report::title::Title;
use crate::report::words::schedules;
use crate::schedules::trial::TrialOutcome;

#[derive(Clone, Debug)]
pub(super) enum Obstacle {
    Syntax(FindingReport),
    /// The program needs what our runtimes lack.
    Unsupported(FindingReport),
    Harness(FindingReport),
    /// No replica said hello, and one ended, or sent a datagram that is not of our protocol.
    OtherProtocol(FindingReport),
    /// These replicas never said hello; none of them did if the list is empty.
    NoHello(Vec<String>),
    /// The replicas said hello, but then neither served a client nor sent each other a message.
    Idle,
    /// The limit of work ended `limited` of the schedules, which is most of them.
    Limited {
        limited: usize,
        tried: usize,
        excess: Option<Excess>,
    },
}

impl Obstacle {
    /// The failure of a run, unless it is a bug of the program.
    pub fn in_run(outcome: &TrialOutcome) -> Option<Self> {
        let finding = outcome.bugs.first()?.finding.clone();
        match finding.cause {
            Some(Cause::Syntax) => Some(Self::Syntax(finding)),
            Some(Cause::Harness) => Some(Self::Harness(finding)),
            Some(cause) if cause.is_ours() => Some(Self::Unsupported(finding)),
            None if outcome
                .signs_of_life
                .as_ref()
                .is_some_and(|signs| signs.silent.len() == signs.replicas) =>
            {
                match finding.name {
                    title if title.is_unserved_client() => Some(Self::NoHello(Vec::new())),
                    Title::IncorrectDatagram => Some(Self::OtherProtocol(finding)),
                    // Such as a datagram that is not text. An error with a line is a bug in any protocol.
                    Title::Error if finding.place.is_none() => Some(Self::OtherProtocol(finding)),
                    _ => None,
                }
            }
            _ => None,
        }
    }

    /// What keeps runs without a bug from counting as a pass. With `expects_service`, some of them had requests that
    /// only the program could serve.
    pub fn in_passed(runs: &[&TrialOutcome], expects_service: bool) -> Option<Self> {
        let signs: Vec<_> = runs.iter().map(|run| run.signs_of_life.as_ref()).collect::<Option<_>>()?;
        let mut silent = signs.first()?.silent.clone();
        silent.retain(|name| signs.iter().all(|run| run.silent.contains(name)));
        if silent.len() == signs.first()?.replicas {
            return Some(Self::NoHello(Vec::new()));
        }
        // The limit of work can end a run before its last replica has started.
        if !silent.is_empty() && runs.iter().any(|run| !run.is_limited) {
            return Some(Self::NoHello(silent));
        }
        let is_idle = signs.iter().all(|run| !run.has_served && !run.has_peer_messages);
        (expects_service && is_idle && runs.iter().all(|run| !run.is_limited)).then_some(Self::Idle)
    }

    /// Whether the limit of work has ended most of these schedules.
    pub fn in_limits(schedules: &[&TrialOutcome]) -> Option<Self> {
        let (limited, tried) = (schedules.iter().filter(|run| run.is_limited).count(), schedules.len());
        (2 * limited > tried).then(|| Self::Limited {
            limited,
            tried,
            excess: schedules.iter().find_map(|run| run.excess),
        })
    }

    /// What was found, and a note on what to do.
    pub fn report(self) -> (ObstacleReport, Option<&'static str>) {
        let of_finding = |finding: FindingReport| ObstacleReport { text: finding.text, place: finding.place };
        let of_text = |text: String| ObstacleReport { text, place: None };
        match self {
            Self::Syntax(finding) => (of_finding(finding), None),
            Self::Unsupported(finding) => (of_finding(finding), Some(PROTOCOLS)),
            Self::Harness(finding) => {
                (of_finding(finding), Some("This error is in Raft Playground’s own code, not in your Raft."))
            }
            Self::OtherProtocol(FindingReport { text, place, .. }) => (
                ObstacleReport { text: format!("No replica said hello, and {text}"), place },
                Some(PROTOCOLS),
            ),
            Self::NoHello(names) if names.is_empty() => {
                (of_text("No replica said hello.".into()), Some(PROTOCOLS))
            }
            Self::NoHello(names) => {
                (of_text(format!("{} never said hello.", names.join(", "))), Some(PROTOCOLS))
            }
            Self::Idle => (
                of_text("The replicas said hello, but served no client and sent each other nothing.".into()),
                Some(PROTOCOLS),
            ),
            Self::Limited { limited, tried, excess } => {
                let which = excess.map_or_default(|limit| format!(" The reason is that {limit}."));
                let advice = "That is not a bug, but too little was checked. Look for a loop or a timer that barely waits.";
                (
                    of_text(format!(
                        "{limited} of {} reached the work limit and ended early.{which}",
                        schedules(tried)
                    )),
                    Some(advice),
                )
            }
        }
    }
}

/// What was found, in place of a result.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct ObstacleReport {
    pub text: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub place: Option<SourceLocation>,
}
