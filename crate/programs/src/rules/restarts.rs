//! What a replica must still know after a restart (Figure 2). It may lose whatever no message has promised.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::engine::process::SourceLocation;
use crate::observe::observation::Observation;
use crate::observe::state::{Entry, State, common_prefix};
use crate::observe::variables::Meaning;
use crate::observe::visibility::Need;

use super::elections::Elections;
use super::finding::{Explanation, Finding, Kind};
use super::transition::Transition;

/// What one replica has told others, with the lines that wrote it.
#[derive(Default)]
pub struct Promises {
    term: Option<i64>,
    term_line: Option<Rc<SourceLocation>>,
    /// Whether the variable still held the vote of that term. A replica may clear a vote if no second one follows.
    has_vote: bool,
    /// The entries that the replica has acknowledged. A leader may send an entry before it is on its own disk
    /// (dissertation §10.2.1), so its own are not among them.
    entries: Vec<Entry>,
    entry_lines: Vec<Option<Rc<SourceLocation>>>,
    /// The lines that last wrote the term and each entry, promised or not.
    term_set_at: Option<Rc<SourceLocation>>,
    entries_set_at: Vec<Option<Rc<SourceLocation>>>,
    /// Whether a save has followed the last change of term, vote and log.
    is_saved: bool,
    /// What the first process assigned while it started with an empty disk, and what the latest process assigned.
    first_start: Option<Vec<(Meaning, Rc<SourceLocation>)>>,
    last_start: Vec<(Meaning, Rc<SourceLocation>)>,
    /// From a crash until the next process has loaded its state.
    is_loading: bool,
    /// The lines that wrote the entries which the replica had committed when it last crashed as leader.
    committed_at_crash: Vec<Option<Rc<SourceLocation>>>,
    /// Those of them that a restart has lost, by their index from 1. That is safe if a majority of the others has them.
    pub lost_own_entries: BTreeMap<usize, Option<Rc<SourceLocation>>>,
}

impl Promises {
    pub const fn acknowledged(&self) -> usize {
        self.entries.len()
    }

    pub fn crashed(&mut self, state: &State) {
        self.is_loading = true;
        if state.leads {
            self.committed_at_crash = self.entries_set_at.iter().take(state.commit).cloned().collect();
        }
    }

    pub fn check(&mut self, step: &Transition<'_>, elections: &Elections, findings: &mut Vec<Finding>) {
        let log = &step.after.log;
        if step.before.term != step.after.term {
            self.term_set_at.clone_from(&step.lines.term);
        }
        self.entries_set_at.truncate(step.unchanged);
        self.entries_set_at.extend((step.unchanged..log.len()).map(|index| step.lines.of_entry(index)));
        self.note_start(step);
        if self.is_loading {
            if !step.observations.iter().any(|one| matches!(one, Observation::Loaded)) {
                return;
            }
            self.is_loading = false;
            let committed = std::mem::take(&mut self.committed_at_crash);
            self.lost_own_entries.extend((1..).zip(committed).skip(log.len()));
            // The process may have loaded its state in this very step, and the step may have changed that state.
            let forgotten = |state| self.forgotten(step, state, elections);
            findings.extend(forgotten(step.before).filter(|_| forgotten(step.after).is_some()));
        }
        if step.has_changed {
            self.is_saved = step.observations.iter().any(|one| matches!(one, Observation::Persisted));
        }
        self.entries.truncate(step.unchanged);
        self.entry_lines.truncate(step.unchanged);
        for observation in step.observations {
            match *observation {
                Observation::TermPromised(term) if Some(term) > self.term => {
                    (self.term, self.term_line) = (Some(term), self.term_set_at.clone());
                }
                Observation::Acknowledged { entries } if entries <= log.len() => {
                    let new = self.entries.len().min(entries)..entries;
                    self.entries.extend(&log[new.clone()]);
                    self.entry_lines.extend_from_slice(&self.entries_set_at[new]);
                }
                _ => {}
            }
        }
        self.has_vote = step.after.vote.is_some() && step.after.term == self.term;
    }

    fn note_start(&mut self, step: &Transition<'_>) {
        for observation in step.observations {
            let Observation::Initialized(assignments) = observation else { continue };
            if step.incarnation == 0 {
                self.first_start = Some(assignments.clone());
            }
            self.last_start.clone_from(assignments);
        }
    }

    /// Adds the line that has thrown a saved value away again after the restart had loaded the state.
    ///
    /// We cannot see values while a process starts. But a line that also ran with an empty disk sets a default, and a line
    /// that only runs after a restart loads something.
    fn with_reset(&self, variable: Meaning, finding: Finding) -> Finding {
        let Some(first_start) = self.first_start.as_ref().filter(|_| self.is_saved) else { return finding };
        let Some(last) = self.last_start.iter().rposition(|(assigned, _)| *assigned == variable) else {
            return finding;
        };
        let sets_default = first_start.contains(&self.last_start[last]);
        let loads = self.last_start[..last].iter().filter(|assignment| !first_start.contains(assignment));
        match loads.max_by_key(|(assigned, _)| *assigned == variable) {
            Some((_, load)) if sets_default => {
                let reset = Explanation::ResetAtStart { variable, loaded_in: load.line };
                finding.after(reset, Some(Rc::clone(&self.last_start[last].1)))
            }
            _ => finding,
        }
    }

    fn forgotten(&self, step: &Transition<'_>, state: &State, elections: &Elections) -> Option<Finding> {
        let (term, now) = self.term.zip(state.term)?;
        if now < term {
            let found = step.finding(Kind::TermForgotten { term, now }, self.term_line.clone());
            let found = self.with_reset(Meaning::Term, found);
            let is_from_log = self.is_saved && now > 0 && state.end().term == Some(now);
            let load =
                self.last_start.iter().rfind(|(assigned, _)| is_from_log && *assigned == Meaning::Term);
            return Some(found.after(Explanation::TermFromLog, load.map(|(_, place)| Rc::clone(place))));
        }
        // In a later term the old vote no longer matters.
        let lacks_vote = self.has_vote && now == term && state.vote.is_none();
        if let Some(vote) = elections.votes.get(&(step.replica, term)).filter(|_| lacks_vote) {
            let found =
                step.finding(Kind::VoteForgotten { term, candidate: vote.candidate }, vote.place.clone());
            return Some(self.with_reset(Meaning::VotedFor, found));
        }
        let remaining = common_prefix(&self.entries, &state.log);
        let place = self.entry_lines.get(remaining).filter(|_| step.visibility.has(Need::LOG))?;
        let found = step.finding(Kind::LogForgotten { entry: remaining + 1 }, place.clone());
        // A line that only adds to the log cannot have emptied it.
        Some(if state.log.len() <= state.snapshot { self.with_reset(Meaning::Log, found) } else { found })
    }
}
