//! Says what a replay has to observe for each kind of question, and builds the answer from its facts.

mod draft;
mod folding;
mod function;
mod line;
mod state;
mod step;
mod value;
mod variable;

use super::answer::RunAnswer;
use super::counts::Counts;
use super::facts::{ReplayFacts, ReplayWatch};
use super::question::{Query, RunQuestion, Subject};
use super::sites::{Code, SiteExit, SiteId};

use draft::Draft;

/// A replay keeps more facts than an answer has rows, because repeated ones are folded.
const KEPT_PASSES: usize = 400;
const KEPT_OF_STEP_OR_VALUE: usize = 5_000;
const FACTS_PER_ROW: usize = 4;

impl Code {
    /// An error says what is wrong with the question.
    pub fn watch(&self, question: &RunQuestion) -> Result<ReplayWatch, String> {
        Ok(self.watch_query(&self.read(question)?))
    }

    fn watch_query(&self, Query { subject, filter, limit }: &Query) -> ReplayWatch {
        let mut watch = ReplayWatch { keep: KEPT_PASSES, ..ReplayWatch::within(filter) };
        match subject {
            Subject::Line(id) => watch.trace = [vec![*id], self.tests_of(*id)].concat(),
            Subject::Function(id) => {
                let returns = |other: SiteId| self.sites[other].exit == Some(SiteExit::Return);
                watch.trace = self.statements(*id);
                watch.trace.retain(|&other| other == *id || returns(other));
            }
            Subject::Variable(name) => {
                watch.trace = self.writers(name);
                watch.variable = Some(name.clone());
            }
            Subject::Step(step) => {
                watch =
                    ReplayWatch { step: Some(*step), keep: KEPT_OF_STEP_OR_VALUE, ..ReplayWatch::default() };
            }
            Subject::Time(at) => watch = ReplayWatch { state_at: Some(*at), from: None, to: None, ..watch },
            Subject::Value(text) => {
                watch.value = Some(text.clone());
                watch.keep = KEPT_OF_STEP_OR_VALUE;
            }
        }

        watch.count = Vec::from_iter(self.leading_to(&watch.trace));
        watch.keep = watch.keep.max(FACTS_PER_ROW * limit.unwrap_or_default());
        watch
    }

    /// `facts` must come from a replay with [`Code::watch`].
    pub fn answer(&self, question: &RunQuestion, facts: ReplayFacts) -> Result<RunAnswer, String> {
        let query = self.read(question)?;
        let facts = self.checked(facts);
        let watch = self.watch_query(&query);
        let asked = watch.trace.clone();
        let counts = Counts::new(self, watch, &facts);

        let mut draft = Draft {
            code: self,
            facts: &facts,
            counts: &counts,
            filter: &query.filter,
            limit: query.limit,
            answer: RunAnswer::default(),
        };
        match &query.subject {
            Subject::Line(id) => line::answer(&mut draft, *id),
            Subject::Function(id) => function::answer(&mut draft, *id),
            Subject::Variable(name) => variable::answer(&mut draft, name),
            Subject::Step(step) => step::answer(&mut draft, *step),
            Subject::Time(at) => state::answer(&mut draft, *at),
            Subject::Value(text) => value::answer(&mut draft, text),
        }

        draft.answer.left_out.extend(counts.caveats(&asked));
        draft.answer.left_out.extend(counts.early_passes(&draft.answer.excerpts));
        Ok(draft.finish())
    }
}
