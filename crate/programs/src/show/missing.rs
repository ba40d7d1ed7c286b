//! The step that a report says is missing, and the excerpts that show why.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::engine::process::SourceLocation;
use crate::report::full::Excerpt;
use crate::report::words::list;

use super::blockers::{Blocker, Reason};
use super::counts::Counts;
use super::sites::{Code, Site, SiteId, SiteKind};
use super::words::times;

const MAX_EXCERPTS: usize = 3;
const MAX_SKIPPED_WRITES: usize = 6;

/// What should have happened.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum MissingStep {
    /// A write to this variable.
    Variable(String),
    /// A write that raises this variable. If an assignment ran, its value was too low.
    Rise(String),
    /// A call of this function.
    Call(String),
    /// A statement that makes a Go struct of this type.
    Literal(String),
    Place(SourceLocation),
    /// This line, reached through exactly its callers.
    Path(SourceLocation),
    /// Any of these sites.
    Sites(Vec<usize>),
    /// Replicas should have computed the same result, which a loop over a Go map can prevent.
    FixedOrder,
}

impl Code {
    /// In `if (ready) send();` this is the call.
    fn statement_at(&self, SourceLocation { file, line, .. }: &SourceLocation) -> Option<SiteId> {
        self.on_line(file, *line).pop().or_else(|| self.at_line(file, *line))
    }

    pub(super) fn sites_of(&self, missing: &MissingStep) -> Vec<SiteId> {
        match missing {
            MissingStep::Variable(name) | MissingStep::Rise(name) => self.writers(name),
            MissingStep::Call(name) => self.functions(name),
            MissingStep::Literal(name) => {
                let literal = format!("{name}{{");
                self.sites_where(&|site, text| site.kind == SiteKind::Statement && text.contains(&literal))
            }
            MissingStep::Place(place) => Vec::from_iter(self.at_line(&place.file, place.line)),
            MissingStep::Path(place) => {
                let frames = place.callers.iter().rev().chain([place]);
                frames.filter_map(|frame| self.statement_at(frame)).collect()
            }
            MissingStep::Sites(sites) => sites.iter().copied().filter(|&id| id < self.sites.len()).collect(),
            MissingStep::FixedOrder => self.find(&|site| site.kind == SiteKind::Loop),
        }
    }

    /// The statements of the functions with this name, and of all that they call.
    fn reached_from(&self, name: &str) -> BTreeSet<SiteId> {
        let mut all = BTreeSet::new();
        let mut open = self.functions(name);

        while let Some(function) = open.pop() {
            for id in self.statements(function) {
                if all.insert(id) {
                    open.extend(self.callees(id));
                }
            }
        }
        all
    }

    /// The first field that a statement writes, itself or in a function that it calls.
    pub(super) fn written_field(&self, id: SiteId) -> Option<&str> {
        let called = self.callees(id).into_iter().flat_map(|function| self.body(function));
        let mut paths = std::iter::once(id).chain(called).flat_map(|one| &self.sites[one].writes);
        paths.find(|path| path.contains('.')).map(String::as_str)
    }
}

