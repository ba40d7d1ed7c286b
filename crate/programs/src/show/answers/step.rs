//! One step, line by line.

use std::collections::BTreeSet;

use crate::report::words::counted;
use crate::show::answer::WalkRow;
use crate::show::facts::SitePass;
use crate::show::sites::SiteKind;
use crate::show::words::{LONGEST_VALUE, ask_state, cut, number, time};

use super::draft::{Draft, EVENT_ROOM};
use super::folding::{Fold, fold};
use super::variable::write_event;

const ROWS: usize = 30;
const EFFECTS: usize = 4;
const LONGEST_LINE: usize = 100;

pub fn answer(draft: &mut Draft<'_>, step: u64) {
    let Draft { code, facts, .. } = *draft;
    let mut passes = code.nested(&facts.passes);
    passes.retain(|pass| !pass.is_return || !pass.values.is_empty());

    let Some(SitePass { when, .. }) = passes.first() else {
        draft.answer.summary = format!("None of your code ran in step @{step}, or the run has no such step.");
        return;
    };
    let replica = if when.replica.is_empty() { String::new() } else { format!(" on {}", when.replica) };
    let message = when.message.as_ref().map(|text| format!(", with {}", cut(text, 2 * EVENT_ROOM)));
    draft.answer.summary =
        format!("Step @{step} began{replica} at {}{}.", time(when.at), message.unwrap_or_default());
    if let Some(error) = facts.errors.first() {
        draft.answer.summary += &format!(" In this step, the program {}.", cut(error, 2 * EVENT_ROOM));
    }

    show_walk(draft, &without_repeated_values(&passes));
    show_effects(draft);
    if facts.dropped > 0 {
        draft.leave_out(format!(
            "The step went on for {} more passes, which were not recorded.",
            number(facts.dropped)
        ));
    }

    let is_shown = |pass: &&SitePass| {
        let place = Some(code.place(pass.site));
        draft.answer.walk.iter().any(|row| row.place == place)
    };
    let conditions = passes.iter().filter(|pass| code.kind(pass.site) == SiteKind::If).filter(is_shown);
    if let Some(deepest) = conditions.max_by_key(|pass| pass.depth) {
        draft.suggest(&code.address(deepest.site), "that condition in other steps");
        draft.suggest_function_of(deepest.site);
    }
    draft.answer.next.push(ask_state(when.at));
}

/// A message is passed from call to call, and its text would fill the walk.
fn without_repeated_values(passes: &[SitePass]) -> Vec<SitePass> {
    let mut seen = BTreeSet::new();
    let mut passes = passes.to_vec();
    for pass in &mut passes {
        pass.values.retain(|value| value.1.len() <= LONGEST_VALUE || seen.insert(value.clone()));
    }
    passes
}

fn show_walk(draft: &mut Draft<'_>, passes: &[SitePass]) {
    let code = draft.code;
    let room = draft.limit.unwrap_or(ROWS);
    let top = passes.iter().map(|pass| pass.depth).min().unwrap_or_default();
    let folded = |depth, text| WalkRow { place: None, depth, text, note: String::new() };

    let mut rows: Vec<WalkRow> = Vec::new();
    for (pass, fold) in passes.iter().zip(fold(code, passes, room, draft.limit.is_none())) {
        let depth = pass.depth - top;
        match fold {
            Fold::Hidden => {}
            Fold::Summary(text) => rows.push(folded(depth, text)),
            Fold::Shown => {
                let text = if pass.is_return {
                    format!("end of {}", code.sites[pass.site].text)
                } else {
                    cut(code.source_line(pass.site), LONGEST_LINE)
                };
                let note =
                    code.pass_text(pass, if draft.limit.is_some() { EVENT_ROOM } else { LONGEST_VALUE });
                let row = WalkRow { place: Some(code.place(pass.site)), depth, text, note };

                // `if (ready) send();` takes one row.
                let is_in_if =
                    code.sites[pass.site].parent.is_some_and(|parent| code.kind(parent) == SiteKind::If);
                match rows
                    .last_mut()
                    .filter(|last| is_in_if && last.place == row.place && last.depth == depth)
                {
                    Some(_) if row.note.is_empty() => {}
                    Some(last) => last.note += &format!("; {}", row.note),
                    None => rows.push(row),
                }
            }
        }
    }

    // A step begins with dispatching, and its end says more.
    if rows.len() > room + 1 {
        let middle = room / 4..room / 4 + rows.len() - room;
        let summary = folded(0, counted(middle.len(), "more row"));
        rows.splice(middle, [summary]);
    }
    if rows.iter().any(|row| row.place.is_none()) {
        draft.leave_out(format!("Some lines are folded. Use --limit {} to see all.", passes.len()));
    }
    draft.answer.walk = rows;
}

fn show_effects(draft: &mut Draft<'_>) {
    let facts = draft.facts;
    let mut events = Vec::from_iter(facts.writes.iter().map(|write| write_event(draft, write)));
    for sent in &facts.sightings {
        let text = format!("sent {}", cut(sent.text.as_ref().unwrap_or(&sent.holder), EVENT_ROOM));
        events.push(draft.event(&sent.when, text, sent.site));
    }

    let room = draft.limit.unwrap_or(EFFECTS);
    if events.len() > room {
        draft.leave_out(format!(
            "Only {room} of {} changes and messages are shown. Use --limit to see more.",
            events.len()
        ));

        // The messages come last, and the changes must not push them all out.
        let messages = facts.sightings.len().min(room / 2);
        let changes = facts.writes.len().min(room - messages);
        events.drain(changes..facts.writes.len());
        events.truncate(room);
    }
    for event in &mut events {
        event.when.message = None;
    }

    draft.answer.heading = "What the step changed, and what it sent".into();
    draft.answer.events = events;
}
