//! Matches `says "…"` against an event's sentence, in its current wording and in those of earlier releases.
//!
//! Stored goals quote an older wording, and people search for the current one. [`REWORDED_AGAIN`] leads from the current
//! wording to the second, and [`REWORDED`] from there to the first. When you reword an event or the label of a setting, add
//! a row to [`REWORDED_AGAIN`], and the old sentence to `earlier.txt` if it is not there.

use crate::raft::Event;
use crate::sim::{Cluster, Record, RecordKind, corrected, describe_uncorrected, spaced};

/// The earlier sentences and their parts, in lower case, with 1 for every number.
const EARLIER: &str = include_str!("earlier.txt");

/// Each phrase of the second wording and the one it replaced, in lower case. A phrase must not occur in any other sentence.
const REWORDED: &[(&str, &str)] = &[
    ("is blocked by a cut link", "meets a cut link"),
    ("all links work again", "every link passes messages again"),
    ("works again", "passes messages again"),
    ("gets no answer and retries", "has no answer and asks again"),
    ("timer is forced to expire", "timer is made to run out"),
    ("is rescheduled", "is given another arrival"),
    ("hearing from a leader still resets them", "whoever hears a leader sets its own anew"),
    (
        "the configuration cannot change without a leader",
        "nobody leads who could change the configuration: that is refused",
    ),
    (
        "is asked to finish the previous leader's configuration change",
        "is asked for the change of the configuration that the leader before it did not finish",
    ),
    ("is asked to act as leader, but it is down", "is asked for what a leader does, but it is down"),
    ("on its disk and discards it", "on its disk and cuts it"),
    ("from the same write survived", "of the same write stay"),
    ("ms and cannot send or receive", "ms, hears nothing and sends nothing"),
    ("with votes from", "with the votes of"),
    (", which is late or a duplicate", ", which is late or came before"),
    ("rejects entries from", "refuses entries of"),
    ("by counting copies: it is from the earlier term", "by counting: it is of the earlier term"),
    ("no majority answered within an election timeout, only", "no majority within an election timeout, only"),
    ("that pre-vote is over", "it does not ask for that term any more"),
    ("answer: it no longer leads", "answer: it leads no more"),
    ("the sender was removed", "who sent it takes no part any more"),
    ("a newer one came first", "a newer one came before"),
    ("that chunk was already answered", "that part of the snapshot was answered before"),
    ("a recent leader may still hold a lease", "a leader that it heard, or may have heard, can hold a lease"),
    ("'s is from term", "'s is of term"),
    ("last entry is from term", "last entry is of term"),
    ("the sender is not one of its peers", "the sender is the receiver itself, or nobody of the cluster"),
    ("it contains an impossibly large number", "it holds a number that no run gets to"),
    ("it is from term 0, before the first election", "it is of term 0, which is before the first election"),
    ("entries cannot have term 0 or index 0", "no log has an entry of term 0, and none an entry at index 0"),
    ("it refers to an entry from a later term", "it speaks of an entry of a later term"),
    ("the terms of its entries decrease or start at 0", "the terms of its entries fall, or begin with 0"),
    ("it names replicas that do not exist", "it has replicas take part that do not exist"),
    ("that covers no entries", "that stands for no entry"),
    ("it acknowledges something that was never sent", "it agrees to what was never sent"),
    ("it would overwrite a committed entry", "it has another entry in the place of one that is committed"),
    ("ignores a message from", "ignores a message of"),
    ("no correct replica could send", "no replica by the rules could send"),
    ("is not a voter", "is no voter"),
    ("stays leader:", "leads on:"),
    ("accepts no commands while", "takes no proposal while"),
    ("and discards its log", "in the place of its log"),
    ("after it", "behind it"),
    ("it already has everything up to entry", "it knows of all up to entry"),
    ("receives read", "takes read"),
    (", which arrived later", ", which was asked later"),
    ("under its lease", "by its lease"),
    ("is no longer leader and cannot", "leads no longer and cannot"),
    ("returns to the initial configuration", "goes by the configuration of the start again"),
    ("uses the configuration in entry", "goes by the configuration of entry"),
    ("the change in entry", "the one of entry"),
    ("no entry from its term", "nothing of its term"),
    ("nothing would change", "the present one does not become another by it"),
    ("no settings changed", "settings stay as they were"),
    ("has its own write time", "has a speed of its own"),
    ("has the default write time again", "has the speed of all others"),
    ("max entries per appendentries", "entries in one appendentries, at most"),
    ("max in-flight appendentries per follower", "appendentries on their way to a follower, at most"),
    ("resend unanswered messages after", "send again without an answer after"),
    ("send new entries to a quorum first", "new entries to a quorum only, to the others later"),
    ("announce commits at once", "tell a new commit index at once"),
    ("entries between snapshots", "entries behind the last snapshot"),
    ("snapshot chunk size", "in one installsnapshot, at most"),
    ("one-way latency", "latency of a hop"),
    ("clients retry after", "ask again after"),
];

