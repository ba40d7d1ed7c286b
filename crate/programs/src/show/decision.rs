//! Follows a message back to the conditions that decided it, through local variables, helpers and callers.

use std::collections::BTreeSet;

use crate::engine::process::SourceLocation;
use crate::report::full::Excerpt;

use super::counts::Counts;
use super::sites::{Code, SiteExit, SiteId, SiteKind};

const MAX_CALLERS: usize = 2;
const MAX_STATEMENTS: usize = 14;
const MAX_OTHER_FUNCTIONS: usize = 2;

impl Code {
    /// The statement at a place, and the nearest calls that led to it.
    fn stack(&self, place: &SourceLocation) -> Vec<SiteId> {
        let frames = std::iter::once(place).chain(place.callers.iter().take(MAX_CALLERS));
        frames.filter_map(|frame| self.at_line(&frame.file, frame.line)).collect()
    }

    /// The sites that [`Counts::add_decision`] needs.
    pub(super) fn sites_of_decision(&self, place: &SourceLocation) -> BTreeSet<SiteId> {
        let uses_result = |&id: &SiteId| {
            let site = &self.sites[id];
            site.kind == SiteKind::If || site.exit.is_some() || !site.writes.is_empty()
        };

        let mut all = BTreeSet::from_iter(self.stack(place).into_iter().flat_map(|id| self.surroundings(id)));
        for _ in 0..MAX_OTHER_FUNCTIONS {
            let helpers =
                Vec::from_iter(all.iter().copied().filter(uses_result).flat_map(|id| self.callees(id)));
            all.extend(helpers.into_iter().flat_map(|helper| self.surroundings(helper)));
        }
        all
    }

    /// The earlier statements of its function that set a variable which a statement mentions, the nearest first.
    pub(super) fn definitions(&self, id: SiteId) -> Vec<SiteId> {
        let is_mentioned = |path: &String| {
            let variable = path.split('.').next().unwrap_or(path);
            !["self", "this"].contains(&variable) && self.sites[id].calls.iter().any(|name| name == variable)
        };

        let mut earlier = self.function_of(id).map_or_default(|function| self.statements(function));
        earlier.retain(|&other| other < id && self.sites[other].writes.iter().any(is_mentioned));
        earlier.reverse();
        earlier
    }
}

/// The statements that have decided something in one step.
struct Decision<'a> {
    counts: &'a Counts<'a>,
    step: u64,
    statements: Vec<SiteId>,
}

