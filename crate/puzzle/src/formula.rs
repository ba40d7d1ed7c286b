//! The model of `history` as a formula for a SAT solver.

use batsat::{Callbacks, ClauseKind, Lit, Solver, SolverInterface, SolverOpts, lbool};

use super::drawing::{Puzzle, PuzzleLeader};
use super::history::HistoryStep;
use super::logs::{Log, quorum};

/// The term that stands for an empty slot.
pub const EMPTY: u8 = 0;

/// The result of one search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SolverOutcome {
    Found,
    Impossible,
    GaveUp,
}

/// How far a search looks.
#[derive(Clone, Copy, Debug)]
pub struct Bounds {
    pub last_term: u8,
    /// The length of the longest log.
    pub entries: usize,
    /// The work after which all searches in one formula give up. Counting conflicts, not time, gives the same answer
    /// on every machine.
    pub conflicts: u64,
}

/// Stops the solver when it has used up its conflicts.
struct Budget(u64);

impl Callbacks for Budget {
    fn on_new_clause(&mut self, _: &[Lit], kind: ClauseKind) {
        if matches!(kind, ClauseKind::Learnt) {
            self.0 = self.0.saturating_sub(1);
        }
    }

    fn stop(&self) -> bool {
        self.0 == 0
    }
}

/// A log: `[slot][term]` is true if the slot holds an entry of that term. Slots count from 0.
type Slots = Vec<Vec<Lit>>;

/// The variables of one term.
struct Term {
    number: u8,
    /// Whether it has a leader.
    active: Lit,
    /// Whether its leader needs a majority. Searches assume so, except to find out which election is to blame.
    fair: Lit,
    leads: Vec<Lit>,
    votes: Vec<Lit>,
    changes: Vec<Lit>,
    /// Its leader's log, with the new entries.
    leader_log: Slots,
    /// The replicas' logs at its end.
    logs: Vec<Slots>,
}

pub struct Formula {
    solver: Solver<Budget>,
    /// A literal that is always true.
    yes: Lit,
    bounds: Bounds,
    /// The term at whose end the logs are `start`.
    start_term: u8,
    start: Vec<Slots>,
    /// The terms after `start_term` that may have a leader.
    terms: Vec<Term>,
}

impl Formula {
    /// All histories from empty logs on. A leader writes an entry only if `may_write(slot, term)`.
    pub fn from_empty(puzzle: &Puzzle, bounds: Bounds, may_write: impl Fn(usize, u8) -> bool) -> Self {
        Self::new(puzzle, &vec![Log::new(); puzzle.size()], 0, bounds, may_write)
    }

    /// All histories that go on from the logs `start` at the end of `start_term`.
    pub fn new(
        puzzle: &Puzzle,
        start: &[Log],
        start_term: u8,
        bounds: Bounds,
        may_write: impl Fn(usize, u8) -> bool,
    ) -> Self {
        let mut solver = Solver::new(SolverOpts::default(), Budget(bounds.conflicts));
        let yes = Lit::new(solver.new_var_default(), true);
        solver.add_clause_reuse(&mut vec![yes]);
        let constant = |log: &Log, slot: usize| {
            let held = log.get(slot).copied().unwrap_or(EMPTY);
            (0..=bounds.last_term).map(|term| if term == held { yes } else { !yes }).collect()
        };
        let slots = start.iter().map(|log| (0..bounds.entries).map(|slot| constant(log, slot)).collect());
        let mut formula = Self { solver, yes, bounds, start_term, start: slots.collect(), terms: Vec::new() };

        // For each slot, the terms that it can hold by now. All others need no variables.
        let mut choices = vec![vec![EMPTY]; bounds.entries];
        for (slot, &term) in start.iter().flat_map(|log| log.iter().enumerate()) {
            if !choices[slot].contains(&term) {
                choices[slot].push(term);
            }
        }
        for term in (start_term + 1..=bounds.last_term).filter(|&term| puzzle.is_searched(term)) {
            for slot in (0..bounds.entries).filter(|&slot| may_write(slot, term)) {
                choices[slot].push(term);
            }
            formula.add_term(term, &choices);
        }
        formula
    }

    fn fresh(&mut self) -> Lit {
        Lit::new(self.solver.new_var_default(), true)
    }

    fn several(&mut self, count: usize) -> Vec<Lit> {
        (0..count).map(|_| self.fresh()).collect()
    }

    /// Requires one of the literals to be true.
    pub fn add(&mut self, clause: &[Lit]) {
        if !clause.contains(&self.yes) {
            self.solver.add_clause_reuse(&mut clause.to_vec());
        }
    }

    fn at_most_one(&mut self, literals: &[Lit]) {
        for (nth, &one) in literals.iter().enumerate() {
            for &other in &literals[..nth] {
                self.add(&[!one, !other]);
            }
        }
    }

