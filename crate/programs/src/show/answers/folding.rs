//! Shortens a step's passes: first the repeated rounds of loops, and then inner calls.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use crate::report::words::counted;
use crate::show::facts::SitePass;
use crate::show::sites::{Code, SiteId, SiteKind};

#[derive(Clone, PartialEq, Eq)]
pub enum Fold {
    Shown,
    Hidden,
    /// This text stands for the pass, and for the hidden ones after it.
    Summary(String),
}

/// One entry for each pass.
pub fn fold(code: &Code, passes: &[SitePass], room: usize, always_folds_loops: bool) -> Vec<Fold> {
    let mut folds = vec![Fold::Shown; passes.len()];
    let fits = |folds: &[Fold]| folds.iter().filter(|fold| **fold != Fold::Hidden).count() <= room;

    if always_folds_loops || !fits(&folds) {
        fold_loops(code, passes, &mut folds);
    }
    for call in inner_calls(code, passes) {
        if fits(&folds) {
            break;
        }
        if folds[call.start] == Fold::Shown {
            let name = &code.sites[passes[call.start].site].text;
            replace(&mut folds[call], format!("the call of {name}"));
        }
    }
    folds
}

fn replace(folds: &mut [Fold], text: String) {
    folds.fill(Fold::Hidden);
    folds[0] = Fold::Summary(text);
}

/// A round stays if it is the last one, or takes another path than all rounds before it.
fn fold_loops(code: &Code, passes: &[SitePass], folds: &mut [Fold]) {
    let path = |round: &Range<usize>| passes[round.clone()].iter().map(|pass| (pass.site, pass.outcome));
    let mut is_done = vec![false; passes.len()];

    let heads = passes.iter().filter(|pass| is_head_of_round(code, pass));
    let loops_with_heads = BTreeSet::from_iter(heads.map(|pass| pass.site));

    for start in 0..passes.len() {
        if is_done[start] || folds[start] != Fold::Shown {
            continue;
        }
        let Some(the_loop) = loop_of_new_round(code, &passes[start], &loops_with_heads) else { continue };

        let rounds = rounds_from(code, passes, start, the_loop);
        let mut repeats = Vec::new();
        for (nth, round) in rounds.iter().enumerate() {
            is_done[round.start] = true;
            let is_repeat = rounds[..nth].iter().any(|earlier| path(earlier).eq(path(round)));
            if is_repeat && nth + 1 < rounds.len() {
                repeats.push(round.clone());
            }
        }

        for run in repeats.chunk_by(|one, next| one.end == next.start) {
            let text = format!("{} of the loop", counted(run.len(), "more round"));
            replace(&mut folds[run[0].start..run[run.len() - 1].end], text);
        }
    }
}

/// Such a pass has the values of the round that follows it.
fn is_head_of_round(code: &Code, pass: &SitePass) -> bool {
    code.kind(pass.site) == SiteKind::Loop && pass.outcome == Some(true)
}

/// A round begins with its loop's head. If the head has no pass for each round, it begins with the first statement.
fn loop_of_new_round(code: &Code, pass: &SitePass, loops_with_heads: &BTreeSet<SiteId>) -> Option<SiteId> {
    if is_head_of_round(code, pass) {
        return Some(pass.site);
    }

    let parent = code.sites[pass.site].parent?;
    let is_first_statement =
        code.kind(parent) == SiteKind::Loop && code.body(parent).next() == Some(pass.site);
    (is_first_statement && !loops_with_heads.contains(&parent)).then_some(parent)
}

/// The pass at `start` begins a round of this loop.
fn rounds_from(code: &Code, passes: &[SitePass], start: usize, the_loop: SiteId) -> Vec<Range<usize>> {
    let first = &passes[start];

    let mut rounds: Vec<Range<usize>> = Vec::new();
    for (nth, pass) in passes.iter().enumerate().skip(start) {
        let is_level = pass.depth == first.depth;
        // A loop without a condition has a pass only when it starts over.
        let has_ended = pass.site == the_loop && pass.outcome != Some(true);
        let is_inside = code.outward(pass.site).any(|outer| outer == the_loop) && !has_ended;
        if pass.depth < first.depth || (is_level && !is_inside) {
            break;
        }

        match rounds.last_mut() {
            Some(round) if !(is_level && pass.site == first.site) => round.end = nth + 1,
            _ => rounds.push(nth..nth + 1),
        }
    }
    rounds
}

/// The calls that may be folded. Those without a branch decide nothing, so they come first. Then come those that write no
/// field, and the shorter ones, since they are mostly helpers.
fn inner_calls(code: &Code, passes: &[SitePass]) -> Vec<Range<usize>> {
    let begins_call = |pass: &SitePass| code.kind(pass.site) == SiteKind::Function && !pass.is_return;
    let writes_field = |pass: &SitePass| code.sites[pass.site].writes.iter().any(|path| path.contains('.'));

    let mut calls = Vec::new();
    let mut longest_by_depth = BTreeMap::new();
    for (start, call) in passes.iter().enumerate().filter(|(_, pass)| begins_call(pass)) {
        let is_inside =
            |pass: &&SitePass| pass.depth > call.depth || (pass.depth == call.depth && !begins_call(pass));
        let length = 1 + passes[start + 1..].iter().take_while(is_inside).count();

        let longest = longest_by_depth.entry(call.depth).or_insert(length);
        *longest = length.max(*longest);

        let is_most_of_step = 2 * length > passes.len();
        if length > 1 && !is_most_of_step {
            calls.push(start..start + length);
        }
    }

    let has_branch = |call: &Range<usize>| passes[call.clone()].iter().any(|pass| pass.outcome.is_some());
    let has_write = |call: &Range<usize>| passes[call.clone()].iter().any(writes_field);

    // A handler may be several calls below the main loop, but it is usually the longest call at its depth.
    let is_longest = |call: &Range<usize>| call.len() == longest_by_depth[&passes[call.start].depth];
    calls.retain(|call| !(is_longest(call) && has_branch(call) && has_write(call)));

    calls.sort_by_cached_key(|call| {
        let rank = 2 * usize::from(has_branch(call)) + usize::from(has_write(call));
        rank * passes.len() + call.len()
    });
    calls
}