/// Each current phrase and the one it replaced in the second wording, under the same conditions.
const REWORDED_AGAIN: &[(&str, &str)] = &[
    ("rejects the vote request from", "refuses its vote to"),
    ("start an election", "stand for election"),
    ("has not heard from a leader", "has heard no leader"),
    ("late rejection", "late refusal"),
    ("rejects command", "refuses command"),
];

/// The words after `says`.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Quote {
    /// In lower case.
    pub words: String,
    earlier_only: bool,
    skips_current: bool,
}

impl Quote {
    /// With `stable`, words that could match an earlier sentence match exactly the events they always did. Otherwise a
    /// reworded sentence that now contains "leader" would break a stored `never(says "leader")`.
    pub fn new(words: &str, stable: bool) -> Self {
        let words = words.to_ascii_lowercase();
        Self {
            earlier_only: stable && fits_earlier(&words),
            skips_current: stable && fits_second(&words),
            words,
        }
    }

    /// Whether the record's sentence contains the words.
    pub fn is_in(&self, record: &Record, cluster: &Cluster) -> bool {
        let has_words = |sentence: String| sentence.to_ascii_lowercase().contains(&self.words);
        if !self.skips_current && corrected(record, cluster).is_some_and(has_words) {
            return true;
        }

        let sentence = describe_uncorrected(record, cluster).to_ascii_lowercase();
        if !self.skips_current && sentence.contains(&self.words) {
            return true;
        }
        let sentence = second(&record.kind, sentence);
        (!self.earlier_only && sentence.contains(&self.words))
            || earlier(&record.kind, sentence).contains(&self.words)
    }
}

/// Whether the words could come from an earlier sentence. Numbers vary and parts are joined at punctuation, so each
/// stretch between them is looked up separately.
fn fits_earlier(words: &str) -> bool {
    stretches(words).all(|stretch| EARLIER.contains(stretch))
}

/// Whether the words could come from the first wording, or from a phrase that the second one introduced.
fn fits_second(words: &str) -> bool {
    stretches(words).all(|stretch| {
        EARLIER.contains(stretch) || REWORDED.iter().any(|(phrase, _)| phrase.contains(stretch))
    })
}

fn stretches(words: &str) -> impl Iterator<Item = &str> {
    words.split(|sign: char| !sign.is_alphabetic() && sign != ' ').map(str::trim)
}

fn undo(table: &[(&str, &str)], sentence: String) -> String {
    table.iter().fold(
        sentence,
        |text, (now, before)| if text.contains(now) { text.replace(now, before) } else { text },
    )
}