    /// A log without gaps, in which each slot is empty or holds one of its choices.
    fn fresh_log(&mut self, choices: &[Vec<u8>]) -> Slots {
        let mut log: Slots = Vec::new();
        for terms in choices {
            let mut slot = vec![!self.yes; usize::from(self.bounds.last_term) + 1];
            let mut held = self.several(terms.len());
            // The solver first tries false for each variable, and short logs are the better guess.
            held[0] = !held[0];
            for (&term, &literal) in terms.iter().zip(&held) {
                slot[usize::from(term)] = literal;
            }
            self.add(&held);
            for &entry in &held[1..] {
                self.add(&[!held[0], !entry]);
            }
            if let Some(before) = log.last() {
                self.add(&[!before[0], slot[0]]);
            }
            log.push(slot);
        }
        log
    }

    fn add_term(&mut self, term: u8, choices: &[Vec<u8>]) {
        let replicas = self.start.len();
        let before = self.logs_after(term - 1).to_vec();
        let now = Term {
            number: term,
            active: self.fresh(),
            fair: self.fresh(),
            leads: self.several(replicas),
            votes: self.several(replicas),
            changes: self.several(replicas),
            leader_log: self.fresh_log(choices),
            logs: (0..replicas).map(|_| self.fresh_log(choices)).collect(),
        };
        self.add_election(term, &now, &before, choices);
        self.add_leader_log(term, &now, &before, choices);
        for (replica, before) in before.iter().enumerate() {
            self.add_follower(&now, replica, before, choices);
        }
        self.terms.push(now);
        self.add_log_matching(term, choices);
    }

    /// §5.2, §5.4.1: a majority elects at most one leader, which is at least as up to date as each voter.
    fn add_election(&mut self, term: u8, now: &Term, before: &[Slots], choices: &[Vec<u8>]) {
        self.at_most_one(&now.leads);
        self.add(&[&[!now.active], &now.leads[..]].concat());
        for &leads in &now.leads {
            self.add(&[!leads, now.active]);
        }
        // A majority votes if every set that is large enough to block an election contains a voter.
        let replicas = before.len();
        let blocking = replicas - quorum(replicas) + 1;
        for set in (0..1_usize << replicas).filter(|set| set.count_ones() as usize == blocking) {
            let votes =
                (0..replicas).filter(|replica| set >> replica & 1 == 1).map(|replica| now.votes[replica]);
            let clause: Vec<Lit> = votes.chain([!now.active, !now.fair]).collect();
            self.add(&clause);
        }
        // For each entry of a voter, the leader has that entry or one from a later term. `later[x]` is true only if the
        // leader was elected with an entry from a term after x.
        let mut later = vec![!self.yes; usize::from(term)];
        for old in (2..usize::from(term)).rev() {
            later[old - 1] = self.fresh();
            let entries = now.leader_log.iter().map(|slot| slot[old]);
            let clause: Vec<Lit> = entries.chain([!later[old - 1], later[old]]).collect();
            self.add(&clause);
        }
        for (log, &votes) in before.iter().zip(&now.votes) {
            for (slot, old) in entries(choices).filter(|&(_, old)| old < usize::from(term)) {
                self.add(&[!votes, !log[slot][old], now.leader_log[slot][old], later[old]]);
            }
        }
    }

    /// The leader keeps its log, and appends entries of its own term.
    fn add_leader_log(&mut self, term: u8, now: &Term, before: &[Slots], choices: &[Vec<u8>]) {
        for (slot, terms) in choices.iter().enumerate() {
            let own = &now.leader_log[slot];
            let held: Vec<Lit> = terms[1..].iter().map(|&term| own[usize::from(term)]).collect();
            self.at_most_one(&held);
            self.add(&[now.active, own[0]]);
            for (replica, &leads) in now.leads.iter().enumerate() {
                let (old, new) = (&before[replica][slot], &now.logs[replica][slot]);
                self.add(&[!leads, !old[0], own[0], own[usize::from(term)]]);
                for held in terms.iter().map(|&term| usize::from(term)) {
                    self.add(&[!leads, !own[held], new[held]]);
                    if held != 0 {
                        self.add(&[!leads, !old[held], own[held]]);
                    }
                }
            }
        }
    }

    /// §5.3: a log stays as it is, or becomes a prefix of the leader's with at least one entry that it lacked.
    fn add_follower(&mut self, now: &Term, replica: usize, before: &Slots, choices: &[Vec<u8>]) {
        let changes = now.changes[replica];
        let is_new = self.several(choices.len());
        self.add(&[!changes, now.active]);
        self.add(&[&[!changes], &is_new[..]].concat());
        for (slot, terms) in choices.iter().enumerate() {
            let (old, new) = (&before[slot], &now.logs[replica][slot]);
            self.add(&[!is_new[slot], !new[0]]);
            for held in terms.iter().map(|&term| usize::from(term)) {
                self.add(&[changes, !old[held], new[held]]);
                self.add(&[changes, old[held], !new[held]]);
                if held != 0 {
                    self.add(&[!is_new[slot], !old[held], !new[held]]);
                    self.add(&[!changes, !new[held], now.leader_log[slot][held]]);
                }
            }
        }
    }

