//! How often a line ran and with which values, or what kept it from running.

use crate::show::sites::SiteId;
use crate::show::words::times;

use super::draft::{Draft, EVENT_ROOM};

const ROWS: usize = 6;
const MAX_BLOCKERS: usize = 3;

pub fn answer(draft: &mut Draft<'_>, id: SiteId) {
    let Draft { code, counts, facts, .. } = *draft;
    let (address, scope) = (code.address(id), counts.scope());
    let total = counts.total(id);

    draft.answer.summary = match total {
        0 if counts.was_active(id) => format!("{address} began earlier, and was still running{scope}."),
        0 => format!("{address} never ran{scope}."),
        _ => format!("{address} ran {}{scope}.", times(total)),
    };

    if !draft.show_blockers(&[id], MAX_BLOCKERS) {
        let mut numbers = counts.context(id);
        numbers.extend(code.body(id).next().map(|first| code.sites[first].line));

        let mut excerpt = counts.excerpt(id, &numbers);
        excerpt.facts = counts.details(id);
        draft.answer.excerpts.push(excerpt);
        draft.explain_idle(id);
    }

    let passes = code.nested(&facts.passes);
    let events = passes.iter().filter(|pass| pass.site == id).map(|pass| {
        let text = code.pass_text(pass, EVENT_ROOM);
        draft.event(&pass.when, if text.is_empty() { "ran".into() } else { text }, None)
    });
    draft.list_last(events.collect(), total, "passes", ROWS);
    draft.suggest_function_of(id);
}
