//! The standalone grader: how it counts and routes programs' datagrams, and its verdict on five of our
//! replicas.

use std::collections::{BTreeMap, VecDeque};

use raft_playground::cs3700::{Exam, ExamOutput, TestFile};
use raft_playground::grader::Counts;
use raft_playground::standalone::{Output, StandaloneReplica};
use serde_json::{Value, json};

/// Three replicas, and eight clients that send ten requests in five seconds, starting after one second.
const TEST: &str =
    r#"{"lifetime": 5, "replicas": 3, "requests": 10, "mix": 0, "start_wait": 1, "end_wait": 1}"#;

fn exam_with(keys: &Value) -> Exam {
    let mut test: Value = serde_json::from_str(TEST).expect("it is JSON");
    for (key, value) in keys.as_object().expect("keys are an object") {
        test[key] = value.clone();
    }
    Exam::new(&TestFile::read(&test.to_string()).expect("it is a test file"), 1)
}

/// An exam whose three replicas are running.
fn exam() -> Exam {
    greeted(exam_with(&json!({})))
}

fn greeted(mut exam: Exam) -> Exam {
    for id in exam.replicas().collect::<Vec<_>>() {
        assert_eq!(says(&mut exam, &id, "FFFF", "hello").hello, Some(id));
    }
    exam
}

/// A replica sends a datagram at the very start, naming no leader.
fn says(exam: &mut Exam, src: &str, dst: &str, kind: &str) -> ExamOutput {
    exam.receive(&json!({ "src": src, "dst": dst, "leader": "FFFF", "type": kind }).to_string(), 0.0)
}

fn receivers(output: &ExamOutput) -> Vec<&str> {
    output.letters.iter().map(|datagram| &*datagram.to).collect()
}

/// The requests that leave by this time.
fn requests(exam: &mut Exam, now: f64) -> Vec<Value> {
    let letters = exam.tick(now).letters;
    letters.iter().map(|datagram| serde_json::from_str(&datagram.text).expect("it is JSON")).collect()
}

fn answer(request: &Value, kind: &str, value: Option<&str>) -> String {
    let mut answer = json!({
        "src": request["dst"], "dst": request["src"], "leader": request["dst"], "type": kind, "MID": request["MID"],
    });
    if let Some(value) = value {
        answer["value"] = json!(value);
    }
    answer.to_string()
}

fn counts(exam: &Exam) -> Counts {
    exam.report().counts
}

fn total_msgs(exam: &Exam) -> Option<f64> {
    exam.report().verdict.figures[0].value
}

#[test]
fn datagrams_are_forwarded_verbatim_and_counted_per_receiver() {
    let mut exam = exam();
    assert_eq!(total_msgs(&exam), Some(0.0), "hello is not counted, and goes nowhere");
    let text = r#"{ "dst":"0002", "type":["my","own"], "leader":"0000", "src":"0001" }"#;
    let output = exam.receive(text, 0.0);
    assert_eq!(
        output.letters.iter().map(|datagram| (&*datagram.to, &*datagram.text)).collect::<Vec<_>>(),
        [("0002", text)]
    );
    assert_eq!(receivers(&says(&mut exam, "0001", "FFFF", "x")), ["0000", "0002"]);
    assert_eq!(total_msgs(&exam), Some(3.0));
}

#[test]
fn lost_and_blocked_datagrams_are_still_counted() {
    let mut lossy = greeted(exam_with(&json!({ "drops": 1 })));
    assert_eq!((receivers(&says(&mut lossy, "0000", "FFFF", "x")).len(), total_msgs(&lossy)), (0, Some(2.0)));
    let parted = json!([{ "type": "part_hard", "time": 0 }, { "type": "part_end", "time": 1 }]);
    let mut exam = greeted(exam_with(&json!({ "events": parted, "requests": 0 })));
    exam.tick(1_000.0);
    let all = |exam: &mut Exam| -> usize {
        ["0000", "0001", "0002"].iter().map(|id| receivers(&says(exam, id, "FFFF", "x")).len()).sum()
    };
    assert_eq!((all(&mut exam), total_msgs(&exam)), (2, Some(6.0)), "two of three hear each other");
    exam.tick(2_000.0);
    assert_eq!((all(&mut exam), total_msgs(&exam)), (6, Some(12.0)));
}

