//! Turns each report into observations. A report shows one critical section, and which reply belongs to which request.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::engine::process::SourceLocation;
use crate::engine::rpc::RpcKind;
use crate::observe::naming::{names_last_index, names_previous_index};
use crate::observe::observation::{Acceptance, Claim, Observation, Receipt, Tracked};
use crate::observe::state::{CommitVariable, Entry, LineAt, Lines, State};
use crate::observe::variables::Meaning;
use crate::observe::visibility::Need;
use crate::raft::NodeId;
use crate::rules::monitor::Monitor;

use super::deadlock::Blocked;
use super::placement::{Lengths, Placement, Snapshots};
use super::profile::{BaselineRun, Profile, Variables};
use super::report::{Assignments, PlaceId, Report, Summary, kind_of, number_of};
use super::sent;

/// What `GetState` has returned.
#[derive(Clone, Copy)]
pub struct Polled {
    pub term: i64,
    pub leads: bool,
}

/// One process of a replica, from its start to its crash.
#[derive(Default)]
pub struct Incarnation {
    pub polled: Option<Polled>,
    /// The goroutines, while `GetState` does not return.
    pub blocked: Option<Blocked>,
    is_listing: bool,
    pub variables: Variables,
    places: BTreeMap<PlaceId, Rc<SourceLocation>>,
    /// The saved snapshot that the last state goes with.
    snapshot: i64,
    role_set_at: Option<Rc<SourceLocation>>,
    /// If its term has risen while it had the role of leader: the term that it has won, and the line that raised it.
    kept_role: Option<(i64, Option<Rc<SourceLocation>>)>,
    /// The line that has changed its vote, until a reply grants that vote or the term changes.
    new_vote: Option<Option<Rc<SourceLocation>>>,
    /// Without such a variable, the vote in its reports never changes.
    has_vote_variable: bool,
    lengths: Lengths,
    /// The last term in which `GetState` has said leader, or the process has sent what only a leader sends.
    claimed: Option<i64>,
    /// The line that gave the dummy slot another term than that of the snapshot's last entry. That is no bug as long as
    /// nothing reads it.
    wrong_dummy_set_at: Option<Rc<SourceLocation>>,
    /// Whether its last state had a snapshot and no slot at all, not even a dummy.
    is_empty_after_snapshot: bool,
    /// From an InstallSnapshot until the process saves a snapshot. Its commit index may run ahead of its log meanwhile.
    may_install: bool,
}

impl Incarnation {
    pub fn line(&self, place: PlaceId) -> Option<Rc<SourceLocation>> {
        self.places.get(&place).cloned()
    }

    /// Takes note of how the term, the role and the vote change. `has_led` is about the state before.
    fn note_changes(&mut self, [term, role, vote]: [i64; 3], lines: &Lines, has_led: bool) {
        let before = &self.variables;
        if role != before.role {
            self.role_set_at.clone_from(&lines.role);
            self.kept_role = None;
        } else if term > before.term && has_led {
            self.kept_role = Some((before.term, lines.term.clone()));
        }
        if term != before.term {
            self.new_vote = None;
        } else if vote != before.vote {
            self.new_vote = Some(lines.vote.clone());
        }
    }

    /// Where no assignment is known, the line that has unlocked stands for it.
    fn lines(&self, unlock: PlaceId, assigned: Option<&Assignments>) -> Lines {
        let line = |of: fn(&Assignments) -> PlaceId| {
            assigned.and_then(|all| self.line(of(all))).or_else(|| self.line(unlock))
        };
        let for_all = |index, line: Option<Rc<SourceLocation>>| {
            Vec::from_iter(line.map(|place| LineAt { index, place }))
        };
        Lines {
            term: line(|all| all.term),
            role: line(|all| all.role),
            vote: line(|all| all.vote),
            removal: line(|all| all.cut),
            log: for_all(0, line(|all| all.added)),
            commit: for_all(usize::MAX, line(|all| all.commit)),
        }
    }
}

pub struct Inspector {
    pub processes: Vec<Incarnation>,
    pub placement: Placement,
    pub profile: Profile,
    pub baseline_run: Option<BaselineRun>,
    /// What the stage shows for each command, if the commands are not ours.
    pub labels: BTreeMap<usize, String>,
    /// The line at which the variables of a voter first showed a vote, by voter, term and candidate.
    noted_votes: BTreeMap<(NodeId, i64, i64), Option<Rc<SourceLocation>>>,
    /// Whether a replica has asked for votes in a term above its own, in a request that does not look like a pre-vote.
    has_hidden_pre_votes: bool,
}

