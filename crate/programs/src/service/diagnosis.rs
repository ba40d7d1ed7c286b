//! One finding about a service, before it is joined with the source.

use std::rc::Rc;

use serde::{Deserialize, Serialize};

use crate::engine::process::SourceLocation;
use crate::raft::Micros;
use crate::report::evidence::EventKind;
use crate::rules::finding::Explanation;
use crate::rules::key_value::{Hint, Layer, Wrong};
use crate::show::facts::RunFilter;
use crate::sim::Address;

#[derive(Clone, Default, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct Story {
    /// Such as `What happened to key "a"`.
    pub heading: String,
    /// At most 15, in the order of time.
    pub lines: Vec<StoryLine>,
}

#[derive(Clone, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct StoryLine {
    /// In µs.
    pub at: u64,
    /// An index into the explanation's `groups`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub group: Option<usize>,
    pub kind: EventKind,
    pub text: String,
}

/// A write that an answer lacks.
#[derive(Clone, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct LostWrite {
    pub(super) value: String,
    /// From the write's call to the wrong reply, in µs.
    pub(super) from: u64,
    pub(super) to: u64,
    /// Each server to follow, with its index into the explanation's `groups`. The first one gave the wrong answer.
    pub(super) servers: Vec<(String, Option<usize>)>,
    /// Whether the value's text can only come from this write.
    pub(super) is_unique: bool,
}

/// The kind of a mistake, who has made it, and the one line by which a stored bug is known.
pub struct Blame {
    pub wrong: Wrong,
    pub who: Address,
    pub layer: Layer,
    pub place: Option<Rc<SourceLocation>>,
    pub earlier: Option<(Explanation, Option<Rc<SourceLocation>>)>,
    pub hints: Vec<Hint>,
}

impl Blame {
    /// The layer is the clerk's if `who` is one.
    pub fn new(wrong: Wrong, who: impl Into<Address>, place: Option<Rc<SourceLocation>>) -> Self {
        let who = who.into();
        let layer = if matches!(who, Address::Client(_)) { Layer::Clerk } else { Layer::Service };
        Self { wrong, who, layer, place, earlier: None, hints: Vec::new() }
    }

    pub fn in_layer(self, layer: Layer) -> Self {
        Self { layer, ..self }
    }

    pub fn after(self, what: Explanation, place: Option<Rc<SourceLocation>>) -> Self {
        Self { earlier: Some((what, place)), ..self }
    }
}

#[derive(Default)]
pub struct Diagnosis {
    /// None for the mistakes that need shards or a test's message, which a search never meets.
    pub blame: Option<Blame>,
    /// It may say more than the title of the blame's kind.
    pub title: &'static str,
    pub is_stuck_call: bool,
    /// What the run shows. It holds whichever layer has the bug.
    pub headline: String,
    /// None unless the run shows where the bug is.
    pub layer: Option<Layer>,
    /// What the code has to do. It assumes that Raft is correct.
    pub advice: &'static str,
    /// The lines to read, each with what it did.
    pub lines: Vec<(String, SourceLocation)>,
    pub facts: Vec<String>,
    pub story: Story,
    /// The value of the write that the story is about, if it is short enough to type.
    pub value: Option<String>,
    /// The write that the answer lacks.
    pub lost: Option<LostWrite>,
    /// The line that should have stored that write, with the server and the time.
    pub skipped: Option<(SourceLocation, RunFilter)>,
    /// Where the page opens.
    pub at: Micros,
    pub group: Option<u32>,
    /// Whether the run shows that this has led to the failure, and the sentence that says why.
    pub is_linked: bool,
    pub link: String,
    /// Whether it holds even if some of Raft's rules could not be checked.
    pub is_independent_of_raft: bool,
}

impl Diagnosis {
    pub fn new(title: &'static str, headline: String) -> Self {
        Self { title, headline, ..Self::default() }
    }

    pub fn blaming(self, layer: Layer, advice: &'static str) -> Self {
        Self { layer: Some(layer), advice, ..self }
    }

    /// Takes the kind and the layer from the blame, and keeps its own words.
    pub fn of_kind(self, blame: Blame) -> Self {
        Self { layer: Some(blame.layer), blame: Some(blame), ..self }
    }

    pub fn add_line(&mut self, label: impl Into<String>, place: Option<&SourceLocation>) {
        let is_new = |place: &&SourceLocation| !self.lines.iter().any(|(_, shown)| shown == *place);
        if let Some(place) = place.filter(is_new) {
            self.lines.push((label.into(), place.clone()));
        }
    }

    pub fn with_line(mut self, label: impl Into<String>, place: Option<&SourceLocation>) -> Self {
        self.add_line(label, place);
        self
    }
}