#[test]
fn an_invalid_datagram_is_reported_with_its_place_and_counted_as_incorrect() {
    let mut exam = exam();
    for (text, said) in [
        ("hello", "line 1, column 1: "),
        (r#"{"src": "0000", "dst": "FFFF", "type": "x"}"#, "datagram: the key \"leader\" is missing"),
    ] {
        let output = exam.receive(text, 0.0);
        assert!(output.incorrect.expect(text).to_string().starts_with(said), "{text}");
        assert!(output.letters.is_empty());
    }
    assert_eq!(counts(&exam).incorrect, 2);
    assert_eq!(exam.report().verdict.reasons[0].text, "incorrect is 2: it must be 0");
}

#[test]
fn a_replica_that_is_sent_anything_before_its_hello_counts_as_dead() {
    let mut exam = exam_with(&json!({}));
    says(&mut exam, "0000", "FFFF", "hello");
    says(&mut exam, "0000", "0001", "x");
    assert_eq!(counts(&exam).died, 1);
}

#[test]
fn clients_use_the_cs3700_protocol_and_their_puts_are_acknowledged() {
    let mut exam = exam();
    assert_eq!(exam.tick(900.0).deadline, Some(1_000.0));
    let [put] = &requests(&mut exam, 1_000.0)[..] else { panic!("one at a time") };
    let client = put["src"].as_str().expect("it has an address");
    assert!(("0013"..="001A").contains(&client), "{put}");
    assert_eq!(
        (&put["type"], &put["leader"], &put["MID"]),
        (&json!("put"), &json!("FFFF"), &json!(format!("{client}-1")))
    );
    assert_eq!(put["key"].as_str().map(str::len), Some(32));
    let output = exam.receive(&answer(put, "ok", None), 1_002.5);
    assert!(output.incorrect.is_none() && output.letters.is_empty());
    assert_eq!(counts(&exam), Counts { generated_puts: 1, ok_puts: 1, ..Counts::default() });
    assert_eq!(exam.report().verdict.figures[3].value, Some(0.0025), "seconds");
}

#[test]
fn an_unexpected_answer_is_reported_with_the_outcome_of_its_request() {
    let mut exam = exam();
    let put = requests(&mut exam, 1_000.0).remove(0);
    let client = put["src"].as_str().expect("it has an address").to_owned();
    let again = exam.receive(&answer(&put, "redirect", None), 1_000.0).letters;
    assert!(again[0].text.contains(&format!("{client}-2")), "{again:?}");
    let error_of = |exam: &mut Exam, request: &Value| {
        exam.receive(&answer(request, "ok", None), 1_000.0).incorrect.map(|why| why.to_string())
    };
    let said = format!("datagram.MID: {client} was answered redirect and has retried with another MID");
    assert_eq!(error_of(&mut exam, &put), Some(said));
    let mut unknown = put;
    unknown["MID"] = json!("7");
    let said = format!("datagram.MID: {client} sent no request with this MID");
    assert_eq!(error_of(&mut exam, &unknown), Some(said));
    assert_eq!(counts(&exam).incorrect, 2);
    unknown["MID"] = json!(format!("{client}-2"));
    assert_eq!([error_of(&mut exam, &unknown), error_of(&mut exam, &unknown)], [None, None]);
    assert_eq!(counts(&exam).duplicates, 1, "a repeat of ok");
}

#[test]
fn an_answer_to_another_clients_request_is_incorrect() {
    let mut exam = exam();
    let put = requests(&mut exam, 1_000.0).remove(0);
    let asker = put["src"].as_str().expect("it has an address").to_owned();
    let other = if asker == "0013" { "0014" } else { "0013" };
    let mut forged = put.clone();
    (forged["src"], forged["MID"]) = (json!(other), json!(format!("{other}-1")));
    let why = exam.receive(&answer(&forged, "ok", None), 1_000.0).incorrect.expect("it is wrong");
    assert_eq!(why.to_string(), format!("datagram.MID: {other} sent no request with this MID"));
    assert!(
        exam.receive(&answer(&put, "ok", None), 1_001.0).incorrect.is_none(),
        "its own answer still counts"
    );
    assert_eq!((counts(&exam).incorrect, counts(&exam).ok_puts), (1, 1));
}

#[test]
fn a_wrong_get_is_reported_with_the_actual_and_expected_value() {
    let mut exam = greeted(exam_with(&json!({ "mix": 0.5, "requests": 200 })));
    let mut values = BTreeMap::new();
    let get = loop {
        let deadline = exam.tick(0.0).deadline.expect("there is more to ask");
        let request = requests(&mut exam, deadline).remove(0);
        if request["type"] == "get" {
            break request;
        }
        exam.receive(&answer(&request, "ok", None), deadline);
        values.insert(request["key"].to_string(), request["value"].clone());
    };
    let why = exam.receive(&answer(&get, "ok", Some("old")), 6_000.0).incorrect.expect("it is wrong");
    let (value, client) = (&values[&get["key"].to_string()], get["src"].as_str().expect("it has an address"));
    let allowed = format!("{value}, the last value of this key that {client} put and got an ok for");
    assert_eq!(why.to_string(), format!("datagram.value: \"old\" is not allowed: expected {allowed}"));
}

#[test]
fn a_test_ends_at_its_time_or_message_limit() {
    let mut exam = exam();
    assert!(exam.tick(6_999.0).deadline.is_some_and(|next| next == 7_000.0));
    assert_eq!(exam.tick(7_000.0).deadline, None);
    says(&mut exam, "0000", "FFFF", "x");
    assert_eq!(total_msgs(&exam), Some(0.0), "then nothing counts");
    let mut short = greeted(exam_with(&json!({ "max_packets": 10 })));
    let deadlines: Vec<bool> =
        (0..5).map(|_| says(&mut short, "0000", "FFFF", "x").deadline.is_some()).collect();
    assert_eq!(deadlines, [true, true, true, true, false]);
}

#[test]
fn the_grader_wakes_on_a_datagram_or_after_a_tenth_of_a_second() {
    // One request every 50 ms.
    let mut exam = greeted(exam_with(&json!({ "requests": 100 })));
    assert_eq!(exam.tick(940.0).deadline, Some(1_040.0));
    assert_eq!(requests(&mut exam, 1_040.0).len(), 1);
    assert_eq!(exam.tick(1_041.0).deadline, Some(1_141.0));
    assert_eq!(requests(&mut exam, 1_141.0).len(), 2, "a pair");
    assert_eq!(says(&mut exam, "0000", "0001", "x").letters.len(), 1);
    let text = json!({ "src": "0000", "dst": "0001", "leader": "FFFF", "type": "x" }).to_string();
    let letters = exam.receive(&text, 1_160.0).letters;
    assert_eq!(letters.len(), 2, "the datagram, and the request that was due at 1,150 ms");
}

#[test]
fn a_replica_whose_program_exits_counts_as_dead_and_is_no_longer_asked() {
    let mut exam = greeted(exam_with(&json!({ "requests": 100 })));
    assert_eq!(exam.ended("0001", 10.0).kill, ["0001"], "with all that it has started");
    assert!(exam.ended("0001", 11.0).kill.is_empty(), "once");
    let asked = requests(&mut exam, 6_000.0);
    assert!(asked.len() == 100 && asked.iter().all(|request| request["dst"] != "0001"));
    assert!(says(&mut exam, "0001", "FFFF", "x").letters.is_empty(), "what it said before may come late");
    let reasons = exam.report().verdict.reasons;
    assert!(reasons.iter().any(|reason| reason.text == "died is 1: it must be 0"), "{reasons:?}");
    assert!(exam.ended("0000", 6_100.0).deadline.is_some());
    assert_eq!(exam.ended("0002", 6_200.0).deadline, None, "without a replica the test is over");
    assert_eq!(counts(&exam).died, 3);
}

#[test]
fn requests_that_the_run_never_reaches_count_as_generated() {
    let mut exam = greeted(exam_with(&json!({ "requests": 100, "mix": 0.5 })));
    let generated = |exam: &Exam| counts(exam).generated_gets + counts(exam).generated_puts;
    requests(&mut exam, 2_000.0);
    assert_eq!(generated(&exam), 21, "so far");
    for id in ["0000", "0001", "0002"] {
        exam.ended(id, 2_000.0);
    }
    assert_eq!(generated(&exam), 100);
}

#[test]
fn a_replica_that_was_killed_did_not_die() {
    let mut exam = greeted(exam_with(&json!({ "events": [{ "type": "kill_non_leader", "time": 0 }] })));
    let kill = exam.tick(1_000.0).kill;
    assert_eq!((kill.len(), exam.ended(&kill[0], 1_001.0).kill.len(), counts(&exam).died), (1, 0, 0));
}

#[test]
fn a_client_never_names_a_dead_leader() {
    let mut exam =
        greeted(exam_with(&json!({ "events": [{ "type": "kill_leader", "time": 1 }], "requests": 100 })));
    let naming = |request: &Value, leader: &str| {
        let mut answer = request.clone();
        (answer["src"], answer["dst"]) = (request["dst"].clone(), request["src"].clone());
        (answer["leader"], answer["type"]) = (json!(leader), json!("redirect"));
        answer.to_string()
    };
    let asks =
        |output: ExamOutput| -> Value { serde_json::from_str(&output.letters[0].text).expect("it is JSON") };
    let first = requests(&mut exam, 1_000.0).remove(0);
    let again = asks(exam.receive(&naming(&first, "0002"), 1_001.0));
    assert_eq!((&again["dst"], &again["leader"]), (&json!("0002"), &json!("0002")));
    assert_eq!(exam.tick(2_000.0).kill, ["0002"]);
    let mut request = again;
    request["dst"] = json!("0000");
    for _ in 0..5 {
        request = asks(exam.receive(&naming(&request, "0002"), 2_001.0));
        assert_eq!(request["leader"], "FFFF", "it is sent to the dead one again and again");
        assert_ne!(request["dst"], "0002");
    }
    let request = asks(exam.receive(&naming(&request, "0001"), 2_001.0));
    assert_eq!((&request["dst"], &request["leader"]), (&json!("0001"), &json!("0001")));
}

#[test]
fn a_forwarded_message_uses_its_socket_for_hello_and_src_for_partitions() {
    let parted = json!([{ "type": "part_hard", "time": 0 }]);
    let mut exam = exam_with(&json!({ "requests": 0, "events": parted }));
    let message = |src: &str, dst: &str, kind: &str| {
        json!({ "src": src, "dst": dst, "leader": "FFFF", "type": kind }).to_string()
    };
    for id in ["0000", "0001", "0002"] {
        let output = exam.receive_at(id, &message("FFFF", "FFFF", "hello"), 0.0);
        assert_eq!(output.hello.as_deref(), Some(id));
        assert!(output.odd.is_some_and(|odd| odd.place == "datagram.src"));
    }
    let output = exam.receive_at("0001", &message("0013", "FFFF", "put"), 0.0);
    assert_eq!((receivers(&output).len(), total_msgs(&exam)), (3, Some(2.0)), "to its sender, too");
    exam.tick(1_000.0);
    let output = exam.receive_at("0001", &message("0013", "FFFF", "put"), 1_000.0);
    assert_eq!(receivers(&output).len(), 1, "a client is outside of every partition");
}

/// Our replicas in place of a student's, on a network without latency.
struct Hall {
    exam: Exam,
    up: BTreeMap<String, StandaloneReplica>,
    wire: VecDeque<(String, String)>,
    now: f64,
    /// The exam's next deadline; `None` once it is over.
    deadline: Option<f64>,
}

impl Hall {
    fn new(exam: Exam) -> Self {
        let ids: Vec<String> = exam.replicas().collect();
        let mut hall =
            Self { exam, up: BTreeMap::new(), wire: VecDeque::new(), now: 0.0, deadline: Some(0.0) };
        for (seed, id) in ids.iter().enumerate() {
            let peers: Vec<&String> = ids.iter().filter(|&other| other != id).collect();
            let options = json!({ "id": id, "peers": peers, "seed": seed });
            let member = StandaloneReplica::new(&options.to_string(), 0, 0.0).expect("the options are good");
            let hello = member.hello();
            hall.up.insert(id.clone(), member);
            hall.hears(&hello);
        }
        hall
    }

    /// Handles a replica's output.
    fn hears(&mut self, Output { messages, refused, .. }: &Output) {
        assert_eq!(*refused, None);
        for message in messages {
            let output = self.exam.receive(&serde_json::to_string(message).expect("it is JSON"), self.now);
            self.obeys(output);
        }
    }

    fn obeys(&mut self, ExamOutput { letters, kill, incorrect, deadline, .. }: ExamOutput) {
        assert_eq!(incorrect, None, "our replicas keep to the protocol");
        self.deadline = deadline;
        self.wire.extend(letters.into_iter().map(|datagram| (datagram.to, datagram.text)));
        self.up.retain(|id, _| !kill.contains(id));
    }

    fn runs_to_its_end(&mut self) {
        while let Some(deadline) = self.deadline {
            if let Some((to, text)) = self.wire.pop_front() {
                let heard = self.up.get_mut(&to).map(|member| member.receive(&text, self.now));
                heard.iter().for_each(|output| self.hears(output));
                continue;
            }
            let due = self.up.iter().filter_map(|(id, member)| Some((member.deadline()?, id.clone())));
            match due.min_by(|one, other| one.0.total_cmp(&other.0)) {
                Some((due, id)) if due < deadline => {
                    self.now = self.now.max(due);
                    let output = self.up.get_mut(&id).map(|member| member.tick(self.now));
                    output.iter().for_each(|output| self.hears(output));
                }
                _ => {
                    self.now = self.now.max(deadline);
                    let output = self.exam.tick(self.now);
                    self.obeys(output);
                }
            }
        }
    }
}

#[test]
fn requests_made_without_a_leader_are_answered_by_the_next_one() {
    let keys = json!({ "replicas": 5, "requests": 500, "events": [{ "type": "kill_leader", "time": 2 }] });
    let mut hall = Hall::new(exam_with(&keys));
    hall.runs_to_its_end();
    let verdict = hall.exam.report().verdict;
    assert_eq!((&verdict.reasons[..], verdict.figures[1].value), (&[][..], Some(0.0)), "failures");
}

#[test]
fn our_replicas_pass_it_with_kills_partitions_and_lost_messages() {
    let events = json!([
        { "type": "part_easy", "time": 1 }, { "type": "part_end", "time": 3 }, { "type": "kill_leader", "time": 4 },
        { "type": "part_hard", "time": 6 }, { "type": "part_end", "time": 8 }, { "type": "kill_non_leader", "time": 9 },
    ]);
    let keys =
        json!({ "replicas": 5, "lifetime": 10, "requests": 200, "mix": 0.5, "drops": 0.1, "events": events });
    let mut hall = Hall::new(exam_with(&keys));
    hall.runs_to_its_end();
    let report = hall.exam.report();
    assert_eq!(report.verdict.reasons, []);
    assert!(report.counts.ok_puts > 50 && report.counts.ok_gets > 50, "{:?}", report.counts);
    assert_eq!((report.counts.incorrect, hall.up.len()), (0, 3));
}

#[test]
fn a_replica_that_the_user_crashes_and_restarts_does_not_count_as_dead() {
    let mut exam = exam();
    let put = r#"{"do": "request", "client": "C1", "to": "S2", "op": "put", "key": "x", "value": "1"}"#;
    assert_eq!(exam.act(r#"{"do": "crash", "replica": "S2"}"#, 0.0).kill, ["0001"]);
    assert!(exam.act(put, 0.0).letters.is_empty());
    exam.act(r#"{"do": "restart", "replica": "S2"}"#, 0.0);
    assert_eq!(receivers(&exam.act(put, 0.0)), ["0001"]);
    assert!(exam.act(r#"{"do": "compact", "replica": "S2"}"#, 0.0).incorrect.is_some());
    assert_eq!((counts(&exam).died, counts(&exam).incorrect), (0, 0));
}