impl Inspector {
    /// Without a profile, the run is the baseline run.
    pub fn new(replicas: u8, profile: Option<Profile>) -> Self {
        Self {
            processes: (0..replicas).map(|_| Incarnation::default()).collect(),
            placement: Placement::default(),
            baseline_run: profile.is_none().then(BaselineRun::default),
            profile: profile.unwrap_or_default(),
            labels: BTreeMap::new(),
            noted_votes: BTreeMap::new(),
            has_hidden_pre_votes: false,
        }
    }

    pub fn label(&self, command: usize) -> String {
        self.labels.get(&command).cloned().unwrap_or_else(|| format!("v{command}"))
    }

    /// The replicas for which `GetState` says leader, with their terms.
    pub fn leaders(&self) -> impl Iterator<Item = (i64, NodeId)> {
        let leads = |(id, process): (u8, &Incarnation)| {
            process.polled.filter(|polled| polled.leads).map(|polled| (polled.term, NodeId(id)))
        };
        (0..).zip(&self.processes).filter_map(leads)
    }

    pub fn observe(&mut self, id: NodeId, report: &Report, monitor: &mut Monitor) -> Vec<Observation> {
        self.note_kept_vote(id, report, monitor);
        let mut seen = self.read(id, report, monitor);
        seen.extend(self.take_claim(id, &seen, monitor));
        seen.extend(self.kept_role(id, &seen));
        seen.extend(sent::observe(report, self.processes.len(), |place| {
            self.processes[id.index()].line(place)
        }));
        self.compare_with_message(id, report, monitor.state(id));
        if let Some(baseline) = &mut self.baseline_run {
            baseline.take(id.0, report, &self.processes[id.index()].variables);
        }
        if self.placement.is_lost {
            if monitor.visibility.has(Need::LOG)
                && let Some(Observation::StateChanged { lines, .. }) = seen.first()
            {
                monitor.trail.log_lost_at.clone_from(&lines.removal);
            }
            monitor.visibility.lose(Need::LOG);
        }
        seen
    }

    /// Goes by the raw variables, since the baseline run cannot check the vote of a Raft that never clears it.
    fn note_kept_vote(&mut self, id: NodeId, report: &Report, monitor: &mut Monitor) {
        let &Report::State { term, vote, place, ref lines, .. } = report else { return };
        let names_replica = (0..self.processes.len() as i64).contains(&vote);
        let process = &mut self.processes[id.index()];

        // A vote that was cleared and given to the same replica again has its old value, but a line has changed it.
        let was_changed = lines.as_ref().is_some_and(|lines| process.line(lines.vote).is_some());
        if was_changed || vote != process.variables.vote {
            process.has_vote_variable = true;
            monitor.trail.kept_votes.remove(&(id, term));
        } else if term > process.variables.term && names_replica && process.has_vote_variable {
            monitor.trail.kept_votes.insert((id, term), process.lines(place, lines.as_ref()).term);
        }
    }

    /// Explains a claim to lead, if the replica has only kept its role from an earlier term.
    fn kept_role(&self, id: NodeId, seen: &[Observation]) -> Option<Observation> {
        let (from, place) = self.processes[id.index()].kept_role.clone()?;
        let claims = seen.iter().any(|one| matches!(one, Observation::Leads { claim: Claim::Role, .. }));
        (claims && self.profile.has(Meaning::Role)).then_some(Observation::KeptRole { from, place })
    }

