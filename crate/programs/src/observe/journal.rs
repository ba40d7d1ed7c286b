//! What each process received, changed and sent in one run. Only the run that explains a bug keeps a journal.

use std::rc::Rc;

use crate::engine::message::Message;
use crate::engine::process::SourceLocation;
use crate::raft::{Micros, NodeId};
use crate::sim::Address;

use super::observation::{Claim, Observation, Tracked};
use super::ready::Handed;
use super::state::{Lines, State, common_prefix};
use super::visibility::{Need, Visibility};

pub struct Record {
    pub at: Micros,
    pub process: Address,
    /// Counts the steps of all processes.
    pub step: usize,
    pub what: Happening,
}

pub enum Happening {
    Receives(Rc<Message>),
    Sends(Rc<Message>),
    Changes(Box<Change>),
    /// The program's other variables that have changed, each with its new value.
    Fields(Vec<(String, String)>),
    Stands,
    Votes {
        candidate: NodeId,
        term: i64,
    },
    /// The replica's own role says that it leads this term.
    Leads(i64),
    Tracks(Tracked),
    Applies {
        index: i64,
        command: String,
        value: Option<usize>,
        place: Option<Rc<SourceLocation>>,
    },
    Installs {
        index: i64,
        place: Option<Rc<SourceLocation>>,
    },
    Saves {
        snapshot: i64,
        place: Option<Rc<SourceLocation>>,
    },
    /// The replica has received the snapshot of this index, and has not saved it so far.
    SkipsSnapshot {
        index: i64,
        has_saved_state: bool,
        place: Option<Rc<SourceLocation>>,
    },
    /// The replica has saved something since it last changed its term, vote or log.
    Persists,
    /// A new process has set up its variables.
    Initializes {
        /// The last line that set the term, the vote or the log. A helper such as `readPersist` is preferred.
        place: Option<Rc<SourceLocation>>,
    },
    InitializesField {
        name: String,
        place: Rc<SourceLocation>,
    },
    Crashes,
    /// The observer has kept its finding of this number.
    Found(usize),
}

pub struct Change {
    pub after: State,
    /// How many entries at the start of the log have stayed, and how many it had.
    pub unchanged: usize,
    pub length_before: usize,
    /// False if the adapter cannot read the log, or no longer can. The log in `after` then means nothing.
    pub sees_log: bool,
    /// The lines that may have changed each part.
    pub lines: Vec<(StatePart, Option<Rc<SourceLocation>>)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StatePart {
    Term,
    Role,
    Vote,
    Log,
    Commit,
}

impl Change {
    /// Whether it has written or removed this entry, counted from 1.
    pub fn touches(&self, entry: usize) -> bool {
        self.sees_log && entry > self.unchanged && entry <= self.length_before.max(self.after.log.len())
    }
}

#[derive(Default)]
pub struct Journal {
    pub records: Vec<Record>,
    pub now: Micros,
    step: usize,
}

impl Journal {
    pub fn begin_step(&mut self, at: Micros, process: Address, received: Option<&Rc<Message>>) {
        (self.now, self.step) = (at, self.step + 1);
        if let Some(message) = received {
            self.add(process, Happening::Receives(Rc::clone(message)));
        }
    }

    pub fn crashed(&mut self, at: Micros, id: NodeId) {
        self.begin_step(at, id.into(), None);
        self.add(id, Happening::Crashes);
    }

    pub fn add(&mut self, process: impl Into<Address>, what: Happening) {
        self.records.push(Record { at: self.now, process: process.into(), step: self.step, what });
    }

    /// Takes what the monitor is about to see. `before` is the replica's state until now.
    pub fn observe(
        &mut self,
        at: Micros,
        id: NodeId,
        before: &State,
        observations: &[Observation],
        visibility: &Visibility,
    ) {
        self.now = at;
        for observation in observations {
            if let Observation::StateChanged { state, lines } = observation {
                self.add(
                    id,
                    Happening::Changes(Box::new(change(before, state, lines, visibility.has(Need::LOG)))),
                );
            }
        }
        for what in observations.iter().filter_map(happening) {
            self.add(id, what);
        }
    }
}

fn change(before: &State, after: &State, lines: &Lines, sees_log: bool) -> Change {
    let Lines { term, role, vote, removal, log, commit } = lines;
    let single = [
        (StatePart::Term, term),
        (StatePart::Role, role),
        (StatePart::Vote, vote),
        (StatePart::Log, removal),
    ];
    let lists = [(StatePart::Log, log), (StatePart::Commit, commit)];
    let listed = lists
        .into_iter()
        .flat_map(|(part, all)| all.iter().map(move |line| (part, Some(Rc::clone(&line.place)))));
    Change {
        after: after.clone(),
        unchanged: common_prefix(&before.log, &after.log),
        length_before: before.log.len(),
        sees_log,
        lines: single.into_iter().map(|(part, line)| (part, line.clone())).chain(listed).collect(),
    }
}

fn happening(observation: &Observation) -> Option<Happening> {
    Some(match *observation {
        Observation::Stands => Happening::Stands,
        Observation::VoteGranted { candidate, term, .. }
        | Observation::VoteGrantedAhead { candidate, term, .. } => Happening::Votes { candidate, term },
        Observation::Persisted => Happening::Persists,
        Observation::Initialized(ref assignments) => {
            let places = assignments.iter().map(|(_, place)| Rc::clone(place));
            Happening::Initializes { place: places.max_by_key(|place| place.callers.len()) }
        }
        Observation::InitializedField { ref name, ref place } => {
            Happening::InitializesField { name: name.clone(), place: Rc::clone(place) }
        }
        Observation::SnapshotNotSaved { index, has_saved_state, ref place } => {
            Happening::SkipsSnapshot { index, has_saved_state, place: place.clone() }
        }
        Observation::Leads { term, claim: Claim::Role, .. } => Happening::Leads(term),
        Observation::Tracks(ref tracked) => Happening::Tracks(tracked.clone()),
        Observation::Applied { index, ref command, value, ref place } => {
            Happening::Applies { index, command: command.clone(), value, place: place.clone() }
        }
        Observation::Hands(Handed::Snapshot { index, ref place, .. }) => {
            Happening::Installs { index: index as i64, place: place.clone() }
        }
        Observation::Installed { index, ref place, .. } => {
            Happening::Installs { index, place: place.clone() }
        }
        Observation::Saved { snapshot, ref place } => Happening::Saves { snapshot, place: place.clone() },
        _ => return None,
    })
}
