//! Tells where a lost value went. It compares the replica that gave a wrong answer with the one that acknowledged the value.

use crate::raft::Micros;
use crate::report::words::{list, seconds};
use crate::rules::links::{ValueCopy, ValueHistory};
use crate::show::facts::{ReplayFacts, ReplayWatch, SightingKind, ValueSighting, VariableWrite, When};
use crate::show::sites::SiteId;

const MAX_FACTS: usize = 5_000;
const MAX_MOVES: usize = 4;

pub struct LostValue {
    pub value: String,
    pub answerer: String,
    pub acknowledger: String,
    pub acknowledged: Micros,
}

pub struct PathEvent {
    pub at: u64,
    pub text: String,
    pub site: Option<SiteId>,
}

/// The line at which the answerer lost the value, or went past it.
pub struct Loss {
    pub when: When,
    pub site: SiteId,
    pub label: String,
    /// The statement that stored the value on the acknowledger, if the answerer skipped it.
    pub skipped: Option<SiteId>,
}

#[derive(Default)]
pub struct ValuePath {
    pub events: Vec<PathEvent>,
    pub loss: Option<Loss>,
    /// The step in which the answerer got the value from the acknowledger, if it never stored that value.
    pub unstored_in: Option<u64>,
    /// None if the replay has dropped facts.
    pub history: Option<ValueHistory>,
}

fn time(when: &When) -> String {
    seconds(Micros(when.at))
}

/// The index or key at which a value has entered a collection.
fn key_of(entry: &ValueSighting) -> Option<&str> {
    let rest = entry.text.as_ref()?.strip_prefix(&entry.holder)?.strip_prefix('[')?;
    Some(rest.split_once(']')?.0)
}

/// How the value entered each collection of a replica that still had it at the time `until`.
fn kept_by<'a>(facts: &'a ReplayFacts, replica: &str, until: Micros) -> Vec<&'a ValueSighting> {
    let mut kept: Vec<&ValueSighting> = Vec::new();
    for one in facts.sightings.iter().filter(|one| one.when.replica == replica && one.when.at <= until.0) {
        let is_new = kept.iter().all(|known| known.holder != one.holder);
        match one.kind {
            SightingKind::Entered if is_new && key_of(one).is_some() => kept.push(one),
            SightingKind::Left => kept.retain(|known| known.holder != one.holder),
            _ => {}
        }
    }
    kept
}

impl LostValue {
    pub fn watch(&self, answered: Micros) -> ReplayWatch {
        ReplayWatch {
            value: Some(self.value.clone()),
            to: Some(answered.0),
            keep: MAX_FACTS,
            ..ReplayWatch::default()
        }
    }

    pub fn path(&self, facts: &ReplayFacts, answered: Micros) -> ValuePath {
        let Self { answerer, acknowledger, .. } = self;
        let own = Vec::from_iter(facts.sightings.iter().filter(|one| one.when.replica == *answerer));
        let mut path = ValuePath { events: self.moves(&own), ..ValuePath::default() };
        if facts.dropped > 0 {
            return path;
        }

        path.history = Some(self.history(facts));

        let (kept, expected) = (kept_by(facts, answerer, answered), kept_by(facts, acknowledger, answered));
        let mut text = match (&own[..], &kept[..]) {
            ([], _) => format!("No message to {answerer} had that value in readable form."),
            (_, []) => {
                format!("When {answerer} answered, we saw the value in none of its lists or dictionaries.")
            }
            _ => format!(
                "When {answerer} answered, the value was in {}.",
                list(kept.iter().map(|one| &one.holder))
            ),
        };

        if !expected.is_empty() && own.iter().all(|one| one.kind != SightingKind::Entered) {
            let mut receipts = own.iter().filter(|one| one.kind == SightingKind::Received);
            path.unstored_in =
                receipts.rfind(|one| one.peer.as_ref() == Some(acknowledger)).map(|one| one.when.step);
        }

        // A value goes through its variables in order. A leader may also have early ones that a follower never uses.
        let is_kept = |entry: &&ValueSighting| kept.iter().any(|one| one.holder == entry.holder);
        let lacking = &expected[expected.iter().rposition(is_kept).map_or(0, |last| last + 1)..];
        let removal = own.iter().rfind(|one| {
            one.kind == SightingKind::Left && lacking.iter().any(|entry| entry.holder == one.holder)
        });

        if let Some(ValueSighting { when, site, holder, .. }) = removal {
            let label = format!("the value left {holder} here, at {}", time(when));
            path.loss = site.map(|site| Loss { when: when.clone(), site, label, skipped: None });
        } else if let (Some(entry), false) = (lacking.last(), own.is_empty()) {
            let names = Vec::from_iter(lacking.iter().map(|one| one.holder.as_str())).join(" or ");
            text += &format!(" We never saw it in {names}, where {acknowledger} had it.");

            let index = expected.iter().find_map(|one| key_of(one)?.parse().ok());
            if let Some((counter, number)) = index.and_then(|index| counter_beside(facts, entry, index))
                && !kept.is_empty()
            {
                text += &format!(
                    " On {acknowledger}, it entered {} when {} reached {number}.",
                    entry.holder, counter.name
                );
                path.loss = self.passing(facts, &counter.name, number, entry);
            }
        }

        path.events.push(PathEvent { at: answered.0, text, site: None });
        path
    }