impl Decision<'_> {
    fn has_run(&self, id: SiteId) -> bool {
        self.counts.last(id, None).is_some_and(|last| last.when.step == self.step)
    }

    /// Whether a statement is a condition, or has true or false as its result.
    fn decides(&self, id: SiteId) -> bool {
        let has_truth = self.counts.last(id, None).is_some_and(|last| last.truth().is_some());
        self.has_run(id) && (has_truth || !self.counts.code.tests_of(id).is_empty())
    }

    /// The nearest condition around a site that ran. The site itself may have been skipped.
    fn condition_around(&self, id: SiteId) -> Option<SiteId> {
        let code = self.counts.code;
        code.outward(id).skip(1).find(|&outer| code.kind(outer) == SiteKind::If && self.has_run(outer))
    }

    /// The condition that let a statement run: that of an exit which was not taken before it, or else the one around it.
    fn condition_before(&self, id: SiteId) -> Option<SiteId> {
        let code = self.counts.code;
        let siblings = code.body(code.sites[id].parent?).filter(|&other| other < id && self.has_run(other));
        let exits = siblings
            .flat_map(|other| code.statements(other))
            .filter(|&inner| code.sites[inner].exit.is_some());

        exits.max().and_then(|exit| self.condition_around(exit)).or_else(|| self.condition_around(id))
    }

    /// The `return` that a helper took. Empty if several calls took different ones.
    fn result_of(&self, helper: SiteId) -> Vec<SiteId> {
        let code = self.counts.code;
        let mut returns = code.statements(helper);
        returns.retain(|&id| code.sites[id].exit == Some(SiteExit::Return) && self.decides(id));
        if returns.len() == 1 { returns } else { Vec::new() }
    }

    /// What a statement's outcome depends on. The message itself may be any value, so `is_send` follows all variables.
    fn inputs(&self, id: SiteId, is_send: bool) -> Vec<SiteId> {
        let code = self.counts.code;
        let definitions = code.definitions(id);
        let mut inputs = Vec::new();

        for &definition in &definitions {
            let sets_flag = |&other: &SiteId| {
                self.decides(other) && code.sites[other].writes == code.sites[definition].writes
            };
            if definitions.iter().any(sets_flag) || (is_send && self.has_run(definition)) {
                inputs.extend(self.has_run(definition).then_some(definition));
                inputs.extend(self.condition_around(definition));
            } else if self.decides(id)
                && self.has_run(definition)
                && self.counts.note(definition, None).is_some()
            {
                // This says where a compared value came from.
                inputs.push(definition);
            }
        }

        let is_constant_result = code.sites[id].exit.is_some() && code.tests_of(id).is_empty();
        if is_send || (is_constant_result && inputs.is_empty()) {
            inputs.extend(self.condition_before(id));
        }
        if self.decides(id) {
            inputs.extend(code.callees(id).into_iter().flat_map(|helper| self.result_of(helper)));
        }
        inputs
    }

    /// An excerpt fills short gaps, and the values of a skipped line there belong to another message.
    fn excerpt(&self, marked: SiteId, numbers: &[u32]) -> Excerpt {
        let mut excerpt = self.counts.excerpt(marked, numbers);

        for line in excerpt.lines.iter_mut().filter(|line| line.count > Some(0)) {
            let number = line.number as u32;
            let sites = self.counts.code.find(&|site| site.line == number && site.file == excerpt.place.file);
            if !sites.into_iter().any(|id| self.has_run(id)) {
                line.note = Some("not in that step".into());
            }
        }
        excerpt
    }

    fn follow(&mut self, send: SiteId) {
        let mut done = self.statements.len();
        self.statements.push(send);

        while let Some(&id) = self.statements.get(done) {
            for input in self.inputs(id, id == send) {
                if !self.statements.contains(&input) && self.statements.len() < MAX_STATEMENTS {
                    self.statements.push(input);
                }
            }
            done += 1;
        }
    }

    /// Whether the function of `send` only does what its caller has decided.
    fn is_up_to_caller(&self, send: SiteId) -> bool {
        let call = self.counts.code.function_of(send).and_then(|function| self.counts.last(function, None));
        let gets_flag =
            call.is_some_and(|call| call.values.iter().any(|(_, text)| text.eq_ignore_ascii_case("false")));
        gets_flag || !self.statements.iter().any(|&id| id != send && self.decides(id))
    }
}

impl Counts<'_> {
    /// Adds the deciding lines to the excerpt of a send, and returns those of other functions.
    /// The counts must end with the step of that send.
    pub(super) fn add_decision(&self, marked: &mut Excerpt, step: u64) -> Vec<Excerpt> {
        let code = self.code;
        let stack = code.stack(&marked.place);
        let mut decision = Decision { counts: self, step, statements: Vec::new() };
        for &send in &stack {
            decision.follow(send);
            if !decision.is_up_to_caller(send) {
                break;
            }
        }

        let mut by_function: Vec<Vec<SiteId>> = Vec::new();
        for &id in &decision.statements {
            match by_function.iter_mut().find(|known| code.function_of(known[0]) == code.function_of(id)) {
                Some(known) => known.push(id),
                None => by_function.push(vec![id]),
            }
        }
        let Some((own, others)) = by_function.split_first() else { return Vec::new() };

        let lines_of = |sites: &[SiteId]| Vec::from_iter(sites.iter().flat_map(|&id| code.head_lines(id)));
        let conditions = code.outward(own[0]).filter(|&outer| code.kind(outer) == SiteKind::If);
        let mut numbers = lines_of(own);
        numbers.extend(conditions.take(Code::MAX_CONDITIONS).map(|outer| code.sites[outer].line));
        if own.len() > 1 {
            marked.lines = decision.excerpt(own[0], &numbers).lines;
        }

        let excerpt_of = |sites: &Vec<SiteId>| {
            let function = code.place(sites[0]).function.unwrap_or_else(|| "the program".into());
            let action = if stack.contains(&sites[0]) { "made the call" } else { "returned" };
            let intro = format!("In that step, {function} {action} here:");
            Excerpt { intro: Some(intro), ..decision.excerpt(sites[0], &lines_of(sites)) }
        };
        let deciding = others.iter().filter(|sites| sites.iter().any(|&id| decision.decides(id)));
        deciding.take(MAX_OTHER_FUNCTIONS).map(excerpt_of).collect()
    }
}
