//! Quotes a record in the past tense. The trace's own sentences are in the present, and stored goals depend on them.

use crate::raft::Event;
use crate::sim::{Cluster, HostEvent, NoticeKind, Record, RecordKind, describe};

/// The trace's verbs whose past ends in "ed" in place of their "s" or "es".
const REGULAR_VERBS: &str = "accepts acknowledges answers appends asks changes compacts conflicts contains \
    covers crashes discards ends enters follows hands ignores installs jumps lacks names reaches receives refuses \
    rejects removes repeats restarts resumes returns starts stays uses waits works";

/// What happened in a record: "S1 crashed".
pub(crate) fn quote(record: &Record, cluster: &Cluster) -> String {
    let text = describe(record, cluster);
    if lasts(record, cluster) {
        return text;
    }

    match record.kind {
        RecordKind::Node(Event::LostQuorum { term, .. }) => {
            let who = record.subject.map_or_default(|who| who.to_string());
            format!("{who} stepped down in term {term}, because no majority answered it in time")
        }
        // The rest of this sentence is a client's text.
        RecordKind::Node(Event::Appended { .. }) => text.replacen("appends", "appended", 1),
        // These are labels of settings and buttons, with the user's names for regions.
        RecordKind::Tuned { .. } => text,
        RecordKind::Notice(_) if is_label(record, cluster) => text,
        _ => in_past_tense(&text),
    }
}

/// Whether the record's sentence describes the present too.
fn lasts(record: &Record, cluster: &Cluster) -> bool {
    if let RecordKind::HeldUp { until } = record.kind {
        return cluster.now() < until;
    }

    let Some(incident) = cluster.incident(record) else { return false };
    cluster
        .replica(incident.replica)
        .is_some_and(|one| incident.event == HostEvent::ClockRuns(one.clock_rate()))
}

fn is_label(record: &Record, cluster: &Cluster) -> bool {
    cluster
        .notice(record)
        .is_some_and(|notice| matches!(notice.kind, NoticeKind::Acted(_) | NoticeKind::Ordered(_)))
}

fn in_past_tense(text: &str) -> String {
    let mut past = String::new();
    let mut previous = "";

    for part in text.split_inclusive([' ', ',', ':', ';']) {
        let word = part.trim_end_matches([' ', ',', ':', ';']);
        past += &past_of(previous, word);
        past += &part[word.len()..];
        previous = word;
    }
    past
}

/// A verb's past, or any other word as it is.
fn past_of(previous: &str, word: &str) -> String {
    let past = match (previous, word) {
        // After these words, it is a noun or an infinitive.
        ("with" | "two", "votes") | ("to" | "not" | "cannot" | "may", _) => word,
        ("from", "now") => "then",
        ("they", "follow") => "followed",
        ("which", "conflict") => "conflicted",
        (_, "are") => "were",
        (_, "begins") => "began",
        (_, "cannot") => "could not",
        (_, "applies") => "applied",
        (_, "carries") => "carried",
        (_, "commits") => "committed",
        (_, "cuts" | "hits" | "lets" | "resets") => word.trim_end_matches('s'),
        (_, "do" | "does") => "did",
        (_, "finds") => "found",
        (_, "gets") => "got",
        (_, "gives") => "gave",
        (_, "go") => "went",
        (_, "has" | "have") => "had",
        (_, "holds") => "held",
        (_, "is") => "was",
        (_, "keeps") => "kept",
        (_, "leads") => "led",
        (_, "loses") => "lost",
        (_, "may") => "might",
        (_, "refers") => "referred",
        (_, "retries") => "retried",
        (_, "run" | "runs") => "ran",
        (_, "sends") => "sent",
        (_, "steps") => "stepped",
        (_, "votes") => "voted",
        (_, "wins") => "won",
        (_, "work") => "worked",
        _ if REGULAR_VERBS.split(' ').any(|verb| verb == word) => {
            return format!("{}ed", word.trim_end_matches('s').trim_end_matches('e'));
        }
        _ => word,
    };
    past.to_owned()
}

#[cfg(test)]
mod tests {
    use super::in_past_tense;

    #[test]
    fn only_a_stressed_last_syllable_doubles_its_consonant() {
        assert_eq!(in_past_tense("commits, refers, enters"), "committed, referred, entered");
    }
}