    fn history(&self, facts: &ReplayFacts) -> ValueHistory {
        // A queue of requests has let go of the value by then, while the log and the store have it.
        let lasting = kept_by(facts, &self.acknowledger, self.acknowledged);
        let mut copies: Vec<ValueCopy> = Vec::new();
        let mut unstored: Vec<(String, u64)> = Vec::new();

        for ValueSighting { when: When { replica, at, .. }, kind, holder, .. } in &facts.sightings {
            match kind {
                SightingKind::Received => unstored.push((replica.clone(), *at)),
                SightingKind::Entered => unstored.retain(|(receiver, _)| receiver != replica),
                _ => {}
            }

            let known = copies.iter_mut().find(|copy| copy.replica == *replica && copy.variable == *holder);
            match (kind, known) {
                (SightingKind::Left, Some(copy)) => copy.left = Some(*at),
                (SightingKind::Entered, Some(copy)) => copy.left = None,
                (SightingKind::Entered, None) if lasting.iter().any(|one| one.holder == *holder) => {
                    let (replica, variable) = (replica.clone(), holder.clone());
                    copies.push(ValueCopy { replica, variable, entered: *at, left: None });
                }
                _ => {}
            }
        }
        ValueHistory { value: self.value.clone(), answerer: self.answerer.clone(), copies, unstored }
    }

    /// The answerer's receipt of the value, and the last variables that the value entered and left.
    fn moves(&self, own: &[&ValueSighting]) -> Vec<PathEvent> {
        let is_move = |one: &&&ValueSighting| matches!(one.kind, SightingKind::Entered | SightingKind::Left);
        let mut shown = Vec::from_iter(own.iter().filter(is_move).rev().take(MAX_MOVES));

        let first_step = shown.last().map_or(u64::MAX, |first| first.when.step);
        shown.extend(
            own.iter().rfind(|one| one.kind == SightingKind::Received && one.when.step <= first_step),
        );

        let event = |one: &&ValueSighting| {
            let (holder, time) = (&one.holder, time(&one.when));
            let key = key_of(one).map_or_default(|key| format!("[{key}]"));
            let text = match one.kind {
                SightingKind::Entered => format!("The value entered {holder}{key} at {time}."),
                SightingKind::Left => format!("The value left {holder} at {time}."),
                _ => format!("{} received that value in {holder} at {time}.", self.answerer),
            };
            PathEvent { at: one.when.at, text, site: one.site }
        };
        shown.into_iter().rev().map(event).collect()
    }

    /// The write that took the answerer's counter to `number` or beyond.
    fn passing(
        &self,
        facts: &ReplayFacts,
        counter: &str,
        number: i64,
        entry: &ValueSighting,
    ) -> Option<Loss> {
        let mut own =
            facts.writes.iter().filter(|write| write.when.replica == self.answerer && write.name == counter);
        own.find_map(|VariableWrite { when, site, before, value, .. }| {
            let (before, after): (i64, i64) = (before.as_ref()?.parse().ok()?, value.parse().ok()?);
            if before >= number || after < number {
                return None;
            }

            let label = format!(
                "{counter} went from {before} to {after} at {}, and the value did not enter {}",
                time(when),
                entry.holder
            );
            Some(Loss { when: when.clone(), site: (*site)?, label, skipped: entry.site })
        })
    }
}

/// The counter that reached the value's index in the step of `entry`. The nearest one in the source is its loop's.
fn counter_beside<'a>(
    facts: &'a ReplayFacts,
    entry: &ValueSighting,
    index: i64,
) -> Option<(&'a VariableWrite, i64)> {
    let site = entry.site?;
    let in_step = facts.writes.iter().filter(|write| write.when.step == entry.when.step);
    let numbered = in_step.filter_map(|write| Some((write, write.value.parse::<i64>().ok()?)));

    // A counter may also be a length.
    let fitting = numbered.filter(|&(_, number)| (0..=1).contains(&number.saturating_sub(index)));
    fitting
        .min_by_key(|(write, number)| (write.site.map_or(usize::MAX, |other| other.abs_diff(site)), *number))
}
