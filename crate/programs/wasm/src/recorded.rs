//! Judges and explains a run of `go test`. `web/debugger/cli/go-test/explain` reads the recording.

use std::collections::BTreeMap;

use tsify::Ts;
use wasm_bindgen::prelude::*;

use crate::programs::protocols::recorded::{
    self, DataRace, Explainer, SlowPlaceRuns, SlowPlaceStep, TestExplanation, TestFailure,
};

use super::convert::{bad, internal, shown};

/// Says which run to make next for a seed with a slow place, or which one counts.
#[wasm_bindgen]
pub fn slow_place_step(runs: &Ts<SlowPlaceRuns>) -> Result<Ts<SlowPlaceStep>, JsValue> {
    shown(&internal(runs)?.next_step())
}

/// Whether the course's tests bring this file.
#[wasm_bindgen]
#[must_use]
pub fn is_tester_file(path: &str) -> bool {
    recorded::is_tester_file(path)
}

/// Whether the file belongs to `labrpc` or `labgob`.
#[wasm_bindgen]
#[must_use]
pub fn is_lab_library(path: &str) -> bool {
    recorded::is_lab_library(path)
}

/// Whether a data race counts as the student's bug.
#[wasm_bindgen]
pub fn is_students_race(race: &Ts<DataRace>) -> Result<bool, JsValue> {
    Ok(internal(race)?.is_in_students_code())
}

/// Takes a recording in pieces, in several passes.
#[wasm_bindgen]
pub struct RecordedTest(Explainer);

#[wasm_bindgen]
impl RecordedTest {
    /// Without a failure, the test has passed.
    #[wasm_bindgen(constructor)]
    pub fn new(failure: Option<Ts<TestFailure>>, makes_playback: bool) -> Result<Self, JsValue> {
        let failure = failure.map(|failure| internal(&failure)).transpose()?;
        Ok(Self(Explainer::new(failure, makes_playback)))
    }

    /// Returns false if this pass needs no more pieces.
    pub fn read(&mut self, piece: &[u8]) -> bool {
        self.0.read(piece)
    }

    /// Returns whether the recording has to be read again from its start.
    pub fn end_pass(&mut self) -> bool {
        self.0.end_pass()
    }

    /// `files` is a JSON object with the text of each source file.
    pub fn explanation(&mut self, files: &str) -> Result<Ts<TestExplanation>, JsValue> {
        let files: BTreeMap<String, String> =
            serde_json::from_str(files).map_err(|why| bad("files", why.to_string()))?;
        shown(&self.0.explanation(&files))
    }

    /// The playback events of the nth group, as JSON lines.
    pub fn take_playback(&mut self, nth: usize) -> String {
        self.0.take_playback(nth)
    }
}
