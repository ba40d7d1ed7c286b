//! What a student may do.

use std::fmt;

use serde::Serialize;

use crate::raft::{Micros, NodeId, NodeSet};
use crate::scenario::action::{ACTIONS, Declared};
use crate::sim::{Action, Target, TimedAction};

use super::Budget;
use super::count::{Parts, first_too_many, least};

/// The actions that a permit can name.
pub(super) fn permissible() -> impl Iterator<Item = &'static Declared> {
    ACTIONS.iter().filter(|action| action.can_be_allowed)
}

/// The allowed actions. Anything not listed is forbidden.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Permits(pub Vec<Permit>);

/// Allows one kind of action.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Permit {
    /// The action as scenarios name it.
    pub action: &'static str,
    /// How often it may be used. With `None`, only the budget limits it.
    pub limit: Option<usize>,
    /// The replicas it may target. `None` means any.
    pub replicas: Option<Vec<NodeId>>,
}

/// Why actions are refused. It has two parts because a page asks about the next action and already knows
/// which one that is.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct Refusal {
    /// The refused action and its problem.
    #[serde(skip)]
    pub wrong: String,
    /// What is allowed instead.
    pub allowed: String,
    /// True if fewer or earlier actions would be accepted, false if the action is never allowed.
    pub over_budget: bool,
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.wrong, self.allowed)
    }
}

impl Permits {
    /// The first problem with these actions, if any.
    ///
    /// Each action counts towards one permit that covers it, or once towards each of several that together
    /// cover its links. Actions exceed the permits only if no assignment fits (`count.rs`).
    #[must_use]
    pub fn refuse(&self, actions: &[TimedAction], budget: Budget) -> Option<Refusal> {
        let parts: Vec<_> = actions.iter().map_while(|timed| self.parts(&timed.action)).collect();
        let limits: Vec<_> = self.0.iter().map(|permit| permit.limit.unwrap_or(usize::MAX)).collect();
        let too_many = first_too_many(&limits, &parts);
        for (index, TimedAction { at, action }) in actions.iter().enumerate() {
            let refusal = |how: &str, allowed: String, over_budget: bool| {
                let wrong = format!("action {} ({} at {} ms) is {how}", index + 1, word(action), millis(*at));
                Some(Refusal { wrong, allowed, over_budget })
            };
            if index == parts.len() {
                return refusal("not allowed", self.in_place_of(action), false);
            }
            if let Some((_, full)) = too_many.as_ref().filter(|(first, _)| *first == index) {
                return refusal("one too many", self.at_most(action, full), true);
            }
            if *at > budget.time {
                return refusal("too late", format!("at most {} ms", millis(budget.time)), true);
            }
            if index >= budget.actions {
                return refusal("one too many", format!("at most {} actions", budget.actions), true);
            }
        }
        None
    }

    /// The countable parts of an action, each as the indexes of the permits that cover it. `None` if the
    /// action is not allowed.
    ///
    /// Each link is a part, as if it were cut or healed separately, and a permit that covers the whole action
    /// covers every link. Any other action is a single part. Parts covered by an unlimited permit are not
    /// counted.
    fn parts(&self, action: &Action) -> Option<Parts> {
        let covers = |index: &usize, action: &Action| self.0[*index].covers(action);
        let covering = |part: &Action| -> Vec<usize> {
            (0..self.0.len()).filter(|index| covers(index, action) || covers(index, part)).collect()
        };
        let mut parts: Parts = match action {
            Action::Cut(links) if !links.is_empty() => {
                links.iter().map(|&link| covering(&Action::Cut(vec![link]))).collect()
            }
            Action::Heal(links) if !links.is_empty() => {
                links.iter().map(|&link| covering(&Action::Heal(vec![link]))).collect()
            }
            _ => vec![covering(action)],
        };
        if parts.iter().any(Vec::is_empty) {
            return None;
        }
        parts.retain(|part| part.iter().all(|&index| self.0[index].limit.is_some()));
        Some(least(parts))
    }

