//! What a process of the lab reports. `web/debugger/runtimes/go/lab/playground` writes it.
//!
//! Files of programs hold a built Raft with that code in it, so every report that a release has written must stay readable.

use std::collections::BTreeMap;

use serde::Deserialize;

use crate::engine::process::SourceLocation;
use crate::engine::rpc::{Command, Rpc, RpcKind};
use crate::observe::naming::names_outcome;
use crate::observe::observation::ReplyField;
use crate::observe::variables::{Meaning, PeerIndex};
use crate::rules::finding::Goroutine;

/// The number of an earlier [`Report::Place`] of the same process, or −1.
pub type PlaceId = i32;

/// Indexes of snapshots are 0 for none, and −1 for bytes that the service did not make.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum Report {
    /// With the snapshot on its disk.
    Boots {
        snapshot: i64,
    },
    /// The fields of `Raft` that have a fitting name; empty for none.
    Variables(BTreeMap<Meaning, String>),
    /// A person has pointed at this field, but `Raft` has none of that name and a fitting type.
    NoField {
        meaning: Meaning,
        name: String,
    },
    /// The student's lines on a stack, innermost first.
    Place {
        id: PlaceId,
        lines: Vec<SourceLocation>,
    },
    /// The variables have changed. Of the log's slice, `kept` slots stay.
    State {
        term: i64,
        role: i64,
        vote: i64,
        commit: i64,
        /// A field that may say where the log ends.
        #[serde(default)]
        end: i64,
        kept: usize,
        added: Vec<Slot>,
        place: PlaceId,
        lines: Option<Assignments>,
        /// Whether a save has followed the last change of the term, the vote and the log.
        #[serde(default)]
        is_saved: bool,
    },
    /// The assignments to the term, the vote and the log that ran before `Make` returned, in order.
    Made {
        assignments: Vec<(Meaning, PlaceId)>,
        /// The same for the fields that may be lastApplied, with their names.
        #[serde(default)]
        last_applied: Vec<(String, PlaceId)>,
    },
    /// The handler of a vote request has assigned to a time or a timer. Its `Reply` follows.
    SetsTime {
        place: PlaceId,
    },
    /// The next `State` has a log that we read wrongly: two slices of different lengths, or an unused slot at its end.
    Misread {},
    /// The name and the new value of each simple field of `Raft` that has changed. Only runs that are shown get it.
    Fields {
        changes: Vec<(String, String)>,
        place: PlaceId,
        /// A recording has the line of each change instead, as far as it knows them.
        #[serde(default)]
        places: BTreeMap<String, PlaceId>,
    },
    /// A field of type `time.Time` has changed. Only a recording has this.
    Time {
        name: String,
        text: String,
        place: PlaceId,
    },
    /// What `GetState` returned. It is fresh if it fits the last `State`.
    Polled {
        term: i64,
        leads: bool,
        is_fresh: bool,
    },
    Call {
        to: u8,
        method: String,
        args: Summary,
        place: PlaceId,
        /// Words for the receiver's process. The last one is the message in gob.
        #[serde(default)]
        wire: String,
    },
    Reply {
        to: u8,
        method: String,
        args: Summary,
        reply: Summary,
        place: Option<PlaceId>,
        #[serde(default)]
        wire: String,
        /// None in a build of an earlier version, whose last `State` may be stale at any reply.
        handled: Option<Handled>,
    },
    /// A handler has changed the log or the commit index, while the term is below that in its arguments. The `State` follows.
    Obeys {
        from: u8,
        method: String,
        args: Summary,
        place: PlaceId,
    },
    /// An assignment has changed matchIndex or nextIndex. The log has `unreported` more slots than in the last `State`.
    Tracks {
        index: PeerIndex,
        peer: u8,
        value: i64,
        unreported: usize,
        place: PlaceId,
    },
    /// The first save of a process, and each one that changes the snapshot.
    Saved {
        snapshot: i64,
        place: PlaceId,
    },
    /// A handler has received this snapshot, and the disk has another. `place` has saved the state, or else is the handler.
    Unsaved {
        snapshot: i64,
        has_saved_state: bool,
        place: PlaceId,
    },
    /// How large the saved state is, without the snapshot. A process only says that when it is asked.
    Size {
        bytes: u64,
    },
    Started {
        command: String,
        index: i64,
        term: Option<i64>,
        leads: bool,
    },
    Applied {
        index: i64,
        command: String,
        place: PlaceId,
    },
    /// The replica that was given this command has applied it.
    Answer {
        command: String,
    },
    /// The service calls `Snapshot`, or that has returned.
    Snapshot {
        index: i64,
        returned: bool,
    },
    /// The service has taken a snapshot from `applyCh`, after `CondInstallSnapshot` if it was asked.
    Installed {
        index: i64,
        holds: i64,
        was_asked: bool,
        place: PlaceId,
    },
    /// A warning that the lab's labgob has printed, or would print.
    Labgob(String),
    /// A message has lost the value of a lower-case field, such as "Entry.term". A process reports only its first.
    Unsent {
        field: String,
        place: PlaceId,
    },
    Spins {
        place: PlaceId,
    },
    /// The next `Blocked` is no deadlock: the adapter has asked where the goroutines wait.
    Lists {},
    /// `GetState` has not returned for seconds.
    Blocked {
        goroutines: Vec<Waiting>,
    },
    /// Follows `Blocked`: the holder of the lock that `GetState` waits for, the holder of the lock that this one waits
    /// for, and so on.
    Held {
        holds: Vec<Held>,
        /// Whether `Blocked` has all goroutines that are in the Raft's code.
        has_all_stacks: bool,
    },
}

