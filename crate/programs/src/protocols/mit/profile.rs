//! What the baseline run shows about a solution. A variable only counts if it behaves there as its name says.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::engine::process::SourceLocation;
use crate::engine::rpc::RpcKind;
use crate::observe::state::Entry;
use crate::observe::variables::Meaning;
use crate::observe::visibility::{Need, Visibility};

use super::report::{Report, kind_of, number_of};

/// The parts of the lab: elections, the log, persistence, snapshots.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum LabPart {
    A,
    B,
    C,
    #[default]
    D,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Profile {
    /// The last part that it has begun.
    pub part: LabPart,
    pub variables: BTreeMap<Meaning, String>,
    /// The fields whose names fit, but which have not behaved so.
    #[serde(default)]
    pub rejected: BTreeMap<Meaning, String>,
    /// The fields that a person has pointed at, and that were not found.
    #[serde(default)]
    pub unknown: BTreeMap<Meaning, String>,
    /// Whether its granted votes can be told from other replies.
    pub sees_votes: bool,
    /// None if no reply has said yes to an AppendEntries, and false if the build is too old to tell the state at a reply.
    #[serde(default)]
    pub sees_acceptances: Option<bool>,
    /// The value of the role's variable in a leader.
    pub leader: i64,
    /// How many slots of the log's slice come before the first entry.
    pub dummies: usize,
    /// The commit index at the start.
    pub no_commit: i64,
    /// If a field follows the end of the log, its value when the log is empty.
    #[serde(default)]
    pub no_end: Option<i64>,
    /// The warnings of labgob.
    #[serde(default)]
    pub warnings: BTreeSet<String>,
}

/// A struct may have any number of lower-case fields.
const MAX_WARNINGS: usize = 5;

impl Profile {
    /// The note of a result: labgob's warnings, and then `left_out`, which says what was not tried.
    pub fn note(&self, left_out: Option<&str>) -> Option<String> {
        let mut sentences = Vec::new();
        for warning in &self.warnings {
            sentences.push(format!("The lab's tests will print \"{warning}\"."));
        }
        if let Some(why) = left_out {
            sentences.push(format!("In the baseline run {why}."));
        }
        (!sentences.is_empty()).then(|| sentences.join(" "))
    }

    /// Continues "In 3 of 24 schedules a log".
    pub fn lost_log(&self) -> &'static str {
        if self.part == LabPart::D {
            "could not be tracked: its indexes became unclear, as they can after a snapshot"
        } else {
            "could not be tracked: its slice did not line up with its indexes"
        }
    }

    pub fn has(&self, meaning: Meaning) -> bool {
        self.variables.contains_key(&meaning)
    }

    /// `has_failed` says that the baseline run has ended early, and so could not show the variables.
    pub fn visibility(&self, part: LabPart, has_failed: bool) -> Visibility {
        let unless = |is_seen: bool, why: String| {
            (!is_seen).then(|| if has_failed { "it fails even in a run without faults".into() } else { why })
        };
        let why = |meaning: Meaning| {
            let why = match (self.rejected.get(&meaning), self.unknown.get(&meaning)) {
                (Some(field), _) => {
                    format!("the baseline run did not show {field} to be {}", duty_of(meaning))
                }
                (_, Some(field)) => no_field(meaning, field),
                _ => format!("no field of Raft was recognized as {}", meaning.name()),
            };
            unless(self.has(meaning), why)
        };
        let mut visibility = Visibility::default();
        visibility.unread.extend(self.unknown.iter().map(|(meaning, field)| no_field(*meaning, field)));
        visibility.add(Need::Recovery, None);
        for meaning in [Meaning::Term, Meaning::VotedFor, Meaning::CommitIndex] {
            visibility.add(Need::Variable(meaning), why(meaning));
        }
        // Without the role, a replica leads from its first claim until its term changes.
        visibility.add(Need::ROLE, why(Meaning::Role).and(why(Meaning::Term)));
        if part > LabPart::A {
            visibility.add(Need::LOG, why(Meaning::Log));
        }
        visibility
            .add(Need::Votes, unless(self.sees_votes, "no reply was recognized as a granted vote".into()));
        let why = match self.sees_acceptances {
            None => "no reply was recognized as accepting an AppendEntries",
            Some(_) => "this Raft was built by an earlier version of the playground",
        };
        visibility.add(Need::Acceptances, unless(self.sees_acceptances == Some(true), why.into()));
        // `GetState` names the leaders, and a field only counts as the log if its entries have terms.
        [Need::Leaders, Need::TermsOfEntries, Need::Applies]
            .into_iter()
            .for_each(|need| visibility.add(need, None));
        visibility
    }
}