/// Turns a current sentence into its second wording.
fn second(kind: &RecordKind, sentence: String) -> String {
    match kind {
        // These are the bulk of a long run, or quote keys and values.
        RecordKind::Node(Event::Appended { .. } | Event::Committed { .. })
        | RecordKind::Synced
        | RecordKind::Asked { .. }
        | RecordKind::Answered { .. }
        | RecordKind::Incident(_) => sentence,
        RecordKind::Broken { invariant } => format!("{} is violated", spaced(invariant)).to_ascii_lowercase(),
        _ => undo(REWORDED_AGAIN, sentence),
    }
}

/// Turns a sentence from its second wording into its first.
fn earlier(kind: &RecordKind, sentence: String) -> String {
    match kind {
        // Never reworded, and the bulk of a long run. Appends also quote keys and values, which must stay as they are.
        RecordKind::Node(Event::Appended { .. } | Event::Committed { .. })
        | RecordKind::Synced
        | RecordKind::Asked { .. }
        | RecordKind::Answered { .. }
        | RecordKind::InSession { .. }
        | RecordKind::Incident(_) => sentence,
        // In the first wording, a rejection from a follower that has lost entries reads like a late one.
        RecordKind::Node(Event::TooLate { .. }) if sentence.contains("'s rejection: ") => {
            let start = sentence.split("rejection: ").next().unwrap_or_default();
            format!("{start}late refusal: it has sent other entries since")
        }
        RecordKind::Broken { invariant } => format!("{invariant} is broken").to_ascii_lowercase(),
        _ => undo(REWORDED, sentence),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::json::Json;
    use crate::raft::Micros;
    use crate::sim::{Run, Scenario, Watcher};

    #[test]
    fn every_reworded_phrase_is_new_and_leads_back_to_an_earlier_one() {
        for &(now, before) in REWORDED {
            assert!(!fits_earlier(now), "{now}");
            assert!(fits_earlier(before), "{before}");
            assert_eq!(earlier(&RecordKind::HealedAll, now.into()), before);
        }
        for &(now, before) in REWORDED_AGAIN {
            assert!(!fits_second(now), "{now}");
            assert!(fits_second(before), "{before}");
        }
    }

    /// Collects a run's sentences in their earlier wording, and checks that a goal can quote any wording.
    struct Sentences(Vec<String>);

    impl Watcher for Sentences {
        fn see(&mut self, cluster: &Cluster, records: &[Record]) {
            for record in records {
                let now = describe_uncorrected(record, cluster).to_ascii_lowercase();
                let between = second(&record.kind, now.clone());
                let before = earlier(&record.kind, between.clone());
                if before != now {
                    assert!(fits_earlier(&before), "{before}");
                    for words in [&now, &between, &before] {
                        assert!(Quote::new(words, true).is_in(record, cluster), "{words}");
                    }
                }
                self.0.push(before);
            }
        }
    }

    /// The file has sentences that were recorded before any was reworded. Never record it again.
    #[test]
    fn recorded_runs_still_match_their_earlier_sentences() {
        for block in include_str!("../../../tests/earlier_sentences.txt").split("\n\n") {
            let (file, recorded) = block.split_once('\n').expect("a file name, then sentences");
            let text = std::fs::read_to_string(format!("../{file}")).expect(file);
            let mut run = Run::new(
                &Scenario::from_stored_json(&Json::parse(&text).expect(file)).expect(file),
                Sentences(Vec::new()),
            );
            while run.step() {}
            for sentence in recorded.lines() {
                assert!(run.watcher.0.contains(&sentence.to_ascii_lowercase()), "{file}: {sentence}");
            }
        }
    }

    #[test]
    fn a_violation_matches_every_wording() {
        let cluster = Cluster::new(&Scenario::read("{}").expect("all keys have defaults"));
        let kind = RecordKind::Broken { invariant: "ReadFresh" };
        let record = Record { at: Micros::ZERO, subject: None, kind, message: None };
        for words in ["ReadFresh is broken", "Read Fresh is violated", "stale read"] {
            assert!(Quote::new(words, true).is_in(&record, &cluster), "{words}");
        }
    }
}
