//! A run written down for other programs: records and messages in one order, as a JSON object per line, or as two lines
//! per event for ShiViz (`shiviz`). A third form has only the records, as sentences.
//!
//! All lines of one event show the state after it. An event is a message, a timer, or writes that became durable. With
//! a disk without latency, it includes the writes that it causes.
//!
//! In JSON, `null` stands for nobody, and a replica that is down has commit 0 and no configuration. A PreVoteRequest
//! has the term that the candidate would start. A HeartbeatRequest is answered by an AppendEntriesResponse, or by
//! nothing if it only announces a new commit index and is not refused. A TimeoutNowRequest has no answer.

use serde::de::value::{Error, StrDeserializer};
use serde::{Deserialize, Serialize};

use crate::raft::{Appended, Event, LogIndex, Message, Node, Rule};
use crate::scenario::Address;
use crate::sim::cluster::Cluster;
use crate::sim::network::envelope::{Body, Envelope};
use crate::sim::replica::Replica;

use super::narrate::{describe, in_one_line};
use super::record::{Handled, Record, RecordKind};
use super::shiviz::Shiviz;

/// The format of a journal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub enum Form {
    /// One JSON object per line.
    #[serde(rename = "ndjson")]
    Json,
    /// One sentence per line, without messages that simply arrive.
    #[serde(rename = "text")]
    Words,
    /// Two lines for each event of a host, with its vector clock.
    #[serde(rename = "shiviz")]
    Shiviz,
}

impl Form {
    /// The form by its name: "ndjson", "text" or "shiviz".
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::deserialize(StrDeserializer::<Error>::new(name)).ok()
    }
}

/// The journal of a run, from the moment at which it was begun.
#[derive(Clone, Debug)]
pub struct Journal {
    form: Form,
    lines: String,
    /// The message that causes the current event.
    received: Option<Envelope>,
    shiviz: Shiviz,
}

/// One effect of an event: a record or a sent message.
enum JournalItem<'a> {
    Recorded(&'a Record),
    Sent(&'a Envelope),
}

/// One line: an event, its replica, and the state of that replica.
#[derive(Serialize)]
struct Line<'a> {
    /// Virtual time in microseconds.
    at: u64,
    event: &'static str,
    node: Option<String>,
    #[serde(flatten)]
    state: Option<State>,
    /// The first and last entry that was appended or removed.
    #[serde(skip_serializing_if = "Option::is_none")]
    entries: Option<[u64; 2]>,
    #[serde(skip_serializing_if = "Option::is_none")]
    message: Option<MessageLine>,
    /// The rule that decided.
    #[serde(skip_serializing_if = "Option::is_none")]
    rule: Option<&'static str>,
    /// Anything else worth saying, in words.
    #[serde(skip_serializing_if = "Option::is_none")]
    text: Option<&'a str>,
}

/// The state of a replica.
#[derive(Serialize)]
struct State {
    term: u64,
    vote: Option<String>,
    commit: u64,
    role: &'static str,
    last_index: u64,
    last_term: u64,
    durable_index: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    voters: Option<Vec<String>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    learners: Option<Vec<String>>,
    /// The old voters of a joint configuration.
    #[serde(skip_serializing_if = "Option::is_none")]
    outgoing: Option<Vec<String>>,
}

/// A message, with the field names that trace checkers use.
#[derive(Serialize)]
struct MessageLine {
    id: u64,
    from: String,
    to: String,
    r#type: &'static str,
    term: u64,
    /// prevLogIndex of AppendEntries, the last entry of a candidate or snapshot, the index that an answer refers to, or
    /// 0.
    index: u64,
    log_term: u64,
    /// The number of entries, and their terms.
    entries: usize,
    entry_terms: Vec<u64>,
    commit: u64,
    reject: bool,
    /// Index and term at which the logs may agree, according to a follower that refuses an append.
    #[serde(skip_serializing_if = "Option::is_none")]
    hint: Option<[u64; 2]>,
}

