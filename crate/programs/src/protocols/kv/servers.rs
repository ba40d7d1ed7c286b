//! Follows each server: what its Raft saves, and what it delivers to its service.
//!
//! Many services survive a gap, a repeat or an old snapshot on `applyCh`. So such a finding is kept back, and only takes the
//! blame for what then goes wrong on that server.

use std::collections::{BTreeMap, BTreeSet};

use std::rc::Rc;

use crate::engine::message::Message;
use crate::engine::process::SourceLocation;
use crate::engine::rpc::Command;
use crate::observe::observation::Observation;
use crate::protocols::mit::{Blocked, LabAdapter, PlaceId, Report};
use crate::raft::{Micros, NodeId};
use crate::report::key_value::cut;
use crate::rules::finding::{Finding, Kind};
use crate::rules::key_value::{Layer, ServiceBug, Wrong};
use crate::run::adapter::Adapter;
use crate::run::observer::Observer;

use super::history::KEYS;
use super::numbering::{CommandId, Numbering};
use super::report::{CallId, Checksum, values_in};

/// The snapshots with the same bytes. A Get may leave those as they were.
struct Snapshot {
    indexes: BTreeSet<i64>,
    by: NodeId,
    place: Option<Rc<SourceLocation>>,
}

/// Where the goroutines of a server wait.
pub struct Waits {
    pub handlers: Vec<(CallId, u64)>,
    pub applier: u64,
    pub has_unread: bool,
    /// The state and the place of each goroutine, by its id.
    pub goroutines: BTreeMap<u64, (String, Rc<SourceLocation>)>,
    pub blocked: Option<Blocked>,
}

#[derive(Clone, Copy)]
struct FirstStart {
    index: i64,
    term: i64,
    command: CommandId,
}

/// One process of a server.
#[derive(Default)]
pub struct Process {
    /// The last index that the service has received, and when.
    pub last: i64,
    pub last_at: Micros,
    pub bytes: u64,
    /// The index of its last call of `Snapshot`.
    pub snapshot_called: Option<i64>,

    /// The first command that its `Start` has accepted.
    first_start: Option<FirstStart>,

    pub waits: Option<Waits>,
    /// The snapshot that the Raft has saved, and the index that was last passed on for it.
    saved: Checksum,
    saved_index: i64,
    has_received: bool,
    /// A snapshot from `applyCh` that `CondInstallSnapshot` may still refuse.
    offered: Option<(i64, Checksum, Option<Rc<SourceLocation>>)>,
}

#[derive(Default)]
struct Server {
    /// The index of the saved snapshot at the last change of Raft's state.
    snapshot: i64,
    /// What `applyCh` has done wrong here, or on a server whose snapshot this one has taken.
    flaws: Vec<Finding>,
}

pub struct Servers {
    pub raft: LabAdapter,
    pub numbering: Numbering,
    pub processes: Vec<Process>,
    /// The first command that was delivered at each index; none for one that was never started.
    pub log: BTreeMap<i64, Option<CommandId>>,

    /// The start of the names of the Raft's files.
    pub raft_folder: String,
    servers: Vec<Server>,
    snapshots: BTreeMap<Checksum, Snapshot>,
    /// Whether a Raft has saved the service's bytes as they are. Some add a header.
    pub saves_plain_bytes: bool,
    /// Whether a clerk has completed an operation.
    pub has_served: bool,
}

impl Servers {
    pub fn new(raft: LabAdapter, count: u8) -> Self {
        Self {
            raft,
            numbering: Numbering::new(count),
            processes: (0..count).map(|_| Process::default()).collect(),
            servers: (0..count).map(|_| Server::default()).collect(),
            log: BTreeMap::new(),
            raft_folder: String::new(),
            snapshots: BTreeMap::new(),
            saves_plain_bytes: false,
            has_served: false,
        }
    }

    pub fn line(&self, id: NodeId, place: PlaceId) -> Option<Rc<SourceLocation>> {
        self.raft.inspector.processes[id.index()].line(place)
    }

    pub fn is_in_raft(&self, place: &SourceLocation) -> bool {
        place.file.rsplit_once('/').is_some_and(|(folder, _)| folder == self.raft_folder)
    }

    /// The service's line that has called into Raft.
    pub fn calling_line(&self, id: NodeId, place: PlaceId) -> Option<Rc<SourceLocation>> {
        let whole = self.line(id, place)?;
        let first = whole.callers.iter().position(|caller| !self.is_in_raft(caller))?;
        Some(Rc::new(SourceLocation {
            callers: whole.callers[first + 1..].to_vec(),
            ..whole.callers[first].clone()
        }))
    }

