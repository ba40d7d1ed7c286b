//! Seeded programs give the same answers, hash and link natively and in WebAssembly.
//!
//! Each line of `programs.jsonl` is one program. `web/tests/cli/cluster-in-rust.test.ts` repeats them in JavaScript.
//! To write that file and `tasks.jsonl` again, with ten programs each, run `RECORD=10 cargo test -p wasm-tests same_runs`.

mod tasks;

use oorandom::Rand32;
use playground_cluster::{Cluster, Pending, Unavailable, test};
use serde_json::{Value, json};

const SETTINGS: [&str; 5] = [
    r#""voters": 3"#,
    r#""network": { "loss": 0.05, "duplication": 0.1, "ordered": false }"#,
    r#""raft": { "pre_vote": true, "check_quorum": true, "snapshot_threshold": 4, "reads": "read_index" }"#,
    r#""disk": { "sync_ms": 5, "blocks": true }, "workload": { "rate": 2 }"#,
    r#""regions": { "West": ["S1"], "East": ["S2"] }, "links": [{ "between": ["West", "East"], "latency_ms": [25, 25] }]"#,
];

const KEYS: [&str; 2] = ["x", "a \"key\"\n钥匙"];
const VALUES: [Option<&str>; 3] = [None, Some("1"), Some("\\ 🦀")];
const EXPRESSIONS: [&str; 5] = ["leader", "S1.store[\"x\"]", "count(S: S.voter)", "time", "S2.committed"];

struct Program<'a> {
    cluster: &'a Cluster,
    random: Rand32,
    /// Each call's name, arguments and answer as JavaScript has them, and the time after it.
    calls: Vec<Value>,
}

impl Program<'_> {
    fn pick<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.random.rand_range(0..choices.len() as u32) as usize]
    }

    fn note(&mut self, name: &str, arguments: &Value, answer: impl Into<Value>) {
        self.calls.push(json!([name, arguments, answer.into(), self.cluster.now_ms()]));
    }

    /// Replaces the first leader step by step.
    fn script(&mut self) {
        let cluster = self.cluster;
        let leader = cluster.leader();
        self.note("leader", &json!([]), leader);

        let next = if leader == "S1" { "S2" } else { "S1" };
        let is_up_to_date = format!("{next}.commitIndex = {leader}.lastIndex");
        cluster.wait_for(&is_up_to_date);
        self.note("waitFor", &json!([is_up_to_date]), ());

        cluster.cut(leader, next);
        self.note("cut", &json!([leader, next]), ());
        cluster.pause(leader);
        self.note("pause", &json!([leader]), ());
        cluster.elect(next);
        self.note("elect", &json!([next]), ());
        cluster.resume(leader);
        self.note("resume", &json!([leader]), ());
    }

    /// Injects faults and sends requests, repairs the faults, and then changes the members.
    fn round(&mut self) {
        let cluster = self.cluster;
        let leader = cluster.leader();
        self.note("leader", &json!([]), leader);
        self.request();

        let (crashed, other) = (self.pick(&cluster.replicas()), self.pick(&cluster.replicas()));
        cluster.crash(crashed);
        self.note("crash", &json!([crashed]), ());
        self.request();

        let side = [self.pick(&[leader, other])];
        cluster.partition(&side);
        self.note("partition", &json!([side]), ());
        self.request();

        let action =
            json!({ "do": self.pick(&["transfer", "add", "time_out", "compact"]), "replica": other });
        let refusal = cluster.act(&action.to_string()).err().map(|refused| format!("action: {refused}"));
        self.note("act", &json!([action]), refusal);

        let ms = self.pick(&[0, 30, 400]);
        cluster.sleep_ms(ms);
        self.note("sleep", &json!([ms]), ());
        cluster.restart(crashed);
        self.note("restart", &json!([crashed]), ());
        cluster.heal();
        self.note("heal", &json!([]), ());

        let mut voters = cluster.replicas();
        voters.retain(|&replica| replica == other || self.pick(&[true, true, false]));
        cluster.configure(&voters);
        self.note("configure", &json!([voters]), ());
        self.request();

        let condition = format!("{other}.lastApplied = commitIndex");
        cluster.wait_until(|| cluster.evaluate(&condition) == "true");
        self.note("waitUntil", &json!([condition]), ());
        self.note("store", &json!([other]), json!(cluster.store(other)));

        let expression = self.pick(&EXPRESSIONS);
        self.note("evaluate", &json!([expression]), cluster.evaluate(expression));
    }

    fn request(&mut self) {
        let [mut client] = self.cluster.clients();
        let (key, expect, value) = (self.pick(&KEYS), self.pick(&VALUES), self.pick(&VALUES));

        // A request that times out goes on, and races the later ones.
        let ms = self.pick(&[10, 500, 2000]);
        let mut options = json!({ "timeout_ms": ms });
        if let Some(replica) = self.pick(&[None, None, None, Some("S1")]) {
            client = client.to(replica);
            options["to"] = json!(replica);
        }

        match (self.pick(&["get", "write", "compareAndSet"]), value) {
            ("get", _) => self.note("get", &json!([key, options]), answer(&client.start_get(key), ms)),
            ("write", None) => {
                self.note("delete", &json!([key, options]), answer(&client.start_delete(key), ms));
            }
            ("write", Some(value)) => {
                self.note("put", &json!([key, value, options]), answer(&client.start_put(key, value), ms));
            }
            (name, _) => {
                let request = client.start_compare_and_set(key, expect, value);
                self.note(name, &json!([key, expect, value, options]), answer(&request, ms));
            }
        }
    }
}

