//! The answer to each question, in one file or a few.

mod committed;
mod effect;
mod election;
mod entry;
mod event;
mod found;
mod host;
mod late;
mod leader;
mod message;
mod outage;
mod read;
mod replica;
mod request;
mod served;
mod vote;

use crate::explain::answer::{Answer, Question, Reason};
use crate::explain::evidence::case::Case;
use crate::explain::trouble::diagnosis::Diagnosis;
use crate::explain::trouble::lasting;
use crate::sim::{Cluster, Trace};

pub use event::has_cause;

/// Answers a question from a cluster's current state and its trace.
#[must_use]
pub fn explain(question: Question, case: Case<'_>) -> Answer {
    let Case { cluster, trace, .. } = case;
    let answer = match question {
        Question::Entry { replica, index } => entry::explain(case, replica, index),
        Question::Vote { voter, candidate } => vote::explain(case, voter, candidate),
        Question::Leader => leader::explain(case),
        Question::Outage => match case.measured {
            Some(measured) => outage::explain(case, measured),
            None => Answer::of("This run was not measured."),
        },
        Question::Election { replica } => election::explain(case, replica),
        Question::Request { client, number } => request::explain(case, client, number),
        Question::Replica { replica } => replica::explain(case, replica),
        Question::Message { message } => message::explain(case, message),
        Question::Event { event } => event::explain(case, event),
    };

    // A trouble that will not end by itself matters more than its latest symptom.
    let lasting = match question {
        Question::Election { replica } | Question::Replica { replica } => {
            lasting::disrupts(&Diagnosis::of(cluster, trace), replica)
                .into_iter()
                .chain(lasting::never_promoted(case, replica))
                .chain(lasting::cut_from_leader(case, replica))
                .collect()
        }
        _ => Vec::new(),
    };
    Answer::of(answer.verdict)
        .because(lasting)
        .because(answer.reasons)
        .because(host::reasons(case, question))
        .with_rules_in_force(cluster)
}

/// The cluster's troubles that will not end by themselves, each with its remedy: a replica that keeps forcing elections,
/// a member that does not catch up, a lasting outage or a backlog.
#[must_use]
pub fn lasting_causes(cluster: &Cluster, trace: &Trace) -> Vec<Reason> {
    let causes = lasting::all(&Diagnosis::of(cluster, trace));
    Answer::of("").because(causes).with_rules_in_force(cluster).reasons
}