    /// The service's own line at a place, which may lie in Raft.
    pub fn service_line(&self, id: NodeId, place: PlaceId) -> Option<Rc<SourceLocation>> {
        let own = self.line(id, place).filter(|line| !self.is_in_raft(line));
        own.or_else(|| self.calling_line(id, place))
    }

    pub fn newest_index(&self) -> i64 {
        self.log.last_key_value().map_or(0, |(&index, _)| index)
    }

    pub fn text_of(&self, command: Option<CommandId>) -> &str {
        command.map_or("a command that was never passed to Start", |id| &self.numbering.commands[id].text)
    }

    pub fn has_snapshots(&self) -> bool {
        !self.snapshots.is_empty()
    }

    /// A line that has called `Snapshot`.
    pub fn snapshot_line(&self) -> Option<Rc<SourceLocation>> {
        self.snapshots.values().find_map(|snapshot| snapshot.place.clone())
    }

    /// The first thing that `applyCh` has done wrong on a server. A gap only counts if it has a command, and no no-op.
    pub fn flaw(&self, id: NodeId) -> Option<&Finding> {
        self.servers[id.index()].flaws.iter().find(|flaw| match flaw.kind {
            Kind::ApplyOutOfOrder { index, last } if index > last => {
                self.log.range(last + 1..index).any(|(_, command)| command.is_some())
            }
            // A service that works has only changed a command that it holds by a pointer.
            Kind::AppliesOtherCommand { .. } => !self.has_served,
            _ => true,
        })
    }

    pub fn crashed(&mut self, id: NodeId) {
        self.processes[id.index()] = Process::default();
        self.numbering.crashed(id);
        self.raft.crashed(id);
    }

    /// Takes a report of the Raft, and gives the lab its commands and snapshots as numbers.
    pub fn take(
        &mut self,
        at: Micros,
        id: NodeId,
        mut report: Report,
        text: &str,
        observer: &mut Observer,
    ) -> Option<Message> {
        let process = &mut self.processes[id.index()];
        let mut command_name = None;
        match &mut report {
            Report::Boots { snapshot } => {
                *snapshot = self.note_saved(id, *snapshot);
                self.processes[id.index()].last = (*snapshot).max(0);
            }
            Report::Saved { snapshot, .. } => *snapshot = self.note_saved(id, *snapshot),
            Report::State { kept, added, commit, .. } => {
                self.numbering.change(id, *kept, added);
                let snapshot = self.settle_snapshot(at, id, *commit, observer);
                (*kept, *added) = self.numbering.renumber(id, *kept, snapshot);
                self.label_commands();
            }
            Report::Call { args, .. } | Report::Reply { args, .. } | Report::Obeys { args, .. } => {
                command_name = args.command.take();
                args.command = command_name.as_ref().and_then(|name| self.numbering.only_number(name));
            }
            Report::Size { bytes } => process.bytes = *bytes,
            Report::Blocked { goroutines } => {
                if let Some(waits) = process.waits.as_mut().filter(|waits| waits.blocked.is_none()) {
                    waits.blocked = Some(Blocked::new(goroutines.clone()));
                    let each = goroutines.iter().filter_map(|one| {
                        Some((one.id?, (one.goroutine.state.clone(), Rc::new(one.goroutine.place.clone()))))
                    });
                    waits.goroutines = each.collect();
                    let places = Vec::from_iter(
                        waits.goroutines.values().map(|(_, place)| SourceLocation::clone(place)),
                    );
                    let of_raft = places.into_iter().filter(|place| self.is_in_raft(place)).collect();
                    observer.observe(at, id, vec![Observation::GoroutinesWait(of_raft)]);
                    return None;
                }
            }
            Report::Held { holds, has_all_stacks } => {
                if let Some(blocked) = process.waits.as_mut().and_then(|waits| waits.blocked.as_mut()) {
                    let lines = &self.raft.inspector.processes[id.index()];
                    blocked.note_holds(holds, *has_all_stacks, |place| lines.line(place));
                    return None;
                }
            }
            _ => {}
        }
        let mut message = self.pass_on(at, id, report, text, observer)?;
        // A retry has several numbers, so the diagnosis of a stall follows commands by their names.
        message.rpc.last_command = command_name.map(Command::named);
        Some(message)
    }

    fn pass_on(
        &mut self,
        at: Micros,
        id: NodeId,
        report: Report,
        text: &str,
        observer: &mut Observer,
    ) -> Option<Message> {
        let (findings, message) = self.raft.take(at, id, report, text, observer);
        self.sort(id, findings, observer);
        message
    }