    /// If a replica's own message disagrees with our reading of its log, we stop trusting that reading.
    fn compare_with_message(&mut self, id: NodeId, report: &Report, state: &State) {
        if !self.profile.has(Meaning::Log) || self.placement.is_lost {
            return;
        }
        let process = &self.processes[id.index()];
        match report {
            Report::Call { method, args, .. } if args.term() == Some(process.lengths.term) => {
                let kind = kind_of(method, args);
                if kind == RpcKind::RequestVote
                    && let Some(index) = args.number(names_last_index)
                {
                    self.placement.compare_last_index(index, process.lengths);
                }
                if kind == RpcKind::AppendEntries
                    && self.placement.has_snapshots
                    && let Some(index) = args.number(names_previous_index)
                {
                    self.placement.compare_held_index(index, process.lengths.longest);
                }
            }
            // If the slice has entries, their commands prove our reading, and a false yes is for the rules to find.
            Report::Reply { method, args, reply, handled, .. }
                if self.placement.has_snapshots && state.log.len() == state.snapshot =>
            {
                let is_stale = handled.is_some_and(|handled| !handled.is_reported);
                if is_stale || kind_of(method, args) != RpcKind::AppendEntries || reply.agrees() != Some(true)
                {
                    return;
                }
                let entries = state.log.len() as i64;
                if let Some(index) = args.number(names_previous_index) {
                    self.placement.compare_held_index(index, entries);
                }
                // It may say yes because a snapshot that we have not seen on its disk covers the entries.
                let committed = process.variables.commit.saturating_sub(self.profile.no_commit);
                let fits_snapshot = entries < committed && committed <= self.placement.compacted.len() as i64;
                self.placement.is_lost |= fits_snapshot && self.profile.has(Meaning::CommitIndex);
            }
            _ => {}
        }
    }

    /// Without a variable for the role, the state changes when a replica first claims its term.
    fn take_claim(&mut self, id: NodeId, seen: &[Observation], monitor: &Monitor) -> Option<Observation> {
        let claim =
            |one: &Observation| if let Observation::Leads { term, .. } = *one { Some(term) } else { None };
        let process = &mut self.processes[id.index()];
        process.claimed = process.claimed.max(Some(seen.iter().find_map(claim)?));
        let before = monitor.state(id);
        (!self.profile.has(Meaning::Role) && !before.leads && self.leads(id, monitor)).then(|| {
            Observation::StateChanged {
                state: State { leads: true, ..before.clone() },
                lines: Lines::default(),
            }
        })
    }

    fn leads(&self, id: NodeId, monitor: &Monitor) -> bool {
        let (profile, process) = (&self.profile, &self.processes[id.index()]);
        let Variables { term, role, .. } = process.variables;
        let says_so = if profile.has(Meaning::Role) {
            role == profile.leader
        } else {
            profile.has(Meaning::Term) && process.claimed == Some(term)
        };
        // Some solutions change term and role in two critical sections, so the role alone does not make a leader.
        let counts_votes = profile.sees_votes && profile.has(Meaning::Term);
        says_so && (!counts_votes || 2 * monitor.elections.count(id, term) > self.processes.len())
    }