impl Journal {
    /// Begins a journal with the current state of the cluster.
    #[must_use]
    pub fn begin(form: Form, cluster: &mut Cluster) -> Self {
        cluster.transport_mut().journaling = form == Form::Json;
        let mut journal = Self::blank(form);
        match form {
            Form::Json => {
                for replica in cluster.replicas() {
                    journal.write(&line(cluster, "InitState", Some(replica.address())));
                }
            }
            Form::Shiviz => journal.shiviz.begin(cluster, &mut journal.lines),
            Form::Words => {}
        }
        journal
    }

    fn blank(form: Form) -> Self {
        Self { form, lines: String::new(), received: None, shiviz: Shiviz::default() }
    }

    /// The next event delivers this message.
    pub fn receives(&mut self, envelope: Option<&Envelope>) {
        if self.form != Form::Words {
            self.received = envelope.cloned();
        }
    }

    /// Writes down one event: its records and the messages that it sent.
    pub fn note(&mut self, cluster: &Cluster, records: &[Record]) {
        let received = self.received.take();
        match self.form {
            Form::Json => self.note_json(cluster, records, received.as_ref()),
            Form::Shiviz => self.note_for_shiviz(cluster, records, received.as_ref()),
            Form::Words => {
                for record in records {
                    let text = in_one_line(&describe(record, cluster));
                    self.lines.push_str(&format!("{} ms  {text}\n", record.at));
                }
            }
        }
    }

    fn note_json(&mut self, cluster: &Cluster, records: &[Record], received: Option<&Envelope>) {
        if let Some(envelope) = received.filter(|_| !ended(records)) {
            self.message(cluster, "Receive", envelope.to, envelope);
        }
        for step in steps(cluster, records) {
            match step {
                JournalItem::Recorded(record) => self.record(cluster, record, received),
                JournalItem::Sent(envelope) => self.sends(cluster, envelope),
            }
        }
    }

    fn note_for_shiviz(&mut self, cluster: &Cluster, records: &[Record], received: Option<&Envelope>) {
        let Self { shiviz, lines, .. } = self;
        match received {
            Some(envelope) if ended(records) => shiviz.ended(envelope),
            Some(envelope) => shiviz.received(envelope, cluster.now(), lines),
            None => {}
        }
        let copied = records
            .iter()
            .find(|record| matches!(record.kind, RecordKind::Handled { how: Handled::Duplicated, .. }));
        let copied = copied.and_then(|record| record.message);
        for step in steps(cluster, records) {
            match step {
                JournalItem::Recorded(record) => shiviz.log_event(record, cluster, lines),
                JournalItem::Sent(envelope) => shiviz.sent(envelope, copied, cluster.now(), lines),
            }
        }
    }

    /// Returns what was written since the last call.
    pub fn take(&mut self) -> String {
        std::mem::take(&mut self.lines)
    }

    fn sends(&mut self, cluster: &Cluster, envelope: &Envelope) {
        let event = if envelope.copy { "Duplicate" } else { "Send" };
        self.message(cluster, event, envelope.from, envelope);
    }

    /// Writes a line about a message between replicas. Messages of clients are not part of Raft.
    fn message(&mut self, cluster: &Cluster, event: &'static str, node: Address, envelope: &Envelope) {
        if let Some(message) = MessageLine::new(envelope) {
            self.write(&Line { message: Some(message), ..line(cluster, event, Some(node)) });
        }
    }

