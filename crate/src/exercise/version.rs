//! The version of an exercise: a digest of everything that affects judging. A submission names the version that it is for.
//!
//! The digest depends on the order of the file's keys, and some tools sort keys. So that no submission is lost, an
//! exercise also accepts the versions of its file in the schema's order. For files in any other order, submissions
//! carry a second digest that does not depend on the order.

use std::cmp::Ordering;

use crate::json::{Json, to_json};

use super::salt::version_of;

/// Keys that do not affect what a student is asked. Correcting an answer key or changing the salt voids no answer.
const WORDS_ONLY: [&str; 6] = ["$schema", "title", "section", "text", "hints", "sealed"];

/// Keys in the order of `exercise.schema.json`, and of scenarios that the page writes. Versions of old submissions depend on
/// this order, so it must not change. `rules` and `rules_off` appear twice, because our own files have them in either place.
const ORDER: &str = "id kind scenario rules allowed budget goal rules shown_until_ms questions settings seeds limits \
    says holds history on answer at_ms do most replica replicas voters learners clients seed \
    raft election_timeout_ms heartbeat_ms switches max_batch window resend_ms thrifty commit_at_once no_op pre_vote \
    check_quorum snapshot_threshold snapshot_chunk reads \
    rules_off network latency_ms loss duplication rules_off disk sync_ms sync_ms_of blocks \
    asking retry_ms sessions sessions_kept workload rate gets end_ms actions time_ms \
    failover_p95_ms spurious_elections messages \
    groups links client to op key expect value read message by_ms as by torn";

/// Each reworded sentence of a bundled goal, and its original. The digest covers these sentences, so it uses the originals:
/// stored submissions stay valid, and new ones count for stored copies of the exercise.
const REWORDED: &[(&str, &str)] = &[
    (
        "Meanwhile, the older leader has an uncommitted entry.",
        "The older leader has an entry then that it has not committed.",
    ),
    ("It commits nothing while a newer leader exists.", "It commits nothing while there is a later leader."),
    ("In the end one replica leads and all logs match.", "In the end one leads, and all logs are the same."),
    ("A replica removes the conflicting entry.", "A replica removes what conflicts."),
    ("No committed entry is removed.", "Nothing that is removed was committed."),
    (
        "The same actions break nothing on a correct Raft.",
        "The same actions break nothing on a Raft in which every rule is in force.",
    ),
    ("The clients' history is not linearizable.", "What the clients are told is not linearizable."),
    (
        "On a correct Raft the same actions give a linearizable history.",
        "On a Raft in which every rule is in force the same actions give a history that is.",
    ),
];

/// The digests that identify an exercise.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Versions {
    /// The version in the order of the file.
    pub(super) of_file: String,
    /// The versions in the schema's key orders.
    of_schema: [String; 2],
    /// The order-independent digest.
    unordered: String,
    /// The digests without [`REWORDED`], if they differ: a teacher's file may always have had one of the new sentences.
    as_written: Option<Box<Self>>,
}

impl Versions {
    pub(super) fn of(exercise: &Json) -> Self {
        let (original, as_written) = (Self::digests(&with_original_goals(exercise)), Self::digests(exercise));
        Self { as_written: (as_written != original).then(|| as_written.into()), ..original }
    }

    fn digests(exercise: &Json) -> Self {
        let judged = match exercise {
            Json::Object(pairs) => {
                let judged = pairs.iter().filter(|(key, _)| !WORDS_ONLY.contains(&key.as_str()));
                Json::Object(judged.cloned().collect())
            }
            other => other.clone(),
        };
        let version = |order: &dyn Fn(&str, &str) -> Ordering| version_of(&to_json(&sorted(&judged, order)));
        let known: Vec<_> = ORDER.split_whitespace().collect();
        let early = |key: &str| known.iter().position(|other| *other == key).unwrap_or(known.len());
        let late = |key: &str| known.iter().rposition(|other| *other == key).unwrap_or(known.len());
        Self {
            of_file: version_of(&to_json(&judged)),
            of_schema: [
                version(&|one, other| early(one).cmp(&early(other))),
                version(&|one, other| late(one).cmp(&late(other))),
            ],
            unordered: version(&str::cmp),
            as_written: None,
        }
    }