    fn read(&mut self, id: NodeId, report: &Report, monitor: &Monitor) -> Vec<Observation> {
        let replicas = self.processes.len();
        let process = &mut self.processes[id.index()];
        match *report {
            Report::Boots { snapshot } => {
                process.snapshot = snapshot;
                return vec![Observation::ServiceStarted { snapshot }];
            }
            Report::Place { id, ref lines } => {
                let whole = |(first, callers): (&SourceLocation, &[SourceLocation])| SourceLocation {
                    callers: callers.to_vec(),
                    ..first.clone()
                };
                process.places.extend(lines.split_first().map(|lines| (id, Rc::new(whole(lines)))));
            }
            Report::State {
                term,
                role,
                vote,
                commit,
                end,
                kept: unchanged,
                ref added,
                place,
                ref lines,
                is_saved,
            } => {
                let (lines, mut slots) =
                    (process.lines(place, lines.as_ref()), std::mem::take(&mut process.variables.slots));
                process.note_changes([term, role, vote], &lines, monitor.state(id).leads);
                slots.truncate(unchanged);
                slots.extend(
                    added.iter().map(|slot| Entry { term: Some(slot.term), value: number_of(&slot.command) }),
                );
                process.variables = Variables { term, role, vote, commit, end, slots };
                let mut seen =
                    vec![Observation::StateChanged { state: self.state_of(id, &lines, monitor), lines }];
                seen.extend(is_saved.then_some(Observation::Persisted));
                return seen;
            }
            Report::Made { ref assignments, ref last_applied } => {
                let known =
                    assignments.iter().filter_map(|&(meaning, place)| Some((meaning, process.line(place)?)));
                let mut seen = vec![Observation::Initialized(known.collect())];
                seen.extend(last_applied.iter().filter_map(|(name, place)| {
                    Some(Observation::InitializedField { name: name.clone(), place: process.line(*place)? })
                }));
                return seen;
            }
            Report::SetsTime { place } => {
                return Vec::from_iter(process.line(place).map(Observation::SetsTime));
            }
            Report::Misread {} => self.placement.is_lost = true,
            Report::Unsaved { snapshot: index, has_saved_state, place } => {
                return vec![Observation::SnapshotNotSaved {
                    index,
                    has_saved_state,
                    place: process.line(place),
                }];
            }
            Report::Polled { term, leads, .. } => {
                (process.polled, process.blocked) = (Some(Polled { term, leads }), None);
                // Until its first `GetState`, a restarted process may still be loading its state.
                let mut seen = vec![Observation::Waits, Observation::Loaded];
                if leads {
                    let place = process.role_set_at.clone().filter(|_| self.profile.has(Meaning::Role));
                    seen.extend([
                        Observation::TermPromised(term),
                        Observation::Leads { term, claim: Claim::Role, place },
                    ]);
                }
                return seen;
            }
            Report::Call { to, ref method, ref args, place, .. } => {
                let place = process.line(place);
                return Vec::from_iter(self.called(id, to, method, args, place));
            }
            Report::Reply { to, ref method, ref args, ref reply, place, handled, .. }
                if usize::from(to) < replicas && to != id.0 =>
            {
                let place = place.and_then(|place| process.line(place));
                let mut seen = match (kind_of(method, args), args.term()) {
                    (RpcKind::RequestVote, Some(term)) => {
                        let mut seen = self.voted(id, NodeId(to), term, reply, monitor.state(id), &place);
                        if reply.agrees() == Some(true) && handled.is_some_and(|one| one.is_reported) {
                            seen.extend(self.voted_ahead(id, NodeId(to), term, place.clone()));
                        }
                        seen
                    }
                    (RpcKind::AppendEntries, Some(term)) if reply.agrees() == Some(true) => {
                        accepted(term, args, monitor.state(id))
                    }
                    _ => Vec::new(),
                };
                if let Some(handled) = handled.filter(|one| one.is_reported && reply.agrees() == Some(true)) {
                    let has_entries = kind_of(method, args) == RpcKind::AppendEntries;
                    let value = args.command.as_deref().and_then(number_of).filter(|_| has_entries);
                    let receipt = value.map(|value| Receipt {
                        value,
                        reply: reply.news(args),
                        was_cut: handled.was_cut,
                    });
                    let acceptance = self.acceptance(id, to, method, args, place);
                    seen.extend(
                        acceptance.map(|plain| Observation::Accepts(Acceptance { receipt, ..plain })),
                    );
                }
                return seen;
            }
            Report::Obeys { from, ref method, ref args, place } => {
                let place = process.line(place);
                return Vec::from_iter(
                    self.acceptance(id, from, method, args, place).map(Observation::Accepts),
                );
            }
            Report::Tracks { index, peer, value, unreported, place } if usize::from(peer) < replicas => {
                // These count as the commit index does. Without that, only a dummy slot shows how.
                let offset = self.profile.has(Meaning::CommitIndex).then_some(self.profile.no_commit);
                let tracked = |offset| Tracked {
                    index,
                    follower: NodeId(peer),
                    value,
                    entry: value.saturating_sub(offset),
                    unseen_entries: unreported,
                    place: process.line(place),
                };
                let offset = offset.or((self.profile.dummies == 1).then_some(0));
                return Vec::from_iter(offset.map(tracked).map(Observation::Tracks));
            }
            Report::Saved { snapshot, place } => {
                process.may_install = false;
                return vec![Observation::Saved { snapshot, place: process.line(place) }];
            }
            Report::Started { ref command, index, leads: true, .. } => {
                number_of(command).into_iter().for_each(|command| self.placement.started(command, index));
            }
            Report::Applied { index, ref command, place } => {
                return vec![Observation::Applied {
                    index,
                    command: command.clone(),
                    value: number_of(command),
                    place: process.line(place),
                }];
            }
            Report::Snapshot { index, returned: false } => {
                let command =
                    monitor.services.applied.get(&index).and_then(|applied| number_of(&applied.command));
                self.placement.compact(
                    usize::try_from(index).unwrap_or_default(),
                    command,
                    &monitor.state(id).log,
                );
            }
            // Without snapshots, the lab's tester ignores such messages.
            Report::Installed { index, holds, was_asked, place } if self.placement.has_snapshots => {
                // The service of 2021 skips the commands that a snapshot from `CondInstallSnapshot` covers.
                return vec![Observation::Installed {
                    index,
                    holds,
                    skips_covered: was_asked,
                    place: process.line(place),
                }];
            }
            Report::Unsent { ref field, place } => {
                return vec![Observation::FieldLost { field: field.clone(), place: process.line(place) }];
            }
            Report::Lists {} => process.is_listing = true,
            Report::Blocked { ref goroutines } if process.is_listing => {
                process.is_listing = false;
                let mut by_age = goroutines.clone();
                by_age.sort_by_key(|one| one.id);
                let places = by_age.into_iter().map(|one| one.goroutine.place).collect();
                return vec![Observation::GoroutinesWait(places)];
            }
            Report::Blocked { ref goroutines } => process.blocked = Some(Blocked::new(goroutines.clone())),
            Report::Held { ref holds, has_all_stacks } => {
                let Incarnation { blocked, places, .. } = process;
                blocked.as_mut().into_iter().for_each(|blocked| {
                    blocked.note_holds(holds, has_all_stacks, |id| places.get(&id).cloned());
                });
            }
            _ => {}
        }
        Vec::new()
    }