    /// Describes how often an action is allowed, given the used-up permits.
    fn at_most(&self, action: &Action, full: &[usize]) -> String {
        let full = full.iter().map(|&index| &self.0[index]);
        let limit: usize = full.clone().filter_map(|permit| permit.limit).sum();
        let of = if full.clone().all(|permit| permit.replicas.is_some()) {
            format!(" of {}", named(full))
        } else {
            String::new()
        };
        format!("{}{of} at most {limit} time{}", word(action), if limit == 1 { "" } else { "s" })
    }

    /// Describes what is allowed instead of an action that no permit covers.
    fn in_place_of(&self, action: &Action) -> String {
        let who = named(self.0.iter().filter(|permit| permit.action == word(action)));
        if who.is_empty() {
            let mut words = Vec::new();
            for Permit { action, .. } in &self.0 {
                if !words.contains(action) {
                    words.push(*action);
                }
            }
            return if words.is_empty() { "no actions are allowed".into() } else { words.join(", ") };
        }
        match action {
            Action::HealAll => format!("only links of {who}: heal them one by one"),
            Action::Request { to: Target::Leader, .. } => {
                format!("only to {who}: choose a replica by name, not the leader")
            }
            _ => format!("only for {who}"),
        }
    }
}

/// Refuses the first action that comes before the exercise starts.
pub(super) fn refuse_early(actions: &[TimedAction], start: Micros) -> Option<Refusal> {
    let (index, TimedAction { at, action }) =
        actions.iter().enumerate().find(|(_, timed)| timed.at < start)?;
    Some(Refusal {
        wrong: format!("action {} ({} at {} ms) is too early", index + 1, word(action), millis(*at)),
        allowed: format!("only actions from {} ms on", millis(start)),
        over_budget: false,
    })
}

/// The replicas that permits name.
fn named<'a>(permits: impl Iterator<Item = &'a Permit>) -> String {
    let replicas: NodeSet = permits.flat_map(|permit| permit.replicas.iter().flatten().copied()).collect();
    replicas.iter().map(|id| id.to_string()).collect::<Vec<_>>().join(", ")
}

impl Permit {
    fn covers(&self, action: &Action) -> bool {
        let among = |id: &NodeId| self.replicas.as_ref().is_none_or(|replicas| replicas.contains(id));
        let covers_all = match action {
            // A link belongs to both of its ends.
            Action::Cut(links) | Action::Heal(links) if self.action == word(action) => {
                links.iter().all(|(one, other)| among(one) || among(other))
            }
            // The target of these is known only when they run, so it could be any replica.
            Action::HealAll | Action::Request { to: Target::Leader, .. } => self.replicas.is_none(),
            _ => action.replicas().iter().all(among),
        };
        // On the page, people make a partition by cutting links.
        let parts = || self.action == "partition" && matches!(action, Action::Cut(links) if divides(links));
        covers_all && action.is_for_students() && (self.action == word(action) || parts())
    }
}

/// Whether these are all links between two groups of replicas, in both directions.
fn divides(links: &[(NodeId, NodeId)]) -> bool {
    let Some(&(first, _)) = links.first() else { return false };
    let all: NodeSet = links.iter().flat_map(|&(one, other)| [one, other]).collect();
    let across: NodeSet = links.iter().filter(|(one, _)| *one == first).map(|&(_, other)| other).collect();
    let side = all.without(across);
    let both = |one, other| links.contains(&(one, other)) && links.contains(&(other, one));
    side.iter().all(|one| across.iter().all(|other| both(one, other)))
        && links.len() == 2 * side.len() * across.len()
}

/// An action as scenarios name it.
pub(super) fn word(action: &Action) -> &'static str {
    if let Action::Cs3700(_) = action { "an event of the course's grader" } else { action.name() }
}

/// The time of the last action.
pub(super) fn last_of(actions: &[TimedAction]) -> Micros {
    actions.iter().map(|timed| timed.at).max().unwrap_or_default()
}

pub(super) fn in_ms(time: Micros) -> f64 {
    time.0 as f64 / 1_000.0
}