    /// Log Matching follows from the other clauses. Stating it saves the solver from finding that out.
    fn add_log_matching(&mut self, term: u8, choices: &[Vec<u8>]) {
        let now = self.term(term);
        let mut clauses = Vec::new();
        for (slot, written) in entries(choices).filter(|&(_, written)| written > self.start_term.into()) {
            let origin = &self.term(written as u8).leader_log;
            for log in now.logs.iter().chain([&now.leader_log]) {
                clauses.push([!log[slot][written], origin[slot][written], !self.yes]);
            }
            if slot > 0 && written < usize::from(term) {
                let own = &now.leader_log;
                for previous in choices[slot - 1].iter().map(|&previous| usize::from(previous)) {
                    clauses.push([!own[slot][written], !origin[slot - 1][previous], own[slot - 1][previous]]);
                }
            }
        }
        for clause in clauses {
            self.add(&clause);
        }
    }

    fn term(&self, term: u8) -> &Term {
        &self.terms[self.terms.partition_point(|earlier| earlier.number < term)]
    }

    fn logs_after(&self, term: u8) -> &[Slots] {
        self.terms.iter().rfind(|last| last.number <= term).map_or(&self.start, |last| &last.logs)
    }

    /// True if `term` has a leader.
    pub fn active(&self, term: u8) -> Lit {
        self.term(term).active
    }

    /// True if the replica has an entry of term `held` at `index` when `term` ends.
    pub fn holds(&self, term: u8, replica: usize, index: usize, held: u8) -> Lit {
        self.logs_after(term)[replica][index - 1][usize::from(held)]
    }

    /// True if the leader of `term` has the last of these entries.
    pub fn leader_has(&self, term: u8, prefix: &[u8]) -> Lit {
        let slot = prefix.len() - 1;
        self.term(term).leader_log[slot][usize::from(prefix[slot])]
    }

    /// A literal that makes this replica the leader of its term, and keeps it out of later terms up to `until`.
    pub fn named_leader(&mut self, PuzzleLeader { replica, term }: PuzzleLeader, until: u8) -> Lit {
        let named = self.fresh();
        self.add(&[!named, self.term(term).leads[replica]]);
        let later = self.terms.iter().filter(|later| (term + 1..=until).contains(&later.number));
        let parts: Vec<Lit> = later
            .flat_map(|later| [later.leads[replica], later.votes[replica], later.changes[replica]])
            .collect();
        for part in parts {
            self.add(&[!named, !part]);
        }
        named
    }

    /// These terms are interchangeable, because no drawn entry is from one of them. So it is enough to try the histories
    /// in which those with a leader come first in this order.
    pub fn use_in_order(&mut self, terms: impl Iterator<Item = u8>) {
        let active: Vec<Lit> = terms.map(|term| self.active(term)).collect();
        for pair in active.windows(2) {
            self.add(&[pair[0], !pair[1]]);
        }
    }

    /// Searches for a history in which all of `assumed` is true.
    pub fn solve(&mut self, assumed: &[Lit]) -> SolverOutcome {
        self.solve_without_election(None, assumed)
    }

    /// Like `solve`, but the leader of the term `exempt` needs no votes.
    pub fn solve_without_election(&mut self, exempt: Option<u8>, assumed: &[Lit]) -> SolverOutcome {
        let terms = self.terms.iter().filter(|term| Some(term.number) != exempt);
        let all: Vec<Lit> = terms.map(|term| term.fair).chain(assumed.iter().copied()).collect();
        let result = self.solver.solve_limited(&all);
        if result == lbool::TRUE {
            SolverOutcome::Found
        } else if result == lbool::FALSE {
            SolverOutcome::Impossible
        } else {
            SolverOutcome::GaveUp
        }
    }

    /// After a search that was impossible: whether the proof used this assumption.
    pub fn was_needed(&self, assumed: Lit) -> bool {
        self.solver.unsat_core().contains(&!assumed)
    }

    /// After a search that found a history: whether the literal is true in it.
    pub fn is_true(&self, literal: Lit) -> bool {
        self.solver.value_lit(literal) == lbool::TRUE
    }

    /// After a search that found a history: its terms that have a leader.
    pub fn steps(&self) -> Vec<HistoryStep> {
        let length = |log: &Slots| log.iter().take_while(|slot| !self.is_true(slot[0])).count();
        let step = |now: &Term| {
            let term = now.number;
            let leader = now.leads.iter().position(|&leads| self.is_true(leads))?;
            let appends = length(&now.leader_log) - length(&self.logs_after(term - 1)[leader]);
            let followers =
                (0..now.logs.len()).filter(|&one| one != leader && self.is_true(now.changes[one]));
            let copies = followers.map(|follower| (follower, length(&now.logs[follower]))).collect();
            Some(HistoryStep { term, leader, appends, copies })
        };
        self.terms.iter().filter_map(step).collect()
    }
}

/// Every slot and term that an entry can have.
fn entries(choices: &[Vec<u8>]) -> impl Iterator<Item = (usize, usize)> {
    let slots = choices.iter().enumerate();
    slots.flat_map(|(slot, terms)| terms[1..].iter().map(move |&term| (slot, usize::from(term))))
}
