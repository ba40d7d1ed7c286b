//! Finds a repair for a missing majority. It is not made from the cause, because two causes can each be enough for an
//! outage.
//!
//! A repair is given only if it surely works, and fails without any one of its parts. `crate/tests/cluster/repairs.rs`
//! follows it in the simulation.

use crate::explain::evidence::case::names;
use crate::raft::{Configuration, NodeId, NodeSet};

use super::diagnosis::Diagnosis;
use super::forecast::{Fix, Forecast, ForecastOutcome};
use super::part::{self, RESTART, RepairPart, UNFREEZE};
use super::waiting::Unanswered;

/// What to do about a missing majority.
pub(crate) struct Repair {
    /// The parts that leave no choice.
    required: Fix,
    /// In addition, any `count` of these replicas must run again.
    choices: NodeSet,
    count: usize,
    /// The replicas that need a restart. The others are frozen.
    down: NodeSet,
    /// A request that the repair does not help.
    unanswered: Option<Unanswered>,
}

impl Repair {
    /// `None` if no repair is certain.
    #[inline(never)]
    pub(crate) fn find(diagnosis: &Diagnosis<'_>) -> Option<Self> {
        let forecast = Forecast::new(diagnosis);
        let fix = shortest_fix(&forecast).filter(|&fix| forecast.has_time_to_elect(fix))?;
        let choices = choices_in(&forecast, fix);

        Some(Self {
            required: Fix { started: fix.started.without(choices), ..fix },
            choices,
            count: fix.started.within(choices).len(),
            down: forecast.down,
            unanswered: forecast.unanswered(fix),
        })
    }

    /// The repair with the first of its choices.
    pub(crate) fn fix(&self) -> Fix {
        let chosen = self.choices.iter().take(self.count).collect();
        Fix { started: self.required.started.with(chosen), ..self.required }
    }

    /// "To end this, restart S1 or S3."
    #[inline(never)]
    pub(crate) fn words(&self) -> String {
        let Fix { started, heals, ends_loss } = self.required;
        let mut parts: Vec<RepairPart> = started.within(self.down).iter().map(RepairPart::Restart).collect();
        parts.extend(started.without(self.down).iter().map(RepairPart::Resume));
        parts.extend(heals.then_some(RepairPart::Heal));
        parts.extend(ends_loss.then_some(RepairPart::EndLoss));

        let mut steps = part::steps(&parts);
        steps.extend((self.count > 0).then(|| self.choice_words()));
        let advice = part::to_end_this(&steps);

        match self.unanswered {
            None => advice,
            Some(Unanswered::Lost(client)) => format!(
                "{advice} Only new requests will succeed, because {client}'s request was lost and {client} does not retry it."
            ),
            Some(Unanswered::OneLost(client)) => {
                format!("{advice} One of {client}'s requests was lost, and {client} does not retry that one.")
            }
            Some(Unanswered::Doubtful(client)) => format!(
                "{advice} New requests can then succeed, but {client}'s request may get no answer, because {client} does not retry it."
            ),
        }
    }

    fn choice_words(&self) -> String {
        let verb_for = |replicas: NodeSet| match replicas.within(self.down).len() {
            0 => UNFREEZE.to_owned(),
            down if down == replicas.len() => RESTART.to_owned(),
            _ => format!("{RESTART} or {UNFREEZE}"),
        };

        if self.choices.len() == 2 {
            let first = self.choices.lowest();
            let second = self.choices.without(first);
            let (verb, other_verb) = (verb_for(first), verb_for(second));
            if verb == other_verb {
                return format!("{verb} {} or {}", names(first), names(second));
            }
            return format!("{verb} {} or {other_verb} {}", names(first), names(second));
        }

        let count = match self.count {
            1 => "one".into(),
            2 => "two".into(),
            3 => "three".into(),
            count => count.to_string(),
        };
        format!("{} any {count} of {}", verb_for(self.choices), names(self.choices))
    }
}

