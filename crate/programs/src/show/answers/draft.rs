//! An answer while it is being built, with the parts that several kinds of answer share.

use crate::report::words::list;
use crate::show::answer::{AnswerEvent, RunAnswer};
use crate::show::counts::Counts;
use crate::show::facts::{ReplayFacts, RunFilter, When};
use crate::show::sites::{Code, SiteId};
use crate::show::words::{ask_state, ask_step, cut, number, time};

/// How many characters an event has for its values.
pub const EVENT_ROOM: usize = 200;
pub const SEE_MORE: &str = "Use --replica, --from, --to or --limit to see them.";

const MAX_NEXT: usize = 3;

pub struct Draft<'a> {
    pub code: &'a Code,
    pub facts: &'a ReplayFacts,
    pub counts: &'a Counts<'a>,
    pub filter: &'a RunFilter,
    pub limit: Option<usize>,
    pub answer: RunAnswer,
}

impl Draft<'_> {
    pub fn event(&self, when: &When, text: String, site: Option<SiteId>) -> AnswerEvent {
        let message = when.message.as_ref().map(|message| cut(message, EVENT_ROOM));
        AnswerEvent {
            when: When { message, ..when.clone() },
            text,
            place: site.map(|id| self.code.place(id)),
        }
    }

    /// Lists the last events, and folds a replica's repeated ones. `total` includes those that the replay dropped.
    pub fn list_last(&mut self, events: Vec<AnswerEvent>, total: u64, plural: &str, usual_rows: usize) {
        let rows = self.limit.unwrap_or(usual_rows);
        // Newest first, each with its number of repeats and the time of the earliest.
        let mut groups: Vec<(AnswerEvent, u64, u64)> = Vec::new();
        let mut covered = 0;

        for event in events.into_iter().rev() {
            let is_full = groups.len() == rows;
            let later = groups.iter_mut().rfind(|(later, ..)| later.when.replica == event.when.replica);
            match later {
                Some((later, repeats, since))
                    if self.limit.is_none() && later.text == event.text && later.place == event.place =>
                {
                    *repeats += 1;
                    *since = event.when.at;
                }
                _ if is_full => break,
                _ => groups.push((event, 0, 0)),
            }
            covered += 1;
        }

        let Some((last, ..)) = groups.first() else { return };
        self.answer.next.push(ask_step(last.when.step, "the last of these steps, line by line"));
        self.answer.heading = format!("The {plural}");
        if total > covered {
            self.answer.heading = format!("The last {plural}");
            self.leave_out(format!("Other {plural} are left out ({}). {SEE_MORE}", number(total - covered)));
        }

        for (mut event, repeats, since) in groups.into_iter().rev() {
            if repeats > 0 {
                event.text += &format!(" (and {} more like it since {})", number(repeats), time(since));
            }
            self.answer.events.push(event);
        }
    }

    /// Shows what kept these sites from running. Returns whether anything did.
    pub fn show_blockers(&mut self, targets: &[SiteId], usual: usize) -> bool {
        let all = self.counts.blockers(targets);
        let (shown, rest) = all.split_at(all.len().min(usual));

        for blocker in shown {
            self.answer.excerpts.push(self.counts.blocker_excerpt(blocker));
        }
        if !rest.is_empty() {
            let places = list(rest.iter().map(|blocker| self.code.address(blocker.site)));
            self.leave_out(format!("Also in the way, and not shown: {places}."));
        }

        let Some(first) = shown.first() else { return false };
        if let Some(last) = self.counts.last(first.site, None) {
            self.suggest(&self.code.address(first.site), "the values at the line that was in the way");
            self.answer.next.push(ask_step(last.when.step, "the last step that got there, line by line"));
        }
        true
    }

    /// For a site that never ran, although nothing was in its way.
    pub fn explain_idle(&mut self, id: SiteId) {
        let Some(function) = self.code.function_of(id).filter(|&one| !self.counts.was_active(one)) else {
            return;
        };
        let name = &self.code.sites[function].text;
        let callers = self.code.callers(function);

        self.answer.summary += &if callers.is_empty() {
            format!(" No line of {name} ran, and no statement in your code calls it by name.")
        } else {
            let places = list(callers.iter().map(|&caller| self.code.address(caller)));
            format!(" No line of {name} ran, and neither did its calls at {places}.")
        };
    }

    pub fn leave_out(&mut self, sentence: String) {
        self.answer.left_out.push(sentence);
    }

    /// Adds a next question with the same filter.
    pub fn suggest(&mut self, what: &str, about: &str) {
        self.answer.next.push(self.filter.ask(what, about));
    }

    pub fn suggest_function_of(&mut self, id: SiteId) {
        let Some(function) = self.code.function_of(id) else { return };
        let name = &self.code.sites[function].text;
        let what = self.code.unique_name(function);
        self.suggest(&what, &format!("counts for each line of {name}"));
    }

    pub fn finish(mut self) -> RunAnswer {
        if self.answer.table.is_empty() {
            let last = self.answer.events.last().map(|event| event.when.at);
            let end = self.code.end;
            self.answer.next.push(ask_state(last.or(self.filter.to).map_or(end, |at| at.min(end))));
        }

        self.answer.next.dedup_by(|one, other| one.about == other.about || one.arguments == other.arguments);
        self.answer.next.truncate(MAX_NEXT);
        self.answer.left_out.extend(self.facts.notes.iter().cloned());
        self.answer
    }
}
