//! Questions about a failed run. `web/debugger/runtimes/asked-run.ts` is the other side.

use tsify::Ts;
use wasm_bindgen::prelude::*;

use crate::programs::report::full::NextQuestion;
use crate::programs::service::diagnosis::LostWrite;
use crate::programs::service::write_path::WritePath;
use crate::programs::show::Code;
use crate::programs::show::answer::RunAnswer;
use crate::programs::show::facts::{ReplayFacts, ReplayWatch};
use crate::programs::show::found_bug::UncountedBug;
use crate::programs::show::question::RunQuestion;
use crate::programs::show::report::{ReportFacts, ReportFocus};
use crate::programs::show::sites::RunOutline;

use super::convert::{bad, internal, shown};

/// A question that makes no sense for this code throws a `BadInput`.
#[wasm_bindgen]
pub struct AskedCode(Code);

#[wasm_bindgen]
impl AskedCode {
    #[wasm_bindgen(constructor)]
    pub fn new(outline: &Ts<RunOutline>) -> Result<Self, JsValue> {
        Ok(Self(Code::new(internal(outline)?)))
    }

    pub fn watch(&self, question: &Ts<RunQuestion>) -> Result<Ts<ReplayWatch>, JsValue> {
        shown(&self.0.watch(&internal(question)?).map_err(|why| bad("question", why))?)
    }

    pub fn answer(
        &self,
        question: &Ts<RunQuestion>,
        facts: &Ts<ReplayFacts>,
    ) -> Result<Ts<RunAnswer>, JsValue> {
        shown(&self.0.answer(&internal(question)?, internal(facts)?).map_err(|why| bad("question", why))?)
    }

    /// What the `nth` replay has to find out about a bug in a CS 3700 program.
    pub fn part_of_bug(
        &self,
        bug: &Ts<UncountedBug>,
        nth: usize,
    ) -> Result<Option<Ts<ReportFocus>>, JsValue> {
        let bug: UncountedBug = internal(bug)?;
        bug.parts(&self.0).get(nth).map(shown).transpose()
    }

    pub fn watch_path(lost: &Ts<LostWrite>) -> Result<Ts<ReplayWatch>, JsValue> {
        let lost: LostWrite = internal(lost)?;
        shown(&lost.watch())
    }

    pub fn path(
        &self,
        lost: &Ts<LostWrite>,
        facts: &Ts<ReplayFacts>,
    ) -> Result<Option<Ts<WritePath>>, JsValue> {
        let lost: LostWrite = internal(lost)?;
        lost.path(&self.0, internal(facts)?).as_ref().map(shown).transpose()
    }

    pub fn questions_for(&self, focus: &Ts<ReportFocus>) -> Result<Vec<Ts<NextQuestion>>, JsValue> {
        self.0.questions_for(&internal(focus)?).iter().map(shown).collect()
    }

    pub fn watch_report(&self, focus: &Ts<ReportFocus>) -> Result<Ts<ReplayWatch>, JsValue> {
        shown(&self.0.watch_report(&internal(focus)?))
    }

    pub fn report(
        &self,
        focus: &Ts<ReportFocus>,
        facts: &Ts<ReplayFacts>,
    ) -> Result<Ts<ReportFacts>, JsValue> {
        shown(&self.0.report(&internal(focus)?, internal(facts)?))
    }
}