/// Advice where no repair is certain, for example while removed replicas can still force elections: the fewest restarts
/// that give some replica a majority.
#[inline(never)]
pub(crate) fn uncertain(diagnosis: &Diagnosis<'_>) -> Option<String> {
    let forecast = Forecast::new(diagnosis);
    let started = forecast.startable.within(forecast.down).within(diagnosis.links.configuration.all_voters());
    let mut fix = Fix { started, heals: false, ends_loss: false };
    if forecast.outcome(fix) == ForecastOutcome::Fails {
        return None;
    }

    for spare in started.iter().collect::<Vec<_>>().into_iter().rev() {
        if forecast.outcome(fix.without(spare)) != ForecastOutcome::Fails {
            fix = fix.without(spare);
        }
    }
    (fix.len() > 0).then(|| format!("It may be enough to restart {}.", names(fix.started)))
}

/// For each replica that might lead, starts all voters that it would reach, and then leaves out those that it can spare.
fn shortest_fix(forecast: &Forecast<'_>) -> Option<Fix> {
    let mut tried = Vec::new();
    let mut shortest: Option<Fix> = None;

    for (heals, ends_loss) in [(false, false), (true, false), (false, true), (true, true)] {
        for leader in forecast.everyone.iter() {
            let mut fix = Fix { started: NodeSet::default(), heals, ends_loss };
            fix.started = forecast.worth_starting(fix, leader);
            if tried.contains(&fix) {
                continue;
            }
            tried.push(fix);

            // A replica with a cut link may disturb the others, so it is left out first.
            let doubtful = fix.started.without(forecast.well_connected(fix, leader));
            let mut outcome = forecast.outcome(fix);
            for spare in doubtful.iter().chain(fix.started.without(doubtful).iter()) {
                let without_it = forecast.outcome(fix.without(spare));
                if without_it >= outcome.max(ForecastOutcome::Unsure) {
                    (fix, outcome) = (fix.without(spare), without_it);
                }
            }

            if shortest.is_none_or(|shortest| fix.len() < shortest.len()) && is_exact(forecast, fix) {
                shortest = Some(fix);
            }
        }
    }
    shortest
}

/// Whether a fix works, and needs all of its parts.
fn is_exact(forecast: &Forecast<'_>, fix: Fix) -> bool {
    let fails = |smaller: Fix| forecast.outcome(smaller) == ForecastOutcome::Fails;

    fix.len() > 0
        && forecast.outcome(fix) == ForecastOutcome::Works
        && (!fix.heals || fails(Fix { heals: false, ..fix }))
        && (!fix.ends_loss || fails(Fix { ends_loss: false, ..fix }))
        && fix.started.iter().all(|id| fails(fix.without(id)))
}

/// Some replicas that the fix starts, and all that could take their places. Empty if there is no choice.
fn choices_in(forecast: &Forecast<'_>, fix: Fix) -> NodeSet {
    let can_replace = |old: NodeId, new: NodeId| {
        let started = fix.without(old).started.with(NodeSet::only(new));
        is_exact(forecast, Fix { started, ..fix })
    };

    for chosen in fix.started.iter() {
        let unused = forecast.startable.without(fix.started);
        let substitutes: NodeSet = unused.iter().filter(|&new| can_replace(chosen, new)).collect();
        let Some(substitute) = substitutes.iter().next() else { continue };

        // Only single swaps were tried. They prove every combination if the replicas differ in nothing that counts.
        let replaceable: NodeSet = fix.started.iter().filter(|&old| can_replace(old, substitute)).collect();
        let all = replaceable.with(substitutes);
        if substitutes.len() == 1 || are_alike(forecast, fix, all) {
            return all;
        }
        return substitutes.with(NodeSet::only(chosen));
    }
    NodeSet::default()
}

/// Whether these replicas vote in the same sets, and would be in one group that agrees on its configuration.
fn are_alike(forecast: &Forecast<'_>, fix: Fix, replicas: NodeSet) -> bool {
    let Some(first) = replicas.iter().next() else { return true };
    let Configuration { voters, outgoing, .. } = forecast.configuration_of(first);
    let is_all_or_none = |set: NodeSet| replicas.within(set).is_empty() || replicas.without(set).is_empty();

    let with_all = Fix { started: fix.started.with(replicas), ..fix };
    let group = forecast.uniform_group(with_all, first);
    is_all_or_none(voters) && is_all_or_none(outgoing) && replicas.without(group).is_empty()
}
