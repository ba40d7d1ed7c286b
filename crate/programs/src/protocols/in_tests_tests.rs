//! What each protocol says about its course's tests.

use crate::engine::action::{Action, TimedAction};
use crate::raft::{Micros, NodeId};
use crate::rules::bugs::Bug;
use crate::rules::finding::{Finding, Kind};
use crate::schedules::in_tests::{Difference, InTests};
use crate::schedules::protocol::Protocol;
use crate::schedules::schedule::Schedule;
use crate::schedules::trigger::{Faults, Likelihood};
use crate::sim::{self, SettingsChange};

use super::cs3700::Cs3700;
use super::kv::Kv;
use super::mit::Lab;
use super::rawnode::RawNode;

/// The first kind is the bug, and the others follow it. Times are in ms.
fn in_tests_of(protocol: &dyn Protocol, kinds: &[Kind], actions: &[(u64, Action)]) -> InTests {
    let mut findings = kinds.iter().map(|kind| Finding::new(Micros::ZERO, NodeId(0), kind.clone(), None));
    let bug = Bug { finding: findings.next().unwrap(), followers: findings.collect(), log_lost_at: None };
    let timed =
        |(ms, action): &(u64, Action)| TimedAction { at: Micros::from_millis(*ms), action: action.clone() };
    let schedule = Schedule::new(1, 5, actions.iter().map(timed).collect());
    protocol.in_tests(&bug.report(&protocol.wording(5).unwrap().names), &schedule).unwrap()
}

#[test]
fn differences_depend_on_what_each_course_does() {
    use Difference::{Delay, Loss, PartialCut, Partition, Repetition, Restarts};
    let ids = |ids: &[u8]| Vec::from_iter(ids.iter().copied().map(NodeId));
    let once = |action: sim::Action| vec![(1, Action::from(action))];
    let isolate = |ms, id| (ms, Action::from(sim::Action::Isolate(NodeId(id))));
    let tune = |change| once(sim::Action::Tune(change));
    let delay = |ms| SettingsChange {
        latency: Some((Micros(1), Micros::from_millis(ms))),
        ..SettingsChange::default()
    };
    let star = |with| vec![(1, Action::ConnectOnly { center: NodeId(0), with: ids(with) })];
    let one_way = || once(sim::Action::Cut(vec![(NodeId(0), NodeId(1))]));
    for (actions, in_lab, in_cs3700) in [
        (vec![isolate(1, 0)], None, None),
        (vec![isolate(1, 0), isolate(2, 1)], None, Some(Partition)),
        (once(sim::Action::Partition(vec![ids(&[0, 1]), ids(&[2, 3, 4])])), Some(Partition), None),
        (star(&[1]), None, Some(Partition)),
        (star(&[1, 2]), Some(PartialCut), Some(PartialCut)),
        (one_way(), Some(PartialCut), Some(PartialCut)),
        ([one_way(), once(sim::Action::HealAll)].concat(), None, None),
        (once(sim::Action::Restart(NodeId(0))), None, Some(Restarts)),
        (vec![(1, Action::Hold(Vec::new()))], Some(Delay), Some(Delay)),
        (tune(delay(27)), None, Some(Delay)),
        (tune(delay(100)), Some(Delay), Some(Delay)),
        (tune(SettingsChange { loss: Some(0.25), ..SettingsChange::default() }), Some(Loss), None),
        (tune(SettingsChange { duplication: Some(0.0), ..SettingsChange::default() }), None, None),
        (
            tune(SettingsChange { duplication: Some(0.2), ..SettingsChange::default() }),
            Some(Repetition),
            Some(Repetition),
        ),
    ] {
        for (protocol, expected) in
            [(&Lab::default() as &dyn Protocol, in_lab), (&Cs3700::default(), in_cs3700)]
        {
            let InTests { differences, reproduced, .. } = in_tests_of(protocol, &[Kind::BusyLoop], &actions);
            assert_eq!(
                (differences, reproduced),
                (Vec::from_iter(expected), expected.is_none()),
                "{actions:?}"
            );
        }
    }
}

#[test]
fn a_test_shows_the_consequence_and_not_the_rule() {
    let rule = Kind::NoMajority { term: 2, votes: 1 };
    let both = [rule.clone(), Kind::TwoLeaders { other: NodeId(1), term: 2, message: None }];
    assert!(!in_tests_of(&Lab::default(), &[rule], &[]).noticed);
    let in_lab = in_tests_of(&Lab::default(), &both, &[]);
    assert!(
        in_lab.text.starts_with("If the lab's tests meet this bug, they print \"term … has 2 (>1) leaders\"")
    );
    assert!(in_lab.text.ends_with("We reproduced it on a network like theirs."));
    // The course's grader never compares leaders.
    let in_cs3700 = in_tests_of(&Cs3700::default(), &both, &[]);
    assert_eq!(
        (in_cs3700.noticed, in_cs3700.messages),
        (false, vec![">0 incorrect responses to get()".into()])
    );
}

#[test]
fn only_the_faults_before_a_bug_count_and_each_course_has_its_own() {
    use Likelihood::{NoFault, OtherFaults, TestFaults};
    let actions =
        [sim::Action::Crash(NodeId(0)), sim::Action::Restart(NodeId(0)), sim::Action::Isolate(NodeId(1))];
    let mut script = Vec::from_iter(
        (1..).zip(actions).map(|(at, one)| TimedAction { at: Micros(at), action: one.into() }),
    );
    script.push(TimedAction { at: Micros(4), action: Action::Hold(Vec::new()) });
    let schedule = Schedule::new(1, 5, script);
    let until =
        |at, protocol: &dyn Protocol| Faults::until(Micros(at), &schedule, &protocol.conditions(&schedule));
    let tinykv: RawNode = serde_json::from_str(r#"{"library":"tinykv"}"#).unwrap();
    let like_lab = [NoFault, TestFaults, TestFaults, TestFaults, OtherFaults];
    for (protocol, expected) in [
        (&Lab::default() as &dyn Protocol, like_lab),
        (&Kv::default(), like_lab),
        (&tinykv, like_lab),
        (&Cs3700::default(), [NoFault, TestFaults, OtherFaults, OtherFaults, OtherFaults]),
        (&RawNode::default(), [NoFault, OtherFaults, OtherFaults, OtherFaults, OtherFaults]),
    ] {
        assert_eq!([0, 1, 2, 3, 4].map(|at| until(at, protocol).likelihood), expected);
    }
    let lab = Lab::default();
    assert_eq!(
        until(2, &lab).sentence(TestFaults),
        "Happens with a crash and a restart, as in the lab's tests"
    );
    assert!(
        until(4, &lab)
            .sentence(TestFaults)
            .ends_with("messages, and also with faults like those in the lab's tests")
    );
    assert_eq!(until(1, &RawNode::default()).sentence(OtherFaults), "Happens with a crash");
    let slow = Lab { service_delay_ms: Some(300), ..lab };
    assert_eq!(
        until(0, &slow).sentence(OtherFaults),
        "Happens with a slow service, in a way that the lab's tests don't try"
    );
}