/// Formats a time without trailing zeros.
pub(super) fn millis(time: Micros) -> String {
    time.to_string().trim_end_matches('0').trim_end_matches('.').into()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use crate::json::{Json, JsonCursor};
    use crate::scenario::{ClusterSize, read_timed_actions};

    use super::*;

    /// Why these actions are refused, if they are.
    fn refusal(permits: &Permits, actions: &[String]) -> Option<Refusal> {
        let timed = |action: &String| {
            let json = Json::parse(&format!(r#"{{ "at_ms": 1, {action} }}"#)).expect("it is JSON");
            read_timed_actions(JsonCursor::root(&json, "action"), ClusterSize { replicas: 4, clients: 1 })
                .expect("it is right")
        };
        let budget = Budget { actions: 9, time: Micros(1_000) };
        permits.refuse(&actions.iter().map(timed).collect::<Vec<_>>(), budget)
    }

    fn permit(action: &'static str, limit: Option<usize>, only_of: &[u8]) -> Permit {
        Permit { action, limit, replicas: Some(only_of.iter().map(|&number| NodeId(number - 1)).collect()) }
    }

    #[test]
    fn a_permit_with_replicas_allows_only_actions_that_name_them() {
        let only_s1 = ["remove", "partition", "cut", "heal", "request"].map(|word| permit(word, None, &[1]));
        let only_s1 = Permits(only_s1.into());
        let refused = |action: &str| refusal(&only_s1, &[action.into()]).is_some();
        for allowed in [
            r#""do": "remove", "replica": "S1""#,
            r#""do": "cut", "links": [["S1", "S2"], ["S3", "S1"]]"#,
            r#""do": "heal", "links": [["S1", "S2"], ["S3", "S1"]]"#,
            r#""do": "request", "client": "C1", "to": "S1", "op": "get", "key": "x""#,
        ] {
            assert!(!refused(allowed), "{allowed}");
        }
        for forbidden in [
            r#""do": "remove", "replica": "S2""#,
            r#""do": "partition", "groups": [["S1"], ["S2", "S3"]]"#,
            r#""do": "cut", "links": [["S1", "S2"], ["S2", "S3"]]"#,
            r#""do": "heal", "links": [["S1", "S2"], ["S2", "S3"]]"#,
            r#""do": "heal""#,
            r#""do": "request", "client": "C1", "to": "S2", "op": "get", "key": "x""#,
            r#""do": "request", "client": "C1", "to": "leader", "op": "get", "key": "x""#,
        ] {
            assert!(refused(forbidden), "{forbidden}");
        }
    }

    #[test]
    fn a_permit_with_replicas_limits_which_replica_is_asked() {
        let asked = r#""do": "remove", "replica": "S4", "ask": "S1""#;
        let may = |permit: Permit| refusal(&Permits(vec![permit]), &[asked.into()]).is_none();
        assert!(may(permit("remove", Some(1), &[1, 4])));
        assert!(!may(permit("remove", None, &[4])), "S1 is not to be asked");
        assert!(!may(permit("remove", None, &[1])), "S4 is not to be removed");
        assert!(may(Permit { action: "remove", limit: None, replicas: None }));
        assert!(!may(permit("transfer", None, &[1, 4])));
    }

    #[test]
    fn a_partition_equals_cutting_all_links_between_two_groups() {
        let permits = Permits(vec![Permit { action: "partition", limit: None, replicas: None }]);
        let refused =
            |links: &str| refusal(&permits, &[format!(r#""do": "cut", "links": [{links}]"#)]).is_some();
        let [s1, s2] = [r#"["S1", "S3"], ["S3", "S1"]"#, r#"["S2", "S3"], ["S3", "S2"]"#];
        assert!(!refused(s1));
        assert!(!refused(&format!("{s1}, {s2}")));
        assert!(refused(r#"["S1", "S3"]"#), "one direction alone");
        assert!(
            refused(&format!(r#"{s1}, {s2}, ["S1", "S2"], ["S2", "S1"]"#)),
            "S1 and S2 on the same side, too"
        );
        assert!(refused(&format!(r#"{s1}, ["S2", "S4"], ["S4", "S2"]"#)), "S1 still reaches S4");
    }

    fn cut((one, other): (u8, u8)) -> String {
        format!(r#""do": "cut", "links": [["S{one}", "S{other}"]]"#)
    }

    #[test]
    fn an_action_counts_towards_the_permit_that_leaves_room_for_the_others() {
        let each_once = Permits(vec![permit("cut", Some(1), &[1]), permit("cut", Some(1), &[2])]);
        let refused =
            |links: &[_]| refusal(&each_once, &links.iter().copied().map(cut).collect::<Vec<_>>()).is_some();
        assert!(!refused(&[(1, 2), (1, 3)]), "the first counts as one of S2");
        assert!(!refused(&[(1, 2), (2, 3)]), "the first counts as one of S1");
        assert!(refused(&[(1, 3), (1, 4)]));
        assert!(refused(&[(1, 2), (1, 3), (2, 3)]));
    }

    /// One action that cuts several links, in both directions.
    fn stroke(links: &[(u8, u8)]) -> String {
        let both = |(one, other)| format!(r#"["S{one}", "S{other}"], ["S{other}", "S{one}"]"#);
        let links: Vec<_> = links.iter().copied().map(both).collect();
        format!(r#""do": "cut", "links": [{}]"#, links.join(", "))
    }

    #[test]
    fn one_cut_through_links_of_several_permits_counts_once_towards_each() {
        let permits = Permits(vec![permit("cut", Some(2), &[1]), permit("cut", Some(1), &[2])]);
        let said = |strokes: &[&[(u8, u8)]]| {
            let strokes: Vec<_> = strokes.iter().copied().map(stroke).collect();
            refusal(&permits, &strokes).map(|refusal| refusal.to_string())
        };
        let both: &[_] = &[(1, 3), (1, 4), (2, 3), (2, 4), (1, 2)];
        assert_eq!(said(&[both]), None);
        assert_eq!(said(&[both, &[(1, 3), (1, 4)]]), None, "one is left of S1");
        let too_many = "action 2 (cut at 1 ms) is one too many: cut of S2 at most 1 time";
        assert_eq!(said(&[both, both]).as_deref(), Some(too_many));
        let not_allowed = "action 1 (cut at 1 ms) is not allowed: only for S1, S2";
        assert_eq!(
            said(&[&[(1, 3), (2, 4), (3, 4)]]).as_deref(),
            Some(not_allowed),
            "one link is of neither"
        );
    }

    #[test]
    fn healing_links_counts_like_cutting_them() {
        let permits = Permits(vec![permit("heal", None, &[1]), permit("heal", None, &[2])]);
        let healed = stroke(&[(1, 3), (2, 4)]).replace("cut", "heal");
        assert_eq!(refusal(&permits, &[healed]), None);
    }

    /// Brute force: whether the actions fit, given each permit's remaining uses and the permits that cover
    /// each action.
    fn fit(left: &mut [usize], covering: &[Vec<usize>]) -> bool {
        let Some((first, others)) = covering.split_first() else { return true };
        first.iter().any(|&index| {
            let uses = left[index];
            left[index] = uses.saturating_sub(1);
            let fits = uses > 0 && fit(left, others);
            left[index] = uses;
            fits
        })
    }

    /// Brute force: whether the cuts fit, if each counts once towards a set of permits that covers all its
    /// links.
    fn cover(left: &mut [usize], of: &[Vec<u8>], cuts: &[Vec<(u8, u8)>]) -> bool {
        let Some((first, others)) = cuts.split_first() else { return true };
        (0..1 << of.len()).any(|some: usize| {
            let counts = |index: &usize| some >> index & 1 == 1;
            let covers = |&(one, other): &(u8, u8), index: usize| {
                of[index].contains(&one) || of[index].contains(&other)
            };
            let chosen: Vec<_> = (0..of.len()).filter(counts).collect();
            if !first.iter().all(|link| chosen.iter().any(|&index| covers(link, index)))
                || chosen.iter().any(|&index| left[index] == 0)
            {
                return false;
            }
            chosen.iter().for_each(|&index| left[index] -= 1);
            let fits = cover(left, of, others);
            chosen.iter().for_each(|&index| left[index] += 1);
            fits
        })
    }

    proptest! {
        #[test]
        fn actions_are_refused_only_if_there_is_no_way_to_count_them(
            permits in prop::collection::vec((1usize..3, prop::collection::vec(1u8..5, 1..3)), 1..5),
            links in prop::collection::vec(
                prop::sample::select(vec![(1, 2), (1, 3), (1, 4), (2, 3), (2, 4), (3, 4)]), 0..7,
            ),
        ) {
            let covering = |&(one, other): &(u8, u8)| -> Vec<_> {
                let covers = |&index: &usize| permits[index].1.iter().any(|of| [one, other].contains(of));
                (0..permits.len()).filter(covers).collect()
            };
            let mut left: Vec<_> = permits.iter().map(|(limit, _)| *limit).collect();
            let fits = fit(&mut left, &links.iter().map(covering).collect::<Vec<_>>());
            let permits = permits.iter().map(|(limit, only_of)| permit("cut", Some(*limit), only_of)).collect();
            let refused = refusal(&Permits(permits), &links.into_iter().map(cut).collect::<Vec<_>>());
            prop_assert_eq!(refused.is_none(), fits, "{:?}", refused);
        }

        #[test]
        fn cuts_are_refused_only_if_there_is_no_way_to_count_their_links(
            permits in prop::collection::vec((1usize..3, prop::collection::vec(1u8..5, 1..3)), 1..5),
            cuts in prop::collection::vec(
                prop::sample::subsequence(vec![(1, 2), (1, 3), (1, 4), (2, 3), (2, 4), (3, 4)], 1..7), 1..4,
            ),
        ) {
            let mut left: Vec<_> = permits.iter().map(|(limit, _)| *limit).collect();
            let of: Vec<_> = permits.iter().map(|(_, only_of)| only_of.clone()).collect();
            let fits = cover(&mut left, &of, &cuts);
            let permits = permits.iter().map(|(limit, only_of)| permit("cut", Some(*limit), only_of)).collect();
            let refused = refusal(&Permits(permits), &cuts.iter().map(|links| stroke(links)).collect::<Vec<_>>());
            prop_assert_eq!(refused.is_none(), fits, "{:?}", refused);
        }
    }

    #[test]
    fn a_cut_uses_no_more_permits_than_it_needs() {
        let each_once = Permits([1, 2, 3, 4].map(|number| permit("cut", Some(1), &[number])).into());
        let all = stroke(&[(1, 2), (1, 3), (1, 4), (2, 3), (2, 4), (3, 4)]);
        assert_eq!(refusal(&each_once, std::slice::from_ref(&all)), None, "three of them cover all links");
        assert_eq!(refusal(&each_once, &[all.clone(), cut((1, 2))]), None, "and one of S1 or S2 is left");
        assert!(refusal(&each_once, &[all, cut((1, 2)), cut((3, 4))]).is_some());
    }

    #[test]
    fn a_refusal_says_what_is_allowed_instead() {
        let crash = permit("crash", Some(1), &[1]);
        let any_crash = Permit { replicas: None, limit: Some(2), ..crash.clone() };
        let others =
            [permit("heal", None, &[3, 1]), permit("request", None, &[2]), permit("cut", Some(1), &[2])];
        let permits = Permits([any_crash, crash].into_iter().chain(others).collect());
        let crashes =
            |of: &[u8]| of.iter().map(|of| format!(r#""do": "crash", "replica": "S{of}""#)).collect();
        let request = r#""do": "request", "client": "C1", "to": "leader", "op": "get", "key": "x""#;
        for (actions, said) in [
            (crashes(&[1, 1, 1, 1]), "action 4 (crash at 1 ms) is one too many: crash at most 3 times"),
            (crashes(&[2, 2, 2]), "action 3 (crash at 1 ms) is one too many: crash at most 2 times"),
            (vec![cut((1, 2)); 2], "action 2 (cut at 1 ms) is one too many: cut of S2 at most 1 time"),
            (vec![cut((1, 3))], "action 1 (cut at 1 ms) is not allowed: only for S2"),
            (
                vec![r#""do": "heal""#.into()],
                "action 1 (heal at 1 ms) is not allowed: only links of S1, S3: heal them one by one",
            ),
            (
                vec![request.into()],
                "action 1 (request at 1 ms) is not allowed: only to S2: choose a replica by name, not the leader",
            ),
            (
                vec![r#""do": "align_timers""#.into()],
                "action 1 (align_timers at 1 ms) is not allowed: crash, heal, request, cut",
            ),
            (
                vec![r#""do": "heal", "links": [["S1", "S2"]]"#.into(); 10],
                "action 10 (heal at 1 ms) is one too many: at most 9 actions",
            ),
        ] {
            assert_eq!(refusal(&permits, &actions).map(|refusal| refusal.to_string()), Some(said.into()));
        }
    }
}
