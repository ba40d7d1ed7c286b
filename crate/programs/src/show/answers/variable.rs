//! A variable's writes, and its assignments that never ran.

use std::collections::BTreeSet;

use crate::report::words::{counted, list};
use crate::show::answer::AnswerEvent;
use crate::show::facts::VariableWrite;
use crate::show::sites::SiteId;
use crate::show::words::{cut, times};

use super::draft::{Draft, EVENT_ROOM};

const ROWS: usize = 6;
const MAX_ASSIGNMENTS: usize = 12;
const MAX_BLOCKERS: usize = 2;

pub fn answer(draft: &mut Draft<'_>, name: &str) {
    let Draft { code, counts, facts, .. } = *draft;

    // A runtime may also find statements that write the variable under another name.
    let seen = facts.passes.iter().map(|pass| pass.site).filter(|&id| !code.sites[id].writes.is_empty());
    let writers = Vec::from_iter(BTreeSet::from_iter(seen.chain(code.writers(name))));
    let total = writers.iter().fold(0, |sum: u64, &id| sum.saturating_add(counts.total(id)));
    let idle = writers.iter().filter(|&&id| counts.total(id) == 0).count();

    let ran = if total == 0 { "never ran".into() } else { format!("ran {}", times(total)) };
    draft.answer.summary =
        format!("{name} has {}, which {ran}{}.", counted(writers.len(), "assignment"), counts.scope());
    if total > 0 && idle > 0 {
        draft.answer.summary += &format!(" {idle} of them never ran.");
    }

    show_assignments(draft, &writers);
    mention_locals(draft, name, &writers);
    // A list of writes leaves room for only one blocker.
    draft.show_blockers(&writers, if total == 0 { MAX_BLOCKERS } else { 1 });

    if facts.writes.is_empty() {
        let passes = code.nested(&facts.passes);
        let events = passes
            .iter()
            .map(|pass| draft.event(&pass.when, code.pass_text(pass, EVENT_ROOM), Some(pass.site)));
        draft.list_last(events.collect(), total, "writes", ROWS);
    } else {
        let events = Vec::from_iter(facts.writes.iter().map(|write| write_event(draft, write)));
        let total = facts.dropped.saturating_add(events.len() as u64);
        draft.list_last(events, total, "changes", ROWS);
    }
}

/// A field hides the local variables of its name.
fn mention_locals(draft: &mut Draft<'_>, name: &str, writers: &[SiteId]) {
    let code = draft.code;
    let mut locals = code.find(&|site| site.writes.iter().any(|path| path == name));
    locals.retain(|id| !writers.contains(id));
    if locals.is_empty() {
        return;
    }

    let places = list(locals.iter().take(MAX_ASSIGNMENTS).map(|&id| code.address(id)));
    draft.leave_out(format!("Only fields are counted. A variable named {name} is also set at {places}."));
}

pub fn write_event(draft: &Draft<'_>, write: &VariableWrite) -> AnswerEvent {
    let VariableWrite { when, site, name, before, value } = write;
    let text = match before {
        Some(before) => format!("{name}: {} → {}", cut(before, EVENT_ROOM / 2), cut(value, EVENT_ROOM / 2)),
        None => format!("{name} = {}", cut(value, EVENT_ROOM)),
    };
    draft.event(when, text, *site)
}

/// One excerpt for each file.
fn show_assignments(draft: &mut Draft<'_>, writers: &[SiteId]) {
    let code = draft.code;
    let room = draft.limit.map_or(MAX_ASSIGNMENTS, |limit| limit.max(MAX_ASSIGNMENTS));
    let (shown, rest) = writers.split_at(writers.len().min(room));
    if !rest.is_empty() {
        draft.leave_out(format!(
            "Only {room} assignments are shown. Use --limit {} to see all.",
            writers.len()
        ));
    }

    for file in BTreeSet::from_iter(shown.iter().map(|&id| code.sites[id].file.as_str())) {
        let own = Vec::from_iter(shown.iter().copied().filter(|&id| code.sites[id].file == file));
        let mut excerpt = draft.counts.excerpt(own[0], &[]);
        excerpt.place.function = None;

        for &id in &own {
            let Some(mut line) = draft.counts.excerpt(id, &[code.sites[id].line]).lines.pop() else {
                continue;
            };
            // The line may begin with a condition, which has another count.
            line.count = Some(draft.counts.total(id));
            line.note = code.place(id).function.map(|name| format!("in {name}"));
            excerpt.lines.push(line);
        }
        draft.answer.excerpts.push(excerpt);
    }
}