    /// Raft's state as the variables show it now. Its log is empty if that is not known.
    fn state_of(&mut self, id: NodeId, lines: &Lines, monitor: &Monitor) -> State {
        let leads = self.leads(id, monitor);
        let (profile, process, before) = (&self.profile, &mut self.processes[id.index()], monitor.state(id));
        let Variables { term, vote, commit, end, ref slots, .. } = process.variables;
        let now = monitor.services.of_replicas[id.index()].saved;
        let saved = Snapshots { before: std::mem::replace(&mut process.snapshot, now), now };
        let snapshot = usize::try_from(now).unwrap_or_default();
        // A no-op or a retry that is appended to an empty slice can look like a dummy. We would read one entry too few.
        self.placement.is_lost |=
            process.is_empty_after_snapshot && self.placement.begins_with_dummy(slots, snapshot);
        process.is_empty_after_snapshot = now > 0 && slots.is_empty();
        let mut log = monitor
            .visibility
            .has(Need::LOG)
            .then(|| self.placement.place(slots, profile.dummies, &before.log, saved))
            .flatten();
        // The slots after its end are left over, and no part of the log.
        let length = profile.no_end.map(|no_end| end.saturating_sub(no_end));
        self.placement.is_lost |=
            log.take_if(|log| length.is_some_and(|length| length < log.len() as i64)).is_some();
        let log = log.unwrap_or_default();
        process.lengths.note(term, before.log.len(), log.len());
        let has_wrong_dummy = slots.len().saturating_add(snapshot) == log.len() + 1
            && log
                .get(snapshot.wrapping_sub(1))
                .zip(slots.first())
                .is_some_and(|(last, dummy)| last.term != dummy.term);
        process.wrong_dummy_set_at =
            process.wrong_dummy_set_at.take().or_else(|| lines.of_entry(0)).filter(|_| has_wrong_dummy);
        if profile.has(Meaning::Term) {
            self.noted_votes.entry((id, term, vote)).or_insert_with(|| lines.vote.clone());
        }
        let commit_variable = CommitVariable::Number(commit);
        let commit = usize::try_from(commit.saturating_sub(profile.no_commit)).unwrap_or_default();
        let runs_ahead = process.may_install && commit <= self.placement.compacted.len();
        State {
            term: profile.has(Meaning::Term).then_some(term),
            leads,
            vote: u8::try_from(vote).ok().filter(|_| profile.has(Meaning::VotedFor)).map(NodeId),
            log,
            commit: if profile.has(Meaning::CommitIndex) && !runs_ahead { commit } else { before.commit },
            snapshot,
            commit_variable,
            is_vote_flag: false,
        }
    }