    fn sort(&mut self, id: NodeId, findings: Vec<Finding>, observer: &mut Observer) {
        for mut finding in findings {
            if let Kind::ApplyDiffers { command, theirs, .. } = &mut finding.kind {
                for name in [&mut *command, &mut *theirs] {
                    let number = name.get(1..).and_then(|digits| digits.parse().ok());
                    *name = number.map_or_else(String::new, |number| self.raft.inspector.label(number));
                }
                // Two commands may differ only in their ids.
                if command == theirs {
                    command.push_str(" #2");
                }
            }
            if matches!(finding.kind, Kind::ApplyOutOfOrder { .. } | Kind::WrongSnapshot { .. }) {
                self.servers[id.index()].flaws.push(finding);
            } else {
                observer.found(finding);
            }
        }
    }

    /// A command goes by the value that it writes, or else by the key that it reads.
    fn label_commands(&mut self) {
        let (labels, numbering) = (&mut self.raft.inspector.labels, &self.numbering);
        for (number, &command) in (1..).zip(&numbering.numbered).skip(labels.len()) {
            let text = &numbering.commands[command].text;
            let key = || text.split([' ', '{', '}', ':']).find(|word| KEYS.contains(word));
            let label = values_in(text).next().map(String::from).or_else(|| Some(format!("Get {}", key()?)));
            labels.insert(number, label.unwrap_or_else(|| cut(text)));
        }
    }

    /// Returns the likeliest index of the saved snapshot, or −1 for bytes that no service has made.
    fn note_saved(&mut self, id: NodeId, sum: Checksum) -> i64 {
        let (process, known) = (&mut self.processes[id.index()], self.snapshots.get(&sum));
        self.saves_plain_bytes |= known.is_some() && sum != 0;
        let index = known.and_then(|Snapshot { indexes, .. }| {
            let own = [process.snapshot_called, Some(self.servers[id.index()].snapshot)];
            own.into_iter().flatten().find(|index| indexes.contains(index)).or(indexes.last().copied())
        });
        (process.saved, process.saved_index) = (sum, if sum == 0 { 0 } else { index.unwrap_or(-1) });
        process.saved_index
    }

    /// If several indexes have the bytes of the saved snapshot, the log says which one is meant. In doubt, the rules of logs go off.
    fn settle_snapshot(&mut self, at: Micros, id: NodeId, commit: i64, observer: &mut Observer) -> i64 {
        let process = &self.processes[id.index()];
        let mut index = process.saved_index;
        if let Some(known) =
            self.snapshots.get(&process.saved).filter(|known| known.indexes.len() > 1 && index > 0)
        {
            let fits = |&index: &i64| self.numbering.end_after(id, index).is_some_and(|end| commit <= end);
            let fitting = Vec::from_iter(known.indexes.iter().copied().filter(fits));
            let likely = [Some(commit), process.snapshot_called, Some(self.servers[id.index()].snapshot)];
            let settled = match fitting[..] {
                [only] => Some(only),
                _ => likely.into_iter().flatten().filter(|index| fitting.contains(index)).max(),
            };
            self.raft.inspector.placement.is_lost |= settled.is_none();
            if let Some(snapshot) = settled.filter(|&settled| settled != index) {
                (index, self.processes[id.index()].saved_index) = (snapshot, snapshot);
                self.pass_on(at, id, Report::Saved { snapshot, place: -1 }, "", observer);
            }
        }
        self.servers[id.index()].snapshot = index;
        index
    }

    /// The service is done with its last message from `applyCh`. `follows` is the index that the next one builds on.
    fn before_delivery(&mut self, at: Micros, id: NodeId, follows: i64, observer: &mut Observer) {
        self.install(at, id, observer);
        let process = &mut self.processes[id.index()];
        process.last_at = at;
        let may_start_there =
            self.snapshots.get(&process.saved).is_none_or(|one| one.indexes.contains(&follows));
        if !std::mem::replace(&mut process.has_received, true) && process.saved != 0 && may_start_there {
            process.last = follows;
            observer.monitor.services.of_replicas[id.index()].last = follows;
        }
    }

    fn term_led_by(&self, id: NodeId) -> Option<i64> {
        self.raft.inspector.leaders().max().filter(|&(_, leader)| leader == id).map(|(term, _)| term)
    }

    pub fn started(&mut self, id: NodeId, index: i64, command: CommandId) {
        let start = self.term_led_by(id).map(|term| FirstStart { index, term, command });
        let process = &mut self.processes[id.index()];

        process.first_start = process.first_start.or(start);
    }

