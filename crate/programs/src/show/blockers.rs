//! Finds what kept a statement from running: in its own function, or else in that function's callers.

use std::collections::{BTreeSet, VecDeque};

use crate::report::full::Excerpt;

use super::counts::Counts;
use super::sites::{SiteExit, SiteId, SiteKind};
use super::words::times;

const MAX_OTHER_CASES: usize = 3;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reason {
    /// The condition always had this outcome.
    Always(bool),
    /// This statement left the function or the loop first.
    Exit(SiteId),
    EmptyLoop,
    OtherCase,
    /// The statement began, and the next one never did.
    Unfinished,
    /// The statement mentions the function, and ran without a call.
    NoCall,
}

#[derive(Clone, Copy, Debug)]
pub struct Blocker {
    pub site: SiteId,
    pub reason: Reason,
    /// The statement that the question is about.
    pub target: SiteId,
    /// The target, or the call that leads to it from the blocker's function.
    pub skipped: SiteId,
}

impl Counts<'_> {
    /// The blockers of the targets that never ran. Those nearest to a target come first.
    pub fn blockers(&self, targets: &[SiteId]) -> Vec<Blocker> {
        let found = self.search(targets, &|id| self.idle_choosing_calls(id));
        if found.is_empty() { self.search(targets, &|_| None) } else { found }
    }

    /// The calls that would have chosen this site's branch, if neither they nor that branch ran.
    fn idle_choosing_calls(&self, id: SiteId) -> Option<Vec<SiteId>> {
        if self.with(self.code.sites[id].parent?, true) > 0 {
            return None;
        }
        self.code.choosing_calls(id).filter(|calls| calls.iter().all(|&call| !self.was_active(call)))
    }

    /// Where `calls_for` returns calls, the search goes on from those, and skips the rest of the site's function.
    fn search(&self, targets: &[SiteId], calls_for: &dyn Fn(SiteId) -> Option<Vec<SiteId>>) -> Vec<Blocker> {
        let code = self.code;
        let mut found: Vec<Blocker> = Vec::new();
        let mut seen = BTreeSet::new();
        let mut open = VecDeque::from_iter(targets.iter().map(|&target| (target, target, target)));

        while let Some((id, skipped, target)) = open.pop_front() {
            if self.was_active(id) || !seen.insert(id) {
                continue;
            }

            let parent = code.sites[id].parent;
            let mut reasons = Vec::new();
            if code.kind(id) == SiteKind::Function {
                for caller in code.callers(id).into_iter().chain(parent) {
                    open.push_back((caller, caller, target));
                    if self.total(caller) > 0 && code.kind(caller) != SiteKind::Function {
                        reasons.push((caller, Reason::NoCall));
                    }
                }
            } else if let Some(calls) = calls_for(id) {
                open.extend(calls.into_iter().map(|call| (call, call, target)));
            } else if let Some(parent) = parent {
                open.push_back((parent, skipped, target));
                reasons = self.inside(parent, id);
            }

            for (site, reason) in reasons {
                if found.iter().all(|known| known.site != site) {
                    found.push(Blocker { site, reason, target, skipped });
                }
            }
        }

        // A call that is matched by its name alone is the weakest evidence.
        if found.iter().any(|blocker| blocker.reason != Reason::NoCall) {
            found.retain(|blocker| blocker.reason != Reason::NoCall);
        }
        found
    }

    /// Why the program got from `parent` not as far as its child `id`. Empty if the parent did not run either.
    fn inside(&self, parent: SiteId, id: SiteId) -> Vec<(SiteId, Reason)> {
        let code = self.code;
        let is_else = code.sites[id].is_else;
        if !self.was_active(parent) {
            return Vec::new();
        }
        if code.kind(id) == SiteKind::Case {
            return vec![(id, Reason::OtherCase)];
        }

        let block = code.body(parent).filter(|&other| code.sites[other].is_else == is_else);
        let earlier = Vec::from_iter(block.filter(|&other| other < id && self.was_active(other)));
        if let Some(&last) = earlier.last() {
            if self.exits(last).is_empty() {
                return vec![(last, Reason::Unfinished)];
            }
            return earlier.iter().rev().flat_map(|&statement| self.exits(statement)).collect();
        }

        let reason = match code.kind(parent) {
            _ if self.total(parent) == 0 || self.with(parent, !is_else) > 0 => return Vec::new(),
            _ if self.with(parent, is_else) > 0 => Reason::Always(is_else),
            SiteKind::Loop if !is_else => Reason::EmptyLoop,
            SiteKind::If | SiteKind::Statement if !is_else => Reason::Unfinished,
            _ => return Vec::new(),
        };
        vec![(parent, reason)]
    }

    /// The exits that ran inside a statement and skipped what follows it, each under its condition.
    fn exits(&self, statement: SiteId) -> Vec<(SiteId, Reason)> {
        let code = self.code;
        let mut found = Vec::new();

        for id in code.statements(statement).into_iter().rev().filter(|&id| self.total(id) > 0) {
            let Some(exit) = code.sites[id].exit else { continue };
            let around = Vec::from_iter(code.outward(id).take_while(|&outer| outer >= statement));
            let stays_inside = around.iter().any(|&outer| match code.kind(outer) {
                SiteKind::Loop => exit != SiteExit::Return,
                SiteKind::Case => exit == SiteExit::Break,
                _ => false,
            });

            if !stays_inside {
                let condition = around.iter().find(|&&outer| code.kind(outer) == SiteKind::If);
                found.push((condition.copied().unwrap_or(id), Reason::Exit(id)));
            }
        }
        found
    }

    /// The nearest earlier statement that ran, and calls a function which sets a field that this condition reads.
    fn call_that_sets_input(&self, condition: SiteId) -> Option<SiteId> {
        let code = self.code;
        let read = code.paths_read(condition);
        let sets_input = |id: SiteId| code.written_field(id).is_some_and(|field| read.contains(&field));

        let statements = code.statements(code.function_of(condition)?);
        statements.into_iter().rfind(|&id| id < condition && self.total(id) > 0 && sets_input(id))
    }

    pub fn blocker_excerpt(&self, &Blocker { site, reason, target, skipped }: &Blocker) -> Excerpt {
        let code = self.code;
        let line = |id: SiteId| code.sites[id].line;
        let mut numbers = self.context(site);
        if code.function_of(skipped) == code.function_of(site) {
            numbers.push(line(skipped));
        }

        let why = match reason {
            Reason::Always(outcome) => {
                numbers.extend(self.call_that_sets_input(site).map(line));
                format!("The condition on line {} was never {}", line(site), !outcome)
            }
            Reason::Exit(exit) => {
                numbers.push(line(exit));
                format!("Line {} left early {}", line(exit), times(self.total(exit)))
            }
            Reason::EmptyLoop => format!("The loop on line {} never ran its body", line(site)),
            Reason::OtherCase => {
                let cases = code.sites[site].parent.into_iter().flat_map(|switch| code.body(switch));
                let chosen = cases.filter(|&case| code.kind(case) == SiteKind::Case && self.total(case) > 0);
                numbers.extend(chosen.take(MAX_OTHER_CASES).map(line));
                format!("The case on line {} was never chosen", line(site))
            }
            Reason::Unfinished => {
                numbers.extend(self.handlers_after(site).first().map(|&handler| line(handler)));
                format!("Line {} began, but the statement after it did not", line(site))
            }
            Reason::NoCall => format!("Line {} ran, but did not lead to a call", line(site)),
        };
        let function = code.place(target).function.map_or_default(|name| format!(" in {name}"));
        let route = match reason {
            _ if skipped == target => String::new(),
            Reason::NoCall => String::new(),
            _ => format!(", nor did the call on line {} that leads there", line(skipped)),
        };

        let scope = self.scope();
        let mut excerpt = self.excerpt(site, &numbers);
        excerpt.intro = Some(format!("{}{function} never ran{scope}{route}. {why}:", code.address(target)));
        excerpt.facts = self.details(site);
        excerpt
    }
}
