//! "What if?": see [`crate::what_if`]. A bad change or a malformed move throws a `BadInput`.

use tsify::Ts;
use wasm_bindgen::prelude::*;

use crate::wasm::bridge::convert::{object, refusal, shown, whole};
use crate::what_if::{
    self, Search, WhatIfAttempt, WhatIfCard, WhatIfCheck, WhatIfGallery, WhatIfGame, WhatIfHint,
    WhatIfProgress, WhatIfQuestion, WhatIfRun, WhatIfStallCheck, WhatIfTask, WhatIfTaskView,
};

/// Raft's rules, with the words and the suggested alternatives for each line.
#[wasm_bindgen]
pub fn what_if_card() -> Result<Ts<WhatIfCard>, JsValue> {
    shown(&what_if::card())
}

/// Reads a change, and returns its errors instead of throwing.
#[wasm_bindgen]
pub fn what_if_check(change: &str) -> Result<Ts<WhatIfCheck>, JsValue> {
    shown(&what_if::check(change))
}

/// The questions, and the essay's challenges.
#[wasm_bindgen]
pub fn what_if_gallery() -> Result<Ts<WhatIfGallery>, JsValue> {
    shown(&what_if::gallery())
}

/// Replays all moves, and skips those that are impossible.
#[wasm_bindgen]
pub fn what_if_play(game: &Ts<WhatIfGame>) -> Result<Ts<WhatIfRun>, JsValue> {
    shown(&what_if::play(&object(game, "game")?).map_err(refusal)?)
}

/// Searches for moves that break the cluster. This can take seconds.
#[wasm_bindgen]
pub fn what_if_hint(game: &Ts<WhatIfGame>) -> Result<Ts<WhatIfHint>, JsValue> {
    shown(&what_if::hint(&object(game, "game")?).map_err(refusal)?)
}

/// Replays a level's moves, and says whether they win or reach a dead end.
#[wasm_bindgen]
pub fn what_if_play_level(attempt: &Ts<WhatIfAttempt>) -> Result<Ts<WhatIfRun>, JsValue> {
    shown(&what_if::play_level(&object(attempt, "attempt")?).map_err(refusal)?)
}

/// Searches for the shortest way to a level's goal.
#[wasm_bindgen]
pub fn what_if_level_hint(attempt: &Ts<WhatIfAttempt>) -> Result<Ts<WhatIfHint>, JsValue> {
    shown(&what_if::level_hint(&object(attempt, "attempt")?).map_err(refusal)?)
}

/// Whether the cluster recovers after the game's moves.
#[wasm_bindgen]
pub fn what_if_check_stall(game: &Ts<WhatIfGame>) -> Result<Ts<WhatIfStallCheck>, JsValue> {
    shown(&what_if::check_stall(&object(game, "game")?).map_err(refusal)?)
}

/// The gallery's question about this change, if it has one.
#[wasm_bindgen]
pub fn what_if_question(change: &str) -> Result<Option<Ts<WhatIfQuestion>>, JsValue> {
    what_if::question_about(change).as_ref().map(shown).transpose()
}

/// The game as a playback file.
#[wasm_bindgen]
pub fn what_if_playback(game: &Ts<WhatIfGame>) -> Result<String, JsValue> {
    what_if::playback(&object(game, "game")?).map_err(refusal)
}

/// What a task asks and expects. Throws if it may not be graded.
#[wasm_bindgen]
pub fn what_if_task(task: &Ts<WhatIfTask>) -> Result<Ts<WhatIfTaskView>, JsValue> {
    shown(&what_if::describe(&object(task, "task")?).map_err(refusal)?)
}

/// A search for the worst that a change allows.
#[wasm_bindgen]
pub struct WhatIfSearch(Search);

#[wasm_bindgen]
impl WhatIfSearch {
    /// `effort` multiplies the number of runs, and is at most 64. `replicas` chooses one cluster size.
    #[wasm_bindgen(constructor)]
    pub fn new(change: &str, seed: f64, effort: f64, replicas: Option<usize>) -> Result<Self, JsValue> {
        Search::new(change, whole(seed, "seed")?, whole(effort, "effort")?, replicas)
            .map(Self)
            .map_err(refusal)
    }

    /// Does one slice of the work. Call it until there is an answer.
    pub fn advance(&mut self) -> Result<Ts<WhatIfProgress>, JsValue> {
        shown(&self.0.advance())
    }
}