#[derive(Clone, Debug, Deserialize)]
pub struct Waiting {
    pub id: Option<u64>,
    #[serde(flatten)]
    pub goroutine: Goroutine,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Held {
    pub lock: String,
    pub is_read: bool,
    pub goroutine: u64,
    pub place: PlaceId,
    /// The lock that the goroutine waits for; empty for none.
    pub awaits: String,
}

/// The assignments that have changed each variable, have cut the log, and have added to it. A report lists them in this order.
#[derive(Debug, Deserialize)]
pub struct Assignments {
    pub term: PlaceId,
    pub role: PlaceId,
    pub vote: PlaceId,
    pub commit: PlaceId,
    pub cut: PlaceId,
    pub added: PlaceId,
}

/// What a process knows when a handler has returned. A report lists the two in this order.
#[derive(Clone, Copy, Debug, Deserialize)]
pub struct Handled {
    /// Whether the last `State` has all changes. A reply may leave while its change is being saved.
    pub is_reported: bool,
    /// Whether the log's slice has lost slots since the handler began.
    pub was_cut: bool,
}

/// A slot of the log's slice. A report lists the two in this order.
#[derive(Debug, Deserialize)]
pub struct Slot {
    pub term: i64,
    pub command: String,
}

/// The arguments or the reply of an RPC. Names are in lower case.
#[derive(Debug, Deserialize)]
pub struct Summary {
    pub numbers: BTreeMap<String, i64>,
    pub flags: BTreeMap<String, bool>,
    /// That of its last entry.
    pub command: Option<String>,
}

impl Summary {
    pub fn term(&self) -> Option<i64> {
        ["term", "currentterm", "leaderterm", "candidateterm"]
            .iter()
            .find_map(|name| self.numbers.get(*name))
            .copied()
    }

    /// The first number whose name fits.
    pub fn number(&self, fits: fn(&str) -> bool) -> Option<i64> {
        self.numbers.iter().find(|(name, _)| fits(name)).map(|(_, &number)| number)
    }

    /// The fields of a reply that do not just repeat those of `args`.
    pub fn news(&self, args: &Self) -> Vec<(String, ReplyField)> {
        let numbers = self.numbers.iter().filter(|&(name, number)| args.numbers.get(name) != Some(number));
        let numbers = numbers.map(|(name, &number)| (name.clone(), ReplyField::Number(number)));
        let flags = self.flags.iter().map(|(name, flag)| (name.clone(), ReplyField::Other(flag.to_string())));
        numbers.chain(flags).collect()
    }

    /// Whether a reply says yes, if it has a flag for that.
    pub fn agrees(&self) -> Option<bool> {
        let flag =
            |word: &&str| self.flags.iter().find(|(name, _)| name.contains(word)).map(|(_, &flag)| flag);
        ["grant", "success"].iter().find_map(flag)
    }

    /// The same, but also by a flag such as `Ok`. That is too uncertain for a rule.
    fn seems_to_agree(&self) -> Option<bool> {
        let by_other_flag = || self.flags.iter().find(|(name, _)| names_outcome(name)).map(|(_, &flag)| flag);
        self.agrees().or_else(by_other_flag)
    }
}

/// Which of Raft's RPCs a method is, by its name and its arguments.
pub fn kind_of(method: &str, args: &Summary) -> RpcKind {
    let name = method.to_ascii_lowercase();
    if name.contains("vote") {
        let has_flag = args.flags.iter().any(|(flag, &is_set)| is_set && flag.contains("pre"));
        if name.contains("pre") || has_flag { RpcKind::PreVote } else { RpcKind::RequestVote }
    } else if name.contains("snapshot") {
        RpcKind::InstallSnapshot
    } else if name.contains("append") || name.contains("heartbeat") {
        RpcKind::AppendEntries
    } else {
        RpcKind::Other
    }
}

/// The second word of a report's `wire` is the number of its call.
pub fn call_in(wire: &str) -> Option<u64> {
    wire.split(' ').nth(1)?.parse().ok()
}

/// Decodes a call, or its `reply`.
pub fn rpc_of(method: &str, args: Summary, reply: Option<&Summary>, wire: &str) -> Rpc {
    Rpc {
        kind: kind_of(method, &args),
        is_response: reply.is_some(),
        term: args.term(),
        accepted: reply.and_then(Summary::seems_to_agree),
        call: call_in(wire),
        numbers: args.numbers.into_iter().collect(),
        last_command: args.command.map(Command::named),
        is_raftpb: false,
    }
}

/// The number of a command of ours, such as "v12".
pub fn number_of(command: &str) -> Option<usize> {
    command.strip_prefix('v')?.parse().ok()
}