    /// A leader must deliver the command that `Start` was given, at the index that `Start` returned.
    fn check_first_command(
        &mut self,
        at: Micros,
        id: NodeId,
        index: i64,
        own: Option<CommandId>,
        place: PlaceId,
    ) {
        let Some(start) = self.processes[id.index()].first_start else { return };
        if start.index != index || own == Some(start.command) || self.term_led_by(id) != Some(start.term) {
            return;
        }
        let command = own.map_or_else(String::new, |_| self.text_of(own).into());
        let kind =
            Kind::AppliesOtherCommand { index, command, given: self.text_of(Some(start.command)).into() };
        let flaw = Finding::new(at, id, kind, self.line(id, place));
        // All servers run the same applier.
        for server in &mut self.servers {
            server.flaws.push(flaw.clone());
        }
    }

    /// Returns the command if no server has received this index before.
    pub fn delivered(
        &mut self,
        at: Micros,
        id: NodeId,
        index: i64,
        name: &str,
        place: PlaceId,
        observer: &mut Observer,
    ) -> Option<CommandId> {
        self.before_delivery(at, id, index.saturating_sub(1), observer);
        let (own, is_new) = (self.numbering.id_of(name), !self.log.contains_key(&index));
        self.check_first_command(at, id, index, own, place);
        let first = *self.log.entry(index).or_insert(own);
        // A service may change a command that it holds by a pointer, so one that was never started proves nothing.
        let command = first.and_then(|first| own.or(Some(first)));
        let number = command.map(|command| self.numbering.number_at(command, index));
        self.label_commands();
        self.processes[id.index()].last = index;
        let command = number.map_or_default(|number| format!("v{number}"));
        self.pass_on(at, id, Report::Applied { index, command, place }, "", observer);
        own.filter(|_| is_new)
    }

    pub fn offered(
        &mut self,
        at: Micros,
        id: NodeId,
        index: i64,
        sum: Checksum,
        place: PlaceId,
        observer: &mut Observer,
    ) {
        self.before_delivery(at, id, index, observer);
        let place = self.line(id, place);
        self.processes[id.index()].offered = Some((index, sum, place));
    }

    pub fn refused(&mut self, id: NodeId) {
        self.processes[id.index()].offered = None;
    }

    /// The last index that the service has received, with a snapshot that is not refused so far.
    pub fn reached(&self, id: NodeId) -> i64 {
        let process = &self.processes[id.index()];
        process.offered.as_ref().map_or(process.last, |&(index, ..)| index.max(process.last))
    }

    /// Counts the snapshot that was offered as taken.
    pub fn install(&mut self, at: Micros, id: NodeId, observer: &mut Observer) {
        let process = &mut self.processes[id.index()];
        let Some((index, sum, place)) = process.offered.take() else { return };
        let last = std::mem::replace(&mut process.last, index);

        let known = self.snapshots.get(&sum);
        let holds = match known {
            _ if sum == 0 => 0,
            Some(Snapshot { indexes, .. }) if !indexes.contains(&index) => {
                indexes.last().copied().unwrap_or(-1)
            }
            None if self.saves_plain_bytes => -1,
            _ => index,
        };
        let inherited = known.filter(|one| one.by != id).and_then(|one| self.flaw(one.by)).cloned();
        let flaws = &mut self.servers[id.index()].flaws;
        flaws.extend(inherited);
        if index < last {
            let wrong = Wrong::OldSnapshot { index, last };
            let bug = ServiceBug { wrong, layer: Layer::Raft, unexplained: None, hints: Vec::new() };
            flaws.push(Finding::new(at, id, Kind::Service(bug.into()), place.clone()));
        }
        let installed = Observation::Installed { index, holds, skips_covered: false, place };
        let findings = observer.monitor.observe(at, id, vec![installed]);
        self.sort(id, findings, observer);
    }

    pub fn snapshots(
        &mut self,
        at: Micros,
        id: NodeId,
        index: i64,
        sum: Checksum,
        place: PlaceId,
        observer: &mut Observer,
    ) {
        self.install(at, id, observer);
        self.processes[id.index()].snapshot_called = Some(index);

        let place = self.calling_line(id, place);
        let new = || Snapshot { indexes: BTreeSet::new(), by: id, place };
        self.snapshots.entry(sum).or_insert_with(new).indexes.insert(index);
        self.pass_on(at, id, Report::Snapshot { index, returned: false }, "", observer);
    }
}
