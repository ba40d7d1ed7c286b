//! The questions and challenges in `gallery.json`. Assignments store a question's ID, so its change and
//! its verdict must stay as they are.

use serde::{Deserialize, Serialize};

use super::model::moves::WhatIfMove;
use super::search::WhatIfVerdict;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfGallery {
    pub questions: Vec<WhatIfQuestion>,
    pub switches: Vec<WhatIfSwitch>,
    pub challenges: Vec<WhatIfChallenge>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfQuestion {
    pub id: String,
    pub topic: String,
    pub title: String,
    pub question: String,
    pub change: String,
    /// What the argument concludes. The search never reads it.
    pub verdict: WhatIfVerdict,
    pub argument: String,
    /// Reasonable answers differ, so the question is never graded.
    pub disputed: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub source: Option<String>,
}

/// A question beyond Figure 2. A bundled scenario answers it, with a rule of `raft` switched off.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfSwitch {
    pub id: String,
    pub topic: String,
    pub title: String,
    pub question: String,
    pub argument: String,
    pub scenario: String,
}

/// A prepared position for the essay. The player wins by losing data.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfChallenge {
    pub id: String,
    pub title: String,
    pub goal: String,
    pub change: String,
    pub replicas: usize,
    pub setup: Vec<WhatIfMove>,
    pub solution: Vec<WhatIfMove>,
}

pub fn gallery() -> WhatIfGallery {
    serde_json::from_str(include_str!("gallery.json")).expect("the gallery is valid")
}