fn no_field(meaning: Meaning, field: &str) -> String {
    format!("Raft has no field {field} that can hold {}", meaning.name())
}

/// What the baseline run asks of a field.
const fn duty_of(meaning: Meaning) -> &'static str {
    match meaning {
        Meaning::Term => "the term that GetState returns",
        Meaning::Role => "a role with one value for the leader",
        Meaning::VotedFor => "the candidate that just received the vote",
        Meaning::Log => "a log that holds each command when it is applied",
        Meaning::CommitIndex => "a commit index that reaches each command before it is sent on applyCh",
    }
}

/// The fields of `Raft` as they are, whatever they mean.
#[derive(Default)]
pub struct Variables {
    pub term: i64,
    pub role: i64,
    pub vote: i64,
    pub commit: i64,
    pub end: i64,
    pub slots: Vec<Entry>,
}

#[derive(Default)]
pub struct BaselineRun {
    names: BTreeMap<Meaning, String>,
    unknown: BTreeMap<Meaning, String>,
    /// The values that the term's variable has had in each replica.
    terms: BTreeSet<(u8, i64)>,
    /// The replicas that have sent an AppendEntries, each with its term.
    senders: BTreeSet<(u8, i64)>,
    /// The variables that have behaved at least once, and those that have not at least once.
    confirmed: BTreeSet<Meaning>,
    refuted: BTreeSet<Meaning>,
    /// The role's values, with whether `GetState` said leader.
    roles: BTreeSet<(bool, i64)>,
    /// The slots and the commit index when `Make` returned.
    initial: Option<(usize, i64)>,
    /// The candidates and terms of the grants, and the leaders and their terms.
    grants: BTreeSet<(u8, i64)>,
    leaders: BTreeSet<(u8, i64)>,
    /// Whether a reply has not said if it grants the vote. We may then miss a grant.
    has_vote_without_flag: bool,
    /// By how much the field for the end of the log has differed from the number of slots.
    end_offsets: BTreeSet<i64>,
    sees_acceptances: Option<bool>,
    accepts_commands: bool,
    has_start_returned: bool,
    saves: bool,
    saves_snapshots: bool,
    /// From the first snapshot on, slots are no longer indexes.
    has_snapshot: bool,
    warnings: BTreeSet<String>,
}

impl BaselineRun {
    fn test(&mut self, meaning: Meaning, behaves: bool) {
        if behaves { &mut self.confirmed } else { &mut self.refuted }.insert(meaning);
    }

    /// `now` are the variables of the replica `from`, after this report.
    pub fn take(&mut self, from: u8, report: &Report, now: &Variables) {
        match report {
            Report::Variables(names) => self.names.clone_from(names),
            Report::NoField { meaning, name } => drop(self.unknown.insert(*meaning, name.clone())),
            Report::Call { method, args, .. } if kind_of(method, args) == RpcKind::AppendEntries => {
                self.senders.extend(args.term().map(|term| (from, term)));
            }
            Report::State { .. } => {
                self.terms.insert((from, now.term));
                self.initial.get_or_insert((now.slots.len(), now.commit));
                if !self.has_snapshot {
                    self.end_offsets.insert(now.end.saturating_sub(now.slots.len() as i64));
                }
            }
            &Report::Polled { term, leads, is_fresh } => {
                self.leaders.extend(leads.then_some((from, term)));
                if is_fresh {
                    self.polled(from, term, leads, now);
                }
            }
            Report::Reply { to, method, args, reply, .. }
                if kind_of(method, args) == RpcKind::RequestVote =>
            {
                let is_noted = now.vote == i64::from(*to);
                self.has_vote_without_flag |= reply.agrees().is_none();
                if let Some(term) = args.term().filter(|_| reply.agrees().unwrap_or(is_noted)) {
                    self.grants.insert((*to, term));
                    if now.term == term {
                        self.test(Meaning::VotedFor, is_noted);
                    } else if now.term < term && is_noted && reply.agrees().is_some() {
                        // A voter that never adopts the term shows its vote only here. A pre-vote refutes nothing.
                        self.test(Meaning::VotedFor, true);
                    }
                }
            }
            Report::Reply { method, args, reply, handled, .. }
                if kind_of(method, args) == RpcKind::AppendEntries
                    && args.term().is_some()
                    && reply.agrees() == Some(true) =>
            {
                self.sees_acceptances = Some(handled.is_some());
            }
            &Report::Started { index, leads, .. } => {
                self.has_start_returned = true;
                self.accepts_commands |= leads && index >= 0;
            }
            // A `Start` that deadlocks would otherwise count as not implemented, and never be called again.
            Report::Blocked { goroutines } if !self.has_start_returned => {
                let is_in_start = |place: &SourceLocation| place.function.as_deref() == Some("Start");
                let waits = goroutines.iter().map(|one| &one.goroutine.place);
                self.accepts_commands |=
                    waits.flat_map(|place| place.callers.iter().chain([place])).any(is_in_start);
            }
            Report::Applied { command, .. } => {
                self.accepts_commands = true;
                if let Some(number) = number_of(command).filter(|_| !self.has_snapshot) {
                    self.applied(number, now);
                }
            }
            Report::Labgob(warning) if self.warnings.len() < MAX_WARNINGS => {
                self.warnings.insert(warning.clone());
            }
            Report::Snapshot { .. } => self.has_snapshot = true,
            &Report::Saved { snapshot, .. } => {
                self.saves = true;
                self.saves_snapshots |= snapshot != 0;
            }
            _ => {}
        }
    }