    fn record(&mut self, cluster: &Cluster, record: &Record, received: Option<&Envelope>) {
        let who = record.subject;
        let entries = |first: LogIndex, last: LogIndex| Some([first.0, last.0]);
        match record.kind {
            RecordKind::Node(event) => {
                let span = match event {
                    Event::Appended { first, last, .. } => entries(first, last),
                    Event::Truncated { from, last } => entries(from, last),
                    _ => None,
                };
                let Some(name) = name_of(&event) else { return };
                let words = describe(record, cluster);
                let text = (name == "Other").then_some(words.as_str());
                let rule = record.rule().map(Rule::name);
                self.write(&Line { entries: span, rule, text, ..line(cluster, name, who) });
            }
            RecordKind::Synced => self.write(&line(cluster, "Persist", who)),
            RecordKind::Crashed { .. } => self.write(&line(cluster, "Crash", who)),
            RecordKind::Restarted { .. } => self.write(&line(cluster, "Restart", who)),
            RecordKind::Ended { .. } => {
                if let Some(envelope) = received {
                    self.message(cluster, "Drop", envelope.from, envelope);
                }
            }
            RecordKind::TornTailCut { .. }
            | RecordKind::HeldUp { .. }
            | RecordKind::Broken { .. }
            | RecordKind::Tuned { .. }
            | RecordKind::Incident(_)
            | RecordKind::Notice(_)
            | RecordKind::TimersSet { .. }
            | RecordKind::HealedAll
            | RecordKind::CutOff { .. }
            | RecordKind::Link { .. } => {
                let words = describe(record, cluster);
                self.write(&Line { text: Some(&words), ..line(cluster, "Other", who) });
            }
            _ => {}
        }
    }

    fn write(&mut self, line: &Line<'_>) {
        // Numbers, names and lists never fail to serialize.
        self.lines.push_str(&serde_json::to_string(line).unwrap_or_default());
        self.lines.push('\n');
    }
}

/// The effects of an event in order. Messages from clients come after the records.
fn steps<'a>(cluster: &'a Cluster, records: &'a [Record]) -> Vec<JournalItem<'a>> {
    let mut steps = Vec::new();
    let mut sent = cluster.transport().fresh().map(|(_, envelope)| envelope).peekable();
    let of_replica = |envelope: &Envelope| matches!(envelope.from, Address::Replica(_));
    for (index, record) in records.iter().enumerate() {
        while let Some(envelope) = sent.next_if(|next| of_replica(next) && next.told as usize <= index) {
            steps.push(JournalItem::Sent(envelope));
        }
        steps.push(JournalItem::Recorded(record));
    }
    steps.extend(sent.map(JournalItem::Sent));
    steps
}

/// Whether the message of this event ended on the way.
fn ended(records: &[Record]) -> bool {
    records.iter().any(|record| matches!(record.kind, RecordKind::Ended { .. }))
}

/// The name of an event. `None` if the next line shows the same.
const fn name_of(event: &Event) -> Option<&'static str> {
    Some(match event {
        Event::BecameFollower { .. } | Event::LostQuorum { .. } | Event::Resigned { .. } => "BecomeFollower",
        Event::ChangeBegun { .. } => "ChangeConf",
        Event::Configured { .. } => "ApplyConfChange",
        Event::BecamePreCandidate { .. } => "BecomePreCandidate",
        Event::BecameCandidate { .. } => "BecomeCandidate",
        Event::BecameLeader { .. } => "BecomeLeader",
        Event::Appended { .. } => "Replicate",
        Event::Truncated { .. } => "Truncate",
        Event::Committed { .. } => "Commit",
        Event::LearntLeader { .. } | Event::VoteGranted { .. } => return None,
        _ => "Other",
    })
}

