//! Runs of a service whose reports are written by hand.

use crate::engine::client_action::{ClientAction, Verb};
use crate::engine::message::Datagram;
use crate::engine::network::Flight;
use crate::engine::random::Random;
use crate::observe::visibility::Visibility;
use crate::protocols::mit::{Profile, Slot};
use crate::raft::{Micros, NodeId, NodeSet};
use crate::report::title::Title;
use crate::rules::finding::{Finding, Kind};
use crate::rules::key_value::{Hint, Layer};
use crate::run::adapter::Adapter;
use crate::run::observer::Observer;
use crate::schedules::in_tests::Difference;
use crate::service::replies;
use crate::service::waits::{self, Calm};
use crate::sim::{Address, ClientId};

use super::adapter::{KvAdapter, names};
use super::layers::bugs_of;
use super::like::Test;
use super::numbering::Numbering;
use super::report::values_in;
use super::schedules::Abilities;

use super::symptoms::TESTER;

const SERVER: Address = Address::Replica(NodeId(0));
const CLERKS: Address = Address::Client(ClientId(0));

struct Service {
    adapter: KvAdapter,
    observer: Observer,
    calls: u64,
    now: Micros,
}

impl Service {
    fn new(has_versions: bool) -> Self {
        let adapter = KvAdapter::new(3, None, Some(Profile::default()), false);
        let mut service = Self {
            adapter,
            observer: Observer::new(names(3), Visibility::default(), false),
            calls: 0,
            now: Micros(1),
        };
        service.reports(CLERKS, &format!(r#"{{"service":{{"hasVersions":{has_versions},"raft":"raft"}}}}"#));
        service
    }

    /// A message that the report sends arrives at once.
    fn reports(&mut self, from: Address, text: &str) {
        let Some(message) = self.adapter.report(self.now, from, text, &mut self.observer) else { return };
        let Some(&to) = message.receivers.first() else { return };
        let datagram = Datagram { id: 0, from, to, message: message.into() };
        self.adapter.arrives(self.now, &Flight { datagram, dropped: None, was_held: false }, None);
    }

    fn invokes(&mut self, verb: Verb) {
        let call = ClientAction::Call { client: ClientId(0), verb, key: "x".into(), first: 0, count: 1 };
        self.adapter.act_on_client(self.now, &call, &mut self.observer).unwrap();
    }

    fn sends(&mut self, args: &str) -> u64 {
        self.calls += 1;
        let call = self.calls;
        let request =
            format!(r#""clerk":0,"call":{call},"to":0,"method":"Do","args":"{args}","place":-1,"wire":"""#);
        self.reports(CLERKS, &format!(r#"{{"request":{{{request}}}}}"#));
        call
    }

    /// One try, which the server answers without calling `Start`.
    fn is_rejected(&mut self, args: &str, reply: &str) {
        let call = self.sends(args);
        let response = format!(r#"{{"response":{{"call":{call},"reply":"{reply}","place":-1,"wire":""}}}}"#);
        self.reports(SERVER, &response);
    }

    /// One try, which the server starts and applies at `index`.
    fn tries(&mut self, args: &str, index: i64, reply: &str) {
        let call = self.sends(args);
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

/// A clerk's Append is applied twice. `fields` are those of its two attempts and of the Get.
fn applied_twice(fields: [&str; 3], [retry, success]: [&str; 2], table: Option<&str>) -> Vec<(Title, Layer)> {
    let mut service = Service::new(false);
    service.invokes(Verb::Append);
    service.tries(&format!("{{Key:x Value:v1; {}}}", fields[0]), 1, &format!("{{{retry}}}"));
    service.reports(SERVER, r#"{"stored":{"key":"x","value":"v1;","place":-1}}"#);
    service.tries(&format!("{{Key:x Value:v1; {}}}", fields[1]), 2, &format!("{{{success}}}"));
    service.reports(SERVER, r#"{"stored":{"key":"x","value":"v1;v1;","place":-1}}"#);
    if let Some(item) = table {
        service.reports(SERVER, &format!(r#"{{"table":{{"name":"t","size":1,"items":[[{item}]]}}}}"#));
    }
    service.returns("", 0, "");

    service.invokes(Verb::Get);
    service.tries(&format!("{{Key:x {}}}", fields[2]), 3, &format!("{{{success} Value:v1;v1;}}"));
    service.returns("v1;v1;", 0, "");
    service.bugs()
}

#[test]
fn names_and_unused_fields_do_not_move_the_blame_for_a_second_write() {
    const CODES: [[&str; 2]; 4] =
        [["Err:ErrTimeout", "Err:OK"], ["S:E1", "S:E2"], ["Done:false", "Done:true"], ["Code:2", "Code:0"]];
    let of_service = (Title::WriteTwice, Layer::Service);
    let of_clerk = (Title::RetryIsNew, Layer::Clerk);
    // C is the clerk's ID, N its number of the request, and U a field that no server reads.
    for (fields, table, bug) in [
        (["C:7 N:4", "C:7 N:4", "C:7 N:5"], Some(r#""7","4""#), of_service),
        (["C:7 N:4 U:8", "C:7 N:4 U:9", "C:7 N:5 U:10"], Some(r#""7","4""#), of_service),
        (["C:7 N:4 U:8", "C:7 N:4 U:9", "C:7 N:5 U:10"], None, of_service),
        (["C:7 N:4", "C:7 N:5", "C:7 N:6"], Some(r#""7","5""#), of_clerk),
        (["C:7 N:4 U:1", "C:7 N:5 U:1", "C:7 N:6 U:2"], Some(r#""7","5""#), of_clerk),
        (["C:7 N:4 U:8", "C:7 N:5 U:9", "C:7 N:6 U:10"], Some(r#""7","{seq:5}""#), of_clerk),
        (["C:7 N:1234567", "C:7 N:7654321", "C:7 N:5555555"], Some(r#""7654321","true""#), of_clerk),
    ] {
        for [clerk, number, unused] in [["Clerk", "Seq", "TraceID"], ["A", "TraceID", "Seq"]] {
            let rename = |text: &str| {
                let text = text.replace("C:", &format!("{clerk}:")).replace("N:", &format!("{number}:"));
                text.replace("U:", &format!("{unused}:"))
            };
            let renamed = fields.map(rename);
            for codes in CODES {
                let bugs = applied_twice(renamed.each_ref().map(String::as_str), codes, table);
                assert_eq!(bugs, [bug], "{renamed:?} {codes:?}");
            }
        }
    }
}

/// All servers apply an Append, and the first one restarts from a snapshot of that. Then it applies the retry too.
fn hints_after_restart(restored_item: Option<&str>) -> Vec<Hint> {
    const APPEND: &str = "{Key:x Value:v1; C:7 N:4}";
    let table =
        |name: &str, item: &str| format!(r#"{{"table":{{"name":"{name}","size":1,"items":[[{item}]]}}}}"#);
    let store = table("a", r#""x","v1;""#);

    let mut service = Service::new(false);
    service.invokes(Verb::Append);
    service.tries(APPEND, 1, "{Err:ErrTimeout}");
    for id in NodeSet::first(3).iter() {
        if id.0 > 0 {
            service.reports(
                id.into(),
                &format!(r#"{{"delivered":{{"index":1,"command":"{APPEND}","place":-1}}}}"#),
            );
        }
        service.reports(id.into(), r#"{"stored":{"key":"x","value":"v1;","place":-1}}"#);
        service.reports(id.into(), &store);
        service.reports(id.into(), &table("b", r#""7","{seq:4}""#));
        service.reports(id.into(), r#"{"snapshots":{"index":1,"sum":5,"hasValues":true,"place":-1}}"#);
    }

    service.adapter.crashed(NodeId(0));
    service.reports(SERVER, r#"{"boots":{"snapshot":5}}"#);
    service.reports(SERVER, r#"{"stored":{"key":"x","value":"v1;","place":-1}}"#);
    service.reports(SERVER, &store);
    if let Some(item) = restored_item {
        service.reports(SERVER, &table("b", item));
    }
    service.tries(APPEND, 2, "{Err:OK}");
    service.reports(SERVER, r#"{"stored":{"key":"x","value":"v1;v1;","place":-1}}"#);
    service.returns("", 0, "");

    service.invokes(Verb::Get);
    service.tries("{Key:x C:7 N:5}", 3, "{Err:OK Value:v1;v1;}");
    service.returns("v1;v1;", 0, "");
    let hints = service.observer.findings().find_map(|finding| match &finding.kind {
        Kind::Service(bug) => Some(bug.hints.clone()),
        _ => None,
    });
    hints.unwrap()
}

#[test]
fn a_second_write_names_the_table_that_a_snapshot_has_lost_or_emptied() {
    let lost = |is_total| vec![Hint::Forgotten { server: NodeId(0), field: "b".into(), is_total }];
    assert_eq!(hints_after_restart(None), lost(true));
    assert_eq!(hints_after_restart(Some(r#""7","{seq:0}""#)), lost(false));
    assert_eq!(hints_after_restart(Some(r#""7","{seq:4}""#)), []);
}

#[test]
fn a_clerk_that_returns_on_a_rejection_is_blamed_whatever_the_error_is_called() {
    for [retry, success] in [["{Err:ErrWrongLeader}", "{Err:OK}"], ["{S:E1}", "{S:E2}"]] {
        let mut service = Service::new(false);
        service.invokes(Verb::Put);
        service.is_rejected("{Key:x Value:v1; N:1}", retry);
        service.tries("{Key:x Value:v1; N:1}", 1, success);
        service.returns("", 0, "");

        service.invokes(Verb::Get);
        service.is_rejected("{Key:x N:2}", retry);
        service.returns("", 0, "");
        assert_eq!(service.bugs(), [(Title::NotFromReply, Layer::Clerk)], "{retry}");
    }
}

/// Who is blamed for a Get that the leader answers with `reply` again and again.
fn never_served(success: &str, reply: &str) -> Option<Layer> {
    let mut service = Service::new(false);
    service.invokes(Verb::Put);
    service.tries("{Key:x Value:v1;}", 1, success);
    service.returns("", 0, "");
    service.invokes(Verb::Get);
    for index in 2..6 {
        service.now = Micros(index as u64 * 4_000_000);
        service.tries("{Key:x}", index, reply);
    }

    let log = &mut service.adapter.clerks.log;
    replies::decode(log);
    let leader = Some((NodeId(0), Micros::ZERO));
    let calm =
        Calm { now: service.now, faults_end: Micros::ZERO, has_hung: false, peers: 3, leader, term: None };
    waits::blame(log, &log.operations[&2], calm).map(|blame| blame.layer)
}

#[test]
fn a_clerk_must_not_retry_after_a_result() {
    for (success, reply, layer) in [
        ("{Err:OK}", "{Err:OK}", Layer::Clerk),
        ("{S:E2}", "{S:E2}", Layer::Clerk),
        ("{Err:OK}", "{Err:ErrNoKey Value:}", Layer::Clerk),
        ("{Err:OK}", "{Err:ErrWrongLeader}", Layer::Service),
        ("{S:E2}", "{S:E1}", Layer::Service),
        ("{Err:OK}", "{WrongLeader:true Err:OK}", Layer::Service),
    ] {
        assert_eq!(never_served(success, reply), Some(layer), "{reply}");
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
        let (unchanged, added) = numbering.renumber(replica, 0, snapshot);
        (unchanged, Vec::from_iter(added.into_iter().map(|slot| slot.command)).join(" "))
    };
    numbers(&mut numbering, leader, &[""], 0);
    (0..2).for_each(|_| numbering.starts(leader, "a".into(), String::new()));
    assert_eq!(numbers(&mut numbering, leader, &["", "a", "a"], 0), (1, "v1 v2".into()));
    assert_eq!(numbers(&mut numbering, follower, &["", "a", "a", "a"], 0), (0, " v1 v2 v1".into()));
    assert_eq!(numbers(&mut numbering, leader, &["a", "a"], 1), (0, "v1 v2".into()));
    assert_eq!([1, 2].map(|snapshot| numbering.end_after(leader, snapshot)), [Some(2), None]);
}

#[test]
fn values_are_distinguished_from_ids() {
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