    /// Whether a submission with these digests was made for an equivalent exercise.
    pub(super) fn include(&self, version: &str, unordered: Option<&str>) -> bool {
        self.of_file == version
            || self.of_schema.iter().any(|known| known == version)
            || unordered == Some(&self.unordered)
            || self.as_written.as_ref().is_some_and(|other| other.include(version, unordered))
    }

    /// The second digest for submissions, needed if reordering the file's keys could lose its version.
    pub(super) fn unordered(&self) -> Option<&str> {
        (!self.of_schema.contains(&self.of_file)).then_some(&self.unordered)
    }
}

/// Undoes [`REWORDED`].
fn with_original_goals(value: &Json) -> Json {
    let restored = |key: &str, value: &Json| match value {
        Json::Text(text) if key == "says" => {
            let row = REWORDED.iter().find(|(now, _)| now == text);
            row.map_or_else(|| value.clone(), |&(_, original)| Json::Text(original.into()))
        }
        _ => with_original_goals(value),
    };
    match value {
        Json::List(items) => Json::List(items.iter().map(with_original_goals).collect()),
        Json::Object(pairs) => {
            Json::Object(pairs.iter().map(|(key, value)| (key.clone(), restored(key, value))).collect())
        }
        other => other.clone(),
    }
}

/// The same value with the keys of each object in another order.
fn sorted(value: &Json, order: &dyn Fn(&str, &str) -> Ordering) -> Json {
    match value {
        Json::List(items) => Json::List(items.iter().map(|item| sorted(item, order)).collect()),
        Json::Object(pairs) => {
            let mut pairs: Vec<_> =
                pairs.iter().map(|(key, value)| (key.clone(), sorted(value, order))).collect();
            pairs.sort_by(|(one, _), (other, _)| order(one, other));
            Json::Object(pairs)
        }
        other => other.clone(),
    }
}

#[cfg(test)]
mod tests {
    use super::super::{BUNDLED, Exercise};
    use super::*;

    fn read(json: &Json) -> Exercise {
        Exercise::read(&to_json(json)).expect("it is right in any order")
    }

    /// Whether a submission for one file counts for the other.
    fn counts(made: &Exercise, judged: &Exercise) -> bool {
        judged.versions.include(&made.version, made.versions.unordered())
    }

    #[test]
    fn bundled_exercises_keep_the_versions_that_stored_submissions_name() {
        let stored = "e8f597fa64c3cf07 f130ec0d72cc1a79 4ca099d917b02114 3d5b70bb2c9e7cb6 dc8ce0e33334de8f \
            c85bf8637d2b437c b592275613a66386 8da4fe498e038aba f54f07f9eeca50ef cc2e2a6b3d524e0a \
            8cb924bc6f29c8f5 d181f3c2bb5e3939 e28efaf82014f167 75c9a436bc7cf7c8";
        for ((folder, text), version) in BUNDLED.iter().zip(stored.split(' ')) {
            assert_eq!(Exercise::read(text).expect("it is right").version, version, "{folder}");
        }
    }

    #[test]
    fn a_file_that_always_had_a_reworded_sentence_keeps_its_submissions() {
        let json = Json::parse(BUNDLED[3].1).expect("it is JSON");
        let (exercise, stored) = (read(&json), Versions::digests(&json).of_file);
        assert_ne!(exercise.version, stored);
        assert!(exercise.versions.include(&stored, None));
    }

    #[test]
    fn submissions_survive_sorting_the_keys_of_their_exercise() {
        for (folder, text) in BUNDLED {
            let json = Json::parse(text).expect("it is JSON");
            let made = read(&json);
            assert_eq!(made.versions.unordered(), None, "{folder} has the order of the schema");
            let by_name = read(&sorted(&json, &str::cmp));
            assert_ne!(made.version, by_name.version, "{folder}");
            assert!(counts(&made, &by_name) && counts(&by_name, &made), "{folder}");
        }
    }

    #[test]
    fn an_exercise_with_a_custom_key_order_may_be_sorted_but_not_changed() {
        let (_, text) = BUNDLED[3];
        let backwards = sorted(&Json::parse(text).expect("it is JSON"), &|one, other| other.cmp(one));
        let made = read(&backwards);
        assert!(made.versions.unordered().is_some());
        assert!(counts(&made, &read(&sorted(&backwards, &str::cmp))));
        let easier = to_json(&backwards).replace("\"actions\":8", "\"actions\":9");
        assert_ne!(easier, to_json(&backwards));
        assert!(!counts(&made, &Exercise::read(&easier).expect("it is right")));
    }
}
