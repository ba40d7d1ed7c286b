//! The counts of a function's lines, and its last calls.

use crate::show::answer::AnswerEvent;
use crate::show::sites::{SiteId, SiteKind};
use crate::show::words::{times, values};

use super::draft::{Draft, EVENT_ROOM};

const CALLS: usize = 3;
const LINES: usize = 36;
const MAX_BLOCKERS: usize = 3;

pub fn answer(draft: &mut Draft<'_>, id: SiteId) {
    let Draft { code, counts, .. } = *draft;
    let (name, scope) = (&code.sites[id].text, counts.scope());
    let total = counts.total(id);

    if !counts.was_active(id) {
        draft.answer.summary = format!("{name} was never called{scope}.");
        if !draft.show_blockers(&[id], MAX_BLOCKERS) {
            draft.explain_idle(id);
        }
        return;
    }

    draft.answer.summary = match total {
        0 => format!("{name} was called earlier, and was still running{scope}."),
        _ => format!("{name} was called {}{scope}.", times(total)),
    };
    show_lines(draft, id);
    draft.list_last(calls(draft, id), total, "calls", CALLS);

    let mut idle = code.statements(id);
    idle.retain(|&statement| !counts.was_active(statement));
    let write = idle.iter().find(|&&statement| !code.sites[statement].writes.is_empty());
    if let Some(&statement) = write.or(idle.first()) {
        draft.suggest(&code.address(statement), "why that line never ran");
    }
}

/// A long function keeps its branches. The statements between them mostly repeat their counts.
fn show_lines(draft: &mut Draft<'_>, id: SiteId) {
    let code = draft.code;
    let function = &code.sites[id];
    let room = draft.limit.map_or(LINES, |limit| limit.max(LINES));
    let length = (function.last - function.line) as usize + 1;

    if length <= room {
        let numbers = Vec::from_iter(function.line..=function.last);
        draft.answer.excerpts.push(draft.counts.excerpt(id, &numbers));
        return;
    }

    let mut inside = code.surroundings(id);
    inside
        .retain(|&other| code.kind(other) != SiteKind::Test && code.outward(other).any(|outer| outer == id));
    inside.sort_by_cached_key(|&other| {
        let site = &code.sites[other];
        let is_branch = site.kind != SiteKind::Statement || site.exit.is_some();
        usize::from(!is_branch) + usize::from(!is_branch && site.writes.is_empty())
    });

    let numbers = Vec::from_iter(inside.iter().take(room).map(|&other| code.sites[other].line));
    let mut excerpt = draft.counts.excerpt(id, &numbers);
    excerpt.lines.retain(|line| numbers.contains(&(line.number as u32)));

    let hidden = length.saturating_sub(excerpt.lines.len());
    draft.leave_out(format!(
        "{hidden} of the function's lines are left out. Use --limit {length} to see them."
    ));
    draft.answer.excerpts.push(excerpt);
}

fn calls(draft: &Draft<'_>, id: SiteId) -> Vec<AnswerEvent> {
    let function = &draft.code.sites[id];
    let mut calls: Vec<(AnswerEvent, usize)> = Vec::new();

    for pass in &draft.facts.passes {
        let text = values(&pass.values, EVENT_ROOM);
        if pass.site == id && !pass.is_return {
            calls.push((draft.event(&pass.when, format!("{}({text})", function.text), None), pass.depth));
            continue;
        }

        let own =
            calls.iter_mut().rfind(|(call, depth)| call.when.step == pass.when.step && *depth == pass.depth);
        let Some((call, _)) = own else { continue };
        if !pass.is_return {
            call.text += &format!(" → line {}", draft.code.sites[pass.site].line);
        }

        // A function's end repeats the results of its return statement, and may add to them.
        if pass.is_return
            && let Some((before, results)) = call.text.rsplit_once(" → ")
            && text.starts_with(results)
        {
            call.text = format!("{before} → {text}");
        } else if !text.is_empty() && !call.text.ends_with(&text) {
            call.text += &format!(" → {text}");
        }
    }
    calls.into_iter().map(|(call, _)| call).collect()
}
