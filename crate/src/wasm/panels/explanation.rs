//! "Why?" for JavaScript: the types of questions and answers.

use serde::Serialize;
use tsify::Tsify;
use wasm_bindgen::prelude::*;

use crate::explain::{Answer, Law, Reason, RecordedMoment};
use crate::raft::Rule;
use crate::sim::Cluster;

/// The questions that a person may ask.
#[wasm_bindgen(typescript_custom_section)]
const QUESTION: &str = "
/** What a person may ask of a run: why is it so? */
export type Question =
    /** Why is an entry committed or not? Without a replica: in the leader's log, or the most up-to-date one. */
    | { about: 'entry'; replica?: string; index: number }
    /** Why did a replica vote or not? Without a candidate: for whoever asked last. */
    | { about: 'vote'; voter: string; candidate?: string }
    /** Why is there no leader, or why this one? */
    | { about: 'leader' }
    /** Why did no request succeed during the latest outage? */
    | { about: 'outage' }
    /** Why did a replica start its last election? */
    | { about: 'election'; replica: string }
    /** Why was a client answered so, or not at all? By its place among all requests of the run; without one, its last. */
    | { about: 'request'; client: string; number?: number }
    /** What does a replica wait for? */
    | { about: 'replica'; replica: string }
    /** What became of a message? */
    | { about: 'message'; message: number }
    /** Why did a link's call fail? The page has this answer already, and never asks the core. */
    | { about: 'call'; at: number; explanation: Explanation }
    /** Why did this happen? By its number in the trace. */
    | { about: 'event'; event: number };
";

/// The answer to a question.
#[derive(Serialize, Tsify)]
pub struct Explanation {
    /// The answer in one sentence.
    verdict: String,
    /// The reasons, most important first.
    reasons: Vec<ReasonView>,
}

/// One reason for an answer.
#[derive(Serialize, Tsify)]
pub struct ReasonView {
    /// A sentence with the actual values.
    text: String,
    /// The rule that decided, if one did.
    #[tsify(optional)]
    #[serde(skip_serializing_if = "Option::is_none")]
    rule: Option<&'static str>,
    /// The rule's section of the paper.
    #[tsify(optional)]
    #[serde(skip_serializing_if = "Option::is_none")]
    section: Option<&'static str>,
    /// The law behind the rule, if it holds and the text does not quote it.
    #[tsify(optional)]
    #[serde(skip_serializing_if = "Option::is_none")]
    reason: Option<String>,
    /// The events that led to it.
    moments: Vec<MomentView>,
}

/// An event that a reason refers to.
#[derive(Serialize, Tsify)]
pub struct MomentView {
    /// When, in µs of virtual time.
    at: f64,
    /// Its number in the trace.
    event: usize,
    /// What happened.
    text: String,
}

impl Explanation {
    pub(in crate::wasm) fn new(Answer { verdict, reasons }: Answer, cluster: &Cluster) -> Self {
        Self {
            verdict,
            reasons: reasons.into_iter().map(|reason| ReasonView::new(reason, cluster)).collect(),
        }
    }
}

impl ReasonView {
    fn new(Reason { text, rule, moments }: Reason, cluster: &Cluster) -> Self {
        let quote = rule.and_then(|rule| Law::behind(rule, cluster)?.quote(cluster));
        let reason = quote.filter(|quote| !text.contains(quote));

        Self {
            text,
            rule: rule.map(Rule::name),
            section: rule.map(Rule::section),
            reason,
            moments: moments.into_iter().map(MomentView::new).collect(),
        }
    }
}

impl MomentView {
    fn new(RecordedMoment { at, event, text }: RecordedMoment) -> Self {
        Self { at: at.0 as f64, event, text }
    }
}
