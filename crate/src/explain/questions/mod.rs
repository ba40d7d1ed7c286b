//! The answer to each question, in one file or a few.

mod committed;
mod effect;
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
mod standing;
mod vote;

use crate::explain::answer::{Answer, Committed, Question, Reason};
use crate::explain::evidence::case::Case;
use crate::explain::trouble::diagnosis::Diagnosis;
use crate::explain::trouble::lasting;
use crate::measure::Measurement;
use crate::sim::{Cluster, Replica, Trace};

pub use event::has_cause;

/// Answers a question from a cluster's current state and its trace. Only live replicas supply what is
/// committed; [`explain_with`] also knows entries that all of them have compacted.
#[must_use]
pub fn explain(question: Question, cluster: &Cluster, trace: &Trace) -> Answer {
    let committed = |index| {
        let has = |replica: &&Replica| replica.node().is_some_and(|node| index <= node.commit_index());
        cluster.replicas().iter().filter(has).find_map(|replica| replica.log().term_at(index))
    };
    explain_with(question, cluster, trace, &committed)
}

/// Like `explain`, for callers that watched the run with a checker and so know what was committed.
#[must_use]
pub fn explain_with(
    question: Question,
    cluster: &Cluster,
    trace: &Trace,
    committed: Committed<'_>,
) -> Answer {
    let case = Case { cluster, trace, committed };
    let answer = match question {
        Question::Entry { replica, index } => entry::explain(case, replica, index),
        Question::Vote { voter, candidate } => vote::explain(case, voter, candidate),
        Question::Leader => leader::explain(case),
        Question::Election { replica } => standing::explain(case, replica),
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

/// Explains the latest outage in a measurement of the run so far. Its cause is known only while it lasts.
#[must_use]
pub fn explain_outage(measured: &Measurement, cluster: &Cluster, trace: &Trace) -> Answer {
    outage::explain(Case { cluster, trace, committed: &|_| None }, measured).with_rules_in_force(cluster)
}

/// The cluster's troubles that will not end by themselves, each with its remedy: a replica that keeps forcing elections,
/// a member that does not catch up, a lasting outage or a backlog.
#[must_use]
pub fn lasting_causes(cluster: &Cluster, trace: &Trace) -> Vec<Reason> {
    let causes = lasting::all(&Diagnosis::of(cluster, trace));
    Answer::of("").because(causes).with_rules_in_force(cluster).reasons
}
