//! Runs of a service whose reports are written by hand.

use crate::guest::engine::client_action::{ClientAction, Verb};
use crate::guest::engine::message::Datagram;
use crate::guest::engine::network::Flight;
use crate::guest::engine::random::Random;
use crate::guest::observe::sight::Sight;
use crate::guest::protocols::lab::{Profile, Slot};
use crate::guest::report::title::Title;
use crate::guest::rules::finding::{Finding, Kind};
use crate::guest::rules::key_value::Layer;
use crate::guest::run::adapter::Adapter;
use crate::guest::run::observer::Observer;
use crate::guest::schedules::in_tests::Difference;
use crate::raft::{Micros, NodeId};
use crate::sim::{Address, ClientId};

use super::adapter::{KvAdapter, names};
use super::layers::bugs_of;
use super::like::Test;
use super::numbering::Numbering;
use super::report::values_in;
use super::schedules::Abilities;
use super::stalls::is_final_answer;
use super::symptoms::TESTER;

const SERVER: Address = Address::Replica(NodeId(0));
const CLERKS: Address = Address::Client(ClientId(0));

struct Service {
    adapter: KvAdapter,
    observer: Observer,
    calls: u64,
}

impl Service {
    fn new(has_versions: bool) -> Self {
        let adapter = KvAdapter::new(3, None, Some(Profile::default()), false);
        let mut service =
            Self { adapter, observer: Observer::new(names(3), Sight::default(), false), calls: 0 };
        service.reports(CLERKS, &format!(r#"{{"service":{{"hasVersions":{has_versions},"raft":"raft"}}}}"#));
        service
    }

    /// A message that the report sends arrives at once.
    fn reports(&mut self, from: Address, text: &str) {
        let Some(message) = self.adapter.report(Micros(1), from, text, &mut self.observer) else { return };
        let Some(&to) = message.receivers.first() else { return };
        let datagram = Datagram { id: 0, from, to, message: message.into() };
        self.adapter.arrives(Micros(1), &Flight { datagram, dropped: None, was_held: false }, None);
    }

    fn invokes(&mut self, verb: Verb) {
        let call = ClientAction::Call { client: ClientId(0), verb, key: "x".into(), first: 0, count: 1 };
        self.adapter.act_on_client(Micros(1), &call, &mut self.observer).unwrap();
    }

    /// One try, which the server starts and applies at `index`.
    fn tries(&mut self, args: &str, index: i64, reply: &str) {
        self.calls += 1;
        let call = self.calls;
        let request =
            format!(r#""clerk":0,"call":{call},"to":0,"method":"Do","args":"{args}","place":-1,"wire":"""#);
        self.reports(CLERKS, &format!(r#"{{"request":{{{request}}}}}"#));
        for report in [
            format!(r#"{{"starts":{{"command":"{args}","text":"{args}"}}}}"#),
            format!(
                r#"{{"startReturned":{{"command":"{args}","index":{index},"leads":true,"call":{call},"place":-1}}}}"#
            ),
            format!(r#"{{"delivered":{{"index":{index},"command":"{args}","place":-1}}}}"#),
            format!(r#"{{"response":{{"call":{call},"reply":"{reply}","place":-1,"wire":""}}}}"#),
        ] {
            self.reports(SERVER, &report);
        }
    }

    fn returns(&mut self, value: &str, version: u64, err: &str) {
        let fields = format!(r#""clerk":0,"value":"{value}","version":{version},"err":"{err}","place":-1"#);
        self.reports(CLERKS, &format!(r#"{{"returned":{{{fields}}}}}"#));
    }

    /// An Append with two tries, and a Get that reads `read`.
    fn appends_and_reads(&mut self, retry: (&str, i64), read: &str) {
        self.invokes(Verb::Append);
        self.tries("{Value:v1; Seq:1}", 1, "{Err:ErrTimeout}");
        self.tries(retry.0, retry.1, "{Err:OK}");
        self.returns("", 0, "");
        self.invokes(Verb::Get);
        self.tries("{Seq:9}", retry.1 + 1, &format!("{{Err:OK Value:{read}}}"));
        self.returns(read, 0, "");
    }

    fn bugs(&self) -> Vec<(Title, Layer)> {
        let bugs = bugs_of(self.observer.findings(), &self.adapter, &self.observer.names);
        bugs.iter().map(|bug| (bug.finding.name, bug.finding.layer.unwrap())).collect()
    }
}

#[test]
fn a_write_that_takes_effect_twice_is_blamed_on_the_layer_that_has_caused_it() {
    let same = "{Value:v1; Seq:1}";
    for (retry, read, bug) in [
        ((same, 2), "v1;", None),
        ((same, 2), "v1;v1;", Some((Title::WriteTwice, Layer::Service))),
        ((same, 2), "", Some((Title::WriteLost, Layer::Service))),
        (("{Value:v1; Seq:2}", 2), "v1;v1;", Some((Title::RetryIsNew, Layer::Clerk))),
        // Another id alone does no harm, and neither does an index that comes twice.
        (("{Value:v1; Seq:2}", 2), "v1;", None),
        ((same, 1), "v1;", None),
        ((same, 1), "v1;v1;", Some((Title::ApplyOutOfOrder, Layer::Raft))),
    ] {
        let mut service = Service::new(false);
        service.appends_and_reads(retry, read);
        assert_eq!(service.bugs(), Vec::from_iter(bug), "{retry:?} {read}");
    }
}

#[test]
fn a_bug_of_raft_only_hides_one_above_it_if_it_has_reached_the_service() {
    let vote = Kind::SecondVote { term: 1, first: NodeId(0), second: NodeId(1) };
    let of_raft = (Title::TwoVotes, Layer::Raft);
    for (kinds, bugs) in [
        (vec![vote.clone()], vec![of_raft, (Title::WriteTwice, Layer::Service)]),
        (vec![vote, Kind::CommittedLost { entry: 1, term: 2 }], vec![of_raft]),
    ] {
        let mut service = Service::new(false);
        for kind in kinds {
            service.observer.found(Finding::new(Micros(0), NodeId(1), kind, None));
        }
        service.appends_and_reads(("{Value:v1; Seq:1}", 2), "v1;v1;");
        assert_eq!(service.bugs(), bugs);
    }
}

#[test]
fn a_put_that_has_taken_effect_may_only_end_as_ok_or_maybe() {
    for (err, bug) in [("ErrMaybe", None), ("ErrVersion", Some((Title::MaybeDue, Layer::Clerk)))] {
        let mut service = Service::new(true);
        service.invokes(Verb::Put);
        service.tries("{Value:v1; Id:1}", 1, "{Err:ErrWrongLeader}");
        service.tries("{Value:v1; Id:2}", 2, "{Err:ErrVersion}");
        service.returns("", 0, err);
        service.invokes(Verb::Get);
        service.tries("{Id:3}", 3, "{Value:v1; Version:1 Err:OK}");
        service.returns("v1;", 1, "OK");
        assert_eq!(service.bugs(), Vec::from_iter(bug), "{err}");
    }
}

#[test]
fn a_clerk_must_not_retry_after_a_result() {
    for (reply, verb, has_versions, is_final) in [
        ("{Err:OK}", Verb::Append, false, true),
        ("{Err:ErrNoKey Value:}", Verb::Get, false, true),
        ("{Err:ErrNoKey}", Verb::Put, true, true),
        ("{Err:ErrVersion}", Verb::Put, true, true),
        ("{Err:ErrNoKey}", Verb::Append, false, false),
        ("{Err:ErrWrongLeader}", Verb::Get, true, false),
        ("{WrongLeader:true Err:OK}", Verb::Get, false, false),
    ] {
        assert_eq!(is_final_answer(reply, verb, has_versions), is_final, "{reply}");
    }
}

#[test]
fn a_version_must_go_with_its_value() {
    for (version, is_wrong) in [(1, false), (2, true), (0, true)] {
        let mut service = Service::new(true);
        service.invokes(Verb::Put);
        service.tries("{Value:v1;}", 1, "{Err:OK}");
        service.returns("", 0, "OK");
        service.invokes(Verb::Get);
        service.tries("{}", 2, &format!("{{Value:v1; Version:{version} Err:OK}}"));
        service.returns("v1;", version, "OK");
        assert_eq!(!service.bugs().is_empty(), is_wrong, "{version}");
    }
}

#[test]
fn a_command_gets_another_number_only_by_another_start() {
    let (leader, follower, mut numbering) = (NodeId(0), NodeId(1), Numbering::new(3));
    let numbers = |numbering: &mut Numbering, replica, names: &[&str], snapshot| {
        numbering.change(
            replica,
            0,
            &Vec::from_iter(names.iter().map(|&name| Slot { term: 1, command: name.into() })),
        );
        let (kept, added) = numbering.renumber(replica, 0, snapshot);
        (kept, Vec::from_iter(added.into_iter().map(|slot| slot.command)).join(" "))
    };
    numbers(&mut numbering, leader, &[""], 0);
    (0..2).for_each(|_| numbering.starts(leader, "a".into(), String::new()));
    assert_eq!(numbers(&mut numbering, leader, &["", "a", "a"], 0), (1, "v1 v2".into()));
    assert_eq!(numbers(&mut numbering, follower, &["", "a", "a", "a"], 0), (0, " v1 v2 v1".into()));
    assert_eq!(numbers(&mut numbering, leader, &["a", "a"], 1), (0, "v1 v2".into()));
    assert_eq!([1, 2].map(|snapshot| numbering.end_after(leader, snapshot)), [Some(2), None]);
}

#[test]
fn values_are_told_from_ids() {
    assert_eq!(Vec::from_iter(values_in("{Id:av3x; Value:v1;v22; v; 7; év3;")), ["v1;", "v22;", "v3;"]);
}

#[test]
fn schedules_like_a_test_do_only_what_the_tests_do() {
    let abilities = Abilities { has_versions: false, saves: true, takes_snapshots: true };
    for (test, nth) in Test::all().flat_map(|test| (0..9).map(move |nth| (test, nth))) {
        let differences = TESTER.differences(&test.nth(nth, abilities).schedule);
        assert_eq!(Vec::from_iter(differences), Vec::<Difference>::new(), "{} {nth}", test.name);
    }
    assert_eq!(Test::named("TestSnapshotUnreliable3B").unwrap().name, "SnapshotUnreliable");
    assert!(Test::named("TestFigure8").is_err_and(|why| why.contains("TestSpeed, TestConcurrent")));
}

#[test]
fn no_order_of_reports_panics() {
    const REPORTS: [&str; 16] = [
        r#"{"boots":{"snapshot":#}}"#,
        r#"{"saved":{"snapshot":#,"place":#}}"#,
        r#"{"state":{"term":#,"role":#,"vote":#,"commit":#,"kept":#,"added":[[#,"c#;"],[#,"c#;"]],"place":#}}"#,
        r#"{"starts":{"command":"c#;","text":"v#;v#;"}}"#,
        r#"{"startReturned":{"command":"c#;","index":#,"leads":true,"call":#,"place":#}}"#,
        r#"{"delivered":{"index":#,"command":"c#;","place":#}}"#,
        r#"{"deliveredSnapshot":{"index":#,"sum":#,"place":#}}"#,
        r#"{"refused":{}}"#,
        r#"{"snapshots":{"index":#,"sum":#,"hasValues":true,"place":#}}"#,
        r#"{"reads":{"place":#}}"#,
        r#"{"assigns":{"place":#}}"#,
        r#"{"stored":{"key":"x","value":"v#;","place":#}}"#,
        r#"{"table":{"name":"t#;","size":#,"items":[["x","v#;"]]}}"#,
        r#"{"request":{"clerk":#,"call":#,"to":#,"method":"","args":"{Id:#}","place":#,"wire":""}}"#,
        r#"{"response":{"call":#,"reply":"{Err:OK Value:v#;}","place":#,"wire":""}}"#,
        r#"{"returned":{"clerk":0,"value":"v#;","version":#,"err":"OK","place":#}}"#,
    ];
    for seed in 0..60 {
        let (mut random, mut service) = (Random::new(seed), Service::new(seed % 2 == 0));
        let outcome = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| {
            for _ in 0..300 {
                let form = random.pick(&REPORTS);
                let number =
                    |_| random.pick(&["0", "0", "1", "1", "2", "3", "9", "-1", "9223372036854775807"]);
                let numbers = Vec::from_iter(form.matches('#').map(number));
                let text = String::from_iter(
                    form.split('#').zip(numbers.into_iter().chain([""])).flat_map(<[&str; 2]>::from),
                );
                if service.adapter.clerks.all[0].is_idle() {
                    service.invokes(random.pick(&[Verb::Get, Verb::Put]));
                }
                service.reports(if form.contains("clerk") { CLERKS } else { SERVER }, &text);
            }
            service.bugs()
        }));
        assert!(outcome.is_ok(), "seed {seed}");
    }
}