    fn called(
        &mut self,
        id: NodeId,
        to: u8,
        name: &str,
        args: &Summary,
        place: Option<Rc<SourceLocation>>,
    ) -> Option<Observation> {
        let method = kind_of(name, args);
        if let Some(receiver) = self.processes.get_mut(usize::from(to)) {
            receiver.may_install |= method == RpcKind::InstallSnapshot;
        }
        let (process, profile) = (&self.processes[id.index()], &self.profile);
        // Nobody leads term 0, so such a call cannot disturb a follower.
        let term = match method {
            RpcKind::AppendEntries | RpcKind::InstallSnapshot => args.term().filter(|&term| term > 0)?,
            RpcKind::RequestVote => {
                self.has_hidden_pre_votes |= args.term() > Some(process.variables.term);
                return Some(Observation::Stands);
            }
            RpcKind::PreVote | RpcKind::Heartbeat | RpcKind::TimeoutNow | RpcKind::Other => return None,
        };
        Some(
            if profile.has(Meaning::Role)
                && (process.variables.role, process.variables.term) == (profile.leader, term)
            {
                Observation::Leads { term, claim: Claim::Role, place: process.role_set_at.clone().or(place) }
            } else {
                Observation::Leads { term, claim: Claim::Rpc(name.into()), place }
            },
        )
    }

    /// None unless the RPC is one that only a leader sends.
    fn acceptance(
        &self,
        id: NodeId,
        from: u8,
        name: &str,
        args: &Summary,
        place: Option<Rc<SourceLocation>>,
    ) -> Option<Acceptance> {
        let is_of_leader = matches!(kind_of(name, args), RpcKind::AppendEntries | RpcKind::InstallSnapshot);
        let role = self.processes[id.index()].variables.role;
        Some(Acceptance {
            leader: NodeId(from),
            term: args.term().filter(|_| is_of_leader && usize::from(from) < self.processes.len())?,
            has_role_of_leader: self.profile.has(Meaning::Role) && role == self.profile.leader,
            receipt: None,
            place,
        })
    }

    /// The voter has said yes to a request of this term. A pre-vote leaves the vote alone, so only a new vote is certain.
    fn voted_ahead(
        &mut self,
        voter: NodeId,
        candidate: NodeId,
        term: i64,
        handler: Option<Rc<SourceLocation>>,
    ) -> Option<Observation> {
        let process = &mut self.processes[voter.index()];
        if process.variables.vote != i64::from(candidate.0) {
            return None;
        }
        let voted_at = process.new_vote.take()?;
        let is_certain = self.profile.has(Meaning::VotedFor) && !self.has_hidden_pre_votes;
        (is_certain && process.variables.term < term).then(|| Observation::VoteGrantedAhead {
            candidate,
            term,
            place: voted_at.or(handler),
        })
    }

    fn voted(
        &self,
        voter: NodeId,
        candidate: NodeId,
        term: i64,
        reply: &Summary,
        state: &State,
        handler: &Option<Rc<SourceLocation>>,
    ) -> Vec<Observation> {
        let noted = self.noted_votes.get(&(voter, term, candidate.0.into()));
        if !reply.agrees().unwrap_or(noted.is_some() || !self.profile.has(Meaning::Term)) {
            return Vec::new();
        }
        let mut seen = vec![Observation::VoteCounted { voter, candidate, term }];
        // A pre-vote that we do not recognise changes no variable.
        let is_certain = if self.profile.has(Meaning::VotedFor) {
            noted.is_some()
        } else {
            reply.agrees().is_some() && state.term == Some(term)
        };
        if is_certain && self.profile.sees_votes {
            let process = &self.processes[voter.index()];
            let wrong_last_term =
                process.wrong_dummy_set_at.clone().filter(|_| process.variables.slots.len() == 1);
            let granted = Observation::VoteGranted {
                candidate,
                term,
                // A voter that never notes its vote has no assignment to name.
                place: noted.cloned().flatten().or_else(|| handler.clone()),
                wrong_last_term,
            };
            seen.extend([Observation::TermPromised(term), granted]);
        }
        seen
    }
}

/// A replica has acknowledged the entries of an AppendEntries. In a later term it may already have replaced them.
fn accepted(term: i64, args: &Summary, state: &State) -> Vec<Observation> {
    let Some(command) = args.command.as_deref().and_then(number_of).filter(|_| state.term == Some(term))
    else {
        return Vec::new();
    };
    let entries = state.log.iter().rposition(|entry| entry.value == Some(command)).map_or(0, |last| last + 1);
    vec![Observation::Acknowledged { entries }, Observation::TermPromised(term)]
}