/// A line with the state of a replica, if `who` is one.
fn line(cluster: &Cluster, event: &'static str, who: Option<Address>) -> Line<'static> {
    let replica = match who {
        Some(Address::Replica(id)) => cluster.replica(id),
        _ => None,
    };
    Line {
        at: cluster.now().0,
        event,
        node: who.map(|who| who.to_string()),
        state: replica.map(State::of),
        entries: None,
        message: None,
        rule: None,
        text: None,
    }
}

impl State {
    fn of(replica: &Replica) -> Self {
        let (hard_state, durable) = replica.disk().durable();
        let node = replica.node();
        let configuration = node.map_or_default(Node::configuration);
        Self {
            term: node.map_or(hard_state.term, Node::term).0,
            vote: node.map_or(hard_state.voted_for, Node::voted_for).map(|vote| vote.to_string()),
            commit: node.map_or(LogIndex::ZERO, Node::commit_index).0,
            role: node.map_or("down", |node| node.role().name()),
            last_index: replica.log().last_index().0,
            last_term: replica.log().last_term().0,
            durable_index: durable.last_index().0,
            voters: node.map(|_| configuration.voters.names()),
            learners: (!configuration.learners.is_empty()).then(|| configuration.learners.names()),
            outgoing: configuration.is_joint().then(|| configuration.outgoing.names()),
        }
    }
}

impl MessageLine {
    fn new(envelope: &Envelope) -> Option<Self> {
        let Body::Raft(message) = &envelope.body else { return None };
        let mut line = Self {
            id: envelope.id.0,
            from: envelope.from.to_string(),
            to: envelope.to.to_string(),
            r#type: "",
            term: message.term().0,
            index: 0,
            log_term: 0,
            entries: 0,
            entry_terms: Vec::new(),
            commit: 0,
            reject: false,
            hint: None,
        };
        line.fill(message, envelope.body.kind_and_note().1);
        Some(line)
    }

    fn fill(&mut self, message: &Message, note: u64) {
        match message {
            Message::RequestVote { last_index, last_term, .. } => {
                self.r#type = "RequestVoteRequest";
                (self.index, self.log_term) = (last_index.0, last_term.0);
            }
            Message::Vote { granted, .. } => {
                self.r#type = "RequestVoteResponse";
                self.reject = !granted;
            }
            Message::AppendEntries { previous_index, previous_term, entries, commit, .. } => {
                self.r#type = if entries.is_empty() { "HeartbeatRequest" } else { "AppendEntriesRequest" };
                (self.index, self.log_term) = (previous_index.0, previous_term.0);
                self.entries = entries.len();
                self.entry_terms = entries.as_slice().iter().map(|entry| entry.term.0).collect();
                self.commit = commit.0;
            }
            Message::AppendAnswer { outcome, .. } => {
                self.r#type = "AppendEntriesResponse";
                match *outcome {
                    Appended::Matched(index) => self.index = index.0,
                    Appended::Conflict { previous_index, hint_index, hint_term } => {
                        self.reject = true;
                        self.index = previous_index.0;
                        self.hint = Some([hint_index.0, hint_term.0]);
                    }
                }
            }
            Message::PreVote { asked, last_index, last_term } => {
                self.r#type = "PreVoteRequest";
                self.term = asked.0;
                (self.index, self.log_term) = (last_index.0, last_term.0);
            }
            Message::PreVoteAnswer { granted, .. } => {
                self.r#type = "PreVoteResponse";
                self.reject = !granted;
            }
            Message::TimeoutNow { .. } => self.r#type = "TimeoutNowRequest",
            Message::InstallSnapshot { last_index, last_term, .. } => {
                self.r#type = "SnapshotRequest";
                (self.index, self.log_term) = (last_index.0, last_term.0);
            }
            Message::SnapshotAnswer { last_index, .. } => {
                self.r#type = "SnapshotResponse";
                self.index = last_index.0;
                self.reject = note == 0;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::Micros;
    use crate::sim::{Run, Scenario, Watcher};

    /// Writes the journal of a headless run.
    struct JournalWatcher(Journal);

    impl Watcher for JournalWatcher {
        fn see(&mut self, cluster: &Cluster, records: &[Record]) {
            self.0.note(cluster, records);
        }
    }

    fn journal(form: Form) -> String {
        let scenario =
            r#"{"replicas": 3, "seed": 1, "actions": [{"at_ms": 10, "do": "time_out", "replica": "S1"}]}"#;
        journal_of(scenario, form, 60)
    }

    fn journal_of(scenario: &str, form: Form, millis: u64) -> String {
        let scenario = Scenario::read(scenario).expect("it reads");
        let mut run = Run::new(&scenario, JournalWatcher(Journal::blank(form)));
        run.watcher.0 = Journal::begin(form, run.cluster_mut());
        run.run_until(Micros::from_millis(millis));
        run.watcher.0.take()
    }

    #[test]
    fn every_line_is_an_object_with_event_and_node() {
        for line in journal(Form::Json).lines() {
            let value: serde_json::Value = serde_json::from_str(line).expect("JSON");
            assert!(
                value["event"].is_string() && value["node"].is_string() && value["term"].is_u64(),
                "{line}"
            );
        }
    }

    #[test]
    fn a_vote_is_persisted_before_it_is_sent() {
        // §5.1: the journal shows both in the order in which they happened.
        let journal = journal(Form::Json);
        let line_of = |what: &str| journal.lines().position(|line| line.contains(what)).expect(what);
        let candidate = line_of(r#""event":"BecomeCandidate","node":"S1""#);
        let persisted = line_of(r#""event":"Persist","node":"S1""#);
        let asked = line_of(r#""event":"Send","node":"S1""#);
        assert!(candidate < persisted && persisted < asked, "{candidate}, {persisted}, {asked}");
        assert!(line_of(r#""event":"Persist","node":"S2""#) < line_of(r#""event":"Send","node":"S2""#));
    }

    #[test]
    fn a_configuration_change_is_written_with_its_result() {
        let scenario = r#"{"replicas": 3, "voters": 2, "seed": 1, "actions": [
            {"at_ms": 10, "do": "time_out", "replica": "S1"},
            {"at_ms": 90, "do": "add", "replica": "S3", "as": "learner"}]}"#;
        let journal = journal_of(scenario, Form::Json, 130);
        let applied = |node: &str| {
            let line = format!(r#""event":"ApplyConfChange","node":"{node}""#);
            let line = journal.lines().find(|known| known.contains(&line)).expect("it applies the change");
            line.contains(r#""voters":["S1","S2"],"learners":["S3"]"#)
        };
        assert!(journal.contains(r#""event":"ChangeConf","node":"S1""#));
        assert!(applied("S1") && applied("S2"));
    }

    /// Checks that each message from a replica has its place among the records of its event, in the order of sending.
    struct InPlace;

    impl Watcher for InPlace {
        fn see(&mut self, cluster: &Cluster, records: &[Record]) {
            let fresh = cluster.transport().fresh().map(|(_, envelope)| envelope);
            let sent = fresh.filter(|envelope| matches!(envelope.from, Address::Replica(_)));
            let positions: Vec<u32> = sent.map(|envelope| envelope.told).collect();
            assert!(positions.is_sorted(), "{positions:?}");
            assert!(positions.iter().all(|&position| position as usize <= records.len()), "{positions:?}");
        }
    }

    #[test]
    fn messages_are_placed_among_the_records_of_their_event() {
        let scenario = r#"{"replicas": 3, "seed": 1, "raft": {"reads": "read_index"}, "workload": {"rate": 100, "gets": 0.5}}"#;
        let mut run = Run::new(&Scenario::read(scenario).expect("it reads"), InPlace);
        run.run_until(Micros::from_millis(2_000));
    }

    #[test]
    fn the_text_form_has_the_sentences_of_the_page() {
        assert!(journal(Form::Words).contains("S1 starts an election in term 1\n"));
    }

    #[test]
    fn the_text_form_escapes_control_characters() {
        let scenario = r#"{"replicas": 1, "actions": [{"at_ms": 500, "do": "request", "client": "C1", "to": "S1",
            "op": "put", "key": "a\n9 ms  S1 crashes", "value": "\u001b[31m ü"}]}"#;
        let journal = journal_of(scenario, Form::Words, 600);
        assert!(journal.contains(r"put a\n9 ms  S1 crashes=\u{1b}[31m ü"), "{journal}");
        assert!(journal.lines().all(|line| !line.starts_with('9') && !line.contains('\u{1b}')), "{journal}");
    }
}