fn answer<T: Into<Value>>(request: &Pending<'_, T>, ms: u64) -> Value {
    outcome_of(request.wait_ms(ms))
}

fn outcome_of(result: Result<impl Into<Value>, Unavailable>) -> Value {
    match result {
        Ok(answer) => answer.into(),
        Err(Unavailable::Fail) => json!({ "outcome": "fail" }),
        Err(_) => json!({ "outcome": "unknown" }),
    }
}

fn line_of(seed: u64) -> String {
    // With a fixed revision, a correction of the simulation does not change the file.
    let settings = SETTINGS[seed as usize % SETTINGS.len()];
    let scenario = format!(r#"{{ "seed": {seed}, "revision": 4, {settings} }}"#);

    let mut line = String::new();
    Cluster::builder().scenario(&scenario).test(|cluster| {
        let mut program = Program { cluster, random: Rand32::new(seed), calls: Vec::new() };
        program.script();
        for _ in 0..3 {
            program.round();
        }
        cluster.assert_linearizable();

        let (calls, hash, fragment) = (program.calls, cluster.hash(), fragment_of(cluster));
        line =
            json!({ "scenario": scenario, "calls": calls, "hash": hash, "fragment": fragment }).to_string();
    });
    line
}

fn fragment_of(cluster: &Cluster) -> String {
    let link = cluster.link().unwrap();
    link[link.find('#').unwrap()..].to_owned()
}

#[test]
fn seeded_programs_give_the_recorded_runs() {
    check_recorded("programs.jsonl", include_str!("programs.jsonl"), &[], line_of);
}

/// The file has a line for each seed in `first_seeds`, and then for the seeds from 1 on.
fn check_recorded(file: &str, recorded: &str, first_seeds: &[u64], line_of: fn(u64) -> String) {
    let seeds = first_seeds.iter().copied().chain(1..);

    if let Ok(count) = std::env::var("RECORD") {
        let seeds = seeds.take(count.parse().unwrap_or(0).max(10));
        let lines: String = seeds.map(|seed| line_of(seed) + "\n").collect();
        std::fs::write(format!("tests/same_runs/{file}"), lines).unwrap();
        return;
    }

    assert!(recorded.lines().count() >= 10);
    for (seed, line) in seeds.zip(recorded.lines()) {
        assert_eq!(
            line_of(seed),
            line,
            "seed {seed}: if this change is intended, run the test with RECORD=10"
        );
    }
}