    /// `GetState` may lag behind the variables: some return a copy, or only say leader once a follower has answered.
    fn polled(&mut self, from: u8, term: i64, leads: bool, now: &Variables) {
        if term >= now.term || !self.terms.contains(&(from, term)) {
            self.test(Meaning::Term, now.term == term);
        }
        let may_have_won = self.grants.contains(&(from, term)) || self.senders.contains(&(from, term));
        if leads || !may_have_won {
            self.roles.insert((leads, now.role));
        }
    }

    fn applied(&mut self, command: usize, now: &Variables) {
        let (dummies, no_commit) = self.initial.unwrap_or_default();
        let slot = now.slots.iter().position(|entry| entry.value == Some(command));
        let has_led = |term| self.leaders.iter().chain(&self.senders).any(|&(_, led)| Some(led) == term);
        let fits = |&slot: &usize| dummies <= 1 && slot >= dummies && has_led(now.slots[slot].term);
        let slot = slot.filter(fits);
        self.test(Meaning::Log, slot.is_some());
        let Some(position) = slot.map(|slot| (slot + 1 - dummies) as i64) else { return };
        let committed = now.commit.saturating_sub(no_commit);
        if committed <= position {
            self.test(Meaning::CommitIndex, committed == position);
        }
    }

    pub fn profile(&self) -> Profile {
        let mut leading = self.roles.iter().filter(|(leads, _)| *leads).map(|&(_, role)| role);
        let leader =
            leading.next().filter(|&role| leading.next().is_none() && !self.roles.contains(&(false, role)));
        let behaves = |meaning: &Meaning| match meaning {
            Meaning::Role => leader.is_some(),
            _ => self.confirmed.contains(meaning) && !self.refuted.contains(meaning),
        };
        let named = self.names.clone().into_iter().filter(|(_, name)| !name.is_empty());
        let (variables, rejected) = named.partition(|(meaning, _)| behaves(meaning));
        let (dummies, no_commit) = self.initial.unwrap_or_default();
        let part = match (self.accepts_commands, self.saves, self.saves_snapshots) {
            (false, ..) => LabPart::A,
            (_, _, true) => LabPart::D,
            (_, true, _) => LabPart::C,
            _ => LabPart::B,
        };
        // The baseline of a recorded test is the failing run itself, in which a leader without a vote may be the bug.
        let elected = self.leaders.intersection(&self.grants).count();
        let sees_votes = 2 * elected > self.leaders.len()
            && (elected == self.leaders.len() || !self.has_vote_without_flag);
        let offset = self.end_offsets.first().filter(|_| self.end_offsets.len() == 1);
        let no_end = offset.map(|offset| offset.saturating_add(dummies as i64));
        Profile {
            part,
            variables,
            rejected,
            unknown: self.unknown.clone(),
            sees_votes,
            sees_acceptances: self.sees_acceptances,
            leader: leader.unwrap_or_default(),
            dummies,
            no_commit,
            no_end,
            warnings: self.warnings.clone(),
        }
    }
}