impl Counts<'_> {
    /// With `inside`, only the conditions in that function and its callees count. Those in `except` never do.
    pub(super) fn explain(
        &self,
        missing: &MissingStep,
        inside: Option<&str>,
        except: Option<&str>,
    ) -> Vec<Excerpt> {
        let mut targets = self.code.sites_of(missing);
        if matches!(missing, MissingStep::Path(_)) {
            // The outer calls may have begun before the filter's time.
            let is_running =
                |&id: &SiteId| self.code.function_of(id).is_some_and(|function| self.was_active(function));
            targets.retain(|id| is_running(id) && !self.was_active(*id));
            targets.truncate(1);
        }

        let mut excerpts = match missing {
            MissingStep::FixedOrder => return self.unordered_loops(&targets),
            MissingStep::Rise(name) => self.writes_that_ran(name, &targets),
            _ => Vec::new(),
        };

        let mut blockers = self.blockers(&targets);
        blockers.retain(|one| except.is_none() || self.code.place(one.site).function.as_deref() != except);
        if matches!(missing, MissingStep::Call(_)) {
            // A line that has sent its RPC has done its part. The network may have dropped the request.
            blockers.retain(|blocker| blocker.reason != Reason::NoCall);
        }
        if let Some(reached) = inside.map(|name| self.code.reached_from(name)) {
            blockers.retain(|blocker| reached.contains(&blocker.site));
        }

        // An exit that is rare beside another one, as for a stale term, is not what keeps the cluster stuck.
        let exits = |blocker: &Blocker| {
            if let Reason::Exit(exit) = blocker.reason { Some(self.total(exit)) } else { None }
        };
        let most = blockers.iter().filter(|one| one.target == blockers[0].target).filter_map(exits).max();
        let nearest = blockers.first().map(|first| first.site);
        blockers.retain(|one| {
            Some(one.site) == nearest || exits(one).is_none_or(|own| Some(own.saturating_mul(10)) >= most)
        });

        for blocker in blockers.iter().take(MAX_EXCERPTS) {
            let mut excerpt = self.blocker_excerpt(blocker);
            if inside.is_some() {
                self.add_way_out(blocker, &mut excerpt);
                excerpt.facts.extend(self.last_message(blocker));
                excerpt.facts.extend(self.skipped_writes(blocker).filter(|_| excerpts.is_empty()));
            }
            excerpts.push(excerpt);
        }

        if excerpts.is_empty() && matches!(missing, MissingStep::Rise(_) | MissingStep::Literal(_)) {
            excerpts.extend(targets.iter().find_map(|&target| self.uncalled(target)));
        }

        excerpts.truncate(MAX_EXCERPTS);
        excerpts
    }

    /// Adds what a handler did before it left, such as the hints in its reply.
    fn add_way_out(&self, blocker: &Blocker, excerpt: &mut Excerpt) {
        const MAX_STATEMENTS: usize = 12;

        if !matches!(blocker.reason, Reason::Exit(_)) {
            return;
        }
        let ran = self.code.statements(blocker.site).into_iter().filter(|&id| self.total(id) > 0);

        let mut numbers = Vec::from_iter(excerpt.lines.iter().map(|line| line.number as u32));
        numbers.extend(ran.take(MAX_STATEMENTS).map(|id| self.code.sites[id].line));
        excerpt.lines = self.excerpt(blocker.site, &numbers).lines;
    }

    /// The tester and labrpc can only call a Go function whose name begins with a capital.
    fn uncalled(&self, target: SiteId) -> Option<Excerpt> {
        let code = self.code;
        let function = code.outward(target).last()?;
        let Site { text: name, file, .. } = &code.sites[function];

        let is_private = file.rsplit('.').next() == Some("go") && name.starts_with(char::is_lowercase);
        if !is_private || self.was_active(function) || !code.callers(function).is_empty() {
            return None;
        }

        let intro =
            format!("{} is in {name}, and no statement calls that function by name:", code.address(target));
        let numbers = [code.sites[function].line, code.sites[target].line];
        Some(Excerpt { intro: Some(intro), ..self.excerpt(function, &numbers) })
    }

    fn writes_that_ran(&self, name: &str, writers: &[SiteId]) -> Vec<Excerpt> {
        let excerpt = |&id: &SiteId| Excerpt {
            intro: Some(format!(
                "{} assigned {name} {}{}:",
                self.code.address(id),
                times(self.total(id)),
                self.scope()
            )),
            ..self.excerpt(id, &self.context(id))
        };
        writers.iter().filter(|&&id| self.total(id) > 0).map(excerpt).collect()
    }

    fn last_message(&self, blocker: &Blocker) -> Option<String> {
        let site = if let Reason::Exit(exit) = blocker.reason { exit } else { blocker.site };
        let when = &self.last(site, None)?.when;
        Some(format!("The last time, {} was handling {}.", when.replica, when.message.as_ref()?))
    }

    /// What else never ran in the rest of the blocker's function.
    fn skipped_writes(&self, blocker: &Blocker) -> Option<String> {
        let code = self.code;
        let mut later = code.statements(code.function_of(blocker.site)?);
        later.retain(|&id| id > blocker.skipped && self.total(id) == 0);

        let describe =
            |&id: &SiteId| Some(format!("{} (line {})", code.written_field(id)?, code.sites[id].line));
        let writes = Vec::from_iter(later.iter().filter_map(describe).take(MAX_SKIPPED_WRITES));
        (!writes.is_empty())
            .then(|| format!("The function never got to its writes to {} either.", list(writes)))
    }

    /// A loop that appends or leaves early keeps the order in its result, so those come first.
    fn unordered_loops(&self, loops: &[SiteId]) -> Vec<Excerpt> {
        let code = self.code;
        let keeps_order = |&id: &SiteId| {
            let mut sites = code.statements(id).into_iter().map(|inner| &code.sites[inner]);
            sites.any(|site| site.exit.is_some() || site.calls.iter().any(|name| name == "append"))
        };
        let mut found = Vec::from_iter(loops.iter().copied().filter(|&id| self.is_unordered(id)));
        found.sort_by_cached_key(|id| !keeps_order(id));

        let excerpt = |&id: &SiteId| {
            let lines = code.statements(id).into_iter().take(8).map(|inner| code.sites[inner].line);
            Excerpt {
                intro: Some("This loop ran over a map with several keys, so its order was random. That is harmless if no result depends on the order:".into()),
                ..self.excerpt(id, &Vec::from_iter(lines))
            }
        };
        let mut excerpts = Vec::from_iter(found.iter().take(MAX_EXCERPTS).map(excerpt));

        if let Some(last) = excerpts.last_mut().filter(|_| found.len() > MAX_EXCERPTS) {
            let others = found[MAX_EXCERPTS..].iter().map(|&id| code.address(id));
            last.facts.push(format!("The order was also random at {}.", list(others)));
        }
        excerpts
    }
}
